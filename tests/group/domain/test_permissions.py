from dataclasses import replace
from datetime import date, timedelta

import pytest

from bot.domain.common.errors import NotAllowedError
from bot.domain.common.permissions import TABLE, Actor, Permission, Role, may, require

TODAY = date(2026, 11, 21)
LEADERS = "chair vice_chair secretariat"
EDITORS = f"{LEADERS} editor"
CONTRIBUTORS = f"{EDITORS} reviewer member alternate"
NON_GUESTS = f"{CONTRIBUTORS} observer"
EXPECTED = {
    Permission.SUBMIT_PRACTICE: f"{CONTRIBUTORS} external",
    Permission.READ_PRACTICES: NON_GUESTS,
    Permission.ACCEPT_PRACTICE: EDITORS,
    Permission.WITHDRAW_PRACTICE: LEADERS,
    Permission.REVIEW_PRACTICE: f"{EDITORS} reviewer",
    Permission.REJECT_PRACTICE: LEADERS,
    Permission.SUPERSEDE_PRACTICE: EDITORS,
    Permission.DRAFT_WHITEPAPER: EDITORS,
    Permission.READ_GROUP: NON_GUESTS,
    Permission.READ_MEMBERS: NON_GUESTS,
    Permission.READ_STATUS: NON_GUESTS,
    Permission.READ_DELIVERY: LEADERS,
    Permission.CHANGE_GROUP: LEADERS,
    Permission.MANAGE_MEMBERS: LEADERS,
    Permission.HAND_OVER: "chair",
    Permission.INVITE_EXTERNAL: CONTRIBUTORS,
    Permission.EDIT_OWN_CLUSTER: CONTRIBUTORS,
    Permission.MANAGE_CLUSTERS: LEADERS,
    Permission.MERGE_CLUSTERS: LEADERS,
    Permission.MANAGE_NETWORKS: EDITORS,
    Permission.MANAGE_SCHEMES: EDITORS,
    Permission.RECORD_CONTACT: CONTRIBUTORS,
    Permission.MANAGE_THEMES: EDITORS,
    Permission.STATE_OFFER: CONTRIBUTORS,
    Permission.MATCH_OFFERS: CONTRIBUTORS,
    Permission.READ_MEETINGS: f"{NON_GUESTS} external",
    Permission.SCHEDULE_MEETINGS: LEADERS,
    Permission.POLL_DATES: LEADERS,
    Permission.ANSWER_POLL: "chair vice_chair editor reviewer member alternate",
    Permission.ASK_CLUSTERS: LEADERS,
    Permission.ANSWER_CALL: "chair vice_chair editor reviewer member alternate",
    Permission.ANSWER_MEETING: f"{NON_GUESTS} external",
    Permission.READ_RSVP: NON_GUESTS,
    Permission.PROPOSE_AGENDA: f"{NON_GUESTS} external",
    Permission.ORDER_AGENDA: LEADERS,
    Permission.MARK_ATTENDANCE: LEADERS,
    Permission.RUN_MEETING: LEADERS,
    Permission.TAKE_NOTES: CONTRIBUTORS,
    Permission.READ_MINUTES: f"{NON_GUESTS} external",
    Permission.WRITE_MINUTES: EDITORS,
    Permission.APPROVE_MINUTES: LEADERS,
    Permission.READ_DECISIONS: NON_GUESTS,
    Permission.RECORD_DECISION: EDITORS,
    Permission.RULE: LEADERS,
    Permission.VOTE: "chair vice_chair editor reviewer member alternate",
    Permission.RECORD_ACTION: CONTRIBUTORS,
    Permission.READ_ACTIONS: f"{NON_GUESTS} external",
    Permission.WORK_ACTION: f"{NON_GUESTS} external",
    Permission.MANAGE_ACTIONS: EDITORS,
    Permission.READ_WHITEPAPER: NON_GUESTS,
    Permission.READ_PUBLISHED: f"{NON_GUESTS} external",
    Permission.OUTLINE_WHITEPAPER: LEADERS,
    Permission.REQUEST_COMMENTS: LEADERS,
    Permission.WRITE_SECTION: CONTRIBUTORS,
    Permission.COMMENT_WHITEPAPER: "chair vice_chair editor reviewer member alternate",
    Permission.IMPORT_WHITEPAPER: EDITORS,
    Permission.PROPOSE_RECOMMENDATION: CONTRIBUTORS,
    Permission.RULE_RECOMMENDATIONS: LEADERS,
    Permission.PUBLISH_WHITEPAPER: LEADERS,
    Permission.ANSWER_COMMENTS: EDITORS,
    Permission.CREDIT_CONTRIBUTORS: EDITORS,
}


def make_actor(role):
    return Actor(person_id=1, sig_id=1, role=role)


@pytest.mark.parametrize("permission", Permission)
@pytest.mark.parametrize("role", Role)
def test_permission_matrix(role, permission):
    expected = role.value in EXPECTED[permission].split()

    assert may(make_actor(role), permission, today=TODAY) is expected


def test_table_covers_every_permission():
    assert set(TABLE) == set(Permission)


@pytest.mark.parametrize(
    ("days", "expected"), [(-1, False), (0, True), (1, True)], ids=str
)
def test_guest_access_includes_last_day(days, expected):
    actor = replace(make_actor(Role.EXTERNAL), expires_on=TODAY + timedelta(days=days))

    assert may(actor, Permission.SUBMIT_PRACTICE, today=TODAY) is expected


def test_guest_who_may_not_submit_is_told_who_can():
    actor = replace(make_actor(Role.EXTERNAL), may_submit=False)

    with pytest.raises(NotAllowedError, match="Only members and invited guests can"):
        require(actor, Permission.SUBMIT_PRACTICE, today=TODAY)


def test_guest_limits_do_not_apply_to_members():
    actor = replace(
        make_actor(Role.MEMBER), may_submit=False, expires_on=TODAY - timedelta(days=9)
    )

    assert may(actor, Permission.SUBMIT_PRACTICE, today=TODAY)
