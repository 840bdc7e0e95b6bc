"""Judge from a report in free notes how far a task has got."""

import re
from collections.abc import Iterator
from enum import Enum, auto

from bot.domain.common.files.content import LINK
from bot.domain.common.folding import fold_aligned
from bot.domain.minutes.notes import signals, vocabulary
from bot.domain.minutes.notes.loose import may_decide
from bot.domain.minutes.notes.phrases import any_of
from bot.domain.minutes.notes.prose import split_statements
from bot.domain.minutes.notes.vocabulary import mentions
from bot.domain.minutes.task_results import (
    FINISHED,
    HAS_SEVERAL,
    ON_THE_SITE,
    is_refused,
    last_verb,
    past_of,
    results_of,
    states_drop,
    states_result,
)
from bot.domain.minutes.task_words import (
    PREPOSITION,
    last_step,
    main_stems,
    named_pairs,
    names_one_of_two,
    stems,
)

# "Drafted and will be sent" is one statement of how a task stands.
_NEXT_CLAUSE = re.compile(
    r"(?<=[,.]) | (?=and (?![^,.]*so far)"
    r"(?!(?:\w+ ){0,2}(?:will|should|must|needs?|not|\w+n.t)\b))"
)
_SEND = "send|circulate|distribute|share"
_NOT_DROPPED = r"(?:not|never|\w+n.t)(?: \w+)? (?:drop|scrap|cancel|abandon|shelv)\w*"
_QUALIFIES_DROP = any_of(rf"""{vocabulary.RESERVATION}, {vocabulary.HEDGE},
    {signals.CHANGE}, unless, until, otherwise, whether, [cw]ould, should, may,
    will(?! not go| not be pursued), ahead (?:in|on|as|this|before), for now,
    this (?:month|time), from \S+ agenda, {_NOT_DROPPED}""")
_DROPS_ACTION = f"(?:we|(?:agreed|decided) to) (?:drop|cancel) {vocabulary.THIS_ACTION}"
# Words for only a part or a stage of some work.
_PARTS = "draft outline part section chapter structure plan idea"
_DIGITS = re.compile(r"\b\d\b")
_ALL = "all|each|every"
_NUMBERS = f"{vocabulary.FEW}|seven|eight|nine|ten|eleven|twelve"
_IN_DIGITS = {word: str(n) for n, word in enumerate(_NUMBERS.split("|"), start=1)}
# Before a word in lower case, so not the day in "3 May".
_QUANTITY = re.compile(
    rf"(?<!all )\b(?i:\d+|{_NUMBERS}|most|several|few)"
    r"(?= [a-z])(?! day| week| month| eur)"
)
_COUNT = rf"\d|{vocabulary.FEW}"
_FRACTION = (
    rf"so far|\d+(?= ?%)|({_COUNT}) (?:out )?of (?:the )?(?!\1)(?:{_COUNT})"
    rf"|(?:\d\d? ?per ?cent|thirds|quarters) (?:ready|{FINISHED})"
    rf"|(?:{_COUNT}) (?:is |are )?(?:still )?missing"
    "|waiting for (?:another|an? (?:second|third|fourth)|the last|one more)"
)
_IN_PLACE = any_of(r"""in(?! on| the middle| touch| contact| charge), out, up, through,
    available, working(?! on), there(?=\W*$)""")
# After a name, these can only be in the past tense: the present would end in s.
_PAST_LIKE_PRESENT = r"(?<=\w )(?<!to |ll |we )(?<!\bi )(?:put|set|cut)(?= the | up )"
# "Report: in" and "Logos all in".
_BARE_PARTICLE = r"(?:(?<=: )|(?<=- )|all )(?:in|out|up)(?=[.,]|$)"
_OUTCOME = any_of(rf"""{signals.PAST}, {_PAST_LIKE_PRESENT},
    {vocabulary.DONE}, ready, live, online, ok,
    (?<=: )yes(?=\W*$), {_BARE_PARTICLE}, {ON_THE_SITE},
    ha(?:s|ve) (?:now |them )?all, final(?![ -]\w),
    (?:is|are|been) (?:now |all |finally |already )?{_IN_PLACE}""")
# These finish some kinds of task, and say nothing about any other.
_POSSIBLE_RESULT = any_of(rf"""we (?:now )?have an? \w+(?= for |:|\W*$),
    (?:was|been) in touch, up to date, exists, {HAS_SEVERAL}""")
