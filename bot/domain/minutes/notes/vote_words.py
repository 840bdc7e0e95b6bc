"""The vocabulary of motions, votes and resolutions. Patterns match folded text."""

from bot.domain.minutes.notes.phrases import any_of as _any
from bot.domain.minutes.notes.phrases import set_of as _set
from bot.domain.minutes.notes.vocabulary import IT_WAS_DECIDED, OFFICE

BODY = _any("""board, council, committee, trustees, councill?ors, directors, members,
    assembly, meeting, conseil(?: d'administration| municipal)?, bureau, comite, ca, ag,
    assemblee(?: generale)?, membres, vorstand, [a-z]{0,12}versammlung, mitglieder,
    bestuur, (?:leden)?vergadering, alv, leden, raad, junta(?: directiva)?,
    asamblea(?: general)?, pleno, consejo""")
RESOLVES = _any("""resolve[sd], agreed, decided, resolu, decide(?:nt)?, beschlossen,
    beschlie(?:ss|ß)(?:t|en), besluit, besloten, acuerdan?, acordo""")
# Not "the fault was resolved to ..." or "the name resolves to the server".
_RESOLVED_ENGLISH = rf"""it (?:was|is) (?:\w+,? ){{0,4}}(?<!not )resolved(?=,?
    (?!by|in|with|on|when|after|last)\S+ \S),
    (?<!was )(?<!were )(?<!been )(?<!be )(?<!is )(?<!now )resolve[sd](?: \w+ly)?,?
    (?:(?:by |with |\()[^.]{{1,40}} )?(?:to(?! the\b| an?\b| \d)|not to|that|against),
    be it (?:further )?resolved, ^m/?s/?[cp](?=:| \(| to),
    ^(?:approved|ratified|adopted) the(?! minutes| agenda),
    {BODY} (?:\w+ )?(?:ratified|voted (?:\w+ly |[\d-]+ )?(?:not )?to),
    (?:was|were) (?:duly|unanimously) (?:re-?)?(?:elected|co-opted),
    (?:was|were) (?:re-?)?(?:elected|co-opted) (?:as|unopposed|{OFFICE})"""
_RESOLVED_FRENCH = rf"""vot(?:e|ent) a l'unanimite, donne(?:nt)? quitus,
    (?:est|ete|et) (?:\w+ )?(?:resolu|decide) (?:a l'unanimite|de|d|que|qu),
    (?:les? |l'){BODY}(?:,? [^.]{{0,120}}[,])? (?:a |ont
    )?(?:decide|approuve|adopte|autorise|accepte|valide|elit|fixe|nomme|vote)(?:nt)?,
    (?:le |l'){BODY} designe, est nommee? en qualite,
    (?:est|sont|ete(?! \w+ (?:par|en|le)\b))
    (?:donc )?(?:adopte|approuve|(?:re)?elu)e?s?"""
_RESOLVED_GERMAN = rf"""beschlie(?:ss|ß)t(?! (?:\w+ ){{0,3}}uber), beschloss,
    (?:mitglieder|anwesenden|wir) beschlie(?:ss|ß)en,
    (?:wird|wurde|werden|wurden|hat|haben) (?:(?!nicht|kein)\S+ ){{0,12}}beschlossen,
    (?:wird|werden) (?:(?!nicht|kein)\S+ ){{0,12}}(?:genehmigt|entlastet),
    (?<!keine )entlastung erteilt,
    {BODY} (?:genehmigt|entlastet|wahlt),
    {BODY} stimm(?:t|en) (?:(?!nicht)\S+ ){{0,12}}zu(?=[.,]|$)"""
