"""Validates, shrinks and embeds uploaded images."""

import base64
from io import BytesIO

lazy from PIL import Image, ImageCms, ImageOps
lazy from PIL.Image import Image as Bitmap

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
_SCREEN_PIXEL_MM = 25.4 / 96
_TEXT_WIDTH_MM = 161.11111
_NOT_AN_IMAGE = "I can't open this image. Please save it as JPEG or PNG."
_TOO_LARGE = "This image is larger than 25 megapixels. Please resize it."


@isolated
def shrink_image(data: bytes) -> bytes:
    """Return an image as a small, upright sRGB JPEG without location or camera data.

    Raises:
        InvalidInputError: The data is not an image, or is too large.
    """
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
            upright = _in_eight_bits(image)
            upright.thumbnail(max_size)
            colours = _in_srgb(upright, image.info.get("icc_profile") or b"")
    except Image.DecompressionBombError:
        raise ImageTooLargeError({"file": _TOO_LARGE}) from None
    except OSError, ValueError, SyntaxError:
        raise InvalidInputError({"file": _NOT_AN_IMAGE}) from None
    background = Image.new("RGB", upright.size, "white")
    background.paste(colours, mask=upright.convert("RGBA"))
    background.save(output, "JPEG", quality=82, optimize=True)
    return output.getvalue()


def _in_eight_bits(image: Bitmap) -> Bitmap:
    """Return the image in a mode that can be resized smoothly."""
    if image.mode in {"1", "L", "LA"}:
        return image.convert("LA")
    if not image.mode.startswith("I"):
        return image if image.mode in {"RGB", "RGBA", "CMYK"} else image.convert("RGBA")
    # Pillow's own conversion turns every level above 255 white.
    levels = range(2**16)
    deep = image.convert("I")
    clear = deep.info.pop("transparency", None)
    grey = deep.point([level // 256 for level in levels], "L")
    if clear is not None:
        grey.putalpha(deep.point([0 if n == clear else 255 for n in levels], "L"))
    return grey


def _in_srgb(image: Bitmap, profile: bytes) -> Bitmap:
    """Apply a colour profile; like browsers, ignore one that is damaged or unsuited."""
    try:
        source = ImageCms.ImageCmsProfile(BytesIO(profile))
        converted = ImageCms.profileToProfile(
            image.convert(image.mode.removesuffix("A")),
            source,
            ImageCms.createProfile("sRGB"),
            outputMode="RGB",
            flags=ImageCms.Flags.BLACKPOINTCOMPENSATION,
        )
    except OSError, ImageCms.PyCMSError:
        return image
    return converted or image


def size_of(picture: Picture) -> tuple[int, int]:
    """Return the width and height in pixels; raise ``OSError`` if it is no image."""
    try:
        with Image.open(BytesIO(picture.content), formats=FORMATS) as image:
            return image.size
    except (ValueError, Image.DecompressionBombError) as error:
        raise OSError(_NOT_AN_IMAGE) from error


def printed_width(picture: Picture) -> float:
    """Return the printed width of an image in millimetres; for a chart, in Word."""
    width, height = size_of(picture)
    if not picture.is_uploaded:
        return min(_TEXT_WIDTH_MM, width * _SCREEN_PIXEL_MM)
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
