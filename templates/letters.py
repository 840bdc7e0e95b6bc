"""E-mails: plain words for people, in an invitation a part for calendars (RFC 6047).

Headers are made by the standard library from one-line values; it refuses line breaks,
so nothing that somebody typed can become a header of its own.
"""

from datetime import datetime
from email.headerregistry import Address
from email.message import EmailMessage
from email.policy import SMTP
from email.utils import format_datetime
from typing import NamedTuple, TypedDict, Unpack

from bot.domain.calendars import Invitation, Method
from bot.domain.mailboxes import Letter, Mailbox, Matter, Purpose
from bot.domain.meetings import Meeting, MeetingStatus
from bot.domain.outlook import Outlook
from bot.domain.sigs import Sig
from bot.domain.text import normalise, normalise_line
from templates import outlook
from templates.calendars.invitations import file_of
from templates.documents.words import long_date
from templates.text import cut, link

_SUBJECT = 150
_NAME = 60
_ASKS = {
    Purpose.AGREE: "Do you want to take part by e-mail?",
    Purpose.MEETING: "Do you come?",
    Purpose.POLL: "Which date suits you?",
    Purpose.CALL: "A question to your cluster:",
    Purpose.PRACTICE: "A little more for the white paper:",
    Purpose.WEEK: "Your week",
    Purpose.SETTINGS: "Your new links",
    Purpose.DATA: "Your data: see it, take it, have it deleted",
}


class Head(TypedDict):
    """What the head of an e-mail says beside its subject."""

    to: str
    mail_from: str
    message_id: str
    date: datetime


class Links(NamedTuple):
    """Where the bot is reached, and whose links are signed."""

    url: str
    box: Mailbox

    def to(self, token: str) -> str:
        """Return the address of a page."""
        return f"{self.url}/answer/{token}"


def letter(
    invitation: Invitation, *, links: Links | None = None, **head: Unpack[Head]
) -> EmailMessage:
    """Return an invitation; the same ``message_id`` for the same change of it."""
    words = _words(invitation, links)
    found = _mail(invitation.sig, _subject(invitation), words, links, **head)
    found.add_alternative(
        file_of(invitation, mail_from=head["mail_from"]),
        maintype="text",
        subtype="calendar",
        params={
            "charset": "utf-8",
            "method": invitation.method.value,
            "component": "VEVENT",
        },
    )
    return found


def asking(found: Letter, links: Links, **head: Unpack[Head]) -> EmailMessage:
    """Return a question or a summary, with a link for each answer."""
    lines, zone = [normalise_line(found.sig.name)], found.sig.clock_of(None)
    for each in found.matters:
        until = outlook.when(each.until.astimezone(zone), zone.key)
        asks = normalise_line(f"{_ASKS[each.purpose]} {each.title}")
        lines += ["", asks, f"Before {until}:", links.to(found.to.link(each))]
    for heading, listed in outlook.parts(found.outlook or Outlook()).items():
        lines += ["", heading, *(f"- {each}" for each in listed)] if listed else []
    if found.purpose is Purpose.AGREE:
        lines += ["", "If you do nothing, nothing more comes."]
    about = "" if found.outlook else found.matters[0].title
    subject = normalise_line(f"{_ASKS[found.purpose]} {about}")
    return _mail(found.sig, subject, "\n".join(lines) + "\n", links, **head)


def _mail(
    sig: Sig, subject: str, words: str, links: Links | None, **head: Unpack[Head]
) -> EmailMessage:
    found = EmailMessage(policy=SMTP.clone(refold_source="none"))
    found["Subject"] = _as_text(cut(subject, _SUBJECT))
    local, _, domain = head["mail_from"].rpartition("@")
    name = _as_text(cut(normalise_line(sig.name), _NAME))
    found["From"] = Address(display_name=name, username=local, domain=domain)
    local, _, domain = head["to"].rpartition("@")
    found["To"] = Address(username=local, domain=domain)
    found["Date"] = format_datetime(head["date"])
    found["Message-ID"] = head["message_id"]
    # Answering machines leave it alone (RFC 3834, 5).
    found["Auto-Submitted"] = "auto-generated"
    if links:
        words += "\nThe links answer in your name, so please do not pass this on.\n"
        way_out = links.to(links.box.way_out(head["date"]))
        words += f"Stop these e-mails, or see your data:\n{way_out}\n"
        # One-click unsubscribe (RFC 8058). Set raw, or the long address is encoded.
        found.set_raw("List-Unsubscribe", f"<{way_out}>")
        found["List-Unsubscribe-Post"] = "List-Unsubscribe=One-Click"
    found.set_content(words, cte="quoted-printable")
    return found


def _as_text(words: str) -> str:
    """Keep what looks like an encoded word (RFC 2047) from being read as one."""
    return words.replace("=?", "= ?")


def _subject(invitation: Invitation) -> str:
    meeting = invitation.meeting
    what = "Invitation"
    if invitation.method is Method.CANCEL:
        what = "Cancelled"
    elif meeting.sequence:
        what = "Changed"
    return normalise_line(f"{what}: {meeting.title}, {_moment(meeting)}")


def _words(invitation: Invitation, links: Links | None) -> str:
    meeting, group = invitation.meeting, normalise_line(invitation.sig.name)
    lines = [f"{normalise_line(meeting.title)} ({meeting.ref} of {group})", ""]
    if meeting.status is MeetingStatus.CANCELLED:
        lines.append(f"This meeting, {_when(meeting)}, is cancelled.")
        lines.append(normalise(meeting.cancelled_reason))
    else:
        lines.append(f"When: {_when(meeting)}, {meeting.duration_minutes} minutes")
        if meeting.place:
            lines.append(f"Where: {normalise_line(meeting.place)}")
        if address := link(meeting.join_url):
            lines.append(f"Join: {address}")
        if links:
            asked = Matter(Purpose.MEETING, meeting.starts_at, meeting.id)
            lines += ["", _ASKS[asked.purpose], links.to(links.box.link(asked))]
    why = (
        f"You get this because {group} invited you as a guest. If you do not want "
        "these e-mails any more, please tell whoever invited you: they can end the "
        "invitation."
    )
    lines += [] if links else ["", why]
    return "\n".join(lines) + "\n"


def _when(meeting: Meeting) -> str:
    return f"{_moment(meeting)} ({meeting.starts_at:%H:%M} UTC)"


def _moment(meeting: Meeting) -> str:
    city = meeting.zone.rpartition("/")[2].replace("_", " ")
    local = meeting.starts_local
    return f"{long_date(local.date())}, {local:%H:%M} {normalise_line(city)} time"
