"""Jobs interrupted by a stopped process are finished once by the next process."""

import threading
from datetime import timedelta

import pytest
from sqlmodel import select

from bot.domain.common.jobs import MAX_ATTEMPTS
from bot.jobs import job as requests
from bot.jobs.leases import JobLeases
from storage.tables import JobRow
from templates.common.jobs import INTERRUPTED
from templates.imports.spreadsheets import SAVE
from templates.overview.privacy import SEND, SENDING, SHOW

from support.clocks import Clock
from support.groups import TEAM
from support.printed_paper import photo
from support.processes import wait_for

ORIGIN = {"user": {"id": "UMEMBER"}, "channel": {"id": "CSIG"}}
LEASE = timedelta(seconds=60)


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture(params=["sqlite", "postgresql"])
def database_url(request):
    return request.getfixturevalue(f"{request.param}_url")


@pytest.fixture
def member(slack):
    return slack.person("UMEMBER")


@pytest.fixture
def dead(convenor, clock):
    """The leases of a process that will never renew them."""
    return JobLeases(convenor.deps.db, clock, LEASE)


@pytest.fixture
def my_data(convenor):
    """The request for a copy of one's data."""
    with convenor.deps.db.read() as session:
        (sig_id,) = session.connection().exec_driver_sql("SELECT id FROM sig").one()
    return ORIGIN | requests.button_request(SEND, str(sig_id))


def stored(convenor):
    with convenor.deps.db.read() as session:
        return session.exec(select(JobRow.key)).all()


def finish(convenor, clock):
    clock.later(seconds=61)
    convenor.tick()
    wait_for(lambda: not convenor.deps.jobs.held)


def progress(convenor, dead, job, *, is_recorded=True):
    """Post what the first attempt had posted when it died."""
    sent = convenor.deps.workspaces.client.chat_postMessage(
        channel="UMEMBER",
        text=SENDING.making,
        metadata={"event_type": "convenor_message", "event_payload": {"key": job.key}},
    )
    if is_recorded:
        dead.note(job.key, channel_id=sent["channel"], ts=sent["ts"])
    return sent["channel"]


def texts(person):
    return [each.text for each in person.direct_messages() if not each.files]


def files(person):
    return [file for each in person.direct_messages() for file in each.files]


def test_a_queued_job_is_recorded_before_it_starts(slack, convenor, member):
    member.command("/sig", "privacy", channel="CSIG")
    slack.wait_until(lambda: member.messages("CSIG"))
    member.press(member.messages("CSIG")[-1], SHOW)
    slack.wait_until(lambda: len(member.messages("CSIG")) == 2)
    busy = threading.Event()
    try:
        for _ in range(2):
            convenor.deps.slow.submit(busy.wait)
        member.press(member.messages("CSIG")[-1], SEND)
        wait_for(lambda: stored(convenor))
    finally:
        busy.set()

    wait_for(lambda: not stored(convenor))
    assert texts(member) == [SENDING.done]


@pytest.mark.parametrize("is_pasted", [False, True])
def test_a_table_that_was_waiting_to_be_read_gets_its_preview(
    slack, convenor, start, member, is_pasted
):
    rows = [("Title", "Country", "Summary"), *[(e, "Finland", "Good.") for e in "AB"]]
    table = "\n".join(map("\t".join, rows))
    convenor.deps.slow.shutdown()  # as when the process is told to stop
    place = slack.workspace.direct_channel(member.id).id
    if is_pasted:
        member.say(place, table)
    else:
        member.upload(place, "practices.tsv", table.encode())
    wait_for(lambda: stored(convenor))
    convenor.close()

    second = start()
    slack.wait_until(lambda: not second.problems())
    second.tick()

    wait_for(lambda: not stored(second))
    assert len([e for e in member.direct_messages() if SAVE in str(e.blocks)]) == 1


def test_a_job_waits_for_its_lease_and_then_runs(
    convenor, dead, my_data, clock, member
):
    dead.add(TEAM, my_data)
    convenor.tick()
    assert not convenor.deps.jobs.held

    finish(convenor, clock)

    assert texts(member) == [SENDING.done]
    assert files(member)
    assert not stored(convenor)


@pytest.mark.parametrize("is_recorded", [True, False])
def test_the_progress_message_is_reused(
    convenor, dead, my_data, clock, member, *, is_recorded
):
    progress(convenor, dead, dead.add(TEAM, my_data), is_recorded=is_recorded)

    finish(convenor, clock)

    assert texts(member) == [SENDING.done]


def test_files_come_once_when_slack_misses_the_last_word(
    slack, convenor, dead, my_data, clock, *, member
):
    dead.add(TEAM, my_data)
    slack.faults.server_error(method="chat.update")
    finish(convenor, clock)
    sent = files(member)
    assert sent
    assert texts(member) == [SENDING.making]

    finish(convenor, clock)

    assert files(member) == sent
    assert texts(member) == [SENDING.done]
    assert not stored(convenor)


@pytest.mark.parametrize("why", ["keeps crashing", "is too old", "was a form"])
def test_what_cannot_be_resumed_ends_in_the_reason(
    convenor, dead, my_data, clock, member, *, why
):
    job = dead.add(TEAM, ORIGIN if why == "was a form" else my_data)
    progress(convenor, dead, job)
    if why == "keeps crashing":
        dead.note(job.key, attempts=MAX_ATTEMPTS)
    if why == "is too old":
        clock.later(days=2)

    finish(convenor, clock)

    (said,) = texts(member)
    assert "I was interrupted" in said
    assert not files(member)
    assert not stored(convenor)


def test_rights_are_checked_again(convenor, dead, clock, member):
    job = dead.add(TEAM, ORIGIN | requests.command_request("/whitepaper", "draft"))
    progress(convenor, dead, job)

    finish(convenor, clock)

    (said,) = texts(member)
    assert "chair" in said
    assert not [each for each in member.messages("CSIG") if each.files]


def test_only_one_process_takes_a_job_over(database, clock):
    first, second, third = (JobLeases(database, clock, LEASE) for _ in range(3))
    job = first.add(TEAM, ORIGIN)
    clock.later(seconds=50)
    first.renew()
    clock.later(seconds=50)
    assert second.claim() is None

    first.release()

    assert second.claim().attempts == 2
    assert third.claim() is None
    assert not first.note(job.key)
    first.finish(job.key)
    assert second.note(job.key)


def test_an_interrupted_image_upload_is_reported(slack, convenor, start):
    chair = slack.person("UCHAIR")
    chair.command("/whitepaper", "logo", channel="CSIG")
    slack.wait_until(lambda: chair.view)
    chair.fill({"file": [chair.new_file("logo.jpg", photo())], "alt": "Our logo"})
    convenor.deps.slow.shutdown()  # as when the process is told to stop
    chair.submit()
    wait_for(lambda: stored(convenor))
    convenor.close()

    second = start()
    slack.wait_until(lambda: not second.problems())
    second.tick()

    wait_for(lambda: not stored(second))
    assert [each.text for each in chair.messages("CSIG")].count(INTERRUPTED) == 1