_RESOLVED_DUTCH = rf"""{BODY} (?:besluit|besloot|beslist|keurt|benoemt|verleent),
    {BODY} (?:gaa[nt] akkoord|stem(?:t|men) in), (?:besluit|besloot) (?:het|de) {BODY},
    besluiten (?:we|wij), (?:we|wij) besluiten, besloten (?:wordt|werd|is),
    (?:wordt|werd|heeft|is er) (?:(?!niet)\w+ ){{0,3}}(?:besloten|beslist),
    word(?:t|en) (?:(?!niet)\w+ ){{0,4}}(?:goedgekeurd|vastgesteld|aangenomen|herkozen),
    goedgekeurd door \w+ {BODY}"""
_RESOLVED_SPANISH = rf"""quedan? aprobad[oa]s?,
    (?:se|{BODY}) (?:acuerdan?|acordo|aprueban?|aprobo|resuelve|decide(?= \w+r\b))"""
RESOLVED = _any(f"""{_RESOLVED_ENGLISH}, {_RESOLVED_FRENCH}, {_RESOLVED_GERMAN},
    {_RESOLVED_DUTCH}, {_RESOLVED_SPANISH}""")
# Verbs that record a decision in formal minutes, if the meeting is their subject.
AGREES = _any("""agree[sd]?, approve[sd], did approve, resolve[sd], decide[sd],
    accept(?:ed|s), adopt(?:ed|s), ratified, endorse[sd], authori[sz]e[sd],
    (?:re-?)?elected, (?:re-?)?appointed, co-?opted, voted(?= to| for| in| that| not),
    in agreement, (?:confirmed|signed)(?= as an? (?:true|correct|accurate))""")
# Phrases that need no subject.
AGREEMENT = _any(rf"""(?:est|sont|ete|avons)(?: donc)?
    (?:valide|approuve|adopte|accepte|decide|convenu|vote|acte)e?s?(?!
    par (?!l\w*.{BODY})),
    nous (?:decidons|validons), einig(?:t|te|en|ten) (?:\w+ )?(?:sich|uns), geeinigt,
    (?:wird|wurde|werden|wurden)(?: (?!nicht|kein)\S+){{0,12}}
    (?:vereinbart|angenommen(?!,?
    dass)|zugestimmt|gewahlt|beauftragt|ermachtigt|gefasst),
    (?:wordt|is) afgesproken, afgesproken (?:wordt|is), spreken af,
    (?:is|zijn|gaa[nt]) (?:akkoord|goedgekeurd), se (?:decide|decidio|acepta|elige),
    (?:es|son|fue) (?:aprobad|elegid)[oa]s?, (?!it was){IT_WAS_DECIDED},
    (?<!no )(?:agreement|consensus) was (?:reached|to|that),
    there was (?:(?!no )\w+ )?(?:agreement|consensus) (?:to|that)""")
# Too weak to preselect a sentence, but enough to offer it.
HINT = _any(r"""motion(?:ed)?, move[sd] (?:to(?! the| an? )|that),
    proposed (?:by|that|to), nominated, (?<=- )accepted, approved, approval (?:for|was),
    resolved, adopted, ratified, voted, (?:re)?elected, unanim\w+, in favou?r,
    (?:final|a) decision, decided, (?:wieder)?gewahlt, verabschiedet, genehmigt,
    angenommen, beantragt, (?:adopte|approuve|designe|(?:re)?elu)e?s?, goedgekeurd,
    aangenomen, gekozen, (?:aprobad|elegid)[oa]s?""")
# Without a subject, these report what happened elsewhere.
NEWS = _any(r"""planning, permission, \d+/\d{4}\w*, our, apologies, resolved$,
    (?<!it )been \w+$, are accepted""")
OWN_BODY = _any("""the, this, our, full, parish, community, executive, management,
    steering, general""")
OTHER_BODY = _any("""county, district, borough, city, regional, national, european,
    planning, sub, municipal""")
