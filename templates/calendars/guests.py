"""Externals without Slack: the list of those invited by e-mail, and the form."""

from functools import partial

from slack_sdk.models.views import View

from bot.domain.calendars import EMAIL_LIMIT, NAME_LIMIT, Guests, MailGuest
from bot.domain.externals import (
    ORGANISATION_LIMIT,
    PURPOSE_LIMIT,
    InvitationForm,
    Terms,
)
from templates import forms
from templates.documents.words import count, long_date
from templates.forms import About
from templates.growing import Growing
from templates.messages import Content, Post, Sure, button, paragraph, row
from templates.text import mrkdwn

INVITE = "guests_invite"
END = "guests_end"
FORM = "guests_form"
_SHOWN = 30
_MEETINGS_LIMIT = 200
SWITCHED_OFF = paragraph(
    "E-mail is switched off here. Whoever runs Convenor can switch it on with the "
    "settings CONVENOR_SMTP_URL and CONVENOR_MAIL_FROM. Somebody who can join this "
    "Slack is invited with `/sig members invite`."
)
_END = Sure(
    "End it?",
    "They get no e-mails any more, and I forget their address.",
    "End it",
    "Keep it",
    is_danger=True,
)
_INTRO = (
    "They get each meeting by e-mail, with a file for their calendar; also when it is "
    "moved or cancelled. Please ask them before you write their address here."
)


def listed(found: Guests) -> Post:
    """Show whom the reader invited by e-mail."""
    group = mrkdwn(found.sig.name)
    total = len(found.guests)
    if found.guests:
        text = f"*{count(total, 'guest')}* of {group} invited by e-mail"
    else:
        text = f"Nobody is invited by e-mail to {group} yet."
    rows: list[Content] = []
    for guest in found.guests[:_SHOWN]:
        end = button(
            "End the invitation", END, found.sig.id, guest.person_id, sure=_END
        )
        rows += _line(guest), row(end, block_id=f"guest_{guest.person_id}")
    more = f"_{total - _SHOWN} more are not shown here._" if total > _SHOWN else ""
    invite = button("Invite by e-mail", INVITE, found.sig.id, style="primary")
    return Post.of(text, rows, more, invite)


def form(about: About, offered: InvitationForm) -> View:
    """Ask whom to invite by e-mail, and what for."""
    clusters = {str(each.id): each.name for each in offered.sponsors}
    only = next(iter(clusters)) if len(clusters) == 1 else None
    needed = partial(forms.text, value=None, required=True)
    seen = "Only you, the chair and the secretariat see it."
    role = "For example: head of the hospital pharmacy."
    latest = f"Until {long_date(offered.latest_end)} at most."
    some = "For example M-4, M-7. Leave it empty for all of them."
    blocks = (
        _INTRO,
        needed("email", "Their e-mail address", limit=EMAIL_LIMIT, hint=seen),
        needed("name", "Their name or role", limit=NAME_LIMIT, hint=role),
        needed("organisation", "Their organisation", limit=ORGANISATION_LIMIT),
        forms.menu(
            "sponsor", "Which cluster invites them?", clusters, only, required=True
        ),
        needed("purpose", "What do they take part for?", limit=PURPOSE_LIMIT),
        forms.day(
            "expires_on", "Last day", offered.usual_end, hint=latest, required=True
        ),
        forms.text(
            "meetings", "Only these meetings", None, limit=_MEETINGS_LIMIT, hint=some
        ),
    )
    view = forms.modal(FORM, about, blocks, title="Invite by e-mail", submit="Invite")
    return Growing(view, Terms)


def invited(guest: MailGuest) -> Post:
    """Say that the invitation stands, and what they get."""
    return paragraph(
        f"{mrkdwn(guest.name)} is invited. The meetings that are announced already go "
        f"to {mrkdwn(guest.email)} now, the others when they are announced."
    )


def ended(guest: MailGuest) -> Post:
    """Say that somebody gets no e-mails any more."""
    return paragraph(
        f"The invitation of {mrkdwn(guest.name)} is over, and I forgot their address. "
        "What is in their calendar stays there."
    )


def _line(guest: MailGuest) -> str:
    parts = [f"*{mrkdwn(guest.name)}*", mrkdwn(guest.organisation)]
    until = f"until {long_date(guest.expires_on)}" if guest.expires_on else ""
    only = ", ".join(f"M-{number}" for number in guest.meetings or ())
    said = [until, f"only {only}" if only else "", mrkdwn(guest.purpose)]
    head = ", ".join(part for part in parts if part)
    return f"{head} · {mrkdwn(guest.email)}\n" + " · ".join(filter(None, said))
