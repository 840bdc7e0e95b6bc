"""`convenor demo`: the bot and a local Slack in one process."""

import contextlib
import signal
import sys
import tempfile
import threading
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, time, timedelta
from pathlib import Path
from typing import Annotated, Any, NamedTuple

import typer
from starlette.routing import Mount, Router

from bot import app as composition
from bot.app import Convenor
from bot.cli import demo_group, demo_steps, first_day, story
from bot.cli.demo_group import CAST, CHAIR, CHANNEL, ZONE
from bot.cli.environment import ignore_proxy
from bot.cli.story import DemoStage, SimulatedClock
from bot.domain.common.clock import Clock, system_clock
from bot.domain.common.errors import ConvenorError
from bot.domain.common.places.zones import resolve, zone_of
from bot.features.registry import HELP
from bot.playground import manifest
from bot.playground.mailbox import LocalMailbox
from bot.playground.page import endpoints
from bot.playground.server import Playground
from bot.settings import load
from bot.slack import scopes
from bot.web import routes
from storage import migrate
from storage.common import outbox
from storage.common.database import open_database
from templates.polls import messages as poll_messages

# The times at which messages are typically due: digests at nine in both of the members'
# time zones, reminders of the meetings at ten and two, and a poll's deadline.
_HOURS = (
    *(time(8), time(9), time(9, 45), time(10)),
    *(time(13, 45), time(14), time(17)),
)
_MORNING = time(10)
_ACK_SECONDS = 5
_SITE_PATH = "/convenor"
_MAIL_FROM = "convenor@example.org"
_FIRST_STEP = "The workspace is empty. Start as chair and type /sig setup."
_WELCOME = (
    "👋 Welcome to our group! We're eight fictional health clusters writing a "
    "white paper together, so try anything you like:\n"
    "• Type /practice to share what works in your region.\n"
    "• Type /practice list to see what others are doing.\n"
    "• Scroll up to vote on a date for our workshop.\n"
    "• Open Convenor's Home tab to see what needs your attention."
)
_PAPER_COMMENT = (
    "Here's our paper so far. Feel free to edit it, track changes or add comments, "
    "then share it here again."
)


class _LocalServices(NamedTuple):
    """The simulated Slack, the mailbox, and the place for the bot's own web pages."""

    slack: Playground
    mailbox: LocalMailbox
    site: Router


def demo(
    *,
    port: Annotated[
        int, typer.Option(help="Port to listen on; 0 picks a free one.")
    ] = 0,
    keep: Annotated[
        Path | None,
        typer.Option(help="Keep the data in this folder, not a temporary one."),
    ] = None,
    once: Annotated[
        bool, typer.Option("--once", help="Print a scripted walkthrough and exit.")
    ] = False,
    empty: Annotated[
        bool, typer.Option("--empty", help="Start with seven people and no group.")
    ] = False,
) -> None:
    """Try Convenor in a simulated Slack, empty or with a fictional sample group."""
    ignore_proxy()
    try:
        with _folder(keep, keep_temporary=once) as folder:
            if once:
                _play_first_day(folder, port)
            if not empty:
                _show_sample(folder, port, once=once)
            elif not once:
                with running_empty(
                    folder, port=port, clock=SimulatedClock(system_clock)
                ) as stage:
                    typer.echo(_FIRST_STEP)
                    _serve(stage)
    except OSError as error:
        reason = error.strerror or str(error)
        raise ConvenorError(f"The demo cannot start: {reason}.") from None


def _play_first_day(folder: Path, port: int) -> None:
    """Play the first day in a temporary database, keeping only its paper."""
    with (
        tempfile.TemporaryDirectory(prefix="convenor-") as data,
        running_empty(
            Path(data), port=port, clock=SimulatedClock(system_clock)
        ) as stage,
    ):
        first_day.play(replace(stage, folder=folder))


