"""The paper's data on the group: clusters, networks, meetings and decisions."""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from operator import attrgetter

from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Cluster
from bot.domain.meetings import Decision
from bot.domain.meetings.decisions import IN_FORCE
from bot.domain.practices import Practice
from bot.domain.whitepaper.credit import PRACTICE_AUTHOR_ROLES, CreditRole, sort_roles
from bot.domain.whitepaper.document import (
    ClusterProfile,
    Contribution,
    CreditEntry,
    DecisionEntry,
    FormerCluster,
    MeetingEntry,
    NetworkEntry,
)
from bot.domain.whitepaper.models import Snapshot
from bot.domain.whitepaper.selection import cluster_of

# The numbers of the printed records, by reference prefix.
PrintedNumbers = Mapping[str, Collection[int]]
_EXTERNAL = "external stakeholders"  # the space rules out a cluster key
# Matches P-7, p 07, practice 7, and variants with non-breaking hyphens.
_RECORD_REFERENCE = re.compile(
    r"\b(P|R)(?:ractice|ecommendation)?[-\u2010-\u2013\s]?(?:\d{4}-)?0*([1-9]\d*)\b",
    re.IGNORECASE,
)


def cluster_profiles(
    snapshot: Snapshot, printed: Sequence[Practice]
) -> tuple[ClusterProfile, ...]:
    """Return the clusters, sorted by country.

    A former cluster's practices count for its successor.
    """
    names = {network.slug: network.name for network in snapshot.networks}
    numbers = defaultdict[str | None, list[int]](list)
    for key, practices in _practices_by_cluster(snapshot, printed).items():
        numbers[snapshot.lineage.vote_holder(key)] += practices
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
    chairs = (
        person.cluster for person in snapshot.contributors if person.role is Role.CHAIR
    )
    keys = {snapshot.lineage.vote_holder(key) for key in chairs if key}
    return next((cluster for cluster in snapshot.current if cluster.key in keys), None)


def former_clusters(
    snapshot: Snapshot, printed: Sequence[Practice]
) -> tuple[FormerCluster, ...]:
    """Return the former clusters by name, noting what happened to each."""
    lineage, numbers = snapshot.lineage, _practices_by_cluster(snapshot, printed)
    ended = [cluster for cluster in snapshot.clusters if lineage.has_ended(cluster.key)]
    return tuple(
        FormerCluster(
            name=lineage.historic_name(cluster.key),
            key=cluster.key,
            practices=tuple(numbers.get(cluster.key, ())),
        )
        for cluster in sorted(ended, key=lambda item: (item.name.casefold(), item.key))
    )


def _practices_by_cluster(
    snapshot: Snapshot, printed: Sequence[Practice]
) -> dict[str, list[int]]:
    """Return the numbers of the practices that may be attributed to each cluster."""
    numbers: dict[str, list[int]] = {}
    for practice in printed:
        if cluster := cluster_of(practice, snapshot):
            numbers.setdefault(cluster.key, []).append(practice.number or 0)
    return numbers


def network_entries(
    snapshot: Snapshot, printed: Sequence[Practice]
) -> tuple[NetworkEntry, ...]:
    """Return the networks in the group's order, with their clusters and practices."""
    clusters = sorted(snapshot.current, key=lambda cluster: cluster.country)
    return tuple(
        NetworkEntry(
            network=network,
            clusters=tuple(
                cluster for cluster in clusters if network.slug in cluster.networks
            ),
            practices=tuple(
                practice.number or 0
                for practice in printed
                if network.slug in practice.content.networks
            ),
        )
        for network in sorted(snapshot.networks, key=lambda item: item.position)
    )


