"""Which stored work counts towards a contributor's roles."""

import pytest

from bot.domain.common.permissions import Role
from bot.domain.practices import Attribution
from bot.domain.whitepaper.credit import Contributor
from bot.services import practices
from bot.services.whitepaper import credit
from bot.services.whitepaper.sections import ensure_paper
from storage.tables import MinutesRow
from storage.whitepaper import credit as credit_rows

from support.databases import stored
from support.factories import make_content
from support.groups import onboard
from support.meetings.meeting_group import add_meeting
from support.meetings.reminder_group import add_group
from support.practices.review_group import ACCEPT, ReviewGroup

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    return ReviewGroup(database)


def contributors(group, sig):
    with group.database.read() as session:
        return {c.person_id: c for c in credit_rows.contributors(session, sig.id)}


def roles(group, who):
    return credit.roles_form_data(group.database, group.clock, group.people[who])


def test_only_finished_work_counts_and_only_in_its_own_group(group, database):
    practice = group.submit()
    group.review("denmark", practice, ACCEPT)
    practices.save_draft(
        database,
        group.clock,
        group.people["author"],
        nonce="n",
        change=lambda _: make_content(),
    )
    minutes = MinutesRow(
        meeting_id=add_meeting(database, group.sig.id).id,
        revision=1,
        body="",
        sha256="",
        author_id=group.people["secretariat"].person.id,
    )
    stored.insert(database, minutes)
    expected = {
        "author": {"cluster": "cl-ee", "practices": {1}},
        "denmark": {"cluster": "cl-dk", "has_reviewed": True},
        "portugal": {"cluster": "cl-pt"},
        "secretariat": {"has_taken_minutes": True},
    }
    other = add_group(database, "Other", "COTHER")
    onboard(database, "COTHER", *(group.people[who].person.user_id for who in expected))

    here = contributors(group, group.sig)
    there = contributors(group, other)

    for who, work in expected.items():
        actor = group.people[who].actor
        key = actor.person_id
        assert here[key] == Contributor(person_id=key, role=actor.role, **work)
        assert there[key] == Contributor(person_id=key, role=Role.MEMBER)


def test_erased_person_is_no_contributor(group, database):
    person_id = group.people["author"].person.id
    erased = {"state": "erased", "user_id": None, "team_id": None}
    stored.update(database, "person", erased, id=person_id)

    assert person_id not in contributors(group, group.sig)


def test_only_a_practice_that_is_printed_with_attribution_gives_credit(group, database):
    anonymous = group.submit("member", attribution=Attribution.ANONYMOUS)
    for practice in (anonymous, group.submit()):
        group.run(practices.accept, "chair", practice)

    found = roles(group, "author")

    assert found.roles == ("conceptualization", "investigation")
    assert (found.is_own, found.version) == (True, 0)
    assert found.user_id == group.people["author"].person.user_id
    assert roles(group, "member").roles == ()

    with database.begin() as session:
        ensure_paper(session, group.sig)
    stored.update(database, "white_paper", {"left_out": ["P-2"]})
    assert roles(group, "author").roles == ()
