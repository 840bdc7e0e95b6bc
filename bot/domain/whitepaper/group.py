"""What the group did: clusters, networks, meetings and decisions for the paper."""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from operator import attrgetter

from bot.domain.clusters import Cluster
from bot.domain.decisions import IN_FORCE
from bot.domain.meetings import Decision
from bot.domain.permissions import Role
from bot.domain.practices import Practice
from bot.domain.whitepaper.credit import OF_A_PRACTICE, CreditRole, in_order
from bot.domain.whitepaper.document import (
    ClusterProfile,
    Contribution,
    CreditEntry,
    DecisionEntry,
    FormerCluster,
    MeetingEntry,
    NetworkEntry,
)
from bot.domain.whitepaper.selection import cluster_of
from bot.domain.whitepaper.values import Snapshot

# The numbers of what is printed, by the letter of its kind.
Shown = Mapping[str, Collection[int]]
_EXTERNAL = "external stakeholders"  # with spaces, so never a cluster's key
# However people write it: P-7, p 07, practice 7, and with hyphens that do not break.
_NAMED = re.compile(
    r"\b(P|R)(?:ractice|ecommendation)?[-\u2010-\u2013\s]?(?:\d{4}-)?0*([1-9]\d*)\b",
    re.IGNORECASE,
)


def cluster_profiles(
    snapshot: Snapshot, printed: Sequence[Practice]
) -> tuple[ClusterProfile, ...]:
    """Return the clusters by country.

    A practice of a cluster that ended counts for the one that speaks for it now.
    """
    names = {network.slug: network.name for network in snapshot.networks}
    numbers = defaultdict[str | None, list[int]](list)
    for key, found in _by_cluster(snapshot, printed).items():
        numbers[snapshot.lineage.voice(key)] += found
    return tuple(
        ClusterProfile(
            cluster=cluster,
            networks=tuple(names[slug] for slug in cluster.networks if slug in names),
            practices=tuple(sorted(numbers[cluster.key])),
        )
        for cluster in sorted(
            snapshot.current, key=attrgetter("country", "name", "key")
        )
    )


def chairing_cluster(snapshot: Snapshot) -> Cluster | None:
    """Return the cluster of the group's chair, if the chair belongs to one."""
    chairs = (e.cluster for e in snapshot.contributors if e.role is Role.CHAIR)
    keys = {snapshot.lineage.voice(key) for key in chairs if key}
    return next((each for each in snapshot.current if each.key in keys), None)


def former_clusters(
    snapshot: Snapshot, printed: Sequence[Practice]
) -> tuple[FormerCluster, ...]:
    """Return the clusters that ended, by name, with what became of each."""
    lineage, numbers = snapshot.lineage, _by_cluster(snapshot, printed)
    ended = [each for each in snapshot.clusters if lineage.has_ended(each.key)]
    return tuple(
        FormerCluster(
            name=lineage.historic_name(cluster.key),
            key=cluster.key,
            practices=tuple(numbers.get(cluster.key, ())),
        )
        for cluster in sorted(ended, key=lambda item: (item.name.casefold(), item.key))
    )


def _by_cluster(
    snapshot: Snapshot, printed: Sequence[Practice]
) -> dict[str, list[int]]:
    """Return the numbers of the practices that may be traced to each cluster."""
    found: dict[str, list[int]] = {}
    for practice in printed:
        if cluster := cluster_of(practice, snapshot):
            found.setdefault(cluster.key, []).append(practice.number or 0)
    return found


def network_entries(
    snapshot: Snapshot, printed: Sequence[Practice]
) -> tuple[NetworkEntry, ...]:
    """Return the networks in the group's order, with who and what belongs to them."""
    clusters = sorted(snapshot.current, key=lambda each: each.country)
    return tuple(
        NetworkEntry(
            network=network,
            clusters=tuple(each for each in clusters if network.slug in each.networks),
            practices=tuple(
                e.number or 0 for e in printed if network.slug in e.content.networks
            ),
        )
        for network in sorted(snapshot.networks, key=lambda item: item.position)
    )


