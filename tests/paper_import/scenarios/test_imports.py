"""Importing an edited draft through Slack: preview, import and conflicts."""

import itertools
import re
from functools import partial
from io import BytesIO

import docx
import pytest

from bot.domain.whitepaper.markup.gfm import from_gfm
from bot.services.whitepaper.sections import ensure_paper
from storage.group import sigs
from storage.whitepaper import papers as whitepaper
from storage.whitepaper import sections
from templates.whitepaper.documents import drafts as documents

from support.groups import TEAM
from support.paper import word_builder as w
from support.paper.paper_group import INTRODUCTION
from support.paper.scenarios_papers import draft, files
from support.paper.word_editor import WordEditor
from support.slack.forms import messages_with

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


@pytest.fixture
def paper(slack, convenor):
    """Return the Markdown of a first draft with an introduction."""
    write(convenor, INTRODUCTION)
    return draft(slack, slack.person("UCHAIR"))["md"]


def introduction(convenor):
    with convenor.deps.db.read() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        all_sections = sections.list_sections(session, sig.id)
        return next(
            stored for stored in all_sections if stored.section.key == "introduction"
        )


def write(convenor, body):
    with convenor.deps.db.begin() as session:
        ensure_paper(session, sigs.by_channel(session, TEAM, CHANNEL))
    stored = introduction(convenor)
    with convenor.deps.db.begin() as session:
        sections.write(
            session,
            stored.id,
            body,
            author_id=None,
            reason="",
            base_revision=stored.section.revision,
            now=convenor.deps.clock(),
        )


def upload_draft(slack, person, markdown):
    """Upload a draft through the import modal."""
    person.command("/whitepaper", "import", channel=CHANNEL)
    slack.wait_until(lambda: person.view is not None)
    person.fill({"file": [person.new_file("draft.md", markdown.encode())]})
    assert person.submit().errors == {}


@pytest.mark.essential
def test_edited_draft_is_previewed_and_imported(slack, convenor, paper):
    chair = slack.person("UCHAIR")

    upload_draft(slack, chair, paper.replace("Our method.", "Our *own* way."))
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "1 changed section"))
    (preview,) = messages_with(chair, CHANNEL, "1 changed section")
    assert preview.ephemeral
    assert introduction(convenor).body == INTRODUCTION
    chair.press(preview, "Import")
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "*Imported:*"))

    assert "Our *own* way." in draft(slack, chair)["md"]
    assert slack.complaints == []


def test_draft_without_stored_edition_is_previewed(slack, convenor):
    chair = slack.person("UCHAIR")
    write(convenor, INTRODUCTION)
    with convenor.deps.db.read() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        snapshot = whitepaper.snapshot(session, sig.id)
    as_of = convenor.deps.clock().date()
    markdown = documents.build_draft(snapshot, as_of=as_of).markdown

    upload_draft(slack, chair, markdown.replace("Our method.", "Our way."))

    slack.wait_until(lambda: messages_with(chair, CHANNEL, "1 changed section"))


@pytest.mark.slow
def test_conflict_is_resolved_in_modal(slack, convenor, paper):
    chair = slack.person("UCHAIR")
    write(convenor, INTRODUCTION.replace("Our method.", "As Slack has it."))

    upload_draft(slack, chair, paper.replace("Our method.", "As the file has it."))
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "1 conflict"))
    chair.press(messages_with(chair, CHANNEL, "1 conflict")[0], "Import")
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "*Imported:*"))
    assert "As Slack has it." in introduction(convenor).body
    chair.press(messages_with(chair, CHANNEL, "*Imported:*")[0], "Combine them")
    slack.wait_until(lambda: chair.view is not None)
    chair.fill({"choice": "mine", "body": "As both have it."})
    assert chair.submit().errors == {}

    slack.wait_until(lambda: introduction(convenor).body == "As both have it.")
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "has been resolved"))
    assert slack.complaints == []


def import_with_conflict(slack, convenor, paper):
    chair = slack.person("UCHAIR")
    write(convenor, INTRODUCTION.replace("Our method.", "As Slack has it."))
    upload_draft(slack, chair, paper.replace("Our method.", "As the file has it."))
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "1 conflict"))
    chair.press(messages_with(chair, CHANNEL, "1 conflict")[0], "Import")
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "*Imported:*"))
    return messages_with(chair, CHANNEL, "*Imported:*")[0]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("label", "words"),
    [("Keep saved version", "As Slack has"), ("Use file's version", "As the file has")],
)
def test_conflict_is_resolved_with_one_press(slack, convenor, paper, label, words):
    chair = slack.person("UCHAIR")

    chair.press(import_with_conflict(slack, convenor, paper), label)

    slack.wait_until(lambda: messages_with(chair, CHANNEL, "has been resolved"))
    assert words in introduction(convenor).body
    assert slack.complaints == []


