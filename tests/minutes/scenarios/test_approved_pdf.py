"""The PDF in the thread of posted minutes follows their approval."""

from datetime import timedelta

import pytest

from bot.domain.common.outbox import MessageState
from bot.services.group import members
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.minutes import circulation, commands

from support.clocks import Clock, has_due_messages, tick
from support.databases import stored
from support.groups import TEAM
from support.meetings.notes_group import CHANNEL, FIRST, SECOND
from support.meetings.posted_files import (
    let_retries_run,
    post_minutes,
    posted_pdf,
    reports,
    thread_of,
    words_of,
)

pytestmark = pytest.mark.slow


@pytest.fixture
def clock():
    return Clock(FIRST - timedelta(days=1))


@pytest.fixture
def draft(group):
    return post_minutes(group, "Decision: Buy a van")


def approve(group):
    origin = members.Origin(team_id=TEAM, user_id="UCHAIR", channel_id=CHANNEL)
    chair = members.find(group.db, origin)
    commands.approve(group.db, group.clock, chair, number=1, revision=1)


def finish_deliveries(group):
    # Moving the clock while the worker uploads a file would let its claim expire.
    unsent = MessageState.PENDING, MessageState.CLAIMED
    tick(group.convenor)
    group.slack.wait_until(lambda: not has_due_messages(group.convenor.deps, *unsent))
    let_retries_run(group)


def test_pdf_states_the_approval_until_it_is_undone(group, draft):
    group.advance_to(SECOND + timedelta(hours=2))
    group.save(group.paste("Present: Anna Tamm\n\nThe last minutes were approved."))
    saved = group.wait_for(group.chair, "I've approved the minutes of M-1")
    finish_deliveries(group)

    assert "Approved on 12 January 2027" in words_of(posted_pdf(group))
    assert thread_of(posted_pdf(group)) == thread_of(draft)

    group.chair.press(saved, "Undo")
    group.wait_for(group.chair, "I've posted a correction")
    finish_deliveries(group)

    assert "not yet approved" in words_of(posted_pdf(group))


@pytest.mark.usefixtures("draft")
def test_two_pending_updates_post_one_pdf(group):
    approve(group)
    with group.db.begin() as session:
        later = group.clock() + timedelta(minutes=1)
        work = UnitOfWork(session=session, sig=group.sig, now=later)
        circulation.update_pdf(work, group.meeting().id)

    let_retries_run(group)

    assert "Approved on" in words_of(posted_pdf(group))


def test_pdf_stays_if_its_thread_is_no_longer_known(group, draft):
    stored.delete(group.db, "outbox")

    approve(group)
    let_retries_run(group)

    assert posted_pdf(group) is draft


def test_refused_update_is_not_reported_as_an_erasure(group, slack, draft):
    slack.faults.refuse("cant_delete_file", times=99, method="files.delete")

    approve(group)
    let_retries_run(group)

    assert posted_pdf(group) is draft
    assert not reports(group)
