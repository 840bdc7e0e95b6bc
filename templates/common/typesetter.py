"""Runs Typst in a short-lived subprocess, and replaces characters the fonts lack.

The subprocess reads its input from stdin and writes the PDF to stdout, leaving no text
on disk. A paper with thousands of practices needs gigabytes for a minute. This way the
memory is released afterwards, the bot stays responsive, and if memory runs out only
the subprocess is killed.
"""

import json
import os
import re
import signal
import subprocess
import sys
import threading
import unicodedata
from bisect import bisect_right
from collections import Counter
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

from anyascii import anyascii
lazy import typst

# Only for annotations: the subprocess runs this file without the bot's packages.
lazy from bot.memory import MemoryBudget

FONTS = str(Path(__file__).with_name("fonts"))
_STANDARDS = ["a-2a", "ua-1"]
_TIMEOUT_SECONDS = 300
_NICE = 10
_COMPILE_ERROR_STATUS = 3
# As ``bot.memory.free_large_blocks_at_once``; it saves 60 MB with 250 photos.
_ALLOCATOR = {"MALLOC_MMAP_THRESHOLD_": "131072"}


@dataclass(frozen=True, slots=True)
class TypstFailure:
    """The compiler's or the system's reason for producing no PDF."""

    message: str
    is_out_of_memory: bool = False


def typeset(
    files: Mapping[str, str],
    *,
    timestamp: int,
    seconds: int = _TIMEOUT_SECONDS,
    budget: MemoryBudget | None = None,
    images: Mapping[str, bytes] | None = None,
) -> bytes | TypstFailure:
    """Compile a Typst program and its data, given by file name, into a PDF.

    ``images`` pass through a private temporary folder. From memory Typst takes only
    text, and as text they need twice the memory.
    """
    job = {"timestamp": timestamp, "files": dict(files), "root": None}
    if not images:
        return _compile(json.dumps(job).encode(), seconds, budget)
    try:
        with TemporaryDirectory(prefix="convenor-") as folder:
            for name, content in images.items():
                Path(folder, name).write_bytes(content)
            job["root"] = folder
            return _compile(json.dumps(job).encode(), seconds, budget)
    except OSError as error:
        return TypstFailure(f"Temporary files: {error.strerror}")


def _compile(
    job: bytes, seconds: int, budget: MemoryBudget | None
) -> bytes | TypstFailure:
    # Safe: runs this file with the current interpreter, without a shell.
    with subprocess.Popen(  # noqa: S603
        [sys.executable, "-P", __file__],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        env=os.environ | _ALLOCATOR,
    ) as process:
        if budget:
            threading.Thread(target=budget.enforce, args=[process], daemon=True).start()
        try:
            pdf, errors = process.communicate(job, timeout=seconds)
        except subprocess.TimeoutExpired:
            return TypstFailure(f"Timed out after {seconds} seconds.")
        finally:
            process.kill()
    if process.returncode == 0:
        return pdf
    if process.returncode == _COMPILE_ERROR_STATUS:
        return TypstFailure(errors.decode())
    return TypstFailure(
        f"The process exited with status {process.returncode}.",
        is_out_of_memory=process.returncode == -signal.SIGKILL,
    )


def main() -> None:
    """Compile the job on stdin and write the PDF to stdout."""
    _lower_priority()
    job = json.load(sys.stdin)
    files = {name: text.encode() for name, text in job["files"].items()}
    try:
        # The manual allows several in-memory files, but the type stub does not.
        pdf = typst.compile(  # type: ignore[call-overload]
            files,
            root=job["root"],
            format="pdf",
            ignore_system_fonts=True,
            font_paths=[FONTS],
            pdf_standards=_STANDARDS,
            timestamp=job["timestamp"],
        )
    except typst.TypstError as error:
        sys.stderr.write(error.message)
        raise SystemExit(_COMPILE_ERROR_STATUS) from None
    sys.stdout.buffer.write(pdf)


def _lower_priority() -> None:
    """Lower this process's priority, and make it the OOM killer's first choice."""
    os.nice(_NICE)
    score = Path("/proc/self/oom_score_adj")
    if score.exists():
        score.write_text("1000", encoding="ascii")


if __name__ == "__main__":
    main()


_RANGES = Path(__file__).with_name("printable.txt")
# These only modify the preceding character.
_JOINERS = re.compile("[\u200d\ufe0e\ufe0f\U0001f3fb-\U0001f3ff]")
_FLAG = range(0x1F1E6, 0x1F200)
_NAMED = re.compile(r":(?P<name>[a-z0-9_+-]+):", re.ASCII)
_UNKNOWN = "?"
_PLAIN = frozenset(map(chr, range(0x20, 0x7F)))


@dataclass(frozen=True, slots=True)
class Replacement:
    """A character that the fonts lack, and its replacement."""

    character: str
    words: str
    count: int


class GlyphReplacer:
    """Replaces characters that the fonts lack, and counts the replacements.

    ``without`` lists further characters that turned out to be unprintable.
    """

    def __init__(self, *, without: Collection[str] = ()) -> None:
        self.without = frozenset(without)
        self.counts: Counter[str] = Counter()

    def __call__(self, text: str) -> str:
        """Return the text with unprintable characters replaced."""
        if text.isascii() and not self.without:
            return text
        # One no-break space must not cost a look-up for every letter of a paragraph.
        suspects = (set(text) - _PLAIN) | self.without
        return "".join([self._replace(c) if c in suspects else c for c in text])

    def _replace(self, character: str) -> str:
        is_known = character == "\n" or is_printable(character)
        if is_known and character not in self.without:
            return character
        if _JOINERS.match(character):
            return ""
        self.counts[character] += 1
        return transliterate(character)

    def replaced(self) -> tuple[Replacement, ...]:
        """Return the replacements, most frequent first."""
        by_frequency = sorted(self.counts.items(), key=lambda item: (-item[1], item[0]))
        return tuple(
            Replacement(character, transliterate(character), count)
            for character, count in by_frequency
        )


def is_printable(character: str) -> bool:
    """Whether any of the fonts has the character."""
    starts, ends = _printable()
    index = bisect_right(starts, ord(character)) - 1
    return index >= 0 and ord(character) <= ends[index]


@cache
def transliterate(character: str) -> str:
    """Return a character's transliteration or name: 北 is Bei, 🚀 [rocket]."""
    if ord(character) in _FLAG:
        return chr(ord(character) - _FLAG.start + ord("A"))
    letters = anyascii(character)
    name = unicodedata.name(character, "").lower()
    if named := _NAMED.fullmatch(letters):
        return f"[{named['name'].replace('_', ' ')}]"
    if letters.strip() and character.isalnum():
        return letters
    if unicodedata.category(character).startswith(("M", "C")):
        return ""
    return f"[{name}]" if name else letters.strip() or _UNKNOWN


@cache
def _printable() -> tuple[list[int], list[int]]:
    """Read the code point ranges, one per line in hexadecimal: ``0020-007e``."""
    starts = []
    ends = []
    for line in _RANGES.read_text(encoding="ascii").splitlines():
        if line and not line.startswith("#"):
            first, _, last = line.partition("-")
            starts.append(int(first, 16))
            ends.append(int(last or first, 16))
    return starts, ends
