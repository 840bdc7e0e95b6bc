"""Builds a document from a snapshot. Pure: the same data give the same paper."""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence, Sized
from dataclasses import dataclass, field, replace
from datetime import date
from itertools import chain
from operator import attrgetter

from bot.domain.common.permissions import Role
from bot.domain.common.references import RecordKind
from bot.domain.funding import CallState, sort_schemes
from bot.domain.group.clusters import Cluster, FactSource, OrganisationStatus
from bot.domain.matching import Offer, OfferKind
from bot.domain.meetings import Decision, MeetingStatus
from bot.domain.meetings.decisions import IN_FORCE
from bot.domain.meetings.models import CancellationReason
from bot.domain.practices import Practice, Provenance, is_slack_message
from bot.domain.practices.excerpts import without_excerpts
from bot.domain.recommendations import ADDRESSEES, Recommendation
from bot.domain.recommendations.rounds import OPEN
from bot.domain.whitepaper import outline as outlines
from bot.domain.whitepaper.arrangement import RecordOrder, has_kind, kind_and_number
from bot.domain.whitepaper.automatic_text.live_text import known_checksums
from bot.domain.whitepaper.automatic_text.summary_edits import stored_edits
from bot.domain.whitepaper.automatic_text.whats_new import whats_new
from bot.domain.whitepaper.coverage import find_gaps
from bot.domain.whitepaper.credit import PRACTICE_AUTHOR_ROLES, CreditRole, sort_roles
from bot.domain.whitepaper.document import (
    AddresseeGroup,
    CaseBox,
    ClusterProfile,
    Contribution,
    CoverageRow,
    CoverageTable,
    CreditEntry,
    DecisionEntry,
    Document,
    FormerCluster,
    MeetingEntry,
    NetworkEntry,
    OfferEntry,
    PaperCounts,
    PrintedRecommendation,
    Reference,
    ThemeGroup,
)
from bot.domain.whitepaper.models import Section, SectionMode, Snapshot
from bot.domain.whitepaper.prose import is_answer
from bot.domain.whitepaper.recurring_amounts import printed_funding
from bot.domain.whitepaper.selection import (
    as_printed,
    cluster_of,
    contributors,
    count_excluded,
    distinct,
    former_cluster_note,
    is_accepted,
    printable,
    submitted_by,
)

_ROLES = {"chair": "the chair", "secretariat": "the secretariat"}
_ANNEX_LETTER = re.compile(r"Annex ([A-Y])\b", re.IGNORECASE)
_NO_ADDRESSEE = ""

# The numbers of the printed records, by reference prefix.
PrintedNumbers = Mapping[str, Collection[int]]
_EXTERNAL = "external stakeholders"  # the space rules out a cluster key
# Matches P-7, p 07, practice 7, and variants with non-breaking hyphens.
_RECORD_REFERENCE = re.compile(
    r"\b(P|R)(?:ractice|ecommendation)?[-\u2010-\u2013\s]?(?:\d{4}-)?0*([1-9]\d*)\b",
    re.IGNORECASE,
)


