"""Former pure functions that match actions without their statements."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from bot.compat.adapters.notes_patches import reported_closed
from bot.domain.actions import ALL_CLUSTERS, ActionItem, ActionStatus
from bot.domain.meetings import DecisionStatus, Meeting
from bot.domain.meetings.decisions import RecordedDecision
from bot.domain.minutes.corrections import (
    _has_minutes,
    _new_item,
    _pair_with_earlier,
    _reconcile,
    _with_earlier_links,
    action_values,
)
from bot.domain.minutes.drafts import ITEM_FIELDS, NotesItem
from bot.domain.minutes.imports import (
    ImportedItem,
    NotesImport,
    NotesItemKind,
)
from bot.domain.minutes.notes.duplicates import keywords, match_existing


def match_actions(
    items: Sequence[NotesItem],
    actions: Sequence[ActionItem],
    imports: Sequence[NotesImport],
    *,
    meeting: Meeting | None,
    cluster_of: Mapping[str, str],
) -> list[NotesItem]:
    """Link proposed actions to stored ones, and work out what they would change."""
    stored = {action.number: action for action in actions}
    number = meeting.number if meeting else 0
    pairs = _pair_with_earlier(items, imports, NotesItemKind.ACTION)
    # What earlier notes closed counts as open, so that a correction doesn't double it.
    before = as_open(actions, reported_closed(imports))
    linked = link_actions(
        _with_earlier_links(items, pairs, stored),
        before,
        meeting=number,
        cluster_of=cluster_of,
    )
    still_to_do = {n for item in linked if not item.is_done for n in item.numbers}
    closable = [
        a for a in actions if a.meeting != number or a.number not in still_to_do
    ]
    matched = []
    for read, item, earlier in zip(items, linked, pairs, strict=True):
        copies = [stored[number] for number in item.numbers]
        if not copies:
            matched.append(_new_item(item, earlier))
            continue
        is_own = all(copy.meeting == number for copy in copies)
        is_edited = any(copy.version > 1 for copy in copies) or _has_minutes(meeting)
        is_guess = item.is_done and not read.numbers
        is_uncertain = is_guess and _may_be_another(item, copies[0], closable)
        matched.append(
            _reconcile(
                replace(item, is_uncertain=is_uncertain),
                earlier,
                action_values(copies),
                is_edited=is_own and is_edited,
                # Later meetings only move an action's due date.
                fields=ITEM_FIELDS if is_own else ("due",),
            )
        )
    return matched


def review(
    items: Iterable[NotesItem],
    actions: Iterable[ActionItem],
    imports: Iterable[NotesImport],
) -> Iterator[NotesItem]:
    """Yield actions for the preview; a reopened one is not closed again."""
    reported = reported_closed(imports)
    for item in apply_review(items, actions):
        if item.kind is NotesItemKind.ACTION:
            yield item
            continue
        is_reopened = not reported.isdisjoint(item.numbers)
        yield replace(
            item,
            read=ImportedItem(kind=item.kind, read=item.values),
            selected=not (is_reopened or item.is_uncertain),
            is_conflict=is_reopened,
        )


def as_open(
    actions: Iterable[ActionItem], numbers: Collection[int]
) -> list[ActionItem]:
    """Return the actions as if those with these numbers were open."""
    return [
        replace(a, status=ActionStatus.OPEN) if a.number in numbers else a
        for a in actions
    ]


def _may_be_another(
    item: NotesItem, match: ActionItem, actions: Iterable[ActionItem]
) -> bool:
    """Whether "Get quotes (Website)" is under another heading, or one of several."""
    heading = keywords(match.title.partition(" (")[2])
    if heading and heading <= keywords(f"{item.agenda_item} {item.text}"):
        return False
    others = (a for a in actions if a.is_open and a.number not in item.numbers)
    rivals = [a.title for a in others if a.owner == match.owner or not item.owners]
    (rival,) = match_existing([item.text], dict(enumerate(rivals)))
    return bool(heading and item.agenda_item) or rival is not None


def link_actions(
    items: Sequence[NotesItem],
    stored: Sequence[ActionItem],
    *,
    meeting: int | None,
    cluster_of: Mapping[str, str],
) -> list[NotesItem]:
    """Link proposed actions to the stored ones that they duplicate.

    Actions with the same owner are matched first. Another owner's action matches only
    if it is from this meeting (a correction) or is being reviewed. ``cluster_of`` maps
    each person's and cluster's key to its cluster's key.
    """
    linked = list(items)
    by_owner = defaultdict(list)
    for index, item in enumerate(items):
        is_review = item.is_done or item.is_review
        by_owner[item.owners, is_review, item.is_carried_forward].append(index)
    # If a task is reported done and set again, the report is about an earlier copy.
    set_again = {item.text for item in items if not (item.is_done or item.is_review)}
    reviewable = [a for a in stored if a.meeting != meeting or a.title not in set_again]
    for is_strict in (True, False):
        for (owners, is_review, is_carried), indexes in by_owner.items():
            taken = {number for link in linked for number in link.numbers}
            candidates = []
            for action in reviewable if is_review else stored:
                is_current = action.meeting == meeting or is_review
                # A task that is set again is new, unlike one that is carried forward.
                status_fits = action.is_open or is_current or is_carried
                if action.number in taken or not status_fits:
                    continue
                if is_strict:
                    owner_fits = _is_owned(action, owners, cluster_of)
                else:
                    owner_fits = is_current or not (owners and action.owner)
                if owner_fits:
                    candidates.append(action)
            unlinked = [index for index in indexes if not linked[index].numbers]
            groups = _group_copies(candidates, cluster_of, meeting) if unlinked else {}
            matches = match_existing([items[index].text for index in unlinked], groups)
            for index, numbers in zip(unlinked, matches, strict=True):
                linked[index] = replace(items[index], numbers=numbers or ())
    return linked


def without_later_copies(
    actions: Sequence[ActionItem], later_meetings: Collection[int]
) -> list[ActionItem]:
    """Leave out a monthly task's later copies, which older notes cannot refer to."""
    known = {(a.title, a.owner) for a in actions if a.meeting not in later_meetings}
    return [
        action
        for action in actions
        if action.meeting not in later_meetings
        or (action.title, action.owner) not in known
    ]


