"""Runs the model in a child process, which starts on demand and exits when idle."""

import atexit
import logging
import pickle
import subprocess
import sys
import threading
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any

from bot.domain.common.errors import ConvenorError, UnavailableError
from bot.domain.common.vectors import Nearest
from bot.embeddings import files
from bot.memory import budget
from bot.sandbox import child_environment

logger = logging.getLogger(__name__)

MEGABYTES = 230
# Generous, because the first request also has to start the process and load the model.
PATIENT_SECONDS = 60
# A series of searches loads the model once, and an idle bot gets its memory back.
_IDLE_SECONDS = 600
# Otherwise every search would wait for a missing or damaged model to fail again.
_RETRY_SECONDS = 300
_RESERVATION = "search model"
# More threads cost memory, and would take the bot's core.
_ONE_THREAD = {"OPENBLAS_NUM_THREADS": "1", "VECLIB_MAXIMUM_THREADS": "1"}
_FAILED = (
    "The search model stopped unexpectedly. Its files may be corrupt, or of an "
    "unsupported model. Run: convenor model download"
)


class ModelBusyError(UnavailableError):
    """The model is starting or waiting for memory, and should answer soon."""

    def __init__(self) -> None:
        super().__init__("The search model is busy.")


class SearchModel:
    """A model that any thread may use; ``name`` is empty while it is off.

    Its methods raise ``ModelBusyError``, or another ``ConvenorError`` if it is missing
    or has failed.
    """

    def __init__(self, *, idle_seconds: float = _IDLE_SECONDS) -> None:
        self.name = ""
        self._idle_seconds = idle_seconds
        self._process: Any = None
        self._failure = ""
        self._retry_at = 0.0
        # One thread owns the pipes, so a caller can stop waiting at any time.
        self._requests = ThreadPoolExecutor(1, thread_name_prefix="search model")
        atexit.register(self.stop)

    def use(self, name: str) -> None:
        """Switch to the model with this name or folder, without starting it."""
        self.stop()
        self.name = name
        self._retry_at = 0

    def encode(self, text: str) -> bytes:
        """Return the vector of a text."""
        vector: bytes = self._request(PATIENT_SECONDS, "encode", text)
        return vector

    def nearest(
        self, text: str, records: Sequence[bytes], *, seconds: float
    ) -> list[Nearest]:
        """Return each record's passage that is most similar to a text."""
        results: list[Nearest] = self._request(seconds, "nearest", text, records)
        return results

    def stop(self) -> None:
        """End the process; the next request starts it again."""
        process = self._process
        self._process = None
        if process is not None:
            process.kill()
            process.wait()
            budget.reserve(_RESERVATION, 0)

    def _request(self, seconds: float, method: str, *arguments: object) -> Any:
        future = self._requests.submit(self._exchange, method, arguments)
        try:
            return future.result(seconds)
        except TimeoutError:
            future.cancel()
            raise ModelBusyError from None

    def _exchange(self, method: str, arguments: object) -> Any:
        if time.monotonic() < self._retry_at:
            raise UnavailableError(self._failure)
        process = self._process
        is_new = process is None or process.poll() is not None
        if is_new:
            process = self._start()
        watchdog = threading.Timer(PATIENT_SECONDS, process.kill)
        watchdog.start()
        try:
            pickle.dump((method, arguments), process.stdin)
            process.stdin.flush()
            return pickle.load(process.stdout)  # noqa: S301 - from our own child
        except OSError, ValueError, EOFError, pickle.UnpicklingError:
            was_stopped = self._process is not process
            self.stop()
            if was_stopped or not is_new:  # a new process may well succeed
                raise ModelBusyError from None
            self._pause(_FAILED)
            raise UnavailableError(_FAILED) from None
        finally:
            watchdog.cancel()

    def _start(self) -> Any:
        try:
            folder = files.locate(self.name)
        except (ConvenorError, OSError) as error:
            self._pause(str(error))
            raise UnavailableError(str(error)) from None
        if not budget.borrow(_RESERVATION, MEGABYTES, give_back=self.stop):
            raise ModelBusyError
        command = [sys.executable, "-P", "-m", "bot.embeddings.child"]
        try:
            process = subprocess.Popen(  # noqa: S603 - our own program, no shell
                [*command, str(folder), str(self._idle_seconds)],
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=subprocess.DEVNULL,  # a traceback may quote people's text
                env=child_environment() | _ONE_THREAD,
                start_new_session=True,  # Ctrl-C is for the parent to handle
            )
        except OSError:
            budget.reserve(_RESERVATION, 0)
            raise ModelBusyError from None
        self._process = process
        threading.Thread(target=self._clean_up, args=(process,), daemon=True).start()
        return process

    def _clean_up(self, process: Any) -> None:
        """Wait for the process to end, then close its pipes and release its memory."""
        process.wait()
        with suppress(OSError):
            process.stdin.close()
        process.stdout.close()
        if self._process is process:
            budget.reserve(_RESERVATION, 0)

    def _pause(self, failure: str) -> None:
        if failure != self._failure:
            logger.warning("Search is using words only. %s", failure)
        self._failure = failure
        self._retry_at = time.monotonic() + _RETRY_SECONDS


search_model = SearchModel()
