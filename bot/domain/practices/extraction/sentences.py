"""Splits text into sentences, and picks those that report a result."""

import re
from collections.abc import Iterable, Sequence

from bot.domain.practices.extraction.vocabulary import fold

_END = re.compile(r"[.!?][\"”»)]?(?= +[\"“„«¿(]?(\w))")
_ABBREVIATED = re.compile(
    r"(?:\b(?:[^\W\d]|dr|prof|mr|mrs|ms|st|no|nr|ca|approx|vs|bzw|inkl|mio|mrd|mln|fig"
    r"|tys|env|rd|incl)|(?<![\w,.])\d\d?)$",
    re.IGNORECASE,
)
# The patterns below are matched against text in lower case without accents.
_FIGURE = re.compile(
    r"(?<![\w.,-])(?!(?:19|20)\d\d\b)\d|\b(?:half|halved|doubled|tripled|a third"
    r"|a quarter|halbiert|verdoppelt|drittel|moitie|mitad|dimezzat\w|gehalveerd)\b"
)
_CHANGE = re.compile(
    r"\b(?:reduced|reduction|fell|fallen|dropped|decreased|cut|saved|savings|increased"
    r"|improved|rose|risen|grew|shortened|halved|doubled|tripled|avoided|prevented"
    r"|fewer|faster|shorter|went (?:down|up)|down (?:by|from)|up (?:by|from)"
    r"|sank\w*|gesunken|gesenkt|senkte\w?|reduziert\w*|verringert\w*|verkurzt\w*"
    r"|stieg\w*|gesteigert|verbessert\w*|(?:ein)?gespart|halbiert|verdoppelt|weniger"
    r"|reduite?s?|baisse\w*|diminue\w*|augmente\w*|ameliore\w*|economise\w*|evite\w*"
    r"|reduj\w+|reducid\w+|reduccion|disminu\w+|mejor(?:o|aron|ado)|ahorr\w+|bajaron"
    r"|ridott\w|riduzione|diminui\w+|aumentat\w|migliorat\w|risparmi\w+|reduziu|reducao"
    r"|daalde\w?|gedaald|verminderd\w*|afgenomen|verbeterd\w*|bespaard\w*|minder"
    r"|zmniejsz\w+|spadl\w*|skroc\w+|snizil\w*|klesl\w*|faldt|faldet|reduceret|faerre"
    r"|minska(?:de|t)|farre|redusert|vahen\w+|sumazej\w+)\b"
)
_REACH = re.compile(
    r"\b(?:reached|achieved|trained|treated|enrolled|served|screened|benefited"
    r"|took part|taken part|participated|so far|to date|ha(?:s|ve) (?:been )?"
    r"(?:used|joined|helped|supported|completed|received)|now uses?"
    r"|erreicht\w*|geschult|teilgenommen|nahmen|bisher|bislang|inzwischen|seitdem"
    r"|ont (?:ete|beneficie|participe)|a permis|a ce jour|deja"
    r"|han (?:sido|participado)|se han|participaron|hasta la fecha|ha permitido"
    r"|hanno partecipato|sono stat[ie]|finora|ad oggi|foram|inmiddels|tot nu toe"
    r"|deelgenomen|dotychczas|skorzystal\w+|hittills|hidtil)\b"
)
_STATED = re.compile(
    r"\b(?:as a result|resulted in|the results? (?:is|was|were|show\w*)"
    r"|(?:evaluation|study|trial|pilot) (?:showed|found|shows|demonstrated)"
    r"|(?:evaluation|ergebnisse|studie) zeig\w+|im ergebnis|resultats montrent"
    r"|resultados (?:muestran|mostraron)|como resultado|risultati mostrano)\b"
)
_FUTURE = re.compile(
    r"\b(?:will|would|could|should|shall|may(?! \d)|might|aims?|aimed|goals?|targets?"
    r"|expect\w*|hopes?|plans? to|planned|intend\w*|objectives?|if|by 20[3-9]\d"
    r"|soll\w*|ziel\w*|geplant|erwartet\w*|konnte man|vise\w*|objectifs?|devr\w+"
    r"|souhait\w+|pourr\w+|attendus?|\w{3,}eront|permettra|sera|seran|objetivos?|pretende|preve"
    r"|espera\w*|permitira|obiettiv\w|mira|previst\w+|sara|saranno|zal|zullen|doel"
    r"|verwacht\w*|celem|bedzie|skal|ska|forvent\w+)\b"
)


def split(text: str) -> list[str]:
    """Return the sentences of a text. Each line or list item ends one too."""
    sentences = []
    for line in text.split("\n"):
        start = 0
        for end in _END.finditer(line):
            before = line[max(0, end.start() - 10) : end.start()]
            if not end[1].islower() and not _ABBREVIATED.search(before):
                sentences.append(line[start : end.end()].strip())
                start = end.end()
        sentences.append(line[start:].strip())
    return [sentence for sentence in sentences if sentence]


def leading(sentences: Sequence[str], limit: int) -> str:
    """Return as many sentences from the start as fit."""
    selected: list[str] = []
    for sentence in sentences:
        if len(_join([*selected, sentence])) > limit:
            break
        selected.append(sentence)
    while (
        selected
        and not selected[-1].startswith("- ")
        and selected[-1][-1] not in '.!?"”»)'
    ):
        selected.pop()  # it only introduces what did not fit
    return _join(selected)


def results(sentences: Sequence[str], limit: int) -> str:
    """Return the sentences that report what was achieved, as many as fit."""
    ranks = {text: _rank(text) for text in sentences if len(text) <= limit}
    selected: set[str] = set()
    for sentence in sorted(filter(ranks.get, ranks), key=lambda text: -ranks[text]):
        if sum(len(text) + 1 for text in selected) + len(sentence) <= limit:
            selected.add(sentence)
    return _join(text for text in ranks if text in selected)


def is_outlook(sentences: Sequence[str]) -> bool:
    """Return whether all the sentences are about the future."""
    return all(_FUTURE.search(fold(sentence)) for sentence in sentences)


def has_figure(text: str) -> bool:
    """Return whether a text contains a number or proportion other than a year."""
    return bool(_FIGURE.search(fold(text)))


def _rank(sentence: str) -> int:
    text = fold(sentence)
    if _FUTURE.search(text) or text.endswith(("?", ":")) or "://" in text:
        return 0
    if _FIGURE.search(text):
        return (
            3
            if _CHANGE.search(text)
            else 2 * bool(_REACH.search(text) or _STATED.search(text))
        )
    return int(bool(_STATED.search(text)))


def _join(sentences: Iterable[str]) -> str:
    text = ""
    for sentence in sentences:
        runs_on = text.endswith((".", "!", "?")) and not sentence.startswith("- ")
        text += (" " if runs_on else "\n") + sentence
    return text.lstrip()
