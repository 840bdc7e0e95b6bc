"""Column heading vocabulary in the languages of the member countries.

Each entry is an unaccented word stem. Long stems may match inside a word, and short
ones must match a whole word. An underscore joins consecutive words. Entries after | are
weak evidence.
"""

import re
from collections.abc import Mapping
from functools import cache, lru_cache

from bot.domain.actions import ActionStatus
from bot.domain.common.comparing.diff import similarities
from bot.domain.common.folding import fold

_VOCABULARY = """
name: title titel titre titul titolo tytul intitul bezeichnung denomina otsikko call_it
    | name nom nombre nome naam nazwa nazev namn navn nimi
practice: practice praxis pratique practica pratic praktijk praktyk praxe praksis
    initiat iniciat iniziat inicjat vorhaben beispiel example exempel eksempel voorbeeld
    priklad experienc esperienz przedsiewz arbetssatt kaytanto use_case case_study |
    project projekt projet proyecto progett prosjekt hanke case solution losung innovat
    intervent dispositif massnahme tiltak indsats pilot scheme service tool programme
    measure what
summary: worum summar abstract nutshell brief kurz resum sintesi samenvat streszcz
    anotac shrnut sammanfatt sammendrag tiivist pitch teaser bref kort short_desc
    one_line one_sentence breve_desc krotki_opis strucny_popis skrocie de_que overview
    uberblick in_short synthese synopsis | about gist idea
problem: initial_situation problem problee challeng herausford ausgangs bedarf besoin
    constat enjeu reto necesidad bisogn aanleiding knelpunt potrzeb behov udfordr
    utfordr ongelma haaste going_wrong pain_point motivat rationale probleem sfida
    desafio wyzwan utmaning | need why warum pourquoi waarom issue context background
    gap
description: descri beschr omschrij opis popis beskriv kuvaus approach aanpak vorgehen
    how_it what_is_done what_was_done what_we_d mis_en_place sposob consiste vorgegangen
    vorgehens werkwijze metod method svolte deroul modalit slik_gj gennemfor genomfor
    implementation what_it what_they | detail activit solution losung solucion soluzion
    losning reseni inhalt umsetzung how wie attivit
organisation: empfanger organis organiz institu trager einrichtung porteu structure
    entidad ente capofila promotor trekker penvoerder podmiot nositel realizator
    huvudman toteuttaja lead_partner run_by led_by implemented_by chef_de_file attuatore
    proponent virksomhet verksamhet uitvoerder operator betreiber ejecutor implementer |
    lead owner provider company host who hospital coordinat responsab beneficia
    ansvarlig partner org
country: land country countries pays pais paese nazione staat zeme panstwo maa
    member_state ctry | stat kraj nation ms
place: city town stadt ville ciudad citta stad plaats miasto miejsc mesto misto ort
    standort locat locali lieu lugar luogo sede sitz siege sidlo siedziba region regio
    municip commune comune kommun gemeente territo bundesland venue sted plats paikka
    kaupunki based_in implantation kotipaikka lokal hosted_at ubicaci provinc headquart
    hq vestiging wojewod emplacement | place where wo ou donde dove waar gdzie kde kraj
    by room raum county
cluster: cluster klaster klastr klynge kluster distretto pole polo agrupacion
member: member mitglied membre miembro adherent czlon clen medlem jasen ragione_soc |
    partner organis organiz entidad structure network netzwerk lid socio
themes: theme thema tema teema topic keyword schlagw categor kategor domain ambito
    obszar oblast handlungsfeld tags zamereni schwerpunkt dziedzin priority_area | area
    field sector focus bereich omrade axe settore
stage: stage maturit reifegrad phase fase etap stadium umsetzungsstand hoe_ver how_far
    implantacion readiness
status: status statut estado stato stav etat avancement progress fortschritt voortgang
    tilanne erledigt erl done where_are_we situacion che_punto | state stand stan
    complet fait klar hecho
start: start begin debut inicio inizio avvio launch lancement demarr kick rozpocz zahaj
    infort opstart aloitus puesta_en_marcha oppstart go_live live_since introduced
    laufzeit | since from seit von depuis desde dal sinds vanaf od fra fran year jahr
    annee ano anno rok van period
end: cierre end ende finish eind zakoncz ukonc slut wrap_up abschluss cloture paatty
    endzeit enddat endtime
    koniec konec finaliza conclus t_m | until to bis fin fine hasta al tot do til
funding_total: it_cost budget budzet budjet presupuest rozpoc amount betrag bedrag
    montant import volumen invest wartosc kwota naklad belopp how_much vydaje kustannu
    belob finanzvol | cost kost koszt cout total summe eur funding value money spend
funding_programme: funder funded fordert forderprog fordergeb financeur financier
    finansow finansi finanzia financia subsidie bando rahoit funding_source
    source_of_fund paid_by guichet regeling dotacni_titul paid_for who_paid financed_by
    convocatoria fondo | program fund grant financ finanz zdroj call source
evidence: difference how_do_you_know result risult rezult outcome impact impatt evidence
    effect effet efekt effekt ergebnis wirkung nutzen erfolg benefit achiev wynik vysled
    prinos nytta tulo opbrengst levert logro kpi bilan came_of gebracht gevinst vaikut
    esiti retomb proof did_it_work what_changed | evaluat success figures
difficulties: difficul dificul diffico barri barrer barier obstac ostacol hurd hemmn
    hinder schwierig frein critici trudno uskali prekaz valkuil stolper headache pitfall
    snag what_was_hard went_wrong belemmer hindring | lesson risk hard
transfer: for_other transfer trasferi ubertrag replic essaimage overdra prenos copy
    reuse ta_efter scalab skalier spredning nachahm powiel reproduc to_copy elsewhere
    another_region | advice tips others adopt
stakeholders: stakeholder beteiligt akteur acteur actor attori aktor agentes betrokken
    partners partenaires partnerzy partneri involved implicad coinvolt on_board
    samen_met together_with samarbe collabor kooperat
links: connection conexion connexion link lien enlace odkaz url www webs webb homepage
    internet hjemmeside hemsida sito strona inbellen einwahl dial_in zoom teams | web
    site online more mehr mer source join
task: action aktion accion azione actie task tache tarea taak aufgabe zadani ukol opgave
    oppgave uppgift atgard toimenpide tehtava todo to_do a_faire zu_tun da_fare
    next_step agreed dzialani acuerdo beschluss | what was quoi que cosa wat co
    massnahme activit attivita item deliverable
owner: kummerer trekker owner assign responsab responsib verantw zustandig odpowiedzial
    odpovid zodpov ansvar vastuu eigenaar actiehouder pilote whom in_charge encargad
    resp in_capo odpowiada a_cargo porteur | who wer qui quien chi wie kto kdo hvem vem
    lead
due: no_later needed_by due deadline frist fallig echeance delai plazo scadenz takaraja
    maaraaika uiterlijk senast limite by_when bis_wann pour_le target_date eta do_kiedy
    do_kdy gereed | termin until bis when entro by
detail: opm detail dettagl detall comment komment coment note nota notiz remar bemerk
    anmerk erlauter opmerk toelicht uwagi poznam observa lisatie background indicazion
    aclarac hinweis precision | descri beschr fyi context info
person: focal zastup person ansprech referent representa vertret delega osoba tovholder
    interlocut yhteys go_to contact_name ap | contact kontakt contatt role manager name
    nom
email: mail email courriel correo posta epost sahkoposti e_post write_to
meeting: meeting sitzung treffen veranstalt reunion riunion incontro rencontre seance
    session sesion convocatoria overleg vergader bijeenkomst spotkani wydarzen akce
    schuz mote kokous event evenement sammantrad zasedani jednani posiedz
    subject betreff | topic thema tema objet oggetto onderwerp asunto what was anlass
day: date datum fecha data dato pvm paivamaara held_on | day tag jour dia giorno dag
    dzien when wann quand cuando termin
time: time uhrzeit heure hora orario tijdstip aanvang godzin klok klockan klo | zeit ora
    ore tijd cas tid kl start begin debut
duration: duration dauer duree duracion durata duur trwania delka varighe langd kesto
    length how_long hoe_lang | minut min tiempo
noted: raised added created updated modified logged timestamp erfasst angelegt maj
    birth born geburt naissance nacimiento geboorte reminder erinnerung rappel
"""
# Status values as they appear in cells.
STATES = {
    ActionStatus.OPEN: "open|offen|ouvert|new|to ?do|no|not .*|pas .*|a faire|pend.*|"
    "false|falsch|faux|nein|non|nee|0|",
    ActionStatus.DONE: "x|yes|ja|oui|ok|done|closed|complete.?|finished|erledigt|fait"
    "|termine|hecho|fatto|klaar|afgerond|zrobione|hotovo|splneno|klart?|valmis|100"
    "|true|wahr|vrai|y|faite|realisee?|terminee|abgeschlossen|resolved|gedaan",
    ActionStatus.IN_PROGRESS: "wip|in progress|ongoing|started|lauft|in arbeit|en cours"
    "|en curso|in corso|bezig|loopt|w toku|probiha|pagar|i gang|kesken",
    ActionStatus.CANCELLED: "cancell?ed|dropped|entfallt|annulee?|abgesagt|gestrichen"
    "|obsolete|withdrawn|won t do|geannuleerd|vervallen|cancelad[oa]|annullat[oa]"
    "|no longer (needed|relevant)",
}
POSTPONED = "postponed|verschoben|vertagt|reportee?|uitgesteld|aplazad[oa]|rinviat[oa]"
# Headings of columns in which a tick or date marks the row as finished.
FINISHED = re.compile(
    r"\b(done|completed?|completion|closed|finished|erledigt|abgeschlossen|fait"
    r"|terminee?|realisee?|afgerond|klaar)\b"
)
# A status that means done and adds a detail, such as "Closed, duplicate".
DONE_WITH_DETAIL = re.compile(
    r"(done|completed|closed|finished|erledigt|abgeschlossen|terminee?|afgerond)"
    r" (?!by|bis|\d+$|partly|in part|except|but)"
)
PLANNED = re.compile(r"\b(by|bis|target|planned|expected|due|estimated|be|voor)\b")
STAGES = {
    "pilot": "pilot.*|test.*|trial|experiment.*",
    "running": f"{STATES[ActionStatus.IN_PROGRESS]}|active?|live|laufend|regelbetrieb",
    "scaled": "scal.*|opschaling|roll.*out",
}
_FUZZY_HEADINGS = (
    *("title", "summary", "description", "organisation", "country", "results"),
    *("budget", "deadline", "responsible", "website", "location", "duration"),
    *("status", "cluster"),
)
# Short stems start other words by chance, like "who" in "whole".
_MAX_WHOLE_WORD = 3
# Long ones are safe even inside a compound, such as "Projektverantwortlicher".
_MAX_PREFIX = 6


