"""Templates of a group's own: read from a folder, and each tried before it is used."""

import re
from dataclasses import dataclass
from pathlib import Path

from bot.domain.errors import ConvenorError

SUFFIX = ".md"


@dataclass(frozen=True, slots=True, kw_only=True)
class Custom:
    """Sources by name, without the suffix; ``folder`` is where they were read."""

    folder: str = ""
    sources: tuple[tuple[str, str], ...] = ()

    @property
    def names(self) -> tuple[str, ...]:
        """What they are called, sorted."""
        return tuple(name for name, _ in self.sources)

    def path_of(self, name: str) -> str:
        """Return where one of them was read."""
        return str(Path(self.folder) / f"{name}{SUFFIX}")

    def found(self, file_name: str) -> tuple[str, str, None] | None:
        """Return source and place as Jinja asks for them, by the name of the file."""
        name = file_name.removesuffix(SUFFIX)
        source = dict(self.sources).get(name)
        return None if source is None else (source, self.path_of(name), None)

    def mistake(self, name: str, line: int | None, said: str) -> ConvenorError:
        """Return the error that names file and line."""
        where = f"{self.path_of(name)}, line {line}" if line else self.path_of(name)
        return ConvenorError(f"The template {where}: {said}")


NONE = Custom()


_NAME = re.compile(r"[a-z][a-z0-9_]{0,39}", re.ASCII)
_LARGEST = 100_000


def load(folder: Path | None) -> Custom:
    """Return the templates in a folder; without one there are none.

    A file is a template when it ends in .md and its name is of small letters, digits
    and underscores: a README.md is none.

    Raises:
        ConvenorError: the folder cannot be read, or a template has a mistake; the
            message names file and line.
    """
    if folder is None:
        return NONE
    from templates.documents import trial  # noqa: PLC0415 - most groups have none

    try:
        paths = (each for each in sorted(folder.iterdir()) if each.suffix == SUFFIX)
        sources = tuple((e.stem, _text(e)) for e in paths if _NAME.fullmatch(e.stem))
    except OSError as error:
        message = f"The folder {folder} cannot be read: {error.strerror}."
        raise ConvenorError(message) from None
    custom = Custom(folder=str(folder), sources=sources)
    for name in custom.names:
        trial.check(custom, name)
    return custom


def _text(path: Path) -> str:
    try:
        if path.stat().st_size > _LARGEST:
            message = f"The template {path} is larger than {_LARGEST // 1000} kB."
            raise ConvenorError(message)
        return path.read_text("utf-8-sig").replace("\r\n", "\n")
    except UnicodeDecodeError:
        raise ConvenorError(f"The template {path} is no text in UTF-8.") from None
