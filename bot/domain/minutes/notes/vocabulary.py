"""The vocabulary of minutes in English, French, German, Dutch and Spanish.

Patterns match folded text (see ``fold``): lower case, without accents.
"""

import re
import unicodedata
from functools import cache

_ACCENTED = map(chr, range(0xC0, 0x250))
_FOLDING = str.maketrans("\u2019\u2013\u2014", "'--") | str.maketrans(
    {letter: unicodedata.normalize("NFD", letter)[0] for letter in _ACCENTED}
)


def fold(text: str) -> str:
    """Lower-case the text and strip accents, preserving character offsets."""
    return (text if text.isascii() else text.translate(_FOLDING)).lower()


@cache
def pattern(source: str) -> re.Pattern[str]:
    """Compile a pattern on first use, to keep start-up fast."""
    return re.compile(source)


def _any(phrases: str) -> str:
    """Return a pattern for any of some comma-separated patterns, the longest first."""
    options = (" ".join(phrase.split()) for phrase in phrases.split(","))
    return f"(?:{'|'.join(sorted(options, key=len, reverse=True))})"


def _set(words: str) -> frozenset[str]:
    return frozenset(words.split())


# Item markers. The weak ones also have other meanings: "Task 3.2", "AI".
ACTION = _any("""action[ -]?items?, action[ -]?points?, actions?, to[ -]?do'?s?,
    aktion(?:en)?, arbeitsauftrag, acties?, actiepunt(?:en)?, accion(?:es)?""")
WEAK_ACTION = _any("""tasks?, next steps?, follow[ -]?ups?, a faire, taches?, aufgaben?,
    taak, tareas?, prochaines? etapes?, nachster? schritte?""")
ABBREVIATED_ACTION = _any("ai, ap")
DECISION = _any("""decisions?, decided, resolved, resolutions?, agreed, agreements?,
    decide, beschluss(?:e|fassung)?, beschlossen, entscheid(?:ung|ungen)?, besloten,
    besluit(?:en)?, beslissing(?:en)?, afspraak, afspraken, acuerdos?, decisiones,
    resolucion(?:es)?""")

# List headings, and the filler words allowed around them: "Summary of new actions".
ACTIONS = _any(f"""{ACTION}, {WEAK_ACTION}, ai'?s, homework, assignments, follow up,
    suites? a donner, d'actions?, nachsten schritte, ma(?:ss|ß)nahmen, pendenzen,
    weiteres vorgehen, arbeitsauftrage, folgeaufgaben, aufgabenverteilung, actielijst,
    actiepuntenlijst, (?:vervolg)?taken, vervolgstappen, volgende stappen,
    vervolgacties, proximos pasos, siguientes pasos, pasos siguientes, compromisos,
    pendientes""")
ACTION_LIST = _any("""(?<!github )actions, action[ -](?:items|points), to[ -]?do'?s?,
    tasks, next steps, a faire, taches, aufgaben, acties, actiepunten, tareas,
    acciones""")
DECISIONS = _any(f"""{DECISION}, besluitenlijst, vereinbarungen, acordados,
    (?:it was|we) (?:agreed|decided|resolved)(?: that| to)?""")
HEADING_FILLERS = _any("""summary, list, log, table, overview, recap, plan, of, the,
    new, key, main, agreed, suggested, proposed, immediate, assigned, individual, other,
    further, all, everyone, our, and, for, from, this, next, upcoming, today'?s?,
    meeting, call, week, month, time, made, taken, reached, arising, identified,
    required, items?, points?, owners?, deadlines?, responsibilities, wrap[ -]?up,
    closing, conclusions?, outcomes?, are, here, releve, liste, des?, les, et, prises,
    a, mener, venir, realiser, prevoir, suivre, suivi, nouvelles, und, neue,
    vereinbarte, en, nieuwe, genomen, genoteerde, y, los, para, la, proxima, semana,
    reunion, resumen, puntos, reparto, asignadas, adoptados, tomad[oa]s, realizar,
    seguir""")
# With these, a heading of actions is about earlier ones.
EARLIER = _any("""review(?:ed|ing)?, previous, prior, last, past, old, earlier, open,
    outstanding, ongoing, pending, status, updates?, progress, carried, completed,
    check, tracking, follow[ -]?up (?:on|of|from), suivi des?, revue, precedente?s?,
    derniere?, en cours, offenen?, letzten?, vorherige[nr]?, kontrolle, stand,
    ruckblick, vorige?, openstaande, revision, seguimiento, anterior(?:es)?""")
