"""Collect decisions, and match each motion with the result of its vote."""

import re
from collections import defaultdict
from dataclasses import replace

from bot.domain.common.text import shorten
from bot.domain.minutes.notes import (
    amendments,
    assent,
    loose,
    motions,
    prose,
    signals,
    vocabulary,
    vote_words,
)
from bot.domain.minutes.notes.actions import as_sentence
from bot.domain.minutes.notes.agreements import Assembly
from bot.domain.minutes.notes.duplicates import deduplicate
from bot.domain.minutes.notes.lines import NotesLine
from bot.domain.minutes.notes.models import (
    MAX_GUESSES,
    MAX_ITEM_LENGTH,
    MAX_ITEMS,
    ProposedDecision,
)
from bot.domain.minutes.notes.participants.attendees import lists_people
from bot.domain.minutes.notes.people import NameRecogniser
from bot.domain.minutes.notes.sentence_kinds import Likelihood, likelihood_of
from bot.domain.minutes.notes.vocabulary import mentions

# Resolutions and agreements in the prose are lists of their own, as they may repeat.
_IN_PROSE = -1
_AGREED = -2
_BEFORE_RESULT = re.compile(r"\. | [(\[]| [-\u2013\u2014] ")
_CONJUNCTION = re.compile(r"[;,] (?:and|et|und|en|y)$")
# "B is accepted" and "Approved (the budget)", unlike "Approved (5 for, 1 against)".
_HAS_SUBJECT = re.compile(r"\w (?:is|are|was|were|has|have) |\([^\d()]{4}")
_MAX_ENTRIES = 10
_HEADING_AND_PARAGRAPH = 2
# A council may vote twenty times in an evening, all in a form that we don't know.
_MAX_FORMAL_GUESSES = 30
_FORMAL = f"{vote_words.MOTION}|^{vote_words.PROPOSAL}|move[sd]|seconded|beantragt"
# Five sentences after "Anna proposed ...", "All agreed" is about something else.
_MAX_DEBATE = 4
_MAX_VOTE_LENGTH = 200
_MAX_ENTRY_LENGTH = 200
_ON_MOTION = f"{_FORMAL}|carried"
_EMPTY_ITEM = r"^[^:]*(?:vote|motion|resolution)s: none"
_UNSETTLED = f"{vote_words.VOTE_PUT_OFF}|{vote_words.NO_MAJORITY}"
_DECLARED = f"{vote_words.PASSED}|{vote_words.ALL_IN_FAVOUR}"
_ONLY_THE_MEETING = r"^the (?:group|team) (?:reviewed|discussed|met)(?!.* with )"
_OWN_WORDS = "we|^also agreed"
_AMOUNT = re.compile(r"(?:[£$€] ?[\d,.]*\d|\d[.,]\d\d|\d ?€)$")
_LACKS_SUBJECT = (
    r"^we (?:(?:approved|adopted) (?:it|them)|(?:agreed|decided) that (?:they|s?he))"
    r"|^(?:we )?(?:agreed|settled|decided|went|going|chose)(?: on| for| with)?"
    r" (?:the |option )?\S+(?: \S+)?$"
    r"|^(?:we|it was) (?:agreed|decided) (?:that we(?: will)?|(?:not )?to)"
    r" (?:\w+ (?:it|them)|do (?:so|this|that)(?=\.?$))"
)
# What is postponed is more often an action, which has its own report.
_NOT_FIRM = f"{vocabulary.HEDGE}|{signals.CHANGE}"
# These are as often two colleagues or a guest as the meeting.
_BY_OTHERS = "^(?:they|s?he)"
_ONLY_SUGGESTED = f"{_BY_OTHERS}|{signals.CALLED_OFF}|tbc|to be confirmed"
_MAY_BE_OURS = "(?:we|they|all) (?:agreed|decided)"
_PRONOUN = "it|them|they|s?he"
_OWN_ITEM = (
    f"{vocabulary.ACTION}|{vocabulary.DECISION}|{vote_words.PROPOSAL}|will"
    f"|{vote_words.VOTE}|{vote_words.PASSED}|{vote_words.FAILED}"
)


