"""Recognise a report that a task's own object has been delivered, or given up."""

import re
from collections.abc import Iterator, Sequence

from bot.domain.common.capitals import CAPITAL, NAME_OR_INITIAL
from bot.domain.minutes.notes import signals, vocabulary
from bot.domain.minutes.notes.people import is_usual_topic, starts_with_verb
from bot.domain.minutes.notes.phrases import any_of, set_of
from bot.domain.minutes.notes.vocabulary import mentions
from bot.domain.minutes.task_words import (
    PREPOSITION,
    last_step,
    main_stems,
    named_pairs,
    names_task,
    stems,
)

_IS = r"(?:(?<=is )|(?<=are )|(?<=now )|(?<=all ))"
_DONE = "done|did|fulfilled|sorted"
_COMPLETED = "completed?|finished|finali[sz]ed|wrapped up"
FINISHED = f"(?:done|{_COMPLETED})"
_RECEIVED = any_of(rf"""rec(?:ei|ie)ved, arrived, c[ao]me in, delivered, handed in,
    {_IS}in(?! (?!now|and)\w), {_IS}there""")
ON_THE_SITE = rf"{_IS}on (?:the|our) (?:web)?site"
_PUBLISHED = any_of(f"published, live, online, uploaded, posted, {_IS}up(?! to| for)")
_SENT = any_of(rf"""sent, circulated, distributed, shared, submitted, e?mailed,
    (?:went|gone) (?:out|round|around|off|in), {_IS}out(?! of| for)""")
_WE_HAVE = "(?:(?<=we )|(?<=we now ))have(?= an? )"
HAS_SEVERAL = "ha(?:s|ve)(?= (?:two|three|four|[2-4]) )"
_COLLECTS = "get collect gather obtain request"
_PRODUCED = f"{_COMPLETED}|ready|written|{_PUBLISHED}|{_SENT}|{_RECEIVED}"
# By a task's verb, what else shows that it is done. A finished text is not yet sent.
_RESULTS = {
    "write draft prepare make create set build design compile produce draw put take": (
        f"{_PRODUCED}|exists"
    ),
    "update refresh": f"{_COMPLETED}|up to date",
    "complete finish finalise finalize": (
        rf"{_COMPLETED}|ready|final(?! \w)|{_PUBLISHED}"
    ),
    "send circulate distribute share submit forward email provide deliver": (
        f"{_SENT}|{_RECEIVED}|launched"
    ),
    "publish upload post": f"{_PUBLISHED}|{ON_THE_SITE}|launched|{_IS}out",
    "launch": f"{_PUBLISHED}|{_SENT}",
    "open": f"{_COMPLETED}|{_PUBLISHED}|{_IS}open",
    _COLLECTS: f"{_COMPLETED}|got|collected|{_RECEIVED}|{HAS_SEVERAL}",
    "book reserve secure fix schedule arrange confirm find": (
        f"{_COMPLETED}|booked|reserved|secured|confirmed|fixed|arranged|{_WE_HAVE}"
    ),
    "order buy purchase": f"{_COMPLETED}|bought|{_RECEIVED}",
    "ask apply": f"{_COMPLETED}|granted|approved|said yes|submitted",
    "invite": f"{_COMPLETED}|confirmed|accepted|{_SENT}",
    "look search": f"{_COMPLETED}|found|booked|{_WE_HAVE}",
    "hold run host organise organize": f"{_COMPLETED}|held|ran|(?:took|taken) place",
    "talk speak meet contact call approach": (
        "talked|spoken?|met|contacted|took place|(?:was|been|got) in touch"
    ),
}
_PRODUCTS = {
    "analyse": "analysis",
    "comment": "comments",
    "compare": "comparison",
    "evaluate": "evaluation",
    "list": "list",
    "map": "map(?:ping)?",
    "summarise": "summary",
    "translate": "translation",
}
_MONTH = vocabulary.MONTH_START
# With one of these, a result is still to come, or isn't the one that was wanted.
_FALLS_SHORT = any_of(rf"""(?:ready|(?<!went )live|(?:is|are) {vocabulary.PARTICIPLE})
    (?:on|in) (?:{_MONTH}\w*|\d+\w*|\w+day), in \w+ (?:days|weeks), (?:is|are) held,
    (?:webinar|meeting|workshop|event|session)\W+(?:is )?online,
    by (?:another|others?|someone), in mind""")
