"""The states of comments and imports, which the tables need without their rules."""

from enum import StrEnum


class CommentKind(StrEnum):
    """Whether a comment is a person's own or a cluster's joint position."""

    COMMENT = "comment"
    POSITION = "position"


class CommentState(StrEnum):
    """The status of a comment; ``KEPT`` means deferred to the next edition."""

    OPEN = "open"
    ACCEPTED = "accepted"
    DECLINED = "declined"
    KEPT = "kept"


class ImportState(StrEnum):
    """The status of an import; one that was undone is discarded again."""

    PENDING = "pending"
    TAKEN = "taken"
    DISCARDED = "discarded"


class ConflictState(StrEnum):
    """Whether a conflict is open, or the stored text was kept or replaced."""

    OPEN = "open"
    KEPT = "kept"
    TAKEN = "taken"


class MergeOutcome(StrEnum):
    """The outcome of importing an edited section.

    ``changed``: it replaces the text. ``merged``: it is merged with concurrent edits.
    ``conflict``: others changed the same words. ``locked`` and ``gone``: the section
    accepts no text. In the last three cases both versions are kept.
    """

    CHANGED = "changed"
    MERGED = "merged"
    CONFLICT = "conflict"
    LOCKED = "locked"
    GONE = "gone"

    @property
    def is_clean(self) -> bool:
        """Whether the text can be imported without a user's decision."""
        return self in {MergeOutcome.CHANGED, MergeOutcome.MERGED}
