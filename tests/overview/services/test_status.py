"""The group status, for each role and on both databases."""

import json
from copy import deepcopy
from datetime import UTC, date, datetime, timedelta

import pytest
import sqlalchemy as sa

from bot.domain.common.errors import NotAllowedError
from bot.domain.common.outbox import MessageKind, MessageState, OutboxMessage
from bot.domain.common.permissions import TABLE, Permission, Role
from bot.domain.group.models import Membership, Person, Sig
from bot.domain.overview.status import ActionCounts
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.document import GapKind
from bot.services import exchange
from bot.services.overview import status
from storage.common import outbox
from storage.group import members, networks, sigs
from storage.practices.summaries import list_summaries
from storage.tables import ClusterProposalRow, OutboxRow, ThemeRow
from storage.whitepaper import papers as whitepaper

from support.exchange.exchange_files import CORPUS
from support.groups import TEAM, add_caller, import_sample_group

pytestmark = pytest.mark.extended

NOW = datetime(2021, 11, 15, 12, tzinfo=UTC)
SAMPLE = json.loads(CORPUS.read_text("utf-8"))
EXPECTED = SAMPLE["expected"]


def clock():
    return NOW


def read(database, caller):
    return status.read(database, clock, caller=caller)


@pytest.fixture
def sig(database):
    with database.begin() as session:
        return sigs.add(session, Sig(name="Group"))


@pytest.fixture
def chair(database, sig):
    return add_caller(database, sig, Role.CHAIR)


def add_message(database, sig, key, *, due, sent=None, state=MessageState.PENDING):
    message = OutboxMessage(
        key=key,
        kind=MessageKind.PRACTICE_SUBMITTED,
        sig_id=sig.id,
        object_id=1,
        recipient="C1",
        due_at=due,
    )
    with database.begin() as session:
        outbox.enqueue(session, message)
        session.connection().execute(
            sa.update(OutboxRow)
            .where(OutboxRow.key == key)
            .values(state=state, sent_at=sent, reason=state.value)
        )


def count_statements(database, work):
    """Return how many SQL statements ``work`` executes."""
    sent = []

    def note(*args):
        sent.append(args[2])

    engine = database._engine
    sa.event.listen(engine, "before_cursor_execute", note)
    try:
        work()
    finally:
        sa.event.remove(engine, "before_cursor_execute", note)
    return len(sent)


def scaled_sample(times):
    """Return the sample group with its practices and actions multiplied."""
    group = deepcopy(SAMPLE)
    for name, prefix in (("practices", "P-"), ("action_items", "A-2021-")):
        group[name] = [
            record | {"id": f"{prefix}{number:02d}"}
            for number, record in enumerate(SAMPLE[name] * times, start=1)
        ]
    return json.dumps(group).encode()


def test_counts_match_sample(database):
    sig = import_sample_group(database)

    result = read(database, add_caller(database, sig, Role.MEMBER))

    counts = {state.value: number for state, number in result.by_status}
    assert counts == EXPECTED["practices_by_status"]
    assert result.actions == ActionCounts(
        open=sum(
            EXPECTED["actions_by_status"][state]
            for state in ("open", "in_progress", "blocked")
        ),
        overdue=len(EXPECTED["actions_overdue"]),
        blocked=EXPECTED["actions_by_status"]["blocked"],
        without_owner=len(EXPECTED["actions_without_owner"]),
    )
    assert result.meeting.key == "M-2021-12"
    assert len(result.clusters) == EXPECTED["clusters_total"]
    assert result.without_contributions == ()


def test_gaps_match_those_of_full_paper(database):
    sig = import_sample_group(database)

    result = read(database, add_caller(database, sig, Role.CHAIR))

    with database.read() as session:
        snapshot = whitepaper.snapshot(session, sig.id)
    assert result.missing == assemble(snapshot, as_of=NOW.date()).missing
    assert len(result.missing) > 3


def test_outline_agrees_with_full_practice(database):
    sig = import_sample_group(database)

    with database.read() as session:
        outlined = [row.practice for row in list_summaries(session, sig.id)]
        full = whitepaper.snapshot(session, sig.id).practices

    def key_fields(practice):
        content = practice.content
        return (
            *(practice.id, practice.number, practice.status, practice.revision),
            *(practice.cluster_id, practice.consent, practice.is_printable),
            *(content.country, content.themes, content.organisation),
            *(content.attribution, content.visibility),
        )

    assert [key_fields(p) for p in outlined] == [key_fields(p) for p in full]


@pytest.mark.slow
def test_query_count_is_independent_of_group_size(sqlite_database, second_database):
    counts = []
    for database, times in ((sqlite_database, 1), (second_database, 9)):
        sig = exchange.import_file(database, clock, scaled_sample(times)).sig
        chair = add_caller(database, sig, Role.CHAIR)
        for number in range(20 * times):
            add_message(database, sig, f"m{number}", due=NOW - timedelta(days=1))
        counts.append(count_statements(database, lambda: read(database, chair)))  # noqa: B023 - called at once

    assert len(read(second_database, chair).practices) == 216
    assert counts[0] == counts[1]


