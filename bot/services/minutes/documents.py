"""Load the minutes template, and the minutes that are sent as a PDF."""

from collections.abc import Iterator
from dataclasses import replace

from bot.domain.common.errors import InvalidTransitionError
from bot.domain.common.outbox import MAIL, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.group.cluster_profiles import sort_clusters
from bot.domain.meetings import Meeting, MinutesStatus
from bot.domain.minutes import MinutedAction, MinutesSource, minuted_actions
from bot.domain.minutes.action_table import written_owner
from bot.domain.minutes.candidates import candidates_of
from bot.domain.minutes.documents import GroupDesign, MinutesTemplate
from bot.domain.minutes.keys import CirculatedKey
from bot.domain.minutes.notes.template.places import REPLIES
from bot.domain.practices.images import LOGO
from bot.domain.whitepaper import colours
from bot.services.group import owners
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, query
from bot.services.meetings import reminders as meeting_reminders
from bot.services.meetings import rsvps
from bot.services.meetings.lookup import meeting_loader, resolve_meeting
from bot.services.minutes import approvals, circulation, live, statements
from storage.practices import images as image_rows
from storage.whitepaper import papers as paper_rows


@query(Permission.WRITE_MINUTES)
def get_template(work: UserUnitOfWork, *, text: str) -> MinutesTemplate:
    """Return the template for the named meeting, or for the next one."""
    meeting = resolve_meeting(work, text)
    if meeting.is_cancelled:
        raise InvalidTransitionError(f"{meeting.ref} was cancelled.")
    return _template(work, meeting)


@query(Permission.READ_MINUTES)
def get_design(work: UserUnitOfWork) -> GroupDesign:
    """Return the look of the group's documents."""
    return _design(work)


@meeting_loader
def load_template_notice(
    work: UnitOfWork, meeting: Meeting, message: OutboxMessage
) -> tuple[int, Meeting] | None:
    """Return a group's id and its upcoming meeting, for its current minute-taker."""
    writers = {person.user_id for person in meeting_reminders.minute_takers(work)}
    has_minutes = meeting.minutes_status is not MinutesStatus.NONE
    is_settled = has_minutes or meeting.minutes_waived or meeting.is_cancelled
    is_needed = meeting.is_upcoming or (message.is_posted and not is_settled)
    is_due = is_needed and message.recipient in writers
    return (work.sig.id, meeting) if is_due else None


@meeting_loader
def load_template(
    work: UnitOfWork, meeting: Meeting, _: OutboxMessage
) -> MinutesTemplate:
    """Load the template that follows its notice."""
    return _template(work, meeting)


@meeting_loader
def load_posted(
    work: UnitOfWork, meeting: Meeting, message: OutboxMessage
) -> tuple[MinutesSource, GroupDesign] | None:
    """Load posted minutes for their file or email, unless they have been withdrawn."""
    record = live.load_record(work, meeting)
    key = CirculatedKey.parse(message.key)
    revision = key.revision
    if any(v.revision == revision and v.is_withdrawn for v in record.versions):
        return None
    if message.recipient.startswith(f"{MAIL}:"):
        members, guests = circulation.members_and_guests(work, meeting.number)
        is_for_guest = circulation.is_for_guest(key, guests)
        if not (is_for_guest or message.recipient in {m.recipient for m in members}):
            return None
        if circulation.as_posted(work, record).revision > revision:
            return None  # it has been replaced
    if revision != record.revision:
        versions = (each for each in record.versions if each.revision <= revision)
        record = replace(record, versions=tuple(versions), approval=None)
    record = statements.with_action_table(work, record)
    return circulation.with_corrected(work, record), _design(work)


def _design(work: UnitOfWork) -> GroupDesign:
    paper = paper_rows.paper(work.session, work.sig.id)
    logo = image_rows.get_by_names(work.session, work.sig.id, [LOGO])
    return GroupDesign(
        group=work.sig.name,
        language=work.sig.language,
        accent=colours.accent(paper.accent if paper else None),
        pictures=tuple(logo),
    )


def _template(work: UnitOfWork, meeting: Meeting) -> MinutesTemplate:
    forecast = rsvps.forecast_of(work, meeting)
    replies = {}
    for cluster in sort_clusters(work.active_clusters()):
        answers = forecast.coming, forecast.maybe, forecast.declined, {cluster.key}
        index = next(at for at, keys in enumerate(answers) if cluster.key in keys)
        replies[cluster.name] = REPLIES[index]
    return MinutesTemplate(
        design=_design(work),
        meeting=meeting,
        prepared_at=work.now,
        replies=replies,
        approvals=tuple(approvals.pending(work, meeting.starts_local.date())),
        actions=tuple(_open_actions(work, meeting)),
        finished=live.load_record(work, meeting).read_out,
    )


def _open_actions(work: UnitOfWork, meeting: Meeting) -> Iterator[MinutedAction]:
    """Yield the rows, grouped as they will be when the template comes back."""
    history = statements.load_history(work, meeting, meeting.starts_local.date())
    names = owners.printed_names(work, history.parties)
    for candidate in candidates_of(history):
        if not candidate.is_later:
            copies = [copy for copy in candidate.copies if copy.is_open]
            for row in minuted_actions(copies, names=names, clusters=history.clusters):
                owner = row.owner or written_owner(row.action, history)
                yield replace(row, owner=owner)
