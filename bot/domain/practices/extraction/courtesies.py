"""Finds the sentences of an email that speak to its reader and not of the practice."""

import re

from bot.domain.common.capitals import capitalised
from bot.domain.common.sentences import sentence_spans, split
from bot.domain.practices.extraction.outline import is_item, sections_of
from bot.domain.practices.extraction.sentences import has_figure, is_finished
from bot.domain.practices.extraction.vocabulary import topic_of

_SENDER = r"\bI(?: am|.m| would be)? "
# Most courtesies open a clause, unlike the same words in "Carers feel free to ask".
_CLAUSE = rf"(?:(?:^|[,\u2013-] )(?:but |just |so )?|\bplease |{_SENDER})"
_POLITE = (
    rf"{_CLAUSE}(?:sorry|apologies|excuse me|(?:many )?thanks(?! to)|thank you"
    r"|feel free|hope (?:all|I|it|that|the|this|you)|(?:\w+ to )?see you)"
    r"|\bfor the (?:white ?paper|paper(?=\W*$|,))"
)
_INTRODUCES = re.compile(
    rf"(?i)(?:{_POLITE}|{_CLAUSE}(?:please|kindly|enclosed|attached|below (?:is|you)"
    r"|here(?: is| are| comes| goes| our| it is| you go|.s)|(?:a )?quick one"
    r"|anbei|voici|(?:happy|pleased) to (?:contribute|present|share|submit))"
    r"|\b(?:(?:see|find|text)(?: \w+){,4} below|happy new year"
    r"|I(?: am|.m)? (?:send|copy|write|writing|pass)(?:ing)? (?:you|here|our)"
    r"|you (?:asked|will find|are well)|your (?:call|headings|questions|request)"
    r"|(?:would|.d) like to (?:contribute|present|propose|put forward|share|submit)"
    r"|from (?:us|our side)(?=\W*$|,)))\b"
)
_CLOSES = re.compile(
    rf"(?i)(?:{_POLITE}|{_CLAUSE}(?:(?:do not|don.t) hesitate|(?:any|for) questions?"
    r"|look(?:ing)? forward|shout if|tell me|wish you|take care(?=\W*$)"
    r"|(?:can|could) you|have a (?:good|great|lovely|nice))"
    rf"|(?:^|{_SENDER})(?:happy|glad) to"
    r"|\b(?:let (?:me|us) know|please (?:add|confirm|contact|get in|list|send)"
    r"|if you (?:need (?:any|more)\w*|have (?:any )?questions|would like(?! to))"
    r"|you can (?:correct|cut|edit|shorten)|your (?:comments|disposal|feedback)))\b"
)
_TIME_OFF = "(?:holiday|vacation|weekend|trip|summer|sun|break)s?"
_SMALL_TALK = (
    r"(?:happy|merry) (?:christmas|easter|holidays|new year)(?: to (?:all|you).*)?"
    r"|(?:\w+ )?greetings from (?:\w+ ){,2}\w+"
    r"|it(?: is|.s) (?:\w+ )?(?:freezing|raining|snowing|sunny) here(?: in \w+)?"
    rf"|I(?: am|.m) (?:just )?back from (?:my )?{_TIME_OFF}"
    r"|I (?:missed|can.?t \w+|cannot \w+) the (?:last|next) (?:call|meeting)"
    r"|welcome back|long time (?:no see|since we \w+)"
)
# Unlike the phrases above, these are personal wherever in an email they stand.
_PERSONAL = re.compile(
    r"(?i)(?:(?:and|also|anyway|by the way|first of all|just|please|you can) )*"
    r"(?:how (?:are (?:you|things)(?= and| doing|\W*$)|is (?:your|the) family)"
    rf"|(?:how was|enjoy) (?:your|the) {_TIME_OFF}"
    r"|(?:did you have a (?:good|nice)|are you (?:coming|back))(?=.*\?)"
    r"|(?:I )?hope (?:you(?! can| will)|your|all is|.*(?:are|is|went|you) well\W*$)"
    r"|(?:\w+ ){,3}(?:good|great|lovely|nice) (?:to )?(?:see|meet|talk|hear).{,9} you"
    r"|(?:I am )?(?:sorry|apologies) (?:for|that I)|congrat\w+ (?:on|to) (?:the|your)"
    r"|(?:call|ring|phone|write|contact|reach) me(?= (?:anytime|at|if|on)|\W*$)"
    r"|give me a (?:call|ring)|(?:we )?see (?:you|us) (?:at|in|next|on|soon)|talk soon"
    r"|(?:give )?(?:my |best )*(?:greetings|regards) to(?!.* (?:is|are) )|safe travels"
    r"|say (?:hello|hi) to|good luck with|all the best (?:for|to)"
    rf"|(?:{_SMALL_TALK})\W*$)(?!\w)"
)
_CLAUSE_END = re.compile(r",? (?:[\u2013-]|but|because|and(?= we| our)) |[,;] ")
# These clauses may go with a personal remark, but are none on their own.
_ASIDE = re.compile(r"(?i)if .*|\w*\W*|by the way.?|I (?:am|was) .*(?:away|holiday).*")
_PRIVATE_FIGURE = re.compile(r"\+\d[\d ]+|\d(?:\d?(?:st|nd|rd|th)| days| weeks)\b")
_QUOTES = re.compile(r"(?i)\b(?:asks|says|reads)\b|[\"“„«][^\"“”»]*$")
# These may also be part of the story, so they only count apart from it.
_MAY_BE_POLITE = re.compile(
    r"(?i)\b(?:(?<!phase )(?<!type )I(?=['\u2019 ])|me|the following|if needed"
    r"|please|forward to|you(?=.*\?$))\b"
)
_NAMES_PRACTICE = re.compile(
    r"(?i)\bour (?:good |best )?(?:contribution|example|practice)"
)
_STEM = re.compile(
    r"\b(?!about|clust|could|digit|examp|group|other|paper|pract|their|there|which|would)"
    r"[^\W\d]{5}"
)
_ADVICE = re.compile(
    r"(?i)\b(?:advi[cs]e|copy|learn\w*|lessons?|recommend\w*|tips?"
    r"|I would(?! be| like)|forgot to (?:add|mention|say))\b"
)
_AS_PROMISED = re.compile(
    r"(?i)\s*as (?:agreed|discussed|mentioned|promised|requested)[^,.\n]{,40}[,.]"
)
_TEXT = r"(?:[^.!?:\n]|(?<=\d)\.|[.!?:](?=\S))"
_SENTENCE = re.compile(rf"\s*+({_TEXT}{{1,200}}+(?:[.!?:]|(?!.)))")
_PARAGRAPH = re.compile(r"\s*+.{1,300}(?<=[.!?:])\n")
_OWN_CLAUSE = re.compile(r", (?=we |our )(?!we(?: woul|.)d like)")
_REFERS_BACK = re.compile(r"\s*(?:It|They|Its|Their) ")
_MAX_NOTE_LENGTH = 400
_MAX_QUOTE_LENGTH = 1000
_DAY = re.compile(r"\b\d\d?(?:\.|st|nd|rd|th)? [A-Z]")
_FROM_US = "(?:(?:from|for) us|from our side|for the (?:white )?paper)"
_OUR_PRACTICE = (
    r"(?:(?:(?:I|we)(?: want| would like|.d like) to (?:share|submit)"
    r"|here(?: is|.s)|this is) (?:a|my|our)|our) (?:good |best |new )?practice"
    rf"(?: {_FROM_US})?"
)
_SOMETHING_FROM_US = (
    rf"(?:something|here(?: is|.s)|an example|one)(?: \w+){{,12}} {_FROM_US}"
)
_APOLOGY = r"sorry (?:for (?:the )?(?:delay|late reply)|it(?: i|.)s (?:so )?late)"
_OPENING_APOLOGY = re.compile(
    rf"(?i)^(?:(?:hi|hello|dear) (?:all|everyone)[,!] )?{_APOLOGY}[.!] ++(?=\S)"
)
_WISH_TO_SHARE = re.compile(
    rf"(?i)^(?:(?:{_OUR_PRACTICE}|{_SOMETHING_FROM_US})(?: ?:| [-\u2013])"
    rf"|(?!our){_OUR_PRACTICE}(?:[,.] {_APOLOGY})?\.)\s++(?=\S)"
)