_UNFINISHED = any_of(rf"""{signals.CHANGE}, (?<!the ){vocabulary.OPEN}(?<!new),
    nothing \w+ (?:yet|so far),
    rest, out of time, tak(?:es|ing) longer, on hold, \d\d? ?% (?:ready|{FINISHED}),
    (?:is|are|still|just|only) missing, missing (?:is|are),
    remain\w*, waiting, half\w*, partly, working on, no (?:time|progress), not yet,
    will (?:\w+ ){{1,2}}(?:it|them), (?:expects?|promises?) (?:it|them),
    still (?:to|needs?),
    (?:by|to|until|till|within|before) (?:the )?(?:end|{signals.DAY})""")
# In a later sentence, these are more often about the result: "It is still cheap".
_SETBACK = any_of(rf"""(?<!all )but, however, except, apart from, still, yet, lacks?,
    nearly, missing, almost, late, overdue, behind, started, beg[au]n, busy, stuck,
    underway, barely, slow(?:ly)?, was (?:planned|due|scheduled),
    forgot(?:ten)?, sorry, tried, supposed to, keeps \w+ing, next (?:week|month),
    (?:could|did|has|have) ?n[o\u2019']t,
    \w+ (?:of|from) (?:the )?(?!{signals.DAY})(?:\d\d?|three|four|five|six|ten)""")
_TALK = re.compile(
    r"(?i)\b(?:discussed|mentioned|proposed|suggested|offered|said|told|noted|explained"
    r"|wanted|liked|thought|reminded|raised|talked about|went through)\b"
)
# "The most cited barrier" reports no event.
_ADJECTIVE = re.compile(r"\b(?:the|an?|most|least|very) \w+ed(?= \w)")
_FINDINGS = re.compile(
    r"(\b(?:presented|showed) [^:.]+): (?!it\b|only |not |still )[^.]+"
)
_ASKED_ABOUT = re.compile(
    r"^\w+(?: \w+)? asked about the ([\w ]+)\. (?=[^.]*\b[Ii]t\b)"
)
_ENQUIRY = "^(?:contact|ask|call|talk|speak|approach)"
_REPLY = re.compile(
    r", they (?:are|were|like|said|want|have) [^.]+"
    r"|,? and \w+ (?:is|are) (?:interested|keen|willing)[^.]*"
)
_RESPONSES = re.compile(
    r"(?:(?:,|\.| and(?: that)?|(?:,| and)(?: we)? (?:have|has|got|received)) | \()\w+ "
    r"(?:answers|replies|responses|registrations|entries|views|visits|downloads)"
    r"(?: have (?:arrived|come in|been received))?"
    r" (?:so far|until now|up to now|to date)\)?"
)
_NO_ANSWER = re.compile(
    r"(?i)[,.;] (?:but )?(?:no (?:answer|reply|response|reaction)s?(?: yet| so far)?"
    r"|(?:an|the|their) (?:answer|reply) (?:is|has) not [^,.;]+"
    r"|(?:now |still )?waiting for (?:an|the|their) (?:answer|reply))(?=\W*$)"
)
_STATED_RESULT = re.compile(
    r"\b(?:is|are|was|were|been) (?:now |all )?(online|live|ready|\w+ed)\b"
)
# The writer's own verdict, in a clause of its own or directly before a remark.
_VERDICT = re.compile(
    rf"(?i)(?<=[.,:] )(?:{FINISHED}|closed?)\W*$|(?<!well) {FINISHED}(?= [(-])"
    r"|(?:\b(?:can be|is|we)|'s) (?:tick(?:ed)? (?:it )?off|off (?:the|my) list)\b"
    rf"|\bso (?:this|that)(?: one| point)?(?: is|'?s) (?:{FINISHED}|closed|sorted)\b"
)
_OFF_THE_LIST = re.compile(rf"(?i)[,.;]? (?:so |and )?(?:it )?{signals.OFF_THE_LIST}")
_GOES_ON = f"{signals.CHANGE}|still|yet|{_NOT_DROPPED}"
_SEE_LINK = re.compile(rf"(?i)(?:[,:]? see|:)? {LINK.pattern}(?<![.,;])")
_CANCEL = re.compile(r"(?i)\bcancel(?:l?(ed|ing))?\b")
_DETERMINER = "(?:the|all|our|my|his|her|their)"
_WORD = re.compile(r"\w+")


class Progress(Enum):
    """How a task stands. What is only probable needs the user's confirmation."""

    UNCLEAR = auto()
    OPEN = auto()
    PROBABLY_DONE = auto()
    DONE = auto()
    PROBABLY_DROPPED = auto()
    DROPPED = auto()

    @property
    def may_be_done(self) -> bool:
        """Whether the task is certainly or probably done."""
        return self in {Progress.DONE, Progress.PROBABLY_DONE}

    @property
    def may_be_dropped(self) -> bool:
        """Whether the task is certainly or probably dropped."""
        return self in {Progress.DROPPED, Progress.PROBABLY_DROPPED}


