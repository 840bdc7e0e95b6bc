"""`/practice`: shared, written in the form, found, read, and decided on."""

from handlers.asking import Asking
from handlers.practices import collecting, deciding, ideas, reading, writing


def register(on: Asking) -> None:
    """Bind the listeners of this feature."""
    for each in (ideas, writing, collecting, reading, deciding):
        each.register(on)
