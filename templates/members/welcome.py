"""Coming into the group: which cluster, the privacy notice, a cluster not listed."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from slack_sdk.models.blocks import Block, InputBlock
from slack_sdk.models.views import View

from bot.domain.clusters import Cluster
from bot.domain.members import NAME_LIMIT
from bot.domain.registers.typed import ADDRESS_LIMIT
from bot.domain.sigs import Person
from templates import forms, privacy
from templates.members.forms import About, cluster_menu, cluster_options, named
from templates.messages import Post, paragraph, section
from templates.text import mrkdwn, size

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
    blocks: list[Block] = [section(f"{head} {question}")]
    if clusters is not None:
        blocks.append(ask_cluster(clusters))
    if chairs is not None:
        blocks.append(privacy.short(about.sig_id))
    title = "Welcome" if is_new else "Before you go on"
    return _remembering(WELCOME, about, blocks, title, "Join" if is_new else "Go on")


def ask_cluster(clusters: Sequence[Cluster]) -> InputBlock:
    """Ask which cluster somebody speaks for."""
    words = named(clusters) | _LAST
    asks = "Which cluster do you speak for?"
    return cluster_menu("cluster", asks, words, action_id=CLUSTER_SEARCH)


def not_listed(about: About) -> View:
    """Return the second step, for a cluster that is not in the list."""
    text = (
        "*Your cluster is not listed yet.* The secretariat adds it; I tell you then. "
        "You can go on right away."
    )
    blocks = [
        section(text),
        forms.text("name", "Name of the cluster", "", limit=NAME_LIMIT, required=True),
        forms.country(None, placeholder=None, required=True),
        forms.text(
            "website", "Website", "", limit=ADDRESS_LIMIT, placeholder="https://"
        ),
    ]
    return _remembering(NOT_LISTED, about, blocks, "Your cluster", "Send")


def found(clusters: Sequence[Cluster]) -> list[dict[str, Any]]:
    """Return the answer to somebody who types in the menu of many clusters."""
    return cluster_options(clusters, _LAST)


def read_chosen(view: Mapping[str, Any]) -> Chosen:
    """Read which cluster somebody chose."""
    value = str(forms.read_typed(view).get("cluster") or NONE)
    if value.isdecimal():
        return Chosen(cluster_id=int(value))
    return Chosen(is_unlisted=value == UNLISTED)


def come_in(cluster: Cluster | None, *, voter: str | None, has_proposed: bool) -> Post:
    """Say what somebody is now; ``voter`` is somebody else who votes for them."""
    text = "Welcome! You are in the group now."
    if cluster is not None:
        text = f"Welcome! You speak for *{mrkdwn(cluster.name)}*."
    if voter is not None:
        text += (
            f" Its vote is with <@{voter}>; you stand in when they are away. The chair "
            "can change that."
        )
    if has_proposed:
        text += " Your cluster is with the secretariat; I tell you what becomes of it."
    text += " `/sig help` shows what you can do."
    return paragraph(text)


def _remembering(
    callback_id: str, about: About, blocks: Sequence[Block], title: str, submit: str
) -> View:
    """Return a view; a command too long for what it can remember is dropped."""
    meta = forms.written(about, _REMEMBERED)
    if size(forms.packed(meta)) > _META_LIMIT:
        meta |= {"a": {}}
    return forms.dialog(
        callback_id, meta, blocks, title=title, submit=submit, close="Not now"
    )
