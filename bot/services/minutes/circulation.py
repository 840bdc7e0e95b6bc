"""Send minutes to the channel, with their PDF, and to people on email."""

from collections.abc import Collection, Iterable
from dataclasses import replace
from itertools import product

from bot.domain.common.outbox import FILE, MessageKind, MessageState, OutboxMessage
from bot.domain.common.permissions import Role
from bot.domain.group.models import Person
from bot.domain.meetings import Meeting
from bot.domain.minutes import MinutesSource
from bot.domain.minutes.keys import CirculatedKey
from bot.services.group import file_removals
from bot.services.group.unit_of_work import UnitOfWork, message_loader
from storage.common import outbox, uploaded_files
from storage.group import members as member_rows
from storage.minutes import records as minutes_rows

_PDF = "pdf"
_TO_MEMBER = "to{}"
_TO_GUEST = "guest{}"
_ON_ITS_WAY = {MessageState.CLAIMED, MessageState.SENT}


def post(work: UnitOfWork, meeting: Meeting, revision: int) -> None:
    """Enqueue one version's post, file and members' emails. Idempotent."""
    key = _key(meeting, revision)
    work.post_announcement(MessageKind.MINUTES_CIRCULATED, meeting.id, key=key)
    _enqueue_file(
        work, MessageKind.MINUTES_FILE, meeting, _key(meeting, revision, _PDF), key
    )
    members, _ = members_and_guests(work, meeting.number)
    for person in members:
        own = _key(meeting, revision, _TO_MEMBER.format(person.id))
        work.notify_user(person, MessageKind.MINUTES_EMAIL, meeting.id, key=own)


def update_pdf(work: UnitOfWork, meeting_id: int) -> None:
    """Replace the posted PDF of approved minutes, since it states their approval."""
    approval = minutes_rows.approval(work.session, meeting_id)
    if approval is None:
        return
    key = str(CirculatedKey(meeting_id=meeting_id, revision=approval.revision))
    # Without its post in the outbox, there would be no thread for the new file.
    if outbox.by_key(work.session, key):
        for file in uploaded_files.shared(work.session, work.sig.id, post_key=key):
            file_removals.enqueue_update(work, file)


def send_to_guests(
    work: UnitOfWork, record: MinutesSource, person_ids: Collection[int]
) -> None:
    """Email the latest version to some guests, if it has been posted. Idempotent."""
    meeting = record.meeting
    if not outbox.by_key(work.session, _key(meeting, record.revision)):
        return
    _, guests = members_and_guests(work, meeting.number)
    for person in guests:
        if person.id in person_ids:
            own = _key(meeting, record.revision, _TO_GUEST.format(person.id))
            work.notify_user(person, MessageKind.MINUTES_EMAIL, meeting.id, key=own)


def is_for_guest(key: CirculatedKey, guests: Iterable[Person]) -> bool:
    """Return whether an email is one that was ticked for one of these guests."""
    return key.state in {_TO_GUEST.format(person.id) for person in guests}


def as_posted(work: UnitOfWork, record: MinutesSource) -> MinutesSource:
    """Return a record without the versions since it was last circulated."""
    versions = [each for each in record.versions if not each.is_withdrawn]
    while versions and not outbox.by_key(
        work.session, _key(record.meeting, versions[-1].revision)
    ):
        versions.pop()
    return replace(record, versions=tuple(versions))


def with_corrected(work: UnitOfWork, record: MinutesSource) -> MinutesSource:
    """Return a record with the version that was posted before its latest, if any."""
    earlier = tuple(each for each in record.versions if each.revision < record.revision)
    posted = as_posted(work, replace(record, versions=earlier))
    return replace(record, corrects=posted.newest)


def recall(work: UnitOfWork, meeting: Meeting, revisions: Iterable[int]) -> set[int]:
    """Remove withdrawn versions' files; return the ids of those who got an email."""
    emailed = set()
    readers = email_readers(work, meeting)
    for revision in revisions:
        upload = _key(meeting, revision, _PDF)
        if _has_left(work, upload):
            kind = MessageKind.MINUTES_FILE_REMOVAL
            _enqueue_file(work, kind, meeting, f"{upload}.removed", upload)
        for person, part in product(readers, (_TO_MEMBER, _TO_GUEST)):
            if _has_left(work, _key(meeting, revision, part.format(person.id))):
                emailed.add(person.id)
    return emailed


def email_readers(work: UnitOfWork, meeting: Meeting) -> list[Person]:
    """Return the people who take part only by email and are invited to a meeting."""
    members, guests = members_and_guests(work, meeting.number)
    return members + guests


def members_and_guests(
    work: UnitOfWork, number: int
) -> tuple[list[Person], list[Person]]:
    """Return the members on email, and the guests on email invited to a meeting."""
    members: list[Person] = []
    guests: list[Person] = []
    for member in work.email_members(MessageKind.MINUTES_EMAIL):
        actor = member_rows.actor(work.session, work.sig.id, member.person.id)
        if actor and actor.may_attend(number):
            readers = guests if actor.role is Role.EXTERNAL else members
            readers.append(member.person)
    return members, guests


@message_loader
def load_file_id(work: UnitOfWork, message: OutboxMessage) -> str | None:
    """Return Slack's id of the file to remove, if it was uploaded."""
    upload = outbox.by_key(work.session, message.thread_key or "")
    if upload is None:
        return None
    # An approval or an erasure may have replaced the first file.
    files = uploaded_files.shared(work.session, work.sig.id, post_key=upload.thread_key)
    return files[-1].file_id if files else upload.ts


def _key(meeting: Meeting, revision: int, part: str | None = None) -> str:
    return str(CirculatedKey(meeting_id=meeting.id, revision=revision, state=part))


def _has_left(work: UnitOfWork, key: str) -> bool:
    message = outbox.by_key(work.session, key)
    return message is not None and message.state in _ON_ITS_WAY


def _enqueue_file(
    work: UnitOfWork, kind: MessageKind, meeting: Meeting, key: str, after: str
) -> None:
    if channel := work.sig.channel_id:
        to = f"{FILE}:{channel}"
        work.enqueue(kind, meeting.id, to=to, key=key, thread_key=after)
