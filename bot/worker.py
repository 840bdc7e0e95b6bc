"""A background thread that is woken by requests and by the scheduler."""

import logging
import threading
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor

from bot.domain.common.errors import NotSavedError

logger = logging.getLogger(__name__)


class BackgroundWorker:
    """Runs ``deliver`` in its own thread whenever it is woken or ticked.

    On a tick, the jobs that ``prepare`` yields run first; a failing job blocks neither
    the other jobs nor delivery. ``before`` and ``after`` are called around each round.
    Rounds are skipped unless ``is_allowed``.
    """

    def __init__(
        self,
        deliver: Callable[[], object],
        prepare: Callable[[], Iterable[Callable[[], object]]] = tuple,
        *,
        before: Callable[[], object] = tuple,
        after: Callable[[], object] = tuple,
        is_allowed: Callable[[], bool] = lambda: True,
    ) -> None:
        self._is_allowed = is_allowed
        self._deliver = deliver
        self._prepare = prepare
        self._before = before
        self._after = after
        self._pool = ThreadPoolExecutor(1, thread_name_prefix="worker")
        self._queued = threading.Event()
        self._ticked = threading.Event()

    def wake(self) -> None:
        """Request a round; requests made before it begins are merged."""
        if not self._queued.is_set():
            self._queued.set()
            try:
                self._pool.submit(self._run)
            except RuntimeError:
                return  # shutting down: the rows wait for the next start

    def tick(self) -> None:
        """Request a round that includes the ``prepare`` jobs."""
        self._ticked.set()
        self.wake()

    def close(self) -> None:
        """Finish the current round and start no more."""
        self._pool.shutdown(wait=True, cancel_futures=True)

    def _run(self) -> None:
        self._before()
        self._queued.clear()
        if not self._is_allowed():
            return
        if self._ticked.is_set():
            self._ticked.clear()
            _run_guarded("Planning", self._plan)
        _run_guarded("Delivery", self._deliver)
        self._after()

    def _plan(self) -> None:
        for task in self._prepare():
            _run_guarded("Planning", task)


def _run_guarded(name: str, task: Callable[[], object]) -> None:
    try:
        task()
    except NotSavedError:
        logger.warning("The database is not writable; %s is postponed.", name.lower())
    except Exception:
        # Top of the thread: there is no caller to report the error to.
        logger.exception("%s failed.", name)
