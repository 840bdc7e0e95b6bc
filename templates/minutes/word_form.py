"""Makes the tables of the Word template easy to fill in."""

from io import BytesIO
from typing import Any

lazy from docx import Document
lazy from docx.oxml.parser import parse_xml

from bot.domain.common.files.documents import BLANK_CONTROL

_NAMESPACE = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
_SIDES = ("top", "left", "bottom", "right", "insideH", "insideV")
_LINE = 'w:val="single" w:sz="4" w:space="0" w:color="8A94A3"'
_ABOVE_ROWS = "//w:tbl/preceding-sibling::*[1][self::w:p] | //w:tr[1]//w:p"
_STATUS = "Status"
_CHOICES = ("Open", "Done", "Dropped")
# Blank, because words would be printed in a PDF. It is wide enough to be clicked.
_PROMPT = "\xa0" * 24
_TEXT_WIDTH = 5_832_000  # EMU: 162 mm
# Relative widths by header.
_USUAL_SHARE = 28
_SHARES = {"No.": 17, "Action": 40, "Who": 29, "Due": 24, _STATUS: 28}
_SHARES |= dict.fromkeys(("Cluster", "For approval", "Finished"), 70)


def as_form(content: bytes) -> bytes:
    """Give a Word file's tables ruled cells, fixed widths and a list of statuses."""
    document: Any = Document(BytesIO(content))
    for borders in document.element.xpath("//w:tblBorders"):
        borders[:] = [_element(side, attributes=_LINE) for side in _SIDES]
    for table in document.tables:
        _lay_out(table)
    # A heading stays with the hint below it, and both with the table's first rows.
    for paragraph in document.element.xpath(_ABOVE_ROWS):
        paragraph.get_or_add_pPr().keepNext_val = True
    file = BytesIO()
    document.save(file)
    return file.getvalue()


def _lay_out(table: Any) -> None:
    names = [cell.text.strip() for cell in table.rows[0].cells]
    shares = [_SHARES.get(name, _USUAL_SHARE) for name in names]
    table.autofit = False
    for column, name, share in zip(table.columns, names, shares, strict=True):
        column.width = _TEXT_WIDTH * share // sum(shares)
        for at, cell in enumerate(column.cells):
            cell.width = column.width
            if at and name == _STATUS:
                _add_combo_box(cell.paragraphs[0])


def _add_combo_box(paragraph: Any) -> None:
    """Put a paragraph's text, if any, in a list that can be typed over."""
    text = paragraph.text.strip()
    state = "" if text else "<w:showingPlcHdr/>"
    items = (f'<w:listItem w:displayText="{c}" w:value="{c}"/>' for c in _CHOICES)
    control = _element(
        "sdt",
        f'<w:sdtPr><w:alias w:val="{_STATUS}"/><w:tag w:val="{BLANK_CONTROL}"/>{state}'
        f"<w:comboBox>{''.join(items)}</w:comboBox></w:sdtPr><w:sdtContent/>",
    )
    run = paragraph.clear().add_run(text or _PROMPT).element
    run.addprevious(control)
    control[-1].append(run)


def _element(tag: str, inside: str = "", *, attributes: str = "") -> Any:
    return parse_xml(f'<w:{tag} xmlns:w="{_NAMESPACE}" {attributes}>{inside}</w:{tag}>')
