"""Plain-text emails; invitations also carry a calendar part (RFC 6047).

Headers are built from single-line values, so user input cannot inject a header.
"""

from collections.abc import Callable
from datetime import datetime
from email.header import Header
from email.headerregistry import Address
from email.message import EmailMessage
from email.policy import SMTP
from email.utils import format_datetime
from functools import partial
from typing import NamedTuple, TypedDict, Unpack

from bot.domain.common.places.zones import zone_label
from bot.domain.common.text import normalise, normalise_line
from bot.domain.email.upcoming import EmailContent, Upcoming
from bot.domain.group.mailboxes import EmailRequest, LinkPurpose, Mailbox
from bot.domain.group.models import Sig
from bot.domain.meetings import Meeting, MeetingStatus
from bot.domain.meetings.calendars import CalendarMethod, Invitation, SeriesDates
from bot.domain.waiting.models import ItemKind
from templates.common.text import safe_url, truncate
from templates.common.words import count, deadline, long_date
from templates.email import upcoming as upcoming_views
from templates.meetings import formatting as meeting_formatting
from templates.meetings.invitations import CALENDAR_REPLY, agenda_lines, ics_file

_MAX_SUBJECT = 150
_MAX_NAME = 60
_SUBJECTS = {
    LinkPurpose.AGREE: "Would you like to take part by email?",
    LinkPurpose.MEETING: "Will you attend?",
    LinkPurpose.POLL: "Which dates suit you?",
    LinkPurpose.CALL: "A question for your cluster:",
    LinkPurpose.PRACTICE: "More details needed for the white paper:",
    LinkPurpose.POSITION: "Give your cluster's position on",
    LinkPurpose.VOTE: "Cast your cluster's vote on",
    LinkPurpose.WEEK: "Your weekly digest",
    LinkPurpose.SETTINGS: "Your new links",
    LinkPurpose.DATA: "View, download or delete your data",
}
_CONSENT_SUBJECT = "Permission needed to publish your practice:"
_PAPER_OFFER = "Would you like the group's white paper when it's published? Subscribe:"
_TASKS = {
    ItemKind.REVIEW: "Review {ref} {title}",
    ItemKind.SECTION: "Write the white paper section “{title}”",
    ItemKind.REVISION: "Make the requested changes to {ref} {title}",
}


class EmailHeaders(TypedDict):
    """Email headers other than the subject."""

    to: str
    mail_from: str
    message_id: str
    date: datetime


class EmailLinks(NamedTuple):
    """The bot's public URL and the mailbox that links are signed for."""

    url: str
    mailbox: Mailbox

    def url_for(self, token: str) -> str:
        """Return the URL for a signed token."""
        return f"{self.url}/answer/{token}"

    def lasting(self, purpose: LinkPurpose, record_id: int, now: datetime) -> str:
        """Return the URL of a page that has no deadline."""
        return self.url_for(self.mailbox.lasting_link(purpose, record_id, now))


def invitation_email(
    invitation: Invitation,
    *,
    links: EmailLinks | None = None,
    introduction: str = "",
    **head: Unpack[EmailHeaders],
) -> EmailMessage:
    """Return an invitation email; use one ``message_id`` per meeting revision."""
    body = _invitation_body(invitation, links)
    subject = _subject(invitation)
    message = guest_email(invitation.sig, subject, body, links, introduction, **head)
    message.add_alternative(
        ics_file(invitation, mail_from=head["mail_from"]),
        maintype="text",
        subtype="calendar",
        params={
            "charset": "utf-8",
            "method": invitation.method.value,
            "component": "VEVENT",
        },
    )
    return message


def series_email(
    dates: SeriesDates,
    links: EmailLinks | None,
    introduction: str,
    **head: Unpack[EmailHeaders],
) -> EmailMessage:
    """Return the email about a series that is new, rescheduled or ending."""
    prefix = "Meeting dates"
    lines = [normalise_line(f"{dates.title} ({dates.sig.name})")]
    if dates.cancelled:
        prefix = "Series ending"
        lines += ["", "The series is ending. These meetings have been cancelled:"]
        lines += map(_date_line, dates.cancelled)
        if reason := dates.cancelled[0].cancelled_reason:
            lines += ["", normalise(reason)]
    elif first := dates.rescheduled_from:
        prefix = "New dates"
        own = [each for each in dates.meetings if each.series_id == first.series_id]
        change = f"The series has a new schedule from {first.ref} onwards."
        if own[-1] != dates.meetings[-1]:  # a later part has a rule of its own
            change = f"New schedule for {', '.join(each.ref for each in own)}."
        lines += ["", normalise(f"{change} {first.note or ''}")]
    body = "\n".join([*lines, *_series_lines(dates)]) + "\n"
    subject = f"{prefix}: {dates.title}"
    return guest_email(dates.sig, subject, body, links, introduction, **head)


