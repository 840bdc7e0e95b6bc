"""Unwraps the links in a Word file, across runs, line breaks and paragraphs."""

from collections.abc import Collection, Iterator

from bot.domain.common.files.html_tree import HtmlElement
from bot.domain.common.pasting.wrapped_links import (
    continuations,
    unwrap_links,
    with_whole_links,
)


def restore_links(root: HtmlElement, paragraph_tags: Collection[str]) -> None:
    """Replace each wrapped link with its original, in the text and in hyperlinks."""
    for element in root.walk():
        if element.tag in paragraph_tags:
            _join_runs(element)
        elif any(child.tag == "p" for child in element.elements()):
            _join_paragraphs(element)
        if "href" in element.attributes:
            element.attributes["href"] = unwrap_links(element.attributes["href"])
        element.children = [
            unwrap_links(child) if isinstance(child, str) else child
            for child in element.children
        ]


def _join_paragraphs(parent: HtmlElement) -> None:
    """Join the lines of a link; in a pasted email, each line is a paragraph."""
    children = parent.children
    texts = [each if isinstance(each, str) else f"{each.text()}\n" for each in children]
    for at in reversed(continuations(texts)):
        match children[at - 1 : at + 1]:
            case [HtmlElement(tag="p") as first, HtmlElement(tag="p") as second]:
                first.children += [HtmlElement("br"), *second.children]
                del children[at]


def _join_runs(paragraph: HtmlElement) -> None:
    nodes = [*_text_nodes(paragraph)]
    texts = with_whole_links([text for *_, text in nodes])
    for (parent, at, old), new in zip(nodes, texts, strict=True):
        if new == old:
            continue
        parent.children[at] = new
        for link in paragraph.find("a"):
            if link.attributes.get("href") == old:
                link.attributes["href"] = new


def _text_nodes(element: HtmlElement) -> Iterator[tuple[HtmlElement, int, str]]:
    for at, node in enumerate(element.children):
        if isinstance(node, str):
            yield element, at, node
        elif node.tag == "br":
            yield element, at, "\n"
        else:
            yield from _text_nodes(node)
