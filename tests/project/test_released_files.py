"""Files that a release handed out can still be sent back. Never regenerate them."""

import io
import re

import docx
import pytest
import sqlalchemy as sa

from bot.documents import read_document
from bot.domain.common.text import digest
from storage.tables import metadata

from support.meetings.monthly_minutes import after_first_minutes, table
from support.paper.edited_group import next_draft, open_group, preview_file
from support.paths import DATA

pytestmark = [pytest.mark.extended, pytest.mark.parametrize("release", ["0.5", "0.6"])]

FILES = DATA / "released_files"


def test_minutes_template_is_read(sqlite_database, release):
    notes = table("1 | Book a room | Anna Tamm | 1 June 2027 | Open")
    group = after_first_minutes(sqlite_database, notes)
    word = docx.Document(FILES / f"{release}-minutes-template.docx")
    attendance, approvals, actions = word.tables
    attendance.cell(1, 2).text = "X"
    approvals.cell(1, 1).text = "Yes"
    actions.cell(1, 4).text = "Done"
    decision = next(p for p in word.paragraphs if p.text.startswith("Decision:"))
    decision.add_run(" Buy a van")
    saved = io.BytesIO()
    word.save(saved)
    group.after(2)

    group.save(None, read_document("minutes.docx", saved.getvalue()).text)

    assert len(group.record(2).meeting.attendance.present) == 1
    assert group.record(1).approval.meeting == 2
    assert group.statuses() == ["done"]
    assert group.decisions() == [(2, "Buy a van")]


def test_markdown_draft_changes_only_what_was_edited(sqlite_database, release):
    paper = open_group(sqlite_database, recommendations=4)
    before, _ = next_draft(paper)
    released = (FILES / f"{release}-draft.md").read_text("utf-8")
    _store_as_edition(sqlite_database, released)

    preview = preview_file(paper, "draft.md", _edited(released).encode())
    paper.apply_import(preview, paper.chair)

    after, _ = next_draft(paper)
    assert _chapters(after) == _chapters(_edited(before)) != _chapters(before)
    assert (preview.plan.generated, preview.plan.losses) == ((), ())


def _store_as_edition(database, markdown):
    """Give the group's only edition the text that the release stored."""
    update = sa.update(metadata.tables["edition"]).values(
        markdown=markdown,
        sha256=digest(markdown),
        fingerprint=re.search(r'snapshot: "(\w+)"', markdown)[1],
    )
    with database.begin() as session:
        session.connection().execute(update)


def _edited(markdown):
    """Change a chapter and a practice."""
    markdown = markdown.replace("spring assembly", "autumn assembly")
    return markdown.replace("phone advice in one district", "phone advice in Tartu")


def _chapters(markdown):
    """Return the text without its markers and the parts that name the version."""
    text = markdown[markdown.index("## Foreword") : markdown.index("How to cite")]
    return re.sub(r"<!--.*?-->", "", text)
