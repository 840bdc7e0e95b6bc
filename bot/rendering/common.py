"""Types and helpers for the renderers of all features."""

from collections.abc import Callable
from typing import TypeVar

from bot.domain.outbox import Message
from storage.database import Database
from templates.messages import Post

T = TypeVar("T")
# None: the message is no longer relevant.
Render = Callable[[Database, Message], Post | None]
# Finds the message that a later one updates; None if there is none.
Earlier = Callable[[Database, Message], Message | None]


def renderer(
    find: Callable[[Database, Message], T | None], view: Callable[[T], Post]
) -> Render:
    """Return a renderer that loads the data of a message and passes it to a view."""

    def render(db: Database, message: Message) -> Post | None:
        data = find(db, message)
        return view(data) if data else None

    return render
