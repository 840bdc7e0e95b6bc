"""Roles and the permission table that every use case checks."""

from dataclasses import dataclass, field
from datetime import date
from enum import StrEnum
from typing import Self

from bot.domain.common.errors import NotAllowedError, UnconfirmedError


class Role(StrEnum):
    """A person's role in one group."""

    CHAIR = "chair"
    VICE_CHAIR = "vice_chair"
    SECRETARIAT = "secretariat"
    EDITOR = "editor"
    REVIEWER = "reviewer"
    MEMBER = "member"
    ALTERNATE = "alternate"
    OBSERVER = "observer"
    EXTERNAL = "external"


LEADERS = frozenset({Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT})
EDITORS = LEADERS | {Role.EDITOR}
_REVIEWERS = EDITORS | {Role.REVIEWER}
_CONTRIBUTORS = _REVIEWERS | {Role.MEMBER, Role.ALTERNATE}
# Roles that can represent a cluster. Guests have a sponsor instead.
REPRESENTATIVE_ROLES = _CONTRIBUTORS - {Role.SECRETARIAT}
_INSIDERS = _CONTRIBUTORS | {Role.OBSERVER}
# Includes guests, who see only the meetings they are invited to.
_INVITED = _INSIDERS | {Role.EXTERNAL}


class Permission(StrEnum):
    """An operation and the ``roles`` allowed to perform it.

    The value completes the sentence "Only the chair can ...".
    """

    roles: frozenset[Role]

    def __new__(cls, value: str, roles: frozenset[Role]) -> Self:
        """Create a member whose value is its description."""
        member = str.__new__(cls, value)
        member._value_ = value
        member.roles = roles
        return member

    SUBMIT_PRACTICE = "submit a practice", _CONTRIBUTORS | {Role.EXTERNAL}
    READ_PRACTICES = "read this group's practices", _INSIDERS
    ACCEPT_PRACTICE = "accept a practice", EDITORS
    WITHDRAW_PRACTICE = "withdraw someone else's practice", LEADERS
    REVIEW_PRACTICE = "review a practice", _REVIEWERS
    REJECT_PRACTICE = "reject a practice", LEADERS
    SUPERSEDE_PRACTICE = "replace a practice with a newer one", EDITORS
    DRAFT_WHITEPAPER = "create a draft of the white paper", EDITORS
    READ_GROUP = "see this group's clusters, networks and themes", _INSIDERS
    READ_MEMBERS = "see who is in this group", _INSIDERS
    READ_STATUS = "see this group's status", _INSIDERS
    READ_DELIVERY = "see the delivery log", LEADERS
    CHANGE_GROUP = "change this group's settings", LEADERS
    MANAGE_MEMBERS = "change people's roles and clusters", LEADERS
    HAND_OVER = "hand over to a successor", frozenset({Role.CHAIR})
    INVITE_EXTERNAL = "invite a guest on behalf of their cluster", _CONTRIBUTORS
    EDIT_OWN_CLUSTER = "edit their own cluster's profile", _CONTRIBUTORS
    MANAGE_CLUSTERS = "add and edit clusters", LEADERS
    MERGE_CLUSTERS = "merge, split, rename or replace clusters", LEADERS
    MANAGE_NETWORKS = "add and edit networks", EDITORS
    MANAGE_SCHEMES = "add, edit and remove funding schemes", EDITORS
    RECORD_CONTACT = "log a contact with a network", _CONTRIBUTORS
    MANAGE_THEMES = "manage themes and kinds of difficulty", EDITORS
    STATE_OFFER = "post offers and requests for their cluster", _CONTRIBUTORS
    MATCH_OFFERS = "see matching offers and requests", _CONTRIBUTORS
    READ_MEETINGS = "see this group's meetings", _INVITED
    SCHEDULE_MEETINGS = "schedule, reschedule and cancel meetings", LEADERS
    POLL_DATES = "start a date poll", LEADERS
    ANSWER_POLL = "answer a poll", REPRESENTATIVE_ROLES
    ASK_CLUSTERS = "send a survey to all clusters", LEADERS
    ANSWER_CALL = "answer a survey for their cluster", REPRESENTATIVE_ROLES
    ANSWER_MEETING = "reply to an invitation", _INVITED
    READ_RSVP = "see who is attending a meeting", _INSIDERS
    PROPOSE_AGENDA = "propose an agenda item", _INVITED
    ORDER_AGENDA = "organise the agenda", LEADERS
    MARK_ATTENDANCE = "record attendance", LEADERS
    RUN_MEETING = "start and end a meeting", LEADERS
    TAKE_NOTES = "take notes in a meeting", _CONTRIBUTORS
    READ_MINUTES = "read the minutes of a meeting", _INVITED
    WRITE_MINUTES = "write and correct minutes", EDITORS
    APPROVE_MINUTES = "approve minutes", LEADERS
    READ_DECISIONS = "see this group's decisions", _INSIDERS
    RECORD_DECISION = "record a decision", EDITORS
    RULE = "make decisions for the group", LEADERS
    VOTE = "vote for their cluster", REPRESENTATIVE_ROLES
    RECORD_ACTION = "record an action item", _CONTRIBUTORS
    READ_ACTIONS = "see action items", _INVITED
    WORK_ACTION = "update their action items", _INVITED
    MANAGE_ACTIONS = "change other people's action items", EDITORS
    READ_WHITEPAPER = "read drafts of the white paper", _INSIDERS
    READ_PUBLISHED = "read the published white paper", _INVITED
    OUTLINE_WHITEPAPER = "change the outline of the white paper", LEADERS
    REQUEST_COMMENTS = "open and close comment periods for the white paper", LEADERS
    WRITE_SECTION = "write a section of the white paper", _CONTRIBUTORS
    COMMENT_WHITEPAPER = "comment on the white paper", REPRESENTATIVE_ROLES
    IMPORT_WHITEPAPER = "import an edited draft of the white paper", EDITORS
    PROPOSE_RECOMMENDATION = "propose a recommendation", _CONTRIBUTORS
    RULE_RECOMMENDATIONS = "decide on recommendations", LEADERS
    CREDIT_CONTRIBUTORS = "edit other people's credits", EDITORS
    PUBLISH_WHITEPAPER = "publish and withdraw the white paper", LEADERS
    ANSWER_COMMENTS = "reply to comments on the white paper", EDITORS


