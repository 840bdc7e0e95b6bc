"""Runs the typesetter in a process of its own, which ends when the file is made.

It reads what to print from its standard input and writes the PDF to its standard
output; nothing is left on the disk. A paper of thousands of practices takes gigabytes
of memory for a minute: here they are given back, the bot goes on answering, and where
the machine has too little, this process is what the system ends.
"""

import json
import os
import re
import subprocess
import sys
import unicodedata
from bisect import bisect_right
from collections import Counter
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from anyascii import anyascii

_STANDARDS = ["a-2a", "ua-1"]
_SECONDS = 300
_NICE = 10
_REFUSED = 3


@dataclass(frozen=True, slots=True)
class Refusal:
    """Why there is no PDF, in the words of the compiler or of the system."""

    message: str


def typeset(
    files: Mapping[str, str], *, timestamp: int, seconds: int = _SECONDS
) -> bytes | Refusal:
    """Return the PDF of a program and its data, by the file names they use."""
    try:
        # Safe: this file, run by the Python that runs us; no shell is between.
        done = subprocess.run(  # noqa: S603
            [sys.executable, "-P", __file__],
            input=json.dumps({"timestamp": timestamp, "files": dict(files)}).encode(),
            capture_output=True,
            timeout=seconds,
            check=False,
        )
    except subprocess.TimeoutExpired:
        return Refusal(f"It took longer than {seconds} seconds.")
    if done.returncode == 0:
        return done.stdout
    if done.returncode == _REFUSED:
        return Refusal(done.stderr.decode())
    return Refusal(f"The process ended with {done.returncode}.")


def main() -> None:
    """Do what the standard input says."""
    # Only here, because all else works without this extra.
    import typst  # noqa: PLC0415

    _step_back()
    order = json.load(sys.stdin)
    files = {name: text.encode() for name, text in order["files"].items()}
    try:
        # Several files in memory are possible, says the manual, not the stub.
        pdf = typst.compile(  # type: ignore[call-overload]
            files,
            format="pdf",
            ignore_system_fonts=True,
            pdf_standards=_STANDARDS,
            timestamp=order["timestamp"],
        )
    except typst.TypstError as error:
        sys.stderr.write(error.message)
        raise SystemExit(_REFUSED) from None
    sys.stdout.buffer.write(pdf)


def _step_back() -> None:
    """Let the bot go first, and be the first to go where memory runs out."""
    os.nice(_NICE)
    score = Path("/proc/self/oom_score_adj")
    if score.exists():
        score.write_text("1000", encoding="ascii")


if __name__ == "__main__":
    main()


_RANGES = Path(__file__).with_name("printable.txt")
# They shape the character before them and are nothing by themselves.
_JOINERS = re.compile("[\u200d\ufe0e\ufe0f\U0001f3fb-\U0001f3ff]")
_FLAG = range(0x1F1E6, 0x1F200)
_NAMED = re.compile(r":(?P<name>[a-z0-9_+-]+):", re.ASCII)
_UNKNOWN = "?"


@dataclass(frozen=True, slots=True)
class Replacement:
    """A character that the fonts do not have, and what stands in its place."""

    character: str
    words: str
    count: int


class Printer:
    """Writes texts in characters that the fonts have, and counts what it replaced.

    ``without`` are characters that turned out not to be printable.
    """

    def __init__(self, *, without: Collection[str] = ()) -> None:
        self.without = frozenset(without)
        self.counts: Counter[str] = Counter()

    def __call__(self, text: str) -> str:
        """Return the text in characters that the fonts have."""
        if text.isascii() and not self.without:
            return text
        return "".join(map(self._one, text))

    def _one(self, character: str) -> str:
        is_known = character == "\n" or is_printable(character)
        if is_known and character not in self.without:
            return character
        if _JOINERS.match(character):
            return ""
        self.counts[character] += 1
        return words_for(character)

    def replaced(self) -> tuple[Replacement, ...]:
        """Return what was replaced, the most frequent first."""
        found = sorted(self.counts.items(), key=lambda item: (-item[1], item[0]))
        return tuple(Replacement(each, words_for(each), count) for each, count in found)


def is_printable(character: str) -> bool:
    """Whether one of the fonts has it."""
    starts, ends = _printable()
    place = bisect_right(starts, ord(character)) - 1
    return place >= 0 and ord(character) <= ends[place]


@cache
def words_for(character: str) -> str:
    """Return a character in Latin letters, or its name: 北 is Bei, 🚀 [rocket]."""
    if ord(character) in _FLAG:
        return chr(ord(character) - _FLAG.start + ord("A"))
    letters, name = anyascii(character), unicodedata.name(character, "").lower()
    if named := _NAMED.fullmatch(letters):
        return f"[{named['name'].replace('_', ' ')}]"
    if letters.strip() and character.isalnum():
        return letters
    if unicodedata.category(character).startswith(("M", "C")):
        return ""
    return f"[{name}]" if name else letters.strip() or _UNKNOWN


@cache
def _printable() -> tuple[list[int], list[int]]:
    """Read the ranges, one a line in hexadecimal: ``0020-007e``."""
    starts, ends = [], []
    for line in _RANGES.read_text(encoding="ascii").splitlines():
        if line and not line.startswith("#"):
            first, _, last = line.partition("-")
            starts.append(int(first, 16))
            ends.append(int(last or first, 16))
    return starts, ends
