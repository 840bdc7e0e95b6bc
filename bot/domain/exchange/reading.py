"""From the JSON values of a file to a document, with a list of what is wrong."""

from datetime import date
from typing import Any

from bot.domain.exchange.documents import LISTS, SCHEMA_VERSION, Document, Entry
from bot.domain.exchange.fields import Fields, Scene, short
from bot.domain.exchange.filling import fill, introduced
from bot.domain.exchange.group import SigRecord
from bot.domain.exchange.names import collect
from bot.domain.exchange.paper import PaperRecord
from bot.domain.exchange.shapes import Json
from bot.domain.exchange.shapes import read as read_record
from bot.domain.exchange.surplus import storable, surplus
from bot.domain.exchange.writing import listed

_OBJECTS = ("sig", "white_paper")
_NOTHING_KNOWN = (
    "This file holds nothing that I know. It should be a file that convenor export "
    "wrote."
)


def read(
    raw: Json, group: Document, *, today: date
) -> tuple[Document, tuple[str, ...], tuple[str, ...]]:
    """Return the document in ``raw``, everything that is wrong with it, and doubts.

    References may point to what ``group`` has already; of records that it knows the
    file need not say everything. When there are problems the document is incomplete
    and of no use.
    """
    scene = Scene(today=today)
    top = Fields(raw, scene)
    version = raw.get("schema_version", SCHEMA_VERSION)
    if version not in [None, SCHEMA_VERSION]:
        reason = f"This is {short(str(version))}; I read {SCHEMA_VERSION}."
        top.complain("schema_version", reason)
    elif not raw.keys() & {*LISTS, *_OBJECTS}:
        top.complain("", _NOTHING_KNOWN)
    top.raw = raw = fill(introduced(_with_sources(top), group), group)
    lists = {name: _records(top, name) for name in LISTS}
    collect(scene, lists, group, raw.get("white_paper"))
    sig, paper = top.inner("sig"), top.inner("white_paper")
    document = Document(
        sig=Entry(value=read_record(SigRecord, sig)) if sig else None,
        lists={
            name: tuple(Entry(value=read_record(LISTS[name], each)) for each in found)
            for name, found in lists.items()
        },
        paper=Entry(value=read_record(PaperRecord, paper)) if paper else None,
    )
    if scene.problems:
        return document, tuple(scene.problems), ()
    return _with_extras(raw, document, group), (), tuple(scene.doubts)


def _with_sources(top: Fields) -> Json:
    """Return a file whose sources are a list: they are an object of objects in it."""
    sources = top.get("sources", dict)
    if sources is None:
        return {name: value for name, value in top.raw.items() if name != "sources"}
    found = (
        (key, Fields(said, top.scene, record=f"sources {short(key)}"))
        for key, said in sources.items()
    )
    return top.raw | {"sources": [{"id": key, **each.raw} for key, each in found]}


def _records(top: Fields, name: str) -> list[Fields]:
    found = []
    for place, value in enumerate(top.get(name, list) or ()):
        key = value.get("id") if isinstance(value, dict) else None
        shown = f" {short(key)}" if isinstance(key, str) else ""
        # Sources have no place: in the file they are known by their names.
        record = f"{name}{shown}" if name == "sources" else f"{name}[{place}]{shown}"
        found.append(Fields(value, top.scene, record=record))
    return found


def _with_extras(raw: Json, document: Document, group: Document) -> Document:
    """Return the document with what the program does not know, from the file."""
    known = listed(document, refer_to=group)

    def one(entry: Entry[Any] | None, name: str) -> Any:
        extra = surplus(raw.get(name), known.get(name))
        return entry and Entry(value=entry.value, extra=extra)

    return Document(
        sig=one(document.sig, "sig"),
        lists={
            name: tuple(
                Entry(value=each.value, extra=surplus(said, written))
                for each, said, written in zip(
                    entries, raw.get(name) or (), known.get(name) or (), strict=True
                )
            )
            for name, entries in document.lists.items()
        },
        paper=one(document.paper, "white_paper"),
        extra={
            name: storable(value)
            for name, value in raw.items()
            if name not in {*LISTS, *_OBJECTS, "schema_version"}
        },
    )
