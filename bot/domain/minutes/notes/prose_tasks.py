"""Collect the tasks that sentences set without any marker."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise

from bot.domain.common.capitals import CAPITALISED
from bot.domain.minutes.notes import (
    loose,
    prose,
    vocabulary,
)
from bot.domain.minutes.notes.actions import (
    ActionReader,
    as_sentence,
)
from bot.domain.minutes.notes.agreements import Assembly
from bot.domain.minutes.notes.assignments import (
    ends_with_owner_and_date,
    has_owner_and_deadline,
    is_hedged,
    with_next_deadline,
    with_shared_deadline,
)
from bot.domain.minutes.notes.duplicates import keywords
from bot.domain.minutes.notes.lines import NotesLine
from bot.domain.minutes.notes.models import (
    MAX_GUESSES,
    MAX_ITEM_LENGTH,
    MAX_ITEMS,
    ProposedAction,
)
from bot.domain.minutes.notes.openings import with_owner_first
from bot.domain.minutes.notes.people import (
    NameRecogniser,
    after_topic,
    is_usual_topic,
    starts_with_verb,
)
from bot.domain.minutes.notes.present_tense import as_instruction, may_only_describe
from bot.domain.minutes.notes.pronouns import names_someone
from bot.domain.minutes.notes.reported_tasks import reported_task
from bot.domain.minutes.notes.sentence_kinds import Likelihood, likelihood_of
from bot.domain.minutes.notes.task_sentences import task_sentences
from bot.domain.minutes.notes.template.action_lines import read_tasks, with_topic

_GROUP_NAME = re.compile(
    r"(?i)(?:(?!the |an? )\w+ ){1,3}(?:sig|group|meeting)(?:[,:]| [-\u2013\d]|$)"
)
_PLAIN_HEADING = re.compile(r"(?!AOB|Other|Misc)\w+(?: \w+){0,2}")
_AGREED = "agreed|decided"
_NO_TOPIC = (
    f"{vocabulary.ACTION}|{vocabulary.DECISION}|notes?|update|status|next|aob|other"
    "|topic|follow.up|all|everyone|homework"
)
_SUBJECT = re.compile(rf"{CAPITALISED}(?: (?:and )?{CAPITALISED})?(?=[ :])")
# After "Anna and Piet met the ministry", "they" is as likely to be the ministry.
_OTHER_PARTY = r"(?:ask|invit|contact|visit|call|remind)\w*|mee?t|with|to the"
# "They" may be outsiders, and "He orders it" says neither who nor what.
_NEEDS_ANTECEDENT = re.compile(r"They |(?:He|She) \w+s (?:it|them)\b")
# Like "It costs 400 euros", which brings in nobody for "he" or "she" to mean.
_ASIDE = re.compile(r"(?:It|They|This|That)\b(?:(?! (?:the|an?|our|their) )[^A-Z])+")
# A short sentence of four or more words that sets no task itself.
_CONTEXT = re.compile(r"(?!.* will )(?=(?:\S+ ){3})[^():;]{1,80}")
_SAME_DATE = re.compile(r",? (?:by |with )?(?:the )?same (?:date|deadline)(?=\W*$)")
_ARROW = re.compile(r"\w+ (?:[-=]>|→) ")
_FOR_ALL = re.compile(
    r"(?i)(?:all|every(?:one|body)|each cluster) (\w+?)s? .*\b(?:by|before) "
)
_DEFINITE = re.compile(r"\b(?:the|our) (?!next )|\)$")
_DECLINES = (
    r"^(?:but )?\w+ (?:said no|declined|refused|can.?t|cannot|has no time)(?=\W*$)"
)
# Without a topic, a deadline or a second clause, this may be anyone's private plan.
_BARE_PLAN = re.compile(
    rf"(I|{CAPITALISED})(?: will|['\u2019]ll| (?:is|am) going to) "
    r"(?!.*\b(?:by|before) (?:\d|the end|\w+day))[^,;:()]+"
)
_AFTER_REMARK = re.compile("; |, so ")
_CONDITION = f"^(?:if|unless|in case|{vocabulary.HEDGE})"


class ProseTaskCollector:
    """Consumes paragraphs; ticks their firm tasks and suggests the less definite."""

    def __init__(self, reader: ActionReader, assembly: Assembly) -> None:
        self._reader = reader
        self._assembly = assembly
        self._assigned: list[ProposedAction] = []
        self._guessed: list[ProposedAction] = []

    @property
    def count(self) -> int:
        """The number of firm tasks."""
        return len(self._assigned)

    @property
    def _is_casual(self) -> bool:
        """Whether to read "Jo books the room", which is safe if Jo is a member."""
        may_be_casual = self._assembly.may_be_casual or self._reader.people.has_group
        return may_be_casual and not self._assembly.speaks_german

    def assigned(self, listed: Sequence[ProposedAction]) -> list[ProposedAction]:
        """Return the firm tasks, unticked if a ``listed`` action may repeat them."""
        return [_unless_listed(each, listed) for each in self._assigned]

    def guessed(self) -> list[ProposedAction]:
        """Return the tasks that are only suggested."""
        return self._guessed

    def add_paragraph(self, line: NotesLine, previous: str, *, is_review: bool) -> None:
        """Add the tasks of a paragraph; ``previous`` is the line above it."""
        people = self._reader.people
        sentences = self._sentences_of(line.text)
        start = len(self._assigned)
        for before, sentence, after in _with_neighbours(sentences):
            own = self._assigned[start:]
            if dated := with_shared_deadline(own, sentence, self._reader):
                self._assigned[start:] = dated
                continue
            if vocabulary.mentions(_DECLINES, after) and self._reported_task(sentence):
                continue
            topic = (
                _label_of(sentence, people)
                or _subject_of(sentence, before, people)
                or _label_of(line.text, people)
                or _topic_of(line, previous)
                or _context_of(sentence, before)
            )
            task = with_next_deadline(sentence, after, self._reader)
            task = _without_topic_before_all(self._with_same_date(task))
            likelihood = self._likelihood_of_plan(task)
            if likelihood is Likelihood.DOUBTFUL:
                self._suggest(task, line, topic)
            if likelihood in {Likelihood.DOUBTFUL, Likelihood.UNLIKELY}:
                continue
            is_statement = _is_statement(sentence)
            if is_statement and self.add_assigned(
                task, line, topic, is_review=is_review
            ):
                continue
            is_request = loose.is_request(sentence[:MAX_ITEM_LENGTH])
            if (is_statement or is_request) and len(self._guessed) < MAX_GUESSES:
                is_commitment = self._states_commitment(sentence)
                # Notes may open like "Port logistics SIG", in which "Port" is no owner.
                is_title = not previous and _GROUP_NAME.match(task)
                planned = "" if is_title else self._planned_task(task)
                firm, guessed = self._read_loose(
                    task, planned, line, topic, is_commitment=is_commitment
                )
                owners = _antecedent(sentence, before, people)
                if _NEEDS_ANTECEDENT.match(sentence) and not owners:
                    guessed = [each for each in guessed if each.owners]
                if not (firm or guessed or is_review or line.is_struck or is_title):
                    guessed = self._as_written(sentence)
                label = _label_of(sentence, people)
                self._assigned += [_with_label(each, label) for each in firm]
                self._guessed += [_as_guess(each, owners, topic) for each in guessed]

    def add_from_decision(self, text: str, line: NotesLine) -> None:
        """Add the task of a decision like "No fee. Anna to update the website"."""
        sentences = prose.split_statements(text)
        if self._is_casual and self._gives_deadline(sentences[0]):
            task = self._planned_task(sentences[0]) or sentences[0]
            self.add_assigned(task, line, "", is_review=False)
        for before, sentence in pairwise(sentences):
            if _is_statement(sentence):
                topic = _subject_of(sentence, before, self._reader.people)
                self.add_assigned(sentence, line, topic, is_review=False)

    def _gives_deadline(self, sentence: str) -> bool:
        """Whether a sentence gives a deadline to named members, unlike a rule."""
        is_named = self._reader.people.named_in(sentence) not in {(), ("All",)}
        return is_named and has_owner_and_deadline(sentence, self._reader)

    def read_entry(self, text: str) -> list[ProposedAction]:
        """Read an entry of a list of actions, such as "Jo traces the members"."""
        actions = self._reader.read_all(text)
        first, *others = actions
        is_clear = first.owners and starts_with_verb(first.text)
        if others or is_clear or first.number or first.remark or not self._is_casual:
            return actions
        sentence, *more = self._sentences_of(text)
        # Rewording leaves out whatever comes before the owner.
        has_owner_first = _begins_with_member(sentence, self._reader.people)
        is_unlikely = self._likelihood_of(sentence) is Likelihood.UNLIKELY
        has_more = more or ": " in sentence or _AFTER_REMARK.search(sentence)
        if has_more or is_unlikely or not has_owner_first:
            return actions
        planned = (
            "" if self._states_commitment(sentence) else self._planned_task(sentence)
        )
        reworded = self._reader.read_all(planned or sentence)
        return [as_instruction(each, text) for each in reworded]

    def _sentences_of(self, text: str) -> list[str]:
        return [
            reworded
            for sentence in task_sentences(text, self._reader.people)
            for reworded in with_owner_first(sentence, self._reader)
        ]

    def _states_commitment(self, sentence: str) -> bool:
        """Whether a sentence says, rather than asks, that someone will do something."""
        people = self._reader.people
        return _is_statement(sentence) and prose.is_commitment(
            people.with_author(sentence), people
        )

    def only_sets_task(self, sentence: str) -> bool:
        """Whether a sentence is a task, and not a decision as well.

        "We agreed that Jo will write it" is both, unless it has a deadline.
        """
        task = self._reported_task(sentence) if _is_statement(sentence) else ""
        if task and vocabulary.mentions(_AGREED, sentence):
            return self._reader.is_ahead(self._reader.read(task))
        is_task = bool(task) or self._states_commitment(sentence)
        return is_task and not self._assembly.agrees(sentence)

    def add_assigned(
        self, sentence: str, line: NotesLine, topic: str, *, is_review: bool
    ) -> bool:
        """Add the tasks of a sentence like "Anna to write it", if Anna is a member."""
        if self._assembly.speaks_german:  # where "will" means "wants"
            return False
        people = self._reader.people
        sentence = prose.without_report(people.with_author(sentence), people)
        found = prose.find_assignment(sentence, people)
        if found is None or line.is_struck or self._assigned[MAX_ITEMS:]:
            return False
        label, task = found
        subject = _subject_for(label, topic)
        for action in read_tasks(task, self._reader):
            is_new = self._reader.is_ahead(action) or not is_review
            firm = replace(action, selected=is_new and not action.is_done)
            firm = as_instruction(firm, sentence)
            self._assigned.append(_with_label(with_topic(firm, subject), label))
        return True

    def _likelihood_of(self, sentence: str) -> Likelihood:
        if not self._is_casual:
            return Likelihood.UNKNOWN
        return likelihood_of("task", sentence, self._reader.people)

    def _likelihood_of_plan(self, sentence: str) -> Likelihood:
        """Return how likely a member's bare "Jo will move to Riga" is to be a task."""
        plan = _BARE_PLAN.fullmatch(sentence)
        if plan and (plan[1] == "I" or self._reader.people.are_members(plan[1])):
            return self._likelihood_of(sentence)
        return Likelihood.UNKNOWN

    def _suggest(self, sentence: str, line: NotesLine, topic: str) -> None:
        """Add a sentence's tasks unticked."""
        if line.is_struck or not self._states_commitment(sentence):
            return
        tasks = read_tasks(self._reader.people.with_author(sentence), self._reader)
        room = max(0, MAX_GUESSES - len(self._guessed))
        self._guessed += [_as_guess(each, (), topic) for each in tasks[:room]]

    def _as_written(self, sentence: str) -> list[ProposedAction]:
        """Return a likely task that no rule can reword, if it names one owner."""
        owners = self._reader.people.named_in(sentence)
        if len(owners) != 1 or self._likelihood_of(sentence) is not Likelihood.LIKELY:
            return []
        is_talk = may_only_describe(sentence)
        if is_talk or is_hedged(sentence) or prose.is_announcement(sentence):
            return []
        action = ProposedAction(
            text=as_sentence(sentence),
            owners=owners,
            due=self._reader.read(sentence).due,
            is_suggestion=True,
        )
        return [action] if self._reader.is_ahead(action) or not action.due else []

    def _with_same_date(self, sentence: str) -> str:
        """Replace "same date" by the due date of the task before it."""
        due = self._assigned[-1].due if self._assigned else None
        return _SAME_DATE.sub(f" by {due:%-d %B %Y}", sentence) if due else sentence

    def _planned_task(self, sentence: str) -> str:
        if not self._is_casual:
            return ""
        people = self._reader.people
        return self._reported_task(sentence) or loose.find_task(sentence, people)

    def _reported_task(self, sentence: str) -> str:
        """Reword a reported task; an agreement for all without a deadline is a rule."""
        task = reported_task(sentence, self._reader.people) if self._is_casual else ""
        if task.startswith("All ") and vocabulary.mentions(_AGREED, sentence):
            return task if self._reader.is_ahead(self._reader.read(task)) else ""
        return task

    def _read_loose(
        self,
        sentence: str,
        planned: str,
        line: NotesLine,
        topic: str,
        *,
        is_commitment: bool,
    ) -> tuple[list[ProposedAction], list[ProposedAction]]:
        """Return the firm and the possible tasks in a sentence without a marker.

        "Jo books the room" is ``planned`` as "Jo will book the room".
        """
        written = sentence
        is_conditional = vocabulary.mentions(_CONDITION, sentence)
        has_arrow = bool(planned and _ARROW.match(sentence))
        is_reported = bool(planned and self._reported_task(sentence))
        if planned and (is_reported or not is_commitment):
            sentence = planned
        is_dated = has_owner_and_deadline(sentence, self._reader)
        if not (planned or is_dated or is_commitment):
            return [], []
        tasks = read_tasks(sentence, self._reader)
        actions = [with_topic(each, topic) for each in tasks]
        action = actions[0]
        is_dated |= has_arrow and self._reader.is_ahead(action)
        is_task = starts_with_verb(action.text) or ends_with_owner_and_date(sentence)
        is_ours = any(map(self._reader.people.are_members, action.owners))
        may_be_ours = is_ours or vocabulary.mentions("^s?he", written)
        has_deadline = is_dated or (is_task and may_be_ours and action.due)
        likelihood = self._likelihood_of(_own_clause(written, self._reader.people))
        if likelihood is Likelihood.UNLIKELY and not has_deadline:
            return [], []
        is_doubtful = (
            line.is_struck
            or is_conditional
            or (is_reported and not (is_dated or self._reader.is_ahead(action)))
            or is_hedged(sentence)
            or self._assigned[MAX_ITEMS:]
        )
        has_subject = sentence == planned and bool(action.owners)
        is_likely = likelihood is Likelihood.LIKELY and is_ours
        actions = [as_instruction(each, written) for each in actions]
        # Any two of these signs will do.
        if sum((is_dated, is_task, has_subject, is_likely)) > 1 and not is_doubtful:
            return actions, []
        return [], actions


