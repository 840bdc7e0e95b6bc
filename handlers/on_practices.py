"""Helpers shared by the practice handlers: lookup, and decoding buttons."""

from bot.domain.practices.practice import Practice, PracticeEvent
from bot.domain.references import Kind, parse
from bot.services import practices
from handlers.asking import Ask
from templates.practices import cards
from templates.practices.buttons import Target, read_target

COMMAND = "/practice"


def pressed(ask: Ask) -> tuple[Ask, Target]:
    """Return the request scoped to the button's group, and the button's target."""
    target = read_target(ask.value)
    return ask.of(target.sig_id), target


def find(ask: Ask, name: str) -> Practice:
    """Return the practice with a reference such as P-7."""
    return ask.read(practices.find, number=parse(name, Kind.PRACTICE))


def has_moved_on(ask: Ask, target: Target, event: PracticeEvent) -> bool:
    """Return whether a button is out of date and, if so, explain that.

    The message is refreshed too: the channel's announcement for everyone, or a private
    message for its recipient.
    """
    moved = ask.read(
        practices.moved_on,
        practice_id=target.practice_id,
        event=event,
        revision=target.revision,
    )
    if moved is None:
        return False
    ask.save(practices.refresh, practice=moved)
    ask.tell(cards.moved_on(moved), instead=ask.is_private)
    return True
