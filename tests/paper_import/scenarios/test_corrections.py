"""Correcting practices and recommendations in a draft, through Slack."""

from dataclasses import replace

import pytest

from bot.domain.common.permissions import Role
from bot.jobs import erasures
from bot.services.group import members
from bot.services.group.members import Origin
from bot.services.overview import privacy
from bot.services.whitepaper import editions as whitepaper
from storage import recommendations as recommendation_rows
from storage.practices import records as practice_rows
from templates.whitepaper.documents import drafts as documents

from support.groups import TEAM, assign_role
from support.paper.corrected_paper import (
    NIGHT_LINE,
    STATEMENT,
    add_practice,
    add_records,
)
from support.paper.scenarios_papers import files, request_proof
from support.slack.forms import messages_with

CHANNEL = "CSIG"
pytestmark = pytest.mark.slow


class Scene:
    """A group whose practices are by UMEMBER."""

    def __init__(self, slack, convenor):
        self.slack = slack
        self.db = convenor.deps.db
        self.clock = convenor.deps.clock
        self.chair = slack.person("UCHAIR")
        self.author = slack.person("UMEMBER")
        self.callers = [
            members.find(self.db, Origin(team_id=TEAM, user_id=u, channel_id=CHANNEL))
            for u in ("UMEMBER", "UCHAIR")
        ]
        self.sig_id = self.callers[0].sig.id
        add_records(self.db, self.clock, *self.callers)

    def draft(self):
        chair = self.callers[1]
        snapshot, as_of = whitepaper.load_snapshot(self.db, self.clock, chair)
        edition = documents.build_draft(snapshot, as_of=as_of).edition
        whitepaper.save_edition(self.db, self.clock, chair, edition=edition)
        return edition.markdown

    def direct(self, person):
        return self.slack.workspace.direct_channel(person.id).id

    def send(self, person, markdown):
        person.upload(self.direct(person), "draft.md", markdown.encode())

    def message(self, person, words):
        """Wait for a direct message that shows these words."""

        def found():
            messages = person.messages(self.direct(person))
            return [message for message in messages if words in str(message.blocks)]

        self.slack.wait_until(found)
        return found()[-1]

    def content(self, number):
        with self.db.read() as session:
            return practice_rows.get(session, self.sig_id, number).content


@pytest.fixture
def scene(slack, convenor):
    yield Scene(slack, convenor)
    assert slack.complaints == []


def test_author_objects_and_the_chair_restores(slack, scene):
    chair = scene.chair
    author = scene.author
    markdown = scene.draft().replace("region pays", "state pays")
    scene.send(chair, markdown.replace("- at home", "- in a shop"))
    chair.press(scene.message(chair, "2 changed practices"), "Import")

    told = scene.message(author, "2 of your practices")
    assert all(word in str(told.blocks) for word in ("'region '", "'state '", "shop"))
    author.press(told, "Object (P-1)")
    slack.wait_until(lambda: author.view is not None)
    author.fill({"reason": "It is the region."})
    assert author.submit().errors == {}
    scene.message(chair, "It is the region.")
    chair.command("/practice", "review", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "It is the region."))
    (inbox,) = messages_with(chair, CHANNEL, "It is the region.")
    chair.press(inbox, "Restore earlier version")

    scene.message(author, "has been restored")
    assert scene.content(1) == NIGHT_LINE
    assert "in a shop" in scene.content(2).description


def test_objection_after_the_proof_is_shown_before_publishing(slack, scene):
    chair = scene.chair
    author = scene.author
    scene.send(chair, scene.draft().replace("region pays", "state pays"))
    chair.press(scene.message(chair, "1 changed practice"), "Import")
    told = scene.message(author, "your practice.")
    proof = request_proof(slack, chair)
    author.press(told, "Object")
    slack.wait_until(lambda: author.view is not None)
    author.fill({"reason": "It is the region."})
    author.submit()
    scene.message(chair, "It is the region.")

    chair.press(proof, "Publish anyway")
    second = scene.message(chair, "since your proof")

    assert "It is the region." in str(second.blocks)
    assert files(chair) == []
    chair.press(second, "Publish anyway")
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "has been published:*"))


def test_earlier_text_is_restored_from_the_comparison(slack, scene):
    chair = scene.chair
    scene.send(chair, scene.draft().replace("region pays", "state pays"))
    chair.press(scene.message(chair, "1 changed practice"), "Import")
    scene.message(chair, "Imported:")

    chair.command("/practice", "compare P-1", channel=CHANNEL)
    slack.wait_until(lambda: chair.view is not None)
    chair.press(chair.view, "Restore text of version 1")

    slack.wait_until(lambda: "has been restored" in str(chair.view))
    assert scene.content(1) == NIGHT_LINE


def test_editor_says_that_a_new_wording_is_editorial(scene):
    chair = scene.chair
    reworded = "Regions should settle who pays before they fund a pilot."
    scene.send(chair, reworded.join(scene.draft().rsplit(STATEMENT, 1)))

    chair.press(scene.message(chair, "✓ Change of substance"), "Editorial")
    chair.press(scene.message(chair, "✓ Editorial"), "Import")

    scene.message(chair, "Imported:")
    with scene.db.read() as session:
        record = recommendation_rows.find(session, scene.sig_id, 1)
    assert record.recommendation.statement == reworded
    assert not record.has_outdated_replies


