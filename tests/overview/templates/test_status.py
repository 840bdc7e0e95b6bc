"""The status screen: what it says, to whom, and within Slack's limits."""

import os
from dataclasses import replace
from datetime import UTC, date, datetime

import pytest

from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Cluster, Network
from bot.domain.group.models import Sig, SigState
from bot.domain.overview.status import (
    ActionCounts,
    DeliveryStats,
    GroupStatus,
    LeaderStatus,
    PersonRef,
    PracticeState,
)
from bot.domain.practices import PracticeStatus
from bot.domain.whitepaper.document import Gap, GapKind
from bot.services.overview import status as services
from templates.common.messages import SECTION_LIMIT
from templates.overview import status as status_views

from support.groups import add_caller, import_sample_group
from support.paths import DATA

GOLDEN = DATA / "golden"
NOW = datetime(2021, 11, 15, 12, tzinfo=UTC)
HOSTILE = "<!channel> *x* & `y` " * 40


def make_status(**changes):
    values = {
        "sig": Sig(name="Group"),
        "today": NOW.date(),
        "meeting": None,
        "practices": (),
        "actions": ActionCounts(),
        "edition": None,
        "missing": (),
        "clusters": (),
        "without_contributions": (),
        "networks": 0,
        "due_for_contact": (),
    }
    return GroupStatus(**(values | changes))


def make_cluster(number, name="C"):
    return Cluster(id=number, key=f"c{number}", name=name, country="EE")


def make_network(number, name="N"):
    return Network(slug=f"n{number}", name=name, kind="network", relation="liaison")


def status_text(status):
    return status_views.screen(status).text


@pytest.mark.parametrize("role", [Role.MEMBER, Role.CHAIR])
def test_sample_status_matches_golden_file(sqlite_database, role):
    sig = import_sample_group(sqlite_database)
    caller = add_caller(sqlite_database, sig, role)

    status = services.read(sqlite_database, lambda: NOW, caller=caller)

    path = GOLDEN / f"status_{role}.txt"
    text = status_text(status) + "\n"
    if os.environ.get("UPDATE_GOLDEN"):
        path.write_text(text, encoding="utf-8")
    assert text == path.read_text(encoding="utf-8")


def test_empty_group_gets_first_steps():
    status = make_status(leaders=LeaderStatus(delivery=DeliveryStats()))
    text = status_text(status)

    assert text.count(status_views._ADVICE_PREFIX) == 2
    content = str(status_views.screen(status).content())
    assert "Schedule a meeting" in content
    assert "Share a practice" in content
    assert "All messages in the last 30 days were delivered on time." in text


def test_practices_with_one_status_are_counted_once():
    accepted = PracticeState(number=1, status=PracticeStatus.ACCEPTED)

    text = status_text(make_status(practices=(accepted,) * 5))

    assert "*Practices:* 5 accepted." in text


def test_worst_case_fits_one_message():
    everybody = tuple(
        PersonRef(user_id=f"U{number}", expires_on=date(2021, 12, 1))
        for number in range(200)
    )
    gaps = tuple(Gap(kind=GapKind.THEME_EMPTY, subject=HOSTILE) for _ in range(50))
    post = status_views.screen(
        make_status(
            sig=Sig(name=HOSTILE, state=SigState.ARCHIVED),
            actions=ActionCounts(open=9, overdue=3, blocked=2, without_owner=1),
            missing=gaps,
            clusters=tuple(make_cluster(n, HOSTILE) for n in range(30)),
            without_contributions=tuple(make_cluster(n, HOSTILE) for n in range(30)),
            networks=60,
            due_for_contact=tuple(make_network(n, HOSTILE) for n in range(60)),
            leaders=LeaderStatus(
                delivery=DeliveryStats(
                    late=1,
                    missed=2,
                    failed=3,
                    waiting=4,
                    waiting_since=NOW,
                    reasons=((HOSTILE, 2), ("", 1)),
                ),
                without_cluster=everybody,
                leaving=everybody,
                proposals=(HOSTILE,) * 30,
            ),
        )
    )

    assert len(post.blocks) <= 50
    for block in post.blocks:
        assert len(block.to_dict()["text"]["text"]) <= SECTION_LIMIT
    assert "<!channel>" not in post.text
    assert "and 42 more" in post.text


def test_archived_channel_warning_comes_first():
    text = status_text(make_status(sig=Sig(name="Group", state=SigState.ARCHIVED)))

    assert "archived or deleted, or I'm no longer in it" in text.splitlines()[1]
    assert "`/sig setup`" in text.splitlines()[2]


@pytest.mark.parametrize(
    ("number", "advice"),
    [
        (4, "Invite more people to the channel"),
        (5, None),
        (10, None),
        (11, "That's more than expected. You can change the range with `/sig setup`."),
    ],
)
def test_cluster_count_is_compared_with_range(number, advice):
    clusters = tuple(make_cluster(n) for n in range(number))

    text = status_text(make_status(clusters=clusters))

    assert f"*Clusters:* {number} (5 to 10 expected)." in text
    if advice is None:
        assert "Invite more" not in text
        assert "more than expected" not in text
    else:
        assert advice in text


def test_delivery_failure_shows_reasons_and_remedy():
    delivery = DeliveryStats(failed=3, reasons=(("is_archived", 2), ("", 1)))

    text = status_text(make_status(leaders=LeaderStatus(delivery=delivery)))

    assert "3 failed (is archived: 2; no reason given: 1)" in text
    assert "`convenor doctor`" in text


@pytest.mark.parametrize("kind", list(GapKind))
def test_every_gap_kind_has_advice(kind):
    detail = "in_review" if kind is GapKind.WITHHELD else ""
    gap = Gap(kind=kind, subject="Introduction", detail=detail, count=2)

    paper = (
        status_text(make_status(missing=(gap,)))
        .split("*White paper:*")[1]
        .split("\n\n")[0]
    )

    assert paper.count(f"\n{status_views._ADVICE_PREFIX} ") == 1


def test_times_show_reader_and_meeting_zones():
    moment = datetime(2021, 12, 14, 13, tzinfo=UTC)

    assert status_views.zoned_time(moment, "America/Argentina/Buenos_Aires") == (
        "Tuesday 14 December 2021, 10:00 Buenos Aires time"
    )
    assert status_views.reader_time(moment) == (
        "<!date^1639486800^{date_long_pretty}, {time}|14 December 2021, 13:00 UTC>"
    )


def test_person_without_account_is_named_by_role():
    person = PersonRef(description="patient <adviser>", expires_on=date(2021, 12, 1))
    leaders = LeaderStatus(delivery=DeliveryStats(), leaving=(person,))

    text = status_text(replace(make_status(), leaders=leaders))

    assert "patient &lt;adviser&gt; (last day 1 December 2021)" in text
