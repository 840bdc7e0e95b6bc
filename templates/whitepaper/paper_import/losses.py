"""How a preview describes what an import leaves out or alters."""

from bot.domain.whitepaper.paper_import.reimport import LossKind

LOSS_LABELS = {
    LossKind.UNREAD: "Left out, because I couldn't read it",
    LossKind.ERASED: (
        "Someone's data has been deleted, so what seems to be their name is shown as "
        "[…], and any comments and tracked changes under it are left out. If that's "
        "someone else, use a new draft"
    ),
    LossKind.HIDDEN: "Hidden text is left out",
    LossKind.CHART: "Charts are left out (paste them as pictures to keep them)",
    LossKind.PICTURE: (
        "Pictures are left out unless they are embedded JPEG, PNG, WebP or GIF"
    ),
    LossKind.LARGE_PICTURE: (
        "Pictures that are too large (over 10 MB or 25 megapixels) are left out"
    ),
    LossKind.SIMILAR_PICTURE: (
        "A picture that looks almost the same as before is taken to be compressed, and "
        "the original is kept. If you edited it, upload it with /practice picture"
    ),
    LossKind.MANY_PICTURES: "Only 30 new pictures are imported from one file. Left out",
    LossKind.PICTURE_LINKED: "Pictures that are not in the file become links",
    LossKind.SHAPE: "Drawn shapes are left out",
    LossKind.OBJECT: "The content of embedded files is left out",
    LossKind.CROPPED: "Cropped pictures are shown whole",
    LossKind.TURNED: (
        "Pictures lose any rotation or flip set in Word (rotate the image file and "
        "insert it again)"
    ),
    LossKind.RESIZED: "Pictures are printed at the standard size, not as set in Word",
    LossKind.PAGE_REFERENCE: (
        "Page references become fixed text and may be wrong (name the section instead)"
    ),
    LossKind.STRUCK: "Struck-out text loses its line",
    LossKind.DIAGRAM: "SmartArt becomes plain text",
    LossKind.EQUATION: "Equations become plain text",
    LossKind.MERGED: "Merged cells are split, with the text in the first cell",
    LossKind.NESTED: "A table inside a cell or a note becomes lines of text",
    LossKind.NUMBERING: "These list labels become numbers",
    LossKind.HEADING_NUMBER: "Headings lose their numbers",
    LossKind.HEADING_LEVEL: "These headings keep the level that they had in the draft",
    LossKind.LONG_TITLE: "Long titles are shortened",
    LossKind.COMPOSED: (
        "The automatic text will stay until someone writes their own for"
    ),
    LossKind.NO_BASE: (
        "I no longer have the draft that this file was made from, so I may have missed "
        "edits outside the marked sections"
    ),
    LossKind.TITLE: "The paper keeps its own title and subtitle instead of",
    LossKind.ENDNOTE: "Endnotes become footnotes",
    LossKind.MARGIN: "Page headers and footers are left out",
    LossKind.CONTENTS: "The table of contents is replaced by the paper's own",
    LossKind.HTML: "HTML tags are printed as text",
    LossKind.METADATA: "The front matter is left out",
}
