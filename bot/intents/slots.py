"""Slots with a fixed form: references, dates, times, durations and keywords.

The words of dates in the seven supported languages are translated into English first,
so one set of patterns reads them all and the commands get dates that they can parse.
"""

import re
from calendar import day_name, month_name
from collections.abc import Mapping
from contextlib import suppress
from datetime import date, timedelta
from functools import lru_cache
from typing import NamedTuple

from dateutil.relativedelta import relativedelta

from bot.domain.common import dates
from bot.domain.common.dates.times import with_colons
from bot.domain.common.folding import fold
from bot.domain.common.lazy_patterns import LazyPattern, lazy_pattern
from bot.domain.common.places.countries import CONTINENTS, COUNTRIES
from bot.intents.spelling import corrected

REFERENCE = re.compile(r"(?<![\w-])[PMADR]-[1-9]\d{0,8}\b", re.IGNORECASE)
URL = re.compile(r"<https?://[^<>]*>|https?://[^\s<>]+")
EMAIL = re.compile(r"(?<![\w.+'-])[\w.+'-]+@[\w-]+(?:\.[\w-]+)+")
MONTHS = tuple(month_name)[1:]
WEEKDAYS = tuple(day_name)


def _table(lines: str) -> Mapping[str, LazyPattern]:
    """Parse lines of a value and its words; ``*`` stands for any ending."""
    rows = (line.split(": ") for line in lines.strip().splitlines())
    return {
        value: lazy_pattern(
            rf"\b(?:{'|'.join(words.split())})\b".replace("*", r"\w*").replace("_", " ")
        )
        for value, words in rows
    }


