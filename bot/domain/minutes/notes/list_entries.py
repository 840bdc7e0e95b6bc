"""Tell apart the entries of a list of actions or decisions."""

import re
from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from bot.domain.minutes.notes import (
    prose,
    signals,
    vocabulary,
)
from bot.domain.minutes.notes.actions import (
    as_sentence,
    is_done,
    is_reported_done,
)
from bot.domain.minutes.notes.lines import NotesLine
from bot.domain.minutes.notes.models import (
    ProposedAction,
    ProposedDecision,
)
from bot.domain.minutes.notes.people import (
    NameRecogniser,
    after_topic,
    starts_with_verb,
)
from bot.domain.minutes.notes.phrases import any_of
from bot.domain.minutes.notes.sections import NotesSection
from bot.domain.minutes.notes.sentence_kinds import Likelihood, likelihood_of
from bot.domain.minutes.notes.vocabulary import mentions

_DECISION_NUMBER = re.compile(r"^D-?\d[\d./-]*:? ")
_BEFORE_DEADLINE = f"{vocabulary.DUE}|by|before|until|for"
# As the first word, a participle is an adjective: "Revised budget".
_FINITE_VERB = rf"(?<= )(?:{signals.PAST}|is|are|was|were|ha(?:s|ve|d)|\w+n.t|not)"
_IS_WORK = any_of(r"""should, must, need(?:s|ed)?, to be, (?:has|have) to, please,
    and (?:\w+ )?will(?! (?:now )?be), job, to.do, yours, responsible, charge,
    (?:took|taken) on""")
_ABOUT_ACTION = any_of(f"""{signals.CHANGE}, {signals.CALLED_OFF},
    {signals.DECIDED_AGAINST}, {signals.DAY}, {vocabulary.DONE}, it, this""")
_MAX_SUBJECT_WORDS = 4
_NOUN_FIRST = re.compile(r"(?:Call|Contact|List|Report|Plan) (?:for|of|with) ")
_BEFORE_OWNER = re.compile(r" \(| [-\u2013\u2014] |[:,] ")


def entries_of(
    line: NotesLine, section: NotesSection, people: NameRecogniser
) -> list[NotesLine]:
    """Split an entry on actions after finished work, if more work follows."""
    if section not in {NotesSection.REVIEW, NotesSection.ACTIONS}:
        return [line]
    sentences = prose.split_statements(line.text)
    if section is NotesSection.REVIEW and sum(map(is_reported_done, sentences)) > 1:
        return [replace(line, text=sentence) for sentence in sentences]
    for at, (last, following) in enumerate(pairwise(sentences), start=1):
        if signals.states_result(last) and prose.find_assignment(following, people):
            parts = (sentences[:at], sentences[at:])
            report, task = map(" ".join, parts)
            topic = prose.only_noun(report, people)
            return [replace(line, text=report), replace(line, text=task, topic=topic)]
    return [line]


def is_report(
    actions: Sequence[ProposedAction],
    line: NotesLine,
    people: NameRecogniser,
    *,
    is_casual: bool = False,
) -> bool:
    """Whether an entry is like "Anna sent it", with no number, outcome or deadline.

    If the notes may be casual, the classifier is asked about any other statement.
    """
    action, *others = actions
    has_status = (action.remark and not action.is_open) or line.checked is not None
    has_deadline = action.due and mentions(_BEFORE_DEADLINE, line.text)
    if others or action.number or has_status or has_deadline:
        return False
    if prose.reports_work(line.text, people):
        return True
    if is_casual and _only_states(line.text, people):
        return True
    return not action.owners and prose.reports_delay(line.text)


def _only_states(text: str, people: NameRecogniser) -> bool:
    """Whether an entry is like "Three offers came in", and gives no one any work."""
    task = after_topic(text) or text
    is_instruction = starts_with_verb(task) and not _NOUN_FIRST.match(task)
    has_owner = people.is_person(_BEFORE_OWNER.split(text.rstrip(".)"))[-1])
    if is_instruction or has_owner or prose.find_assignment(text, people):
        return False
    is_statement = mentions(_FINITE_VERB, text) and not mentions(_IS_WORK, text)
    about_members = filter(people.named_in, prose.split_statements(text))
    return is_statement and all(
        likelihood_of("task", each, people) is Likelihood.UNLIKELY
        for each in (text, *about_members)
    )


def may_be_report(action: ProposedAction, text: str, people: NameRecogniser) -> bool:
    """Whether an entry is like "The intern runs it now", which is only suggested."""
    task = after_topic(text) or text
    is_reworded = action.owners and not people.named_in(action.text)
    has_status = action.number or action.remark or action.is_done
    if is_reworded or has_status or starts_with_verb(task) or mentions(_IS_WORK, task):
        return False
    is_sentence = len(task.split()) > _MAX_SUBJECT_WORDS
    return is_sentence and likelihood_of("task", text, people) is Likelihood.UNLIKELY


def decisions_in_report(text: str) -> str:
    """Return the sentences that decide more than what becomes of the action."""
    return " ".join(
        sentence
        for sentence in prose.split_statements(text)
        if prose.is_clear_decision(sentence) and not mentions(_ABOUT_ACTION, sentence)
    )


def as_decision(line: NotesLine) -> ProposedDecision:
    """Return an entry of a list of decisions, without its number."""
    text = line.text
    if line.topic:
        text = f"{line.topic}:{text.removeprefix(line.topic)}"
    text = as_sentence(_DECISION_NUMBER.sub("", text))
    return ProposedDecision(text=text, selected=not prose.is_undecided(text))


def ends_subheading(heading: NotesLine, line: NotesLine) -> bool:
    """Whether a line falls outside the list under an owner's subheading."""
    is_sibling = line.is_bullet and line.is_numbered == heading.is_numbered
    return heading.is_bullet and is_sibling and line.indent <= heading.indent


def subheading_owners(
    line: NotesLine, section: NotesSection, people: NameRecogniser
) -> tuple[str, ...] | None:
    """Return the owners, if any, that a subheading names; None for an item."""
    may_be_heading = line.is_title or line.has_children or not line.is_bullet
    if people.is_person(line.text):
        return people.names(line.text)
    if may_be_heading and (owners := people.names(line.text)):
        return () if people.has_attendees or is_done(line.text) else owners
    is_task = people.leading(line.text)[0] or starts_with_verb(line.text)
    if section is NotesSection.DECISIONS:
        is_emphasised_entry = line.is_bullet and not line.has_children
        is_title = line.text.endswith(":") or (
            line.is_title and not is_emphasised_entry
        )
    else:
        is_title = bool(line.level) or (line.is_title and not is_task)
    return () if is_title and line.checked is None else None
