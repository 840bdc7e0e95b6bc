"""Poll modals: create a poll, vote, and change the deadline or time zone."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Annotated, Any
from zoneinfo import ZoneInfo

from slack_sdk.models.blocks import Block, CheckboxesElement, MarkdownTextObject, Option
from slack_sdk.models.views import View

from bot.domain.common.form_input import URL_LIMIT, FormReader, FormValues
from bot.domain.common.places.zones import zone_label
from bot.domain.polls import Poll, PollAnswer, Slot, VoterAnswers
from bot.domain.polls.drafts import (
    DURATIONS,
    MAX_SLOTS,
    NEW_MEETING,
    PLACE_LIMIT,
    TITLE_LIMIT,
    PollDraft,
)
from templates.common import forms
from templates.common.expandable import ExpandableModal
from templates.common.forms import ModalState, StateKey
from templates.common.messages import Content, button, row, section
from templates.common.words import reader_time
from templates.group import modals as group_modals
from templates.meetings.formatting import duration
from templates.polls import messages as poll_messages

NEW = "poll_new"
BALLOT = "poll_ballot"
NEW_DEADLINE = "poll_new_deadline"
NEW_ZONE = "poll_new_zone"
SUGGEST = "poll_suggest"
MORE = "poll_more"
_SLOT = "slot_"
_TIMES = "times"
_NONE_SELECTED = (
    ":warning: You haven't selected a time. If you can't attend any of them, select "
    "*Save* again."
)
_ZONE_CHANGED = (
    ":warning: The poll's time zone was changed while you were voting, so your "
    "answers haven't been saved yet. Please check the times again and select *Save*."
)


@dataclass(frozen=True, kw_only=True)
class PollModalState(ModalState):
    """The state of a poll modal.

    ``nonce`` makes repeated submissions idempotent. ``zone`` is the time zone that the
    times were shown in. ``shown`` is the number of time fields, and ``generation``
    changes their ids when they are refilled. ``was_empty``: the voter has been warned
    that their ballot is empty.
    """

    sig_id: Annotated[int, StateKey("g")] = 0
    nonce: Annotated[str, StateKey("n")] = ""
    poll_id: Annotated[int, StateKey("i")] = 0
    version: Annotated[int, StateKey("v")] = 1
    zone: Annotated[str, StateKey("z")] = ""
    shown: Annotated[int, StateKey("s")] = 0
    generation: Annotated[int, StateKey("k")] = 0
    was_empty: Annotated[bool, StateKey("e")] = False


def read(view: Mapping[str, Any]) -> tuple[PollModalState, FormValues]:
    """Return a poll modal's state and input."""
    values = forms.read_values(view)
    for number, time in enumerate(values.pop(_TIMES, ()), start=1):
        values[f"day_{number}"], values[f"time_{number}"] = time.split("T")
    return PollModalState.read(view), values | _ticked_answers(view, values)


def _ticked_answers(view: Mapping[str, Any], values: FormValues) -> dict[str, str]:
    """Return an answer for each time on a ballot; "if need be" qualifies a tick."""
    answers = {}
    for block in view.get("blocks", ()):
        if block.get("block_id") == PollAnswer.YES:
            for option in block["element"]["options"]:
                answers[option["value"]] = PollAnswer.NO
    for answer in (PollAnswer.YES, PollAnswer.IF_NEED_BE):
        for slot_id in values.get(answer) or ():
            answers[slot_id] = answer
    return {f"{_SLOT}{slot_id}": answer.value for slot_id, answer in answers.items()}


def read_answers(values: FormValues) -> Mapping[int, str]:
    """Return the selected answer for each slot id."""
    return {
        int(name.removeprefix(_SLOT)): str(answer)
        for name, answer in values.items()
        if name.startswith(_SLOT) and answer
    }


def collapsed(state: PollModalState, draft: PollDraft) -> View:
    """Return the collapsed modal for a new poll, with suggested times to tick."""
    suggested = {f"{local:%Y-%m-%dT%H:%M}": local for local, _ in draft.times()}
    if not suggested:
        return expanded(state, draft)
    times = forms.checkboxes(
        _TIMES,
        "Proposed times",
        {key: f"{local:%A %-d %B, %H:%M}" for key, local in suggested.items()},
        suggested,
        hint="These suit most members. For other times, select More options.",
        required=True,
    )
    title, *others = _details(draft)
    return _new_poll_modal(state, [*_purpose(draft), title, times, *others])


def expanded(state: PollModalState, draft: PollDraft) -> View:
    """Return the expanded modal for a new poll."""
    value_of = FormReader(draft.values).raw
    blocks = [*_purpose(draft), *_details(draft)]
    # Slack keeps what an input holds as long as its ids stay the same.
    fresh = f"{forms.VALUE}_{draft.generation}" if draft.generation else forms.VALUE
    for number in range(1, draft.slot_count + 1):
        day = f"day_{number}"
        time = f"time_{number}"
        blocks += [
            forms.date_picker(
                day, f"Option {number}: date", value_of(day), action_id=fresh
            ),
            forms.time_picker(
                time, f"Option {number}: time", value_of(time), action_id=fresh
            ),
        ]
    more = (
        [button("Add more times", MORE, "more")] if draft.slot_count < MAX_SLOTS else []
    )
    blocks += row(button("Suggest times", SUGGEST, "suggest"), *more)
    return _new_poll_modal(state, [*blocks, _fairness(draft)])


