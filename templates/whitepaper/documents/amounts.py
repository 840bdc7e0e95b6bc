"""Keeps an amount such as EUR 4 180 000 on one line."""

import re

_CURRENCY = r"(?:EUR|GBP|CHF|USD|DKK|SEK|NOK|ISK|PLN|CZK|HUF|RON|BGN|RSD|TRY|UAH|[€£])"
_UNIT = rf"(?:{_CURRENCY}|%|[mb]illion|euros?)(?!\w)"
_AMOUNT = re.compile(rf"(?:{_CURRENCY} )?\d+(?: \d{{3}}\b){{0,4}}(?: {_UNIT}){{0,2}}")
_MARKUP = re.compile(r"(<code[^>]*>[^<]*|<[^>]*>)")


def unbreakable(text: str) -> str:
    """Put no-break spaces into the amounts in a plain text."""
    return _AMOUNT.sub(lambda amount: amount[0].replace(" ", "\u00a0"), text)


def keep_amounts_together(html: str) -> str:
    """Put no-break spaces into the amounts in sanitised HTML, except in code."""
    parts = _MARKUP.split(html)
    parts[::2] = map(unbreakable, parts[::2])
    return "".join(parts)
