"""Parsers run in child processes, so a runaway one affects only its caller."""

import os
import resource
import signal
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import pytest

from bot.domain.common.errors import UnavailableError
from bot.sandbox import LimitExceededError, Sandbox, limited, run_on_text

from support import runaway_functions

pytestmark = pytest.mark.extended


@pytest.fixture
def sandbox():
    with closing(Sandbox(megabytes=400)) as pool:
        yield pool


def test_child_runs_function_and_is_reused(sandbox):
    assert sandbox.run(os.getpid) == sandbox.run(os.getpid) != os.getpid()
    assert sandbox.run(int, "ff", base=16) == 255


@pytest.mark.slow
def test_nested_parsers_share_one_child():
    first, second = runaway_functions.outer()

    assert first == second != os.getpid()


@pytest.mark.parametrize("index", range(len(runaway_functions.ERRORS)))
def test_errors_are_reraised_in_parent(sandbox, index):
    expected = runaway_functions.ERRORS[index]

    with pytest.raises(type(expected)) as raised:
        sandbox.run(runaway_functions.fail, index)

    assert str(raised.value) == str(expected)
    assert vars(expected).items() <= vars(raised.value).items()


@pytest.mark.parametrize(
    "function",
    [
        runaway_functions.allocate,
        runaway_functions.recurse,
        runaway_functions.return_huge_result,
    ],
)
def test_memory_limit_is_enforced_and_pool_recovers(sandbox, function):
    with pytest.raises(LimitExceededError, match="too large or too complex") as raised:
        sandbox.run(function)

    assert set(raised.value.fields) == {"file"}
    assert sandbox.run(len, b"next") == 4


@pytest.mark.slow
@pytest.mark.parametrize(
    "function", [runaway_functions.backtrack, runaway_functions.sleep]
)
def test_time_limit_is_enforced_and_pool_recovers(function):
    with closing(Sandbox(seconds=0.3, children=1)) as sandbox:
        with pytest.raises(LimitExceededError):
            sandbox.run(function)

        assert sandbox.run(len, b"next") == 4


def test_terminated_child_asks_for_retry(sandbox):
    with pytest.raises(UnavailableError, match="send it again"):
        sandbox.run(runaway_functions.terminate_self)


def test_dead_idle_child_is_replaced(sandbox):
    pid = sandbox.run(os.getpid)
    os.kill(pid, signal.SIGKILL)
    os.waitid(os.P_PID, pid, os.WEXITED | os.WNOWAIT)

    assert sandbox.run(os.getpid) != pid


def test_threads_share_two_children(sandbox):
    with ThreadPoolExecutor(10) as pool:
        results = [
            *pool.map(
                lambda n: sandbox.run(runaway_functions.write_to_stdout, n), range(100)
            )
        ]

    assert [value for value, _ in results] == [*range(100)]
    assert len({pid for _, pid in results}) <= 2


def test_only_long_text_is_parsed_in_child():
    assert run_on_text(runaway_functions.parser_pid, "short") == os.getpid()
    assert run_on_text(runaway_functions.parser_pid, "long " * 1000) != os.getpid()


@pytest.mark.slow
@pytest.mark.parametrize(
    "function", [runaway_functions.backtrack, runaway_functions.allocate]
)
def test_limited_enforces_then_restores_limits(function, monkeypatch):
    monkeypatch.setattr("bot.sandbox.CPU_SECONDS", 0.3)
    before = resource.getrlimit(resource.RLIMIT_AS)

    with pytest.raises(LimitExceededError), limited(0):
        function()

    assert resource.getrlimit(resource.RLIMIT_AS) == before
    assert signal.getitimer(signal.ITIMER_PROF) == (0, 0)
