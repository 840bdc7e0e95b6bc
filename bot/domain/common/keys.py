"""Outbox keys that belong to no single feature."""

from bot.domain.common.typed_keys import TypedKey


class RefreshKey(TypedKey, template="{original}|{stamp}"):
    """An update of a posted message; ``stamp`` tells one update from the next."""

    original: str
    stamp: str

    @classmethod
    def original_of(cls, text: str) -> str:
        """Return the key of the message that is updated, or any other key as it is."""
        refresh = cls.match(text)
        return refresh.original if refresh else text


class GreetingKey(TypedKey, template="greeting:{team_id}:{channel_id}"):
    """The bot's introduction in a channel that no group uses."""

    team_id: str
    channel_id: str
