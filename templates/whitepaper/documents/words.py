"""English wording for slugs, dates and numbers in the paper. Nothing is escaped.

Groups' own templates see this module as ``words``, so its public names are fixed.
"""

import re
from collections.abc import Iterable, Mapping

from bot.domain.common.places import country_names
from bot.domain.common.references import RecordKind, label
from bot.domain.group.clusters import Cluster
from bot.domain.matching import OfferKind
from bot.domain.meetings import Decision, Meeting, MeetingStatus
from bot.domain.practices import (
    EvidenceLevel,
    Funding,
    PracticeContent,
    PracticeLabel,
    PracticeStage,
    TwinningRole,
)
from bot.domain.whitepaper.credit import CreditRole
from bot.domain.whitepaper.document import (
    CaseBox,
    CreditEntry,
    DecisionEntry,
    Document,
    ExclusionReason,
    MeetingEntry,
    OfferEntry,
)
from bot.domain.whitepaper.outline import with_article
from templates.common.words import (
    MONTHS,
    count,
    country,
    first_of,
    inside,
    long_date,
    look_up,
    number,
    partial_date,
    plain_words,
    sentence_case,
    series,
    spelled,
)
from templates.practices import labels
from templates.practices.labels import TARGET_GROUPS
from templates.recommendations.labels import ADDRESSEES, HORIZONS, addressees

NONE = "\u2013"  # an en dash marks an empty cell
_SENTENCE_ENDS = (".", "!", "?", "…")
_WITH_ARTICLE = ("Netherlands", "United ", "Czech Republic", "Faroe", "Philippines")

STATUSES: Mapping[str, str] = {
    "collecting": "Draft, open for contributions",
    "drafting": "Draft",
    "consultation": "Draft for consultation",
    "final_review": "Draft under final review",
    "adopted": "Adopted",
    "published": "Published",
    "superseded": "Superseded",
}
TWINNING: Mapping[TwinningRole, str] = {
    TwinningRole.OFFERS: "Offers expertise",
    TwinningRole.SEEKS: "Seeks expertise",
    TwinningRole.BOTH: "Offers and seeks expertise",
}
DECISION_KINDS: Mapping[str, str] = {
    "vote": "By vote",
    "chair_ruling": "By decision of the chair",
    "written_procedure": "By written procedure",
}
EXTERNAL_KINDS: Mapping[str, str] = {
    "company_startup": "start-up company",
    "company_sme": "small or medium-sized company",
    "company_large": "large company",
    "patient_body": "patients' organisation",
}
RELATIONS: Mapping[str, str] = {"member_of": "Member", "liaison": "Liaison"}
WITHHELD: Mapping[str, str] = {reason: reason.word for reason in ExclusionReason}
LICENCES: Mapping[str, tuple[str, str]] = {
    "CC-BY-4.0": (
        "Creative Commons Attribution 4.0 International",
        "https://creativecommons.org/licenses/by/4.0/",
    ),
    "CC-BY-SA-4.0": (
        "Creative Commons Attribution-ShareAlike 4.0 International",
        "https://creativecommons.org/licenses/by-sa/4.0/",
    ),
    "CC0-1.0": (
        "CC0 1.0 Universal",
        "https://creativecommons.org/publicdomain/zero/1.0/",
    ),
}
CREDIT_ROLES = {role: role.word for role in CreditRole}
# ISO 639-1 codes of the European languages that members are likely to use.
_LANGUAGES: Mapping[str, str] = dict(
    re.findall(
        r"(\w+):(\w+)",
        "bg:Bulgarian ca:Catalan cs:Czech cy:Welsh da:Danish de:German el:Greek "
        "en:English es:Spanish et:Estonian eu:Basque fi:Finnish fr:French ga:Irish "
        "gl:Galician hr:Croatian hu:Hungarian is:Icelandic it:Italian "
        "lb:Luxembourgish lt:Lithuanian lv:Latvian mt:Maltese nb:Norwegian "
        "nl:Dutch no:Norwegian pl:Polish pt:Portuguese ro:Romanian sk:Slovak "
        "sl:Slovenian sq:Albanian sr:Serbian sv:Swedish tr:Turkish uk:Ukrainian",
    )
)


