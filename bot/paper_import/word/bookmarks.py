"""Reads the hidden bookmarks that say which draft a Word file was exported from."""

import re

from bot.documents import read_document
from bot.documents.archive import is_office_file
from bot.documents.word.document import WordDocument
from bot.domain.common.errors import ConvenorError
from templates.whitepaper.documents.typesetting.nodes import REGION_END, REGION_START

_SNAPSHOT = re.compile(rf"(?:{REGION_START}|{REGION_END})_(?P<snapshot>[0-9a-f]+)_\d+")
# More drafts than this in one file can only be an accident.
_MAX_SNAPSHOTS = 5


def snapshots_of(data: bytes) -> list[str]:
    """Return the ids of the snapshots that a file has text of; pasting adds some."""
    try:
        document = read_document("", data) if is_office_file(data) else None
    except ConvenorError:
        return []  # the next step reports the error
    names = document.bookmarks if isinstance(document, WordDocument) else ()
    matches = filter(None, map(_SNAPSHOT.fullmatch, names))
    return [*dict.fromkeys(match["snapshot"] for match in matches)][:_MAX_SNAPSHOTS]


def snapshot_of(data: bytes) -> str:
    """Return the id of a snapshot that a Word file was exported from, if any."""
    return next(iter(snapshots_of(data)), "")
