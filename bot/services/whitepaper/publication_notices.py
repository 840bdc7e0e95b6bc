"""Tells authors, and those who cannot read the channel, about a published edition."""

from collections.abc import Sequence

from bot.domain.common.errors import NotFoundError
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.practices import Practice
from bot.domain.whitepaper import Edition, Picture
from bot.domain.whitepaper.keys import PublicationKey
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    message_loader,
    query,
)
from storage.group import members as member_rows
from storage.practices import queries as practice_queries
from storage.whitepaper import editions as edition_rows


def tell_published(work: UnitOfWork, edition: Edition, new: Sequence[Practice]) -> None:
    """Send one message to each email member and each author of a ``new`` practice."""
    readers = {member.person.id for member in work.email_members()}
    readers |= {practice.author_id for practice in new if practice.author_id}
    kind = MessageKind.EDITION_PUBLISHED
    for person_id in sorted(readers):
        own = frozenset(p.number or 0 for p in new if p.author_id == person_id)
        key = PublicationKey(edition_id=edition.id, person_id=person_id, practices=own)
        person = member_rows.person(work.session, person_id)
        work.notify_user(person, kind, edition.id, key=str(key), at_once=True)


def tell_withdrawn(work: UnitOfWork, edition: Edition) -> None:
    """Tell the channel and the email members to stop sharing an edition."""
    kind = MessageKind.EDITION_WITHDRAWN
    key = f"edition:{edition.id}:withdrawn"
    work.notify_channel(kind, edition.id, key=key)
    for member in work.email_members():
        person = member.person
        work.notify_user(person, kind, edition.id, key=f"{key}:{person.id}")


@message_loader
def load_notice(
    work: UnitOfWork, message: OutboxMessage
) -> tuple[int, Edition, Sequence[Practice]]:
    """Load the group's id, the edition if published, and the reader's new practices."""
    numbers = sorted(PublicationKey.parse(message.key).practices)
    own = practice_queries.load(
        work.session, printable=True, sig_id=work.sig.id, number=numbers
    )
    return work.sig.id, _published(work, message.object_id), own


@query(None)
def get_published(
    work: UserUnitOfWork, *, edition_id: int, with_pictures: bool = False
) -> tuple[Edition, Sequence[Picture]]:
    """Return a published edition, which guests may read too."""
    edition = _published(work, edition_id)
    pictures = edition_rows.pictures(work.session, edition.id) if with_pictures else ()
    return edition, pictures


def _published(work: UnitOfWork, edition_id: int) -> Edition:
    for edition in edition_rows.all_editions(work.session, work.sig.id):
        if edition.id == edition_id and edition.is_published:
            return edition
    raise NotFoundError("This edition of the white paper is no longer published.")
