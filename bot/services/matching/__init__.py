"""Needs and offers: stating them, what fits, and introducing two people."""

from bot.services.matching.introducing import answer, matches, propose
from bot.services.matching.stating import (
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
from bot.services.matching.telling import (
    direct,
    introduce_directly,
    question_of,
    request_of,
    together,
)
