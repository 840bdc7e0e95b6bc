"""Who may do what: one table, asked by every use case."""

from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from typing import Self

from bot.domain.errors import NotAllowedError


class Role(StrEnum):
    """What a person is in one group."""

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
_VOICES = _REVIEWERS | {Role.MEMBER, Role.ALTERNATE}
# Who may be the voice of a cluster; externals have a sponsor, the others none.
CLUSTER_VOICES = _VOICES - {Role.SECRETARIAT}
_INSIDE = _VOICES | {Role.OBSERVER}
# Externals too; what they see is limited to the meetings they are invited to.
_INVITED = _INSIDE | {Role.EXTERNAL}


class Permission(StrEnum):
    """One thing to do, and the ``roles`` that may; the value completes a sentence."""

    roles: frozenset[Role]

    def __new__(cls, value: str, roles: frozenset[Role]) -> Self:
        """Make a member, which is its words and knows who may."""
        made = str.__new__(cls, value)
        made._value_, made.roles = value, roles
        return made

    SUBMIT_PRACTICE = "submit a practice", _VOICES | {Role.EXTERNAL}
    READ_PRACTICES = "read the practices of this group", _INSIDE
    ACCEPT_PRACTICE = "accept a practice", EDITORS
    WITHDRAW_PRACTICE = "withdraw a practice of somebody else", LEADERS
    REVIEW_PRACTICE = "review a practice", _REVIEWERS
    REJECT_PRACTICE = "decide not to accept a practice", LEADERS
    SUPERSEDE_PRACTICE = "replace a practice by a newer one", EDITORS
    DRAFT_WHITEPAPER = "draft the white paper", EDITORS
    READ_GROUP = "see the clusters, networks and themes of this group", _INSIDE
    READ_MEMBERS = "see who is in this group", _INSIDE
    READ_STATUS = "see how this group is doing", _INSIDE
    READ_DELIVERY = "see which messages were sent and which were not", LEADERS
    CHANGE_GROUP = "change the settings of this group", LEADERS
    MANAGE_MEMBERS = "change the roles and places of people", LEADERS
    INVITE_EXTERNAL = "invite an external for their cluster", _VOICES
    EDIT_OWN_CLUSTER = "change the profile of their own cluster", _VOICES
    MANAGE_CLUSTERS = "add and change clusters", LEADERS
    MERGE_CLUSTERS = "merge, split, rename or replace clusters", LEADERS
    MANAGE_NETWORKS = "add and change networks", EDITORS
    MANAGE_SCHEMES = "add, change and remove funding schemes", EDITORS
    RECORD_CONTACT = "note a contact with a network", _VOICES
    MANAGE_THEMES = "add, merge and rename themes", EDITORS
    STATE_OFFER = "say what their cluster looks for or offers", _VOICES
    MATCH_OFFERS = "see which needs and offers fit", _VOICES
    READ_MEETINGS = "see the meetings of this group", _INVITED
    SCHEDULE_MEETINGS = "schedule, move and cancel meetings", LEADERS
    POLL_DATES = "ask the group for a date", LEADERS
    ANSWER_POLL = "answer a poll", CLUSTER_VOICES
    ASK_CLUSTERS = "ask all clusters something", LEADERS
    ANSWER_CALL = "answer for their cluster", CLUSTER_VOICES
    ANSWER_MEETING = "answer an invitation", _INVITED
    READ_RSVP = "see who comes to a meeting", _INSIDE
    PROPOSE_AGENDA = "propose a point for an agenda", _INVITED
    ORDER_AGENDA = "put an agenda in order", LEADERS
    MARK_ATTENDANCE = "note who was there", LEADERS
    RUN_MEETING = "start and end a meeting", LEADERS
    TAKE_NOTES = "take notes in a meeting", _VOICES
    READ_MINUTES = "read the minutes of a meeting", _INVITED
    WRITE_MINUTES = "write and correct minutes", EDITORS
    APPROVE_MINUTES = "approve minutes", LEADERS
    READ_DECISIONS = "see the decisions of this group", _INSIDE
    RECORD_DECISION = "record a decision", EDITORS
    RULE = "decide for the group", LEADERS
    VOTE = "vote for their cluster", CLUSTER_VOICES
    RECORD_ACTION = "record an action item", _VOICES
    READ_ACTIONS = "see action items", _INVITED
    WORK_ACTION = "say how their action items go on", _INVITED
    MANAGE_ACTIONS = "change action items of others", EDITORS
    READ_WHITEPAPER = "read the white paper while it is written", _INSIDE
    OUTLINE_WHITEPAPER = "change the outline of the white paper", LEADERS
    WRITE_SECTION = "write a section of the white paper", _VOICES
    COMMENT_WHITEPAPER = "comment on the white paper", CLUSTER_VOICES
    IMPORT_WHITEPAPER = "take an edited draft of the white paper back", EDITORS
    PROPOSE_RECOMMENDATION = "propose a recommendation", _VOICES
    RULE_RECOMMENDATIONS = "decide on recommendations", LEADERS
    CREDIT_CONTRIBUTORS = "correct what others are credited with", EDITORS
    PUBLISH_WHITEPAPER = "publish and withdraw the white paper", LEADERS
    ANSWER_COMMENTS = "answer comments on the white paper", EDITORS


TABLE = {each: each.roles for each in Permission}
_WHO = {
    _INSIDE: "Members of the group",
    _VOICES: "Members of the group",
    _VOICES | {Role.EXTERNAL}: "Members and invited externals",
    _INVITED: "Members and invited externals",
    CLUSTER_VOICES: "Those who speak for a cluster",
    LEADERS: "The chair and the secretariat",
    EDITORS: "The chair, the secretariat and editors",
    _REVIEWERS: "Reviewers, editors, the chair and the secretariat",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Actor:
    """The person who acts, as seen by one group.

    ``may_submit``, ``expires_on`` (a date of the group's home zone; the last day of
    access) and ``meetings`` (numbers of those one may attend; None: all) limit
    externals; they are ignored for other roles.
    """

    person_id: int
    sig_id: int
    role: Role
    cluster_id: int | None = None
    may_submit: bool = True
    expires_on: date | None = None
    meetings: tuple[int, ...] | None = None

    def may_attend(self, number: int) -> bool:
        """Whether the person is invited to the meeting of this number."""
        is_limited = self.role is Role.EXTERNAL and self.meetings is not None
        return not is_limited or number in (self.meetings or ())


def may(actor: Actor, permission: Permission, *, today: date) -> bool:
    """Say whether ``actor`` may do it on that day."""
    if actor.role not in permission.roles:
        return False
    if actor.role is not Role.EXTERNAL:
        return True
    if actor.expires_on is not None and actor.expires_on < today:
        return False
    return actor.may_submit or permission is not Permission.SUBMIT_PRACTICE


def who_may(permission: Permission) -> str:
    """Return in words who may do it, for the beginning of a sentence."""
    return _WHO[permission.roles]


def require(actor: Actor, permission: Permission, *, today: date) -> None:
    """Let the actor pass.

    Raises:
        NotAllowedError: the table says no; the message says who may.
    """
    if not may(actor, permission, today=today):
        message = f"{who_may(permission)} can {permission}. Please ask your chair."
        raise NotAllowedError(message)
