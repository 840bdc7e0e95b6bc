"""Builds Word files from the WordprocessingML that Word itself produces."""

import re
import zipfile
from io import BytesIO
from xml.sax.saxutils import escape

import docx

_SCHEMAS = "http://schemas.openxmlformats.org"
NAMESPACES = " ".join(
    f'xmlns:{prefix}="{address}"'
    for prefix, address in {
        "w": f"{_SCHEMAS}/wordprocessingml/2006/main",
        "r": f"{_SCHEMAS}/officeDocument/2006/relationships",
        "m": f"{_SCHEMAS}/officeDocument/2006/math",
        "a": f"{_SCHEMAS}/drawingml/2006/main",
        "c": f"{_SCHEMAS}/drawingml/2006/chart",
        "dgm": f"{_SCHEMAS}/drawingml/2006/diagram",
        "wp": f"{_SCHEMAS}/drawingml/2006/wordprocessingDrawing",
        "mc": f"{_SCHEMAS}/markup-compatibility/2006",
        "w14": "http://schemas.microsoft.com/office/word/2010/wordml",
        "w15": "http://schemas.microsoft.com/office/word/2012/wordml",
        "v": "urn:schemas-microsoft-com:vml",
    }.items()
)
# Lists by numbering id: the format and label of the first two levels.
BULLETS, NUMBERS, LETTERS, OUTLINE, ROMAN = range(700, 705)
_LISTS = {
    BULLETS: (("bullet", "•"), ("bullet", "o")),
    NUMBERS: (("decimal", "%1."), ("decimal", "%2.")),
    LETTERS: (("lowerLetter", "%1)"), ("bullet", "o")),
    OUTLINE: (("decimal", "%1."), ("decimal", "%1.%2")),
    ROMAN: (("upperRoman", "(%1)"), ("lowerLetter", "%2.")),
}
_STYLES = (
    '<w:style w:type="character" w:styleId="Aside"><w:name w:val="Aside"/>'
    "<w:rPr><w:vanish/></w:rPr></w:style>"
    '<w:style w:type="paragraph" w:styleId="Kapitel"><w:name w:val="Kapitel"/>'
    '<w:basedOn w:val="Heading1"/></w:style>'
)


def run(text, properties=""):
    inside = f'<w:t xml:space="preserve">{escape(text)}</w:t>'
    return f"<w:r><w:rPr>{properties}</w:rPr>{inside}</w:r>"


def _markup(parts):
    return "".join(part if part.startswith("<") else run(part) for part in parts)


def para(*parts, properties="", style=""):
    """Return a paragraph of texts and markup."""
    properties = f'<w:pStyle w:val="{style}"/>' * bool(style) + properties
    return f"<w:p {NAMESPACES}><w:pPr>{properties}</w:pPr>{_markup(parts)}</w:p>"


def heading(text, level=1):
    return para(text, style=f"Heading{level}")


def item(numbering, *parts, level=0, style=""):
    position = f'<w:ilvl w:val="{level}"/><w:numId w:val="{numbering}"/>'
    return para(*parts, properties=f"<w:numPr>{position}</w:numPr>", style=style)


def cell(content="", *, span=1, merge=None):
    properties = f'<w:gridSpan w:val="{span}"/>'
    properties += f'<w:vMerge w:val="{merge}"/>' if merge else ""
    inside = content if content.startswith("<") else para(content)
    return f"<w:tc><w:tcPr>{properties}</w:tcPr>{inside}</w:tc>"


def row(*cells, skip=0):
    inside = "".join(
        content if content.startswith("<w:tc>") else cell(content) for content in cells
    )
    return f'<w:tr><w:trPr><w:gridBefore w:val="{skip}"/></w:trPr>{inside}</w:tr>'


def table(*rows, widths=()):
    grid = "".join(f'<w:gridCol w:w="{width}"/>' for width in widths)
    return f"<w:tbl><w:tblPr/><w:tblGrid>{grid}</w:tblGrid>{''.join(rows)}</w:tbl>"


def simple_field(instruction, result):
    return f"<w:fldSimple w:instr='{instruction}'>{run(result)}</w:fldSimple>"


def field(instruction, result, data=""):
    """Return a complex field; Word may split its instruction anywhere."""
    mark = '<w:r><w:fldChar w:fldCharType="{}">{}</w:fldChar></w:r>'.format
    instructions = "".join(
        f'<w:r><w:instrText xml:space="preserve">{part}</w:instrText></w:r>'
        for part in (instruction[:14], instruction[14:])
    )
    value = mark("separate", "") + run(result) if result else ""
    return mark("begin", data) + instructions + value + mark("end", "")


def tracked(kind, text, author="An editor"):
    inside = run(text)
    inside = re.sub(r"w:t\b", "w:delText", inside) if kind == "del" else inside
    return f'<w:{kind} w:id="1" w:author="{author}">{inside}</w:{kind}>'


