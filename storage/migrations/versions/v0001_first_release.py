"""All tables of the first release."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import ddl
from storage.migrations.ddl import TIMESTAMP

revision = "0001"
down_revision = None


def upgrade() -> None:
    # Each table comes after those that it refers to.
    _group()
    _clusters()
    _practices()
    _practice_texts()
    _meetings()
    _decisions_and_actions()
    _recommendations()
    _paper()
    _messages()


def _group() -> None:
    with ddl.create_table("sig") as table:
        table.needed(sa.String(), "name", "objectives", "licence", "zone", "language")
        table.needed(sa.Integer(), "min_clusters", "max_clusters")
        table.empty(sa.String(), "team_id", "channel_id")
        table.needed(sa.Integer(), "version")
        table.empty(sa.JSON(), "extra")
        table.unique("team_id", "channel_id")
    with ddl.create_table("sig_counter", "sig_id", "kind") as table:
        table.part_of("sig")
        table.needed(sa.String(), "kind")
        table.needed(sa.Integer(), "last")
    with ddl.create_table("network") as table:
        table.part_of("sig")
        table.needed(sa.String(), "slug", "name", "kind", "relation")
        table.empty(sa.String(), "source")
        table.needed(sa.Integer(), "position")
        table.empty(sa.JSON(), "extra")
        table.unique("sig_id", "slug")
    with ddl.create_table("theme") as table:
        table.part_of("sig")
        table.needed(sa.String(), "slug", "label")
        table.needed(sa.Integer(), "position")
        table.empty(sa.JSON(), "extra")
        table.unique("sig_id", "slug")
    with ddl.create_table("person") as table:
        table.empty(sa.String(), "key", "team_id", "user_id")
        table.needed(sa.String(), "display_name")
        table.empty(sa.String(), "zone")
        table.choice("state", "active left erased")
        table.needed(sa.Integer(), "version")
        table.unique("team_id", "user_id")
    with ddl.create_table("source") as table:
        table.part_of("sig")
        table.needed(sa.String(), "key", "status", "where")
        table.needed(sa.Integer(), "position")
        table.empty(sa.JSON(), "extra")
        table.unique("sig_id", "key")
    with ddl.create_table("audit_event") as table:
        table.part_of("sig")
        table.needed(TIMESTAMP, "at")
        table.empty(sa.Integer(), "actor_id")
        table.needed(sa.String(), "verb", "object_kind")
        table.needed(sa.Integer(), "object_id")
        table.index("sig_id", "at")


def _clusters() -> None:
    with ddl.create_table("organisation") as table:
        table.part_of("sig")
        table.needed(sa.String(), "key", "name")
        table.empty(sa.String(), "name_original", "language")
        table.needed(sa.String(), "kind", "country")
        table.empty(sa.String(), "nuts", "nuts_name")
        table.needed(sa.Integer(), "version")
        table.unique("sig_id", "key")
    with ddl.create_table("cluster") as table:
        table.part_of("sig")
        table.part_of("organisation")
        table.empty(sa.String(), "scope")
        table.empty(sa.Integer(), "members_total", "members_companies")
        table.empty(sa.String(), "zone")
        table.needed(sa.JSON(), "s3_priorities")
        table.needed(sa.Integer(), "version")
        table.empty(sa.JSON(), "extra")
        table.unique("organisation_id")
        table.index("sig_id")
    with ddl.create_table("cluster_network", "cluster_id", "network_id") as table:
        table.part_of("cluster")
        table.part_of("network")
        table.needed(sa.Integer(), "position")
    with ddl.create_table("membership", "sig_id", "person_id") as table:
        table.part_of("sig")
        table.part_of("person")
        table.choice(
            "role",
            "chair vice_chair secretariat editor reviewer member alternate observer "
            "external",
        )
        table.mentions("cluster", "cluster_id", "sponsor_cluster_id")
        table.mentions("organisation")
        table.needed(sa.String(), "purpose")
        table.empty(sa.Date(), "expires_on")
        table.needed(sa.Boolean(), "may_submit")
        table.empty(sa.String(), "title")
        table.needed(sa.String(), "listed_as")
        table.needed(sa.Integer(), "position", "version")
        table.empty(sa.JSON(), "extra")
        table.index("person_id")


def _practices() -> None:
    with ddl.create_table("practice") as table:
        table.part_of("sig")
        table.empty(sa.Integer(), "number")
        table.empty(sa.String(), "key")
        table.choice(
            "status",
            "draft submitted under_review changes_requested accepted published "
            "rejected withdrawn superseded",
        )
        table.needed(sa.Integer(), "version", "revision")
        table.empty(sa.Integer(), "accepted_revision")
        table.empty(sa.String(), "nonce", "submission_nonce")
        table.refers("cluster", nullable=True)
        table.mentions("person", "author_id")
        table.empty(TIMESTAMP, "submitted_at", "accepted_at")
        table.empty(sa.JSON(), "extra")
        table.check(
            "numbered", "number IS NOT NULL OR status IN ('draft', 'withdrawn')"
        )
        table.unique("sig_id", "key")
        table.unique("sig_id", "nonce")
        table.unique("sig_id", "number")
        table.unique("sig_id", "submission_nonce")
        table.index("author_id")
        table.index("cluster_id")
    with ddl.create_table("consent") as table:
        table.part_of("practice")
        table.mentions("person")
        table.needed(sa.Boolean(), "publish")
        table.needed(sa.String(), "licence")
        table.choice("attribution", "organisation name_and_organisation anonymous")
        table.needed(sa.String(), "policy_version")
        table.needed(sa.Date(), "given_on")
        table.empty(sa.Date(), "withdrawn_on")
        table.index("practice_id")


def _practice_texts() -> None:
    with ddl.create_table("practice_revision") as table:
        table.part_of("practice")
        table.needed(sa.Integer(), "revision")
        table.needed(sa.String(), "title")
        table.empty(sa.String(), "title_original", "language")
        table.needed(sa.String(), "summary", "problem", "description", "organisation")
        table.empty(sa.String(), "country", "nuts", "nuts_name", "nuts_version")
        table.choice("scope", "local regional national cross_border eu", nullable=True)
        table.choice(
            "type",
            "policy service infrastructure tool funding_scheme governance_model "
            "methodology training network",
            nullable=True,
        )
        table.choice("stage", "pilot running scaled stopped", nullable=True)
        table.empty(sa.String(), "start", "end")
        table.needed(sa.String(), "stakeholders")
        table.needed(sa.JSON(), "target_groups")
        table.needed(sa.String(), "resources")
        table.empty(sa.JSON(), "funding")
        table.needed(sa.String(), "evidence")
        table.choice(
            "evidence_level",
            "none descriptive survey monitoring_data before_after controlled "
            "peer_reviewed",
            nullable=True,
        )
        table.needed(sa.String(), "difficulties", "transfer")
        table.choice(
            "transfer_readiness",
            "pilot lessons_only ready_for_transfer adapted_elsewhere",
            nullable=True,
        )
        table.empty(sa.Integer(), "trl")
        table.needed(sa.JSON(), "links")
        table.choice("attribution", "organisation name_and_organisation anonymous")
        table.choice("visibility", "sig_only public")
        table.empty(sa.String(), "valid_as_of")
        table.needed(sa.String(), "submitter_role")
        table.needed(sa.JSON(), "provenance")
        table.unique("practice_id", "revision")
    with ddl.create_table("practice_theme", "revision_id", "theme_id") as table:
        table.part_of("practice_revision", "revision_id")
        table.refers("theme")
        table.needed(sa.Integer(), "position")
        table.index("theme_id")
    with ddl.create_table("practice_network", "revision_id", "network_id") as table:
        table.part_of("practice_revision", "revision_id")
        table.refers("network")
        table.needed(sa.Integer(), "position")
        table.index("network_id")


def _meetings() -> None:
    with ddl.create_table("meeting") as table:
        table.part_of("sig")
        table.needed(sa.Integer(), "number")
        table.empty(sa.String(), "key")
        table.needed(sa.String(), "title")
        table.needed(sa.DateTime(), "starts_local")
        table.needed(sa.String(), "zone")
        table.needed(TIMESTAMP, "starts_at")
        table.needed(sa.Integer(), "duration_minutes")
        table.needed(sa.String(), "mode")
        table.choice("status", "planned scheduled in_progress held cancelled")
        table.choice("minutes_status", "none draft circulated approved")
        table.empty(sa.String(), "note")
        table.empty(sa.Date(), "moved_from")
        table.needed(sa.Integer(), "version")
        table.empty(sa.JSON(), "extra")
        table.unique("sig_id", "key")
        table.unique("sig_id", "number")
        table.index("starts_at")
    with ddl.create_table("agenda_item") as table:
        table.part_of("meeting")
        table.needed(sa.Integer(), "position")
        table.needed(sa.String(), "kind", "title")
        table.needed(sa.Integer(), "minutes")
        table.mentions("person", "presenter_person_id")
        table.mentions("cluster", "presenter_cluster_id")
        table.mentions("practice")
        table.index("meeting_id")
    with ddl.create_table("attendance") as table:
        table.part_of("meeting")
        table.part_of("cluster", nullable=True)
        table.part_of("person", nullable=True)
        table.needed(sa.String(), "state")
        table.needed(sa.Integer(), "position")
        table.check("state", "state IN ('present', 'apologies', 'absent')")
        table.unique("meeting_id", "cluster_id")
        table.unique("meeting_id", "person_id")


def _decisions_and_actions() -> None:
    with ddl.create_table("decision") as table:
        table.part_of("sig")
        table.part_of("meeting")
        table.needed(sa.Integer(), "position", "number")
        table.empty(sa.String(), "key")
        table.needed(sa.String(), "text", "kind")
        table.choice("status", "proposed adopted rejected superseded")
        table.empty(sa.Integer(), "votes_for", "votes_against", "votes_abstain")
        table.mentions("decision", "supersedes_id")
        table.needed(sa.Integer(), "version")
        table.unique("sig_id", "key")
        table.unique("sig_id", "number")
        table.index("meeting_id")
    with ddl.create_table("action_item") as table:
        table.part_of("sig")
        table.needed(sa.Integer(), "number")
        table.empty(sa.String(), "key")
        table.needed(sa.String(), "title")
        table.mentions("person", "owner_person_id")
        table.mentions("cluster", "owner_cluster_id")
        table.mentions("meeting")
        table.empty(sa.Date(), "due_on")
        table.choice("status", "open in_progress blocked done cancelled")
        table.empty(sa.Date(), "done_on")
        table.needed(sa.String(), "priority")
        table.empty(sa.String(), "note", "evidence")
        table.needed(sa.Integer(), "version")
        table.empty(sa.JSON(), "extra")
        table.check("owner", "owner_person_id IS NULL OR owner_cluster_id IS NULL")
        table.unique("sig_id", "key")
        table.unique("sig_id", "number")
        table.index("owner_person_id")
    with ddl.create_table("action_co_owner") as table:
        table.part_of("action_item", "action_id")
        table.part_of("person", nullable=True)
        table.part_of("cluster", nullable=True)
        table.needed(sa.Integer(), "position")
        table.check("co_owner", "(person_id IS NULL) <> (cluster_id IS NULL)")
        table.index("action_id")


def _recommendations() -> None:
    with ddl.create_table("recommendation") as table:
        table.part_of("sig")
        table.needed(sa.Integer(), "number")
        table.empty(sa.String(), "key")
        table.needed(sa.String(), "title", "statement", "rationale")
        table.needed(sa.JSON(), "addressees")
        table.empty(sa.String(), "horizon")
        table.choice("status", "proposed discussed adopted rejected merged superseded")
        table.mentions("decision")
        table.empty(sa.String(), "dissent")
        table.needed(sa.JSON(), "provenance")
        table.needed(sa.Integer(), "version")
        table.empty(sa.JSON(), "extra")
        table.unique("sig_id", "key")
        table.unique("sig_id", "number")
    with ddl.create_table(
        "recommendation_practice", "recommendation_id", "practice_id"
    ) as table:
        table.part_of("recommendation")
        table.part_of("practice")
        table.needed(sa.Integer(), "position")
        table.index("practice_id")
    with ddl.create_table(
        "recommendation_theme", "recommendation_id", "theme_id"
    ) as table:
        table.part_of("recommendation")
        table.refers("theme")
        table.needed(sa.Integer(), "position")
        table.index("theme_id")


def _paper() -> None:
    with ddl.create_table("white_paper") as table:
        table.part_of("sig")
        table.empty(sa.String(), "key")
        table.needed(sa.String(), "title", "subtitle", "language", "licence", "status")
        table.needed(sa.String(), "label")
        table.needed(sa.Integer(), "version")
        table.empty(sa.JSON(), "extra")
        table.unique("sig_id")
    with ddl.create_table("section") as table:
        table.part_of("white_paper", "paper_id")
        table.needed(sa.String(), "key", "title")
        table.needed(sa.Integer(), "position")
        table.choice("mode", "generated handwritten mixed")
        table.mentions("person", "owner_person_id")
        table.mentions("cluster", "owner_cluster_id")
        table.empty(sa.Date(), "due_on")
        table.needed(sa.Boolean(), "locked")
        table.needed(sa.Integer(), "revision", "version")
        table.check("owner", "owner_person_id IS NULL OR owner_cluster_id IS NULL")
        table.unique("paper_id", "key")
    with ddl.create_table("section_revision") as table:
        table.part_of("section")
        table.needed(sa.Integer(), "revision")
        table.needed(sa.String(), "body", "sha256")
        table.mentions("person", "author_id")
        table.needed(sa.String(), "reason")
        table.unique("section_id", "revision")
    with ddl.create_table("edition") as table:
        table.part_of("sig")
        table.needed(sa.String(), "label")
        table.needed(sa.Date(), "as_of")
        table.needed(sa.String(), "sha256", "fingerprint", "summary", "markdown")
        table.unique("sig_id", "label")


def _messages() -> None:
    with ddl.create_table("outbox") as table:
        table.needed(sa.String(), "key", "kind")
        table.part_of("sig")
        table.needed(sa.Integer(), "object_id")
        table.needed(sa.String(), "recipient")
        table.needed(TIMESTAMP, "due_at")
        table.empty(TIMESTAMP, "not_after")
        table.choice("state", "pending claimed sent missed cancelled failed")
        table.needed(sa.Integer(), "attempts")
        table.needed(sa.Boolean(), "uncertain")
        table.empty(TIMESTAMP, "first_tried_at")
        table.empty(sa.String(), "claimed_by")
        table.empty(TIMESTAMP, "lease_until", "sent_at")
        table.empty(sa.String(), "channel_id", "ts", "reason")
        table.unique("key")
        table.index("sig_id", "state")
    unsent = sa.text("state IN ('pending', 'claimed')")
    op.create_index(
        op.f("ix_outbox_due"),
        "outbox",
        ["due_at", "id"],
        sqlite_where=unsent,
        postgresql_where=unsent,
    )
    with ddl.create_table("inbound", "key") as table:
        table.needed(sa.String(), "key")
        table.needed(TIMESTAMP, "received_at")
        table.index("received_at")


def downgrade() -> None:
    ddl.drop_tables("inbound", "outbox")
    ddl.drop_tables("edition", "section_revision", "section", "white_paper")
    ddl.drop_tables("recommendation_theme", "recommendation_practice")
    ddl.drop_tables("recommendation", "action_co_owner", "action_item", "decision")
    ddl.drop_tables("attendance", "agenda_item", "meeting")
    ddl.drop_tables("practice_network", "practice_theme", "practice_revision")
    ddl.drop_tables("consent", "practice")
    ddl.drop_tables("membership", "cluster_network", "cluster", "organisation")
    ddl.drop_tables("audit_event", "source", "person", "theme", "network")
    ddl.drop_tables("sig_counter", "sig")
