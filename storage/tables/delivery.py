"""Tables of the outbox, App Home, reminder settings, installations and jobs."""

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
    """One outgoing message.

    The partial index covers only unsent rows, so polling stays fast after a hundred
    thousand sent ones. ``kind`` has no CHECK because each feature adds its own. The
    bot's greeting in a channel without a group has no ``sig_id``. A reply goes in the
    thread of ``thread_ts``, or of the message with the key ``thread_key``. ``retry_at``
    is the time that Slack asked us to wait for.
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
    """The idempotency key of something that Slack may deliver more than once."""

    __kept__ = Kept(Use.RUNNING)

    key: Made[str] = Field(primary_key=True)
    received_at: datetime = Field(index=True)


class HomeTabRow(Table, table=True):
    """The state of a user's Home tab, used to republish it after changes.

    ``sig_id`` is the selected group and ``places`` the offset in each list. The view
    reflects the audit log up to ``seen_event``; any later event in the group makes it
    stale. ``shown_hash`` is Slack's hash of the view and ``fingerprint`` ours.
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
    """A pause of someone's weekly digest: until a day, or indefinitely if NULL."""

    __kept__ = Kept(Use.RUNNING, "own settings")

    sig_id: int = parent("sig.id", primary_key=True)
    person_id: int = parent("person.id", primary_key=True, index=True)
    until: date | None = None


class UnsentFormRow(Table, table=True):
    """A user's last unsubmitted input to a form.

    ``view`` is Slack's id of the modal. ``typed`` is emptied on submission, so that
    input which Slack delivers late can be ignored.
    """

    __kept__ = Kept(Use.PAPER, "unsent texts")

    person_id: int = parent("person.id", primary_key=True)
    sig_id: int = parent("sig.id", primary_key=True)
    form: Made[str] = Field(primary_key=True)
    view: Made[str]
    typed: Said[Json] = json_field(default={})


class MailboxRow(Table, table=True):
    """A member's email subscription; the address is in their membership.

    ``secret`` signs the links in the emails, so changing it invalidates them all. Until
    ``agreed_at`` they only get the opt-in request and, as a guest, their invitations.
    """

    __kept__ = Kept(Use.RUNNING, "own settings")

    sig_id: int = parent("sig.id", primary_key=True)
    person_id: int = parent("person.id", primary_key=True)
    secret: Secret[str] = Field(repr=False)
    agreed_at: datetime | None = None


class GroupPageRow(Table, table=True):
    """The group's canvas; ``fingerprint`` identifies its current content."""

    __kept__ = Kept(Use.RUNNING)

    sig_id: int = parent("sig.id", primary_key=True)
    channel_id: Made[str]
    canvas_id: Made[str]
    fingerprint: Made[str]


class InstallationRow(Table, table=True):
    """A workspace that installed the app by OAuth; ``sealed`` is its encrypted tokens.

    The process that moves ``due_at`` forward is the one to check and refresh them.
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
    """The heartbeat: a single row with the last time that any process was ready.

    ``backup_at`` is the last successful nightly backup; ``backup_error`` says why a
    later one failed.
    """

    __kept__ = Kept(Use.RUNNING)

    ready_at: datetime
    backup_at: datetime | None = None
    backup_error: Made[str | None] = None


class JobRow(Table, table=True):
    """An unfinished long-running job; see ``JobRecord``."""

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
