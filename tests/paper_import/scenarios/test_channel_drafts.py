"""A draft shared in the channel gets its preview; every other file is ignored."""

import re

import pytest
import sqlalchemy as sa

from bot.domain.common.files.content import MAX_BYTES
from bot.domain.common.personal_data.privacy import NOTICE_VERSION
from bot.domain.whitepaper.markup.gfm import from_gfm
from templates.whitepaper.documents.word_export.word import render_docx

from support.paper.google_docs import through_google_docs
from support.paper.printed_paper import paper as other_paper
from support.paper.scenarios_papers import CHANNEL, draft, write_outlook
from support.paper.word_builder import WordBuilder, heading, para
from support.paper.word_editor import WordEditor
from support.slack.forms import messages_with

pytestmark = pytest.mark.extended

_ADDITION = "A sentence from the editor."


@pytest.fixture
def paper(slack, convenor):
    write_outlook(convenor.deps.db)
    return draft(slack, slack.person("UCHAIR"))["md"]


def edited_markdown(paper):
    return paper.replace("## Outlook\n", f"## Outlook\n\n{_ADDITION}\n").encode()


def without_markers(paper):
    return re.sub(rb"(?s)<!--.*?-->", b"", edited_markdown(paper))


def edited_word(paper):
    editor = WordEditor(render_docx(from_gfm(paper)).content)
    editor.add_before(editor.paragraphs[-1].text, _ADDITION)
    return editor.save()


def from_google_docs(paper):
    return through_google_docs(edited_word(paper))


@pytest.mark.parametrize(
    ("name", "edit"),
    [
        ("final.markdown", edited_markdown),
        pytest.param("plain.md", without_markers, marks=pytest.mark.slow),
        pytest.param("Edits by Ilse.DOCX", edited_word, marks=pytest.mark.slow),
        pytest.param("Untitled.docx", from_google_docs, marks=pytest.mark.slow),
    ],
)
def test_draft_under_any_name_is_previewed(slack, paper, name, edit):
    chair = slack.person("UCHAIR")

    chair.upload(CHANNEL, name, edit(paper))

    slack.wait_until(lambda: messages_with(chair, CHANNEL, name))
    (preview,) = messages_with(chair, CHANNEL, name)
    assert preview.ephemeral


@pytest.mark.slow
def test_draft_under_its_own_name_is_previewed_in_another_channel(slack, paper):
    chair = slack.person("UCHAIR")

    chair.upload("CELSE", "white-paper-0.1.md", edited_markdown(paper))

    slack.wait_until(lambda: messages_with(chair, "CELSE", "based on edition"))


@pytest.mark.slow
def test_draft_with_a_broken_marker_gets_the_error(slack, paper):
    chair = slack.person("UCHAIR")
    broken = re.sub(r"<!-- sig:end[^>]*>", "", from_gfm(paper), count=1)

    chair.upload(CHANNEL, "final.md", broken.encode())

    slack.wait_until(lambda: messages_with(chair, CHANNEL, "Line "))


@pytest.mark.slow
def test_other_files_get_no_answer_and_are_not_stored(slack, convenor, paper):
    chair = slack.person("UCHAIR")
    chapters = (heading("Aims"), para("Text. " * 99), heading("Outlook"), para("More."))
    foreign = other_paper()
    # The last message about the draft must not be counted as an answer.
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "Editor's check"))
    before = len(chair.messages(CHANNEL))

    ignored = [
        chair.upload("CELSE", "final.md", edited_markdown(paper)),
        chair.upload(CHANNEL, "draft.txt", edited_markdown(paper)),
        chair.upload(CHANNEL, "white-paper-ideas.docx", WordBuilder().save(*chapters)),
        chair.upload(CHANNEL, "notes.md", b"# Notes\n\n## Aims\n\nText."),
        chair.upload(CHANNEL, "damaged.docx", b"PK\x03\x04 cut off"),
        chair.upload(CHANNEL, "large.md", b"x" * (MAX_BYTES + 1)),
        chair.upload(CHANNEL, "theirs.md", foreign.encode()),
        chair.upload(CHANNEL, "theirs.docx", render_docx(foreign).content),
        chair.upload(CHANNEL, "theirs too.docx", from_google_docs(foreign)),
    ]
    ours = chair.upload(CHANNEL, "ours.md", edited_markdown(paper))
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "ours.md"))
    convenor.deps.slow.shutdown()  # waits for the files that are still being read

    new = chair.messages(CHANNEL)[before:]
    assert len([message for message in new if not message.files]) == 1
    assert [message.files for message in chair.messages("CELSE")] == [ignored[:1]]
    with convenor.deps.db.read() as session:
        keys = session.scalars(sa.text("SELECT key FROM inbound")).all()
    assert [key for key in keys if ":file:" in key] == [f"practice:file:{ours.id}"]


@pytest.mark.slow
def test_editor_who_has_not_seen_the_notice_is_asked_to_join(slack, convenor, paper):
    chair = slack.person("UCHAIR")
    with convenor.deps.db.begin() as session:
        session.execute(sa.text("UPDATE person SET notice_version = NULL"))

    chair.upload(CHANNEL, "final.md", edited_markdown(paper))

    slack.wait_until(
        lambda: any(
            "Join and continue" in str(m.blocks) for m in chair.messages(CHANNEL)
        )
    )


def test_unedited_draft_is_answered_once_its_sender_has_joined(slack, convenor, paper):
    chair = slack.person("UCHAIR")
    with convenor.deps.db.begin() as session:
        session.execute(sa.text("UPDATE person SET notice_version = NULL"))
    chair.upload(CHANNEL, "final.md", paper.encode())
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "Please join"))
    with convenor.deps.db.begin() as session:
        seen = sa.text("UPDATE person SET notice_version = :version")
        session.execute(seen, {"version": NOTICE_VERSION})

    chair.press(*messages_with(chair, CHANNEL, "Please join"), "Join and continue")

    slack.wait_until(lambda: messages_with(chair, CHANNEL, "no changes"))
