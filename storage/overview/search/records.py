"""Loads records of every searchable kind, for indexing and for showing hits."""

import html
import re
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session

from bot.domain.common.references import RecordKind as Kind
from bot.domain.common.references import label
from bot.domain.meetings import DecisionStatus
from bot.domain.meetings.decisions import IN_FORCE, WITHDRAWN, is_withdrawn_vote
from bot.domain.overview.search import (
    Passage,
    RecordKind,
    SearchRecord,
    practice_record,
)
from bot.domain.practices.search import PracticeLabels
from bot.domain.whitepaper.automatic_text import commentary, former_analysis
from bot.domain.whitepaper.models import ANALYSIS
from storage.common.queries import column, pairs
from storage.meetings import records as meeting_rows
from storage.practices.queries import load_by_revision
from storage.tables import (
    ActionCoOwnerRow,
    ActionItemRow,
    MeetingRow,
    NetworkRow,
    PracticeRow,
    ThemeRow,
    metadata,
)

Ids = Collection[int]
_RETIRED = frozenset({"cancelled", "merged", "rejected", "superseded"})
_LINK = re.compile(r"!?\[([^\[\]]*)\]\([^()]*\)")
# Unlike HTML, Markdown requires the semicolon: "?a=1&copy=2" has no reference.
_REFERENCE = re.compile(r"&#?\w{1,32};")
_MARKUP = re.compile(r"^[ \t]*(?:#+|[-+>]) |\\(?=\W)|[*`|]", re.MULTILINE)


def load(session: Session, kind: RecordKind, ids: Ids) -> list[SearchRecord]:
    """Return the searchable records among these ids.

    A practice is returned twice while its accepted text is being revised.
    """
    return list(_LOADERS[kind](session, ids)) if ids else []


def meeting_ids(session: Session, sig_id: int, numbers: Ids) -> list[int]:
    """Return the ids of the meetings with these numbers."""
    return column(session, MeetingRow.id, sig_id=sig_id, number=list(numbers))


def action_ids(session: Session, person_id: int) -> list[int]:
    """Return the ids of the actions that a person owns or helps with."""
    owned = column(session, ActionItemRow.id, owner_person_id=person_id)
    shared = column(session, ActionCoOwnerRow.action_id, person_id=person_id)
    return owned + shared


def _rows(session: Session, table: str, ids: Ids, by: str = "id") -> Sequence[Any]:
    return session.connection().execute(_select(table, by), {"ids": [*ids]}).all()


@cache
def _select(name: str, by: str) -> Any:
    table = metadata.tables[name]
    query = table.select().where(table.c[by].in_(sa.bindparam("ids", expanding=True)))
    if name in {"minutes", "section_revision"}:
        other = table.alias()
        newest = sa.select(sa.func.max(other.c.revision))
        newest = newest.where(other.c[by] == table.c[by])
        if name == "minutes":
            newest = newest.where(other.c.withdrawn_at.is_(None))
        query = query.where(table.c.revision == newest.scalar_subquery())
    return query.order_by(*table.primary_key)


def _children(
    session: Session, table: str, ids: Ids, by: str
) -> Mapping[int, list[Any]]:
    """Return rows by their parent's id; of revisions only the newest."""
    children: dict[int, list[Any]] = {key: [] for key in ids}
    for row in _rows(session, table, ids, by):
        children[getattr(row, by)].append(row)
    return children


def _paragraphs(name: str, markdown: str) -> list[Passage]:
    plain = _MARKUP.sub("", _LINK.sub(r"\1", markdown))
    # Markdown stores special characters as references, such as "R&amp;D".
    plain = _REFERENCE.sub(lambda match: html.unescape(match[0]), plain)
    return [Passage(name, text) for text in plain.split("\n\n") if text.strip()]


def _record(kind: RecordKind, row: Any, **values: Any) -> SearchRecord:
    values["passages"] = [Passage(*pair) for pair in values["passages"] if pair[1]]
    return SearchRecord(kind=kind, id=row.id, **values)


def _numbered_record(
    kind: RecordKind, row: Any, *names: str, **values: Any
) -> SearchRecord:
    return _record(
        kind,
        row,
        sig_id=row.sig_id,
        ref=label(Kind[kind.name], row.number),
        passages=[(name, getattr(row, name)) for name in names],
        status=row.status.replace("_", " "),
        is_retired=row.status in _RETIRED,
        **values,
    )


def _practices(session: Session, ids: Ids) -> Iterator[SearchRecord]:
    created = pairs(session, PracticeRow.id, PracticeRow.created_at, id=list(ids))
    labels: dict[int, PracticeLabels] = {}
    for practice in load_by_revision(session, list(created)).values():
        if (sig_id := practice.sig_id) not in labels:
            themes = pairs(session, ThemeRow.slug, ThemeRow.label, sig_id=sig_id)
            networks = pairs(session, NetworkRow.slug, NetworkRow.name, sig_id=sig_id)
            labels[sig_id] = PracticeLabels(themes, networks)
        when = practice.submitted_at or created[practice.id]
        yield practice_record(practice, labels[sig_id], when)


