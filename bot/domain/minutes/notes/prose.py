"""Recognise decisions and commitments in ordinary sentences."""

import re
from calendar import day_name, month_name
from collections.abc import Iterator
from itertools import chain, pairwise

from bot.domain.common.capitals import CAPITALISED, NAME, NAME_OR_INITIAL
from bot.domain.common.folding import fold_aligned
from bot.domain.common.sentences import sentence_spans
from bot.domain.group.owners import means_everyone
from bot.domain.minutes.notes import assent, motions, signals, vocabulary, vote_words
from bot.domain.minutes.notes.people import (
    SHORT_LABEL,
    NameRecogniser,
    is_usual_topic,
    starts_with_verb,
)
from bot.domain.minutes.notes.vocabulary import pattern
from bot.domain.whitepaper.prose import NUMBER_WORDS

_MAX_SUBJECT = 60
_OPENING_TEXT = 2000
_CLOSING_TEXT = 10_000
_MAX_TOPIC = 200
MAX_PARAGRAPH = 3000
_COMMITS = rf" (?:{vocabulary.WILL}|{vocabulary.WILL_IN_SENTENCE}) "
_TENTATIVE = frozenset({"can", "could", "would"})
# Recaps put a topic first, and minutes an introduction such as "After discussion,".
_OPENING = (
    r"(?:[^:.]{1,80}: )?"
    r"(?:(?:after|following|finally|ultimately|in the end)[^,]{0,60}?,? "
    r"|(?P<reason>.{1,200}?,? (?:so|and) |so |together "
    r"|(?:.{1,200} )?(?:also|(?:at|in) the end),? |(?:ok|okay|today),? "
    r"|(?:on|about|for|given|concerning|regarding|in view of) [^,]{1,60}, "
    r"|(?:as|since) the [^,]{1,60}, |for [^,]{1,40} )(?=we\b)"
    r"|.{1,200}?, (?:so|and) (?=the (?:group|team) ))?"
)
_MEANWHILE = (
    r"(?:['\u2019]ve| has| have| are| were| also| then| unanimously| ultimately"
    r"| therefore| all| finally| formally| in the end| now)*"
)
# With "they" or "the committee", these are more often news of others.
_WE_CHOSE = (
    r"(?<=\bwe )(?:decide (?:to|that(?= \w+ \w+ \w))|said (?:yes|no) to"
    r"|(?:selected|rejected|declined|turned down|ruled out|signed off)(?= the | an? ))"
)
_GROUP_DECIDES = (
    rf"{_OPENING}(?P<subject>{vocabulary.GROUP})"
    rf"(?: (?:\w+ed|went) .{{1,300}}? and)?{_MEANWHILE} "
    r"(?:(?P<firm>(?:decided|resolved|voted|took the decision)"
    r" (?:to|not|that|on|against|for)"
    r"|approved|adopted|(?:settled|landed) on|chosen?|opted|picked(?! up)"
    rf"|{_WE_CHOSE}|(?:made|came to) (?:the |a )?decision (?:to|that))"
    r"|agree[ds]?,? (?:(?P<to>to|not to)|that|on)|(?<=we )agreed) (?P<rest>.+)"
)
_ENDS_WITH_VERDICT = (
    r"(.+)(?:, | \()(?:so |all |th(?:is|at) was (?:also )?)?(?:agreed|decided)"
    r"(?: by all)?\W*$"
)
_IMPERSONAL = (
    rf"\b(?:{vocabulary.IT_WAS_DECIDED}(?! by (?!all))(?=,? \S+ \S)"
    r"|(?:accounts|payments?|invoices|budget|precept|report|policy|purchase|quote"
    r"|paper|draft|work plan)"
    r"(?: \S+){0,6}"
    r" (?:was|were) (?:(?!sent|submitted)\w+ and )?"
    r"(?:approved|adopted|authorised)(?! by| at| in| last)"
    rf"|(?:suggested|proposed) .{{1,200}}? and {vocabulary.GROUP} agreed(?=\.?$| to)"
    r"|(?:^|so |(?<=: )|^ok,? )we(?:'ll| will)? go (?:for|with)"
    r"|^voted(?= (?:\d+ ?(?:to|:|-) ?\d+ )?(?:for|to) (?!by )\w)"
    r"|^unanimous(?=: \w+ \w+ \w)"
    r"|(?:^|(?:^|so |, )we(?:'re| are) )going with(?!.* to )"
    r"|^from now on(?=,? (?:we|all|the|meetings)\b)"
    r"|^(?:white paper|paper|budget|work plan) approved(?= for publication|\.?$)"
    r"|^also agreed(?= that| to)|^settled(?=: | on )"
    r"|^it(?:.s| is now) (?:decided|agreed)(?=[:,] \w| that )"
    r"|^(?:(?!in |at |as )[^,;]{1,200}[,;] )?(?:we|the group) decided"
    r"(?! (?:\w+ )?(?:in|at|last|nothing)\b)"
    r"|(?<=, )(?:as (?:we )?agreed today|agreed by all|(?:so )?th(?:is|at) is decided)"
    rf"|^(?:(?:so |also )?(?:agreed|decided)|(?:concluded|consensus)(?= that we))"
    rf"(?= (?:that|we|on|no) (?!.*\b{vocabulary.OPINION}\b))"
    r"|(?<=\w - )(?:approved|agreed)(?=\.?$))\b"
)
_NOT_FOR_THE_REGISTER = f"{vocabulary.OPINION}|{signals.TAKEOVER}"
_AGREED_OPINION = rf" (?:that )?(?:this|it) (?:(?:is|would be) )?{vocabulary.OPINION}\b"
_UNDERTAKES = "(?:is (?:also )?going|volunteered|(?:has )?agreed|promised|undertook)"
_ASSIGNS = re.compile(
    rf"(?: (?:also )?(?:(?:{_UNDERTAKES} )?to|will|shall)|, please)"
    r" (?!(?:the|an?|all|my|our|be(?! \w+ing)|have been) )[a-z]"
)
_BY_AGENT = re.compile(
    rf" will be (?:{vocabulary.PARTICIPLE}|drawn|done|taken)(?: up| out)? by "
    rf"(?!{'|'.join([*month_name[1:], *day_name])})(?:{CAPITALISED}|me\b)"
)
_AFTER_TOPIC = re.compile(r"^|[:;,] (?:so |and )?| (?:[-\u2013\u2014→]|[-=]+>) ")
_NOT_FIRM = f"{vocabulary.HEDGE}|if|unless|whether"
NEXT_DATE = (
    r"(?<!before we )meet (?:again|next|on)|reconvene"
    r"|(?:^|(?<=: ))(?:the )?next (?:meeting|mtg|call)"
)
_ABOUT_THE_GROUP = rf"^(?:the )?(?:group|team|we)|(?:{NEXT_DATE})(?![\w ]* to \w)"
_RESCHEDULED = r"(?:mov|cancel|postpon|skip|resched)\w*"
_NO_MEETING = "no (?:meeting|mtg|call)s?"
_MEETING_CHANGE = (
    rf"{_NO_MEETING}|(?:meeting|mtg)\b.{{,30}} {_RESCHEDULED}"
    rf"|{_RESCHEDULED} (?:(?!to )\S+ ){{,3}}(?:meeting|mtg)"
)
_MONTH = f"(?:{'|'.join(month_name[1:])})"
_MONTHS = rf"{_MONTH}(?:(?:, {_MONTH})*(?: and | or |/){_MONTH})?\b"
_MEETING_OF = rf"(?:{_MONTHS} meetings?|meetings? in {_MONTHS})"
_NO_MEETING_IN = re.compile(
    rf"(?i)\b(?:{_NO_MEETING} in {_MONTHS}"
    rf"|{_MEETING_OF} (?:(?:is|are|ha(?:s|ve) been|will be) )?cancell?ed"
    rf"|(?:we(?: will)?|(?:agreed|decided|proposed) to)"
    rf" (?:skip|cancel) (?:the )?{_MEETING_OF})"
)
_AGREED_TO = r"(?:[^:.]{1,80}: )?(?:agreed|decided) (?:not )?to \w+ \S"
_SPEAKER = re.compile(
    rf"\b((?:(?:{NAME}, ){{0,9}}{NAME},? and )?{NAME}) "
    rf"(?:{vocabulary.SAID}|asked|described"
    r"|presented|proposed|suggested|thanked|raised|showed"
    r"|shared|welcomed|introduced|reviewed|offered|preferred|volunteered"
    r"|recommended|commented|expressed|stressed|questioned|observed|demonstrated"
    r"|discussed|summari[sz]ed|warned|argued|supported|clarified|inquired"
    r"|highlighted|emphasi[sz]ed|outlined|pointed out|(?:walked|went) through)\b"
)
_WELCOMED = re.compile(rf"\bwelcomed ({NAME})\b(?!['\u2019])")
_ALL_PRESENT = re.compile(
    r"(?im)(?:(?P<label>^\W{,4}(?:present|attend\w+|participants)\W{1,6})"
    r"|^|[.,:(] ?)"
    r"(?:every(?:one|body)(?: else)?"
    r"|all(?: (?P<count>\w+))??(?: of us| clusters| members)?)"
    r"(?(label)(?: present)?"
    r"|(?: was| were| is| are)? (?:present|there|here|came|attended))"
    r"(?:,? (?:except|but|apart from) (?P<absent>[^.;\n]+)|(?=[.,;)!]|$))"
)
_LISTS_ABSENTEES = re.compile(
    r"(?im)^\W{,4}(?:absent|missing|not \w+):\W{,4}(?!no(?:ne|body| one)\b|n/a)\w"
)
_SEVERAL_NAMES = re.compile(rf"\b{CAPITALISED}(?:(?:,|,? and| &)? {NAME_OR_INITIAL})+")
_BETWEEN_NAMES = re.compile(",? and |, | & ")
_NO_ROLL_CALL = (
    f"{vocabulary.ABSENT}|{vocabulary.NOT_A_ROLL}|{vocabulary.UNDERTAKING}"
    "|not|no|without|ill|sick|missing|sorry|away|holidays?|vacation|leave"
)
_PROGRESS = (
    r"(?:is|are|was|were|ha(?:s|ve))(?:n.t)?"
    r"(?= (?!(?:still )?(?:to|due|needed|required)\b))"
    r"|not (?:yet|done|ready|\w+ed|\w+ yet)"
)
_ONGOING = r"(?:is|are) (?:still )?working on"
_WORK = re.compile(
    r"(?:[^:]{1,60}: )?(?P<subject>(?:[\w-]+ ){1,3}?)(?:(?:now|already|also) )?"
    rf"(?:ha(?:s|ve) (?:now |already )?{vocabulary.PARTICIPLE}"
    rf"|(?:is|are) still \w+ing|{_ONGOING}"
    rf"|\w+[^e]ed|got|did|met|spoke|{'|'.join(vocabulary.IRREGULAR)})\b"
)
_NEW_WORK = f"(?!asked)(?:{vocabulary.UNDERTAKING})|please|promised|assigned|tasked"
_NEXT_STEP = re.compile(rf",? and (?P<owner>(?:{CAPITALISED} ){{1,2}})?(?=will )")
_AFTER_NOUN = "|".join(
    sorted(vocabulary.FILLERS | vocabulary.NOT_NAMES - vocabulary.VERBS)
)
_NOUN_PHRASE = re.compile(
    r"(?i)\b(?:(?:the|an?|our|(?<=have )\d+) |(?=(?!it|that|let)\w+'s \w))"
    rf"((?:\w+'s )?\w\w+(?: (?!\w+n't|(?:{_AFTER_NOUN}|{signals.PAST}|was|were"
    r"|ha[sd]|have|last|yesterday|today|still|looks|\w+ly"
    r"|because|since|until|while|although|though|without)\b)\w+){0,2})"
)
# In "a form for the workshop", only the form is what "it" may refer to.
_PURPOSE = re.compile(
    r"(\b(?:the|an?|our)(?: \w+){1,3}) (?:for|of) (?:the|an?|our) \w+"
)
_PROMISE = re.compile(r"(\w+) (?:was|is) [\w ,]+ s?he promised (?:\w+ ){0,3}?to (.+)")
_NO_PROGRESS = (
    "no (?:news|update|progress)|not (?:yet )?(?:done|finished|ready|started)"
)
_DELAY = rf"{_NO_PROGRESS}|so far|still (?!to|need|requir)\w+"
# Its subject may begin with a word that is also a verb, as "Contact list" does.
_SUBJECT_DELAYED = rf"^\w+ \w+:? (?:still )?(?:{_NO_PROGRESS})"
_NEW_TIME = re.compile(
    rf"(?i)\b{_RESCHEDULED} .*?\b(?:to|until) (.+?)(?: because |\.?$)"
)
_BULLET = re.compile(r"^[-*•◦>\s]*(?:(?:\d\d?(?:\.\d\d?)?[.)/]?|[a-z]\)) (?=[A-Z]))?")
_ROW_OR_STRUCK = re.compile(r"[|~]|\w\t")


