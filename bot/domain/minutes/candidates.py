"""The stored actions that an item of the notes may be about, and how well they fit."""

import re
from collections import defaultdict
from collections.abc import Sequence
from enum import IntEnum
from functools import lru_cache

from bot.domain.actions import ALL_CLUSTERS, ActionItem
from bot.domain.actions.numbers import listed_numbers
from bot.domain.actions.statements import (
    ActionCancelReason,
    Statement,
    StatementKind,
    full_text,
    in_force,
    origin_of,
    owners_of,
)
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.history import History
from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.duplicates import (
    DUPLICATE_SCORE,
    Keywords,
    keywords,
    similarity,
)
from bot.domain.minutes.notes.people import starts_with_verb
from bot.domain.minutes.task_words import object_stems

# "Send the slides" and "Send the minutes" score 0.4, and are not worth a question.
RELATED_SCORE = 0.5
_MAX_OPTIONS = 90  # a menu in Slack has at most 100
# These verbs fit any task that is carried over.
_CARRYING_ON = keywords("finish complete finalise finalize continue")
_COUNT = rf"(?:\d+|{vocabulary.FEW})"
_REMAINDER = re.compile(
    rf"\b(?:{_COUNT} )?(?:remaining|missing|outstanding|rest of)(?: {_COUNT}\b)?"
)


class Fit(IntEnum):
    """Whether an item is about an action."""

    NO = 0
    MAYBE = 1
    YES = 2


class Candidate:
    """An action, or the copies of one for all clusters, and how minutes list it.

    ``counterpart`` is the same task for all clusters instead of one owner, or the
    reverse. ``assignment`` is what the nearest minutes that name its owners say.
    """

    def __init__(
        self, copies: Sequence[ActionItem], history: History, previous: int | None
    ) -> None:
        self.copies = copies
        self.numbers = tuple(copy.number for copy in copies)
        stored = [s for number in self.numbers for s in history.by_action[number]]
        minuted = [each for each in stored if each.is_listing]
        own = [each for each in minuted if history.is_own(each)]
        others = [each for each in in_force(minuted) if not history.is_own(each)]
        before = [each for each in others if each.at <= history.blank.at]
        after = others[len(before) :]
        origin = origin_of(stored)
        self.is_own = bool(own) or copies[0].meeting == history.blank.meeting
        self.is_withdrawn = bool(minuted) and origin is None
        self.has_lapsed = any(map(history.has_lapsed, copies))
        self.is_later = origin in after and not own
        self.is_continued = bool(after)
        self.starts_at = origin.at if origin else history.blank.at
        self.earlier = history.earlier_version(self.numbers[0])
        self.is_open = any(
            copy.is_open or copy.reason == ActionCancelReason.REPLACED
            for copy in copies
        )
        self.counterpart: Candidate | None = None
        self.assignment = _assignment(stored, history)
        self.is_recent = any(each.meeting == previous for each in before)
        closed = {s.action: s.closes for s in before if "status" in s.fields}
        self.is_reported = all(closed.get(number) for number in self.numbers)
        is_nearby = self.is_recent or self.is_later or bool(self.earlier)
        self.is_current = self.is_open or (is_nearby and not self.is_reported)
        # Numbers may change from month to month, so only the nearest ones count.
        self.rows = set[str]()
        for side in (before, own, after[::-1], minuted if self.is_withdrawn else ()):
            self.rows.update([s.row for s in side if s.row and s.read_text][-1:])
        texts = {full_text(copies[0]), *(each.read_text for each in minuted)}
        self.wordings = {keywords(text) for text in texts if text}
        self.owners = {key for copy in copies for key in owners_of(copy)}
        self.owners.update(key for each in stored for key in owners_of(each))
        self.owners.update(key for each in minuted for key in each.read_owners)
        if copies[1:]:
            self.owners.add(ALL_CLUSTERS)
        self.dues = {copies[0].due_on, *(each.read_due for each in stored)}
        self.due_texts = {each.due_text for each in minuted} - {""}
        self.owner_texts = {each.owner_text for each in minuted} - {""}

    @property
    def is_replaced(self) -> bool:
        """Whether its counterpart has its place at the time of these minutes."""
        return bool(self.assignment and self.assignment.successor)

    def resembles(self, words: Keywords) -> bool:
        """Whether any of its wordings has much in common with these words."""
        return any(similarity(words, each) for each in self.wordings)

    def is_numbered(self, row: str | None) -> bool:
        """Whether this is the secretariat's number for it, or else ours."""
        return row in self.rows or bool(self.ours_in(row))

    def ours_in(self, row: str | None) -> tuple[int, ...]:
        """Return the copies that a number means, if the minutes use our numbers."""
        used = {number for each in self.rows for number in _numbers_in(each)}
        if used and used.isdisjoint(self.numbers):
            return ()
        return tuple(number for number in _numbers_in(row) if number in self.numbers)


