"""The forms of polls: a new one, one's own answers, another deadline, another zone."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Annotated, Any
from zoneinfo import ZoneInfo

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.polls import Poll, PollAnswer, Sheet
from bot.domain.polls.drafting import DURATIONS, MOST_SLOTS, TITLE_LIMIT, Draft
from bot.domain.registers.typed import ADDRESS_LIMIT, Typed, Values
from templates import forms, polls
from templates.forms import Remembered, Under
from templates.growing import Growing
from templates.meetings import length
from templates.messages import Content, button, row, section
from templates.sigs import form

NEW = "poll_new"
BALLOT = "poll_ballot"
NEW_DEADLINE = "poll_new_deadline"
NEW_ZONE = "poll_new_zone"
SUGGEST = "poll_suggest"
MORE = "poll_more"
_SLOT = "slot_"
_TIMES = "times"
_MOVED = (
    ":warning: The time zone of this poll was corrected while you answered. Your "
    "answers are below, not saved yet: look at the times again, then press *Save*."
)


@dataclass(frozen=True, kw_only=True)
class Form(Remembered):
    """What a form is about.

    ``nonce`` makes a repeated submission the same poll, ``zone`` is the one in which
    times were shown, ``shown`` and ``generation`` belong to the fields for times.
    """

    sig_id: Annotated[int, Under("g")] = 0
    nonce: Annotated[str, Under("n")] = ""
    poll_id: Annotated[int, Under("i")] = 0
    version: Annotated[int, Under("v")] = 1
    zone: Annotated[str, Under("z")] = ""
    shown: Annotated[int, Under("s")] = 0
    generation: Annotated[int, Under("k")] = 0


def read(view: Mapping[str, Any]) -> tuple[Form, Values]:
    """Read a form of this feature: what it is about, and what was typed."""
    values = forms.read_typed(view)
    for number, time in enumerate(values.pop(_TIMES, ()), start=1):
        values[f"day_{number}"], values[f"time_{number}"] = time.split("T")
    return Form.read(view), values


def read_answers(values: Values) -> Mapping[int, str]:
    """Read what was chosen for each time, by its id."""
    return {
        int(name.removeprefix(_SLOT)): str(said)
        for name, said in values.items()
        if name.startswith(_SLOT) and said
    }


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
    title, *others = _details(draft)
    return _asking(about, [title, times, *others])


def new(about: Form, draft: Draft) -> View:
    """Return the whole form for a new poll."""
    typed, blocks = Typed(draft.values).raw, _details(draft)
    # Slack keeps what an input holds as long as its ids stay the same.
    fresh = f"{forms.VALUE}_{draft.generation}" if draft.generation else forms.VALUE
    for number in range(1, draft.shown + 1):
        day, time = f"day_{number}", f"time_{number}"
        blocks += [
            forms.day(day, f"Time {number}: day", typed(day), action_id=fresh),
            forms.time(time, f"Time {number}: time", typed(time), action_id=fresh),
        ]
    more = [button("More times", MORE, "more")] if draft.shown < MOST_SLOTS else []
    blocks += row(button("Suggest times", SUGGEST, "suggest"), *more)
    return _asking(about, [*blocks, _fairness(draft)])


def ballot(about: Form, sheet: Sheet) -> View:
    """Return the form in which one person answers."""
    poll, answers = sheet.poll, {each.value: each.word for each in PollAnswer}
    until = f"You can change your answers until {polls.deadline(poll)}."
    blocks: list[Content] = [] if sheet.is_saved else [_MOVED]
    blocks.append(f"{polls.named(poll)}\n{polls.facts(poll)}\n{until}")
    for number, slot in enumerate(poll.slots, start=1):
        name, label = f"{_SLOT}{slot.id}", f"Time {number}: can your cluster come?"
        asked = forms.radios(name, label, answers, sheet.answers.get(slot.id))
        blocks += [polls.when(slot), asked]
    blocks.append(forms.note(polls.RULE))
    return forms.modal(BALLOT, about, blocks, title=poll.ref)


def deadline(about: Form, poll: Poll) -> View:
    """Return the form for another deadline."""
    local = poll.deadline_at.astimezone(ZoneInfo(poll.zone))
    city = polls.city(poll.zone)
    blocks = (
        f"{polls.named(poll)}: answers until {polls.deadline(poll)} so far.",
        _deadline(f"{local:%Y-%m-%d}", f"{local:%H:%M}"),
        forms.note(f"What the clocks show in {city}. A closed poll opens again."),
    )
    return forms.modal(NEW_DEADLINE, about, blocks, title="Deadline")


def zone(about: Form, poll: Poll) -> View:
    """Return the form for another zone of all times."""
    said = (
        f"{polls.named(poll)}: the times keep what the clocks show, in another "
        "zone. Answers are kept, and those who answered are told."
    )
    asks = form.zone(poll.zone, hint="Type the name of a large city.")
    return forms.modal(NEW_ZONE, about, said, asks, title="Time zone")


def _details(draft: Draft) -> list[Block]:
    """Ask all about a poll but its times."""
    typed, lengths = Typed(draft.values).raw, {str(e): length(e) for e in DURATIONS}
    called, meet = "What is the meeting called?", "Where do people meet?"
    link = "If you have one already; it begins with https://"
    clocks = "All times of this form are what the clocks show there."
    return [
        forms.text("title", called, typed("title"), limit=TITLE_LIMIT, required=True),
        forms.menu(
            "minutes", "How long is it?", lengths, typed("minutes"), required=True
        ),
        forms.menu("mode", meet, polls.MODES, typed("mode"), required=True),
        forms.text(
            "join_url", "Link", typed("join_url"), limit=ADDRESS_LIMIT, hint=link
        ),
        forms.text("place", "Place", typed("place"), limit=ADDRESS_LIMIT),
        form.zone(typed("zone"), hint=clocks),
        *_deadline(typed("deadline_day"), typed("deadline_time")),
    ]


def _deadline(day: str, time: str) -> list[Block]:
    return [
        forms.day("deadline_day", "Answers until: day", day),
        forms.time("deadline_time", "Answers until: time", time),
    ]


def _fairness(draft: Draft) -> Block:
    """Say, once times were suggested, for whom each is early or late."""
    if not draft.generation:
        return forms.note(
            "_Suggest times_ fills the empty fields: working days that are no public "
            "holiday, from 9:00 to 17:00 for all members where that is possible."
        )
    lines = [
        f"{local:%-d %B, %H:%M}: {note}"
        for local, moment in draft.times()
        if (note := polls.fairness(moment, draft.minutes, draft.zones))
    ]
    if not lines:
        return forms.note("These times are in working hours for all members.")
    return section("\n".join(("*Early or late for some:*", *lines)))


def _asking(about: Form, blocks: list[Block]) -> View:
    view = forms.modal(
        NEW, about, blocks, title="Ask for a date", submit="Ask the group"
    )
    return Growing(view, Poll)