def _minutes(session: Session, ids: Ids) -> Iterator[SearchRecord]:
    """Yield meetings with what their minutes show: the newest text and later notes."""
    agendas, notes, minutes = (
        _children(session, table, ids, "meeting_id")
        for table in ("agenda_item", "meeting_note", "minutes")
    )
    for row in _rows(session, "meeting", ids):
        passages = []
        last_note = 0
        for version in minutes[row.id]:
            passages += _paragraphs("minutes", version.body)
            last_note = version.takes_in.get("note", 0)
        passages += [Passage("note", n.text) for n in notes[row.id] if n.id > last_note]
        has_minutes = bool(passages)
        if has_minutes or row.status in {"in_progress", "held"}:
            items: Sequence[Any] = agendas[row.id]
            if any(item.practice_id for item in items):  # its title may be hidden
                (meeting,) = meeting_rows.all_meetings(session, row.sig_id, id=row.id)
                items = meeting.agenda
            agenda = [Passage("agenda", item.title) for item in items]
            yield _record(
                RecordKind.MINUTES,
                row,
                sig_id=row.sig_id,
                ref=label(Kind.MEETING, row.number),
                title=row.title,
                when=row.starts_at,
                passages=[*passages, *agenda, ("note", row.note)],
                status="" if has_minutes else "no minutes",
            )


def _meeting_dates(session: Session, rows: Sequence[Any]) -> Mapping[int, Any]:
    ids = [row.meeting_id for row in rows if row.meeting_id]
    return pairs(session, MeetingRow.id, MeetingRow.starts_at, id=ids)


def _decisions(session: Session, ids: Ids) -> Iterator[SearchRecord]:
    rows = _rows(session, "decision", ids)
    dates = _meeting_dates(session, rows)
    successors = _children(session, "decision", ids, "supersedes_id")
    withdrawn = _withdrawn_votes(session, rows)
    for row in rows:
        when = row.decided_on or dates.get(row.meeting_id, row.created_at)
        record = _numbered_record(
            RecordKind.DECISION, row, "dissent", title=row.text, when=when
        )
        if row.id in withdrawn:
            record = replace(record, status=WITHDRAWN)
        # An imported decision may still be stored as adopted.
        if any(later.status in IN_FORCE for later in successors[row.id]):
            record = replace(record, status="superseded", is_retired=True)
        yield record


def _withdrawn_votes(session: Session, rows: Sequence[Any]) -> set[int]:
    """Return the ids of the votes that were withdrawn, among these decisions."""
    ids = [row.id for row in rows if row.status == DecisionStatus.REJECTED]
    rejected = meeting_rows.DECISIONS.rows(session, id=ids) if ids else ()
    decisions = map(meeting_rows.to_decision, rejected)
    return {decision.id for decision in decisions if is_withdrawn_vote(decision)}


def _actions(session: Session, ids: Ids) -> Iterator[SearchRecord]:
    rows = _rows(session, "action_item", ids)
    dates = _meeting_dates(session, rows)
    names = "detail", "note", "evidence", "reason"
    for row in rows:
        when = dates.get(row.meeting_id, row.created_at)
        yield _numbered_record(
            RecordKind.ACTION, row, *names, title=row.title, when=when
        )


def _recommendations(session: Session, ids: Ids) -> Iterator[SearchRecord]:
    names = "statement", "rationale", "dissent"
    for row in _rows(session, "recommendation", ids):
        yield _numbered_record(
            RecordKind.RECOMMENDATION, row, *names, title=row.title, when=row.created_at
        )


def _surveys(session: Session, ids: Ids) -> Iterator[SearchRecord]:
    """Yield surveys with their answers, but never who gave them."""
    answers = _children(session, "call_answer", ids, "call_id")
    for row in _rows(session, "call", ids):
        visible = () if row.is_for_practices else answers[row.id]
        yield _record(
            RecordKind.SURVEY,
            row,
            sig_id=row.sig_id,
            ref="Survey",
            title=row.text,
            when=row.opened_at,
            passages=[("answer", answer.text) for answer in visible],
            status="withdrawn" if row.is_withdrawn else "",
            is_retired=row.is_withdrawn,
        )


def _sections(session: Session, ids: Ids) -> Iterator[SearchRecord]:
    revisions = _children(session, "section_revision", ids, "section_id")
    paper_ids = {row.paper_id for row in _rows(session, "section", ids)}
    outlines = _rows(session, "section", paper_ids, "paper_id")
    for paper in _rows(session, "white_paper", paper_ids):
        outline = [s for s in outlines if s.paper_id == paper.id and not s.removed_at]
        for number, row in enumerate(sorted(outline, key=lambda s: s.position), 1):
            if row.id in revisions:
                newest = next(iter(revisions[row.id]), None)
                body = newest.body if newest else ""
                if row.key == ANALYSIS:
                    # A quotation must not outlast its practice in the index.
                    body = former_analysis.converted(body, known=(), printed=())
                    body = commentary.written(body)
                yield _record(
                    RecordKind.SECTION,
                    row,
                    sig_id=paper.sig_id,
                    ref=f"Section {number}",
                    key=row.key,
                    title=row.title,
                    when=(newest or row).created_at,
                    passages=_paragraphs("text", body) if newest else (),
                )


_LOADERS: Mapping[RecordKind, Callable[[Session, Ids], Iterator[SearchRecord]]] = {
    RecordKind.PRACTICE: _practices,
    RecordKind.MINUTES: _minutes,
    RecordKind.DECISION: _decisions,
    RecordKind.ACTION: _actions,
    RecordKind.RECOMMENDATION: _recommendations,
    RecordKind.SURVEY: _surveys,
    RecordKind.SECTION: _sections,
}