def split_statements(text: str) -> list[str]:
    """Split a text, even an empty one, into sentences, also in lower-case notes.

    "(Action Anna)" and "3 for, 2 against" stay with the sentence that they follow.
    """
    statements = []
    done = 0
    for (_, end), (start, _) in pairwise(sentence_spans(text)):
        is_in_lower_case = text[done].islower() and text[start].islower()
        if text[end:start] == " " and (text[start].isupper() or is_in_lower_case):
            statements.append(text[done:end])
            done = start
    return [*statements, text[done:]]


def plain_lines(text: str) -> Iterator[str]:
    """Yield the lines without their bullets, except table rows and struck-out text."""
    for line in text.split("\n"):
        if line.strip() and not (line[MAX_PARAGRAPH:] or _ROW_OR_STRUCK.search(line)):
            yield _BULLET.sub("", line).strip()


def mentions_decision(sentence: str) -> bool:
    """Whether a sentence may report a decision."""
    is_mentioned = pattern(rf"\b{vocabulary.DECIDED}\b").search(fold_aligned(sentence))
    is_terse = sentence.startswith("Agreed ")  # "Agreed Lisbon leads the bid"
    return bool(is_mentioned) or is_terse or is_clear_decision(sentence)


def is_clear_decision(sentence: str) -> bool:
    """Whether a sentence says that this meeting as a whole decided something."""
    text = fold_aligned(sentence)
    if not may_be_settled(sentence):
        return False
    if assent.is_accepted_proposal(sentence):
        return True
    if match := pattern(_IMPERSONAL).search(text):
        is_opinion = pattern(_AGREED_OPINION).match(text, match.end())
        return not is_opinion and motions.is_about_this_meeting(text[: match.start()])
    if match := pattern(_ENDS_WITH_VERDICT).match(text):
        return not vocabulary.mentions(_NOT_FOR_THE_REGISTER, match[1])
    match = pattern(_GROUP_DECIDES).match(text)
    if match is None or not motions.is_about_this_meeting(match["reason"] or ""):
        return False
    # "The board approved our budget" is news of another body.
    is_ours = match["subject"] == "we" or not match["rest"].startswith("our ")
    return is_ours and (bool(match["firm"]) or _is_binding_agreement(match))


