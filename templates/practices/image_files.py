"""Validates, shrinks and embeds uploaded images."""

import base64
from io import BytesIO

from bot.domain.common.errors import InvalidInputError
from bot.domain.practices.images import (
    FORMATS,
    LOGO,
    MAX_PIXELS,
    PASTED,
    ImageTooLargeError,
    Picture,
    require_size,
)
from bot.sandbox import isolated

EXTENSIONS = ("jpg", "jpeg", "png", "webp", "gif")
_MAX_SIDE = 1200
_PIXELS_PER_MM = 4
_NOT_AN_IMAGE = "I can't open this image. Please save it as JPEG or PNG."
_TOO_LARGE = "This image is larger than 25 megapixels. Please resize it."


@isolated
def shrink_image(data: bytes) -> bytes:
    """Return an image as a small, upright JPEG without location or camera metadata.

    Raises:
        InvalidInputError: The data is not an image, or is too large.
    """
    from PIL import Image, ImageOps  # noqa: PLC0415 - only now: the start stays quick

    require_size(len(data))
    max_size = (_MAX_SIDE, _MAX_SIDE)
    output = BytesIO()
    try:
        with Image.open(BytesIO(data), formats=FORMATS) as image:
            image.draft(None, max_size)
            if image.width * image.height > MAX_PIXELS:
                raise ImageTooLargeError({"file": _TOO_LARGE})
            # In place and shrunk first: each copy of a large image takes 100 MB.
            ImageOps.exif_transpose(image, in_place=True)
            upright = image if image.mode in {"RGB", "RGBA"} else image.convert("RGBA")
            upright.thumbnail(max_size)
            upright = upright.convert("RGBA")
    except Image.DecompressionBombError:
        raise ImageTooLargeError({"file": _TOO_LARGE}) from None
    except (OSError, ValueError, SyntaxError):
        raise InvalidInputError({"file": _NOT_AN_IMAGE}) from None
    background = Image.new("RGB", upright.size, "white")
    background.paste(upright, mask=upright)
    background.save(output, "JPEG", quality=82, optimize=True)
    return output.getvalue()


def size_of(picture: Picture) -> tuple[int, int]:
    """Return the width and height in pixels."""
    from PIL import Image  # noqa: PLC0415 - the same

    with Image.open(BytesIO(picture.content)) as image:
        return image.size


def printed_width(picture: Picture) -> float:
    """Return the printed width of an uploaded image in millimetres."""
    width, height = size_of(picture)
    if picture.name == LOGO:
        max_height = 20
    elif PASTED.match(picture.name):
        max_height = 150
    else:
        max_height = 65
    return min(150, max_height * width / height, width / _PIXELS_PER_MM)


def data_url(picture: Picture) -> str:
    """Return the image as a data URL (RFC 2397)."""
    kind = "jpeg" if picture.is_uploaded else "png"
    return f"data:image/{kind};base64,{base64.b64encode(picture.content).decode()}"
