"""Queries for the lists on App Home, and the stored state of each user's tab."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.actions import FINISHED
from bot.domain.group.models import PersonState
from bot.domain.meetings import MeetingStatus, MinutesStatus
from bot.domain.meetings.reminders import MINUTES_DUE
from bot.domain.overview.home import (
    ActionInvolvement,
    HomeList,
    HomePage,
    HomeTabState,
    OpenAction,
    OwnSection,
    PageOffsets,
    page_of,
)
from bot.domain.practices import (
    Practice,
    PracticeContent,
    PracticeStatus,
)
from storage.common.conditions import After, Not
from storage.common.mapping import column_bindings, record_of
from storage.common.queries import TableQuery, through
from storage.common.statements import lock_rows, upsert
from storage.meetings.records import recent_and_future
from storage.tables import (
    ActionItemRow,
    AuditEventRow,
    HomeTabRow,
    PersonRow,
    PracticeRevisionRow,
    PracticeRow,
    SectionRow,
    WhitePaperRow,
)
from storage.waiting import Owner

_UPCOMING = (MeetingStatus.PLANNED, MeetingStatus.SCHEDULED, MeetingStatus.IN_PROGRESS)
_WITHOUT_MINUTES = (MinutesStatus.NONE, MinutesStatus.DRAFT)
# Practices that need their author's attention come first.
_PRACTICE_ORDER = (
    PracticeStatus.CHANGES_REQUESTED,
    PracticeStatus.DRAFT,
    PracticeStatus.IDEA,
    PracticeStatus.SUBMITTED,
    PracticeStatus.UNDER_REVIEW,
    PracticeStatus.ACCEPTED,
    PracticeStatus.PUBLISHED,
    PracticeStatus.REJECTED,
)
_TABS = TableQuery(
    lambda row: record_of(
        HomeTabState, row, places={HomeList(k): v for k, v in row.places.items()}
    ),
    HomeTabRow,
    "read_at",
    **through(
        HomeTabRow.person_id, PersonRow.team_id, PersonRow.user_id, PersonRow.state
    ),
)


@dataclass(frozen=True, slots=True, kw_only=True)
class OwnerFilter(Owner):
    """Selects a page of the records of a person and of their cluster."""

    places: PageOffsets

    def involvement(self) -> sa.Case[str]:
        """Return the SQL expression for why an action appears on their Home."""
        is_own = col(ActionItemRow.owner_person_id) == self.person_id
        cases = [(is_own, ActionInvolvement.OWN.value)]
        if self.cluster_id is not None:
            cluster = col(ActionItemRow.owner_cluster_id) == self.cluster_id
            cases.append((cluster, ActionInvolvement.CLUSTER.value))
        return sa.case(*cases, else_=ActionInvolvement.HELPS.value)


def upcoming_meetings(session: Session, sig_id: int, now: datetime) -> tuple[int, ...]:
    """Return the numbers of the current and upcoming meetings, earliest first."""
    return tuple(
        meeting.number
        for meeting in recent_and_future(session, sig_id, now)
        if meeting.status in _UPCOMING and meeting.ends_at > now
    )


def actions(
    session: Session, owner_filter: OwnerFilter, today: date
) -> HomePage[OpenAction]:
    """Return the user's open actions by due date, with snoozed ones last."""
    row = ActionItemRow
    query = (
        _fields(OpenAction, row)
        .add_columns(owner_filter.involvement().label("share"))
        .where(
            row.sig_id == owner_filter.sig_id,
            col(row.status).not_in(FINISHED),
            owner_filter.works_on_action(),
        )
    )
    is_snoozed = sa.case((col(row.snoozed_until) > today, 1), else_=0)
    query = query.order_by(is_snoozed, col(row.due_on).nulls_last(), row.number)
    return _page(session, query, HomeList.ACTIONS, owner_filter, OpenAction)


def practices(session: Session, owner_filter: OwnerFilter) -> HomePage[Practice]:
    """Return the user's practices, first those that need their attention."""
    row = PracticeRow
    status = col(PracticeRow.status)
    query = _practices().where(
        row.sig_id == owner_filter.sig_id,
        row.author_id == owner_filter.person_id,
        status.in_(_PRACTICE_ORDER),
    )
    rank = sa.case({s: i for i, s in enumerate(_PRACTICE_ORDER)}, value=status)
    query = query.order_by(rank, col(row.number).desc(), col(row.id).desc())
    return _page(session, query, HomeList.PRACTICES, owner_filter, _practice)


