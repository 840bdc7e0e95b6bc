"""Computes the heading levels and list numbers that Word shows.

Each list item is prefixed with its level and label as text (``ITEM``).
"""

import re
from collections.abc import Iterator
from string import ascii_lowercase

from bot.documents.archive import W, Xml
from bot.documents.word.package import (
    VAL,
    WordPackage,
    add,
    child,
    make_run,
    number,
    text_of,
    value,
)
from bot.domain.whitepaper.paper_import.reimport import Loss, LossKind

_DELIMITER = "\U000f0009"
ITEM = re.compile(
    f"{_DELIMITER}(?P<level>[0-8])(?P<label>[^{_DELIMITER}]*){_DELIMITER}"
)
_HEADING = re.compile(r"heading ?([1-9])", re.IGNORECASE)
_LIST_STYLE = re.compile(r"list (?:bullet|number) ([2-5])")
_BODY_LEVEL = 9
_MAX_HEADING_LEVEL = 6
_LEVELS = 9
_PLACEHOLDER = re.compile(r"%([1-9])")
_WORD = re.compile(r"[^\W\d_ivxIVX]{2}")
_ROMAN = dict(
    zip(
        (1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1),
        ("m", "cm", "d", "cd", "c", "xc", "l", "xl", "x", "ix", "v", "iv", "i"),
        strict=True,
    )
)
_SUPPORTED_FORMATS = {"bullet", "none", "decimal", "decimalZero"}
_SUPPORTED_FORMATS |= {
    case + kind for case in ("lower", "upper") for kind in ("Letter", "Roman")
}


def write_labels(package: WordPackage) -> Iterator[Loss]:
    """Mark every heading and list item of the file."""
    for story in package.stories:
        for properties, heading, item in _headings_and_items(story, package):
            paragraph = properties.getparent()
            level, label, form = item or (0, "", "none")
            if form not in _SUPPORTED_FORMATS:
                yield Loss(LossKind.NUMBERING, f"{label} {text_of(paragraph)}")
            if heading:
                properties.clear()
                add(properties, "pStyle", f"Heading{heading}")
                if _WORD.search(label):  # "Annex A" is part of the title
                    properties.addnext(make_run(story, f"{label} "))
                elif label and text_of(paragraph):
                    yield Loss(LossKind.HEADING_NUMBER, f"{label} {text_of(paragraph)}")
            elif label or form == "bullet":
                level = level or _level_of_style(paragraph, package)
                properties.clear()
                properties.addnext(
                    make_run(story, f"{_DELIMITER}{level}{label}{_DELIMITER}")
                )


def _headings_and_items(
    story: Xml, package: WordPackage
) -> Iterator[tuple[Xml, int, tuple[int, str, str] | None]]:
    """Yield the properties, heading level and list position of such paragraphs."""
    lists = _ListCounter(package)
    # Looking up a style's ancestors is slow, and most paragraphs are formatted alike.
    body_formats = set[object]()
    for paragraph in [*story.iter(f"{W}p")]:
        if (properties := child(paragraph, "pPr")) is None:
            continue
        formatting = tuple((node.tag, node.get(VAL)) for node in properties.iter())
        if formatting in body_formats:
            continue
        item = lists.count(paragraph)
        heading = _heading_level(paragraph, package)
        if item or heading:
            yield properties, heading, item
        else:
            body_formats.add(formatting)


def _level_of_style(paragraph: Xml, package: WordPackage) -> int:
    """Return the depth of a style such as "List Bullet 2", which is a separate list."""
    match = _LIST_STYLE.fullmatch(package.style_name(value(paragraph, "pPr", "pStyle")))
    return int(match[1]) - 1 if match else 0


def _heading_level(paragraph: Xml, package: WordPackage) -> int:
    """Return a paragraph's level in Word's navigation pane; 0 for body text."""
    styles = package.styles(value(paragraph, "pPr", "pStyle"))
    for source in (paragraph, *styles):
        name = value(source, "name") or ""
        if name.lower().startswith(("toc", "title", "subtitle")):
            return 0
        if match := _HEADING.fullmatch(name):
            return min(int(match[1]), _MAX_HEADING_LEVEL)
        if (outline := value(source, "pPr", "outlineLvl")) is not None:
            level = number(outline, _BODY_LEVEL)
            return min(level + 1, _MAX_HEADING_LEVEL) if level < _BODY_LEVEL else 0
    return 0


