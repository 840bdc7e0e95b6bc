"""Labels for the fields of a practice, and their values formatted for display."""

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

# Options of the fields that are not simply an enum in declaration order.
_OFFERED: Mapping[str, Mapping[Any, str]] = {
    "country": COUNTRIES,
    "language": LANGUAGES,
    "target_groups": {slug: look_up(GROUPS, slug) for slug in TARGET_GROUPS},
    "trl": labels.TRL,
    "visibility": {each: each.word for each in reversed(Visibility)},
}
_LINKS, _DATE = 2600, 40


class Part(NamedTuple):
    """A section of a practice: its heading, plain text and Markdown, if formatted."""

    name: str
    text: str
    markdown: str | None = None

    def blocks(self) -> list[Block]:
        """Return the section as blocks, splitting long text."""
        if self.markdown is not None:
            return [section(f"*{self.name}*"), *rich_blocks(self.markdown)]
        first, *rest = map(mrkdwn, pieces_of(self.text))
        return [section(f"*{self.name}*\n{first}"), *map(section, rest)]


def field(name: str) -> str:
    """Return a field's label."""
    label = FIELDS[name].label.text if name in FIELDS else ""
    return label or name.replace("_", " ").capitalize()


def heading(name: str) -> str:
    """Return a field's heading in read-only views."""
    return FIELDS[name].label.heading or field(name)


def offered(name: str) -> dict[str, str]:
    """Return a field's options as a mapping of value to label."""
    if name in _OFFERED:
        return {str(slug): label for slug, label in _OFFERED[name].items()}
    return FIELDS[name].words


def room(name: str) -> int:
    """Return the maximum length of a field's input."""
    return LIMITS.get(name) or (_LINKS if name == "links" else _DATE)


def advice(name: str) -> str:
    """Return a text field's hint, including its length limit."""
    hint, most = FIELDS[name].label.hint, room(name)
    if name not in ADVISED:
        return f"{hint} Up to {most} characters."
    return f"{hint} Aim for under {ADVISED[name]:,} characters (maximum {most:,})."


def value(content: PracticeContent, name: str, themes: Mapping[str, str]) -> str:
    """Return a field's value as text; ``themes`` maps slugs to labels."""
    stored = getattr(content, name)
    if stored is None or name in FORMATTABLE:
        return readable_text(content, name)
    if isinstance(stored, Funding):
        return _money(stored)
    if name == "themes":
        return ", ".join(themes.get(slug, slug) for slug in stored)
    if name == "provenance":
        return "\n".join(f"{claim.claim} ({claim.status})" for claim in stored)
    if isinstance(stored, tuple):
        is_group = name == "target_groups"
        return "\n".join(
            GROUPS.get(e, plain_words(e)) if is_group else e for e in stored
        )
    text = stored.word if isinstance(stored, Worded) else str(stored)
    return COUNTRIES.get(text, text) if name == "country" else text


def named(practice: Practice) -> str:
    """Return a practice's number and quoted title as mrkdwn, for use in a sentence."""
    return f"*{practice.ref}* “{mrkdwn(practice.content.title)}”"


def headed(practice: Practice) -> str:
    """Return a practice's number and title as mrkdwn, for use as a heading."""
    return f"*{practice.ref}* {mrkdwn(practice.content.title)}"


def title(practice: Practice, limit: int) -> str:
    """Return the title for a list as mrkdwn; a draft may have none."""
    return cut(mrkdwn(practice.content.title), limit) or "_Untitled_"


def many(count: int) -> str:
    """Return "1 practice" or "N practices"."""
    return "1 practice" if count == 1 else f"{count} practices"


def clusters(asked: Iterable[Cluster]) -> str:
    """Name clusters by country, or by name where two share a country."""
    unique = list(dict.fromkeys(asked))
    countries = [COUNTRIES.get(each.country, each.country) for each in unique]
    names = [
        each.name if countries.count(country) > 1 else country
        for each, country in zip(unique, countries, strict=True)
    ]
    return ", ".join(names)


def accepted_as(label: Label | None) -> str:
    """Return "accepted", followed by the label if there is one."""
    if label is None:
        return "accepted"
    article = "" if label is Label.LESSONS_LEARNT else "a "
    return f"accepted as {article}{label.word}"


def parts_of(content: PracticeContent) -> list[Part]:
    """Return the non-empty sections in reading order."""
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
