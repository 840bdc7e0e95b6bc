"""The grammar of all slash commands: command words, a record's number, and the rest."""

import re
from calendar import month_abbr, month_name
from collections.abc import Collection, Iterator
from itertools import product
from typing import NamedTuple

from bot.domain.common.command_words import COMMENT, Takes, Wording
from bot.domain.common.dates.tokeniser import tokenise
from bot.domain.common.dates.tokens import encode, grammar
from bot.domain.common.files.content import is_content

# The letter of each command's records, and what people call them.
_SUBJECTS = {
    "/action": ("A", "action items?|actions?|tasks?|to-?dos?|items?"),
    "/decision": ("D", "decisions?"),
    "/meeting": ("M", "meetings?"),
    "/practice": ("P", "(?:best |good )?practi[cs]es?|submissions?"),
    "/sig": ("", "group"),
    "/whitepaper": ("", "(?:white ?)?paper"),
}
# After these, any text describes a new record.
_TAKE_CONTENT = {"/action", "/decision", "/practice"}
_FILLER = re.compile(r"please|pls|the|an?|is|are|as|of|for|from|to|me|new")
_WORD = re.compile(r"(?i)[\s:,-]*([a-z]+)(?=[:,.!?]*(?:\s|$))")
# "action plan" is content, but "action for Anna" is not.
_NOUN_END = r"(?![\w'-])(?! (?!(?:for|from|of|on|about|to|by|due|as)\b)(?-i:[a-z]))"
_DIGITS = r"(?:\d{1,3}|(?<=-)\d{4,9})(?=[,:;.!?]*(?:\s|$))"
_BARE_LIST = re.compile(r"\s*#?\d+(?:(?:, ?| and | )#?\d+)+(?=$| (?:are |as )?done)")
_NEXT = re.compile(r"(?i) next(?: (?:meeting|one|call)\b|(?= to |$))")
_MORE_NUMBERS = re.compile(r"(?i)\W*(?:and |to )?(?:[a-z]-?)?\d")
_SEPARATOR = re.compile(r"^[.,:;!?\u2013\u2014-]+(?:\s+|$)")
# "3 interviews", "2 new members", "1 slide by Friday"
_COUNTED = re.compile(
    r"(?!(?:to|add|due|not?|we|it|in|as|because|two|three) )"
    r"(?:[a-z-]+ )?(?:(?!thanks)[a-z-]{3,}s|people|min|[a-z]+ by)\b"
)
_DATE = grammar("TIME | [NUMBER ORDINAL] OF? [MONTH UNIT]")
_DESCRIBED = grammar(
    "[THE OF FROM ON CONNECTOR NUMBER ORDINAL MEETING THIS_OR_NEXT]*"
    "[LAST MONTH WEEKDAY RELATIVE_DAY] ([^OTHER]*$)?"
)
_MONTH = rf"(?:\d\d?\w* )?(?:{'|'.join([*month_name[1:], *month_abbr[1:]])})"
# "Budget for the March meeting" is not a topic of the next one.
_NAMES_MEETING = re.compile(
    rf"(?i)\b(?:to|for|on) (?:the )?(?:{_MONTH} meeting|meeting (?:of|on|in) {_MONTH})"
    rf"|^(?:(?:to|for) )?{_MONTH}(?: meeting)?(?: ?:| add )"
    r"|^(?:(?:of|for|on|the) )*\d\d?[./]\d[\d./]*(?:$| ?:| add )"
)
_QUESTION = re.compile(
    r"(?i)(?:what|which|who|when|where|how|is)"
    r"(?:(?:\W?s| is| are| was| do| did| has| have| many)\b[^.\n]{,60}"
    r"|\b[^.\n]{,80}\?)"
    r"|what (?:I have|I need|I must|needs)\b.{,30}|(?:any|are there|do we).{,60}\?"
)
# A number near the start marks a command, however long: "Reject P-7 because…".
_EARLY_NUMBER = re.compile(r"(?s).{,17}\b[A-Za-z]-\d")
# Words that add nothing to a command, and aren't worth quoting as unused.
_IMPLIED = re.compile(
    r"(?i)(?:\b(?:please|pls|thanks|now|the|an?|my|from|edited|version|document|file"
    r"|word|pdf)\b\W*)+"
)
_MAX_WORDS = 8
_DATE_LENGTH = 40


class Route(NamedTuple):
    """A wording, and the subcommand that it leads to."""

    subcommand: str
    takes: Takes
    wording: Wording


class CommandLine(NamedTuple):
    """What a line means, in Slack's markup; free text has no subcommand."""

    subcommand: str | None
    arguments: str = ""
    unused: str = ""
    note: str = ""
    request: str = ""


