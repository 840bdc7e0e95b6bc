"""The words of minutes in English, French, German, Dutch and Spanish.

Patterns are written for folded text (see ``fold``): lower case, without accents.
"""

import re
import unicodedata
from functools import cache


class _Folding(dict[int, str]):
    def __missing__(self, code: int) -> str:
        return unicodedata.normalize("NFD", chr(code))[0].lower()[0]


_FOLDING = _Folding(str.maketrans("\u2019\u2013\u2014", "'--"))
_FOLDING.update({code: _FOLDING[code] for code in range(0x250)})


def fold(text: str) -> str:
    """Return the text in lower case without accents, every character in its place."""
    return text.lower() if text.isascii() else text.translate(_FOLDING)


def _any(phrases: str) -> str:
    """Return a pattern for any of some comma-separated patterns, the longest first."""
    each = (" ".join(phrase.split()) for phrase in phrases.split(","))
    return f"(?:{'|'.join(sorted(each, key=len, reverse=True))})"


def _set(words: str) -> frozenset[str]:
    return frozenset(words.split())


@cache
def pattern(source: str) -> re.Pattern[str]:
    """Compile a pattern when it is first used, which keeps the start quick."""
    return re.compile(source)


# What marks a single item, and what heads a list of them.
ACTION = _any("""action[ -]?items?, action[ -]?points?, actions?, to[ -]?do'?s?, tasks?,
    next steps?, follow[ -]?ups?, a faire, taches?, aufgaben?, aktion(?:en)?,
    arbeitsauftrag, acties?, actiepunt(?:en)?, taak, accion(?:es)?, tareas?""")
ACTION_ABBREVIATION = "(?:ai|ap)"
ACTIONS = _any(f"""{ACTION}, ai'?s, follow[ -]?up (?:tasks|actions|items), homework,
    assignments, prochaines? etapes?, suites? a donner, (?:plan|points?|releve) d'actions?,
    nachsten? schritte, massnahmen, maßnahmen, weiteres vorgehen, arbeitsauftrage,
    folgeaufgaben, pendenzen, actielijst, actiepuntenlijst, taken, vervolgstappen,
    volgende stappen, vervolgacties, proximos pasos, siguientes pasos, pasos siguientes,
    compromisos, pendientes, plan de accion""")
DECISION = _any("""decisions?, decided, resolved, resolutions?, agreed, agreements?,
    decide, beschluss, beschlusse, beschlossen, entscheidung(?:en)?, besluit(?:en)?,
    besloten, beslissing(?:en)?, afspraak, afspraken, acuerdos?, decisiones,
    resolucion(?:es)?""")
DECISIONS = _any(f"{DECISION}, besluitenlijst, vereinbarungen")
# Words that may stand beside those in a heading: "Summary of new action items".
HEADING_FILLERS = _any("""summary, list, log, table, overview, recap, plan, of, the, new,
    key, main, agreed, suggested, proposed, immediate, all, our, and, for, from, this,
    next, today'?s?, meeting, call, week, time, made, taken, reached, arising, items?,
    points?, owners?, deadlines?, wrap[ -]?up, closing, conclusions?, outcomes?, releve,
    liste, des?, les, et, prises, a, mener, venir, realiser, prevoir, nouvelles, und,
    neue, en, nieuwe, genomen, y, los, adoptados, tomad[oa]s, realizar, seguir""")
EARLIER = _any("""review(?:ed|ing)?, previous, prior, last, past, old, earlier, outstanding,
    open, ongoing, pending, status, updates?, progress, carried, completed, check,
    follow[ -]?up o[nf], suivi, revue, precedente?s?, derniere?, en cours, offenen?,
    letzten?, stand, ruckblick, vorige?, openstaande, revision, seguimiento,
    anterior(?:es)?""")
REVIEW = _any("matters arising, offene punkte")
PRESENT = _any("""present, attendees?, attendance, attending, attended, in attendance,
    participants?, participating, roll call, who'?s here, presente?s, presences?,
    anwesend(?:e|en)?, anwesenheit, teilnehmer(?:[*:_/]?innen)?, teilnehmende,
    teilnehmerliste, aanwezig(?:en)?, deelnemers, asistentes, asisten, asistencia,
    participantes, guests?, also present, invitee?s, gaste, gasten, invitados""")