@pytest.mark.parametrize("role", list(Role))
def test_status_and_leader_details_depend_on_role(database, sig, role):
    caller = add_caller(database, sig, role)

    if role not in TABLE[Permission.READ_STATUS]:
        with pytest.raises(NotAllowedError):
            read(database, caller)
    else:
        leads = role in TABLE[Permission.MANAGE_MEMBERS]
        assert (read(database, caller).leaders is not None) is leads


def test_empty_themes_are_no_gap_while_group_has_few_practices(database, sig, chair):
    with database.begin() as session:
        for position in (1, 2):
            theme = {"slug": f"t{position}", "label": "AI", "position": position}
            session.add(ThemeRow(sig_id=sig.id, **theme))

    kinds = {gap.kind for gap in read(database, chair).missing}

    assert GapKind.THEME_EMPTY not in kinds


def test_empty_group_has_status(database, sig, chair):
    result = read(database, chair)

    assert (result.practices, result.meeting) == ((), None)
    assert result.actions == ActionCounts()
    assert result.edition is None
    assert result.leaders.delivery.is_healthy


def test_delivery_problems_are_counted_for_30_days(database, sig, chair):
    due = NOW - timedelta(days=2)
    long_ago = NOW - timedelta(days=31)
    sent = MessageState.SENT
    add_message(database, sig, "in time", due=due, sent=due, state=sent)
    almost = due + timedelta(minutes=10)
    add_message(database, sig, "almost", due=due, sent=almost, state=sent)
    late = due + timedelta(minutes=11)
    add_message(database, sig, "late", due=due, sent=late, state=sent)
    add_message(database, sig, "old", due=long_ago, sent=due + timedelta(1), state=sent)
    for key in ("a", "b"):
        add_message(database, sig, f"failed {key}", due=due, state=MessageState.FAILED)
    add_message(database, sig, "missed", due=due, state=MessageState.MISSED)
    add_message(database, sig, "cancelled", due=due, state=MessageState.CANCELLED)
    add_message(database, sig, "claimed", due=due, state=MessageState.CLAIMED)
    add_message(database, sig, "waiting", due=long_ago)
    add_message(database, sig, "later", due=NOW + timedelta(hours=1))

    stats = read(database, chair).leaders.delivery

    assert (stats.late, stats.missed, stats.failed, stats.waiting) == (1, 1, 2, 2)
    assert stats.waiting_since == long_ago
    assert stats.reasons == (("failed", 2),)


def test_members_without_cluster_and_expiring_guests_are_listed(database, sig, chair):
    def add_member(user, role, **more):
        return add_caller(database, sig, role, user, **more)

    with database.begin() as session:
        person = members.add_person(session, Person(key="role-only"))
        members.set_membership(
            session,
            Membership(sig_id=sig.id, person_id=person.id, role=Role.MEMBER),
        )
    add_member("UOBSERVER", Role.OBSERVER)
    add_member("USECRETARIAT", Role.SECRETARIAT)
    add_member("UMEMBER", Role.MEMBER)
    add_member("USOON", Role.EXTERNAL, expires_on=date(2021, 12, 1))
    add_member("ULATER", Role.EXTERNAL, expires_on=date(2022, 12, 1))
    add_member("UGONE", Role.EXTERNAL, expires_on=date(2021, 11, 1))

    leaders = read(database, chair).leaders

    assert [p.user_id for p in leaders.without_cluster] == ["UCALLER", "UMEMBER"]
    assert [p.user_id for p in leaders.leaving] == ["USOON"]
    assert leaders.leaving[0].expires_on == date(2021, 12, 1)


def test_only_open_cluster_proposals_are_listed(database, sig, chair):
    with database.begin() as session:
        for number, state in enumerate(("open", "accepted", "declined")):
            name = f"U{number}"
            person = members.add_person(session, Person(team_id=TEAM, user_id=name))
            session.add(
                ClusterProposalRow(
                    sig_id=sig.id,
                    person_id=person.id,
                    name=f"Cluster {state}",
                    country="EE",
                    state=state,
                )
            )

    assert read(database, chair).leaders.proposals == ("Cluster open",)


def test_other_group_is_not_counted(database):
    import_sample_group(database)
    with database.begin() as session:
        other = sigs.add(session, Sig(name="Other"))
        other_networks = networks.networks(session, other.id)
    add_message(database, other, "failed", due=NOW, state=MessageState.FAILED)
    empty = add_caller(database, other, Role.CHAIR)

    result = read(database, empty)

    assert other_networks == ()
    assert (result.practices, result.clusters, result.networks) == ((), (), 0)
    assert (result.actions, result.meeting, result.edition) == (
        ActionCounts(),
        None,
        None,
    )
    assert result.leaders.delivery.failed == 1
