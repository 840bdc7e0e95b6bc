"""Fills in the offline forms as someone without Slack would."""

import csv
import io
import re

from bot.domain.group.themes import DEFAULT_THEMES
from bot.domain.practices import LIMITS
from bot.domain.practices.offline_form import AnswerKind
from templates.practices import offline_form

QUESTIONS = offline_form.questions(DEFAULT_THEMES)
EMPTY = offline_form.markdown(QUESTIONS, group="the group")
TABLE = offline_form.table(QUESTIONS)
TEXTS = [question.name for question in QUESTIONS if question.name in LIMITS]
LABELS = {question.name: question.label for question in QUESTIONS}
ANSWERS = {
    "title": "Remote heart check in villages",
    "summary": "A nurse with a tablet and a cardiologist on call.",
    "problem": "The next cardiologist is 90 km away.",
    "description": "A nurse records an ECG.\n\nThe doctor joins by video.",
    "organisation": "County hospital (fictional)",
    "country": "Estonia",
    "themes": "Telehealth and remote care",
    "evidence": "412 checks in 2025.",
    "transfer": "The weekly rhythm and the checklist.",
}


def as_markdown(*practices):
    """Write each practice's answers below the questions, as the form instructs."""
    return "\n".join(_fill_markdown(answers) for answers in practices)


def _fill_markdown(answers):
    form = EMPTY
    for name, text in answers.items():
        # As the form instructs, escape a leading # with a backslash. A leading
        # backslash or > needs one too, to be preserved.
        escaped = re.sub(r"^([^\S\n]*)(?=[#>\\])", r"\1\\", text, flags=re.MULTILINE)
        heading = f"## {LABELS[name]}\n"
        head, _, rest = form.partition(heading)
        help_lines = re.match(r"(?:> Help:.*\n)*", rest)[0]
        form = f"{head}{heading}{help_lines}{escaped}\n{rest[len(help_lines) :]}"
    return form


def as_table(*practices, separator=";", newline="\r\n"):
    """Write the answers into the columns, as a spreadsheet does."""
    rows = csv.reader(io.StringIO(TABLE.decode("utf-8-sig"), newline=""), delimiter=";")
    text = io.StringIO()
    writer = csv.writer(text, delimiter=separator, lineterminator=newline)
    names = [None, *LABELS]
    for name, row in zip(names, rows, strict=True):
        answers = [practice.get(name, "") for practice in practices]
        writer.writerow([*row[:2], *(answers if name else ["Answer"] * len(answers))])
    return text.getvalue()


def answers_of(content):
    """Return a practice's text as a user would type it."""
    answers = {}
    for question in QUESTIONS:
        if question.name.startswith("funding_"):
            value = getattr(
                content.funding, question.name.removeprefix("funding_"), None
            )
        else:
            value = getattr(content, question.name)
        if isinstance(value, tuple):
            answers[question.name] = "\n".join(
                question.options.get(item, item) for item in value
            )
        elif value is not None:
            text = str(value)
            is_choice = question.kind is AnswerKind.CHOICE
            answers[question.name] = question.options[text] if is_choice else text
    return {name: text for name, text in answers.items() if text}
