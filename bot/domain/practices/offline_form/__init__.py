"""Reads the offline form that people without Slack fill in."""

from bot.domain.practices.offline_form.answers import (
    AnswerKind,
    FormQuestion,
    ParsedForm,
    ParsedPractice,
    SplitForm,
    parse_answers,
)
from bot.domain.practices.offline_form.reader import (
    MAX_BYTES,
    read,
    require_form,
    require_form_size,
)
