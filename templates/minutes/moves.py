"""Moving minutes to another meeting: the button, the modal and the confirmation."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Annotated

from slack_sdk.models.blocks import ButtonElement
from slack_sdk.models.views import View

from bot.domain.meetings import Meeting, MinutesStatus
from bot.domain.minutes import MinutesSource, edits
from bot.domain.minutes.withdrawals import Withdrawal
from templates.common import forms, requirements
from templates.common.forms import ModalState, StateKey
from templates.common.messages import Post, button, paragraph, truncate_list
from templates.common.words import long_date, series
from templates.meetings.cards import MeetingButton
from templates.minutes.live import minutes_button, name_of

MOVE = "minutes_move"
FORM = "minutes_move_form"
_OTHER_DAY = "other"
_MAX_MEETINGS = 50
_MAX_REFS = 30


@dataclass(frozen=True, kw_only=True)
class MoveState(ModalState):
    """The version of the minutes that the modal was opened with."""

    sig_id: Annotated[int, StateKey("g")] = 0
    number: Annotated[int, StateKey("i")] = 0
    revision: Annotated[int, StateKey("v")] = 0


def move_buttons(sig_id: int, record: MinutesSource) -> list[ButtonElement]:
    """Return the button for moving minutes, if they come only from sent notes."""
    if record.notes or not edits.from_notes(record.versions):
        return []
    value = MeetingButton(sig_id=sig_id, number=record.meeting.number)
    return [button("Move to another meeting", MOVE, value)]


def form(sig_id: int, record: MinutesSource, meetings: Sequence[Meeting]) -> View:
    """Ask which meeting the minutes belong to."""
    source = record.meeting
    lead = (
        f"I'll move the latest minutes of {name_of(source)}, with their attendance, "
        "decisions and actions, and post a correction. If the other meeting has "
        "minutes, what those recorded or changed is taken back."
    )
    labels = {}
    for meeting in meetings[:_MAX_MEETINGS]:
        label = f"{meeting.ref}, {long_date(meeting.starts_local.date())}"
        if meeting.minutes_status is not MinutesStatus.NONE:
            label += " (replaces its minutes)"
        labels[str(meeting.number)] = label
    labels[_OTHER_DAY] = "A meeting that isn't listed"
    awaiting = [m for m in meetings[:1] if m.minutes_status is MinutesStatus.NONE]
    chosen = str(awaiting[0].number) if awaiting else None
    earlier = None
    if edits.from_notes(record.versions)[1:]:
        answers = {
            "stay": f"Keep them as the minutes of {source.ref}",
            "move": f"They don't belong to {source.ref} either",
        }
        earlier = forms.radios(
            "earlier", "Earlier versions", answers, None, required=True
        )
    view = forms.modal(
        FORM,
        MoveState(sig_id=sig_id, number=source.number, revision=record.revision),
        lead,
        forms.menu("meeting", "Meeting", labels, chosen, required=True),
        forms.date_picker("day", "Date, if it isn't listed", None),
        earlier,
        title="Move minutes",
        submit="Move",
    )
    return requirements.require_if(view, day={"meeting": _OTHER_DAY})


def confirmation(withdrawal: Withdrawal, target: Meeting) -> Post:
    """Say where the minutes are now, and what the other meeting is left with."""
    source = withdrawal.meeting
    text = f"The minutes have been moved to {name_of(target)} and posted."
    if source.is_cancelled:
        text += f" {source.ref}, which the notes had added, is cancelled."
    elif source.minutes_status is MinutesStatus.NONE:
        text += f" {source.ref} now has no minutes."
    else:
        text += f" The previous minutes of {source.ref} apply again."
    if withdrawal.replaced:
        refs = series(truncate_list(withdrawal.replaced, _MAX_REFS, "{} more"))
        text += (
            f"\n:warning: They replace the earlier minutes of {target.ref}, which has "
            f"changed {refs}. Please check these against the new text."
        )
    return paragraph(text, minutes_button(target.number, withdrawal.sig_id))
