"""Runs parsers in child processes, with limits on time and memory.

A file that takes too much costs only its sender: the bot keeps answering. This
protects against runaway parsing; it is not a security boundary against native code.

A child is reused while files keep coming, because starting one and importing a parser
takes far longer than parsing a usual file. The kernel enforces the limits, so they
hold inside C code too, and after the parent has been killed.

Parsing is a heavy job of ``bot.memory``. While another one runs, a small child tries
the job first, so that a short text or a usual file does not wait.
"""

import atexit
import io
import logging
import os
import pickle
import resource
import select
import signal
import subprocess
import sys
import threading
import time
import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import wraps
from pathlib import Path
from typing import Any

from bot.domain.common.errors import ConvenorError, InvalidInputError, UnavailableError
from bot.memory import VIRTUAL, budget, process_megabytes, release_unused

logger = logging.getLogger(__name__)

CPU_SECONDS = 30
# With the bot itself and the search model, the largest upload then fits the budget.
MEGABYTES = 380
CHILDREN = 2
# The quick child runs beside a heavy job, such as a PDF export, so it must stay small.
# A file that needs more waits its turn.
_QUICK_SECONDS = 3
_QUICK_MEGABYTES = 130
_COMMAND_MEGABYTES = 1000
# Elapsed time is limited too, generously: a busy machine is not the file's fault.
_ELAPSED_PER_CPU_SECOND = 10
# The result is unpickled in the bot itself, where the child's limits don't apply.
_MAX_RESULT_BYTES = 40_000_000
_IDLE_SECONDS = 60
# A job that takes longer gets a lower priority, and its child is not reused.
_USUAL_SECONDS = 3
# A child that has grown larger is replaced, or the next file would have little room.
_USUAL_MEGABYTES = 250
_NICE = 10
# Our text parsers take at most about 50 ms for this many characters.
_SHORT_TEXT = 4000
# A fixed limit would keep the operator from importing a large group's archive.
_MEGABYTES_PER_MEGABYTE = 100
_KILLED_BY_LIMIT = {
    *(-signal.SIGPROF, -signal.SIGALRM),
    *(-signal.SIGKILL, -signal.SIGSEGV, -signal.SIGABRT),  # out of memory or stack
}
_BUSY = "I'm busy reading other files. Please send yours again in a minute."
_INTERRUPTED = "I was interrupted while reading this file. Please send it again."
_in_child = threading.Event()


class LimitExceededError(InvalidInputError):
    """Parsing took more time or memory than allowed."""

    def __init__(self) -> None:
        message = (
            "This file is too large or too complex for me to read. Please send a "
            "smaller one with only the part you need."
        )
        super().__init__({"file": message})


class Sandbox:
    """A bounded pool of child processes that any thread may use."""

    def __init__(
        self,
        *,
        seconds: float = CPU_SECONDS,
        megabytes: int = MEGABYTES,
        children: int = CHILDREN,
    ) -> None:
        self._seconds = seconds
        self._megabytes = megabytes
        self._slots = threading.BoundedSemaphore(children)
        self._idle: list[_Child] = []
        atexit.register(self.close)

    def run[**P, T](
        self, function: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs
    ) -> T:
        """Call a module-level function in a child, and return or raise what it does.

        Its arguments and its result must be picklable.

        Raises:
            LimitExceededError: it took too much time or memory.
            UnavailableError: no child became free, or the child was stopped.
        """
        if _in_child.is_set():
            return function(*args, **kwargs)
        job = pickle.dumps((function, args, kwargs))
        if not self._slots.acquire(timeout=4 * self._seconds):
            raise UnavailableError(_BUSY)
        try:
            response = self._execute(job)
        finally:
            self._slots.release()
        result: T
        result, error = pickle.loads(response)  # noqa: S301 - from our own child
        if isinstance(error, LimitExceededError):
            logger.warning("A file took too much memory to read.")
        if error is not None:
            raise error
        return result

    def close(self) -> None:
        """End the idle children."""
        while child := self._pop_idle():
            child.close()

    def _pop_idle(self) -> _Child | None:
        with suppress(IndexError):
            return self._idle.pop()
        return None

    def _execute(self, job: bytes) -> bytes:
        while (child := self._pop_idle()) and not child.is_ready():
            child.close()
        child = child or _Child(self._seconds, self._megabytes)
        is_reusable = False
        try:
            response, is_reusable = child.execute(job)
        finally:
            if is_reusable:
                self._idle.append(child)
            else:
                child.close()
        return response


