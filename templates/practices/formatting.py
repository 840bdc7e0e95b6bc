"""Labels for the fields of a practice, and their values formatted for display."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from slack_sdk.models.blocks import Block

from bot.domain.common.places.countries import COUNTRIES
from bot.domain.common.places.languages import LANGUAGES
from bot.domain.common.records import LabelledEnum
from bot.domain.practices.content import (
    FIELDS,
    FORMATTABLE,
    LEVELS,
    SECTION_FIELDS,
    TARGET_GROUPS,
    Funding,
    PracticeContent,
    Visibility,
)
from bot.domain.practices.difficulties import DIFFICULTY_KINDS
from bot.domain.practices.excerpts import without_excerpts
from bot.domain.practices.lists import as_markdown
from bot.domain.practices.models import Practice, PracticeLabel
from bot.domain.practices.texts import readable_text
from bot.domain.practices.validation import LIMITS, RECOMMENDED_LENGTHS
from templates.common.messages import section
from templates.common.rich_blocks import rich_blocks
from templates.common.text import mrkdwn, split_for_sections, truncate
from templates.common.words import look_up, plain_words
from templates.practices import labels
from templates.practices.labels import TARGET_GROUPS as GROUPS

# Options of the fields that are not simply an enum in declaration order.
_OPTIONS: Mapping[str, Mapping[Any, str]] = {
    "country": COUNTRIES,
    "language": LANGUAGES,
    "target_groups": {slug: look_up(GROUPS, slug) for slug in TARGET_GROUPS},
    "difficulty_kinds": DIFFICULTY_KINDS,
    "trl": labels.TRL,
    "visibility": {option: option.word for option in reversed(Visibility)},
}
_LINKS_LIMIT = 2600
_DATE_LIMIT = 40


class PracticeSection(NamedTuple):
    """A section of a practice: its heading, plain text and Markdown, if formatted."""

    name: str
    text: str
    markdown: str | None = None

    def blocks(self) -> list[Block]:
        """Return the section as blocks, splitting long text."""
        if self.markdown is not None:
            return [section(f"*{self.name}*"), *rich_blocks(self.markdown)]
        first, *rest = map(mrkdwn, split_for_sections(self.text))
        return [section(f"*{self.name}*\n{first}"), *map(section, rest)]


def field(name: str) -> str:
    """Return a field's label."""
    label = FIELDS[name].label.text if name in FIELDS else ""
    return label or name.replace("_", " ").capitalize()


def field_options(name: str) -> dict[str, str]:
    """Return a practice field's options as a mapping of value to label."""
    if name in _OPTIONS:
        return {str(slug): label for slug, label in _OPTIONS[name].items()}
    return FIELDS[name].option_labels


def max_length(name: str) -> int:
    """Return the maximum length of a field's input."""
    return LIMITS.get(name) or (_LINKS_LIMIT if name == "links" else _DATE_LIMIT)


def field_hint(name: str) -> str:
    """Return a text field's hint, including its length limit."""
    hint = FIELDS[name].label.hint
    limit = max_length(name)
    if name not in RECOMMENDED_LENGTHS:
        return f"{hint} Up to {limit} characters."
    return (
        f"{hint} Aim for under {RECOMMENDED_LENGTHS[name]:,} characters (maximum "
        f"{limit:,})."
    )


def value(content: PracticeContent, name: str, themes: Mapping[str, str]) -> str:
    """Return a field's value as text; ``themes`` maps slugs to labels."""
    stored = getattr(content, name)
    if stored is None or name in FORMATTABLE:
        return readable_text(content, name)
    if isinstance(stored, Funding):
        return _funding_text(stored)
    if name in {"themes", "difficulty_kinds"}:
        names = _OPTIONS.get(name, themes)
        return ", ".join(names.get(slug, slug) for slug in stored)
    if name == "provenance":
        return "\n".join(f"{claim.claim} ({claim.status})" for claim in stored)
    if isinstance(stored, tuple):
        is_group = name == "target_groups"
        return "\n".join(
            GROUPS.get(item, plain_words(item)) if is_group else item for item in stored
        )
    text = stored.word if isinstance(stored, LabelledEnum) else str(stored)
    return COUNTRIES.get(text, text) if name == "country" else text


def quoted_title(practice: Practice) -> str:
    """Return a practice's number and quoted title as mrkdwn, for use in a sentence."""
    return f"*{practice.ref}* “{mrkdwn(practice.content.title)}”"


def title_line(practice: Practice) -> str:
    """Return a practice's number and title as mrkdwn, for use as a heading."""
    return f"*{practice.ref}* {mrkdwn(practice.content.title)}"


def title(practice: Practice, limit: int) -> str:
    """Return the title for a list as mrkdwn; a draft may have none."""
    return truncate(mrkdwn(practice.content.title), limit) or "_Untitled_"


def practice_count(count: int) -> str:
    """Return "1 practice" or "N practices"."""
    return "1 practice" if count == 1 else f"{count} practices"


def accepted_as(label: PracticeLabel | None) -> str:
    """Return "accepted", followed by the label if there is one."""
    if label is None:
        return "accepted"
    article = "" if label is PracticeLabel.LESSONS_LEARNT else "a "
    return f"accepted as {article}{label.word}"


def sections_of(content: PracticeContent) -> list[PracticeSection]:
    """Return the non-empty sections in reading order."""
    names = ("title_original", *SECTION_FIELDS, "links")
    content = without_excerpts(content)
    return [part for name in names if (part := _section(content, name)).text]


def _funding_text(funding: Funding) -> str:
    currency = funding.currency or ""
    parts = [
        f"{currency} {funding.total:,}" if funding.total is not None else "",
        f"of which {currency} {funding.eu:,} from the EU"
        if funding.eu is not None
        else "",
        funding.programme or "",
        f"grant {funding.grant}" if funding.grant else "",
    ]
    return ", ".join(part.strip() for part in parts if part.strip())


def _section(content: PracticeContent, name: str) -> PracticeSection:
    label = field(name)
    level = LEVELS.get(name)
    if level and getattr(content, level):
        label += f" ({value(content, level, {})})"
    markdown = as_markdown(content, name)
    return PracticeSection(label, value(content, name, {}), markdown)
