"""The demo's walkthrough as plain text: what a group's members do and see."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial
from io import BytesIO
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import typer

from bot.cli.demo_group import CHANNEL, ZONE
from bot.domain.common.clock import Clock
from bot.domain.common.errors import ConvenorError
from bot.domain.meetings.reminders import working_day_before
from bot.playground.models import SlackMessage
from bot.playground.page.context import RenderContext, zone_named
from bot.playground.page.text import mrkdwn, text_content
from bot.playground.people import SimulatedUser
from bot.playground.server import Playground
from bot.slack.scopes import SAVE_ACTION_SHORTCUT
from templates.actions.formatting import DONE
from templates.meetings.rsvps import YES
from templates.whitepaper.paper_import.messages import APPLY

# Longer messages are truncated to keep the walkthrough short.
_MAX_LINES = 6
_MAX_WIDTH = 200
_DRAFT_SECONDS = 120

_TITLE = "Remote heart checks in villages without a doctor"
_ANSWERS: Mapping[str, Any] = {
    "title": _TITLE,
    "what": "A nurse visits three villages, records an ECG and talks to the "
    "cardiologist by video while the patient is there.",
    "where": "Estonia",
    "result": "412 checks in 2025; 37 people were referred to hospital in time.",
    "publish": "publish",
}
_TASK = "send the figures for the remote checks"
# Falls on the group's meeting day, and therefore on a working day.
_DUE_IN = timedelta(days=8)
_AGENDA_ITEM = "Licence for the paper"
_SENTENCE = "It is written for policymakers and for other clusters."
_SECTION = "introduction"


class SimulatedClock:
    """A clock that can be advanced, so that the walkthrough need not wait."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._ahead = timedelta()

    def now(self) -> datetime:
        """Return the current simulated time."""
        return self._clock() + self._ahead

    def advance_to(self, moment: datetime) -> None:
        """Advance to this moment, unless it has already passed."""
        self._ahead += max(moment - self.now(), timedelta())


@dataclass(frozen=True, slots=True, kw_only=True)
class DemoStage:
    """The running demo; ``tick`` runs the jobs that are due by the ``clock``.

    ``paper`` is the sample group's paper. ``meets_at`` is the group's next meeting, and
    is set only for a newly created group, since each reminder is sent only once.
    """

    slack: Playground
    tick: Callable[[], None]
    clock: SimulatedClock
    folder: Path
    paper: Path = Path()
    meets_at: datetime | None = None

    def person(self, user_id: str) -> SimulatedUser:
        """Return a demo user."""
        return self.slack.person(user_id)

    def message(self, person: SimulatedUser, *parts: str) -> SlackMessage:
        """Wait for a channel message that contains all these parts."""
        return self.wait_for(lambda: person.messages(CHANNEL), *parts)

    def ephemeral(self, person: SimulatedUser, *parts: str) -> SlackMessage:
        """Wait for an ephemeral message that contains all these parts."""
        messages = partial(person.messages, CHANNEL)
        return self.wait_for(lambda: [m for m in messages() if m.ephemeral], *parts)

    def wait_for(
        self, fetch: Callable[[], Sequence[SlackMessage]], *parts: str
    ) -> SlackMessage:
        """Wait for a message that contains all these parts."""

        def fits(message: SlackMessage) -> bool:
            return all(part in f"{message.text}{message.blocks}" for part in parts)

        matches: list[SlackMessage] = self.slack.wait_until(
            lambda: [*filter(fits, fetch())]
        )
        return matches[-1]

    def wait_for_modal(self, person: SimulatedUser, part: str) -> None:
        """Wait for a modal that contains this text."""
        self.slack.wait_until(lambda: part in str(person.view))

    def type_command(self, person: SimulatedUser, command: str, text: str = "") -> None:
        """Type a command in the channel."""
        self.narrate(person, f"types {command} {text}".rstrip() + ".")
        person.command(command, text, channel=CHANNEL)

    def narrate(self, person: SimulatedUser, narration: str, text: str = "") -> None:
        """Print what a person does, and the text that they see."""
        typer.echo(f"\n{person.user.real_name} {narration}")
        workspace = self.slack.workspace
        context = RenderContext(
            names={user.id: user.real_name for user in workspace.users.values()},
            channels={
                channel.id: channel.name for channel in workspace.channels.values()
            },
            zone=zone_named(person.user.tz),
            now=workspace.now(),
        )
        lines = [
            text_content(mrkdwn(line, context)).rstrip() for line in text.splitlines()
        ]
        for line in lines[:_MAX_LINES]:
            text_line = (
                line if len(line) <= _MAX_WIDTH else f"{line[:_MAX_WIDTH].rstrip()} …"
            )
            typer.echo(f"  | {text_line}")
        if len(lines) > _MAX_LINES:
            typer.echo(f"  | … and {len(lines) - _MAX_LINES} more lines")


