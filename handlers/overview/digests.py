"""`/action reminders` and the digest's buttons for pausing it or turning it off."""

from datetime import timedelta

from bot.domain.group.models import Person
from bot.domain.waiting.policy import PAUSE
from bot.services.waiting import settings
from bot.slack.payloads import is_ephemeral
from bot.slack.router import Request, Router
from templates.overview import briefings
from templates.overview import digests as digest_views


def bind(on: Router) -> None:
    on.action(digest_views.PAUSE, handler=_pause)
    on.action(digest_views.STOP, digest_views.RESUME, handler=_turn_on_or_off)


def reminders_command(request: Request, _: str) -> None:
    _show(request, request.caller.person)


def _pause(request: Request) -> None:
    request = request.for_group(request.number)
    resumes_on = request.today + PAUSE
    last_day = resumes_on - timedelta(days=1)
    _show(
        request,
        request.save(settings.set_reminders, enabled=True, paused_until=last_day),
    )


def _turn_on_or_off(request: Request) -> None:
    request = request.for_group(request.number)
    enabled = request.action_id == digest_views.RESUME
    _show(request, request.save(settings.set_digest, enabled=enabled))


def _show(request: Request, person: Person) -> None:
    post = briefings.pause(request.caller.sig, person, request.today)
    # Reply below the digest, or replace an earlier ephemeral reply.
    request.reply(post, instead=is_ephemeral(request.args.body))
