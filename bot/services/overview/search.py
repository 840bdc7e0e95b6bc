"""Searches everything that the user may read: exact matches, then the nearest ones."""

import re
import time
from collections.abc import Collection, Mapping, Sequence
from heapq import nlargest

from bot.domain.common.clock import Clock
from bot.domain.common.errors import UnavailableError
from bot.domain.common.permissions import Actor, Permission, Role
from bot.domain.common.text import normalise_line
from bot.domain.common.vectors import Nearest
from bot.domain.common.words import SearchQuery, parse_query
from bot.domain.group.models import Person, Sig
from bot.domain.overview.search import (
    MAX_COUNT,
    PAGE_SIZE,
    Hit,
    RecordKind,
    Results,
    Scope,
    SearchRecord,
    hit_for,
    meaning,
    similarity,
    split_kinds,
)
from bot.embeddings.model import PATIENT_SECONDS, ModelBusyError, search_model
from bot.services.group.callers import Caller, require_access
from bot.services.group.unit_of_work import UserUnitOfWork
from bot.services.practices import filter_practices
from bot.services.practices.queries import readable_states
from storage.common.database import Database
from storage.overview.search import indexing, records, vectors
from storage.overview.search.queries import Match, Searcher

_MIN_NEAREST = 3
# Usually enough for the model to start, so that an occasional search benefits too.
_MODEL_SECONDS = 1.5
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


def refresh_vectors(db: Database, *, seconds: float = 20) -> bool:
    """Encode new and changed texts for about this long; return whether time ran out.

    Does nothing while the model is off or unavailable.
    """
    model = search_model.name
    if not model:
        return False
    refresh_index(db)
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        with db.read() as session:
            pending = vectors.next_pending(session, model)
        if pending is None:
            return False
        try:
            # One request per passage, so that a search waits for one at most.
            encoded = b"".join(map(search_model.encode, pending.texts))
        except UnavailableError:
            return False
        with db.begin() as session:
            vectors.fill(session, pending, model, encoded)
    return True


def search_for_operator(db: Database, clock: Clock, *, sig: Sig, words: str) -> Results:
    """Search with a chair's permissions, and wait for the model to start."""
    actor = Actor(person_id=0, sig_id=sig.id, role=Role.CHAIR)
    caller = Caller(sig=sig, person=Person(), actor=actor)
    return search(db, clock, caller, words=words, model_seconds=PATIENT_SECONDS)


def search(
    db: Database,
    clock: Clock,
    caller: Caller,
    *,
    words: str,
    offset: int = 0,
    model_seconds: float = _MODEL_SECONDS,
) -> Results:
    """Return a page of results; an offset beyond the end gives the last page.

    ``words`` may include ``in:decisions`` and, at the end, the filters of
    ``/practice list``, which limit the search to practices. If the model takes longer
    than ``model_seconds``, the results are by words alone.
    """
    require_access(clock, caller)
    kinds, text = split_kinds(words)
    only: dict[RecordKind, list[int]] = {}
    if start := _PRACTICE_FILTERS.search(text):
        filters = text[start.start() :]
        text = text[: start.start()]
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
        exact = searcher.ranked(query, min(total, offset + PAGE_SIZE))
        hits = [hit_for(r, query) for r in _load(work, exact[offset:]).values()]
        is_partial = False
        if total <= offset + PAGE_SIZE:
            by_meaning = _by_meaning(searcher, query, model_seconds)
            is_partial = by_meaning is None
            room = max(_MIN_NEAREST, PAGE_SIZE - len(hits))
            hits += _nearest_hits(
                work,
                searcher,
                query,
                exact=exact,
                by_meaning=by_meaning or {},
                room=room,
            )
        return Results(
            sig_id=work.sig.id,
            zone=work.sig.zone,
            text=normalise_line(words),
            words=query.text,
            kinds=kinds,
            total=total,
            offset=offset,
            hits=tuple(hits),
            is_partial=is_partial,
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


def _nearest_hits(
    work: UserUnitOfWork,
    searcher: Searcher,
    query: SearchQuery,
    *,
    exact: Sequence[Match],
    by_meaning: Mapping[Match, Nearest],
    room: int,
) -> list[Hit]:
    """Return the best records that lack a search word, by words and by meaning."""
    vocabulary, documents = searcher.vocabulary(*similarity.lookups(query))
    variants = similarity.variants(query, vocabulary, documents)
    terms = similarity.by_term(variants)
    by_words = searcher.nearest(variants, len(exact) + room) if variants else []
    matches = [match for match in by_words if match not in exact][:room]
    if not by_meaning:
        loaded = _load(work, matches)
        return [hit_for(record, query, terms) for record in loaded.values()]
    others = sorted(by_meaning.keys() - {*exact, *matches})
    matches += nlargest(meaning.MAX_CANDIDATES, others, key=by_meaning.__getitem__)
    candidates = [
        (record, by_meaning.get(match))
        for match, record in _load(work, matches).items()
    ]
    return meaning.related_hits(candidates, query, terms, exact_count=len(exact))[:room]


def _by_meaning(
    searcher: Searcher, query: SearchQuery, seconds: float
) -> dict[Match, Nearest] | None:
    """Compare the query with every readable record; None if the model isn't ready."""
    stored = searcher.vectors(search_model.name) if search_model.name else {}
    if not stored:
        return {}
    try:
        nearest = search_model.nearest(query.text, [*stored.values()], seconds=seconds)
    except ModelBusyError:
        return None
    except UnavailableError:  # the model has logged why
        return {}
    return dict(zip(stored, nearest, strict=True))


def _load(work: UserUnitOfWork, matches: Sequence[Match]) -> dict[Match, SearchRecord]:
    """Return the records in the order of their matches."""
    loaded = {
        Match(kind, record.id, record.revision): record
        for kind in RecordKind
        for record in records.load(work.session, kind, _ids(matches, kind))
    }
    # A change that was saved since the index was refreshed may have hidden a record.
    reach = readable_states(work.clock, work.caller)
    readable = {}
    for match in matches:
        record = loaded.get(match)
        if record and (record.practice is None or record.practice in reach):
            readable[match] = record
    return readable


def _ids(matches: Sequence[Match], kind: RecordKind) -> list[int]:
    return [match.record_id for match in matches if match.kind == kind]
