"""From the bytes of a file to JSON values, or one plain sentence why not."""

import json
import math
from collections.abc import Iterable
from typing import Any

from bot.domain.encodings import text_of
from bot.domain.errors import ImportRejectedError, InvalidInputError
from bot.domain.text import normalise_line

# Far more than a group writes in its life, so that its own export always fits.
MAX_BYTES = 1024 * 1024 * 1024
_MAX_DEPTH = 40
_TOO_DEEP = "The file is nested too deeply."
_SAVE_AS = "Please save it as UTF-8, or export the group again."


def decode(data: bytes) -> dict[str, Any]:
    """Return the JSON object in a file (RFC 8259).

    An editor may have saved it in another encoding. Two entries of one object with the
    same name are refused: one of them would be lost.

    Raises:
        ImportRejectedError: it is too large, no text, not JSON or not an object.
    """
    if len(data) > MAX_BYTES:
        raise _rejected(f"This file is larger than {MAX_BYTES // 2**20} MB.")
    repeated: list[str] = []
    try:
        value = json.loads(
            text_of(data, _SAVE_AS),
            object_pairs_hook=lambda pairs: _object(pairs, repeated),
            parse_constant=_refuse,
            parse_float=_finite,
        )
    except InvalidInputError as error:
        raise _rejected(str(error)) from None
    except json.JSONDecodeError as error:
        where = f"line {error.lineno}, column {error.colno}"
        raise _rejected(f"The file is not JSON: {error.msg} ({where}).") from None
    except ValueError as error:
        raise _rejected(f"The file is not JSON: {error}.") from None
    except RecursionError:
        raise _rejected(_TOO_DEEP) from None
    if repeated:
        names = ", ".join(repeated[:10])
        raise _rejected(f"The file says some things twice: {names}.")
    if not isinstance(value, dict):
        raise _rejected("The file must hold one JSON object: { ... }.")
    if _is_deep(value):
        raise _rejected(_TOO_DEEP)
    return value


def _object(pairs: Iterable[tuple[str, Any]], repeated: list[str]) -> dict[str, Any]:
    value: dict[str, Any] = {}
    for name, item in pairs:
        if name in value:
            repeated.append(normalise_line(name[:60]))
        value[name] = item
    return value


def _refuse(name: str) -> float:
    # NaN and Infinity are not JSON, although Python reads them.
    raise ValueError(f"{name} is not a number in JSON")


def _finite(text: str) -> float:
    # Python reads a number that is too large as infinite, which JSON cannot hold.
    number = float(text)
    if not math.isfinite(number):
        raise ValueError(f"{text[:20]} is too large a number")
    return number


def _is_deep(value: Any) -> bool:
    level = [value]
    for _ in range(_MAX_DEPTH):
        level = [item for each in level for item in _children(each)]
    return bool(level)


def _children(value: Any) -> list[Any]:
    if isinstance(value, dict):
        return list(value.values())
    return value if isinstance(value, list) else []


def _rejected(summary: str) -> ImportRejectedError:
    return ImportRejectedError(summary, (summary,))
