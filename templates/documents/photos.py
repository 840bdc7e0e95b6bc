"""Pictures that people bring: checked, made small, and put into a page."""

import base64
from io import BytesIO

from bot.domain.errors import InvalidInputError
from bot.domain.pictures import LOGO, PASTED, Picture, require_size
from bot.sandbox import isolated

ENDINGS = ("jpg", "jpeg", "png", "webp", "gif")
_FORMATS = ("JPEG", "PNG", "WEBP", "GIF")
_LONGEST_SIDE = 1200
_POINTS_IN_MM = 4
_MOST_POINTS = 25_000_000  # 100 MB once they are unpacked
_NO_PICTURE = "I cannot open this picture. Please save it as JPEG or PNG."
_TOO_LARGE = "This picture has more than 25 million points. Please make it smaller."


@isolated
def made_small(data: bytes) -> bytes:
    """Return a picture as a small, upright JPEG that tells neither place nor camera.

    Raises:
        InvalidInputError: it is none, or too large.
    """
    from PIL import Image, ImageOps  # noqa: PLC0415 - only now: the start stays quick

    require_size(len(data))
    side, made = (_LONGEST_SIDE, _LONGEST_SIDE), BytesIO()
    try:
        with Image.open(BytesIO(data), formats=_FORMATS) as opened:
            opened.draft(None, side)
            if opened.width * opened.height > _MOST_POINTS:
                raise InvalidInputError({"file": _TOO_LARGE})
            upright = ImageOps.exif_transpose(opened).convert("RGBA")
    except Image.DecompressionBombError:
        raise InvalidInputError({"file": _TOO_LARGE}) from None
    except (OSError, ValueError, SyntaxError):
        raise InvalidInputError({"file": _NO_PICTURE}) from None
    upright.thumbnail(side)
    paper = Image.new("RGB", upright.size, "white")
    paper.paste(upright, mask=upright)
    paper.save(made, "JPEG", quality=82, optimize=True)
    return made.getvalue()


def size_of(picture: Picture) -> tuple[int, int]:
    """Return width and height in points."""
    from PIL import Image  # noqa: PLC0415 - the same

    with Image.open(BytesIO(picture.content)) as opened:
        return opened.size


def printed_width(picture: Picture) -> float:
    """Return how many millimetres wide a picture that somebody brought is printed."""
    width, height = size_of(picture)
    highest = 20 if picture.name == LOGO else 150 if PASTED.match(picture.name) else 65
    return min(150, highest * width / height, width / _POINTS_IN_MM)


def address_of(picture: Picture) -> str:
    """Return an address that holds the picture itself (RFC 2397)."""
    kind = "jpeg" if picture.is_brought else "png"
    return f"data:image/{kind};base64,{base64.b64encode(picture.content).decode()}"