def play(stage: DemoStage) -> None:
    """Play the walkthrough and print it; the paper stays in the stage's folder.

    Raises:
        ConvenorError: A step did not have the expected result.
    """
    member = stage.person("UESTONIA")
    chair = stage.person("UCHAIR")
    secretariat = stage.person("USECRETARIAT")
    chapter("Part 2. A month in the life of an established group")
    chapter("1. An idea becomes a practice")
    _share(stage, member)
    _accept(stage, member, chair)
    chapter("2. A meeting: agenda, reply and reminder")
    _propose(stage, secretariat)
    _attend(stage, member)
    chapter("3. An action item, from message to completion")
    _act(stage, chair, member)
    chapter("4. The paper: edits carry over into the next draft")
    _edit(stage, secretariat, stage.paper)
    stage.type_command(chair, "/whitepaper", "draft")
    paths = save_draft(stage, chair, "after-the-story", _TITLE, _SENTENCE)
    typer.echo(
        "\nThe end. The paper now includes the new practice and the added sentence:"
    )
    for path in paths:
        typer.echo(f"  {path}")


def _share(stage: DemoStage, author: SimulatedUser) -> None:
    stage.type_command(author, "/practice")
    stage.wait_for_modal(author, "'block_id': 'what'")
    stage.narrate(author, "fills in the form and chooses [For the white paper].")
    author.fill(_ANSWERS)
    expect(not author.submit().errors, "the practice")
    answer = stage.ephemeral(author, "has been sent")
    stage.narrate(author, "sees privately:", answer.text)
    announcement = stage.message(author, _TITLE, "has been submitted")
    stage.narrate(author, "and everyone else in the channel see:", announcement.text)


def _accept(stage: DemoStage, author: SimulatedUser, chair: SimulatedUser) -> None:
    announcement = stage.message(chair, _TITLE, "has been submitted")
    ref = re.findall(r"P-\d+", announcement.text)[0]
    stage.type_command(chair, "/practice", f"accept {ref}")
    notification = stage.wait_for(author.direct_messages, ref, "has been accepted")
    stage.narrate(author, "gets a direct message:", notification.text)


def _propose(stage: DemoStage, secretariat: SimulatedUser) -> None:
    stage.type_command(secretariat, "/meeting", f"agenda {_AGENDA_ITEM}")
    stage.wait_for_modal(secretariat, _AGENDA_ITEM)
    secretariat.fill({"minutes": "10"})
    expect(not secretariat.submit().errors, "the agenda")
    agenda = stage.ephemeral(secretariat, _AGENDA_ITEM, "minutes allocated")
    lines = [
        line
        for line in agenda.text.splitlines()
        if any(part in line for part in ("Agenda for", "allocated", _AGENDA_ITEM))
    ]
    narration = "enters a duration and sees the agenda:"
    stage.narrate(secretariat, narration, "\n".join(lines))


def _attend(stage: DemoStage, member: SimulatedUser) -> None:
    """Reply to the invitation, then receive the reminder."""
    stage.type_command(member, "/meeting", "next")
    card = stage.ephemeral(member, YES, "Add to my calendar")
    stage.narrate(member, "sees:", card.text)
    member.press(card, YES)
    confirmation = stage.ephemeral(member, "You're attending")
    stage.narrate(member, "presses [Attending] and sees privately:", confirmation.text)
    if stage.meets_at is not None:
        stage.clock.advance_to(working_day_before(stage.meets_at, ZONE, ()))
        stage.tick()
        typer.echo("\nIt is now the working day before the meeting.")
        reminder = stage.message(member, "*Reminder:*")
        stage.narrate(member, "and everyone else in the channel see:", reminder.text)


