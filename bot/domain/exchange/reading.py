"""Parse and validate an exchange file.

Fields that the file omits from an existing record keep their values. An explicit
``null`` clears the field.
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
    "I can't find any records in this file. Please use a file created by convenor "
    "export."
)
_MEETINGS, _PRACTICES = "meetings", "practices"
# Nested lists, and the field that identifies their elements.
_WITHIN = {_MEETINGS: ("decisions", "id"), PAPER: ("sections", "key")}
_REGION = ("nuts_name", "nuts_version")
# Dependent fields: their stored values no longer apply once the key field changes.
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
# These fields mean different things in the different people lists.
_OF_LIST = ("role", "permission")
# Never filled in from the group: they date the file or identify an account, so their
# absence is significant.
_NEVER = {
    "sections": ("revision", "revisions"),
    PAPER: ("editions", "comment_windows", "comments", "edited_drafts"),
    SIG: ("slack_team_id", "slack_channel_id"),
}
# The only practice fields that are filled in; workflow fields are merged elsewhere.
_PRACTICE = {*names_in(PracticeContent), "number", "status", "licence", "consent"}
# The lists that each reference type points to.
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
    """Parse ``raw`` and return the document, its errors and its warnings.

    References may point to records already in ``group``, and existing records may be
    given partially. If there are errors, the document is incomplete and must not be
    used.
    """
    context = Scene(today=today)
    top = Fields(raw, context)
    version = raw.get("schema_version", SCHEMA_VERSION)
    if version not in [None, SCHEMA_VERSION]:
        reason = (
            f"The file has version {short(str(version))}, but I can only read "
            f"{SCHEMA_VERSION}."
        )
        top.complain("schema_version", reason)
    elif not raw.keys() & PARTS.keys():
        top.complain("", _NOTHING_KNOWN)
    top.raw = _filled(_introduced(_with_sources(top), group), group)
    lists = {name: _records(top, name) for name in PARTS}
    _collect(context, lists, group)
    entries = {
        name: tuple(Entry(value=shapes.read(PARTS[name], each)) for each in readers)
        for name, readers in lists.items()
    }
    if context.problems:
        return Document(lists=entries), tuple(context.problems), ()
    # Unrecognised keys are stored with their records.
    keys = keys_of(group, Document(lists=entries))
    for name, readers in lists.items():
        entries[name] = tuple(
            Entry(
                value=each.value, extra=surplus(reader.raw, written(each.value, keys))
            )
            for each, reader in zip(entries[name], readers, strict=True)
        )
    known_keys = {*PARTS, "schema_version"}
    extra = {name: storable(e) for name, e in top.raw.items() if name not in known_keys}
    return Document(lists=entries, extra=extra), (), tuple(context.doubts)


def _introduced(raw: Json, group: Document) -> Json:
    """Add the referenced register entries that the group lacks to the file.

    Practices exported from another group refer to its themes, networks, clusters and
    sources.
    """
    referenced = raw.get(REFERS_TO)
    if not isinstance(referenced, dict):
        return raw
    result = {name: value for name, value in raw.items() if name != REFERS_TO}
    if isinstance(referenced.get("sources"), dict):
        referenced = referenced | {"sources": records_in(referenced, "sources")}
    for name in ("sources", "themes", "networks", "clusters"):
        listed, others = result.get(name) or [], referenced.get(name)
        if isinstance(listed, list) and isinstance(others, list):
            existing = {*group.known(name), *(_key(each, "id") for each in listed)}
            new = [each for each in others if _key(each, "id") not in existing]
            result |= {name: [*listed, *new]} if new else {}
    return result


def _with_sources(top: Fields) -> Json:
    """Return the file with its ``sources`` object converted to a list."""
    sources = top.get("sources", dict)
    if sources is None:
        return {name: value for name, value in top.raw.items() if name != "sources"}
    readers = (
        (key, Fields(source, top.scene, record=f"sources {short(key)}"))
        for key, source in sources.items()
    )
    return top.raw | {"sources": [{"id": key, **each.raw} for key, each in readers]}


def _records(top: Fields, name: str) -> list[Fields]:
    if name not in LISTS:
        return [*filter(None, [top.inner(name)])]
    readers = []
    for index, value in enumerate(top.get(name, list) or ()):
        key = value.get("id") if isinstance(value, dict) else None
        suffix = f" {short(key)}" if isinstance(key, str) else ""
        # Sources have no index: the file keys them by name.
        record = f"{name}{suffix}" if name == "sources" else f"{name}[{index}]{suffix}"
        readers.append(Fields(value, top.scene, record=record))
    return readers


def _filled(raw: Json, group: Document) -> Json:
    """Fill in the fields that the file omits from existing records."""
    keys, filled = keys_of(group), dict(raw)
    for name in raw.keys() & PARTS.keys() - {SERIES}:
        stored = []
        for entry in group.known(name).values():
            stored.append(data := written(entry.value, keys))
            if name in PEOPLE and type(entry.value) is not PARTS[name]:
                for field in _OF_LIST:
                    data.pop(field, None)
        if name not in LISTS:
            filled[name] = _one(raw[name], next(iter(stored), None), name)
        elif isinstance(raw[name], list):
            filled[name] = _all(raw[name], stored, name, by="id")
    return filled


def _all(raw: list[Any], stored: Iterable[Json], name: str, *, by: str) -> list[Any]:
    by_key = {record[by]: record for record in stored}
    return [_one(each, by_key.get(_key(each, by)), name) for each in raw]


def _key(record: Any, by: str) -> str:
    key = record.get(by) if isinstance(record, dict) else None
    return key if isinstance(key, str) else ""


def _one(raw: Any, stored: Mapping[str, Any] | None, name: str) -> Any:
    if stored is None or not isinstance(raw, dict):
        return raw
    left_out = {*_NEVER.get(name, ()), *raw}
    for field, dependants in _OF.get(name, {}).items():
        if field in raw and raw[field] != stored.get(field):
            left_out.update(dependants)
    part, by = _WITHIN.get(name, ("", ""))
    if isinstance(raw.get(part), list):
        raw = raw | {part: _all(raw[part], stored[part], part, by=by)}
    if name == _MEETINGS and "agenda" in raw:
        raw = raw | {"agenda": filled_agenda(raw["agenda"], stored["agenda"])}
    inherited = {
        field: value
        for field, value in stored.items()
        if field not in left_out and (name != _PRACTICES or field in _PRACTICE)
    }
    return raw | inherited


def _collect(scene: Scene, lists: Mapping[str, list[Fields]], group: Document) -> None:
    """Index the identifiers in the group and the file, and report duplicates."""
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
    # People and clusters share a namespace, because either can own an action.
    parties: dict[str, str] = {}
    for word, names in _WORDS.items():
        seen = parties if word in {"person", "cluster"} else {}
        for name in names:
            _note_twice(lists[name], seen)
            identifiers = filter(None, (each.identifier for each in lists[name]))
            known[word] |= {key: key for key in (*group.known(name), *identifiers)}
    known["party"] = known["person"] | known["cluster"]
    offers = repeated(each.identifier for each in lists["offers"])
    scene.seen.update((TWICE, key) for key in offers)
    _note_twice(lists["calls"], {})
    people = group.known("members")
    for each in lists["clusters"]:
        if each.identifier in people:
            each.complain("id", "A person in this group already has this identifier.")
    for word, (name, by) in _IN_PAPER.items():
        listed = [e.raw.get(by) for paper in lists[PAPER] for e in paper.objects(name)]
        for stored_paper in group.all(PaperRecord):
            listed += [
                each.key for each in getattr(stored_paper, f"{word}s") if each.key
            ]
        known[word] = {key: key for key in listed if isinstance(key, str)}
    known[SUCCESSION] = {each.nonce: each for each in group.all(Succession)}
    known[MADE_HERE] = {e.ref: e for e in group.all(PracticeRecord) if e.key is None}


def _number(
    scene: Scene, kind: Kind, listed: Iterable[Fields], group: Document
) -> None:
    """Assign each record its existing or declared number, and report clashes."""
    owners = group.keys(kind)
    known = scene.known[kind]
    known |= {key: number for number, key in owners.items()}
    for each in _note_twice(listed, {}):
        key = each.identifier
        declared_number = shapes.value(each, "number", Count(1, 999_999_999), None)
        if key in known:
            if declared_number not in {None, known[key]}:
                reason = (
                    f"{key} already has the number {known[key]}, and numbers can't be "
                    "changed."
                )
                each.complain("number", reason)
            continue
        number = declared_number or number_in(key)
        if number is None:
            each.complain("id", "The id must end in a number, as in P-07.")
            continue
        owner = owners.setdefault(number, key)
        if owner != key:
            each.complain("id", f"The number {number} belongs to {owner}.")
        known[key] = number


def _note_twice(listed: Iterable[Fields], seen: dict[str, str]) -> list[Fields]:
    """Report records with a duplicate identifier, and return the others."""
    firsts = []
    for each in listed:
        if (key := each.identifier) in seen:
            reason = f"{short(key)} appears twice; the first is {seen[key]}."
            each.complain("id", reason)
        elif key:
            seen[key] = f"{each.record} {each.path}".rstrip(" .")
            firsts.append(each)
    return firsts


# Far more than any group will produce, so its own export always fits.
MAX_BYTES = 1024 * 1024 * 1024
_MAX_DEPTH = 40
_TOO_DEEP = "The file is nested too deeply."
_SAVE_AS = "Please save it as UTF-8, or export the group again."


def decode(data: bytes) -> dict[str, Any]:
    """Return the JSON object in a file (RFC 8259).

    Other encodings than UTF-8 are accepted, since an editor may have re-saved the file.
    Duplicate keys are rejected, because one of the values would be lost.

    Raises:
        ImportRejectedError: The file is too large, not text, or not a JSON object.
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
        raise _rejected(f"The file isn't valid JSON: {error.msg} ({where}).") from None
    except ValueError as error:
        raise _rejected(f"The file isn't valid JSON: {error}.") from None
    except RecursionError:
        raise _rejected(_TOO_DEEP) from None
    if repeated:
        names = ", ".join(repeated[:10])
        raise _rejected(f"The file has duplicate keys: {names}.")
    if not isinstance(value, dict):
        raise _rejected("The file must contain a single JSON object: { ... }.")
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
    # NaN and Infinity are not valid JSON, although Python accepts them.
    raise ValueError(f"{name} is not a number in JSON")


def _finite(text: str) -> float:
    # Python parses an overflowing number as infinity, which JSON cannot represent.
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