def _series_lines(dates: SeriesDates | None) -> list[str]:
    if dates is None or not dates.meetings:
        return []
    lines = [""]
    if dates.rule:
        lines.append(f"We meet {meeting_formatting.recurrence(dates.rule)}.")
    return [
        *lines,
        "Next dates:",
        *map(_date_line, dates.meetings),
        "Calendar invitations are sent two to four weeks before each meeting.",
    ]


def _date_line(meeting: Meeting) -> str:
    return f"- {meeting.ref}: {_when(meeting)}"


def guest_email(
    sig: Sig,
    subject: str,
    body: str,
    links: EmailLinks | None,
    introduction: str,
    **head: Unpack[EmailHeaders],
) -> EmailMessage:
    """Return an email that may be a guest's first, or have no links."""
    if links is None:
        body += (
            f"\nYou're receiving this because {normalise_line(sig.name)} invited you "
            "as a guest. To stop these emails, ask the person who invited you to end "
            "your invitation.\n"
        )
    elif introduction and not links.mailbox.agreed_at:
        opt_in_url = links.lasting(LinkPurpose.AGREE, 0, head["date"])
        body += f"\n{_PAPER_OFFER}\n{opt_in_url}\n"
    if introduction:
        subject = _with_group(subject, sig)
    return build_email(sig, subject, introduction + body, links, **head)


def request_email(
    content: EmailContent,
    links: EmailLinks,
    *,
    introduction: str = "",
    **head: Unpack[EmailHeaders],
) -> EmailMessage:
    """Return a request or digest email, with a link for each item."""
    lines = [introduction.strip() or normalise_line(content.sig.name)]
    zone = content.sig.zone
    for request in content.requests:
        is_data = request.purpose is LinkPurpose.DATA
        until = "This link works until" if is_data else "Please respond by"
        lines += [
            "",
            _prompt(request),
            f"{until} {deadline(request.until, request.zone or zone)}:",
            links.url_for(content.to.link(request)),
        ]
    link = partial(links.lasting, now=head["date"])
    sections = {
        **upcoming_views.sections(
            content.upcoming or Upcoming(), partial(link, LinkPurpose.ACTION)
        ),
        **_tasks(content, partial(link, LinkPurpose.EDIT)),
    }
    for heading, items in sections.items():
        lines += ["", heading, *(f"- {item}" for item in items)] if items else []
    if content.purpose is LinkPurpose.AGREE:
        lines += ["", "If you ignore this email, you won't receive any more."]
    subject = (
        _SUBJECTS[content.purpose] if content.upcoming else _prompt(content.requests[0])
    )
    if introduction:
        subject = _with_group(subject, content.sig)
    return build_email(content.sig, subject, "\n".join(lines) + "\n", links, **head)


def _with_group(subject: str, sig: Sig) -> str:
    return f"[{truncate(sig.name, _MAX_NAME)}] {subject}"


def _prompt(request: EmailRequest) -> str:
    ask = _CONSENT_SUBJECT if request.needs_only_consent else _SUBJECTS[request.purpose]
    return normalise_line(f"{ask} {request.title}")


def _tasks(
    content: EmailContent, edit_link: Callable[[int], str]
) -> dict[str, list[str]]:
    """Return the waiting items that are not requests or actions, by heading."""
    waiting = content.waiting
    if waiting is None:
        return {}
    tasks = []
    for item in waiting.items(content.sig.zone_for(None)):
        if item.kind in _TASKS:
            task = _TASKS[item.kind].format(ref=item.ref, title=item.title)
            due = f", due {long_date(item.due_on)}" if item.due_on else ""
            how = "This needs Slack or the chair's help."
            if item.kind is ItemKind.REVISION:
                how = edit_link(item.record_id)
            tasks.append(f"{normalise_line(task + due)}\n  {how}")
    if waiting.inbox:
        tasks.append(f"Decide on {count(len(waiting.inbox), 'item')} in your inbox")
    overdue = [view.action.ref for view in waiting.in_question(content.today)]
    return {
        "Long overdue: please use its link to finish, postpone or drop it": overdue,
        "Also waiting for you": tasks,
    }


