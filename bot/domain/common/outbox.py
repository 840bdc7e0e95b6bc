"""Kinds and states of outbox messages, which must be delivered exactly once."""

import re
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Annotated, NamedTuple, Self

from bot.domain.common.records import DbColumn
from bot.domain.common.references import RecordKind
from bot.domain.common.typed_keys import TypedKey

# A message delayed by more than this includes a note that it is late.
LATE = timedelta(minutes=10)
# Recipient prefix for file deliveries: "file:<recipient>".
FILE = "file"
# Recipient prefix for emails: "mail:<person id>".
MAIL = "mail"
# The stored reason for dropping an email after a crash or a restore.
UNCONFIRMED = "I couldn't confirm whether the email was sent"


class MessageKind(StrEnum):
    """The type of a message, which selects its renderer."""

    PRACTICE_SUBMITTED = "practice_submitted"
    PRACTICE_ACCEPTED = "practice_accepted"
    PRACTICE_REFRESH = "practice_refresh"
    PRACTICE_TAKEN_UP = "practice_taken_up"
    PRACTICE_CHANGES = "practice_changes"
    PRACTICE_NUDGE = "practice_nudge"
    PRACTICE_EDITED = "practice_edited"
    PRACTICE_PICTURE = "practice_picture"
    PRACTICE_REJECTED = "practice_rejected"
    PRACTICE_WITHDRAWN = "practice_withdrawn"
    PRACTICE_REOPENED = "practice_reopened"
    PRACTICE_PUBLISHED = "practice_published"
    PRACTICE_SUPERSEDED = "practice_superseded"
    PRACTICE_QUESTION = "practice_question"
    PRACTICE_PERMISSION = "practice_permission"
    PRACTICE_IMPORTED = "practice_imported"
    PRACTICE_PROPOSAL = "practice_proposal"
    PRACTICE_CORRECTED = "practice_corrected"
    CORRECTION_OBJECTED = "correction_objected"
    CORRECTION_DECIDED = "correction_decided"
    REVIEW_ASKED = "review_asked"
    REVIEW_NUDGE = "review_nudge"
    REVIEW_OVER = "review_over"
    PRACTICES_TO_ACCEPT = "practices_to_accept"
    REVIEW_MISSING = "review_missing"
    REVIEW_ADVICE = "review_advice"
    CLUSTER_PROPOSED = "cluster_proposed"
    CLUSTER_PROPOSAL_REFRESH = "cluster_proposal_refresh"
    CLUSTER_PROPOSAL_DECIDED = "cluster_proposal_decided"
    EXTERNAL_INVITED = "external_invited"
    EXTERNAL_ENDING = "external_ending"
    CHAIR_GONE = "chair_gone"
    CHAIR_CHANGED = "chair_changed"
    ROLE_CHANGED = "role_changed"
    MEMBER_LEFT = "member_left"
    CLUSTER_CLAIMED = "cluster_claimed"
    CLAIM_DECIDED = "claim_decided"
    VOTE_REPLACED = "vote_replaced"
    CLUSTER_UNREPRESENTED = "cluster_unrepresented"
    BOT_GREETING = "bot_greeting"
    MEMBER_GREETING = "member_greeting"
    GROUP_SET_UP = "group_set_up"
    CHANNEL_ARCHIVED = "channel_archived"
    CHANNEL_DELETED = "channel_deleted"
    CHANNEL_LEFT = "channel_left"
    CHANNEL_SHARED = "channel_shared"
    CHAIRS_CHANNEL_LOST = "chairs_channel_lost"
    ROUND_OPENED = "round_opened"
    ROUND_REMINDER = "round_reminder"
    ROUND_ENDED = "round_ended"
    ROUND_DISPUTED = "round_disputed"
    ROUND_REFRESH = "round_refresh"
    LATE_OBJECTION = "late_objection"
    RECOMMENDATION_PROPOSED = "recommendation_proposed"
    RECOMMENDATION_RULED = "recommendation_ruled"
    DRAFT_INTERRUPTED = "draft_interrupted"
    EDITION_PUBLISHED = "edition_published"
    EDITION_WITHDRAWN = "edition_withdrawn"
    INTRODUCTION_ASKED = "introduction_asked"
    INTRODUCTION_ANSWERED = "introduction_answered"
    INTRODUCTION = "introduction"
    INTRODUCTION_DIRECT = "introduction_direct"
    CLUSTERS_CHANGED = "clusters_changed"
    CLUSTERS_RESTORED = "clusters_restored"
    MEETING_ANNOUNCED = "meeting_announced"
    MEETING_MOVED = "meeting_moved"
    MEETING_CHANGED = "meeting_changed"
    MEETING_CANCELLED = "meeting_cancelled"
    MEETING_REOPENED = "meeting_reopened"
    MEETING_ANSWERS = "meeting_answers"
    MEETING_NUDGE = "meeting_nudge"
    AGENDA_PROPOSED = "agenda_proposed"
    MEETING_OVERTAKEN = "meeting_overtaken"
    MEETING_HOLIDAY = "meeting_holiday"
    SERIES_ANNOUNCED = "series_announced"
    SERIES_ENDED = "series_ended"
    MEETING_FILE = "meeting_file"
    MEETING_FILE_NOTE = "meeting_file_note"
    MEETING_MAIL = "meeting_mail"
    SERIES_MAIL = "series_mail"
    LETTER = "letter"
    MEETING_STARTED = "meeting_started"
    MEETING_CLOSED = "meeting_closed"
    MEETING_ENDED = "meeting_ended"
    MEETING_NOTE = "meeting_note"
    MEETING_NOTE_REFRESH = "meeting_note_refresh"
    DECISION_RECORDED = "decision_recorded"
    DECISION_REFRESH = "decision_refresh"
    DECISION_DECIDED = "decision_decided"
    ACTION_RECORDED = "action_recorded"
    ACTIONS_DUE_REMINDER = "actions_due_reminder"
    ACTION_NUDGE = "action_nudge"
    ACTION_OFFER_REMINDER = "action_offer_reminder"
    ACTION_OFFERED = "action_offered"
    ACTION_REFRESH = "action_refresh"
    ACTION_CHANGED = "action_changed"
    ACTIONS_ASSIGNED = "actions_assigned"
    ACTIONS_CARRIED = "actions_carried"
    ACTIONS_TO_MOVE = "actions_to_move"
    ACTIONS_TO_ASSIGN = "actions_to_assign"
    ACTION_REMINDER = "action_reminder"
    ACTION_REMINDER_REFRESH = "action_reminder_refresh"
    ACTION_DIGEST = "action_digest"
    ACTION_DIGEST_REFRESH = "action_digest_refresh"
    MINUTES_CIRCULATED = "minutes_circulated"
    MINUTES_REFRESH = "minutes_refresh"
    MINUTES_CORRECTION = "minutes_correction"
    MINUTES_CORRECTED = "minutes_corrected"
    MINUTES_FILE = "minutes_file"
    MINUTES_FILE_REMOVAL = "minutes_file_removal"
    MINUTES_EMAIL = "minutes_email"
    MINUTES_TEMPLATE = "minutes_template"
    MINUTES_TEMPLATE_FILE = "minutes_template_file"
    MINUTES_WITHDRAWN = "minutes_withdrawn"
    MEETING_REMINDER = "meeting_reminder"
    MEETING_EMAIL_REMINDER = "meeting_email_reminder"
    MEETING_LINK_MISSING = "meeting_link_missing"
    NOTES_FORWARDED = "notes_forwarded"
    MINUTES_MISSING = "minutes_missing"
    POLL_OPENED = "poll_opened"
    POLL_REFRESH = "poll_refresh"
    POLL_OVER = "poll_over"
    POLL_REMINDER = "poll_reminder"
    POLL_RESULT = "poll_result"
    POLL_RESULT_REFRESH = "poll_result_refresh"
    POLL_ZONE = "poll_zone"
    CALL_OPENED = "call_opened"
    CALL_REFRESH = "call_refresh"
    CALL_ASKED = "call_asked"
    CALL_REMINDER = "call_reminder"
    CALL_OVER = "call_over"
    CALL_RESULT = "call_result"
    CALL_FILES = "call_files"
    PAPER_SUGGESTIONS = "paper_suggestions"
    PAPER_DECIDED = "paper_decided"
    PAPER_SELECTION = "paper_selection"
    PURPOSE_SUGGESTED = "purpose_suggested"
    COMMENTS_OPENED = "comments_opened"
    COMMENTS_REMINDER = "comments_reminder"
    COMMENT_ANSWERED = "comment_answered"
    RETENTION = "retention"
    ERASURE_REVIEW = "erasure_review"
    ERASURE_FILES = "erasure_files"
    FILE_REMOVAL = "file_removal"
    PRACTICE_IN_DRAFTS = "practice_in_drafts"
    BACKUP_FAILED = "backup_failed"
    MAIL_FAILED = "mail_failed"
    RESTORED = "restored"
    ABSENCE = "absence"
    DELIVERY_FAILED = "delivery_failed"
    NOT_REACHED = "not_reached"
    REPLY = "reply"  # sent by a handler, and recorded only to be redrawn


