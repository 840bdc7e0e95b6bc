"""`/whitepaper`: the group's paper, assembled, written and published."""

from handlers.asking import Asking
from handlers.whitepaper import drafting, importing, writing


def register(on: Asking) -> None:
    """Bind the listeners of this feature."""
    for part in (drafting, importing, writing):
        part.register(on)
