"""`/sig mail`: who takes part by e-mail, and the forms for an address."""

from collections.abc import Sequence

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.calendars import EMAIL_LIMIT, NAME_LIMIT
from bot.domain.clusters import Cluster
from bot.domain.mailboxes import Mailbox, Mailing
from templates import forms
from templates.forms import About
from templates.messages import Post, Sure, button, paragraph, section
from templates.text import mrkdwn

OWN, OTHER, STOP = "mail_own", "mail_other", "mail_stop"
SWITCHED_OFF = (
    "E-mail is not set up here. Whoever runs Convenor can add a mail server and a "
    "public address."
)
_WHAT = "Invitations, polls, questions and a weekly summary can come by e-mail."
ASKED = paragraph("An e-mail asks for a yes. Nothing else is sent before that.")
_MOST = 40
_SURE = Sure("Take them out?", "They leave the group.", "Take out", "Keep")


def shown(found: Mailing) -> Post:
    """Say who gets e-mails, with what can be done about it."""
    group, rows = found.sig_id, []
    for each in filter(None, (found.own, *(found.others or ())[:_MOST])):
        is_own, person = each is found.own, each.member.person
        stop = button("Stop", STOP, group, person.id, sure=None if is_own else _SURE)
        rows.append(
            section(_line(each, "You" if is_own else person.display_name), stop)
        )
    own = button("Another address" if found.own else "Send them to me", OWN, group)
    other = button("Add somebody without Slack", OTHER, group)
    return Post.of(_WHAT, rows, own, None if found.others is None else other)


def own_form(about: About) -> View:
    """Ask for one's own address."""
    return forms.modal(OWN, about, _address(), title="By e-mail", submit="Send")


def other_form(about: About, clusters: Sequence[Cluster]) -> View:
    """Ask who speaks for a cluster by e-mail."""
    names = {each.key: each.name for each in clusters}
    blocks = (
        forms.text("name", "Name or role", None, limit=NAME_LIMIT, required=True),
        forms.menu("cluster", "Speaks for", names, None, required=True),
        _address(),
    )
    return forms.modal(OTHER, about, blocks, title="By e-mail", submit="Send")


def _address() -> Block:
    return forms.text("email", "E-mail address", None, limit=EMAIL_LIMIT, required=True)


def _line(box: Mailbox, name: str) -> str:
    waits = "" if box.agreed_at else ", no yes so far"
    return f"*{mrkdwn(name)}*: {mrkdwn(box.address)}{waits}"
