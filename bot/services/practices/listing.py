"""Lists of practices with filters, and which one to present next."""

from collections.abc import Mapping
from dataclasses import dataclass

from bot.domain.permissions import Permission
from bot.domain.practices import Practice
from bot.domain.practices.listing import Filters, Known, parse, waiting
from bot.services.practices.reading import all_readable
from bot.services.work import Asked, reads
from storage import clusters as cluster_rows
from storage import practices as rows
from storage import themes as theme_rows
from storage.practices import outlines


@dataclass(frozen=True, slots=True, kw_only=True)
class Chosen:
    """The practices that somebody asked for, of those they may read.

    ``total`` counts those without filters; ``themes`` are labels by slug.
    """

    practices: tuple[Practice, ...]
    filters: Filters
    total: int
    themes: Mapping[str, str]


@dataclass(frozen=True, slots=True, kw_only=True)
class Suggestion:
    """The practice of the month, and how many wait for their turn; None: none does."""

    practice: Practice | None
    waiting: int


@reads(None)
def chosen(work: Asked, *, filters: str) -> Chosen:
    """Return the practices that the filters let pass and the caller may read.

    Drafts are nobody else's: they come only where ``mine`` is asked for.
    """
    return let_pass(work, filters)


def let_pass(work: Asked, filters: str) -> Chosen:
    """Return the practices that the filters let pass.

    Raises:
        InvalidInputError: a filter or its value is not known.
    """
    readable, person_id = all_readable(work), work.caller.person.id
    known = _known(work, readable)
    asked = parse(filters, known)
    drafts: tuple[Practice, ...] = ()
    if asked.mine:
        drafts = rows.drafts_of(work.session, work.sig.id, person_id)
    found = (*drafts, *readable)
    return Chosen(
        practices=tuple(
            each for each in found if asked.lets_pass(each, person_id=person_id)
        ),
        filters=asked,
        total=len(found),
        themes={theme.slug: theme.label for theme in known.themes},
    )


@reads(Permission.READ_PRACTICES)
def suggested(work: Asked) -> Suggestion:
    """Return what the next meeting could hear of: accepted, and waiting the longest."""
    known = rows.numbered(work.session, work.sig.id)
    found = waiting(known, outlines.presented(work.session, work.sig.id))
    return Suggestion(practice=next(iter(found), None), waiting=len(found))


def _known(work: Asked, readable: tuple[Practice, ...]) -> Known:
    """Return what can be asked for; externals learn of no cluster by a filter."""
    clusters = cluster_rows.clusters(work.session, work.sig.id)
    if not work.may(Permission.READ_GROUP):
        named = {each.cluster_id for each in readable}
        clusters = tuple(each for each in clusters if each.id in named)
    themes = theme_rows.all_themes(work.session, work.sig.id)
    return Known(themes=themes, clusters=clusters)
