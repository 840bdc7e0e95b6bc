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
        table.required(sa.String(), "name", "objectives", "licence", "zone", "language")
        table.required(sa.Integer(), "min_clusters", "max_clusters")
        table.nullable(sa.String(), "team_id", "channel_id")
        table.required(sa.Integer(), "version")
        table.nullable(sa.JSON(), "extra")
        table.unique("team_id", "channel_id")
    with ddl.create_table("sig_counter", "sig_id", "kind") as table:
        table.fk_cascade("sig")
        table.required(sa.String(), "kind")
        table.required(sa.Integer(), "last")
    with ddl.create_table("network") as table:
        table.fk_cascade("sig")
        table.required(sa.String(), "slug", "name", "kind", "relation")
        table.nullable(sa.String(), "source")
        table.required(sa.Integer(), "position")
        table.nullable(sa.JSON(), "extra")
        table.unique("sig_id", "slug")
    with ddl.create_table("theme") as table:
        table.fk_cascade("sig")
        table.required(sa.String(), "slug", "label")
        table.required(sa.Integer(), "position")
        table.nullable(sa.JSON(), "extra")
        table.unique("sig_id", "slug")
    with ddl.create_table("person") as table:
        table.nullable(sa.String(), "key", "team_id", "user_id")
        table.required(sa.String(), "display_name")
        table.nullable(sa.String(), "zone")
        table.choice("state", "active left erased")
        table.required(sa.Integer(), "version")
        table.unique("team_id", "user_id")
    with ddl.create_table("source") as table:
        table.fk_cascade("sig")
        table.required(sa.String(), "key", "status", "where")
        table.required(sa.Integer(), "position")
        table.nullable(sa.JSON(), "extra")
        table.unique("sig_id", "key")
    with ddl.create_table("audit_event") as table:
        table.fk_cascade("sig")
        table.required(TIMESTAMP, "at")
        table.nullable(sa.Integer(), "actor_id")
        table.required(sa.String(), "verb", "object_kind")
        table.required(sa.Integer(), "object_id")
        table.index("sig_id", "at")


def _clusters() -> None:
    with ddl.create_table("organisation") as table:
        table.fk_cascade("sig")
        table.required(sa.String(), "key", "name")
        table.nullable(sa.String(), "name_original", "language")
        table.required(sa.String(), "kind", "country")
        table.nullable(sa.String(), "nuts", "nuts_name")
        table.required(sa.Integer(), "version")
        table.unique("sig_id", "key")
    with ddl.create_table("cluster") as table:
        table.fk_cascade("sig")
        table.fk_cascade("organisation")
        table.nullable(sa.String(), "scope")
        table.nullable(sa.Integer(), "members_total", "members_companies")
        table.nullable(sa.String(), "zone")
        table.required(sa.JSON(), "s3_priorities")
        table.required(sa.Integer(), "version")
        table.nullable(sa.JSON(), "extra")
        table.unique("organisation_id")
        table.index("sig_id")
    with ddl.create_table("cluster_network", "cluster_id", "network_id") as table:
        table.fk_cascade("cluster")
        table.fk_cascade("network")
        table.required(sa.Integer(), "position")
    with ddl.create_table("membership", "sig_id", "person_id") as table:
        table.fk_cascade("sig")
        table.fk_cascade("person")
        table.choice(
            "role",
            "chair vice_chair secretariat editor reviewer member alternate observer "
            "external",
        )
        table.fk_set_null("cluster", "cluster_id", "sponsor_cluster_id")
        table.fk_set_null("organisation")
        table.required(sa.String(), "purpose")
        table.nullable(sa.Date(), "expires_on")
        table.required(sa.Boolean(), "may_submit")
        table.nullable(sa.String(), "title")
        table.required(sa.String(), "listed_as")
        table.required(sa.Integer(), "position", "version")
        table.nullable(sa.JSON(), "extra")
        table.index("person_id")


def _practices() -> None:
    with ddl.create_table("practice") as table:
        table.fk_cascade("sig")
        table.nullable(sa.Integer(), "number")
        table.nullable(sa.String(), "key")
        table.choice(
            "status",
            "draft submitted under_review changes_requested accepted published "
            "rejected withdrawn superseded",
        )
        table.required(sa.Integer(), "version", "revision")
        table.nullable(sa.Integer(), "accepted_revision")
        table.nullable(sa.String(), "nonce", "submission_nonce")
        table.foreign_key("cluster", nullable=True)
        table.fk_set_null("person", "author_id")
        table.nullable(TIMESTAMP, "submitted_at", "accepted_at")
        table.nullable(sa.JSON(), "extra")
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
        table.fk_cascade("practice")
        table.fk_set_null("person")
        table.required(sa.Boolean(), "publish")
        table.required(sa.String(), "licence")
        table.choice("attribution", "organisation name_and_organisation anonymous")
        table.required(sa.String(), "policy_version")
        table.required(sa.Date(), "given_on")
        table.nullable(sa.Date(), "withdrawn_on")
        table.index("practice_id")


