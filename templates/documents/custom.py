"""Templates of a group's own, and what is wrong with one: which file, which line."""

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