def sections(session: Session, owner_filter: OwnerFilter) -> HomePage[OwnSection]:
    """Return the sections assigned to the user, in the paper's order."""
    query = _fields(OwnSection, SectionRow).where(
        WhitePaperRow.id == SectionRow.paper_id,
        WhitePaperRow.sig_id == owner_filter.sig_id,
        col(SectionRow.removed_at).is_(None),
        owner_filter.owns(
            col(SectionRow.owner_person_id), col(SectionRow.owner_cluster_id)
        ),
    )
    query = query.order_by(SectionRow.position, SectionRow.id)
    return _page(session, query, HomeList.SECTIONS, owner_filter, OwnSection)


def without_minutes(session: Session, sig_id: int, now: datetime) -> tuple[int, ...]:
    """Return the numbers of the meetings whose minutes are due, latest first."""
    numbers = (
        meeting.number
        for meeting in recent_and_future(session, sig_id, now)
        if meeting.minutes_status in _WITHOUT_MINUTES
        and not (meeting.is_cancelled or meeting.minutes_waived)
        and meeting.ends_at + MINUTES_DUE <= now
    )
    return tuple(sorted(numbers, reverse=True))


def find(session: Session, person_id: int) -> HomeTabState | None:
    return _TABS.first(session, person_id=person_id)


def lock(session: Session, person_id: int) -> HomeTabState | None:
    """Return the user's tab, locked until the transaction ends."""
    lock_rows(session, HomeTabRow, person_id=person_id)
    return find(session, person_id)


def save_tab(session: Session, person_id: int, now: datetime, **values: Any) -> None:
    """Update the state of the user's tab, creating the row if necessary."""
    first = {"places": {}, "opened_at": now, "seen_event": 0}
    upsert(session, HomeTabRow, {"person_id": person_id}, values, first=first)


def tabs(session: Session, since: datetime) -> list[tuple[HomeTabState, str, str]]:
    """Return recently opened tabs with team and user ids, stalest first."""
    reachable = {"user_id": Not(None), "state": PersonState.ACTIVE}
    rows = _TABS.rows(session, opened_at=After(since), **reachable)
    return [(_TABS.of(row), str(row.team_id), row.user_id) for row in rows]


def last_event(session: Session) -> int:
    """Return the id of the latest audit log event."""
    return session.exec(select(sa.func.max(AuditEventRow.id))).one() or 0


def last_events(session: Session, after: int) -> Mapping[int, int]:
    """Return each group's latest event id, counting only events after ``after``."""
    query = (
        select(AuditEventRow.sig_id, sa.func.max(AuditEventRow.id))
        .where(col(AuditEventRow.id) > after)
        .group_by(col(AuditEventRow.sig_id))
    )
    return dict(session.exec(query).all())


def _page[T](
    session: Session,
    query: Any,
    part: HomeList,
    owner_filter: OwnerFilter,
    make: Callable[..., T],
) -> HomePage[T]:
    """Return the user's current page of a list."""
    rows = session.connection().execute(query).all()
    page = page_of(part, rows, owner_filter.places)
    items = tuple(make(**row._asdict()) for row in page.items)
    return HomePage(part=part, total=page.total, offset=page.offset, items=items)


def _fields(record: type[Any], table: type[Any]) -> Any:
    """Select only the table's columns that the record has."""
    mapped = (b for b in column_bindings(record, table) if not b.is_link)
    return sa.select(*(getattr(table, b.column).label(b.field) for b in mapped))


def _practices() -> Any:
    names = ("id", "sig_id", "number", "status", "label", "revision")
    columns = (getattr(PracticeRow, name) for name in names)
    text = PracticeRevisionRow
    return sa.select(*columns, col(text.title)).where(
        col(text.practice_id) == PracticeRow.id,
        col(text.revision) == PracticeRow.revision,
    )


def _practice(title: str, **values: Any) -> Practice:
    return Practice(content=PracticeContent(title=title), **values)


def count_overdue(session: Session, sig_id: int, today: date) -> int:
    """Count the overdue actions; the clusters' copies of one count once."""
    row = ActionItemRow
    own_id = sa.case((col(row.owner_cluster_id).is_(None), row.id))
    query = (
        sa.select(col(row.title), col(row.meeting_id), own_id)
        .where(
            col(row.sig_id) == sig_id,
            col(row.due_on) < today,
            col(row.status).not_in(FINISHED),
        )
        .distinct()
    )
    return len(session.connection().execute(query).all())