# Direct messages that are suppressed for people who have turned reminders off.
REMINDERS = frozenset(
    {
        *(kind for kind in MessageKind if kind.endswith(("_reminder", "_nudge"))),
        MessageKind.ACTION_DIGEST,
        MessageKind.MINUTES_MISSING,
        MessageKind.PRACTICE_QUESTION,
    }
)


class MessageState(StrEnum):
    """The delivery state of a message."""

    PENDING = "pending"
    CLAIMED = "claimed"
    SENT = "sent"
    MISSED = "missed"
    CANCELLED = "cancelled"
    FAILED = "failed"


class SkipReason(StrEnum):
    """Why a message was not sent, where a query or a view depends on it.

    The values are stored, so they never change. A reason that is only ever written can
    be a plain string.
    """

    HELD_BACK = "left to the weekly summary"
    TOO_LATE = "too late to be useful"
    NO_CHANNEL = "the group had no channel"


class ErrorCode(str):
    """An error code such as ``not_in_channel``, as opposed to a description.

    Slack adds codes, and a description may quote a mail server's status, so neither
    can be listed.
    """

    __slots__ = ()

    @classmethod
    def match(cls, text: str) -> Self | None:
        """Read a code, or return None for any other text."""
        return cls(text) if re.fullmatch(r"[a-z0-9_]{1,80}", text) else None