ABSENT = _any("""absent, absentees, apologies, regrets, excused, not present,
    not attending, not in attendance, absente?s?, excusee?s?, abwesend(?:e)?,
    entschuldigt, afwezig(?:en)?, afgemeld, verontschuldigd, verhinderd, ausentes,
    ausencias, excusad[oa]s, excusan, disculpas""")
ATTENDANCE_FILLERS = _any("""list, of, the, meeting, members?, board, committee, voting,
    non-voting, others?, staff, directors, were, for, absence, received, from, with, online,
    in person, remote(?:ly)?, liste, des, etaient, sont, membres, personnes, waren,
    mitglieder, met, kennisgeving, leden, lista, de, miembros""")
CHAIR = _any("""chair(?:s|ed by|person)?, co-chairs?, scribes?, note[ -]?takers?,
    facilitator, moderator, moderation, vorsitz, (?:sitzungs)?leitung, voorzitter,
    notulist, protokollant(?:in)?, preside""")
OTHER_HEADING = _any("""agenda, summary, quick recap, details, notes, meeting notes,
    minutes, discussions?, topics, announcements, updates, aob, any other business,
    (?:date of (?:the )?)?next (?:meeting|call), links, resources, ordre du jour, resume,
    divers, prochaine reunion, tagesordnung, zusammenfassung, sonstiges, verschiedenes,
    nachste[rs]? (?:sitzung|termin|treffen), rondvraag, samenvatting, sluiting,
    volgende vergadering, orden del dia, resumen, proxima reunion, ruegos y preguntas,
    (?:best|kind|warm)? ?(?:regards|wishes), best, thanks, cheers, cordialement,
    (?:viele|beste) gru(?:ss|ß)e, met vriendelijke groet, saludos""")
TITLE = _any("""minutes, meeting notes, notes (?:of|from), call notes, recap,
    meeting summary, compte[ -]rendu, proces[ -]verbal, \\w*protokoll, niederschrift,
    notulen, \\w*verslag, acta, minuta""")
MEETING = _any("meeting, call, reunion, sitzung, treffen, vergadering, overleg, agenda")
OTHER_MEETING = _any("""next, previous, last, approv\\w+, prochaine?, precedente?,
    nachste[nrs]?, letzte[nrs]?, volgende, vorige, proxima, anterior""")

# Columns of a table of actions, and labels within an item.
OWNER = _any("""owners?, who, by whom, responsible, responsibility, resp, lead, assignees?,
    assigned(?: to)?, action by, person, in charge, qui, responsables?, pilote, porteur,
    wer, verantwortliche?r?, zustandig(?:keit)?, wie, actiehouder, eigenaar,
    verantwoordelijke?, trekker, quien""")
DUE = _any("""due(?: date| by)?, deadline, (?:by )?when, target(?: date)?, timeline,
    timescale, echeance, delai, quand, date limite, frist, termin, (?:bis )?wann, bis,
    fallig(?:keit)?, wanneer, plazo, fecha(?: limite)?, cuando""")
DATE = _any("date, datum, by")
TASK = _any("what, description, quoi, was, wat, omschrijving, que, descripcion")
STATUS = _any("status, state, progress, update, statut, etat, stand, estado")
NAME = _any("(?:full |participant )?name, nom(?: complet)?, naam, nombre, attendee")
ORGANISATION = _any("""organi[sz]ation, affiliation, cluster, company, institution,
    organisme, structure, einrichtung, organisatie, organizacion, entidad""")
DONE = _any("""done, completed?, closed, finished, faite?, terminee?, realisee?, erledigt,
    abgeschlossen, gedaan, afgerond, afgehandeld, klaar, gereed, hech[oa], completad[oa],
    realizad[oa]""")
OPEN = _any("""open, ongoing, in progress, pending, continue[sd], carried (?:over|forward),
    not (?:yet )?(?:done|started), en cours, offen, in arbeit, loopt, pendiente""")
NOTHING = _any("""none, n/?a, nil, tbd, tbc, nothing, nobody, none .*,
    no (?:new )?(?:action|decision).*, aucune?, neant, keine, niemand, geen, ningun[oa]?""")

