"""Add group settings, member management, registers, mergers and matching."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import ddl
from storage.migrations.ddl import TIMESTAMP

revision = "0002"
down_revision = "0001"


def upgrade() -> None:
    _settings()
    _people()
    _registers()
    _matching()


def _settings() -> None:
    """Add group settings, objectives revisions and messages without a group."""
    with ddl.alter_table("sig", once=True) as table:
        table.nullable(sa.String(), "configured_channel_id", "chairs_channel_id")
        table.choice("state", "active archived", default="active")
        table.with_default(sa.Boolean(), "is_shared", default="false")
        table.with_default(sa.JSON(), "holiday_countries", default="'[]'")
        table.with_default(sa.Time(), "quiet_from", default="'20:00:00'")
        table.with_default(sa.Time(), "quiet_until", default="'07:00:00'")
    # Until now, a group's channel could only come from the server configuration.
    op.execute("UPDATE sig SET configured_channel_id = channel_id")
    with ddl.batch_alter("outbox") as batch:
        batch.alter_column("sig_id", existing_type=sa.Integer(), nullable=True)
    with ddl.create_table("sig_objectives") as table:
        table.fk_cascade("sig")
        table.required(sa.Integer(), "revision")
        table.required(sa.String(), "text")
        table.required(sa.Date(), "set_on")
        table.fk_set_null("person", "author_id")
        table.fk_set_null("decision")
        table.unique("sig_id", "revision")


def _people() -> None:
    """Add the privacy notice, guest limits, cluster proposals and former members."""
    with ddl.alter_table("person") as table:
        table.nullable(sa.String(), "notice_version")
        table.nullable(TIMESTAMP, "notice_seen_at")
    with ddl.alter_table("membership") as table:
        table.nullable(sa.JSON(), "meetings")
        table.fk_set_null("person", "invited_by")
        table.nullable(sa.String(), "key")
        table.unique("sig_id", "key")
    # Copy each person's key to their membership, unless it is taken in that group.
    op.execute(
        "UPDATE membership SET key = "
        "(SELECT person.key FROM person WHERE person.id = membership.person_id) "
        "WHERE NOT EXISTS (SELECT 1 FROM membership AS other "
        "JOIN person AS theirs ON theirs.id = other.person_id "
        "JOIN person AS mine ON mine.id = membership.person_id "
        "WHERE other.sig_id = membership.sig_id "
        "AND other.person_id < membership.person_id AND theirs.key = mine.key)"
    )
    with ddl.create_table("cluster_proposal") as table:
        table.fk_cascade("sig")
        table.fk_cascade("person")
        table.required(sa.String(), "name", "country")
        table.nullable(sa.String(), "website")
        table.choice("state", "open accepted declined")
        table.fk_set_null("cluster")
        table.fk_set_null("person", "decided_by")
        table.required(sa.Integer(), "version")
        table.unique("sig_id", "person_id")
    with ddl.create_table("former_member", "sig_id", "person_id") as table:
        table.fk_cascade("sig")
        table.fk_cascade("person")
        table.required(TIMESTAMP, "ended_at")
        table.fk_set_null("person", "ended_by")
        table.required(sa.JSON(), "place")
        table.index("person_id")


def _registers() -> None:
    """Add cluster profiles, network contacts, theme descriptions and mergers."""
    with ddl.alter_table("organisation", once=True) as table:
        table.nullable(sa.String(), "acronym", "city", "website", "legal_form")
        table.nullable(sa.String(), "nuts_version")
        table.choice("status", "active merged dissolved", default="active")
    with ddl.alter_table("cluster", once=True) as table:
        table.nullable(
            sa.Integer(), "members_research", "members_care", "members_public"
        )
        table.nullable(sa.Integer(), "established")
        table.nullable(sa.String(), "members_as_of", "membership_criteria")
        table.nullable(
            sa.String(), "strategy_period", "strategy_url", "excellence_label"
        )
        table.nullable(sa.Float(), "staff_fte")
        table.with_default(sa.JSON(), "hubs", default="'[]'")
    with ddl.alter_table("network", once=True) as table:
        table.nullable(sa.String(), "acronym", "website", "scope", "next_step")
        table.fk_set_null("person", "liaison_person_id")
        table.nullable(sa.Date(), "last_contact_on", "ended_on")
        table.with_default(sa.Integer(), "version", default="1")
    with ddl.alter_table("theme", once=True) as table:
        table.with_default(sa.String(), "description", default="''")
        table.fk_set_null("theme", "merged_into_id")
        table.nullable(sa.JSON(), "moved")
        table.with_default(sa.Integer(), "version", default="1")
    # Mergers, splits, renamings and replacements of clusters.
    with ddl.create_table("succession") as table:
        table.fk_cascade("sig")
        table.choice("kind", "merger split rename replacement")
        table.required(sa.Date(), "effective_on")
        table.required(sa.String(), "note", "nonce")
        table.fk_set_null("person", "made_by")
        table.required(TIMESTAMP, "made_at")
        table.nullable(TIMESTAMP, "undone_at")
        table.nullable(sa.JSON(), "moved", "extra")
        table.required(sa.Integer(), "version")
        table.unique("sig_id", "nonce")
    with ddl.create_table("succession_part") as table:
        table.fk_cascade("succession")
        table.fk_set_null("cluster", "predecessor_id", "successor_id")
        table.required(sa.String(), "predecessor_name", "successor_name")
        table.unique("succession_id", "predecessor_id", "successor_id")
        table.index("predecessor_id")
        table.index("successor_id")


def _matching() -> None:
    """Add offers, requests and introductions."""
    with ddl.create_table("offer") as table:
        table.fk_cascade("sig")
        table.required(sa.String(), "nonce")
        table.choice("kind", "need offer")
        table.fk_cascade("cluster")
        table.fk_set_null("person")
        table.fk_set_null("theme")
        table.fk_set_null("practice")
        table.required(sa.String(), "text")
        table.required(sa.Date(), "until", "stated_on")
        table.required(sa.Boolean(), "may_print")
        table.choice("state", "open closed")
        table.required(sa.Integer(), "version")
        table.nullable(sa.JSON(), "extra")
        table.unique("sig_id", "nonce")
        table.index("sig_id")
        table.index("cluster_id")
        table.index("person_id")
    with ddl.create_table("introduction") as table:
        table.fk_cascade("sig")
        table.fk_cascade("offer", "need_id", "offer_id")
        table.fk_set_null("person", "need_person_id", "offer_person_id")
        table.nullable(sa.Boolean(), "need_answer", "offer_answer")
        table.fk_set_null("person", "proposed_by")
        table.nullable(TIMESTAMP, "introduced_at")
        table.required(sa.Integer(), "version")
        table.unique("need_id", "offer_id")
        table.index("sig_id")
        table.index("offer_id")


def downgrade() -> None:
    ddl.drop_tables("introduction", "offer", "succession_part", "succession")
    ddl.drop("theme", "description", "merged_into_id", "moved", "version")
    ddl.drop(
        "network",
        *("acronym", "website", "scope", "next_step", "liaison_person_id"),
        *("last_contact_on", "ended_on", "version"),
    )
    ddl.drop(
        "cluster",
        *("members_research", "members_care", "members_public", "established"),
        *("members_as_of", "membership_criteria", "strategy_period", "strategy_url"),
        *("excellence_label", "staff_fte", "hubs"),
    )
    ddl.drop(
        "organisation",
        *("acronym", "city", "website", "legal_form", "nuts_version", "status"),
    )
    ddl.drop_tables("former_member", "cluster_proposal", "sig_objectives")
    ddl.drop("membership", "meetings", "invited_by", "key")
    ddl.drop("person", "notice_version", "notice_seen_at")
    op.execute("DELETE FROM outbox WHERE sig_id IS NULL")
    with ddl.batch_alter("outbox") as batch:
        batch.alter_column("sig_id", existing_type=sa.Integer(), nullable=False)
    ddl.drop(
        "sig",
        *("configured_channel_id", "chairs_channel_id", "state", "is_shared"),
        *("holiday_countries", "quiet_from", "quiet_until"),
    )