def _act(stage: DemoStage, chair: SimulatedUser, owner: SimulatedUser) -> None:
    """Turn a request in the channel into an action item, and complete it."""
    due = (stage.clock.now() + _DUE_IN).date()
    text = f"@{owner.user.name} {_TASK} by {due:%-d %B}"
    stage.narrate(chair, "writes in the channel:", text)
    message = chair.say(CHANNEL, text)
    stage.narrate(
        chair,
        "chooses [Save as action item] from the message's menu. The task, owner and "
        "due date are already filled in.",
    )
    chair.message_shortcut(SAVE_ACTION_SHORTCUT, CHANNEL, message.ts)
    stage.wait_for_modal(chair, _TASK)
    expect(due.isoformat() in str(chair.view), "the due date")
    expect(not chair.submit().errors, "the action item")
    card = stage.message(owner, _TASK, DONE)
    stage.narrate(owner, "sees in the channel:", card.text)
    owner.press(card, DONE)
    done = stage.message(owner, _TASK, "Status: done")
    stage.narrate(owner, "sends the figures, presses [Done] and sees:", done.text)


def _edit(stage: DemoStage, secretariat: SimulatedUser, paper: Path) -> None:
    """Add a sentence to an editable section of the paper, and import the file."""
    path = paper.with_suffix(".md")
    marker = f"\n<!-- sig:end {_SECTION} -->"
    head, end, rest = path.read_text("utf-8").partition(marker)
    expect(end, "the section markers")
    path.write_text(f"{head} {_SENTENCE}{end}{rest}", "utf-8")
    stage.narrate(secretariat, f"adds a sentence to {path.name}:", _SENTENCE)
    stage.type_command(secretariat, "/whitepaper", "import")
    stage.wait_for_modal(secretariat, "whitepaper_import")
    file = secretariat.new_file(path.name, path.read_bytes())
    secretariat.fill({"file": [file]})
    expect(not secretariat.submit().errors, "the edited draft")
    preview = stage.ephemeral(secretariat, APPLY)
    stage.narrate(secretariat, "uploads the file and sees:", preview.text)
    secretariat.press(preview, APPLY)
    confirmation = stage.ephemeral(secretariat, "*Imported:*")
    stage.narrate(secretariat, "presses [Import] and sees:", confirmation.text)


def save_draft(
    stage: DemoStage, chair: SimulatedUser, folder: str, *passages: str
) -> list[Path]:
    """Wait for a draft that contains these passages; save and return its files."""
    message = stage.slack.wait_until(lambda: _latest_draft(chair), _DRAFT_SECONDS)
    stage.narrate(chair, "sees in the channel:", message.text)
    directory = stage.folder / folder
    paths = []
    directory.mkdir(exist_ok=True)
    for file in message.files:
        paths.append(directory / file.name)
        paths[-1].write_bytes(chair.download(file))
    (text,) = (path.read_text("utf-8") for path in paths if path.suffix == ".md")
    for passage in passages:
        expect(passage in text, f"“{passage}” in the paper")
    if "![" in text:
        _save_pictures(stage, chair, message, directory)
    return paths


def _save_pictures(
    stage: DemoStage, chair: SimulatedUser, draft: SlackMessage, directory: Path
) -> None:
    """Save the pictures that the Markdown links to; they follow in its thread."""

    def is_complete() -> bool:
        latest = _latest_draft(chair)
        return latest is not None and "*Edition " in latest.text

    # Without the package for charts there are none, so wait for the final message.
    stage.slack.wait_until(is_complete, _DRAFT_SECONDS)
    replies = (m for m in chair.messages(CHANNEL) if m.thread_ts == draft.ts)
    for file in (file for reply in replies for file in reply.files):
        if file.name.endswith(".zip"):
            ZipFile(BytesIO(chair.download(file))).extractall(directory)
        elif file.name.endswith((".png", ".jpg")):
            (directory / file.name).write_bytes(chair.download(file))


def _latest_draft(chair: SimulatedUser) -> SlackMessage | None:
    """Return the bot's latest message with a Markdown draft attached."""
    for message in reversed(chair.messages(CHANNEL)):
        is_paper = any(file.name.endswith(".md") for file in message.files)
        if is_paper and message.user != chair.id:
            return message
    return None


def chapter(title: str) -> None:
    """Print a chapter heading."""
    typer.echo(f"\n\n{title}\n{'=' * len(title)}")


def expect(condition: object, step: str) -> None:
    """Stop the walkthrough if a step failed.

    Raises:
        ConvenorError: Names the step.
    """
    if not condition:
        raise ConvenorError(f"The walkthrough failed at {step}.")
