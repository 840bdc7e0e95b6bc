"""Add group settings, member management, registers, mergers and matching."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import ddl
from storage.migrations.ddl import TIMESTAMP

revision = "0002"
down_revision = "0001"


def upgrade() -> None:
    _set_up()
    _people()
    _registers()
    _matching()


def _set_up() -> None:
    """Add group settings, objectives revisions and messages without a group."""
    with ddl.alter_table("sig", once=True) as table:
        table.empty(sa.String(), "configured_channel_id", "chairs_channel_id")
        table.choice("state", "active archived", default="active")
        table.filled(sa.Boolean(), "is_shared", default="false")
        table.filled(sa.JSON(), "holiday_countries", default="'[]'")
        table.filled(sa.Time(), "quiet_from", default="'20:00:00'")
        table.filled(sa.Time(), "quiet_until", default="'07:00:00'")
    # Until now, a group's channel could only come from the server configuration.
    op.execute("UPDATE sig SET configured_channel_id = channel_id")
    with op.batch_alter_table("outbox") as batch:
        batch.alter_column("sig_id", existing_type=sa.Integer(), nullable=True)
    with ddl.create_table("sig_objectives") as table:
        table.part_of("sig")
        table.needed(sa.Integer(), "revision")
        table.needed(sa.String(), "text")
        table.needed(sa.Date(), "set_on")
        table.mentions("person", "author_id")
        table.mentions("decision")
        table.unique("sig_id", "revision")


def _people() -> None:
    """Add the privacy notice, guest limits, cluster proposals and former members."""
    with ddl.alter_table("person") as table:
        table.empty(sa.String(), "notice_version")
        table.empty(TIMESTAMP, "notice_seen_at")
    with ddl.alter_table("membership") as table:
        table.empty(sa.JSON(), "meetings")
        table.mentions("person", "invited_by")
        table.empty(sa.String(), "key")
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
        table.part_of("sig")
        table.part_of("person")
        table.needed(sa.String(), "name", "country")
        table.empty(sa.String(), "website")
        table.choice("state", "open accepted declined")
        table.mentions("cluster")
        table.mentions("person", "decided_by")
        table.needed(sa.Integer(), "version")
        table.unique("sig_id", "person_id")
    with ddl.create_table("former_member", "sig_id", "person_id") as table:
        table.part_of("sig")
        table.part_of("person")
        table.needed(TIMESTAMP, "ended_at")
        table.mentions("person", "ended_by")
        table.needed(sa.JSON(), "place")
        table.index("person_id")


def _registers() -> None:
    """Add cluster profiles, network contacts, theme descriptions and mergers."""
    with ddl.alter_table("organisation", once=True) as table:
        table.empty(sa.String(), "acronym", "city", "website", "legal_form")
        table.empty(sa.String(), "nuts_version")
        table.choice("status", "active merged dissolved", default="active")
    with ddl.alter_table("cluster", once=True) as table:
        table.empty(sa.Integer(), "members_research", "members_care", "members_public")
        table.empty(sa.Integer(), "established")
        table.empty(sa.String(), "members_as_of", "membership_criteria")
        table.empty(sa.String(), "strategy_period", "strategy_url", "excellence_label")
        table.empty(sa.Float(), "staff_fte")
        table.filled(sa.JSON(), "hubs", default="'[]'")
    with ddl.alter_table("network", once=True) as table:
        table.empty(sa.String(), "acronym", "website", "scope", "next_step")
        table.mentions("person", "liaison_person_id")
        table.empty(sa.Date(), "last_contact_on", "ended_on")
        table.filled(sa.Integer(), "version", default="1")
    with ddl.alter_table("theme", once=True) as table:
        table.filled(sa.String(), "description", default="''")
        table.mentions("theme", "merged_into_id")
        table.empty(sa.JSON(), "moved")
        table.filled(sa.Integer(), "version", default="1")
    # Mergers, splits, renamings and replacements of clusters.
    with ddl.create_table("succession") as table:
        table.part_of("sig")
        table.choice("kind", "merger split rename replacement")
        table.needed(sa.Date(), "effective_on")
        table.needed(sa.String(), "note", "nonce")
        table.mentions("person", "made_by")
        table.needed(TIMESTAMP, "made_at")
        table.empty(TIMESTAMP, "undone_at")
        table.empty(sa.JSON(), "moved", "extra")
        table.needed(sa.Integer(), "version")
        table.unique("sig_id", "nonce")
    with ddl.create_table("succession_part") as table:
        table.part_of("succession")
        table.mentions("cluster", "predecessor_id", "successor_id")
        table.needed(sa.String(), "predecessor_name", "successor_name")
        table.unique("succession_id", "predecessor_id", "successor_id")
        table.index("predecessor_id")
        table.index("successor_id")


def _matching() -> None:
    """Add offers, requests and introductions."""
    with ddl.create_table("offer") as table:
        table.part_of("sig")
        table.needed(sa.String(), "nonce")
        table.choice("kind", "need offer")
        table.part_of("cluster")
        table.mentions("person")
        table.mentions("theme")
        table.mentions("practice")
        table.needed(sa.String(), "text")
        table.needed(sa.Date(), "until", "stated_on")
        table.needed(sa.Boolean(), "may_print")
        table.choice("state", "open closed")
        table.needed(sa.Integer(), "version")
        table.empty(sa.JSON(), "extra")
        table.unique("sig_id", "nonce")
        table.index("sig_id")
        table.index("cluster_id")
        table.index("person_id")
    with ddl.create_table("introduction") as table:
        table.part_of("sig")
        table.part_of("offer", "need_id", "offer_id")
        table.mentions("person", "need_person_id", "offer_person_id")
        table.empty(sa.Boolean(), "need_answer", "offer_answer")
        table.mentions("person", "proposed_by")
        table.empty(TIMESTAMP, "introduced_at")
        table.needed(sa.Integer(), "version")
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
    with op.batch_alter_table("outbox") as batch:
        batch.alter_column("sig_id", existing_type=sa.Integer(), nullable=False)
    ddl.drop(
        "sig",
        *("configured_channel_id", "chairs_channel_id", "state", "is_shared"),
        *("holiday_countries", "quiet_from", "quiet_until"),
    )
