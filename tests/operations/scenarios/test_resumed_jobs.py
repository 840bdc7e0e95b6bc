"""Jobs interrupted by a stopped process are finished once by the next process."""

import threading
from datetime import timedelta

import pytest
from sqlmodel import select

from bot.domain.common.jobs import MAX_ATTEMPTS
from bot.slack.durable_jobs import job as requests
from bot.slack.durable_jobs.leases import JobLeases
from storage.tables import JobRow
from templates.common.notices import INTERRUPTED
from templates.imports.spreadsheets import SAVE
from templates.overview.privacy import SEND, SENDING, SHOW

from support.clocks import Clock
from support.groups import TEAM
from support.paper.printed_paper import photo
from support.processes import wait_for

pytestmark = pytest.mark.extended

ORIGIN = {"user": {"id": "UMEMBER"}, "channel": {"id": "CSIG"}}
LEASE = timedelta(seconds=60)
on_both_databases = pytest.mark.parametrize(
    "database_url", ["sqlite", "postgresql"], indirect=True
)


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture
def database_url(request):
    """SQLite, unless a test asks for both databases because its SQL matters."""
    return request.getfixturevalue(f"{getattr(request, 'param', 'sqlite')}_url")


@pytest.fixture
def member(slack):
    return slack.person("UMEMBER")


@pytest.fixture
def dead_leases(convenor, clock):
    """The leases of a process that will never renew them."""
    return JobLeases(convenor.deps.db, clock, LEASE)


@pytest.fixture
def export_request(convenor):
    """A request for a personal data export."""
    with convenor.deps.db.read() as session:
        (sig_id,) = session.connection().exec_driver_sql("SELECT id FROM sig").one()
    return ORIGIN | requests.button_request(SEND, str(sig_id))


def stored_jobs(convenor):
    with convenor.deps.db.read() as session:
        return session.exec(select(JobRow.key)).all()


def resume(convenor, clock):
    clock.advance(seconds=61)
    convenor.tick()
    wait_for(lambda: not convenor.deps.jobs.held)


def post_progress(convenor, dead_leases, job, *, is_recorded=True):
    """Post the progress message of an attempt that then died."""
    sent = convenor.deps.workspaces.client.chat_postMessage(
        channel="UMEMBER",
        text=SENDING.progress,
        metadata={"event_type": "convenor_message", "event_payload": {"key": job.key}},
    )
    if is_recorded:
        dead_leases.save_progress(job.key, channel_id=sent["channel"], ts=sent["ts"])
    return sent["channel"]


def texts(person):
    return [message.text for message in person.direct_messages() if not message.files]


def files(person):
    return [file for message in person.direct_messages() for file in message.files]


@on_both_databases
def test_queued_job_is_recorded_before_it_starts(slack, convenor, member):
    member.command("/sig", "privacy", channel="CSIG")
    slack.wait_until(lambda: member.messages("CSIG"))
    member.press(member.messages("CSIG")[-1], SHOW)
    slack.wait_until(lambda: len(member.messages("CSIG")) == 2)
    busy = threading.Event()
    try:
        for _ in range(2):
            convenor.deps.slow.submit(busy.wait)
        member.press(member.messages("CSIG")[-1], SEND)
        wait_for(lambda: stored_jobs(convenor))
    finally:
        busy.set()

    wait_for(lambda: not stored_jobs(convenor))
    assert texts(member) == [SENDING.done]


@pytest.mark.slow
@pytest.mark.parametrize("is_pasted", [False, True])
def test_queued_table_import_gets_preview_after_restart(
    slack, convenor, start, member, is_pasted
):
    rows = [
        ("Title", "Country", "Summary"),
        *[(title, "Finland", "Good.") for title in "AB"],
    ]
    table = "\n".join(map("\t".join, rows))
    convenor.deps.slow.shutdown()  # as during shutdown
    channel = slack.workspace.direct_channel(member.id).id
    if is_pasted:
        member.say(channel, table)
    else:
        member.upload(channel, "practices.tsv", table.encode())
    wait_for(lambda: stored_jobs(convenor))
    convenor.close()

    second = start()
    slack.wait_until(lambda: not second.problems())
    second.tick()

    wait_for(lambda: not stored_jobs(second))
    assert (
        len(
            [
                message
                for message in member.direct_messages()
                if SAVE in str(message.blocks)
            ]
        )
        == 1
    )


