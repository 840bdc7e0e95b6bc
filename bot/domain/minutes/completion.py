"""Judge from a report in free notes how far a task has got."""

import re
from enum import Enum, auto

from bot.domain.common.folding import fold_aligned
from bot.domain.minutes.notes import signals, vocabulary
from bot.domain.minutes.notes.duplicates import keywords
from bot.domain.minutes.notes.loose import may_decide
from bot.domain.minutes.notes.people import starts_with_verb
from bot.domain.minutes.notes.phrases import any_of
from bot.domain.minutes.notes.prose import split_statements
from bot.domain.minutes.notes.vocabulary import mentions

_FINISHED = "(?:done|completed?|finished)"
_IS = r"(?: (?:is|are|was|were|has|have|been|now))*"
# Each captures the words that say what has been finished or dropped.
_IS_FINISHED = re.compile(
    rf"(?i)(.+?){_IS} {_FINISHED}(?:\W*$|, )"
    r"|.*\b(?:(?:has|have) (?:finished|completed)|(?:finished|completed) the) (.+)"
)
_CLAUSE_END = re.compile(r"[,;] | and | (?:says|said|reported|confirmed|me|us) that ")
# "Drafted and will be sent" is one statement of how a task stands.
_NEXT_CLAUSE = re.compile(
    r"(?<=[,.]) | (?=and (?![^,.]*so far)"
    r"(?!(?:\w+ ){0,2}(?:will|should|must|needs?|not|\w+n.t)\b))"
)
_LABELLED_DONE = re.compile(rf"(?i)\W*(.+?)(?::| -) .*, {_FINISHED}\W*")
_SEND = "send|circulate|distribute|share"
# What else shows that a task is finished, by the task's verb.
_RESULTS = {
    "write|draft|prepare|make|create|set|build|design": (
        "ready|(?<=is )up|live|online|sent|published|delivered|submitted"
    ),
    _SEND: "sent|(?:went|gone) out|(?<=is )out|(?<=are )out",
}
_DID_IT = r"(?::| -) \w+ (?:did|has done) (?:it|them)"
_NOT_NEEDED = "no longer (?:needed|required|relevant)|(?:is|are|was|were) dropped"
_IS_DROPPED = re.compile(
    r"(?i)\W*we drop ([^,;]+)"
    rf"|(.+?)(?:{_IS} (?:{_NOT_NEEDED})|(?::| -) (?:we drop (?:it|this)\b|dropped\W*$))"
)
_ENDS_WITH_DROP = re.compile(
    r"(?i)(.+?)(?::| -) (?:.+, )?(?:so )?(?:we )?(?:drop|cancel) (?:it|this)"
    r"(?:, (.+)|\.)?"
)
_QUALIFIES_DROP = (
    f"{vocabulary.RESERVATION}|{vocabulary.HEDGE}|{signals.CHANGE}|unless|until|will"
)
_PREPOSITION = re.compile(" (?:of|for|from|to|into|in|on|at|with|about) ")
_PARTICIPLE = re.compile(
    r"\b(?:has|have|been|is|are|was|were|(?P<subject>s?he|[A-ZÀ-Þ]\w+))"
    rf" (?P<verb>{vocabulary.PARTICIPLE})\b"
)
# Words for only a part or a stage of some work.
_PARTS = "draft outline part section chapter structure plan idea"
_DIGITS = re.compile(r"\b\d\b")
_ALL = "all|each|every"
# Before a word in lower case, so not the day in "3 May".
_QUANTITY = re.compile(
    r"(?<!all )\b(?i:\d+|one|two|three|four|five|six|seven|eight|most|several|few)"
    r"(?= [a-z])(?! day| week| month| eur)"
)
_FEW = r"\d|one|two|three|four|five|six"
_FRACTION = rf"so far|\d+(?= ?%)|({_FEW}) (?:out )?of (?:the )?(?!\1)(?:{_FEW})"
_IN_PLACE = any_of("""in(?! on| the middle| touch| contact| charge), out, up, through,
    available, working(?! on)""")