_FOR_COMMENTS = "for (?:comments?|review|feedback|approval)"
# Without these before it, a speaker may have cancelled or a price dropped.
_PASSIVE = r"(?:^|(?<=^ )|(?<=is )|(?<=was )|(?<=are )|(?<=were )|(?<=been )|(?<=we ))"
_GIVEN_UP = any_of(rf"""{_PASSIVE}dropped, drop(?!.* from), scrapp?(?:ed)?, abandoned,
    shelved, binned, (?<=we )g[ai]ve up, ^ ?stopped(?: for good)?(?= *$),
    (?:not|will not|won.t) (?:go(?:ing)? ahead|(?:be )?pursued?|going to pursue),
    (?:no longer|not) (?:needed|required|relevant|necessary)(?: any ?more)?""")
_REFUSAL = re.compile(
    rf"(?i){signals.DECIDED_AGAINST} (?P<verb>\w+) (?P<object>[^,;.]+?)"
    r"(?: after all| any ?more)?(?:[,;.]|$| because )"
)
_DROPPED_OBJECT = re.compile(
    r"(?i)\b(?:drop|cancel|skip|scrap)\w* the (?!action|task|idea|item|point|plan)"
    r"(\w+(?: \w+)?)"
)
# A meeting or a booking that is cancelled has to be arranged again.
_ARRANGES = "meet visit call hold run host organise organize book reserve arrange find"
_PARTICLE = r"(?: (?:out|a?round|in(?= the | his | her | our |\W*$)|up|off)\b)?"
_AUXILIARIES = re.compile(
    r"(?i)\b(?:is|are|was|were|ha(?:s|ve|d)|been|went|ve|both|now|already|finally|also"
    r"|too|as well|just|since|meanwhile|today|yesterday|at last|obviously|work on"
    r"|a?round|concerning|regarding)\b"
)
_WEEKDAY = "(?:mon|tues|wednes|thurs|fri)day"
_DAY = re.compile(
    rf"(?i)\b(?:on |since )?(?:\d\d?(?:st|nd|rd|th)? (?:{_MONTH})\w*"
    rf"|(?<=since ){_MONTH}\w*|\d\d?[./] ?\d\d?\.?|{_WEEKDAY}"
    rf"|(?:last|this) (?:week|month|{_WEEKDAY})|(?<=since )(?:the )?last \w+)"
)
_SAYS = f"says|{vocabulary.SAID}"
_BREAK = re.compile(
    r"[,;:.!()]| [-\u2013\u2014>]+ | and (?=\w+ [\w.]|\w+ed\b)"
    r"| so | which | because "
    rf"| (?:{_SAYS}|shared|(?:told|informed)(?: the (?:group|team))?|me|us) that "
    rf"| (?:{_SAYS}) (?=the .* (?:is|was|went) |s?he ha[sd] )"
    r"| (?:presented|showed) (?=(?:the|his|her) [^,.]+, which )"
)
_FINISHED_AFTER_LABEL = re.compile(rf"(?i)(?::| -) (?:{_COMPLETED})")
_HANDS_IN = "(?:shared|presented|showed|sent|circulated) the (?:finished|completed)"
_NAME = re.compile(rf"{NAME_OR_INITIAL}(?: +{NAME_OR_INITIAL})?")
_PRONOUNS = re.compile(
    r"(?i)\b(?:I|me|we|s?he|they|it|them|this|that|my|all(?: \d+(?= *$))?|and|the"
    r"|(?:two|three|four|[2-4])(?= quotes| offers))\b"
)
# One shared word may be chance, as in "Budget: the chapter is finished".
_CLEAR_MATCH = 2
# The last word of "Get the flyer printed" is the task's real verb.
_CAUSATIVE = re.compile(
    rf"(?:Get|Have) (?:\w+ ){{1,5}}((?!needed){vocabulary.PARTICIPLE})"
)
_TOPIC = re.compile(r" (?:for|of|about|on) (?!the (?:web)?site|the drive)(.+)")