def assemble(snapshot: Snapshot, *, as_of: date) -> Document:
    """Return the paper's content as of the date printed on it."""
    paper = snapshot.paper
    snapshot = _as_of(_without_undone_notes(snapshot), as_of)
    printed = printable(snapshot.practices, paper.licence, left_out=paper.left_out)
    attributed = [*as_printed(snapshot, printed)]
    numbers = {practice.number or 0 for practice in printed}
    printed_numbers = {
        "P": numbers,
        "R": {item.number for item in snapshot.printed_recommendations},
    }
    numbering = ReferenceNumbering({source.key: source for source in snapshot.sources})
    groups = theme_groups(snapshot, attributed, numbering, as_of)
    decisions = decision_log(snapshot, printed_numbers)
    offers = offer_entries(snapshot, printed=numbers, as_of=as_of)
    clusters = cluster_profiles(snapshot, printed)
    sections = with_annex(_sections(snapshot), "offers", "offers and requests", offers)
    schemes = [s for s in snapshot.schemes if s.state(as_of) is not CallState.CLOSED]
    is_default = outlines.has_default_title(paper, snapshot.group_name)
    document = Document(
        title=outlines.default_title(snapshot.group_name)
        if is_default
        else paper.title,
        subtitle=paper.subtitle,
        group_name=snapshot.group_name,
        objectives=snapshot.objectives if is_answer(snapshot.objectives) else "",
        language=paper.language,
        licence=paper.licence,
        status=paper.status,
        as_of=as_of,
        sections=with_annex(sections, "schemes", "funding schemes", schemes),
        counts=_counts(snapshot, groups, printed, len(decisions)),
        overview=overview(groups),
        clusters=clusters,
        themes=groups,
        register=_in_order(group.boxes for group in groups),
        addressees=addressee_groups(snapshot, numbers, decisions, numbering),
        networks=network_entries(snapshot, printed),
        contributors=contributors(snapshot, attributed),
        meetings=tuple(meeting_log(snapshot, decisions, printed_numbers)),
        decisions=decisions,
        references=numbering.references(),
        former_clusters=former_clusters(snapshot, printed),
        offers=offers,
        schemes=sort_schemes(schemes, as_of),
        contributions=contributions(snapshot, clusters),
        credits=credit_entries(snapshot, clusters),
        contact=paper.contact or "",
        accent=paper.accent or "",
        pictures={picture.name: picture for picture in snapshot.pictures},
        chair=chairing_cluster(snapshot),
        has_default_title=is_default,
        automatic_text=known_checksums(paper, snapshot.editions),
        whats_new=whats_new(snapshot, attributed),
    )
    document = replace(document, summary_edits=stored_edits(snapshot, document))
    return _with_gaps(_in_reading_order(document, snapshot), snapshot)


def _in_reading_order(document: Document, snapshot: Snapshot) -> Document:
    """Let the register, and so the publications made from it, follow the paper."""
    boxes = tuple(box for group in document.themes for box in group.boxes)
    refs = document.refs
    order = tuple(ref for ref in snapshot.paper.order if ref in refs)
    known = {practice.ref for practice in snapshot.practices} | snapshot.ideas
    known |= {item.ref for item in snapshot.recommendations}
    document = replace(document, order=order, unprinted=frozenset(known - refs))
    if snapshot.paper.is_published:
        return document.numbered_consecutively()
    if has_kind(order, RecordKind.PRACTICE):
        return replace(document, register=boxes)
    return document


def _with_gaps(document: Document, snapshot: Snapshot) -> Document:
    gaps = find_gaps(
        document, snapshot.printed_recommendations, left_out=_left_out(snapshot)
    )
    return replace(document, missing=gaps)


def _left_out(snapshot: Snapshot) -> list[Recommendation]:
    return [item for item in snapshot.adopted if item.ref in snapshot.paper.left_out]


def _without_undone_notes(snapshot: Snapshot) -> Snapshot:
    """Omit the meetings and decisions that were only saved by mistake."""
    meetings = tuple(
        meeting
        for meeting in snapshot.meetings
        if meeting.cancelled_reason != CancellationReason.ADDED_BY_MISTAKE
    )
    decisions = tuple(
        decision
        for decision in snapshot.decisions
        if decision.status in IN_FORCE or not decision.is_from_notes
    )
    return replace(snapshot, meetings=meetings, decisions=decisions)


def _as_of(snapshot: Snapshot, as_of: date) -> Snapshot:
    """Omit meetings and decisions that took place after the paper's date."""
    meetings = tuple(
        meeting
        for meeting in snapshot.meetings
        if meeting.status is not MeetingStatus.HELD
        or meeting.starts_local.date() <= as_of
    )
    decisions = tuple(
        decision
        for decision in snapshot.decisions
        if decision.decided_on is None or decision.decided_on <= as_of
    )
    return replace(snapshot, meetings=meetings, decisions=decisions)


def _sections(snapshot: Snapshot) -> tuple[Section, ...]:
    """Return the outline, naming each owner as recorded, or by role or cluster."""
    names = _ROLES | {cluster.key: cluster.name for cluster in snapshot.clusters}
    names |= {external.key: external.role for external in snapshot.externals}
    sections = []
    for section in outlines.current(snapshot.paper.sections):
        if not section.is_left_out:
            owner_name = section.owner_name or names.get(section.owner or "")
            sections.append(replace(section, owner_name=owner_name))
    return tuple(sections)


