"""Words for the fields and parts of a practice, and their values as one reads them."""

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from slack_sdk.models.blocks import Block

from bot.domain.clusters import Cluster
from bot.domain.countries import COUNTRIES
from bot.domain.languages import LANGUAGES
from bot.domain.practices.checks import ADVISED, LIMITS
from bot.domain.practices.choices import TARGET_GROUPS, Visibility
from bot.domain.practices.practice import Label, Practice
from bot.domain.practices.texts import readable_text
from bot.domain.practices.values import (
    FIELDS,
    FORMATTABLE,
    LEVELS,
    PARTS,
    Funding,
    PracticeContent,
)
from bot.domain.records import Worded
from templates import labels
from templates.documents.words import TARGET_GROUPS as GROUPS
from templates.documents.words import look_up, plain_words
from templates.messages import section
from templates.rich import rich_blocks
from templates.text import cut, mrkdwn, pieces_of

# What can be chosen where it is not an enumeration in its order.
_OFFERED: Mapping[str, Mapping[Any, str]] = {
    "country": COUNTRIES,
    "language": LANGUAGES,
    "target_groups": {slug: look_up(GROUPS, slug) for slug in TARGET_GROUPS},
    "trl": labels.TRL,
    "visibility": {each: each.word for each in reversed(Visibility)},
}
_LINKS, _DATE = 2600, 40


class Part(NamedTuple):
    """One part: its name, its text, and the same as Markdown where it is formatted."""

    name: str
    text: str
    markdown: str | None = None

    def blocks(self) -> list[Block]:
        """Return the whole part as blocks, long texts in pieces."""
        if self.markdown is not None:
            return [section(f"*{self.name}*"), *rich_blocks(self.markdown)]
        first, *rest = map(mrkdwn, pieces_of(self.text))
        return [section(f"*{self.name}*\n{first}"), *map(section, rest)]


def field(name: str) -> str:
    """Return what a field is called."""
    known = FIELDS[name].label.text if name in FIELDS else ""
    return known or name.replace("_", " ").capitalize()


def heading(name: str) -> str:
    """Return what stands above a field where one reads it."""
    return FIELDS[name].label.heading or field(name)


def offered(name: str) -> dict[str, str]:
    """Return what can be chosen in a field, in words."""
    if name in _OFFERED:
        return {str(slug): said for slug, said in _OFFERED[name].items()}
    return FIELDS[name].words


def room(name: str) -> int:
    """Return how many characters a form takes in a field."""
    return LIMITS.get(name) or (_LINKS if name == "links" else _DATE)


def advice(name: str) -> str:
    """Return the hint of a text, with what fits."""
    hint, most = FIELDS[name].label.hint, room(name)
    if name not in ADVISED:
        return f"{hint} Up to {most} characters."
    return f"{hint} Best within {ADVISED[name]:,} characters; up to {most:,} fit."


def value(content: PracticeContent, name: str, themes: Mapping[str, str]) -> str:
    """Return a field's value as text; ``themes`` are the words for their slugs."""
    found = getattr(content, name)
    if found is None or name in FORMATTABLE:
        return readable_text(content, name)
    if isinstance(found, Funding):
        return _money(found)
    if name == "themes":
        return ", ".join(themes.get(slug, slug) for slug in found)
    if name == "provenance":
        return "\n".join(f"{claim.claim} ({claim.status})" for claim in found)
    if isinstance(found, tuple):
        is_group = name == "target_groups"
        return "\n".join(
            GROUPS.get(e, plain_words(e)) if is_group else e for e in found
        )
    said = found.word if isinstance(found, Worded) else str(found)
    return COUNTRIES.get(said, said) if name == "country" else said


def named(practice: Practice) -> str:
    """Name a practice in a sentence, by its number and its title, as mrkdwn."""
    return f"*{practice.ref}* “{mrkdwn(practice.content.title)}”"


def headed(practice: Practice) -> str:
    """Do the same where nothing follows in its line."""
    return f"*{practice.ref}* {mrkdwn(practice.content.title)}"


def title(practice: Practice, limit: int) -> str:
    """Return its title for a list, as mrkdwn; a draft may have none."""
    return cut(mrkdwn(practice.content.title), limit) or "_without a title_"


def many(count: int) -> str:
    """Say how many practices there are."""
    return "1 practice" if count == 1 else f"{count} practices"


def clusters(asked: Iterable[Cluster]) -> str:
    """Name clusters by country, or in full where two are of the same."""
    found = list(dict.fromkeys(asked))
    countries = [COUNTRIES.get(each.country, each.country) for each in found]
    shown = [
        each.name if countries.count(country) > 1 else country
        for each, country in zip(found, countries, strict=True)
    ]
    return ", ".join(shown)


def accepted_as(label: Label | None) -> str:
    """Say that it was accepted, and as what."""
    if label is None:
        return "accepted"
    article = "" if label is Label.LESSONS_LEARNT else "a "
    return f"accepted as {article}{label.word}"


def parts_of(content: PracticeContent) -> list[Part]:
    """Return the parts that say something, in reading order."""
    names = ("title_original", *PARTS, "links")
    return [part for name in names if (part := _part(content, name)).text]


def _money(money: Funding) -> str:
    currency = money.currency or ""
    parts = [
        f"{currency} {money.total:,}" if money.total is not None else "",
        f"of which {currency} {money.eu:,} from the EU" if money.eu is not None else "",
        money.programme or "",
        f"grant {money.grant}" if money.grant else "",
    ]
    return ", ".join(part.strip() for part in parts if part.strip())


def _part(content: PracticeContent, name: str) -> Part:
    above, level = heading(name), LEVELS.get(name)
    if level and getattr(content, level):
        above += f" ({value(content, level, {})})"
    markdown = getattr(content, name) if name in content.formatted else None
    return Part(above, value(content, name, {}), markdown)
