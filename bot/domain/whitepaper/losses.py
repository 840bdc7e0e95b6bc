"""Content of an imported file that the paper cannot reproduce."""

from enum import StrEnum
from typing import NamedTuple


class LossKind(StrEnum):
    """The kinds of loss, most serious first.

    The value is the preview's text, and is stored with pending imports.
    """

    UNREAD = "Left out, because I couldn't read it"
    HIDDEN = "Hidden text is left out"
    CHART = "Charts are left out (paste them as pictures to keep them)"
    PICTURE = "Pictures are left out unless they are embedded JPEG, PNG, WebP or GIF"
    MANY_PICTURES = "Only 30 new pictures are imported from one file. Left out"
    PICTURE_LINKED = "Pictures that are not in the file become links"
    SHAPE = "Drawn shapes are left out"
    OBJECT = "The content of embedded files is left out"
    CROPPED = "Cropped pictures are shown whole"
    STRUCK = "Struck-out text loses its line"
    DIAGRAM = "SmartArt becomes plain text"
    EQUATION = "Equations become plain text"
    MERGED = "Merged cells are split, with the text in the first cell"
    NESTED = "A table inside a cell or a note becomes lines of text"
    NUMBERING = "These list labels become numbers"
    HEADING_NUMBER = "Headings lose their numbers"
    LONG_TITLE = "Long titles are shortened"
    COMPOSED = "The automatic text will stay until someone writes their own for"
    NO_BASE = (
        "I no longer have the draft that this file was made from, so I may have missed "
        "edits outside the marked sections"
    )
    TITLE = "The paper keeps its own title and subtitle instead of"
    ENDNOTE = "Endnotes become footnotes"
    MARGIN = "Page headers and footers are left out"
    CONTENTS = "The table of contents is replaced by the paper's own"
    HTML = "HTML tags are printed as text"
    METADATA = "The front matter is left out"


class Loss(NamedTuple):
    """An item that is omitted or altered; ``text`` helps to find it in the file."""

    kind: str
    text: str = ""
