"""The everyday words for each kind of subcommand, on which declarations draw."""

from enum import Enum, auto
from typing import NamedTuple

CREATE = "add, new, create"
SHOW = "show, view, open, see, read, get, display, details, info"
LIST = "list, ls, all, browse, overview"
CHANGE = "change, edit, update, modify, correct, fix, set, rename"
POSTPONE = "move, reschedule, postpone, extend, push, shift, delay"
FINISH = (
    "done, complete, completed, concluded, close, closed, finish, finished, resolve, "
    "tick off"
)
REMOVE = "remove, delete, del, drop, discard, archive, withdraw, cancel"
PRODUCE = "generate, regenerate, create, build, make, produce, compile, refresh"
IMPORT = "import, upload, attach"
EXPORT = "export, download"
MINE = "mine, my, me, assigned to me"
REMIND = "remind, nudge, ping, chase"

# Patterns for the text after the command words.
END = r"[.!?]*$"
BY_PERIOD = r"(?:by |for |of |with )?(?!next )\w+ (?:day|week|month)s?$"
# Without punctuation, "Finish 1 slide" is a task.
COMMENT = r"$|[.,:;(!\u2013\u2014-]|<?http|thank|sent\b|(?:[\d ,&]|and|to|A-)+$"
# For a call for practices that names no theme.
DEFAULT_THEME = "what works well in your region"


class Takes(Enum):
    """What a subcommand reads; anything else is quoted as not used."""

    TEXT = auto()
    NOTHING = auto()
    NUMBER = auto()
    NUMBER_AND_TEXT = auto()
    # The number is optional, and the text may start with a figure.
    NUMBER_AND_TOPIC = auto()


class Wording(NamedTuple):
    """Other words for a subcommand.

    Attributes:
        words: Phrases, separated by commas; an empty one means no verb at all.
        then: A pattern that the start of the remaining text must match. What its
            group ``skip`` matches is left out of the arguments.
        after: Verbs that may come first, as in "change deadline".
        adds: Text to put before the arguments.
        note: What to say, if the subcommand only comes close to what was asked.
        request: Plain words to answer instead; ``{}`` stands for the arguments.
        is_free_text: Whether the words are no command here, as in "start the survey".
    """

    words: str
    then: str = ""
    after: str = ""
    adds: str = ""
    note: str = ""
    request: str = ""
    is_free_text: bool = False
