"""Recognises an image in a returned draft, also after the image has been deleted."""

from functools import cache
from io import BytesIO

lazy from PIL import Image, ImageDraw

from bot.domain.practices.images import FORMATS, MAX_PIXELS

# Coarse enough for a picture to look the same after Word has shrunk or compressed it.
_LOOK_SIZE = (16, 16)
# Of 255. Compressing and halving a photo changes the grey of a sixteenth by under 10.
_MAX_GREY_DIFFERENCE = 20


def look_of(data: bytes) -> bytes:
    """Return a tiny grey copy of an image, or nothing if it cannot be opened."""
    try:
        with Image.open(BytesIO(data), formats=FORMATS) as image:
            if image.width * image.height > MAX_PIXELS:
                return b""
            grey = image.convert("L").resize(_LOOK_SIZE, Image.Resampling.BOX)
            return grey.tobytes()
    except OSError, ValueError, SyntaxError, Image.DecompressionBombError:
        return b""


def looks_like(data: bytes, *looks: bytes) -> bool:
    """Whether an image has one of these looks, or stands in for a removed image.

    A word processor may have compressed it.
    """
    own = look_of(data)
    return any(_is_close(own, look) for look in (*looks, look_of(removed_image())))


def _is_close(look: bytes, other: bytes) -> bool:
    differences = (abs(a - b) for a, b in zip(look, other, strict=True))
    return (
        len(look) == len(other) and max(differences, default=0) <= _MAX_GREY_DIFFERENCE
    )


@cache
def removed_image() -> bytes:
    """Return the JPEG that an earlier draft shows in place of a deleted image."""
    image = Image.new("L", (480, 160), "lightgrey")
    text = "Image removed or replaced"
    ImageDraw.Draw(image).text((240, 80), text, "black", anchor="mm", font_size=32)
    output = BytesIO()
    image.save(output, "JPEG")
    return output.getvalue()
