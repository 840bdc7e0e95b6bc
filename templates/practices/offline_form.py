"""The offline practice form for people without Slack, as Markdown and as CSV."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.domain.common.money import CURRENCIES
from bot.domain.common.records import (
    FieldSpec,
    MultiChoiceField,
    ShortText,
    TextList,
    declared_fields,
)
from bot.domain.group.clusters import Theme
from bot.domain.practices import LIMITS, REQUIRED, Funding
from bot.domain.practices.content import (
    DETAIL_FIELDS,
    FIELDS,
    STEP_1_FIELDS,
    STEP_2_FIELDS,
)
from bot.domain.practices.offline_form import AnswerKind, FormQuestion
from bot.domain.practices.offline_form.markdown import (
    HELP,
    INTRODUCTION,
    PRACTICE_HEADING,
)
from bot.domain.practices.offline_form.table import HEADER
from bot.domain.practices.validation import MAX_THEMES
from templates.common.files import OutgoingFile, to_csv
from templates.practices import formatting

NAME = "practice-form"
# Spreadsheet programs in most European locales expect semicolons.
_SEPARATOR = ";"
_TABLE_INTRODUCTION = (
    "Enter your answers in the third column and leave blank anything you do not know. "
    "Use a new column for each further practice. Please do not include contact "
    "details or anything that could identify a patient. Then return this file to the "
    "person who sent it to you."
)
# The order of the questions; any other fields of the Slack form come before links.
_ORDER = (
    *("title", "title_original", "language", "summary", "problem", "description"),
    *("stakeholders", "target_groups", "organisation", "country", "scope", "type"),
    *("themes", "stage", "start", "end", "resources", "funding", "evidence"),
    *("evidence_level", "difficulties", "difficulty_kinds", "transfer"),
    *("transfer_readiness", "trl"),
    *("twinning_role", "looking_for", "links", "valid_as_of", "interest_disclosure"),
    "submitter_role",
)
_EXTRA_FIELDS = [
    name
    for name in (*STEP_1_FIELDS, *STEP_2_FIELDS, *DETAIL_FIELDS)
    if name not in (*_ORDER, "cluster", "nuts")
]
_HINTS = {
    "language": "In English, for example Estonian.",
    "country": "The country's name or two-letter code.",
    "trl": "Leave blank if it does not apply, for example to a policy.",
    "funding_currency": "The currency's name or three-letter code, for example EUR.",
}


def questions(themes: Sequence[Theme]) -> tuple[FormQuestion, ...]:
    """Return the questions in order, with the group's themes as choices."""
    labels = {theme.slug: theme.label for theme in themes}
    split = _ORDER.index("links")
    ordered: list[FormQuestion] = []
    for name in (*_ORDER[:split], *_EXTRA_FIELDS, *_ORDER[split:]):
        if name == "funding":
            ordered += map(_funding_question, declared_fields(Funding))
        else:
            ordered.append(_question(name, labels))
    return tuple(ordered)


def markdown(form_questions: Sequence[FormQuestion], *, group: str) -> str:
    """Return the blank form as Markdown."""
    lines = [f"# {PRACTICE_HEADING}", ""]
    lines += [f"{HELP} {line.format(group=group)}" for line in INTRODUCTION]
    for question in form_questions:
        lines += ["", f"## {question.label}"]
        lines += [f"{HELP} {hint}" for hint in question.hints]
        lines += ["", ""]
    return "\n".join(lines)


def table(form_questions: Sequence[FormQuestion]) -> bytes:
    """Return the blank form as CSV, with one row per question."""
    rows = []
    for index, question in enumerate(form_questions):
        hints = [_TABLE_INTRODUCTION, *question.hints] if index == 0 else question.hints
        rows.append([question.label, " ".join(hints), ""])
    return to_csv(HEADER, *rows, separator=_SEPARATOR)


def files(
    form_questions: Sequence[FormQuestion], *, group: str
) -> tuple[OutgoingFile, OutgoingFile]:
    """Return the blank form in both formats."""
    return (
        OutgoingFile(
            name=f"{NAME}.md",
            title="Practice form (text)",
            content=markdown(form_questions, group=group).encode(),
            description="The blank form as a text file.",
        ),
        OutgoingFile(
            name=f"{NAME}.csv",
            title="Practice form (spreadsheet)",
            content=table(form_questions),
            description="The blank form as a spreadsheet.",
        ),
    )


def _question(name: str, themes: Mapping[str, str]) -> FormQuestion:
    field = FIELDS[name]
    kind = field.kind
    hint = field.label.hint or ""
    label = field.label.text
    question = FormQuestion(name=name, label=label, is_required=name in REQUIRED)
    if isinstance(kind, TextList):
        return replace(question, kind=AnswerKind.LINKS, help=hint)
    if field.is_date:
        return replace(
            question, kind=AnswerKind.DATE, help=hint, limit=formatting.max_length(name)
        )
    if name in LIMITS:
        if isinstance(kind, ShortText):
            question = replace(question, kind=AnswerKind.LINE)
        return replace(question, help=formatting.field_hint(name), limit=LIMITS[name])
    if name == "themes":
        return replace(
            question, kind=AnswerKind.CHOICES, limit=MAX_THEMES, options=themes
        )
    return replace(
        question,
        kind=AnswerKind.CHOICES
        if isinstance(kind, MultiChoiceField)
        else AnswerKind.CHOICE,
        help=_HINTS.get(name, ""),
        options=formatting.field_options(name),
        is_listed=name not in {"language", "country"},
    )


def _funding_question(field: FieldSpec) -> FormQuestion:
    name = f"funding_{field.attribute}"
    kind = field.kind
    hint = _HINTS.get(name, field.label.hint or "")
    question = FormQuestion(
        name=name, label=field.label.text, kind=AnswerKind.AMOUNT, help=hint
    )
    if field.attribute == "currency":
        return replace(
            question, kind=AnswerKind.CHOICE, options=CURRENCIES, is_listed=False
        )
    if isinstance(kind, ShortText):
        help_text = f"Up to {kind.limit} characters."
        return replace(question, kind=AnswerKind.LINE, help=help_text, limit=kind.limit)
    return question
