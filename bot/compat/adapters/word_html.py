"""The reader of a Word file that mammoth has converted to HTML."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace

from bot.documents.word.numbering import _DELIMITER
from bot.domain.common.files.html_tree import HtmlElement
from bot.paper_import.word.blocks import (
    WordComment,
    WordHtmlReader,
    WordText,
    _plain_text,
)

_LISTS = {"ul", "ol"}
_BACK_LINKS = ("#footnote-ref-", "#endnote-ref-", "#comment-ref-")


@dataclass
class Reading:
    """The HTML of a file; ``authors`` wrote its comments, by their numbers."""

    root: HtmlElement
    authors: Mapping[str, str]
    notes: dict[str, str] = field(default_factory=dict)
    remarks: dict[str, WordComment] = field(default_factory=dict)
    cited: dict[str, str] = field(default_factory=dict)
    pictures: list[str] = field(default_factory=list)

    def text(self) -> WordText:
        """Return the file's blocks, with their footnotes and comments."""
        root = _without_back_links(self.root)
        for term, comment in zip(root.find("dt"), root.find("dd"), strict=True):
            name = term.anchor.removeprefix("comment-")
            text = "\n".join(filter(None, map(_plain_text, comment.elements())))
            self.remarks[name] = WordComment(
                author=self.authors.get(name, ""), text=text
            )
        body = HtmlElement(root.tag)
        for block in root.elements():
            is_notes = any(item.anchor for item in block.find("li"))
            if block.tag in _LISTS and not is_notes:
                body.children.extend(_items(block, 0))
            elif block.tag != "dl":
                body.children.append(block)
        reader = WordHtmlReader(
            body, self.remarks, self.notes, self.cited, self.pictures
        )
        return reader.text()


def _without_back_links(element: HtmlElement) -> HtmlElement:
    children = list[HtmlElement | str]()
    for child in element.children:
        if isinstance(child, str):
            children.append(child)
        elif not _is_back_link(child):
            children.append(_without_back_links(child))
    return replace(element, children=children)


def _is_back_link(element: HtmlElement) -> bool:
    return element.attributes.get("href", "").startswith(_BACK_LINKS)


def _items(block: HtmlElement, level: int) -> Iterator[HtmlElement]:
    """Yield a nested list as paragraphs that start with their level and label."""
    for number, item in enumerate(block.elements(), start=1):
        label = f"{number}." if block.tag == "ol" else ""
        nested = [child for child in item.elements() if child.tag in _LISTS]
        text = [child for child in item.children if child not in nested]
        prefix = f"{_DELIMITER}{level}{label}{_DELIMITER}"
        yield HtmlElement("p", children=[prefix, *text])
        for child in nested:
            yield from _items(child, level + 1)
