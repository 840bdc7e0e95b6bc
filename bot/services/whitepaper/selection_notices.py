"""Tells authors that their records were left out of the paper or put back.

A message's key lists what it reports. A pending message is replaced whenever that
changes, so the keys of the sent ones show what an author has heard.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping

from bot.domain.common.outbox import MessageKind, MessageState, OutboxMessage
from bot.domain.common.permissions import Role
from bot.domain.group.models import Person
from bot.domain.recommendations import RecommendationStatus
from bot.domain.whitepaper.arrangement import (
    PaperRecordTitle,
    SelectionNotice,
    by_number,
)
from bot.domain.whitepaper.keys import SelectionKey
from bot.domain.whitepaper.selection import printable
from bot.services.group.unit_of_work import UnitOfWork, message_loader
from storage import recommendations as recommendation_rows
from storage.common import outbox
from storage.practices import records as practice_rows
from storage.whitepaper import arrangement as arrangement_rows

_KIND = MessageKind.PAPER_SELECTION
# A claimed message may be in Slack already.
_HEARD = {MessageState.SENT, MessageState.CLAIMED}
# Whether a record was left out (True) or put back (False), by reference.
_Changes = dict[str, bool]


def tell_authors(
    work: UnitOfWork, refs: Collection[str], *, is_left_out: bool, batch: str
) -> None:
    """Enqueue one message for each author of these records, except the actor."""
    by_author = defaultdict[int | None, _Changes](dict)
    for record in _printable_records(work):
        if record.ref in refs:
            by_author[record.author_id][record.ref] = is_left_out
    for person in _readers(work):
        if person.id in by_author:
            _tell(work, person, by_author[person.id], batch)


def _tell(work: UnitOfWork, author: Person, changes: _Changes, batch: str) -> None:
    earlier = work.find_messages(kind=_KIND, object_id=author.id)
    news = {} if author.id == work.actor_id else dict(changes)
    by_batch = defaultdict[str, _Changes](dict)
    for message in earlier:
        key = SelectionKey.parse(message.key)
        reported = _changes_in(key)
        undone = reported.keys() & changes.keys()
        is_affected = bool(undone) or key.batch == batch
        if not is_affected or message.state is not MessageState.PENDING:
            continue
        if outbox.cancel(work.session, message.key, reason="obsolete"):
            # The author needn't be told about a change that has been undone.
            for ref in undone:
                del reported[ref]
                news.pop(ref, None)
            by_batch[key.batch] |= reported
    by_batch[batch] |= news
    after = max((message.id for message in earlier), default=0)
    for name, reported in by_batch.items():
        if reported:
            key = _key_for(work, reported, batch=name, after=after)
            work.notify_user(author, _KIND, author.id, key=str(key))


@message_loader
def load_notice(work: UnitOfWork, message: OutboxMessage) -> SelectionNotice | None:
    """Load those of a message's changes that still apply, if any do."""
    author_id = message.object_id
    if all(person.id != author_id for person in _readers(work)):
        return None
    reported = _changes_in(SelectionKey.parse(message.key))
    heard = _heard_before(work, message)
    omitted = arrangement_rows.left_out(work.session, work.sig.id)
    left_out = []
    put_back = []
    for record in _printable_records(work):
        is_left_out = record.ref in omitted
        if record.author_id != author_id or reported.get(record.ref) != is_left_out:
            continue
        if is_left_out:
            left_out.append(record)
        elif heard.get(record.ref):
            put_back.append(record)
    if not left_out and not put_back:
        return None
    return SelectionNotice(
        sig_id=work.sig.id, left_out=tuple(left_out), put_back=tuple(put_back)
    )


def _heard_before(work: UnitOfWork, message: OutboxMessage) -> _Changes:
    """Return the last thing that the recipient was told about each record."""
    heard: _Changes = {}
    for other in work.find_messages(kind=_KIND, object_id=message.object_id):
        if other.id < message.id and other.state in _HEARD:
            heard |= _changes_in(SelectionKey.parse(other.key))
    return heard


def _readers(work: UnitOfWork) -> tuple[Person, ...]:
    """Return everyone in the group, since a guest can be an author too."""
    return work.people_with(frozenset(Role))


def _printable_records(work: UnitOfWork) -> list[PaperRecordTitle]:
    """Return the records that are printed unless they are left out.

    For any other record, neither message would be true.
    """
    practices = practice_rows.list_numbered(work.session, work.sig.id)
    records = [
        PaperRecordTitle(
            ref=practice.ref, title=practice.content.title, author_id=practice.author_id
        )
        for practice in printable(practices, work.sig.licence)
    ]
    records += [
        PaperRecordTitle(
            ref=record.ref,
            title=record.recommendation.title,
            author_id=record.author_id,
        )
        for record in recommendation_rows.list_records(work.session, work.sig.id)
        if record.status is RecommendationStatus.ADOPTED
    ]
    return records


def _changes_in(key: SelectionKey) -> _Changes:
    left_out = filter(None, key.left_out.split(","))
    put_back = filter(None, key.put_back.split(","))
    return dict.fromkeys(left_out, True) | dict.fromkeys(put_back, False)


def _key_for(
    work: UnitOfWork, changes: Mapping[str, bool], *, batch: str, after: int
) -> SelectionKey:
    refs = by_number(changes)
    return SelectionKey(
        sig_id=work.sig.id,
        after=after,
        left_out=",".join(ref for ref in refs if changes[ref]),
        put_back=",".join(ref for ref in refs if not changes[ref]),
        batch=batch,
    )
