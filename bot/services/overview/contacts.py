"""Finds the clusters that work on a topic, among what the user may read."""

from bot.domain.common.clock import Clock
from bot.domain.common.words import SearchQuery, parse_query
from bot.domain.group.cluster_profiles import is_former
from bot.domain.matching import OfferFilter
from bot.domain.overview.contacts import ClusterContacts, credited_practices, is_about
from bot.domain.overview.search import PAGE_SIZE, Hit, RecordKind
from bot.services.group import clusters, members
from bot.services.group.callers import Caller
from bot.services.matching.offers import list_offers
from bot.services.overview.search import search
from storage.common.database import Database

# Each page is a search of its own, and the best matches come first.
_MAX_PRACTICES = 5 * PAGE_SIZE


def find(
    db: Database, clock: Clock, caller: Caller, *, topic: str
) -> list[ClusterContacts]:
    """Return the clusters that work on a topic, those with most practices first.

    The contacts come from the member list, so they don't reveal who wrote a practice
    or posted an offer. A cluster's name as the topic finds only that cluster.
    """
    roster = members.list_members(db, clock, caller)
    people = [entry.member for entry in roster.entries if entry.member.is_active]
    query = parse_query(topic)
    practices = credited_practices(_hits(db, clock, caller, query), query)
    offers = [
        entry.offer
        for entry in list_offers(db, clock, caller, offer_filter=OfferFilter.OFFERS)
        if is_about(f"{entry.offer.theme_label} {entry.offer.text}", query)
    ]
    register = clusters.list_clusters(db, clock, caller).clusters
    named = [cluster for cluster in register if cluster.name == topic]
    found = []
    for cluster in named or register:
        contacts = ClusterContacts(
            cluster=cluster,
            people=[p for p in people if p.membership.cluster_id == cluster.id],
            practices=[p for p in practices if p.cluster_id == cluster.id],
            offers=[offer.text for offer in offers if offer.cluster_id == cluster.id],
            priorities=[p for p in cluster.s3_priorities if is_about(p, query)],
        )
        is_relevant = contacts.practices or contacts.offers or contacts.priorities
        if (named or is_relevant) and not is_former(cluster):
            found.append(contacts)
    return sorted(found, key=lambda contacts: -len(contacts.practices))


def _hits(db: Database, clock: Clock, caller: Caller, query: SearchQuery) -> list[Hit]:
    words = f"in:{RecordKind.PRACTICE} {query.text}"
    first = search(db, clock, caller, words=words)
    hits = list(first.hits)
    for offset in range(PAGE_SIZE, min(first.total, _MAX_PRACTICES), PAGE_SIZE):
        hits += search(db, clock, caller, words=words, offset=offset).hits
    return hits
