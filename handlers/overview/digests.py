"""`/action reminders` and the buttons that pause or resume the weekly digest."""

from bot.services.overview import digests
from bot.slack.payloads import is_ephemeral
from bot.slack.router import Request, Router
from templates.overview import digests as digest_views


def register(on: Router) -> None:
    on.subcommand("/action", "reminders", handler=_setting)
    on.action(
        digest_views.PAUSE,
        digest_views.STOP,
        digest_views.RESUME,
        handler=_change_digest,
    )


def _setting(request: Request, _: str) -> None:
    request.reply(digest_views.setting(request.read(digests.setting)))


def _change_digest(request: Request) -> None:
    """Pause, stop or resume the weekly digest, depending on the button."""
    request = request.for_group(int(request.value))
    if request.action_id == digest_views.RESUME:
        setting = request.save(digests.resume)
    else:
        setting = request.save(
            digests.pause, permanently=request.action_id == digest_views.STOP
        )
    # Reply below the digest, or replace an earlier ephemeral reply.
    request.reply(
        digest_views.setting(setting), instead=is_ephemeral(request.args.body)
    )
