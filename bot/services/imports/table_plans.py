"""Plan a table import without saving anything."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, datetime
from functools import cached_property
from typing import Any

from bot.domain.actions import ALL_CLUSTERS, ActionStatus
from bot.domain.actions.drafts import MAX_DETAIL, MAX_TITLE
from bot.domain.common import names
from bot.domain.common.errors import ConvenorError, InvalidInputError
from bot.domain.common.files.reimport import RecordChange
from bot.domain.common.form_input import FormReader
from bot.domain.common.permissions import Permission
from bot.domain.common.places import zones
from bot.domain.common.text import digest, shorten
from bot.domain.group import cluster_profiles
from bot.domain.group.clusters import Cluster
from bot.domain.group.owners import Owner, OwnerIndex, means_everyone
from bot.domain.imports import meetings as imported_meetings
from bot.domain.imports.spreadsheets.columns import EMAIL_ADDRESS, TableKind
from bot.domain.imports.spreadsheets.detection import DetectedTable
from bot.domain.imports.spreadsheets.plans import PlannedRow, PlannedTable
from bot.domain.imports.spreadsheets.rows import RowReader
from bot.domain.meetings import UPCOMING
from bot.domain.meetings.calendars import NAME_LIMIT, parse_email_address
from bot.domain.meetings.models import MeetingFormat
from bot.domain.practices import PracticeContent, tidy
from bot.domain.practices.offline_form import FormQuestion
from bot.domain.practices.validation import check_lengths, require_valid
from bot.domain.scheduling.planning import FormValues, meeting_form_values, read_meeting
from bot.services.group.owners import SlackNames, named_members
from bot.services.group.unit_of_work import UserUnitOfWork, query
from storage import imports as imported_rows
from storage.actions import records as action_rows
from storage.meetings import records as meeting_rows
from storage.practices import records as practice_rows

PERMISSIONS = {
    TableKind.PRACTICES: Permission.SUBMIT_PRACTICE,
    TableKind.ACTIONS: Permission.RECORD_ACTION,
    TableKind.MEMBERS: Permission.MANAGE_CLUSTERS,
    TableKind.DATES: Permission.SCHEDULE_MEETINGS,
}
ALREADY_EXISTS = "It already exists."
SAME_TIME = "There's already a meeting at that time."
_MODES = {
    MeetingFormat.ONLINE: "online",
    MeetingFormat.PLACE: "in person",
    MeetingFormat.HYBRID: "hybrid",
}


@query(None)
def plan_tables(
    work: UserUnitOfWork,
    *,
    tables: Sequence[DetectedTable],
    questions: Sequence[FormQuestion],
    defaults: FormValues,
    has_mail: bool = False,
    slack_names: SlackNames | None = None,
) -> tuple[PlannedTable, ...]:
    """Plan every row; ``defaults`` fill in missing meeting fields."""
    planner = _ImportPlanner(
        work, questions, defaults, slack_names or {}, has_mail=has_mail
    )
    return tuple(
        PlannedTable(
            kind=table.kind,
            is_guess=table.is_guess,
            sheet=table.sheet,
            columns=tuple(table.columns),
            left=tuple(table.skipped),
            rows=planner.rows(table),
        )
        for table in tables
    )


def action_change(row: PlannedRow) -> RecordChange:
    """Convert a planned action item into the change that creates it."""
    types: dict[str, Any] = {"title": str, "detail": str, "due_on": date.fromisoformat}
    types |= {"owner": str, "status": ActionStatus}
    values = {
        key: read(row.values[key]) for key, read in types.items() if key in row.values
    }
    return RecordChange(title=values["title"], values=values, cells={})


@dataclass
class _ImportPlanner:
    """Loads the group once and tracks what earlier rows will add to it."""

    work: UserUnitOfWork
    questions: Sequence[FormQuestion]
    defaults: FormValues
    slack_names: SlackNames
    has_mail: bool

    def __post_init__(self) -> None:
        self.seen: set[str] = set()
        self.new_clusters: set[str] = set()
        self._owners: dict[str, list[str | None]] = {}
        self._roster = named_members(self.work, self.slack_names)
        self._directory = self.work.directory()
        self._all_clusters = self.work.clusters()

    def rows(self, table: DetectedTable) -> tuple[PlannedRow, ...]:
        work = self.work
        planned_rows = []
        try:
            work.require(PERMISSIONS[table.kind])
        except ConvenorError as error:
            return tuple(
                PlannedRow(number=row.number, summary="", refusal=str(error))
                for row in table.rows
            )
        read = {
            TableKind.PRACTICES: self._practice,
            TableKind.ACTIONS: self._action,
            TableKind.MEMBERS: self._member,
            TableKind.DATES: self._meeting,
        }[table.kind]
        for row in table.rows:
            reader = RowReader(table, row, work.today)
            key = digest(repr((work.sig.id, table.kind, sorted(row.cells.items()))))
            planned = PlannedRow(number=row.number, key=key, summary=reader.name())
            try:
                reader.require_not_struck()
                self._require_new(table.kind, key)
                planned = replace(read(reader, planned), doubts=tuple(reader.warnings))
                self.seen.add(key)
            except ConvenorError as error:
                planned = replace(planned, refusal=str(error))
            planned_rows.append(planned)
        return tuple(planned_rows)

    def _require_new(self, kind: TableKind, key: str) -> None:
        session = self.work.session
        sig_id = self.work.sig.id
        # Clusters are matched by name instead, so a later import can still invite the
        # contact.
        is_known = key in self.seen or (
            kind is not TableKind.MEMBERS and imported_rows.imported_at(session, key)
        )
        # The keys of imported rows expire, but the records remain.
        if is_known or (
            kind is TableKind.PRACTICES and practice_rows.by_nonce(session, sig_id, key)
        ):
            raise InvalidInputError({"row": ALREADY_EXISTS})

    def _practice(self, row: RowReader, planned: PlannedRow) -> PlannedRow:
        cluster = self._cluster(row["cluster"] or row["organisation"])
        is_own = cluster and cluster.id == self.work.caller.actor.cluster_id
        if not (is_own or self.work.may(Permission.ACCEPT_PRACTICE)):
            cluster = None
        if cluster is None:
            row.keep_as_text("cluster", "isn't a cluster you can submit practices for")
        content = tidy(row.practice(self.questions))
        if not content.title:
            raise InvalidInputError({"title": "It has no title."})
        require_valid(check_lengths(content))
        other = None if is_own else cluster
        destination = f"a draft for {other.name}" if other else "your draft"
        return replace(
            planned,
            summary=", ".join((f"{content.title}: {destination}", *_facts(content))),
            values={"cluster_id": other.id if other else None},
            practice=content,
        )

    def _action(self, row: RowReader, planned: PlannedRow) -> PlannedRow:
        status = row.status()
        due = row.due()
        owner, name = self._owner(row)
        title = row.label("title", is_kept=True)
        if not title:
            raise InvalidInputError({"title": "It has no title."})
        if len(title) > MAX_TITLE:
            row.keep_as_text("title", "is too long")
        if status is not ActionStatus.OPEN and owner in {None, ALL_CLUSTERS}:
            row.keep_as_text(
                "status", "needs a single owner" if owner else "needs an owner"
            )
            status = ActionStatus.OPEN
        detail = "\n".join(filter(None, (row.row.cells.get("detail"), *row.extra_text)))
        if len(detail) > MAX_DETAIL:
            message = (
                f"Its details have {len(detail)} characters; the limit is {MAX_DETAIL}."
            )
            raise InvalidInputError({"detail": message})
        title = shorten(title, MAX_TITLE)
        is_open = status is ActionStatus.OPEN
        facts = (name, due and f"due {due:%-d %B %Y}", not is_open and "in progress")
        values = {"title": title, "detail": detail, "due_on": due and str(due)}
        values |= {"owner": owner, "status": None if is_open else status.value}
        planned = replace(
            planned,
            summary=f"{title}: {', '.join(fact for fact in facts if fact)}",
            values={name: value for name, value in values.items() if value},
        )
        source = f"table:{self.work.caller.person.id}:{action_change(planned).digest}"
        is_known = action_rows.by_source(self.work.session, self.work.sig.id, source)
        if is_known or source in self.seen:
            raise InvalidInputError({"row": ALREADY_EXISTS})
        self.seen.add(source)
        return planned

    def _owner(self, row: RowReader) -> tuple[str | None, str]:
        """Return the owner's key and name; extra or unknown names are kept as text."""
        text = row["owner"]
        directory = self._directory
        if means_everyone(text):
            return ALL_CLUSTERS, "all clusters"
        if text not in self._owners:
            self._owners[text] = self._match(text)
        keys = self._owners[text]
        if not keys or keys[0] is None:
            row.keep_as_text("owner", "doesn't match anyone I know")
            return None, "no owner yet"
        if len(keys) > 1:
            row.keep_as_text("owner", "names several owners")
        person_id = directory.find(keys[0])[0]
        person = next(
            (m.person for m in self._roster if m.person.id == person_id), None
        )
        return keys[0], (person and person.display_name) or directory.names[keys[0]]

    def _match(self, text: str) -> list[str | None]:
        directory = self._directory

        def key_of(owner: Owner | None) -> str | None:
            person, cluster = (owner.person, owner.cluster) if owner else (None, None)
            return directory.key_of(
                person.id if person else None, cluster.id if cluster else None
            )

        def is_exact(key: str, name: str) -> bool:
            is_handle = text.startswith("@") and key.endswith(f".{text[1:]}")
            return is_handle or text == key or names.are_same(name, text)

        exact = [key for key, name in directory.names.items() if is_exact(key, name)]
        if len(exact) == 1:
            return [*exact]
        return [key_of(match.owner) for match in self._index.resolve_each(text)]

    def _member(self, row: RowReader, planned: PlannedRow) -> PlannedRow:
        name = row.label("cluster")
        facts = []
        row.require_member()
        cluster = self._cluster(name)
        values: dict[str, object] = {"name": cluster.name if cluster else name}
        is_new = cluster is None and self.new_clusters.isdisjoint(names.keys(name))
        contact = self._contact(row)
        if is_new:
            values["cluster"] = basics = self._new_cluster(row, name)
            place = ", ".join(filter(None, (basics["city"], basics["country"])))
            facts += [f"a new cluster ({place})", basics["website"]]
        elif not contact:
            raise InvalidInputError({"cluster": ALREADY_EXISTS})
        elif row["country"] or row["city"] or row["website"]:
            row.warnings.append(
                "the cluster already exists, so its details won't change"
            )
        if contact:
            values["contact"] = contact
            invitee = f"{contact['name']} ({contact['email']})"
            facts.append(f"{invitee} will be invited to take part by email")
        summary = f"{values['name']}: {'; '.join(filter(None, facts))}"
        return replace(planned, summary=summary, values=values)

    def _new_cluster(self, row: RowReader, name: str) -> dict[str, str]:
        country = row.country("country", "city") or ""
        values = {"name": name, "country": country, "city": row["city"]}
        values["website"] = row.url("website")
        form = FormReader(values)
        cluster_profiles.read_basics(form, cluster_profiles.BLANK)
        if former := names.same_as(name, ((c.name, c) for c in self._all_clusters)):
            form.add_error("name", f"{former.name} is a former member of the group.")
        form.raise_errors()
        if row["website"] and not values["website"]:
            row.warn("website", "isn't a web address and will be skipped")
        if row["country"] and not row.country("country"):
            row.warn("country", "isn't a country, so I used the city instead")
        self.new_clusters.update(names.keys(name))
        return values

    def _contact(self, row: RowReader) -> dict[str, str] | None:
        addresses = EMAIL_ADDRESS.findall(row["email"])
        if addresses and self.has_mail:
            with suppress(InvalidInputError):
                name = shorten(row["person"], NAME_LIMIT) or "Contact"
                contact = {"name": name, "email": parse_email_address(addresses[0])}
                if addresses[1:]:
                    row.warn("email", "has several addresses; I'll invite the first")
                return contact
        if row["email"] or row["person"]:
            reason = (
                "there's no email address" if self.has_mail else "email isn't set up"
            )
            row.warnings.append(f"the contact will be skipped because {reason}")
        return None

    def _meeting(self, row: RowReader, planned: PlannedRow) -> PlannedRow:
        zone = self.work.sig.zone
        values = {
            **self.defaults,
            **imported_meetings.read(row, zone=zone),
            "zone": zone,
        }
        form = FormReader(values)
        meeting = read_meeting(form, now=self.work.now).meeting
        form.raise_errors()
        if meeting.starts_at in self._starts:
            raise InvalidInputError({"day": SAME_TIME})
        self._starts.add(meeting.starts_at)
        facts = (
            f"{meeting.starts_local:%-d %B %Y, %H:%M} {zones.zone_label(zone)}",
            f"{meeting.duration_minutes} minutes",
            _MODES[MeetingFormat(meeting.mode)],
            meeting.place,
            meeting.join_url,
        )
        summary = f"{meeting.title}: {', '.join(filter(None, facts))}"
        return replace(planned, summary=summary, values=meeting_form_values(meeting))

    def _cluster(self, name: str) -> Cluster | None:
        matches = {
            c.id: c
            for key in names.keys(name)
            for c in self._clusters_by_name.get(key, ())
        }
        return matches.popitem()[1] if len(matches) == 1 else None

    @cached_property
    def _clusters_by_name(self) -> Mapping[str, list[Cluster]]:
        by_name: dict[str, list[Cluster]] = {}
        for cluster in self.work.active_clusters():
            for key in {key for name in cluster.names for key in names.keys(name)}:
                by_name.setdefault(key, []).append(cluster)
        return by_name

    @cached_property
    def _index(self) -> OwnerIndex:
        return OwnerIndex(self._roster, self.work.active_clusters())

    @cached_property
    def _starts(self) -> set[datetime]:
        existing = meeting_rows.all_meetings(self.work.session, self.work.sig.id)
        return {m.starts_at for m in existing if m.status in UPCOMING}


def _facts(content: PracticeContent) -> list[str]:
    """Return a practice's parsed values, so that the user can check them."""
    funding = content.funding
    amount = funding and funding.total and f"{funding.total:,} {funding.currency}"
    dates = (
        content.start and f"from {content.start}",
        content.end and f"to {content.end}",
    )
    return [fact for fact in (content.country, *dates, amount) if fact]
