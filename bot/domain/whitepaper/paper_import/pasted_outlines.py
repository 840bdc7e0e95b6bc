"""Keep a pasted list of chapters from being imported as the text of a section."""

import re

from bot.domain.common.errors import ErrorMessage, file_error

_OUTLINE = re.compile(
    r"(?i).{,40}\b(?:outline|structure|contents|chapters)\b.{,40}"
    r"(?:\n+(?:\d\d?[.)]|[-*•]) .{1,80}){3,30}"
)
_ONLY_OUTLINE = ErrorMessage(
    "This looks like an outline, so I haven't imported it. The chair or secretariat "
    "can add and reorder sections with /whitepaper outline.",
    next_step="/whitepaper outline",
)


def refuse_outline(text: str) -> None:
    """Raise an error if a text is only a list, under a title such as "Outline"."""
    if _OUTLINE.fullmatch(text.strip()):
        raise file_error(_ONLY_OUTLINE)
