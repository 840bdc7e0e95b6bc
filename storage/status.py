"""What the status of a group is read from: as many queries for many as for few."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.actions import FINISHED, ActionStatus
from bot.domain.outbox import (
    LATE,
    LogLine,
    MessageKind,
    MessageState,
    Subject,
    minutes_of,
    subject_of,
)
from bot.domain.permissions import CLUSTER_VOICES, Role
from bot.domain.references import Kind, label
from bot.domain.sigs import PersonState, ProposalState, Sig
from bot.domain.status import (
    DELIVERY_WINDOW,
    Actions,
    Delivery,
    LastEdition,
    Someone,
    is_leaving,
)
from bot.domain.whitepaper import Snapshot
from bot.domain.whitepaper.outline import first_paper
from storage import clusters, recommendations, whitepaper
from storage import networks as network_rows
from storage import themes as theme_rows
from storage.conditions import Not
from storage.mapping import record_of
from storage.meetings import MEETINGS
from storage.members import MEMBERS
from storage.practices.outlines import Outline
from storage.queries import Row, column, columns, pairs
from storage.successions.loading import PARTS
from storage.tables import (
    ActionItemRow,
    ClusterProposalRow,
    EditionRow,
    MeetingRow,
    OutboxRow,
    PracticeRow,
)

# How many messages that did not arrive are named.
_TROUBLES = 3
_UNSENT = (MessageState.PENDING, MessageState.CLAIMED)
_LOST = (MessageState.MISSED, MessageState.FAILED)
_STATE, _DUE = col(OutboxRow.state), col(OutboxRow.due_at)
_WAITED = sa.extract("epoch", col(OutboxRow.sent_at)) - sa.extract("epoch", _DUE)
_IS_LATE = (_STATE == MessageState.SENT) & (LATE.total_seconds() < _WAITED)

_TABLES: Mapping[Kind, type[MeetingRow | PracticeRow]] = {
    Kind.MEETING: MeetingRow,
    Kind.PRACTICE: PracticeRow,
}


def actions(session: Session, sig_id: int, today: date) -> Actions:
    """Count the action items that are not finished."""
    row, count = ActionItemRow, sa.func.count()
    is_nobodys = col(row.owner_person_id).is_(None) & col(row.owner_cluster_id).is_(
        None
    )
    query = sa.select(
        count.label("open"),
        count.filter(col(row.due_on) < today).label("overdue"),
        count.filter(col(row.status) == ActionStatus.BLOCKED).label("blocked"),
        count.filter(is_nobodys).label("without_owner"),
    ).where(col(row.sig_id) == sig_id, col(row.status).not_in(FINISHED))
    return Actions(**session.connection().execute(query).one()._asdict())


def last_edition(session: Session, sig_id: int) -> LastEdition | None:
    """Return number and day of the newest draft."""
    found = columns(session, EditionRow.label, EditionRow.as_of, sig_id=sig_id)
    return LastEdition(version=found[-1][0], as_of=found[-1][1]) if found else None


def heirs(session: Session, sig_id: int) -> Mapping[int, set[int]]:
    """Return the ids of the clusters that each cluster went up in."""
    found: defaultdict[int, set[int]] = defaultdict(set)
    for part in PARTS.rows(session, sig_id=sig_id, undone_at=None):
        found[part.predecessor_id].add(part.successor_id)
    return found


def paper_material(session: Session, sig: Sig, known: Iterable[Outline]) -> Snapshot:
    """Return what decides what the paper lacks, and nothing of its long texts.

    The whole snapshot says the same and takes several times as long.
    """
    return Snapshot(
        group_name=sig.name,
        objectives=sig.objectives,
        paper=whitepaper.paper(session, sig.id) or first_paper(sig),
        themes=theme_rows.themes(session, sig.id),
        clusters=clusters.clusters(session, sig.id),
        networks=network_rows.networks(session, sig.id),
        practices=tuple(each.practice for each in known),
        recommendations=recommendations.all_recommendations(session, sig.id),
        meetings=MEETINGS.all(session, sig_id=sig.id),
    )


def delivery(session: Session, sig_id: int, now: datetime) -> Delivery:
    """Count the messages of thirty days: sent, late, never, or still waiting."""
    waits = _STATE.in_(_UNSENT) & (now >= _DUE)
    ended = _STATE.in_((MessageState.SENT, *_LOST)) & (now - DELIVERY_WINDOW <= _DUE)
    alike = _STATE, col(OutboxRow.reason), _IS_LATE
    query = sa.select(*alike, sa.func.count(), sa.func.min(_DUE)).group_by(*alike)
    query = query.where(col(OutboxRow.sig_id) == sig_id, waits | ended)
    numbers, reasons, late, waiting = Counter[MessageState](), Counter[str](), 0, []
    for state, reason, is_late, count, oldest in session.connection().execute(query):
        numbers[state] += count
        late += count if is_late else 0
        if state is MessageState.FAILED:
            reasons[reason or ""] += count
        if state in _UNSENT:
            waiting.append(oldest)
    found = Delivery(
        sent=numbers[MessageState.SENT],
        late=late,
        missed=numbers[MessageState.MISSED],
        failed=numbers[MessageState.FAILED],
        waiting=sum(numbers[state] for state in _UNSENT),
        waiting_since=min(waiting, default=None),
        reasons=tuple(sorted(reasons.items(), key=lambda each: (-each[1], each[0]))),
    )
    if found.is_well:
        return found
    is_trouble = _STATE.in_((*_LOST, *_UNSENT)) | _IS_LATE
    troubles = latest(session, sig_id, now, is_trouble, limit=_TROUBLES)
    return replace(found, troubles=troubles)


def people(
    session: Session, sig_id: int, today: date
) -> tuple[tuple[Someone, ...], tuple[Someone, ...]]:
    """Return who speaks for no cluster, and which externals' access ends soon.

    An imported person without a Slack account cannot choose a cluster.
    """
    where = {"sig_id": sig_id, "state": PersonState.ACTIVE}
    voices = MEMBERS.rows(session, role=CLUSTER_VOICES, cluster_id=None, **where)
    guests = MEMBERS.rows(session, role=Role.EXTERNAL, expires_on=Not(None), **where)
    guests.sort(key=lambda row: row.expires_on)
    return (
        tuple(_someone(e) for e in voices if e.user_id),
        tuple(_someone(e) for e in guests if is_leaving(e.expires_on, today)),
    )


def open_proposals(session: Session, sig_id: int) -> tuple[str, ...]:
    """Return the names of proposed clusters that nobody has decided on."""
    where = {"sig_id": sig_id, "state": ProposalState.OPEN}
    return tuple(column(session, ClusterProposalRow.name, **where))


def latest(
    session: Session,
    sig_id: int,
    now: datetime,
    *only: sa.ColumnElement[bool],
    limit: int,
) -> tuple[LogLine, ...]:
    """Return what was due in thirty days; what was called off is no line."""
    query = select(OutboxRow).where(
        OutboxRow.sig_id == sig_id,
        OutboxRow.state != MessageState.CANCELLED,
        _DUE.between(now - DELIVERY_WINDOW, now),
        *only,
    )
    query = query.order_by(_DUE.desc(), col(OutboxRow.id).desc()).limit(limit)
    rows = session.exec(query.execution_options(populate_existing=True)).all()
    names = _names(session, sig_id, [subject_of(row.key) for row in rows])
    return tuple(
        record_of(
            LogLine,
            row,
            kind=MessageKind(row.kind),
            is_private=row.recipient[0] not in "CG",
            about=names.get(subject_of(row.key), ""),
            minutes=minutes_of(row.key),
            reason=row.reason or "",
        )
        for row in rows
    )


def _names(
    session: Session, sig_id: int, subjects: Sequence[Subject | None]
) -> Mapping[Subject | None, str]:
    """Return the names of what messages are about, as far as the group has it."""
    found: dict[Subject | None, str] = {}
    for kind, table in _TABLES.items():
        ids = [each.id for each in subjects if each and each.kind is kind]
        numbered = pairs(session, table.number, table.id, sig_id=sig_id, id=ids)
        found |= {Subject(kind=kind, id=e): label(kind, n) for n, e in numbered.items()}
    return found


def _someone(row: Row) -> Someone:
    words = row.title or row.role.replace("_", " ")
    return Someone(user_id=row.user_id, words=words, expires_on=row.expires_on)
