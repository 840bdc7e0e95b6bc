"""Reads how Word shows a picture, from DrawingML or the older VML."""

import re

from bot.documents.archive import A, Xml

_FULL_TURN = 21_600_000
_INTEGER = re.compile(r"-?[0-9]{1,12}")
_EMU_PER_MM = 36_000
_MILLIMETRES = {"pt": 25.4 / 72, "px": 25.4 / 96, "in": 25.4, "cm": 10, "mm": 1}
_VML_SIZE = re.compile(r"(?<![\w-])(width|height): ?(\d*\.?\d{1,9})(pt|px|in|cm|mm)")
_VML_TURN = re.compile(r"rotation: ?-?[1-9]|flip: ?[xy]")


def is_turned(picture: Xml) -> bool:
    """Whether a picture, or a group that it is in, is rotated or flipped."""
    for shape in picture.iterancestors():
        if _VML_TURN.search(shape.get("style", "")):
            return True
        for transform in shape.iterfind(f"*/{A}xfrm"):
            flips = {transform.get("flipH"), transform.get("flipV")}
            if _integer(transform, "rot") % _FULL_TURN or flips & {"1", "true"}:
                return True
        if shape.tag.endswith("}r"):
            break
    return False


def shown_size(drawing: Xml, picture: Xml) -> dict[str, str]:
    """Return a picture's ``width`` and ``height`` in millimetres, where stated."""
    extent = drawing.find("*/{*}extent")
    if extent is not None:
        return {
            "width": str(_integer(extent, "cx") / _EMU_PER_MM),
            "height": str(_integer(extent, "cy") / _EMU_PER_MM),
        }
    sides = _VML_SIZE.findall(picture.getparent().get("style", ""))
    return {side: str(float(size) * _MILLIMETRES[unit]) for side, size, unit in sides}


def _integer(element: Xml, name: str) -> int:
    match = _INTEGER.match(element.get(name, ""))
    return int(match[0]) if match else 0
