"""`/practice`: sharing, editing, listing, reading and deciding on practices."""

from handlers.asking import Asking
from handlers.practices import (
    collecting,
    deciding,
    questions,
    reading,
    sharing,
    writing,
)


def register(on: Asking) -> None:
    """Register this feature's listeners."""
    for each in (sharing, questions, writing, collecting, reading, deciding):
        each.register(on)