_CALENDAR = _table("""
January: jan janu* janvier janner enero gennaio stycz*
February: feb febr* febu* fevrier febbraio luty lutego lutym
March: march marz maerz mars marzo maart marzec marca marcu marcowe
April: apr april* avril abril kwiecien kwietni*
May: may mai mayo maggio mei maj maja maju
June: jun june juni juin junio giugno czerw*
July: jul july juli juillet julio luglio lipiec lipca lipcu
August: aug august* aout agosto sierp*
September: sep sept septem* septiembre settembre wrze*
October: oct o[ck]tob* octubre ottobre pazdziernik*
November: nov novem* noviembre listopad*
December: dec de[cz]em* dicembre diciembre grud*
Monday: mondays? montags? lundi lunes lunedi maandag poniedzial*
Tuesday: tue tues tuesdays? dienstags? mardi martes martedi dinsdag wtor*
Wednesday: wed wednesdays? mittwochs? mercredi miercoles mercoledi woensdag srod[aey]
Thursday: thu thurs thursdays? donnerstags? jeudi jueves giovedi donderdag czwart[ek]*
Friday: fri fridays? freitags? vendredi viernes venerdi vrijdag piatek piatku
Saturday: saturday samstag samedi sabado sabato zaterdag sobot*
Sunday: sunday sonntag dimanche domingo domenica zondag niedziel*
today: today tonight heute aujourd hoy oggi vandaag dzis dzisiaj
tomorrow: tomm?orr?ows? tmrw morgen demain manana domani jutr[oa] jutrzejs*
yesterday: yesterday gestern ayer ieri gisteren wczoraj
Easter: easter ostern paques pascua pasqua pasen wielkanoc*
Christmas: christmas xmas weihnachten noel navidad natale kerst
minute: mins? minut*
hour: hours? hrs? stunden? heures? horas? or[ae] uur godzin*
day: days? tage?n? jours? dias? giorn[oi] dag dagen dzien dni
week: weeks? wochen? semaines? semanas? settiman[ae] weken tydzien tygodni*
month: months? monat[es]?n? mois mes meses mes[ei] maand maanden miesiac* miesiecy
next: next nachste* prochaine? proxim[oa] prossim[oa] volgende nastepn* przyszl*
end: end ende fin finales fine eind einde koniec konca
every: every each jede[nr]? chaque cada ogni elke iedere kazd* monthly weekly
1st: first erste[nr]? premier primer primo eerste pierwsz*
2nd: second zweite[nr]? deuxieme segundo secondo tweede drug[ia]
3rd: third dritte[nr]? troisieme tercer terzo derde trzeci*
4th: fourth vierte[nr]? quatrieme cuarto quarto vierde
last: last letzte[nr]? dernier ultimo laatste ostatni
1: one an eine[nr]? une? un[ao] een jeden
2: two zwei deux dos due twee dwa dwie dwoch
3: three drei trois tres tre drie trzy trzech
4: four vier quatre cuatro quattro cztery
5: five funf cinq cinco cinque vijf piec
6: six sechs seis zes szesc
10: ten zehn dix diez dieci tien dziesiec
15: fifteen funfzehn quinze quince quindici vijftien pietnascie
20: twenty zwanzig vingt veinte venti twintig dwadziescia
30: thirty dreissig trente treinta trenta dertig trzydziesci
half: half halbe demi media mezz pol
""")
# Without Friday and Monday, which are one letter away from names such as Frida.
_OFTEN_MISTYPED = (
    *(month.lower() for month in MONTHS),
    *("septembre", "octobre", "oktober", "novembre", "decembre", "dezember"),
    *("tuesday", "wednesday", "thursday"),
)
_UNITS = ("minute", "hour", "day", "week", "month")
_MONTH, _WEEKDAY, _UNIT = ("|".join(names) for names in (MONTHS, WEEKDAYS, _UNITS))
# Applied in order, after the translation.
_REWRITES = tuple(
    (re.compile(pattern), replacement)
    for pattern, replacement in (
        (r"\bhalf[ -](?:1 )?hour", "30 minute"),
        (r"\b(?:noon|midday)\b", "12:00"),
        (r"\bhalf past (\d\d?)\b(?! (?:day|week|month))", r"at \1.30"),
        (r"(?<![\d./-])(\d\d?) ?- ?(\d\d?) ?(?:h|uhr)\b", r"\1:00-\2:00"),
        (r"\b(\d\d?\.) (\d\d?\.)(?: (20\d\d))?(?!\d)", r"\1\2\3"),
        # Nobody meets at 12.01.
        (r"(?<![\d.])(\d\d?\.(?:0[1-46-9]|1[12]))\b(?!\.)", r"\1."),
        (r"\b1h30\b", "90 minute"),
        (r"\b(?:a )?fortnight", "2 week"),
        (r"\bmonatsende\b", "end month"),
        (rf"\b(?:a(?= (?:day|week|month))|another) ({_UNIT})\b", r"1 \1"),
        (rf"\b(o|za|na) ({_UNIT})\b", r"\1 1 \2"),  # Polish has no article
        (rf"\b(?:(?:of|de|del|des|du|van|the|la|di) )+(?={_MONTH}|month|week)", ""),
        (rf"\b(week|month|{_WEEKDAY}) next\b(?! week)", r"next \1"),
        (r"\b(the|for|on|to|until|by) day (\d\d?)\b(?![./:]\d)", r"\1 the \2th"),
        (rf"(\d)(?:st|nd|rd|th|er|\.)? ?({_MONTH})", r"\1 \2"),
        (rf"(?<!\d )\b({_MONTH}) (\d\d?)(?:st|nd|rd|th)?\b(?![:.]\d)", r"\2 \1"),
        (rf"\b(?:{_WEEKDAY}),? (?:the )?(\d\d?(?:st|nd|rd|th))\b", r"the \1"),
        (rf"\b({_WEEKDAY}),? the (?=\d)", r"\1 "),
        (
            rf"\bfrom ([7-9]|1\d) to ([7-9]|1\d)\b(?![:./]\d| ?(?:{_MONTH}|[ap]m))",
            r"from \1h to \2h",
        ),
        (r"\b(i|we|you|it|abbiamo|non) May\b|^May (?=i|we)", r"\1"),
        (r"\b(guten|good) tomorrow|\bgood day", ""),
    )
)
_DATE = re.compile(
    rf"\b(?:(?:(?:{_WEEKDAY}),? )?\d\d? (?:{_MONTH})(?: 20\d\d)?|20\d\d-\d\d-\d\d"
    rf"|(?:(?:{_WEEKDAY}),? (?=\d\d?[./](?:0?[1-9]|1[0-2])\b))?"
    r"(?:\d\d?[./]\d\d?[./](?:20)?\d\d|\d\d?\.\d\d?\.(?!\d)|\d\d?/\d\d?)"
    rf"|(?:1st|2nd|3rd|4th|last) (?:{_WEEKDAY}) (?:in )?(?:{_MONTH})"
    r"|(?:end )?(?<!next )(?<!\d )week \d\d?(?![:.]\d| [A-Z])"
    rf"|end (?:next )?(?:week|month|{_MONTH})|(?:{_WEEKDAY}) next week"
    rf"|(?:next )?(?:{_WEEKDAY})|next (?:week|month)|last month"
    r"|the \d\d?(?:st|nd|rd|th)(?! (?:hour|half|part|item|\d+ minute))"
    rf"|today|tomorrow|yesterday|Easter|Christmas|{_MONTH})(?!\w)"
)
_CLOCK = r"\d\d?(?:[:hu]\d\d(?: ?(?:[ap]m|h|uhr))?|(?:\.\d\d)? ?(?:[ap]m|h|uhr))\b"
_TIME = re.compile(
    rf"\b(?P<clock>{_CLOCK}(?: ?(?:-|to) ?{_CLOCK})?"
    r"(?: (?:[cew]es?t|utc|gmt|bst|uk time)\b)?)"
    r"|\b(?:om|a) (?P<with_unit>\d\d?) hour\b(?! (?:later|earlier))"
    r"|(?:\b(?:at|um|alle|om|o|las) | (?=\d\d?\.(?:00|15|30|45)\b))"
    r"(?P<bare>\d\d?(?:\.\d\d)?)\b"
    rf"(?![:.]\d| ?(?:{_UNIT}|{_MONTH}|[ap]m|h\b|uhr))"
)
_DURATION = re.compile(rf"\b(\d{{1,3}}(?:[.,]5)?)[ '-]?(?:\w+ )??({_UNIT})\b")
_RECURRENCE = re.compile(
    rf"\b(?:(?P<nth>1st|2nd|3rd|4th|last) |(?P<weeks>2) week \w+ )?(?P<day>{_WEEKDAY})"
)
_KEYWORDS = {
    # The first value that matches wins.
    "reply": _table(r"""
: who whos whom how_many quorum wer wie_viele qui combien quien* cuant* chi ^wie kto
  : ^(am|did|have)_i ^how ^wh?ich ^what(?!_a_) ^why ^did ^welche* ^quels ^quali ^welke
 : ^(is|are|will|does|has)(?=_(?!i_|be_|not_|attend|join|come|miss|skip|it_|try))
no     : (nobody|no_one)_(\w+_){,2}(replac*|stand_in|instead)
substitute: instead replac* stand_in substitut* my_place deputy vertr[ei]t* remplac*
substitute  : represents? (attend|come|join)s?_for_me
substitute   : (cant|cannot|not)_.+colleague_(\w+_){,2}(will(?!_not)|comes|attends)
substitute : sustitu* mio_posto sostitu* vervang* mijn_plaats zastap* zastep*
maybe: maybe perhaps might not_sure probably vielleicht peut-etre quizas? tal_vez forse
maybe : misschien moze try_to
no: no(?!_problem) not cant cannot wont unable miss skip decline out off absen* nicht
no    : dont_(count|think)
no : nein absage* fehle pas non assente salto niet verhinderd afmelden afwezig af nie
yes: yes me_(in|up|down) there attend* com(e|ing) join* participat* accept confirm* ja
yes : dabei komme teil oui viens serai present* si ire voy asistire conmigo saro vengo
yes  : partecip* conferm* erbij bij kom aanwezig deel mee bede przyjde wezme potwierdzam
yes   : assist count_on_me (ok|fine|works|good)_for_me is_(ok|fine) register presence
yes    : be_(\w+_){,2}late (will|ill)_be_at
no   : impossible (am|im)_ill sick clash conflict trip travel* holidays? vacation busy
no  : sorry apolog* excuse* unfortunately leider siento helaas niestety
"""),
    "overdue": _table("""
overdue: overdue late behind past_due uberfallig* retard atrasad* vencid* ritardo
overdue  : delay*
overdue : scadut* te_laat achter* over_tijd zalegl* przeterminowan* po_terminie opozni*
"""),
    "format": _table("""
pdf: pdf print* druck* imprim* stampa* druku
docx: word* docx
md: markdown md
canvas: canvas
json: json
html: html
"""),
    "role": _table("""
: (my|our)_boss chair_(wants|asks|needs) and besides except
vice chair: (vice|deputy).?chair*
secretariat: se[ck]retar*
editor: editors?
reviewer: reviewers?
chair: chair* boss leader president* vorsitz* voorzitter przewodnicz*
chair : (runs|leads|head_of|charge_of)_(this|the|our)_(group|sig)
"""),
    "polls": _table("""
list: polls list earlier previous old last umfragen sondages encuestas sondaggi
"""),
    "label": _table("""
promising: promising vielversprechend* promet* veelbelovend obiecuj*
lessons: lessons?
good: as_(a_)?good
"""),
    "side": _table("""
new: offer* host provide* available bieten biete* propos* offr* ofrec* disposizione
new : bieden aanbod oferuj* zaoferowac udostepni*
need: *
"""),
    "audience": _table("""
: repl* answer* respon* confirm* rsvp* silent others those missing repond* antwort*
 : zugesagt contest* rispo* conferm* gereageerd odpowi* potwierdz*
everyone: *
"""),
    "owner": _table("""
all: everyone everybody all each every tous alle todos tutti iedereen wszystkich
me: me my myself i_(will|ll|must|promised) moi mich recuerdame ricordami mi
"""),
    "people": _table("""
yes: who whom contact* kontakt* person* people (some|any)(one|body) reach e?mail
yes : manager represent* ansprech* wer qui quien chi kto
"""),
    "method": _table("""
: decided agreed voted adopted approved rejected result outcome passed carried unanim*
 : (was|had|held|took|after|without)_(an?_|the_)?vot* vot(e|ing)_(was|went|ended)
  : (no|one)_vot* (record|log|note|minute)_(a_vote|the_vote|(the_decision_)?that)
written vote: written_procedure vote voting ballot
"""),
    "earlier": _table("""
earlier: earlier before forward sooner fruher vorzieh* vorverleg* plus_tot avance*
earlier : adelant* antes anticip* prima eerder vervroeg* wczesniej
"""),
    "reversed": _table("""
reversed: replaces supersedes overrides place_of ersetzt remplace sustituye reemplaza
reversed : sostituisce vervangt zastepuje
"""),
}
_DEMONYMS = _table("""
DK: danish dan(isch|ois|es)* deen* denemarken dunsk* dinamarca danimarca danemark
NL: dutch holland* nederland* niederl* pays-bas oland* holend*
FR: french fran[ckz]* frans*
PL: polish pol(en|n|ogne|on|ac|sk)* poolse?
ES: spanish spa[ang]* espa[gn]* hiszpan*
FI: finnish finn* finl* finse?
SE: swedish schwed* sued* suec* sve[dz]* zwe* szwe*
DE: german deutsch* allem* aleman* tedesc* duits* niem*
IT: ital* wlo[sc]*
EE: eston* estland estnisch*
IE: irish irl* ierland
GR: greek gr[ei]e?c*
CH: swiss schweiz* suisse
GB: british uk
LT: lit(hu|au|uan|ouw|ew|w)*
LV: latvian lett[lo]* letland
""")
_DEADLINE = re.compile(
    r"(.+?) (?:entro|do|voor|uiterlijk|antes del?|para el) ((?:\S+ ){0,4}\S+)"
)