def apply_review(
    items: Iterable[NotesItem], stored: Iterable[ActionItem]
) -> Iterator[NotesItem]:
    """Yield linked actions as the preview offers them.

    An action that the notes report as done or cancelled becomes a DONE or CANCEL item
    if it is still open.
    """
    open_numbers = {action.number for action in stored if action.is_open}
    for item in items:
        still_open = tuple(n for n in item.numbers if n in open_numbers)
        stays_closed = item.is_earlier and item.numbers and not still_open
        if item.is_done and still_open:
            kind = NotesItemKind.CANCEL if item.is_cancelled else NotesItemKind.DONE
            yield replace(item, kind=kind, selected=True, numbers=still_open)
        elif not (item.is_done or stays_closed):
            yield item


def propose_cancellations(
    items: Iterable[NotesItem], stored: Iterable[ActionItem]
) -> Iterator[NotesItem]:
    """Yield an unticked offer to cancel each open action that the notes leave out."""
    mentioned = {number for item in items for number in item.numbers}
    by_title = defaultdict(list)
    for action in stored:
        if action.is_open and action.number not in mentioned:
            by_title[action.title].append(action.number)
    for title, numbers in by_title.items():
        yield NotesItem(
            kind=NotesItemKind.CANCEL, text=title, selected=False, numbers=(*numbers,)
        )


def _is_owned(
    action: ActionItem, owners: Collection[str], cluster_of: Mapping[str, str]
) -> bool:
    """Whether an action belongs to one of these owners, or to their cluster."""
    owner = action.owner or ""
    cluster = cluster_of.get(owner)
    if ALL_CLUSTERS in owners:
        return cluster == owner
    is_their_cluster = any(cluster_of.get(key) == owner for key in owners)
    return (
        owner in owners
        or cluster in owners
        or is_their_cluster
        or not (owner or owners)
    )


def _group_copies(
    actions: Iterable[ActionItem], cluster_of: Mapping[str, str], meeting: int | None
) -> dict[tuple[int, ...], str]:
    """Map action numbers to titles, treating per-cluster copies as one action.

    Among equal titles the first wins a match: this meeting's, then open ones.
    """
    groups = defaultdict(list)
    for action in sorted(actions, key=lambda a: (a.meeting != meeting, not a.is_open)):
        is_cluster = action.owner and cluster_of.get(action.owner) == action.owner
        number = 0 if is_cluster else action.number
        groups[action.title, action.meeting, number].append(action)
    titles = {}
    for group in groups.values():
        first = group[0]
        numbers = tuple(sorted(copy.number for copy in group))
        if first.title.endswith("…") and first.detail:
            titles[numbers] = first.detail
        else:
            titles[numbers] = first.title
    return titles


def propose_withdrawals(
    items: Sequence[NotesItem], stored: Iterable[RecordedDecision]
) -> Iterator[NotesItem]:
    """Offer to withdraw what these notes no longer decide, ticked if it failed."""
    failed = {n for item in items if item.is_cancelled for n in item.numbers}
    stated = {n for i in items if i.selected or i.is_conflict for n in i.numbers}
    for decision in (each.decision for each in stored if each.decision.is_from_notes):
        if decision.status is DecisionStatus.ADOPTED and decision.number not in stated:
            yield NotesItem(
                kind=NotesItemKind.WITHDRAW,
                text=decision.text,
                selected=decision.number in failed,
                numbers=(decision.number,),
            )
