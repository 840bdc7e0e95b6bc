"""Resolves a reference or a button to the practice that it refers to."""

from bot.domain.common.references import RecordKind, parse
from bot.domain.practices.models import IN_REVIEW, Practice, PracticeEvent
from bot.services import practices
from bot.slack.router import Request
from templates.practices import cards
from templates.practices.buttons import PracticeTarget, read_target

COMMAND = "/practice"


def read_button(request: Request) -> tuple[Request, PracticeTarget]:
    """Return the request scoped to the button's group, and the button's target."""
    target = read_target(request.value)
    return request.for_group(target.sig_id), target


def find_practice(request: Request, name: str) -> Practice:
    """Return the practice with a reference such as P-7."""
    return request.read(practices.find, number=parse(name, RecordKind.PRACTICE))


def handle_stale_button(
    request: Request, target: PracticeTarget, event: PracticeEvent
) -> bool:
    """Return whether a button is out of date and, if so, explain that.

    The message is refreshed too: the channel's announcement for everyone, or a private
    message for its recipient.
    """
    practice = request.read(
        practices.get_if_stale,
        practice_id=target.practice_id,
        event=event,
        revision=target.revision,
    )
    if practice is None:
        return False
    request.save(practices.refresh_announcement, practice=practice)
    if event is PracticeEvent.RULE and practice.status in IN_REVIEW:
        post = cards.changed_since_read(practice)
    else:
        post = cards.stale_button(practice)
    request.reply(post, instead=request.is_private)
    return True