_OUTCOME = any_of(rf"""{signals.PAST}, {vocabulary.DONE}, ready, live, online, ok,
    (?<=: )yes(?=\W*$),
    ha(?:s|ve) (?:now |them )?all, final(?![ -]\w),
    (?:is|are|been) (?:now |all |finally |already )?{_IN_PLACE}""")
_UNFINISHED = any_of(rf"""{signals.CHANGE}, (?<!the ){vocabulary.OPEN}(?<!new),
    rest, out of time, \d\d? ?% (?:ready|{_FINISHED}),
    (?:is|are|still|just|only) missing, missing (?:is|are),
    remain\w*, waiting, half\w*, partly, working on, no (?:time|progress), not yet,
    will (?:\w+ ){{1,2}}(?:it|them), still (?:to|needs?),
    (?:by|to|until|till|within|before) (?:the )?(?:end|{signals.DAY})""")
# In a later sentence, these are more often about the result: "It is still cheap".
_SETBACK = any_of(rf"""(?<!all )but, however, except, apart from, still, yet, lacks?,
    nearly, missing,
    almost, late, behind, started, beg[au]n, busy, stuck, underway, barely, slow(?:ly)?,
    was (?:planned|due|scheduled),
    forgot(?:ten)?, sorry, tried, supposed to, keeps \w+ing, next (?:week|month),
    (?:could|did|has|have) ?n[o\u2019']t,
    \w+ (?:of|from) (?:the )?(?!{signals.DAY})(?:\d\d?|three|four|five|six|ten)""")
_TALK = re.compile(
    r"(?i)\b(?:discussed|mentioned|proposed|suggested|offered|said|told|noted|explained"
    r"|wanted|liked|thought|reminded|raised|talked about|went through)\b"
)
_FINDINGS = re.compile(
    r"(\b(?:presented|showed) [^:.]+): (?!it\b|only |not |still )[^.]+"
)
_ENQUIRY = "^(?:contact|ask|call|talk|speak|approach)"
_REPLY = re.compile(r", they (?:are|were|like|said|want|have) [^.]+")
_RESPONSES = re.compile(
    r"(?:,|(?:,| and) we have) \w+ (?:answers|replies|responses|registrations) so far"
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
    rf"(?i)(?<=[.,:] )(?:{_FINISHED}|closed?)\W*$|(?<!well) {_FINISHED}(?= [(-])"
    r"|\b(?:can be|is|we) tick(?:ed)? (?:it )?off\b"
)
_GOES_ON = f"{signals.CHANGE}|still|yet"
_WORD = re.compile(r"\w+")


class Progress(Enum):
    """How a task stands. What is only probable needs the user's confirmation."""

    UNCLEAR = auto()
    OPEN = auto()
    PROBABLY_DONE = auto()
    DONE = auto()
    PROBABLY_DROPPED = auto()
    DROPPED = auto()


def states_progress(text: str) -> bool:
    """Whether a text says how something stands, unlike a heading or an instruction."""
    words = f"{_OUTCOME}|{_UNFINISHED}|{_SETBACK}|{signals.CALLED_OFF}"
    return mentions(words, text) or signals.is_doubtful(text)


def subject_of(report: str) -> str:
    """Return the words of a report before its outcome."""
    words = vocabulary.pattern(rf"\b(?:{_OUTCOME}|{signals.CALLED_OFF})\b")
    outcome = words.search(fold_aligned(report))
    return report[: outcome.start()] if outcome else report


