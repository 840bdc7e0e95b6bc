"""Amounts of money as people in Europe write them: 1.200.000,00 € or £1.2m."""

import re
from decimal import ROUND_HALF_UP, Decimal
from itertools import product
from typing import NamedTuple

from bot.domain import currencies, names
from bot.domain.text import normalise_line

# Larger sums than any budget; above it JSON numbers lose digits (RFC 8259, section 6).
MOST = 10**13
_HOW = "Write a whole amount in figures, for example {}, and no other words."
_USUAL = 1_200_000
_SMALL = 1000  # somebody who writes 1.2 means millions
_FIGURE = re.compile(r"\d(?:[\d .,'\u2019]*\d)?", re.ASCII)
# Groups of three with one sign between them; then, behind another sign, the rest.
_GROUPED = re.compile(
    r"([1-9]\d{0,2}(?:([ .,'\u2019])\d{3})(?:\2\d{3})*)(?:(?!\2)[.,](\d{1,2}))?"
)
_PLAIN = re.compile(r"(\d+)(?:[.,](\d+))?")
_CENTS = 2
_BESIDE = re.compile(r"[^\W\d_]+\.?|[^\w\s.,:=/()\u2013\u2014-]")
_MINUS = ("-", "\u2212", "\u2013")
_BETWEEN = {"de", "di", "d", "of"}
# How the words for large numbers begin or look, in the languages of Europe.
_TIMES = {
    re.compile(r"mrd|mld|md|bn|mil\w*ard\w*"): 10**9,
    re.compile(r"m|mn|mln|mio|milj?|mill|mil[a-z]{3,}"): 10**6,
    re.compile(r"k|t|th|tsd|tys|tis|tisic\w*|tisoc|thousand|tausend|tuhat\w*"): 10**3,
}


class Money(NamedTuple):
    """An amount without cents, and the currencies that its sign may stand for."""

    amount: int
    currencies: tuple[str, ...] = ()


def read(typed: str, country: str | None = None) -> Money:
    """Return what an amount says; ``country`` tells whose crowns are meant.

    Raises:
        ValueError: a sentence for whoever typed it, with what to write instead.
    """
    line = normalise_line(typed)
    figure = _FIGURE.search(line)
    before, after = (
        (line[: figure.start()], line[figure.end() :]) if figure else ("", "")
    )
    beside = f"{before} {after}"
    if figure is None or before.rstrip().endswith(_MINUS) or re.search(r"\d", beside):
        raise ValueError(_HOW.format(_shown(_USUAL)))
    times, words = _taken_apart(_BESIDE.findall(beside))
    values = _values(figure[0], is_large=times != (1,))
    amounts = sorted({value * each for value, each in product(values, times)})
    whole = [int(each.to_integral_value(ROUND_HALF_UP)) for each in amounts]
    if not whole or whole[-1] > MOST:
        raise ValueError(_HOW.format(_shown(_USUAL)))
    if len(whole) > 1:
        ways = " or ".join(map(_shown, whole))
        raise ValueError(f"“{line}” can be read in two ways. Write {ways}.")
    meant = currencies.meant(" ".join(words), country, is_whole=True) if words else ()
    if whole != amounts or (words and not meant):
        is_small = whole[0] < _SMALL or (words and not meant)
        raise ValueError(_HOW.format(_shown(_USUAL if is_small else whole[0])))
    return Money(whole[0], tuple(meant))


def is_budget(typed: str) -> bool:
    """Whether a text is an amount, and not a level or a number of anything else."""
    try:
        return read(typed).amount >= _SMALL
    except ValueError:
        return False


def _shown(amount: int) -> str:
    return f"{amount:,}".replace(",", " ")


def _values(figure: str, *, is_large: bool) -> set[Decimal]:
    """Return what figures may say: 1.200 is a thousand, before "million" also 1.2."""
    found = set()
    if grouped := _GROUPED.fullmatch(figure):
        whole = re.sub(r"\D", "", grouped[1])
        found.add(Decimal(f"{whole}.{grouped[3] or 0}"))
    plain = _PLAIN.fullmatch(figure)
    if plain and (is_large or len(plain[2] or "") <= _CENTS):
        found.add(Decimal(f"{plain[1]}.{plain[2] or 0}"))
    return found


def _taken_apart(beside: list[str]) -> tuple[tuple[int, ...], list[str]]:
    """Return what the figures are to be taken times, and the words for the currency."""
    times: tuple[int, ...] = (1,)
    words = []
    for word in beside:
        key = min(names.keys(word), default=word)
        # TEUR, MSEK: the currency with its thousands or millions in front.
        is_joined = len(key) > len("EUR") and currencies.meant(key[1:], is_whole=True)
        number = next((n for way, n in _TIMES.items() if way.fullmatch(key)), None)
        if number is None and is_joined:
            number = next((n for w, n in _TIMES.items() if w.fullmatch(key[0])), None)
            words += [key[1:]] if number else [word]
        elif number is None and key not in _BETWEEN:
            words.append(word)
        # A thousand in Spanish, and a million in short in Slovak.
        is_either = word.casefold() == "mil"
        times = (10**3, 10**6) if is_either else (number,) if number else times
    return times, words
