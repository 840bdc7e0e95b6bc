"""Propose for the preview which stored record each item of the notes is about."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from bot.domain.actions import ALL_CLUSTERS
from bot.domain.actions.numbers import listed_numbers
from bot.domain.actions.statements import (
    Statement,
    StatementKind,
    in_force,
    owners_of,
    repeats,
)
from bot.domain.minutes import scope
from bot.domain.minutes.answers import Question
from bot.domain.minutes.candidates import (
    RELATED_SCORE,
    Candidate,
    Comparison,
    Fit,
    candidates_of,
)
from bot.domain.minutes.corrections import action_values
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.history import History
from bot.domain.minutes.imports import ImportedItem, ItemValues, NotesItemKind
from bot.domain.minutes.notes.duplicates import keywords, similarity

_MAX_CHOICES = 2


def link_items(items: Sequence[NotesItem], history: History) -> list[NotesItem]:
    """Link each action to a stored one, or give it the choices to ask about."""
    candidates = candidates_of(history)
    linked = list(items)
    taken: dict[int, NotesItem] = {}
    compared: dict[int, list[Comparison]] = {}
    for index, item in enumerate(items):
        if item.is_decision or item.read is None:
            continue
        if item.is_linked_by_hand:
            taken |= dict.fromkeys(item.records, item)
        elif "text" in item.prefilled:
            printed = next(each for each in candidates if _is_printed_row(item, each))
            linked[index] = _link(item, printed, history)
            taken |= dict.fromkeys(linked[index].records, item)
        elif item.cells.text:
            linked[index] = _unlinked(item)
            compared[index] = _compare(item, candidates, history)
        else:
            linked[index] = _link_by_number(_unlinked(item), candidates, history)
    _link_best(linked, compared, taken, history)
    offers = scope.cancellations(linked, candidates, history)
    return [*_adopt(linked, history), *offers]


def _link_best(
    items: list[NotesItem],
    compared: Mapping[int, Sequence[Comparison]],
    taken: dict[int, NotesItem],
    history: History,
) -> None:
    """Give each action to the item that fits it best, and ask where that is unclear."""
    unlinked = list(items)
    pairs = [(i, each) for i in compared for each in compared[i] if each.fit is Fit.YES]
    best: dict[int, Comparison] = {}
    for index, match in sorted(pairs, key=lambda pair: pair[1].rank, reverse=True):
        item = _link(unlinked[index], match.candidate, history)
        if index not in best and taken.keys().isdisjoint(item.numbers or item.replaces):
            best[index] = match
            items[index] = item
            taken |= dict.fromkeys(item.records, item)
    for index, comparisons in compared.items():
        if doubts := _doubts(best.get(index), comparisons, taken):
            items[index] = _ask(unlinked[index], doubts)


def link_by_hand(item: NotesItem, number: int | None, history: History) -> NotesItem:
    """Link an item to the record that the user has chosen, or to none."""
    is_answer = bool(item.choices)
    item = replace(_unlinked(item), is_linked_by_hand=True, selected=True)
    item = item.without_question(Question.RECORD)
    if item.is_decision:
        return _link_decision(item, number, history)
    for candidate in candidates_of(history):
        if number in candidate.numbers:
            item = _link(item, candidate, history)
    if item.numbers and not item.written:
        item = item.without_question(Question.OWNER)
    return next(_adopt([item], history)) if is_answer else item


def _unlinked(item: NotesItem) -> NotesItem:
    return replace(
        item,
        numbers=(),
        replaces=(),
        choices={},
        adopts={},
        current=None,
        result=None,
        is_shared=False,
        is_copy=False,
    )


def _compare(
    item: NotesItem, candidates: Iterable[Candidate], history: History
) -> list[Comparison]:
    """Return the candidates that the item may be, best first."""
    words = keywords(item.cells.text)
    closures = [s.at for s in in_force(_unmatched_mentions(item, history)) if s.closes]
    found = []
    for candidate in candidates:
        is_plausible = candidate.is_current or candidate.resembles(words)
        if candidate.is_replaced or not is_plausible:
            continue
        # Later minutes have completed this task, and then set it again.
        if candidate.is_later and any(at <= candidate.starts_at for at in closures):
            continue
        found.append(Comparison(item, words, candidate, history))
    possible = (each for each in found if each.fit)
    return sorted(possible, key=lambda each: each.rank, reverse=True)


def _doubts(
    best: Comparison | None,
    comparisons: Sequence[Comparison],
    taken: dict[int, NotesItem],
) -> list[Candidate]:
    """Return the candidates between which the user has to choose."""
    doubts = []
    for each in comparisons:
        rival = taken.get(each.candidate.numbers[0])
        if best:
            is_as_good = each.rank == best.rank or (
                best.candidate.has_lapsed and each.same_number
            )
            is_as_good |= best.is_short_name and each.is_short_name
            is_doubt = not rival and is_as_good and each is not best
            is_doubt = is_doubt and each.candidate.is_open
        elif rival:  # the notes may list one action twice: in a review, and as a task
            is_twice = rival.is_earlier != each.item.is_earlier and not rival.is_done
            is_set_again = rival.is_done and each.other_due
            is_repeated = each.is_identical_row and not is_set_again
            is_doubt = (is_twice and each.is_extended) or is_repeated
        else:
            is_doubt = True
        if is_doubt:
            doubts.append(each.candidate)
    return [best.candidate, *doubts] if best and doubts else doubts


def _ask(item: NotesItem, candidates: Sequence[Candidate]) -> NotesItem:
    is_listed = item.is_done or item.row is not None
    if item.is_suggestion or not (item.selected or is_listed):
        return item  # a mere suggestion is not worth a question
    shown = candidates[:_MAX_CHOICES]
    return replace(item, choices={c.numbers[0]: action_values(c.copies) for c in shown})


def _link_by_number(
    item: NotesItem, candidates: Sequence[Candidate], history: History
) -> NotesItem:
    """Link "A-2 done", in which the number may be the secretariat's own."""
    theirs = [c for c in candidates if item.row in c.rows and not c.is_withdrawn]
    theirs = [c for c in theirs if not c.is_replaced]
    theirs = [c for c in theirs if c.is_current] or theirs
    if len(theirs) == 1:
        return _link(item, theirs[0], history)
    ours = [c for c in candidates if any(a.ref == item.row for a in c.copies)]
    if ours and not theirs and ours[0].is_numbered(item.row):
        return _link(item, ours[0], history)
    return _ask(item, theirs or ours)


