"""Load a whole group as a document in a constant number of queries, and save one."""

from collections.abc import Sequence
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session

from bot.domain.common.errors import NotSavedError
from bot.domain.common.references import RecordKind
from bot.domain.exchange.activities import ActionRecord
from bot.domain.exchange.documents import (
    PAPER,
    SERIES,
    SIG,
    ExchangeDocument,
    ExchangeEntry,
    identity,
)
from bot.domain.exchange.meetings import DecisionRecord, MeetingRecord
from bot.domain.exchange.paper import PaperRecord
from bot.domain.exchange.registers import NetworkRecord, OfferRecord
from bot.domain.group.clusters import Cluster, Theme
from storage import funding as funding_rows
from storage import matching as matching_rows
from storage.actions import records as action_rows
from storage.exchange import activities, group, paper
from storage.exchange.meetings import (
    load_actions,
    load_meetings,
    load_series,
    save_parts,
    save_series,
)
from storage.exchange.rows import TABLES, GroupRows
from storage.group import clusters as cluster_rows
from storage.group import networks as network_rows
from storage.group import sigs as sig_rows
from storage.group import successions as succession_rows
from storage.group import themes as theme_rows
from storage.meetings import records as meeting_rows
from storage.tables import OfferRow, SigRow

_CONCURRENT_CHANGE = (
    "Nothing was saved, because someone changed the group at the same time. Please "
    "import the file again."
)


def load(session: Session, sig_id: int) -> ExchangeDocument:
    """Load everything that an export of the group contains.

    Drafts are omitted: they are private and have no number yet.

    Raises:
        NotFoundError: The group does not exist.
    """
    rows = GroupRows(session, sig_id)
    sig = group.load_sig(rows)
    offers = reversed(matching_rows.offers(session, sig_id))
    parts: dict[str, Sequence[Any]] = {
        "sources": cluster_rows.sources(session, sig_id),
        "themes": theme_rows.all_themes(session, sig_id),
        "networks": [
            rows.record(NetworkRecord, network)
            for network in network_rows.networks(session, sig_id)
        ],
        "clusters": cluster_rows.clusters(session, sig_id),
        "successions": succession_rows.all_successions(session, sig_id),
        "practices": activities.load_practices(rows),
        **load_meetings(rows),
        SERIES: load_series(rows),
        "action_items": load_actions(rows),
        "recommendations": activities.load_recommendations(rows),
        "offers": [rows.record(OfferRecord, offer) for offer in offers],
        "funding_schemes": funding_rows.ROWS.all(session, sig_id),
        "calls": activities.load_surveys(rows),
        PAPER: paper.load(rows),
    }
    lists = {name: _entries(rows, name, records) for name, records in parts.items()}
    # The group's unrecognised keys are stored with the file's top-level ones.
    extra = dict(session.get_one(SigRow, sig_id).extra or {})
    lists[SIG] = (ExchangeEntry(value=sig, extra=extra.pop(SIG, {})),)
    return ExchangeDocument(lists=lists | group.load_people(rows), extra=extra)


def _entries(
    rows: GroupRows, name: str, records: Sequence[Any]
) -> tuple[ExchangeEntry[Any], ...]:
    """Pair records with their stored unrecognised keys."""
    table, by = TABLES.get(name, (None, ""))
    extras = rows.column(table, "extra", by=by) if table and records else {}
    return tuple(
        ExchangeEntry(value=r, extra=extras.get(_key(rows, r)) or {}) for r in records
    )


def _key(rows: GroupRows, record: Any) -> Any:
    """Return the value that identifies a record's row in ``TABLES``."""
    if isinstance(record, Cluster):
        return rows.ids("cluster")[record.key]
    return rows.sig_id if isinstance(record, PaperRecord) else identity(record)


def save(session: Session, sig_id: int, *, document: ExchangeDocument) -> None:
    """Store a document's records, leaving all other records unchanged.

    Raises:
        InvalidInputError: A record refers to something that is not in the group.
        NotSavedError: A record with the same number was stored concurrently.
    """
    try:
        _save(session, sig_id, document)
    except sa.exc.IntegrityError as error:
        raise NotSavedError(_CONCURRENT_CHANGE) from error


def _save(session: Session, sig_id: int, document: ExchangeDocument) -> None:
    """Save in dependency order; a new ``GroupRows`` picks up newly stored keys."""
    rows = GroupRows(session, sig_id)
    rows.save("sources", document)
    rows.save("themes", document, "merged_into")
    theme_rows.save_successors(session, sig_id, document.all(Theme))
    rows.save("networks", document, "liaison")
    rows.save("funding_schemes", document)
    group.save_clusters(rows, document)
    group.save_people(GroupRows(session, sig_id), document)
    rows = GroupRows(session, sig_id)
    rows.save("networks", document)  # now with their liaisons
    group.save_sig(rows, document)
    activities.save_practices(rows, document)
    outside = document.all(DecisionRecord)
    meeting_rows.save(session, sig_id, document.all(MeetingRecord), outside=outside)
    activities.save_recommendations(rows, document)
    nonces = {record.nonce for record in document.all(OfferRecord)}
    for row in rows.all(OfferRow) if nonces else ():
        if row.nonce in nonces:
            row.version += 1  # so that a concurrent edit gets a conflict
    rows.save("offers", document)
    activities.save_surveys(rows, document)
    for record in document.all(PaperRecord):
        paper.save(rows, record)
    # Actions come last: they can refer to any of the above, including sections.
    action_rows.save(session, sig_id, document.all(ActionRecord))
    save_series(rows, document)
    save_parts(GroupRows(session, sig_id), document)
    _save_extras(rows, document)
    for kind in RecordKind:
        if numbers := document.keys(kind):
            sig_rows.raise_counter(session, sig_id, kind=kind, number=max(numbers))


def _save_extras(rows: GroupRows, document: ExchangeDocument) -> None:
    """Store the file's unrecognised keys."""
    for name, (table, by) in TABLES.items():
        entries = [entry for entry in document.lists.get(name, ()) if entry.extra]
        by_key = rows.by(table, by) if entries else {}
        for entry in entries:
            by_key[_key(rows, entry.value)].extra = dict(entry.extra)
    extra = dict(document.extra)
    for entry in document.lists.get(SIG, ()):
        extra |= {SIG: entry.extra} if entry.extra else {}
    if extra:
        row = rows.session.get_one(SigRow, rows.sig_id)
        row.extra = (row.extra or {}) | extra
    rows.session.flush()