@lru_cache(maxsize=65536)
def _translate(word: str) -> str:
    word = corrected(word, _OFTEN_MISTYPED)
    return next(
        (name for name, words in _CALENDAR.items() if words().match(word)), word
    )


@lru_cache(maxsize=65536)
def word_class(word: str) -> str:
    """Return the class of a folded word that is part of a date; otherwise nothing."""
    english = _translate(word)
    if english in MONTHS or english in WEEKDAYS:
        return "<month name>" if english in MONTHS else "<weekday>"
    return f"<{english}>" if english in _UNITS else ""


_UNTIL = r"(?:[-\u2013]|to|until|till|through|and|bis(?: zum)?|au|al|tot|do)"
_DAYS_IN_MONTH = lazy_pattern(rf"\b(\d\d?)\.? ?{_UNTIL} ?(\d\d? ({_MONTH}))")
_BETWEEN_DAYS = lazy_pattern(rf" ?{_UNTIL} ?")
# "I'm back from 1 July" says when an absence ends.
_BEFORE_START = lazy_pattern(
    r"(?!.*\b(?:back|again|return\w*)\b).*\b(?:from|starting(?: on)?|as of|ab|vanaf) "
)


class Period(NamedTuple):
    """A first day, and the last one if it is known."""

    start: date
    end: date | None