def _link(item: NotesItem, candidate: Candidate, history: History) -> NotesItem:
    written = item
    if item.prefilled and _is_printed_row(item, candidate):
        written = _without_prefilled(item)
    written, meant = scope.resolve(written, candidate, history)
    if meant is None:  # a new record needs the prefilled cells too
        text = written.text or action_values(candidate.copies).text
        return replace(written, text=text, due=written.due or item.due)
    return _link_copies(written, meant, history)


def with_edited_owners(item: NotesItem, history: History) -> NotesItem:
    """Link an item again if its owners were edited, since they decide on its copies."""
    if item.is_decision or "owners" not in item.edited or not item.records:
        return item
    if item.is_copy and not item.is_shared and not item.numbers[1:]:
        return item  # one cluster's part says nothing about the others
    return link_by_hand(item, item.records[0], history)


def _link_copies(item: NotesItem, candidate: Candidate, history: History) -> NotesItem:
    numbers = _copies_meant(item, candidate, history)
    is_copy = len(candidate.copies) > 1
    names_each = len(item.owners) >= len(numbers)
    earlier = history.earlier_version(numbers[0])
    is_listed = item.is_done or item.is_review or item.row is not None
    is_expected = is_listed or earlier is not None
    item = replace(
        item,
        numbers=numbers,
        is_copy=is_copy,
        is_shared=is_copy and numbers == candidate.numbers and not names_each,
        selected=item.selected or (is_expected and not item.is_suggestion),
    )
    if is_copy and item.is_uncertain:
        item = replace(item, selected=False)
    clusters = {history.cluster_of.get(key) for key in owners_of(candidate.copies[0])}
    if item.closed_for and len(clusters) > 1 and not clusters <= set(item.closed_for):
        item = replace(item, selected=False, is_unread=True)  # one of two has finished
    if item.written in candidate.owner_texts and candidate.copies[0].owner:
        item = replace(item, candidates={})  # the name has been resolved before
    return _with_earlier_edits(item, earlier) if earlier and not item.edited else item


def _is_printed_row(item: NotesItem, candidate: Candidate) -> bool:
    return listed_numbers(item.row or "")[0][0] in candidate.numbers


def _without_prefilled(item: NotesItem) -> NotesItem:
    """Return a template's row with only the cells that someone has written."""
    empty = {name: getattr(ItemValues(), name) for name in item.prefilled}
    read = ImportedItem(kind=NotesItemKind.ACTION, read=replace(item.cells, **empty))
    empty = {name: value for name, value in empty.items() if name not in item.edited}
    if "owners" in empty:
        empty |= {"written": "", "candidates": {}}
    if "due" in empty:
        empty["due_text"] = ""
    return replace(item, **empty, read=read, is_linked_by_hand=True)