class _Split(NamedTuple):
    """One way to divide a line; ``may_count`` means that its number may be a figure."""

    phrase: str = ""
    number: str = ""
    rest: str = ""
    may_count: bool = False


def is_question(text: str) -> bool:
    """Whether free text asks something, rather than describing a new record."""
    return bool(_QUESTION.fullmatch(text))


class Grammar:
    """The wordings of one slash command."""

    def __init__(self, command: str) -> None:
        self._letter, self._nouns = _SUBJECTS.get(command, ("", command))
        self._command = command
        self._takes_content = command in _TAKE_CONTENT
        self._marker = rf"(?:(?:{self._nouns}) #?|#|no\. ?|{self._letter}-?)"
        self._routes: dict[str, list[Route]] = {}

    def add(self, route: Route) -> None:
        """Add a route; those with a condition are tried first, then the earliest."""
        verbs = {"", *route.wording.after.split(", ")}
        for verb, words in product(verbs, route.wording.words.split(", ")):
            phrase = ""
            for word in f"{verb} {words}".split():
                phrase = _extended(phrase, word)
            routes = self._routes.setdefault(phrase, [])
            routes.append(route)
            routes.sort(key=lambda each: not each.wording.then)

    def interpret(
        self, text: str, names: Collection[str], *, takes_pasted_text: bool = False
    ) -> CommandLine:
        """Decide what a line is, given the ``names`` of the subcommands.

        The order is: pasted text, a wording, a subcommand's name, a call for help.
        Anything else is free text, which is a sentence or describes a new record.
        """
        word = text.split(maxsplit=1)[0] if text else ""
        rest = text.removeprefix(word).lstrip()
        named = CommandLine(word.lower(), rest) if word.lower() in names else None
        worded = None if named and not rest else self.read(text)
        is_prose = word.istitle() and is_content(text) and not _EARLY_NUMBER.match(text)
        is_new_record = worded and worded.subcommand == "" and not named
        if takes_pasted_text and is_prose and not is_new_record:
            return CommandLine(None, text)
        is_help = word.lower() in {"", "help", "--help", "?"} and not is_prose
        return worded or named or CommandLine("help" if is_help else None, text)

    def read(self, text: str) -> CommandLine | None:
        """Read a line by its longest run of command words that fits the rest."""
        for split in reversed([*self._splits(text)]):
            for route in self._routes.get(split.phrase, ()):
                follow = _free_text if route.wording.is_free_text else self._follow
                if line := follow(route, split, text):
                    return line
        if self._command == "/decision" and (
            is_question(text) or re.match(r"D-\d+:? [a-z]", text)
        ):
            return CommandLine(None, text, request=f"{self._command} {text}")
        return None

    def _splits(self, text: str) -> Iterator[_Split]:
        """Yield the line divided after each of its first words."""
        split = _Split(rest=text)
        yield split
        for _ in range(_MAX_WORDS):
            rest = split.rest
            if numbered := self._take_number(split):
                split = numbered
            elif noun := re.match(rf"\s+(?:{self._nouns}){_NOUN_END}", rest):
                split = split._replace(rest=rest[noun.end() :])
            elif word := _WORD.match(rest):
                phrase = _extended(split.phrase, word[1].lower())
                is_filler = phrase == split.phrase
                split = split._replace(phrase=phrase, rest=rest[word.end() :])
                if is_filler and split.rest:
                    continue
            else:
                return
            yield split._replace(rest=split.rest.strip())

    def _take_number(self, split: _Split) -> _Split | None:
        rest = split.rest
        if split.number or not self._letter:
            return None
        if self._letter == "M" and (match := _NEXT.match(rest)):
            return _Split(split.phrase, "next", rest[match.end() :])
        if self._letter == "A" and (match := _BARE_LIST.match(rest)):
            numbers = ", ".join(f"A-{n}" for n in re.findall(r"\d+", match[0]))
            return _Split(split.phrase, numbers, rest[match.end() :])
        match = re.match(rf"(?i)\s*({self._marker})?({_DIGITS})", rest)
        if not match or (not match[1] and _DATE.match(_date_tokens(rest))):
            return None
        number = f"{self._letter}-{match[2]}"
        if (match[1] or "").upper() == self._letter:
            number = match[0].strip()  # the handler reads "A1 A2" by its first number
        return _Split(split.phrase, number, rest[match.end() :], not match[1])

    def _follow(self, route: Route, split: _Split, text: str) -> CommandLine | None:
        """Return the line that a route makes of a split, if it fits."""
        condition = re.match(route.wording.then, split.rest, re.IGNORECASE)
        if not condition:
            return None
        first_word = text.partition(" ")[0]
        is_own_name = first_word.lower() == route.subcommand == split.phrase
        if route.takes not in {Takes.TEXT, Takes.NOTHING}:
            if self._is_content(route, split, is_own_name=is_own_name):
                return None
            return self._about_record(route, split, text, is_own_name=is_own_name)
        # "Add logos" starts a sentence, unlike "add logos" and "Add Draft the survey".
        is_sentence = first_word.istitle() and split.rest[:1].islower()
        loses_words = not route.subcommand or route.takes is Takes.NOTHING
        if split.number or (is_sentence and loses_words and not is_own_name):
            return None
        if skipped := condition.groupdict().get("skip"):
            split = split._replace(rest=split.rest.removeprefix(skipped).lstrip())
        elif is_own_name and route.takes is Takes.TEXT:
            split = split._replace(rest=text[len(first_word) :].strip())
        return _line(route, split)

    def _is_content(self, route: Route, split: _Split, *, is_own_name: bool) -> bool:
        """Whether a line only looks like a command about a record."""
        is_figure = bool(split.may_count and _COUNTED.match(split.rest))
        if route.takes is Takes.NUMBER_AND_TOPIC:
            return is_figure
        if is_own_name or not self._takes_content:
            return False
        # Neither "2 done?" nor "2 start on Monday" may change anything.
        is_name_only = route.wording == Wording(route.subcommand)
        goes_on = is_name_only and not re.match(COMMENT, split.rest)
        return is_figure or goes_on or split.rest.endswith("?")

    def _about_record(
        self, route: Route, split: _Split, text: str, *, is_own_name: bool
    ) -> CommandLine | None:
        has_topic = route.takes is Takes.NUMBER_AND_TOPIC
        if split.number or not split.rest:
            return _line(route, split)
        if numbered := self._take_last_number(split):
            return _line(route, numbered)
        if self._takes_content:
            return CommandLine(route.subcommand, split.rest) if is_own_name else None
        is_argument = re.match(r"(?i)(?:to|because|by) |<?http", split.rest)
        described = _DESCRIBED.match(_date_tokens(split.rest))
        is_dated = described and (described.lastindex or not has_topic)
        is_named = route.subcommand == "agenda" and _NAMES_MEETING.search(split.rest)
        if is_named or (is_dated and not is_argument):
            return CommandLine(None, text)  # "cancel the March meeting" is a sentence
        if is_own_name or is_argument or has_topic:
            return _line(route._replace(takes=Takes.TEXT), split)
        return None

    def _take_last_number(self, split: _Split) -> _Split | None:
        """Read "@Anna to 3", "yes 2" and "EHDS update for meeting 2"."""
        start = rf"(<@[^>]*>|yes|no|maybe) (?:to |for )?{self._marker}?"
        if not self._takes_content:
            start += rf"|([^.:\n]*) (?:to|for|about) {self._marker}"
        match = re.fullmatch(rf"(?i)(?:{start})(?P<number>\d+)", split.rest)
        if not match:
            return None
        number = f"{self._letter}-{match['number']}"
        return _Split(split.phrase, number, match[1] or match[2])


