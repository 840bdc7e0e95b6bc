"""The pictures in a Word file: those that went out with it, and those that are new."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from bot.domain.errors import InvalidInputError
from bot.domain.pictures import PASTED, Picture, pasted_name
from bot.domain.whitepaper.editions import OWN_PICTURES
from templates.documents.photos import made_small
from templates.documents.word_pieces import letters

# The smallest picture there is: that one stands there matters, not what is on it.
_DOT = bytes.fromhex(
    "89504e470d0a1a0a0000000d49484452000000010000000108060000001f15c4890000000d49444154"
    "789c6360606060000000050001a5f645400000000049454e44ae426082"
)
_MOST_NEW = 30


@dataclass(slots=True)
class Album:
    """Names the pictures of a file that was made from ``markdown``.

    What the paper draws is known by its words (``drawn``), all else by its content.
    """

    markdown: str = ""
    drawn: dict[str, str] = field(default_factory=dict)
    new: dict[str, Picture] = field(default_factory=dict)
    seen: dict[bytes, str] = field(default_factory=dict)

    def dots(self) -> Sequence[Picture]:
        """Return what stands for each picture of the edition, to write it again."""
        names = (*OWN_PICTURES, *PASTED.findall(self.markdown))
        self.seen |= {_DOT + name.encode(): name for name in names}
        return [Picture(name=n, alt="", content=dot) for dot, n in self.seen.items()]

    def __call__(self, image: Any) -> Mapping[str, str]:
        """Tell mammoth the name of a picture; none for what cannot be printed."""
        alt = image.alt_text or ""
        with image.open() as file:
            data = file.read()
        if data not in self.seen:
            self.seen[data] = self.drawn.get(letters(alt)) or self._pasted(data, alt)
        if self.seen[data] in OWN_PICTURES:
            self.drawn[letters(alt)] = self.seen[data]
        return {"src": self.seen[data]}

    def _pasted(self, data: bytes, alt: str) -> str:
        if pasted_name(data) in self.markdown:
            return pasted_name(data)
        if len(self.new) >= _MOST_NEW:
            return ""
        try:
            small = made_small(data)
        except InvalidInputError:
            return ""
        name = pasted_name(small)
        self.new[name] = Picture(name=name, alt=alt, content=small)
        return name