def _copies_meant(
    item: NotesItem, candidate: Candidate, history: History
) -> tuple[int, ...]:
    """Return the copies of the clusters that an item names, or else all."""
    clusters = set(item.owners)
    # A name in the action's own row reassigns it. Elsewhere, it's their part.
    if item.is_done or (item.row is None and not candidate.is_own):
        clusters.update(history.cluster_of.get(key, key) for key in item.owners)
    named = tuple(copy.number for copy in candidate.copies if copy.owner in clusters)
    is_whole = item.owners or item.closed_for or item.row in candidate.rows
    numbered = () if is_whole else candidate.ours_in(item.row)
    if item.prefilled and not (item.owners or item.closed_for):
        printed = listed_numbers(item.row or "")[0]
        numbered = tuple(number for number in printed if number in candidate.numbers)
    # Copies that a later meeting added are no part of what these minutes said.
    own = tuple(filter(history.earlier_version, candidate.numbers))
    is_single = item.owners and ALL_CLUSTERS not in item.owners
    return named or numbered or (own if is_single else ()) or candidate.numbers


def _with_earlier_edits(item: NotesItem, earlier: Statement) -> NotesItem:
    """Repeat the edits of the last preview, where the cells are still the same."""
    cells = item.cells
    if cells.text and repeats(cells.text, earlier.read_text):
        item = replace(item, text=earlier.text)
    if "due" in earlier.fields and cells.due == earlier.read_due:
        item = replace(item, due=earlier.due_on)
    is_same = (cells.owners, item.written) == (earlier.read_owners, earlier.owner_text)
    if "owners" in earlier.fields and is_same and ALL_CLUSTERS not in cells.owners:
        item = replace(item, owners=owners_of(earlier))
    return item


def _adopt(items: Iterable[NotesItem], history: History) -> Iterator[NotesItem]:
    """Give each action what other minutes said about it while it was unknown."""
    taken = set[int]()
    for item in items:
        if item.is_decision or item.is_done or item.choices:
            yield item
            continue
        stored = (each for n in item.numbers for each in history.by_action[n])
        versions = {(each.meeting, each.revision) for each in stored}
        adopts = {}
        for statement in _unmatched_mentions(item, history):
            version = statement.meeting, statement.revision
            if statement.id not in taken and version not in versions:
                adopts[statement.id] = statement.meeting or 0
                versions.add(version)
        taken.update(adopts)
        yield replace(item, adopts=adopts)


def _unmatched_mentions(item: NotesItem, history: History) -> Iterator[Statement]:
    """Yield the unmatched statements that agree with an item."""
    words = keywords(item.cells.text)
    for each in history.by_action[None]:
        is_reopened = item.is_open and item.row and item.row == each.row
        if each.is_withdrawn or not (each.at > history.blank.at or is_reopened):
            continue
        score = similarity(words, keywords(each.read_text))
        if item.row and item.row == each.row:
            agrees = score >= RELATED_SCORE or not each.read_text
        else:
            is_other_row = item.row and each.row and item.due != each.read_due
            is_same_owner = each.read_owners in {(), item.cells.owners}
            is_same_row = each.row == "" and not item.row
            agrees = score == 1 and (is_same_owner or is_same_row) and not is_other_row
        if agrees:
            yield each


def link_repeated_decisions(
    items: Sequence[NotesItem], history: History
) -> Iterator[NotesItem]:
    """Link decisions that were withdrawn or corrected, or are in adjacent minutes."""
    minuted = [s for s in in_force(history.statements) if s.is_minuted]
    before = [s.meeting for s in minuted if s.at < history.blank.at]
    after = [s.meeting for s in minuted if s.at > history.blank.at]
    neighbours = {*before[-1:], history.blank.meeting, *after[:1]}
    taken = {number for item in items if item.is_decision for number in item.numbers}
    by_text: dict[str, int] = {}
    for each in history.statements:
        if each.decision and each.is_minuted and each.decision not in taken:
            recorded = history.decisions[each.decision]
            is_corrected = each.text != recorded.decision.text and not each.is_withdrawn
            if recorded.meeting is None or is_corrected or each.meeting in neighbours:
                by_text |= dict.fromkeys((each.text, each.read_text), each.decision)
    for item in items:
        if item.is_decision and not (item.numbers or item.is_linked_by_hand):
            yield _link_decision(item, by_text.pop(item.text, None), history)
        else:
            yield item


def _link_decision(item: NotesItem, number: int | None, history: History) -> NotesItem:
    if number is None:
        return item
    recorded = history.decisions[number]
    item = replace(item, numbers=(number,))
    if recorded.meeting is None:  # a person's rewording outlasts the withdrawal
        said = (each for each in history.statements if each.decision == number)
        is_reworded = any(each.kind is StatementKind.CHANGED for each in in_force(said))
        is_kept = is_reworded and "text" not in item.edited
        return replace(item, text=recorded.decision.text) if is_kept else item
    current = ItemValues(text=recorded.decision.text)
    is_own = recorded.meeting == history.blank.meeting
    return replace(item, current=current, result=None if is_own else current)
