"""From the bytes of a file to a document, with a list of what is wrong.

What a file does not say of a record that the group knows stays as it is. What it says
as ``null`` it does say: that is cleared.
"""

import json
import math
from collections.abc import Collection, Iterable, Mapping
from datetime import date
from typing import Any

from bot.domain.encodings import text_of
from bot.domain.errors import ImportRejectedError, InvalidInputError
from bot.domain.exchange import shapes
from bot.domain.exchange.agendas import filled_agenda
from bot.domain.exchange.documents import (
    LISTS,
    NUMBERED,
    PAPER,
    PARTS,
    PEOPLE,
    REFERS_TO,
    SCHEMA_VERSION,
    SERIES,
    SIG,
    Document,
    Entry,
    keys_of,
    records_in,
    storable,
    surplus,
)
from bot.domain.exchange.fields import Fields, Scene, number_in, repeated, short
from bot.domain.exchange.meetings import MeetingRecord
from bot.domain.exchange.paper import PaperRecord
from bot.domain.exchange.practices import MADE_HERE, PracticeRecord
from bot.domain.exchange.registers import SUCCESSION, TWICE
from bot.domain.exchange.shapes import Json, names_in, written
from bot.domain.practices import FORMATTABLE, PracticeContent
from bot.domain.records import Count
from bot.domain.references import Kind
from bot.domain.successions import Succession
from bot.domain.text import normalise_line

_NOTHING_KNOWN = (
    "This file holds nothing that I know. It should be a file that convenor export "
    "wrote."
)
_MEETINGS, _PRACTICES = "meetings", "practices"
# Lists within records whose elements are told apart by this field.
_WITHIN = {_MEETINGS: ("decisions", "id"), PAPER: ("sections", "key")}
_REGION = ("nuts_name", "nuts_version")
# What is said of the one field is not true of another value of it.
_OF: Mapping[str, Mapping[str, Collection[str]]] = {
    "clusters": {"nuts": _REGION},
    _PRACTICES: {
        "consent": ("attribution",),
        "nuts": _REGION,
        **dict.fromkeys(FORMATTABLE, ("formatted",)),
    },
    "action_items": {"status": ("done_on", "reason")},
    _MEETINGS: {"starts_local": ("starts_utc",), "tz": ("starts_utc",)},
}
# What these say is another thing in another list of people.
_OF_LIST = ("role", "permission")
# These say how old a file is, or belong to an account: to be silent means something.
_NEVER = {
    "sections": ("revision", "revisions"),
    PAPER: ("editions", "comment_windows", "comments", "edited_drafts"),
    SIG: ("slack_team_id", "slack_channel_id"),
}
# Of practices only these: what is decided in its workflow is kept elsewhere.
_PRACTICE = {*names_in(PracticeContent), "number", "status", "licence", "consent"}
# The lists whose records others refer to by these words.
_WORDS = {
    "theme": ("themes",),
    "network": ("networks",),
    "source": ("sources",),
    "series": (SERIES,),
    "person": PEOPLE,
    "cluster": ("clusters",),
}
_IN_PAPER = {
    "section": ("sections", "key"),
    "window": ("comment_windows", "id"),
    "comment": ("comments", "id"),
}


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
    elif not raw.keys() & PARTS.keys():
        top.complain("", _NOTHING_KNOWN)
    top.raw = _filled(_introduced(_with_sources(top), group), group)
    lists = {name: _records(top, name) for name in PARTS}
    _collect(scene, lists, group)
    entries = {
        name: tuple(Entry(value=shapes.read(PARTS[name], each)) for each in found)
        for name, found in lists.items()
    }
    if scene.problems:
        return Document(lists=entries), tuple(scene.problems), ()
    # What the program does not know of the file is kept with its records.
    keys = keys_of(group, Document(lists=entries))
    for name, found in lists.items():
        entries[name] = tuple(
            Entry(value=each.value, extra=surplus(given.raw, written(each.value, keys)))
            for each, given in zip(entries[name], found, strict=True)
        )
    known = {*PARTS, "schema_version"}
    extra = {name: storable(e) for name, e in top.raw.items() if name not in known}
    return Document(lists=entries, extra=extra), (), tuple(scene.doubts)


