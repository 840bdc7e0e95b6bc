"""Strict decoding of uploaded JSON files."""

import json
import math
from collections.abc import Iterable
from typing import Any

from bot.domain.common.errors import ImportRejectedError, InvalidInputError
from bot.domain.common.files.encodings import decode_unambiguous
from bot.domain.common.text import normalise_line

# Far more than any group will produce, so its own export always fits.
MAX_BYTES = 1024 * 1024 * 1024


# A small file of nested lists, [[[…]]], would overflow the stack of recursive code.
_MAX_DEPTH = 40


_TOO_DEEP = "The file is nested too deeply."


_SAVE_AS = "Please save it as UTF-8, or export the group again."


def decode(data: bytes) -> dict[str, Any]:
    """Return the JSON object in a file (RFC 8259).

    Other encodings than UTF-8 are accepted, since an editor may have re-saved the file.
    Duplicate keys are rejected, because one of the values would be lost.

    Raises:
        ImportRejectedError: The file is too large, not text, or not a JSON object.
    """
    if len(data) > MAX_BYTES:
        raise _rejection(f"This file is larger than {MAX_BYTES // 2**20} MB.")
    repeated: list[str] = []
    try:
        value = json.loads(
            decode_unambiguous(data, _SAVE_AS),
            object_pairs_hook=lambda pairs: _object(pairs, repeated),
            parse_constant=_reject_constant,
            parse_float=_finite,
        )
    except InvalidInputError as error:
        raise _rejection(str(error)) from None
    except json.JSONDecodeError as error:
        where = f"line {error.lineno}, column {error.colno}"
        raise _rejection(f"The file isn't valid JSON: {error.msg} ({where}).") from None
    except ValueError as error:
        raise _rejection(f"The file isn't valid JSON: {error}.") from None
    except RecursionError:
        raise _rejection(_TOO_DEEP) from None
    if repeated:
        names = ", ".join(repeated[:10])
        raise _rejection(f"The file has duplicate keys: {names}.")
    if not isinstance(value, dict):
        raise _rejection("The file must contain a single JSON object: { ... }.")
    if _is_too_deep(value):
        raise _rejection(_TOO_DEEP)
    return value


def _object(pairs: Iterable[tuple[str, Any]], repeated: list[str]) -> dict[str, Any]:
    value: dict[str, Any] = {}
    for name, item in pairs:
        if name in value:
            repeated.append(normalise_line(name[:60]))
        value[name] = item
    return value


def _reject_constant(name: str) -> float:
    # NaN and Infinity are not valid JSON, although Python accepts them.
    raise ValueError(f"{name} is not a number in JSON")


def _finite(text: str) -> float:
    # Python parses an overflowing number as infinity, which JSON cannot represent.
    number = float(text)
    if not math.isfinite(number):
        raise ValueError(f"{text[:20]} is too large a number")
    return number


def _is_too_deep(value: Any) -> bool:
    level = [value]
    for _ in range(_MAX_DEPTH):
        level = [item for parent in level for item in _children(parent)]
    return bool(level)


def _children(value: Any) -> list[Any]:
    if isinstance(value, dict):
        return list(value.values())
    return value if isinstance(value, list) else []


def _rejection(summary: str) -> ImportRejectedError:
    return ImportRejectedError(summary, (summary,))
