"""Ask about what every meeting settles, wherever its notes don't say."""

from collections import Counter
from collections.abc import Container
from dataclasses import replace
from datetime import date

from bot.domain.common.permissions import Permission, Role
from bot.domain.meetings import Attendance, Meeting, MinutesStatus
from bot.domain.minutes import reports
from bot.domain.minutes.answers import WHO_CAME, UnclearRow
from bot.domain.minutes.approvals import (
    LAST_MINUTES,
    mentioned_approvals,
    only_names_minutes,
)
from bot.domain.minutes.corrections import imports_in_force
from bot.domain.minutes.drafts import NotesDraft, NotesItem
from bot.domain.minutes.imports import ItemValues, NotesItemKind, merge_attendance
from bot.domain.minutes.notes.prose import (
    NEXT_DATE,
    decides_nothing_now,
    find_all_present,
    find_names_at_top,
    find_speakers,
    opens_with_all_present,
)
from bot.domain.minutes.notes.vocabulary import NOT_A_TASK, mentions
from bot.domain.minutes.report_items import is_report
from bot.services.group import owners
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UserUnitOfWork
from bot.services.meetings import attendance
from bot.services.minutes import approvals
from bot.services.minutes.notes import action_review, revisions
from bot.services.minutes.notes.parser import past_meetings
from storage.meetings import records as meeting_rows
from storage.minutes import records as minutes_rows


def with_questions(
    work: UserUnitOfWork, draft: NotesDraft, names: SlackNames
) -> NotesDraft:
    """Return newly read notes with questions on attendance, approval and actions."""
    meeting = meeting_rows.find(work.session, work.sig.id, draft.meeting or 0)
    status = meeting.minutes_status if meeting else MinutesStatus.NONE
    is_locked = status is MinutesStatus.APPROVED
    if is_locked or draft.is_download or draft.is_attendance_only:
        return draft
    draft = _with_attendance(work, draft, meeting, names)
    draft = _with_approval(work, draft, names)
    versions = minutes_rows.versions(work.session, meeting.id) if meeting else ()
    seen = {item.read for each in imports_in_force(versions) for item in each.items}
    draft = _with_untouched(draft, seen)
    if status is MinutesStatus.CIRCULATED:
        return action_review.with_new_reports(work, draft, meeting, names, seen)
    return action_review.with_reports(work, draft, meeting, names)


def _with_attendance(
    work: UserUnitOfWork, draft: NotesDraft, meeting: Meeting | None, names: SlackNames
) -> NotesDraft:
    stated = draft.attendance
    is_asked = any(not row.is_approval for row in draft.unclear)
    if stated.present or is_asked or not (clusters := work.active_clusters()):
        return draft
    replies = attendance.expected(work, meeting) if meeting else Attendance()
    text = draft.searched_text
    implied = Attendance(
        present=_implied_clusters(work, draft, names),
        external_present=_implied_guests(work, text, names),
    )
    replies = merge_attendance(replies, old=Attendance(), new=implied)
    own = work.directory().clusters.get(work.caller.actor.cluster_id or 0)
    # Chairs seldom accept their own invitations.
    if own and replies.present and own not in replies.apologies:
        replies = merge_attendance(
            replies, old=Attendance(), new=Attendance(present=(own,))
        )
    excused = Attendance(present=stated.apologies)
    expected = merge_attendance(replies, old=excused, new=stated)
    is_stated = (
        opens_with_all_present(text, len(clusters))
        and _are_whole_clusters(work, find_all_present(text) or [], names)
        # Its people may attend without having joined in Slack.
        and not _dormant_clusters(work, draft.held_on)
    )
    return replace(
        draft,
        attendance=expected if is_stated else _certain_part(work, draft, meeting),
        expected=expected,
        unclear=(WHO_CAME, *draft.unclear),
    )


def _are_whole_clusters(
    work: UserUnitOfWork, people: list[str], names: SlackNames
) -> bool:
    """Whether these are clusters, or members with no colleague who may have come."""
    if not people:
        return True
    found = _owners_in_clusters(work, people, names)
    named = Counter(key for key, person in set(found) if person)
    sizes = _cluster_sizes(work)
    return len(found) == len(people) and all(named[k] == sizes[k] for k in named)


def _certain_part(
    work: UserUnitOfWork, draft: NotesDraft, meeting: Meeting | None
) -> Attendance:
    """Leave out a cluster's apologies if a colleague may have come instead."""
    stated = draft.attendance
    lists_attendees = draft.strangers or draft.without_cluster
    if lists_attendees or not stated.apologies:
        return stated
    stored = meeting.attendance.apologies if meeting else ()
    sizes = _cluster_sizes(work)
    certain = (key for key in stated.apologies if key in stored or sizes[key] <= 1)
    return replace(stated, apologies=tuple(certain))


def _cluster_sizes(work: UserUnitOfWork) -> Counter[str]:
    keys = work.directory().clusters
    members = (each.membership for each in work.roster() if each.is_active)
    return Counter(keys.get(each.cluster_id or 0, "") for each in members)