def without_wish(text: str) -> str:
    """Remove an opening such as "Here is our practice:", which needs no greeting."""
    rest = _WISH_TO_SHARE.sub("", _OPENING_APOLOGY.sub("", text))
    return text if rest == text else capitalised(rest)


def end_of_introduction(text: str) -> int:
    """Return where sentences such as "As promised, here is our example." end."""
    end = promise.end() if (promise := _AS_PROMISED.match(text)) else 0
    first = _PARAGRAPH.match(text, end)
    if first and _is_note(first[0], text[first.end() :]):
        return first.end()
    while end < _MAX_NOTE_LENGTH and (sentence := _SENTENCE.match(text, end)):
        own = _OWN_CLAUSE.search(text, end, sentence.end())
        stop = own.end() if own else sentence.end()
        words = text[end:stop].strip()
        rest = text[stop:]
        paragraph = text[end:].lstrip().partition("\n")[0]
        is_polite = _is_polite(words, paragraph, rest, _INTRODUCES)
        is_subject = _REFERS_BACK.match(rest) and not words.endswith(":")
        if not _is_personal(words) and (is_subject or not is_polite):
            break
        end = stop
    return end


def _is_note(paragraph: str, rest: str) -> bool:
    """Whether a whole paragraph only introduces the title or the label below it."""
    if _has_heading(paragraph) or _has_fact(paragraph):
        return False
    if not _has_heading(rest.lstrip().partition("\n")[0]):
        return False
    signs = (_INTRODUCES, _MAY_BE_POLITE, _NAMES_PRACTICE)
    return any(sign.search(each) for each in split(paragraph) for sign in signs)