def _counts(
    snapshot: Snapshot,
    groups: Sequence[ThemeGroup],
    printed: Sequence[Practice],
    decisions: int,
) -> PaperCounts:
    submitted = [practice for practice in snapshot.practices if practice.number]
    dates = [meeting.starts_local.date() for meeting in snapshot.held]
    in_meetings = sum(len(meeting.decisions) for meeting in snapshot.meetings)
    allowed = {
        practice.ref for practice in printable(submitted, snapshot.paper.licence)
    }
    left_out = allowed.intersection(snapshot.paper.left_out)
    return PaperCounts(
        clusters=len(snapshot.current),
        cluster_countries=len(
            distinct(cluster.country for cluster in snapshot.current)
        ),
        externals=len(snapshot.externals),
        countries=len(distinct(practice.content.country for practice in printed)),
        meetings_held=len(dates),
        first_meeting=min(dates, default=None),
        last_meeting=max(dates, default=None),
        practices=len(printed),
        practices_submitted=len(submitted),
        practices_accepted=sum(map(is_accepted, submitted)),
        withheld=count_excluded(submitted, printed, left_out=left_out),
        recommendations=len(snapshot.printed_recommendations),
        recommendations_open=sum(
            item.status in OPEN for item in snapshot.recommendations
        ),
        decisions=decisions,
        decisions_unprinted=in_meetings + len(snapshot.decisions) - decisions,
        themes=len(snapshot.themes),
        themes_empty=sum(group.is_gap for group in groups),
        networks=len(snapshot.networks),
        recommendations_left_out=len(_left_out(snapshot)),
    )


@dataclass(slots=True)
class ReferenceNumbering:
    """Numbers each link and source once, in order of first citation."""

    sources: Mapping[str, FactSource]
    # The number and the citing records, by link or source.
    cited: dict[tuple[str, str], tuple[int, set[str]]] = field(default_factory=dict)

    def cite(
        self, ref: str, links: Iterable[str], provenance: Iterable[Provenance]
    ) -> tuple[int, ...]:
        """Return the numbers of the references that ``ref`` cites, adding new ones."""
        keys = [(link, "") for link in links if link and not is_slack_message(link)]
        keys += [
            ("", entry.source or "")
            for entry in provenance
            if entry.source in self.sources
        ]
        for key in keys:
            self.cited.setdefault(key, (len(self.cited) + 1, set()))[1].add(ref)
        return tuple(sorted({self.cited[key][0] for key in keys}))

    def references(self) -> tuple[Reference, ...]:
        """Return the paper's reference list."""
        return tuple(
            Reference(
                number=number,
                url=url or None,
                source=source or None,
                where=self.sources[source].where if source else "",
                cited_by=tuple(sorted(refs, key=kind_and_number)),
            )
            for (url, source), (number, refs) in self.cited.items()
        )


def theme_groups(
    snapshot: Snapshot,
    printed: Iterable[Practice],
    numbering: ReferenceNumbering,
    as_of: date | None = None,
) -> tuple[ThemeGroup, ...]:
    """Group practices under their first known theme; other themes cross-refer."""
    themes = {
        theme.slug: theme
        for theme in sorted(snapshot.themes, key=lambda theme: theme.position)
    }
    names = {network.slug: network.name for network in snapshot.networks}
    citing = defaultdict(list)
    by_theme = defaultdict(list)
    for item in snapshot.printed_recommendations:
        for number in set(item.evidence):
            citing[number].append(item)
    order = RecordOrder(snapshot.paper.order)
    for practice in sorted(printed, key=lambda practice: order.position(practice.ref)):
        slugs = (slug for slug in practice.content.themes if slug in themes)
        by_theme[next(slugs, "")].append(practice)
    led = {
        entry.number
        for entry in snapshot.practices
        if is_answer(entry.content.organisation)
    }

    def box(practice: Practice) -> CaseBox:
        content = practice.content
        number = practice.number or 0
        return CaseBox(
            number=number,
            content=replace(
                without_excerpts(content),
                submitter_role="",
                provenance=(),
                funding=printed_funding(content),
            ),
            themes=tuple(themes[slug] for slug in content.themes if slug in themes),
            networks=tuple(names[slug] for slug in content.networks if slug in names),
            submitted_by=submitted_by(practice, snapshot),
            references=numbering.cite(practice.ref, content.links, content.provenance),
            cluster=former_cluster_note(practice, snapshot),
            label=practice.label,
            carries=tuple(citing[number]),
            accepted_at=practice.accepted_at,
            has_lead=number in led,
            is_planned=_compare(content.start, as_of) > 0,
            has_ended=_compare(content.end, as_of) < 0,
        )

    boxes = {slug: tuple(map(box, by_theme[slug])) for slug in (*themes, "")}
    all_boxes = _in_order(boxes.values())
    groups = []
    for slug, own_boxes in boxes.items():
        elsewhere = _cross_referred(slug, all_boxes) if slug else ()
        if slug or own_boxes:
            theme = themes.get(slug)
            groups.append(ThemeGroup(theme=theme, boxes=own_boxes, elsewhere=elsewhere))
    return tuple(groups)