# Between an owner and the task. After the first kind the task reads well on its own.
WILL = _any("""to, will, shall, should, must, needs? to, is to, are to, is going to,
    (?:has |have )?(?:agreed|offered|volunteered|promised) to, (?:was|were|is|are) asked to,
    please, va, vont, doit, doivent, devra""")
WILL_IN_SENTENCE = _any("""can, could, would, is, se charge, s'occupe, \\w+(?:era|ira|dra),
    \\w+(?:eront|iront), wird, werden, soll, sollen, zal, zullen, gaan, se encarga,
    \\w+(?:ara|aran|eran|iran)""")
COMMITS = _any("""will, (?:has |have )?(?:agreed|offered|volunteered|promised) to, is going to,
    (?:was|were) asked to, to, va, se charge, wird, zal, se encarga""")
DECIDED = _any("""(?:we|it was|it is|group|members|committee|board|all|everyone|participants)
    (?:has |have |also |unanimously )*(?:agreed|decided|resolved|approved|adopted),
    (?:agreed|decided) (?:that|to|on), (?:was|were) (?:unanimously )?(?:approved|adopted),
    consensus (?:is|was|to|that), motion (?:carried|passe[sd]), (?:est|ete|avons|a|ont)
    (?:decide|convenu|approuve|adopte|valide)e?s?, beschlossen, beschlie(?:ss|ß)t,
    vereinbart, einstimmig, besloten, afgesproken, besluit (?:om|dat),
    se (?:acuerda|acordo|decide|decidio|aprueba|aprobo)""")
QUOTED_MAIL = _any("""(?:on|le|am|op|el) .+ (?:wrote|a ecrit|schrieb.*|schreef.*|escribio) ?:,
    -+ ?(?:original message|ursprungliche nachricht|message d'origine) ?-+""")
MAIL_SENDER = _any("from, von, de, van")
MAIL_DATE = _any("date, sent, datum, gesendet, envoye, verzonden, fecha, enviado")
JOINED = _any("""first join, join time, joined, (?:total |in-meeting )?duration, user action,
    duree, premiere participation, dauer, erster beitritt, beitrittszeit, duur,
    eerste deelname, duracion, primera entrada""")

NAME_PARTICLES = _set("""van von de der den del della di da du le la ter ten bin al el dos
    of for the""")
TEAMS = _set(
    "team group chair chairs editors members leads secretariat staff cluster wg"
)
FILLERS = _set("""a an the to of for on in at by with and or is are be will shall should that
    this it its their our his her we all from about up out le la les un une de des du d l et
    au aux der die das den dem ein eine einen und zu fur an het een en van voor te el los las
    y del para que""")
# Words that start a sentence with a capital letter and are nobody's name.
_FIRST_WORDS = _set("""a an the this that these those there it its we i you they he she our my
    your their if when once then also and but or so not no yes how what who why which where
    some someone somebody anyone nobody need needs maybe perhaps please let's in on at for
    to by with from as after before next new note notes update status action actions item
    topic question answer idea goal issue problem proposal option example result reminder
    optional ongoing open done pending urgent draft tbd tbc all link pr ai asap done
    il elle nous on ce cela le la les un une es wir ich der die das ein eine bitte wij het
    de een er el los las se""")
VERBS = _set("""accept add address adjust agree align allow analyse analyze announce apply approve
    arrange ask assess assign attempt attend begin book bring build call change check
    circulate clarify clean close collect come comment commit communicate compare compile
    complete conduct confirm connect consider consult contact continue contribute convert
    coordinate copy create decide define delete deliver deploy describe design determine
    develop discuss distribute do document edit email enable encourage engage ensure
    establish evaluate expand explain explore extend figure file fill finalise finalize find
    finish fix follow forward gather get give go have help hold identify implement improve
    include inform integrate introduce investigate invite join keep launch list look mail
    make meet merge message migrate monitor move notify offer organise organize outline
    pick ping plan post prepare present proceed produce promote propose provide publish push
    put raise reach read refer release remember remind remove rename reply report request
    research resolve respond return review revise revisit rewrite run schedule send set
    share show sign speak start submit suggest summarise summarize support switch sync take
    talk tell test think track transfer try upgrade upload use verify volunteer vote wait
    work write""")
NOT_NAMES = _FIRST_WORDS | VERBS
