"""A live meeting through Slack, from its start to approved minutes."""

from dataclasses import replace
from datetime import timedelta

import pytest
from sqlmodel import select

from bot.domain.common.permissions import Role
from storage.group import members, sigs
from storage.tables import DecisionRow, OutboxRow

from support.groups import TEAM
from support.meetings.scenarios_meetings import (
    CHANNEL,
    in_channel,
    mark_present,
    posted,
    run_command,
    seed_meeting,
)
from support.slack.forms import fill, messages_with, options

START = "I've opened a thread in the channel"
IN_FAVOUR = "In favour"
AGAINST = "Against"


@pytest.fixture
def people(slack, convenor):
    return seed_meeting(slack, convenor)


def start_meeting(slack, chair, words="has started. To take notes"):
    run_command(slack, chair, "/meeting", "start", START)
    return posted(slack, chair, words)


def wait_for_modal(slack, person):
    slack.wait_until(lambda: person.view is not None)


def decide(slack, person, text, **values):
    """Submit the decision modal and return the outcome."""
    assert person.command("/decision", text, channel=CHANNEL).ok
    wait_for_modal(slack, person)
    fill(slack, person, values)
    return person.submit()


def record_action(slack, person, line, words):
    """Record an action and wait for its confirmation."""
    preview = run_command(slack, person, "/action", line, "Is this right?")
    person.press(preview, "Save")
    slack.wait_until(lambda: not messages_with(person, CHANNEL, "Is this right?"))
    slack.wait_until(lambda: messages_with(person, CHANNEL, words))


def show_minutes(slack, person, name=""):
    return run_command(
        slack, person, "/meeting", f"minutes {name}".strip(), "Minutes of M-"
    )


@pytest.mark.slow
@pytest.mark.time_machine("2026-11-24T09:00+00:00")  # before the due date used below
def test_meeting_from_start_to_approved_minutes(slack, convenor, people):
    member, _, chair, meeting = people
    head = start_meeting(slack, chair)
    mark_present(convenor, meeting)

    take_notes(slack, people, head)
    take_decisions(slack, people, head)
    end_meeting(slack, people, head)
    collect_corrections(slack, people)
    approve_minutes(slack, chair)

    card = show_minutes(slack, chair, "M-1")
    assert "Latvia shows the figures." in str(card.blocks)
    assert "Edit" not in str(card.blocks)
    run_command(slack, member, "/meeting", "note Too late", "no meeting to add this to")
    assert slack.complaints == []


def take_notes(slack, people, head):
    """Add one note by command, and one by button with an agenda item."""
    member, other, *_ = people
    run_command(
        slack,
        member,
        "/meeting",
        "note Estonia shows the figures.",
        "Added to the notes",
    )
    assert posted(slack, member, "Estonia shows the figures.").thread_ts == head.ts
    other.press(head, "Add note")
    wait_for_modal(slack, other)
    fill(slack, other, {"text": "The licence was discussed.", "item": "1. Licence"})
    assert other.submit().errors == {}
    assert "_Licence_" in str(posted(slack, other, "licence was discussed").blocks)


def take_decisions(slack, people, head):
    """A consensus is adopted immediately; a vote stays open until closed."""
    member, other, chair, _ = people
    outcome = decide(slack, chair, "The paper is CC BY 4.0.", kind="consensus")
    assert outcome.errors == {}
    consensus = posted(slack, chair, "The paper is CC BY 4.0.")
    assert "quorum was met" in str(consensus.blocks)
    assert consensus.thread_ts == head.ts
    assert decide(slack, chair, "We meet in Tallinn.", kind="vote").errors == {}
    vote = posted(slack, chair, "We meet in Tallinn.")
    member.press(vote, IN_FAVOUR)
    other.press(vote, AGAINST)
    slack.wait_until(lambda: messages_with(other, CHANNEL, "has voted on D-2"))
    assert messages_with(other, CHANNEL, "has voted on D-2")[0].thread_ts == head.ts
    other.press(vote, IN_FAVOUR)
    slack.wait_until(lambda: messages_with(other, CHANNEL, "changed from *against*"))
    slack.wait_until(lambda: in_channel(chair, "In favour (2)"))
    chair.press(
        options(slack, chair, in_channel(chair, "In favour (2)")[-1]), "Close vote"
    )
    slack.wait_until(lambda: in_channel(chair, "2 in favour, 0 against"))


def end_meeting(slack, people, head):
    member, _, chair, _ = people
    record_action(slack, member, "@other send the figures by 2027-02-19", "A-1")
    post = posted(slack, member, "send the figures")
    assert "<@UOTHER>" in post.text
    assert "19 February 2027" in post.text
    record_action(slack, member, "find a room", "needs an owner")
    run_command(slack, chair, "/meeting", "end", "has ended")
    summary = posted(slack, chair, "recorded so far")
    assert summary.thread_ts == head.ts
    for words in (
        *("Tallinn Health Cluster", "D-1", "D-2", "A-1", "needs an owner"),
        *("Estonia shows the figures.", "Quorum met: 2 of 2"),
    ):
        assert words in str(summary.blocks)


