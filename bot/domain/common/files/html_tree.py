"""A tree of HTML elements, for the paper's pages and the text of Word files."""

from collections.abc import Iterator
from dataclasses import dataclass, field


@dataclass(slots=True)
class HtmlElement:
    """An HTML element whose children are elements and strings."""

    tag: str
    attributes: dict[str, str] = field(default_factory=dict)
    children: list[HtmlElement | str] = field(default_factory=list)

    @property
    def anchor(self) -> str:
        """The id attribute, or an empty string."""
        return self.attributes.get("id", "")

    @property
    def kind(self) -> str:
        """The class attribute, or an empty string."""
        return self.attributes.get("class", "")

    def elements(self) -> Iterator[HtmlElement]:
        """Yield the child elements."""
        return (child for child in self.children if isinstance(child, HtmlElement))

    def walk(self) -> Iterator[HtmlElement]:
        """Yield this element and its descendants in document order."""
        yield self
        for child in self.elements():
            yield from child.walk()

    def find(self, *tags: str) -> Iterator[HtmlElement]:
        """Yield every element with one of the tags, in document order."""
        return (element for element in self.walk() if element.tag in tags)

    def text(self) -> str:
        """Return the text content."""
        return "".join(
            child if isinstance(child, str) else child.text() for child in self.children
        )
