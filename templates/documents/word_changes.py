"""A Word file that comes back: what it says, and what was tracked in it.

mammoth reads the file, whichever program wrote it. A file with tracked changes says two
things: what it says when all of them are declined, and when all are accepted.
"""

import zipfile
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from importlib import import_module
from io import BytesIO
from typing import Any

from bot.domain.errors import InvalidInputError
from bot.domain.pictures import PASTED, Picture, pasted_name
from bot.domain.whitepaper.editions import OWN_PICTURES
from bot.domain.whitepaper.markers import rejected
from templates.documents.pages import read_tree
from templates.documents.photos import made_small
from templates.documents.word import MAIN, PASSWORD, require_available, require_readable
from templates.documents.word_pieces import Reading, WordText, letters

_REMARKS = "word/comments.xml"
_LOCKED = (
    "It has a password, or it is an old .doc file. Save it as .docx without a password."
)
_OTHER = "It is no .docx file. Open it, save it as .docx, and send that one."
_BROKEN = "It is damaged. Save it once more as .docx, and send that file."
_STYLES = """
p[style-name^='toc'] => !
p[style-name^='TOC'] => !
p[style-name='Quote'] => blockquote > p:fresh
p[style-name='Intense Quote'] => blockquote > p:fresh
p[style-name='Listing'] => pre:separator('\\n')
r[style-name='Code'] => code
comment-reference => sup
"""
_FIXED_WIDTH = {"Consolas", "Courier New", "Liberation Mono", "Menlo"}
_W = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}"
# Declining a change is accepting its opposite.
_OPPOSITE = {
    f"{_W}ins": f"{_W}del",
    f"{_W}del": f"{_W}ins",
    f"{_W}moveTo": f"{_W}del",
    f"{_W}moveFrom": f"{_W}ins",
    f"{_W}delText": f"{_W}t",
}
_TRACKED = {f"{_W}ins", f"{_W}del", f"{_W}moveTo", f"{_W}moveFrom"}
# The smallest picture there is: that one stands there matters, not what is on it.
_DOT = bytes.fromhex(
    "89504e470d0a1a0a0000000d49484452000000010000000108060000001f15c4890000000d49444154"
    "789c6360606060000000050001a5f645400000000049454e44ae426082"
)
_MOST_NEW = 30


@dataclass(frozen=True, slots=True, kw_only=True)
class WordFile:
    """An edited file: as it is without its tracked changes, and with them.

    ``tracked`` is who put in or took out which letters.
    """

    plain: WordText
    accepted: WordText
    tracked: Sequence[tuple[str, str]] = ()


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


def read_word(data: bytes, album: Album | None = None) -> WordFile:
    """Return what an edited file says; ``album`` collects its pictures.

    Raises:
        ImportRejectedError: it cannot be opened, or is too large.
        NotInstalledError: the library is not installed.
    """
    require_available()
    if data.startswith(PASSWORD):
        raise rejected(_LOCKED)
    etree = import_module("lxml.etree")
    parser = etree.XMLParser(resolve_entities=False, no_network=True, huge_tree=True)
    try:
        with zipfile.ZipFile(BytesIO(data)) as file:
            require_readable(file)
            if MAIN not in file.namelist():
                raise rejected(_OTHER)
            tree = etree.fromstring(file.read(MAIN), parser)
            remarks = file.read(_REMARKS) if _REMARKS in file.namelist() else b"<none/>"
        comments = etree.fromstring(remarks, parser).iter(f"{_W}comment")
        authors = {e.get(f"{_W}id", ""): e.get(f"{_W}author", "") for e in comments}
        tracked = [*map(_tracked, tree.iter(*_TRACKED))]
        text = partial(_text, authors=authors, album=album or Album())
        accepted = text(data)
        plain = text(_declined(data, tree, etree)) if tracked else accepted
    except (zipfile.BadZipFile, KeyError, etree.XMLSyntaxError, OSError, ValueError):
        raise rejected(_BROKEN) from None
    return WordFile(plain=plain, accepted=accepted, tracked=tracked)


def _declined(data: bytes, tree: Any, etree: Any) -> bytes:
    """Return the same file with every tracked change turned into its opposite."""
    for each in tree.iter(*_OPPOSITE):
        each.tag = _OPPOSITE[each.tag]
    made = BytesIO()
    with zipfile.ZipFile(BytesIO(data)) as before, zipfile.ZipFile(made, "w") as after:
        for name in before.namelist():
            content = etree.tostring(tree) if name == MAIN else before.read(name)
            after.writestr(name, content)
    return made.getvalue()


def _text(data: bytes, authors: Mapping[str, str], album: Album) -> WordText:
    mammoth = import_module("mammoth")
    read = mammoth.convert_to_html(
        BytesIO(data),
        style_map=_STYLES,
        transform_document=mammoth.transforms.run(_with_code),
        convert_image=mammoth.images.img_element(album),
        include_embedded_style_map=False,
    )
    return Reading(read_tree(read.value), authors).text()


def _with_code(run: Any) -> Any:
    return run.copy(style_name="Code") if run.font in _FIXED_WIDTH else run


def _tracked(change: Any) -> tuple[str, str]:
    texts = (each.text or "" for each in change.iter(f"{_W}t", f"{_W}delText"))
    return change.get(f"{_W}author", ""), letters("".join(texts))