REVIEW = _any("matters arising.*, offene punkte")
PRESENT = _any("""attendees?, attendance, attending, attended, in attendance, roll call,
    participants?, participating, who'?s here, presente?s?, presences?, anwesenheit,
    anwesend(?:e|en)?, teilnehmer(?:innen|liste)?, teilnehmende, aanwezig(?:en)?,
    deelnemers, asistentes, asisten, asistencia, participantes, guests?, observers,
    invites, gaste, gasten, invitados""")
ABSENT = _any("""absentees, apologies, regrets, excused, not present, not attending,
    not in attendance, (?:could not|did not|cannot|unable to) attend, absente?s?,
    excusee?s?, abwesende?, nicht anwesend, entschuldigt, afwezig(?:en)?, afgemeld,
    verontschuldigd, verhinderd, ausentes, ausencias, excusad[oa]s, disculpas""")
ATTENDANCE_FILLERS = _any("""list, view, of, the, meeting, members?, board, committee,
    voting, non-voting, others?, also, staff, directors, people, were, for, absence,
    received, from, with, online, in person, remote(?:ly)?, liste, des, etaient, sont,
    membres, personnes, e, s, es, innen, waren, mitglieder, met, kennisgeving, leden,
    lista, de, miembros""")
CHAIR = _any("""(?:co-)?chair(?:s|ed by|person)?, scribes?, (?:note|minute)[ -]?takers?,
    facilitator, moderator, moderation, vorsitz, (?:sitzungs)?leitung, voorzitter,
    notulist, protokollant(?:in)?, preside""")
NEXT_MEETING = _any("""(?:date of (?:the )?)?next (?:meeting|call), prochaine reunion,
    nachste[rs]? (?:sitzung|termin|treffen), volgende vergadering, proxima reunion""")
OTHER_HEADING = _any(f"""{NEXT_MEETING}, agenda, summary, quick recap, details, notes,
    meeting notes, minutes, discussions?, topics, announcements, updates, aob,
    any other business, links, resources, ordre du jour, resume, divers, tagesordnung,
    zusammenfassung, sonstiges, verschiedenes, rondvraag, samenvatting, sluiting,
    orden del dia, resumen, ruegos y preguntas,
    (?:best |kind |warm )?(?:regards|wishes), best, thanks, cheers, cordialement,
    (?:viele|beste) gru(?:ss|ß)e, met vriendelijke groet, saludos""")

# The top of the notes, and the e-mail around them.
TITLE = _any(r"""minutes, meeting notes, notes (?:of|from), call notes, recap,
    meeting summary, compte[ -]rendu, proces[ -]verbal, (?:sitzungs|ergebnis)?protokoll,
    niederschrift, notulen, (?:vergader)?verslag, acta, minuta""")
MEETING = _any("""meeting, call, telecon, reunion, (?:vorstands)?sitzung, treffen,
    besprechung, vergadering, vergaderdatum, overleg, agenda""")
OTHER_MEETING = _any(r"""next, previous, prior, last, approv\w+, prochaine?,
    precedente?, nachste[nrs]?, letzte[nrs]?, volgende, vorige, proxima, anterior""")
QUOTED_MAIL = _any("""(?:on|le|am|op|el) .+
    (?:wrote|a ecrit|schrieb.*|schreef.*|escribio) ?:,
    -+ ?(?:original message|ursprungliche nachricht|message d'origine) ?-+""")
MAIL_SENDER = _any("from, von, de, van")
MAIL_DATE = _any("date, sent, datum, gesendet, envoye, verzonden, fecha, enviado")

# Columns of tables, and labels within an item.
OWNER = _any("""owners?, who, by whom, responsible, responsibility, resp, lead,
    assignees?, assigned(?: to)?, action (?:by|owner|for), person, partners?, in charge,
    qui, responsables?, pilote, porteur, wer, verantwortliche?r?, zustandig(?:keit)?,
    wie, actiehouder, eigenaar, verantwoordelijke?, trekker, quien""")
DUE = _any("""due(?: date| by)?, deadline, (?:by )?when, target(?: date)?, timeline,
    timescale, echeance, delai, quand, date limite, frist, termin, (?:bis )?wann, bis,
    fallig(?:keit)?, wanneer, plazo, fecha limite, cuando""")
DATE = _any("date, datum, fecha")
TASK = _any("""what, description, activity, quoi, was, beschreibung, wat, omschrijving,
    que, descripcion""")
STATUS = _any("status, state, progress, update, statut, etat, stand, estado")
NAME = _any("""(?:full |participant |vollstandiger )?names?, nom(?: complet)?, naam,
    nombre, attendees?, participants?, representatives?""")
ORGANISATION = _any("""organi[sz]ation, affiliation, cluster, company, institution,
    partner, organisme, structure, einrichtung, organisatie, organizacion, entidad""")
