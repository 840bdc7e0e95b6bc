"""An uploaded image keeps its colours, whatever its profile and bit depth."""

from io import BytesIO

import pytest
from PIL import Image, ImageCms

from templates.practices.image_files import shrink_image

pytestmark = pytest.mark.extended

SRGB = ImageCms.ImageCmsProfile(ImageCms.createProfile("sRGB")).tobytes()
# The first channel is green, and the second red.
SWAPPED = SRGB.replace(b"rXYZ", b"?XYZ").replace(b"gXYZ", b"rXYZ")
SWAPPED = SWAPPED.replace(b"?XYZ", b"gXYZ")


def profile(space, connection, tag, data):
    """Return an ICC profile with a single tag."""
    size = (144 + len(data)).to_bytes(4)
    header = size + SRGB[4:12] + b"scnr" + space + connection + SRGB[24:128]
    entry = tag + (144).to_bytes(4) + len(data).to_bytes(4)
    return header + (1).to_bytes(4) + entry + data


LINEAR_GREY = profile(b"GRAY", b"XYZ ", b"kTRC", b"curv" + bytes(8))
RAMP = bytes(range(256))
IDENTITY = bytes(12).join([b"\0\1\0\0"] * 3)
# Paper is white, all four inks are black, and any other mixture is mid grey.
INKS = b"\xff\x80\x80" + b"\x80" * 42 + b"\0\x80\x80"
LOOKUP = b"mft1\0\0\0\0\4\3\2\0" + IDENTITY + RAMP * 4 + INKS + RAMP * 3
GREY_INKS = profile(b"CMYK", b"Lab ", b"A2B0", LOOKUP)
RED = (200, 0, 0)
GREEN = (0, 200, 0)
WHITE = (255, 255, 255)
CYAN_INK = (255, 0, 0, 0)
CASES = {
    "profile": ("RGB", RED, "JPEG", {"icc_profile": SWAPPED}, GREEN),
    "palette": ("P", RED, "PNG", {"icc_profile": SWAPPED}, GREEN),
    "transparent": ("RGBA", (*RED, 0), "PNG", {"icc_profile": SWAPPED}, WHITE),
    "grey": ("L", 128, "PNG", {"icc_profile": LINEAR_GREY}, (188,) * 3),
    "inks": ("CMYK", CYAN_INK, "JPEG", {"icc_profile": GREY_INKS}, (119,) * 3),
    "inks without a profile": ("CMYK", CYAN_INK, "JPEG", {}, (0, 255, 255)),
    "16 bits": ("I;16", 0x4000, "PNG", {}, (64,) * 3),
    "16 bits, transparent": ("I;16", 0x4000, "PNG", {"transparency": 0x4000}, WHITE),
    "damaged profile": ("RGB", RED, "JPEG", {"icc_profile": SRGB[:150]}, RED),
    "profile for grey": ("RGB", RED, "JPEG", {"icc_profile": LINEAR_GREY}, RED),
}


@pytest.mark.parametrize("case", CASES.values(), ids=CASES)
def test_colour_is_converted_to_srgb(case):
    mode, colour, kind, options, expected = case
    Image.new(mode, (16, 16), colour).save(file := BytesIO(), kind, **options)

    result = Image.open(BytesIO(shrink_image(file.getvalue())))

    assert result.getpixel((8, 8)) == pytest.approx(expected, abs=4)