def _compare(partial_date: str | None, day: date | None) -> int:
    """Return 1 for a year, month or day after ``day``, -1 for one before, or else 0."""
    if not partial_date or not day:
        return 0
    current = day.isoformat()[: len(partial_date)]
    return (partial_date > current) - (partial_date < current)


def _cross_referred(slug: str, boxes: Iterable[CaseBox]) -> tuple[CaseBox, ...]:
    """Return the practices that have a theme but are printed under another."""
    return tuple(
        box
        for box in boxes
        if slug in box.content.themes and box.themes[0].slug != slug
    )


def _in_order(groups: Iterable[Iterable[CaseBox]]) -> tuple[CaseBox, ...]:
    return tuple(sorted(chain(*groups), key=lambda box: box.number))


def overview(groups: Sequence[ThemeGroup]) -> CoverageTable:
    """Count practices by theme and country, including themes with none."""
    codes_by_theme = [
        [box.content.country for box in group.boxes + group.elsewhere]
        for group in groups
    ]
    countries = distinct(chain(*codes_by_theme))
    rows = (
        CoverageRow(
            theme=group.theme,
            cells=tuple(map(codes.count, countries)),
            total=len(codes),
        )
        for group, codes in zip(groups, codes_by_theme, strict=True)
        if group.theme
    )
    return CoverageTable(countries=countries, rows=tuple(rows))


def addressee_groups(
    snapshot: Snapshot,
    printed: set[int],
    decisions: Iterable[DecisionEntry],
    numbering: ReferenceNumbering,
) -> tuple[AddresseeGroup, ...]:
    """Group recommendations under their first addressee; others cross-refer."""
    listed_first = _by_first_addressee(snapshot)
    meetings = {entry.decision.number: entry.meeting for entry in decisions}
    names = {cluster.key: cluster.name for cluster in snapshot.clusters}

    def advice(item: Recommendation) -> PrintedRecommendation:
        reason = item.rationale if is_answer(item.rationale) else ""
        return PrintedRecommendation(
            recommendation=replace(item, rationale=reason),
            evidence=tuple(sorted(printed.intersection(item.evidence))),
            decision=item.decision if item.decision in meetings else None,
            references=numbering.cite(item.ref, (), item.provenance),
            meeting=meetings.get(item.decision or 0),
            endorsed_by=tuple(
                sorted(names[key] for key in item.endorsed_by if key in names)
            ),
        )

    entries = {item.number: advice(item) for item in chain(*listed_first.values())}

    def addressed(slug: str) -> AddresseeGroup:
        own = [item.number for item in listed_first[slug]]
        elsewhere = tuple(
            entries[item.number]
            for item in snapshot.printed_recommendations
            if slug in item.addressees and item.number not in own
        )
        first_listed = tuple(entries[number] for number in own)
        return AddresseeGroup(addressee=slug, advice=first_listed, elsewhere=elsewhere)

    return tuple(map(addressed, listed_first))


