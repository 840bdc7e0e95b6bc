"""Heuristics for short texts: non-answers, sentences, stems, plans and language."""

import re
from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache

from bot.domain.common.sentences import split

# What people type to get past a field, in lower case and without punctuation.
_NON_ANSWERS = re.compile(
    r"|n a|na|no|none|nil|null|nothing|not|x+|tb[dac]|to ?do|later|idk|unknown|unsure"
    r"|no (?:idea|clue|data|info|information|comments?|results?|answer)"
    r"|not (?:known|sure|applicable|available|relevant)|(?:dont|do not) know"
    r"|(?:cant|cannot|too early to|hard to) (?:say|tell)|(?:see|same as) above"
    r"|to be (?:determined|confirmed|added|completed|written|defined)|to follow"
    r"|k a|keine(?: ahnung| angabe)?|unbekannt|weiss nicht|je ne sais pas|aucune idée"
    r"|sans objet|néant|no sé|no aplica|non so|geen idee|n ?v ?t|ved ikke|vet inte"
    r"|en tiedä|ei tea|nie wiem|não sei"
)
_FILLERS = re.compile(
    r"\b(?:i|we|have|yet|sorry|really|still|currently|unfortunately|so far|for now)\b"
)
_MAX_NON_ANSWER_LENGTH = 40
_WORD = re.compile(r"[^\W\d_]+")
_PUNCTUATION = re.compile(r"[\W_]+")
_APOSTROPHES = str.maketrans("", "", "'\u2019")
_DANGLING = re.compile(
    "a|an|the|and|or|but|of|to|for|with|by|from|than|that|which|because"
    "|into|between|their|our|its|is|are|was|were|has|have"
)
_SUBHEADING = re.compile(r"[A-Z]\w+(?: (?:[\w-]+|&|&amp;)){0,4}:?")
_LINK = re.compile(r"(?:https?://|www\.)\S", re.IGNORECASE)
_FILE_NAME = re.compile(r"\.(?:docx?|pdf|pptx?|xlsx?|eml|txt)\Z", re.IGNORECASE)
# Frequent words by language (ISO 639-1).
_FREQUENT = {
    "en": "the and of to for with is are was were that by from has have their in on it "
    "per",
    "de": "der die das und ist für mit von den ein eine wir werden nicht auf im zu "
    "sich in was dem des einen einem einer sind wird wurde wurden hat haben kann "
    "muss müssen soll sollen sollten auch aber oder als bei nach aus durch über um "
    "zum zur vom seit noch nur sehr mehr dass wenn wie es sie diese dieser dieses "
    "alle keine ohne unsere viele dabei damit jetzt bereits deutlich können",
    "fr": "le la les des et est pour une dans du avec nous sont sur aux qui de un "
    "on ont été ce cette ces au pas que leur",
    "es": "el la los las y es para una con del que por se en de un han más este esta",
    "it": "il la di che è per una con del della gli sono nel delle un e le in dei più",
    "pt": "os uma para com não são dos das que foi em de um da e",
    "nl": "het een van en voor zijn wordt niet op de te worden bij naar in is was "
    "dat deze ook heeft hebben",
    "da": "og af til er med på det som en ikke har der fra et",
    "no": "og av til er med på det som en ikke har fra et å",
    "sv": "och av till är med på det som en inte har för att ett",
    "fi": "ja että ovat sekä oli joka myös kanssa avulla ei tai voi",
    "et": "ja ning et mis kui oli ka või kes ei saab kaudu",
    "pl": "w z na się jest dla oraz nie że przez które są",
    "cs": "v se na je že jsou které pro nebo byl také",
    "ro": "și în este pentru cu din care sunt la de pe să",
    "hu": "az és hogy egy nem meg volt vagy által között",
    "lt": "ir yra kad su buvo iš bei į kaip apie",
    "lv": "un ir ar kas uz lai tiek arī vai pēc",
    "hr": "je u na se za su koji od da sa",
    "sl": "je v na se za ki od da ter z",
}
_VOCABULARIES = {code: set(words.split()) for code, words in _FREQUENT.items()}
_ALL_FREQUENT = set[str]().union(*_VOCABULARIES.values())
_SAMPLE_LENGTH = 600
# One foreign word proves nothing: English has "de facto" and "café".
_MIN_HITS = 2
_MIN_WORDS = 4
_LAST_LATIN = "\u024f"
_ONES = ("one", "two", "three", "four", "five", "six", "seven", "eight", "nine")
_TENS = ("twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety")
_BELOW_TWENTY = (
    *(*_ONES, "ten", "eleven", "twelve", "thirteen", "fourteen", "fifteen"),
    *("sixteen", "seventeen", "eighteen", "nineteen"),
)
NUMBER_WORDS = {word: number for number, word in enumerate(_BELOW_TWENTY, start=1)}
NUMBER_WORDS |= {word: 10 * number for number, word in enumerate(_TENS, start=2)}
NUMBER_WORDS |= {
    f"{ten}-{one}": NUMBER_WORDS[ten] + NUMBER_WORDS[one]
    for ten in _TENS
    for one in _ONES
}
SPELLED_NUMBER = "|".join(sorted(NUMBER_WORDS, key=len, reverse=True)).replace(
    "-", "[- ]"
)
# Short enough for "evaluated" and "evaluation" to match.
_STEM_LENGTH = 5
_ENDING = re.compile(r"(?<=...)(?:ies|ings?|ed|es|[esy])$")
_COMMON_WORDS = re.compile(
    r".{1,3}|about|after|also|been|before|between|both|each|from|have|into|more|most|"
    r"only|other|over|since|than|that|their|them|there|these|they|this|under|were|"
    r"what|when|where|which|while|will|with|would|years?|health|euro\w*|digital|"
    r"main|different|further|such|first|some|around|nearly|almost|every|within|"
    rf"across|cent|percent|hundred|thousand|[mb]illion|{SPELLED_NUMBER}"
)
PAST_TENSE = (
    r"\w+[^\We]ed|agreed|was|were|had|fell|rose|went|took|began|grew|made|met|held|ran|"
    r"cut|paid|spent|brought|got|gave|saw|won|built|sent|came"
)
_FUTURE = (
    r"\b(?:will|shall|(?:plans?|intends?|aims?|expects?|hopes?|wants?) to"
    r"|we plan|plans an?|takes place|our next|upcoming|forthcoming"
    r"|(?:is|are) (?:planned|planning|scheduled|expected|due|going to))\b"
)
_WHEN = (
    r"\b(?:in|by|for|during|until|before|from|throughout) "
    r"(?:(?:the )?(?:\w+ ){1,2}of |(?!the )\w+[ -])?20\d\d\b"
)
# A verb in the past takes the year for itself: "will extend what began in 2022".
_SAME_TENSE = rf"(?:(?!(?<!\bbe )(?<!\ba )(?<!\ban )\b(?:{PAST_TENSE})\b)[^;]){{0,200}}"
_PLAN = re.compile(
    rf"^{_SAME_TENSE}{_WHEN}{_SAME_TENSE}{_FUTURE}|{_FUTURE}{_SAME_TENSE}{_WHEN}",
    re.IGNORECASE,
)
_YEAR = re.compile(r"\b20\d\d\b")
_EARLIER_EDITION = re.compile(
    r"(?<!\bas in the )(?<!\blike the )(?<!\bsince the )(?<!\bthis )"
    r"\b(?:first|previous|earlier|last|last year['\u2019]s) (?:edition|paper)s?\b"
    r"(?!.*\b(?:(?<!of )this (?:edition|version|paper|one)"
    r"|now|still|describes|presents)\b)"
    r"|\b(?:we|group|edition|version|paper) "
    r"(?:has |have )?(?:no longer|drop|withdr[ae]w)",
    re.IGNORECASE,
)
_EMPHASIS = str.maketrans("", "", "*_")