def collect_corrections(slack, people):
    member, other, chair, _ = people
    chair.press(show_minutes(slack, chair), "Circulate")
    circulated = posted(slack, member, "Please check them")
    assert circulated.thread_ts is None
    member.press(circulated, "Looks good")
    slack.wait_until(lambda: in_channel(chair, "confirmed by 1 person"))
    other.press(circulated, "Suggest a correction")
    wait_for_modal(slack, other)
    fill(slack, other, {"text": "It was Latvia that showed the figures."})
    assert other.submit().errors == {}
    slack.wait_until(lambda: "It was Latvia" in str(chair.direct_messages()))


def approve_minutes(slack, chair):
    """Approval fails until the correction is resolved."""
    card = show_minutes(slack, chair)
    chair.press(card, "Approve")
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "unresolved corrections (1)")
    )
    edit_section(
        slack, chair, card, "Estonia shows", "## Notes\n\nLatvia shows the figures."
    )
    save_changes(slack, chair, "have been posted")
    posted(slack, chair, "What has changed")
    chair.press(card, "Mark as resolved")
    slack.wait_until(lambda: not messages_with(chair, CHANNEL, "1 open correction"))
    chair.press(show_minutes(slack, chair), "Approve")
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "approved and locked"))
    slack.wait_until(lambda: in_channel(chair, "Approved on"))


def edit_section(slack, person, card, words, text):
    """Replace the section that contains ``words``."""
    person.press(card, "minutes_edit")
    wait_for_modal(slack, person)
    fill(slack, person, {block_with(person, words): text, "reason": "Corrected"})
    assert person.submit().errors == {}


def save_changes(slack, person, answer="have been saved"):
    slack.wait_until(lambda: messages_with(person, CHANNEL, "Check the changes"))
    person.press(
        messages_with(person, CHANNEL, "Check the changes")[-1], "Save changes"
    )
    slack.wait_until(lambda: messages_with(person, CHANNEL, answer))


def block_with(person, words):
    blocks = person.view["blocks"]
    return next(block["block_id"] for block in blocks if words in str(block))


@pytest.mark.extended
def test_concurrent_editors_both_keep_their_text(slack, convenor, people):
    _, other, chair, _ = people
    make_editor(convenor, "UOTHER")
    start_meeting(slack, chair)
    run_command(slack, chair, "/meeting", "end", "has ended")
    cards = [show_minutes(slack, person) for person in (chair, other)]
    for person, card in zip((chair, other), cards, strict=True):
        person.press(card, "minutes_edit")
        wait_for_modal(slack, person)
        fill(
            slack,
            person,
            {block_with(person, "## Notes"): f"## Notes\n\nBy {person.id}."},
        )
    chair.submit()
    save_changes(slack, chair)

    other.submit()

    blocks = str(other.view["blocks"])
    assert "Someone else saved version 1 while you were editing" in blocks
    assert "By UCHAIR." in blocks
    assert "By UOTHER." in blocks
    assert other.submit().errors == {}
    save_changes(slack, other)
    card = show_minutes(slack, other)
    assert "By UOTHER." in str(card.blocks)
    other.press(card, "Versions")
    slack.wait_until(lambda: messages_with(other, CHANNEL, "Versions of the minutes"))
    other.press(messages_with(other, CHANNEL, "Versions of the minutes")[-1], "Restore")
    slack.wait_until(lambda: messages_with(other, CHANNEL, "Restored as"))
    assert "By UCHAIR." in str(show_minutes(slack, other).blocks)


@pytest.mark.slow
def test_minutes_export_as_files_and_canvas(slack, people):
    _, _, chair, _ = people
    start_meeting(slack, chair)
    run_command(
        slack, chair, "/meeting", "note <b>Bold</b> claims", "Added to the notes"
    )
    card = show_minutes(slack, chair)

    chair.press(card, "Download")
    slack.wait_until(lambda: file_extensions(slack) >= {".md", ".html"})
    slack.installation.scopes |= {"canvases:write"}
    chair.press(card, "Create canvas")
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "I've created a canvas"))
    (canvas,) = slack.workspace.canvases.values()
    assert canvas["access"] == {"UCHAIR": "read"}
    assert canvas["markdown"].startswith("# Minutes of M-1")
    slack.installation.scopes -= {"canvases:write"}
    chair.press(card, "Create canvas")
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "send you files instead"))


def file_extensions(slack):
    names = [file.name for file in slack.workspace.files.values()]
    return {name[name.rindex(".") :] for name in names}


