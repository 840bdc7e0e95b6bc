"""`/sig mail`: the subscriber list and email address modals."""

from collections.abc import Sequence

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.common.names import matches
from bot.domain.group.clusters import Cluster
from bot.domain.group.mailboxes import Mailbox, Subscriptions
from bot.domain.group.members import NAME_LIMIT as CLUSTER_NAME_LIMIT
from bot.domain.meetings.calendars import EMAIL_LIMIT, NAME_LIMIT
from templates.common import forms, requirements
from templates.common.button_values import ButtonValue
from templates.common.forms import RecordModalState
from templates.common.messages import Confirm, Post, button, paragraph, section
from templates.common.text import mrkdwn

OWN = "mail_own"
OTHER = "mail_other"
STOP = "mail_stop"
NOT_CONFIGURED = (
    "Email hasn't been set up. Ask your Convenor administrator to add a mail server "
    "and a public URL."
)
_INTRO = "You can receive invitations, polls, surveys and the weekly digest by email."
CONFIRMATION_SENT = paragraph(
    "I'll send a confirmation email. Nothing else will be sent until the address is "
    "confirmed."
)
_CLUSTER_HINT = (
    "To invite someone who doesn't belong to a cluster, use /meeting guests instead."
)
_NEW_CLUSTER = {"cluster": requirements.NO_VALUE, "new_cluster": requirements.ANY_VALUE}
_MAX_ROWS = 40
_CONFIRM_REMOVE = Confirm(
    "Remove this person?",
    "They'll be removed from the group and their address will be deleted. This can't "
    "be undone, but you can invite them again.",
    "Remove",
    "Cancel",
)


class SubscriberButton(ButtonValue, template="{sig_id}:{person_id}"):
    """The person whose emails a button stops."""

    sig_id: int
    person_id: int


def subscription_list(data: Subscriptions) -> Post:
    """List the email subscribers, with buttons to manage them."""
    group = data.sig_id
    rows = []
    for mailbox in filter(None, (data.own, *(data.others or ())[:_MAX_ROWS])):
        is_own = mailbox is data.own
        person = mailbox.member.person
        stop = button(
            "Stop emails",
            STOP,
            SubscriberButton(sig_id=group, person_id=person.id),
            confirm=None if is_own else _CONFIRM_REMOVE,
        )
        rows.append(
            section(_line(mailbox, "You" if is_own else person.display_name), stop)
        )
    own = button("Change address" if data.own else "Subscribe", OWN, group)
    other = button("Add someone without Slack", OTHER, group)
    return Post.of(_INTRO, rows, own, None if data.others is None else other)


def own_form(state: RecordModalState) -> View:
    """Return the modal for one's own address."""
    return forms.modal(
        OWN, state, _address(), title="Take part by email", submit="Send"
    )


def other_form(
    state: RecordModalState,
    clusters: Sequence[Cluster],
    address: str = "",
    name: str = "",
    cluster: str = "",
) -> View:
    """Return the modal for adding a cluster representative who uses email."""
    names = {c.key: c.name for c in clusters}
    found = matches(cluster, [(c.name, c.key) for c in clusters]) if cluster else ()
    selected = found[0] if len(found) == 1 else None
    blocks = (
        forms.text(
            "name",
            "Name or role",
            name[:NAME_LIMIT] or None,
            limit=NAME_LIMIT,
            required=True,
        ),
        _address(address[:EMAIL_LIMIT] or None),
        forms.menu("cluster", "Cluster", names, selected) if names else None,
        forms.text(
            "new_cluster",
            "Or a new cluster" if names else "Cluster",
            None if found else cluster[:CLUSTER_NAME_LIMIT] or None,
            limit=CLUSTER_NAME_LIMIT,
            hint=_CLUSTER_HINT,
            required=not names,
        ),
        forms.country(None, hint="Only needed for a new cluster.", required=True),
    )
    view = forms.modal(OTHER, state, blocks, title="Take part by email", submit="Send")
    return requirements.require_if(view, country=_NEW_CLUSTER) if names else view


def _address(value: str | None = None) -> Block:
    return forms.text("email", "Email address", value, limit=EMAIL_LIMIT, required=True)


def _line(mailbox: Mailbox, name: str) -> str:
    pending = "" if mailbox.agreed_at else " (not confirmed yet)"
    return f"*{mrkdwn(name)}*: {mrkdwn(mailbox.address)}{pending}"
