"""Builds a Word document: its parts, styles, list numbering and language."""

import io
import zipfile
from collections.abc import Mapping, Sequence
from datetime import date, datetime, time
from importlib import import_module
from itertools import count
from typing import Any

from docx import Document
from docx.enum.section import WD_ORIENTATION
from docx.enum.text import WD_TAB_ALIGNMENT, WD_TAB_LEADER
from docx.opc.packuri import PackURI
from docx.opc.part import Part
from docx.oxml.ns import qn
from docx.oxml.parser import parse_xml
from docx.shared import Emu, Mm, Pt, RGBColor

from bot.domain.practices.images import Picture
from bot.domain.whitepaper.editions import PublicationKind
from templates.practices.image_files import printed_width, size_of
from templates.whitepaper.documents.fact_sheets import MAP_PREFIX, MAP_WIDTH_MM
from templates.whitepaper.documents.pages import (
    ACCENT,
    UNTITLED,
    FrontMatter,
    PageContent,
    parse_html,
)
from templates.whitepaper.documents.typesetting.nodes import NodeBuilder
from templates.whitepaper.documents.typesetting.wide_tables import fit_tables
from templates.whitepaper.documents.word_export.word_design import (
    apply_design,
    keep_ending_together,
    style_facts,
)
from templates.whitepaper.documents.word_export.word_markup import (
    BOX,
    BOX_FACTS,
    BOX_SHAPE,
    BULLETS,
    FIELD_END,
    NAMESPACES,
    WordWriter,
    escape_xml,
    field_start,
)

# Word stores dates in UTC, and zip files cannot hold one before 1980.
_NO_DATE = date(1980, 1, 1)
_BODY = "<w:body>"  # in python-docx's empty document
_WIDTH = 5_800_000  # EMU: 16.1 cm, the width of the text
_SHEET_WIDTH = Mm(108)
_FOOTNOTES = (
    "application/vnd.openxmlformats-officedocument.wordprocessingml.footnotes+xml"
)
_RELATIONSHIP = "http://schemas.openxmlformats.org/officeDocument/2006/relationships/"
_MUTED = "4D5767"
_FONT = "Calibri"
_SIZES = {1: 20, 2: 15, 3: 12.5, 4: 11.5, 5: 11}
_SMALL = '<w:sz w:val="18"/>'
_SUPERSCRIPT = '<w:vertAlign w:val="superscript"/>'
_BULLETS_ID = 900
_NUMBERS_ID = 901
_BULLET_CHARS = "•◦▪"
# Word 2013 and later; with a lower number, Word opens the file in Compatibility Mode.
_COMPATIBILITY_MODE = "15"
_PAGE_BREAK = '<w:p><w:r><w:br w:type="page"/></w:r></w:p>'
_NOTES = (
    '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>'
    "<w:footnotes {namespaces}>"
    '<w:footnote w:type="separator" w:id="0"><w:p><w:r><w:separator/></w:r></w:p>'
    '</w:footnote><w:footnote w:type="continuationSeparator" w:id="1"><w:p><w:r>'
    "<w:continuationSeparator/></w:r></w:p></w:footnote>{notes}</w:footnotes>"
)


