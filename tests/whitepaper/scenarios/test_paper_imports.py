"""Importing an edited draft through Slack: preview, import and conflicts."""

from io import BytesIO

import docx
import pytest

from bot.services.whitepaper.common import ensure_paper
from storage import whitepaper
from storage.group import sigs
from storage.whitepaper import sections
from templates.whitepaper import documents

from support import word_builder as w
from support.groups import TEAM
from support.paper_group import INTRODUCTION
from support.scenarios_forms import seen
from support.scenarios_papers import draft, files
from support.word_editor import WordEditor

CHANNEL = "CSIG"


@pytest.fixture
def paper(slack, convenor):
    """Return the Markdown of a first draft with an introduction."""
    write(convenor, INTRODUCTION)
    return draft(slack, slack.person("UCHAIR"))["md"]


def introduction(convenor):
    with convenor.deps.db.read() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        listed = sections.list_sections(session, sig.id)
        return next(each for each in listed if each.section.key == "introduction")


def write(convenor, body):
    with convenor.deps.db.begin() as session:
        ensure_paper(session, sigs.by_channel(session, TEAM, CHANNEL))
    kept = introduction(convenor)
    with convenor.deps.db.begin() as session:
        sections.write(
            session,
            kept.id,
            body,
            author_id=None,
            reason="",
            base_revision=kept.section.revision,
            now=convenor.deps.clock(),
        )


def add(slack, person, markdown):
    """Add an edited draft in the modal of the command and send it."""
    person.command("/whitepaper", "import", channel=CHANNEL)
    slack.wait_until(lambda: person.view is not None)
    person.fill({"file": [person.new_file("draft.md", markdown.encode())]})
    assert person.submit().errors == {}


def test_an_edited_draft_is_previewed_imported_and_in_the_next_draft(
    slack, convenor, paper
):
    chair = slack.person("UCHAIR")

    add(slack, chair, paper.replace("Our method.", "Our *own* way."))
    slack.wait_until(lambda: seen(chair, CHANNEL, "1 changed section"))
    (preview,) = seen(chair, CHANNEL, "1 changed section")
    assert preview.ephemeral
    assert introduction(convenor).body == INTRODUCTION
    chair.press(preview, "Import")
    slack.wait_until(lambda: seen(chair, CHANNEL, "*Imported:*"))

    assert "Our *own* way." in draft(slack, chair)["md"]
    assert slack.complaints == []


def test_a_draft_that_the_command_line_wrote_is_previewed_too(slack, convenor):
    chair = slack.person("UCHAIR")
    write(convenor, INTRODUCTION)
    with convenor.deps.db.read() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        material = whitepaper.snapshot(session, sig.id)
    as_of = convenor.deps.clock().date()
    markdown = documents.build_draft(material, as_of=as_of).markdown

    add(slack, chair, markdown.replace("Our method.", "Our way."))

    slack.wait_until(lambda: seen(chair, CHANNEL, "1 changed section"))


def test_two_texts_of_one_sentence_are_shown_and_one_is_chosen(slack, convenor, paper):
    chair = slack.person("UCHAIR")
    write(convenor, INTRODUCTION.replace("Our method.", "As Slack has it."))

    add(slack, chair, paper.replace("Our method.", "As the file has it."))
    slack.wait_until(lambda: seen(chair, CHANNEL, "1 conflict"))
    chair.press(seen(chair, CHANNEL, "1 conflict")[0], "Import")
    slack.wait_until(lambda: seen(chair, CHANNEL, "*Imported:*"))
    assert "As Slack has it." in introduction(convenor).body
    chair.press(seen(chair, CHANNEL, "*Imported:*")[0], "Resolve conflict")
    slack.wait_until(lambda: chair.view is not None)
    chair.fill({"choice": "mine", "body": "As both have it."})
    assert chair.submit().errors == {}

    slack.wait_until(lambda: introduction(convenor).body == "As both have it.")
    slack.wait_until(lambda: seen(chair, CHANNEL, "has been resolved"))
    assert slack.complaints == []


