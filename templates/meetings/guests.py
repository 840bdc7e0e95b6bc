"""Guests without Slack: the list of email invitations and the invitation modal."""

from functools import partial

from slack_sdk.models.views import View

from bot.domain.group.guests import (
    MEETINGS_LIMIT,
    ORGANISATION_LIMIT,
    PURPOSE_LIMIT,
    InvitationForm,
    InvitationTerms,
)
from bot.domain.meetings.calendars import (
    EMAIL_LIMIT,
    NAME_LIMIT,
    EmailGuest,
    EmailGuestList,
)
from templates.common import forms
from templates.common.button_values import ButtonValue
from templates.common.expandable import ExpandableModal
from templates.common.forms import RecordModalState
from templates.common.messages import Confirm, Content, Post, button, paragraph, row
from templates.common.text import mrkdwn
from templates.common.words import count, long_date

INVITE = "guests_invite"
END = "guests_end"
FORM = "guests_form"
_MAX_ROWS = 30
EMAIL_DISABLED = paragraph(
    "Email isn't set up here. Your Convenor administrator can turn it on with the "
    "CONVENOR_SMTP_URL and CONVENOR_MAIL_FROM settings. To invite someone who can "
    "join this Slack workspace, use `/sig members invite`."
)
_END = Confirm(
    "Remove this guest?",
    "They'll get no more emails, and their address will be deleted. This can't be "
    "undone, but you can invite them again.",
    "Remove",
    "Cancel",
    is_danger=True,
)
_INTRO = (
    "Your guest will get a calendar invitation by email for each meeting, and an "
    "update if it's rescheduled or cancelled. Please ask their permission before "
    "entering their address."
)


class GuestButton(ButtonValue, template="{sig_id}:{person_id}"):
    """The guest whose invitation a button ends."""

    sig_id: int
    person_id: int


def listing(guest_list: EmailGuestList) -> Post:
    """List the guests that the reader has invited by email."""
    group = mrkdwn(guest_list.sig.name)
    total = len(guest_list.guests)
    if guest_list.guests:
        text = f"*{count(total, 'guest')}* invited to {group} by email"
    else:
        text = f"No one has been invited to {group} by email yet."
    rows: list[Content] = []
    for guest in guest_list.guests[:_MAX_ROWS]:
        value = GuestButton(sig_id=guest_list.sig.id, person_id=guest.person_id)
        end = button("Remove guest", END, value, confirm=_END)
        rows += _line(guest), row(end, block_id=f"guest_{guest.person_id}")
    more = f"_{total - _MAX_ROWS} more not shown._" if total > _MAX_ROWS else ""
    invite = button("Invite by email", INVITE, guest_list.sig.id, style="primary")
    return Post.of(text, rows, more, invite)


def form(
    state: RecordModalState, options: InvitationForm, address: str = "", name: str = ""
) -> View:
    """Return the modal for inviting a guest by email."""
    clusters = {str(c.id): c.name for c in options.sponsors}
    only = next(iter(clusters)) if len(clusters) == 1 else None
    required = partial(forms.text, value=None, required=True)
    email_hint = "Only you, the chair and the secretariat can see this."
    name_hint = "For example: head of the hospital pharmacy."
    end_hint = f"No later than {long_date(options.latest_end)}."
    scope_hint = "For example, M-4, M-7. Leave empty for all meetings."
    blocks = (
        _INTRO,
        required(
            "email", "Email address", value=address, limit=EMAIL_LIMIT, hint=email_hint
        ),
        required("name", "Name or role", value=name, limit=NAME_LIMIT, hint=name_hint),
        required("organisation", "Organisation", limit=ORGANISATION_LIMIT),
        forms.menu("sponsor", "Inviting cluster", clusters, only, required=True),
        required("purpose", "Reason for the invitation", limit=PURPOSE_LIMIT),
        forms.date_picker(
            "expires_on", "End date", options.default_end, hint=end_hint, required=True
        ),
        forms.text(
            "meetings",
            "Only these meetings",
            None,
            limit=MEETINGS_LIMIT,
            hint=scope_hint,
        ),
    )
    view = forms.modal(FORM, state, blocks, title="Invite by email", submit="Invite")
    return ExpandableModal(view, InvitationTerms)


def invited(guest: EmailGuest) -> Post:
    """Confirm the invitation and say what the guest will receive."""
    return paragraph(
        f"{mrkdwn(guest.name)} has been invited. I'll email the meetings announced so "
        f"far to {mrkdwn(guest.email)} now, and later ones as they're announced."
    )


def ended(guest: EmailGuest) -> Post:
    """Confirm that a guest has been removed."""
    return paragraph(
        f"{mrkdwn(guest.name)} has been removed and their email address deleted. "
        "Meetings already in their calendar will stay there."
    )


def _line(guest: EmailGuest) -> str:
    parts = [f"*{mrkdwn(guest.name)}*", mrkdwn(guest.organisation)]
    until = f"until {long_date(guest.expires_on)}" if guest.expires_on else ""
    only = ", ".join(f"M-{number}" for number in guest.meetings or ())
    details = [until, f"only {only}" if only else "", mrkdwn(guest.purpose)]
    head = ", ".join(part for part in parts if part)
    return f"{head} · {mrkdwn(guest.email)}\n" + " · ".join(filter(None, details))