def control(*content, properties=""):
    """Return a content control around runs, paragraphs or cells."""
    inside = f"<w:sdtContent>{_markup(content)}</w:sdtContent>"
    return f"<w:sdt><w:sdtPr>{properties}</w:sdtPr>{inside}</w:sdt>"


def bookmark(name, content=""):
    start = f'<w:bookmarkStart w:id="{name}" w:name="{name}"/>'
    return f'{start}{content}<w:bookmarkEnd w:id="{name}"/>'


def math(text):
    return f"<m:r><m:t>{text}</m:t></m:r>"


def drawing(content, name="A drawing"):
    graphic = f"<a:graphic><a:graphicData>{content}</a:graphicData></a:graphic>"
    inline = f'<wp:inline><wp:docPr id="99" name="{name}"/>{graphic}</wp:inline>'
    return f"<w:r><w:drawing>{inline}</w:drawing></w:r>"


def text_box(*paragraphs):
    """Return a text box as Word stores it: twice."""
    box = f"<w:txbxContent>{''.join(paragraphs)}</w:txbxContent>"
    new = drawing(box).removeprefix("<w:r>").removesuffix("</w:r>")
    old = f"<w:pict><v:shape><v:textbox>{box}</v:textbox></v:shape></w:pict>"
    alternatives = (
        f'<mc:Choice Requires="w14">{new}</mc:Choice><mc:Fallback>{old}</mc:Fallback>'
    )
    return f"<w:r><mc:AlternateContent>{alternatives}</mc:AlternateContent></w:r>"


class WordBuilder:
    """Adds blocks to a new or existing Word file."""

    def __init__(self, content=None):
        if content is None:
            output = BytesIO()
            docx.Document().save(output)
            content = output.getvalue()
        with zipfile.ZipFile(BytesIO(content)) as file:
            self.files = {name: file.read(name) for name in file.namelist()}
        self.notes = 900
        self._insert("word/styles.xml", "</w:styles>", _STYLES)
        for list_id, levels in _LISTS.items():
            self._insert("word/numbering.xml", "</w:numbering>", _list(list_id, levels))

    def _insert(self, name, before, markup):
        text = self.files[name].decode()
        at = text.rindex(before)
        self.files[name] = (text[:at] + markup + text[at:]).encode()

    def part(self, kind, markup):
        """Add a part and return its relationship id."""
        self.files[f"word/{kind}.xml"] = markup.encode()
        relation = f"{_SCHEMAS}/officeDocument/2006/relationships/{kind}"
        relationship = (
            f'<Relationship Id="{kind}" Type="{relation}" Target="{kind}.xml"/>'
        )
        self._insert("word/_rels/document.xml.rels", "</Relationships>", relationship)
        return kind

    def note(self, *parts, kind="footnote", properties=""):
        """Add a note and return its reference mark."""
        if f"word/{kind}s.xml" not in self.files:
            self.part(f"{kind}s", f"<w:{kind}s {NAMESPACES}></w:{kind}s>")
        self.notes += 1
        note = f'<w:{kind} w:id="{self.notes}">{para(*parts)}</w:{kind}>'
        self._insert(f"word/{kind}s.xml", f"</w:{kind}s>", note)
        mark = f'<w:{kind}Reference w:id="{self.notes}"/>'
        return f"<w:r><w:rPr>{properties}</w:rPr>{mark}</w:r>"

    def save(self, *blocks, after=None):
        """Return the file with blocks at its end, or after a paragraph's text."""
        text = self.files["word/document.xml"].decode()
        at = text.rindex("<w:sectPr")
        if after:
            at = text.index("</w:p>", text.index(after)) + len("</w:p>")
        main = (text[:at] + "".join(blocks) + text[at:]).encode()
        output = BytesIO()
        with zipfile.ZipFile(output, "w") as file:
            for name, content in (self.files | {"word/document.xml": main}).items():
                file.writestr(name, content)
        return output.getvalue()


def without_bookmarks(content):
    word = WordBuilder(content)
    main = word.files["word/document.xml"]
    word.files["word/document.xml"] = re.sub(rb"<w:bookmark[^>]*>", b"", main)
    return word.save()


def _list(list_id, levels):
    inside = "".join(
        f'<w:lvl w:ilvl="{at}"><w:start w:val="1"/><w:numFmt w:val="{form}"/>'
        f'<w:lvlText w:val="{label}"/></w:lvl>'
        for at, (form, label) in enumerate(levels)
    )
    return (
        f'<w:abstractNum w:abstractNumId="{list_id}">{inside}</w:abstractNum>'
        f'<w:num w:numId="{list_id}"><w:abstractNumId w:val="{list_id}"/></w:num>'
    )