class _ListCounter:
    """Counts list items as Word does (ECMA-376 part 1, 17.9)."""

    def __init__(self, package: WordPackage) -> None:
        self._package = package
        definitions = [
            element for part in package.parts("numbering") for element in part
        ]
        self._lists = {
            element.get(f"{W}numId"): element
            for element in definitions
            if element.tag == f"{W}num"
        }
        self._abstract = {
            element.get(f"{W}abstractNumId"): element
            for element in definitions
            if element.tag == f"{W}abstractNum"
        }
        # Lists with one abstract definition share their counters.
        self._counters: dict[Xml, dict[int, int]] = {}
        self._started: set[tuple[str | None, int]] = set()

    def count(self, paragraph: Xml) -> tuple[int, str, str] | None:
        """Count a paragraph; return its level, label and number format, if any."""
        list_id, level = self._list_and_level(paragraph)
        if (definition := self._level(list_id, level)) is None:
            return None
        counters = self._counters.setdefault(self._definition(list_id), {})
        override = value(self._override(list_id, level), "startOverride")
        start = number(override or value(definition, "start"), 1)
        restarts = override is not None and (list_id, level) not in self._started
        self._started.add((list_id, level))
        counters[level] = start if restarts else counters.get(level, start - 1) + 1
        for deeper in [at for at in counters if at > level]:
            if value(self._level(list_id, deeper), "lvlRestart") != "0":
                del counters[deeper]

        def format_counter(match: re.Match[str]) -> str:
            other = self._level(list_id, at := int(match[1]) - 1)
            count = counters.setdefault(at, number(value(other, "start"), 1))
            is_legal = child(definition, "isLgl") is not None
            return _format_number(count, "decimal" if is_legal else _format(other))

        form = _format(definition)
        text = (value(definition, "lvlText") or f"%{level + 1}.")[:50]
        label = "" if form == "bullet" else _PLACEHOLDER.sub(format_counter, text)
        return level, label.strip() if label.strip(" .") else "", form

    def _list_and_level(self, paragraph: Xml) -> tuple[str | None, int]:
        """Return the list and the level that a paragraph or its style names."""
        style = value(paragraph, "pPr", "pStyle")
        sources = (paragraph, *self._package.styles(style))
        list_id = None
        level = None
        for source in sources:
            list_id = list_id or value(source, "pPr", "numPr", "numId")
            level = level or value(source, "pPr", "numPr", "ilvl")
        return list_id or None, min(number(level), _LEVELS - 1)

    def _definition(self, list_id: str | None) -> Xml | None:
        abstract = self._abstract.get(value(self._lists.get(list_id), "abstractNumId"))
        for style in self._package.styles(value(abstract, "numStyleLink"))[:1]:
            linked = self._lists.get(value(style, "pPr", "numPr", "numId"))
            abstract = self._abstract.get(value(linked, "abstractNumId"))
        return abstract

    def _override(self, list_id: str | None, level: int) -> Xml | None:
        return _at_level(self._lists.get(list_id), "lvlOverride", level)

    def _level(self, list_id: str | None, level: int) -> Xml | None:
        override = child(self._override(list_id, level), "lvl")
        default = _at_level(self._definition(list_id), "lvl", level)
        return default if override is None else override


def _at_level(parent: Xml | None, name: str, level: int) -> Xml | None:
    children = () if parent is None else parent.iterchildren(W + name)
    return next(
        (element for element in children if number(element.get(f"{W}ilvl")) == level),
        None,
    )


def _format(level: Xml | None) -> str:
    return value(level, "numFmt") or "decimal"


def _format_number(count: int, form: str) -> str:
    text = {"none": "", "decimalZero": f"{count:02}"}.get(form, str(count))
    if form.endswith("Letter") and 0 < count < max(_ROMAN):
        times, letter = divmod(count - 1, len(ascii_lowercase))
        text = ascii_lowercase[letter] * (times + 1)
    elif form.endswith("Roman") and count > 0:
        text = ""
        for amount, numeral in _ROMAN.items():
            times, count = divmod(count, amount)
            text += numeral * times
    return text.upper() if form.startswith("upper") else text