def _is_statement(sentence: str) -> bool:
    return not (sentence[MAX_ITEM_LENGTH:] or sentence.endswith("?"))


def _begins_with_member(text: str, people: NameRecogniser) -> bool:
    return bool(people.named_in(text.partition(" ")[0].title()))


def _own_clause(sentence: str, people: NameRecogniser) -> str:
    """Return the "Jo calls" of "It was late; Jo calls", or else the whole sentence."""
    clause = _AFTER_REMARK.split(sentence)[-1]
    remark = sentence.removesuffix(clause)
    is_own = _begins_with_member(clause, people) and not people.named_in(remark)
    return clause if is_own else sentence


def _without_topic_before_all(sentence: str) -> str:
    """Drop the label of "Logos: everyone sends one by 3 May", which hides the owner."""
    task = after_topic(sentence)
    for_all = _FOR_ALL.match(task)
    return task if for_all and starts_with_verb(for_all[1]) else sentence


def _with_neighbours(sentences: Sequence[str]) -> Iterator[tuple[str, str, str]]:
    """Yield each sentence between the one that it may refer to and the next one."""
    previous = last_named = ""
    for sentence, after in pairwise([*sentences, ""]):
        is_about_person = vocabulary.mentions("^s?he", sentence)
        yield last_named if is_about_person else previous, sentence, after
        previous = sentence
        if not _ASIDE.fullmatch(sentence):
            last_named = sentence


