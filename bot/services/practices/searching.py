"""Finding practices by words, and those that one looks like."""

from typing import NamedTuple

from bot.domain.practices.duplicates import folded, gist_of, most_alike
from bot.domain.practices.practice import Practice
from bot.domain.practices.search import (
    PAGE,
    Found,
    Labels,
    Query,
    Reach,
    hit_of,
    parse_query,
)
from bot.domain.practices.values import PracticeContent
from bot.services.practices.reading import EVERY_STATE, reach_of
from bot.services.work import Asked, reads
from storage import sigs
from storage.database import Database
from storage.practices import search as index
from storage.practices.indexing import labels_of
from storage.practices.loading import texts


class LookAlike(NamedTuple):
    """A practice that a text looks like; ``score`` is up to 100."""

    practice: Practice
    score: float


@reads(None)
def search(work: Asked, *, words: str, offset: int = 0) -> Found:
    """Return a page of the practices with all these words that the caller may read.

    What they have and what is still their draft is found too. A page beyond the last
    one is the last one.
    """
    query = parse_query(words)
    found = _page(work, query, offset=max(0, offset))
    if not found.hits and offset > 0:
        last = max(0, found.total - 1) // PAGE * PAGE
        found = _page(work, query, offset=last)
    return found


def look_alikes(
    work: Asked, content: PracticeContent, *, besides: int | None = None
) -> tuple[LookAlike, ...]:
    """Return up to three practices that a text looks like, the most alike first.

    Only those that the caller may read are compared: that there is another one would
    itself tell something of it. ``besides`` is the practice whose text this is.
    """
    session, reach = work.session, reach_of(work.clock, work.caller)
    others = index.shown(session, work.sig.id, reach=reach, besides=besides)
    known = index.folded_gists(session, others)
    found = most_alike(folded(gist_of(content)), known)
    loaded = texts(session, [each.practice_id for each in found])
    return tuple(LookAlike(loaded[e.practice_id, e.revision], e.score) for e in found)


def remember(db: Database) -> None:
    """Fold what new practices will be compared with, of all groups.

    Whoever sends the first form after a start does not wait for it then.
    """
    reach = Reach(person_id=0, own=EVERY_STATE, others=EVERY_STATE)
    with db.read() as session:
        for sig in sigs.all_sigs(session):
            index.folded_gists(session, index.shown(session, sig.id, reach=reach))


def _page(work: Asked, query: Query, *, offset: int) -> Found:
    session, reach = work.session, reach_of(work.clock, work.caller)
    total, matches = index.find(
        session, work.sig.id, query, reach=reach, limit=PAGE, offset=offset
    )
    loaded = texts(session, [practice_id for practice_id, _ in matches])
    labels = labels_of(session, work.sig.id) if matches else Labels({}, {})
    hits = tuple(hit_of(loaded[match], labels, query) for match in matches)
    return Found(query=query, total=total, offset=offset, hits=hits)