@on_both_databases
def test_job_resumes_after_lease_expires(
    convenor, dead_leases, export_request, clock, member
):
    dead_leases.add(TEAM, export_request)
    convenor.tick()
    assert not convenor.deps.jobs.held

    resume(convenor, clock)

    assert texts(member) == [SENDING.done]
    assert files(member)
    assert not stored_jobs(convenor)


@pytest.mark.parametrize("is_recorded", [True, False])
def test_progress_message_is_reused(
    convenor, dead_leases, export_request, clock, member, *, is_recorded
):
    post_progress(
        convenor,
        dead_leases,
        dead_leases.add(TEAM, export_request),
        is_recorded=is_recorded,
    )

    resume(convenor, clock)

    assert texts(member) == [SENDING.done]


@on_both_databases
def test_failed_final_update_does_not_upload_twice(
    slack, convenor, dead_leases, export_request, clock, *, member
):
    dead_leases.add(TEAM, export_request)
    slack.faults.server_error(method="chat.update")
    resume(convenor, clock)
    sent = files(member)
    assert sent
    assert texts(member) == [SENDING.progress]

    resume(convenor, clock)

    assert files(member) == sent
    assert texts(member) == [SENDING.done]
    assert not stored_jobs(convenor)


def test_unreadable_history_does_not_upload_twice(
    slack, convenor, dead_leases, export_request, clock, *, member
):
    dead_leases.add(TEAM, export_request)
    slack.faults.server_error(method="chat.update")
    resume(convenor, clock)
    sent = files(member)
    slack.faults.server_error(99, method="conversations.history")

    resume(convenor, clock)

    assert files(member) == sent


@pytest.mark.parametrize("cause", ["keeps crashing", "is too old", "was a form"])
def test_unresumable_job_reports_interruption(
    convenor, dead_leases, export_request, clock, member, *, cause
):
    job = dead_leases.add(TEAM, ORIGIN if cause == "was a form" else export_request)
    post_progress(convenor, dead_leases, job)
    if cause == "keeps crashing":
        dead_leases.save_progress(job.key, attempts=MAX_ATTEMPTS)
    if cause == "is too old":
        clock.advance(days=2)

    resume(convenor, clock)

    (text,) = texts(member)
    assert "I was interrupted" in text
    assert not files(member)
    assert not stored_jobs(convenor)


def test_permissions_are_checked_on_resume(convenor, dead_leases, clock, member):
    job = dead_leases.add(TEAM, ORIGIN | {"command": "/whitepaper", "text": "draft"})
    post_progress(convenor, dead_leases, job)

    resume(convenor, clock)

    (text,) = texts(member)
    assert "chair" in text
    assert not [message for message in member.messages("CSIG") if message.files]


@on_both_databases
def test_only_one_process_takes_over_job(database, clock):
    first, second, third = (JobLeases(database, clock, LEASE) for _ in range(3))
    job = first.add(TEAM, ORIGIN)
    clock.advance(seconds=50)
    first.renew()
    clock.advance(seconds=50)
    assert second.claim() is None

    first.release()

    assert second.claim().attempts == 2
    assert third.claim() is None
    assert not first.save_progress(job.key)
    first.finish(job.key)
    assert second.save_progress(job.key)


@pytest.mark.slow
def test_interrupted_image_upload_is_reported(slack, convenor, start):
    chair = slack.person("UCHAIR")
    chair.command("/whitepaper", "logo", channel="CSIG")
    slack.wait_until(lambda: chair.view)
    chair.fill({"file": [chair.new_file("logo.jpg", photo())], "alt": "Our logo"})
    convenor.deps.slow.shutdown()  # as during shutdown
    chair.submit()
    wait_for(lambda: stored_jobs(convenor))
    convenor.close()

    second = start()
    slack.wait_until(lambda: not second.problems())
    second.tick()

    wait_for(lambda: not stored_jobs(second))
    assert [message.text for message in chair.messages("CSIG")].count(INTERRUPTED) == 1