def test_one_press_does_not_overwrite_newer_text(slack, convenor, paper):
    chair = slack.person("UCHAIR")
    result = import_with_conflict(slack, convenor, paper)
    write(convenor, "Newer than both.")

    chair.press(result, "Use file's version")

    slack.wait_until(lambda: chair.view is not None)
    assert introduction(convenor).body == "Newer than both."


@pytest.mark.slow
def test_conflict_modal_does_not_overwrite_newer_text(slack, convenor, paper):
    chair = slack.person("UCHAIR")
    chair.press(import_with_conflict(slack, convenor, paper), "Combine them")
    slack.wait_until(lambda: chair.view is not None)
    write(convenor, "Newer than both.")

    chair.fill({"choice": "mine", "body": "What I typed."})
    chair.submit()

    assert introduction(convenor).body == "Newer than both."
    assert "has just edited this section" in str(chair.view)
    assert "What I typed." in str(chair.view)


@pytest.mark.slow
def test_broken_markers_are_rejected_with_line_numbers(slack, convenor, paper):
    chair = slack.person("UCHAIR")
    marked = from_gfm(paper)

    upload_draft(slack, chair, marked.replace("<!-- sig:end introduction -->\n", ""))

    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "import this file into the paper")
    )
    (post,) = messages_with(chair, CHANNEL, "import this file into the paper")
    assert "Line " in post.text
    assert introduction(convenor).body == INTRODUCTION


@pytest.mark.slow
def test_draft_sent_by_dm_is_previewed_and_discarded(slack, convenor, paper):
    chair = slack.person("UCHAIR")
    channel = slack.workspace.direct_channel(chair.id).id

    chair.upload(channel, "draft.md", paper.replace("Our thanks.", "Thanks.").encode())

    slack.wait_until(lambda: messages_with(chair, channel, "1 changed section"))
    chair.press(messages_with(chair, channel, "1 changed section")[0], "Discard")
    slack.wait_until(lambda: messages_with(chair, channel, "has been discarded"))
    assert introduction(convenor).body == INTRODUCTION


def test_word_file_imports_edits_suggestions_and_comments(slack, convenor, paper):
    chair = slack.person("UCHAIR")
    channel = slack.workspace.direct_channel(chair.id).id
    (file,) = [file for file in files(chair) if file.name.endswith(".docx")]
    word = WordEditor(chair.download(file))
    word.replace("Our thanks.", "Thanks to all.")
    word.track("Our method.", " In short.", author="A reviewer")
    word.comment("Our mandate.", "Since when?", author="An editor")

    chair.upload(channel, "with my edits.docx", word.save())
    slack.wait_until(lambda: messages_with(chair, channel, "includes tracked changes"))
    (preview,) = messages_with(chair, channel, "includes tracked changes")
    chair.press(preview, "Leave out tracked changes")
    slack.wait_until(
        lambda: messages_with(
            chair, channel, "1 changed section, 1 comment, 1 suggestion"
        )
    )
    preview = messages_with(chair, channel, "1 changed section")[0]
    chair.press(preview, "Save as comments")
    slack.wait_until(
        lambda: messages_with(chair, channel, "Saved as comments on Introduction")
    )
    chair.press(preview, "Import")
    slack.wait_until(lambda: messages_with(chair, channel, "*Imported:*"))

    assert introduction(convenor).body == INTRODUCTION.replace(
        "Our thanks.", "Thanks to all."
    )
    chair.command("/whitepaper", "comments introduction", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "*Comments on Introduction"))
    comments = str(messages_with(chair, CHANNEL, "*Comments on Introduction")[0].blocks)
    assert "A reviewer suggested a change in “with my edits.docx”." in comments
    assert "Our method. In short." in comments
    assert "An editor wrote in “with my edits.docx”:\\nSince when?" in comments


@pytest.mark.slow
def test_edited_draft_in_channel_is_previewed_for_its_sender(slack, paper):
    chair = slack.person("UCHAIR")
    member = slack.person("UMEMBER")
    edited = paper.replace("Our thanks.", "Thanks.").encode()

    member.upload(CHANNEL, "white-paper-0.1.md", edited)
    chair.upload(CHANNEL, "white-paper-0.1 (0).md", paper.encode())
    chair.upload(CHANNEL, "white-paper-0.1 (1).md", edited)

    slack.wait_until(lambda: messages_with(chair, CHANNEL, "1 changed section"))
    (preview,) = messages_with(chair, CHANNEL, "1 changed section")
    assert preview.ephemeral
    assert "(1)" in preview.text
    slack.wait_until(lambda: messages_with(member, CHANNEL, "1 changed section"))
    (suggestion,) = messages_with(member, CHANNEL, "1 changed section")
    assert "Send to the editors" in str(suggestion.blocks)
    assert "Import" not in str(suggestion.blocks)
    assert messages_with(chair, CHANNEL, "There's nothing to import") == []