def stems(text: str) -> set[str]:
    """Return the stems of a text's significant words."""
    return set(map(_stem, _WORD.findall(text.casefold()))) - {""}


@lru_cache(maxsize=8192)
def _stem(word: str) -> str:
    return "" if _COMMON_WORDS.fullmatch(word) else _ENDING.sub("", word)[:_STEM_LENGTH]


def is_about_earlier_edition(sentence: str) -> bool:
    """Whether a sentence is about what the paper used to say."""
    return bool(_EARLIER_EDITION.search(sentence))


def outdated_plans(text: str, this_year: int) -> list[str]:
    """Return the sentences that announce something for a year that has passed."""
    lines = (line for line in text.split("\n") if _YEAR.search(line))
    return [
        sentence
        for sentence in _plain_sentences(lines)
        if max(map(int, _YEAR.findall(sentence)), default=this_year) < this_year
        and _PLAN.search(sentence[:_SAMPLE_LENGTH])
    ]


def _plain_sentences(lines: Iterable[str]) -> Iterator[str]:
    for line in lines:
        yield from sentences(line.translate(_EMPHASIS))


def is_answer(text: str) -> bool:
    """Whether a field has real content, unlike "n/a", "no idea" or "?"."""
    if len(text) > _MAX_NON_ANSWER_LENGTH:
        return True
    words = _PUNCTUATION.sub(" ", text.translate(_APOSTROPHES)).casefold()
    return not _NON_ANSWERS.fullmatch(" ".join(_FILLERS.sub("", words).split()))


