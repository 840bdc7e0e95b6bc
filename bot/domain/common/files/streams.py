"""Bounded reading of binary streams."""

from io import BytesIO
from typing import IO

_CHUNK_BYTES = 2**20


def read_at_most(stream: IO[bytes], size: int) -> bytes:
    """Read up to ``size`` bytes; ``stream.read(size)`` would reserve them all first."""
    data = BytesIO()
    while chunk := stream.read(min(_CHUNK_BYTES, size - data.tell())):
        data.write(chunk)
    return data.getvalue()