def _assignment(stored: Sequence[Statement], history: History) -> Statement | None:
    named = in_force(each for each in stored if each.names_owners)
    before = [each for each in named if each.at <= history.blank.at]
    return before[-1] if before else next(iter(named), None)


@lru_cache(maxsize=4096)
def _numbers_in(row: str | None) -> tuple[int, ...]:
    return listed_numbers(row or "")[0]


def candidates_of(history: History) -> list[Candidate]:
    """Return the group's actions, with the copies of each taken together."""
    groups = defaultdict(list)
    for action in history.actions.values():
        groups[_group_key(action, history)].append(action)
    earlier = [
        each.meeting
        for each in in_force(history.statements)
        if each.is_minuted and each.at <= history.blank.at and not history.is_own(each)
    ]
    previous = earlier[-1] if earlier else None
    candidates = [Candidate(copies, history, previous) for copies in groups.values()]
    by_number = {number: each for each in candidates for number in each.numbers}
    for each in history.statements:
        if each.action and (successor := by_number.get(each.successor or 0)):
            by_number[each.action].counterpart = successor
            successor.counterpart = by_number[each.action]
    return candidates


def link_options(item: NotesItem | None, history: History) -> dict[str, str]:
    """Return the records that the user can link an item to, likeliest first."""
    numbers = {*item.numbers, *item.replaces, *item.choices} if item else set()
    if item and item.is_decision:
        return {
            each.ref: f"{each.ref} {each.decision.text}"
            for number, each in history.decisions.items()
            if number in numbers or each.meeting == history.blank.meeting
        }
    candidates = sorted(
        candidates_of(history),
        key=lambda c: (numbers.isdisjoint(c.numbers), not c.is_current, -c.numbers[0]),
    )
    actions = (candidate.copies[0] for candidate in candidates[:_MAX_OPTIONS])
    return {action.ref: f"{action.ref} {action.title}" for action in actions}


def _group_key(action: ActionItem, history: History) -> object:
    stored = [each for each in history.by_action[action.number] if not each.successor]
    if action.reason == ActionCancelReason.OMITTED and action.meeting:
        return action.number  # the action is no longer one for all clusters
    current = in_force(stored)
    # A report on one cluster's part doesn't make that part an action of its own.
    is_assigned = any(
        "owners" in s.fields for s in current if s.kind is not StatementKind.CHANGED
    )
    shared = [
        s for s in (current if is_assigned else stored) if ALL_CLUSTERS in s.read_owners
    ]
    if shared:
        last = shared[-1]
        return last.meeting, last.revision, last.row, last.text, last.read_due
    origin = origin_of(stored)
    is_typed = not any(s.is_minuted for s in stored) or (
        origin and not origin.is_minuted
    )
    if is_typed and action.owner in history.clusters:
        return action.title, action.meeting
    return action.number


