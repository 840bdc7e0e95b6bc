"""Add meeting series, polls, invitations, agendas, RSVPs, minutes and votes."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import ddl
from storage.migrations.ddl import TIMESTAMP

revision = "0006"
down_revision = "0005"


def upgrade() -> None:
    _series()
    _polls()
    _meetings()
    _notes_and_decisions()
    _minutes()
    # A message's thread, and when to retry it.
    with ddl.alter_table("outbox") as table:
        table.nullable(sa.String(), "thread_ts", "thread_key")
        table.nullable(TIMESTAMP, "retry_at")


def _series() -> None:
    """Add recurring meetings and calendar feeds."""
    with ddl.create_table("meeting_series") as table:
        table.fk_cascade("sig")
        table.required(sa.String(), "title")
        table.choice("cadence", "weekday_of_month day_of_month weeks")
        table.required(sa.Integer(), "every")
        table.nullable(sa.Integer(), "weekday", "nth", "month_day")
        table.required(sa.Date(), "starts_on")
        table.nullable(sa.Date(), "ends_on")
        table.required(sa.Time(), "local_time")
        table.required(sa.String(), "zone")
        table.required(sa.Integer(), "duration_minutes")
        table.required(sa.String(), "mode", "join_url", "place")
        table.required(sa.JSON(), "skip_months", "holiday_countries")
        table.choice("on_holiday", "skip next_working_day ask")
        table.required(sa.Integer(), "ahead")
        table.nullable(sa.JSON(), "reminder_minutes")
        table.fk_set_null("meeting_series", "replaces_id")
        table.nullable(sa.String(), "source")
        table.required(sa.Integer(), "version")
        table.unique("source")
        table.index("sig_id")
    with ddl.create_table("calendar_feed", "sig_id", "person_id") as table:
        table.fk_cascade("sig")
        table.fk_cascade("person")
        table.required(sa.String(), "token_sha256")
        table.unique("token_sha256")
        table.index("person_id")


def _polls() -> None:
    with ddl.create_table("poll") as table:
        table.fk_cascade("sig")
        table.required(sa.Integer(), "number")
        table.required(sa.String(), "title", "zone")
        table.required(sa.Integer(), "duration_minutes")
        table.required(sa.String(), "mode", "join_url", "place")
        table.required(TIMESTAMP, "deadline_at")
        table.choice("state", "open closed decided cancelled")
        table.fk_set_null("person", "author_id")
        table.fk_set_null("meeting")
        table.nullable(sa.String(), "source")
        table.required(sa.Integer(), "version")
        table.unique("sig_id", "number")
        table.unique("source")
    with ddl.create_table("poll_slot") as table:
        table.fk_cascade("poll")
        table.required(sa.Integer(), "position")
        table.required(sa.DateTime(), "starts_local")
        table.required(TIMESTAMP, "starts_at")
        table.unique("poll_id", "starts_local")
    with ddl.create_table("poll_answer", "slot_id", "person_id") as table:
        table.fk_cascade("poll_slot", "slot_id")
        table.fk_cascade("person")
        table.fk_set_null("cluster")
        table.choice("answer", "yes if_need_be no")
        table.index("person_id")


def _meetings() -> None:
    """Add invitations, agenda item states and RSVPs."""
    with ddl.alter_table("sig", once=True) as table:
        table.with_default(sa.Integer(), "quorum_percent", default="50")
    with ddl.alter_table("membership", once=True) as table:
        table.with_default(sa.String(), "email", default="''")
    with ddl.alter_table("meeting", once=True) as table:
        table.fk_set_null("meeting_series", "series_id")
        table.nullable(sa.Date(), "occurs_on")
        table.nullable(sa.String(), "uid", "thread_channel_id", "thread_ts")
        table.nullable(TIMESTAMP, "began_at", "ended_at")
        table.with_default(sa.Integer(), "sequence", default="0")
        table.with_default(
            sa.String(), "join_url", "place", "cancelled_reason", default="''"
        )
        table.with_default(sa.JSON(), "guests", default="'[]'")
        table.unique("series_id", "occurs_on")
    with ddl.alter_table("agenda_item", once=True) as table:
        table.fk_set_null("network")
        table.choice(
            "state", "proposed accepted done deferred withdrawn", default="accepted"
        )
        table.fk_set_null("person", "proposed_by")
        table.fk_set_null("agenda_item", "carried_from_id")
        table.with_default(sa.Integer(), "version", default="1")
    with ddl.create_table("rsvp", "meeting_id", "person_id") as table:
        table.fk_cascade("meeting")
        table.fk_cascade("person")
        table.fk_set_null("cluster")
        table.choice("answer", "yes maybe no represented")
        table.required(sa.String(), "represented_by")
        table.index("person_id")


def _notes_and_decisions() -> None:
    with ddl.create_table("meeting_note") as table:
        table.fk_cascade("meeting")
        table.fk_set_null("agenda_item")
        table.required(sa.Integer(), "position")
        table.required(sa.String(), "text")
        table.fk_set_null("person", "author_id")
        table.nullable(sa.String(), "source")
        table.required(sa.Integer(), "version")
        table.unique("source")
        table.index("meeting_id")
    with ddl.alter_table("decision", once=True) as table:
        table.fk_set_null("agenda_item")
        table.with_default(sa.String(), "dissent", default="''")
        table.nullable(sa.Date(), "decided_on")
        table.nullable(TIMESTAMP, "due_at")
        table.nullable(sa.Boolean(), "quorum_met")
        table.fk_set_null("person", "author_id")
        table.nullable(sa.String(), "source")
        table.nullable(sa.JSON(), "extra")
        table.unique("source")
    with ddl.batch_alter("decision") as batch:
        batch.alter_column("meeting_id", existing_type=sa.Integer(), nullable=True)
    with ddl.create_table("ballot", "decision_id", "cluster_id") as table:
        table.fk_cascade("decision")
        table.fk_cascade("cluster")
        table.required(sa.String(), "choice")
        table.fk_set_null("person")
        table.check("choice", "choice IN ('for', 'against', 'abstain')")
        table.index("cluster_id")


def _minutes() -> None:
    """Add minutes with their feedback and approval."""
    with ddl.create_table("minutes") as table:
        table.fk_cascade("meeting")
        table.required(sa.Integer(), "revision")
        table.required(sa.String(), "body", "sha256")
        table.fk_set_null("person", "author_id")
        table.required(sa.String(), "reason")
        table.required(sa.JSON(), "takes_in")
        table.unique("meeting_id", "revision")
    with ddl.create_table("minutes_answer") as table:
        table.fk_cascade("meeting")
        table.required(sa.Integer(), "revision")
        table.fk_set_null("person")
        table.required(sa.String(), "text")
        table.required(sa.Boolean(), "is_settled")
        table.required(sa.String(), "source")
        table.unique("source")
        table.index("meeting_id")
    with ddl.create_table("minutes_approval", "meeting_id") as table:
        table.fk_cascade("meeting")
        table.required(sa.Integer(), "revision")
        table.required(sa.Date(), "approved_on")
        table.fk_set_null("meeting", "approved_in_id")
        table.fk_set_null("person")


def downgrade() -> None:
    ddl.drop("outbox", "thread_ts", "thread_key", "retry_at")
    ddl.drop_tables("minutes_approval", "minutes_answer", "minutes")
    ddl.drop_tables("ballot", "meeting_note", "rsvp")
    # The earlier schema cannot hold decisions taken outside a meeting.
    op.execute("DELETE FROM decision WHERE meeting_id IS NULL")
    with ddl.batch_alter("decision") as batch:
        batch.alter_column("meeting_id", existing_type=sa.Integer(), nullable=False)
    ddl.drop(
        "decision",
        *("agenda_item_id", "dissent", "decided_on", "due_at", "quorum_met"),
        *("author_id", "source", "extra"),
    )
    ddl.drop(
        "agenda_item",
        *("network_id", "state", "proposed_by", "carried_from_id", "version"),
    )
    ddl.drop(
        "meeting",
        *("series_id", "occurs_on", "uid", "thread_channel_id", "thread_ts"),
        *("began_at", "ended_at", "sequence", "join_url", "place", "cancelled_reason"),
        "guests",
    )
    ddl.drop("membership", "email")
    ddl.drop("sig", "quorum_percent")
    ddl.drop_tables("poll_answer", "poll_slot", "poll")
    ddl.drop_tables("calendar_feed", "meeting_series")