def states_progress(text: str) -> bool:
    """Whether a text says how something stands, unlike a heading or an instruction."""
    words = f"{_OUTCOME}|{_UNFINISHED}|{_SETBACK}|{signals.CALLED_OFF}"
    return mentions(f"{words}|{_POSSIBLE_RESULT}", text) or signals.is_doubtful(text)


def subject_of(report: str) -> str:
    """Return the words of a report before its outcome."""
    words = vocabulary.pattern(rf"\b(?:{_OUTCOME}|{signals.CALLED_OFF})\b")
    outcome = words.search(fold_aligned(report))
    return report[: outcome.start()] if outcome else report


def progress_of(report: str, task: str, *, is_listed: bool) -> Progress:
    """Return how a task stands; ``is_listed`` if the report is in a list of actions."""
    if last_verb(task) == "cancel":
        report = _with_neutral_verb(report)
        task = _with_neutral_verb(task)
    if mentions("(?:shut|switch|turn) .*off", task):
        report = re.sub(rf"\b{signals.IS_OFF}", "done", report)
    report = _without_content(_SEE_LINK.sub("", report), task)
    if mentions(r"^\w*read", task) and report.startswith(task):
        report = report.partition(" ")[2]  # or the title itself would say "read"
    sentences = split_statements(report)
    firm = [each for each in sentences if not signals.is_doubtful(each)]
    others = _without_words_of(task, report)
    _, *later = split_statements(others)
    has_remainder = any(mentions(_UNFINISHED, each) for each in later)
    if not has_remainder and any(_finishes(each, task) for each in firm):
        return Progress.DONE
    if any(_drops(each, task) for each in sentences):
        return Progress.DROPPED
    if mentions(signals.CALLED_OFF, others) and not mentions(_GOES_ON, others):
        return Progress.PROBABLY_DROPPED
    if any(is_refused(each, task) for each in sentences):
        return Progress.PROBABLY_DROPPED
    if mentions("^ask", task):  # elsewhere, having asked is only a first step
        others = re.sub(r"\basked\b", "approached", others)
    if is_unfinished(others) or not mentions(_OUTCOME, _status_in(others)):
        return Progress.OPEN
    return _extent_of(report, task, is_listed=is_listed)


def signs_in(remark: str, task: str) -> Iterator[str]:
    """Yield the name of each sign of progress, or of its absence, in a remark."""
    others = _without_words_of(task, remark)
    signs = {
        "result": mentions(results_of(task), remark),
        "outcome": mentions(_OUTCOME, others),
        "called off": mentions(signals.CALLED_OFF, others),
        "change": mentions(signals.CHANGE, others),
        "doubt": signals.is_doubtful(others),
        "setback": mentions(_SETBACK, others),
        "remainder": mentions(_UNFINISHED, others),
        "unfinished": is_unfinished(others),
        "partial": _is_partial(remark, task),
        "stage": _names_stage(remark, task),
        "several steps": last_step(task) != task,
    }
    return (name for name, is_present in signs.items() if is_present)


def _with_neutral_verb(text: str) -> str:
    """Reword "cancel" as "end", so that a task to cancel doesn't read as given up."""
    text = re.sub(rf"\b{signals.IS_OFF}", "cancelled", text)
    return _CANCEL.sub(r"end\1", text)


def _without_content(report: str, task: str) -> str:
    """Leave out what came of a talk, mailing or enquiry, which is not its progress."""
    report = _FINDINGS.sub(r"\1", _ASKED_ABOUT.sub(r"\1: ", report))
    rest = _OFF_THE_LIST.sub("", report)
    if mentions(results_of(task), rest) and not signals.is_doubtful(rest):
        report = rest
    if (
        mentions(f"^(?:{_SEND}|write to|publish|launch)", task)
        and last_step(task) == task
    ):
        report = _NO_ANSWER.sub("", _RESPONSES.sub("", report))
    is_open = mentions(f"{_UNFINISHED}|next (?:week|month)", report)
    is_answered = mentions(_ENQUIRY, task) and not is_open
    return _REPLY.sub("", report) if is_answered else report


def is_unfinished(report: str) -> bool:
    """Whether a report has any sign that its work is not complete."""
    has_setback = mentions(_SETBACK, _first_status(report))
    is_doubtful = signals.is_doubtful(_status_in(report))
    return has_setback or is_doubtful or mentions(_UNFINISHED, report)


