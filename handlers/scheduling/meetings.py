"""`/meeting list`, `show`, `schedule`, `move`, `cancel` and `reopen`."""

from collections.abc import Callable
from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.common.dates.times import day_and_time
from bot.domain.common.form_input import FormValues
from bot.domain.common.references import RecordKind, label
from bot.domain.meetings.planning import (
    REASON_LIMIT,
    SeriesScope,
    meeting_form_values,
    recurrence_form_values,
)
from bot.domain.meetings.prefill import read_schedule
from bot.domain.meetings.views import MeetingChange, MeetingFilter, SeenVersions
from bot.services.actions import queries as action_queries
from bot.services.group.callers import today
from bot.services.meetings import queries as meeting_queries
from bot.services.scheduling import commands as scheduling_commands
from bot.services.scheduling import creation
from bot.services.scheduling import series as series_service
from bot.slack.router import Request, Router
from templates.actions.cards import with_actions
from templates.common import help as helps
from templates.common.messages import Post
from templates.meetings import cards
from templates.meetings import messages as meeting_messages
from templates.scheduling import modals as scheduling_modals
from templates.scheduling import previews
from templates.scheduling.modals import MeetingModalState

COMMAND = "/meeting"
_WORDS = {"": MeetingFilter.COMING, **{which.value: which for which in MeetingFilter}}


def register(on: Router) -> None:
    on.subcommand(COMMAND, "list", handler=_list)
    on.action(*cards.FILTERS.values(), *cards.PAGES, handler=_turn_page)
    _register_for_meeting(on, cards.SHOW, "show", "next", then=_show)
    _register_for_meeting(on, cards.NEW, "schedule", then=_schedule)
    on.form(
        scheduling_modals.SCHEDULE,
        on_submit=_preview,
        above=True,
        whole=_expanded(scheduling_modals.schedule_modal),
    )
    on.form(previews.PREVIEW, on_submit=_submit_schedule, closes_all=True)
    _register_for_meeting(on, cards.MOVE, "move", "change", then=_reschedule)
    on.form(scheduling_modals.CHANGE, on_submit=_submit_edit, whole=_expanded_edit_form)
    on.form(
        scheduling_modals.RULE,
        on_submit=_preview_recurrence,
        above=True,
        whole=_expanded(scheduling_modals.series_modal),
    )
    on.form(previews.RULE_PREVIEW, on_submit=_submit_recurrence, closes_all=True)
    _register_for_meeting(on, cards.CANCEL, "cancel", then=_cancel)
    on.form(scheduling_modals.CANCEL, on_submit=_submit_cancel)
    _register_for_meeting(on, cards.REOPEN, "reopen", then=_reopen)
    on.subcommand(COMMAND, "link", handler=_link)
    on.action(
        cards.LINK,
        handler=lambda request: _link(
            request.for_group(request.numbers[0]), str(request.numbers[1])
        ),
    )
    on.form(scheduling_modals.LINK, on_submit=_submit_link)
    on.action(*meeting_messages.HOLIDAY_CHOICES, handler=_decide_on_holiday)


def _register_for_meeting(
    on: Router, action: str, *words: str, then: Callable[[Request, str], None]
) -> None:
    """Register a button and the subcommands that do the same for a named meeting."""
    on.subcommand(COMMAND, *words, handler=then)
    on.action(action, handler=lambda request: then(request, request.value))


def _expanded(shown: Callable[[MeetingModalState], View]) -> Callable[[Request], View]:
    return lambda request: shown(scheduling_modals.read(request.view))


def _expanded_edit_form(request: Request) -> View:
    about = scheduling_modals.read(request.view)
    editable = request.read(
        scheduling_commands.editable, text=label(RecordKind.MEETING, about.number)
    )
    return scheduling_modals.edit_modal(about, editable, reader=request.zone)


def _list(request: Request, rest: str) -> None:
    if rest.lower() in _WORDS:
        request.reply(_listing(request, _WORDS[rest.lower()]))
    else:
        request.reply(helps.unknown(COMMAND, f"list {rest}"))


def _turn_page(request: Request) -> None:
    which, offset = cards.read_page(request.value)
    request.reply(_listing(request, which, offset=offset), instead=True)


def _listing(request: Request, which: MeetingFilter, *, offset: int = 0) -> Post:
    meetings = request.read(meeting_queries.listed, which=which)
    return cards.listing(meetings, offset=offset, reader=request.zone)


def _show(request: Request, text: str) -> None:
    view = request.read(meeting_queries.show, text=text)
    number = view.meeting.number
    around = request.read(
        action_queries.related_to, kind=RecordKind.MEETING, number=number
    )
    request.reply(with_actions(cards.card(view, reader=request.zone), around))


def _schedule(request: Request, text: str) -> None:
    blank, nonce = request.read(creation.form_defaults), request.new_modal_state().nonce
    day, zone = today(request.deps.clock, request.caller.sig), str(blank["zone"])
    typed = {**blank, **read_schedule(text, today=day, zone=zone)}
    request.open_modal(
        scheduling_modals.schedule_modal(
            MeetingModalState(sig_id=request.caller.sig.id, nonce=nonce, typed=typed)
        )
    )


def _preview(request: Request) -> View:
    about = scheduling_modals.read(request.view)
    return previews.schedule_preview(
        about, request.read(creation.preview, typed=about.typed)
    )


def _submit_schedule(request: Request) -> Post:
    about = scheduling_modals.read(request.view)
    done = request.save(creation.schedule, nonce=about.nonce, typed=about.typed)
    return meeting_messages.scheduled(done, reader=request.zone)


