"""Pictures: those that the paper draws, and those that people bring."""

import hashlib
import re
from dataclasses import dataclass

from bot.domain.errors import InvalidInputError

LOGO = "logo.jpg"
ALT_LIMIT = 200
MAX_BYTES = 10_000_000
# What came in a Word file is called after its content, so twice is once.
PASTED = re.compile(r"picture-[0-9a-f]{12}\.jpg")


@dataclass(frozen=True, slots=True, kw_only=True)
class Picture:
    """One picture; ``name`` is what the Markdown writes: ``![alt](coverage.png)``.

    ``alt`` says in words what it shows (WCAG 2.2, 1.1.1). What is drawn is PNG, what
    people bring JPEG.
    """

    name: str
    alt: str
    content: bytes

    @property
    def is_brought(self) -> bool:
        """Whether somebody brought it."""
        return self.name.endswith(".jpg")


def name_of(number: int) -> str:
    """Return what the picture of a practice is called; without one it is the logo."""
    return f"p-{number}.jpg" if number else LOGO


def pasted_name(content: bytes) -> str:
    """Return what a picture in a hand-written text is called."""
    return f"picture-{hashlib.sha256(content).hexdigest()[:12]}.jpg"


def require_size(size: int) -> None:
    """Let pass what is not too large, or raise ``InvalidInputError``."""
    if size > MAX_BYTES:
        said = f"Please choose a picture of up to {MAX_BYTES // 1_000_000} MB."
        raise InvalidInputError({"file": said})
