"""The notes preview and posted minutes escape any input."""

from dataclasses import replace
from datetime import date
from itertools import cycle

import pytest

from bot.domain.meetings import Attendance
from bot.domain.minutes import MinutesSource, MinutesVersion
from bot.domain.minutes.answers import Question
from bot.domain.minutes.drafts import (
    Correction,
    NotesDraft,
    NotesItem,
    NotesItemKind,
    NotesPreview,
)
from bot.domain.minutes.imports import ItemValues
from bot.domain.minutes.text_changes import TextChange
from templates.common.text import markdown_inline
from templates.minutes import document, preview, preview_list
from templates.minutes import messages as minutes

from support.hostile_texts import MORE_TEXTS, TEXTS, assert_slack_shows_text
from support.meetings.factories_meetings import make_meeting

TODAY = date(2026, 12, 8)
INPUTS = [*TEXTS, *MORE_TEXTS, "long & " * 300]


def largest_preview(text):
    item = NotesItem(
        kind=NotesItemKind.ACTION,
        text=text,
        owners=("a",),
        written=text,
        candidates={"a": f"A {text}", "b": f"B {text}"},
    )
    draft = NotesDraft(
        token="t",
        text=text,
        held_on=TODAY,
        attendance=Attendance(present=("a",), apologies=("b",)),
        strangers=(text,) * 30,
        items=(item,) * 40,
        is_truncated=True,
    )
    names = {"a": text, "b": text}
    meeting = make_meeting(title=text)
    return NotesPreview(
        sig_id=1, draft=draft, today=TODAY, meeting=meeting, names=names
    )


@pytest.mark.slow
def test_largest_preview_fits_and_is_escaped():
    posts = [preview.preview(largest_preview(text), at=20) for text in INPUTS]

    assert_slack_shows_text(posts=posts)


@pytest.mark.slow
def test_largest_preview_of_corrected_notes_fits_and_is_escaped():
    posts = []
    for text in INPUTS:
        view = largest_preview(text)
        current = ItemValues(text=f"Old {text}", owners=("b",), due=date(2027, 9, 30))
        item = replace(
            view.draft.items[0], due=TODAY, current=current, is_conflict=True
        )
        draft = replace(
            view.draft, items=(item,) * 40, replies=(text,) * 5, omissions=(text,) * 5
        )
        meeting = replace(view.meeting, attendance=Attendance(present=("b",)))
        posts.append(
            preview.preview(replace(view, draft=draft, meeting=meeting), at=20)
        )

    assert_slack_shows_text(posts=posts)


def test_posted_notes_are_escaped():
    record = MinutesSource(group="Group", meeting=make_meeting())
    posts = []
    for text in INPUTS:
        body = document.compose(record, f"# {text}\n- {text}\na\t{text}\nb\tc\n{text}")
        version = MinutesVersion(revision=1, body=body, sha256="")
        saved = MinutesSource(
            group="Group", meeting=make_meeting(), versions=(version,)
        )
        posts.append(minutes.channel_post((saved, 1)))

    assert_slack_shows_text(posts=posts)


def test_preview_names_attendees_who_have_no_cluster():
    draft = NotesDraft(token="t", held_on=TODAY, without_cluster=("Anna Example",))

    text = str(preview.preview(NotesPreview(sig_id=1, draft=draft, today=TODAY)).blocks)

    assert "Anna Example" in text
    assert "not stated" not in text


def test_preview_mentions_closures_on_other_pages():
    new = NotesItem(kind=NotesItemKind.ACTION, text="Pay")
    done = replace(new, kind=NotesItemKind.DONE, numbers=(1,))
    items = (*[new] * preview_list.PAGE_SIZE, done, replace(done, selected=False))
    draft = NotesDraft(token="t", held_on=TODAY, items=items)
    view = NotesPreview(sig_id=1, draft=draft, today=TODAY)

    assert "also close 1 action" in str(preview.preview(view).blocks)
    assert "also close" not in str(preview.preview(view, at=len(items)).blocks)


def test_table_is_shown_as_a_list():
    table = (
        "| No. | Action | Who | Due |\n| --- | --- | --- | --- |\n| 1 | Pay |  | May |"
    )

    assert document.to_mrkdwn(table) == "• 1 · Pay · Due: May"


@pytest.mark.slow
def test_largest_questions_and_differences_fit_and_are_escaped():
    posts = []
    for text, question in zip(INPUTS, cycle(Question)):
        view = largest_preview(text)
        item = replace(
            view.draft.items[0],
            entry=text,
            remark=text,
            due_text=text,
            questions=(question,),
        )
        changes = (
            TextChange(before=markdown_inline(text), after=markdown_inline(f"{text}!")),
        ) * 30
        correction = Correction(revision=1, body="", lost=changes)
        draft = replace(
            view.draft, items=(item,) * 40, changes=changes, correction=correction
        )
        posts.append(preview.preview(replace(view, draft=draft)))

    assert_slack_shows_text(posts=posts)