def child_environment() -> dict[str, str]:
    """Return the environment in which a child imports the same modules as we do."""
    path = os.pathsep.join(str(Path(entry).absolute()) for entry in sys.path)
    return os.environ | {"PYTHONPATH": path}


class _Child:
    def __init__(self, seconds: float, megabytes: int) -> None:
        program = f"from bot.sandbox import serve; serve({seconds}, {megabytes})"
        self._process = subprocess.Popen(  # noqa: S603 - our own program, no shell
            [sys.executable, "-P", "-c", program],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,  # libraries quote the file in their warnings
            env=child_environment(),
            start_new_session=True,  # Ctrl-C is for the parent to handle
        )
        # While a limit is enforced, only the quick parser runs, and its job is retried.
        budget.count(self._process, is_expendable=True)
        self._pipes: Any = self._process.stdin, self._process.stdout
        self._last_used = time.monotonic()

    def is_ready(self) -> bool:
        """Return whether it is alive, and not about to end for being idle."""
        is_recent = time.monotonic() - self._last_used < _IDLE_SECONDS / 2
        return is_recent and self._process.poll() is None

    def execute(self, job: bytes) -> tuple[bytes, bool]:
        """Return the pickled outcome, and whether the child can take another job."""
        requests, responses = self._pipes
        try:
            pickle.dump(job, requests)
            requests.flush()
            response: tuple[bytes, bool] = pickle.load(responses)  # noqa: S301 - as above
        except OSError, EOFError, pickle.UnpicklingError:
            code = self._process.wait()
            logger.warning("The process that read a file ended with %s.", code)
            if code in _KILLED_BY_LIMIT:
                raise LimitExceededError from None
            raise UnavailableError(_INTERRUPTED) from None
        self._last_used = time.monotonic()
        return response

    def close(self) -> None:
        """End it; an idle one is given a moment to exit by itself."""
        for pipe in self._pipes:
            with suppress(OSError):
                pipe.close()
        with suppress(subprocess.TimeoutExpired):
            self._process.wait(1)
        self._process.kill()
        self._process.wait()


_quick = Sandbox(seconds=_QUICK_SECONDS, megabytes=_QUICK_MEGABYTES, children=1)
_heavy = Sandbox(children=1)


def run[**P, T](function: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs) -> T:
    """Like ``Sandbox.run``, but within the memory budget."""
    if _in_child.is_set():
        return function(*args, **kwargs)
    if budget.is_busy:
        # Parsers report a lack of memory in many ways, so only a success counts.
        with suppress(Exception):
            return _quick.run(function, *args, **kwargs)
    with budget.heavy_job():
        return _heavy.run(function, *args, **kwargs)


@contextmanager
def exclusive() -> Iterator[None]:
    """Run another kind of heavy job, with the memory of the idle parsers."""
    with budget.heavy_job():
        _heavy.close()
        _quick.close()
        release_unused()
        yield


def run_on_text[T](function: Callable[[str], T], text: str) -> T:
    """Like ``run``, but parse a short text here: a modal cannot wait for a child."""
    return function(text) if len(text) <= _SHORT_TEXT else run(function, text)


def isolated[**P, T](function: Callable[P, T]) -> Callable[P, T]:
    """Decorate a module-level parser so that every call of it goes through ``run``."""

    @wraps(function)
    def call(*args: P.args, **kwargs: P.kwargs) -> T:
        if _in_child.is_set():
            return function(*args, **kwargs)
        return run(call, *args, **kwargs)

    return call


class _OutOfTime(BaseException):
    """Not an ``Exception``, so that no parser mistakes it for bad input."""