def _reschedule(request: Request, text: str) -> None:
    name, _, when = f" {text}".partition(" to ")
    editable = request.read(scheduling_commands.editable, text=name.strip())
    day, near = (
        today(request.deps.clock, request.caller.sig),
        editable.meeting.starts_local.date(),
    )
    requested = day_and_time(when, today=day, near=near, zone=editable.meeting.zone)
    about = replace(
        _form_state(request, editable),
        typed={**meeting_form_values(editable.meeting), **requested},
    )
    request.open_modal(
        scheduling_modals.edit_modal(about, editable, reader=request.zone)
    )


def _submit_edit(request: Request) -> Post | View:
    """Reschedule one meeting, or ask for the recurrence if the series is to change."""
    about = scheduling_modals.read(request.view)
    if about.scope is SeriesScope.THIS:
        seen = about.seen.meeting
        done = request.save(
            scheduling_commands.reschedule,
            number=about.number,
            version=seen,
            typed=about.typed,
        )
        if done.is_stale:
            return scheduling_modals.edit_modal(
                _with_current_version(about, done), done, reader=request.zone
            )
        return meeting_messages.saved(done, reader=request.zone)
    checked = request.read(
        scheduling_commands.validate_reschedule, number=about.number, typed=about.typed
    )
    current = meeting_form_values(checked.meeting)
    changed = {k for k, old in current.items() if (about.typed.get(k) or "") != old}
    if changed == {"join_url"} and about.typed.get("join_url"):
        return _save_link(request, about.number, about.typed)
    rule = recurrence_form_values(checked.series) if checked.series else {}
    return scheduling_modals.series_modal(replace(about, typed={**rule, **about.typed}))


def _preview_recurrence(request: Request) -> View:
    about = scheduling_modals.read(request.view)
    preview = request.read(
        series_service.preview,
        number=about.number,
        scope=about.scope,
        typed=about.typed,
    )
    # Show any concurrent edit here, before anything is saved.
    preview = replace(preview, is_stale=preview.seen != about.seen)
    return previews.series_change_preview(replace(about, seen=preview.seen), preview)


def _submit_recurrence(request: Request) -> Post | View:
    about = scheduling_modals.read(request.view)
    done = request.save(
        series_service.save,
        number=about.number,
        scope=about.scope,
        seen=about.seen,
        nonce=about.nonce,
        typed=about.typed,
    )
    if done.is_stale:
        return previews.series_change_preview(replace(about, seen=done.seen), done)
    return meeting_messages.series_changed(done)


def _link(request: Request, text: str) -> None:
    """Save the join link given after the command, or ask for one."""
    name, scheme, rest = text.partition("https://")
    editable = request.read(scheduling_commands.editable, text=name.strip())
    if scheme:
        request.reply(
            _save_link(request, editable.meeting.number, {"join_url": scheme + rest})
        )
    else:
        request.open_modal(
            scheduling_modals.link_modal(
                _form_state(request, editable), editable.meeting
            )
        )


def _submit_link(request: Request) -> Post:
    about = scheduling_modals.read(request.view)
    return _save_link(request, about.number, about.typed)


def _save_link(request: Request, number: int, typed: FormValues) -> Post:
    return meeting_messages.link_saved(
        request.save(scheduling_commands.set_link, number=number, typed=typed)
    )


def _cancel(request: Request, text: str) -> None:
    name, _, reason = f" {text}".partition(" because ")
    editable = request.read(scheduling_commands.editable, text=name.strip())
    about = replace(
        _form_state(request, editable), typed={"reason": reason[:REASON_LIMIT]}
    )
    request.open_modal(
        scheduling_modals.cancel_modal(about, editable, reader=request.zone)
    )


def _submit_cancel(request: Request) -> Post | View:
    """Cancel one meeting, or this and all following meetings."""
    about = scheduling_modals.read(request.view)
    is_single = about.scope is SeriesScope.THIS
    use_case = scheduling_commands.cancel if is_single else series_service.end
    done = request.save(
        use_case, number=about.number, version=about.seen.meeting, typed=about.typed
    )
    if done.is_stale:
        return scheduling_modals.cancel_modal(
            _with_current_version(about, done), done, reader=request.zone
        )
    return (meeting_messages.saved if is_single else meeting_messages.ended)(
        done, reader=request.zone
    )


def _reopen(request: Request, text: str) -> None:
    request.reply(
        meeting_messages.saved(
            request.save(scheduling_commands.reopen, text=text), reader=request.zone
        )
    )


def _decide_on_holiday(request: Request) -> None:
    sig_id, number = request.numbers
    choice = meeting_messages.HOLIDAY_CHOICES[request.action_id]
    decided = request.for_group(sig_id).save(
        scheduling_commands.resolve_holiday, number=number, choice=choice
    )
    request.reply(meeting_messages.holiday_resolved(decided.meeting), instead=True)


def _form_state(request: Request, change: MeetingChange) -> MeetingModalState:
    series = change.series.version if change.series else 1
    return MeetingModalState(
        sig_id=request.caller.sig.id,
        nonce=request.new_modal_state().nonce,
        number=change.meeting.number,
        seen=SeenVersions(meeting=change.meeting.version, series=series),
    )


def _with_current_version(
    state: MeetingModalState, done: MeetingChange
) -> MeetingModalState:
    return replace(state, seen=replace(state.seen, meeting=done.meeting.version))