def build_email(
    sig: Sig,
    subject: str,
    body: str,
    links: EmailLinks | None,
    **head: Unpack[EmailHeaders],
) -> EmailMessage:
    """Return a plain-text email from a group, with the link to unsubscribe."""
    message = EmailMessage(policy=SMTP.clone(refold_source="none"))
    subject = _escape_encoded_words(truncate(normalise_line(subject), _MAX_SUBJECT))
    # The policy's own folding loses the space between two encoded words.
    message.set_raw("Subject", Header(subject, header_name="Subject").encode())
    local, _, domain = head["mail_from"].rpartition("@")
    name = _escape_encoded_words(truncate(normalise_line(sig.name), _MAX_NAME))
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
        unsubscribe_url = links.url_for(links.mailbox.unsubscribe_token(head["date"]))
        body += f"Unsubscribe or view your data:\n{unsubscribe_url}\n"
        if not links.mailbox.member.person.user_id:
            body += "If you unsubscribe, you also leave the group.\n"
        # One-click unsubscribe (RFC 8058). Set raw so that the long URL is not encoded.
        message.set_raw("List-Unsubscribe", f"<{unsubscribe_url}>")
        message["List-Unsubscribe-Post"] = "List-Unsubscribe=One-Click"
    message.set_content(body, cte="quoted-printable")
    return message


def _escape_encoded_words(text: str) -> str:
    """Prevent text from being decoded as an RFC 2047 encoded word."""
    return text.replace("=?", "= ?")


def _subject(invitation: Invitation) -> str:
    meeting = invitation.meeting
    prefix = "Invitation"
    if invitation.method is CalendarMethod.CANCEL:
        prefix = "Cancelled"
    elif invitation.is_moved:
        prefix = "Rescheduled"
    elif meeting.sequence and not invitation.is_first:
        prefix = "Updated"
    return normalise_line(f"{prefix}: {meeting.title}, {_local_time(meeting)}")


def _invitation_body(invitation: Invitation, links: EmailLinks | None) -> str:
    meeting = invitation.meeting
    group = normalise_line(invitation.sig.name)
    lines = [f"{normalise_line(meeting.title)} ({meeting.ref}, {group})", ""]
    if meeting.status is MeetingStatus.CANCELLED:
        lines.append(f"The meeting on {_when(meeting)} has been cancelled.")
        lines.append(normalise(meeting.cancelled_reason))
    else:
        lines.append(f"When: {_when(meeting)}, {meeting.duration_minutes} minutes")
        old_day = meeting.moved_from
        if invitation.is_moved and old_day and old_day != meeting.starts_local.date():
            lines.append(f"Rescheduled from {long_date(old_day)}.")
        if meeting.place:
            lines.append(f"Where: {normalise_line(meeting.place)}")
        if address := safe_url(meeting.join_url):
            lines.append(f"Join: {address}")
        how = "Please tell the person who invited you."
        if links:
            request = EmailRequest(LinkPurpose.MEETING, meeting.starts_at, meeting.id)
            url = links.url_for(links.mailbox.link(request))
            how = f"Please reply with this link:\n{url}"
        lines += ["", f"{_SUBJECTS[LinkPurpose.MEETING]} {how}", CALENDAR_REPLY]
        # Exchange shows this text in place of the calendar's description.
        lines += agenda_lines(meeting)
        lines += _series_lines(invitation.series)
    return "\n".join(lines) + "\n"


def _when(meeting: Meeting) -> str:
    return f"{_local_time(meeting)} ({meeting.starts_at:%H:%M} UTC)"


def _local_time(meeting: Meeting) -> str:
    zone = normalise_line(zone_label(meeting.zone))
    local = meeting.starts_local
    return f"{long_date(local.date())}, {local:%H:%M} {zone}"