class DecisionCollector:
    """Consumes marked decisions and the sentences between them, in order."""

    def __init__(
        self, assembly: Assembly, people: NameRecogniser | None = None
    ) -> None:
        self._assembly = assembly
        self._people = people or NameRecogniser("", (), None)
        self._stated: list[tuple[int, ProposedDecision]] = []
        self._clear: list[ProposedDecision] = []
        self._guessed: list[ProposedDecision] = []
        self._agenda_item = ""
        self._paragraphs = 0
        # What a bare "Carried" refers to: a motion, a decision or the last sentences.
        self._motion = ""
        self._amendment = ""
        self._doubted = ""
        self._debate = 0
        self._follows_decision = False
        self._context: list[str] = []
        # Whether the last decision's wording is only the debate before a bare vote.
        self._is_inferred = False
        self._is_new_paragraph = True
        self._formalities = ""
        # A line such as "It was resolved:", and the first entry under it.
        self._has_lead_in = False
        self._first_entry: NotesLine | None = None
        # What joins the next entry to "The following payments were approved".
        self._separator = ""
        # By the index of each decision that won a vote: was it declared as carried?
        self._votes = defaultdict[int, bool](bool)
        self._items_with_special_majority: set[str] = set()

    @property
    def is_truncated(self) -> bool:
        """Whether there are more decisions than are kept."""
        return max(len(self._stated), len(self._guessed)) > MAX_ITEMS

    @property
    def awaits_list(self) -> bool:
        """Whether the last decision announces a list that has not ended."""
        return bool(self._separator)

    def decisions(self) -> tuple[ProposedDecision, ...]:
        """Return the decisions, each once.

        "The team decided ..." is only a guess where the notes mark their decisions, as
        a recap's summary has that wording. "We decided ..." is the writer's own.
        """
        marked = {d.agenda_item for n, d in self._stated if d.selected and n >= 0}
        clear = [
            ProposedDecision(
                text=d.text,
                selected=mentions(_OWN_WORDS, d.text)
                or not marked & {"", d.agenda_item},
            )
            for d in self._clear
        ]
        # Each sentence counts as its own list, because a recap repeats its summary.
        others = enumerate(clear + self._guessed, start=-3 * MAX_ITEMS)
        stated = [
            (number, replace(d, selected=False) if self._may_fall_short(index) else d)
            for index, (number, d) in enumerate(self._stated[:MAX_ITEMS])
        ]
        return deduplicate([*stated, *others])[:MAX_ITEMS]

    def move_to(self, agenda_item: str) -> None:
        """Set the agenda item of what follows. A motion lapses with its item."""
        if agenda_item != self._agenda_item:
            self._agenda_item = agenda_item
            self._paragraphs = 0
            self._motion = ""
            self._amendment = ""
            self._context = []
            self._formalities = ""
            self._follows_decision = False

    def add_marked(self, decision: ProposedDecision, list_number: int) -> None:
        """Add a decision that has a marker, or is in a list of decisions."""
        is_formality = motions.is_formality(decision.text)
        is_vote = mentions(_FORMAL, self._motion)
        if is_formality and (is_vote or not _HAS_SUBJECT.search(decision.text)):
            self._add_answer(decision.text)
            return
        if not decision.selected:
            self._motion = decision.text
            self._stated.append((list_number, decision))
            return
        self._state(_CONJUNCTION.sub("", decision.text), list_number)
        if is_formality:  # there is no motion for it to be the result of
            self._stated[-1] = (
                list_number,
                replace(decision, agenda_item=self._agenda_item),
            )
            return
        is_resolution = self._assembly.is_formal or list_number == _IN_PROSE
        is_put_off = is_resolution and motions.is_put_off(decision.text)
        if is_put_off or mentions(vote_words.OPENS_WITH_SETBACK, decision.text):
            self._untick_last()
        # In a table's cell, the outcome runs on after the wording.
        _, *remarks = prose.split_statements(decision.text)
        if is_resolution and any(map(_is_setback, remarks)):
            self._untick_last()
        for text in _BEFORE_RESULT.split(decision.text):
            if motions.result_of(text, has_motion=motions.is_formality(text)) is False:
                self._untick_last(has_failed=motions.is_formality(text))

    def _add_answer(self, text: str) -> None:
        """Add "Decision: approved" to its motion, or else to its agenda item."""
        is_vote = self._motion or self._follows_decision
        if is_vote or not self._agenda_item:
            self._add_formality(text, is_marked=True)
        else:
            self._resolve(f"{self._agenda_item}: {text}")
            if motions.result_of(text, has_motion=True) is False:
                self._untick_last(has_failed=True)

    def add_entry(self, line: NotesLine) -> bool:
        """Add a line if it is in the list or paragraph under "It was resolved:"."""
        first = self._first_entry
        is_entry = first is None or _is_same_list(first, line)
        is_preamble = line.level or mentions(vote_words.RECITAL, line.text)
        if not self._has_lead_in or is_preamble or not is_entry:
            self.end_list()
            return False
        if any(map(str.isalpha, line.text)):  # not a page number
            self._first_entry = first or line
            self.add_marked(ProposedDecision(text=as_sentence(line.text)), _IN_PROSE)
        return True

    def extend_last(self, line: NotesLine) -> bool:
        """Append a line to the last decision, if that announces a list."""
        text = " ".join(filter(None, line.cells)) or line.text
        is_name = line.is_short and not line.is_title and lists_people(text)
        is_entry = line.is_bullet or line.cells or is_name or _AMOUNT.search(text)
        is_topic = line.level or line.agenda_item != self._agenda_item
        is_other = (is_topic and not _AMOUNT.search(text)) or text[_MAX_ENTRY_LENGTH:]
        if not is_entry or is_other or mentions(_OWN_ITEM, text):
            self._separator = ""
            return False
        number, decision = self._stated[-1]
        text = shorten(decision.text + self._separator + text, MAX_ITEM_LENGTH)
        self._stated[-1] = number, replace(decision, text=text)
        self._separator = "; "
        return True

    def end_list(self) -> None:
        """Take no more lines as entries under "It was resolved:"."""
        self._has_lead_in = False
        self._separator = ""

    def add_prose(self, paragraph: str, *, is_review: bool) -> None:
        """Add what the sentences of a paragraph decide."""
        self._is_new_paragraph = True
        self._paragraphs += 1
        for sentence in prose.split_statements(paragraph):
            text = sentence[:MAX_ITEM_LENGTH]
            is_question = text.endswith("?") and not motions.is_motion(text)
            has_words = any(map(str.isalpha, text)) and not mentions(_EMPTY_ITEM, text)
            if (
                not has_words
                or self.is_truncated
                or self._assembly.is_single_vote(text)
                or self._follow_amendment(text)
                or self._add_condition(text)
            ):
                continue
            if mentions(vote_words.SPECIAL_MAJORITY, text):
                self._items_with_special_majority.add(self._agenda_item)
            if is_question:  # it may be put to the vote
                self._follows_decision = False
                self._remember(text)
            elif self._is_unsettled(text) and not motions.is_resolution(text):
                self._add_unsettled(text)
            elif self._assembly.is_other_body(text) or mentions(
                vote_words.DECIDED_LATER, text
            ):
                self._offer_unless_unlikely(text)
            elif motions.introduces_resolutions(text):
                self._has_lead_in = True
                self._first_entry = None
            elif motions.introduces_motion(text):
                self._motion = f"{text.rstrip('.: ')}:"
            else:
                self._add_statement(text, is_review=is_review)

    def _add_statement(self, text: str, *, is_review: bool) -> None:
        if self._answers_proposal(text) and not is_review:
            self._add_proposal(text)
        elif motions.is_formality(text):
            self._add_formality(text, is_marked=text.startswith("RESOLVED"))
        else:
            self._add_sentence(text, is_review=is_review)

    def _answers_proposal(self, text: str) -> bool:
        """Whether a sentence in informal notes settles a suggestion just before it."""
        if not self._assembly.may_be_casual or mentions(_FORMAL, self._motion):
            return False
        has_proposal = any(map(assent.may_be_proposal, self._context))
        return has_proposal and assent.is_answer(text)

    def _add_proposal(self, answer: str) -> None:
        """Add a suggestion with its answer, as neither is a decision by itself."""
        *earlier, last = self._context
        debate = [] if assent.may_be_proposal(last) else earlier[-1:]
        self._resolve(_joined(*debate, last, answer))
        # After someone's objection, "Everyone agreed" may be about the objection.
        if not (assent.is_proposal(last) and prose.may_be_settled(last)):
            self._untick_last()

    def _follow_amendment(self, text: str) -> bool:
        """Add a carried amendment to its motion; return whether the text is used up."""
        is_proposed = amendments.is_proposed(text)
        if is_proposed and (self._motion or self._reopen_last()):
            self._amendment = f"{self._amendment} {text}"[:MAX_ITEM_LENGTH].strip()
            self._offer(text)
        if not self._amendment:
            return False
        result = motions.result_of(text, has_motion=True)
        if result is None:
            return is_proposed
        is_final = not is_proposed and amendments.is_about_motion(text)
        if amendments.is_included(text) if is_final else result:
            outcome = "" if is_final or is_proposed else text
            self._motion = _joined(self._motion, self._amendment, outcome)
        self._amendment = ""
        self._debate = 0
        return not is_final

    def _add_condition(self, text: str) -> bool:
        """Append a sentence to the decision before it, if it makes that conditional."""
        if not (self._follows_decision and mentions(vote_words.CONDITION, text)):
            return False
        number, last = self._stated[-1]
        self._stated[-1] = number, replace(last, text=_joined(last.text, text))
        return True

    def _reopen_last(self) -> bool:
        """Treat this item's last decision as a motion, unless it has won a vote."""
        if self._motion or not self._stated:
            return False
        _, last = self._stated[-1]
        is_open = last.selected and len(self._stated) - 1 not in self._votes
        if not is_open or last.agenda_item != self._agenda_item:
            return False
        self._stated.pop()
        self._guessed.append(replace(last, selected=False))
        self._motion = last.text
        self._debate = 0
        self._follows_decision = False
        self._separator = ""
        return True

    def _add_sentence(self, text: str, *, is_review: bool) -> None:
        is_motion = motions.is_motion(text)
        has_motion = is_motion or mentions(_FORMAL, self._motion)
        result = motions.result_of(text, has_motion=has_motion)
        refers_back = not is_motion and mentions(vote_words.THE_MOTION, text)
        if has_motion and not is_motion:
            refers_back |= mentions(vote_words.ALL_IN_FAVOUR + r"(?=\.?$)", text)
        is_resolution = motions.is_resolution(text)
        sets_aside = mentions(vote_words.TO_SET_ASIDE, text)
        is_other = is_motion and not sets_aside
        if not is_other and motions.casts_doubt(text, result=result):
            self._reopen_last()
            self._doubted = self._motion
        has_subject = self._motion or self._follows_decision
        is_agreed = prose.begins_with_agreement(text) or self._assembly.agrees(text)
        self._formalities = ""
        if result is not None and refers_back and has_subject and not is_resolution:
            self._apply(text, is_carried=result and not sets_aside)
        elif is_motion and result is False and motions.is_put_off(text):
            self._motion = text  # the next vote is on deferring, not on the matter
        elif result is False and not mentions("resolved|decided", text):
            self._motion = ""
            if is_motion:  # so that corrected minutes withdraw it
                self._state(as_sentence(text), _IN_PROSE)
                self._untick_last(has_failed=True)
        elif result or is_resolution:
            self._resolve(self._in_context(text))
        elif is_agreed and not self._is_only_moved(text):
            self._resolve(self._in_context(text), _AGREED)
        else:
            self._follows_decision = False
            self._follow_motion(text, is_motion=is_motion)
            self._guess(text, is_review=is_review)
            self._remember(text)
        if result:
            self._votes[len(self._stated) - 1] |= mentions(_DECLARED, text)

    def _may_fall_short(self, index: int) -> bool:
        """Whether only "3 for, 2 against" carries what needs two-thirds."""
        _, decision = self._stated[index]
        is_bare = index in self._votes and not self._votes[index]
        return is_bare and decision.agenda_item in self._items_with_special_majority

    def _is_unsettled(self, text: str) -> bool:
        if mentions(vote_words.NO_VOTE, text):  # an agreement needs no vote
            return bool(self._motion) or motions.is_motion(text)
        return mentions(_UNSETTLED, text)

    def _add_unsettled(self, text: str) -> None:
        """Untick what a vote was put off on, or found too small a majority for."""
        if motions.is_motion(text) or not (self._follows_decision or self._motion):
            self._offer(text)
        else:
            self._apply(text, is_carried=False)

    def _is_only_moved(self, text: str) -> bool:
        """Whether "the board approves ..." is the wording of a motion."""
        is_moved = motions.is_motion(text) or self._motion.endswith(":")
        return is_moved and not mentions("agreed|was|were", text)

    def _follow_motion(self, text: str, *, is_motion: bool) -> None:
        """Keep a formal motion through its debate; a mere suggestion soon lapses."""
        is_formal = mentions(_FORMAL, self._motion)
        self._debate += 1
        if self._motion.endswith(":"):
            self._motion = f"{self._motion} {text}"[:MAX_ITEM_LENGTH]
        elif is_motion and (not is_formal or mentions(_FORMAL, text)):
            self._motion = self._in_context(text)
            self._debate = 0
        elif self._debate > _MAX_DEBATE and not is_formal:
            self._motion = ""

    def _remember(self, sentence: str) -> None:
        """Keep a paragraph's last two sentences, or a list with its introduction."""
        context = self._context
        is_listed = context and context[0].endswith(":") and not context[_MAX_ENTRIES:]
        if is_listed and not sentence.endswith("."):
            context.append(f"{sentence};")
        else:
            earlier = [] if self._is_new_paragraph else context[-1:]
            self._context = [*earlier, sentence]
        self._is_new_paragraph = False

    def _add_formality(self, text: str, *, is_marked: bool = False) -> None:
        # The votes for and against may each have a line.
        self._formalities = f"{self._formalities} {text}"[-_MAX_VOTE_LENGTH:].strip()
        has_motion = is_marked or self._follows_decision or bool(self._motion)
        has_motion = has_motion or self._assembly.agrees(text)
        has_motion = has_motion or mentions("^defeated|^not carried", text)
        result = motions.result_of(self._formalities, has_motion=has_motion)
        if result:
            is_declared = mentions(_DECLARED, text)
            self._apply(text if is_declared else self._tally(), is_carried=True)
            self._votes[len(self._stated) - 1] |= is_declared
        elif result is False:
            # "Decision: deferred" has a subject of its own.
            if not (is_marked or mentions("amendment", text)):
                self._reopen_last()
            self._apply(text, is_carried=False)
        elif is_marked and not self._follows_decision:
            self._resolve(f"{self._subject().rstrip('.')}: {text}")
        elif mentions("second(?:ed|er|s)", text) and not self._follows_decision:
            self._motion = self._subject()
            self._debate = 0
            self._offer(self._motion)
        elif self._confirms_last_sentence(text):
            self._offer(_joined(self._context[-1], text))

    def _confirms_last_sentence(self, text: str) -> bool:
        """Whether it is the last word of "Three chapters, not five. Agreed."."""
        is_next = bool(self._context) and not self._is_new_paragraph
        is_verdict = mentions(r"^(?:all \w+ )?(?:agreed|decided)", text)
        return is_next and is_verdict and self._assembly.may_be_casual

    def _tally(self) -> str:
        """Return the counts of the current vote, without its movers."""
        sentences = prose.split_statements(self._formalities)
        return " ".join(text for text in sentences if any(map(str.isdigit, text)))

    def _apply(self, result: str, *, is_carried: bool) -> None:
        """Apply a result such as "The motion failed" to what came before it."""
        if self._follows_decision and not self._motion:
            if not is_carried:
                self._untick_last(has_failed=True)
        elif is_carried:
            is_inferred = not (self._motion or mentions(_ON_MOTION, self._formalities))
            text = self._subject() or self._formalities
            # In the register, "Jo proposed ..." alone would not read as a decision.
            if motions.is_motion(self._motion):
                text = _joined(text, result)
            elif text == self._agenda_item and not self._assembly.is_formal:
                text = f"{text}: {result}"
            elif is_inferred and self._context and not self._assembly.is_formal:
                text = _joined(text, result)
            # After "The motion was referred back", "All agreed" may be about that.
            is_doubted = self._motion and self._motion == self._doubted
            self._resolve(text)
            self._is_inferred = is_inferred
            if is_doubted and not mentions(_ON_MOTION, result):
                self._untick_last()
        else:
            self._state(as_sentence(self._subject() or self._formalities), _IN_PROSE)
            self._untick_last(has_failed=True)

    @property
    def _is_near_heading(self) -> bool:
        """Further down, the subject may have changed without a recognisable heading."""
        return self._paragraphs <= _HEADING_AND_PARAGRAPH

    def _subject(self) -> str:
        """Return the open motion, or else the agenda item and its last sentences."""
        context = " ".join(self._context)
        if context.endswith(":"):  # a candidate's name needs the votes beside it
            context = f"{context} {self._formalities}"
        if self._motion or self._agenda_item.rstrip("…") in context:
            return self._motion or context
        if context and not (self._is_near_heading or self._assembly.is_formal):
            return context
        return f"{self._agenda_item}: {context}".removesuffix(": ")

    def _in_context(self, text: str) -> str:
        subject = self._subject().rstrip(".")[: MAX_ITEM_LENGTH // 2]
        return f"{subject}. {text}" if subject and motions.is_vague(text) else text

    def _resolve(self, text: str, list_number: int = _IN_PROSE) -> None:
        self._state(as_sentence(text), list_number)
        if mentions(vote_words.PUT_OFF, text):
            self._untick_last()

    def _state(self, text: str, list_number: int) -> None:
        # "All agreed. The board decided to ..." says what the vote was about.
        if self._is_inferred and self._follows_decision:
            self._untick_last()
        decision = ProposedDecision(text=text, agenda_item=self._agenda_item)
        self._stated.append((list_number, decision))
        self._guessed = [guess for guess in self._guessed if guess.text not in text]
        self._is_inferred = False
        if not motions.has_substance(text):
            self._untick_last()
        self._motion = ""
        self._amendment = ""
        self._formalities = ""
        self._context = []
        self._follows_decision = True
        self._separator = ": " if mentions(vote_words.ANNOUNCES_LIST, text) else ""

    def _untick_last(self, *, has_failed: bool = False) -> None:
        number, decision = self._stated[-1]
        decision = replace(decision, selected=False, has_failed=has_failed)
        self._stated[-1] = number, decision

    def _guess(self, sentence: str, *, is_review: bool) -> None:
        is_informal = self._assembly.may_be_casual and not is_review
        likelihood = self._likelihood_of(sentence)
        is_likely = likelihood is Likelihood.LIKELY and _stands_alone(sentence)
        is_possible = is_informal and likelihood is not Likelihood.UNLIKELY
        has_words = prose.mentions_decision(sentence) or (
            is_possible and loose.may_decide(sentence)
        )
        # On unfamiliar subjects, the classifier alone is too often wrong to tick one.
        is_confirmed = is_likely and has_words
        is_confirmed &= not mentions(_ONLY_SUGGESTED, sentence)
        if is_possible and (
            is_confirmed or prose.is_clear_decision(self._with_subject(sentence))
        ):
            if len(self._clear) < MAX_ITEMS:
                text = self._with_topic(as_sentence(sentence))
                decision = ProposedDecision(text=text, agenda_item=self._agenda_item)
                self._clear.append(decision)
        elif is_likely or has_words or self._assembly.may_record(sentence):
            if assent.is_answer(sentence):
                self._offer(_joined(*self._context[-1:], sentence))
            else:
                self._offer_unless_unlikely(sentence)

    def _offer_unless_unlikely(self, sentence: str) -> None:
        """Offer a sentence, unless it is news like "The ministry decided to wait"."""
        is_unlikely = self._likelihood_of(sentence) is Likelihood.UNLIKELY
        if not is_unlikely or mentions(_MAY_BE_OURS, sentence):
            self._offer(sentence)

    def _likelihood_of(self, sentence: str) -> Likelihood:
        if not self._assembly.may_be_casual:
            return Likelihood.UNKNOWN
        return likelihood_of("decision", sentence, self._people)

    def _with_subject(self, sentence: str) -> str:
        """Replace "They" where the paragraph's last sentence is about the meeting."""
        previous = "" if self._is_new_paragraph else "".join(self._context[-1:])
        is_meeting = mentions(_ONLY_THE_MEETING, previous)
        return re.sub("^They ", "We ", sentence) if is_meeting else sentence

    def _with_topic(self, decision: str) -> str:
        """Put its context before a decision like "Agreed on 17 June"."""
        if not mentions(_LACKS_SUBJECT, decision):
            return decision
        # "It" is more often in the sentence before than in the heading.
        is_explained = mentions(_PRONOUN, decision) and not self._is_new_paragraph
        if self._agenda_item and self._is_near_heading and not is_explained:
            return f"{self._agenda_item}: {decision}"
        return _joined(*self._context[-1:], decision)

    def _offer(self, text: str) -> None:
        limit = _MAX_FORMAL_GUESSES if self._assembly.is_formal else MAX_GUESSES
        if text and len(self._guessed) < limit:
            guess = ProposedDecision(text=as_sentence(text), selected=False)
            self._guessed.append(guess)


def _stands_alone(sentence: str) -> bool:
    """Whether a sentence is firm, and makes sense in the register by itself."""
    if assent.is_answer(sentence) or motions.is_vague(sentence):
        return False
    if mentions(_NOT_FIRM, sentence) or prose.decides_nothing_now(sentence):
        return False
    return prose.may_be_settled(sentence) and motions.is_about_this_meeting(sentence)


def _is_setback(sentence: str) -> bool:
    result = motions.result_of(sentence, has_motion=True)
    return motions.casts_doubt(sentence, result=result) or mentions(
        _UNSETTLED, sentence
    )


def _joined(*sentences: str) -> str:
    text = ". ".join(sentence.rstrip(".") for sentence in sentences if sentence)
    return text.replace("?. ", "? ")[:MAX_ITEM_LENGTH]


def _is_same_list(first: NotesLine, line: NotesLine) -> bool:
    if not first.is_bullet:
        return mentions(vote_words.CLAUSE, line.text)
    # A numbered line of a few words is the next agenda item.
    is_heading = line.is_numbered and (line.is_short or line.is_title)
    return line.is_bullet and line.indent >= first.indent and not is_heading