def may_be_settled(sentence: str) -> bool:
    """Whether a sentence is neither an open question nor only about procedure."""
    excluded = f"{vocabulary.PROCEDURAL}|{vote_words.PUT_OFF}"
    return not (is_undecided(sentence) or vocabulary.mentions(excluded, sentence))


def _is_binding_agreement(match: re.Match[str]) -> bool:
    if match["subject"] == "they":  # as often two colleagues as the meeting
        return False
    if match["to"]:
        return True
    # People also agree that something is so, which decides nothing.
    return not vocabulary.mentions(_NOT_FOR_THE_REGISTER, match["rest"])


def is_undecided(sentence: str) -> bool:
    """Whether a sentence says that a question is still open."""
    is_open = pattern(rf"\b{vocabulary.LEFT_OPEN}\b").search(fold_aligned(sentence))
    return bool(is_open) or sentence.endswith("?")


def decides_nothing_now(sentence: str) -> bool:
    """Whether a sentence leaves a question open, or recalls an earlier decision."""
    text = fold_aligned(sentence)
    verb = pattern(rf"\b{vocabulary.DECIDED}\b").search(text)
    is_recalled = verb and not motions.is_about_this_meeting(text[: verb.start()])
    return is_undecided(sentence) or bool(is_recalled)


def is_commitment(sentence: str, people: NameRecogniser) -> bool:
    """Whether a sentence says that someone will do something."""
    verb = pattern(_COMMITS).search(fold_aligned(sentence[:_MAX_SUBJECT]))
    if verb is None or verb[0].strip() in _TENTATIVE or is_announcement(sentence):
        return False
    subject = sentence[: verb.start()]
    if verb[0] == " should ":
        is_member = people.are_members(subject) and not means_everyone(subject)
        task = sentence[verb.end() :]
        return is_member and starts_with_verb(task) and not task.startswith("have ")
    if "agreed" in verb[0] and (
        means_everyone(subject)
        or pattern(vocabulary.GROUP).fullmatch(fold_aligned(subject))
    ):
        return False  # a decision
    if "agree" in verb[0] and sentence[verb.end() :].startswith("the "):
        return False  # consent to a proposal
    if verb[0] == " to " and people.has_attendees and subject.istitle():
        return people.is_person(subject)  # not "Items to discuss"
    is_initials = subject.isupper() and not subject[3:]
    is_task = starts_with_verb(sentence[verb.end() :]) or (
        is_initials and verb[0] == " to "
    )
    return bool(people.names(subject)) and (is_task or people.is_person(subject))