@contextmanager
def limited(file_bytes: int) -> Iterator[None]:
    """Limit this process's CPU time and memory, in proportion to a file's size.

    For commands that load a whole group or backup in one transaction: those can be
    larger than a child allows, and the command's process serves no one else. Use it
    in the main thread only, and read the file first: ``read(n)`` reserves ``n`` bytes.

    Raises:
        LimitExceededError: the block took too much; its transaction is rolled back.
    """

    def interrupt(*_: object) -> None:
        raise _OutOfTime

    size = file_bytes / 10**6
    megabytes = process_megabytes(VIRTUAL) + _COMMAND_MEGABYTES
    megabytes += size * _MEGABYTES_PER_MEGABYTE
    soft, hard = resource.getrlimit(resource.RLIMIT_AS)
    handler = signal.signal(signal.SIGPROF, interrupt)
    if soft == resource.RLIM_INFINITY and process_megabytes(VIRTUAL):
        resource.setrlimit(resource.RLIMIT_AS, (int(megabytes * 10**6), hard))
    signal.setitimer(signal.ITIMER_PROF, CPU_SECONDS * (1 + size))
    try:
        yield
    except _OutOfTime, MemoryError:
        raise LimitExceededError from None
    finally:
        signal.setitimer(signal.ITIMER_PROF, 0)
        signal.signal(signal.SIGPROF, handler)
        resource.setrlimit(resource.RLIMIT_AS, (soft, hard))


def serve(seconds: float, megabytes: int) -> None:
    """Run in the child: do the jobs on standard input until it closes or idles."""
    _in_child.set()
    # openpyxl imports NumPy if it can, whose buffers would use up the memory limit.
    sys.modules["numpy"] = None  # type: ignore[assignment]
    responses = os.fdopen(os.dup(sys.stdout.fileno()), "wb")
    os.dup2(sys.stderr.fileno(), sys.stdout.fileno())
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    with suppress(ValueError, OSError):  # macOS has no such limit; ours may be lower
        resource.setrlimit(resource.RLIMIT_AS, (megabytes * 10**6,) * 2)
    with suppress(OSError):  # be the first to go when the machine runs out of memory
        Path("/proc/self/oom_score_adj").write_text("1000", encoding="ascii")
    signal.signal(signal.SIGVTALRM, lambda *_: os.nice(_NICE))
    timers = {
        signal.ITIMER_VIRTUAL: _USUAL_SECONDS,
        signal.ITIMER_PROF: seconds,  # the signals of these two end the process
        signal.ITIMER_REAL: seconds * _ELAPSED_PER_CPU_SECOND,
    }
    while select.select([sys.stdin], [], [], _IDLE_SECONDS)[0]:
        try:
            job = pickle.load(sys.stdin.buffer)  # noqa: S301 - from our parent
        except EOFError:
            return
        for timer, limit in timers.items():
            signal.setitimer(timer, limit)
        response = _run_job(job)
        remaining = [signal.setitimer(timer, 0)[0] for timer in timers]
        pickle.dump(
            (response, all(remaining) and process_megabytes() < _USUAL_MEGABYTES),
            responses,
        )
        responses.flush()


def _run_job(job: bytes) -> bytes:
    try:
        function, args, kwargs = pickle.loads(job)  # noqa: S301 - from our parent
        response = _dumps((function(*args, **kwargs), None))
        if len(response) <= _MAX_RESULT_BYTES:
            return response
    except MemoryError, RecursionError:
        pass  # answered below, once the traceback has let go of the memory
    except Exception as error:  # noqa: BLE001 - raised again in the parent
        if not isinstance(error, ConvenorError):
            error.add_note("".join(traceback.format_tb(error.__traceback__)))
        try:
            return _dumps((None, error))
        except pickle.PicklingError, TypeError, AttributeError:
            return _dumps((None, RuntimeError(type(error).__name__)))
    return _dumps((None, LimitExceededError()))


class _Pickler(pickle.Pickler):
    def reducer_override(self, value: Any) -> Any:
        """Rebuild our errors without their constructors, whose arguments are gone."""
        if isinstance(value, ConvenorError):
            return _rebuild_error, (type(value), value.args), vars(value)
        return NotImplemented


def _dumps(value: object) -> bytes:
    file = io.BytesIO()
    _Pickler(file).dump(value)
    return file.getvalue()


def _rebuild_error(kind: type[Exception], args: tuple[object, ...]) -> Exception:
    return kind.__new__(kind, *args)