def normalise_heading(text: str) -> str:
    """Return a text's words in lower case without accents."""
    return " ".join(re.findall("[a-z0-9]+", fold(text)))


@lru_cache(maxsize=2048)
def meanings(heading: str) -> Mapping[str, float]:
    """Return a heading's possible meanings with scores; its first word weighs most."""
    words = normalise_heading(heading[:200])
    scores = dict[str, float]()
    for meaning, weight, pattern in _patterns():
        if match := pattern.search(words):
            score: float = weight
            if " " in match[0]:  # a phrase says more than a word
                score += 1
            if match.start() == 0:
                score += 0.4
            scores[meaning] = max(score, scores.get(meaning, 0))
    if scores:
        return scores
    close = similarities(words, _FUZZY_HEADINGS, cutoff=85)
    best = max(close, key=close.__getitem__, default=None)
    return {} if best is None else meanings(_FUZZY_HEADINGS[best])


@cache
def _patterns() -> list[tuple[str, int, re.Pattern[str]]]:
    return [
        (meaning, weight, re.compile("|".join(map(_pattern, _longest_first(part)))))
        for meaning, stems in re.findall(r"(?ms)^(\w+):(.*?)(?=^\w|\Z)", _VOCABULARY)
        for weight, part in zip((2, 1), stems.split("|"), strict=False)
    ]


def _longest_first(words: str) -> list[str]:
    return sorted(words.split(), key=len, reverse=True)


def _pattern(stem: str) -> str:
    before = "" if len(stem) > _MAX_PREFIX else r"\b"
    return (
        before
        + stem.replace("_", " ")
        + (r"\b" if len(stem) <= _MAX_WHOLE_WORD else "")
    )
