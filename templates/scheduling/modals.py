"""Modals to schedule, edit and cancel meetings and series."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.common.form_input import URL_LIMIT, FormReader, FormValues
from bot.domain.common.places.countries import CONTINENTS, COUNTRIES
from bot.domain.common.records import LabelledEnum
from bot.domain.meetings import Meeting
from bot.domain.meetings import holidays as holiday_rules
from bot.domain.meetings.models import MeetingFormat
from bot.domain.meetings.recurrence import DEFAULT_AHEAD, OnHoliday, Series
from bot.domain.meetings.reminders import NEW_SERIES_LEAD_TIMES
from bot.domain.scheduling import planning
from bot.domain.scheduling.planning import Repeats, SeriesScope
from bot.domain.scheduling.typed_details import TypedDetails
from bot.domain.scheduling.views import MeetingChange, SeenVersions
from templates.common import forms
from templates.common.expandable import ExpandableModal
from templates.common.help import not_used
from templates.common.words import MONTHS
from templates.group.modals import zone
from templates.meetings import cards as meeting_cards
from templates.meetings import formatting as meeting_formatting

SCHEDULE = "meeting_schedule"
CHANGE = "meeting_change"
RULE = "meeting_rule"
CANCEL = "meeting_call_off"
LINK = "meeting_link_form"
_LINK = "From Teams, Zoom or Meet. You can add it later."
_ZONE = (
    "The meeting keeps this local time all year round. Everyone sees it in their own "
    "time zone."
)
_REPEATS = (
    "Based on the date above. If that's the second Tuesday of the month, the series "
    "will be on second Tuesdays."
)
_ENDS_SERIES = (
    "You can restore a single meeting later. Cancelling all that follow ends the "
    "series, which can't be undone."
)
_ENDS = "Leave empty for no end date."


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingModalState:
    """The state of a meeting modal, stored in its ``private_metadata``.

    ``nonce`` makes repeated submissions idempotent. ``number`` and ``seen`` are the
    meeting being edited and the versions that the user saw. ``typed`` holds the input,
    including that of earlier steps.
    """

    sig_id: int
    nonce: str = ""
    number: int = 0
    seen: SeenVersions = field(default_factory=SeenVersions)
    scope: SeriesScope = SeriesScope.THIS
    typed: FormValues = field(default_factory=dict)

    def meta(self, keep: Collection[str] = ()) -> dict[str, Any]:
        """Return the metadata to store, with only the inputs named in ``keep``."""
        # An empty multi-select is a meaningful value; an empty text input is not.
        values = {
            k: v for k, v in self.typed.items() if k in keep and v not in ("", None)
        }
        ids = {"g": self.sig_id, "n": self.nonce, "i": self.number}
        seen = {"v": self.seen.meeting, "w": self.seen.series}
        return ids | seen | {"s": self.scope.value, "t": values}


def read(view: Mapping[str, Any]) -> MeetingModalState:
    """Parse a modal's state, merging its input with that of earlier steps."""
    meta = forms.unpack_metadata(view)
    values = {**(meta.get("t") or {}), **forms.read_values(view)}
    return MeetingModalState(
        sig_id=int(meta.get("g") or 0),
        nonce=str(meta.get("n") or ""),
        number=int(meta.get("i") or 0),
        seen=SeenVersions(
            meeting=int(meta.get("v") or 1), series=int(meta.get("w") or 1)
        ),
        scope=SeriesScope(values.get("scope") or meta.get("s") or SeriesScope.THIS),
        typed=values,
    )


def schedule_modal(
    state: MeetingModalState, details: TypedDetails | None = None
) -> View:
    """Return the form for a new meeting or series."""
    inputs = (_remarks(details), _details(state.typed), _recurrence_inputs(state.typed))
    title = "Schedule a meeting"
    view = forms.modal(SCHEDULE, state.meta(), inputs, title=title, submit="Preview")
    return ExpandableModal(view, Meeting, Series)


def series_modal(state: MeetingModalState) -> View:
    """Return the modal for editing a series from one meeting onwards."""
    intro = (
        f"*{state.scope.word}* will be updated, and you'll see a preview first. "
        "Meetings that were individually rescheduled, cancelled or already held "
        "won't change."
    )
    blocks = (intro, _details(state.typed), _recurrence_inputs(state.typed))
    meta = state.meta(["reason"])
    view = forms.modal(RULE, meta, blocks, title="Edit series", submit="Preview")
    return ExpandableModal(view, Meeting, Series)


