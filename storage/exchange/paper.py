"""Load and save a document's paper with its revisions, comments and edited drafts."""

from collections.abc import Iterable, Mapping

from bot.domain.common.records import PERSON
from bot.domain.common.text import digest
from bot.domain.exchange.paper import (
    CommentRecord,
    ConflictRecord,
    ImportRecord,
    PaperRecord,
    SectionRecord,
    SectionRevisionRecord,
    WindowRecord,
)
from bot.domain.whitepaper import Section
from bot.domain.whitepaper.comments import position_nonce
from bot.domain.whitepaper.states import CommentKind, CommentState, ImportState
from storage.exchange.rows import GroupRows
from storage.tables import (
    CommentWindowRow,
    PaperImportRow,
    SectionCommentRow,
    SectionConflictRow,
    SectionRevisionRow,
)
from storage.whitepaper import comments as comment_rows
from storage.whitepaper import editions as edition_rows
from storage.whitepaper import papers as paper_rows


def load(rows: GroupRows) -> list[PaperRecord]:
    """Load the group's paper for export, if it has one."""
    session = rows.session
    sig_id = rows.sig_id
    paper = paper_rows.paper(session, sig_id, parties=rows.directory, with_removed=True)
    if paper is None:
        return []
    texts = rows.by_parent(SectionRevisionRow.section_id, "revision")
    conflicts = rows.parts(ConflictRecord, SectionConflictRow.import_id)
    record = rows.record(
        PaperRecord,
        paper,
        sections=tuple(_section(rows, s, texts[s.id]) for s in paper.sections),
        editions=edition_rows.all_editions(session, sig_id),
        windows=rows.parts(WindowRecord, CommentWindowRow.sig_id)[sig_id],
        comments=_comments(rows, {s.id: s.key for s in paper.sections}),
        imports=tuple(
            rows.record(ImportRecord, row, conflicts=conflicts[row.id])
            for row in rows.all(PaperImportRow)
            if row.state is ImportState.TAKEN
        ),
    )
    return [record]


def _section(
    rows: GroupRows, section: Section, texts: Iterable[SectionRevisionRow]
) -> SectionRecord:
    """Return a section with its revisions; the newest has only author and reason.

    The newest is omitted if it has neither, as after an import.
    """
    revisions = []
    for row in texts:
        if row.revision < section.revision:
            revisions.append(rows.record(SectionRevisionRecord, row))
        elif rows.directory.people.get(row.author_id or 0) or row.reason:
            revisions.append(rows.record(SectionRevisionRecord, row, body=None))
    return rows.record(SectionRecord, section, texts=tuple(revisions))


def _comments(
    rows: GroupRows, sections: Mapping[int, str]
) -> tuple[CommentRecord, ...]:
    stored = rows.all(SectionCommentRow)
    names = {row.id: row.nonce for row in stored if row.kind is CommentKind.COMMENT}
    return tuple(
        rows.record(
            CommentRecord,
            row,
            key=names.get(row.id, ""),
            section=sections[row.section_id],
            consolidates=tuple(names[i] for i in row.consolidates if i in names),
        )
        for row in stored
    )


def save(rows: GroupRows, paper: PaperRecord) -> None:
    """Store the paper and its parts, leaving existing parts unchanged."""
    session = rows.session
    sig_id = rows.sig_id
    paper_rows.update_paper(session, sig_id, paper)
    versions = {
        edition.version for edition in edition_rows.all_editions(session, sig_id)
    }
    for edition in paper.editions:
        if edition.version not in versions:
            edition_rows.add(session, sig_id, edition)
    for section in paper.sections:
        for text in section.texts:
            _save_text(rows, rows.ids("section")[section.key], text)
    for window in paper.windows:
        rows.get_or_add(CommentWindowRow, window, "nonce")
    _save_comments(rows, paper.comments)
    for draft in paper.imports:
        _save_import(rows, draft)


def _save_text(rows: GroupRows, section_id: int, text: SectionRevisionRecord) -> None:
    """Store a revision; an existing one can only gain an author and reason."""
    body = text.body or ""
    values = {"body": body, "sha256": digest(body)}
    by = "section_id", "revision"
    row = rows.get_or_add(
        SectionRevisionRow, text, *by, section_id=section_id, **values
    )
    if row.author_id is None and not row.reason:
        rows.update(row, text, leave={"body"})


def _save_comments(rows: GroupRows, comments: Iterable[CommentRecord]) -> None:
    """Store comments; an existing one can only gain an answer."""
    windows = {w.nonce: w for w in comment_rows.list_periods(rows.session, rows.sig_id)}
    used_nonces = set(rows.column(SectionCommentRow, "nonce").values())
    by_key = {}
    new = []
    for comment in comments:
        by = ["nonce"] if comment.key else ["section_id", "cluster_id", "window_id"]
        row = rows.get_or_add(SectionCommentRow, comment, "kind", *by, consolidates=[])
        by_key[comment.key] = row
        if not row.id:
            if not comment.key:  # a deleted cluster's position cannot be matched again
                window = windows.get(comment.window or "")
                nonce = position_nonce(row.section_id, row.cluster_id or 0, window)
                free = (f"{nonce}:{index}" for index in range(len(used_nonces) + 1))
                row.nonce = next(n for n in (nonce, *free) if n not in used_nonces)
            used_nonces.add(row.nonce)
            new.append((row, comment))
        elif row.state is CommentState.OPEN is not comment.state:
            row.state = comment.state
            row.answer = comment.answer
            row.answered_by = rows.id_of(PERSON, comment.answered_by)
            row.version += 1
    rows.session.flush()
    for row, comment in new:
        row.consolidates = [by_key[key].id for key in comment.consolidates]


def _save_import(rows: GroupRows, draft: ImportRecord) -> None:
    """Store an edited draft's conflicts; exports never contain the draft itself."""
    values: dict[str, object] = {"text": "", "preview": "", "state": ImportState.TAKEN}
    row = rows.get_or_add(PaperImportRow, draft, "sha256", "state", **values)
    rows.session.flush()
    for conflict in draft.conflicts:
        values = {
            "import_id": row.id,
            "section_id": rows.ids("section").get(conflict.section),
        }
        rows.get_or_add(
            SectionConflictRow, conflict, "import_id", "section_key", **values
        )