def meeting_log(
    snapshot: Snapshot, decisions: Sequence[DecisionEntry], numbers: PrintedNumbers
) -> Iterator[MeetingEntry]:
    """Yield the meetings by number, with attendance as counts only.

    Clusters are counted as they were on the day. A title that mentions an unprinted
    record is replaced.
    """
    for meeting in sorted(snapshot.meetings, key=lambda meeting: meeting.number):
        day, attendance = meeting.starts_local.date(), meeting.attendance
        discloses = _mentions_unprinted(meeting.title, numbers)
        yield MeetingEntry(
            meeting=replace(meeting, title="Group meeting") if discloses else meeting,
            clusters_present=len(
                snapshot.lineage.vote_holders_on(attendance.present, day)
            ),
            externals_present=len(attendance.external_present),
            decisions=tuple(
                entry.decision.number
                for entry in decisions
                if entry.meeting == meeting.number
            ),
        )


def decision_log(
    snapshot: Snapshot, numbers: PrintedNumbers
) -> tuple[DecisionEntry, ...]:
    """Return the adopted decisions that mention no unprinted record.

    A decision such as "Return P-21 to its author" would disclose internal matters.
    """
    recorded: list[tuple[int | None, Decision]] = [
        (meeting.number, decision)
        for meeting in snapshot.meetings
        for decision in meeting.decisions
    ]
    recorded += [(None, decision) for decision in snapshot.decisions]
    adopted = [pair for pair in recorded if pair[1].status in IN_FORCE]
    superseded_by = {decision.supersedes: decision.number for _, decision in adopted}
    return tuple(
        DecisionEntry(
            decision=decision,
            meeting=meeting,
            superseded_by=superseded_by.get(decision.number),
        )
        for meeting, decision in sorted(adopted, key=lambda pair: pair[1].number)
        if not _mentions_unprinted(decision.text, numbers)
    )


def _mentions_unprinted(text: str, numbers: PrintedNumbers) -> bool:
    """Whether the text names a practice or recommendation that is not printed."""
    return any(
        int(number) not in numbers[kind.upper()]
        for kind, number in _RECORD_REFERENCE.findall(text)
    )


def contributions(
    snapshot: Snapshot, clusters: Iterable[ClusterProfile]
) -> tuple[Contribution, ...]:
    """Count each cluster's contributions, keeping the clusters' order.

    A former cluster counts for its successor. Anonymous practices are not in the
    profiles, so they are not counted.
    """
    present = (
        snapshot.lineage.vote_holders(meeting.attendance.present)
        for meeting in snapshot.held
    )
    attended = Counter(key for keys in present for key in keys)
    evidence = [frozenset(item.evidence) for item in snapshot.adopted]
    return tuple(
        Contribution(
            name=profile.cluster.name,
            short=profile.cluster.acronym or profile.cluster.name,
            key=profile.cluster.key,
            practices=len(profile.practices),
            meetings=attended[profile.cluster.key],
            recommendations=sum(
                not cited.isdisjoint(profile.practices) for cited in evidence
            ),
        )
        for profile in clusters
    )


def credit_entries(
    snapshot: Snapshot, profiles: Sequence[ClusterProfile]
) -> tuple[CreditEntry, ...]:
    """Return the roles by cluster, then those of people without a cluster.

    Practices by former members count for their cluster.
    """
    attributed = {number for profile in profiles for number in profile.practices}
    by_members = {
        number
        for contributor in snapshot.contributors
        for number in contributor.practices
    }
    roles: defaultdict[str | None, set[CreditRole]] = defaultdict(set)
    for profile in profiles:
        if set(profile.practices) - by_members:
            roles[profile.cluster.key] |= PRACTICE_AUTHOR_ROLES
    for contributor in snapshot.contributors:
        organisation = (
            snapshot.lineage.vote_holder(contributor.cluster)
            if contributor.cluster
            else None
        )
        if contributor.role is Role.EXTERNAL:
            organisation = _EXTERNAL
        roles[organisation] |= contributor.roles(attributed)
    names = {profile.cluster.key: profile.cluster.name for profile in profiles}
    rest = {None: snapshot.group_name, _EXTERNAL: "External stakeholders"}
    return tuple(
        CreditEntry(organisation=name, roles=sort_roles(roles[key]))
        for key, name in (*names.items(), *rest.items())
        if roles.get(key)
    )
