"""Selects the practices to print, and decides how they are attributed."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Any

from bot.domain.group.clusters import Cluster
from bot.domain.practices import (
    Attribution,
    Practice,
    PracticeContent,
    PracticeStatus,
    Visibility,
)
from bot.domain.practices.models import DECIDED
from bot.domain.whitepaper.document import Contributors, ExclusionReason, Organisation
from bot.domain.whitepaper.models import Snapshot
from bot.domain.whitepaper.prose import is_answer, repeats

_FREE_TEXTS = (
    *("summary", "problem", "description", "organisation", "stakeholders"),
    *("resources", "evidence", "difficulties", "transfer", "looking_for"),
    *("interest_disclosure", "title_original", "nuts_name"),
)
_REASONS = {
    PracticeStatus.REJECTED: ExclusionReason.REJECTED,
    PracticeStatus.WITHDRAWN: ExclusionReason.WITHDRAWN,
    PracticeStatus.SUPERSEDED: ExclusionReason.SUPERSEDED,
}


def is_accepted(practice: Practice) -> bool:
    """Whether the group has accepted the practice, printable or not."""
    return practice.status in DECIDED


def printable(
    practices: Iterable[Practice], licence: str, *, left_out: Collection[str] = ()
) -> tuple[Practice, ...]:
    """Return the practices that may be printed under this licence, by number.

    Consent applies to one licence only; any other would need new consent.
    """
    allowed = (
        practice for practice in practices if practice.is_printable and practice.number
    )
    chosen = (
        practice
        for practice in allowed
        if practice.may_be_published_under(licence) and practice.ref not in left_out
    )
    return tuple(sorted(chosen, key=lambda practice: practice.number or 0))


def count_excluded(
    practices: Iterable[Practice],
    printed: Collection[Practice],
    *,
    left_out: Collection[str] = (),
) -> tuple[tuple[ExclusionReason, int], ...]:
    """Count the unprinted practices by reason, without identifying them.

    ``left_out`` are those that would be printed if an editor had not left them out.
    """
    printed_numbers = {item.number for item in printed}
    numbers = Counter(
        _reason(item, left_out)
        for item in practices
        if item.number not in printed_numbers
    )
    return tuple(
        (reason, numbers[reason]) for reason in ExclusionReason if numbers[reason]
    )


def _reason(practice: Practice, left_out: Collection[str]) -> ExclusionReason:
    if practice.ref in left_out:
        return ExclusionReason.LEFT_OUT
    if not is_accepted(practice):
        return _REASONS.get(practice.status, ExclusionReason.IN_REVIEW)
    if practice.content.visibility is Visibility.SIG_ONLY:
        return ExclusionReason.GROUP_ONLY
    return ExclusionReason.NO_CONSENT


def attribution(practice: Practice) -> Attribution:
    """Return the stricter of the author's chosen and consented attribution."""
    chosen = {practice.content.attribution}
    if practice.consent:
        chosen.add(practice.consent.attribution)
    if Attribution.ANONYMOUS in chosen:
        return Attribution.ANONYMOUS
    if chosen == {Attribution.NAME_AND_ORGANISATION}:
        return Attribution.NAME_AND_ORGANISATION
    return Attribution.ORGANISATION


def credited_person(practice: Practice) -> str:
    """Return the author's name or role, if they have agreed to be named."""
    if attribution(practice) is not Attribution.NAME_AND_ORGANISATION:
        return ""
    return practice.author_name or practice.content.submitter_role


def submitted_by(
    practice: Practice, snapshot: Snapshot | None = None
) -> tuple[str, ...]:
    """Return the names to credit, or none for an anonymous practice."""
    if attribution(practice) is Attribution.ANONYMOUS:
        return ()
    names = (credited_person(practice), _credited_organisation(practice, snapshot))
    return tuple(name for name in names if name)


def _credited_organisation(practice: Practice, snapshot: Snapshot | None) -> str:
    """Return the author's cluster; for a guest, the organisation that they named."""
    if snapshot and (cluster := cluster_of(practice, snapshot)):
        name = snapshot.lineage.historic_name(cluster.key)
        return name or practice.content.organisation
    return practice.content.organisation