def edit_modal(
    state: MeetingModalState,
    change: MeetingChange,
    details: TypedDetails | None = None,
    *,
    reader: str | None = None,
) -> View:
    """Return the modal for editing a meeting, which can lead on to its series.

    After a conflicting edit, the other person's change is shown at the top.
    """
    blocks = (
        _remarks(details),
        _conflict_warning(change, reader),
        _scope(state, change, [*SeriesScope]),
        _details(state.typed),
        _reason(state.typed),
    )
    title = f"Edit {change.meeting.ref}"
    return ExpandableModal(
        forms.modal(CHANGE, state.meta(), blocks, title=title), Meeting
    )


def cancel_modal(
    state: MeetingModalState, change: MeetingChange, *, reader: str | None = None
) -> View:
    """Return the modal for cancelling a meeting, or it and all that follow."""
    return forms.modal(
        CANCEL,
        state.meta(),
        _conflict_warning(change, reader),
        meeting_cards.summary(change.meeting, reader=reader),
        _scope(state, change, [SeriesScope.THIS, SeriesScope.FOLLOWING]),
        forms.note(_ENDS_SERIES) if change.meeting.series_id else None,
        _reason(state.typed),
        title=f"Cancel {change.meeting.ref}",
        submit="Cancel meeting",
        close="Keep meeting",
    )


def link_modal(state: MeetingModalState, meeting: Meeting) -> View:
    """Return the modal that asks only for the join link."""
    hint = "It will be used for the whole series." if meeting.series_id else None
    url = forms.text(
        "join_url",
        "Join link",
        meeting.join_url,
        limit=URL_LIMIT,
        hint=hint,
        required=True,
    )
    return forms.modal(LINK, state.meta(), url, title=f"Join link for {meeting.ref}")


def _remarks(details: TypedDetails | None) -> str:
    """Name a typed rule, an unclear date, and what the form has no place for."""
    if details is None:
        return ""
    remarks = []
    rules = _monthly_rules(details.values.get("day", ""))
    if rule := rules.get(details.values.get("repeats", "")):
        every = details.values.get("every", "1")
        interval = "" if every == "1" else f", every {every} months"
        remarks.append(f"I've set it to repeat on the {rule} of the month{interval}.")
    if details.possible_days[1:]:
        first, *between, last = details.possible_days
        days = " or ".join(map(meeting_formatting.day, details.possible_days))
        if between and (last - first).days == len(between) + 1:
            days = "any day from " + " to ".join(
                map(meeting_formatting.day, (first, last))
            )
        remarks.append(f"Please check the date: it could be {days}.")
    if details.unused:
        remarks.append(not_used(details.unused))
    return " ".join(remarks)