# The beginnings of words that recaps and working notes rarely have.
FORMAL_SIGN = _any("""apologies, seconded, trustee, councill?or, cllr, treasurer, clerk,
    secretar, chairman, quorum, matters arising, other business, aob, to order, adjourn,
    minutes of, previous minutes, committee meeting, board meeting, agm, unanim,
    it was (?:agreed|resolved), tresori, conseil, assemblee, ordre du jour,
    excusee?s,
    vorstand, einstimmig, tagesordnung, beschlussfahig, entschuldigt, bestuur,
    voorzitter, penningmeester, rondvraag, notulen, junta, asamblea, tesorer""")
MOTION = _any("motions?, resolution, beschluss(?:antrag|vorschlag), motie, mocion")
PROPOSAL = _any(f"""{MOTION}, propos(?:al|ed|ition), moved, amendment, deliberation,
    antrag, vorschlag, voorstel, propuesta""")
THE_MOTION = _any(rf"""(?:^|(?:the|this|der|dem|la|cette|het|dit) ){PROPOSAL}(?!
    (?:to|that|for|of|de|d|auf|zur?|om|voor)\b), (?:this|it) was,
    (?:original|substantive|main|amended) {MOTION}(?! to | that )""")
MOVED = _any(rf"""(?<!been )(?<!has )(?<!be )(?:move[sd]|motion(?:ed|s)?) (?:to(?! the|
    an? | next| \w{{3,}}ing| \d)|that|for),
    (?<!the )(?<!a )propose[sd]?, (?:moved|motion)(?: was)?(?: made)? by,
    ma[dk]es? (?:a|the) motion, motion was made, (?:up)?on (?:a )?motion,
    moved(?:,| and) seconded,
    seconded (?:to|that), moved (?:approval|adoption|acceptance),
    nominated, ^(?:{PROPOSAL}|vote|abstimmung)(?: [\d./-]+)?(?= ?[:-]), beantragt,
    schlagt, ^vote, stellt den antrag, abstimmung uber, stel(?:t|len) voor, voorgesteld,
    propone""")
REFERS_BACK = _any("""this, these, those, it(?! was), they, them, he, she, so, seconded,
    the above, motion, approval, in favou?r, dies, dem, cette, ceci, dit, hiermee,
    esto""")
ALL_IN_FAVOUR = _any(r"""(?:all|everyone|majority)(?! seem)(?: [a-z]+){0,3} in
    favou?r, all agree(?=\W*$), (?:none|nobody|no one) (?:opposed|against), all ayes?,
    unanimous(?=[ .)]*$| (?:consent|vote|approval|decision|agreement|yes)),
    unanimous(?:ly)? in favou?r, unanimous yay, nem con, (?<=\W )mc(?=\.?$),
    einstimmig dafur, einstimmig(?=[ .)]*$), unanimite(?=[ .)]*$)""")
VOTE = _any(r"""(?:l')?unanim\w+, unaniem, second(?:ed|er), show of hands, in favou?r,
    vote[sd]?, all agreed?(?=\W*$),
    nem con, all ayes?, abstentions?, a[ck]{1,2}lama\w+, ^carried,
    without (?:objection|dissent), einstimmig, mehrheitlich, (?:gegen)?stimmen?,
    enthaltung(?:en)?, abstimmung(?:sergebnis)?, voix, majorite, stemmen, meerderheid,
    votos?, mayoria, votacion""")
PASSED = _any("""carrie[sd](?! (?:out|over|forwards?|on to)), approved, adopted,
    approves(?! the | an? ), (?<=ly )approves,
    passe[sd](?! (?:on to|to|away)), accepted, agreed, resolved, ratified, decided,
    (?:re)?(?:elected|appointed), (?:adopte|approuve|accepte|valide|elu|reelu)e?s?,
    angenommen, beschlossen, genehmigt, zugestimmt, (?:wieder)?gewahlt, entlastet,
    bestatigt, aangenomen, goedgekeurd, (?:ge|her|ver)kozen, benoemd, akkoord,
    (?:aprobad|elegid)[oa]s?, aprueban?""")
