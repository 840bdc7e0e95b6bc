"""What a file does not say of a record that the group knows is as the group says.

What it says as ``null`` it does say: that is cleared.
"""

from collections.abc import Collection, Iterable, Mapping
from typing import Any

from bot.domain.exchange.agendas import filled_agenda
from bot.domain.exchange.documents import LISTS, PEOPLE, REFERS_TO, Document
from bot.domain.exchange.shapes import Json, names_in
from bot.domain.exchange.writing import listed
from bot.domain.practices import FORMATTABLE, PracticeContent

_PAPER, _MEETINGS, _PRACTICES = "white_paper", "meetings", "practices"
# Lists within records whose elements are told apart by this field.
_PARTS = {_MEETINGS: ("decisions", "id"), _PAPER: ("sections", "key")}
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
    _PAPER: ("editions", "comment_windows", "comments", "edited_drafts"),
    "sig": ("slack_team_id", "slack_channel_id"),
}
# Of practices only these: what is decided in its workflow is kept elsewhere.
_PRACTICE = {*names_in(PracticeContent), "number", "status", "licence", "consent"}


def fill(raw: Json, group: Document) -> Json:
    """Return a file with what it leaves out of records that the group knows."""
    held = listed(group, bare=True)
    filled = dict(raw)
    for name in LISTS.keys() - {"meeting_series"}:
        if isinstance(raw.get(name), list):
            filled[name] = _all(raw[name], _held(held, name), name, by="id")
    for name in ("sig", _PAPER):
        if name in held and isinstance(raw.get(name), dict):
            filled[name] = _one(raw[name], held[name], name)
    return filled


def introduced(raw: Json, group: Document) -> Json:
    """Return a file with the registers that it refers to, where the group lacks them.

    Practices of another group name its themes, networks, clusters and sources.
    """
    named = raw.get(REFERS_TO)
    if not isinstance(named, dict):
        return raw
    said = {name: value for name, value in raw.items() if name != REFERS_TO}
    cited = named.get("sources")
    if isinstance(cited, dict):
        found = [{"id": key, **e} for key, e in cited.items() if isinstance(e, dict)]
        named = named | {"sources": found}
    for name in ("sources", "themes", "networks", "clusters"):
        listed, others = said.get(name) or [], named.get(name)
        if isinstance(listed, list) and isinstance(others, list):
            known = {*group.known(name), *(_key(each, "id") for each in listed)}
            new = [each for each in others if _key(each, "id") not in known]
            said |= {name: [*listed, *new]} if new else {}
    return said


def _held(held: Json, name: str) -> list[Json]:
    """Return the records of a list; people may have been in another one."""
    moved = [
        {field: value for field, value in each.items() if field not in _OF_LIST}
        for other in PEOPLE
        if name in PEOPLE and other != name
        for each in held.get(other) or ()
    ]
    return moved + (held.get(name) or [])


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
    part, by = _PARTS.get(name, ("", ""))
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
