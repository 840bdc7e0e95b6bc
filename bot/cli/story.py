"""The demo's story as plain text: what the people of a group do, and what they see."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path
from typing import Any

import typer

from bot.cli.demo_group import CHANNEL
from bot.domain.clock import Clock
from bot.domain.errors import ConvenorError
from bot.playground.page.reader import Reader, zone_named
from bot.playground.page.text import mrkdwn, words
from bot.playground.people import Person
from bot.playground.records import Message
from bot.playground.server import Playground
from bot.scopes import SAVE_ACTION_SHORTCUT
from templates.actions.words import DONE
from templates.rsvps import YES
from templates.whitepaper.imports import TAKE

# Longer answers are shown from their beginning: the story is to be read at once.
_LINES = 6
_WIDTH = 200
_DRAFT_SECONDS = 120

_TITLE = "Remote heart check in villages without a doctor"
_IDEA: Mapping[str, Any] = {
    "title": _TITLE,
    "what": "A nurse visits three villages, records an ECG and talks to the "
    "cardiologist by video while the patient is there.",
    "where": "Estonia",
    "result": "412 checks in 2025; 37 people were sent to hospital in time.",
}
_WANTED = "send the figures of the remote checks"
# The day of the week on which the group meets, and so one on which people work.
_DAYS = timedelta(days=8)
_POINT = "Licence of the paper"
_SENTENCE = "Whoever knows a network well introduces the group to it."
_SECTION = "networks"


class Watch:
    """A clock that can be put forward, so that a story need not wait for a day."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._ahead = timedelta()

    def now(self) -> datetime:
        """Return the time that it shows."""
        return self._clock() + self._ahead

    def put_forward(self, moment: datetime) -> None:
        """Show this moment now, unless it is over."""
        self._ahead += max(moment - self.now(), timedelta())


@dataclass(frozen=True, slots=True, kw_only=True)
class Stage:
    """Where the story takes place: ``tick`` does what is due by the ``watch``.

    ``paper`` is the sample group's paper.
    ``meets_at`` is when the group meets next, in a group that is played for the first
    time: of each meeting it is reminded once.
    """

    slack: Playground
    tick: Callable[[], None]
    watch: Watch
    folder: Path
    paper: Path = Path()
    meets_at: datetime | None = None

    def person(self, user_id: str) -> Person:
        """Return somebody of the demo."""
        return self.slack.person(user_id)

    def message(self, person: Person, *parts: str) -> Message:
        """Wait for a message in the channel with all these parts."""
        return self.newest(lambda: person.messages(CHANNEL), *parts)

    def answer(self, person: Person, *parts: str) -> Message:
        """Wait for a message in the channel that this person alone sees."""
        shown = partial(person.messages, CHANNEL)
        return self.newest(lambda: [each for each in shown() if each.ephemeral], *parts)

    def newest(self, among: Callable[[], Sequence[Message]], *parts: str) -> Message:
        """Wait for a message with all these parts."""

        def fits(message: Message) -> bool:
            return all(each in f"{message.text}{message.blocks}" for each in parts)

        found: list[Message] = self.slack.wait_until(lambda: [*filter(fits, among())])
        return found[-1]

    def view(self, person: Person, part: str) -> None:
        """Wait for a form with this part."""
        self.slack.wait_until(lambda: part in str(person.view))

    def types(self, person: Person, command: str, text: str = "") -> None:
        """Type a command in the channel."""
        self.says(person, f"types {command} {text}".rstrip() + ".")
        person.command(command, text, channel=CHANNEL)

    def says(self, person: Person, what: str, text: str = "") -> None:
        """Tell what somebody does, or sees: a text as it is on their screen."""
        typer.echo(f"\n{person.user.real_name} {what}")
        space = self.slack.workspace
        reader = Reader(
            names={user.id: user.real_name for user in space.users.values()},
            channels={place.id: place.name for place in space.channels.values()},
            zone=zone_named(person.user.tz),
            now=space.now(),
        )
        lines = [words(mrkdwn(line, reader)).rstrip() for line in text.splitlines()]
        for line in lines[:_LINES]:
            shown = line if len(line) <= _WIDTH else f"{line[:_WIDTH].rstrip()} …"
            typer.echo(f"  | {shown}")
        if len(lines) > _LINES:
            typer.echo(f"  | … and {len(lines) - _LINES} more lines")


def play(stage: Stage) -> None:
    """Play the story and print it; the files of the paper stay in the stage's folder.

    Raises:
        ConvenorError: a step did not come out as told.
    """
    member, chair = stage.person("UESTONIA"), stage.person("UCHAIR")
    secretariat = stage.person("USECRETARIAT")
    chapter("Part 2. A month in a group that has been at work for a year")
    chapter("1. An idea becomes a practice")
    _share(stage, member)
    _accept(stage, member, chair)
    chapter("2. A meeting: agenda, answer, reminder")
    _propose(stage, secretariat)
    _attend(stage, member)
    chapter("3. An action item, from a message to done")
    _act(stage, chair, member)
    chapter("4. The paper: what was written by hand stays in the next draft")
    _edit(stage, secretariat, stage.paper)
    stage.types(chair, "/whitepaper", "draft")
    written = save_draft(stage, chair, "after-the-story", _TITLE, _SENTENCE)
    typer.echo("\nThe end. The paper holds the practice and the sentence:")
    for path in written:
        typer.echo(f"  {path}")


