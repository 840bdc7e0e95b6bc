"""`convenor run`: the bot as a service."""

import logging
import os
import signal
import socket
import threading

import uvicorn

from bot import app as composition
from bot import settings as bot_settings
from bot.settings import Settings, SettingsError
from bot.web import routes

logger = logging.getLogger(__name__)
# uvicorn waits this long for HTTP requests before the bot itself is drained; both
# together stay below the ten seconds that most supervisors grant.
_HTTP_DRAIN_SECONDS = 2


def run() -> None:
    """Run the bot until it is stopped (SIGTERM or Ctrl-C)."""
    settings = bot_settings.load()
    configure_logging(settings.log_level)
    serve(settings)


def serve(settings: Settings) -> None:
    """Run the bot; uvicorn owns this thread and the signals."""
    with _listen(settings.host, settings.port) as listener:
        _serve(settings, listener)


def _serve(settings: Settings, listener: socket.socket) -> None:
    convenor = composition.build(settings, checks_clock=True)
    drained: list[bool] = []
    server = uvicorn.Server(
        uvicorn.Config(
            routes.create(
                convenor,
                slack_over_http=not settings.uses_socket,
                has_calendars=settings.convenor_url is not None,
                on_started=lambda: logger.info("Convenor is running."),
                on_stopped=drained.append,
            ),
            host=settings.host,
            port=settings.port,
            ws="none",
            log_config=None,
            access_log=False,
            server_header=False,
            timeout_graceful_shutdown=_HTTP_DRAIN_SECONDS,
        )
    )
    # uvicorn raises the signal again after a clean stop; here it means success.
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, lambda *_: None)
    server.run(sockets=[listener])
    if drained == [False]:
        # A stuck listener would keep the process alive indefinitely. Its work is in the
        # database and resumes after the next start.
        logger.warning(
            "Stopped with unfinished work (%s threads).", threading.active_count()
        )
        os._exit(0)


def _listen(host: str, port: int) -> socket.socket:
    """Bind the port before anything else starts.

    Raises:
        SettingsError: it is in use, or the address is not one of this machine's.
    """
    try:
        return socket.create_server((host, port))
    except OSError as error:
        reason = (error.strerror or str(error)).lower()
        line = f"HOST {host} and PORT {port}: {reason}; see .env.example"
        raise SettingsError(line) from None


def configure_logging(level: str) -> None:
    """Log to standard error; keep frameworks from printing requests."""
    logging.basicConfig(
        level=level, format="%(asctime)s %(levelname)s %(name)s %(message)s", force=True
    )
    # Bolt and the SDK print whole requests at INFO (bad signature) and at DEBUG.
    for name in ("slack_bolt", "slack_sdk", "apscheduler", "uvicorn", "alembic"):
        logging.getLogger(name).setLevel(logging.WARNING)
