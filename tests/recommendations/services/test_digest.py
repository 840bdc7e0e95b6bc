"""The weekly digest shows a round to the voter of a cluster that has not replied."""

from datetime import timedelta

import pytest

from bot.domain.recommendations.rounds import RoundReply, Stance
from bot.services.actions import jobs as action_jobs
from bot.services.recommendations import commands as recommendations
from bot.services.recommendations import rounds

from support.meetings.reminder_group import MONDAY, START, deliver, run_between, text_of
from support.practices.review_group import ReviewGroup

pytestmark = pytest.mark.extended

VALUES = {"title": "Vouchers", "statement": "Do it.", "addressees": ["regional"]}


@pytest.fixture
def group(database):
    group = ReviewGroup(database)
    group.moment = START
    return group


def consult(group, nonce="n", days=14):
    caller = {"caller": group.people["chair"]}
    record = recommendations.propose(
        group.database, group.clock, nonce=nonce, values=VALUES, **caller
    ).record
    day = (group.moment.date() + timedelta(days=days)).isoformat()
    number = record.recommendation.number
    args = {"number": number, "version": record.version, "values": {"closes_on": day}}
    rounds.open_round(group.database, group.clock, **args, **caller)
    return number


def reply(group, name, number, stance=Stance.SUPPORT, **changes):
    answer = RoundReply(stance=stance, **changes)
    caller = {"caller": group.people[name]}
    rounds.record_reply(
        group.database, group.clock, number=number, reply=answer, **caller
    )


def digests(group):
    """Return the digests that ask for a position, by recipient name."""
    action_jobs.plan_all(group.database, group.clock)
    names = {caller.person.user_id: name for name, caller in group.people.items()}
    return {
        names[user]: text_of(post)
        for user, post in deliver(group.database, MONDAY)
        if "Respond by" in text_of(post)
    }


def test_digest_asks_one_member_of_each_silent_cluster(group):
    number = consult(group)
    reply(group, "denmark", number)

    texts = digests(group)

    # Only each cluster's voter is asked.
    assert sorted(texts) == ["author", "chair", "france", "member"]
    deadline = "Wednesday, 2 December 2026, 23:59 Brussels time"
    assert f"*R-1* Vouchers\nRespond by {deadline}" in texts["member"]


def test_digest_omits_expired_round(group):
    consult(group, days=2)

    assert digests(group) == {}


def test_open_round_alone_triggers_digest(group):
    consult(group)
    sent = run_between(group.database, START, MONDAY + timedelta(hours=12))
    user = group.people["france"].person.user_id

    (post,) = [message for _, to, message in sent if to == user]

    assert "1 recommendation." in post.text
    assert "recommendation_open" in str(post.content())


def test_digest_shows_at_most_five_rounds(group):
    for index in range(7):
        consult(group, str(index))

    text = digests(group)["member"]

    assert text.count("Respond by") == 5
    assert "… and 2 more recommendations." in text