def in_english(text: str) -> str:
    """Return folded text with its date words in English and no links or refs."""
    text = fold(REFERENCE.sub("_", URL.sub("_", text)))
    text = re.sub(
        r"\b(the \w+|next) one\b(?! (?:hour|day|week|month))", r"\1 meeting", text
    )
    text = re.sub(r"[a-z]+", lambda word: _translate(word[0]), text)
    for pattern, replacement in _REWRITES:
        text = pattern.sub(replacement, text)
    return text


def find_dates(english: str) -> list[re.Match[str]]:
    """Return the dates in a text that ``in_english`` has prepared."""
    return list(_DATE.finditer(english))


def find_time(english: str) -> str:
    """Return the time of day in such a text, with its end and zone if it has them."""
    match = _TIME.search(with_colons(english))
    if match is None:
        return ""
    if match["clock"]:
        return re.sub(r"^(\d\d?) ?(h|uhr)$", r"\1:00", match["clock"])
    digits, _, minute = (match["with_unit"] or match["bare"]).partition(".")
    hour = int(digits)
    if hour < 7:  # noqa: PLR2004 - no one meets at three in the morning
        hour += 12
    return f"{hour}:{minute or '00'}"


def find_duration(english: str) -> relativedelta | None:
    """Return the length of time in such a text: "10 minutes", "two more weeks"."""
    match = _DURATION.search(_TIME.sub("", english))
    if match is None:
        return None
    amount = float(match[1].replace(",", "."))
    if match[2] == "month":
        return relativedelta(months=int(amount))
    return relativedelta() + timedelta(**{f"{match[2]}s": amount})


