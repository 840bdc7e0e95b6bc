"""Which practices are printed, why others are not, and whom the paper names."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Any

from bot.domain.clusters import Cluster
from bot.domain.practices import (
    Attribution,
    Practice,
    PracticeContent,
    PracticeStatus,
    Visibility,
)
from bot.domain.practices.practice import DECIDED
from bot.domain.whitepaper.document import Contributors, Organisation, Withheld
from bot.domain.whitepaper.prose import is_answer, repeats
from bot.domain.whitepaper.values import Snapshot

_FREE_TEXTS = (
    *("summary", "problem", "description", "organisation", "stakeholders"),
    *("resources", "evidence", "difficulties", "transfer", "looking_for"),
    *("interest_disclosure", "title_original", "nuts_name"),
)
_REASONS = {
    PracticeStatus.REJECTED: Withheld.REJECTED,
    PracticeStatus.WITHDRAWN: Withheld.WITHDRAWN,
    PracticeStatus.SUPERSEDED: Withheld.SUPERSEDED,
}


def is_accepted(practice: Practice) -> bool:
    """Whether the group took it up, printable or not."""
    return practice.status in DECIDED


def printable(practices: Iterable[Practice], licence: str) -> tuple[Practice, ...]:
    """Return what a paper under this licence may contain, by number.

    Consent is given for one licence; under another the author would have to be asked.
    """
    allowed = (each for each in practices if each.is_printable and each.number)
    chosen = (e for e in allowed if e.consent and e.consent.licence == licence)
    return tuple(sorted(chosen, key=lambda each: each.number or 0))


def withheld(
    practices: Iterable[Practice], printed: Collection[Practice]
) -> tuple[tuple[Withheld, int], ...]:
    """Count what is not printed, by reason, without naming anything."""
    shown = {item.number for item in printed}
    numbers = Counter(_reason(item) for item in practices if item.number not in shown)
    return tuple((reason, numbers[reason]) for reason in Withheld if numbers[reason])


def _reason(practice: Practice) -> Withheld:
    if not is_accepted(practice):
        return _REASONS.get(practice.status, Withheld.IN_REVIEW)
    if practice.content.visibility is Visibility.SIG_ONLY:
        return Withheld.GROUP_ONLY
    return Withheld.NO_CONSENT


def attribution(practice: Practice) -> Attribution:
    """Return the more careful of what the author chose and what they consented to."""
    chosen = {practice.content.attribution}
    if practice.consent:
        chosen.add(practice.consent.attribution)
    if Attribution.ANONYMOUS in chosen:
        return Attribution.ANONYMOUS
    if chosen == {Attribution.NAME_AND_ORGANISATION}:
        return Attribution.NAME_AND_ORGANISATION
    return Attribution.ORGANISATION


def person_named(practice: Practice) -> str:
    """Return the person's name, or role, if the person agreed to it; else nothing."""
    if attribution(practice) is not Attribution.NAME_AND_ORGANISATION:
        return ""
    return practice.author_name or practice.content.submitter_role


def submitted_by(practice: Practice) -> tuple[str, ...]:
    """Return what stands behind "Submitted by", nothing for an anonymous one."""
    if attribution(practice) is Attribution.ANONYMOUS:
        return ()
    names = (person_named(practice), practice.content.organisation)
    return tuple(name for name in names if name)


def contributors(snapshot: Snapshot, printed: Sequence[Practice]) -> Contributors:
    """Group the printed practices by the organisation that is named for them."""
    named = [each for each in printed if submitted_by(each)]
    known = defaultdict(list)
    for practice in named:
        known[practice.content.organisation].append(practice)
    organisations = (
        Organisation(
            name=name,
            countries=distinct(each.content.country for each in known[name]),
            names=distinct(map(person_named, known[name])),
            practices=tuple(each.number or 0 for each in known[name]),
        )
        for name in sorted(known, key=lambda name: (name.casefold(), name))
    )
    kinds = Counter(external.kind for external in snapshot.externals)
    return Contributors(
        organisations=tuple(organisations),
        externals=tuple(sorted(kinds.items())),
        anonymous=len(printed) - len(named),
    )


def printed_content(practice: Practice, snapshot: Snapshot) -> PracticeContent:
    """Return what readers see of a practice.

    Non-answers and a summary that repeats the description go. The organisation
    defaults to the cluster, unless the contributor wants to stay anonymous.
    """
    content = practice.content
    changes: dict[str, Any] = {
        name: ""
        for name in _FREE_TEXTS
        if (text := getattr(content, name)) and not is_answer(text)
    }
    if content.summary and any(
        repeats(content.summary, other)
        for other in (content.description, content.title)
    ):
        changes["summary"] = ""
    if attribution(practice) is Attribution.ANONYMOUS:
        if content.organisation in {each.name for each in snapshot.clusters}:
            changes["organisation"] = ""
    elif not changes.get("organisation", content.organisation):
        cluster = cluster_of(practice, snapshot)
        changes["organisation"] = cluster.name if cluster else ""
    return replace(content, **changes) if changes else content


def distinct(names: Iterable[str | None]) -> tuple[str, ...]:
    """Return those that are given, each once, in alphabetical order."""
    return tuple(sorted({name for name in names if name}))


def cluster_of(practice: Practice, snapshot: Snapshot) -> Cluster | None:
    """Return the cluster a practice was submitted for, whatever became of it.

    An anonymous practice is never traced to one.
    """
    if attribution(practice) is Attribution.ANONYMOUS:
        return None
    key, known = practice.cluster_key, snapshot.clusters
    found = (e for e in known if (e.key == key if key else e.id == practice.cluster_id))
    return next(found, None)


def with_remarks(snapshot: Snapshot, printed: Iterable[Practice]) -> Iterator[Practice]:
    """Yield practices as printed; an organisation says what became of it since.

    Only where the organisation is a cluster that ended: other texts are the author's.
    """
    remarks = {
        known.casefold(): snapshot.lineage.remark(cluster.key)
        for cluster in snapshot.clusters
        for known in (cluster.name, cluster.name_original, cluster.acronym)
        if known and snapshot.lineage.has_ended(cluster.key)
    }
    # A name that is in use again speaks of the cluster that has it now.
    for cluster in snapshot.current:
        remarks.pop(cluster.name.casefold(), None)
    for practice in printed:
        content = printed_content(practice, snapshot)
        if remark := remarks.get(content.organisation.casefold()):
            content = replace(content, organisation=f"{content.organisation} {remark}")
        is_same = content is practice.content
        yield practice if is_same else replace(practice, content=content)


def cluster_remark(practice: Practice, snapshot: Snapshot) -> str:
    """Return the name of a practice's cluster with what became of it, or nothing.

    Nothing while the cluster goes on, and where the organisation says it already.
    """
    lineage, cluster = snapshot.lineage, cluster_of(practice, snapshot)
    if cluster is None or not lineage.has_ended(cluster.key):
        return ""
    organisation = practice.content.organisation.casefold()
    followers = lineage.followers(cluster.key)
    if any(lineage.name(key).casefold() in organisation for key in followers):
        return ""
    return lineage.historic_name(cluster.key)
