"""Opens the zip archive of an Office file (ECMA-376 part 2), within fixed limits."""

import posixpath
import zipfile
import zlib
from importlib import import_module
from io import BytesIO
from typing import IO, Any, NamedTuple
from urllib.parse import unquote
from xml.parsers.expat import ExpatError

from bot.domain.common.errors import file_error

OLE_SIGNATURE = b"\xd0\xcf\x11\xe0"
# What zipfile, lxml and openpyxl raise for a malformed file.
MALFORMED_FILE_ERRORS = (
    *(zipfile.BadZipFile, zlib.error, EOFError, OSError, SyntaxError, ExpatError),
    *(LookupError, ValueError, TypeError, AttributeError, RuntimeError),
    ArithmeticError,
)
# An lxml element.
Xml = Any
_SCHEMAS = "http://schemas.openxmlformats.org/"
W = f"{{{_SCHEMAS}wordprocessingml/2006/main}}"
P = f"{{{_SCHEMAS}presentationml/2006/main}}"
R = f"{{{_SCHEMAS}officeDocument/2006/relationships}}"
A = f"{{{_SCHEMAS}drawingml/2006/main}}"
M = f"{{{_SCHEMAS}officeDocument/2006/math}}"
MC = f"{{{_SCHEMAS}markup-compatibility/2006}}"
# "Strict Open XML" is the same format under other namespaces.
_STRICT_PREFIX = "http://purl.oclc.org/ooxml/"
_STRICT = {
    f"{_STRICT_PREFIX}{family}/{name}": f"{_SCHEMAS}{family}/2006/{name}"
    for family, names in {
        "wordprocessingml": ["main"],
        "presentationml": ["main"],
        "officeDocument": ["relationships", "math"],
        "drawingml": ["main", "wordprocessingDrawing", "picture", "chart", "diagram"],
    }.items()
    for name in names
}
_USUAL_MAIN_PARTS = ("word/document.xml", "ppt/presentation.xml")
_DIRECTORY_ENTRY = b"PK\x01\x02"
# zipfile builds an object for each entry on opening, even for a million empty ones.
_MAX_PARTS = 10_000
# The file is in memory too, so keeping the photos of a 70 MB draft would double it.
_MAX_KEPT_FILE_BYTES = 25_000_000
# The file's own size says little: 1 MB of repetitive XML can unzip to 1 GB.
_MAX_UNZIPPED_BYTES = 30_000_000
# Elements and attributes. Each takes about 200 bytes once it is parsed, and a paper
# with 1,000 practices has about 400,000.
_MAX_NODES = 800_000
# Nodes are counted per chunk, so a part with too many is refused before its end.
_CHUNK_BYTES = 256_000
# The other methods cannot be unpacked in chunks, and Office does not use them.
_METHODS = {zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED}
TOO_LONG = "This document is too long. Please send only the part you need."
_TOO_LARGE = (
    f"This document is larger than {_MAX_UNZIPPED_BYTES // 1_000_000} MB when "
    "unzipped. Please send only the part you need."
)


class Relationship(NamedTuple):
    """A part's reference to another part, or to a web address."""

    kind: str
    target: str


def is_office_file(data: bytes) -> bool:
    """Whether the data looks like an Office file, possibly password-protected."""
    return data.startswith((b"PK", OLE_SIGNATURE))