def _monthly_rules(first_day: str) -> dict[str, str]:
    """Return what each monthly choice makes of a date, such as "first Tuesday"."""
    try:
        day = date.fromisoformat(first_day)
    except ValueError:
        return {}
    nth = ("first", "second", "third", "fourth", "fifth")[(day.day - 1) // 7]
    return {Repeats.WEEKDAY: f"{nth} {day:%A}", Repeats.LAST_WEEKDAY: f"last {day:%A}"}


def _repeat_labels(first_day: str, every: str) -> dict[str, str]:
    """Name the rules for the first date; as examples, since it can still be changed."""
    labels = _labels(Repeats)
    for repeats, rule in _monthly_rules(first_day).items():
        name, _, _ = labels[repeats].partition(" (")
        labels[repeats] = f"{name} (e.g. {rule})"
    if every.isdecimal() and every != "1":
        for repeats, label in labels.items():
            monthly = label.replace("Monthly", f"Every {every} months")
            labels[repeats] = monthly.replace("Weekly", f"Every {every} weeks")
    return labels


def _conflict_warning(change: MeetingChange, reader: str | None) -> str:
    warning = (
        ":warning: *Someone else edited this meeting while you were typing.* It's "
        f"now:\n{meeting_cards.summary(change.meeting, reader=reader)}\nYour version "
        "is below. Submit it again to keep it."
    )
    return warning if change.is_stale else ""


def _scope(
    state: MeetingModalState, change: MeetingChange, scopes: Sequence[SeriesScope]
) -> list[Block]:
    """Ask which meetings the change applies to, if this one is part of a series."""
    if change.meeting.series_id is None:
        return []
    label = "Apply to"
    selected = state.scope if state.scope in scopes else SeriesScope.THIS
    return [forms.radios("scope", label, _labels(scopes), selected, required=True)]


def _reason(values: FormValues) -> Block:
    value = FormReader(values).raw("reason")
    hint = "This will be posted in the channel."
    return forms.text("reason", "Reason", value, limit=planning.REASON_LIMIT, hint=hint)


def _details(values: FormValues) -> list[Block]:
    """Return the inputs for a meeting's time and location."""
    value_of = FormReader(values).raw
    (low, high) = planning.DURATION_RANGE
    return [
        forms.text(
            "title",
            "Title",
            value_of("title"),
            limit=planning.TITLE_LIMIT,
            required=True,
        ),
        forms.date_picker(
            "day", "Date (or first date of the series)", value_of("day"), required=True
        ),
        forms.time_picker("time", "Start time", value_of("time"), required=True),
        zone(value_of("zone"), hint=_ZONE),
        forms.number(
            "duration",
            "Duration (minutes)",
            value_of("duration"),
            low=low,
            high=high,
            required=True,
        ),
        forms.menu(
            "mode",
            "Format",
            _labels(MeetingFormat),
            value_of("mode"),
            required=True,
        ),
        forms.text(
            "join_url",
            "Join link",
            value_of("join_url"),
            limit=URL_LIMIT,
            hint=_LINK,
        ),
        forms.text("place", "Location", value_of("place"), limit=planning.PLACE_LIMIT),
    ]


def _recurrence_inputs(values: FormValues) -> list[Block]:
    """Return the inputs for a meeting's recurrence."""
    value_of = FormReader(values).raw
    countries = holiday_rules.countries()
    repeats = value_of("repeats") or Repeats.ONCE
    months = {str(number): name for number, name in enumerate(MONTHS, start=1)}
    skipped = [m for m in values.get("skip_months") or () if m in months]
    continents = {
        name: {code: COUNTRIES.get(code, code) for code in codes if code in countries}
        for name, codes in CONTINENTS.items()
    }
    lead_times = {
        str(n): f"{meeting_formatting.lead_time(n)} before"
        for n in planning.LEAD_TIME_OPTIONS
    }
    selected = values.get("reminders")
    reminded = map(str, NEW_SERIES_LEAD_TIMES) if selected is None else selected
    return [
        forms.menu(
            "repeats",
            "Repeats",
            _repeat_labels(value_of("day"), value_of("every")),
            repeats,
            hint=_REPEATS,
            required=True,
        ),
        forms.number(
            "every", "Interval (in months or weeks)", value_of("every"), low=1, high=52
        ),
        forms.date_picker("ends_on", "End date", value_of("ends_on"), hint=_ENDS),
        *forms.multi_select(
            "skip_months", "Months to skip every year", months, skipped
        ),
        *forms.multi_select(
            "holiday_countries",
            "Avoid public holidays in",
            continents,
            [
                code
                for code in values.get("holiday_countries") or ()
                if code in countries
            ],
            placeholder="Type to search",
            max_selected=planning.MAX_COUNTRIES,
        ),
        forms.menu(
            "on_holiday",
            "If a meeting falls on a holiday",
            _labels(OnHoliday),
            value_of("on_holiday"),
        ),
        *forms.multi_select(
            "reminders", "Reminders in the channel", lead_times, reminded
        ),
        _ahead(value_of("ahead")),
    ]


def _ahead(value: str) -> Block:
    low, high = planning.AHEAD_RANGE
    return forms.number(
        "ahead",
        "Meetings to schedule in advance",
        value or str(DEFAULT_AHEAD),
        low=low,
        high=high,
        hint="When one ends, I'll schedule another.",
    )


def _labels(options: Iterable[LabelledEnum]) -> dict[str, str]:
    return {option.value: option.word for option in options}
