"""Ask about what every meeting settles, wherever its notes don't say."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from itertools import islice

from bot.domain.actions import ActionStatus
from bot.domain.actions.models import FINISHED
from bot.domain.common.permissions import Permission
from bot.domain.meetings import Attendance, Meeting, MinutesStatus
from bot.domain.minutes import outcomes, questions, reports
from bot.domain.minutes.answers import WHO_CAME, UnclearRow
from bot.domain.minutes.approvals import (
    LAST_MINUTES,
    mentioned_approvals,
    only_approves_minutes,
)
from bot.domain.minutes.candidates import candidates_of
from bot.domain.minutes.comment_cells import CHANGE, find_comments
from bot.domain.minutes.corrections import action_values, imports_in_force
from bot.domain.minutes.drafts import NotesDraft, NotesItem
from bot.domain.minutes.history import History
from bot.domain.minutes.imports import NotesItemKind, merge_attendance
from bot.domain.minutes.notes.duplicates import keywords
from bot.domain.minutes.notes.prose import NEXT_DATE, find_speakers
from bot.domain.minutes.notes.vocabulary import mentions
from bot.services.group import owners
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UserUnitOfWork
from bot.services.meetings import attendance
from bot.services.minutes import approvals, statements
from bot.services.minutes.notes import items as note_items
from bot.services.minutes.notes import revisions
from storage.actions import records as action_rows
from storage.meetings import records as meeting_rows
from storage.minutes import records as minutes_rows

# More would not fit in a message once all are ticked.
_MAX_TO_REVIEW = 15
_SEARCHED_TEXT = 20_000
_SHARE_OF_WORDS = 0.3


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
    draft = _with_untouched(work, draft, meeting)
    if status is MinutesStatus.CIRCULATED:
        return draft
    ticked = (item for item in draft.items if item.selected and not item.is_decision)
    stated = {n for item in ticked if not _is_mention(item) for n in item.records}
    others = (
        i for i in _open_actions(work, draft, meeting) if stated.isdisjoint(i.numbers)
    )
    items = sorted(others, key=lambda item: item.outcome.due or date.max)
    draft = _with_reports_unticked(draft, items)
    to_review = islice(_maybe_finished(items, draft), _MAX_TO_REVIEW)
    draft = replace(draft, to_review=tuple(to_review))
    if not draft.is_template:
        draft = _with_dropped(work, _with_changes(work, draft, items, names), items)
    return _without_reports(draft, items)


def with_unanswered_changes(
    work: UserUnitOfWork, draft: NotesDraft, saved: NotesDraft
) -> NotesDraft:
    """Ask again about the postponements and handovers that were saved unanswered."""
    rows = [
        item
        for item in saved.items
        if item.is_unanswered_change and draft.actions.isdisjoint(item.numbers)
    ]
    if not rows:
        return draft
    own, _ = _described(work, draft, rows)
    return _with_asked(draft, own.items)


def with_finished(draft: NotesDraft) -> NotesDraft:
    """Make an item of each action that has been ticked as done.

    One that has a line in the notes is closed there, or resending them would reopen it.
    """
    done = [item for item in draft.unmentioned.values() if item.selected]
    others = (item for item in draft.to_review if item not in done)
    finished = {item.numbers for item in done}
    linked = [
        item
        for item in draft.items
        if item.selected and not item.is_decision and item.numbers in finished
    ]
    lines = (
        i.with_status(ActionStatus.DONE) if i in linked else i for i in draft.items
    )
    with_line = {item.numbers for item in linked}
    added = (item for item in done if item.numbers not in with_line)
    return replace(draft, items=(*lines, *added), to_review=tuple(others))


def _maybe_finished(
    items: Sequence[NotesItem], draft: NotesDraft
) -> Iterator[NotesItem]:
    """Yield the actions that were due, and any others that free notes touch on."""
    text = _free_text(draft)
    written = set[str]().union(*map(keywords, text.split("\n")))
    lines = _reports_on(items, draft)
    reported = [
        each for line in lines for each in reports.reported_actions(line, items)
    ]
    unlinked = _unlinked(items, draft)
    finished = [*reports.finished_actions(text, unlinked)]
    for line in lines:
        finished += reports.finished_by(line, unlinked, text)
    for item in items:
        words = keywords(item.outcome.text)
        is_due = (item.outcome.due or date.max) <= draft.held_on
        is_touched = len(words & written) > len(words) * _SHARE_OF_WORDS
        if is_due or is_touched or item in finished or item in reported:
            yield replace(item, selected=item in finished)


def _reports_on(actions: Sequence[NotesItem], draft: NotesDraft) -> list[NotesItem]:
    return [item for item in draft.items if reports.reported_actions(item, actions)]


def _with_reports_unticked(
    draft: NotesDraft, actions: Sequence[NotesItem]
) -> NotesDraft:
    """Untick reports among the new actions; if dropped, a resend would tick them."""
    reported = _reports_on(actions, draft)
    items = (
        _unticked(item) if item in reported and not item.is_done else item
        for item in draft.items
    )
    return replace(draft, items=tuple(items))


def _unticked(item: NotesItem) -> NotesItem:
    return replace(item, selected=False, choices={}, questions=(), is_untouched=False)


def _without_reports(draft: NotesDraft, actions: Sequence[NotesItem]) -> NotesDraft:
    """Drop reports of progress, and "The survey is done" if that action is ticked."""
    ticked = [item for item in draft.to_review if item.selected]
    reported = [i for i in _reports_on(actions, draft) if i.is_review or i.is_done]

    def is_settled(item: NotesItem) -> bool:
        if item.is_decision or item.numbers:
            return False
        if item in reported or reports.is_progress_on(item, actions):
            return True
        is_remark = item.is_done or not (item.selected or item.owners)
        return is_remark and any(reports.finished_actions(item.text, ticked))

    return replace(draft, items=tuple(i for i in draft.items if not is_settled(i)))


def _unlinked(actions: Sequence[NotesItem], draft: NotesDraft) -> list[NotesItem]:
    """Leave out actions with an item of their own, which may be unticked on purpose."""
    own = (item for item in draft.items if not (item.is_decision or _is_mention(item)))
    linked = {number for item in own for number in item.records}
    return [each for each in actions if linked.isdisjoint(each.numbers)]


def _is_mention(item: NotesItem) -> bool:
    """Whether a line such as "Room booked" is linked to an action, with no status."""
    has_status = item.is_open or item.is_carried_forward or item.is_done or item.row
    return item.is_review and item.selected and item.is_unchanged and not has_status


def _free_text(draft: NotesDraft) -> str:
    return "" if draft.is_template else draft.text[:_SEARCHED_TEXT]


def _with_dropped(
    work: UserUnitOfWork, draft: NotesDraft, actions: Sequence[NotesItem]
) -> NotesDraft:
    """Cancel the open actions that free notes say are no longer needed."""
    found = [*reports.dropped_actions(_free_text(draft), _unlinked(actions, draft))]
    rows = [replace(a, is_cancelled=True, selected=True) for a in actions if a in found]
    if not rows:
        return draft
    own, _ = _described(work, draft, rows)
    return replace(draft, items=(*draft.items, *own.items))


def _described(
    work: UserUnitOfWork, draft: NotesDraft, rows: Sequence[NotesItem]
) -> tuple[NotesDraft, History]:
    """Return a draft of only these rows with their outcomes, and their history."""
    own = NotesDraft(
        token="", meeting=draft.meeting, held_on=draft.held_on, items=tuple(rows)
    )
    history = note_items.history_of(work, own, is_whole=False)
    return outcomes.describe(own, history), history


def _with_changes(
    work: UserUnitOfWork,
    draft: NotesDraft,
    actions: Sequence[NotesItem],
    names: SlackNames,
) -> NotesDraft:
    """Ask about the sentences that may postpone an open action, or hand it over."""
    subjects = {
        line: actions.index(action)
        for item in draft.items
        for action in reports.reported_actions(item, actions)[:1]
        if (line := reports.line_of(item, draft.text))
    }
    found = find_comments(actions, draft.text, subjects)
    rows = tuple(replace(item, is_done=False, selected=True) for item in found)
    if not rows:
        return draft
    own, history = _described(work, draft, rows)
    own = note_items.with_comment_hints(
        work, own, owners.index_of(work, names), history
    )
    hinted = (questions.with_questions(item, {}) for item in own.items)
    return _with_asked(draft, [item for item in hinted if item.is_asked])


def _with_asked(draft: NotesDraft, asked: Sequence[NotesItem]) -> NotesDraft:
    others = (_unless_asked(item, asked) for item in draft.items)
    return replace(draft, items=(*asked, *filter(None, others)))


def _unless_asked(item: NotesItem, asked: Sequence[NotesItem]) -> NotesItem | None:
    """Untick a task such as "Take over the survey", which a question deals with."""
    is_quoted = any(keywords(item.text) <= keywords(each.comment) for each in asked)
    is_change = mentions(CHANGE, f"{item.text} {item.remark}") or not item.owners
    if (
        is_quoted
        and is_change
        and not (item.numbers or (item.is_decision and item.selected))
    ):
        if not (item.owners or item.is_decision):  # it is only the remark itself
            return None
        return _unticked(item)
    return item


def _with_attendance(
    work: UserUnitOfWork, draft: NotesDraft, meeting: Meeting | None, names: SlackNames
) -> NotesDraft:
    stated = draft.attendance
    is_asked = any(not row.is_approval for row in draft.unclear)
    if stated.present or is_asked or not work.active_clusters():
        return draft
    replies = attendance.expected(work, meeting) if meeting else Attendance()
    spoke = Attendance(present=_speaking_clusters(work, draft.text, names))
    replies = merge_attendance(replies, old=Attendance(), new=spoke)
    own = work.directory().clusters.get(work.caller.actor.cluster_id or 0)
    # Chairs seldom accept their own invitations.
    if own and replies.present and own not in replies.apologies:
        replies = merge_attendance(
            replies, old=Attendance(), new=Attendance(present=(own,))
        )
    excused = Attendance(present=stated.apologies)
    return replace(
        draft,
        expected=merge_attendance(replies, old=excused, new=stated),
        unclear=(WHO_CAME, *draft.unclear),
    )


def _speaking_clusters(
    work: UserUnitOfWork, text: str, names: SlackNames
) -> tuple[str, ...]:
    speakers = find_speakers(text[:_SEARCHED_TEXT])
    if not speakers:
        return ()
    index = owners.index_of(work, names)
    found = (index.resolve(name).owner for name in speakers)
    keys = (each.cluster.key for each in found if each and each.person and each.cluster)
    return tuple(dict.fromkeys(keys))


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
    if not reports.approves(_free_text(draft), offers[0]):
        return draft
    ticked = (
        replace(each, selected=True) if each.is_minutes else each
        for each in draft.approvals
    )
    items = (
        item
        for item in draft.items
        if item.selected or item.numbers or not only_approves_minutes(item.text)
    )
    return replace(draft, approvals=tuple(ticked), items=tuple(items))


def _with_untouched(
    work: UserUnitOfWork, draft: NotesDraft, meeting: Meeting | None
) -> NotesDraft:
    """Mark the suggestions that no earlier preview of these minutes has made."""
    versions = minutes_rows.versions(work.session, meeting.id) if meeting else ()
    seen = {item.read for each in imports_in_force(versions) for item in each.items}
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
    is_old = reports.is_report(item) or (item.is_review and not item.owners)
    is_remark = is_old or mentions(NEXT_DATE, item.text)
    return is_open and not (is_ruled_out or is_remark or is_approval)


def _open_actions(
    work: UserUnitOfWork, draft: NotesDraft, meeting: Meeting | None
) -> Iterator[NotesItem]:
    """Yield an unticked item that would close each earlier action."""
    statuses = [status for status in ActionStatus if status not in FINISHED]
    stored = action_rows.all_actions(work.session, work.sig.id, status=statuses)
    numbers = [action.number for action in stored]
    if not numbers:
        return
    history = statements.load_history(work, meeting, draft.held_on, actions=numbers)
    for candidate in candidates_of(history):
        values = action_values(candidate.copies)
        is_own = meeting and candidate.is_own
        is_earlier = candidate.starts_at <= history.blank.at and not is_own
        if is_earlier and not candidate.is_continued:
            yield NotesItem(
                kind=NotesItemKind.DONE,
                text="",
                selected=False,
                numbers=candidate.numbers,
                is_done=True,
                is_copy=len(candidate.numbers) > 1,
                result=values,
            )
