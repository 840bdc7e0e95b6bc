"""The forms of polls: a new one, one's own answers, another deadline, another zone."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any
from zoneinfo import ZoneInfo

from slack_sdk.models.blocks import ActionsBlock, Block
from slack_sdk.models.views import View

from bot.domain.polls import DURATIONS, MOST_SLOTS, TITLE_LIMIT, Draft, Poll, Sheet
from bot.domain.registers.typed import ADDRESS_LIMIT, Typed, Values
from templates import forms
from templates.growing import Growing
from templates.messages import button, section
from templates.polls import words
from templates.sigs import inputs
from templates.text import mrkdwn

NEW = "poll_new"
BALLOT = "poll_ballot"
NEW_DEADLINE = "poll_new_deadline"
NEW_ZONE = "poll_new_zone"
SUGGEST = "poll_suggest"
MORE = "poll_more"
_SLOT = "slot_"
_TIMES = "times"
_ASKED = (
    *("title", "minutes", "mode", "join_url", "place", "zone"),
    *("deadline_day", "deadline_time"),
)
_MOVED = (
    ":warning: The time zone of this poll was corrected while you answered. Your "
    "answers are below, not saved yet: look at the times again, then press *Save*."
)
_LETTERS = {
    "sig_id": "g",
    "nonce": "n",
    "poll_id": "i",
    "version": "v",
    "zone": "z",
    "shown": "s",
    "generation": "k",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Form:
    """What a form is about; travels in the view's ``private_metadata``.

    ``nonce`` makes a repeated submission the same poll, ``zone`` is the one in which
    times were shown, ``shown`` and ``generation`` belong to the fields for times.
    """

    sig_id: int = 0
    nonce: str = ""
    poll_id: int = 0
    version: int = 1
    zone: str = ""
    shown: int = 0
    generation: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Submitted:
    """A form that came back: what it is about, and what was typed."""

    about: Form
    values: Values = field(default_factory=dict)

    @property
    def answers(self) -> Mapping[int, str]:
        """What was chosen for each time, by its id."""
        return {
            int(name.removeprefix(_SLOT)): str(said)
            for name, said in self.values.items()
            if name.startswith(_SLOT) and said
        }


def read(view: Mapping[str, Any]) -> Submitted:
    """Read a form of this feature."""
    about, values = forms.read_as(Form, _LETTERS, view), forms.read_typed(view)
    for number, time in enumerate(values.pop(_TIMES, ()), start=1):
        values[f"day_{number}"], values[f"time_{number}"] = time.split("T")
    return Submitted(about=about, values=values)


def short(about: Form, draft: Draft) -> View:
    """Return the form for a new poll as it starts: which of the times that suit?"""
    found = {f"{local:%Y-%m-%dT%H:%M}": local for local, _ in draft.times()}
    if not found:
        return new(about, draft)
    times = forms.ticks(
        _TIMES,
        "Which times do you ask about?",
        {each: f"{local:%A %-d %B, %H:%M}" for each, local in found.items()},
        found,
        hint="They suit most members. For others press More options.",
        required=True,
    )
    view = new(about, draft)
    asked = [each for each in view.blocks or () if each.block_id in _ASKED]
    view.blocks = [asked[0], times, *asked[1:]]
    return Growing(view, Poll)


def new(about: Form, draft: Draft) -> View:
    """Return the whole form for a new poll."""
    typed = Typed(draft.values).raw
    blocks: list[Block] = [
        forms.text(
            "title",
            "What is the meeting called?",
            typed("title"),
            limit=TITLE_LIMIT,
            required=True,
        ),
        forms.menu(
            "minutes",
            "How long is it?",
            {str(each): words.length(each) for each in DURATIONS},
            typed("minutes"),
            required=True,
        ),
        forms.menu(
            "mode",
            "Where do people meet?",
            words.MODES,
            typed("mode"),
            required=True,
        ),
        forms.text(
            "join_url",
            "Link",
            typed("join_url"),
            limit=ADDRESS_LIMIT,
            hint="If you have one already; it begins with https://",
        ),
        forms.text("place", "Place", typed("place"), limit=ADDRESS_LIMIT),
        inputs.zone(
            typed("zone"),
            hint="All times of this form are what the clocks show there.",
        ),
        *_deadline(typed("deadline_day"), typed("deadline_time")),
    ]
    # Slack keeps what an input holds as long as its ids stay the same.
    again = f"_{draft.generation}" if draft.generation else ""
    fresh = f"{forms.VALUE}{again}"
    for number in range(1, draft.shown + 1):
        day, time = f"day_{number}", f"time_{number}"
        blocks += [
            forms.day(day, f"Time {number}: day", typed(day), action_id=fresh),
            forms.time(time, f"Time {number}: time", typed(time), action_id=fresh),
        ]
    blocks += [_helpers(draft), *_fairness(draft)]
    view = _modal(NEW, about, blocks, title="Ask for a date", submit="Ask the group")
    return Growing(view, Poll)


def ballot(about: Form, sheet: Sheet, *, moved: bool = False) -> View:
    """Return the form in which one person answers."""
    poll = sheet.poll
    blocks: list[Block] = [section(_MOVED)] if moved else []
    blocks.append(
        section(
            f"{words.named(poll)}\n{words.facts(poll)}\nYou can change your answers "
            f"until {words.deadline(poll)}."
        )
    )
    for number, slot in enumerate(poll.slots, start=1):
        name, label = f"{_SLOT}{slot.id}", f"Time {number}: can your cluster come?"
        chosen = sheet.answers.get(slot.id)
        blocks.append(section(words.when(slot)))
        blocks.append(forms.radios(name, label, words.ANSWERS, chosen))
    blocks.append(forms.note(words.RULE))
    return _modal(BALLOT, about, blocks, title=poll.ref)


def deadline(about: Form, poll: Poll) -> View:
    """Return the form for another deadline."""
    local = poll.deadline_at.astimezone(ZoneInfo(poll.zone))
    city = mrkdwn(poll.zone.rpartition("/")[2].replace("_", " "))
    blocks = [
        section(f"{words.named(poll)}: answers until {words.deadline(poll)} so far."),
        *_deadline(f"{local:%Y-%m-%d}", f"{local:%H:%M}"),
        forms.note(f"What the clocks show in {city}. A closed poll opens again."),
    ]
    return _modal(NEW_DEADLINE, about, blocks, title="Deadline")


def zone(about: Form, poll: Poll) -> View:
    """Return the form for another zone of all times."""
    blocks = [
        section(
            f"{words.named(poll)}: the times keep what the clocks show, in another "
            "zone. Answers are kept, and those who answered are told."
        ),
        inputs.zone(poll.zone, hint="Type the name of a large city."),
    ]
    return _modal(NEW_ZONE, about, blocks, title="Time zone")


def _deadline(day: str, time: str) -> list[Block]:
    return [
        forms.day("deadline_day", "Answers until: day", day),
        forms.time("deadline_time", "Answers until: time", time),
    ]


def _helpers(draft: Draft) -> ActionsBlock:
    buttons = [button("Suggest times", SUGGEST, "suggest")]
    if draft.shown < MOST_SLOTS:
        buttons.append(button("More times", MORE, "more"))
    return ActionsBlock(elements=buttons)


def _fairness(draft: Draft) -> list[Block]:
    """Say, once times were suggested, for whom each is early or late."""
    if not draft.generation:
        said = (
            "_Suggest times_ fills the empty fields: working days that are no public "
            "holiday, from 9:00 to 17:00 for all members where that is possible."
        )
        return [forms.note(said)]
    lines = []
    for local, moment in draft.times():
        note = words.fairness(moment, draft.minutes, draft.zones)
        if note:
            lines.append(f"{local:%-d %B, %H:%M}: {note}")
    if not lines:
        return [forms.note("These times are in working hours for all members.")]
    return [section("\n".join(("*Early or late for some:*", *lines)))]


def _modal(
    callback_id: str,
    about: Form,
    blocks: list[Block],
    *,
    title: str,
    submit: str = "Save",
) -> View:
    meta = forms.written(about, _LETTERS)
    return forms.dialog(callback_id, meta, blocks, title=title, submit=submit)
