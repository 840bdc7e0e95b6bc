"""The Word styles that give an edition with an accent colour the look of its PDF."""

from collections.abc import Sequence
from typing import Any

from docx.enum.style import WD_STYLE_TYPE
from docx.oxml.ns import qn
from docx.oxml.parser import parse_xml
from docx.shared import Pt, RGBColor

from bot.domain.whitepaper import colours
from templates.whitepaper.documents.word_export.word_markup import NAMESPACES

_MUTED = RGBColor.from_string("4D5767")
_WHITE = RGBColor.from_string("FFFFFF")
_CLOSING_PARAGRAPHS = 5
_SIDES = ("top", "left", "bottom", "right")
# The order that Word's schema requires.
_PROPERTIES = (
    *("keepNext", "keepLines", "pageBreakBefore", "pBdr", "shd"),
    *("spacing", "ind", "contextualSpacing", "outlineLvl"),
)


def apply_design(styles: Any, accent: str, *, has_cover_page: bool) -> None:
    """Restyle a document. Only styles change, so it is imported like any other."""
    styles["Normal"].font.size = Pt(10.5)
    styles["Normal"].paragraph_format.line_spacing = 1.1
    styles["Normal"].paragraph_format.widow_control = True
    _set(styles["Heading 1"], _borders(["bottom"], accent, size=12, space=4))
    styles["Heading 1"].paragraph_format.space_after = Pt(10)
    for name in ("TOC Heading", "Heading 1"):
        styles[name].font.size = Pt(20)
        styles[name].font.color.rgb = RGBColor.from_string(accent)
    _add_style(styles, "Table Small", "Table Text").font.size = Pt(7)
    _style_cover(styles, accent, has_cover_page=has_cover_page)
    _style_boxes(styles, accent)


def style_facts(styles: Any, accent: str, *, is_booklet: bool) -> None:
    """Add the styles of key numbers and fact sheets."""
    colour = RGBColor.from_string(accent)
    numbers = _add_style(styles, "Numbers", "Table Text")
    numbers.font.size = Pt(22)
    numbers.font.color.rgb = colour
    if is_booklet:
        facts = _add_style(styles, "Facts", "Normal")
        facts.font.size = Pt(8.5)
        facts.paragraph_format.left_indent = Pt(10)
        facts.paragraph_format.space_after = Pt(3)
        facts.paragraph_format.line_spacing = 1
        styles["Normal"].font.size = Pt(10)
        styles["Heading 1"].font.size = Pt(14)
        styles["Result"].font.size = Pt(12.5)
        styles["Result"].font.color.rgb = colour


def keep_ending_together(document: Any) -> None:
    """Keep the last paragraphs on one page, so that it has more than a few lines."""
    paragraphs = document.element.body.findall(qn("w:p"))
    for paragraph in paragraphs[-_CLOSING_PARAGRAPHS:]:
        properties = paragraph.get_or_add_pPr()
        properties.keepNext_val = True
        properties.keepLines_val = True


def _style_cover(styles: Any, accent: str, *, has_cover_page: bool) -> None:
    # Word joins the shading of paragraphs that have the same borders and indents.
    for name in ("Title", "Subtitle"):
        _set(styles[name], _borders(_SIDES, accent, size=4, space=24), _shading(accent))
        styles[name].font.color.rgb = _WHITE
        styles[name].paragraph_format.left_indent = Pt(24)
        styles[name].paragraph_format.right_indent = Pt(24)
    styles["Title"].font.bold = True
    styles["Title"].paragraph_format.space_before = Pt(130 if has_cover_page else 0)
    styles["Subtitle"].paragraph_format.space_after = Pt(36 if has_cover_page else 12)
    styles["Cover Line"].paragraph_format.left_indent = Pt(24)
    styles["Cover Line"].paragraph_format.space_after = Pt(14)


def _style_boxes(styles: Any, accent: str) -> None:
    highlight = (
        _borders(["left"], accent, size=24, space=8),
        _shading(colours.tint(accent)),
        '<w:ind {} w:left="200"/>',
    )
    _add_style(styles, "Case", "Normal")
    _set(_add_style(styles, "Result", "Normal"), *highlight, "<w:keepLines {}/>")
    _set(_add_style(styles, "Advice", "Normal"), *highlight, "<w:keepLines {}/>")
    styles["Advice"].paragraph_format.keep_with_next = True
    for name, base in (
        ("Case Facts", "Case"),
        ("Case Details", "Case"),
        ("Advice Details", "Advice"),
    ):
        style = _add_style(styles, name, base)
        style.font.size = Pt(8.5)
        style.font.color.rgb = _MUTED
        style.paragraph_format.keep_with_next = name == "Case Facts"
        _set(style, "<w:contextualSpacing {}/>")


def _add_style(styles: Any, name: str, base: str) -> Any:
    style = styles.add_style(name, WD_STYLE_TYPE.PARAGRAPH)
    style.base_style = styles[base]
    return style


def _borders(sides: Sequence[str], colour: str, *, size: int, space: int) -> str:
    line = f'w:val="single" w:sz="{size}" w:space="{space}" w:color="{colour}"'
    lines = "".join(f"<w:{side} {line}/>" for side in sides)
    return f"<w:pBdr {{}}>{lines}</w:pBdr>"


def _shading(colour: str) -> str:
    return f'<w:shd {{}} w:val="clear" w:color="auto" w:fill="{colour}"/>'


def _set(style: Any, *markups: str) -> None:
    """Set paragraph properties that python-docx has no attributes for."""
    properties = style.element.get_or_add_pPr()
    by_tag = {element.tag: element for element in properties}
    for markup in markups:
        element = parse_xml(markup.format(NAMESPACES))
        by_tag[element.tag] = element
    tags = [qn(f"w:{name}") for name in _PROPERTIES]
    properties[:] = [by_tag[tag] for tag in tags if tag in by_tag]
