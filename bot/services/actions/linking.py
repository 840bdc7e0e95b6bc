"""What an action item belongs to: a meeting, a decision, a practice, a section."""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from bot.domain.actions import NUMBERED, ActionItem
from bot.domain.actions.states import Verb
from bot.domain.actions.telling import Worked
from bot.domain.errors import InvalidInputError, NotFoundError
from bot.domain.permissions import Permission
from bot.domain.references import Kind, is_reference, label, parse
from bot.services.actions.working import changed
from bot.services.practices.reading import may_read
from bot.services.work import Asked, saves
from storage import decisions as decision_rows
from storage import meetings as meeting_rows
from storage import practices as practice_rows
from storage.actions import section_ids

_WHAT = (
    "Say what it belongs to: a meeting (M-4), a decision (D-5), a practice (P-7) or "
    "the name of a section of the paper, for example: /action link A-13 D-5"
)


@saves(Permission.WORK_ACTION)
def link(work: Asked, *, number: int, to: str) -> Worked:
    """Let an action item belong to what somebody names; both ends show it."""
    field, wanted = _meant(work, to)
    change = partial(_with, wanted={field: wanted})
    return changed(work, number, change, Verb.LINKED)


@saves(Permission.WORK_ACTION)
def unlink(work: Asked, *, number: int, to: str) -> Worked:
    """Take a link away again; one that it does not have changes nothing."""

    def change(action: ActionItem) -> ActionItem:
        field, named = _named(to)
        is_held = getattr(action, field) == named
        return _with(action, {field: None}) if is_held else action

    return changed(work, number, change, Verb.UNLINKED)


@saves(Permission.WORK_ACTION)
def relink(
    work: Asked, *, number: int, typed: Mapping[str, str], version: int | None = None
) -> Worked:
    """Let an action item belong to exactly what a form says, by the names of fields.

    ``version`` is the one the form was opened with.
    """
    point = _point(work, typed)
    wanted, problems = dict[str, int | str | None](), dict[str, str]()
    for name in (*NUMBERED, "section"):
        try:
            wanted[name] = _field(work, name, typed.get(name, "").strip())
        except (InvalidInputError, NotFoundError) as error:
            problems[name] = str(error)
    if problems:
        raise InvalidInputError(problems)

    def change(action: ActionItem) -> ActionItem:
        if "point" in typed and action.meeting == wanted["meeting"]:
            action = replace(action, agenda_item=point)
        return _with(action, wanted)

    return changed(work, number, change, Verb.LINKED, version=version)


def _with(action: ActionItem, wanted: Mapping[str, int | str | None]) -> ActionItem:
    """Return it with other links; of another meeting it is about no point."""
    values: dict[str, Any] = dict(wanted)
    if values.get("meeting", action.meeting) != action.meeting:
        values["agenda_item"] = None
    return replace(action, **values)


def _point(work: Asked, typed: Mapping[str, str]) -> int | None:
    """Return the point of an agenda that a form names, while it is there."""
    point = typed.get("point", "")
    if not point:
        return None
    meetings = meeting_rows.all_meetings(work.session, work.sig.id)
    if point not in {str(each.id) for meeting in meetings for each in meeting.agenda}:
        said = "This point is not on the agenda any more. Choose another one."
        raise InvalidInputError({"point": said})
    return int(point)


def _field(work: Asked, name: str, text: str) -> int | str | None:
    """Return what a field of the form says; one that is empty says that there is none.

    Raises:
        InvalidInputError: it names another kind of thing.
        NotFoundError: the group has no such thing.
    """
    if not text:
        return None
    if text.isdecimal() and name in NUMBERED:
        text = label(NUMBERED[name], int(text))
    field, value = _meant(work, text)
    if field != name:
        raise InvalidInputError({name: f"This is no {name}."})
    return value


def _named(text: str) -> tuple[str, int | str]:
    """Return the field that a name belongs into, and what stands there.

    Raises:
        InvalidInputError: it says nothing.
    """
    name = text.strip()
    for field, kind in NUMBERED.items():
        if is_reference(name, kind):
            return field, parse(name, kind)
    if not name or any(is_reference(name, kind) for kind in Kind):
        raise InvalidInputError({"to": _WHAT})
    first, *rest = name.split(maxsplit=1)
    return "section", rest[0] if rest and first.lower() == "section" else name


def _meant(work: Asked, text: str) -> tuple[str, int | str]:
    """Return the same, of a thing that the group has.

    Raises:
        InvalidInputError: it says nothing.
        NotFoundError: the group has no such thing.
    """
    field, named = _named(text)
    session, sig_id = work.session, work.sig.id
    if isinstance(named, str):
        known = section_ids(session, sig_id)
        found = next((each for each in known if each.lower() == named.lower()), None)
        if found is None:
            raise NotFoundError(f"There is no section “{named}” in the paper. {_WHAT}")
        return field, found
    if field == "decision":
        decision_rows.find(session, sig_id, named)
    elif field == "meeting":
        held = meeting_rows.find(session, sig_id, named)
        if held is None or not work.caller.actor.may_attend(named):
            name = label(Kind.MEETING, named)
            raise NotFoundError(f"There is no meeting {name}. See /meeting list.")
    else:
        practice = practice_rows.get(session, sig_id, named)
        if not may_read(work.clock, work.caller, practice):
            raise NotFoundError(f"There is no practice {practice.ref} for you.")
    return field, named
