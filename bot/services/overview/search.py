"""Searches everything that the user may read: exact matches, then the nearest ones."""

import re
from collections.abc import Collection, Iterator, Sequence

from bot.domain.common.clock import Clock
from bot.domain.common.permissions import Permission, Role
from bot.domain.common.text import normalise_line
from bot.domain.common.words import SearchQuery, parse_query
from bot.domain.overview.search import (
    MAX_COUNT,
    PAGE_SIZE,
    Hit,
    RecordKind,
    Results,
    Scope,
    hit_for,
    similarity,
    split_kinds,
)
from bot.services.group.callers import Caller, require_access
from bot.services.group.unit_of_work import UserUnitOfWork
from bot.services.practices import filter_practices
from bot.services.practices.queries import readable_states
from storage.common.database import Database
from storage.overview.search import indexing, records
from storage.overview.search.queries import Match, Searcher

_MIN_NEAREST = 3
_PRACTICE_FILTERS = re.compile(
    r"(?<!\S)(?:theme|country|cluster|status):", re.IGNORECASE
)
# Practices are not listed: everyone reads their own and the public ones.
_PERMISSIONS = {
    RecordKind.MINUTES: Permission.READ_MINUTES,
    RecordKind.DECISION: Permission.READ_DECISIONS,
    RecordKind.ACTION: Permission.READ_ACTIONS,
    RecordKind.RECOMMENDATION: Permission.READ_WHITEPAPER,
    RecordKind.SURVEY: Permission.READ_STATUS,
    RecordKind.SECTION: Permission.READ_WHITEPAPER,
}


def refresh_index(db: Database) -> None:
    """Index all queued changes, in short transactions."""
    with db.read() as session:
        is_pending = indexing.is_pending(session)
    while is_pending:
        with db.begin() as session:
            is_pending = indexing.index_batch(session) and indexing.is_pending(session)


def search(
    db: Database, clock: Clock, caller: Caller, *, words: str, offset: int = 0
) -> Results:
    """Return a page of results; an offset beyond the end gives the last page.

    ``words`` may include ``in:decisions`` and, at the end, the filters of
    ``/practice list``, which limit the search to practices.
    """
    require_access(clock, caller)
    kinds, text = split_kinds(words)
    only: dict[RecordKind, list[int]] = {}
    if start := _PRACTICE_FILTERS.search(text):
        text, filters = text[: start.start()], text[start.start() :]
        practices = filter_practices(db, clock, caller, filters=filters).practices
        only[RecordKind.PRACTICE] = [practice.id for practice in practices]
        kinds = frozenset(only)
    query = parse_query(text)
    refresh_index(db)
    with db.read() as session:
        work = UserUnitOfWork.for_caller(caller, session, clock())
        searcher = Searcher(session, _scope(work, kinds, only))
        offset = max(0, offset)
        total = searcher.count(query, max(MAX_COUNT, offset + PAGE_SIZE) + 1)
        offset = min(offset, max(0, total - 1) // PAGE_SIZE * PAGE_SIZE)
        return Results(
            sig_id=work.sig.id,
            zone=work.sig.zone,
            text=normalise_line(words),
            words=query.text,
            kinds=kinds,
            total=total,
            offset=offset,
            hits=tuple(_page(work, searcher, query, total, offset)),
        )


def _scope(
    work: UserUnitOfWork,
    kinds: Collection[RecordKind],
    only: dict[RecordKind, list[int]],
) -> Scope:
    actor = work.caller.actor
    if actor.role is Role.EXTERNAL:
        only[RecordKind.ACTION] = records.action_ids(work.session, actor.person_id)
        if actor.meetings is not None:
            invited = records.meeting_ids(work.session, work.sig.id, actor.meetings)
            only[RecordKind.MINUTES] = invited
    return Scope(
        sig_id=work.sig.id,
        kinds=frozenset(
            kind
            for kind in kinds or RecordKind
            if kind is RecordKind.PRACTICE or work.may(_PERMISSIONS[kind])
        ),
        reach=readable_states(work.clock, work.caller),
        only=only,
    )


def _page(
    work: UserUnitOfWork,
    searcher: Searcher,
    query: SearchQuery,
    total: int,
    offset: int,
) -> Iterator[Hit]:
    exact = searcher.ranked(query, min(total, offset + PAGE_SIZE))
    matches = exact[offset:]
    exact_count, similar = len(matches), []
    if total <= offset + PAGE_SIZE:
        vocabulary, documents = searcher.vocabulary(*similarity.lookups(query))
        if variants := similarity.variants(query, vocabulary, documents):
            room = max(_MIN_NEAREST, PAGE_SIZE - exact_count)
            nearest = searcher.nearest(variants, total + room)
            matches += [match for match in nearest if match not in exact][:room]
            similar = similarity.by_term(variants)
    loaded = {
        Match(kind, record.id, record.revision): record
        for kind in RecordKind
        for record in records.load(work.session, kind, _ids(matches, kind))
    }
    # A change that was saved since the index was refreshed may have hidden a record.
    reach = readable_states(work.clock, work.caller)
    for position, match in enumerate(matches):
        record = loaded.get(match)
        if record and (record.practice is None or record.practice in reach):
            yield hit_for(record, query, similar if position >= exact_count else None)


def _ids(matches: Sequence[Match], kind: RecordKind) -> list[int]:
    return [match.record_id for match in matches if match.kind == kind]
