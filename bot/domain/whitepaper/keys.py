"""Outbox keys of messages about the white paper."""

from bot.domain.common.typed_keys import TypedKey


class ForwardedCommentKey(
    TypedKey, template="practice:{practice_id}:proposal:{comment_id}"
):
    """Forwards a comment on a practice's box to the practice's author."""

    practice_id: int
    comment_id: int


class SelectionKey(
    TypedKey,
    template="paper:{sig_id}:selection:{after}:{left_out}:{put_back}:{batch}",
):
    """Tells an author which records were left out of the paper or put back.

    Both lists are references joined with commas. ``after`` is the id of the author's
    previous message of this kind, so that the same change can be reported again.
    """

    sig_id: int
    after: int
    left_out: str
    put_back: str
    batch: str


class ImportDecisionKey(
    TypedKey, template="paper_import:{import_id}:decided:{subject}:{extent}"
):
    """Tells a file's sender that it was applied or discarded.

    ``subject`` is "outline" or "file", and ``extent`` is "partial" or "whole".
    """

    import_id: int
    subject: str
    extent: str


class PublicationKey(
    TypedKey, template="edition:{edition_id}:published:{person_id}:{practices}"
):
    """Tells someone of an edition, with the numbers of their practices new in it."""

    edition_id: int
    person_id: int
    practices: frozenset[int]