FAILED = _any("""fail(?:ed|s), lost, defeated, rejected, fell, die[sd], withdrawn,
    deferred, postponed, tabled(?! a| the| by), voted down, no seconder, rejette, lehnt,
    verwerpt, (?:rejete|refuse|reporte|ajourne|retire)(?:es?|s)?(?! (?!par )[a-z]{3}),
    abgelehnt, vertagt, zuruckgezogen, zuruckgestellt, verworpen, afgewezen,
    ingetrokken, aangehouden, uitgesteld, (?:rechazad|aplazad|retirad)[oa]s?,
    se (?:rechaza|aplaza)""")
AYES = _any("""for, in favou?r, yes, ayes?, yeas?, ja(?:stimmen)?,
    dafur, zustimmung(?:en)?, pour, voor, a favor""")
NOES = _any("""against, opposed, no(?:es)?, nays?, nein(?:stimmen?)?, dagegen,
    gegenstimmen?, contre, tegen, en contra""")
# Before a verb, these make it a condition, a denial or a report of another meeting.
NOT_DECIDED_HERE = _any(r"""^(?:if|unless|once|until|should|whereas),
    ^(?:wenn|falls|si|indien), (?:si|cuando|indien|zodra|wenn|falls)(?= $),
    (?:if|unless|until)(?: \w+){1,3}(?= (?:is|are|were) $),
    (?:states|explain(?:s|ed)|says|reports) that(?! the motion $|.* and ),
    (?:berichtete?|erinnert daran|teilte? mit),? dass, (?:meldt|vertelt|deelt mee) dat,
    (?:rappelle|informe|indique|informa|recuerda)(?: de)? que?,
    (?:had|not|never|previously|already|would|^no|ne|n'a|if|once)(?= (?:been )?$),
    n(?='$), (?<=[a-z] )no(?= $),
    (?:at|in) (?:the|its|their) (?:last|previous|\w+(?:ber|ary)) meeting,
    ^last \w+, ^in (?:19|20)\d\d,
    (?:reported|recalled|reminded \w+) that(?!.* and ), (?:in|auf|bei) der letzten,
    lors d\w+ (?:la )?(?:dernier|precedent)e?, (?:in|op) de vorige""")
TO_SET_ASIDE = _any(f"""(?:{PROPOSAL}|matter|item) be (?:withdrawn|deferred|referred),
    to (?:withdraw|defer|refer) (?:the|this) (?:{MOTION}|matter|item)(?! o[fn])""")
CONDITION = "^" + _any(r"""this (?:\w+ )?(?:is|was) (?:subject to|conditional),
    (?:ceci |cette decision est )sous reserve, dies gilt vorbehaltlich,
    dit onder voorbehoud""")
# Carried, but nothing for the group's register.
_PUT_OFF = _any(r"""adjourn\w*, (?:close|end) the (?:\w+ ){0,2}meeting, be deferred,
    to (?:defer|table), deferring, tabling the,
    to have (?:\w+ ){1,2}(?:tabled|deferred),
    to postpone (?:the |a |this )?(?:item|decision|motion|vote|debate|discussion),
    vertagen, de reporter (?:le|ce|la) (?:vote|point|decision), aplazar""")
PUT_OFF = f"(?:{_PUT_OFF}|{TO_SET_ASIDE}|anderungsantrag w\\w+ angenommen)"
_IS = "(?:was|is|has|est|a|wird|wurde|wordt|werd|se|fue)"
_DEFERRED = _any(r"""deferred, postponed, reportee?, ajournee?, vertagt, verschoben,
    uitgesteld, aplaz\w+""")
# "The vote was postponed", unlike "The vote on the logo was postponed".
VOTE_PUT_OFF = (
    r"^(?:\w+,? ){1,2}(?:vote|decision|item|matter|point|abstimmung|entscheidung"
    rf"|stemming|besluit|votacion) {_IS}(?: (?!not|nicht|niet)\w+){{0,5}} {_DEFERRED}"
)
# "This item was held over", unlike "The question of the logo was held over".
_MATTER = _any("""item, matter, consideration, decision, question, debate, discussion,
    proposal, vote, this, it, point, examen, proposition, punkt, thema, entscheidung,
    beratung, beschlussfassung, (?:agenda)?punt, voorstel, besluit(?:vorming)?, punto,
    asunto, propuesta""")
