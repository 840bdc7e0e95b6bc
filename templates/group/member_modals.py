"""Member modals: welcome, role changes and guest invitations."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Annotated, Any

from slack_sdk.models.blocks import Block, ButtonElement, InputBlock
from slack_sdk.models.views import View

from bot.domain.common.form_input import URL_LIMIT
from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Cluster
from bot.domain.group.guests import (
    MEETINGS_LIMIT,
    ORGANISATION_LIMIT,
    PURPOSE_LIMIT,
    InvitationForm,
    InvitationTerms,
)
from bot.domain.group.members import NAME_LIMIT, MemberEntry
from bot.domain.group.models import Person, Sig
from templates.common import buttons, forms, menus
from templates.common.button_values import MalformedValueError, read_number
from templates.common.expandable import ExpandableModal
from templates.common.forms import METADATA_LIMIT, InputOptions, ModalState, StateKey
from templates.common.messages import (
    Content,
    Post,
    button,
    paragraph,
    read_value,
    section,
)
from templates.common.options import MAX_OPTIONS, NO_LABELS, OptionLabels, option
from templates.common.text import mrkdwn, utf16_length
from templates.common.words import long_date
from templates.group import labels as group_labels
from templates.group import privacy_notice
from templates.group.members import meetings_of

SELECT_PERSON = "members_change_who"
CHANGE = "members_change_form"
INVITE = "members_invite_form"
CLUSTER_FIND = "members_cluster_find"
_SEARCH_PLACEHOLDER = "Start typing the cluster's name"
_WILL_BE_ADDED = "If they aren't in the group yet, they'll be added."
_NO_CLUSTER = {"0": "No cluster"}


@dataclass(frozen=True, kw_only=True)
class MemberModalState(ModalState):
    """State of a member modal.

    ``user`` and ``team`` identify the selected account. ``version`` is the membership's
    version when the modal opened, or 0 if there was none. ``asked`` is the request to
    resume after a newcomer joins: None if there is none, empty if it was too long to
    store.
    """

    sig_id: Annotated[int, StateKey("g")]
    user: Annotated[str | None, StateKey("u")] = None
    team: Annotated[str | None, StateKey("w")] = None
    zone: Annotated[str | None, StateKey("z")] = None
    version: Annotated[int, StateKey("v")] = 0
    asked: Mapping[str, Any] | None = None


def select_person(state: MemberModalState) -> View:
    """Return the modal for selecting whose role to change."""
    person = person_input("Person", None)
    return forms.modal(
        SELECT_PERSON, state, person, title="Change role or cluster", submit="Next"
    )


def person_input(label: str, user: str | None, hint: str = _WILL_BE_ADDED) -> Block:
    return forms.user_select(
        "person", label, user, placeholder="Select a person", hint=hint, required=True
    )


def change(
    state: MemberModalState,
    *,
    entry: MemberEntry | None,
    clusters: Sequence[Cluster],
    typed: str = "",
) -> View:
    """Return the role and cluster modal; ``entry`` is the current membership.

    A role at the end of the ``typed`` command is preselected.
    """
    membership = entry.member.membership if entry else None
    cluster = entry.cluster if entry else None
    status = (
        f"currently has the role {group_labels.ROLES[membership.role]}"
        if membership
        else "is new to the group"
    )
    roles = dict(group_labels.ROLES)
    del roles[Role.EXTERNAL]  # guests are added by invitation
    selected = (
        membership.role if membership and membership.role in roles else Role.MEMBER
    )
    by_name = {role.replace("_", " "): Role(role) for role in roles}
    selected = by_name.get(typed.rpartition("> ")[2].lower(), selected)
    blocks = (
        (
            f"<@{state.user}> {status}. Each cluster has one vote, which any of its "
            "members and alternates can cast."
        ),
        forms.menu("role", "Role", roles, selected, placeholder=None, required=True),
        cluster_menu(
            "cluster",
            "Cluster",
            cluster_names(clusters, cluster) | _NO_CLUSTER,
            str(cluster.id) if cluster else "0",
            action_id=CLUSTER_FIND,
            hint=(
                "The secretariat and observers don't represent a cluster. If a cluster "
                "isn't listed, add it first with /sig clusters add."
            ),
        ),
    )
    return forms.modal(CHANGE, state, blocks, title="Change role or cluster")


def invite(state: MemberModalState, form: InvitationForm) -> View:
    """Return the modal for inviting a guest or editing an invitation."""
    entry = form.entry
    membership = entry.member.membership if entry else None
    sponsor = entry.sponsor if entry else None
    sponsors = cluster_names(form.sponsors, sponsor)
    default = next(iter(sponsors)) if len(sponsors) == 1 else None
    last_day = (membership.expires_on if membership else None) or form.default_end
    latest = long_date(form.latest_end)
    blocks = (
        _guest_input(state, entry),
        cluster_menu(
            "sponsor",
            "Inviting cluster",
            sponsors,
            str(sponsor.id) if sponsor else default,
            action_id=CLUSTER_FIND,
        ),
        forms.text(
            "organisation",
            "Guest's organisation",
            entry.organisation if entry else "",
            limit=ORGANISATION_LIMIT,
            required=True,
        ),
        forms.text(
            "purpose",
            "Purpose of the invitation",
            membership.purpose if membership else "",
            limit=PURPOSE_LIMIT,
            hint=f"One sentence for the guest, up to {PURPOSE_LIMIT} characters.",
            required=True,
        ),
        forms.date_picker(
            "expires_on",
            "Last day of access",
            last_day,
            hint=f"{latest} at the latest. I'll remind you a week before.",
            required=True,
        ),
        forms.text(
            "meetings",
            "Limit to these meetings",
            meetings_of(membership, "") if membership else "",
            limit=MEETINGS_LIMIT,
            hint="For example M-4, M-7. Leave blank for all meetings.",
        ),
        forms.radios(
            "may_submit",
            "Can they share practices?",
            {"yes": "Yes", "no": "No"},
            "no" if membership and not membership.may_submit else "yes",
            required=True,
        ),
    )
    title = "Edit invitation" if entry else "Invite a guest"
    submit = "Save" if entry else "Invite"
    view = forms.modal(INVITE, state, blocks, title=title, submit=submit)
    return ExpandableModal(view, InvitationTerms)


def _guest_input(state: MemberModalState, entry: MemberEntry | None) -> Block:
    if entry is not None:
        return section(f"Invitation for <@{state.user}>")
    hint = "A Slack guest, or someone from another organisation in a shared channel."
    return person_input("Who would you like to invite?", state.user, hint)


def cluster_names(
    clusters: Iterable[Cluster], cluster: Cluster | None = None
) -> dict[str, str]:
    """Return cluster names by id, including ``cluster`` even if no longer listed."""
    names = {str(c.id): c.name for c in clusters}
    return names | ({str(cluster.id): cluster.name} if cluster else {})


def cluster_menu(
    name: str,
    label: str,
    labels: OptionLabels,
    value: str | None = None,
    *,
    action_id: str,
    hint: str | None = None,
) -> InputBlock:
    """Return a cluster menu, or a search field if there are too many clusters."""
    kwargs: InputOptions = {"hint": hint, "required": True}
    if len(labels) <= MAX_OPTIONS:
        return forms.menu(
            name, label, labels, value, placeholder=_SEARCH_PLACEHOLDER, **kwargs
        )
    selected = option(value, labels[value]) if value else None
    return forms.external_select(
        name, label, action_id, selected, placeholder=_SEARCH_PLACEHOLDER, **kwargs
    )


def cluster_options(
    clusters: Sequence[Cluster], last: OptionLabels = NO_LABELS
) -> list[dict[str, Any]]:
    """Return the options for a cluster search, followed by ``last``."""
    pairs = [(str(c.id), c.name) for c in clusters[: MAX_OPTIONS - len(last)]]
    return [option(*pair).to_dict() for pair in (*pairs, *last.items())]


def options(
    clusters: Sequence[Cluster], view: Mapping[str, Any]
) -> list[dict[str, Any]]:
    """Return the cluster search options for the role or invitation modal."""
    is_change = view["callback_id"] == CHANGE
    return cluster_options(clusters, _NO_CLUSTER if is_change else NO_LABELS)


def read_state(view: Mapping[str, Any]) -> MemberModalState:
    """Read the modal's state from its private metadata."""
    return replace(
        MemberModalState.read(view), asked=forms.unpack_metadata(view).get("a")
    )


