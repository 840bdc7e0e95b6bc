"""Apply an import plan, saving each row through the same use case as its form."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from bot.domain.common import names
from bot.domain.common.clock import Clock
from bot.domain.common.errors import (
    ConvenorError,
    InvalidInputError,
    NotFoundError,
    NotSavedError,
)
from bot.domain.common.permissions import LEADERS, Permission, Role
from bot.domain.group.models import Sig
from bot.domain.imports.spreadsheets.columns import TableKind
from bot.domain.imports.spreadsheets.plans import ImportPlan, PlannedRow, PlannedTable
from bot.domain.meetings import UPCOMING
from bot.domain.practices import PracticeContent
from bot.domain.scheduling.planning import Repeats
from bot.services.email import subscriptions as subscription_service
from bot.services.group import clusters
from bot.services.group.callers import Caller, require_permission
from bot.services.group.unit_of_work import UseCase, UserUnitOfWork, command
from bot.services.imports import actions
from bot.services.imports.table_plans import (
    ALREADY_EXISTS,
    PERMISSIONS,
    SAME_TIME,
    action_change,
)
from bot.services.practices import imports as practice_import_service
from bot.services.scheduling import creation
from storage import imports as imported_rows
from storage.common.database import Database
from storage.group import clusters as cluster_rows
from storage.group import members as member_rows
from storage.meetings import records as meeting_rows


def apply_plan(
    db: Database,
    clock: Clock,
    caller: Caller,
    *,
    plan: ImportPlan,
    since: datetime | None = None,
) -> ImportPlan:
    """Save each row atomically and at most once.

    The result has a refusal for each row that can no longer be saved as planned. Rows
    saved after ``since`` belong to an interrupted run of this import.
    """
    for table in plan.tables:
        if not all(row.refusal for row in table.rows):
            require_permission(clock, caller, PERMISSIONS[table.kind])
    with db.read() as session:  # a meeting may have been scheduled since the preview
        existing = meeting_rows.all_meetings(session, caller.sig.id)
    starts = {m.starts_at for m in existing if m.status in UPCOMING}

    def rows(table: PlannedTable) -> Iterator[PlannedRow]:
        for row in table.rows:
            try:
                if not row.refusal:
                    with db.shared_transaction(is_saved=True) as within:
                        _RowSaver(within, clock, caller, row, starts).save(
                            table.kind, since
                        )
            except NotSavedError:
                raise
            except ConvenorError as error:
                yield replace(row, refusal=str(error))
            else:
                yield row

    tables = (replace(table, rows=tuple(rows(table))) for table in plan.tables)
    return replace(plan, tables=tuple(tables))


def operator_caller(db: Database, sig: Sig, sponsor: str | None) -> Caller:
    """Return the caller for a command-line import: a representative or a chair.

    Raises:
        NotFoundError: The group has no such person.
    """
    representative_id = (
        practice_import_service.find_sponsor(db, sig, sponsor).person.id
        if sponsor
        else None
    )
    with db.read() as session:
        people = [
            member for member in member_rows.roster(session, sig.id) if member.is_active
        ]
    # The chair comes first, unless only another officer can be reached in Slack.
    people.sort(key=lambda member: member.membership.role is not Role.CHAIR)
    for member in sorted(people, key=lambda member: not member.person.user_id):
        if member.person.id == representative_id or (
            not representative_id and member.membership.role in LEADERS
        ):
            return Caller.of(sig, member)
    raise NotFoundError(
        "The group doesn't have a chair yet. Run /sig setup in Slack first."
    )


@command(Permission.SUBMIT_PRACTICE)
def _save_own_draft(
    work: UserUnitOfWork, *, nonce: str, content: PracticeContent
) -> None:
    practice_import_service.store_draft(work, work.caller.person.id, nonce, content)


@dataclass(frozen=True, slots=True)
class _RowSaver:
    db: Database
    clock: Clock
    caller: Caller
    row: PlannedRow
    taken_starts: Collection[datetime]

    def save(self, kind: TableKind, since: datetime | None) -> None:
        if kind is TableKind.MEMBERS:  # adding a cluster or contact is idempotent
            self._member(**self.row.values)
            return
        key = self.row.key
        with self.db.begin() as session:
            if not imported_rows.mark_imported(session, key, self.clock()):
                if (
                    since
                    and (imported_rows.imported_at(session, key) or since) >= since
                ):
                    return
                raise InvalidInputError({"row": ALREADY_EXISTS})
        if kind is TableKind.DATES:
            self._meeting()
        elif kind is TableKind.ACTIONS:
            self._run(actions.apply_change, change=action_change(self.row))
        else:
            self._practice()

    def _practice(self) -> None:
        draft: dict[str, Any] = {"nonce": self.row.key, "content": self.row.practice}
        if cluster_id := self.row.values["cluster_id"]:
            self._run(
                practice_import_service.save_draft_for_cluster,
                cluster_id=cluster_id,
                **draft,
            )
        else:
            self._run(_save_own_draft, **draft)

    def _member(
        self,
        name: str,
        cluster: dict[str, str] | None = None,
        contact: dict[str, str] | None = None,
    ) -> None:
        if cluster:
            self._run(clusters.add, nonce=self.row.key, typed=cluster)
        if contact:
            with self.db.read() as session:
                active = cluster_rows.active(session, self.caller.sig.id)
            key = names.same_as(name, ((c.name, c.key) for c in active))
            self._run(subscription_service.invite, values=contact | {"cluster": key})

    def _meeting(self) -> None:
        values = self.row.values | {"repeats": Repeats.ONCE}
        scheduled = self._run(
            creation.schedule, nonce=self.row.key, values=values
        ).meetings
        if not scheduled:
            raise InvalidInputError({"row": ALREADY_EXISTS})
        if scheduled[0].starts_at in self.taken_starts:
            raise InvalidInputError({"day": SAME_TIME})

    def _run[**P, T](
        self, use_case: UseCase[P, T], *args: P.args, **kwargs: P.kwargs
    ) -> T:
        return use_case(self.db, self.clock, self.caller, *args, **kwargs)
