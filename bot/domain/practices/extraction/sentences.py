"""Picks the sentences that report a result."""

import re
from collections.abc import Iterable, Sequence
from itertools import pairwise

from bot.domain.common.folding import fold
from bot.domain.common.sentences import split

# The patterns below are matched against text in lower case without accents.
_FIGURE = re.compile(
    r"(?<![\w.,-])(?!(?:19|20)\d\d\b)\d|\b(?:half|halved|doubled|tripled|a third"
    r"|a quarter|halbiert|verdoppelt|drittel|moitie|mitad|dimezzat\w|gehalveerd)\b"
)
_CHANGE = re.compile(
    r"\b(?:reduced|reduction|fell(?! (?:asleep|ill|short))|fallen"
    r"|dropped|decreased|cut|saved|savings|increased"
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
    r"\b(?:as a result|the results? (?:is|was|were|show\w*)"
    r"|(?:evaluation|our \w+|pilot) (?:showed|found|shows|demonstrated)"
    r"|(?:evaluation|ergebnisse) zeig\w+|im ergebnis|resultats montrent"
    r"|resultados (?:muestran|mostraron)|como resultado|risultati mostrano)\b"
)
_LED_TO = re.compile(
    r"\b(?:resulted in|led to|(?:study|trial) (?:showed|found|shows))\b"
)
_RISE = re.compile(
    r"\b(?:increased|rose|risen|grew|doubled|tripled|went up|up (?:by|from)|stieg\w*"
    r"|verdoppelt|augmente\w*|aumentat\w)\b"
)
_HARM = re.compile(
    r"\b(?:deaths?|mortality|cases|costs?|spending|prevalence|incidence|admissions"
    r"|waiting|demand|population|diseases?|injuries|kosten|falle|deces|muertes)\b"
)
# The subject is the practice or its authors.
_OWN = re.compile(
    r"\b(?:we|our|wir|unser\w*|nous|notre|nos|nuestr\w+|nostr\w|wij|onze|pilot\w*"
    r"|(?:the|this|das|le|ce|el|il|het) (?:pro[jgy]e[ck]?t+o?|program\w*|servi[cz]\w+"
    r"|initiative|platform|practice|scheme|app))\b"
)
_CITATION = re.compile(
    r"\b(?:according to|(?:research|stud(?:y|ies)|surveys?|reports?|data|figures)"
    r" (?:\w+ )?(?:by|from|in the journal|suggests?)|studies|research (?:shows|has)"
    r"|et al|sources?:|statistics|inspired by|modell?ed on|(?:model|idea) (?:\w+ )?from"
    r"|(?:reported|found|estimated|estimates|shown) that"
    r"|published (?:in|by)|laut|zufolge|quelle:|nach (?:dem )?vorbild|selon|d'apres"
    r"|segun|secondo|volgens|wedlug)(?!\w)"
)
_STATISTIC = re.compile(
    r"\b(?:nationally|nationwide|national average|worldwide|globally|in (?:europe"
    r"|the (?:eu|world))|(?:each|every) year|estimated|weltweit|bundesweit|jedes jahr"
    r"|chaque annee|dans le monde|cada ano|ogni anno)\b"
)
# A question, an introduction, a link, or a footer or table row.
_NO_STATEMENT = re.compile(r"[?:]$|://| \| ")
_SOURCE = re.compile(r"(?:sources?|quellen?|fuentes?|fonte|bron) ?:", re.IGNORECASE)
_NOTE_MARK = re.compile(r"\[\d+\]")
_FUTURE = re.compile(
    r"\b(?:will|would|could|should|shall|may(?! \d)|might|aims?|aimed|goals?|targets?"
    r"|expect\w*|hopes?|plans? to|planned|intend\w*|objectives?|if|by 20[3-9]\d"
    r"|soll\w*|ziel\w*|geplant|erwartet\w*|konnte man|vise\w*|objectifs?|devr\w+"
    r"|souhait\w+|pourr\w+|attendus?|\w{3,}eront|permettra|sera|seran|objetivos?|pretende|preve"
    r"|espera\w*|permitira|obiettiv\w|mira|previst\w+|sara|saranno|zal|zullen|doel"
    r"|verwacht\w*|celem|bedzie|skal|ska|forvent\w+)\b"
)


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


def about_the_practice(text: str) -> list[str]:
    """Return the sentences, without statistics and the rest of their paragraphs."""
    selected = []
    lines = [line for line in text.split("\n") if line]
    for line, following in pairwise([*lines, ""]):
        is_background = bool(_NOTE_MARK.match(line) or _SOURCE.match(following))
        for sentence in split(line):
            folded = fold(sentence)
            if _OWN.search(folded) or _STATED.search(folded):
                is_background = False
            elif cites(sentence) or _STATISTIC.search(folded):
                is_background = True
            if not is_background:
                selected.append(sentence)
    return selected


def cites(sentence: str) -> bool:
    """Return whether a sentence refers to someone else's work or figures."""
    return bool(_CITATION.search(fold(sentence)))


def is_reference(line: str) -> bool:
    """Return whether a line is a footnote or names a source."""
    return bool(_NOTE_MARK.match(line) or _SOURCE.match(line))


def with_notes(excerpt: str, text: str, limit: int) -> str:
    """Return an excerpt with the footnotes it cites, or "" if they do not fit."""
    marks = {*_NOTE_MARK.findall(excerpt)}
    lines = (line for line in text.split("\n") if line.partition(" ")[0] in marks)
    whole = "\n".join([excerpt, *(line for line in lines if line not in excerpt)])
    return whole if len(whole) <= limit else ""


def is_outlook(sentences: Sequence[str]) -> bool:
    """Return whether all the sentences are about the future."""
    return all(_FUTURE.search(fold(sentence)) for sentence in sentences)


def is_finished(text: str) -> bool:
    """Return whether a text ends as a sentence does, but for a footnote's mark."""
    bare = _NOTE_MARK.sub("", text).rstrip("\"'”\u2019»)*⁰¹²³⁴⁵⁶⁷⁸⁹ \n")
    return bare.endswith((".", "!", "?"))


def has_figure(text: str) -> bool:
    """Return whether a text contains a number or proportion other than a year."""
    return bool(_FIGURE.search(fold(text)))


def _rank(sentence: str) -> int:
    text = fold(sentence)
    if _FUTURE.search(text) or _NO_STATEMENT.search(text):
        return 0
    is_own = bool(_OWN.search(text))
    if _RISE.search(text) and _HARM.search(text) and not is_own:
        return 0  # a growing problem
    is_stated = _STATED.search(text) or (is_own and _LED_TO.search(text))
    if not _FIGURE.search(text):
        return 1 if is_stated else 0
    if _CHANGE.search(text):
        return 3
    return 2 if is_stated or _REACH.search(text) else 0


def _join(sentences: Iterable[str]) -> str:
    text = ""
    for sentence in sentences:
        runs_on = text.endswith((".", "!", "?")) and not sentence.startswith("- ")
        text += (" " if runs_on else "\n") + sentence
    return text.lstrip()
