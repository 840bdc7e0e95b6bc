"""The sources of a group's custom templates, as the renderer receives them."""

from dataclasses import dataclass
from pathlib import Path

from bot.domain.common.errors import ConvenorError

SUFFIX = ".md"


@dataclass(frozen=True, slots=True, kw_only=True)
class CustomTemplates:
    """Template sources by name (without suffix), and the folder they came from."""

    folder: str = ""
    sources: tuple[tuple[str, str], ...] = ()

    @property
    def names(self) -> tuple[str, ...]:
        """The template names, sorted."""
        return tuple(name for name, _ in self.sources)

    def path_of(self, name: str) -> str:
        """Return a template's file path."""
        return str(Path(self.folder) / f"{name}{SUFFIX}")

    def get_source(self, file_name: str) -> tuple[str, str, None] | None:
        """Return a template's source and path as Jinja's loader expects them."""
        name = file_name.removesuffix(SUFFIX)
        source = dict(self.sources).get(name)
        return None if source is None else (source, self.path_of(name), None)

    def error_at(self, name: str, line: int | None, text: str) -> ConvenorError:
        """Return an error that names the template file and line."""
        where = f"{self.path_of(name)}, line {line}" if line else self.path_of(name)
        return ConvenorError(f"Error in template {where}: {text}")


NO_CUSTOM_TEMPLATES = CustomTemplates()
