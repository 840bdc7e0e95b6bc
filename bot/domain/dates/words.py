"""The words of dates in three languages, and a line taken apart into them.

Each line of the table has a kind, a value, and the words that have both; a "/" leads to
the next value. A kind is one letter, so that a pattern can tell in which order kinds
make a date (``forms``). Accents and capitals do not count.
"""

import re
import unicodedata
from functools import cache
from typing import NamedTuple

# The values of the kinds U and E: what time is counted in, and places in it.
DAY, WEEK, FORTNIGHT, MONTH, QUARTER, YEAR, WORKDAY = range(7)
START, MIDDLE, END = range(3)
# Seasons have no day, Easter moves; other feasts have month and day, such as 1225.
SEASON, EASTER = -1, 0
KINDS = """
M 1: jan, january, januar, jänner, jaenner, janvier, janv, januari, enero
M 2: feb, february, februar, feber, février, févr, fév, febuary, feburary
M 2: februari, febrero
M 3: mar, march, märz, maerz, mrz, mars, maart, mrt, marzo
M 4: apr, april, avril, avr, abril
M 5: may, mai, mei, mayo
M 6: jun, june, juni, juin, junio
M 7: jul, july, juli, juillet, juil, julio
M 8: aug, august, août, augustus, agosto
M 9: sep, sept, september, septembre, septiembre
M 10: oct, october, oktober, okt, octobre, octubre
M 11: nov, november, novembre, noviembre
M 12: dec, december, dezember, dez, décembre, diciembre

W 0: monday, montag, lundi
W 1: tuesday, tues, tue, dienstag, mardi
W 2: wednesday, weds, mittwoch, mercredi, wendesday, wednsday
W 3: thursday, thurs, thur, thu, donnerstag, jeudi
W 4: friday, fri, freitag, vendredi
W 5: saturday, samstag, sonnabend, samedi
W 6: sunday, sonntag, dimanche
W 0: maandag, lunes / dinsdag, martes / woensdag, miércoles / donderdag, jueves
W 4: vrijdag, viernes / zaterdag, sábado / zondag, domingo
w 0: mon
w 2: wed
w 5: sat / sun
v 0: mo, lun / di / mer / do, jeu / fr, ven / sa, sam / so, dim

D -2: day before yesterday, vorgestern, avant-hier / yesterday, gestern
D 0: today, tonight, this morning, this afternoon, this evening, heute, heute abend
D 0: aujourd'hui, ce soir
D 1: tomorrow, tomorrow night, tmrw, tmr, tomorow, tommorow, tommorrow, morgen, demain
D 2: day after tomorrow, übermorgen, uebermorgen, après-demain, après demain
e 0: end of day, end of the day, end of this day, close of the day, eod, cob
e 0: eob, end of business, close of business, close of play, feierabend

U 0: day, days, days' time, days time, night, nights, tag, tage, tagen, jour, jours
U 1: w/c, week commencing, week, weeks, week's, weeks', week's time, weeks' time
U 1: weeks time, woche, wochen, semaine, semaines, weken, semana, semanas
U 2: fortnight, fortnights, quinzaine
U 3: month, months, month's, months', month's time, months' time, monat
U 3: monate, monaten, monats, mois
U 4: quarter, quarters, quarter's, quartal, quartals, quartale, trimestre
U 5: year, years, year's, jahr, jahre, jahren, jahres, année, ans
U 6: working day, working days, business day, business days, weekday, weekdays, workday
U 6: workdays, arbeitstag, arbeitstage, arbeitstagen, werktag, werktage, werktagen
U 6: jour ouvré, jours ouvrés
H 6: half a year, a half year, einem halben jahr
H 18: a year and a half
V 1: eow
V 3: eom, monatsende / eoq, quartalsende / eoy, jahresende
Z 0: weekend, week-end, wochenende

A 1: a, ein, eine, einem, einer, eines, un, une
n 1: one / two, zwei, deux, a couple of / three, drei, trois / four, vier, quatre
n 5: five, fünf, cinq / six, sechs / seven, sieben / eight, acht, huit
n 9: nine, neun, neuf / ten, zehn, dix / eleven, elf, onze / twelve, zwölf, douze
n 14: fourteen, vierzehn, quatorze
n 15: fifteen, quinze
n 20: twenty, zwanzig, vingt
n 30: thirty, dreißig, dreissig, trente
n 60: sixty, sechzig, soixante
n 90: ninety, neunzig
O 1: first, erste, ersten, erster, premier, première
O 2: second, zweite, zweiten, zweiter, deuxième / third, dritte, dritten, troisième
O 4: fourth, vierte, vierten, quatrième / fifth, fünfte, fünften, cinquième
l -1: last, past, letzte, letzten, letzter, dernier, dernière
r 0: this, current, diese, diesen, dieser, dieses, ce, cette
r 1: next, following, nächste, nächsten, nächster, nächstes, nächstem, naechste
r 1: naechsten, naechster, prochain, prochaine, volgende, próxima, próximo
r 2: coming, this coming, kommende, kommenden, kommender, kommendes
E 0: beginning, start, early, anfang, beginn, début / middle, mid, mitte, mi, milieu
E 2: end, close, late, ende, fin, eind, finales
P 0: half, halbjahr, semestre

F -1: spring, summer, autumn, the fall, winter, frühling, frühjahr, sommer, herbst
F -1: printemps, été, l'été, automne, l'automne, hiver, l'hiver
F 0: easter, ostern, pâques
F 101: new year, new year's, new year's day, neujahr, nouvel an
F 1224: christmas eve, heiligabend
F 1225: christmas, christmas day, xmas, weihnachten, noël
F 1231: new year's eve, silvester
X 0: next meeting, our next meeting, nächste sitzung, nächsten sitzung
X 0: prochaine réunion, volgende vergadering, próxima reunión
X 1: meeting, our meeting, sitzung, réunion

B 0: by, due, due by, due on, no later than, not later than, on or before, before or on
B 0: due:, deadline:, frist:, échéance:, plazo:, fecha límite:, d'ici le
B 0: uiterlijk, uiterlijk op, para el, antes del, a más tardar el
B 0: nicht später als, pas plus tard que, at least, at most, mindestens, höchstens
L 0: latest, at latest, at the latest, by the latest, or earlier, or sooner
L 0: inclusive, inclus, spätestens, spaetestens, au plus tard
b 0: earlier than, before, ahead of, prior to, vor, avant
T 0: until, till, til, up to, bis, bis zu, bis zum, bis einschließlich, bis einschl
I 0: is, ist, est
T 0: jusqu'à, jusqu'au, jusqu'en, pour, voor, tot en met, hasta, hasta el
t 0: on, am, at, à la
i 0: in, within, during, im, innerhalb von, innerhalb, binnen, dans, en, sous
i 0: im laufe, courant, au cours, d'ici, d'ici à, d'ici au
a 0: after, nach, après
c 0: from, since, between, seit, ab, depuis, à partir de, zwischen, entre
N 0: not before, not until, no earlier than, not earlier than, no sooner than
N 0: on or after, or later, earliest, at the earliest, nicht vor, frühestens
N 0: pas avant, au plus tôt
C 0: around, roughly, approximately, circa, ca, shortly, long, right, just, well, except
C 0: but, kurz, lange, etwa, ungefähr, rund, environ, vers, peu, bien, sauf
J 0: not, never, don't, doesn't, cannot, can't, nicht, nie, kein, keine, pas, jamais
G 0: ago
j 0: now, jetzt, maintenant
p 0: of, de, du, des, von, vom
f 0: for, about, per, like, as, than, vs, versus, to, into, with, and, an, für, und
f 0: zu, zum, zur, au, aux, et, avec, &, +
R 0: or, oder, ou
g 0: or so, the, le, la, les, der, die, das, den, dem
"""