def language(code: str) -> str:
    """Return a language's English name, or its code if unknown."""
    return _LANGUAGES.get(code, code)


def full_stop(text: str) -> str:
    """Add a full stop unless the text already ends a sentence."""
    return text if text.rstrip('"\u201d)').endswith(_SENTENCE_ENDS) else f"{text}."


def countries(codes: Iterable[str], *, most: int) -> str:
    """List countries for a sentence, or just count them if there are many."""
    names = sorted({country(code) for code in codes})
    if len(names) > most:
        return spelled(len(names), "country", "countries")
    return series(
        [f"the {name}" if name.startswith(_WITH_ARTICLE) else name for name in names]
    )


def amount(money: int, currency: str | None) -> str:
    """Format an amount with its currency, and digits in groups of three."""
    digits = f"{money:,}".replace(",", " ")
    return f"{currency} {digits}" if currency else digits


def funding(money: Funding) -> str:
    """Describe a practice's funding; amounts are never added up."""
    parts = []
    if money.total is not None and money.total != money.eu:
        parts.append(amount(money.total, money.currency))
    if money.eu is not None:
        prefix = "including " if parts else ""
        parts.append(f"{prefix}{amount(money.eu, money.currency)} from the EU")
    amounts = ", ".join(parts)
    grant = f"grant {money.grant}" if money.grant else ""
    programme = ", ".join(part for part in (money.programme, grant) if part)
    if amounts and programme:
        return f"{amounts} ({programme})"
    # A programme's name keeps its spelling, as in "eHealth".
    return amounts or (programme if money.programme else sentence_case(programme))


def twinning(content: PracticeContent) -> tuple[str, str]:
    """Return the heading and text of a practice's twinning offer or request."""
    role = TWINNING.get(content.twinning_role) if content.twinning_role else None
    if content.looking_for:
        return role or "Offers and requests", content.looking_for
    return "Twinning", f"{role}."


def period(content: PracticeContent, *, is_planned: bool = False) -> str:
    """Return a practice's period: since 2010, 2016 to 2018, until 2020."""
    start = partial_date(content.start) if content.start else ""
    end = partial_date(content.end) if content.end else ""
    if start and end:
        return start if start == end else f"{start} to {end}"
    if start:
        if content.stage is PracticeStage.STOPPED and not is_planned:
            return f"started {start}"
        return f"from {start}" if is_planned else f"since {start}"
    return f"until {end}" if end else ""


def stage(content: PracticeContent, *, is_planned: bool) -> str:
    """Return a practice's stage, unless it is in regular use, as readers assume."""
    if content.stage is PracticeStage.STOPPED:
        return content.stage.word
    if is_planned:
        return "Planned"
    return content.stage.word if content.stage is PracticeStage.PILOT else ""


def place(content: PracticeContent) -> str:
    """Return a practice's location: "Tartu, Estonia", or whichever part is known."""
    return _place(content.country, content.nuts, content.nuts_name)


def cluster_place(cluster: Cluster) -> str:
    """Return a cluster's location."""
    return _place(cluster.country, cluster.nuts, cluster.nuts_name or cluster.city)


def member(cluster: Cluster) -> str:
    """Return a cluster's name, with as much of its location as the name lacks."""
    parts = cluster_place(cluster).split(", ")
    # A name that is only a country, such as "Estonia", still gets its location.
    name = "" if cluster.name == parts[-1] else cluster.name
    rest = ", ".join(
        part for part in parts if not re.search(rf"\b{re.escape(part)}\b", name)
    )
    return f"{cluster.name} ({rest})" if rest else cluster.name


