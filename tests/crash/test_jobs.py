"""Kills during long jobs: nothing is lost, duplicated or left unanswered."""

import os
import signal
from collections import Counter

import pytest

from bot.cli.demo_group import SAMPLE
from bot.domain.common.clock import system_clock
from bot.domain.common.jobs import MAX_ATTEMPTS
from bot.services import exchange
from bot.services.group import setup
from storage import migrate
from storage.common import archives
from storage.common.statements import insert_all_new
from storage.tables import InboundRow
from templates.imports.spreadsheets import SAVE

from support.fault_injection import CHANNEL, WRITERS
from support.groups import TEAM, onboard
from support.processes import environment_of, nursery, wait_for

pytestmark = [
    pytest.mark.timeout(900),
    pytest.mark.parametrize("site", ["sqlite", "postgresql"], indirect=True),
]
LEASE_SECONDS = 6
ROWS = 200


@pytest.fixture
def chair(site):
    return site.slack.person("UCHAIR")


@pytest.fixture
def rounds(kills):
    return range(max(1, kills // 10))


@pytest.fixture
def bots(site):
    """Call it to kill the bots and start new ones; on PostgreSQL two compete."""
    migrate.upgrade(site.url)
    exchange.import_file(site.database, system_clock, SAMPLE)
    place = {"team_id": TEAM, "channel_id": CHANNEL, "zone": "UTC"}
    setup.set_up(site.database, **place, chairs=["UCHAIR"], name="Group")
    onboard(site.database, CHANNEL, *WRITERS)
    environment = environment_of(site.slack, site.url, channel=CHANNEL)
    with nursery(environment, site.folder, lease=LEASE_SECONDS) as bear:
        running = [bear() for _ in range(1 if site.database.is_sqlite else 2)]

        def kill():
            for pid in running:
                os.kill(pid, signal.SIGKILL)
            running[:] = [bear() for _ in running]

        site.slack.wait_for_bot()
        yield kill


def kill_at_each_step(site, kill, progress, start):
    """Start a job, kill it whenever it has got further, and then let it finish."""
    site.slack.wait_for_bot()
    before, kills = progress(), 0
    start()
    wait_for(lambda: jobs(site) or progress() != before)
    while kills < MAX_ATTEMPTS - 1 and jobs(site):
        wait_for(lambda: progress() != before or not jobs(site))  # noqa: B023
        if jobs(site):
            kill()
            kills, before = kills + 1, progress()
    wait_for(lambda: not jobs(site))
    assert kills
    print(f"{kills} kills")  # noqa: T201


def jobs(site):
    return site.ask("SELECT attempts FROM job")


def contents(messages):
    """Return the texts and file names that everybody in a conversation can see."""
    seen = [each for each in messages if not each.ephemeral]
    files = Counter(file.name for each in seen for file in each.files)
    return [each.text for each in seen], files


def test_a_draft_arrives_once(site, bots, chair, rounds):
    site.slack.faults.latency(0.2)

    def progress():
        return contents(chair.messages(CHANNEL))

    def start():
        chair.command("/whitepaper", "draft", channel=CHANNEL)

    for done in rounds:
        kill_at_each_step(site, bots, progress, start)

        texts, files = progress()
        assert sum("*Edition 0.1* of the white" in each for each in texts) == done + 1
        assert not [each for each in texts if "Creating a draft" in each]
        assert {"pdf", "docx", "md"} <= {name.rpartition(".")[2] for name in files}
        assert set(files.values()) == {done + 1}
    assert len(site.ask("SELECT id FROM edition")) == 1


def test_an_export_arrives_once(site, bots, chair, rounds):
    chair.command("/whitepaper", "draft", channel=CHANNEL)
    wait_for(lambda: site.ask("SELECT id FROM edition") and not jobs(site))
    site.slack.faults.latency(0.2)

    def progress():
        return contents(chair.direct_messages())

    def start():
        chair.command("/whitepaper", "export pdf", channel=CHANNEL)

    for done in rounds:
        kill_at_each_step(site, bots, progress, start)

        texts, files = progress()
        about_it = [each for each in texts if "0.1" in each]
        assert files == {"white-paper-0.1.pdf": done + 1}
        assert ["as PDF." in each for each in about_it] == [True] * (done + 1)


def preview_table(site, chair, name):
    """Send a table of practices, and return the message with its Save button."""
    rows = (f"{name} row {number},Finland,A summary." for number in range(ROWS))
    table = "\n".join(["Title,Country,Summary", *rows]).encode()
    chair.upload(
        site.slack.workspace.direct_channel(chair.id).id, "practices.csv", table
    )

    def previews():
        return [e for e in chair.direct_messages() if SAVE in str(e.blocks)]

    site.slack.wait_until(previews)
    return previews()[-1]


def saved_rows(site, name):
    titles = site.ask("SELECT title FROM practice_revision")
    return Counter(each for each in titles if each.startswith(f"{name} row"))


def assert_imported(site, chair, name):
    assert list(saved_rows(site, name).values()) == [1] * ROWS
    texts, _ = contents(chair.direct_messages())
    assert f"Saved: {ROWS} rows." in texts[-1]


def test_a_table_is_imported_once(site, bots, chair, rounds):
    for name in (f"Table {number}" for number in rounds):
        preview = preview_table(site, chair, name)

        kill_at_each_step(
            site,
            bots,
            progress=lambda name=name: len(saved_rows(site, name)) // 20,
            start=lambda preview=preview: chair.press(preview, SAVE),
        )

        assert_imported(site, chair, name)


def test_after_a_clean_stop_the_next_process_goes_on_at_once(site, chair):
    bot = site.start()
    site.slack.faults.latency(9, method="files.getUploadURLExternal")
    chair.command("/whitepaper", "draft", channel=CHANNEL)
    wait_for(lambda: site.ask("SELECT key FROM job WHERE is_uploading"))

    bot.terminate()

    assert bot.wait() == 0
    assert site.ask("SELECT claimed_by FROM job") == [None]
    site.slack.faults.clear()
    site.start()
    wait_for(lambda: not jobs(site))
    texts, files = contents(chair.messages(CHANNEL))
    assert set(files.values()) == {1}
    assert sum("*Edition 0.1* of the white" in each for each in texts) == 1


def test_a_killed_backup_leaves_nothing_and_is_made_again(site, rounds):
    migrate.upgrade(site.url)
    with site.database.begin() as session:
        now = system_clock()
        rows = [{"key": f"row:{each}", "received_at": now} for each in range(50_000)]
        insert_all_new(session, InboundRow, rows)
    folder, seen = site.folder / "backups", set()
    environment = environment_of(site.slack, site.url, channel=CHANNEL)
    with nursery(environment, site.folder, lease=LEASE_SECONDS) as bear:
        for _ in [*rounds, *rounds]:
            pid = bear()
            wait_for(lambda: {*folder.glob(".*")} - seen)  # noqa: B023
            os.kill(pid, signal.SIGKILL)
            seen |= {*folder.glob(".*")}
            assert not [*folder.glob("*.zip")]

        bear()
        wait_for(lambda: [*folder.glob("*.zip")])

    (backup,) = folder.iterdir()
    archives.load(f"sqlite:///{site.folder}/restored.db", backup)
    assert archives.read_manifest(backup).rows["inbound"] >= len(rows)