def _practice_texts() -> None:
    with ddl.create_table("practice_revision") as table:
        table.fk_cascade("practice")
        table.required(sa.Integer(), "revision")
        table.required(sa.String(), "title")
        table.nullable(sa.String(), "title_original", "language")
        table.required(sa.String(), "summary", "problem", "description", "organisation")
        table.nullable(sa.String(), "country", "nuts", "nuts_name", "nuts_version")
        table.choice("scope", "local regional national cross_border eu", nullable=True)
        table.choice(
            "type",
            "policy service infrastructure tool funding_scheme governance_model "
            "methodology training network",
            nullable=True,
        )
        table.choice("stage", "pilot running scaled stopped", nullable=True)
        table.nullable(sa.String(), "start", "end")
        table.required(sa.String(), "stakeholders")
        table.required(sa.JSON(), "target_groups")
        table.required(sa.String(), "resources")
        table.nullable(sa.JSON(), "funding")
        table.required(sa.String(), "evidence")
        table.choice(
            "evidence_level",
            "none descriptive survey monitoring_data before_after controlled "
            "peer_reviewed",
            nullable=True,
        )
        table.required(sa.String(), "difficulties", "transfer")
        table.choice(
            "transfer_readiness",
            "pilot lessons_only ready_for_transfer adapted_elsewhere",
            nullable=True,
        )
        table.nullable(sa.Integer(), "trl")
        table.required(sa.JSON(), "links")
        table.choice("attribution", "organisation name_and_organisation anonymous")
        table.choice("visibility", "sig_only public")
        table.nullable(sa.String(), "valid_as_of")
        table.required(sa.String(), "submitter_role")
        table.required(sa.JSON(), "provenance")
        table.unique("practice_id", "revision")
    with ddl.create_table("practice_theme", "revision_id", "theme_id") as table:
        table.fk_cascade("practice_revision", "revision_id")
        table.foreign_key("theme")
        table.required(sa.Integer(), "position")
        table.index("theme_id")
    with ddl.create_table("practice_network", "revision_id", "network_id") as table:
        table.fk_cascade("practice_revision", "revision_id")
        table.foreign_key("network")
        table.required(sa.Integer(), "position")
        table.index("network_id")


def _meetings() -> None:
    with ddl.create_table("meeting") as table:
        table.fk_cascade("sig")
        table.required(sa.Integer(), "number")
        table.nullable(sa.String(), "key")
        table.required(sa.String(), "title")
        table.required(sa.DateTime(), "starts_local")
        table.required(sa.String(), "zone")
        table.required(TIMESTAMP, "starts_at")
        table.required(sa.Integer(), "duration_minutes")
        table.required(sa.String(), "mode")
        table.choice("status", "planned scheduled in_progress held cancelled")
        table.choice("minutes_status", "none draft circulated approved")
        table.nullable(sa.String(), "note")
        table.nullable(sa.Date(), "moved_from")
        table.required(sa.Integer(), "version")
        table.nullable(sa.JSON(), "extra")
        table.unique("sig_id", "key")
        table.unique("sig_id", "number")
        table.index("starts_at")
    with ddl.create_table("agenda_item") as table:
        table.fk_cascade("meeting")
        table.required(sa.Integer(), "position")
        table.required(sa.String(), "kind", "title")
        table.required(sa.Integer(), "minutes")
        table.fk_set_null("person", "presenter_person_id")
        table.fk_set_null("cluster", "presenter_cluster_id")
        table.fk_set_null("practice")
        table.index("meeting_id")
    with ddl.create_table("attendance") as table:
        table.fk_cascade("meeting")
        table.fk_cascade("cluster", nullable=True)
        table.fk_cascade("person", nullable=True)
        table.required(sa.String(), "state")
        table.required(sa.Integer(), "position")
        table.check("state", "state IN ('present', 'apologies', 'absent')")
        table.unique("meeting_id", "cluster_id")
        table.unique("meeting_id", "person_id")


