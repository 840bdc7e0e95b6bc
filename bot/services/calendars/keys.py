"""Whom a file or an e-mail goes to, as the outbox says it."""

from bot.domain import outbox as messages

# The schemes by which the worker finds who delivers what does not go as a message.
FILE = messages.FILE
MAIL = "mail"


def mailbox(person_id: int) -> str:
    """Return the recipient of an e-mail: whom it goes to, not the address.

    The address is looked up when it is sent, so it is the present one, and is kept
    in one place only.
    """
    return f"{MAIL}:{person_id}"


def person_of(recipient: str) -> int:
    """Return who gets an e-mail."""
    return int(recipient.removeprefix(f"{MAIL}:"))
