"""Loads the data for the annual report."""

from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col

from bot.domain.actions import ActionStatus
from bot.domain.group.models import Sig
from bot.domain.overview.reports import (
    ClosedAction,
    PublishedEdition,
    ReportData,
    SharedPractice,
)
from bot.domain.recommendations import Recommendation
from bot.domain.recommendations.amendments import as_printed
from bot.domain.whitepaper import EditionState
from bot.domain.whitepaper.markup.markers import metadata_of
from storage import recommendations as recommendation_rows
from storage.common.conditions import Not
from storage.common.queries import TableQuery, columns
from storage.group import clusters as cluster_rows
from storage.group.successions import lineage
from storage.meetings.records import MEETINGS
from storage.overview import status as status_rows
from storage.practices.summaries import list_summaries
from storage.tables import (
    ActionItemRow,
    AttendanceRow,
    DecisionRow,
    EditionRow,
    MeetingRow,
    MembershipRow,
)

_PRESENT = TableQuery(
    lambda row: row.cluster_id,
    AttendanceRow,
    sig_id=(AttendanceRow.meeting_id, MeetingRow.sig_id),
)


def records(session: Session, sig: Sig) -> ReportData:
    """Return all the data needed to compute any year's report."""
    present = {"state": "present", "cluster_id": Not(None)}
    fields = DecisionRow.number, DecisionRow.meeting_id, DecisionRow.decided_on
    decisions = columns(session, *fields, sig_id=sig.id)
    return ReportData(
        group=sig.name,
        zone=sig.zone,
        clusters=cluster_rows.clusters(session, sig.id),
        meetings=MEETINGS.all(session, sig_id=sig.id),
        present=_PRESENT.by(session, "meeting_id", sig_id=sig.id, **present),
        practices=tuple(
            SharedPractice(
                practice=row.practice,
                given_on=row.first_consent.given_on if row.first_consent else None,
            )
            for row in list_summaries(session, sig.id)
        ),
        actions=_closed(session, sig.id),
        recommendations=_with_endorsements(session, sig.id),
        decided_in={number: meeting_id for number, meeting_id, _ in decisions},
        decided_on={number: day for number, _, day in decisions},
        heirs=status_rows.heirs(session, sig.id),
        editions=_published(session, sig),
    )


def _with_endorsements(session: Session, sig_id: int) -> tuple[Recommendation, ...]:
    """Return the recommendations with the same endorsements as the paper prints."""
    successions = lineage(session, sig_id)
    stored = recommendation_rows.list_records(session, sig_id)
    return tuple(as_printed(record, successions) for record in stored)


def _published(session: Session, sig: Sig) -> tuple[PublishedEdition, ...]:
    fields = (
        EditionRow.label,
        EditionRow.settled_at,
        EditionRow.as_of,
        EditionRow.markdown,
    )
    rows = columns(session, *fields, sig_id=sig.id, state=EditionState.PUBLISHED)
    zone = sig.zone_for(None)
    return tuple(
        PublishedEdition(
            version=version,
            published_on=settled_at.astimezone(zone).date() if settled_at else as_of,
            title=metadata_of(markdown).get("title", ""),
        )
        for version, settled_at, as_of, markdown in rows
    )


def _closed(session: Session, sig_id: int) -> tuple[ClosedAction, ...]:
    """Return the completed actions, crediting a person's to their cluster."""
    of_owner = (col(MembershipRow.person_id) == ActionItemRow.owner_person_id) & (
        col(MembershipRow.sig_id) == ActionItemRow.sig_id
    )
    cluster = sa.func.coalesce(
        col(ActionItemRow.owner_cluster_id), col(MembershipRow.cluster_id)
    )
    query: Any = (
        sa.select(
            col(ActionItemRow.done_on),
            col(ActionItemRow.due_on),
            cluster.label("cluster_id"),
        )
        .outerjoin(MembershipRow, of_owner)
        .where(
            col(ActionItemRow.sig_id) == sig_id,
            col(ActionItemRow.status) == ActionStatus.DONE,
        )
        .order_by(col(ActionItemRow.number))
    )
    return tuple(
        ClosedAction(**row._asdict()) for row in session.connection().execute(query)
    )