def test_empty_word_file_is_rejected(slack, convenor):
    chair = slack.person("UCHAIR")
    output = BytesIO()
    docx.Document().save(output)

    chair.command("/whitepaper", "import", channel=CHANNEL)
    slack.wait_until(lambda: chair.view is not None)
    chair.fill({"file": [chair.new_file("notes.docx", output.getvalue())]})
    chair.submit()

    slack.wait_until(lambda: messages_with(chair, CHANNEL, "It has no text to import."))


@pytest.mark.slow
def test_edits_to_generated_text_become_comments(slack, convenor, paper):
    chair = slack.person("UCHAIR")
    before = "How to cite"
    after = "Citation"

    upload_draft(slack, chair, paper.replace(before, after, 1))
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "I can't import any"))
    preview = messages_with(chair, CHANNEL, "I can't import any")[0]
    chair.press(preview, "Save as comments")
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "Saved as comments on About this paper")
    )

    chair.command("/whitepaper", "comments colophon", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "*Comments on About"))
    assert after in str(messages_with(chair, CHANNEL, "*Comments on About")[0].blocks)


def test_member_cannot_import_a_paper_of_their_own(slack, convenor):
    member = slack.person("UMEMBER")

    upload_draft(slack, member, "# Our paper\n\nIt began in 2024.")

    slack.wait_until(lambda: messages_with(member, CHANNEL, "import an edited draft"))


@pytest.mark.slow
def test_new_group_imports_existing_paper_and_drafts_it(slack, convenor):
    chair = slack.person("UCHAIR")
    channel = slack.workspace.direct_channel(chair.id).id
    data = w.WordBuilder().save(
        w.para("Care at a distance", style="Title"),
        w.para("By <!channel> and others"),
        w.heading("Introduction"),
        w.para("It began in 2024.", w.run("Not for print.", "<w:vanish/>")),
        w.heading("Barriers"),
        w.table(w.row("Name", "Country"), w.row("Night line", "Estonia")),
    )

    chair.upload(channel, "Our position paper.docx", data)
    slack.wait_until(lambda: messages_with(chair, channel, "New section “Barriers”"))
    (preview,) = messages_with(chair, channel, "New section “Barriers”")
    assert "Hidden text is left out: “Not for print.”" in str(preview.blocks)
    parsed = [block for block in preview.blocks if block["type"] != "rich_text"]
    assert "<!channel>" not in f"{preview.text} {parsed}"
    chair.press(preview, "Import")
    slack.wait_until(lambda: messages_with(chair, channel, "*Imported:*"))
    (result,) = messages_with(chair, channel, "*Imported:*")
    chair.press(result, "Create draft")

    slack.wait_until(lambda: any(file.name.endswith(".md") for file in files(chair)))
    (file,) = [file for file in files(chair) if file.name.endswith(".md")]
    markdown = chair.download(file).decode()
    assert 'title: "Care at a distance"' in markdown
    assert "| Night line | Estonia |" in markdown
    assert "Not for print." not in markdown
    chair.press(result, "Edit unplaced text")
    slack.wait_until(lambda: "and others" in str(chair.view))
    assert slack.complaints == []


def test_import_is_undone_with_its_button(slack, convenor, paper):
    chair = slack.person("UCHAIR")
    upload_draft(slack, chair, paper.replace("Our method.", "Our way."))
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "1 changed section"))
    chair.press(messages_with(chair, CHANNEL, "1 changed section")[0], "Import")
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "*Imported:*"))

    chair.command("/whitepaper", "undo", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "Recent imports"))
    chair.press(messages_with(chair, CHANNEL, "Recent imports")[0], "Undo import")

    slack.wait_until(lambda: messages_with(chair, CHANNEL, "has been undone"))
    assert introduction(convenor).body == INTRODUCTION


@pytest.mark.slow
def test_long_addition_is_shown_in_full_over_several_pages(slack, paper):
    chair = slack.person("UCHAIR")
    words = [f"w{number}x" for number in range(4000)]
    upload_draft(slack, chair, paper.replace("Our method.", " ".join(words)))

    def showing(text):
        return [m for m in chair.messages(CHANNEL) if text in str(m.blocks)]

    shown = ""
    for page in itertools.count(1):
        slack.wait_until(partial(showing, f"Page {page} of"))
        (preview,) = showing(f"Page {page} of")
        diffs = (block for block in preview.blocks if block["type"] == "rich_text")
        for diff in diffs:
            shown += "".join(part["text"] for part in diff["elements"][0]["elements"])
        if "Next page" not in str(preview.blocks):
            break
        chair.press(preview, "Next page")

    assert re.findall(r"w\d+x", shown) == words
    assert slack.complaints == []