def _share(stage: Stage, author: Person) -> None:
    stage.types(author, "/practice")
    stage.view(author, "'block_id': 'what'")
    stage.says(
        author, "says what it does, where and what came of it, but ticks no box."
    )
    author.fill(_IDEA)
    expect(not author.submit().errors, "the idea")
    answer = stage.answer(author, "has been saved as an idea")
    stage.says(author, "alone sees:", answer.text)
    announced = stage.message(author, _TITLE, "is a new idea")
    stage.says(author, "and everybody else in the channel see:", announced.text)
    author.press(answer, "Allow printing")
    sent = stage.answer(author, "has been sent")
    stage.says(author, "presses [Allow printing] and sees:", sent.text)


def _accept(stage: Stage, author: Person, chair: Person) -> None:
    announced = stage.message(chair, _TITLE, "was submitted")
    ref = re.findall(r"P-\d+", announced.text)[0]
    stage.types(chair, "/practice", f"accept {ref}")
    told = stage.newest(author.direct_messages, ref, "was accepted")
    stage.says(author, "gets a direct message:", told.text)


def _propose(stage: Stage, secretariat: Person) -> None:
    stage.types(secretariat, "/meeting", f"agenda {_POINT}")
    stage.view(secretariat, _POINT)
    secretariat.fill({"minutes": "10"})
    expect(not secretariat.submit().errors, "the agenda")
    agenda = stage.answer(secretariat, _POINT, "minutes are planned")
    lines = [
        line
        for line in agenda.text.splitlines()
        if any(part in line for part in ("Agenda of", "planned", _POINT))
    ]
    said = "fills in how long it takes, and sees in the agenda:"
    stage.says(secretariat, said, "\n".join(lines))


def _attend(stage: Stage, member: Person) -> None:
    """Answer the invitation, and be reminded."""
    stage.types(member, "/meeting", "next")
    shown = stage.answer(member, YES, "Add to my calendar")
    stage.says(member, "sees:", shown.text)
    member.press(shown, YES)
    answered = stage.answer(member, "Your answer")
    stage.says(member, "presses [Yes] and alone sees:", answered.text)
    if stage.meets_at is not None:
        stage.watch.put_forward(stage.meets_at - timedelta(days=1))
        stage.tick()
        typer.echo("\nThe day before the meeting comes.")
        reminder = stage.message(member, "*Reminder:*")
        stage.says(member, "and all others see in the channel:", reminder.text)


def _act(stage: Stage, chair: Person, owner: Person) -> None:
    """Ask for something, make it an action item, and do it."""
    due = (stage.watch.now() + _DAYS).date()
    text = f"@{owner.user.name} {_WANTED} by {due:%-d %B}"
    stage.says(chair, "writes in the channel:", text)
    message = chair.say(CHANNEL, text)
    stage.says(
        chair,
        "chooses [Save as action item] in the menu of this message; who does what "
        "until when stands in the form already, to be corrected.",
    )
    chair.message_shortcut(SAVE_ACTION_SHORTCUT, CHANNEL, message.ts)
    stage.view(chair, _WANTED)
    expect(due.isoformat() in str(chair.view), "the due date")
    expect(not chair.submit().errors, "the action item")
    card = stage.message(owner, _WANTED, DONE)
    stage.says(owner, "sees in the channel:", card.text)
    owner.press(card, DONE)
    done = stage.message(owner, _WANTED, "white_check_mark")
    stage.says(owner, "sends them, presses [Done] and sees:", done.text)


def _edit(stage: Stage, secretariat: Person, paper: Path) -> None:
    """Add a sentence to what is written by hand in the paper's file, and import it."""
    edited = paper.with_suffix(".md")
    mark = f"\n<!-- sig:end {_SECTION} -->"
    head, end, rest = edited.read_text("utf-8").partition(mark)
    expect(end, "the marks of the section")
    edited.write_text(f"{head} {_SENTENCE}{end}{rest}", "utf-8")
    stage.says(
        secretariat, f"writes a sentence into the file {edited.name}:", _SENTENCE
    )
    stage.types(secretariat, "/whitepaper", "import")
    stage.view(secretariat, "whitepaper_import")
    added = secretariat.new_file(edited.name, edited.read_bytes())
    secretariat.fill({"file": [added]})
    expect(not secretariat.submit().errors, "the edited draft")
    preview = stage.answer(secretariat, TAKE)
    stage.says(secretariat, "adds the file and sees:", preview.text)
    secretariat.press(preview, TAKE)
    taken = stage.answer(secretariat, "*Imported:*")
    stage.says(secretariat, "presses [Import] and sees:", taken.text)


def save_draft(stage: Stage, chair: Person, folder: str, *passages: str) -> list[Path]:
    """Wait for a draft that has these passages, and return where its files are."""
    posted = stage.slack.wait_until(lambda: _draft(chair), _DRAFT_SECONDS)
    stage.says(chair, "sees in the channel:", posted.text)
    place, paths = stage.folder / folder, []
    place.mkdir(exist_ok=True)
    for file in posted.files:
        paths.append(place / file.name)
        paths[-1].write_bytes(chair.download(file))
    (text,) = (each.read_text("utf-8") for each in paths if each.suffix == ".md")
    for passage in passages:
        expect(passage in text, f"“{passage}” in the paper")
    return paths


def _draft(chair: Person) -> Message | None:
    """Return the message in which the bot brought a paper as Markdown."""
    for message in reversed(chair.messages(CHANNEL)):
        is_paper = any(file.name.endswith(".md") for file in message.files)
        if is_paper and message.user != chair.id:
            return message
    return None


def chapter(title: str) -> None:
    """Begin another part of the story."""
    typer.echo(f"\n\n{title}\n{'=' * len(title)}")


def expect(fulfilled: object, what: str) -> None:
    """Stop where the story did not go on as told.

    Raises:
        ConvenorError: naming the place.
    """
    if not fulfilled:
        raise ConvenorError(f"The story went wrong at {what}.")