_LONG = r"(?P<y>(?:1|2)\d\d\d)"
_YEAR = rf"(?:{_LONG}|(?P<s>\d\d))"
_NAMED = (
    r"(?:sections?|pages?|versions?|chapters?|figures?|tables?|parts?|items?|points?"
    r"|steps?|phases?|tasks?|options?|rooms?|ratios?|numbers?|paragraphs?|annex"
    r"|questions?|scores?|rules?|kapitel|seite|punkt|raum|chapitre|salle)"
)
_HOUR = (
    r"(?:(?:at|by|before|um|gegen|vor|a|avant|vers) )?"
    r"(?:\d\d?[:h]\d\d(?::\d\d)?(?: ?h\b| uhr)?"
    r"|\d\d? ?(?:am|pm|uhr|h|o'clock)\b"
    r"|(?:noon|midday|midnight|lunch|lunchtime|mittag|mitternacht|midi|minuit)\b)"
    r"(?: (?:cet|cest|utc|gmt|bst|eet|eest|est|edt|mez|mesz)\b)?"
    r"|(?:first thing|morning|afternoon|evening|night|vormittag|nachmittag|abend|matin"
    r"|apres-midi|soir)\b"
)
# What a shape says: each group is called after its kind. The first that fits counts.
# n o: a number, and one like 3rd; y s: a year by four and by two digits; m d u: a month
# by its number, with a full stop behind it, and without; k q: 3/4, either of them the
# month; z: the year of 20270304; K Q S: a numbered week, quarter, half; h: an hour;
# Y: as many hours as make days.
_SHAPES = (
    rf"(?P<x>{_NAMED} \d[\d./\u2013-]*)",
    (
        r"(?P<every>(?:every|each)(?: other)?|jede[nmrs]?|chaque|tou(?:te)?s les"
        r"|elke|cada"
        r"|(?:(?:bi-?)?weekly|monthly|wochentlich|monatlich|jeweils)(?= (?:on|am) ))\b"
    ),
    r"(?P<y>\d{4})([-/]|\. ?)(?P<m>\d\d?)\2(?P<n>\d\d?)(?!\d)(?:t[\d:]+|\.$)?",
    r"(?P<y>\d{4})(?:[-/]|\.(?=\d\d\b))(?P<m>\d\d?)(?![\d/-])",
    r"(?P<z>20\d\d)(?P<m>\d\d)(?P<n>\d\d)(?!\d)",
    rf"(?P<n>\d\d?)\. ?(?P<m>\d\d?)\. ?{_YEAR}(?![\d:])",
    r"(?P<n>\d\d?)\. ?(?P<d>\d\d?)\.(?!\d)",
    r"(?P<n>\d\d?)\.(?P<u>\d\d?)(?=\W*$)",
    r"(?P<B>(?<=[,\u2013-] )deadline|(?<=\()deadline)\b",
    rf"(?P<k>\d\d?)-(?P<q>\d\d?)-{_YEAR}(?![\d-])",
    rf"(?P<k>\d\d?)/(?P<q>\d\d?)(?:/{_YEAR})?(?![\d/])",
    rf"(?P<m>\d\d?)[./-]{_LONG}(?!\d)",
    r"(?P<Y>(?:2[4-9]|[3-9]\d|1\d\d)) ?(?:hours?|hrs|stunden|heures|h)\b",
    rf"(?P<h>{_HOUR})",
    r"(?P<o>\d\d?)(?:(?:st|nd|rd|th|er|e)\b|\.(?= ?[a-z]))",
    r"(?:(?<=\ble )|(?<=\bam )|(?<=zum )|(?<=bis ))(?P<o>\d\d?)(?![\d.]\d)\b\.?",
    r"[qt] ?(?P<Q>[1-4])\b",
    r"h(?P<S>[12])\b",
    r"(?:(?:calendar |iso )?week |wk ?|[ck]?w ?|woche |semaine )(?P<K>\d\d?)\b",
    r"'(?P<s>\d\d)\b",
    r"(?P<y>(?:19|2[01])\d\d)\b(?![.,:]\d)",
    r"(?P<n>\d{1,3})\b(?![.,:/]\d| ?%)",
    r"(?P<p>d)'(?!ici)",
)