def test_what_was_written_while_the_form_was_open_is_not_overwritten(
    slack, convenor, paper
):
    chair = slack.person("UCHAIR")
    write(convenor, INTRODUCTION.replace("Our method.", "As Slack has it."))
    add(slack, chair, paper.replace("Our method.", "As the file has it."))
    slack.wait_until(lambda: seen(chair, CHANNEL, "1 conflict"))
    chair.press(seen(chair, CHANNEL, "1 conflict")[0], "Import")
    slack.wait_until(lambda: seen(chair, CHANNEL, "*Imported:*"))
    chair.press(seen(chair, CHANNEL, "*Imported:*")[0], "Resolve conflict")
    slack.wait_until(lambda: chair.view is not None)
    write(convenor, "Newer than both.")

    chair.fill({"choice": "mine", "body": "What I typed."})
    chair.submit()

    assert introduction(convenor).body == "Newer than both."
    assert "has just edited this section" in str(chair.view)
    assert "What I typed." in str(chair.view)


def test_a_file_with_broken_marks_is_refused_in_private_with_its_lines(
    slack, convenor, paper
):
    chair = slack.person("UCHAIR")

    add(slack, chair, paper.replace("<!-- sig:end introduction -->\n", ""))

    slack.wait_until(lambda: seen(chair, CHANNEL, "import this file into the paper"))
    (post,) = seen(chair, CHANNEL, "import this file into the paper")
    assert "Line " in post.text
    assert introduction(convenor).body == INTRODUCTION


def test_a_draft_sent_to_the_bot_alone_is_previewed_there(slack, convenor, paper):
    chair = slack.person("UCHAIR")
    place = slack.workspace.direct_channel(chair.id).id

    chair.upload(place, "draft.md", paper.replace("Our thanks.", "Thanks.").encode())

    slack.wait_until(lambda: seen(chair, place, "1 changed section"))
    chair.press(seen(chair, place, "1 changed section")[0], "Discard")
    slack.wait_until(lambda: seen(chair, place, "has been discarded"))
    assert introduction(convenor).body == INTRODUCTION


def test_the_word_file_comes_back_with_edits_suggestions_and_comments(
    slack, convenor, paper
):
    chair = slack.person("UCHAIR")
    place = slack.workspace.direct_channel(chair.id).id
    (file,) = [each for each in files(chair) if each.name.endswith(".docx")]
    word = WordEditor(chair.download(file))
    word.replace("Our thanks.", "Thanks to all.")
    word.track("Our method.", " In short.", author="A reviewer")
    word.comment("Our mandate.", "Since when?", author="An editor")

    chair.upload(place, "with my edits.docx", word.saved())
    slack.wait_until(lambda: seen(chair, place, "1 changed section, 2 suggestions"))
    preview = seen(chair, place, "1 changed section")[0]
    chair.press(preview, "Save as comments")
    slack.wait_until(lambda: seen(chair, place, "Saved as comments on Introduction"))
    chair.press(preview, "Import")
    slack.wait_until(lambda: seen(chair, place, "*Imported:*"))

    assert introduction(convenor).body == INTRODUCTION.replace(
        "Our thanks.", "Thanks to all."
    )
    chair.command("/whitepaper", "comments introduction", channel=CHANNEL)
    slack.wait_until(lambda: seen(chair, CHANNEL, "*Comments on Introduction"))
    said = str(seen(chair, CHANNEL, "*Comments on Introduction")[0].blocks)
    assert "A reviewer suggested a change in “with my edits.docx”." in said
    assert "Our method. In short." in said
    assert "An editor wrote in “with my edits.docx”:\\nSince when?" in said


