"""Who was at a meeting, in Slack: the form of those who lead, and the card."""

from collections.abc import Iterable, Mapping

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.attendance import GUEST_LIMIT, MOST_GUESTS, Marked, Sheet
from templates import forms
from templates.forms import About
from templates.messages import Post, button, row, section
from templates.rsvps import quorum_of
from templates.text import cut, mrkdwn

_LIST = 700


def lines_of(sheet: Sheet, marked: Marked) -> list[str]:
    """Return who was there, by cluster, escaped."""
    found = marked.attendance
    groups = (
        ("There", _names(found.present, sheet.clusters)),
        ("Apologies", _names(found.apologies, sheet.clusters)),
        ("Absent", _names(found.absent, sheet.clusters)),
        ("Externals", _names(found.external_present, sheet.externals)),
        ("Guests", _row(marked.guests)),
    )
    said = [f"*{title}:* {names}" for title, names in groups if names]
    return said or ["Nobody has noted yet who was there."]


def _names(keys: tuple[str, ...], names: Mapping[str, str]) -> str:
    return _row(names.get(key, key) for key in keys)


def _row(names: Iterable[str]) -> str:
    return cut(mrkdwn(", ".join(names)), _LIST)


MARK = "attendance_mark"


def card(sheet: Sheet, *, saved: bool = False) -> Post:
    """Show who was there, with the button of those who may say it."""
    meeting = sheet.meeting
    title = f"*Attendance of {meeting.ref}: {mrkdwn(meeting.title)}*"
    lines = [f"Saved. {title}" if saved else title, *lines_of(sheet, sheet.stored)]
    if sheet.is_marked:
        lines.append(quorum_of(sheet.count))
    text = "\n".join(lines)
    blocks: list[Block] = [section(text)]
    if sheet.may_mark:
        said = "Correct it" if sheet.is_marked else "Note who was there"
        value = str(meeting.number)
        mark = button(said, MARK, value)
        blocks += row(mark)
    return Post(text=text, blocks=blocks)


FORM = "attendance_form"
_SUGGESTED = (
    "Filled in with what people answered to the invitation. Please correct it: nothing "
    "is noted before you save."
)
_MEANWHILE = (
    ":warning: Somebody else saved the attendance while you were typing. Yours is "
    "below, not saved yet; press *Save* again to keep it. It now says:"
)


def form(
    about: About, sheet: Sheet, *, typed: Marked | None = None, is_stale: bool = False
) -> View:
    """Ask who was there; ``typed`` was not saved, because somebody else saved first."""
    shown, meeting = typed or sheet.marked, sheet.meeting
    blocks: list[Block] = [section(f"*{meeting.ref}* {mrkdwn(meeting.title)}")]
    if is_stale:
        now = lines_of(sheet, sheet.stored)
        blocks.append(section("\n".join((_MEANWHILE, *now))))
    elif sheet.is_suggested:
        blocks.append(section(_SUGGESTED))
    known, attendance = sheet.clusters, shown.attendance
    blocks += forms.many(
        "present",
        "Clusters that were there",
        known,
        _offered(attendance.present, known),
        hint="Also when somebody represented them.",
    )
    blocks += forms.many(
        "apologies",
        "Clusters that sent apologies",
        known,
        _offered(attendance.apologies, known),
        hint="Clusters in neither list are noted as absent.",
    )
    blocks += forms.many(
        "externals",
        "Externals who were there",
        sheet.externals,
        _offered(attendance.external_present, sheet.externals),
    )
    blocks.append(
        forms.text(
            "guests",
            "Guests",
            "\n".join(shown.guests),
            limit=MOST_GUESTS * (GUEST_LIMIT + 1),
            lines=True,
            hint="Others who were there, one a line, for example: ministry of health.",
        )
    )
    return forms.modal(FORM, about, blocks, title="Who was there?", submit="Save")


def _offered(keys: tuple[str, ...], known: Mapping[str, str]) -> tuple[str, ...]:
    return tuple(key for key in keys if key in known)