def _place(code: str | None, nuts: str | None, region: str | None) -> str:
    if region and (name := country(code)):
        # People often write the country after their town.
        region = region.removesuffix(f", {name}").removesuffix(f" ({name})")
        if name in region and len(country_names.find_codes(region)) > 1:
            return region
    # A NUTS code with only zeros, or nothing, after the country covers the whole
    # country.
    is_whole = (nuts and not nuts[2:].strip("0")) or region == country(code)
    return ", ".join(filter(None, ["" if is_whole else region, country(code)]))


def byline(content: PracticeContent, *, has_lead: bool) -> str:
    """Name the lead organisation, or else the cluster that is credited instead."""
    if has_lead or not content.organisation:
        return content.organisation
    return f"Contributed by {content.organisation}"


def ends_with_place(name: str, location: str) -> bool:
    """Whether a name already says where it is, like "Government of Estonia"."""
    return f" {name}".endswith(f" {location}")


def category(content: PracticeContent) -> str:
    """Return a practice's scope and type: "Regional funding scheme"."""
    kind = labels.TYPES[content.type] if content.type else ""
    if not content.scope:
        return kind
    return f"{labels.SCOPES[content.scope]} {kind.lower() or 'scope'}"


def reservations(box: CaseBox) -> str:
    """Return what an excerpt must add so as not to imply a proven, running practice."""
    content = box.content
    level = content.evidence_level
    items = [
        box.label.word if box.label and box.label is not PracticeLabel.GOOD else "",
        stage(content, is_planned=box.is_planned).lower(),
        # Not "ended": the dates may be those of its funding.
        period(content) if box.has_ended else "",
        level.word.lower() if level is EvidenceLevel.NONE else "",
    ]
    return sentence_case(", ".join(filter(None, items)))


def with_reservations(box: CaseBox, excerpt: str) -> str:
    """Return an excerpt from a practice, after any reservations."""
    note = reservations(box)
    return f"({note}) {excerpt}" if note and excerpt else note or excerpt


def key_numbers(paper: Document) -> list[tuple[int, str]]:
    """Return the paper's totals with their captions; a total of one is no figure."""
    counts = paper.counts
    totals = [
        (counts.clusters, "member clusters"),
        (counts.practices, "practices"),
        (counts.countries, "countries covered"),
        (counts.recommendations, "recommendations"),
    ]
    return [(total, caption) for total, caption in totals if total > 1]


def facts(
    content: PracticeContent,
    accepted_as: PracticeLabel | None = None,
    *,
    has_lead: bool = True,
    is_credited_below: bool = False,
    is_planned: bool = False,
) -> list[str]:
    """Return the key facts shown under a practice's title."""
    lead = byline(content, has_lead=has_lead)
    if is_credited_below and not has_lead:
        lead = ""
    items = [
        sentence_case(labels.ACCEPTED_AS[accepted_as]) if accepted_as else "",
        lead,
        "" if ends_with_place(lead, place(content)) else place(content),
        category(content),
        sentence_case(period(content, is_planned=is_planned)),
        stage(content, is_planned=is_planned),
        f"TRL {content.trl}" if content.trl else "",
        f"Information as of {partial_date(content.valid_as_of)}"
        if content.valid_as_of
        else "",
    ]
    return [fact for fact in items if fact]


def cluster_facts(cluster: Cluster) -> list[str]:
    """Return the key facts shown under a cluster's name."""
    members = ""
    if cluster.members_total is not None:
        members = count(cluster.members_total, "member")
    if cluster.members_companies is not None:
        companies = count(cluster.members_companies, "company", "companies")
        members = f"{members}, including {companies}" if members else companies
    items = [
        cluster_place(cluster),
        sentence_case(f"{plain_words(cluster.scope)} scope") if cluster.scope else "",
        members,
    ]
    return [fact for fact in items if fact]