def test_a_draft_in_the_channel_is_previewed_for_whoever_may_take_it(slack, paper):
    chair, member = slack.person("UCHAIR"), slack.person("UMEMBER")
    edited = paper.replace("Our thanks.", "Thanks.").encode()

    member.upload(CHANNEL, "white-paper-0.1.md", edited)
    member.upload(CHANNEL, "holiday.md", edited)
    chair.upload(CHANNEL, "white-paper-0.1 (0).md", paper.encode())
    chair.upload(CHANNEL, "white-paper-0.1 (1).md", edited)

    slack.wait_until(lambda: seen(chair, CHANNEL, "1 changed section"))
    (preview,) = seen(chair, CHANNEL, "1 changed section")
    assert preview.ephemeral
    assert "(1)" in preview.text
    assert seen(member, CHANNEL, "1 changed section") == []
    assert seen(chair, CHANNEL, "There's nothing to import") == []


def test_an_empty_word_file_is_refused(slack, convenor):
    chair = slack.person("UCHAIR")
    made = BytesIO()
    docx.Document().save(made)

    chair.command("/whitepaper", "import", channel=CHANNEL)
    slack.wait_until(lambda: chair.view is not None)
    chair.fill({"file": [chair.new_file("notes.docx", made.getvalue())]})
    chair.submit()

    slack.wait_until(lambda: seen(chair, CHANNEL, "It has no text to import."))


def test_edits_in_assembled_parts_become_comments(slack, convenor, paper):
    chair = slack.person("UCHAIR")
    before, after = "How to cite", "Citation"

    add(slack, chair, paper.replace(before, after, 1))
    slack.wait_until(lambda: seen(chair, CHANNEL, "There's nothing to import"))
    preview = seen(chair, CHANNEL, "There's nothing to import")[0]
    chair.press(preview, "Save as comments")
    slack.wait_until(
        lambda: seen(chair, CHANNEL, "Saved as comments on About this paper")
    )

    chair.command("/whitepaper", "comments colophon", channel=CHANNEL)
    slack.wait_until(lambda: seen(chair, CHANNEL, after))


def test_who_is_no_editor_is_told_who_may(slack, convenor):
    member = slack.person("UMEMBER")

    member.command("/whitepaper", "import", channel=CHANNEL)

    slack.wait_until(lambda: seen(member, CHANNEL, "import an edited draft"))


def test_a_new_group_sends_its_own_paper_and_gets_a_draft(slack, convenor):
    chair = slack.person("UCHAIR")
    place = slack.workspace.direct_channel(chair.id).id
    data = w.WordBuilder().saved(
        w.para("Care at a distance", style="Title"),
        w.para("By <!channel> and others"),
        w.heading("Introduction"),
        w.para("It began in 2024.", w.run("Not for print.", "<w:vanish/>")),
        w.heading("Barriers"),
        w.table(w.row("Name", "Country"), w.row("Night line", "Estonia")),
    )

    chair.upload(place, "Our position paper.docx", data)
    slack.wait_until(lambda: seen(chair, place, "New section “Barriers”"))
    (preview,) = seen(chair, place, "New section “Barriers”")
    assert "Hidden text is left out: “Not for print.”" in str(preview.blocks)
    assert "<!channel>" not in str(preview.blocks)
    chair.press(preview, "Import")
    slack.wait_until(lambda: seen(chair, place, "*Imported:*"))
    (done,) = seen(chair, place, "*Imported:*")
    chair.press(done, "Create draft")

    slack.wait_until(lambda: any(e.name.endswith(".md") for e in files(chair)))
    (file,) = [each for each in files(chair) if each.name.endswith(".md")]
    markdown = chair.download(file).decode()
    assert 'title: "Care at a distance"' in markdown
    assert "| Night line | Estonia |" in markdown
    assert "Not for print." not in markdown
    chair.press(done, "Edit unplaced text")
    slack.wait_until(lambda: "and others" in str(chair.view))
    assert slack.complaints == []