def meeting_log(
    snapshot: Snapshot, decisions: Sequence[DecisionEntry], shown: Shown
) -> Iterator[MeetingEntry]:
    """Yield the meetings by number; people appear as numbers only.

    Clusters count as they were on that day. A title goes that tells of something the
    paper does not print.
    """
    for meeting in sorted(snapshot.meetings, key=lambda each: each.number):
        day, attendance = meeting.starts_local.date(), meeting.attendance
        tells = _names_more_than(meeting.title, shown)
        yield MeetingEntry(
            meeting=replace(meeting, title="Meeting of the group")
            if tells
            else meeting,
            clusters_present=len(snapshot.lineage.voices_on(attendance.present, day)),
            externals_present=len(attendance.external_present),
            decisions=tuple(
                e.decision.number for e in decisions if e.meeting == meeting.number
            ),
        )


def decision_log(snapshot: Snapshot, shown: Shown) -> tuple[DecisionEntry, ...]:
    """Return the adopted decisions that speak of nothing unprinted.

    A decision such as "P-21 goes back to its author" would tell the public what the
    group keeps to itself.
    """
    recorded: list[tuple[int | None, Decision]] = [
        (meeting.number, decision)
        for meeting in snapshot.meetings
        for decision in meeting.decisions
    ]
    recorded += [(None, decision) for decision in snapshot.decisions]
    adopted = [pair for pair in recorded if pair[1].status in IN_FORCE]
    later = {decision.supersedes: decision.number for _, decision in adopted}
    return tuple(
        DecisionEntry(
            decision=decision,
            meeting=meeting,
            superseded_by=later.get(decision.number),
        )
        for meeting, decision in sorted(adopted, key=lambda pair: pair[1].number)
        if not _names_more_than(decision.text, shown)
    )


def _names_more_than(text: str, shown: Shown) -> bool:
    """Whether the text names a practice or recommendation that is not printed."""
    return any(
        int(number) not in shown[kind.upper()] for kind, number in _NAMED.findall(text)
    )


def contributions(
    snapshot: Snapshot, clusters: Iterable[ClusterProfile]
) -> tuple[Contribution, ...]:
    """Count for each cluster, in the order of the clusters.

    A cluster that ended counts for the one that speaks for it now. What its members
    want to leave anonymous is not in a profile, so it is not counted here either.
    """
    present = (snapshot.lineage.voices(e.attendance.present) for e in snapshot.held)
    attended = Counter(key for keys in present for key in keys)
    evidence = [frozenset(item.evidence) for item in snapshot.adopted]
    return tuple(
        Contribution(
            name=profile.cluster.name,
            short=profile.cluster.acronym or profile.cluster.name,
            key=profile.cluster.key,
            practices=len(profile.practices),
            meetings=attended[profile.cluster.key],
            recommendations=sum(not e.isdisjoint(profile.practices) for e in evidence),
        )
        for profile in clusters
    )


def credit_entries(
    snapshot: Snapshot, profiles: Sequence[ClusterProfile]
) -> tuple[CreditEntry, ...]:
    """Return the roles by cluster, then of those who belong to none.

    Practices of people who are not in the group any more count for their cluster.
    """
    traced = {number for profile in profiles for number in profile.practices}
    own = {number for each in snapshot.contributors for number in each.practices}
    found: defaultdict[str | None, set[CreditRole]] = defaultdict(set)
    for profile in profiles:
        if set(profile.practices) - own:
            found[profile.cluster.key] |= OF_A_PRACTICE
    for each in snapshot.contributors:
        place = snapshot.lineage.voice(each.cluster) if each.cluster else None
        if each.role is Role.EXTERNAL:
            place = _EXTERNAL
        found[place] |= each.roles(traced)
    names = {profile.cluster.key: profile.cluster.name for profile in profiles}
    rest = {None: snapshot.group_name, _EXTERNAL: "External stakeholders"}
    return tuple(
        CreditEntry(organisation=name, roles=in_order(found[key]))
        for key, name in (*names.items(), *rest.items())
        if found.get(key)
    )