def contributors(snapshot: Snapshot, printed: Sequence[Practice]) -> Contributors:
    """Group the printed practices by their credited organisation."""
    credited = [practice for practice in printed if submitted_by(practice, snapshot)]
    by_organisation = defaultdict(list)
    for practice in credited:
        by_organisation[_credited_organisation(practice, snapshot)].append(practice)
    names = sorted(by_organisation, key=lambda name: (name.casefold(), name))
    organisations = (
        _organisation(name, by_organisation[name], snapshot) for name in names
    )
    kinds = Counter(external.kind for external in snapshot.externals)
    return Contributors(
        organisations=tuple(organisations),
        externals=tuple(sorted(kinds.items())),
        anonymous=len(printed) - len(credited),
    )


def _organisation(
    name: str, practices: Sequence[Practice], snapshot: Snapshot
) -> Organisation:
    origins = (cluster_of(each, snapshot) or each.content for each in practices)
    return Organisation(
        name=name,
        countries=distinct(origin.country for origin in origins),
        names=distinct(map(credited_person, practices)),
        practices=tuple(practice.number or 0 for practice in practices),
    )


def printed_content(practice: Practice, snapshot: Snapshot) -> PracticeContent:
    """Return a practice's content as readers see it.

    Non-answers and repeated text are dropped. The organisation defaults to the cluster,
    unless the contributor is anonymous.
    """
    content = practice.content
    changes: dict[str, Any] = {}
    for name in _FREE_TEXTS:
        text = getattr(content, name)
        if text and not is_answer(text):
            changes[name] = ""
    if content.summary and any(
        repeats(content.summary, other)
        for other in (content.description, content.title)
    ):
        changes["summary"] = ""
    if attribution(practice) is Attribution.ANONYMOUS:
        if content.organisation in {cluster.name for cluster in snapshot.clusters}:
            changes["organisation"] = ""
    elif not changes.get("organisation", content.organisation):
        cluster = cluster_of(practice, snapshot)
        changes["organisation"] = cluster.name if cluster else ""
    return replace(content, **changes) if changes else content


def distinct(names: Iterable[str | None]) -> tuple[str, ...]:
    """Return the distinct non-empty names, sorted."""
    return tuple(sorted({name for name in names if name}))


def cluster_of(practice: Practice, snapshot: Snapshot) -> Cluster | None:
    """Return the cluster that a practice was submitted for, even if it has ended.

    An anonymous practice is never linked to a cluster.
    """
    if attribution(practice) is Attribution.ANONYMOUS:
        return None
    key = practice.cluster_key
    clusters = snapshot.clusters
    matches = (
        cluster
        for cluster in clusters
        if (cluster.key == key if key else cluster.id == practice.cluster_id)
    )
    return next(matches, None)


def as_printed(snapshot: Snapshot, printed: Iterable[Practice]) -> Iterator[Practice]:
    """Yield practices as printed, noting any merger after the organisation's name.

    This applies only if the organisation is a former cluster; other text is the
    author's own.
    """
    remarks = {}
    for former in snapshot.clusters:
        if snapshot.lineage.has_ended(former.key):
            names = (former.name, former.name_original, former.acronym)
            for name in filter(None, names):
                remarks[name.casefold()] = snapshot.lineage.remark(former.key)
    # A reused name refers to the cluster that has it now.
    for cluster in snapshot.current:
        remarks.pop(cluster.name.casefold(), None)
    for practice in printed:
        content = printed_content(practice, snapshot)
        if remark := remarks.get(content.organisation.casefold()):
            content = replace(content, organisation=f"{content.organisation} {remark}")
        is_same = content is practice.content
        yield practice if is_same else replace(practice, content=content)


def former_cluster_note(practice: Practice, snapshot: Snapshot) -> str:
    """Return a practice's former cluster with a note on its successor.

    Return nothing if the cluster still exists or the organisation names the successor.
    """
    lineage = snapshot.lineage
    cluster = cluster_of(practice, snapshot)
    if cluster is None or not lineage.has_ended(cluster.key):
        return ""
    organisation = practice.content.organisation.casefold()
    followers = lineage.descendants(cluster.key)
    if any(lineage.name(key).casefold() in organisation for key in followers):
        return ""
    return lineage.historic_name(cluster.key)
