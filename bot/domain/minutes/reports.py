"""Find what free notes report about the last minutes and each open action."""

import re
from calendar import month_abbr
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise, takewhile

from bot.domain.common.capitals import CAPITAL
from bot.domain.minutes.approvals import Approval, only_approves_minutes
from bot.domain.minutes.completion import (
    Progress,
    is_unfinished,
    only_looks_ahead,
    progress_of,
)
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.named_handovers import named_taker
from bot.domain.minutes.notes import signals
from bot.domain.minutes.notes.people import starts_with_verb
from bot.domain.minutes.notes.prose import plain_lines, split_statements
from bot.domain.minutes.notes.vocabulary import mentions
from bot.domain.minutes.notes.written_names import without_at_signs, without_surnames
from bot.domain.minutes.progress_estimates import revised
from bot.domain.minutes.report_items import continues_task, verb_of
from bot.domain.minutes.report_matching import assign, evidence_for
from bot.domain.minutes.report_passages import Passage, Sentence, read_passages
from bot.domain.minutes.summaries import finished_by_summary, is_summary_of_topic
from bot.domain.minutes.task_words import is_subject_of, stems

_APPROVED = "approved|adopted|accepted|confirmed|agreed|ok"
_WHICH_MINUTES = re.compile(rf"(?i)\b(?:M-\d+|{'|'.join(month_abbr[1:])})")
# With one of these, a sentence may add a reservation to the one before it.
_QUALIFIES = "it|them|this|rest|^but|however|only|except"
_NEW_NEED = "^we (?:still |also |now )?need an?"
# With less than this, a sentence may well be about something else.
_CONVINCING = 3
_UNDER_WAY = "still working on (?:it|this)|in progress|not (?:yet )?started"
_FOR_ALL = {Progress.OPEN, Progress.PROBABLY_DROPPED}
_PROBABLE = {
    Progress.DONE: Progress.PROBABLY_DONE,
    Progress.DROPPED: Progress.PROBABLY_DROPPED,
}
_SEVERAL = re.compile(
    r"(?i)(?:(?P<both>both)|all) (?P<subject>(?:\w+ ){0,2}\w+s) (?:are|were|have) "
)
_POSSESSIVE = re.compile(r"([\w-]+)['\u2019]s ")
_OWNER_IN_LABEL = re.compile(rf" \(({CAPITAL}[\w -]{{1,40}})\)(?=:| - )")


@dataclass(frozen=True, slots=True, kw_only=True)
class Report:
    """What notes say about an action, and the ``items`` that were read from that.

    Unless it ``is_convincing``, the text may be about something else. ``is_cited``
    means that it leaves no doubt which action is meant. ``cited_as`` are any number
    and title before the ``text``.
    """

    action: NotesItem
    text: str
    progress: Progress
    items: tuple[NotesItem, ...] = ()
    is_convincing: bool = False
    is_cited: bool = False
    cited_as: str = ""

    @property
    def is_plainly_open(self) -> bool:
        """Whether it leaves no doubt that the action is unfinished."""
        is_open = self.is_convincing and self.progress is Progress.OPEN
        return is_open and mentions(_UNDER_WAY, self.text)


def approves(text: str, minutes: Approval) -> bool:
    """Whether notes plainly say that these minutes, or the last ones, were approved."""
    own = {minutes.ref.lower(), *_WHICH_MINUTES.findall(minutes.title.lower())}
    return any(
        only_approves_minutes(sentence)
        and own.issuperset(_WHICH_MINUTES.findall(sentence.lower()))
        for sentence in _approving_sentences(text)
    )


def _approving_sentences(text: str) -> Iterator[str]:
    """Yield the sentences that approve something, also with the heading above them."""
    for above, line in pairwise(["", *plain_lines(text)]):
        if not mentions(_APPROVED, line):
            continue
        sentences = split_statements(line)
        with_heading = f"{above} {sentences[0]}"
        for sentence in (*sentences, with_heading):
            if mentions(_APPROVED, sentence) and not signals.is_doubtful(sentence):
                yield sentence


def find_reports(
    text: str,
    actions: Sequence[NotesItem],
    items: Sequence[NotesItem],
    key_of: Callable[[str], str],
    *,
    reads_numbers: bool = True,
) -> Iterator[Report]:
    """Yield at most one report for each action.

    ``items`` have been read from the same text, and ``key_of`` finds a member by name.
    Unless it ``reads_numbers``, "A-2" may be the secretariat's number for any action.
    """
    text = without_at_signs(text, key_of)
    passages = read_passages(text, actions, items, key_of, reads_numbers=reads_numbers)
    single = [each for each in passages if not is_summary_of_topic(each[0].text)]
    found = assign(single, actions)
    starts = [passage[0] for _, passage in found]
    for action, (first, *rest) in found:
        own = [first, *takewhile(lambda each: each not in starts, rest)]
        is_ambiguous = not _is_meant(action, first, rivals=starts.count(first) - 1)
        report = _own_report(action, _before_next_task(own, action), key_of)
        yield (
            replace(report, progress=Progress.UNCLEAR, is_cited=False)
            if is_ambiguous
            else report
        )
    reported = [action for action, _ in found]
    sentences = [[each.text for each in passage] for passage in passages]
    for action, summary in finished_by_summary(sentences, actions, key_of):
        if action not in reported:
            yield Report(action=action, text=summary, progress=Progress.PROBABLY_DONE)


