"""The line that a request shows once it has been settled."""

from datetime import datetime

from slack_sdk.models.blocks import ButtonElement

from bot.domain.actions import ActionView
from bot.domain.group.members import ClusterClaim
from bot.domain.group.models import Sig
from bot.domain.meetings import Decision, Meeting, MeetingStatus, MinutesStatus, Rsvp
from bot.domain.meetings.decisions import state_label
from bot.domain.polls import Poll
from bot.domain.practices import Practice
from bot.domain.recommendations.rounds import RecommendationView
from bot.domain.surveys import Survey
from bot.domain.waiting.models import survey_title
from templates.actions import formatting as action_formatting
from templates.common import buttons
from templates.common.messages import Post, paragraph
from templates.common.text import mrkdwn, truncate
from templates.common.words import long_date
from templates.group.members import member_name
from templates.meetings import formatting as meeting_formatting
from templates.meetings.rsvps import own_reply
from templates.practices import buttons as practice_buttons
from templates.practices.formatting import quoted_title
from templates.recommendations.messages import round_closed
from templates.scheduling.messages import superseded

NOT_NEEDED = "This no longer needs your attention."
_TITLE_LENGTH = 200


def outcome(
    record: object, sig: Sig, now: datetime, *, note: str = "", revision: int = 0
) -> Post:
    """Say how a record stands; ``note`` says what has settled the request."""
    match record:
        case Meeting():
            return _meeting(record, sig, note, revision)
        case Practice():
            text = f"{quoted_title(record)} · {record.status.word}"
            return paragraph(text, _view_practice(record))
        case ActionView():
            today = now.astimezone(sig.zone_for(None)).date()
            view = action_formatting.button(action_formatting.SHOW, record)
            return paragraph(action_formatting.line(record, today), view)
        case RecommendationView() if not note:
            return round_closed(record)
        case Decision():
            title = mrkdwn(truncate(record.text, _TITLE_LENGTH))
            note = f"*{record.ref}* {title} · {state_label(record)}"
        case ClusterClaim():
            note = _claim(record)
        case Poll() | Survey():
            return _question(record, sig, now)
    return paragraph(note or NOT_NEEDED)


def reply_note(rsvp: Rsvp | None) -> str:
    """Return the note for a meeting to which the reader has replied, if they have."""
    return own_reply(rsvp, "") if rsvp else ""


def _view_practice(practice: Practice) -> ButtonElement:
    """Return a button for its card, which has the reader's next steps."""
    if not practice.number:
        return practice_buttons.open_button(practice)
    return buttons.open_button(
        "View", f"/practice show {practice.ref}", practice.sig_id
    )


def _claim(claim: ClusterClaim) -> str:
    is_confirmed = claim.member.membership.is_confirmed and not claim.is_declined
    result = "has been confirmed" if is_confirmed else "wasn't confirmed"
    return f"{member_name(claim.member)} {result} for *{mrkdwn(claim.cluster.name)}*."


def _question(record: Poll | Survey, sig: Sig, now: datetime) -> Post:
    if isinstance(record, Poll):
        title = record.title
        is_open = record.at(now).is_open
        command = f"/meeting poll {record.number}"
    else:
        title = survey_title(record)
        is_open = record.is_open(now)
        command = "/sig ask list"
    state = "No further answer is needed from you." if is_open else "Closed."
    text = f"*{mrkdwn(truncate(title, _TITLE_LENGTH))}* · {state}"
    return paragraph(text, buttons.open_button("View", command, sig.id))


def _meeting(meeting: Meeting, sig: Sig, note: str, revision: int) -> Post:
    name = meeting_formatting.bold_title(meeting)
    if meeting.is_cancelled:
        return paragraph(f"{name} has been cancelled.")
    if meeting.is_upcoming and not note:
        return superseded(meeting)
    if meeting.is_upcoming:
        text = f"{name} · {meeting_formatting.when(meeting)}. {note}"
    elif meeting.status is MeetingStatus.IN_PROGRESS:
        # Latecomers look for the link in the reminder.
        text = f"{name} has started. {meeting_formatting.where(meeting)}"
    else:
        text = f"{name} was on {long_date(meeting.starts_local.date())}."
        if meeting.minutes_status is MinutesStatus.APPROVED:
            text += " Its minutes have been approved."
        elif meeting.minutes_status is not MinutesStatus.NONE:
            version = f" as version {revision}" if revision > 1 else ""
            text += f" Its minutes have been saved{version}."
    command = f"/meeting {_most_useful(meeting)} {meeting.ref}"
    return paragraph(text, buttons.open_button("View", command, sig.id))


def _most_useful(meeting: Meeting) -> str:
    """Return the sub-command that shows what a reader would look for now."""
    if meeting.minutes_status in {MinutesStatus.CIRCULATED, MinutesStatus.APPROVED}:
        return "minutes"
    return "show" if meeting.is_upcoming else "agenda"