def _show_sample(folder: Path, port: int, *, once: bool) -> None:
    if once:
        typer.echo()
    typer.echo("Creating the sample group (fictional) and its paper…")
    sys.stdout.flush()
    with running(folder, port=port, clock=SimulatedClock(system_clock)) as stage:
        typer.echo(f"The sample group's paper: {stage.paper}")
        if once:
            story.play(stage)
        else:
            _serve(stage)


def _serve(stage: DemoStage) -> None:
    typer.echo(f"Open this page in a browser: {stage.slack.url}/")
    typer.echo("Press Ctrl-C to stop.")
    sys.stdout.flush()
    _wait_for_signal()


@contextlib.contextmanager
def running(
    folder: Path, *, port: int = 0, clock: SimulatedClock
) -> Iterator[DemoStage]:
    """Run the local Slack, with the sample group, and the bot connected to it."""
    roles = {"member": demo_group.MEMBER, "chair": CHAIR}
    with _local_services(port, clock, demo_steps.SAMPLE_STEPS, roles) as services:
        slack = services.slack
        _populate(slack)
        meets_at, paper = _prepare(slack, folder, clock.now)
        group = {"convenor_channel": CHANNEL, "convenor_chairs": (CHAIR,)}
        with _bot(services, folder, clock, group) as stage:
            chair = slack.person(CHAIR)
            if meets_at is not None:
                # The announcements go first, so that the page opens on the welcome.
                stage.tick()
                stage.message(chair, poll_messages.ANSWER)
            chair.say(CHANNEL, _WELCOME)
            word = paper.with_suffix(".docx")
            markdown = paper.with_suffix(".md")
            file = word if word.exists() else markdown
            chair.upload(CHANNEL, file.name, file.read_bytes(), comment=_PAPER_COMMENT)
            yield replace(stage, paper=paper, meets_at=meets_at)


@contextlib.contextmanager
def running_empty(
    folder: Path, *, port: int = 0, clock: SimulatedClock
) -> Iterator[DemoStage]:
    """Run the local Slack with its people, a channel and the bot, but no group."""
    roles = {"chair": first_day.PEOPLE[0].user_id}
    with _local_services(port, clock, demo_steps.EMPTY_STEPS, roles) as services:
        slack = services.slack
        first_day.populate(slack)
        migrate.upgrade(_database_url(folder))
        with _bot(services, folder, clock, {}) as stage:
            slack.event(
                "member_joined_channel", user=slack.workspace.bot.id, channel=CHANNEL
            )
            yield stage


@contextlib.contextmanager
def _local_services(
    port: int, clock: SimulatedClock, steps: Sequence[str], roles: Mapping[str, str]
) -> Iterator[_LocalServices]:
    slack = Playground(
        port=port, commands=HELP.commands, events=scopes.EVENTS, clock=clock.now
    )
    # Here one process does Slack's work too, so three seconds may not be enough.
    slack.courier.timeout = slack.patience
    slack.site.triggers.lifetime = slack.patience
    slack.connect_seconds = slack.patience
    mailbox = LocalMailbox(on_receive=slack.workspace.touch)
    slack.extra_routes += endpoints.routes(
        slack,
        manifest=manifest.load_manifest(),
        steps=steps,
        roles=roles,
        mailbox=mailbox,
    )
    # Empty for now: the bot can be built only when the server's address is known.
    site = Router()
    slack.extra_routes.append(Mount(_SITE_PATH, site))
    with mailbox, slack:
        yield _LocalServices(slack, mailbox, site)


