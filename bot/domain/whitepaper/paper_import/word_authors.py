"""Who wrote which part of the comments and tracked changes of a Word file."""

import re
from collections.abc import Callable
from typing import NamedTuple

from bot.domain.common.personal_data.privacy import REDACTED

# Joins a file's name and an author in the name of an import with only their changes.
TRACKED_BY = ", tracked changes by "
# How a reply begins, and how ``comment_for_edit`` begins a comment.
_BYLINE = re.compile(
    r"^(?P<author>.{1,150}?) (?:replied: |wrote in “|suggested a change in “)",
    re.MULTILINE,
)


class ThreadEntry(NamedTuple):
    """A comment or a reply; ``text`` includes its byline."""

    author: str
    text: str


def entries_of(thread: str, started_by: str = "") -> list[ThreadEntry]:
    """Split a thread at its bylines. A tracked change is one entry without text."""
    entries = []
    author = started_by
    start = 0
    for byline in _BYLINE.finditer(thread):
        if byline.start():
            entries.append(ThreadEntry(author, thread[start : byline.start() - 1]))
        author = byline["author"]
        start = byline.start()
    return [*entries, ThreadEntry(author, thread[start:])]


def without_author(
    thread: str, started_by: str, is_erased: Callable[[str], bool]
) -> str | None:
    """Return a thread without one person's entries; None if all are theirs."""
    entries = entries_of(thread, started_by)
    if all(is_erased(entry.author) for entry in entries):
        return None
    return "\n".join(
        REDACTED if is_erased(entry.author) else entry.text for entry in entries
    )