def _implied_clusters(
    work: UserUnitOfWork, draft: NotesDraft, names: SlackNames
) -> tuple[str, ...]:
    """Return the clusters that "everyone was there" means, or else those named."""
    text = draft.searched_text
    exceptions = find_all_present(text)
    if exceptions is None:
        found = _owners_in_clusters(work, _named_as_present(text), names)
        return tuple(dict.fromkeys(key for key, person in found if person))
    absent = {key for key, _ in _owners_in_clusters(work, exceptions, names)}
    absent |= _dormant_clusters(work, draft.held_on)
    return tuple(each.key for each in work.active_clusters() if each.key not in absent)


def _dormant_clusters(work: UserUnitOfWork, day: date) -> set[str]:
    """Return the clusters that have no members and missed the meeting before a day."""
    sizes = _cluster_sizes(work)
    empty = {each.key for each in work.active_clusters() if not sizes[each.key]}
    for meeting in past_meetings(work) if empty else ():
        if meeting.starts_local.date() < day and meeting.attendance.present:
            return empty.difference(meeting.attendance.present)
    return set()


def _implied_guests(
    work: UserUnitOfWork, text: str, names: SlackNames
) -> tuple[str, ...]:
    """Return the keys of the guests who speak in the notes or are named at the top."""
    guests = {m.person.id for m in work.roster() if m.membership.role is Role.EXTERNAL}
    if not guests:
        return ()
    index = owners.index_of(work, names)
    found = (index.resolve(name).owner for name in _named_as_present(text))
    people = (each.person.id for each in found if each and each.person)
    keys = work.directory().people
    return tuple(keys[person] for person in dict.fromkeys(people) if person in guests)


def _named_as_present(text: str) -> list[str]:
    return [*find_names_at_top(text), *find_speakers(text)]


def _owners_in_clusters(
    work: UserUnitOfWork, written: list[str], names: SlackNames
) -> list[tuple[str, int | None]]:
    """Return the cluster's key for each known name, with the id if it is a person's."""
    if not written:
        return []
    index = owners.index_of(work, names)
    found = (index.resolve(name).owner for name in written)
    return [
        (each.cluster.key, each.person.id if each.person else None)
        for each in found
        if each and each.cluster
    ]


def _with_approval(
    work: UserUnitOfWork, draft: NotesDraft, names: SlackNames
) -> NotesDraft:
    may_approve = work.may(Permission.APPROVE_MINUTES)
    offers = [*draft.approvals]
    # An edit to the minutes may have refused the approval.
    is_covered = draft.correction or any(each.is_minutes for each in offers)
    if may_approve and not is_covered:
        offers += approvals.propose(work, draft.held_on, {LAST_MINUTES: False})
    offers = [
        replace(each, obstacle=each.obstacle or revisions.obstacle(work, each, names))
        for each in offers
    ]
    draft = replace(draft, approvals=tuple(offers))
    if may_approve and not draft.correction:
        draft = _with_stated_approval(draft)
    asked = {row.subject for row in draft.unclear}
    rows = (
        UnclearRow(
            subject=each.ref,
            entry=f"The approval of the minutes of {each.ref}",
            written="",
            is_approval=True,
        )
        for each in draft.approvals
        if may_approve and each.is_minutes and each.ref not in asked
        if not (each.selected or each.is_refused or each.is_reversal or each.obstacle)
    )
    return replace(draft, unclear=(*draft.unclear, *rows))


def _with_stated_approval(draft: NotesDraft) -> NotesDraft:
    """Tick the approval that free notes state, instead of suggesting a decision."""
    offers = [each for each in draft.approvals if each.is_minutes]
    if len(offers) != 1 or offers[0].is_reversal or offers[0].obstacle:
        return draft
    if draft.is_template or not reports.approves(draft.searched_text, offers[0]):
        return draft
    ticked = (
        replace(each, selected=True) if each.is_minutes else each
        for each in draft.approvals
    )
    items = (
        item
        for item in draft.items
        if item.selected or item.numbers or not only_names_minutes(item.text)
    )
    return replace(draft, approvals=tuple(ticked), items=tuple(items))


def _with_untouched(draft: NotesDraft, seen: Container[ItemValues]) -> NotesDraft:
    """Mark the suggestions that no earlier preview of these minutes has made."""
    items = (
        replace(item, is_untouched=_is_suggested(item) and item.cells not in seen)
        for item in draft.items
    )
    return replace(draft, items=tuple(items))


def _is_suggested(item: NotesItem) -> bool:
    """Whether an item is unticked only because the notes don't mark it."""
    if item.selected or item.is_asked or item.is_declined or item.is_unchanged:
        return False
    is_ruled_out = item.is_cancelled or item.is_conflict or item.warning
    is_open = item.kind in {NotesItemKind.DECISION, NotesItemKind.ACTION}
    is_approval = any(
        ref.startswith(LAST_MINUTES)
        for ref in mentioned_approvals(f"{item.agenda_item}\n{item.text}")
    )
    is_old = item.is_review and (is_report(item) or not item.owners)
    is_unsettled = decides_nothing_now(item.text)
    is_news = not item.is_decision and mentions(f"^{NOT_A_TASK}", item.text)
    is_remark = is_old or is_unsettled or is_news or mentions(NEXT_DATE, item.text)
    return is_open and not (is_ruled_out or is_remark or is_approval)