def progress_of(report: str, task: str, *, is_listed: bool) -> Progress:
    """Return how a task stands; ``is_listed`` if the report is in a list of actions."""
    report = _without_content(report, task)
    sentences = split_statements(report)
    firm = [each for each in sentences if not signals.is_doubtful(each)]
    if any(_drops(each, task) for each in sentences):
        return Progress.DROPPED
    others = _without_words_of(task, report)
    _, *later = split_statements(others)
    has_remainder = any(mentions(_UNFINISHED, each) for each in later)
    if not has_remainder and any(_finishes(each, task) for each in firm):
        return Progress.DONE
    if mentions(signals.CALLED_OFF, others) and not mentions(_GOES_ON, others):
        return Progress.PROBABLY_DROPPED
    if mentions("^ask", task):  # elsewhere, having asked is only a first step
        others = re.sub(r"\basked\b", "approached", others)
    if is_unfinished(others) or not mentions(_OUTCOME, _status_in(others)):
        return Progress.OPEN
    return _extent_of(report, task, is_listed=is_listed)


def _without_content(report: str, task: str) -> str:
    """Leave out what came of a talk, mailing or enquiry, which is not its progress."""
    report = _FINDINGS.sub(r"\1", report)
    if mentions(f"^(?:{_SEND}|write to)", task) and not _has_steps(task):
        report = _NO_ANSWER.sub("", _RESPONSES.sub("", report))
    is_open = mentions(f"{_UNFINISHED}|next (?:week|month)", report)
    is_answered = mentions(_ENQUIRY, task) and not is_open
    return _REPLY.sub("", report) if is_answered else report


def is_unfinished(report: str) -> bool:
    """Whether a report has any sign that its work is not complete."""
    has_setback = mentions(_SETBACK, _first_status(report))
    is_doubtful = signals.is_doubtful(_status_in(report))
    return has_setback or is_doubtful or mentions(_UNFINISHED, report)


def only_looks_ahead(report: str) -> bool:
    """Whether a report is like "The fair will be on 3 May", with no sign of a delay."""
    is_delayed = mentions(f"{_SETBACK}|{_UNFINISHED}|not|no", report)
    return mentions("will (?:be|take place)", report) and not is_delayed


def _without_words_of(task: str, report: str) -> str:
    """Mask a task's own words, so that an "open letter" doesn't count as open."""
    own = set(_WORD.findall(task.lower())[1:]) - vocabulary.FILLERS
    own -= set(_STATED_RESULT.findall(report))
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
    parts = (stems(status) - stems(task)) & stems(_PARTS)
    if parts or _is_partial(status, task) or may_decide(status):
        return Progress.UNCLEAR
    has_result = mentions(f"{results_of(task)}|closed|ok", report)
    is_named = bool(stems(report) & main_stems(task))
    is_plain = has_result and is_named and not signals.is_doubtful(report)
    if is_listed and is_plain and not _has_steps(task):
        return Progress.DONE
    rest, verdicts = _VERDICT.subn("", report)
    if is_named and verdicts and not signals.is_doubtful(rest):
        return Progress.DONE
    is_only_talk = not mentions(_OUTCOME, _TALK.sub("", status))
    return Progress.UNCLEAR if is_only_talk else Progress.PROBABLY_DONE


def _drops(sentence: str, task: str) -> bool:
    """Whether a sentence is like "The list is no longer needed"."""
    if verdict := _ENDS_WITH_DROP.fullmatch(sentence):
        is_conditional = mentions(f"if|unless|otherwise|{vocabulary.HEDGE}", sentence)
        is_qualified = is_conditional or mentions(_QUALIFIES_DROP, verdict[2] or "")
        return names_task(verdict[1], task) and not (is_qualified or "?" in sentence)
    reason, _, outcome = sentence.rpartition(", so ")
    outcome, _, remark = outcome.partition(", ")
    report = _IS_DROPPED.match(outcome)
    if not report or signals.is_doubtful(outcome) or "?" in remark:
        return False
    if mentions("if|unless", reason) or mentions(_QUALIFIES_DROP, remark):
        return False
    subject = report[1] or report[2]
    # A reason that names the task lets the rest use any one of its words.
    is_explained = stems(reason) & main_stems(task) and stems(subject) <= stems(task)
    return names_task(subject, task) or bool(is_explained)


