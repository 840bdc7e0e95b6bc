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
    _holding()
    _minutes()
    # A message's thread, and when to retry it.
    with ddl.alter_table("outbox") as table:
        table.empty(sa.String(), "thread_ts", "thread_key")
        table.empty(TIMESTAMP, "retry_at")


def _series() -> None:
    """Add recurring meetings and calendar feeds."""
    with ddl.create_table("meeting_series") as table:
        table.part_of("sig")
        table.needed(sa.String(), "title")
        table.choice("cadence", "weekday_of_month day_of_month weeks")
        table.needed(sa.Integer(), "every")
        table.empty(sa.Integer(), "weekday", "nth", "month_day")
        table.needed(sa.Date(), "starts_on")
        table.empty(sa.Date(), "ends_on")
        table.needed(sa.Time(), "local_time")
        table.needed(sa.String(), "zone")
        table.needed(sa.Integer(), "duration_minutes")
        table.needed(sa.String(), "mode", "join_url", "place")
        table.needed(sa.JSON(), "skip_months", "holiday_countries")
        table.choice("on_holiday", "skip next_working_day ask")
        table.needed(sa.Integer(), "ahead")
        table.empty(sa.JSON(), "reminder_minutes")
        table.mentions("meeting_series", "replaces_id")
        table.empty(sa.String(), "source")
        table.needed(sa.Integer(), "version")
        table.unique("source")
        table.index("sig_id")
    with ddl.create_table("calendar_feed", "sig_id", "person_id") as table:
        table.part_of("sig")
        table.part_of("person")
        table.needed(sa.String(), "token_sha256")
        table.unique("token_sha256")
        table.index("person_id")


def _polls() -> None:
    with ddl.create_table("poll") as table:
        table.part_of("sig")
        table.needed(sa.Integer(), "number")
        table.needed(sa.String(), "title", "zone")
        table.needed(sa.Integer(), "duration_minutes")
        table.needed(sa.String(), "mode", "join_url", "place")
        table.needed(TIMESTAMP, "deadline_at")
        table.choice("state", "open closed decided cancelled")
        table.mentions("person", "author_id")
        table.mentions("meeting")
        table.empty(sa.String(), "source")
        table.needed(sa.Integer(), "version")
        table.unique("sig_id", "number")
        table.unique("source")
    with ddl.create_table("poll_slot") as table:
        table.part_of("poll")
        table.needed(sa.Integer(), "position")
        table.needed(sa.DateTime(), "starts_local")
        table.needed(TIMESTAMP, "starts_at")
        table.unique("poll_id", "starts_local")
    with ddl.create_table("poll_answer", "slot_id", "person_id") as table:
        table.part_of("poll_slot", "slot_id")
        table.part_of("person")
        table.mentions("cluster")
        table.choice("answer", "yes if_need_be no")
        table.index("person_id")


def _meetings() -> None:
    """Add invitations, agenda item states and RSVPs."""
    with ddl.alter_table("sig", once=True) as table:
        table.filled(sa.Integer(), "quorum_percent", default="50")
    with ddl.alter_table("membership", once=True) as table:
        table.filled(sa.String(), "email", default="''")
    with ddl.alter_table("meeting", once=True) as table:
        table.mentions("meeting_series", "series_id")
        table.empty(sa.Date(), "occurs_on")
        table.empty(sa.String(), "uid", "thread_channel_id", "thread_ts")
        table.empty(TIMESTAMP, "began_at", "ended_at")
        table.filled(sa.Integer(), "sequence", default="0")
        table.filled(sa.String(), "join_url", "place", "cancelled_reason", default="''")
        table.filled(sa.JSON(), "guests", default="'[]'")
        table.unique("series_id", "occurs_on")
    with ddl.alter_table("agenda_item", once=True) as table:
        table.mentions("network")
        table.choice(
            "state", "proposed accepted done deferred withdrawn", default="accepted"
        )
        table.mentions("person", "proposed_by")
        table.mentions("agenda_item", "carried_from_id")
        table.filled(sa.Integer(), "version", default="1")
    with ddl.create_table("rsvp", "meeting_id", "person_id") as table:
        table.part_of("meeting")
        table.part_of("person")
        table.mentions("cluster")
        table.choice("answer", "yes maybe no represented")
        table.needed(sa.String(), "represented_by")
        table.index("person_id")


def _holding() -> None:
    with ddl.create_table("meeting_note") as table:
        table.part_of("meeting")
        table.mentions("agenda_item")
        table.needed(sa.Integer(), "position")
        table.needed(sa.String(), "text")
        table.mentions("person", "author_id")
        table.empty(sa.String(), "source")
        table.needed(sa.Integer(), "version")
        table.unique("source")
        table.index("meeting_id")
    with ddl.alter_table("decision", once=True) as table:
        table.mentions("agenda_item")
        table.filled(sa.String(), "dissent", default="''")
        table.empty(sa.Date(), "decided_on")
        table.empty(TIMESTAMP, "due_at")
        table.empty(sa.Boolean(), "quorum_met")
        table.mentions("person", "author_id")
        table.empty(sa.String(), "source")
        table.empty(sa.JSON(), "extra")
        table.unique("source")
    with op.batch_alter_table("decision") as batch:
        batch.alter_column("meeting_id", existing_type=sa.Integer(), nullable=True)
    with ddl.create_table("ballot", "decision_id", "cluster_id") as table:
        table.part_of("decision")
        table.part_of("cluster")
        table.needed(sa.String(), "choice")
        table.mentions("person")
        table.check("choice", "choice IN ('for', 'against', 'abstain')")
        table.index("cluster_id")


def _minutes() -> None:
    """Add minutes with their feedback and approval."""
    with ddl.create_table("minutes") as table:
        table.part_of("meeting")
        table.needed(sa.Integer(), "revision")
        table.needed(sa.String(), "body", "sha256")
        table.mentions("person", "author_id")
        table.needed(sa.String(), "reason")
        table.needed(sa.JSON(), "takes_in")
        table.unique("meeting_id", "revision")
    with ddl.create_table("minutes_answer") as table:
        table.part_of("meeting")
        table.needed(sa.Integer(), "revision")
        table.mentions("person")
        table.needed(sa.String(), "text")
        table.needed(sa.Boolean(), "is_settled")
        table.needed(sa.String(), "source")
        table.unique("source")
        table.index("meeting_id")
    with ddl.create_table("minutes_approval", "meeting_id") as table:
        table.part_of("meeting")
        table.needed(sa.Integer(), "revision")
        table.needed(sa.Date(), "approved_on")
        table.mentions("meeting", "approved_in_id")
        table.mentions("person")


def downgrade() -> None:
    ddl.drop("outbox", "thread_ts", "thread_key", "retry_at")
    ddl.drop_tables("minutes_approval", "minutes_answer", "minutes")
    ddl.drop_tables("ballot", "meeting_note", "rsvp")
    # The earlier schema cannot hold decisions taken outside a meeting.
    op.execute("DELETE FROM decision WHERE meeting_id IS NULL")
    with op.batch_alter_table("decision") as batch:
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
