"""How a practice begins: filled in for its author, three answers, then questions."""

from collections.abc import Collection
from dataclasses import dataclass, fields, replace
from datetime import datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.domain import country_names
from bot.domain.clusters import Cluster
from bot.domain.practices.checks import LIMITS, with_region, without_other_region
from bot.domain.practices.choices import Scope
from bot.domain.practices.practice import Practice
from bot.domain.practices.values import (
    ASKED_LATER,
    FIELDS,
    FORMATTABLE,
    PracticeContent,
)
from bot.domain.text import normalise, normalise_line, shortened

_NOTHING = "Please say in a few words what you do."

# Long enough to forget the form; after half a year it is no use to ask any more.
_EARLIEST = timedelta(days=3)
_LATEST = timedelta(weeks=26)
_TUESDAY = 1
_MORNING = time(9)

_EMPTY = PracticeContent()


@dataclass(frozen=True, slots=True, kw_only=True)
class Idea:
    """The three answers as they were typed; only the first must say something."""

    what: str = ""
    where: str = ""
    result: str = ""

    def onto(self, content: PracticeContent) -> PracticeContent:
        """Return a new practice's text with these answers; its beginning is the title.

        Where somebody names no country, it is that of ``content``. What came of it
        stands in the description where it is too long for the evidence.
        """
        what, result = normalise(self.what), normalise(self.result)
        line = normalise_line(what.partition("\n")[0])
        evidence = shortened(result, LIMITS["evidence"])
        return replace(
            _placed(content, normalise_line(self.where)),
            title=shortened(line.removesuffix(".") or line, LIMITS["title"]),
            description=what if evidence == result else f"{what}\n\n{result}",
            evidence=evidence,
        )

    def check(self) -> dict[str, str]:
        """Return what is wrong with the answers: the question to a sentence."""
        return {} if normalise(self.what) else {"what": _NOTHING}


@dataclass(frozen=True, slots=True, kw_only=True)
class Question:
    """What an author is asked about an idea.

    ``name`` is the field; without one everything is there, and the question is whether
    it may be sent and printed under the ``licence``.
    """

    practice: Practice
    licence: str
    name: str | None = None


def open_questions(practice: Practice, missing: Collection[str]) -> tuple[str, ...]:
    """Return the fields to ask its author for; ``missing`` must be there in print."""
    return tuple(
        name
        for name in ASKED_LATER
        if name not in practice.unknown
        and (
            name in missing or (name == "resources" and not practice.content.resources)
        )
    )


def next_morning(now: datetime, zone: ZoneInfo) -> datetime:
    """Return when somebody is asked next: on a Tuesday, so never twice in a week."""
    today = now.astimezone(zone).date()
    ahead = (_TUESDAY - today.weekday()) % 7
    moment = datetime.combine(today + timedelta(days=ahead), _MORNING, zone)
    return moment if moment > now else moment + timedelta(weeks=1)


def is_time(shared_at: datetime, moment: datetime) -> bool:
    """Whether its author is asked about an idea at that moment."""
    return _EARLIEST <= moment - shared_at <= _LATEST


def key_of(person_id: int, moment: datetime, zone: ZoneInfo) -> str:
    """Return the key of the one question that a person gets in a week, in any group."""
    year, week, _ = moment.astimezone(zone).isocalendar()
    return f"practice:question:{person_id}:{year}-W{week:02}"


def beginning(cluster: Cluster | None) -> PracticeContent:
    """Return what is likely to be true of a practice of this cluster."""
    if cluster is None:
        return _EMPTY
    is_known = cluster.scope in {*Scope}
    return PracticeContent(
        organisation=cluster.name,
        country=cluster.country,
        language=cluster.language,
        nuts=cluster.nuts,
        nuts_name=cluster.nuts_name,
        nuts_version=cluster.nuts_version,
        scope=Scope(cluster.scope) if cluster.scope and is_known else None,
    )


def laid_over(content: PracticeContent, below: PracticeContent) -> PracticeContent:
    """Return a text that says what ``content`` says, and else what stands below."""
    said = {
        each.name: getattr(content, each.name)
        for each in fields(PracticeContent)
        if getattr(content, each.name) != getattr(_EMPTY, each.name)
    }
    if content.nuts is not None:
        said |= {"nuts_name": content.nuts_name, "nuts_version": content.nuts_version}
    said["formatted"] = tuple(
        name
        for name in FORMATTABLE
        if name in (content if name in said else below).formatted
    )
    return replace(below, **said)


def _placed(content: PracticeContent, where: str) -> PracticeContent:
    """Return the text with the country that is named, and the place if that is more."""
    country = next(iter(country_names.meant(where) if where else ()), content.country)
    placed = without_other_region(replace(content, country=country))
    if not where or country_names.is_one(where):
        return placed
    named = shortened(where, FIELDS["nuts_name"].kind.limit)
    return replace(with_region(placed, None), nuts_name=named)