def results_of(task: str) -> str:
    """Return a pattern for the words that say that a task is finished."""
    verb = "" if _CAUSATIVE.fullmatch(task) else last_verb(task)
    others = (words for verbs, words in _RESULTS.items() if verb in set_of(verbs))
    general = f"{_COMPLETED}|{_PUBLISHED}|{_SENT}" if _is_noun(task) else _COMPLETED
    return f"{_DONE}|{past_of(task)}|{next(others, general)}"


def _is_noun(task: str) -> bool:
    """Whether a title is like "Press release", and so names no step."""
    has_verb = starts_with_verb(task) or mentions("the|an?", task)
    return is_usual_topic(task) and not has_verb


def states_result(sentence: str, task: str) -> bool:
    """Whether a sentence is like "The page is live" or "Anna booked the room"."""
    names_verb = stems(last_verb(task)) <= stems(sentence)
    if mentions(_FALLS_SHORT, sentence) or _is_postponed(sentence, task):
        return False
    has_verb = names_verb or mentions(past_of(task), sentence)
    if not has_verb and _is_only_a_stage(sentence, task):
        return False
    words = results_of(task)
    if names_verb or _FINISHED_AFTER_LABEL.search(sentence):
        words += f"|{_COMPLETED}"
    found = (*_objects(words, sentence, task), *_products(sentence, task))
    return any(names_task(each, task) for each in found)


def _is_postponed(sentence: str, task: str) -> bool:
    """Whether it is "moved to 3 May", for a task to move something to a place."""
    has_place = " to " in task and not mentions(f"{signals.DAY}|to {_MONTH}\\w*", task)
    return has_place and mentions(f"moved to {signals.DAY}", sentence)


def states_drop(sentence: str, task: str) -> bool:
    """Whether a sentence is like "The list is not needed" or "Flyer: scrapped"."""
    is_arranged = last_verb(task) in set_of(_ARRANGES)
    cancelled = "cancel" if is_arranged else f"cancel|{_PASSIVE}cancell?ed"
    objects = _objects(f"{_GIVEN_UP}|{cancelled}", sentence, task)
    # A reason that names the task lets the rest use any one of its words.
    is_named = bool(stems(sentence) & main_stems(task))
    return is_named and any(stems(each) <= stems(task) for each in objects)


def is_refused(sentence: str, task: str) -> bool:
    """Whether a sentence is like "We decided not to make the flyer after all"."""
    refusal = _REFUSAL.search(sentence)
    if refusal is None or refusal["verb"] not in {"do", last_verb(task)}:
        return False
    words = stems(refusal["object"])
    return bool(words) and words <= stems(task)


def cancels_arrangement(report: str, task: str) -> bool:
    """Whether a meeting or booking is cancelled, and so may be arranged again."""
    return last_verb(task) in set_of(_ARRANGES) and mentions("cancell?ed", report)


def drops_other_work(report: str, task: str) -> bool:
    """Whether a report gives up "the lunch", or a step that its task doesn't name."""
    if refusal := _REFUSAL.search(report):
        return not is_refused(refusal[0], task)
    dropped = _DROPPED_OBJECT.search(report)
    return dropped is not None and stems(dropped[1]).isdisjoint(stems(task))


def _products(sentence: str, task: str) -> list[str]:
    """Return "call summary" from "Call summary sent", for a task to summarise."""
    product = _PRODUCTS.get(last_verb(task).replace("z", "s"))
    if product is None:
        return []
    objects = _objects(_PRODUCED, sentence, task)
    return [each for each in objects if mentions(product, each)]


def _is_only_a_stage(sentence: str, task: str) -> bool:
    """Whether it is about a first step, a round of comments or one contribution."""
    first_step = stems(task.partition(" ")[0]) - stems(last_step(task))
    if first_step & stems(sentence):
        return True
    if last_verb(task) in set_of(_COLLECTS):
        return bool(re.search(rf" from {CAPITAL}", sentence))
    return mentions(_FOR_COMMENTS, sentence) and not mentions("draft", task)


def last_verb(task: str) -> str:
    """Return the verb of a task's last step, in lower case."""
    return last_step(task).partition(" ")[0].lower()


