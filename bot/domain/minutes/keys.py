"""Outbox keys of messages about notes and minutes."""

from bot.domain.common.typed_keys import TypedKey


class ForwardedNotesKey(TypedKey, template="notes:{token}:{reader_id}"):
    """Passes a draft of notes to someone who may write the minutes."""

    token: str
    reader_id: int


class CirculatedKey(
    TypedKey, template="minutes:{meeting_id}:r{revision}:circulated[:{state}]"
):
    """The post of circulated minutes or, with ``state``, an update of that post."""

    meeting_id: int
    revision: int
    state: str | None = None

    @property
    def post(self) -> CirculatedKey:
        """The key of the post that this message updates."""
        return CirculatedKey(meeting_id=self.meeting_id, revision=self.revision)


class WithdrawalKey(
    TypedKey, template="minutes:{meeting_id}:r{revision}:withdrawn[:{person_id}]"
):
    """Tells the channel, or one person, that minutes have been withdrawn."""

    meeting_id: int
    revision: int
    person_id: int | None = None
