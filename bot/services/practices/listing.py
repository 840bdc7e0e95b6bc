"""Filtered lists and exports of practices, and which one to present next."""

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
    """The readable practices that match the filters.

    ``total`` is the unfiltered count; ``themes`` maps slugs to labels.
    """

    practices: tuple[Practice, ...]
    filters: Filters
    total: int
    themes: Mapping[str, str]


@dataclass(frozen=True, slots=True, kw_only=True)
class Suggestion:
    """The practice of the month, if any, and how many have yet to be presented."""

    practice: Practice | None
    waiting: int


@reads(None)
def chosen(work: Asked, *, filters: str) -> Chosen:
    """Return the practices that match the filters and that the caller may read.

    Drafts are private, and included only with the ``mine`` filter.
    """
    return _let_pass(work, filters)


def _let_pass(work: Asked, filters: str) -> Chosen:
    """Return the practices that match the filters.

    Raises:
        InvalidInputError: A filter or its value is unknown.
    """
    readable, person_id = all_readable(work), work.caller.person.id
    clusters = work.clusters()
    if not work.may(
        Permission.READ_GROUP
    ):  # filters must not reveal clusters to guests
        named = {each.cluster_id for each in readable}
        clusters = tuple(each for each in clusters if each.id in named)
    themes = theme_rows.all_themes(work.session, work.sig.id)
    parsed = parse(filters, Known(themes=themes, clusters=clusters))
    drafts = rows.drafts_of(work.session, work.sig.id, person_id) if parsed.mine else ()
    candidates = (*drafts, *readable)
    return Chosen(
        practices=tuple(
            each for each in candidates if parsed.lets_pass(each, person_id=person_id)
        ),
        filters=parsed,
        total=len(candidates),
        themes={theme.slug: theme.label for theme in themes},
    )


@reads(Permission.READ_PRACTICES)
def suggested(work: Asked) -> Suggestion:
    """Return the accepted practice that has waited longest to be presented."""
    numbered = rows.numbered(work.session, work.sig.id)
    candidates = waiting(numbered, outlines.presented(work.session, work.sig.id))
    return Suggestion(practice=next(iter(candidates), None), waiting=len(candidates))


@saves(None)
def export(work: Asked, *, filters: str = "") -> Chosen:
    """Return the practices to export, and record the export in the audit log."""
    selection = _let_pass(work, filters)
    numbered = tuple(each for each in selection.practices if each.number)
    if not numbered:
        matching = (
            f" matching {', '.join(selection.filters.words)}" if filters.strip() else ""
        )
        raise NotFoundError(f"There are no practices{matching} to export.")
    work.log("exported", "sig", work.sig.id)
    return replace(selection, practices=numbered)


def referred(db: Database, sig_id: int, practices: Sequence[Practice]) -> Json:
    """Return summaries of the register entries that the practices refer to.

    An importing group adds only those that it does not have.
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
