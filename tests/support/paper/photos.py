"""Distinct photos that compress as badly as real ones."""

import random
from io import BytesIO

from PIL import Image

from bot.domain.practices.images import Picture, image_name


def grainy_photo(seed, size=(1200, 900), *, padding=0):
    """Return a JPEG as it is stored; it has about 230 kB at the default size.

    ``padding`` adds bytes after its end, which is a fast way to a large file.
    """
    generator = random.Random(seed)  # noqa: S311 - test data

    def noise(width, height):
        pixels = generator.randbytes(3 * width * height)
        return Image.frombytes("RGB", (width, height), pixels).resize(size)

    grain = noise(size[0] // 3, size[1] // 3)
    file = BytesIO()
    Image.blend(noise(8, 6), grain, 0.245).save(file, "JPEG", quality=82)
    return file.getvalue() + generator.randbytes(padding)


def practice_photos(numbers, size=(1200, 900)):
    return [
        Picture(name=image_name(n), alt=f"Ward {n}", content=grainy_photo(n, size))
        for n in numbers
    ]
