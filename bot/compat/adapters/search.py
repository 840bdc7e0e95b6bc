"""Adapters for the search in practices, which is now part of the general search."""

from collections.abc import Collection
from contextlib import closing
from dataclasses import dataclass
from datetime import date

import sqlalchemy as sa
from sqlmodel import Session, col

from bot.domain.common.clock import Clock, system_clock
from bot.domain.common.words import SearchQuery, Span, excerpt, parse_query, words_of
from bot.domain.group.models import Sig
from bot.domain.overview.search import (
    MAX_COUNT,
    Hit,
    RecordKind,
    Results,
    Scope,
    Zone,
    hit_for,
    practice_record,
)
from bot.domain.practices import Practice
from bot.domain.practices.search import PracticeLabels, ReadableStates
from bot.intents.choices import Recognition
from bot.services.group.callers import Caller
from bot.services.overview.search import search
from storage.common.database import Database, open_database
from storage.common.queries import RESULT_CACHE
from storage.group import networks as network_rows
from storage.group import themes as theme_rows
from storage.overview.search import indexing
from storage.overview.search.queries import Searcher
from storage.tables import PracticeRow
from storage.tables.search import DOCUMENT, QUEUE
from templates.common.messages import Post
from templates.overview import search as search_views
from templates.overview.conversation import clarification


@dataclass(frozen=True, slots=True, kw_only=True)
class PracticeHit:
    """A matching practice, with the name and an excerpt of its best field."""

    practice: Practice
    field: str
    parts: tuple[Span, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class PracticeResults:
    """One page of matching practices."""

    query: SearchQuery
    total: int
    offset: int = 0
    hits: tuple[PracticeHit, ...] = ()

    @property
    def is_counted(self) -> bool:
        """Whether ``total`` is exact rather than a lower bound."""
        return self.total <= MAX_COUNT


def search_practices(
    db: Database, clock: Clock, caller: Caller, *, words: str, offset: int = 0
) -> PracticeResults:
    """Return a page of the practices that contain all the words."""
    results = search(db, clock, caller, words=f"in:practices {words}", offset=offset)
    hits = tuple(
        PracticeHit(practice=hit.record.practice, field=hit.field, parts=hit.passage)
        for hit in results.hits
        if hit.is_exact and hit.record.practice
    )
    return PracticeResults(
        query=parse_query(words), total=results.total, offset=results.offset, hits=hits
    )


def index_practice(
    session: Session, practice: Practice, *, is_new: bool = False
) -> None:
    """Index a practice again, or a new one, which a trigger has already queued."""
    if not is_new:
        _queue(session, col(PracticeRow.id) == practice.id)
    indexing.refresh(session)


def index_group(session: Session, sig_id: int) -> None:
    """Index all of a group's practices again."""
    _queue(session, col(PracticeRow.sig_id) == sig_id)
    indexing.refresh(session)


def _queue(session: Session, condition: sa.ColumnElement[bool]) -> None:
    session.flush()
    source = sa.literal(RecordKind.PRACTICE.value)
    rows = sa.select(source, col(PracticeRow.id)).where(condition)
    session.connection().execute(QUEUE.insert().from_select([*QUEUE.c], rows))


def labels_of(session: Session, sig_id: int) -> PracticeLabels:
    return PracticeLabels(
        themes={each.slug: each.label for each in theme_rows.themes(session, sig_id)},
        networks={
            each.slug: each.name for each in network_rows.networks(session, sig_id)
        },
    )


def excerpt_for(text: str, query: SearchQuery) -> tuple[Span, ...]:
    return excerpt(text, set(query.words))


def not_understood(sig: Sig, recognition: Recognition, results: Post | None) -> Post:
    """Offer the nearest choices, followed by the results of a search."""
    post = clarification(sig, recognition, "")
    if results is None:
        return post
    return Post(
        blocks=[*post.blocks, *results.blocks], text=f"{post.text}\n{results.text}"
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class Terms:
    """The distinct words of a practice, by zone."""

    title: tuple[str, ...] = ()
    summary: tuple[str, ...] = ()
    facts: tuple[str, ...] = ()
    rest: tuple[str, ...] = ()


def terms_of(practice: Practice, labels: PracticeLabels) -> Terms:
    """Return the indexed words, each in its most significant zone only."""
    zones = practice_record(practice, labels, date.min).zones()
    title, summary, facts, rest = (
        tuple(word for word in zones if zones[word] is zone) for zone in Zone
    )
    return Terms(title=title, summary=summary, facts=facts, rest=rest)


def hit_of(
    practice: Practice, labels: PracticeLabels, query: SearchQuery
) -> PracticeHit:
    hit = hit_for(practice_record(practice, labels, date.min), query)
    return PracticeHit(practice=practice, field=hit.field, parts=hit.passage)


def met_by(self: SearchQuery, words: Collection[str]) -> frozenset[str]:
    """Return the query's words that are among these."""
    met = frozenset(self.words).intersection(words)
    if self.prefix and any(word.startswith(self.prefix) for word in words):
        return met | {self.prefix}
    return met


def count_in(self: SearchQuery, text: str, more_than: int) -> int:
    """Count the query's words in a text; 0 unless there are more than ``more_than``."""
    count = len(met_by(self, words_of(text)))
    return count if count > more_than else 0


def index_missing(session: Session) -> int:
    """Bring the index up to date; return how many practices were not in it."""
    ids = sa.select(DOCUMENT.c.record_id).where(DOCUMENT.c.kind == RecordKind.PRACTICE)
    before = set(session.connection().scalars(ids))
    indexing.refresh(session)
    return len(set(session.connection().scalars(ids)) - before)


def find(
    session: Session,
    sig_id: int,
    query: SearchQuery,
    *,
    reach: ReadableStates,
    limit: int,
    offset: int = 0,
) -> tuple[int, tuple[tuple[int, int], ...]]:
    """Count the matching practices, and list a page's ids and revisions."""
    if indexing.is_pending(session):
        if RESULT_CACHE in session.info:  # it is read-only, so it cannot index
            url = session.connection().engine.url.render_as_string(hide_password=False)
            with closing(open_database(url)) as db, db.begin() as writing:
                return find(
                    writing, sig_id, query, reach=reach, limit=limit, offset=offset
                )
        indexing.refresh(session)
    scope = Scope(sig_id=sig_id, kinds=frozenset({RecordKind.PRACTICE}), reach=reach)
    searcher = Searcher(session, scope)
    total = searcher.count(query, max(MAX_COUNT, offset + limit) + 1)
    page = searcher.ranked(query, offset + limit)[offset:]
    return total, tuple((match.record_id, match.revision) for match in page)


def found(page: PracticeResults) -> Post:
    results = Results(
        sig_id=page.hits[0].practice.sig_id if page.hits else 0,
        zone="UTC",
        text=f"in:practices {page.query.text}",
        words=page.query.text,
        total=page.total,
        offset=page.offset,
        hits=tuple(map(_general_hit, page.hits)),
    )
    return search_views.results(results)


def _general_hit(hit: PracticeHit) -> Hit:
    when = hit.practice.submitted_at or system_clock()
    record = practice_record(hit.practice, PracticeLabels({}, {}), when)
    title = excerpt(record.title, set())
    return Hit(
        record=record, is_exact=True, title=title, field=hit.field, passage=hit.parts
    )


def read_asked(value: str) -> tuple[str, int]:
    _, text, offset = search_views.read_button(value)
    return text.removeprefix("in:practices "), offset
