"""A whole group as one document: read in a constant number of queries, and written."""

from collections.abc import Sequence
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session

from bot.domain.clusters import Cluster, Theme
from bot.domain.errors import NotSavedError
from bot.domain.exchange.documents import PAPER, SERIES, SIG, Document, Entry, identity
from bot.domain.exchange.meetings import DecisionRecord, MeetingRecord
from bot.domain.exchange.paper import PaperRecord
from bot.domain.exchange.registers import NetworkRecord, OfferRecord
from bot.domain.exchange.work import ActionRecord
from bot.domain.references import Kind
from storage import (
    actions,
    clusters,
    matching,
    networks,
    schemes,
    sigs,
    successions,
    themes,
)
from storage import meetings as meeting_rows
from storage.exchange import group, paper, work
from storage.exchange.meetings import (
    load_actions,
    load_meetings,
    load_series,
    save_parts,
    save_series,
)
from storage.exchange.rows import TABLES, Rows
from storage.practices.indexing import reindex
from storage.tables import OfferRow, SigRow

_MEANWHILE = (
    "Nothing was saved: somebody changed the group at the same moment. "
    "Please import the file again."
)


def load(session: Session, sig_id: int) -> Document:
    """Return a group with everything that a file of it holds.

    Drafts are left out: they are private, and have no number yet.

    Raises:
        NotFoundError: there is no such group.
    """
    rows = Rows(session, sig_id)
    sig, offers = group.load_sig(rows), reversed(matching.offers(session, sig_id))
    listed: dict[str, Sequence[Any]] = {
        "sources": clusters.sources(session, sig_id),
        "themes": themes.all_themes(session, sig_id),
        "networks": [
            rows.record(NetworkRecord, each)
            for each in networks.networks(session, sig_id)
        ],
        "clusters": clusters.clusters(session, sig_id),
        "successions": successions.all_successions(session, sig_id),
        "practices": work.load_practices(rows),
        **load_meetings(rows),
        SERIES: load_series(rows),
        "action_items": load_actions(rows),
        "recommendations": work.load_recommendations(rows),
        "offers": [rows.record(OfferRecord, each) for each in offers],
        "funding_schemes": schemes.ROWS.all(session, sig_id),
        "calls": work.load_calls(rows),
        PAPER: paper.load(rows),
    }
    lists = {name: _entries(rows, name, each) for name, each in listed.items()}
    # What is not known of the group itself stands with that of the file's top level.
    extra = dict(session.get_one(SigRow, sig_id).extra or {})
    lists[SIG] = (Entry(value=sig, extra=extra.pop(SIG, {})),)
    return Document(lists=lists | group.load_people(rows), extra=extra)


def _entries(rows: Rows, name: str, records: Sequence[Any]) -> tuple[Entry[Any], ...]:
    """Return records with what their files said that the program does not know."""
    table, by = TABLES.get(name, (None, ""))
    extras = rows.column(table, "extra", by=by) if table and records else {}
    return tuple(Entry(value=e, extra=extras.get(_key(rows, e)) or {}) for e in records)


def _key(rows: Rows, record: Any) -> Any:
    """Return what the row of a record is known by in ``TABLES``."""
    if isinstance(record, Cluster):
        return rows.ids("cluster")[record.key]
    return rows.sig_id if isinstance(record, PaperRecord) else identity(record)


def save(session: Session, sig_id: int, *, document: Document) -> None:
    """Store the records of a document; those that it does not hold stay.

    Raises:
        InvalidInputError: one names something that the group does not know.
        NotSavedError: somebody stored a record of the same number meanwhile.
    """
    try:
        _save(session, sig_id, document)
    except sa.exc.IntegrityError as error:
        raise NotSavedError(_MEANWHILE) from error


def _save(session: Session, sig_id: int, document: Document) -> None:
    """Store each after what it names; new ``Rows`` know the names of what is stored."""
    rows = Rows(session, sig_id)
    rows.save("sources", document)
    rows.save("themes", document, "merged_into")
    themes.save_successors(session, sig_id, document.all(Theme))
    rows.save("networks", document, "liaison")
    rows.save("funding_schemes", document)
    group.save_clusters(rows, document)
    group.save_people(Rows(session, sig_id), document)
    rows = Rows(session, sig_id)
    rows.save("networks", document)  # now with their liaisons
    group.save_sig(rows, document)
    work.save_practices(rows, document)
    outside = document.all(DecisionRecord)
    meeting_rows.save(session, sig_id, document.all(MeetingRecord), outside=outside)
    work.save_recommendations(rows, document)
    stated = {each.nonce for each in document.all(OfferRecord)}
    for row in rows.all(OfferRow) if stated else ():
        row.version += row.nonce in stated  # whoever edits it meanwhile is told
    rows.save("offers", document)
    work.save_calls(rows, document)
    for each in document.all(PaperRecord):
        paper.save(rows, each)
    # They may belong to anything of the above, also to a section of the paper.
    actions.save(session, sig_id, document.all(ActionRecord))
    save_series(rows, document)
    save_parts(Rows(session, sig_id), document)
    _save_extras(rows, document)
    for kind in Kind:
        if numbers := document.keys(kind):
            sigs.raise_counter(session, sig_id, kind=kind, number=max(numbers))
    reindex(session, sig_id)


def _save_extras(rows: Rows, document: Document) -> None:
    """Store what the file says that the program does not know."""
    for name, (table, by) in TABLES.items():
        entries = [each for each in document.lists.get(name, ()) if each.extra]
        known = rows.by(table, by) if entries else {}
        for each in entries:
            known[_key(rows, each.value)].extra = dict(each.extra)
    extra = dict(document.extra)
    for each in document.lists.get(SIG, ()):
        extra |= {SIG: each.extra} if each.extra else {}
    if extra:
        row = rows.session.get_one(SigRow, rows.sig_id)
        row.extra = (row.extra or {}) | extra
    rows.session.flush()
