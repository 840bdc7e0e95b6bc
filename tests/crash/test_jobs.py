"""Kills during long jobs: nothing is lost, duplicated or left unanswered."""

from collections import Counter

import pytest

from bot.cli.demo_group import SAMPLE
from bot.domain.common.clock import system_clock
from bot.domain.common.jobs import MAX_ATTEMPTS
from bot.services import exchange
from bot.services.group import setup
from storage.common import archives
from storage.common.statements import insert_all_new
from storage.tables import InboundRow
from templates.imports.spreadsheets import SAVE

from support.groups import TEAM, onboard
from support.paper.scenarios_papers import write_outlook
from support.processes import environment_of, wait_for
from support.slack.fault_injection import CHANNEL, WRITERS

pytestmark = [
    pytest.mark.timeout(900),
    pytest.mark.parametrize("deployment", ["sqlite", "postgresql"], indirect=True),
]
LEASE_SECONDS = 6
ROWS = 200


@pytest.fixture
def chair(deployment):
    return deployment.slack.person("UCHAIR")


@pytest.fixture
def rounds(kills):
    return range(max(1, kills // 10))


@pytest.fixture
def restart_bots(deployment, fork_server):
    """A function that kills and restarts the bots; on PostgreSQL two compete."""
    exchange.import_file(deployment.database, system_clock, SAMPLE)
    channel = {"team_id": TEAM, "channel_id": CHANNEL, "zone": "UTC"}
    setup.set_up(deployment.database, **channel, chairs=["UCHAIR"], name="Group")
    onboard(deployment.database, CHANNEL, *WRITERS)
    environment = environment_of(deployment.slack, deployment.url, channel=CHANNEL)
    with fork_server.spawner(
        environment, deployment.folder, lease=LEASE_SECONDS
    ) as spawn_bot:
        bots = [spawn_bot() for _ in range(1 if deployment.database.is_sqlite else 2)]

        def kill():
            for bot in bots:
                bot.kill()
            bots[:] = [spawn_bot() for _ in bots]

        deployment.slack.wait_for_bot()
        yield kill


def kill_at_each_step(deployment, kill, progress, start):
    """Start a job, kill the bots whenever it makes progress, then let it finish."""
    deployment.slack.wait_for_bot()
    # The job that prepared this one may not have been cleared yet.
    wait_for(lambda: not jobs(deployment))
    before = progress()
    kills = 0
    start()
    wait_for(lambda: jobs(deployment) or progress() != before)
    while kills < MAX_ATTEMPTS - 1 and jobs(deployment):
        wait_for(lambda: progress() != before or not jobs(deployment))  # noqa: B023
        if jobs(deployment):
            kill()
            kills = kills + 1
            before = progress()
    wait_for(lambda: not jobs(deployment))
    assert kills
    print(f"{kills} kills")  # noqa: T201


def jobs(deployment):
    return deployment.query("SELECT attempts FROM job")


def contents(messages):
    """Return the texts and file names of the non-ephemeral messages."""
    public = [message for message in messages if not message.ephemeral]
    files = Counter(file.name for message in public for file in message.files)
    return [message.text for message in public], files


def test_draft_is_posted_once(deployment, restart_bots, chair, rounds):
    deployment.slack.faults.latency(0.2)

    def progress():
        return contents(chair.messages(CHANNEL))

    def start():
        chair.command("/whitepaper", "draft", channel=CHANNEL)

    for done in rounds:
        kill_at_each_step(deployment, restart_bots, progress, start)

        texts, files = progress()
        assert sum("*Edition 0.1* of the white" in text for text in texts) == done + 1
        assert not [text for text in texts if "Creating a draft" in text]
        assert {"pdf", "docx", "md"} <= {name.rpartition(".")[2] for name in files}
        assert set(files.values()) == {done + 1}
    assert len(deployment.query("SELECT id FROM edition")) == 1


def test_export_is_sent_once(deployment, restart_bots, chair, rounds):
    chair.command("/whitepaper", "draft", channel=CHANNEL)
    wait_for(
        lambda: deployment.query("SELECT id FROM edition") and not jobs(deployment)
    )
    deployment.slack.faults.latency(0.2)

    def progress():
        return contents(chair.direct_messages())

    def start():
        chair.command("/whitepaper", "export pdf", channel=CHANNEL)

    for done in rounds:
        kill_at_each_step(deployment, restart_bots, progress, start)

        texts, files = progress()
        export_texts = [text for text in texts if "0.1" in text]
        assert files == {"white-paper-0.1.pdf": done + 1}
        assert ["as PDF." in text for text in export_texts] == [True] * (done + 1)


def preview_table(deployment, chair, name):
    """Send a table of practices, and return the message with its Save button."""
    rows = (f"{name} row {number},Finland,A summary." for number in range(ROWS))
    table = "\n".join(["Title,Country,Summary", *rows]).encode()
    chair.upload(
        deployment.slack.workspace.direct_channel(chair.id).id, "practices.csv", table
    )

    def previews():
        return [
            message
            for message in chair.direct_messages()
            if SAVE in str(message.blocks)
        ]

    deployment.slack.wait_until(previews)
    return previews()[-1]


def saved_rows(deployment, name):
    titles = deployment.query("SELECT title FROM practice_revision")
    return Counter(title for title in titles if title.startswith(f"{name} row"))


def assert_imported(deployment, chair, name):
    assert list(saved_rows(deployment, name).values()) == [1] * ROWS
    texts, _ = contents(chair.direct_messages())
    assert f"Saved: {ROWS} rows." in texts[-1]


def test_table_is_imported_once(deployment, restart_bots, chair, rounds):
    for name in (f"Table {number}" for number in rounds):
        preview = preview_table(deployment, chair, name)

        kill_at_each_step(
            deployment,
            restart_bots,
            progress=lambda name=name: len(saved_rows(deployment, name)) // 20,
            start=lambda preview=preview: chair.press(preview, SAVE),
        )

        assert_imported(deployment, chair, name)


def test_job_resumes_immediately_after_clean_shutdown(deployment, chair):
    bot = deployment.start()
    write_outlook(deployment.database)
    deployment.slack.faults.latency(9, method="files.getUploadURLExternal")
    chair.command("/whitepaper", "draft", channel=CHANNEL)
    wait_for(lambda: deployment.query("SELECT key FROM job WHERE is_uploading"))

    bot.terminate()

    assert bot.wait() == 0
    assert deployment.query("SELECT claimed_by FROM job") == [None]
    deployment.slack.faults.clear()
    deployment.start()
    wait_for(lambda: not jobs(deployment))
    texts, files = contents(chair.messages(CHANNEL))
    assert set(files.values()) == {1}
    assert sum("*Edition 0.1* of the white" in text for text in texts) == 1


def test_killed_backup_leaves_no_files_and_is_retried(deployment, fork_server, rounds):
    with deployment.database.begin() as session:
        now = system_clock()
        rows = [
            {"key": f"row:{number}", "received_at": now} for number in range(50_000)
        ]
        insert_all_new(session, InboundRow, rows)
    folder = deployment.folder / "backups"
    seen = set()
    environment = environment_of(deployment.slack, deployment.url, channel=CHANNEL)
    with fork_server.spawner(
        environment, deployment.folder, lease=LEASE_SECONDS
    ) as spawn_bot:
        for _ in [*rounds, *rounds]:
            bot = spawn_bot()
            wait_for(lambda: {*folder.glob(".*")} - seen)  # noqa: B023
            bot.kill()
            seen |= {*folder.glob(".*")}
            assert not [*folder.glob("*.zip")]

        spawn_bot()
        wait_for(lambda: [*folder.glob("*.zip")])

    (backup,) = folder.iterdir()
    archives.load(f"sqlite:///{deployment.folder}/restored.db", backup)
    assert archives.read_manifest(backup).rows["inbound"] >= len(rows)
