"""The XML parts and styles of a .docx file (ECMA-376), and helpers to edit them."""

from bot.documents.archive import A, M, OfficeArchive, Relationship, W, Xml

MAIN = "word/document.xml"
VAL = f"{W}val"


class WordPackage:
    """A Word file's XML trees. Changing them leaves the archive as it is."""

    def __init__(self, data: bytes | OfficeArchive) -> None:
        self.archive = OfficeArchive(data) if isinstance(data, bytes) else data
        self.main = self.archive.main
        self._trees: dict[str, Xml] = {}
        styles = (style for part in self.parts("styles") for style in part)
        self._styles = {style.get(f"{W}styleId"): style for style in styles}
        self._styles.pop(None, None)
        self._chains: dict[str | None, list[Xml]] = {}

    @property
    def document(self) -> Xml:
        """The main document part."""
        return self._tree(self.main)

    @property
    def stories(self) -> list[Xml]:
        """The parts with the paper's text: the main text and its notes."""
        return [self.document, *self.parts("footnotes"), *self.parts("endnotes")]

    def parts(self, kind: str) -> list[Xml]:
        """Return the parts of one relationship type, such as "header"."""
        relationships = self.archive.relationships(self.main).values()
        names = [entry.target for entry in relationships if entry.kind == kind]
        unique = dict.fromkeys(names or [f"word/{kind}.xml"])
        return [self._tree(name) for name in unique if name in self.archive]

    def part(self, relationship: str) -> Xml | None:
        """Return the part that the main text refers to by this id."""
        entry = self.archive.relationships(self.main).get(relationship)
        if entry is None or entry.target not in self.archive:
            return None
        return self._tree(entry.target)

    def relationships(self, part: Xml) -> dict[str, Relationship]:
        """Return the links and images of one of the parts, by id."""
        name = next(name for name, tree in self._trees.items() if tree is part)
        return self.archive.relationships(name)

    def styles(self, style_id: str | None) -> list[Xml]:
        """Return a style and those it is based on, the most specific first."""
        if style_id not in self._chains:
            chain: dict[str | None, Xml] = {}
            name = style_id
            while name in self._styles and name not in chain:
                chain[name] = self._styles[name]
                name = value(chain[name], "basedOn")
            self._chains[style_id] = [*chain.values()]
        return self._chains[style_id]

    def style_name(self, style_id: str | None) -> str:
        """Return a style's name in lower case, or "" if it is not defined."""
        return (value(self._styles.get(style_id), "name") or "").lower()

    def _tree(self, name: str) -> Xml:
        if name not in self._trees:
            self._trees[name] = self.archive.parse(name)
        return self._trees[name]


def child(element: Xml, *path: str) -> Xml | None:
    """Return the element at a path of WordprocessingML names."""
    for name in path:
        if element is not None:
            element = next(element.iterchildren(W + name), None)
    return element


def value(element: Xml, *path: str) -> str | None:
    """Return the ``w:val`` of the element at a path."""
    target = child(element, *path)
    return None if target is None else target.get(VAL)


def number(text: str | None, default: int = 0) -> int:
    """Parse an integer of up to six digits, or return the default."""
    digits = (text or "").partition(".")[0]
    return int(digits[:6]) if digits.isdecimal() else default


def is_on(toggle: Xml | None) -> bool:
    """Whether a property such as ``w:vanish`` is there and not switched off."""
    return toggle is not None and toggle.get(VAL) not in {"0", "false", "off"}


def add(parent: Xml, name: str, val: str | None = None) -> Xml:
    """Append a WordprocessingML element and return it."""
    element = parent.makeelement(W + name, {} if val is None else {VAL: val})
    parent.append(element)
    return element


def make_run(sibling: Xml, text: str) -> Xml:
    """Return a new run of plain text for the document that ``sibling`` is in."""
    run = sibling.makeelement(f"{W}r")
    add(run, "t").text = text
    return run


def replace_element(element: Xml, *others: Xml) -> None:
    """Replace an element with others, or remove it if none are given."""
    if (parent := element.getparent()) is not None:
        for other in others:
            element.addprevious(other)
        parent.remove(element)


def text_of(element: Xml) -> str:
    """Return all text in an element, with a space between paragraphs."""
    breaks = (f"{W}p", f"{A}p", f"{W}tab", f"{W}br")
    nodes = element.iter(f"{W}t", f"{W}delText", f"{M}t", f"{A}t", *breaks)
    texts = []
    for node in nodes:
        if node.tag in breaks:
            texts.append(" ")
        elif node.text:
            texts.append(node.text)
    return " ".join("".join(texts).split())