def is_announcement(sentence: str) -> bool:
    """Whether a sentence such as "Anna will be on holiday" only gives information."""
    text = fold_aligned(sentence[: 2 * _MAX_SUBJECT])
    verb = pattern(_COMMITS).search(text)
    if verb is None or verb[0] == " to " or _BY_AGENT.search(sentence):
        return False
    return bool(pattern(rf"{vocabulary.NOT_A_TASK}\b").match(text, verb.end()))


def find_assignment(sentence: str, people: NameRecogniser) -> tuple[str, str] | None:
    """Split "Website: Anna to update it" into any topic and a member's firm task."""
    for start in _AFTER_TOPIC.finditer(sentence[:_MAX_TOPIC]):
        task = sentence[start.end() :]
        verb = _ASSIGNS.search(task[:_MAX_SUBJECT])
        if verb and people.are_members(task[: verb.start()]):
            first_word = task[verb.end() - 1 :].partition(" ")[0]
            topic = sentence[: start.start()]
            is_doubtful = vocabulary.mentions(_NOT_FIRM, f"{topic} {first_word}")
            is_doubtful |= vocabulary.mentions(_ABOUT_THE_GROUP, task)
            return None if is_doubtful or is_announcement(task) else (topic, task)
    return None


def short_label(text: str, people: NameRecogniser) -> str:
    """Return the "Flyer" of "Flyer: half done", unless it is someone's name."""
    if label := SHORT_LABEL.match(text):
        return "" if people.is_person(label[1]) else label[1]
    topic, dash, _ = text.partition(" - ")  # notes in lower case
    return topic if dash and " " not in topic and is_usual_topic(topic) else ""


