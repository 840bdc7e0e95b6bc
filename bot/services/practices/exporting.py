"""Taking practices out as a file: what the caller may read, and no draft."""

from collections.abc import Sequence
from dataclasses import replace

from bot.domain.errors import NotFoundError
from bot.domain.exchange.shapes import Json
from bot.domain.practices import Practice
from bot.services.practices.listing import Chosen, let_pass
from bot.services.work import Asked, saves
from storage import clusters as cluster_rows
from storage import networks as network_rows
from storage import sources as source_rows
from storage import themes as theme_rows
from storage.database import Database


@saves(None)
def export(work: Asked, *, filters: str = "") -> Chosen:
    """Return the practices that a file is made of, and note who took them."""
    found = let_pass(work, filters)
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
                for each in source_rows.sources(session, sig_id)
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