WELCOME = "members_welcome"
JOIN = "members_join"
NOT_LISTED = "members_not_listed"
CLUSTER_SEARCH = "members_cluster_search"
UNLISTED = "unlisted"
NONE = "none"
JOINED = "Welcome! You've joined the group."
REPEAT_COMMAND = (
    "You've joined the group. I no longer have what you sent, so please send it again."
)
_STATE_KEYS = {"sig_id": "g", "zone": "z", "team": "w", "asked": "a"}
_EXTRA_OPTIONS = {
    UNLISTED: "My cluster isn't listed",
    NONE: "I don't represent a cluster",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterSelection:
    """The cluster selected; ``cluster_id`` is None if it is not a listed one."""

    cluster_id: int | None = None
    is_unlisted: bool = False


def welcome(
    state: MemberModalState,
    *,
    group: str,
    clusters: Sequence[Cluster] | None,
    chairs: Sequence[Person] | None,
    is_new: bool,
) -> View:
    """Return the welcome modal.

    The cluster question is omitted if ``clusters`` is None, and the privacy notice if
    ``chairs`` is None.
    """
    name = mrkdwn(group)
    question = "" if clusters is None else "One quick question before you continue."
    label = f"*{name}:*" if question else f"*{name}*"
    head = f"*Welcome to {name}.*" if is_new else label
    blocks = (
        f"{head} {question}",
        None if clusters is None else cluster_input(clusters),
        None if chairs is None else privacy_notice.short_notice(state.sig_id),
    )
    title = "Welcome" if is_new else "Before you continue"
    return _modal_with_state(
        WELCOME, state, blocks, title, "Join and continue" if is_new else "Continue"
    )


def join_prompt(sig: Sig, asked: Mapping[str, Any]) -> Post:
    """Ask a newcomer to join; the button carries what they have ``asked``."""
    text = f"Please join *{mrkdwn(sig.name)}* first, and I'll carry on straight away."
    return Post.of(
        text, menus.answers([_join_button("Join and continue", sig.id, asked)])
    )


def continue_prompt(sig_id: int, asked: Mapping[str, Any]) -> Post:
    """Offer to carry on with the request of someone who has added no cluster."""
    text = f"{JOINED} You can add your cluster later with `/sig members cluster`."
    return Post.of(text, menus.answers([_join_button("Continue", sig_id, asked)]))


def _join_button(label: str, sig_id: int, asked: Mapping[str, Any]) -> ButtonElement:
    """Return the button that joins a group, and then carries out a request."""
    value = forms.pack_metadata({"g": sig_id, "a": asked})
    return button(label, JOIN, value, style="primary")


def read_join(value: str) -> tuple[int, dict[str, Any]]:
    """Return the group and the request of that button.

    Raises:
        MalformedValueError: The value is malformed.
    """
    fields = read_value(value)
    if not isinstance(fields.get("a"), dict):
        raise MalformedValueError("no request")
    return read_number(fields.get("g")), fields["a"]


def cluster_input(clusters: Sequence[Cluster]) -> InputBlock:
    """Return the input for selecting one's cluster."""
    labels = cluster_names(clusters) | _EXTRA_OPTIONS
    label = "Which cluster do you represent?"
    initial = None if clusters else UNLISTED
    return cluster_menu("cluster", label, labels, initial, action_id=CLUSTER_SEARCH)


def not_listed(state: MemberModalState) -> View:
    """Return the second step, for adding an unlisted cluster."""
    text = "*Add your cluster.* You can take part straight away."
    blocks = (
        text,
        forms.text("name", "Cluster name", "", limit=NAME_LIMIT, required=True),
        forms.country(None, placeholder=None, required=True),
        forms.text("website", "Website", "", limit=URL_LIMIT, placeholder="https://"),
    )
    return _modal_with_state(NOT_LISTED, state, blocks, "Your cluster", "Add")


def welcome_options(clusters: Sequence[Cluster]) -> list[dict[str, Any]]:
    """Return the cluster search options for the welcome modal."""
    return cluster_options(clusters, _EXTRA_OPTIONS)


def read_selection(view: Mapping[str, Any]) -> ClusterSelection:
    value = str(forms.read_values(view).get("cluster") or NONE)
    if value.isdecimal():
        return ClusterSelection(cluster_id=int(value))
    return ClusterSelection(is_unlisted=value == UNLISTED)


def greeting(
    cluster: Cluster | None,
    *,
    voter: str | None,
    is_added: bool,
    is_confirmed: bool = True,
) -> str:
    """Welcome a new member; ``voter`` is their cluster's existing representative."""
    if cluster is None:
        return JOINED
    name = mrkdwn(cluster.name)
    text = f"Welcome! You represent *{name}*."
    if is_added:
        text = f"Welcome! I've added *{name}*, and you represent it."
    if voter is not None:
        text += f" <@{voter}> casts its vote, and you stand in when they're away."
    if not is_confirmed:
        text += (
            " You can share practices and reply to invitations now, and vote once "
            "you've been confirmed. I've asked for that."
        )
    return text


def joined_message(
    cluster: Cluster | None,
    *,
    voter: str | None,
    has_proposed: bool,
    sig_id: int = 0,
    is_confirmed: bool = True,
) -> Post:
    """Return the greeting as a message, with a button for a first step."""
    text = greeting(
        cluster, voter=voter, is_added=has_proposed, is_confirmed=is_confirmed
    )
    share = buttons.button("Share a practice", buttons.PROPOSE, sig_id)
    return paragraph(text, *([share] if sig_id else []))


def _modal_with_state(
    callback_id: str, state: MemberModalState, blocks: Content, title: str, submit: str
) -> View:
    """Return a modal, dropping the pending request if it exceeds the metadata limit."""
    meta = forms.to_short_keys(state, _STATE_KEYS)
    if utf16_length(forms.pack_metadata(meta)) > METADATA_LIMIT:
        meta |= {"a": {}}
    return forms.modal(
        callback_id, meta, blocks, title=title, submit=submit, close="Not now"
    )
