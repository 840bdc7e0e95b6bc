"""Use cases for offers and requests, matches and introductions."""

from bot.services.matching.introductions import (
    answer,
    direct,
    introduce_directly,
    matches,
    propose,
    question_of,
    request_of,
    together,
)
from bot.services.matching.offers import (
    change,
    choices,
    close,
    editable,
    listed,
    of_practice,
    practices_to_choose,
    reopen,
    state,
)