class WordDocumentBuilder:
    """Builds the paper as a Word document."""

    def __init__(self, front_matter: FrontMatter, pictures: Sequence[Picture]) -> None:
        self.document: Any = Document()
        self.front_matter = front_matter
        self.pictures = {picture.name: picture for picture in pictures}
        self._picture_ids = count(1)
        self.writer = WordWriter(
            self._draw,
            snapshot=front_matter.snapshot,
            accent=front_matter.accent,
            design=front_matter.design,
        )

    def write(self, content: PageContent) -> None:
        """Write the cover, table of contents, body and footnotes."""
        front_matter = self.front_matter
        builder = NodeBuilder(parse_html(content.editable))
        title, lines = builder.cover(content.header)
        body = builder.body()
        text = self.writer.blocks(fit_tables(body) if front_matter.accent else body)
        first = [
            _styled(
                "Title", self.writer.line(title or [front_matter.title or UNTITLED])
            )
        ]
        first += [
            _styled("CoverLine" if at else "Subtitle", self.writer.line(line))
            for at, line in enumerate(lines)
        ]
        is_booklet = front_matter.layout == PublicationKind.BOOKLET
        if content.depth:
            contents = _contents(
                self.writer.headings, content.depth, has_pages=is_booklet
            )
            first += [_PAGE_BREAK, contents]
        if front_matter.layout != PublicationKind.POSITION and not is_booklet:
            first.append(_PAGE_BREAK)
        self._fill("".join([*first, text]))
        self._add_notes()
        _number_lists(self.document, self.writer.numberings)
        accent = front_matter.accent
        _apply_layout(self.document, front_matter.language, accent or ACCENT)
        if accent:
            has_cover_page = front_matter.layout != PublicationKind.POSITION
            apply_design(self.document.styles, accent, has_cover_page=has_cover_page)
            keep_ending_together(self.document)
        if accent and front_matter.design:
            style_facts(self.document.styles, accent, is_booklet=is_booklet)
        if is_booklet:
            _request_page_numbers(self.document)
        self._add_header_and_footer()
        self._set_properties()
        _set_compatibility_mode(self.document)
        _drop_template_styles(self.document.part)

    def to_bytes(self) -> bytes:
        """Return the file's bytes, without timestamps so that they are reproducible."""
        original = io.BytesIO()
        packed = io.BytesIO()
        self.document.save(original)
        with zipfile.ZipFile(original) as before, zipfile.ZipFile(packed, "w") as after:
            for name in before.namelist():
                part = zipfile.ZipInfo(name)
                part.compress_type = zipfile.ZIP_DEFLATED
                after.writestr(part, before.read(name))
        return packed.getvalue()

    def _fill(self, markup: str) -> None:
        # Insert the markup as text before parsing: moving 100,000 elements between
        # documents takes minutes.
        part = self.document.part
        filled = _markup(part.element).replace(_BODY, _BODY + markup, 1)
        part._element = parse_xml(filled)  # noqa: SLF001 - parts have no other way in
        self.document = part.document
        _add_links(part, self.writer.links)

    def _add_notes(self) -> None:
        markup = _NOTES.format(namespaces=NAMESPACES, notes="".join(self.writer.notes))
        name = PackURI("/word/footnotes.xml")
        main = self.document.part
        part = Part(name, _FOOTNOTES, markup.encode(), main.package)
        main.relate_to(part, f"{_RELATIONSHIP}footnotes")
        _add_links(part, self.writer.note_links)

    def _draw(self, name: str, alt: str) -> str:
        """Return the markup for an image, no wider than the text."""
        image = self.pictures[name]
        width, height = size_of(image)
        display_width = round(printed_width(image) * 36_000)
        if name.startswith(MAP_PREFIX):
            display_width = Mm(MAP_WIDTH_MM)
        elif image.is_uploaded and self.front_matter.layout == PublicationKind.BOOKLET:
            display_width = min(display_width, _SHEET_WIDTH)
        picture = self.document.part.new_pic_inline(
            io.BytesIO(image.content),
            display_width,
            round(display_width * height / max(width, 1)),
        )
        # python-docx derives the id from the document's images, but the document is
        # still empty.
        number = next(self._picture_ids)
        picture.docPr.attrib.update(
            {"id": str(number), "name": f"Picture {number}", "descr": alt}
        )
        return f"<w:r><w:drawing>{_markup(picture)}</w:drawing></w:r>"

    def _add_header_and_footer(self) -> None:
        section = self.document.sections[0]
        section.different_first_page_header_footer = True
        section.header.paragraphs[0].text = self.front_matter.title or UNTITLED
        line = section.footer.paragraphs[0]
        page = field_start("PAGE")
        for element in _element(
            f"<w:p {{}}>{page}<w:r><w:t>1</w:t></w:r>{FIELD_END}</w:p>"
        ):
            line._p.append(element)  # noqa: SLF001 - fields have no other way in
        line.add_run(
            f" · {self.front_matter.footer}" if self.front_matter.footer else ""
        )

    def _set_properties(self) -> None:
        front_matter = self.front_matter
        properties = self.document.core_properties
        properties.title = front_matter.title or UNTITLED
        properties.subject = front_matter.subtitle
        properties.author = front_matter.group
        properties.last_modified_by = front_matter.group
        properties.keywords = front_matter.licence
        properties.language = front_matter.language
        properties.comments = ""
        properties.version = front_matter.version
        day = front_matter.as_of or _NO_DATE
        properties.created = properties.modified = datetime.combine(day, time())


def _styled(style: str, words: str) -> str:
    return f'<w:p><w:pPr><w:pStyle w:val="{style}"/></w:pPr>{words}</w:p>'