def _decisions_and_actions() -> None:
    with ddl.create_table("decision") as table:
        table.fk_cascade("sig")
        table.fk_cascade("meeting")
        table.required(sa.Integer(), "position", "number")
        table.nullable(sa.String(), "key")
        table.required(sa.String(), "text", "kind")
        table.choice("status", "proposed adopted rejected superseded")
        table.nullable(sa.Integer(), "votes_for", "votes_against", "votes_abstain")
        table.fk_set_null("decision", "supersedes_id")
        table.required(sa.Integer(), "version")
        table.unique("sig_id", "key")
        table.unique("sig_id", "number")
        table.index("meeting_id")
    with ddl.create_table("action_item") as table:
        table.fk_cascade("sig")
        table.required(sa.Integer(), "number")
        table.nullable(sa.String(), "key")
        table.required(sa.String(), "title")
        table.fk_set_null("person", "owner_person_id")
        table.fk_set_null("cluster", "owner_cluster_id")
        table.fk_set_null("meeting")
        table.nullable(sa.Date(), "due_on")
        table.choice("status", "open in_progress blocked done cancelled")
        table.nullable(sa.Date(), "done_on")
        table.required(sa.String(), "priority")
        table.nullable(sa.String(), "note", "evidence")
        table.required(sa.Integer(), "version")
        table.nullable(sa.JSON(), "extra")
        table.check("owner", "owner_person_id IS NULL OR owner_cluster_id IS NULL")
        table.unique("sig_id", "key")
        table.unique("sig_id", "number")
        table.index("owner_person_id")
    with ddl.create_table("action_co_owner") as table:
        table.fk_cascade("action_item", "action_id")
        table.fk_cascade("person", nullable=True)
        table.fk_cascade("cluster", nullable=True)
        table.required(sa.Integer(), "position")
        table.check("co_owner", "(person_id IS NULL) <> (cluster_id IS NULL)")
        table.index("action_id")


def _recommendations() -> None:
    with ddl.create_table("recommendation") as table:
        table.fk_cascade("sig")
        table.required(sa.Integer(), "number")
        table.nullable(sa.String(), "key")
        table.required(sa.String(), "title", "statement", "rationale")
        table.required(sa.JSON(), "addressees")
        table.nullable(sa.String(), "horizon")
        table.choice("status", "proposed discussed adopted rejected merged superseded")
        table.fk_set_null("decision")
        table.nullable(sa.String(), "dissent")
        table.required(sa.JSON(), "provenance")
        table.required(sa.Integer(), "version")
        table.nullable(sa.JSON(), "extra")
        table.unique("sig_id", "key")
        table.unique("sig_id", "number")
    with ddl.create_table(
        "recommendation_practice", "recommendation_id", "practice_id"
    ) as table:
        table.fk_cascade("recommendation")
        table.fk_cascade("practice")
        table.required(sa.Integer(), "position")
        table.index("practice_id")
    with ddl.create_table(
        "recommendation_theme", "recommendation_id", "theme_id"
    ) as table:
        table.fk_cascade("recommendation")
        table.foreign_key("theme")
        table.required(sa.Integer(), "position")
        table.index("theme_id")


def _paper() -> None:
    with ddl.create_table("white_paper") as table:
        table.fk_cascade("sig")
        table.nullable(sa.String(), "key")
        table.required(
            sa.String(), "title", "subtitle", "language", "licence", "status"
        )
        table.required(sa.String(), "label")
        table.required(sa.Integer(), "version")
        table.nullable(sa.JSON(), "extra")
        table.unique("sig_id")
    with ddl.create_table("section") as table:
        table.fk_cascade("white_paper", "paper_id")
        table.required(sa.String(), "key", "title")
        table.required(sa.Integer(), "position")
        table.choice("mode", "generated handwritten mixed")
        table.fk_set_null("person", "owner_person_id")
        table.fk_set_null("cluster", "owner_cluster_id")
        table.nullable(sa.Date(), "due_on")
        table.required(sa.Boolean(), "locked")
        table.required(sa.Integer(), "revision", "version")
        table.check("owner", "owner_person_id IS NULL OR owner_cluster_id IS NULL")
        table.unique("paper_id", "key")
    with ddl.create_table("section_revision") as table:
        table.fk_cascade("section")
        table.required(sa.Integer(), "revision")
        table.required(sa.String(), "body", "sha256")
        table.fk_set_null("person", "author_id")
        table.required(sa.String(), "reason")
        table.unique("section_id", "revision")
    with ddl.create_table("edition") as table:
        table.fk_cascade("sig")
        table.required(sa.String(), "label")
        table.required(sa.Date(), "as_of")
        table.required(sa.String(), "sha256", "fingerprint", "summary", "markdown")
        table.unique("sig_id", "label")


def _messages() -> None:
    with ddl.create_table("outbox") as table:
        table.required(sa.String(), "key", "kind")
        table.fk_cascade("sig")
        table.required(sa.Integer(), "object_id")
        table.required(sa.String(), "recipient")
        table.required(TIMESTAMP, "due_at")
        table.nullable(TIMESTAMP, "not_after")
        table.choice("state", "pending claimed sent missed cancelled failed")
        table.required(sa.Integer(), "attempts")
        table.required(sa.Boolean(), "uncertain")
        table.nullable(TIMESTAMP, "first_tried_at")
        table.nullable(sa.String(), "claimed_by")
        table.nullable(TIMESTAMP, "lease_until", "sent_at")
        table.nullable(sa.String(), "channel_id", "ts", "reason")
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
        table.required(sa.String(), "key")
        table.required(TIMESTAMP, "received_at")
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