TABLE = {permission: permission.roles for permission in Permission}
# `may` still grants these to an unconfirmed member, so that they are shown the buttons
# and learn what they are waiting for.
_FOR_CLUSTER = {
    Permission.VOTE,
    Permission.ANSWER_POLL,
    Permission.ANSWER_CALL,
    Permission.EDIT_OWN_CLUSTER,
    Permission.STATE_OFFER,
    Permission.MATCH_OFFERS,
    Permission.INVITE_EXTERNAL,
}
_ROLE_DESCRIPTIONS = {
    _INSIDERS: "members of the group",
    _CONTRIBUTORS: "members of the group",
    _CONTRIBUTORS | {Role.EXTERNAL}: "members and invited guests",
    _INVITED: "members and invited guests",
    REPRESENTATIVE_ROLES: "cluster representatives",
    frozenset({Role.CHAIR}): "the chair",
    LEADERS: "the chair or secretariat",
    EDITORS: "the chair, secretariat or editors",
    _REVIEWERS: "reviewers, editors, the chair or secretariat",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Actor:
    """The person making a request, with their role in one group.

    Three fields restrict guests and are ignored for other roles: ``may_submit``,
    ``expires_on`` (the last day of access, in the group's time zone) and ``meetings``
    (the numbers of the meetings they may attend, or None for all). ``seen_in`` is the
    channel that they were last known to be in.
    """

    person_id: int
    sig_id: int
    role: Role
    cluster_id: int | None = None
    may_submit: bool = True
    expires_on: date | None = None
    meetings: tuple[int, ...] | None = None
    is_confirmed: bool = True
    seen_in: str | None = field(default=None, compare=False)

    @property
    def speaks_for(self) -> int | None:
        """The id of their cluster, once they have been confirmed for it."""
        return self.cluster_id if self.is_confirmed else None

    def may_attend(self, number: int) -> bool:
        """Return whether the person is invited to the meeting with this number."""
        is_limited = self.role is Role.EXTERNAL and self.meetings is not None
        return not is_limited or number in (self.meetings or ())


def may(actor: Actor, permission: Permission, *, today: date) -> bool:
    """Return whether ``actor`` has the permission on that day."""
    if actor.role not in permission.roles:
        return False
    if actor.role is not Role.EXTERNAL:
        return True
    if actor.expires_on is not None and actor.expires_on < today:
        return False
    return actor.may_submit or permission is not Permission.SUBMIT_PRACTICE


def who_may(permission: Permission) -> str:
    """Describe who has a permission, for the start of a sentence."""
    return _ROLE_DESCRIPTIONS[permission.roles].capitalize()


def require(actor: Actor, permission: Permission, *, today: date) -> None:
    """Check that the actor has a permission.

    Raises:
        NotAllowedError: They do not; the message says who does.
    """
    if not may(actor, permission, today=today):
        message = (
            f"Only {_ROLE_DESCRIPTIONS[permission.roles]} can {permission}. Please "
            "ask your chair."
        )
        raise NotAllowedError(message)
    if permission in _FOR_CLUSTER:
        require_confirmed(actor)


def require_confirmed(actor: Actor) -> None:
    """Raise ``UnconfirmedError`` if the actor may not speak for their cluster yet."""
    if actor.speaks_for != actor.cluster_id:
        raise UnconfirmedError(
            "You can do this once your cluster's representative, the chair or the "
            "secretariat has confirmed that you belong to the cluster. It's in the "
            "chair's inbox, and I'll let you know."
        )