def _subject_of(sentence: str, before: str, people: NameRecogniser) -> str:
    """Return what "it" means in a task, from the clause or sentence before it."""
    clause, writers_task, _ = sentence.partition(", I")
    noun = prose.only_noun(clause if writers_task else before, people)
    return "" if vocabulary.mentions(_NO_TOPIC, noun) else noun


def _subject_for(label: str, topic: str) -> str:
    """Prefer the words before a task, unless the topic is a shorter form of them."""
    is_shorter = bool(topic) and topic in label
    return label if label and not is_shorter else topic


def _context_of(sentence: str, before: str) -> str:
    """Return the short sentence before a task, if the task makes no sense alone."""
    is_needed = vocabulary.mentions("it|them|one|find out|ask around", sentence)
    return before.rstrip(".") if is_needed and _CONTEXT.fullmatch(before) else ""


def _antecedent(sentence: str, before: str, people: NameRecogniser) -> tuple[str, ...]:
    """Return who "He will…" or "They will…" means, from the sentence before it."""
    if _label_of(before, people):
        before = after_topic(before)
    subject = _SUBJECT.match(before)
    if not (subject and people.are_members(subject[0])):
        return ()
    owners = people.names(subject[0])
    rest = before[subject.end() :].lstrip(": ")
    names_others = names_someone(rest)
    if owners[1:]:
        names_others |= vocabulary.mentions(_OTHER_PARTY, rest)
    is_meant = vocabulary.mentions("^they" if owners[1:] else "^s?he", sentence)
    return owners if is_meant and not names_others else ()