def _contents(
    headings: Sequence[tuple[int, str, str]], depth: int, *, has_pages: bool
) -> str:
    """Return a table of contents with links to the headings.

    Word adds page numbers when someone updates it. Requesting that update makes Word
    ask about fields when the file is opened, which editors of the paper are spared.
    """
    begin = field_start(rf'TOC \o "1-{depth}" \h \z \u')
    entries = [
        f'<w:hyperlink w:anchor="{name}" w:history="1">'
        f'<w:r><w:t xml:space="preserve">{escape_xml(text)}</w:t></w:r>'
        f"{_page_reference(name) if has_pages else ''}</w:hyperlink>"
        for level, name, text in headings
        if level <= depth
    ] or [""]
    levels = [level for level, _, _ in headings if level <= depth] or [1]
    if not has_pages:  # LibreOffice fills in no page reference within this field
        entries[0] = begin + entries[0]
        entries[-1] += FIELD_END
    lines = [
        _styled(f"TOC{level}", entry)
        for level, entry in zip(levels, entries, strict=True)
    ]
    return "".join([_styled("TOCHeading", "<w:r><w:t>Contents</w:t></w:r>"), *lines])


def _page_reference(bookmark: str) -> str:
    return "<w:r><w:tab/></w:r>" + field_start(rf"PAGEREF {bookmark} \h") + FIELD_END


def _request_page_numbers(document: Any) -> None:
    """Have the contents' page numbers filled in; only a word processor knows them."""
    tabs = document.styles["toc 1"].paragraph_format.tab_stops
    tabs.add_tab_stop(Emu(_WIDTH), WD_TAB_ALIGNMENT.RIGHT, WD_TAB_LEADER.DOTS)
    update = _element('<w:updateFields {} w:val="true"/>')
    document.settings.element.find(qn("w:compat")).addprevious(update)


def _apply_layout(document: Any, language: str, accent: str) -> None:
    """Set the document's styles, language and page size."""
    styles = document.styles
    _set_fonts(styles, accent)
    for markup in _custom_styles(accent):
        styles.element.append(_element(markup))
    defaults = styles.element.find(qn("w:docDefaults"))
    properties = defaults.find(qn("w:rPrDefault")).find(qn("w:rPr"))
    for existing in properties.findall(qn("w:lang")):
        properties.remove(existing)
    properties.append(_element(f'<w:lang {{}} w:val="{language}"/>'))
    for section in document.sections:
        is_landscape = section.orientation == WD_ORIENTATION.LANDSCAPE
        section.page_width = Mm(297 if is_landscape else 210)
        section.page_height = Mm(210 if is_landscape else 297)
        section.left_margin = section.right_margin = Mm(24)
        section.top_margin = section.bottom_margin = Mm(25)
        section.header_distance = section.footer_distance = Mm(12.7)
        section.gutter = 0


def _drop_template_styles(part: Any) -> None:
    """Remove python-docx's copy of the styles for Word 2010, which lacks ours."""
    for key, relationship in [*part.rels.items()]:
        if relationship.reltype.endswith("/stylesWithEffects"):
            del part.rels[key]


def _set_compatibility_mode(document: Any) -> None:
    for setting in document.settings.element.iter(qn("w:compatSetting")):
        if setting.get(qn("w:name")) == "compatibilityMode":
            setting.set(qn("w:val"), _COMPATIBILITY_MODE)


def _number_lists(document: Any, starts: list[int]) -> None:
    """Add one bullet list definition, and a numbered one for each start value."""
    definitions = [_abstract_numbering(_BULLETS_ID), _abstract_numbering(_NUMBERS_ID)]
    for list_id, start in enumerate([None, *starts], BULLETS):
        kind = _BULLETS_ID if start is None else _NUMBERS_ID
        overrides = "".join(
            f'<w:lvlOverride w:ilvl="{level}"><w:startOverride w:val="{start}"/>'
            "</w:lvlOverride>"
            for level in range(0 if start is None else 9)
        )
        inside = f'<w:abstractNumId w:val="{kind}"/>{overrides}'
        definitions.append(f'<w:num {{}} w:numId="{list_id}">{inside}</w:num>')
    numbering = document.part.numbering_part.element
    del numbering[:]
    numbering.extend(map(_element, definitions))


