"""Suggests whether a recommendation's new wording is editorial or one of substance."""

import re

from bot.domain.recommendations import Recommendation
from bot.domain.recommendations.amendments import ChangeKind
from bot.domain.recommendations.rules import title_from

# Spacing counts between words ("no table", "notable") and within numbers ("1, 5").
_TOKEN = re.compile(r"(?:[.,-]?\d)+|[^\W\d]+(?:-[^\W\d]+)*|\S")
_STRAIGHT_QUOTES = str.maketrans("\u2018\u2019\u201c\u201d", "''\"\"")


def suggested_kind(before: Recommendation, after: Recommendation) -> ChangeKind:
    """Return the answer to preselect: editorial only if the meaning cannot differ.

    That leaves spacing, the shape of quotes, a capital at the start and a full stop at
    the end. One letter or sign is enough to turn "employers" into "employees", or "<50"
    into ">50", so only a person can call a spelling fix editorial.
    """
    is_same = (
        set(before.addressees) == set(after.addressees)
        and _tokens(before.statement) == _tokens(after.statement)
        and _tokens(_heading(before)) == _tokens(_heading(after))
    )
    return ChangeKind.EDITORIAL if is_same else ChangeKind.SUBSTANCE


def _heading(item: Recommendation) -> str:
    """Return the title, or the whole statement if the title only shortens it."""
    return item.statement if item.title == title_from(item.statement) else item.title


def _tokens(text: str) -> list[str]:
    text = text.translate(_STRAIGHT_QUOTES).strip().removesuffix(".")
    return _TOKEN.findall(text[:1].upper() + text[1:])
