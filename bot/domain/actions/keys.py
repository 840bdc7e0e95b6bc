"""Outbox keys of messages about action items, and of the weekly digest."""

from datetime import date

from bot.domain.actions.rules import ActionChange
from bot.domain.common.typed_keys import TypedKey


class ActionChangeKey(
    TypedKey, template="action:{action_id}:{change}:v{version}:{user_id}"
):
    """Tells someone of a change to an action item."""

    action_id: int
    change: ActionChange
    version: int
    user_id: str


class ActionReminderKey(
    TypedKey, template="action:{action_id}:{step}:{day}:{due_on}:{person_id}"
):
    """A reminder to an action's owner, which is sent on ``day``."""

    action_id: int
    step: str
    day: date
    due_on: date
    person_id: int


class DigestKey(TypedKey, template="digest:{sig_id}:{week}:{person_id}"):
    """A person's digest in Slack for an ISO 8601 week, such as ``2026-W48``."""

    sig_id: int
    week: str
    person_id: int


class DueByMeetingKey(TypedKey, template="due:{sig_id}:{day}:{person_id}"):
    """A person's actions that are due by the meeting on ``day``."""

    sig_id: int
    day: date
    person_id: int


class ActionNudgeKey(
    TypedKey, template="nudge:{sig_id}:{day}:{person_id}:{sender_id}:{numbers}"
):
    """A reminder of some actions that a leader has sent."""

    sig_id: int
    day: date
    person_id: int
    sender_id: int
    numbers: frozenset[int]


class DueDatesToMoveKey(
    TypedKey, template="meeting:{meeting_id}:due_dates:{old_day}:{sequence}"
):
    """Asks whether the actions due on a meeting's old day should move with it."""

    meeting_id: int
    old_day: date
    sequence: int
