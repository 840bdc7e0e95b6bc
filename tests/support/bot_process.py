"""`convenor run` with generous time limits; it reports incoming Slack requests."""

from contextlib import contextmanager

from bot import app, metrics
from bot.cli import application as cli
from storage.common import engines

REQUEST_MARKER = "Slack asks."


class ReportingInFlight(metrics.InFlight):
    @contextmanager
    def track(self):
        with super().track():
            print(REQUEST_MARKER, flush=True)  # noqa: T201 - the test waits for it
            yield


def main() -> None:
    metrics.InFlight = ReportingInFlight
    engines.BUSY_MILLISECONDS = 60_000
    app.DRAIN_SECONDS = 60
    cli.main()


if __name__ == "__main__":
    main()
