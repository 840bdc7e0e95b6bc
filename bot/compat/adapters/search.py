"""Adapters for the search in practices, which is now part of the general search."""

from dataclasses import dataclass

from sqlmodel import Session

from bot.domain.common.clock import Clock
from bot.domain.common.words import SearchQuery, Span, excerpt, parse_query
from bot.domain.group.models import Sig
from bot.domain.overview.search import MAX_COUNT
from bot.domain.practices import Practice
from bot.domain.practices.search import PracticeLabels
from bot.intents.recognition import Recognition
from bot.services.group.callers import Caller
from bot.services.overview.search import search
from storage.common.database import Database
from storage.group import networks as network_rows
from storage.group import themes as theme_rows
from storage.overview.search import indexing
from templates.common.messages import Post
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
    """Bring the index up to date; triggers have already queued the change."""
    index_group(session, practice.sig_id)


def index_group(session: Session, sig_id: int) -> None:
    """Bring the index up to date; triggers have already queued the changes."""
    session.flush()
    indexing.refresh(session)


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
