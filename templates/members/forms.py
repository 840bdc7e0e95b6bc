"""Forms about people: the welcome, their places, and the invitation of an external."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Annotated, Any

from slack_sdk.models.blocks import Block, InputBlock
from slack_sdk.models.views import View

from bot.domain.clusters import Cluster
from bot.domain.externals import (
    MEETINGS_LIMIT,
    ORGANISATION_LIMIT,
    PURPOSE_LIMIT,
    InvitationForm,
    Terms,
)
from bot.domain.members import NAME_LIMIT, Entry
from bot.domain.permissions import Role
from bot.domain.registers.typed import ADDRESS_LIMIT
from bot.domain.sigs import Person
from templates import forms, labels, privacy
from templates.documents.words import long_date
from templates.forms import More, Remembered, Under
from templates.growing import Growing
from templates.home import buttons as home_buttons
from templates.members import meetings_of
from templates.messages import Content, Post, paragraph, section
from templates.options import MOST, NOTHING, Words, option
from templates.text import mrkdwn, size

WHO = "members_change_who"
CHANGE = "members_change_form"
INVITE = "members_invite_form"
CLUSTER_FIND = "members_cluster_find"
_TYPE = "Type a few letters of its name"
_NONE = {"0": "No cluster"}


@dataclass(frozen=True, kw_only=True)
class About(Remembered):
    """What a form is about.

    ``user`` and ``team`` are the account, where it is chosen; ``version`` is that of
    the place that was seen, 0 for none. ``asked`` is what a newcomer typed or pressed,
    to go on with afterwards: nothing, or empty where it was too long to be kept.
    """

    sig_id: Annotated[int, Under("g")]
    user: Annotated[str | None, Under("u")] = None
    team: Annotated[str | None, Under("w")] = None
    zone: Annotated[str | None, Under("z")] = None
    version: Annotated[int, Under("v")] = 0
    asked: Mapping[str, Any] | None = None


def who(about: About) -> View:
    """Ask whose place is to change."""
    person = forms.person(
        "person",
        "Who?",
        None,
        placeholder="Choose a person",
        hint="Somebody who is not in the group yet comes in that way.",
        required=True,
    )
    return forms.modal(WHO, about, person, title="Change a place", submit="Next")


def change(about: About, *, entry: Entry | None, clusters: Sequence[Cluster]) -> View:
    """Ask what somebody is to be; ``entry`` is what they are."""
    place, cluster = (entry.member.place, entry.cluster) if entry else (None, None)
    is_now = f"is {labels.ROLES[place.role]} now" if place else "is new in the group"
    roles = dict(labels.ROLES)
    del roles[Role.EXTERNAL]  # externals are invited
    chosen = place.role if place and place.role in roles else Role.MEMBER
    blocks = (
        f"<@{about.user}> {is_now}. A cluster has one vote: its member's.",
        forms.menu("role", "Role", roles, chosen, placeholder=None, required=True),
        cluster_menu(
            "cluster",
            "Cluster they speak for",
            named(clusters, cluster) | _NONE,
            str(cluster.id) if cluster else "0",
            action_id=CLUSTER_FIND,
            hint="Secretariat and observers speak for none.",
        ),
    )
    return forms.modal(CHANGE, about, blocks, title="Change a place")


def invite(about: About, form: InvitationForm) -> View:
    """Ask for an external and what they are invited for."""
    entry = form.entry
    place = entry.member.place if entry else None
    sponsor = entry.sponsor if entry else None
    sponsors = named(form.sponsors, sponsor)
    only = next(iter(sponsors)) if len(sponsors) == 1 else None
    last = (place.expires_on if place else None) or form.usual_end
    latest = long_date(form.latest_end)
    blocks = (
        _person(about, entry),
        cluster_menu(
            "sponsor",
            "Which cluster invites them?",
            sponsors,
            str(sponsor.id) if sponsor else only,
            action_id=CLUSTER_FIND,
        ),
        forms.text(
            "organisation",
            "Their organisation",
            entry.organisation if entry else "",
            limit=ORGANISATION_LIMIT,
            required=True,
        ),
        forms.text(
            "purpose",
            "What do they take part for?",
            place.purpose if place else "",
            limit=PURPOSE_LIMIT,
            hint=f"One sentence, up to {PURPOSE_LIMIT} characters. They read it too.",
            required=True,
        ),
        forms.day(
            "expires_on",
            "Last day",
            last,
            hint=f"Until {latest} at most. I ask you a week before.",
            required=True,
        ),
        forms.text(
            "meetings",
            "Only these meetings",
            meetings_of(place, "") if place else "",
            limit=MEETINGS_LIMIT,
            hint="For example M-4, M-7. Leave it empty for all of them.",
        ),
        forms.radios(
            "may_submit",
            "May they share practices?",
            {"yes": "Yes", "no": "No"},
            "no" if place and not place.may_submit else "yes",
            required=True,
        ),
    )
    title = "Invitation" if entry else "Invite an external"
    submit = "Save" if entry else "Invite"
    view = forms.modal(INVITE, about, blocks, title=title, submit=submit)
    return Growing(view, Terms)


def _person(about: About, entry: Entry | None) -> Block:
    if entry is not None:
        return section(f"Invitation of <@{about.user}>")
    return forms.person(
        "person",
        "Whom do you invite?",
        about.user,
        placeholder="Choose a person",
        hint="A guest, or somebody of another organisation who is in a shared channel.",
        required=True,
    )


def named(clusters: Iterable[Cluster], known: Cluster | None = None) -> dict[str, str]:
    """Return the names of clusters, and of one that may not be among them any more."""
    names = {str(each.id): each.name for each in clusters}
    return names | ({str(known.id): known.name} if known else {})


def cluster_menu(
    name: str,
    label: str,
    words: Words,
    chosen: str | None = None,
    *,
    action_id: str,
    hint: str | None = None,
) -> InputBlock:
    """Ask for a cluster; a list that is too long for a menu is searched."""
    more: More = {"hint": hint, "required": True}
    if len(words) <= MOST:
        return forms.menu(name, label, words, chosen, placeholder=_TYPE, **more)
    found = option(chosen, words[chosen]) if chosen else None
    return forms.search(name, label, action_id, found, placeholder=_TYPE, **more)


def cluster_options(
    clusters: Sequence[Cluster], last: Words = NOTHING
) -> list[dict[str, Any]]:
    """Return the answer to somebody who types in a menu of many clusters."""
    found = [(str(each.id), each.name) for each in clusters[: MOST - len(last)]]
    return [option(*each).to_dict() for each in (*found, *last.items())]


def options(
    clusters: Sequence[Cluster], view: Mapping[str, Any]
) -> list[dict[str, Any]]:
    """Return that answer for one of these forms."""
    is_change = view["callback_id"] == CHANGE
    return cluster_options(clusters, _NONE if is_change else NOTHING)


def read_about(view: Mapping[str, Any]) -> About:
    """Read what the view is about."""
    return replace(About.read(view), asked=forms.unpacked(view).get("a"))


WELCOME = "members_welcome"
NOT_LISTED = "members_not_listed"
CLUSTER_SEARCH = "members_cluster_search"
UNLISTED = "unlisted"
NONE = "none"
ASKED_AGAIN = "You are in. Please type your command once more: it was too long to keep."
_REMEMBERED = {"sig_id": "g", "zone": "z", "team": "w", "asked": "a"}
_META_LIMIT = 3000
_LAST = {
    UNLISTED: "My cluster is not listed",
    NONE: "I do not speak for a cluster",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Chosen:
    """What somebody answered; ``cluster_id`` is None for none of the list."""

    cluster_id: int | None = None
    is_unlisted: bool = False


def view(
    about: About,
    *,
    group: str,
    clusters: Sequence[Cluster] | None,
    chairs: Sequence[Person] | None,
    is_new: bool,
) -> View:
    """Return the modal; no ``clusters`` asks for none, no ``chairs``: no notice."""
    name = mrkdwn(group)
    head = f"*Welcome to the group: {name}.*" if is_new else f"*{name}*"
    question = "" if clusters is None else "One question before you go on."
    shown = (
        f"{head} {question}",
        None if clusters is None else ask_cluster(clusters),
        None if chairs is None else privacy.short(about.sig_id),
    )
    title = "Welcome" if is_new else "Before you go on"
    return _remembering(WELCOME, about, shown, title, "Join" if is_new else "Go on")


def ask_cluster(clusters: Sequence[Cluster]) -> InputBlock:
    """Ask which cluster somebody speaks for."""
    words = named(clusters) | _LAST
    asks = "Which cluster do you speak for?"
    chosen = None if clusters else UNLISTED
    return cluster_menu("cluster", asks, words, chosen, action_id=CLUSTER_SEARCH)


def not_listed(about: About) -> View:
    """Return the second step, for a cluster that is not in the list."""
    text = "*Add your cluster.* You can take part straight away."
    blocks = (
        text,
        forms.text("name", "Name of the cluster", "", limit=NAME_LIMIT, required=True),
        forms.country(None, placeholder=None, required=True),
        forms.text(
            "website", "Website", "", limit=ADDRESS_LIMIT, placeholder="https://"
        ),
    )
    return _remembering(NOT_LISTED, about, blocks, "Your cluster", "Add")


def found(clusters: Sequence[Cluster]) -> list[dict[str, Any]]:
    """Return the answer to somebody who types in the menu of many clusters."""
    return cluster_options(clusters, _LAST)


def read_chosen(view: Mapping[str, Any]) -> Chosen:
    """Read which cluster somebody chose."""
    value = str(forms.read_typed(view).get("cluster") or NONE)
    if value.isdecimal():
        return Chosen(cluster_id=int(value))
    return Chosen(is_unlisted=value == UNLISTED)


def greeting(cluster: Cluster | None, *, voter: str | None, is_added: bool) -> str:
    """Welcome a new member; ``voter`` is somebody else who votes for their cluster."""
    if cluster is None:
        return "Welcome! You've joined the group."
    name = mrkdwn(cluster.name)
    if is_added:
        return f"Welcome! I've added *{name}*, and you represent it."
    text = f"Welcome! You represent *{name}*."
    if voter is not None:
        text += f" <@{voter}> casts its vote, and you stand in when they're away."
    return text


def come_in(
    cluster: Cluster | None, *, voter: str | None, has_proposed: bool, sig_id: int = 0
) -> Post:
    """Return the greeting as a message, with a first thing to do in that group."""
    text = greeting(cluster, voter=voter, is_added=has_proposed)
    share = home_buttons.button("Share a practice", home_buttons.PROPOSE, sig_id)
    return paragraph(text, *([share] if sig_id else []))


def _remembering(
    callback_id: str, about: About, blocks: Content, title: str, submit: str
) -> View:
    """Return a view; a command too long for what it can remember is dropped."""
    meta = forms.written(about, _REMEMBERED)
    if size(forms.packed(meta)) > _META_LIMIT:
        meta |= {"a": {}}
    return forms.modal(
        callback_id, meta, blocks, title=title, submit=submit, close="Not now"
    )