@contextlib.contextmanager
def _bot(
    services: _LocalServices,
    folder: Path,
    clock: SimulatedClock,
    group: Mapping[str, Any],
) -> Iterator[DemoStage]:
    """Run the bot; ``group`` holds the settings that preconfigure a group."""
    slack = services.slack
    settings = load(
        None,
        slack_bot_token=slack.bot_token,
        slack_app_token=slack.app_token,
        slack_api_url=slack.api_url,
        database_url=_database_url(folder),
        convenor_backups="off",
        convenor_url=f"{slack.url}{_SITE_PATH}",
        convenor_smtp_url=services.mailbox.url,
        convenor_mail_from=_MAIL_FROM,
        **group,
    )
    # The usual wait is short for Slack's sake, and too short on a busy machine.
    db = open_database(
        settings.database_url, clock=clock.now, lock_seconds=slack.patience
    )
    convenor = composition.build(settings, clock=clock.now, db=db)
    pages = routes.create(
        convenor,
        slack_over_http=False,
        has_calendars=True,
        on_started=lambda: None,
        on_stopped=lambda _: None,
    )
    services.site.mount("", pages)
    convenor.start()
    slack.next_day = lambda: _advance_one_day(clock, convenor)
    try:
        slack.wait_for_bot()
        yield DemoStage(slack=slack, tick=convenor.tick, clock=clock, folder=folder)
        _drain_events(slack)
    finally:
        convenor.close()


def _advance_one_day(clock: SimulatedClock, convenor: Convenor) -> None:
    """Advance the clock to the next morning, running due jobs along the way."""
    convenor.tick()
    now = clock.now().astimezone(zone_of(ZONE)).replace(tzinfo=None)
    days = (now.date(), now.date() + timedelta(days=1))
    last = datetime.combine(days[-1], _MORNING)
    for wall_time in (datetime.combine(day, hour) for day in days for hour in _HOURS):
        if now < wall_time <= last:
            _run_until(resolve(wall_time, ZONE).starts_at, clock, convenor)


def _run_until(end: datetime, clock: SimulatedClock, convenor: Convenor) -> None:
    """Advance the clock, stopping whenever a message is due so that none expires."""
    moment = clock.now()
    while moment < end:
        with convenor.deps.db.read() as session:
            due_at = outbox.next_due(session, moment)
        moment = min(due_at or end, end)
        clock.advance_to(moment)
        convenor.tick()


def _drain_events(slack: Playground) -> None:
    """Wait until all pending events have been delivered to the bot."""
    # Further posts by the bot would come back as events while its socket closes.
    slack.installation.events = set()
    with contextlib.suppress(TimeoutError):
        slack.wait_until(
            lambda: all(event.state != "pending" for event in slack.deliveries),
            _ACK_SECONDS,
        )


def _populate(slack: Playground) -> None:
    for user in CAST:
        slack.workspace.add_user(
            id=user.user_id,
            name=user.short_name,
            real_name=user.name,
            tz=user.zone,
            is_admin=user.user_id == CHAIR,
            is_restricted=user.is_guest,
        )
    slack.workspace.add_user(
        id="UOTHER",
        name="other-network",
        real_name="Visitor from another network",
        tz="Europe/Vienna",
        team_id="TOTHER",
    )
    members = [user.user_id for user in CAST] + ["UOTHER"]
    slack.workspace.add_channel(
        id=CHANNEL, name="sig-digitalisation", members=members, is_ext_shared=True
    )


def _prepare(
    slack: Playground, folder: Path, clock: Clock
) -> tuple[datetime | None, Path]:
    """Create the group and its paper; return its next meeting and the HTML file."""
    url = _database_url(folder)
    team_id = slack.team_id
    migrate.upgrade(url)
    with contextlib.closing(open_database(url)) as database:
        meets_at = demo_group.seed(database, clock, team_id=team_id)
        paper = demo_group.write_paper(database, clock, team_id=team_id, folder=folder)
    return meets_at, paper


def _database_url(folder: Path) -> str:
    return f"sqlite:///{folder / 'convenor.db'}"


@contextlib.contextmanager
def _folder(keep: Path | None, *, keep_temporary: bool) -> Iterator[Path]:
    if keep is not None:
        keep.mkdir(parents=True, exist_ok=True)
        yield keep.resolve()
    elif keep_temporary:
        yield Path(tempfile.mkdtemp(prefix="convenor-"))
    else:
        with tempfile.TemporaryDirectory(prefix="convenor-") as folder:
            yield Path(folder)


def _wait_for_signal() -> None:
    stop = threading.Event()
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: stop.set())
    stop.wait()
