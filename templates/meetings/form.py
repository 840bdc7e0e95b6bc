"""The forms of meetings: schedule, change one or its series, cancel."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain import public_holidays
from bot.domain.countries import CONTINENTS, COUNTRIES
from bot.domain.meetings import Meeting
from bot.domain.meetings import schedules as rules
from bot.domain.meetings.recurrence import OnHoliday, Series
from bot.domain.meetings.reminders import LADDER
from bot.domain.meetings.schedules import Mode, Repeats, Scope
from bot.domain.meetings.views import Changed, Versions
from bot.domain.records import Worded
from bot.domain.registers.typed import ADDRESS_LIMIT, Typed, Values
from templates import forms, meetings
from templates.documents.words import MONTHS
from templates.growing import Growing
from templates.meetings import cards
from templates.sigs.form import zone

SCHEDULE = "meeting_schedule"
CHANGE = "meeting_change"
RULE = "meeting_rule"
CALL_OFF = "meeting_call_off"
LINK = "meeting_link_form"
_LINK = "From Teams, Zoom or Meet. You can add it later."
_ZONE = (
    "The meeting keeps its time on the clocks of this place, in summer and in winter. "
    "Everybody else sees it in their own time."
)
_REPEATS = (
    "Read from the day above: if it is the second Tuesday of its month, the others are "
    "second Tuesdays too."
)
_ENDS = "Leave it empty if it goes on until you end it."


@dataclass(frozen=True, slots=True, kw_only=True)
class Form:
    """What a form is about; travels in the view's ``private_metadata``.

    ``nonce`` makes a repeated submission the same series; ``number`` and ``seen`` are
    the meeting that is changed and what was seen of it; ``typed`` is what was typed,
    also in the step before.
    """

    sig_id: int
    nonce: str = ""
    number: int = 0
    seen: Versions = field(default_factory=Versions)
    scope: Scope = Scope.THIS
    typed: Values = field(default_factory=dict)

    def meta(self, kept: Collection[str] = ()) -> dict[str, Any]:
        """Return it as a view remembers it; of what was typed only what is ``kept``."""
        # Nothing chosen in a menu of several says something, an empty text does not.
        typed = {
            k: v for k, v in self.typed.items() if k in kept and v not in ("", None)
        }
        about = {"g": self.sig_id, "n": self.nonce, "i": self.number}
        seen = {"v": self.seen.meeting, "w": self.seen.series}
        return about | seen | {"s": self.scope.value, "t": typed}


def read(view: Mapping[str, Any]) -> Form:
    """Read a form with what was typed now and before."""
    meta = forms.unpacked(view)
    typed = {**(meta.get("t") or {}), **forms.read_typed(view)}
    return Form(
        sig_id=int(meta.get("g") or 0),
        nonce=str(meta.get("n") or ""),
        number=int(meta.get("i") or 0),
        seen=Versions(meeting=int(meta.get("v") or 1), series=int(meta.get("w") or 1)),
        scope=Scope(typed.get("scope") or meta.get("s") or Scope.THIS),
        typed=typed,
    )


def schedule(about: Form) -> View:
    """Return the form for a new meeting or series."""
    asks, title = (_details(about.typed), _rule(about.typed)), "Schedule a meeting"
    view = forms.modal(SCHEDULE, about.meta(), asks, title=title, submit="Preview")
    return Growing(view, Meeting, Series)


def rule(about: Form) -> View:
    """Return the form in which a series is changed, from a meeting on."""
    said = (
        f"*{about.scope.word}* will follow what you choose here. Nothing is saved "
        "before the preview. Meetings that were moved alone, cancelled or held stay as "
        "they are."
    )
    blocks = (said, _details(about.typed), _rule(about.typed))
    meta = about.meta(["reason", "ahead"])
    view = forms.modal(RULE, meta, blocks, title="Change the series", submit="Preview")
    return Growing(view, Meeting, Series)


def change(about: Form, changed: Changed, *, reader: str | None = None) -> View:
    """Return the form in which one meeting is changed; or its series, in a next step.

    Where somebody else came before, their change stands on top.
    """
    blocks = (
        _stale(changed, reader),
        _scope(about, changed, [*Scope]),
        _details(about.typed),
        _reason(about.typed, required=False),
    )
    title = f"Change {changed.meeting.ref}"
    return Growing(forms.modal(CHANGE, about.meta(), blocks, title=title), Meeting)


def call_off(about: Form, changed: Changed, *, reader: str | None = None) -> View:
    """Return the form in which a meeting is cancelled, or all from it on."""
    return forms.modal(
        CALL_OFF,
        about.meta(),
        _stale(changed, reader),
        cards.summary(changed.meeting, reader=reader),
        _scope(about, changed, [Scope.THIS, Scope.FOLLOWING]),
        _reason(about.typed, required=True),
        title=f"Cancel {changed.meeting.ref}",
        submit="Cancel the meeting",
        close="Keep it",
    )


def link(about: Form, meeting: Meeting) -> View:
    """Return the form that asks for nothing but the join link."""
    hint = "It will be used for the whole series." if meeting.series_id else None
    url = forms.text(
        "join_url",
        "Link to join",
        meeting.join_url,
        limit=ADDRESS_LIMIT,
        hint=hint,
        required=True,
    )
    return forms.modal(LINK, about.meta(), url, title=f"Link for {meeting.ref}")


def _stale(changed: Changed, reader: str | None) -> str:
    said = (
        ":warning: *Somebody changed this meeting while you typed.* This is how it is "
        f"now:\n{cards.summary(changed.meeting, reader=reader)}\n"
        "What you typed is below. If it should hold instead, press the button again."
    )
    return said if changed.is_stale else ""


def _scope(about: Form, changed: Changed, offered: Sequence[Scope]) -> list[Block]:
    """Ask which meetings are meant, of one that belongs to a series."""
    if changed.meeting.series_id is None:
        return []
    asks = "Which meetings of the series?"
    chosen = about.scope if about.scope in offered else Scope.THIS
    return [forms.radios("scope", asks, _words(offered), chosen, required=True)]


def _reason(typed: Values, *, required: bool) -> Block:
    known, hint = Typed(typed).raw("reason"), "Everybody reads it in the channel."
    return forms.text(
        "reason", "Why?", known, limit=rules.REASON_LIMIT, hint=hint, required=required
    )


def _details(typed: Values) -> list[Block]:
    """Ask when and where a meeting is."""
    known, (low, high) = Typed(typed).raw, rules.DURATION
    takes, meet = "How many minutes does it take?", "How do people meet?"
    return [
        forms.text(
            "title", "Title", known("title"), limit=rules.TITLE_LIMIT, required=True
        ),
        forms.day("day", "Day (of a series, the first)", known("day"), required=True),
        forms.time("time", "Time", known("time"), required=True),
        zone(known("zone"), hint=_ZONE),
        forms.number(
            "duration", takes, known("duration"), low=low, high=high, required=True
        ),
        forms.menu("mode", meet, _words(Mode), known("mode"), required=True),
        forms.text(
            "join_url",
            "Link to join",
            known("join_url"),
            limit=ADDRESS_LIMIT,
            hint=_LINK,
        ),
        forms.text("place", "Place", known("place"), limit=rules.PLACE_LIMIT),
    ]


def _rule(typed: Values) -> list[Block]:
    """Ask how a meeting repeats."""
    known, countries = Typed(typed).raw, public_holidays.countries()
    repeats = known("repeats") or Repeats.ONCE
    months = {str(number): name for number, name in enumerate(MONTHS, start=1)}
    skipped = [each for each in typed.get("skip_months") or () if each in months]
    continents = {
        name: {code: COUNTRIES.get(code, code) for code in codes if code in countries}
        for name, codes in CONTINENTS.items()
    }
    ladder = {str(each): f"{meetings.before(each)} before" for each in rules.REMINDERS}
    chosen = typed.get("reminders")
    reminded = map(str, LADDER) if chosen is None else chosen
    return [
        forms.menu(
            "repeats",
            "How does it repeat?",
            _words(Repeats),
            repeats,
            hint=_REPEATS,
            required=True,
        ),
        forms.number(
            "every", "Every how many months or weeks?", known("every"), low=1, high=52
        ),
        forms.day("ends_on", "Last day of the series", known("ends_on"), hint=_ENDS),
        *forms.many("skip_months", "Months without a meeting", months, skipped),
        *forms.many(
            "holiday_countries",
            "Countries whose public holidays count",
            continents,
            [
                each
                for each in typed.get("holiday_countries") or ()
                if each in countries
            ],
            placeholder="Type to search",
            most=rules.MAX_COUNTRIES,
        ),
        forms.menu(
            "on_holiday",
            "When it falls on one of them",
            _words(OnHoliday),
            known("on_holiday"),
        ),
        *forms.many("reminders", "When is the channel reminded?", ladder, reminded),
    ]


def _words(offered: Iterable[Worded]) -> dict[str, str]:
    return {each.value: each.word for each in offered}