def _free_text(route: Route, split: _Split, text: str) -> CommandLine | None:
    fits = re.match(rf"(?i){split.phrase}\s+(?:{route.wording.then})", text)
    return CommandLine(None, text) if fits and not split.number else None


def _extended(phrase: str, word: str) -> str:
    """Add a word to a phrase, unless it is a filler."""
    is_command = not phrase and word in {"me", "new"}
    if _FILLER.fullmatch(word) and not is_command:
        return phrase
    return f"{phrase} {word}".strip()


def _date_tokens(text: str) -> str:
    return encode(tokenise(re.sub(r"['\u2019]s\b", "", text[:_DATE_LENGTH])))


def _line(route: Route, split: _Split) -> CommandLine:
    rest = _SEPARATOR.sub("", split.rest)
    number = "" if split.number == "next" and rest else split.number
    unused = ""
    is_remark = route.takes is Takes.NUMBER and split.rest.startswith(":")
    if number and not is_remark and _MORE_NUMBERS.match(split.rest):
        rest = split.rest  # its punctuation tells a list of numbers from a comment
    elif route.takes in {Takes.NOTHING, Takes.NUMBER}:
        unused = "" if _IMPLIED.fullmatch(rest) else rest
        rest = ""
    arguments = " ".join(filter(None, (number, route.wording.adds, rest)))
    request = route.wording.request.format(arguments)
    return CommandLine(route.subcommand, arguments, unused, route.wording.note, request)
