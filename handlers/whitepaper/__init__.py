"""`/whitepaper`: write, draft and publish the group's white paper."""

from handlers.asking import Asking
from handlers.whitepaper import drafting, importing, writing


def register(on: Asking) -> None:
    """Register the white paper listeners."""
    for part in (drafting, importing, writing):
        part.register(on)