def find_recurrence(english: str) -> str:
    """Return how a meeting repeats, such as "every 2nd Tuesday"; otherwise nothing."""
    match = _RECURRENCE.search(english)
    if match is None or not re.search(r"\b(every|each|recurring|regular)\b", english):
        return ""
    interval = re.search(
        r"\bevery (?!1 |2 week)(\d+|other(?= month))\w* (week|month)", english
    )
    if interval:
        day = " ".join(filter(None, match.group("nth", "day")))
        return f"every {interval[1].replace('other', '2')} {interval[2]}s on {day}"
    which = match["nth"] or ("other" if match["weeks"] or "other" in english else "")
    return " ".join(filter(None, ("every", which, match["day"])))


def keyword(slot: str, text: str) -> str:
    """Return the value that the words of a request select for a slot, if any."""
    return _first_value(_KEYWORDS[slot], fold(text).replace("'", ""))


def find_country(text: str) -> str:
    """Return the code of a country that is named: "Estonia", "the Danish cluster"."""
    folded = fold(text)
    if code := _first_value(_DEMONYMS, folded):
        return code
    stems = {word[:5] for word in re.findall(r"[a-z]{5,}", folded)}
    european = CONTINENTS["Europe"]
    return next((code for code in european if COUNTRIES[code][:5].lower() in stems), "")