def past_of(task: str) -> str:
    """Return a pattern for the past tense of a task's last verb."""
    if causative := _CAUSATIVE.fullmatch(task):
        return causative[1]
    verb = last_verb(task)
    if verb.endswith("read"):
        return re.escape(verb)
    irregular = [past for past, base in vocabulary.IRREGULAR.items() if base == verb]
    regular = rf"{re.escape(re.sub('[ey]$', '', verb))}\w?ed"
    return "|".join((regular, *irregular))


def _objects(words: str, sentence: str, task: str) -> Iterator[str]:
    """Yield what any of these words is said of, unless it belongs to another topic."""
    label, has_label, _ = sentence.partition(": ")
    is_vague = len(stems(sentence) & stems(task)) < _CLEAR_MATCH
    if has_label and is_vague and stems(label).isdisjoint(stems(task)):
        return
    verbs = vocabulary.pattern(rf"(?i)\b(?:{words})\b{_PARTICLE}")
    for first, second in named_pairs(task):  # this "and" ends no clause
        sentence = sentence.replace(f"{first} and {second}", f"{first} {second}")
    clauses = _BREAK.split(_DAY.sub("", sentence))
    for at, clause in enumerate(clauses):
        for verb in verbs.finditer(clause):
            if _is_part_of_name(verb, task):
                continue
            for phrase in _phrases_around(verb, clauses[:at], task):
                if _head(phrase) and not _has_other_topic(phrase, task):
                    yield _head(phrase)


def _is_part_of_name(word: re.Match[str], task: str) -> bool:
    """Whether a word is the "live" of "live stream", which the task has too."""
    following = word.string[word.end() :].strip().partition(" ")[0]
    if not following or following in vocabulary.FILLERS:
        return False
    return f" {word[0]} {following}".lower() in task.lower()


def _phrases_around(
    verb: re.Match[str], earlier: Sequence[str], task: str
) -> Iterator[str]:
    """Yield a verb's object, or else its subject, or else what comes before them."""
    before = _AUXILIARIES.sub("", verb.string[: verb.start()])
    after = _AUXILIARIES.sub("", verb.string[verb.end() :])
    if re.search(r"(?i)\b(?:the|an?) $", before):  # "the updated list"
        is_own = " of " not in after or stems(after) <= stems(task)
        if mentions(_HANDS_IN, verb.string) and is_own:
            yield after
        return
    preposition, _, rest = after.strip().partition(" ")
    is_by_member = not _head(before) or _is_person(before, task)
    if _head(after):
        if is_by_member and not _is_one_of_several(after, task):
            yield after
    elif is_by_member and before.strip() and preposition in {"to", "with", "into"}:
        yield rest  # "Jo spoke to the bank"
    elif _head(before) and not (is_by_member and mentions("it|them|all", after)):
        yield before
    else:
        named = [each for each in earlier if _head(each) and not _is_person(each, task)]
        yield from named[-1:]
        if mentions("it|them|this|done", verb.string):
            yield from named[:1]


def _is_one_of_several(phrase: str, task: str) -> bool:
    """Whether a phrase is like "a quote", for a task to get the quotes."""
    if not re.match(" +an? ", phrase) or mentions("an?", task):
        return False
    noun = _head(phrase).rpartition(" ")[2]
    return not mentions(f"the {re.escape(noun.lower())}", task)


def _head(phrase: str) -> str:
    """Return a phrase up to its first preposition, without pronouns."""
    head = re.split(f"{PREPOSITION.pattern}| by ", f" {phrase} ")[0]
    words = _PRONOUNS.sub("", head).strip()
    return words if stems(words) else ""


def _is_person(phrase: str, task: str) -> bool:
    words = _head(phrase)
    is_name = _NAME.fullmatch(words) and words.lower() not in vocabulary.NOT_NAMES
    return bool(is_name) and stems(words).isdisjoint(stems(task))


def _has_other_topic(phrase: str, task: str) -> bool:
    """Whether a phrase is "the room for the dinner", and the task's is for a talk."""
    topic = _TOPIC.search(f" {phrase}")
    return bool(topic and _TOPIC.search(task) and not stems(topic[1]) & stems(task))
