"""Find the sentences in free notes that answer a meeting's routine questions."""

import calendar
import re
from collections.abc import Iterator, Sequence
from itertools import islice

from bot.domain.minutes.approvals import Approval, only_approves_minutes
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.duplicates import keywords
from bot.domain.minutes.notes.models import MAX_ITEM_LENGTH
from bot.domain.minutes.notes.people import starts_with_verb
from bot.domain.minutes.notes.prose import split_statements
from bot.domain.minutes.notes.vocabulary import mentions

_MAX_LINES = 50
_APPROVED = "approved|adopted|accepted|confirmed|agreed|ok"
_WHICH_MINUTES = re.compile(rf"(?i)\b(?:M-\d+|{'|'.join(calendar.month_name[1:])})\b")
_IN_DOUBT = (
    rf"{vocabulary.RESERVATION}|not|\w+n['\u2019]t|no(?! (?:comment|change|amend))"
    "|nobody|none|never|nothing|be|when|once|until|whether|should|would|could|might"
    "|will|must|half|some|first|almost|nearly|asked|hopes?|thinks?"
)
_FINISHED = "(?:done|completed?|finished)"
_IS_FINISHED = rf"(?i)(?:\b(?:is|are|was|were|been|now)|[,:\u2013-]) {_FINISHED}\W*$"
_PARTICIPLE = re.compile(r"\b(?:has|have|been|is|are|was|were) (\w+ed)\b")


def approves(text: str, minutes: Approval) -> bool:
    """Whether notes plainly say that these minutes, or the last ones, were approved."""
    own = {minutes.ref.lower(), *minutes.title.lower().split()}
    return any(
        only_approves_minutes(sentence)
        and own.issuperset(_WHICH_MINUTES.findall(sentence.lower()))
        for sentence in _firm_sentences(text, _APPROVED)
    )


def finished_actions(text: str, actions: Sequence[NotesItem]) -> Iterator[NotesItem]:
    """Yield the actions that notes plainly report as done."""
    for sentence in _firm_sentences(text, f"{_FINISHED}|{_PARTICIPLE.pattern}"):
        found = [each for each in actions if _finishes(sentence, each.outcome.text)]
        # A task for all clusters may have been done by only one.
        if len(found) == 1 and not found[0].is_copy:
            yield found[0]


def _finishes(sentence: str, task: str) -> bool:
    """Whether a sentence is like "The list is done" or "It has been drafted"."""
    verb, _, rest = task.partition(" ") if starts_with_verb(task) else ("", "", task)
    subject = keywords(re.split(" (?:by|before) ", rest)[0])
    if len(subject & keywords(sentence)) * 2 <= len(subject):
        return False
    participles = _PARTICIPLE.findall(sentence)
    has_verb = any(each.startswith(verb.lower()) for each in participles if verb)
    return has_verb or bool(re.search(_IS_FINISHED, sentence))


def _firm_sentences(text: str, words: str) -> Iterator[str]:
    """Yield the sentences that have certain words, and no question or reservation."""
    lines = (line for line in text.split("\n") if mentions(words, line))
    for line in islice(lines, _MAX_LINES):
        if "~" in line or line[MAX_ITEM_LENGTH:]:
            continue
        for sentence in split_statements(line):
            is_doubtful = "?" in sentence or mentions(_IN_DOUBT, sentence)
            if mentions(words, sentence) and not is_doubtful:
                yield sentence
