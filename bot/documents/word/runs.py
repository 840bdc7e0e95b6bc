"""Resolves the formatting of a run of text from its own settings and its styles."""

from typing import NamedTuple

from bot.documents.archive import W, Xml
from bot.documents.word.package import VAL, WordPackage, child, is_on, number

_FIXED_WIDTH = {"Consolas", "Courier New", "Liberation Mono", "Menlo"}
_DEFAULT_SIZE = 20  # half points
_POSITIONS = {"superscript": "sup", "subscript": "sub"}
_Settings = dict[str, Xml]


class Font(NamedTuple):
    """How a run looks.

    ``tags`` are the HTML tags for its own emphasis, outermost first. ``size`` and
    ``is_bold`` also take the paragraph's style into account.
    """

    tags: tuple[str, ...]
    size: int
    is_bold: bool


class RunStyles:
    """Looks up the font of a package's runs."""

    def __init__(self, package: WordPackage) -> None:
        self._package = package
        self._inherited: dict[tuple[str | None, str | None], _Settings] = {}
        paths = (
            f"{W}style[@{W}type='paragraph'][@{W}default='1']",
            f"{W}docDefaults/{W}rPrDefault",
        )
        self._defaults: list[Xml] = []
        for part in package.parts("styles"):
            for path in paths:
                source = part.find(path)
                if source is not None:
                    self._defaults.append(source)

    def font(self, run: Xml, paragraph_style: str | None) -> Font:
        """Return the font of a run in a paragraph of the given style."""
        own = _settings(run)
        style = _value(own, "rStyle")
        settings = self._inherit(style, paragraph_style) | own
        return Font(
            tags=_tags(own, self._package.style_name(style)) if own else (),
            size=number(_value(settings, "sz"), _DEFAULT_SIZE),
            is_bold=is_on(settings.get(f"{W}b")),
        )

    def _inherit(self, style: str | None, paragraph_style: str | None) -> _Settings:
        key = (style, paragraph_style)
        if key not in self._inherited:
            sources = (
                *self._package.styles(style),
                *self._package.styles(paragraph_style),
                *self._defaults,
            )
            self._inherited[key] = {}
            for source in reversed(sources):
                self._inherited[key] |= _settings(source)
        return self._inherited[key]


def _settings(source: Xml) -> _Settings:
    """Return the properties of a run or style; of two with one name, the first."""
    properties = child(source, "rPr")
    if properties is None:
        return {}
    return {setting.tag: setting for setting in reversed(properties)}


def _value(settings: _Settings, name: str, attribute: str = VAL) -> str | None:
    setting = settings.get(W + name)
    return None if setting is None else setting.get(attribute)


def _tags(own: _Settings, style: str) -> tuple[str, ...]:
    tags = []
    if style == "code" or _value(own, "rFonts", f"{W}ascii") in _FIXED_WIDTH:
        tags.append("code")
    if style == "strong" or is_on(own.get(f"{W}b")):
        tags.append("strong")
    if is_on(own.get(f"{W}i")):
        tags.append("em")
    if position := _POSITIONS.get(_value(own, "vertAlign") or ""):
        tags.append(position)
    if is_on(own.get(f"{W}strike")):
        tags.append("s")
    return tuple(tags)
