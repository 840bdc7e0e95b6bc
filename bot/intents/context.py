"""What a request is read against: the group's meetings, actions and members."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import NamedTuple

from bot.domain.meetings import Meeting

Slots = dict[str, str]


class ClusterName(NamedTuple):
    """A member cluster's name and country code."""

    name: str
    country: str


class ClusterMember(NamedTuple):
    """A member's Slack user id, if they have one, their name and their cluster's."""

    user_id: str
    name: str
    cluster: str


class ActionCopy(NamedTuple):
    """One cluster's copy of an action that was given to several."""

    number: int
    cluster: str
    is_open: bool

    @property
    def ref(self) -> str:
        """Its reference."""
        return f"A-{self.number}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Context:
    """What the user can see of the group; each list of meetings has the nearest first.

    ``due_dates`` are those of the action items that are mentioned or open.
    ``own_actions`` and ``managed_actions`` are the titles, by reference, of the user's
    open actions and of all others that they may mark as done. ``other_actions`` are
    those that they can only see or take on. ``similar_titles`` looks up the practices,
    recommendations and decisions that have words of a text. ``current_polls`` are the
    numbers of the polls that have not been decided or cancelled. ``names`` looks up
    the members' names, by Slack user id, and ``members`` those who belong to a cluster.
    ``copies`` has all the copies of a shared action under the reference of each.
    """

    today: date
    upcoming: Sequence[Meeting] = ()
    past: Sequence[Meeting] = ()
    cancelled: Sequence[Meeting] = ()
    clusters: Sequence[ClusterName] = ()
    current_polls: Sequence[int] = ()
    paper_format: str = "pdf"
    due_dates: Mapping[str, date] = field(default_factory=dict)
    own_actions: Mapping[str, str] = field(default_factory=dict)
    managed_actions: Mapping[str, str] = field(default_factory=dict)
    other_actions: Mapping[str, str] = field(default_factory=dict)
    similar_titles: Callable[[str], Mapping[str, str]] | None = None
    names: Callable[[], Mapping[str, str]] = dict
    members: Callable[[], Sequence[ClusterMember]] = tuple
    copies: Mapping[str, Sequence[ActionCopy]] = field(default_factory=dict)
