"""The annual report, on both databases."""

import json
from dataclasses import replace
from datetime import UTC, date, datetime

import pytest

from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.common.errors import InvalidInputError, NotAllowedError
from bot.domain.common.permissions import TABLE, Permission, Role
from bot.domain.group.clusters import Cluster
from bot.domain.group.models import Sig
from bot.domain.overview.reports import Figures
from bot.services import exchange
from bot.services.overview import reports
from storage.actions import records as actions
from storage.group import clusters, members, sigs

from support.exchange.exchange_files import CORPUS
from support.groups import add_caller, import_sample_group

pytestmark = pytest.mark.extended

NOW = datetime(2021, 11, 15, 12, tzinfo=UTC)
SAMPLE = json.loads(CORPUS.read_text("utf-8"))
EXPECTED = SAMPLE["expected"]


def clock():
    return NOW


@pytest.fixture
def report(database):
    sig = import_sample_group(database)
    caller = add_caller(database, sig, Role.MEMBER)
    return reports.read(database, clock, caller=caller, year="2021")


def by_key(report):
    keys = {cluster["name"]: cluster["id"] for cluster in SAMPLE["clusters"]}
    return {keys[row.name]: row.figures for row in report.clusters}


def test_attendance_matches_sample(report):
    rates = {key: row.attended / report.held for key, row in by_key(report).items()}

    assert report.held == len(EXPECTED["meetings_held"])
    assert rates == EXPECTED["attendance_rate_by_cluster"]


def test_practice_counts_match_sample(report):
    accepted = EXPECTED["practices_by_status"]["accepted"]

    assert report.total.submitted == EXPECTED["practices_total"]
    assert report.total.accepted == accepted
    rows = [row.figures for row in report.clusters] + [report.others]
    assert sum(row.submitted for row in rows) == EXPECTED["practices_total"]
    assert sum(row.accepted for row in rows) == accepted


def test_closed_actions_match_sample(report):
    late = len(EXPECTED["actions_done_late"])

    assert report.total.closed_late == late
    assert report.total.closed_in_time == EXPECTED["actions_by_status"]["done"] - late


def test_recommendations_match_sample(report):
    adopted = EXPECTED["recommendations_by_status"]["adopted"]
    by_id = {p["id"]: p for p in SAMPLE["practices"]}
    supporters = [
        {
            by_id[key]["cluster"]
            for key in item["evidence_practices"]
            if by_id[key]["consent"]["attribution"] != "anonymous"
        }
        for item in SAMPLE["recommendations"]
        if item["status"] == "adopted"
    ]

    assert report.total.recommendations == adopted
    for key, figures in by_key(report).items():
        assert figures.recommendations == sum(key in keys for keys in supporters)


def test_year_defaults_to_current(database):
    caller = add_caller(database, import_sample_group(database), Role.OBSERVER)

    result = reports.read(database, clock, caller=caller)

    assert (result.year, result.until) == (2021, date(2021, 11, 15))


def test_year_without_data_is_empty(database):
    caller = add_caller(database, import_sample_group(database), Role.CHAIR)

    assert reports.read(database, clock, caller=caller, year="2019").is_empty


@pytest.mark.parametrize("role", list(Role))
def test_report_requires_read_status_permission(database, role):
    with database.begin() as session:
        sig = sigs.add(session, Sig(name="Group"))
    caller = add_caller(database, sig, role)

    if role in TABLE[Permission.READ_STATUS]:
        assert reports.read(database, clock, caller=caller).is_empty
    else:
        with pytest.raises(NotAllowedError):
            reports.read(database, clock, caller=caller)


def test_permission_is_checked_before_year(database):
    with database.begin() as session:
        sig = sigs.add(session, Sig(name="Group"))
    external = add_caller(database, sig, Role.EXTERNAL)

    with pytest.raises(NotAllowedError):
        reports.read(database, clock, caller=external, year="no year")
    with pytest.raises(InvalidInputError):
        reports.read_for(database, clock, sig=sig, year="no year")


def test_personal_action_counts_for_owners_cluster(database):
    with database.begin() as session:
        sig = sigs.add(session, Sig(name="Group"))
        cluster = clusters.add_cluster(
            session, sig.id, Cluster(key="c", name="C", country="EE")
        )
    member = add_caller(database, sig, Role.MEMBER, cluster_id=cluster.id)
    chair = add_caller(database, sig, Role.CHAIR, "UCHAIR")
    with database.begin() as session:
        actions.save(
            session,
            sig.id,
            [
                ActionItem(
                    number=number,
                    title="Do it",
                    owner=f"{owner.person.team_id}.{owner.person.user_id}",
                    status=ActionStatus.DONE,
                    done_on=date(2021, 5, 1),
                )
                for number, owner in enumerate((member, chair), start=1)
            ],
        )

    result = reports.read(database, clock, caller=chair)

    assert result.clusters[0].figures == Figures(closed_in_time=1)
    assert result.others == Figures(closed_in_time=1)


def test_other_group_is_not_counted(database):
    import_sample_group(database)
    with database.begin() as session:
        other = sigs.add(session, Sig(name="Other"))
    caller = add_caller(database, other, Role.CHAIR)

    result = reports.read(database, clock, caller=caller)

    assert result.is_empty
    assert result.clusters == ()


def test_texts_that_name_a_member_are_left_out(sqlite_database):
    """Names come from Slack and from the members, but an imported role is no name."""
    texts = ["Anna and others agreed", "Thanks to Dr Rossi", "Secretariat and Chair"]
    data = json.loads(CORPUS.read_text("utf-8"))
    for meeting, text in zip(data["meetings"], texts, strict=False):
        meeting["title"] = text
    sig = exchange.import_file(sqlite_database, clock, json.dumps(data).encode()).sig
    caller = add_caller(sqlite_database, sig, Role.MEMBER)
    with sqlite_database.begin() as session:
        members.save_person(session, replace(caller.person, display_name="Bruno Rossi"))
    names = {caller.person.user_id: "Anna Ilves"}

    contents = reports.read(sqlite_database, clock, caller, names=names).contents

    titles = [meeting.title for meeting in contents.meetings]
    assert titles[:3] == ["", "", "Secretariat and Chair"]