def _introduced(raw: Json, group: Document) -> Json:
    """Return a file with the registers that it refers to, where the group lacks them.

    Practices of another group name its themes, networks, clusters and sources.
    """
    named = raw.get(REFERS_TO)
    if not isinstance(named, dict):
        return raw
    said = {name: value for name, value in raw.items() if name != REFERS_TO}
    if isinstance(named.get("sources"), dict):
        named = named | {"sources": records_in(named, "sources")}
    for name in ("sources", "themes", "networks", "clusters"):
        listed, others = said.get(name) or [], named.get(name)
        if isinstance(listed, list) and isinstance(others, list):
            known = {*group.known(name), *(_key(each, "id") for each in listed)}
            new = [each for each in others if _key(each, "id") not in known]
            said |= {name: [*listed, *new]} if new else {}
    return said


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
    if name not in LISTS:
        return [*filter(None, [top.inner(name)])]
    found = []
    for place, value in enumerate(top.get(name, list) or ()):
        key = value.get("id") if isinstance(value, dict) else None
        shown = f" {short(key)}" if isinstance(key, str) else ""
        # Sources have no place: in the file they are known by their names.
        record = f"{name}{shown}" if name == "sources" else f"{name}[{place}]{shown}"
        found.append(Fields(value, top.scene, record=record))
    return found


def _filled(raw: Json, group: Document) -> Json:
    """Return a file with what it leaves out of records that the group knows."""
    keys, filled = keys_of(group), dict(raw)
    for name in raw.keys() & PARTS.keys() - {SERIES}:
        held = []
        for entry in group.known(name).values():
            held.append(said := written(entry.value, keys))
            if name in PEOPLE and type(entry.value) is not PARTS[name]:
                for field in _OF_LIST:
                    said.pop(field, None)
        if name not in LISTS:
            filled[name] = _one(raw[name], next(iter(held), None), name)
        elif isinstance(raw[name], list):
            filled[name] = _all(raw[name], held, name, by="id")
    return filled


def _all(raw: list[Any], held: Iterable[Json], name: str, *, by: str) -> list[Any]:
    known = {record[by]: record for record in held}
    return [_one(each, known.get(_key(each, by)), name) for each in raw]


def _key(record: Any, by: str) -> str:
    key = record.get(by) if isinstance(record, dict) else None
    return key if isinstance(key, str) else ""


def _one(raw: Any, held: Mapping[str, Any] | None, name: str) -> Any:
    if held is None or not isinstance(raw, dict):
        return raw
    left_out = {*_NEVER.get(name, ()), *raw}
    for field, those in _OF.get(name, {}).items():
        if field in raw and raw[field] != held.get(field):
            left_out.update(those)
    part, by = _WITHIN.get(name, ("", ""))
    if isinstance(raw.get(part), list):
        raw = raw | {part: _all(raw[part], held[part], part, by=by)}
    if name == _MEETINGS and "agenda" in raw:
        raw = raw | {"agenda": filled_agenda(raw["agenda"], held["agenda"])}
    left = {
        field: value
        for field, value in held.items()
        if field not in left_out and (name != _PRACTICES or field in _PRACTICE)
    }
    return raw | left


def _collect(scene: Scene, lists: Mapping[str, list[Fields]], group: Document) -> None:
    """Note what records are called, of the group and of a file; none may be twice."""
    known = scene.known
    for kind, name in NUMBERED.items():
        _number(scene, kind, lists[name], group)
    scene.points.update({e.number: len(e.agenda) for e in group.all(MeetingRecord)})
    decisions = []
    for meeting in lists[_MEETINGS]:
        agenda = meeting.raw.get("agenda")
        number = known[Kind.MEETING].get(meeting.identifier, 0)
        scene.points[number] = len(agenda) if isinstance(agenda, list) else 0
        decisions += meeting.objects("decisions")
    _number(scene, Kind.DECISION, [*decisions, *lists["decisions"]], group)
    # People and clusters share one set of identifiers: both can own an action.
    parties: dict[str, str] = {}
    for word, names in _WORDS.items():
        seen = parties if word in {"person", "cluster"} else {}
        for name in names:
            _note_twice(lists[name], seen)
            said = filter(None, (each.identifier for each in lists[name]))
            known[word] |= {key: key for key in (*group.known(name), *said)}
    known["party"] = known["person"] | known["cluster"]
    offers = repeated(each.identifier for each in lists["offers"])
    scene.seen.update((TWICE, key) for key in offers)
    _note_twice(lists["calls"], {})
    people = group.known("members")
    for each in lists["clusters"]:
        if each.identifier in people:
            each.complain("id", "A person of this group has this identifier.")
    for word, (name, by) in _IN_PAPER.items():
        listed = [e.raw.get(by) for paper in lists[PAPER] for e in paper.objects(name)]
        for held in group.all(PaperRecord):
            listed += [each.key for each in getattr(held, f"{word}s") if each.key]
        known[word] = {key: key for key in listed if isinstance(key, str)}
    known[SUCCESSION] = {each.nonce: each for each in group.all(Succession)}
    known[MADE_HERE] = {e.ref: e for e in group.all(PracticeRecord) if e.key is None}