def _plain(sign: str) -> str:
    if sign.isascii():
        return " " if sign.isspace() else sign.lower()
    if sign in "\u2019\u2018`\u00b4":
        return "'"
    return " " if sign.isspace() else unicodedata.normalize("NFKD", sign)[0].lower()[0]


def _folded(text: str) -> str:
    """Return a text in small letters without accents, each sign in its place."""
    return "".join(map(_plain, text))


@cache
def _shapes() -> list[re.Pattern[str]]:
    return [re.compile(shape, re.ASCII) for shape in _SHAPES]


@cache
def _words() -> tuple[dict[str, tuple[str, int]], re.Pattern[str]]:
    """Return the kind and the value of each word, and what finds the longest one."""
    known = {
        _folded(word): (line[0], value)
        for line in filter(None, KINDS.splitlines())
        for first, _, words in [line[2:].partition(": ")]
        for value, said in enumerate(words.split(" / "), int(first))
        for word in said.split(", ")
    }
    ways = "|".join(map(re.escape, sorted(known, key=len, reverse=True)))
    return known, re.compile(rf"({ways})(?![\w'])")


_OTHER = re.compile(r"[^\W_]+(?:['.:/_@-][^\W_]+)*|\S")
_SIGNS = {",": ",", **dict.fromkeys('.!?:;()[]"-\u2013\u2014', ".")}
_SHORT = re.compile(r"(?<=\b\w\w)\.|(?<=\b\w{3})\.|(?<=\b\w{4})\.")
_RHYTHM = re.compile(r"\*(?:[tgOolnfR,]{0,6}[UWwMoZ][^x.T*c]*)?")
_TIGHT = re.compile(r"(?<=\d) ?[-\u2013] ?(?=\d)|(?<=[\w.])[-\u2013](?=\w)")