@pytest.mark.slow
def test_minutes_are_uploaded_as_file(slack, people):
    _, _, chair, _ = people
    start_meeting(slack, chair)
    chair.press(show_minutes(slack, chair), "Upload text")
    wait_for_modal(slack, chair)

    text = b"# Minutes\n\nWritten at home."
    fill(slack, chair, {"file": [chair.new_file("minutes.md", text)]})
    assert chair.submit().errors == {}

    save_changes(slack, chair)
    assert "Written at home." in str(show_minutes(slack, chair).blocks)
    run_command(slack, chair, "/meeting", "start", "M-1 is in progress")


@pytest.mark.slow
def test_written_procedure_closes_at_deadline(slack, convenor, people):
    member, other, chair, _ = people
    tomorrow = (convenor.deps.clock() + timedelta(days=1)).date()
    outcome = decide(
        slack,
        chair,
        "The secretariat moves.",
        kind="written_procedure",
        ends_on=f"{tomorrow}",
    )
    assert outcome.errors == {}
    ballot = posted(slack, member, "Voting closes")
    member.press(ballot, IN_FAVOUR)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "has voted on D-1"))
    other.press(ballot, IN_FAVOUR)
    slack.wait_until(lambda: messages_with(other, CHANNEL, "has voted on D-1"))
    expire_decisions(convenor)

    convenor.deps.wake()

    result = posted(slack, chair, "*D-1 adopted:*")
    assert "2 in favour" in str(result.blocks)
    other.press(ballot, AGAINST)
    slack.wait_until(lambda: messages_with(other, CHANNEL, "Voting on D-1 has closed"))


@pytest.mark.slow
@pytest.mark.parametrize("user", ["UGUEST", "USTRANGER"])
def test_outsider_button_clicks_change_nothing(slack, people, user):
    _, _, chair, _ = people
    head = start_meeting(slack, chair)
    decide(slack, chair, "We go on.", kind="vote")
    vote = posted(slack, chair, "We go on.")
    intruder = slack.person(user)

    for message, label in ((head, "Options"), (vote, IN_FAVOUR)):
        intruder.press(message, label)
    slack.wait_until(
        lambda: len(messages_with(intruder, CHANNEL, "need an invitation")) > 1
    )

    assert in_channel(chair, "recorded so far") == []
    assert in_channel(chair, "In favour (1)") == []


@pytest.mark.slow
def test_decisions_are_listed_shown_and_superseded(slack, people):
    _, _, chair, _ = people
    start_meeting(slack, chair)
    for number, text in enumerate(("The old way.", "The new way."), 1):
        assert decide(slack, chair, text, kind="consensus").errors == {}
        posted(slack, chair, text)
        assert number

    run_command(
        slack, chair, "/decision", "supersede D-1 D-1", "can't supersede itself"
    )
    run_command(
        slack, chair, "/decision", "supersede D-1 D-2", "D-2 now supersedes D-1"
    )
    listing = run_command(slack, chair, "/decision", "list", "2 decisions")
    assert "→ D-2" in str(listing.blocks)
    card = run_command(slack, chair, "/decision", "show d1", "D-1 (superseded)")
    assert "Superseded by D-2" in str(card.blocks)
    slack.wait_until(lambda: in_channel(chair, "Superseded by D-2"))
    run_command(slack, chair, "/decision", "D-9", "There's no decision D-9")


@pytest.mark.extended
def test_invalid_start_or_end_is_explained(slack, people):
    member, _, chair, _ = people
    run_command(slack, chair, "/meeting", "end M-9", "find a meeting M-9")
    run_command(
        slack, member, "/meeting", "start", "Only the chair or secretariat can start"
    )
    start_meeting(slack, chair)
    run_command(slack, chair, "/meeting", "start", "M-1 is in progress. To end it")
    run_command(slack, chair, "/meeting", "end", "has ended")
    run_command(slack, chair, "/meeting", "end M-1", "has already ended")
    run_command(slack, member, "/meeting", "note One more.", "as a later addition")


def make_editor(convenor, user):
    with convenor.deps.db.begin() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        person = members.find_person(session, TEAM, user)
        membership = members.membership(session, sig.id, person.id)
        members.set_membership(session, replace(membership, role=Role.EDITOR))


def expire_decisions(convenor):
    """Move all decision deadlines into the past."""
    with convenor.deps.db.begin() as session:
        earlier = convenor.deps.clock() - timedelta(minutes=1)
        for row in session.exec(select(DecisionRow)):
            row.due_at = earlier
        for row in session.exec(select(OutboxRow)):
            if row.kind == "decision_decided":
                row.due_at = earlier


def test_chairs_buttons_are_only_on_the_chairs_card(slack, people):
    chair = slack.person("UCHAIR")
    member = slack.person("UMEMBER")
    head = start_meeting(slack, chair)
    decide(slack, chair, "We go on.", kind="vote")
    vote = posted(slack, chair, "We go on.")

    for post, label in ((head, "End meeting"), (vote, "Close vote")):
        assert label not in str(post.blocks)
        assert label not in str(options(slack, member, post).blocks)
        assert label in str(options(slack, chair, post).blocks)
