"""Recognise tasks and decisions that are written in the present tense, or tersely."""

import re

from bot.domain.common.capitals import CAPITAL, CAPITALISED, NAME_OR_INITIAL
from bot.domain.group.owners import means_everyone
from bot.domain.minutes.notes import signals, vocabulary
from bot.domain.minutes.notes.decision_words import DECISION_WORDS
from bot.domain.minutes.notes.people import (
    NameRecogniser,
    starts_with_verb,
    with_later_verbs_as_instructions,
    without_third_person,
)
from bot.domain.minutes.notes.phrases import any_of
from bot.domain.minutes.notes.present_tense import only_describes
from bot.domain.minutes.notes.prose import is_undecided
from bot.domain.minutes.notes.vocabulary import mentions

_ADVERBS = r"(?:(?:also|now|then|therefore|first|instead|just|all|still|myself) )*"
_REQUEST = r"(?:[,:]| [-\u2013\u2014]) (?:(?:please )?(?:could|can) you|please)"
_QUESTION = re.compile(rf"^(?:Can|Could) ({CAPITALISED}) (?:please )?")
_QUESTION_TO_ALL = re.compile(
    r"(?:Can|Could|Would) (?:(?:each|every) (?:cluster|member|one of you|of you)"
    r"|every(?:one|body)|you all|all(?: clusters| members| of you)?) (?:please )?(.+)"
)
_ALL = "(?:all|everyone|everybody)"
_INSTRUCTION_TO_ALL = re.compile(
    r"(?i)(?:(?:\w+ ){0,2}(?:for|to) (?:all(?: of us)?|every(?:one|body)): (?:please )?"
    rf"|homework: (?:{_ALL} )?"
    rf"|(?:.*, )?(?:please,? {_ALL},?|{_ALL},? please) "
    r"|for (?:the )?next (?:time|meeting),? (?:all|everyone) )(\w+?)s?\b(.+)"
)
_PLEASE = re.compile(
    r"Please,? (?!find|note|see|let me know|be |do not|don.t|\w+ yours\b)(.+)"
)
_BE = r"(?:['\u2019][sm]| is| am| are)"
_WILL = (
    rf"['\u2019]ll|{_BE} {_ADVERBS}going to|{_REQUEST}"
    r"|(?: said s?he|, you said you)(?:['\u2019]d| would)"
    rf"| {_ADVERBS}(?:(?:offer|volunteer)(?:ed|s)|promises|undertakes|is in charge) to"
    rf"|{_BE} (?:happy|willing|glad) to(?! see| hear| report| say| announce| have)"
    rf"| {_ADVERBS}(?:will|must|should|ha(?:s|ve) to|is \w+ed to|undertook to)"
)
_TASK = re.compile(
    r"(?:^|(?<=[:,;>→] )|(?<= [-\u2013\u2014] )(?=\w+ [a-z])"
    r"|(?<=@)|(?<= so )|(?<= and ))"
    rf"(?P<owner>{NAME_OR_INITIAL}(?: (?:and )?{NAME_OR_INITIAL})?"
    rf"(?: {CAPITAL}\.)?(?: \([^()]{{1,40}}\))?|\w[\w-]*)"
    rf"(?:(?P<future>{_WILL})"
    rf"|(?P<noun> [-=]?>| →|{_BE} (?:responsible for|in charge of)"
    r"| undertook| volunteered for)"
    rf"|(?P<continuous>{_BE})"
    r"|(?P<label>:| [-\u2013\u2014]))?"
    rf" {_ADVERBS}(?=(?P<task>[a-z]\S*(?: .+|(?<=\w)$)))"
)
_CONTINUOUS = (
    r"^(?!(?:hav|hop|try|leav|wait|work|look|miss|see|think|keep)ing)\w{3,}ing"
)
# Unlike those of ``signals.PAST``, these verbs report no result. A clause after
# theirs may still have a decision.
_OTHER_PAST = any_of(r"""forgot, heard, understood, spent, learnt, knew, meant, sat,
    stood, became, grew, fell, caught, dealt,
    (?:thought|felt)(?!.* (?:should|best|better|fair|wiser?)\b)""")
_NO_VERB = any_of(rf"""{"|".join(sorted(vocabulary.FILLERS))}, {signals.PAST},
    {_OTHER_PAST}(?!.*(?:[,:;]| and | so | but )),
    (?!bring)\w+ing, \w+[^p]ly, {vocabulary.RESERVATION}, {vocabulary.HEDGE}, not, no,
    never, already, time, as, too, ourselves, should, must, t?here""")
_NO_UNDERTAKING = (
    f"^(?:{vocabulary.NOT_A_TASK}|{vocabulary.HEDGE}|say|admit|have {signals.PAST}"
    r"|keep (?:at|\w+ing))"
)
_IS_STATEMENT = f"is|are|was|were|ha(?:s|ve|d)|{signals.PAST}"
_STEP = any_of("""analy[sz]e, ask, book, call, check, circulate, compare, contact,
    correct, fix, forward, invite, order, post, print, proofread, publish, review,
    revise, send, share, shorten, sign, submit, summari[sz]e, translate, update,
    upload""")
