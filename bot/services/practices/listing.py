"""Lists of practices with filters, as a file too, and which one to present next."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from bot.domain.errors import NotFoundError
from bot.domain.exchange.shapes import Json
from bot.domain.permissions import Permission
from bot.domain.practices import Practice
from bot.domain.practices.listing import Filters, Known, parse, waiting
from bot.services.practices.reading import all_readable
from bot.services.work import Asked, reads, saves
from storage import clusters as cluster_rows
from storage import networks as network_rows
from storage import practices as rows
from storage import themes as theme_rows
from storage.database import Database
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
    return _let_pass(work, filters)


def _let_pass(work: Asked, filters: str) -> Chosen:
    """Return the practices that the filters let pass.

    Raises:
        InvalidInputError: a filter or its value is not known.
    """
    readable, person_id = all_readable(work), work.caller.person.id
    clusters = work.clusters()
    if not work.may(Permission.READ_GROUP):  # externals learn of no cluster by a filter
        named = {each.cluster_id for each in readable}
        clusters = tuple(each for each in clusters if each.id in named)
    themes = theme_rows.all_themes(work.session, work.sig.id)
    asked = parse(filters, Known(themes=themes, clusters=clusters))
    drafts = rows.drafts_of(work.session, work.sig.id, person_id) if asked.mine else ()
    found = (*drafts, *readable)
    return Chosen(
        practices=tuple(
            each for each in found if asked.lets_pass(each, person_id=person_id)
        ),
        filters=asked,
        total=len(found),
        themes={theme.slug: theme.label for theme in themes},
    )


@reads(Permission.READ_PRACTICES)
def suggested(work: Asked) -> Suggestion:
    """Return what the next meeting could hear of: accepted, and waiting the longest."""
    known = rows.numbered(work.session, work.sig.id)
    found = waiting(known, outlines.presented(work.session, work.sig.id))
    return Suggestion(practice=next(iter(found), None), waiting=len(found))


@saves(None)
def export(work: Asked, *, filters: str = "") -> Chosen:
    """Return the practices that a file is made of, and note who took them."""
    found = _let_pass(work, filters)
    numbered = tuple(each for each in found.practices if each.number)
    if not numbered:
        asked = f" with {', '.join(found.filters.words)}" if filters.strip() else ""
        raise NotFoundError(f"There is no practice{asked} to put into a file.")
    work.log("exported", "sig", work.sig.id)
    return replace(found, practices=numbered)


def referred(db: Database, sig_id: int, practices: Sequence[Practice]) -> Json:
    """Return what practices name that another group may not have, in a few words.

    That group takes from it only what it lacks.
    """
    contents = [each.content for each in practices]
    slugs = {slug for each in contents for slug in each.themes}
    keys = {key for each in contents for key in each.networks}
    cited = {each.source for content in contents for each in content.provenance}
    clusters = {each.cluster_key for each in practices}
    with db.read() as session:
        return {
            "sources": {
                each.key: {"status": each.status, "where": each.where}
                for each in cluster_rows.sources(session, sig_id)
                if each.key in cited
            },
            "themes": [
                {"id": each.slug, "label": each.label}
                for each in theme_rows.all_themes(session, sig_id)
                if each.slug in slugs
            ],
            "networks": [
                {
                    "id": each.slug,
                    "name": each.name,
                    "kind": each.kind,
                    "relation": each.relation,
                }
                for each in network_rows.networks(session, sig_id)
                if each.slug in keys
            ],
            "clusters": [
                {"id": each.key, "name": each.name, "country": each.country}
                for each in cluster_rows.clusters(session, sig_id)
                if each.key in clusters
            ],
        }