def _first_value(table: Mapping[str, LazyPattern], folded: str) -> str:
    # Spaces after a value let its words continue on another line of the table.
    return next((v.strip() for v, words in table.items() if words().search(folded)), "")


def with_english_deadline(text: str) -> str:
    """Rewrite a closing deadline such as "entro il 15 marzo" as "by 15 March"."""
    match = _DEADLINE.fullmatch(text)
    english = in_english(match[2]) if match else ""
    phrases = find_dates(english)
    if match and phrases and phrases[0].end() == len(english):
        return f"{match[1]} by {phrases[0][0].replace('end ', 'end of ')}"
    return text


def resolve(phrase: str, today: date, *, is_past: bool = False) -> date | None:
    """Return the day that a phrase of ``find_dates`` means; of a month, the first."""
    if is_past and phrase == "last month":
        return today + relativedelta(months=-1, day=1)
    if is_past:
        days = (today - timedelta(days=back) for back in range(366))
        phrase = f"1 {phrase}" if phrase in MONTHS else phrase
        return next((day for day in days if describes(phrase, day, today)), None)
    words = f"1 {phrase}" if phrase in MONTHS else phrase.replace("end ", "end of ")
    words = re.sub(rf"({_WEEKDAY}) ({_MONTH})", r"\1 of \2", words)
    match dates.read(f"by {words}", dates.DateContext(day=today)):
        case dates.ExactDate(day=day):
            return day
        case dates.AmbiguousDate(days=days_meant):
            return days_meant[-1 if phrase == "next week" else 0]
        case dates.PastDate(day=day, instead=next_year):
            return next_year or day
    return None


def find_day(text: str, today: date, *, is_past: bool = False) -> date | None:
    """Return the day that a text names, or that a duration in it leads to."""
    english = in_english(text)
    if phrases := find_dates(english):
        return resolve(phrases[-1][0], today, is_past=is_past)
    duration = find_duration(english)
    if not duration:
        return None
    return today - duration if is_past else today + duration


def find_later_period(text: str, today: date) -> Period | None:
    """Return the period that a text names, if it starts after today."""
    english = _DAYS_IN_MONTH().sub(r"\1 \3 to \2", in_english(text))
    days = find_dates(english)
    start = resolve(days[0][0], today) if days else None
    if start is None or start <= today:
        return None
    first = days[0]
    last = days[-1]
    is_range = _BETWEEN_DAYS().fullmatch(english[first.end() : last.start()])
    if not (is_range or _BEFORE_START().fullmatch(english[: first.start()])):
        return None
    if last is first:
        duration = find_duration(english)
        return Period(start, start + duration if duration else None)
    end = resolve(last[0], start if last[0] in WEEKDAYS else today)
    # The first day of a period that has begun is read as next year's.
    return None if end and end < start else Period(start, end)


def describes(phrase: str, day: date, today: date) -> bool:
    """Whether a phrase of ``find_dates`` fits a day: "March" fits any day in March."""
    if phrase == "next week":
        return (day - timedelta(weeks=1)).isocalendar()[:2] == today.isocalendar()[:2]
    if phrase.startswith("week "):
        return phrase == f"week {day.isocalendar().week}"
    if months := {"next month": 1, "last month": -1}.get(phrase):
        return day.replace(day=1) == today + relativedelta(months=months, day=1)
    words = set(re.findall(r"[A-Z]\w+|\d+", phrase)) - {"Easter", "Christmas"}
    if words and not re.search(r"\d[./-]", phrase):
        return words <= set(f"{day:%A %-d %d %B %Y}".split())
    with suppress(ValueError):
        return day == resolve(phrase, today)
    return False
