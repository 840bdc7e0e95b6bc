"""From a document to JSON values: the same document gives the same values."""

from typing import Any

from bot.domain.exchange.documents import LISTS, SCHEMA_VERSION, Document, Entry
from bot.domain.exchange.practices import PracticeRecord
from bot.domain.exchange.shapes import Json, written
from bot.domain.exchange.surplus import merge
from bot.domain.references import Kind

# Older files know nothing of these: they are there only when they hold something.
_LATER = {
    *("successions", "members", "meeting_series", "decisions", "offers"),
    *("funding_schemes", "calls"),
}


def write(document: Document) -> Json:
    """Return a document as JSON values, with everything its file once said."""
    found = listed(document)
    found["sources"] = {each.pop("id"): each for each in found["sources"]}
    return found


def listed(
    document: Document, *, refer_to: Document | None = None, bare: bool = False
) -> Json:
    """Return the same with sources as a list like all others.

    ``refer_to`` is where references may point besides the document itself. ``bare`` is
    without what the program does not know.
    """
    keys = {
        kind: (refer_to.keys(kind) if refer_to else {}) | document.keys(kind)
        for kind in Kind
    }

    def one(entry: Entry[Any]) -> Json:
        extra = dict(entry.extra)
        if isinstance(entry.value, PracticeRecord):
            # Where it is not written it is the consent's; the file's is out of date.
            extra.pop("attribution", None)
        record = written(entry.value, keys)
        found: Json = record if bare else merge(record, extra)
        return found

    value: Json = {"schema_version": SCHEMA_VERSION, **document.extra}
    if document.sig:
        value["sig"] = one(document.sig)
    for name in LISTS:
        entries = document.lists.get(name, ())
        if entries or name not in _LATER:
            value[name] = [one(each) for each in entries]
    if document.paper:
        value["white_paper"] = one(document.paper)
    return value
