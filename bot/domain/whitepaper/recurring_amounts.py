"""Keeps an amount per year or month from being printed as a practice's total."""

import re
from dataclasses import replace

from bot.domain.practices import Funding, PracticeContent
from bot.domain.practices.content import FORMATTABLE
from bot.domain.practices.texts import readable_text

_FIELDS = ("summary", *FORMATTABLE, "difficulties", "resources")
_AMOUNT = r"(?<![\d.,])(\d{1,3}(?:[., \u00a0\u202f]?\d{3}){0,4})(?!\d)"
_CURRENCY = r"\s?(?:(?-i:[A-Z]{3})|[€£$]|euros?)?\s?"
_RECURRING = re.compile(
    rf"{_AMOUNT}{_CURRENCY}\(?(?:annually|yearly|monthly|p\.a\."
    r"|(?:per |a |each |every |/ ?)(?:year|annum|quarter|month)\b"
    r"(?! (?:ago|later|earlier|after|before)))"
    rf"|\b(?:annual|yearly|monthly) \w+(?::| of| is| was)?{_CURRENCY}{_AMOUNT}",
    re.IGNORECASE,
)


def recurring_amounts(text: str) -> set[int]:
    """Return the amounts in phrases such as "EUR 180,000 per year"."""
    matches = _RECURRING.finditer(text)
    return {int(re.sub(r"\D", "", match[1] or match[2])) for match in matches}


def printed_funding(content: PracticeContent) -> Funding | None:
    """Return the funding without a total that the practice's text calls recurring.

    An earlier release prefilled the total with such amounts.
    """
    funding = content.funding
    if funding and funding.total:
        text = "\n".join(readable_text(content, name) for name in _FIELDS)
        if funding.total in recurring_amounts(text):
            return replace(funding, total=None)
    return funding
