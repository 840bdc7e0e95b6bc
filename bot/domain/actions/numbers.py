"""Lists and ranges of action numbers, such as ``A-1 to A-5 and A-7``."""

import re
from collections.abc import Iterable

from bot.domain.common.errors import InvalidInputError

MAX_ACTIONS = 100
_DASH = r"[-\u2010-\u2015]"
_NUMBER = r"0*([1-9][0-9]{0,8})(?!\w|['\u2019]s|\.\d)"
_TO = rf"\s*(?:to|through|{_DASH})\s*"
# A space alone only separates numbers if no text follows them.
_AND = r"\s*(?:,?\s*and|[,;&+])\s*|\s+(?=(?:A-?\d+\s*)+$)"
_JOINER = r"(?:to|through|until|and|(?:and )?also|or|except(?: for)?|(?:but )?not)\s+"
_MORE_REFERENCES = rf"(?i)[^\w:]*(?:{_JOINER})?A{_DASH}\d"
_MORE_NUMBERS = (
    rf"(?i)[\s,]*{_JOINER}A?\d"
    rf"|\s*(?:[,;&+/]|{_DASH}|\d+\s)\s*A?\d+\s*(?:[\d\s]*$|,|and\b)"
)
_UNKNOWN = "I don't recognise that action. Use its number, such as A-7."
_UNCLEAR = (
    "I'm not sure which actions you mean. Write them as “A-1 to A-5” or “A-1, A-3”, "
    "and put a colon before any comment."
)


def leading_numbers(text: str) -> tuple[tuple[int, ...], str]:
    """Return the distinct action numbers that start a text, and the rest of it.

    Each number needs its letter, except in ``A-1-5``, so "A-1 to 5 March" is no range.

    Raises:
        InvalidInputError: A range is reversed, or there are too many numbers.
    """
    rest = text.strip()
    # After "A-1", "A4" is more likely to be a paper size.
    letter = f"A{_DASH}?" if rest[1:2].isdigit() else f"A{_DASH}"
    item = rf"{letter}{_NUMBER}(?:(?:{_TO}{letter}|{_DASH}){_NUMBER})?"
    pattern = item
    numbers: dict[int, None] = {}
    while match := re.match(pattern, rest, re.IGNORECASE):
        first = int(match[1])
        last = int(match[2] or first)
        if last < first:
            message = f"Put the lower number first: A-{last} to A-{first}."
            raise InvalidInputError({"reference": message})
        numbers |= dict.fromkeys(range(first, last + 1)[: MAX_ACTIONS + 1])
        if len(numbers) > MAX_ACTIONS:
            message = f"You can change up to {MAX_ACTIONS} actions at a time."
            raise InvalidInputError({"reference": message})
        rest = rest[match.end() :]
        pattern = f"(?:{_AND}){item}"
    return tuple(numbers), rest.strip()


def may_continue(rest: str, *, is_date: bool) -> bool:
    """Whether the text after some numbers looks like more of them."""
    has_number = not is_date and re.match(_MORE_NUMBERS, rest)
    return bool(has_number or re.match(_MORE_REFERENCES, rest))


def split_arguments(text: str, *, is_date: bool = False) -> tuple[tuple[int, ...], str]:
    """Return a command's numbers, and the comment or date that follows them.

    Raises:
        InvalidInputError: The numbers are missing, invalid or ambiguous.
    """
    numbers, rest = leading_numbers(re.sub(r"^\s*(?=\d)", "A-", text))
    if not numbers or may_continue(rest, is_date=is_date):
        raise InvalidInputError({"reference": _UNCLEAR if numbers else _UNKNOWN})
    rest = re.sub(r"^[.,;:](?:\s+|$)", "", rest)
    return numbers, rest.removeprefix("to ") if is_date else rest


def format_numbers(numbers: Iterable[int]) -> str:
    """Write exactly these numbers, in a form that ``leading_numbers`` reads."""
    given = set(numbers)
    firsts = sorted(number for number in given if number - 1 not in given)
    lasts = sorted(number for number in given if number + 1 not in given)
    return ", ".join(
        f"A-{first}" if first == last else f"A-{first} to A-{last}"
        for first, last in zip(firsts, lasts, strict=True)
    )


def listed_numbers(text: str) -> tuple[tuple[int, ...], str]:
    """Like ``leading_numbers``, but an invalid range is only text."""
    try:
        return leading_numbers(text)
    except InvalidInputError:
        return (), text
