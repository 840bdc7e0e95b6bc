"""A group's custom templates: loaded from a folder and validated before use."""

import re
from pathlib import Path

from bot.domain.common.errors import ConvenorError
from templates.whitepaper.documents.customising.template_sources import (
    NO_CUSTOM_TEMPLATES,
    SUFFIX,
    CustomTemplates,
)
lazy from templates.whitepaper.documents.customising import template_validation

_NAME = re.compile(r"[a-z][a-z0-9_]{0,39}", re.ASCII)
_MAX_BYTES = 100_000


def load(folder: Path | None) -> CustomTemplates:
    """Load the templates in a folder, or none if no folder is given.

    A template's name consists of lower-case letters, digits and underscores and ends in
    .md, so a README.md is ignored.

    Raises:
        ConvenorError: The folder cannot be read, or a template has an error. The
            message names the file and line.
    """
    if folder is None:
        return NO_CUSTOM_TEMPLATES
    try:
        paths = (path for path in sorted(folder.iterdir()) if path.suffix == SUFFIX)
        sources = tuple(
            (path.stem, _text(path)) for path in paths if _NAME.fullmatch(path.stem)
        )
    except OSError as error:
        message = f"Can't read the folder {folder}: {error.strerror}."
        raise ConvenorError(message) from None
    custom = CustomTemplates(folder=str(folder), sources=sources)
    for name in custom.names:
        template_validation.check(custom, name)
    return custom


def _text(path: Path) -> str:
    try:
        if path.stat().st_size > _MAX_BYTES:
            message = f"The template {path} is larger than {_MAX_BYTES // 1000} kB."
            raise ConvenorError(message)
        return path.read_text("utf-8-sig").replace("\r\n", "\n")
    except UnicodeDecodeError:
        raise ConvenorError(f"The template {path} isn't UTF-8 text.") from None