def only_noun(sentence: str, people: NameRecogniser) -> str:
    """Return what "it" may refer to: "the flyer", if a sentence names nothing else."""
    if label := short_label(sentence, people):
        return label
    nouns = _NOUN_PHRASE.findall(_PURPOSE.sub(r"\1", sentence[:_MAX_TOPIC]))
    return nouns[0] if len(nouns) == 1 else ""


def begins_with_agreement(sentence: str) -> bool:
    """Whether a sentence begins "Agreed to" or "Decided to", after any topic."""
    return bool(pattern(_AGREED_TO).match(fold_aligned(sentence)))


def reports_progress(text: str) -> bool:
    """Whether a list entry such as "the page is live" only says how things stand."""
    is_report = vocabulary.mentions(_PROGRESS, text[:_MAX_SUBJECT])
    # The first word of "Outline is done" only looks like a verb.
    is_instruction = starts_with_verb(text) and not re.match(r"\w+ (?:is|was) ", text)
    return is_report and not (is_instruction or _ASSIGNS.search(text))


def reports_work(text: str, people: NameRecogniser) -> bool:
    """Whether a list entry only says what a member did, as in "Anna sent it"."""
    match = _WORK.match(text)
    if match is None or gives_work(text):
        return False
    subject = match["subject"].strip()
    return subject.lower() in {"we", "everyone"} or people.are_members(subject)