def _number(
    scene: Scene, kind: Kind, listed: Iterable[Fields], group: Document
) -> None:
    """Give each record the number that it has or says, and that nobody else has."""
    owners = group.keys(kind)
    known = scene.known[kind]
    known |= {key: number for number, key in owners.items()}
    for each in _note_twice(listed, {}):
        key = each.identifier
        said = shapes.value(each, "number", Count(1, 999_999_999), None)
        if key in known:
            if said not in {None, known[key]}:
                reason = f"{key} has the number {known[key]}; numbers never change."
                each.complain("number", reason)
            continue
        number = said or number_in(key)
        if number is None:
            each.complain("id", "There is no number at its end, as in P-07.")
            continue
        owner = owners.setdefault(number, key)
        if owner != key:
            each.complain("id", f"The number {number} belongs to {owner}.")
        known[key] = number


def _note_twice(listed: Iterable[Fields], seen: dict[str, str]) -> list[Fields]:
    """Note records whose identifier another one had before; return the others."""
    firsts = []
    for each in listed:
        if (key := each.identifier) in seen:
            reason = f"{short(key)} is there twice; the first is {seen[key]}."
            each.complain("id", reason)
        elif key:
            seen[key] = f"{each.record} {each.path}".rstrip(" .")
            firsts.append(each)
    return firsts


# Far more than a group writes in its life, so that its own export always fits.
MAX_BYTES = 1024 * 1024 * 1024
_MAX_DEPTH = 40
_TOO_DEEP = "The file is nested too deeply."
_SAVE_AS = "Please save it as UTF-8, or export the group again."


def decode(data: bytes) -> dict[str, Any]:
    """Return the JSON object in a file (RFC 8259).

    An editor may have saved it in another encoding. Two entries of one object with the
    same name are refused: one of them would be lost.

    Raises:
        ImportRejectedError: it is too large, no text, not JSON or not an object.
    """
    if len(data) > MAX_BYTES:
        raise _rejected(f"This file is larger than {MAX_BYTES // 2**20} MB.")
    repeated: list[str] = []
    try:
        value = json.loads(
            text_of(data, _SAVE_AS),
            object_pairs_hook=lambda pairs: _object(pairs, repeated),
            parse_constant=_refuse,
            parse_float=_finite,
        )
    except InvalidInputError as error:
        raise _rejected(str(error)) from None
    except json.JSONDecodeError as error:
        where = f"line {error.lineno}, column {error.colno}"
        raise _rejected(f"The file is not JSON: {error.msg} ({where}).") from None
    except ValueError as error:
        raise _rejected(f"The file is not JSON: {error}.") from None
    except RecursionError:
        raise _rejected(_TOO_DEEP) from None
    if repeated:
        names = ", ".join(repeated[:10])
        raise _rejected(f"The file says some things twice: {names}.")
    if not isinstance(value, dict):
        raise _rejected("The file must hold one JSON object: { ... }.")
    if _is_deep(value):
        raise _rejected(_TOO_DEEP)
    return value


def _object(pairs: Iterable[tuple[str, Any]], repeated: list[str]) -> dict[str, Any]:
    value: dict[str, Any] = {}
    for name, item in pairs:
        if name in value:
            repeated.append(normalise_line(name[:60]))
        value[name] = item
    return value


def _refuse(name: str) -> float:
    # NaN and Infinity are not JSON, although Python reads them.
    raise ValueError(f"{name} is not a number in JSON")


def _finite(text: str) -> float:
    # Python reads a number that is too large as infinite, which JSON cannot hold.
    number = float(text)
    if not math.isfinite(number):
        raise ValueError(f"{text[:20]} is too large a number")
    return number


def _is_deep(value: Any) -> bool:
    level = [value]
    for _ in range(_MAX_DEPTH):
        level = [item for each in level for item in _children(each)]
    return bool(level)


def _children(value: Any) -> list[Any]:
    if isinstance(value, dict):
        return list(value.values())
    return value if isinstance(value, list) else []


def _rejected(summary: str) -> ImportRejectedError:
    return ImportRejectedError(summary, (summary,))