def repeats(short: str, long: str) -> bool:
    """Whether a text is just the start of another, possibly truncated."""
    start = " ".join(short.rstrip(". …").casefold().split())
    return " ".join(long[: 2 * len(short)].casefold().split()).startswith(start)


def is_covered(text: str, *others: str) -> bool:
    """Whether every sentence of a text is also a sentence of one of the others."""
    present = {
        sentence.rstrip(".") for other in others for sentence in sentences(other)
    }
    return all(sentence.rstrip(".") in present for sentence in sentences(text))


def sentences(text: str) -> list[str]:
    """Split running text into sentences, ignoring its line breaks."""
    return split(" ".join(text.split()))


def subheadings(lines: Sequence[str]) -> set[str]:
    """Return the lines such as "Why we started"; several in a row are a list.

    Stricter than `practices/extraction/outline.py`, whose guesses an author reviews.
    """
    filled = [line.strip() for line in lines if line.strip()]
    return {
        line
        for before, line, after in zip(["", *filled], filled, filled[1:], strict=False)
        if _is_heading_like(line)
        and not any(map(_is_heading_like, (before, after)))
        and not after[0].islower()
    }


def _is_heading_like(line: str) -> bool:
    if line.startswith("We ") and line.endswith(":"):  # it introduces a list
        return False
    # "We met with" is the start of a wrapped sentence.
    last_word = line.rpartition(" ")[2]
    return bool(_SUBHEADING.fullmatch(line)) and not _DANGLING.fullmatch(last_word)


def is_cut_off(text: str) -> bool:
    """Whether a text stops mid-sentence; a missing full stop is not enough."""
    text = text.rstrip()
    last = text[-20:].rpartition(" ")[2]
    is_open = text.endswith(("…", "...", ",", ";", ":", "(", " -"))
    return is_open or _DANGLING.fullmatch(last) is not None


def is_link(title: str) -> bool:
    """Whether a title contains a URL or is a file name."""
    return bool(_LINK.search(title) or _FILE_NAME.search(title))


def foreign_sentences(text: str, language: str) -> list[str]:
    """Return the sentences that are clearly in another language."""
    all_sentences = _plain_sentences(text.split("\n"))
    return [sentence for sentence in all_sentences if is_foreign(sentence, language)]


def is_foreign(text: str, language: str) -> bool:
    """Whether a text is clearly in another language; False if unsure."""
    language = language.partition("-")[0].lower()
    words = _WORD.findall(text[:_SAMPLE_LENGTH])
    if language not in _FREQUENT or not words:
        return False
    if sum(word[0] > _LAST_LATIN for word in words) > len(words) / 2:
        return True
    # Skip capitalised words after the first: they are names ("La Paz") or acronyms.
    common = [words[0].lower(), *(word for word in words[1:] if word.islower())]
    own = _VOCABULARIES[language]
    foreign = [word for word in common if word in _ALL_FREQUENT and word not in own]
    other = _likeliest_vocabulary(foreign)
    other_hits = len(other.intersection(foreign))
    # A word of both languages, such as "in", counts for neither.
    own_hits = sum(word in own and word not in other for word in common)
    if other_hits >= _MIN_HITS and other_hits > 2 * own_hits:
        return True
    # Finnish, Estonian or Hungarian have few short words, but many accents.
    accented = sum(not word.isascii() for word in common)
    is_english = language == "en" and len(words) >= _MIN_WORDS
    return is_english and not own_hits and accented + other_hits >= _MIN_HITS


def _likeliest_vocabulary(words: list[str]) -> set[str]:
    if not words:
        return set()
    return max(_VOCABULARIES.values(), key=lambda known: len(known.intersection(words)))