def gives_work(text: str) -> bool:
    """Whether a text has a word such as "will" or "please", which may set a task."""
    return bool(_ASSIGNS.search(text)) or vocabulary.mentions(_NEW_WORK, text)


def reports_ongoing_work(text: str) -> bool:
    """Whether a text is like "Anna is working on the flyer"."""
    return vocabulary.mentions(_ONGOING, text)


def without_report(text: str, people: NameRecogniser) -> str:
    """Shorten "Anna got a quote and will order lunch" to the task and its owner."""
    promise = _PROMISE.fullmatch(text)
    if promise and people.are_members(promise[1]):
        return f"{promise[1]} will {promise[2]}"
    step = _NEXT_STEP.search(text)
    work = _WORK.match(text)
    if not (step and work and reports_work(text[: step.start()], people)):
        return text
    task = text[step.end() :]
    has_topic = work.start("subject") > 0
    if has_topic or vocabulary.mentions(vocabulary.REFERS_BACK, task):
        return text
    return f"{step['owner'] or work['subject']}{task}"


def reports_delay(text: str) -> bool:
    """Whether a list entry is like "Flyer: no news" or "Logos: still one missing"."""
    words = _SUBJECT_DELAYED if starts_with_verb(text) else _DELAY
    return vocabulary.mentions(words, text) and not _ASSIGNS.search(text)


def find_new_time(text: str) -> str:
    """Return the words that say when notes move a meeting to, if they do."""
    match = _NEW_TIME.search(find_meeting_change(text)[:_MAX_TOPIC])
    return match[1] if match else ""


def find_meeting_change(text: str) -> str:
    """Return the last sentence that may move or cancel a meeting, if there is one."""
    for line in reversed(text[-_CLOSING_TEXT:].split("\n")):
        if vocabulary.mentions(_MEETING_CHANGE, line):
            found = (
                s
                for s in split_statements(line)
                if vocabulary.mentions(_MEETING_CHANGE, s)
            )
            return next(found, line)
    return ""


def find_skipped_months(text: str) -> list[str]:
    """Return the months whose meetings notes call off: "No meeting in July"."""
    match = _NO_MEETING_IN.search(find_meeting_change(text))
    return re.findall(_MONTH, match[0].title()) if match else []


def find_all_present(text: str) -> list[str] | None:
    """Return the exceptions to "everyone was there", or None if notes don't say so."""
    match = _ALL_PRESENT.search(text[:_OPENING_TEXT])
    if match is None:
        return None
    absent = match["absent"] or ""
    return re.findall(rf"{CAPITALISED}(?: {CAPITALISED})*", absent) or absent.split()


def opens_with_all_present(text: str, clusters: int) -> bool:
    """Whether notes begin by saying that all came, apart from any exceptions."""
    match = _ALL_PRESENT.search(text[:_OPENING_TEXT])
    if match is None or match.start() > _MAX_TOPIC:
        return False
    if _LISTS_ABSENTEES.search(text[:_OPENING_TEXT]):
        return False
    # After a colon, it may be about anything: "Photos: all there".
    if match[0].startswith(":"):
        return False
    count = (match["count"] or str(clusters)).lower()
    return count == str(clusters) or NUMBER_WORDS.get(count) == clusters


def find_names_at_top(text: str) -> list[str]:
    """Return the names in an opening such as "Teams call with Anna and Piet"."""
    lines = plain_lines(text[:_MAX_TOPIC])
    lists = (
        names
        for sentence in chain.from_iterable(map(split_statements, lines))
        if not vocabulary.mentions(_NO_ROLL_CALL, sentence)
        for names in _SEVERAL_NAMES.findall(sentence)
    )
    found = (_BETWEEN_NAMES.split(names) for names in lists)
    return [name for names in found if names[1:] for name in names]


def find_speakers(text: str) -> list[str]:
    """Return the distinct names in phrases such as "Anna explained"."""
    subjects = (*_SPEAKER.findall(text), *_WELCOMED.findall(text))
    names = (name for each in subjects for name in _BETWEEN_NAMES.split(each))
    return [*dict.fromkeys(names)]