def start_of_farewell(text: str) -> int:
    """Return where sentences such as "Let me know if you need more." begin."""
    start = len(text)
    for begin, end in reversed([*sentence_spans(text)]):
        sentence = text[begin:end]
        above = text[:begin]
        is_answer = is_item(sentence) or not ends_statement(above)
        if is_answer or len(text) - begin > _MAX_NOTE_LENGTH:
            break
        paragraph = text[:end].rpartition("\n")[2]
        if _ADVICE.search(sentence) or not _is_polite(
            sentence, paragraph, above, _CLOSES
        ):
            break
        start = begin
    return start


def split_remarks(text: str) -> tuple[str, list[str]]:
    """Take sentences such as "How was your holiday?" out of an email's text."""
    remarks: list[str] = []
    for begin, end in reversed([*sentence_spans(text)]):
        if not _is_personal(text[begin:end]):
            continue
        # Searching a whole paragraph for each remark would take quadratic time.
        above = text[:begin][-_MAX_QUOTE_LENGTH:]
        is_quoted = _QUOTES.search(above.rpartition("\n")[2])
        is_answered = text.startswith("? ", end - 1) and text[end + 1 :][:1].isalpha()
        if ends_statement(above) and not (is_quoted or is_answered):
            remarks.insert(0, text[begin:end])
            text = text[:begin] + text[end:].lstrip(" ")
    return text.rstrip(), remarks


def is_courtesy(words: str, story: str) -> bool:
    """Whether some words below a story are only for the reader."""
    above = f"{story}\n\n"
    rest, _ = split_remarks(above + words)
    return start_of_farewell(rest) <= len(above)


def _is_personal(sentence: str) -> bool:
    """Whether a sentence has nothing but words for the reader in person."""
    clauses = _CLAUSE_END.split(sentence)
    others = [each for each in clauses if not _PERSONAL.match(each)]
    is_personal = others != clauses and all(map(_ASIDE.fullmatch, others))
    return is_personal and not _has_fact(_PRIVATE_FIGURE.sub("", sentence))


def _is_polite(
    sentence: str, paragraph: str, story: str, phrases: re.Pattern[str]
) -> bool:
    """Whether a sentence is a courtesy; ``paragraph`` is what is left of its own."""
    label, colon, _ = sentence.partition(":")
    is_labelled = colon and (topic_of(label) not in {"", "kind"} or "says" in label)
    if _has_fact(sentence) or is_labelled:
        return False
    if phrases.search(sentence):
        return True
    if len(paragraph) > _MAX_NOTE_LENGTH:
        return False
    others = (each for each in split(paragraph) if not phrases.search(each))
    is_apart = all(map(_MAY_BE_POLITE.search, (sentence, *others)))
    return is_apart and _is_unrelated(sentence, story)


def _is_unrelated(remark: str, story: str) -> bool:
    """Whether two texts have no longer word in common."""
    first, second = (_STEM.findall(text.casefold()) for text in (remark, story))
    return {*first}.isdisjoint(second)


def _has_heading(text: str) -> bool:
    return any(section.heading for section in sections_of(text))


def _has_fact(text: str) -> bool:
    return has_figure(_DAY.sub("", text)) or "://" in text or "www." in text


def ends_statement(text: str) -> bool:
    """Whether a text ends with a sentence or a list, and so not with a heading."""
    last_line = text.rstrip().rpartition("\n")[2]
    return is_finished(last_line) or is_item(last_line) or ": " in last_line
