"""Who was at a meeting, in Slack: the form of those who lead, and the card."""

from slack_sdk.models.views import View

from bot.domain.attendance import GUEST_LIMIT, MOST_GUESTS, Marked, Sheet
from templates import forms
from templates.forms import About
from templates.messages import Content, Post, button, paragraph
from templates.rsvps import quorum_of
from templates.text import cut, mrkdwn

MARK = "attendance_mark"
FORM = "attendance_form"
_LIST = 700
_SUGGESTED = (
    "Filled in with what people answered to the invitation. Please correct it: nothing "
    "is noted before you save."
)
_MEANWHILE = (
    ":warning: Somebody else saved the attendance while you were typing. Yours is "
    "below, not saved yet; press *Save* again to keep it. It now says:"
)
_MENUS = {
    "present": ("Clusters that were there", "Also when somebody represented them."),
    "apologies": (
        "Clusters that sent apologies",
        "Clusters in neither list are noted as absent.",
    ),
    "externals": ("Externals who were there", None),
}
_GUESTS = "Others who were there, one a line, for example: ministry of health."


def card(sheet: Sheet, *, saved: bool = False) -> Post:
    """Show who was there, with the button of those who may say it."""
    meeting = sheet.meeting
    title = f"*Attendance of {meeting.ref}: {mrkdwn(meeting.title)}*"
    lines = [f"Saved. {title}" if saved else title, *_lines(sheet)]
    if sheet.is_marked:
        lines.append(quorum_of(sheet.count))
    said = "Correct it" if sheet.is_marked else "Note who was there"
    buttons = [button(said, MARK, meeting.number)] if sheet.may_mark else []
    return paragraph("\n".join(lines), *buttons)


def form(about: About, sheet: Sheet, *, typed: Marked | None = None) -> View:
    """Ask who was there; ``typed`` was not saved, because somebody else saved first."""
    shown, meeting = typed or sheet.marked, sheet.meeting
    blocks: list[Content] = [f"*{meeting.ref}* {mrkdwn(meeting.title)}"]
    if typed is not None:
        blocks.append("\n".join((_MEANWHILE, *_lines(sheet))))
    elif shown != sheet.stored:
        blocks.append(_SUGGESTED)
    for name, known, keys in (
        ("present", sheet.clusters, shown.attendance.present),
        ("apologies", sheet.clusters, shown.attendance.apologies),
        ("externals", sheet.externals, shown.attendance.external_present),
    ):
        (label, hint), offered = _MENUS[name], [key for key in keys if key in known]
        blocks += forms.many(name, label, known, offered, hint=hint)
    guests, room = "\n".join(shown.guests), MOST_GUESTS * (GUEST_LIMIT + 1)
    blocks.append(
        forms.text("guests", "Guests", guests, limit=room, lines=True, hint=_GUESTS)
    )
    return forms.modal(FORM, about, blocks, title="Who was there?")


def _lines(sheet: Sheet) -> list[str]:
    """Return who was there as it is stored, by cluster, escaped."""
    found, names = sheet.stored.attendance, {**sheet.clusters, **sheet.externals}
    groups = {
        "There": [names.get(key, key) for key in found.present],
        "Apologies": [names.get(key, key) for key in found.apologies],
        "Absent": [names.get(key, key) for key in found.absent],
        "Externals": [names.get(key, key) for key in found.external_present],
        "Guests": [*sheet.stored.guests],
    }
    said = [
        f"*{title}:* {cut(mrkdwn(', '.join(those)), _LIST)}"
        for title, those in groups.items()
        if those
    ]
    return said or ["Nobody has noted yet who was there."]
