"""Compiles large regular expressions on first use, so that commands start sooner."""

import re
from collections.abc import Callable
from functools import cache

LazyPattern = Callable[[], re.Pattern[str]]


def lazy_pattern(source: str, flags: int = 0) -> LazyPattern:
    """Return a function that returns the pattern, which it compiles once."""
    return cache(lambda: re.compile(source, flags))
