"""Parse one action from notes: its owners, due date and whether it is done."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from itertools import accumulate, islice, pairwise, starmap

from bot.domain.actions.drafts import with_marked_deadline
from bot.domain.actions.numbers import format_numbers, listed_numbers
from bot.domain.common import dates
from bot.domain.common.capitals import CAPITAL, CAPITALISED, capitalised
from bot.domain.common.folding import fold_aligned
from bot.domain.common.personal_data.person_names import name_words
from bot.domain.group.owners import means_everyone
from bot.domain.minutes.notes import loose, prose, signals, statuses, terse, vocabulary
from bot.domain.minutes.notes.due_dates import day_of, read_due
from bot.domain.minutes.notes.duplicates import keywords
from bot.domain.minutes.notes.models import MAX_ITEM_LENGTH, ProposedAction
from bot.domain.minutes.notes.omitted_verbs import with_omitted_verbs
from bot.domain.minutes.notes.people import (
    EDGES,
    TAIL,
    NameRecogniser,
    starts_with_verb,
    strip_edges,
    strip_modal_verb,
)
from bot.domain.minutes.notes.vocabulary import pattern

_REFERENCE = re.compile(r"[(\[]?\bA-0*(\d{1,6})\b[)\]]?")
# As the agenda marks an action for all clusters.
_OWNER_COUNT = re.compile(r" \(\d+ owners\)")
# As the agenda marks an action that has been open for some months.
CARRIED_MARK = re.compile(
    r" (?::arrows_counterclockwise:|\U0001f504) _?carried over (?:twice|\w+ times)_?"
)
_NUMBERING = re.compile(
    r"(?:A[IP]? ?|#)?\d[\d./-]{0,8}(?:[:)]|\.| -) (?!\d)|A[IP]?\d[\d.-]* (?![a-z])"
    rf"|NEW (?={CAPITALISED}(?: \w+)?:)"
)
_CLAUSE_END = re.compile(
    r"(?:;|(?<=[\w)]{2})(?<!\b[DM]r)\.|(?<=\d)\.|(?P<weak>,? and|,))"
    rf" (?={CAPITAL}|[@\[]|(?:all|every(?:one|body)|me)\b|(?<=\)[,;] ))"
)
_NEXT_STEP = re.compile(r"(?:[,;](?: and)?| and)(?: then| also)? ")
MONTH_OF_EVENT = re.compile(
    r" (?:at|for|about) (?:the|an?|our) (?:\w+ ){0,2}"
    r"(?:conference|congress|summit|workshop|webinar|event|fair|visit) in [A-Z]\w+\.?$"
)
_FINAL_DEADLINE = re.compile(
    r"(?<! for)(?<! of) (?:(?:in )?(?:this|next) week|tomorrow|until \d+[./]\d+)\.?$"
)
_FOR_BOTH = re.compile(r"(?:, | \()both( (?:by|before|until) [^()]+)\)?")
_RAISED = rf"\b{vocabulary.RAISED}(?: on| am)?:? $"
# That is when an action without a date is due.
_BY_NEXT_MEETING = re.compile(
    r"(?:(?:,? (?:by|until|before)|,(?: for)?| [-\u2013\u2014]) "
    r"(?:the )?next (?:meeting|call)"
    r"| \((?:(?:by|before|for|until) )?(?:the )?next (?:meeting|time)\)"
    r"| (?:for|by) next time|, no (?:date|deadline)(?: yet)?)"
    r"(?=[).]*$|\. \([^()]+\)$)"
)
_DEPENDENT = f"{vocabulary.REFERS_BACK}|{signals.CHANGE}|{vocabulary.HEDGE}|latest"
# In "Piet checks it and Zora signs it", neither task depends on the other's words.
_STEP_ON_IT = re.compile(r"\w+ (?:it|them)\b")
# In "Circulate it by 3 May, comments by 10 May", the second date is for the readers.
_BEFORE_RESPONSE = re.compile(r"[,;] (?=(?:comments|feedback|replies|answers|input) )")
_OPENS_REMARK = vocabulary.NOT_NAMES - vocabulary.ARTICLES
# Before anything but "we", these letters may be someone's initials.
_POSTSCRIPT = re.compile(r"^(?:PS|P\.S\.|NB):? (?=[Ww]e )")
OPEN_CLAUSE = re.compile(rf" (?:that|if|whether|when) {CAPITALISED}$")
_MAX_CLAUSES = 12
_DASH = re.compile(
    rf" (?:[-\u2013\u2014|→]|--?>|=>|--) |(?<=[.:,]) (?=@|{CAPITAL})"
    rf"| (?=@\S+(?: [a-z]{{2,3}}){{0,2}} {CAPITALISED}$|@\S+$)"
)
_OWNER_LABEL = rf"^{vocabulary.OWNER} "
_FIELD = (
    rf"(?:^|[(\[] ?| )(?:({vocabulary.OWNER})|({vocabulary.DUE})|{vocabulary.STATUS})"
    r"(?: ?: ?|(?<=[,.] assigned to) )"
)
_STATE = f"{statuses.LEAD}({statuses.STATE})"
_STATUS = (
    rf"^[(\[]?{_STATE}(?:[)\]]:?|:| -) "
    rf"|(?:[(\[]|[:.,] | [-→>=]+ ){_STATE}"
    r"(?:[)\].!]*$|[)\],.;:] | -| \(| (?:on|by|in|am|le|op) "
    r"|(?<=ward|over) (?:to|from) "
    r"|(?<=done|eted|shed|digt) (?:\d|last |this |yesterday|today|already))"
)
_REPORTED_DONE = rf"\b(?:is|was|are|were|been|now|ist|est) {vocabulary.DONE}\b"


@dataclass(frozen=True, slots=True)
class ActionReader:
    """Reads the actions of a meeting that was held on a given day."""

    held_on: date
    people: NameRecogniser

    def read(self, text: str, owners: tuple[str, ...] = ()) -> ProposedAction:
        """Read an item without its marker; ``owners`` are those the marker names."""
        text = CARRIED_MARK.sub("", self.people.with_author(text)[:MAX_ITEM_LENGTH])
        if text.startswith("I ") or loose.is_request(text):
            text = loose.find_task(text.replace("? ", ", "), self.people) or text
        text = prose.without_report(_BY_NEXT_MEETING.sub("", text), self.people)
        if _OWNER_COUNT.search(text):
            text = _OWNER_COUNT.sub("", text)
            owners = owners or ("All",)
        action = ProposedAction(text="", owners=owners)
        numbers, unnumbered = listed_numbers(text)
        if numbers[1:]:
            action = replace(action, number=numbers[0], row=format_numbers(numbers))
            text = unnumbered
        elif reference := _REFERENCE.search(text):
            action = replace(action, number=int(reference[1]))
            if not reference.start() or reference[0][0] in "([":
                text = text[: reference.start()].rstrip() + text[reference.end() :]
        elif numbering := _NUMBERING.match(text):
            text = text[numbering.end() :]
        whole = strip_edges(text)
        text, status = _without_status(whole)
        action = replace(action, text=text, remark=strip_edges(whole.replace(text, "")))
        action = self._with_fields(statuses.with_status(action, status))
        if action.owners:
            action = replace(action, text=strip_modal_verb(action.text))
        else:
            leading, text = self.people.leading(action.text)
            action = replace(action, text=text, owners=leading)
        action = self._with_tail(self._with_tail(action))
        action = terse.with_listed_owner(action, self.people, self.due)
        if action.due is None:
            action = self._with_due(action)
        if action.number:
            action = self._without_title(action)
        return self._with_final_text(action)

    def read_all(self, text: str, owners: tuple[str, ...] = ()) -> list[ProposedAction]:
        """Read an item that may hold several actions: "Anna to ask; Piet to answer"."""
        text = self.people.with_later_author(text[:MAX_ITEM_LENGTH])
        written = terse.with_owner_labels(text, self.people)
        text = with_omitted_verbs(written, self.people)
        actions: list[ProposedAction] = []
        start = 0
        for end in islice(_CLAUSE_END.finditer(text), _MAX_CLAUSES):
            clause = text[start : end.start()]
            first = self.read(clause, () if start else owners)
            # "Anna, Piet and Jo to ..." has no task before its first comma.
            is_action = (first.owners or first.number) and first.text
            rest = text[end.end() :]
            if is_action and self._starts_action(
                first,
                rest,
                is_weak=bool(end["weak"]),
                follows_bracket=clause.endswith(")"),
            ):
                actions += self._read_steps(clause, () if start else owners)
                start = end.end()
        last = text[start:]
        if actions and prose.is_announcement(last):
            return [*actions, replace(self.read(last), is_suggestion=True)]
        if actions and (both := _FOR_BOTH.search(last)):
            last = last[: both.start()] + both[1] + last[both.end() :]
        # Tasks that share a verb also share a final deadline.
        if actions and (both or text != written):
            due = self.read(last).due
            start_at = len(actions) - 1 if both else 0  # "both" means the last two
            for index, action in enumerate(actions[start_at:], start=start_at):
                actions[index] = replace(action, due=action.due or due)
        return actions + self._read_steps(last, () if start else owners)

    def read_report(self, text: str) -> ProposedAction | None:
        """Read "A-13 Book a room - done", which has no marker; otherwise None."""
        if not _REFERENCE.match(text):
            return None
        action = self.read(text)
        return action if action.is_done or action.is_carried_forward else None

    def due(self, text: str) -> date | None:
        """Parse the due date in a cell or a labelled field."""
        return read_due(text, self.held_on)

    def is_ahead(self, action: ProposedAction) -> bool:
        """Whether an action is due after the meeting."""
        return action.due is not None and action.due > self.held_on

    def _read_steps(self, text: str, owners: tuple[str, ...]) -> list[ProposedAction]:
        """Read "Anna: flyer by 3 March, poster by 9 March" as a task for each date."""
        steps: list[ProposedAction] = []
        start = 0
        for gap in islice(_NEXT_STEP.finditer(text), _MAX_CLAUSES):
            step = self.read(text[start : gap.start()], () if start else owners)
            if _has_deadline(step):
                steps.append(step)
                start = gap.end()
        if steps and steps[0].owners:
            steps.append(self.read(text[start:]))
            if all(starmap(_is_next_step, pairwise(steps))):
                return list(accumulate(steps, _with_same_owners))
        return [self.read(text, owners)]

    def _starts_action(
        self, first: ProposedAction, text: str, *, is_weak: bool, follows_bracket: bool
    ) -> bool:
        """Whether a text after ``first`` is an action of its own.

        ``is_weak`` means that only a comma or "and" separates them.
        """
        owners, task = self.people.leading(text)
        if not owners:  # "Send it (Anna). Book the room (Piet)."
            sentence = re.split(r"(?<=\))[.,;] ", text, maxsplit=1)[0]
            owners = self.read(sentence).owners if TAIL.search(sentence) else ()
            is_listed = follows_bracket and all(map(self.people.is_known, owners))
            is_task = is_listed or (not is_weak and starts_with_verb(text))
            return bool(owners) and is_task
        head = fold_aligned(text.removesuffix(task))
        has_modal = bool(pattern(rf" {vocabulary.WILL} $").search(head))
        is_known = all(map(self.people.is_known, owners))
        if is_known and _has_own_subject(text, task, owners):
            return True
        if is_known and _STEP_ON_IT.fullmatch(first.text) and _STEP_ON_IT.match(task):
            return True
        if not is_weak:
            return starts_with_verb(task) or (has_modal and is_known)
        is_complete = bool(first.due) or (
            starts_with_verb(first.text) and not _runs_on(first.text, head)
        )
        return has_modal and is_complete and (is_known or starts_with_verb(task))

    def _with_final_text(self, action: ProposedAction) -> ProposedAction:
        owners = action.owners
        task = _without_label(action.text)
        if task != action.text and not owners:
            owners, task = self.people.leading(task)
        owners = owners or self.people.within(action.text)
        task = self.people.without_me(task)
        return replace(action, text=as_sentence(task), owners=owners)

    def _without_title(self, action: ProposedAction) -> ProposedAction:
        """Read a number that is followed only by a status, a date or an owner."""
        text = action.text
        if pattern(vocabulary.CARRIED_FORWARD).fullmatch(fold_aligned(text)):
            return replace(action, text="", is_carried_forward=True)
        if self.people.is_person(text) and not action.owners:
            return replace(action, text="", owners=self.people.names(text))
        if due := self.due(text):
            return replace(action, text="", due=due, due_text=text)
        return action

    def _with_fields(self, action: ProposedAction) -> ProposedAction:
        """Take fields such as "Owner: Anna" and "Due: 3 March" out of the text."""
        text = action.text
        unquoted = fold_aligned(dates.mask_quotations(text))
        for label in reversed(list(pattern(_FIELD).finditer(unquoted))):
            value = text[label.end() :].strip(EDGES + ".)]")
            if label[1]:
                parsed = self._with_details(action, value, is_certain=True)
            elif label[2]:
                due = self.due(value)
                parsed = replace(action, due=due, due_text=value) if due else None
            else:
                parsed = replace(action, is_done=is_done(value), remark=value)
                parsed = statuses.with_status(parsed, statuses.status_of(value))
            if parsed is None and not label.start():
                break
            # Words that could not be read as a date or an owner stay in the text.
            unparsed = "" if parsed else action.text[label.start() : len(text)]
            rest = action.text[len(text) :]
            text = text[: label.start()]
            action = replace(parsed or action, text=text + unparsed + rest)
        return action

    def _with_tail(self, action: ProposedAction) -> ProposedAction:
        """Take "(Anna, 3 March)" or "- Anna" from the end of the text."""
        text = action.text.rstrip(EDGES)
        if tail := TAIL.search(text):
            start = tail.start()
            details = tail[1]
        elif dashes := list(_DASH.finditer(dates.mask_quotations(text))):
            if dashes[-1][0] == " ":  # after a full stop or comma: known names only
                dashes = [d for d in dashes if d[0] != " "] or dashes
            start = dashes[-1].start()
            details = text[dashes[-1].end() :]
            is_plain = dashes[-1][0] == " " and not details.startswith("@")
            if is_plain and (
                text[start - 1] == "," or not self.people.is_person(details)
            ):
                return action
        else:
            return action
        shorter = replace(action, text=text[:start].rstrip(EDGES))
        return (self._with_details(shorter, details) if start else None) or action

    def _with_details(
        self, action: ProposedAction, details: str, *, is_certain: bool = False
    ) -> ProposedAction | None:
        """Apply the owners and date in "Anna, 3 March"; None if there is other text."""
        if not self.people.is_person(details) and (due := self.due(details)):
            return replace(action, due=due, due_text=details)
        if action.owners and not is_certain:
            return None
        reading = dates.find(details, dates.DateContext(day=self.held_on)).reading
        due = None if self.people.is_person(details) else day_of(reading, self.held_on)
        if reading and due:
            details = details.replace(reading.words, "")
            action = replace(action, due_text=reading.words)
        details = pattern(_OWNER_LABEL).sub("", details)
        owners = self.people.names(details, is_certain=is_certain)
        return replace(action, owners=owners, due=due or action.due) if owners else None

    def _with_due(self, action: ProposedAction) -> ProposedAction:
        task, *responses = _BEFORE_RESPONSE.split(action.text, maxsplit=1)
        if responses and (own := self._with_due(replace(action, text=task))).due:
            return replace(own, text=action.text)
        extracted = dates.find(
            with_marked_deadline(action.text), dates.DateContext(day=self.held_on)
        )
        is_separated = action.text[len(extracted.title) :].startswith(
            (",", " (", " -", ";")
        )
        is_due = (
            extracted.is_sure
            or is_separated
            or isinstance(extracted.reading, dates.ExactDate)
        )
        reading = extracted.reading
        before = action.text.partition(reading.words)[0] if reading else ""
        is_raised = pattern(_RAISED).search(fold_aligned(before))
        is_other_day = is_raised or MONTH_OF_EVENT.search(action.text)
        due = day_of(reading, self.held_on) if is_due and not is_other_day else None
        if reading and due:
            action = replace(action, due_text=reading.words)
        # "Book the room for the workshop on 3 March" needs its date to make sense.
        is_cut = due and extracted.title and (extracted.is_sure or is_separated)
        text = extracted.title if is_cut else action.text
        return replace(
            action, text=_FINAL_DEADLINE.sub("", text) if due else text, due=due
        )


def is_done(status: str) -> bool:
    """Whether a status such as "Done on Monday" says that an action is complete."""
    is_task = rf"(?!complete (?!on\b|in\b)\w){vocabulary.DONE}\b|✓"
    is_stated = pattern(is_task).match(fold_aligned(status))
    return bool(is_stated) and not statuses.is_qualified(status)


def is_reported_done(text: str) -> bool:
    """Whether a review says something like "this has been completed"."""
    is_stated = pattern(_REPORTED_DONE).search(fold_aligned(text[:MAX_ITEM_LENGTH]))
    return bool(is_stated) and not statuses.is_qualified(text[:MAX_ITEM_LENGTH])


def as_sentence(text: str) -> str:
    """Strip stray punctuation from the text and capitalise it."""
    text = strip_edges(text[:MAX_ITEM_LENGTH]).removesuffix(".")
    return capitalised(_POSTSCRIPT.sub("", text))


def _runs_on(task: str, next_words: str) -> bool:
    """Whether the next name is in the task, as in "Ask Jo and Anna to come"."""
    takes_people = vocabulary.mentions(vocabulary.TAKES_PEOPLE, task)
    is_object = takes_people and not next_words.endswith(" will ")
    return is_object or bool(OPEN_CLAUSE.search(task))


def _has_own_subject(clause: str, task: str, owners: Sequence[str]) -> bool:
    """Whether a clause is like "Jo: flyer" or "Jo books it", unlike "Jo to book it"."""
    head = clause.removesuffix(task)
    is_labelled = head != clause and fold_aligned(head).endswith((": ", " - "))
    is_present = head == clause or (means_everyone(owners[0]) and head.count(" ") == 1)
    is_dependent = vocabulary.mentions(_DEPENDENT, task.partition(",")[0])
    is_whole = " " in task and not is_dependent
    return is_labelled or (is_present and starts_with_verb(task) and is_whole)


def _has_deadline(action: ProposedAction) -> bool:
    """Whether its date is when it is due, unlike that of "the fair on 3 March"."""
    return bool(action.due and action.text) and action.due_text not in action.text


def _is_next_step(first: ProposedAction, second: ProposedAction) -> bool:
    """Whether the clause after a task is another task, and clear without it."""
    verb = starts_with_verb(second.text)
    is_remark = not verb and second.text.lower().partition(" ")[0] in _OPENS_REMARK
    is_dependent = vocabulary.mentions(_DEPENDENT, second.text)
    is_parallel = verb == starts_with_verb(first.text) or bool(second.owners)
    return _has_deadline(second) and is_parallel and not (is_remark or is_dependent)


def _with_same_owners(previous: ProposedAction, step: ProposedAction) -> ProposedAction:
    return replace(step, owners=step.owners or previous.owners)


def _without_label(text: str) -> str:
    """Drop a label that the task repeats, as in "Flyer: Prepare a flyer"."""
    label, _, task = text.partition(": ")
    # Teams makes up a label for each task, such as "Survey Launch" or "Survey launch".
    is_title = label.istitle() or (label[:1].isupper() and label.count(" ") == 1)
    is_recap = is_title and label.replace(" ", "").isalpha() and task[:1].isupper()
    is_complete = not re.match(r"\w+ (?:it|them)\b", task)
    if is_recap and is_complete and keywords(label) & keywords(task):
        return task
    words = set(name_words(label))
    is_repeated = starts_with_verb(task) and words and words <= set(name_words(task))
    return task if is_repeated else text


def _without_status(text: str) -> tuple[str, str]:
    """Return the text without a status such as "- done", and that status."""
    if text.startswith("✓") or text.endswith(("✓", " DONE")):
        return text.strip("✓").lstrip().removesuffix(" DONE"), "done"
    match = pattern(_STATUS).search(fold_aligned(text))
    if match is None:
        return text, ""
    if match[2] and statuses.is_qualified(text[match.start() :]):
        return text, statuses.UNCLEAR
    rest = text[match.end() :] if match[1] else text[: match.start()]
    return rest, match[1] or match[2]
