"""Short answers across features: recap, deadlines, missing replies, pause and link."""

from datetime import date, timedelta

from bot.domain.common.errors import InvalidInputError, NotFoundError
from bot.domain.common.permissions import Permission
from bot.intents import slots
from bot.services.meetings import queries as meeting_queries
from bot.services.overview import home, recap
from bot.services.waiting import queries as waiting_queries
from bot.services.waiting import settings
from bot.slack.router import Request
from templates import waiting as waiting_views
from templates.overview import briefings

_RECAP_PERIOD = timedelta(days=35)
_WHICH_DAY = "I couldn't read that date. Try “15 April” or “2 weeks”."


def _parse_day(request: Request, text: str, *, is_past: bool) -> date:
    day = slots.find_day(text, request.today, is_past=is_past)
    if day is None:
        raise InvalidInputError({"day": _WHICH_DAY})
    return day


def recap_command(request: Request, text: str) -> None:
    since = request.today - _RECAP_PERIOD
    if text:
        since = _parse_day(request, text, is_past=True)
    news = request.read(recap.read, since=since)
    overview = request.read(home.read, offsets={})
    request.reply(
        briefings.recap(overview, since, news.meetings, news.decisions, news.practices)
    )


def deadlines_command(request: Request, _: str) -> None:
    waiting = request.read(waiting_queries.read)
    request.reply(waiting_views.deadlines(request.caller.sig, request.today, waiting))


def pending_command(request: Request, text: str) -> None:
    """Show who hasn't replied to whatever is open, or who has shared no practice."""
    sig = request.caller.sig
    if text.lower().startswith(("practice", "contribution")):
        has_shared = request.read(waiting_queries.contributors)
        names = [name for name, shared in has_shared.items() if not shared]
        may_ask = request.caller.may(request.deps.clock, Permission.ASK_CLUSTERS)
        post = briefings.without_practice(
            sig, names, has_clusters=bool(has_shared), may_ask=may_ask
        )
    else:
        request.require(Permission.READ_STATUS)
        post = waiting_views.pending(sig, request.read(waiting_queries.read))
    request.reply(post)


def pause_command(request: Request, text: str) -> None:
    if period := slots.find_later_period(text, request.today):
        request.reply(briefings.later_pause(request.caller.sig, *period))
        return
    person = request.caller.person
    if text.lower() in {"off", "always"}:
        person = request.save(settings.set_reminders, enabled=text.lower() == "off")
    elif text:
        until = _parse_day(request, text, is_past=False)
        person = request.save(settings.set_reminders, enabled=True, paused_until=until)
    request.reply(briefings.pause(request.caller.sig, person, request.today))


def join_command(request: Request, text: str) -> None:
    sig = request.caller.sig
    may_schedule = request.caller.may(request.deps.clock, Permission.SCHEDULE_MEETINGS)
    try:
        meeting = request.read(meeting_queries.show, text=text).meeting
    except NotFoundError:
        if text:
            raise
        request.reply(briefings.no_meeting(sig, may_schedule=may_schedule))
    else:
        request.reply(briefings.join_link(sig, meeting, may_change=may_schedule))
