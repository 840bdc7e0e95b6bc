"""Seeded generators of corrupted and enlarged inputs. Run these in a sandbox."""

import random
import re
import time
import traceback
import tracemalloc
from contextlib import suppress
from pathlib import Path

from bot.domain.common.errors import ConvenorError

from tools.fuzz_targets import target

TOKENS = (
    *" \t\n\r,;|\"'.:-*_#>()[]{}<\\/@&=a0",
    *("\n\n", "\0", "\u0301", "\u00a0", "\u2028", "ß", "İ", "²", "٣", "😀", "\ufeff"),
    *(
        "a ",
        "A ",
        "1 ",
        "1.",
        "a.",
        "a:",
        "- ",
        "\n- ",
        "\n# ",
        "| ",
        "**",
        "<a ",
        "www.",
    ),
)
VALUES = (
    *("", "0", "-1", "31", "9999", "1e999", "1.5", "nan", "9" * 12, "9" * 5000),
    *("²", "x", "null", "true", "[]", "{}", "0000-00-00", "9999-12-31", "XFD1048576"),
)
# The parts of a sample: a value, a number, an element, a tag, a line, a word.
PIECES = [
    re.compile(pattern)
    for pattern in (
        *(r'(?<==")[^"]*|(?<=": )[^,\n]*|(?<=>)[^<>]+', r"\d+"),
        *(r"<([\w:]+)[^<>]*>.{0,600}?</\1>|<[^<>]*/>", r"<[^<>]*>"),
        *(r".*\n", r"\w+\W?"),
    )
]
EVERYTHING = re.compile(r"\A.*", re.DOTALL)


def encode(text):
    return text.encode(errors="replace")


def random_span(rng, text):
    present = [pattern for pattern in PIECES if pattern.search(text)]
    pattern = rng.choice([*present, EVERYTHING])
    return rng.choice(list(pattern.finditer(text))).span()


def corrupt(name, seed):
    rng = random.Random(f"{name} {seed}")  # noqa: S311
    text = target(name).sample
    for _ in range(rng.choice((1, 1, 2, 4))):
        start, end = random_span(rng, text[:100_000])
        other = text[slice(*random_span(rng, text[:100_000]))]
        old = text[start:end]
        token = rng.choice(TOKENS)
        value = rng.choice(VALUES)
        new = rng.choice(("", value, value, token, old + token, old * 2, other))
        text = text[:start] + new + text[end:]
    return encode(text)


def enlarge(name, seed, size):
    """Return the sample with one or two pieces repeated to about ``size`` in all."""
    rng = random.Random(f"{name} {seed}")  # noqa: S311
    text = target(name).sample
    spans = sorted(
        (random_span(rng, text) for _ in range(rng.choice((1, 2)))), reverse=True
    )
    units = []
    for start, end in spans:
        unit = rng.choice((text[start:end] or "a", rng.choice(TOKENS)))
        at = rng.choice((start, end))
        units.append(f"{unit[:60]!r} after {text[max(0, at - 20) : at]!r}")
        text = text[:at] + unit * (size // len(unit) // len(spans)) + text[at:]
    return encode(text), " and ".join(units)


def find_crash(name, data):
    """Return the error and its location if the parser raises a non-user-facing one."""
    try:
        with suppress(ConvenorError, RecursionError):  # the sandbox reports the latter
            target(name).parse(data)
    except MemoryError:
        raise
    except Exception as error:  # noqa: BLE001 - this is what we look for
        frames = traceback.extract_tb(error.__traceback__)
        last = [frame for frame in frames if "site-packages" not in frame.filename][-1]
        return f"{type(error).__name__} at {Path(last.filename).name}:{last.lineno}"
    return None


def find_crash_for_seed(name, seed):
    return find_crash(name, corrupt(name, seed))


def seconds(name, data):
    target(name)
    start = time.process_time()
    find_crash(name, data)
    return time.process_time() - start


def megabytes(name, data):
    target(name)
    tracemalloc.start()
    try:
        find_crash(name, data)
        return tracemalloc.get_traced_memory()[1] / 10**6
    finally:
        tracemalloc.stop()