# With any other verb, it is an opinion or says who carries on, and is no new task.
_REFERS_BACK = (
    rf"^(?!{_STEP} (?:it|them))"
    r"\w+ (?:on |with )?(?:it|this|that|them|so|you)(?! week| month)"
)
# Without a deadline, "He coordinates the network" describes a speaker.
_DATED = re.compile(
    r"\b(?:by|before|until) (?:\d|(?:the )?end )|(?:by|for) the \w+ meeting"
    r"|\b(?:this|next) week"
)
_FROM_THEN = (
    r"(?:(?:Next|This) (?:year|time)|(?:From|After|For) (?:\w+ ){0,2}\w+|Today|Finally"
    r"|In (?:(?:the )?future|the end))"
)
_WE = re.compile(
    rf"(?:^|(?:[:,;]| so| and|^And|^So|^Instead,?|debate|discussion|^{_FROM_THEN}) )"
    rf"[Ww]e {_ADVERBS}(?:only )?(?=(.+))"
)


def find_task(sentence: str, people: NameRecogniser) -> str:
    """Reword "Anna books the room" as "Anna will book the room"; else return ""."""
    if request := _QUESTION_TO_ALL.match(sentence):
        return f"All will {signals.before_question_mark(request[1])}"
    request = _INSTRUCTION_TO_ALL.match(sentence)
    if request and starts_with_verb(request[1]):
        return f"All will {request[1]}{request[2]}"
    if (request := _PLEASE.match(sentence)) and starts_with_verb(request[1]):
        return request[1]
    for match in _TASK.finditer(_QUESTION.sub(r"\1 will ", sentence)):
        name = match["owner"].title() if match["owner"].islower() else match["owner"]
        is_author = name in {"I", "Me"}
        is_plural = is_author or name == "They" or " and " in name
        task = _task_in(match, is_plural=is_plural)
        if not task or mentions(_REFERS_BACK, task):
            continue
        owner = people.author if is_author else name
        if _is_initial(match):
            owner = people.first_name(name)
        if people.are_members(owner) and not means_everyone(owner):
            return f"{owner} will {signals.before_question_mark(task)}"
        if _has_unnamed_owner(match, task):
            return task
    return ""


def _has_unnamed_owner(match: re.Match[str], task: str) -> bool:
    """Whether a task is like "She will call" or "P: call"."""
    owner = match["owner"].lower()
    is_pronoun = owner in {"he", "she"} or (owner == "they" and not match.start())
    if is_pronoun and starts_with_verb(task) and _DATED.search(task):
        return True
    if is_pronoun or owner in {"somebody", "someone"}:
        return bool(match["future"])
    return _is_initial(match)


def _is_initial(match: re.Match[str]) -> bool:
    is_letter = re.fullmatch("[A-HJ-Z]", match["owner"])
    return bool(is_letter) and starts_with_verb(match["task"])


def is_request(sentence: str) -> bool:
    """Whether a question is like "Anna, could you book the room?"."""
    is_question = _QUESTION.match(sentence) or _QUESTION_TO_ALL.match(sentence)
    return bool(is_question or re.search(_REQUEST, sentence))


def _task_in(match: re.Match[str], *, is_plural: bool) -> str:
    task = match["task"]
    if match["noun"] or match["future"]:
        return "" if mentions(_NO_UNDERTAKING, task) else task
    if match["continuous"]:
        # "Anna's training course had…" is a possessive.
        is_possessive = match["continuous"][1:] == "s" and mentions(_IS_STATEMENT, task)
        is_new = mentions(_CONTINUOUS, task) and " still " not in match[0]
        return task if is_new and not is_possessive else ""
    if not _is_doing(task):
        return ""
    is_mentioned = match.string.endswith("@", 0, match.start())
    if match["label"] or (is_mentioned and starts_with_verb(task)):
        return task if _is_labelled_task(task) else ""
    verb, _, rest = task.partition(" ")
    if is_plural == verb.endswith("s") or only_describes(task, match.string):
        return ""
    task = f"{without_third_person(verb)} {with_later_verbs_as_instructions(rest)}"
    return "" if mentions(f"^{vocabulary.NOT_A_TASK}", task) else task


def _is_labelled_task(text: str) -> bool:
    """Whether the words after a name and a colon are a task, rather than a remark."""
    first = text.partition(" ")[0]
    if starts_with_verb(text) or starts_with_verb(first.removesuffix("s")):
        return True
    is_plural_noun = first.endswith("s") and not first.endswith("ss")
    return not (is_plural_noun or mentions(_IS_STATEMENT, text))


def may_decide(sentence: str) -> bool:
    """Whether a sentence is like "We use Teams" or "From now on, we meet online"."""
    excluded = f"{vocabulary.HEDGE}|{signals.OFF_THE_LIST}"
    if is_undecided(sentence) or mentions(excluded, sentence):
        return False
    has_words = mentions(DECISION_WORDS, sentence)
    return has_words or any(map(_is_doing, _WE.findall(sentence)))


def _is_doing(predicate: str) -> bool:
    """Whether some words begin with a verb of action in the present tense."""
    return not mentions(f"^(?:{signals.NO_WORK}|{_NO_VERB})", predicate)