def ballot(
    state: PollModalState, voter: VoterAnswers, reader_zone: str | None = None
) -> View:
    """Return the voting modal."""
    poll = voter.poll
    blocks = (
        None if voter.is_saved else _ZONE_CHANGED,
        _NONE_SELECTED if state.was_empty else None,
        f"{poll_messages.bold_title(poll)}\n{poll_messages.facts(poll)}",
        _time_boxes(voter),
        _if_need_be_menu(voter, reader_zone or poll.zone),
    )
    return forms.modal(BALLOT, state, blocks, title=poll.ref)


def _time_boxes(voter: VoterAnswers) -> Block:
    options = {slot.id: _time_option(slot) for slot in voter.poll.slots}
    ticked = [
        options[id_] for id_ in options if voter.answers.get(id_) is PollAnswer.YES
    ]
    element = CheckboxesElement(
        action_id=forms.VALUE,
        options=list(options.values()),
        initial_options=ticked or None,
    )
    return forms.field(PollAnswer.YES.value, "When can your cluster attend?", element)


def _if_need_be_menu(voter: VoterAnswers, reader_zone: str) -> Content:
    # Slack doesn't convert the times in a menu, so each option names its time zone.
    labels = {}
    selected = []
    for slot in voter.poll.slots:
        local = slot.starts_at.astimezone(ZoneInfo(reader_zone))
        labels[str(slot.id)] = f"{local:%a %-d %B, %H:%M} {zone_label(reader_zone)}"
        if voter.answers.get(slot.id) is PollAnswer.IF_NEED_BE:
            selected.append(str(slot.id))
    label = "Any times that work only if need be?"
    return forms.multi_select(PollAnswer.IF_NEED_BE.value, label, labels, selected)


def _time_option(slot: Slot) -> Option:
    text = MarkdownTextObject(text=reader_time(slot.starts_at), verbatim=True)
    return Option(value=str(slot.id), text=text)


def deadline(state: PollModalState, poll: Poll) -> View:
    """Return the modal for changing the deadline."""
    local = poll.deadline_at.astimezone(ZoneInfo(poll.zone))
    city = poll_messages.city(poll.zone)
    blocks = (
        (
            f"The current deadline for {poll_messages.bold_title(poll)} is "
            f"{poll_messages.deadline(poll)}."
        ),
        _deadline(f"{local:%Y-%m-%d}", f"{local:%H:%M}"),
        forms.note(
            f"Enter the deadline in {city} time. If the poll has closed, it will "
            "reopen."
        ),
    )
    return forms.modal(NEW_DEADLINE, state, blocks, title="Deadline")


def zone(state: PollModalState, poll: Poll) -> View:
    """Return the modal for changing the poll's time zone."""
    intro = (
        f"The times in {poll_messages.bold_title(poll)} will stay as written, but in "
        "the new time zone. I'll keep the votes and notify everyone who has voted."
    )
    menu = group_modals.zone(poll.zone, hint="Type the name of a large city.")
    return forms.modal(NEW_ZONE, state, intro, menu, title="Time zone")


def _purpose(draft: PollDraft) -> list[Block]:
    """Ask whether the poll is for a new meeting, if there is one that it could move."""
    selected = FormReader(draft.values).raw("meeting") or NEW_MEETING
    labels = poll_messages.purposes(draft.movable, selected)
    if len(labels) == 1:
        return []
    hint = "A meeting that is moved keeps its title, duration, link and agenda."
    question = "What is the poll for?"
    return [forms.menu("meeting", question, labels, selected, hint=hint, required=True)]


def _details(draft: PollDraft) -> list[Block]:
    """Return the inputs for everything except the times."""
    value_of = FormReader(draft.values).raw
    lengths = {str(n): duration(n) for n in DURATIONS}
    title_label = "Meeting title"
    format_label = "Format"
    link = "If you already have one. It must start with https://"
    zone_hint = "All times in this form are in this time zone."
    return [
        forms.text(
            "title", title_label, value_of("title"), limit=TITLE_LIMIT, required=True
        ),
        forms.menu("minutes", "Duration", lengths, value_of("minutes"), required=True),
        forms.menu(
            "mode", format_label, poll_messages.MODES, value_of("mode"), required=True
        ),
        forms.text(
            "join_url",
            "Join link",
            value_of("join_url"),
            limit=URL_LIMIT,
            hint=link,
        ),
        forms.text("place", "Location", value_of("place"), limit=PLACE_LIMIT),
        group_modals.zone(value_of("zone"), hint=zone_hint),
        *_deadline(value_of("deadline_day"), value_of("deadline_time")),
    ]


def _deadline(day: str, time: str) -> list[Block]:
    return [
        forms.date_picker("deadline_day", "Voting deadline: date", day, required=True),
        forms.time_picker(
            "deadline_time", "Voting deadline: time", time, required=True
        ),
    ]


def _fairness(draft: PollDraft) -> Block:
    """Explain the suggest button, or flag suggested times outside working hours."""
    if not draft.generation:
        return forms.note(
            "_Suggest times_ fills the empty fields with working days, avoiding "
            "public holidays and keeping to 9:00 to 17:00 for all members where "
            "possible."
        )
    lines = [
        f"{local:%-d %B, %H:%M}: {note}"
        for local, moment in draft.times()
        if (note := poll_messages.outside_hours(moment, draft.minutes, draft.zones))
    ]
    if not lines:
        return forms.note("These times are within working hours for all members.")
    return section("\n".join(("*Early or late for some members:*", *lines)))


def _new_poll_modal(state: PollModalState, blocks: list[Block]) -> View:
    view = forms.modal(NEW, state, blocks, title="Find a date", submit="Post poll")
    return ExpandableModal(view, Poll)