def cluster_countries(clusters: tuple[Cluster, ...]) -> str:
    """List the clusters' countries, which are shorter than their names."""
    names = dict.fromkeys(country(cluster.country) for cluster in clusters)
    return ", ".join(names) or NONE


def group(paper: Document) -> str:
    """Return the name of the group for the start of a sentence."""
    name = with_article(paper.group_name)
    return sentence_case(name) if name else paper.group_name


def subtitle(paper: Document) -> str:
    """Return the subtitle; until a title is set, it describes the contents."""
    if paper.subtitle or not paper.has_default_title:
        return paper.subtitle
    are_good = all(box.may_be_highlighted for box in paper.register)
    practices = "Good practices" if are_good else "Practices"
    if paper.register and paper.addressees:
        return f"{practices} and policy recommendations"
    if paper.register:
        return f"{practices} from the member clusters"
    return "Policy recommendations" if paper.addressees else ""


def blanks(numbers: tuple[int, ...]) -> list[str]:
    """Format numbers for a wide table, leaving zeros blank."""
    return [str(number) if number else "" for number in numbers]


def meeting_date(meeting: Meeting) -> str:
    """Return a meeting's date, noting if it was rescheduled or not held."""
    text = long_date(meeting.starts_local.date())
    if meeting.moved_from:
        text += f" (rescheduled from {long_date(meeting.moved_from)})"
    if meeting.status is MeetingStatus.HELD:
        return text
    return f"{text}, {meeting.status.replace('_', ' ')}"


def clusters_present(entry: MeetingEntry) -> str:
    """Return how many clusters attended a meeting."""
    is_known = _was_held(entry) and entry.clusters_present
    return str(entry.clusters_present) if is_known else NONE


def guests_present(entry: MeetingEntry) -> str:
    """Return how many guests attended a meeting."""
    is_known = _was_held(entry) and (entry.clusters_present or entry.externals_present)
    return str(entry.externals_present) if is_known else NONE


def _was_held(entry: MeetingEntry) -> bool:
    return entry.meeting.status is MeetingStatus.HELD


def decision_refs(numbers: tuple[int, ...]) -> str:
    """List decisions by reference, such as D-5."""
    return ", ".join(label(RecordKind.DECISION, number) for number in numbers) or NONE


def decision_place(entry: DecisionEntry) -> str:
    """Return the meeting at which a decision was taken, or else its date."""
    if entry.meeting is not None:
        return label(RecordKind.MEETING, entry.meeting)
    day = entry.decision.decided_on
    return long_date(day) if day else NONE


def decision_text(entry: DecisionEntry) -> str:
    """Return a decision's text, noting any that it supersedes or is superseded by."""
    text = entry.decision.text
    if entry.decision.supersedes:
        text += (
            f" (Supersedes {label(RecordKind.DECISION, entry.decision.supersedes)}.)"
        )
    if entry.superseded_by:
        text += f" (Superseded by {label(RecordKind.DECISION, entry.superseded_by)}.)"
    return text


def decision_kind(decision: Decision) -> str:
    """Return how a decision was taken, with vote totals."""
    text = look_up(DECISION_KINDS, decision.kind)
    if decision.is_from_notes:
        text = "Recorded in the minutes"
    if decision.votes is None:
        return text
    votes = decision.votes
    return (
        f"{text}: {votes.in_favour} in favour, {votes.against} against, "
        f"{count(votes.abstain, 'abstention')}"
    )


def offered(entry: OfferEntry) -> str:
    """Return a cluster's name followed by "seeks" or "offers"."""
    verb = "seeks" if entry.kind is OfferKind.NEED else "offers"
    return f"{entry.cluster} {verb}"


def credit(entry: CreditEntry) -> str:
    """List an organisation's CRediT roles."""
    return "; ".join(role.word for role in entry.roles)


def target_groups(content: PracticeContent) -> str:
    """List a practice's target groups."""
    names = [inside(look_up(TARGET_GROUPS, slug)) for slug in content.target_groups]
    return sentence_case(series(names))