def _set_fonts(styles: Any, accent_code: str) -> None:
    accent = RGBColor.from_string(accent_code)
    muted = RGBColor.from_string(_MUTED)
    normal = styles["Normal"]
    normal.font.name = _FONT
    normal.font.size = Pt(11)
    normal.paragraph_format.space_after = Pt(6)
    for level, size in _SIZES.items():
        style = styles[f"Heading {level}"]
        style.font.name = _FONT
        style.font.size = Pt(size)
        style.font.bold = True
        style.font.italic = False
        style.font.color.rgb = accent
        style.paragraph_format.space_before = Pt(size)
        style.paragraph_format.space_after = Pt(4)
    for name, size, colour in (("Title", 30, accent), ("Subtitle", 14, muted)):
        font = styles[name].font
        font.name = _FONT
        font.size = Pt(size)
        font.italic = False
        font.color.rgb = colour
    styles["Quote"].font.color.rgb = muted
    for name in ("Header", "Footer"):
        styles[name].font.size = Pt(8.5)
        styles[name].font.color.rgb = muted


def _custom_styles(accent: str) -> list[str]:
    small = '<w:spacing w:before="20" w:after="20"/>'
    shade = '<w:shd w:val="clear" w:color="auto" w:fill="F3F6FA"/>'
    monospace = '<w:rFonts w:ascii="Consolas" w:hAnsi="Consolas"/><w:sz w:val="19"/>'
    contents = '<w:spacing w:after="40"/><w:ind w:left="{}"/>'
    muted = f'<w:color w:val="{_MUTED}"/>'
    link = f'<w:color w:val="{accent}"/><w:u w:val="single"/>'
    return [
        _paragraph_style(BOX, "Box", BOX_SHAPE),
        _paragraph_style(BOX_FACTS, "Box Facts", BOX_SHAPE, muted + _SMALL),
        _paragraph_style("CoverLine", "Cover Line", "", muted),
        _paragraph_style("Listing", "Listing", shade, monospace),
        _paragraph_style("TableText", "Table Text", small, _SMALL),
        _paragraph_style("FootnoteText", "footnote text", small, _SMALL, custom=0),
        *(
            _paragraph_style(
                f"TOC{level}", f"toc {level}", contents.format(indent), custom=0
            )
            for level, indent in ((1, 0), (2, 280), (3, 560))
        ),
        _character_style("Hyperlink", "Hyperlink", link),
        _character_style("FootnoteReference", "footnote reference", _SUPERSCRIPT),
    ]


def _paragraph_style(
    element_id: str, name: str, shape: str, text: str = "", custom: int = 1
) -> str:
    return (
        f'<w:style {{}} w:type="paragraph" w:customStyle="{custom}" '
        f'w:styleId="{element_id}"><w:name w:val="{name}"/><w:basedOn w:val="Normal"/>'
        f"<w:qFormat/><w:pPr>{shape}</w:pPr><w:rPr>{text}</w:rPr></w:style>"
    )


def _character_style(element_id: str, name: str, text: str) -> str:
    return (
        f'<w:style {{}} w:type="character" w:styleId="{element_id}">'
        f'<w:name w:val="{name}"/><w:rPr>{text}</w:rPr></w:style>'
    )


def _abstract_numbering(element_id: int) -> str:
    levels = "".join(
        _level(at, is_bullets=element_id == _BULLETS_ID) for at in range(9)
    )
    return (
        f'<w:abstractNum {{}} w:abstractNumId="{element_id}">'
        f'<w:multiLevelType w:val="multilevel"/>{levels}</w:abstractNum>'
    )


def _level(level: int, *, is_bullets: bool) -> str:
    form = "bullet" if is_bullets else "decimal"
    bullet = _BULLET_CHARS[level % len(_BULLET_CHARS)]
    text = bullet if is_bullets else f"%{level + 1}."
    indent = (level + 1) * 360
    return (
        f'<w:lvl w:ilvl="{level}"><w:start w:val="1"/><w:numFmt w:val="{form}"/>'
        f'<w:lvlText w:val="{text}"/><w:lvlJc w:val="left"/>'
        f'<w:pPr><w:ind w:left="{indent}" w:hanging="360"/></w:pPr></w:lvl>'
    )


def _element(markup: str) -> Any:
    return parse_xml(markup.replace("{}", NAMESPACES, 1))


def _markup(element: Any) -> str:
    return str(import_module("lxml.etree").tostring(element, encoding="unicode"))


def _add_links(part: Any, links: Mapping[str, str]) -> None:
    kind = f"{_RELATIONSHIP}hyperlink"
    for address, name in links.items():
        part.rels.add_relationship(kind, address, name, is_external=True)