@dataclass(frozen=True, slots=True, kw_only=True)
class OutboxMessage:
    """An outbox message to a channel or person.

    ``key`` is a permanent idempotency key (``practice:12:submitted:channel``).
    ``sig_id`` is 0 where there is no group yet, and ``object_id`` is the row that the
    message is about. ``recipient`` is a Slack channel or user id, or sorted,
    comma-separated user ids for a group message. The message expires at ``not_after``.
    ``attempts`` counts only tries made while the app was enabled and Slack was
    reachable. ``is_uncertain`` means that an earlier lease expired, so Slack may
    already have the message. All times are aware UTC.

    A reply identifies its thread by ``thread_ts`` in the recipient's channel, or by
    ``thread_key``, the key of its parent. It waits until the parent is posted, and is
    cancelled if that can no longer happen.

    ``about`` lists the records that a posted message follows, such as ``action:3``, or
    ``action`` for all of them. ``shown`` is the checksum of its content.
    """

    id: int = 0
    key: str
    kind: MessageKind
    sig_id: int
    object_id: int
    recipient: str
    due_at: datetime
    not_after: datetime | None = None
    thread_ts: str | None = None
    thread_key: str | None = None
    state: MessageState = MessageState.PENDING
    attempts: int = 0
    is_uncertain: Annotated[bool, DbColumn("uncertain")] = False
    first_tried_at: datetime | None = None
    channel_id: str | None = None
    ts: str | None = None
    about: str | None = None
    shown: str | None = None

    @property
    def is_posted(self) -> bool:
        """Whether it has been sent, so that it is being loaded for a redraw."""
        return self.state is MessageState.SENT

    def is_about(self, kind: str, record_id: int) -> bool:
        """Whether it follows this very record."""
        return record_tag(kind, record_id) in (self.about or "").split()


def record_tag(kind: str, record_id: int) -> str:
    """Name a record in a message's ``about``; ``kind`` is as in the audit log."""
    return f"{kind}:{record_id}"


LOG_LIMIT = 10
_KINDS = {"meeting": RecordKind.MEETING, "practice": RecordKind.PRACTICE}


class _RecordKey(TypedKey, template="{topic}:{record_id}:{details}"):
    """The form that the keys of all messages about a meeting or practice share."""

    topic: str
    record_id: int
    details: str


def topic_of(key: str) -> tuple[str, int]:
    """Return the topic and record id in a key; they are empty if it names no record."""
    parsed = _RecordKey.match(key)
    return (parsed.topic, parsed.record_id) if parsed else ("", 0)


@dataclass(frozen=True, slots=True, kw_only=True)
class MessageSubject:
    """The kind and id of the record that a message's key refers to."""

    kind: RecordKind
    id: int


@dataclass(frozen=True, slots=True, kw_only=True)
class DeliveryLogEntry:
    """A delivery log entry, without the message's text or recipient.

    ``reference`` is such as ``M-4``, or empty. ``minutes`` is a reminder's lead time.
    ``reason`` is Slack's error code, or ours, if the message was not sent.
    """

    kind: MessageKind
    state: MessageState
    due_at: datetime
    is_private: bool
    sent_at: datetime | None = None
    reference: str = ""
    minutes: int | None = None
    reason: str = ""

    @property
    def is_late(self) -> bool:
        """Whether the message was sent late."""
        return self.sent_at is not None and self.sent_at - self.due_at > LATE


def subject_of(key: str) -> MessageSubject | None:
    """Return the record that a message key refers to, if any."""
    topic, record_id = topic_of(key)
    return MessageSubject(kind=_KINDS[topic], id=record_id) if topic in _KINDS else None


class Downtime(NamedTuple):
    """A period of downtime and its effect on a group's messages."""

    group: str
    since: datetime
    until: datetime
    late: int
    missed: int


def mailbox(person_id: int) -> str:
    """Return the outbox recipient for emailing a person.

    The address is looked up at send time, so it is current and stored in only one
    place.
    """
    return f"{MAIL}:{person_id}"


def person_of(recipient: str) -> int:
    """Return the person id of an email recipient."""
    return int(recipient.removeprefix(f"{MAIL}:"))