def _finishes(sentence: str, task: str) -> bool:
    """Whether a sentence is like "The list is done" or "It has been drafted"."""
    if _is_partial(sentence, task):
        return False
    if any(_states_result(clause, task) for clause in _CLAUSE_END.split(sentence)):
        return True
    if labelled := _LABELLED_DONE.fullmatch(sentence):
        return names_task(labelled[1], task)
    report = _IS_FINISHED.match(sentence)
    if report and names_task((report[1] or report[2]).rpartition(", so ")[2], task):
        return True
    verb, _, rest = task.partition(" ")
    last_step = task.rpartition(" and ")[2]
    verb = last_step.partition(" ")[0] if starts_with_verb(last_step) else verb
    rest = rest if starts_with_verb(task) else task
    subject = keywords(re.split(" (?:by|before) ", rest)[0])
    # What follows a comma may be about something else.
    shared = len(subject & keywords(report[0] if report else sentence))
    is_named = shared * 2 > len(subject)
    for participle in _PARTICIPLE.finditer(sentence):
        form = vocabulary.IRREGULAR.get(participle["verb"], participle["verb"])
        if form.startswith(verb.lower()):
            result = re.split(",| and ", sentence[participle.end() :])[0]
            # "Anna updated the group on the website" doesn't update the website.
            if participle["subject"]:
                is_named &= names_task(_PREPOSITION.split(result)[0], task)
            return is_named or names_task(result, task)
    if report and report[2]:  # "the outline of the summary" isn't the summary
        is_named &= bool(stems(report[2].partition(" of ")[0]) & stems(task))
    return is_named and bool(report)


def _states_result(clause: str, task: str) -> bool:
    """Whether a clause has only a task's words and its result: "The page is live"."""
    results = results_of(task)
    stated = re.fullmatch(
        r"(?i)\W*(?:(?:\w+ )?(?:has )?"
        rf"(?:finished|did|(?:{results})(?= the | his | her )) (.+?)"
        r"(?: a?round| out)?(?: last \w+| yesterday)?"
        rf"|(?:both )?(.+?)(?:{_IS} (?:{results})|{_DID_IT})"
        r"(?: (?:on|last) .+| in (?-i:[A-Z])\w+| yesterday| as well| too)?)\W*",
        clause,
    )
    if stated is None or _has_steps(task):
        return False
    return names_task(stated[1] or stated[2], task)


def results_of(task: str) -> str:
    """Return a pattern for the words that say that a task is finished."""
    verb = task.partition(" ")[0].lower()
    irregular = [past for past, base in vocabulary.IRREGULAR.items() if base == verb]
    regular = rf"{re.escape(verb.removesuffix('e'))}\w?ed"
    others = [words for verbs, words in _RESULTS.items() if re.fullmatch(verbs, verb)]
    return "|".join((_FINISHED, regular, *irregular, *others))


def _has_steps(task: str) -> bool:
    return " and " in task and starts_with_verb(task.rpartition(" and ")[2])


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
    return differs or lacks_part or mentions(_FRACTION, sentence)


def _quantities(text: str) -> set[str]:
    return {word.lower() for word in _QUANTITY.findall(text)}


def names_task(phrase: str, task: str) -> bool:
    """Whether a phrase has only a task's words, including its verb or its object."""
    words = stems(phrase)
    return words <= stems(task) and bool(words & main_stems(task))


def main_stems(task: str) -> set[str]:
    """Return the stems of a task's verb and object."""
    first, *rest = _PREPOSITION.split(task)
    # The object of "Apply for the permit" follows its preposition.
    return stems(first if " " in first else " ".join([first, *rest[:1]]))


def stems(text: str) -> set[str]:
    """Return the stems by which a report is compared with a task."""
    # Otherwise "cost" and "costs" differ, as a final t counts as a German ending.
    return {word.removesuffix("t") for word in keywords(text)}


def overlaps(first: set[str], second: set[str]) -> bool:
    """Whether most of the smaller of two sets of stems is in the other."""
    return len(first & second) * 2 > min(len(first), len(second))