class Token(NamedTuple):
    """A word, a number or a sign: its kind, its value, and where it stands.

    The kind x is whatever belongs to no date, a full stop whatever ends a phrase.
    """

    kind: str
    value: int
    start: int
    end: int


def taken_apart(text: str) -> list[Token]:
    """Return the words, numbers and signs of a text."""
    small, found, at = _folded(text), list[Token](), 0
    while at < len(small):
        if small[at] == " ":
            at += 1
            continue
        found += (new := _next(small, at))
        at = new[-1].end
    return _without_rhythms(found)


def _without_rhythms(tokens: list[Token]) -> list[Token]:
    """Make "every 3rd Friday of the month" ordinary words: it names no single day."""
    kinds = "".join("*" if each.kind == "every" else each.kind for each in tokens)
    for rhythm in _RHYTHM.finditer(kinds):
        for at in range(*rhythm.span()):
            tokens[at] = tokens[at]._replace(kind="x", value=0)
    return tokens


def _next(small: str, at: int) -> list[Token]:
    for shape in _shapes():
        if match := shape.match(small, at):
            said = {kind: word for kind, word in match.groupdict().items() if word}
            return [
                Token(kind, int(word) if word.isdecimal() else 0, at, match.end())
                for kind, word in said.items()
            ]
    if match := _TIGHT.match(small, at):
        return [Token("-", 0, at, match.end())]
    known, words = _words()
    if match := words.match(small, at):
        kind, value = known[match[1]]
        has_stop = kind in "Mwv" and _SHORT.match(small, match.end())
        return [Token(kind, value, at, match.end() + bool(has_stop))]
    match = _OTHER.match(small, at)
    end = match.end() if match else at + 1
    return [Token(_SIGNS.get(small[at:end], "x"), 0, at, end)]
