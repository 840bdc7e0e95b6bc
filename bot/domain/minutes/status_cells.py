"""Read which clusters a status is about, and whether it is clear enough to apply."""

import re
from collections.abc import Sequence
from dataclasses import replace

from bot.domain.actions import ALL_CLUSTERS
from bot.domain.actions.numbers import listed_numbers
from bot.domain.common.capitals import CAPITAL
from bot.domain.group.owners import OwnerIndex
from bot.domain.minutes.answers import Question
from bot.domain.minutes.completion import Progress, is_unfinished, progress_of
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.notes import signals, statuses, vocabulary
from bot.domain.minutes.notes.models import MAX_ITEM_LENGTH, ProposedAction
from bot.domain.minutes.notes.signals import CHANGE
from bot.domain.minutes.notes.template.action_lines import clusters_named
from bot.domain.minutes.notes.vocabulary import mentions

_SOME = (
    r"others?|rest|missing|some|most|half|not|waiting|\d+ ?(?:of|out of|/) ?\d(?![\d/])"
)
_PENDING = rf"not|ongoing|in progress|yet|still|waiting|follows|to follow|{CHANGE}"
_PARTIAL = r"^(?:part(?:ly|ially)|half|nearly|almost) \w+|\w+ to go"
_RESULT = r"\w\w+ed|sent|made|held|met|got|paid|found|written|ready|online|ok|yes"
_NAMES_AFTER_STATUS = re.compile(rf"\w+(?: by| for)?\W+(?!All\b){CAPITAL}")
_DONE_EXCEPT = re.compile(r"(?i)done,? (?:(?:by |for )?all )?except (?:for )?([^?]+)")
_COUNT = re.compile(r"\d+ ?%|\d+ (?:out )?of (?:the )?\d+|\d+ \w+ so far")
_NAME = re.compile(r"[^\W\d][\w-]+")


def with_remark(item: NotesItem, remark: str, index: OwnerIndex) -> NotesItem:
    """Read which clusters a status such as "Done: PL, IT" is about."""
    matches = [
        (match, is_cancelled)
        for names, is_cancelled in statuses.closers(remark)
        for match in index.resolve_each(names)
    ]
    keys = {}
    for match, is_cancelled in matches:
        # Here "DE" is the country, even if it is also someone's initials.
        clusters = [each for each in match.candidates if each.person is None]
        meant = clusters or match.candidates
        if len(meant) == 1 and meant[0].cluster:
            keys[meant[0].cluster.key] = is_cancelled
    if keys:
        is_unread = len(keys) < len(matches) or statuses.says_more(remark)
    elif item.is_open or item.is_carried_forward:
        may_have_date = any(map(str.isdigit, _COUNT.sub("", remark)))
        is_unread = statuses.may_close(remark) or may_have_date
    else:
        is_unread = not item.is_done
    return replace(
        item,
        is_unread=is_unread,
        remark=remark,
        closed_for=tuple(keys),
        cancelled_for=tuple(key for key, is_cancelled in keys.items() if is_cancelled),
        is_uncertain=item.is_done and not keys,
    )


def with_status_question(
    item: NotesItem, action: ProposedAction, index: OwnerIndex, clusters: Sequence[str]
) -> NotesItem:
    """Return a row with its clear status applied, or else with a question."""
    written = "; ".join(filter(None, (action.remark, action.comment)))
    is_change = mentions(CHANGE, action.remark)
    item = replace(item, comment=written if is_change else action.comment)
    copies = listed_numbers(item.row or "")[0]
    is_shared = len(copies) > 1 or ALL_CLUSTERS in item.owners
    exception = _DONE_EXCEPT.fullmatch(action.remark) if is_shared else None
    if exception and (late := clusters_named(exception[1], index)):
        finished = tuple(key for key in clusters if key not in late)
        return replace(
            item, is_done=bool(finished), closed_for=finished, is_unread=False
        )
    if not is_shared and _is_result(action):
        return replace(item, is_done=True, is_unread=False, is_uncertain=False)
    named = _clusters_in(written, index) if is_shared else ()
    is_clear = _is_clear(item, action)
    is_clear |= not is_shared and mentions(_PARTIAL, action.remark)
    if is_shared and item.closed_for:
        is_clear = not item.is_unread or _is_whole_list(action.remark, index)
    elif is_shared and item.is_done and not item.is_cancelled:
        is_clear &= not (
            named or mentions(f"{_SOME}|{vocabulary.RESERVATION}", written)
        )
        is_clear &= not _NAMES_AFTER_STATUS.match(action.remark)
    elif is_shared and item.is_cancelled:
        is_clear &= not named
    item = replace(item, is_unread=False, is_uncertain=False)
    if is_clear:
        return item
    return replace(
        item,
        questions=(Question.STATUS,),
        remark=written,
        named=named,
        is_unread=True,
        is_open=False,
        is_done=False,
        is_cancelled=False,
        is_carried_forward=False,
        closed_for=(),
        cancelled_for=(),
    )


def _is_result(action: ProposedAction) -> bool:
    """Whether the status is like "booked" for a task to book something."""
    if action.is_done or not action.remark or is_unfinished(action.comment):
        return False
    report = f"{action.text}: {action.remark}"
    return progress_of(report, action.text, is_listed=False) is Progress.DONE


def _is_clear(item: NotesItem, action: ProposedAction) -> bool:
    """Whether the cell starts with a status, and nothing contradicts that."""
    if not action.remark:  # a comment on a known action may be its status
        return not (
            _may_be_finished(action.comment) and listed_numbers(item.row or "")[0]
        )
    if signals.is_question(action.remark):
        return False
    if item.is_cancelled:
        return True
    if item.is_done:
        doubt = f"{vocabulary.RESERVATION}|(?!new){vocabulary.OPEN}"
        return not mentions(doubt, action.remark) and not _runs_on(action.remark)
    is_open = item.is_open or item.is_carried_forward
    return is_open and not statuses.may_close(f"{action.remark}. {action.comment}")


def _may_be_finished(comment: str) -> bool:
    """Whether a comment reports a result, and nothing that is still to come."""
    is_result = mentions(_RESULT, comment) and not mentions(_PENDING, comment)
    return is_result or statuses.may_close(comment)


def _runs_on(status: str) -> bool:
    """Whether "Done" only starts a phrase, as in "Done first call"."""
    phrase = rf"^{vocabulary.DONE} (?!(?:on|in|by|at|and|last|today|yesterday)\b)[a-z]+"
    return mentions(phrase, status) and not statuses.is_plain(status)


def _is_whole_list(status: str, index: OwnerIndex) -> bool:
    """Whether every name after "Done" belongs to one cluster."""
    names = (name for name, _ in statuses.closers(status))
    matches = (match for name in names for match in index.resolve_each(name))
    return all(match.owner and match.owner.cluster for match in matches)


def _clusters_in(text: str, index: OwnerIndex) -> tuple[str, ...]:
    """Return the keys of the clusters that a remark seems to mention."""
    words = _NAME.findall(text[:MAX_ITEM_LENGTH])
    owners = (index.resolve(word).owner for word in words if word[0].isupper())
    return tuple(
        dict.fromkeys(each.cluster.key for each in owners if each and each.cluster)
    )
