"""Files that an operator names on the command line."""

from collections.abc import Mapping
from pathlib import Path

from bot.domain.errors import ConvenorError


def read_up_to(file: Path, most: int) -> bytes:
    """Return a file's bytes, and one more than ``most`` where it is larger.

    Raises:
        ConvenorError: it cannot be read.
    """
    try:
        with file.open("rb") as opened:
            return opened.read(most + 1)
    except OSError as error:
        reason = (error.strerror or str(error)).lower()
        raise ConvenorError(f"{file} cannot be read: {reason}.") from None


def write_all(folder: Path, files: Mapping[str, bytes]) -> list[Path]:
    """Write files into a folder, which is made; return their paths.

    Raises:
        ConvenorError: it cannot be written.
    """
    try:
        folder.mkdir(parents=True, exist_ok=True)
        for name, content in files.items():
            (folder / name).write_bytes(content)
    except OSError as error:
        raise ConvenorError(f"{folder} cannot be written: {error.strerror}.") from None
    return [folder / name for name in files]
