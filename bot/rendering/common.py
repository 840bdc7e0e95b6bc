"""What the renderers of all features share."""

from collections.abc import Callable
from typing import TypeVar

from bot.domain.outbox import Message
from storage.database import Database
from templates.messages import Post

T = TypeVar("T")
# None: the reason of the message is gone.
Render = Callable[[Database, Message], Post | None]
# Finds the message that a later one changes; None: there is none.
Earlier = Callable[[Database, Message], Message | None]


def renderer(
    find: Callable[[Database, Message], T | None], view: Callable[[T], Post]
) -> Render:
    """Return a renderer that loads the data of a message and passes it to a view."""

    def render(db: Database, message: Message) -> Post | None:
        found = find(db, message)
        return view(found) if found else None

    return render
