"""A practice in three answers: what one does, where, and what came of it."""

from dataclasses import dataclass, replace

from bot.domain import country_names
from bot.domain.practices.checks import LIMITS
from bot.domain.practices.facts import with_region, without_other_region
from bot.domain.practices.values import FIELDS, PracticeContent
from bot.domain.text import normalise, normalise_line, shortened

_NOTHING = "Please say in a few words what you do."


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


def _placed(content: PracticeContent, where: str) -> PracticeContent:
    """Return the text with the country that is named, and the place if that is more."""
    country = next(iter(country_names.meant(where)), content.country)
    placed = without_other_region(replace(content, country=country))
    if not where or country_names.is_one(where):
        return placed
    named = shortened(where, FIELDS["nuts_name"].kind.limit)
    return replace(with_region(placed, None), nuts_name=named)
