"""Tables of messages, of Home, and of what reminders remember."""

from datetime import date, datetime

import sqlalchemy as sa
from sqlmodel import Field

from bot.domain.outbox import MessageState
from bot.domain.privacy import Period, Use
from storage.tables.columns import (
    Json,
    Table,
    WithId,
    choice,
    json_field,
    mention,
    parent,
)
from storage.tables.personal import Kept, Made, Said, Secret

_UNSENT = sa.text("state IN ('pending', 'claimed')")


class OutboxRow(Table, WithId, table=True):
    """One message to Slack.

    The index covers only what is still to be sent, so looking for due rows costs the
    same after a hundred thousand sent ones. ``kind`` has no CHECK: every feature
    brings its own kinds. What is said where no group is, the bot's greeting, has no
    ``sig_id``. A reply is in the thread of the message ``thread_ts``, or of the one
    that ``thread_key`` names; ``retry_at`` is when Slack wants to be asked again.
    """

    __kept__ = Kept(
        Use.RUNNING,
        "notes of messages sent",
        Period.LOG,
        "due_at < :before AND updated_at < :before AND state NOT IN "
        "('pending', 'claimed') AND substr(recipient, 1, 1) NOT IN ('C', 'G')",
    )
    __table_args__ = (
        sa.Index(
            "ix_outbox_due",
            "due_at",
            "id",
            sqlite_where=_UNSENT,
            postgresql_where=_UNSENT,
        ),
        sa.Index(None, "sig_id", "state"),
        sa.Index(None, "object_id", "kind"),
    )

    key: Made[str] = Field(unique=True)
    kind: Made[str]
    sig_id: int | None = parent("sig.id", default=None)
    object_id: int
    recipient: Made[str]
    due_at: datetime
    not_after: datetime | None = None
    thread_ts: Made[str | None] = None
    thread_key: Made[str | None] = None
    retry_at: datetime | None = None
    state: MessageState = choice(MessageState, "state")
    attempts: int = 0
    uncertain: bool = False
    first_tried_at: datetime | None = None
    claimed_by: Made[str | None] = None
    lease_until: datetime | None = None
    sent_at: datetime | None = None
    channel_id: Made[str | None] = None
    ts: Made[str | None] = None
    reason: Made[str | None] = None


class InboundRow(Table, table=True):
    """Something Slack may send again: its key, so that the second time is known."""

    __kept__ = Kept(Use.RUNNING)

    key: Made[str] = Field(primary_key=True)
    received_at: datetime = Field(index=True)


class HomeTabRow(Table, table=True):
    """One person's Home, so that it is brought up to date when something changes.

    ``sig_id`` is the group they chose, ``places`` the place in each list. What is
    shown was read after the event ``seen_event`` of the audit trail: a later one of
    the group makes it stale, whoever wrote it and whatever died since. ``shown_hash``
    is Slack's for the view, ``fingerprint`` ours for what is in it.
    """

    __kept__ = Kept(Use.RUNNING, "own settings")

    person_id: int = parent("person.id", primary_key=True)
    sig_id: int | None = mention("sig.id")
    places: Made[Json] = json_field(default={})
    opened_at: datetime = Field(index=True)
    read_at: datetime | None = None
    seen_event: int = 0
    shown_hash: Made[str | None] = None
    fingerprint: Made[str | None] = None


class DigestPauseRow(Table, table=True):
    """Somebody gets no weekly summary of a group: until a day, or at all (no day)."""

    __kept__ = Kept(Use.RUNNING, "own settings")

    sig_id: int = parent("sig.id", primary_key=True)
    person_id: int = parent("person.id", primary_key=True, index=True)
    until: date | None = None


class UnsentFormRow(Table, table=True):
    """What somebody typed last into a form of a group.

    ``view`` is Slack's id of the modal it stood in. ``typed`` is empty once that was
    sent: what Slack delivers late is then known to be over.
    """

    __kept__ = Kept(Use.PAPER, "unsent texts")

    person_id: int = parent("person.id", primary_key=True)
    sig_id: int = parent("sig.id", primary_key=True)
    form: Made[str] = Field(primary_key=True)
    view: Made[str]
    typed: Said[Json] = json_field(default={})


class MailboxRow(Table, table=True):
    """Somebody gets e-mails of a group; the address stands in their membership.

    ``secret`` signs the links in them: with another one, all of these end. Before
    ``agreed_at`` they get only the question whether they want to, and as a guest their
    invitations.
    """

    __kept__ = Kept(Use.RUNNING, "own settings")

    sig_id: int = parent("sig.id", primary_key=True)
    person_id: int = parent("person.id", primary_key=True)
    secret: Secret[str] = Field(repr=False)
    agreed_at: datetime | None = None


class GroupPageRow(Table, table=True):
    """The canvas that is kept true; ``fingerprint`` stands for what it says."""

    __kept__ = Kept(Use.RUNNING)

    sig_id: int = parent("sig.id", primary_key=True)
    channel_id: Made[str]
    canvas_id: Made[str]
    fingerprint: Made[str]


class InstallationRow(Table, table=True):
    """A workspace that added the app with OAuth; ``sealed`` are its tokens, encrypted.

    Whoever moves ``due_at`` ahead has the turn to check and renew them.
    """

    __kept__ = Kept(Use.RUNNING)

    team_id: Made[str] = Field(primary_key=True)
    name: Said[str]
    bot_id: Made[str]
    bot_user_id: Made[str]
    sealed: Secret[str] = Field(repr=False)
    due_at: datetime = Field(index=True)
    removed_at: datetime | None = None


class PulseRow(Table, WithId, table=True):
    """When any process was last able to work; there is one row.

    ``backup_at`` is the last good nightly backup; ``backup_error`` says why a later
    one failed.
    """

    __kept__ = Kept(Use.RUNNING)

    ready_at: datetime
    backup_at: datetime | None = None
    backup_error: Made[str | None] = None


class JobRow(Table, table=True):
    """Long-running work that is not finished yet; see ``JobRecord``."""

    __kept__ = Kept(Use.RUNNING)

    key: Made[str] = Field(primary_key=True)
    team_id: Made[str | None] = None
    request: Secret[Json] = json_field(default={})
    attempts: int = 1
    claimed_by: Made[str | None] = None
    lease_until: datetime
    channel_id: Made[str | None] = None
    ts: Made[str | None] = None
    is_uploading: bool = False