class Comparison:
    """How an item's number, wording, owner and date agree with a candidate's."""

    def __init__(
        self, item: NotesItem, words: Keywords, candidate: Candidate, history: History
    ) -> None:
        self.item = item
        self.candidate = candidate
        self._words = words
        # "Get quotes (Website)" is not the "Get quotes" under another heading.
        self._has_heading = candidate.copies[0].title.endswith(")")
        wordings = candidate.wordings
        self.score = max((similarity(words, each) for each in wordings), default=0)
        self.is_extended = any(words <= each or each <= words for each in wordings)
        self.same_number = candidate.is_numbered(item.row)
        self.other_number = bool(item.row and candidate.rows) and not self.same_number
        self.same_owner = _shares_owner(item, candidate, history)
        has_owners = (item.owners or item.written) and (
            candidate.owners or candidate.owner_texts
        )
        self.other_owner = bool(has_owners) and not self.same_owner
        is_copied = item.due_text in candidate.due_texts
        # "15 January" is the same date in any month's minutes, unlike "Friday".
        is_fixed = bool(re.search(r"\d", item.due_text))
        is_known = item.due in candidate.dues or (is_copied and is_fixed)
        self.same_due = bool(item.due) and is_known
        is_old_row = is_copied and item.is_done and candidate.is_recent
        self.other_due = bool(item.due) and not (is_known or is_old_row)
        self.is_report = item.is_done or item.is_earlier or item.is_open
        is_shared = ALL_CLUSTERS in candidate.owners
        self.same_scope = (ALL_CLUSTERS in item.owners) == is_shared
        self.fit = self._fit()

    @property
    def is_identical_row(self) -> bool:
        """Whether it is a row with the same wording, and owner, number or date."""
        is_same = self.score == 1 and self.same_scope
        is_known = self.same_number or self.same_owner or self.same_due
        return self.item.row is not None and is_same and is_known

    @property
    def is_short_name(self) -> bool:
        """Whether it is a line such as "Anna: nurse interviews" for her open action."""
        # A row may have a report in a column whose header isn't recognised.
        if self.item.row is not None or self._has_heading or self.score == 1:
            return False
        is_telling = self.is_report or self.score >= DUPLICATE_SCORE
        is_name = not starts_with_verb(self.item.cells.text)
        return is_telling and is_name and self._is_shortened()

    @property
    def rank(self) -> tuple[float, ...]:
        """The key by which the better of two matches is the greater."""
        earlier = self.candidate.earlier
        is_repeated = earlier is not None and earlier.closes == self.item.is_done
        return (
            not self.item.is_suggestion,
            self.score,
            self.same_owner,
            self.same_scope,
            self.same_due and not self.candidate.has_lapsed,
            self.same_number + self.same_due,
            is_repeated,
            self.candidate.is_own,
            self.candidate.is_current,
            not self.candidate.is_later,
            # A task that is reported and set again: the report is about the old one.
            self.is_report == self.candidate.is_recent,
            self.item.is_done,
            self.candidate.is_open,
        )

    def _fit(self) -> Fit:
        candidate = self.candidate
        doubt = Fit.MAYBE if candidate.is_current else Fit.NO
        if candidate.is_later and self.item.is_done and not self.same_number:
            return Fit.NO
        if not self._has_same_wording():
            is_related = self._is_related() and not self._is_next_task()
            return doubt if is_related else Fit.NO
        if self.other_owner and not self._is_same_row():
            return doubt
        if self.other_number and self.other_due:
            return doubt
        is_closed = candidate.is_reported or not candidate.is_open
        is_resent = candidate.is_own or candidate.has_lapsed or candidate.is_later
        if is_closed and not (self.item.is_done or is_resent):
            return self._fit_after_closure()
        return Fit.YES

    def _has_same_wording(self) -> bool:
        if self.score == 1 or self.is_short_name:
            return True
        if self.score < DUPLICATE_SCORE:
            is_rest_same = self.same_number and self.same_owner and self.same_due
            return self.score >= RELATED_SCORE and is_rest_same
        if self.other_number:
            return False
        is_review = self.is_report and not (self._has_heading and self.item.agenda_item)
        if self.same_number or self.candidate.is_own:
            return self.is_extended or not self.other_due
        return self.is_extended and is_review

    def _is_shortened(self) -> bool:
        """Whether it has only some words of its owner's open action: "the chapter"."""
        remainder = " ".join(_REMAINDER.findall(self.item.cells.text))
        words = self._words - _CARRYING_ON - keywords(remainder)
        is_part = any(words <= each for each in self.candidate.wordings)
        is_earlier = not (self.candidate.is_own or self.candidate.is_later)
        is_pending = is_earlier and self.candidate.is_open
        return bool(words) and is_part and is_pending and self.same_owner

    def _is_related(self) -> bool:
        if self.score >= DUPLICATE_SCORE:
            return True
        if self._is_shortened() and not self.item.is_done:
            return True
        if self.score >= RELATED_SCORE:
            return self.same_number or not self.other_owner
        is_in_table = self.item.row is not None and self.candidate.is_recent
        if is_in_table and self.same_owner and self.same_due:
            return True
        # Rows that are counted from 1 each month share their numbers by chance.
        is_counted = (self.item.row or "").isdigit()
        is_telling = self.same_owner or self.item.is_done or not is_counted
        return self.same_number and is_telling

    def _is_next_task(self) -> bool:
        """Whether it is a new task, as this one is closed or has another object."""
        candidate = self.candidate
        is_earlier = not (
            candidate.is_own or candidate.is_later or candidate.has_lapsed
        )
        is_task = self.other_due and not (self.item.row or self.is_report)
        text = self.item.cells.text
        is_other = starts_with_verb(text) and object_stems(text).isdisjoint(
            object_stems(candidate.copies[0].title)
        )
        return is_task and is_earlier and (is_other or not candidate.is_open)

    def _is_same_row(self) -> bool:
        if self.same_number or self.candidate.is_own:
            return True
        is_listed = self.candidate.is_recent or self.candidate.is_later
        return self.item.row == "" and is_listed

    def _fit_after_closure(self) -> Fit:
        """Tell a copy of a closed action's row from a task that is set again."""
        item = self.item
        is_unreported = not self.candidate.is_reported
        if self.same_due or item.is_carried_forward:
            return Fit.YES
        if self.same_number and is_unreported:
            return Fit.YES
        is_listed = self.is_report or (is_unreported and item.row is not None)
        if is_listed and not (self.other_due or self.other_number):
            return Fit.YES
        is_possible = self.candidate.is_current or self.candidate.is_withdrawn
        return Fit.MAYBE if self.same_number or is_possible else Fit.NO


def _shares_owner(item: NotesItem, candidate: Candidate, history: History) -> bool:
    """Whether they share an owner, counting a person as their cluster too."""
    owners = set(item.owners)
    clusters = {history.cluster_of.get(key) for key in owners}
    theirs = {history.cluster_of.get(key) for key in candidate.owners}
    is_shared = candidate.owners & (owners | clusters) or owners & theirs
    return bool(is_shared) or item.written in candidate.owner_texts
