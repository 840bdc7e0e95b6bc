"""Collect decisions, and match each motion with the result of its vote."""

from dataclasses import replace

from bot.domain.minutes.notes import motions, prose, vocabulary
from bot.domain.minutes.notes.actions import as_sentence
from bot.domain.minutes.notes.duplicates import deduplicate
from bot.domain.minutes.notes.lines import NotesLine
from bot.domain.minutes.notes.models import (
    MAX_GUESSES,
    MAX_ITEM_LENGTH,
    MAX_ITEMS,
    ProposedDecision,
)
from bot.domain.minutes.notes.vocabulary import mentions

# Resolutions in the prose are a list of their own, which marked ones may repeat.
_IN_PROSE = -1


class DecisionCollector:
    """Consumes marked decisions and the sentences between them, in order."""

    def __init__(self) -> None:
        self._stated: list[tuple[int, ProposedDecision]] = []
        self._clear: list[ProposedDecision] = []
        self._guessed: list[ProposedDecision] = []
        self._agenda_item = ""
        # What a bare "Carried" refers to: a motion, a decision or the last sentence.
        self._motion = ""
        self._follows_decision = False
        self._sentence = ""
        self._formalities = ""
        # A line such as "It was resolved:", and the first entry under it.
        self._has_lead_in = False
        self._first_entry: NotesLine | None = None

    @property
    def is_truncated(self) -> bool:
        """Whether there are more decisions than are kept."""
        return len(self._stated) > MAX_ITEMS

    def decisions(self) -> tuple[ProposedDecision, ...]:
        """Return the decisions, each once.

        "The team decided ..." is only a guess where the notes mark their decisions.
        """
        marked = {d.agenda_item for n, d in self._stated if d.selected and n >= 0}
        clear = [
            ProposedDecision(text=d.text, selected=not marked & {"", d.agenda_item})
            for d in self._clear
        ]
        # Each sentence counts as its own list, because a recap repeats its summary.
        others = enumerate(clear + self._guessed, start=-3 * MAX_ITEMS)
        return deduplicate([*self._stated[:MAX_ITEMS], *others])[:MAX_ITEMS]

    def move_to(self, agenda_item: str) -> None:
        """Set the agenda item of what follows. A motion lapses with its item."""
        if agenda_item != self._agenda_item:
            self._agenda_item = agenda_item
            self._motion = ""
            self._sentence = ""
            self._follows_decision = False

    def add_marked(self, decision: ProposedDecision, list_number: int) -> None:
        """Add a decision that has a marker, or is in a list of decisions."""
        first, *others = prose.SENTENCE_END.split(decision.text)
        if motions.is_formality(decision.text):  # "Decision: approved"
            self._add_formality(decision.text, is_marked=True)
            return
        if not decision.selected:
            self._motion = decision.text
            self._stated.append((list_number, decision))
            return
        self._state(decision.text, list_number)
        results = [motions.result_of(text, has_motion=True) for text in others]
        if False in [motions.result_of(first, has_motion=False), *results]:
            self._untick_last()

    def add_entry(self, line: NotesLine) -> bool:
        """Add a line if it belongs to the list or paragraph under "It was resolved:"."""
        first = self._first_entry
        is_entry = first is None or _is_same_list(first, line)
        if not self._has_lead_in or line.level or not is_entry:
            self.end_list()
            return False
        self._first_entry = first or line
        self.add_marked(ProposedDecision(text=as_sentence(line.text)), _IN_PROSE)
        return True

    def end_list(self) -> None:
        """Take no more lines as entries under "It was resolved:"."""
        self._has_lead_in = False

    def add_prose(self, paragraph: str, *, is_review: bool) -> None:
        """Add what the sentences of a paragraph decide."""
        for sentence in prose.SENTENCE_END.split(paragraph):
            text = sentence[:MAX_ITEM_LENGTH]
            if not text or text.endswith("?") or self.is_truncated:
                continue
            if motions.introduces_resolutions(text):
                self._has_lead_in = True
                self._first_entry = None
            elif motions.is_formality(text):
                self._add_formality(text)
            else:
                self._add_sentence(text, is_review=is_review)

    def _add_sentence(self, text: str, *, is_review: bool) -> None:
        is_motion = motions.is_motion(text)
        result = motions.result_of(text, has_motion=is_motion or bool(self._motion))
        if self._sentence.endswith(":") and self._sentence == self._motion:
            self._motion = f"{self._motion} {text}"[:MAX_ITEM_LENGTH]
        self._sentence = text
        self._formalities = ""
        if result is False and not mentions("resolved", text):
            self._close_motion(text, is_carried=False, has_subject=is_motion)
        elif motions.is_resolution(text):
            self._resolve(text)
        elif result:
            self._close_motion(text, is_carried=True, has_subject=is_motion)
        else:
            self._follows_decision = False
            self._motion = text if is_motion else self._motion
            self._guess(text, is_review=is_review)

    def _add_formality(self, text: str, *, is_marked: bool = False) -> None:
        # The votes for and against may each have a line.
        self._formalities = f"{self._formalities} {text}"[-MAX_ITEM_LENGTH:]
        has_motion = is_marked or self._follows_decision or bool(self._motion)
        result = motions.result_of(self._formalities, has_motion=has_motion)
        subject = self._motion or self._sentence or self._agenda_item
        if self._follows_decision and not self._motion:
            if result is False:
                self._untick_last()
        elif result is False:
            self._motion = ""
            self._sentence = ""
        elif result or (is_marked and not mentions("second\\w*", text)):
            self._resolve(subject or text)
        elif mentions("second(?:ed|er|s)", text):
            self._motion = subject
            self._offer(subject)

    def _close_motion(self, text: str, *, is_carried: bool, has_subject: bool) -> None:
        """Apply a result that may refer back: "After a break the motion was carried"."""
        refers_back = not has_subject and mentions(vocabulary.THE_MOTION, text)
        if refers_back and self._follows_decision and not self._motion:
            if not is_carried:
                self._untick_last()
        elif is_carried:
            self._resolve(self._motion if refers_back and self._motion else text)
        self._motion = ""

    def _resolve(self, text: str) -> None:
        self._state(as_sentence(text), _IN_PROSE)
        if mentions(vocabulary.PUT_OFF, text):
            self._untick_last()

    def _state(self, text: str, list_number: int) -> None:
        decision = ProposedDecision(text=text, agenda_item=self._agenda_item)
        self._stated.append((list_number, decision))
        self._motion = ""
        self._formalities = ""
        self._follows_decision = True

    def _untick_last(self) -> None:
        number, decision = self._stated[-1]
        self._stated[-1] = number, replace(decision, selected=False)

    def _guess(self, sentence: str, *, is_review: bool) -> None:
        if not is_review and prose.is_clear_decision(sentence):
            if len(self._clear) < MAX_ITEMS:
                text = as_sentence(sentence)
                decision = ProposedDecision(text=text, agenda_item=self._agenda_item)
                self._clear.append(decision)
        elif prose.mentions_decision(sentence):
            self._offer(sentence)

    def _offer(self, text: str) -> None:
        if text and len(self._guessed) < MAX_GUESSES:
            guess = ProposedDecision(text=as_sentence(text), selected=False)
            self._guessed.append(guess)


def _is_same_list(first: NotesLine, line: NotesLine) -> bool:
    if not first.is_bullet:
        return mentions(vocabulary.CLAUSE, line.text)
    # A numbered line of a few words is the next agenda item.
    is_heading = line.is_numbered and (line.is_short or line.is_title)
    return line.is_bullet and line.indent >= first.indent and not is_heading
