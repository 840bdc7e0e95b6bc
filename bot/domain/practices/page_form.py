"""A practice as the text inputs of one web page, for authors without Slack."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import Any

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.files.file_positions import FilePosition, RawAnswer
from bot.domain.common.text import normalise, normalise_line
from bot.domain.practices.content import PLACE_LABEL, PracticeContent
from bot.domain.practices.excerpts import for_editing
from bot.domain.practices.offline_form.answers import (
    AnswerKind,
    FormQuestion,
    parse_answers,
)
from bot.domain.practices.reviews import COMMENTABLE_FIELDS
from bot.domain.practices.short_form import place_of, with_place

_PLACE = FormQuestion(name="where", label=PLACE_LABEL, kind=AnswerKind.LINE)


def editable(questions: Iterable[FormQuestion]) -> list[FormQuestion]:
    """Return the questions on which a reviewer can request changes."""
    return [
        _PLACE if question.name == "country" else question
        for question in questions
        if question.name in COMMENTABLE_FIELDS
    ]


def answer_to(question: FormQuestion, content: PracticeContent) -> str:
    """Return a field as the page shows it; Markdown stays, to keep its formatting."""
    if question is _PLACE:
        return place_of(content)
    value = getattr(for_editing(content), question.name)
    if isinstance(value, tuple):
        return "\n".join(question.options.get(item, item) for item in value)
    return str(value or "")


def with_answers(
    content: PracticeContent,
    *,
    questions: Iterable[FormQuestion],
    answers: Mapping[str, str],
) -> PracticeContent:
    """Return the content with the answers that differ from it.

    Raises:
        InvalidInputError: An answer cannot be read.
    """
    shown = for_editing(content)
    content = shown
    for question in questions:
        before = answer_to(question, shown)
        text = answers.get(question.name, before)
        if normalise(text) == normalise(before):
            continue
        if question is _PLACE:
            content = with_place(content, normalise_line(text))
        else:
            content = replace(content, **{question.name: _read(question, text)})
    return content


def _read(question: FormQuestion, text: str) -> Any:
    if question.kind in {AnswerKind.LINE, AnswerKind.TEXT}:
        return text
    answers = {question.name: RawAnswer(FilePosition(), text)}
    parsed, problems = parse_answers(answers, [question])
    if problems:
        raise InvalidInputError({question.name: problems[0].message})
    return getattr(parsed.content, question.name)
