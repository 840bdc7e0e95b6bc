"""Filtered lists and exports of practices, and which one to present next."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from bot.domain.common.errors import NotFoundError
from bot.domain.common.files.schema import Json
from bot.domain.common.permissions import Permission
from bot.domain.practices import Practice
from bot.domain.practices.filters import (
    FilterOptions,
    PracticeFilters,
    not_yet_presented,
    parse,
)
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from bot.services.practices.queries import all_readable
from storage.common.database import Database
from storage.group import clusters as cluster_rows
from storage.group import networks as network_rows
from storage.group import themes as theme_rows
from storage.practices import records as practice_rows
from storage.practices import summaries


@dataclass(frozen=True, slots=True, kw_only=True)
class PracticeSelection:
    """The readable practices that match the filters.

    ``total`` is the unfiltered count; ``themes`` maps slugs to labels.
    """

    practices: tuple[Practice, ...]
    filters: PracticeFilters
    total: int
    themes: Mapping[str, str]


@dataclass(frozen=True, slots=True, kw_only=True)
class PracticeSuggestion:
    """The practice of the month, if any, and how many have yet to be presented."""

    practice: Practice | None
    waiting: int


@query(None)
def filter_practices(work: UserUnitOfWork, *, filters: str) -> PracticeSelection:
    """Return the practices that match the filters and that the caller may read.

    Drafts are private, and included only with the ``mine`` filter.
    """
    return _filter(work, filters)


def _filter(work: UserUnitOfWork, filters: str) -> PracticeSelection:
    """Return the practices that match the filters.

    Raises:
        InvalidInputError: A filter or its value is unknown.
    """
    readable = all_readable(work)
    person_id = work.caller.person.id
    clusters = work.clusters()
    may_list = work.may(Permission.READ_GROUP)
    if not may_list:
        # Filters must not reveal clusters to guests.
        visible_ids = {practice.cluster_id for practice in readable}
        clusters = tuple(cluster for cluster in clusters if cluster.id in visible_ids)
    themes = theme_rows.all_themes(work.session, work.sig.id)
    options = FilterOptions(
        themes=themes,
        clusters=clusters,
        # The practice form lists the themes too.
        may_list_themes=may_list or work.may(Permission.SUBMIT_PRACTICE),
        may_list_clusters=may_list,
    )
    parsed = parse(filters, options)
    drafts = (
        practice_rows.drafts_of(work.session, work.sig.id, person_id)
        if parsed.mine
        else ()
    )
    candidates = (*drafts, *readable)
    return PracticeSelection(
        practices=tuple(
            practice
            for practice in candidates
            if parsed.matches(practice, person_id=person_id)
        ),
        filters=parsed,
        total=len(candidates),
        themes={theme.slug: theme.label for theme in themes},
    )


@query(Permission.READ_PRACTICES)
def suggest(work: UserUnitOfWork) -> PracticeSuggestion:
    """Return the accepted practice that has waited longest to be presented."""
    numbered = practice_rows.list_numbered(work.session, work.sig.id)
    candidates = not_yet_presented(
        numbered, summaries.presented_ids(work.session, work.sig.id)
    )
    return PracticeSuggestion(
        practice=next(iter(candidates), None), waiting=len(candidates)
    )


@command(None)
def export(work: UserUnitOfWork, *, filters: str = "") -> PracticeSelection:
    """Return the practices to export, and record the export in the audit log."""
    selection = _filter(work, filters)
    numbered = tuple(practice for practice in selection.practices if practice.number)
    if not numbered:
        others = ", ".join(replace(selection.filters, mine=False).phrases)
        start = "You have" if selection.filters.mine else "There are"
        matching = others and f" matching {others}"
        raise NotFoundError(f"{start} no practices{matching} to export.")
    work.audit("exported", "sig", work.sig.id)
    return replace(selection, practices=numbered)


def referenced_entries(
    db: Database, sig_id: int, practices: Sequence[Practice]
) -> Json:
    """Return summaries of the register entries that the practices refer to.

    An importing group adds only those that it does not have.
    """
    contents = [practice.content for practice in practices]
    slugs = {slug for content in contents for slug in content.themes}
    keys = {key for content in contents for key in content.networks}
    cited = {entry.source for content in contents for entry in content.provenance}
    clusters = {practice.cluster_key for practice in practices}
    with db.read() as session:
        return {
            "sources": {
                source.key: {"status": source.status, "where": source.where}
                for source in cluster_rows.sources(session, sig_id)
                if source.key in cited
            },
            "themes": [
                {"id": theme.slug, "label": theme.label}
                for theme in theme_rows.all_themes(session, sig_id)
                if theme.slug in slugs
            ],
            "networks": [
                {
                    "id": network.slug,
                    "name": network.name,
                    "kind": network.kind,
                    "relation": network.relation,
                }
                for network in network_rows.networks(session, sig_id)
                if network.slug in keys
            ],
            "clusters": [
                {"id": cluster.key, "name": cluster.name, "country": cluster.country}
                for cluster in cluster_rows.clusters(session, sig_id)
                if cluster.key in clusters
            ],
        }
