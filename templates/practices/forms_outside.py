"""The form file for people without Slack: its questions, as Markdown and as CSV."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.domain.clusters import Theme
from bot.domain.money import CURRENCIES
from bot.domain.practices import LIMITS, REQUIRED, Funding
from bot.domain.practices.checks import MAX_THEMES
from bot.domain.practices.outside import Kind, Question
from bot.domain.practices.outside.markdown import BEGIN, HELP, INTRODUCTION
from bot.domain.practices.outside.table import HEADER
from bot.domain.practices.values import (
    DETAIL_FIELDS,
    FIELDS,
    STEP_1_FIELDS,
    STEP_2_FIELDS,
)
from bot.domain.records import Choices, Declared, Line, Lines, declared
from templates.files import File, spreadsheet
from templates.practices import words

NAME = "practice-form"
# In Europe a spreadsheet that is opened by a double click expects semicolons.
_SEPARATOR = ";"
_IN_A_TABLE = (
    "Write your answers into the third column. What you do not know may stay empty. "
    "Another practice goes into the next column. Please write nothing about patients "
    "who could be recognised, and no contact data of people. Then send this file to "
    "the person who gave it to you."
)
# In this order they are asked; what the form in Slack asks besides goes before links.
_ORDER = (
    *("title", "title_original", "language", "summary", "problem", "description"),
    *("stakeholders", "target_groups", "organisation", "country", "scope", "type"),
    *("themes", "stage", "start", "end", "resources", "funding", "evidence"),
    *("evidence_level", "difficulties", "transfer", "transfer_readiness", "trl"),
    *("twinning_role", "looking_for", "links", "valid_as_of", "interest_disclosure"),
    "submitter_role",
)
_OTHERS = [
    name
    for name in (*STEP_1_FIELDS, *STEP_2_FIELDS, *DETAIL_FIELDS)
    if name not in (*_ORDER, "cluster", "nuts")
]
_HINTS = {
    "language": "In English, for example Estonian.",
    "country": "Its name or its two letters.",
    "trl": "Leave it empty for policies and the like.",
    "funding_total": "A whole amount in figures, for example 1 200 000.",
    "funding_currency": "Its three letters or its name, for example EUR.",
}


def questions(themes: Sequence[Theme]) -> tuple[Question, ...]:
    """Return the questions in their order, with the group's themes to choose from."""
    named = {theme.slug: theme.label for theme in themes}
    at = _ORDER.index("links")
    return tuple(
        question
        for name in (*_ORDER[:at], *_OTHERS, *_ORDER[at:])
        for question in (
            map(_money, declared(Funding))
            if name == "funding"
            else [_question(name, named)]
        )
    )


def markdown(asked: Sequence[Question], *, group: str) -> str:
    """Return the empty form as Markdown, easy in any editor."""
    lines = [f"# {BEGIN}", ""]
    lines += [f"{HELP} {line.format(group=group)}" for line in INTRODUCTION]
    for question in asked:
        lines += ["", f"## {question.label}"]
        lines += [f"{HELP} {hint}" for hint in question.hints]
        lines += ["", ""]
    return "\n".join(lines)


def table(asked: Sequence[Question]) -> bytes:
    """Return the empty form for a spreadsheet: a row for each question."""
    rows = []
    for place, question in enumerate(asked):
        hints = [_IN_A_TABLE, *question.hints] if place == 0 else question.hints
        rows.append([question.label, " ".join(hints), ""])
    return spreadsheet(HEADER, *rows, separator=_SEPARATOR)


def files(asked: Sequence[Question], *, group: str) -> tuple[File, File]:
    """Return the empty form as files to pass on."""
    return (
        File(
            name=f"{NAME}.md",
            title="Form for a practice (text)",
            content=markdown(asked, group=group).encode(),
            description="The form to fill in, as text.",
        ),
        File(
            name=f"{NAME}.csv",
            title="Form for a practice (spreadsheet)",
            content=table(asked),
            description="The form to fill in, as a table.",
        ),
    )


def _question(name: str, themes: Mapping[str, str]) -> Question:
    field = FIELDS[name]
    kind, hint = field.kind, field.label.hint or ""
    asks = field.label.asks or field.label.text
    question = Question(name=name, label=asks, is_required=name in REQUIRED)
    if isinstance(kind, Lines):
        return replace(question, kind=Kind.LINKS, help=hint)
    if field.is_date:
        return replace(question, kind=Kind.DATE, help=hint, limit=words.room(name))
    if name in LIMITS:
        is_line = isinstance(kind, Line)
        question = replace(question, kind=Kind.LINE if is_line else Kind.TEXT)
        return replace(question, help=words.advice(name), limit=LIMITS[name])
    if name == "themes":
        return replace(question, kind=Kind.CHOICES, limit=MAX_THEMES, words=themes)
    return replace(
        question,
        kind=Kind.CHOICES if isinstance(kind, Choices) else Kind.CHOICE,
        help=_HINTS.get(name, ""),
        words=words.offered(name),
        is_listed=name not in {"language", "country"},
    )


def _money(field: Declared) -> Question:
    name, kind = f"funding_{field.attribute}", field.kind
    hint = _HINTS.get(name, field.label.hint or "")
    question = Question(name=name, label=field.label.text, kind=Kind.AMOUNT, help=hint)
    if field.attribute == "currency":
        return replace(question, kind=Kind.CHOICE, words=CURRENCIES, is_listed=False)
    if isinstance(kind, Line):
        said = f"Up to {kind.limit} characters."
        return replace(question, kind=Kind.LINE, help=said, limit=kind.limit)
    return question