def _is_meant(action: NotesItem, sentence: Sentence, *, rivals: int) -> bool:
    """Whether a sentence is about an action, although it fits ``rivals`` as well."""
    if not rivals or sentence.singles_out(action):
        return True
    several = _SEVERAL.match(sentence.text)
    if several is None or (several["both"] and rivals > 1):
        return False
    return is_subject_of(several["subject"], action.outcome.text)


def _own_report(
    action: NotesItem, passage: Passage, key_of: Callable[[str], str]
) -> Report:
    """Return a report, which ends at the next topic if its action is finished."""
    related = _without_next_topic(passage, action)
    report = _report(action, related, key_of)
    is_whole = report.progress is Progress.DONE or len(related) == len(passage)
    return report if is_whole else _report(action, passage, key_of)


def _report(
    action: NotesItem, passage: Passage, key_of: Callable[[str], str]
) -> Report:
    words = " ".join(each.text for each in passage)
    text = words
    if citation := passage[0].citations.get(action.numbers):
        after = (citation.after + words.removeprefix(passage[0].text)).strip()
        said = without_surnames(replace(citation, after=after).report(key_of), key_of)
        text = after if citation.has_title else words
    else:
        said = _without_speaker(without_surnames(words, key_of), action, key_of)
    is_cited = citation is not None
    report = Report(
        action=action,
        text=text,
        progress=Progress.UNCLEAR,
        items=tuple(item for each in passage for item in each.items),
        is_convincing=is_cited or evidence_for(action, passage) >= _CONVINCING,
        is_cited=is_cited,
        cited_as=words.removesuffix(text),
    )
    progress = _progress_in(report, words, said, key_of)
    if _may_be_one_share(report, progress, passage[0]):
        return report
    return replace(report, progress=progress)


def _progress_in(
    report: Report, words: str, said: str, key_of: Callable[[str], str]
) -> Progress:
    """Return how an action stands; ``said`` is the ``words`` without their speaker."""
    task = without_surnames(report.action.outcome.text, key_of)
    by_rules = progress_of(said, task, is_listed=bool(report.items) or report.is_cited)
    if by_rules is not Progress.DONE and named_taker(words, report.action, key_of):
        return Progress.OPEN
    progress = revised(by_rules, said, task, key_of)
    is_guess = progress in _PROBABLE.values() or only_looks_ahead(words)
    # "A-1: introduction finished" may be about a part, or about another action.
    is_named = not stems(task).isdisjoint(stems(words) | stems(said))
    may_be_ticked = report.is_convincing and is_named and not report.action.is_copy
    if progress is not by_rules and not may_be_ticked:
        progress = _PROBABLE.get(progress, progress)
    is_ticked = any(item.is_done and not item.is_cancelled for item in report.items)
    if is_ticked and progress is Progress.OPEN and not is_unfinished(words):
        progress = Progress.PROBABLY_DONE
        is_guess = True
    return Progress.UNCLEAR if is_guess and not report.is_convincing else progress


def _may_be_one_share(report: Report, progress: Progress, first: Sentence) -> bool:
    """Whether a report on a task for all clusters may be about only one of them."""
    is_whole = report.is_cited and progress is Progress.DONE and not any(first.people)
    return report.action.is_copy and progress not in _FOR_ALL and not is_whole


def _without_speaker(
    report: str, action: NotesItem, key_of: Callable[[str], str]
) -> str:
    """Remove the member's name from "Anna: sent", "Flyer (Anna)" and "Anna's flyer"."""
    if (own := _POSSESSIVE.match(report)) and key_of(own[1]) in action.outcome.owners:
        return report[own.end() :]
    if (owner := _OWNER_IN_LABEL.search(report)) and key_of(owner[1]):
        return report.replace(owner[0], "", 1)
    name, _, rest = report.partition(": ")
    return rest if rest and name.istitle() and key_of(name) else report


def _before_next_task(passage: Passage, action: NotesItem) -> Passage:
    """End a report where someone else is given other work, and so another date."""
    owners = set(action.outcome.owners)

    def is_other_work(item: NotesItem) -> bool:
        is_other_person = bool(item.owners) and owners.isdisjoint(item.owners)
        is_same_work = continues_task(item) or verb_of(item) == verb_of(action)
        return is_other_person and starts_with_verb(item.text) and not is_same_work

    for at, sentence in enumerate(passage[1:], start=1):
        is_handover = mentions(signals.HANDOVER, sentence.text)
        if any(map(is_other_work, sentence.items)) and not is_handover:
            return passage[:at]
    return passage


def _without_next_topic(passage: Passage, action: NotesItem) -> list[Sentence]:
    """End a report where it turns to other people's work."""
    first, *rest = passage
    task = action.outcome.text
    # The empty key stands for a capitalised word that names no member.
    involved = {"", *first.people, *action.outcome.owners}

    def is_related(later: Sentence) -> bool:
        has_link = later.words & stems(task) or mentions(_QUALIFIES, later.text)
        is_new_need = mentions(_NEW_NEED, later.text)
        return bool(has_link) or (later.people <= involved and not is_new_need)

    return [first, *takewhile(is_related, rest)]