REPORTED = _any("""(?:user |benutzer-)?e-?mail, guest, gast, last leave, leave time,
    timestamp, correo, first join, join time, (?:total |in-meeting )?duration,
    user action, duree, premiere participation, (?:gesamt)?dauer, erster beitritt,
    beitrittszeit, duur, eerste deelname, duracion, primera entrada""")
NOT_THERE = _any(f"{ABSENT}, no, non, nein, nee, [❌✗✘]")
DONE = _any("""done, completed?, closed, finished, faite?, terminee?, realisee?,
    erledigt, abgeschlossen, gedaan, afgerond, afgehandeld, gesloten, klaar, gereed,
    hech[oa], completad[oa], realizad[oa]""")
OPEN = _any("""new, open, ongoing, in progress, pending, continue[sd],
    carried (?:over|forward), not (?:yet )?(?:done|started)(?: yet)?, en cours, offen,
    in arbeit, loopt, pendiente""")
NOTHING = _any("""none(?: .*)?, n/?a, nil, tb[acd], nothing(?: .*)?, nobody, aucune?,
    no (?:new |further |formal )?(?:action|decision|next step).*, neant, keine, niemand,
    geen, ningun[oa]?""")

# Between an owner and the task. After the first kind the task reads well on its own.
WILL = _any("""to, will(?: also)?, shall, should, must, needs? to, is to, are to,
    please, is going to, (?:has |have )?(?:agreed|offered|volunteered|promised) to,
    agrees? to, (?:was|were|is|are) asked to, va, vont, doit, doivent, devra""")
WILL_IN_SENTENCE = _any(r"""can, could, would, se charge, s'occupe, \w\w+[ei]r(?:a|ont),
    wird, werden, soll, sollen, kummert, ubernimmt, zal, zullen, gaat, gaan, om,
    se encargan?, \w\w\w+[aei]ran?""")
DECIDED = _any("""(?:we|it was|it
    is|group|team|members|committee|board|all|everyone|they) (?:has |have |also
    |unanimously )*(?:agreed|decided|resolved|approved|adopted), (?:agreed|decided)
    (?:that|to|on), (?:was|were) (?:unanimously )?(?:approved|adopted), consensus
    (?:is|was|to|that), motion (?:carried|passe[sd]), (?:est|ete|avons|a|ont)
    (?:decide|convenu|approuve|adopte|valide)e?s?, beschlossen, beschlie(?:ss|ß)t,
    vereinbart, einstimmig, besloten, afgesproken, besluit (?:om|dat), (?:is|gaat)
    akkoord, se (?:acuerda|acordo|decide|decidio|aprueba|aprobo)""")

NAME_PARTICLES = _set(
    "van von de der den del della di da du le la ter ten al el dos of"
)
ARTICLES = _set("the le la les die der de het el")
TEAMS = _set("""team group chair chairs editors members leads secretariat secretary
    staff cluster clusters partners wg board committee community coordinator office""")
FILLERS = _set("""a an the to of for on in at by with and or is are be will shall should
    that this it its their our his her we all from about up out le la les un une de des
    du d l et au aux der die das den dem ein eine einen und zu fur het een en van voor
    te el los las y del para que""")
VERBS = _set("""accept add address adjust agree align allow analyse analyze announce
    apply approach approve arrange ask assess assign attempt attend begin book bring
    build call chase change check circulate clarify clean close collect come comment
    commit communicate compare compile complete conduct confirm connect consider consult
    contact continue contribute convert coordinate copy create decide define delete
    deliver deploy describe design determine develop discuss distribute do document
    draft edit email enable encourage engage ensure establish evaluate expand explain
    explore extend figure file fill finalise finalize find finish fix follow forward
    gather get give go have help hold identify implement improve include inform
    integrate introduce investigate invite join keep launch let liaise link list look
    mail make meet merge message migrate monitor move notify offer open organise
    organize outline pick ping plan post prepare present proceed produce promote propose
    provide publish push put raise reach read refer register release remember remind
    remove rename reply report request research resolve respond return review revise
    revisit rewrite run schedule see send set share show sign speak start submit suggest
    summarise summarize subscribe support switch sync take talk tell test think track
    transfer try update upgrade upload use verify volunteer vote wait work write""")
# Capitalised words that start sentences but are not names.
NOT_NAMES = VERBS | _set("""a an the this that these those there it its we i you they he
    she our my your their if when once then also and but or so not no yes how what who
    why which where some someone somebody anyone nobody need needs maybe perhaps please
    let's in on at for to by with from as after before next new note notes status action
    actions item topic question answer idea goal issue problem proposal option example
    result reminder optional ongoing done pending urgent general other owner required
    needed taken plan list log here thanks welcome tbd tbc pr ai asap monday tuesday
    wednesday thursday friday il elle nous ce cela le la les un une es wir ich der die
    das ein eine bitte wij het de een er el los las se""")