def test_members_changes_are_applied_by_an_editor(scene):
    other = scene.slack.person("UOTHER")
    scene.send(other, scene.draft().replace("Nurses was", "Nurses were"))
    other.press(scene.message(other, "1 changed practice"), "Send to the editors")

    suggestions = scene.message(scene.chair, "<@UOTHER> suggests")
    assert scene.content(1) == NIGHT_LINE
    scene.chair.press(suggestions, "Apply suggestions")

    scene.message(scene.chair, "Imported:")
    assert "Nurses were" in scene.content(1).description
    scene.message(other, "Your suggestions in *draft.md* have been accepted.")


def test_erasure_removes_suggestions_from_the_editors_message(scene, convenor):
    author = scene.author
    caller = scene.callers[0]
    scene.send(author, scene.draft().replace("Nurses was", "Midwives were"))
    author.press(scene.message(author, "1 changed practice"), "Send to the editors")
    assert "Midwives" in str(scene.message(scene.chair, "<@UMEMBER> suggests").blocks)

    privacy.erase(scene.db, scene.clock, caller, person_id=caller.person.id)
    erasures.finish(convenor.deps)

    message = scene.message(scene.chair, "removed some text")
    assert "Midwives" not in f"{message.text} {message.blocks}"


@pytest.fixture
def editor(scene):
    assign_role(scene.db, CHANNEL, "UOTHER", Role.EDITOR)
    return scene.slack.person("UOTHER")


def import_with_new_heading(scene, editor):
    """Import an editor's file, and return the request that the chair gets."""
    edited = scene.draft().replace("Nurses was", "Nurses were")
    scene.send(editor, edited.replace("## Outlook", "## Next steps"))
    editor.press(scene.message(editor, "needs the chair's approval"), "Import")
    return scene.message(scene.chair, "These changes need your approval")


def test_chair_approves_only_the_outline_of_an_editors_file(scene, editor):
    request = import_with_new_heading(scene, editor)
    scene.send(scene.chair, scene.draft().replace("Nurses were", "Nurses was"))
    scene.chair.press(scene.message(scene.chair, "1 changed practice"), "Import")
    scene.message(scene.chair, "Imported:* 1 changed practice")

    scene.chair.press(request, "Approve")

    scene.message(editor, "title or outline in *draft.md* have been accepted.")
    assert "## Next steps" in scene.draft()
    assert "Nurses was" in scene.content(1).description


def test_declining_an_outline_says_that_the_rest_stays(scene, editor):
    scene.chair.press(import_with_new_heading(scene, editor), "Decline")

    scene.message(scene.chair, "is still imported")
    scene.message(editor, "title or outline in *draft.md* have been declined.")
    assert "## Outlook" in scene.draft()


def test_25_rewritten_practices_are_paged_and_imported_at_once(scene):
    chair = scene.chair
    for number in range(25):
        description = f"Case {number}. {'Old words here. ' * 40}".strip()
        content = replace(NIGHT_LINE, title=f"Case {number}", description=description)
        add_practice(scene.db, scene.clock, *scene.callers, content)
    scene.send(chair, scene.draft().replace("Old words here.", "Neue Worte."))

    chair.press(scene.message(chair, "Page 1 of"), "Next page")
    chair.press(scene.message(chair, "Page 2 of"), "Import")

    scene.message(scene.author, "25 of your practices")
    assert all("Old" not in scene.content(n).description for n in range(3, 28))


def test_unreadable_place_has_a_button_to_its_form(slack, scene):
    chair = scene.chair
    scene.send(
        chair, scene.draft().replace("Hospital · Estonia", "Hospital · Atlantis")
    )

    chair.press(scene.message(chair, "Not imported"), "Edit region")

    slack.wait_until(lambda: chair.view is not None)
    chair.fill({"nuts": "Tartu"})
    assert chair.submit().errors == {}


def review_on_home(scene, words):
    """Open the only item in the chair's inbox, and return its modal."""
    chair = scene.chair
    chair.open_home()
    scene.slack.wait_until(lambda: words in str(chair.home))
    chair.press(chair.home, "Review")
    scene.slack.wait_until(lambda: chair.view)
    return chair.view


def test_suggestions_are_applied_from_home(scene):
    other = scene.slack.person("UOTHER")
    scene.send(other, scene.draft().replace("Nurses was", "Nurses were"))
    other.press(scene.message(other, "1 changed practice"), "Send to the editors")
    scene.message(scene.chair, "<@UOTHER> suggests")

    scene.chair.press(review_on_home(scene, "Suggested changes"), "Apply suggestions")

    scene.slack.wait_until(lambda: "Imported:" in str(scene.chair.view))
    assert "Nurses were" in scene.content(1).description


def test_conflict_is_opened_from_home(scene, editor):
    markdown = scene.draft()
    for person, words in ((scene.chair, "state pays"), (editor, "city pays")):
        scene.send(person, markdown.replace("region pays", words))
        if person is editor:  # the files' only edits are to the same word
            person.press(scene.message(person, "a new version"), "It's a separate file")
        person.press(
            scene.message(person, "whitepaper_import_take"), "whitepaper_import_take"
        )
        scene.message(
            person, "Imported" if person is scene.chair else "whitepaper_settle"
        )

    assert "city" in str(review_on_home(scene, "Conflicting versions"))
