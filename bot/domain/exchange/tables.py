"""Values as cells that no spreadsheet takes for a formula, and back."""

import json
import re
from collections.abc import Mapping
from typing import Any

# A spreadsheet takes a cell that begins with one of these for a formula
# (https://owasp.org/www-community/attacks/CSV_Injection). Where the list separator is
# a semicolon or a tab the spreadsheet may cut our cells there, so what follows a
# separator or a line break within a cell is guarded too.
# White space and full-width signs are folded by some spreadsheets.
_SPACE = r"[^\S\t\r\n]*"
_FORMULA = re.compile(
    rf"(^|[,;\t\r\n])({_SPACE}(?:\"{_SPACE})?)(?=[=+\-@\t\r\uff1d\uff0b\uff0d\uff20])"
)
_GUARDED = re.compile(_FORMULA.pattern.replace("(?=", "'(?="))


def cell(value: Any) -> str:
    """Return a value as the text of a cell that no spreadsheet takes for a formula."""
    if value is None:
        return ""
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, list) and all(isinstance(item, str) for item in value):
        value = "; ".join(value)
    if isinstance(value, list | Mapping):
        value = json.dumps(value, ensure_ascii=False)
    return _FORMULA.sub(r"\1\2'", str(value))


def unguarded(text: str) -> str:
    """Return what a cell said before it was kept from being a formula."""
    return _GUARDED.sub(r"\1\2", text)