class OfficeArchive:
    """The parts of a Word, PowerPoint or Excel file, each unpacked on first use.

    XML is counted while it is unpacked, so a small file that expands to millions of
    elements is refused before any of them is built.
    """

    def __init__(self, data: bytes) -> None:
        if data.count(_DIRECTORY_ENTRY) > _MAX_PARTS:
            raise file_error(TOO_LONG)
        self.data = data
        self._zip = zipfile.ZipFile(BytesIO(data))
        self.names = dict.fromkeys(self._zip.namelist()).keys()
        self._contents: dict[str, bytes] = {}
        self._relationships: dict[str, dict[str, Relationship]] = {}
        self._bytes_left = _MAX_UNZIPPED_BYTES
        self._nodes_left = _MAX_NODES
        self._images: dict[str, bytes] = {}

    def __contains__(self, name: str) -> bool:
        """Whether the archive has a part of this name."""
        return name in self.names

    @property
    def main(self) -> str:
        """The name of the main part, or "" if this is not an Office file."""
        entries = self.relationships("").values()
        declared = [entry.target for entry in entries if entry.kind == "officeDocument"]
        names = (*declared, *_USUAL_MAIN_PARTS)
        return next((name for name in names if name in self), "")

    @property
    def unzipped_size(self) -> int:
        """The size of all parts in bytes."""
        return sum(info.file_size for info in self._zip.infolist())

    def read(self, name: str) -> bytes:
        """Return a part. The caller must have checked ``unzipped_size``."""
        with self._open(name) as file:
            return file.read(_MAX_UNZIPPED_BYTES)

    def is_too_large(self, name: str) -> bool:
        """Whether a part exists but is too large to unpack."""
        return name in self and self._zip.getinfo(name).file_size > _MAX_UNZIPPED_BYTES

    def image(self, name: str) -> bytes:
        """Return an image, or nothing if it is missing or too large; none is kept."""
        if name not in self or self.is_too_large(name):
            return b""
        return self.read(name)

    def kept_image(self, name: str) -> bytes:
        """Return an image, unless the file's images are too large to hold at once."""
        if name not in self._images and len(self.data) <= _MAX_KEPT_FILE_BYTES:
            size = self._zip.getinfo(name).file_size
            if size + sum(map(len, self._images.values())) <= _MAX_UNZIPPED_BYTES:
                self._images[name] = self.read(name)
        return self._images.get(name, b"")

    def parse(self, name: str) -> Xml:
        """Return a new tree of an XML part.

        Raises:
            InvalidInputError: The parts read so far are too large.
        """
        etree = import_module("lxml.etree")
        parser = etree.XMLParser(
            resolve_entities=False, remove_comments=True, remove_pis=True
        )
        return etree.fromstring(self._xml(name), parser)

    def relationships(self, part: str) -> dict[str, Relationship]:
        """Return a part's relationships by id; "" stands for the whole file."""
        if part not in self._relationships:
            folder, name = posixpath.split(part)
            listing = posixpath.join(folder, "_rels", f"{name}.rels")
            entries = self.parse(listing) if listing in self else ()
            self._relationships[part] = {
                entry.get("Id", ""): self._relationship(entry, folder)
                for entry in entries
            }
        return self._relationships[part]

    def _relationship(self, entry: Xml, folder: str) -> Relationship:
        kind = entry.get("Type", "").rpartition("/")[2]
        target = entry.get("Target", "")
        if kind == "hyperlink" or entry.get("TargetMode") == "External":
            return Relationship(kind, target)
        path = posixpath.normpath(posixpath.join(folder, target)).lstrip("/")
        return Relationship(kind, path if path in self else unquote(path))

    def _open(self, name: str) -> IO[bytes]:
        if self._zip.getinfo(name).compress_type not in _METHODS:
            raise zipfile.BadZipFile(name)
        return self._zip.open(name)

    def _xml(self, name: str) -> bytes:
        if name not in self._contents:
            content = self._unpack_counting(name)
            if _STRICT_PREFIX.encode() in content:
                for strict, usual in _STRICT.items():
                    content = content.replace(strict.encode(), usual.encode())
            self._contents[name] = content
        return self._contents[name]

    def _unpack_counting(self, name: str) -> bytes:
        self._bytes_left -= self._zip.getinfo(name).file_size
        if self._bytes_left < 0:
            raise file_error(_TOO_LARGE)
        chunks = []
        with self._open(name) as file:
            while chunk := file.read(_CHUNK_BYTES):
                elements = chunk.count(b"<") - chunk.count(b"</")
                self._nodes_left -= elements + chunk.count(b"=")
                if self._nodes_left < 0:
                    raise file_error(TOO_LONG)
                chunks.append(chunk)
        return b"".join(chunks)