def _as_guess(
    action: ProposedAction, owners: tuple[str, ...], topic: str
) -> ProposedAction:
    """Untick a task; if it has no owners, give it these and then its topic."""
    if not action.owners:
        action = with_topic(replace(action, owners=owners), topic)
    return replace(action, selected=False)


def _with_label(action: ProposedAction, label: str) -> ProposedAction:
    """Keep the topic of "Venue: Jo gets quotes", unless the task names its own."""
    has_subject = _DEFINITE.search(action.text) or keywords(label) & keywords(
        action.text
    )
    if has_subject or not is_usual_topic(label):
        return action
    return replace(action, text=f"{action.text} ({label})")


def _label_of(text: str, people: NameRecogniser) -> str:
    """Return the "Survey" of "Survey: the draft is ready", but no marker."""
    label = prose.short_label(text, people)
    return "" if vocabulary.mentions(_NO_TOPIC, label) else label


def _topic_of(line: NotesLine, previous: str) -> str:
    """Return a line's agenda item, or else a few words on the line above it."""
    is_greeting = line.agenda_item.endswith(",")
    item = "" if is_greeting or line.agenda_item == line.text else line.agenda_item
    is_heading = _PLAIN_HEADING.fullmatch(previous) and not _GROUP_NAME.match(previous)
    return item or (previous if is_heading else "")


def _unless_listed(
    action: ProposedAction, listed: Sequence[ProposedAction]
) -> ProposedAction:
    """Untick a sentence whose task the marked actions may have in other words."""
    names = set(" ".join(action.owners).split())
    is_listed = any(
        names.intersection(" ".join(each.owners).split())
        and keywords(action.text) & keywords(each.text)
        for each in listed
        if each.selected
    )
    return replace(action, selected=False) if is_listed else action
