"""What features about practices share: finding one, and buttons that say which."""

from bot.domain.practices.practice import Practice, PracticeEvent
from bot.domain.references import Kind, parse
from bot.services import practices
from handlers.asking import Ask
from templates.practices import cards
from templates.practices.buttons import Target, read_target

COMMAND = "/practice"


def pressed(ask: Ask) -> tuple[Ask, Target]:
    """Return the request about the group that a button names, and what it says."""
    target = read_target(ask.value)
    return ask.of(target.sig_id), target


def find(ask: Ask, name: str) -> Practice:
    """Return the practice that somebody names."""
    return ask.read(practices.find, number=parse(name, Kind.PRACTICE))


def has_moved_on(ask: Ask, target: Target, event: PracticeEvent) -> bool:
    """Say what is true now where a button does not fit any more.

    Its message is brought up to date: the channel's announcement for everybody, a
    private one for its reader.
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
