"""Per-group numbering has no gaps or duplicates under concurrency."""

import os
import subprocess
import sys
import threading
from contextlib import suppress
from datetime import UTC, datetime

import pytest

from bot.domain.common.errors import NotSavedError
from bot.domain.common.references import RecordKind
from bot.domain.group.models import Sig
from bot.domain.practices import Practice, PracticeContent
from storage.common.database import open_database
from storage.group import sigs
from storage.practices import records as practices

from support import simulated_time
from support.paths import ROOT

pytestmark = pytest.mark.extended

NOW = datetime(2026, 11, 21, 12, tzinfo=UTC)


@pytest.fixture(autouse=True)
def long_timeouts(monkeypatch):
    # These tests are about numbers, not about how long a busy machine takes.
    monkeypatch.setattr("storage.common.engines.BUSY_MILLISECONDS", 20_000)


class _RollbackError(Exception):
    pass


def submit(database, sig_id, nonce, *, fail=False):
    with database.begin() as session:
        content = PracticeContent(title=f"Practice {nonce}")
        draft = practices.add_draft(
            session, Practice(sig_id=sig_id, content=content), nonce
        )
        number = sigs.next_number(session, sig_id, RecordKind.PRACTICE)
        practices.submit(session, draft.submit(number, NOW), nonce)
        if fail:
            raise _RollbackError


def all_numbers(database, sig_id):
    with database.read() as session:
        return [
            practice.number for practice in practices.list_numbered(session, sig_id)
        ]


def add_group(database):
    with database.begin() as session:
        return sigs.add(session, Sig()).id


def test_numbers_are_per_kind_and_group(database):
    one = add_group(database)
    other = add_group(database)

    with database.begin() as session:
        numbers = [
            sigs.next_number(session, one, RecordKind.PRACTICE),
            sigs.next_number(session, one, RecordKind.PRACTICE),
            sigs.next_number(session, one, RecordKind.MEETING),
            sigs.next_number(session, other, RecordKind.PRACTICE),
        ]

    assert numbers == [1, 2, 1, 1]


def test_rolled_back_number_is_reused(database):
    sig_id = add_group(database)
    with pytest.raises(_RollbackError):
        submit(database, sig_id, "first", fail=True)

    submit(database, sig_id, "second")

    assert all_numbers(database, sig_id) == [1]


def submit_with_retries(database, sig_id, nonce, *, fail):
    """Submit, and retry while the database is busy."""
    for _ in range(10):
        with suppress(NotSavedError):
            return submit(database, sig_id, nonce, fail=fail)
    return submit(database, sig_id, nonce, fail=fail)


def test_concurrent_submissions_leave_no_gaps(database):
    sig_id = add_group(database)
    start = threading.Barrier(50)
    unexpected = []

    def one(index):
        fails = index % 5 == 0
        try:
            start.wait()
            submit_with_retries(database, sig_id, f"n{index}", fail=fails)
        except _RollbackError:
            pass
        except Exception as error:  # noqa: BLE001 - reported by the assertion
            unexpected.append(error)

    threads = [threading.Thread(target=one, args=(index,)) for index in range(50)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()

    assert not unexpected
    assert all_numbers(database, sig_id) == list(range(1, 41))


def test_concurrent_duplicate_submissions_create_one_practice(database):
    sig_id = add_group(database)
    with database.begin() as session:
        draft = Practice(sig_id=sig_id, content=PracticeContent(title="Once"))
        practices.add_draft(session, draft, "the nonce")
    start = threading.Barrier(10)
    seen = []

    def click():
        start.wait()
        with database.begin() as session:
            draft = practices.by_nonce(session, sig_id, "the nonce")
            if draft.number is None:
                number = sigs.next_number(session, sig_id, RecordKind.PRACTICE)
                draft = practices.submit(
                    session, draft.submit(number, NOW), "the nonce"
                )
            seen.append(draft.number)

    threads = [threading.Thread(target=click) for _ in range(10)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    submit(database, sig_id, "another")

    assert seen == [1] * 10
    assert all_numbers(database, sig_id) == [1, 2]


_SCRIPT = """
import sys
sys.path.insert(0, sys.argv[1])
sys.path[:0] = [sys.argv[1] + "/tests", sys.argv[1] + "/tests/common/storage"]
from test_numbers import submit
from storage.common import engines
from storage.common.database import open_database
engines.BUSY_MILLISECONDS = 20_000
database = open_database(sys.argv[2])
for index in range(40):
    submit(database, int(sys.argv[3]), f"{sys.argv[4]}-{index}")
database.close()
"""


@pytest.mark.slow
def test_two_processes_share_sqlite_file_without_gaps(sqlite_url):
    database = open_database(sqlite_url)
    sig_id = add_group(database)

    processes = [
        subprocess.Popen(  # noqa: S603
            [sys.executable, "-c", _SCRIPT, str(ROOT), sqlite_url, str(sig_id), name],
            env=os.environ | simulated_time.subprocess_environment(),
            stderr=subprocess.PIPE,
            text=True,
        )
        for name in ("one", "other")
    ]
    errors = [process.communicate()[1] for process in processes]

    assert errors == ["", ""]
    assert all_numbers(database, sig_id) == list(range(1, 81))
    database.close()
