"""A Word file that comes back: what it says, and what was tracked in it.

mammoth reads the file, whichever program wrote it. A file with tracked changes says two
things: what it says when all of them are declined, and when all are accepted.
"""

import re
import zipfile
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import partial
from importlib import import_module
from io import BytesIO
from typing import Any

from bot.domain.errors import ConvenorError
from bot.domain.whitepaper.incoming import rejected
from templates.documents.pages import read_tree
from templates.documents.word import require_available
from templates.documents.word_markup import OWN
from templates.documents.word_pictures import Album
from templates.documents.word_pieces import Reading, WordText, letters

MAIN = "word/document.xml"
_REMARKS = "word/comments.xml"
# 1,000 practices have 6 MB of text, and each takes 25 MB of memory to read.
_LARGEST = 30_000_000
_PASSWORD = b"\xd0\xcf\x11\xe0"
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
_MARK = re.compile(rf'"{OWN}_(?P<snapshot>[0-9a-f]+)_\d+"'.encode())


@dataclass(frozen=True, slots=True, kw_only=True)
class Tracked:
    """Words that somebody put in or took out while changes were tracked."""

    by: str
    words: str


@dataclass(frozen=True, slots=True, kw_only=True)
class WordFile:
    """An edited file: as it is without its tracked changes, and with them."""

    plain: WordText
    accepted: WordText
    tracked: tuple[Tracked, ...] = ()


def is_packed(data: bytes) -> bool:
    """Whether this is a file of Word or a program like it, also with a password."""
    return data.startswith((b"PK", _PASSWORD))


def snapshot_of(data: bytes) -> str:
    """Return which snapshot a Word file was made from, if it says so."""
    if not data.startswith(b"PK"):
        return ""
    try:
        with zipfile.ZipFile(BytesIO(data)) as file:
            _require_readable(file)
            found = _MARK.search(file.read(MAIN))
    except (zipfile.BadZipFile, KeyError, OSError, ValueError, ConvenorError):
        return ""  # whoever reads it says why
    return found["snapshot"].decode() if found else ""


def read_word(data: bytes, album: Album | None = None) -> WordFile:
    """Return what an edited file says; ``album`` collects its pictures.

    Raises:
        ImportRejectedError: it cannot be opened, or is too large.
        NotInstalledError: the library is not installed.
    """
    require_available()
    if data.startswith(_PASSWORD):
        raise rejected(_LOCKED)
    etree = import_module("lxml.etree")
    try:
        with zipfile.ZipFile(BytesIO(data)) as file:
            _require_readable(file)
            if MAIN not in file.namelist():
                raise rejected(_OTHER)
            tree = etree.fromstring(file.read(MAIN), _parser(etree))
            authors = _authors(file, etree)
        tracked = tuple(_tracked(tree))
        text = partial(_text, authors=authors, album=album or Album())
        accepted = text(data)
        plain = text(_declined(data, tree, etree)) if tracked else accepted
    except (zipfile.BadZipFile, KeyError, etree.XMLSyntaxError, OSError, ValueError):
        raise rejected(_BROKEN) from None
    return WordFile(plain=plain, accepted=accepted, tracked=tracked)


def _require_readable(file: zipfile.ZipFile) -> None:
    if sum(each.file_size for each in file.infolist()) > _LARGEST:
        raise rejected(f"Unpacked it has more than {_LARGEST // 1_000_000} MB.")


def _parser(etree: Any) -> Any:
    return etree.XMLParser(resolve_entities=False, no_network=True, huge_tree=True)


def _authors(file: zipfile.ZipFile, etree: Any) -> dict[str, str]:
    """Return who wrote each comment, by its number."""
    if _REMARKS not in file.namelist():
        return {}
    tree = etree.fromstring(file.read(_REMARKS), _parser(etree))
    return {
        each.get(f"{_W}id", ""): each.get(f"{_W}author", "")
        for each in tree.iter(f"{_W}comment")
    }


def _tracked(tree: Any) -> Iterator[Tracked]:
    for change in tree.iter(*_TRACKED):
        texts = change.iter(f"{_W}t", f"{_W}delText")
        words = letters("".join(each.text or "" for each in texts))
        yield Tracked(by=change.get(f"{_W}author", ""), words=words)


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