def _by_first_addressee(snapshot: Snapshot) -> dict[str, list[Recommendation]]:
    """Return every addressee with the recommendations printed there, all in order.

    The stored order never changes where a recommendation is printed, only the sequence.
    Addressees without a listed recommendation come last, in their usual order.
    """
    items = snapshot.printed_recommendations
    slugs = {item.ref: item.addressees or (_NO_ADDRESSEE,) for item in items}
    addressees = set(chain(*slugs.values()))
    usual = [slug for slug in ADDRESSEES if slug in addressees]
    usual += sorted(addressees.difference(ADDRESSEES))
    order = RecordOrder(snapshot.paper.order)
    groups: dict[str, list[Recommendation]] = {slug: [] for slug in usual}
    for item in sorted(items, key=lambda item: order.key(item.ref)):
        groups[min(slugs[item.ref], key=usual.index)].append(item)

    def position(slug: str) -> int:
        return order.position(groups[slug][0].ref if groups[slug] else "")

    return {slug: groups[slug] for slug in sorted(usual, key=position)}


def offer_entries(
    snapshot: Snapshot, *, printed: set[int], as_of: date
) -> tuple[OfferEntry, ...]:
    """Return the printable requests and offers: requests first, then by theme.

    Each names its cluster as it was then, noting any later merger, and never a person.
    A practice is referenced only if it is in the paper.
    """
    lineage = snapshot.lineage
    names = {
        cluster.id: lineage.historic_name(cluster.key)
        for cluster in snapshot.clusters
        if cluster.status is not OrganisationStatus.DISSOLVED
        or lineage.has_ended(cluster.key)
    }
    positions = {theme.slug: theme.position for theme in snapshot.themes}

    def is_printed(offer: Offer) -> bool:
        if not offer.may_print:
            return False
        is_current = offer.is_open(as_of) and offer.stated_on <= as_of
        is_confirmed = offer.cluster_id not in snapshot.unconfirmed
        return is_current and is_confirmed and offer.cluster_id in names

    def place(offer: Offer) -> tuple[bool, int, str, date, str, int]:
        return (
            offer.kind is not OfferKind.NEED,
            positions.get(offer.theme or "", len(positions) + 1),
            names[offer.cluster_id].casefold(),
            offer.until,
            offer.text,
            offer.id,
        )

    return tuple(
        OfferEntry(
            kind=offer.kind,
            cluster=names[offer.cluster_id],
            theme=offer.theme_label,
            text=offer.text,
            until=offer.until,
            practice=offer.practice_number
            if offer.practice_number in printed
            else None,
        )
        for offer in sorted(filter(is_printed, snapshot.offers), key=place)
    )


def with_annex(
    sections: tuple[Section, ...], kind: str, title: str, entries: Sized
) -> tuple[Section, ...]:
    """Append an annex for these entries to the outline, if there are any.

    It gets the next free letter. If the outline already has the section, it stays where
    it is.
    """
    key = f"annex_{kind}"
    if not entries or any(section.key == key for section in sections):
        return sections
    letters = [
        match[1].upper()
        for section in sections
        if (match := _ANNEX_LETTER.match(section.title))
    ]
    name = f"Annex {chr(ord(max(letters)) + 1)}" if letters else "Annex"
    position = max((section.position for section in sections), default=0) + 1
    mode = SectionMode.GENERATED
    return (
        *sections,
        Section(key=key, title=f"{name}: {title}", position=position, mode=mode),
    )


# --- The group: clusters, networks, meetings and decisions ---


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
    lineage = snapshot.lineage
    numbers = _practices_by_cluster(snapshot, printed)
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
    entries = []
    for network in sorted(snapshot.networks, key=lambda item: item.position):
        members = tuple(
            cluster for cluster in clusters if network.slug in cluster.networks
        )
        numbers = tuple(
            practice.number or 0
            for practice in printed
            if network.slug in practice.content.networks
        )
        entries.append(
            NetworkEntry(network=network, clusters=members, practices=numbers)
        )
    return tuple(entries)


def meeting_log(
    snapshot: Snapshot, decisions: Sequence[DecisionEntry], numbers: PrintedNumbers
) -> Iterator[MeetingEntry]:
    """Yield the meetings by number, with attendance as counts only.

    Clusters are counted as they were on the day. A title that mentions an unprinted
    record is replaced.
    """
    for meeting in sorted(snapshot.meetings, key=lambda meeting: meeting.number):
        day = meeting.starts_local.date()
        attendance = meeting.attendance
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
    evidence = [frozenset(item.evidence) for item in snapshot.printed_recommendations]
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