_SET_ASIDE = _any(f"""{_DEFERRED}, adjourned, withdrawn, dropped, shelved,
    rescinded, defeated, (?:held|stood) over, referred back, on the table,
    not (?:pursued|proceeded), renvoyee?, zuruckgestellt, aangehouden, doorgeschoven,
    sobre la mesa""")
MATTER_SET_ASIDE = (
    rf"{_MATTER} (?:{_IS}|queda)(?: (?!not|nicht|niet|that)\w+){{0,5}} {_SET_ASIDE}"
)
# "Decision: deferred until May", unlike "Decision: Deferred income is released".
OPENS_WITH_SETBACK = (
    rf"^(?:(?:{_SET_ASIDE}|{FAILED})(?=[,;.]|$| (?:until|to|for|pending|by|as|because"
    rf"|tot|naar|auf|bis|a|au|hasta)\b)|(?:\w+ )?{MATTER_SET_ASIDE})"
)
# More votes for than against are not always enough.
NO_MAJORITY = _any(r"""(?:short of|(?:not|failed to) (?:reach|achieve|obtain))
    (?:\S+ ){0,3}(?:majority|two.thirds|three.quarters),
    (?:majority|majorite|\w*mehrheit|meerderheid)
    (?:\S+ ){0,3}(?:verfehlt|(?:not|pas|nicht|niet)
    (?:reached|achieved|atteinte|erreicht|gehaald)), no (?:se )?alcanz\w+ la mayoria""")
SPECIAL_MAJORITY = _any(r"""(?:zwei|drei)(?:drittel|viertel).?mehrheit, supermajority,
    (?:two.thirds|three.quarters|2/3|3/4).(?:majority|vote|mehrheit|(?:\w+ )?required),
    (?:requires?|needs?) two.thirds, deux tiers, tweederde meerderheid, dos tercios""")
NO_VOTE = _any(r"""no (?:formal )?vote (?:was )?(?:taken|held), not voted on,
    not put to (?:a|the) vote, nicht abgestimmt, keine abstimmung, niet gestemd""")
# German and Dutch have the present tense for "will be decided in January".
DECIDED_LATER = (
    r"(?:wird|werden|wordt) (?:erst|spater|pas|later"
    r"|(?:\w+ ){1,2}(?:nachsten|volgende))"
    r"(?: \w+){0,4} (?:beschlossen|genehmigt|gewahlt|besloten|vastgesteld)"
)
# "the following payments", but not "the following year" or a list on the same line.
ANNOUNCES_LIST = (
    r"(?:the following(?! day| week| month| year| meeting)|as follows|suivante?s"
    r"|folgende|siguientes)(?!.*: )"
)
RECITAL = _any("^whereas, ^attendu, ^considerant, ^vu, ^overwegende, ^considerando")
CLAUSE = _any("^that, ^to, ^not to, ^d(?='), ^que, ^dass, ^dat")
VOTE_FILLERS = _set("""was were been being has had then duly so as not none nil one two
    three four five six seven eight nine ten result outcome put made taken second
    present majority objection objections consent voice roll call after following
    discussion further there therefore which abstain abstained voting other affirmative
    presented amended pass carry did does upon those but due lack wird wurde ist mit bei
    ohne damit somit keine nicht dieser dies ergebnis cette est pas par mise presents
    es gab nobody erfolgte per handzeichen original substantive main sometida sometido
    gegenrede gegenantrage situ
    resultat ete wordt werd met algemene bij dit niet onthoudingen onthouding se por con
    queda es abstenciones uno dos tres cuatro cinco seis deux trois quatre cinq zwei
    drei vier funf sechs twee drie vijf zes""")
