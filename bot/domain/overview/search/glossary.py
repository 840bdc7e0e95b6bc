"""A model-written glossary of health cluster topics, for words that look nothing alike.

Each entry lists English words with a related meaning and then, after the colon, folded
stems in other European languages. A stem matches the start of a word. With five letters
or more it also matches inside a compound, and with up to three only the word itself or
its plural. Cognates need no entry: ``similarity`` finds them.
"""

from functools import lru_cache

_MIN_PREFIX = 4
_MIN_INFIX = 5
_ENTRIES = """
health healthcare: gesundheit sante salud sanita sanidad salute gezondheid zdrow
    tervis tervey halsa halso sundhed helse saude veselib sveikat zdrav;
care: pflege versorgung soin cuidado atencion asistencia assistenza cura cure zorg
    opiek hoold hoito hoiva vard pleje omsorg;
hospital clinic: krankenhaus klinik spital hopita ospedal ziekenhui szpital haigla
    sairaal sjukhus sygehus sykehus slimnic ligonin nemocnic;
outpatient ambulatory: ambulan ambulator poliklini przychodn oppenvard;
doctor physician clinician gp: arzt aerzt medecin medico medici huisarts arts lekar
    arst laakar lakare laege;
nurse: infirmi enfermer verpleeg pielegniar sairaanhoit sjukskot sygeplej;
patient: pacient pazient pacjen patsien potila doente utente;
citizen resident population: burger citoyen ciudadan cittadin obywatel kodanik
    kansalai borger invanar bevolk poblacion popolazion;
elderly older senior ageing aged pensioner: altere aeltere alte senior agee ages
    ancian mayores anzian ouderen bejaard starsz eaka vanhu ikaant aldre aeldre idoso;
child children paediatric: kind enfant nino bambin dziec laps barn crianc;
prescription eprescription prescribe prescribable: rezept erezept verschreib verordn
    ordonnance receta ricett recept erecept voorschri retsept resept receit prescri;
medicine medication drug: arznei medikament medicament farmaco farmaci geneesmiddel
    medicijn lek leki lekow ravim laake lakemedel;
pharmacy pharmacist dispense: apothe pharmaci farmacia aptek apteek apotek;
record journal file ehr chart: akte dossier historia expediente cartell fascicolo
    dokumentacj kartotek kertomu journal processo;
diet nutrition food meal malnutrition eating malnourished: ernahr essen aliment comida
    dieta nutri voeding zywien odzyw toit ravinto ruoka kost ernaering;
gene genetic genome genomic dna: geen genet genom erbgut;
biobank sample specimen tissue: biobanq biobanc biopan probe echantillon muestra
    campion monster probk tessut gewebe tejido;
personalised personalized precision tailored individual: personalis personaliz
    maatwerk;
diagnostic diagnosis: diagnos;
disease illness condition: krankheit maladie enfermedad malatti ziekte chorob haigus;
treatment therapy: behandl traitement tratamiento trattament behandel leczeni terapi;
cancer oncology tumour: krebs cancro kanker rak nowotw;
mental psychiatric: psychi psiqui geestelijk;
prevention preventive: vorsorge profilakt;
remote telemedicine telehealth distance: fern distan afstand zdaln telemed teleme kaug;
home: zuhause hause domicil hogar casa thuis dom domu domow kodu koti hjem hemma;
monitor measure track indicator statistic: messen messung gemessen uberwach mesur
    suivi medir medid medicion seguimiento misur meten meting gemeten pomiar mierz
    seuran;
digital electronic online: elektroni electroni elettroni numerique cyfrow sahkoi digi;
paperless: papierlo papierloz dematerial desmaterial;
paper: papier papel carta paber papper papir;
app application software mobile smartphone: anwendung appli aplica aplikac toepassing
    rakendus sovellu apps;
data: daten donnee dato dati gegeven dane danych andme tieto dados;
privacy gdpr: datenschutz dsgvo rgpd avg rodo;
security secure safety: sicher securit segur sicurezz veilig bezpiecz;
ai artificial: ki ia kunstlich kunstmatig sztuczn tehisintel tekoal;
robot robotic automation: robot;
drone uav unmanned aerial: drohn dron droon;
sensor iot device wearable connected: capteur gerat dispositi apparat apparaat czujnik
    urzadzen objets andur anturi;
platform portal: plattform plateforme plataform piattaform portail portaal;
infrastructure backbone: infrastru taristu;
standard interoperability: norm interoperab;
access login: zugang zugriff einsicht acces toegang inzage dostep ligipaas tillgang;
account: konto compte cuenta;
read view: lesen einsehen lire consulter leer leggere lezen inzien czyta;
company firm business sme enterprise industry: unternehm firm betrieb kmu mittelstand
    entreprise pme empresa pyme impres aziend pmi bedrij mkb przedsiebior msp ettevot
    yrity foretag virksomhed uznem imon;
startup entrepreneur spinoff: grunder existenzgrund emprendedor;
small: klein petit pequen piccol male mala maly malych vaike pien sma;
cluster: pole klaster klastr klynge kluster klusteri grappe distrett;
network hub: netz reseau red redes rete reti netwerk siec vorgustik verkosto natverk;
partnership cooperation collaboration alliance consortium: zusammenarbeit kooperat
    partner partenari colabor collabor cooper alianza samenwerk wspolprac koostoo
    yhteisty samarbe;
joint shared common together: gemeinsam commun conjoint conjunt compartid comun
    congiunt condivis gezamenlijk gedeeld wspoln uhine yhtei;
merge merger consolidation consolidate combine unite amalgamation: fusion zusammenschl
    zusammenleg verschmelz regroup fusie samenvoeg fuzj polacz laczeni uhinem yhdist
    sammanslag sammenlaeg fusao accorpa;
cocreation creation codesign participatory: cocrea cocriac kokreat codisen coprogett
    coconcep wspoltworz koosloo yhteiskehit samskab samskap;
voucher coupon: gutschein cheque bon bono buon vale waardebon tegoedbon osak seteli;
fund funding finance grant subsidy money: forder foerder finanz financ zuschuss
    subvenc subvent subsidi ayuda sovvenz dotacj finans rahast rahoit geld argent
    dinero;
pay payment: zahl bezahl payer paie pago paga betal betaal plac platn maks;
reimbursement reimburse insurance insurer: erstatt krankenkass versicher rembours
    reembols rimbors vergoed verzeker refundac ubezpiecz huvit korvau ersattning;
cost price budget: kosten cout prix coste precio costo costi prezz prijs koszt
    haushalt;
procurement purchase buy bought tender: beschaff einkauf ausschreib vergabe achat
    achet compra licitac appalt acquist inkoop aanbested zakup zamowien przetarg hank
    upphandl;
need demand challenge problem: bedarf herausforder besoin defi necesidad reto desafio
    demand bisogn fabbisogn sfid behoefte uitdaging potrzeb wyzwan vajadus tarve behov;
solution solve: losung loesung soluc soluz oploss rozwiaz lahendus ratkais;
export abroad foreign international overseas: ausland etranger extranjer exterior
    estero buitenland zagranic granica eksport esporta vienti ulkoma utland udland;
border crossborder transnational: grenz frontier frontal fronter grens transgranicz
    piiri rajat grans graense;
country national nationwide countrywide: land landes bundesweit pays pais nacional
    paese paesi nazional landelijk kraj ogolnopol riik riikli kansalli;
region regional interregional: regio wojewodz piirkon alue;
authority government ministry administration: behord regierung gouvern autorit autorid
    gobierno governo overhe wladz urzad rzad myndighe;
public: offentlich publi pubblic openba avalik julki offentlig;
market: markt marche mercad mercato rynek rynk turg markkin marknad;
marketing promotion promote advertising: vermarkt werbung promoc promoz reklam
    turundus;
service: dienst servic serviz uslug teenus palvelu tjanst;
test testbed pilot trial experiment: erprob versuch essai prueba ensayo prova
    speriment proef pilota katse kokeilu forsog;
laboratory lab: labo;
validation validate evaluation assessment assess evaluate: bewert prufung evalua
    valuta beoordel ocen walidac hinda arvioi utvarder;
label certification certificate certify seal: siegel zertifi sello marchio bollino
    keurmerk certyfik;
quality: qualit calidad kwaliteit jakosc kvalite laatu;
level tier stage: stufe ebene niveau nivel livell poziom tase taso niva;
framework: rahmen cadre marco quadro kader stelsel ramy;
mandatory compulsory obligatory required: pflicht obligat obbligat verplicht obowiaz
    kohustus pakolli obrigat;
law regulation legal legislation: gesetz loi reglement ley legge wet wetgeving ustaw
    praw;
licence license copyright: lizenz licenc licenz licentie litsents;
survey questionnaire: umfrage befrag fragebogen enquete sondage encuesta cuestionario
    sondagg indagin vragenlijst ankiet kusitlus kysely enkat inquerito aptauj;
matchmaking brokerage matching: vermittl kontaktbors emparej kojarzen;
training education skill course: schulung ausbild weiterbild formation formacion
    formazion opleiding szkoleni koolitus koulutu utbildning;
research study science: forschung recherche investigac ricerca onderzoek badani uuring;
university academic: universit hochschul uniwersyt uczelni ulikool yliopisto;
adoption uptake usage use: nutzung einfuhr utilis uso utilizz gebruik wdroz kasut;
future: zukunft avenir futur toekomst przyszl tulevi framtid fremtid;
transport delivery logistics: liefer livraison entrega consegn bezorg vervoer dostaw;
meeting: sitzung treffen besprechung reunion riunion vergader spotkani koosolek kokou;
decision: beschluss entscheid besluit decyzj otsus paatos beslut;
recommendation: empfehl aanbevel zalecen soovitus;
deadline due: frist echeance plazo scadenz termin;
website site: webseite sitio sito strona;
month monthly: monat mois mensu mes mese mensil maand miesi;
year annual yearly: jahr annee annuel ano anual anno jaar rok roczn aasta vuosi;
estonia estonian: estland estn eesti viro;
finland finnish: finn suom soome;
sweden swedish: schwed suede suedois sueci svezia zweden zweeds szwec sverige rootsi;
denmark danish: danemark dinamarca danimarca denemarken dania danii danmark taani;
germany german: deutsch allemag allemand aleman tedesc duits niemc niemiec saksa tysk;
france french: frankreich franzos francia frankrijk francj;
spain spanish: spanien espagn espan spagn spanje hiszpan;
italy italian: itali wloch wlosk;
netherlands dutch holland: niederland nederland neerland olanda holand;
belgium belgian: belgi;
poland polish: polen polnisch pologne polon polsk polsc poola puola;
latvia latvian: lettland letton letonia letland lotw;
lithuania lithuanian: litauen lituan litouwen litw lietuv leedu;
austria austrian: osterreich autrich oostenrijk
"""


def _parse(entry: str) -> tuple[tuple[str, ...], tuple[str, ...]]:
    english, _, stems = entry.partition(":")
    return tuple(english.split()), tuple(stems.split())


_GLOSSARY = tuple(map(_parse, _ENTRIES.split(";")))


@lru_cache(maxsize=1024)
def related_words(word: str) -> tuple[tuple[str, ...], ...]:
    """Return the English words of each entry that a folded word belongs to."""
    bases = {word, word.removesuffix("s"), word.removesuffix("es")}
    bases.add(word.replace("ies", "y"))
    for ending in ("ed", "ing"):
        bases |= {word.removesuffix(ending), word.removesuffix(ending) + "e"}
    if groups := tuple(words for words, _ in _GLOSSARY if bases.intersection(words)):
        return groups
    matches = {
        stem: words
        for words, stems in _GLOSSARY
        for stem in stems
        if stem in bases
        or (len(stem) >= _MIN_PREFIX and word.startswith(stem))
        or (len(stem) >= _MIN_INFIX and stem in word)
    }
    # Where one stem contains another, only the longer one is meant.
    longest = (s for s in matches if not any(s in other for other in {*matches} - {s}))
    return tuple(dict.fromkeys(matches[stem] for stem in longest))
