"""Plain-text emails; invitations also carry a calendar part (RFC 6047).

The standard library builds headers from single-line values and rejects line breaks, so
user input cannot inject a header.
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
    Purpose.AGREE: "Would you like to take part by email?",
    Purpose.MEETING: "Will you attend?",
    Purpose.POLL: "Which dates suit you?",
    Purpose.CALL: "A question for your cluster:",
    Purpose.PRACTICE: "More details needed for the white paper:",
    Purpose.WEEK: "Your weekly digest",
    Purpose.SETTINGS: "Your new links",
    Purpose.DATA: "View, download or delete your data",
}


class Head(TypedDict):
    """Email headers other than the subject."""

    to: str
    mail_from: str
    message_id: str
    date: datetime


class Links(NamedTuple):
    """The bot's public URL and the mailbox that links are signed for."""

    url: str
    box: Mailbox

    def to(self, token: str) -> str:
        """Return the URL for a signed token."""
        return f"{self.url}/answer/{token}"


def letter(
    invitation: Invitation, *, links: Links | None = None, **head: Unpack[Head]
) -> EmailMessage:
    """Return an invitation email; use one ``message_id`` per meeting revision."""
    body = _words(invitation, links)
    message = _mail(invitation.sig, _subject(invitation), body, links, **head)
    message.add_alternative(
        file_of(invitation, mail_from=head["mail_from"]),
        maintype="text",
        subtype="calendar",
        params={
            "charset": "utf-8",
            "method": invitation.method.value,
            "component": "VEVENT",
        },
    )
    return message


def asking(found: Letter, links: Links, **head: Unpack[Head]) -> EmailMessage:
    """Return a request or digest email, with a link for each item."""
    lines, zone = [normalise_line(found.sig.name)], found.sig.clock_of(None)
    for each in found.matters:
        until = outlook.when(each.until.astimezone(zone), zone.key)
        asks = normalise_line(f"{_ASKS[each.purpose]} {each.title}")
        lines += [
            "",
            asks,
            f"Please respond by {until}:",
            links.to(found.to.link(each)),
        ]
    for heading, listed in outlook.parts(found.outlook or Outlook()).items():
        lines += ["", heading, *(f"- {each}" for each in listed)] if listed else []
    if found.purpose is Purpose.AGREE:
        lines += ["", "If you ignore this email, you won't receive any more."]
    about = "" if found.outlook else found.matters[0].title
    subject = normalise_line(f"{_ASKS[found.purpose]} {about}")
    return _mail(found.sig, subject, "\n".join(lines) + "\n", links, **head)


def _mail(
    sig: Sig, subject: str, body: str, links: Links | None, **head: Unpack[Head]
) -> EmailMessage:
    message = EmailMessage(policy=SMTP.clone(refold_source="none"))
    message["Subject"] = _as_text(cut(subject, _SUBJECT))
    local, _, domain = head["mail_from"].rpartition("@")
    name = _as_text(cut(normalise_line(sig.name), _NAME))
    message["From"] = Address(display_name=name, username=local, domain=domain)
    local, _, domain = head["to"].rpartition("@")
    message["To"] = Address(username=local, domain=domain)
    message["Date"] = format_datetime(head["date"])
    message["Message-ID"] = head["message_id"]
    # Suppresses automatic replies (RFC 3834, section 5).
    message["Auto-Submitted"] = "auto-generated"
    if links:
        body += (
            "\nThese links let anyone reply in your name, so please don't forward "
            "this email.\n"
        )
        unsubscribe_url = links.to(links.box.way_out(head["date"]))
        body += f"Unsubscribe or view your data:\n{unsubscribe_url}\n"
        # One-click unsubscribe (RFC 8058). Set raw so that the long URL is not encoded.
        message.set_raw("List-Unsubscribe", f"<{unsubscribe_url}>")
        message["List-Unsubscribe-Post"] = "List-Unsubscribe=One-Click"
    message.set_content(body, cte="quoted-printable")
    return message


def _as_text(words: str) -> str:
    """Prevent text from being decoded as an RFC 2047 encoded word."""
    return words.replace("=?", "= ?")


def _subject(invitation: Invitation) -> str:
    meeting = invitation.meeting
    what = "Invitation"
    if invitation.method is Method.CANCEL:
        what = "Cancelled"
    elif meeting.sequence:
        what = "Updated"
    return normalise_line(f"{what}: {meeting.title}, {_moment(meeting)}")


def _words(invitation: Invitation, links: Links | None) -> str:
    meeting, group = invitation.meeting, normalise_line(invitation.sig.name)
    lines = [f"{normalise_line(meeting.title)} ({meeting.ref}, {group})", ""]
    if meeting.status is MeetingStatus.CANCELLED:
        lines.append(f"The meeting on {_when(meeting)} has been cancelled.")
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
        f"You're receiving this because {group} invited you as a guest. To stop these "
        "emails, ask the person who invited you to end your invitation."
    )
    lines += [] if links else ["", why]
    return "\n".join(lines) + "\n"


def _when(meeting: Meeting) -> str:
    return f"{_moment(meeting)} ({meeting.starts_at:%H:%M} UTC)"


def _moment(meeting: Meeting) -> str:
    city = meeting.zone.rpartition("/")[2].replace("_", " ")
    local = meeting.starts_local
    return f"{long_date(local.date())}, {local:%H:%M} {normalise_line(city)} time"