def changes_plan(report: str, task: str) -> bool:
    """Whether a report postpones a task, hands it over or carries it forward."""
    words = f"{signals.CHANGE}|{vocabulary.CARRIED_FORWARD}"
    return mentions(words, _without_words_of(task, report))


def only_looks_ahead(report: str) -> bool:
    """Whether a report is like "The fair will be on 3 May", with no sign of a delay."""
    is_delayed = mentions(f"{_SETBACK}|{_UNFINISHED}|not|no", report)
    return mentions("will (?:be|take place)", report) and not is_delayed


def _without_words_of(task: str, report: str) -> str:
    """Mask a task's own words, so that an "open letter" doesn't count as open."""
    own = set(_WORD.findall(task.lower())[1:]) - vocabulary.FILLERS
    own -= set(_STATED_RESULT.findall(report))
    if mentions(signals.CHANGE, report):  # "moved the files" postpones nothing
        report = re.sub(rf"\b(?:{past_of(task)})(?= {_DETERMINER} )", "did", report)
    return _WORD.sub(lambda w: "something" if w[0].lower() in own else w[0], report)


def _first_status(report: str) -> str:
    return next(filter(states_progress, split_statements(report)), "")


def _status_in(report: str) -> str:
    """Return a report up to its outcome, as the rest often describes the result."""
    clauses = _NEXT_CLAUSE.split(_first_status(report))
    ends = (at for at, each in enumerate(clauses, start=1) if mentions(_OUTCOME, each))
    return " ".join(clauses[: next(ends, None)])


def _extent_of(report: str, task: str, *, is_listed: bool) -> Progress:
    """Return how much of a task the report of an outcome covers."""
    status = _status_in(report)
    if _names_stage(status, task) or _is_partial(status, task) or may_decide(status):
        return Progress.UNCLEAR
    has_result = mentions(f"{results_of(task)}|closed|ok", report)
    label = stems(report.partition(": ")[0])
    is_label = len(label) > 1 and label <= stems(task)
    is_named = is_label or bool(stems(report) & main_stems(task))
    is_plain = has_result and is_named and not signals.is_doubtful(report)
    if is_listed and is_plain and last_step(task) == task:
        return Progress.DONE
    rest, verdicts = _VERDICT.subn("", report)
    if is_named and verdicts and not signals.is_doubtful(rest):
        return Progress.DONE
    is_only_talk = not mentions(_OUTCOME, _ADJECTIVE.sub("", _TALK.sub("", status)))
    return Progress.UNCLEAR if is_only_talk else Progress.PROBABLY_DONE


def _names_stage(report: str, task: str) -> bool:
    return bool((stems(report) - stems(task)) & stems(_PARTS))


def _drops(sentence: str, task: str) -> bool:
    """Whether a sentence gives up a task without any condition."""
    is_qualified = signals.is_question(sentence) or mentions(_QUALIFIES_DROP, sentence)
    is_stated = mentions(_DROPS_ACTION, sentence) or states_drop(sentence, task)
    return is_stated and not is_qualified


def _finishes(sentence: str, task: str) -> bool:
    """Whether a sentence states the result of the whole task."""
    return states_result(sentence, task) and not _is_partial(sentence, task)


def _is_partial(sentence: str, task: str) -> bool:
    """Whether a report is provisional, or has another quantity than the task."""
    wanted = _quantities(task)
    reported = _quantities(sentence)
    is_short_of_all = mentions(_ALL, task) and not mentions(_ALL, sentence)
    differs = bool(reported) and (is_short_of_all or not wanted <= reported)
    # "Chapter 1" is only one of "chapters 1 and 2".
    parts = {*_DIGITS.findall(task)}
    named = parts.intersection(_DIGITS.findall(sentence))
    lacks_part = bool(named) and named != parts
    lacks_part |= any(_has_only_one(pair, sentence) for pair in named_pairs(task))
    lacks_part |= names_one_of_two(sentence, task)
    return differs or lacks_part or mentions(_FRACTION, sentence)


def _has_only_one(pair: tuple[str, str], sentence: str) -> bool:
    """Whether a report says "into Dutch", and its task "into Dutch and German"."""
    has_one = re.search(f"{PREPOSITION.pattern}(?:{'|'.join(pair)})", sentence)
    return bool(has_one) and not all(name in sentence for name in pair)


def _quantities(text: str) -> set[str]:
    words = (word.lower() for word in _QUANTITY.findall(text))
    return {_IN_DIGITS.get(word, word) for word in words}
