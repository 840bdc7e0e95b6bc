"""`/practice`: shared, written in the form, found, read, and decided on."""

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
    """Bind the listeners of this feature."""
    for each in (sharing, questions, writing, collecting, reading, deciding):
        each.register(on)
