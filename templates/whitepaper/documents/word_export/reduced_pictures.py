"""Makes the pictures of a Word draft small enough for the file to be returned."""

import math
from collections.abc import Sequence
from dataclasses import replace
from io import BytesIO

lazy from PIL import Image

from bot.domain.practices.images import LOGO, Picture, as_copy_of

# Slack's forms take 10 MB. The rest is for the text, and for what an editor adds.
_MAX_BYTES = 7_000_000
_MIN_SIDE = 240  # a smaller copy would not be recognised by its look
_QUALITY = 65
_SCALE_STEPS = (1, 0.8, 0.6, 0)


def for_editing(pictures: Sequence[Picture]) -> Sequence[Picture]:
    """Return the pictures, or reduced copies if together they are too large."""
    if _size(pictures) <= _MAX_BYTES:
        return pictures
    estimate = math.sqrt(_MAX_BYTES / _size(pictures))
    for step in _SCALE_STEPS:
        copies = [_reduced(picture, estimate * step) for picture in pictures]
        if _size(copies) <= _MAX_BYTES:
            break
    return copies


def _size(pictures: Sequence[Picture]) -> int:
    return sum(len(picture.content) for picture in pictures)


def _reduced(picture: Picture, scale: float) -> Picture:
    if not picture.is_uploaded or picture.name == LOGO:
        return picture
    output = BytesIO()
    with Image.open(BytesIO(picture.content)) as image:
        side = max(image.size) * max(scale, _MIN_SIDE / min(image.size))
        image.thumbnail((side, side), reducing_gap=1)
        image.save(output, "JPEG", quality=_QUALITY, optimize=True)
    return replace(picture, content=as_copy_of(picture.content, output.getvalue()))
