"""Takes in tables that people keep: each row as if it was typed into its form.

A preview does just the same and saves nothing, so it says what will happen.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, ParamSpec, TypeVar

from bot.domain import names, zones
from bot.domain.actions import ActionStatus
from bot.domain.actions.drafts import MAX_TITLE
from bot.domain.clock import Clock
from bot.domain.clusters import Cluster
from bot.domain.errors import (
    ConvenorError,
    InvalidInputError,
    NotFoundError,
    NotSavedError,
)
from bot.domain.meetings.schedules import Repeats
from bot.domain.permissions import LEADERS, Permission
from bot.domain.practices.outside import Question
from bot.domain.returned import Change
from bot.domain.sigs import Sig
from bot.domain.spreadsheets.columns import ADDRESS, FIELDS, Kind
from bot.domain.spreadsheets.finding import Outcome, Table
from bot.domain.spreadsheets.rows import Reader
from bot.domain.text import digest, shortened
from bot.services import clusters, mailboxes
from bot.services.actions import returning
from bot.services.callers import Caller, require_permission, today
from bot.services.meetings import COMING, scheduling
from bot.services.practices import collecting
from bot.services.work import UseCase
from storage import clusters as cluster_rows
from storage import meetings, members, trail
from storage.database import Database

P = ParamSpec("P")
T = TypeVar("T")
_THERE = "It is there already."


def take(
    db: Database,
    clock: Clock,
    caller: Caller,
    *,
    table: Table,
    questions: Sequence[Question],
    is_saved: bool,
    has_mail: bool = False,
) -> Sequence[Outcome]:
    """Take each row whole or not at all, and once; say what becomes of it."""
    permission, one = _KINDS[table.kind]
    require_permission(clock, caller, permission)
    found, seen = [], set()
    for row in table.rows:
        reader = Reader(table, row, today(clock, caller.sig))
        nonce = digest(repr((caller.sig.id, table.kind, sorted(row.cells.items()))))
        try:
            with db.together(is_saved=is_saved) as within:
                taking = _Taking(
                    within, clock, caller, reader, nonce, questions, has_mail
                )
                taking.require_new(is_seen=nonce in seen)
                found.append(Outcome(row.number, one(taking), reader.doubts))
        except NotSavedError:
            raise
        except ConvenorError as error:
            name = reader[next(iter(FIELDS[table.kind]))]
            found.append(Outcome(row.number, name, refusal=str(error)))
        seen.add(nonce)
    return found


def for_operator(db: Database, sig: Sig, sponsor: str | None) -> Caller:
    """Return in whose name the operator brings a table: a cluster's voice, or a chair.

    Raises:
        NotFoundError: there is nobody.
    """
    voice = collecting.sponsor(db, sig, sponsor).person.id if sponsor else None
    with db.read() as session:
        people = [each for each in members.roster(session, sig.id) if each.is_active]
    for each in sorted(people, key=lambda each: not each.person.user_id):
        if each.person.id == voice or (not voice and each.place.role in LEADERS):
            return Caller.of(sig, each)
    raise NotFoundError("The group has no chair yet. Type /sig setup in Slack first.")


@dataclass(frozen=True, slots=True)
class _Taking:
    db: Database
    clock: Clock
    caller: Caller
    row: Reader
    nonce: str
    questions: Sequence[Question]
    has_mail: bool

    def require_new(self, *, is_seen: bool) -> None:
        with self.db.begin() as session:
            is_new = trail.first_time(session, f"row:{self.nonce}", self.clock())
        # A cluster is known by its name, and its contact may be asked only later.
        if is_seen or not (is_new or self.row.table.kind is Kind.MEMBERS):
            raise InvalidInputError({"row": _THERE})

    def practice(self) -> str:
        row = self.row
        cluster = self._cluster(row["cluster"] or row["organisation"])
        is_own = cluster is not None and cluster.id == self.caller.actor.cluster_id
        if not (is_own or self.caller.may(self.clock, Permission.ACCEPT_PRACTICE)):
            cluster = None
        if cluster is None:
            row.keep("cluster", "is no cluster that you can write for")
        content = row.practice(self.questions)
        if not content.title:
            raise InvalidInputError({"title": "It has no title."})
        if cluster is None or is_own:
            self._run(collecting.collect, nonce=self.nonce, content=content)
            return f"{content.title}: your draft"
        draft = self._run(
            collecting.collect_for,
            cluster_id=cluster.id,
            nonce=self.nonce,
            content=content,
        )
        whose = "your draft" if draft.author_id == self.caller.person.id else "a draft"
        return f"{content.title}: {whose} for {cluster.name}"

    def action(self) -> str:
        row, parties = self.row, self._run(returning.parties)
        status, due = row.status(), row.day("due")
        if status in {ActionStatus.DONE, ActionStatus.CANCELLED}:
            raise InvalidInputError({"status": f"It is {status} already."})
        if due is None or due < row.today:
            row.keep("due", "is over" if due else "is not understood")
            due = None
        cluster = self._cluster(row["owner"])
        known = [(each, key) for key, name in parties.items() for each in (name, key)]
        meant = {key for name, key in known if names.are_same(name, row["owner"])}
        owner = cluster.key if cluster else meant.pop() if len(meant) == 1 else None
        if owner is None:
            row.keep("owner", "is no cluster or role of the group")
        if len(row["title"]) > MAX_TITLE:
            row.keep("title", "is too long")
        title = shortened(row["title"], MAX_TITLE)
        detail = "\n".join(filter(None, (row.row.cells.get("detail"), *row.kept)))
        said: dict[str, Any] = {"title": title, "detail": detail, "due_on": due}
        said |= {
            "owner": owner,
            "status": owner and status != ActionStatus.OPEN and status,
        }
        values = {name: each for name, each in said.items() if each}
        self._run(returning.take, change=Change(title=title, values=values, cells={}))
        until = f", until {due:%-d %B %Y}" if due else ""
        return f"{title}: {parties[owner] if owner else 'no owner yet'}{until}"

    def member(self) -> str:
        row = self.row
        cluster, done = self._cluster(row["cluster"]), []
        if cluster is None:
            typed = {"name": row["cluster"], "country": row.country("country", "city")}
            typed |= {"city": row["city"], "website": row.address("website")}
            cluster = self._run(clusters.add, nonce=self.nonce, typed=typed)
            done.append(f"a new cluster ({cluster.country})")
        if (address := ADDRESS.search(row["email"])) and self.has_mail:
            person = {"name": row["person"] or "Contact", "email": address[0]}
            self._run(mailboxes.invite, typed=person | {"cluster": cluster.key})
            done.append(f"{address[0]} is asked to take part by e-mail")
        elif row["email"] or row["person"]:
            why = "has no address" if self.has_mail else "needs e-mail to be set up"
            row.doubts.append(f"the contact stays out: it {why}")
        if not done:
            raise InvalidInputError({"cluster": _THERE})
        return f"{cluster.name}: {'; '.join(done)}"

    def meeting(self) -> str:
        typed = {
            **self._run(scheduling.blank),
            **self.row.meeting(),
            "repeats": Repeats.ONCE,
        }
        (made,) = self._run(scheduling.schedule, nonce=self.nonce, typed=typed).meetings
        with self.db.read() as session:
            known = meetings.all_meetings(session, self.caller.sig.id)
        if any(
            e.starts_at == made.starts_at and e.id != made.id and e.status in COMING
            for e in known
        ):
            raise InvalidInputError({"day": "There is a meeting at that time."})
        when = f"{made.starts_local:%-d %B %Y, %H:%M} {zones.in_words(made.zone)}"
        return f"{made.title}: {when}, {made.duration_minutes} minutes"

    def _run(self, use_case: UseCase[P, T], *args: P.args, **kwargs: P.kwargs) -> T:
        return use_case(self.db, self.clock, self.caller, *args, **kwargs)

    def _cluster(self, name: str) -> Cluster | None:
        with self.db.read() as session:
            known = cluster_rows.active(session, self.caller.sig.id)
        called = (
            (n, e) for e in known for n in (e.name, e.acronym, e.name_original) if n
        )
        found = {each.id: each for one, each in called if names.are_same(one, name)}
        return found.popitem()[1] if len(found) == 1 else None


_KINDS: Mapping[Kind, tuple[Permission, Callable[[_Taking], str]]] = {
    Kind.PRACTICES: (Permission.SUBMIT_PRACTICE, _Taking.practice),
    Kind.ACTIONS: (Permission.RECORD_ACTION, _Taking.action),
    Kind.MEMBERS: (Permission.MANAGE_CLUSTERS, _Taking.member),
    Kind.DATES: (Permission.SCHEDULE_MEETINGS, _Taking.meeting),
}
