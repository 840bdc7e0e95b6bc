"""Minutes as councils, boards and associations write them. All are fictional."""

from datetime import date
from io import BytesIO

import docx
import pytest

from bot.documents.reader import read_text
from bot.domain.minutes.notes import parse_notes

pytestmark = pytest.mark.extended

HEAD = "Minutes, 12 January 2027\nPresent: Anna Example, Piet van Proef\n\n"
FORMAL = (
    "Minutes of Sampleton Town Council\n"
    "Present: Anna Example (Treasurer), Dirk Oefen\nApologies: Jo Doe\n\n## Office\n"
)
EVERYONE = ["Anna Example", "Piet van Proef", "Eva Muster"]
QUOTES = "Piet to get two quotes"


def parse(text):
    return parse_notes(text, held_on=date(2027, 1, 12))


def ticked(items):
    return [item.text for item in items if item.selected]


@pytest.mark.parametrize(
    "text",
    [
        "The trustees resolved to buy a laptop.",
        "Prices fell and it was therefore resolved, by four to one, to buy a laptop.",
        "The Councillors resolved not to buy a laptop.",
        "Proposed, seconded and carried that a laptop be bought.",
        "A laptop is to be bought. Proposed, seconded and carried.",
        "Cllr. Example proposed a new laptop, seconded by Cllr. Doe. All in favour.",
        "Anna moved to buy a laptop. Piet seconded. Jo had doubts. Motion passed 4-1.",
        "Motion: Buy a laptop\n- Moved: Anna\n- Seconded: Piet\n- Result: Carried",
        "Anna proposed that we buy one. RESOLVED: to buy a laptop. Motion carried.",
        "The trustees therefore resolved:\n\n(a) to buy a laptop\n\nJo left.",
        "Motion by Jo to replace the lost laptop. Roll call: Jo yes. Motion carried.",
        "Motion:\n\nBuy a laptop.\n\nJo proposed a break.\n\nPassed unanimously",
        "Jo needs a laptop. Anna proposed this, seconded by Piet, all in favour.",
        "Anna moved to buy a laptop.\n\n| For | Against |\n| 5 | 1 |",
        "RESOLVED\n\nThat a laptop be bought.\n\nJo left the room at that point.",
        "The trustees resolved:\n\n2\n\nto buy a laptop",
        "A laptop is to be bought.\n\n.\n\nCarried",
        "RESOLVED, that a laptop be bought.",
        "| 4 | Office; The trustees resolved to buy a laptop. |",
        "ACTION: Anna to ask. The trustees resolved to buy a laptop.",
        "Le bureau vote pour l'achat du laptop.",
        "Antrag: Kauf eines Laptops\n\n4 Ja-Stimmen, keine Gegenstimme",
        "Achat du laptop ?\n\nContre : 0\nPour : 3",
        "Die Mehrheit will einen Laptop (4 Jastimmen, 1 Enthaltung).",
        "- VOTE on a laptop\n  - Nobody against",
        "Der Vorstand beschließt einstimmig, einen Laptop zu kaufen.",
        "Antrag: Kauf eines Laptops\n\nJa: 5, Nein: 1, Enthaltungen: 0",
        "Der Kauf des Laptops wurde mit 5 Ja-Stimmen angenommen.",
        "Après en avoir délibéré, le conseil décide d'acheter un laptop.",
        "L'assemblée autorise l'achat du laptop.\n\nCette résolution est adoptée.",
        "Het bestuur besluit een laptop te kopen.",
        "Anna stelt voor een laptop te kopen. Het voorstel wordt unaniem aangenomen.",
        "La Junta Directiva acuerda por unanimidad comprar un laptop.",
    ],
)
def test_resolution_is_ticked_once_beside_marked_decisions(text):
    notes = parse(f"{HEAD}## Fee\nDecision: The fee stays\n\n## Office\n{text}")
    _, resolution = ticked(notes.decisions)
    assert "laptop" in resolution.lower()


@pytest.mark.parametrize(
    "text",
    [
        "Anna moved to buy a laptop. Piet seconded. The motion failed.",
        "A motion to buy a laptop was seconded but not carried.",
        "Anna proposed that we buy a laptop. Piet seconded.",
        "Resolution: Buy a laptop\n\nThe motion was deferred.",
        "Resolution: Buy a laptop. The motion was lost.",
        "Proposed resolution: Buy a laptop",
        "Motion: Buy a laptop\nFor: 2, Against: 5",
        "Anna moved to adjourn. Motion carried.",
        "RESOLVED to defer the purchase.",
        "The County Council voted unanimously to close the school.",
        "The motion on buses was carried by the Regional Assembly.",
        "The fault was resolved to everyone's satisfaction.",
        "Our Interreg proposal was accepted.",
        "Anna proposed a laptop, and Piet agreed to compare prices.",
        "The proposed repairs were carried out.",
        "At the last meeting the trustees resolved to buy a laptop.",
        "If the trustees resolved to buy a laptop, it would be insured.",
        "Beschluss: Kauf eines Laptops\n\nDer Antrag wurde einstimmig abgelehnt.",
        "Beschluss: Kauf eines Laptops (abgelehnt)",
        "Der Kauf soll im Mai beschlossen werden.",
        "La proposition d'achat n'est pas adoptée.",
        "Het voorstel voor een laptop is verworpen.",
        "No se aprueba la compra.",
    ],
)
def test_what_was_not_carried_is_not_ticked(text):
    assert ticked(parse(HEAD + text).decisions) == []


@pytest.mark.parametrize(
    "text",
    [
        "Present: {0}, {1} and {2}, Secretary\nApologies: Jo Doe",
        "Present: Mrs {0} - Chair\n\nMr {1}\n\nMs {2}\n\n1. Apologies\n\nMr Jo Doe",
        "Present: Cllrs {0}, (Chair), {1} and the Parish Clerk, {2}\nAbsent: Jo Doe",
        "Present: {0} (Chair), Piet van\nProef, {2}\nApologies: Jo Doe\n\nSpring Fair",
        "Present: Cllr {0} Cllr {1} (Chair) {2} Apologies: Cllr Jo Doe",
        "Trustees present\n{0}, Hon. Treasurer\n{1} and {2}\nJo Doe (apologies)",
        "Present\nChair: {0}\nVice-Chair {1}\n{2}\nTwo residents\nAbsent\nJo Doe",
        "| Present: | {0} | Chair |\n| | {1} | |\n| | {2} | |\n| Absent | Jo Doe | |",
        "| Present | Apologies |\n| {0} | Jo Doe |\n| {1} | |\n| {2} | |",
        "Present\n| Chair | {0} |\n| Mr {1} | Ms {2} |\n| Jo Doe | Apologies |",
        "| Name | Present |\n| {0} | Y |\n| {1} | Y |\n| {2} | Y |\n| Jo Doe | N |",
        "Members:\n- {0}\n- {1}\n- {2}\n\nApologies: Jo Doe",
        "Members: {0}, {1}\nStaff: {2}\nApologies: Jo Doe",
        "Present\n\n{0}\n\nAbsent\n\nJo Doe\n\nStaff\n\n{1}, {2}",
        "Present\n{0}\n{1}\n{2}\n\nAbsent\nStaff\nJo Doe",
        "Present:<br>{0}<br>{1}<br/>{2}<br>Apologies: Jo Doe",
        "| Present | {0}<br>{1}<br>{2} |\n| Apologies | Jo Doe |",
        "Present\n| {0} | {1} | {2} |\n\nApologies: Jo Doe",
        "Present\n| {0} (Chair) | {1} |\n| {2} | |\n\nApologies: Jo Doe",
        "Present\n|{0}|Blue Valley|\n|{1}|Green Bay|\n|{2}|Red Hill|\nAbsent: Jo Doe",
        "Present: Chair, {0}; At Large, {1}; Member-at-Large {2}\nAbsent: Jo Doe",
        "| Present: | {0} | {1} |\n| | {2} | |\n| Regrets: | Jo Doe |",
        "Present:\t{0}\tChair\n\n{1}\tClerk\n\nGuests: - {2}\nAbsent: Jo Doe",
        "Present:\n{0}\tChair\n{1}\n{2}\n\nAbsent: Jo Doe",
        "Present\n1. {0}\n\n| 2. {1} | Ghent |\n| 3. {2} | Bonn |\n\nAbsent: Jo Doe",
        "Anwesend: Frau {0}, 1. Vorsitzende, {1} sowie {2}\nEs fehlten: Jo Doe",
        "Présents : Mme {0}, présidente, M. {1} et {2}\nAbsents excusés : Jo Doe",
        "Aanwezig: mevrouw {0}, de heer {1} en {2}, secretaris\nAfwezig: Jo Doe",
        "Asistentes:\nDña. {0}, Presidenta\nD. {1}\n{2}\nExcusan su asistencia: Jo Doe",
    ],
)
def test_attendance(text):
    notes = parse(text.format(*EVERYONE))
    assert [person.name for person in notes.present] == EVERYONE
    assert [person.name for person in notes.absent] == ["Jo Doe"]


@pytest.mark.parametrize(
    "layout",
    [
        "- ACTION Anna: Book the hall\n    - {}",
        "- ACTION Anna: Book the hall\n  {}",
        "ACTION: Anna to book the hall\n\n{}",
        "ACTION: Anna to book the hall\n  - She rang twice.\n  - {}",
        "ACTION: Anna to book the hall\n\nShe rang them twice.\n\n{}",
        "Matters arising\n- Anna to book the hall. {}",
        "Previous actions\n| Action | Who | Status |\n| Book the hall | Anna | {} |",
    ],
)
@pytest.mark.parametrize(
    ("status", "expected"),
    [
        ("Action completed", (False, True, False)),
        ("Update: no longer required", (False, True, True)),
        ("Not done, carried forward", (True, False, False)),
        ("Entfällt", (False, True, True)),
        ("Action carried forward", (True, False, False)),
    ],
)
def test_status_of_action(layout, status, expected):
    (action,) = parse(HEAD + layout.format(status)).actions
    assert action.text == "Book the hall"
    assert (action.selected, action.is_done, action.is_cancelled) == expected


@pytest.mark.parametrize("remark", ["Not completed", "Complete by May"])
def test_remark_is_not_a_status(remark):
    assert ticked(parse(f"ACTION: Anna to book the hall\n  - {remark}").actions)


@pytest.mark.parametrize(
    "text",
    [
        "## Fair\nACTION: {0}\n## Website\nACTION: {0}",
        "1. Fair\n\nACTION: {0}\n\n2. Website\n\nACTION: {0}\n\nActions:\n- {0}\n- {0}",
        "# Fair\n## Actions\n- {0}\n# Website\n## Actions\n- {0}\n# Actions\n- {0}",
        "# Fair\n|Action|Who|\n|{0}||\n# Website\n|Action|Who|\n|{0}||",
        "| Topic | Action | Who |\n| Fair | {0} | |\n| Website | {0} | |",
        "27/14 Fair\nACTION: {0}\n27/15 Website\nACTION: {0}",
        "| 1 | Fair; ACTION: {0} |\n| 2 | Website; ACTION: {0} |",
    ],
)
def test_same_words_under_two_agenda_items_are_two_actions(text):
    assert ticked(parse(HEAD + text.format(QUOTES)).actions) == [
        "Get two quotes (Fair)",
        "Get two quotes (Website)",
    ]


@pytest.mark.parametrize("heading", ["Actions:", "## Summary", "## Actions in brief"])
def test_closing_summary_is_not_an_agenda_item(heading):
    text = f"## Fair\nACTION: {QUOTES}\n## Website\n{heading}\nACTION: {QUOTES}"
    assert ticked(parse(HEAD + text).actions) == ["Get two quotes"]


def test_numbered_entry_of_a_summary_is_not_an_agenda_item():
    text = f"1. Fair\nACTION: {QUOTES}\n\nActions:\n1. Get two quotes (Piet)"
    assert ticked(parse(HEAD + text).actions) == ["Get two quotes"]


def test_bare_answer_keeps_its_words_and_gets_its_subject():
    assert ticked(parse("# Higher fee\nDecision: No").decisions) == ["Higher fee: No"]


@pytest.mark.parametrize(
    ("text", "is_decision"),
    [
        ("As prices had fallen it was agreed that a laptop would be best.", True),
        ("Anna showed a laptop and members then agreed it should be bought.", True),
        ("Prices have fallen. Agreed to buy a laptop.", True),
        ("The Town Council read the offers and accepted one for a laptop.", True),
        ("The TC endorsed the choice of laptop.", True),
        ("The cheaper laptop was approved by the trustees.", True),
        ("Anna recommended a laptop. The Council agreed with this advice.", True),
        ("Anna suggested a laptop. This was agreed.", True),
        ("A new laptop - ALL AGREED - about 500", True),
        ("Purchase of laptop approved.", True),
        ("L'achat du laptop a été validé par le bureau.", True),
        ("Man einigt sich auf einen Laptop.", True),
        ("Dirk read the offers and agreed to buy a laptop.", False),
        ("Members agreed that the laptop was slow.", False),
        ("The District Council agreed to lend a laptop.", False),
        ("The laptop was approved by the insurer.", False),
        ("The laptop was approved last year.", False),
        ("Anna said that the laptop was approved.", False),
        ("The laptop comes when the price is agreed.", False),
        ("## Laptops approved", False),
        ("Last spring we agreed to buy a laptop.", False),
        ("Anna said that it broke so it was agreed that a laptop is bought.", True),
        ("Anna offered a laptop and Dirk accepted.", False),
        ("The grant for a laptop has been approved.", False),
        ("Some members agreed to share a laptop.", False),
        ("Motion: The Council approves a laptop\n\nJo spoke.\n\nWithdrawn", False),
        ("No laptop was approved.", False),
        ("The agreed laptop has yet to be approved.", False),
        ("The laptop fault was resolved.", False),
        ("Planning permission for the laptop shop was approved.", False),
        ("It was agreed to defer the laptop.", False),
    ],
)
def test_agreement_in_formal_minutes(text, is_decision):
    _, *others = ticked(parse(f"{FORMAL}Decision: The fee stays\n\n{text}").decisions)
    assert ["laptop" in other.lower() for other in others] == [True] * is_decision


@pytest.mark.parametrize(
    "layout",
    [
        "{}\n\n### ACTION: DO",
        "{} DO to action.",
        "{} DO",
        "{} Action by: DO",
        "{} Action: DO to action",
        "{} Action: DO by 3 March",
        "{}\n\nDO",
        "{}\tDO",
        "| Item | Minute | Action |\n| 4 | {} | DO |",
        "| Item | Minute | Action by |\n| 4 | {} | DO |",
    ],
)
def test_owner_beside_a_paragraph_gets_its_task(layout):
    paragraph = "It rained. The hall roof will be mended in spring. Jo was thanked."
    (action,) = parse(FORMAL + layout.format(paragraph)).actions
    assert action.text == "The hall roof will be mended in spring"
    assert (action.owners, action.selected) == (("DO",), True)


def test_initials_beside_a_report_are_no_action():
    assert not parse(f"{FORMAL}| 4 | The roof was mended in spring. | DO |").actions


@pytest.mark.parametrize(
    ("text", "owner"),
    [("Taak Anna: Sell tickets", "Anna"), ("Sell tickets.\n\nAction: All", "All")],
)
def test_marker_with_an_owner(text, owner):
    (action,) = parse(HEAD + text).actions
    assert (action.text, action.owners) == ("Sell tickets", (owner,))


@pytest.mark.parametrize("name", ["Anna Mayor", "Dona Lee", "Jo Press", "Minh To"])
def test_name_that_is_also_a_word_survives(name):
    notes = parse(f"Present: Piet Proef, {name}, Events Officer, Deputy Mayor")
    assert [person.name for person in notes.present] == ["Piet Proef", name]


def test_word_file_with_an_action_column():
    document = docx.Document()
    for rows in (
        [("Present:", "\n".join(EVERYONE))],
        [
            ("Minute", "Action"),
            ("It leaks. Eva will get quotes. AE to tell the insurer.", "EM\nAE"),
            ("It made 400. Action: Eva to bank it", "EM"),
        ],
    ):
        table = document.add_table(0, 2)
        for row in rows:
            for cell, text in zip(table.add_row().cells, row, strict=True):
                cell.text = text
    document.save(file := BytesIO())

    notes = parse(read_text("minutes.docx", file.getvalue()))

    assert [person.name for person in notes.present] == EVERYONE
    assert ticked(notes.actions) == ["Get quotes", "Tell the insurer", "Bank it"]


@pytest.mark.parametrize(
    "text",
    [
        "Cluster leads present: {0}, {1}, {2}\nCluster leads not present: Jo Doe",
        "Élus présents : {0}, {1}\nExcusé : Jo Doe\nSalariée présente : {2}",
        "We met online. These clusters took part:\n- North: {0}\n- South: {1}, {2}",
        "Reunidos en Vigo los socios que se citan:\n\n* {0}\n* {1}\n* {2}",
        "Vom Beirat anwesend\n\n{0}\n\n{1}\n\n{2}\n\nDie Sitzung beginnt um neun.",
        "Present: {0}\n\n### Landlord\n\n{1}, Director\n\n{2}",
        "Attendees\n\n# Minutes of 12 January\n\n{0}\n\n{1}\n\n{2}",
        "| Present | {0} | AE | {1} | PP |\n| | {2} | EM | | |",
        "| Present. Cllrs. {0} | {1} | {2} |",
        "| Present: | {0} | {1} |\n\n{2}\n\nMissing: Jo Doe",
        "Present: {0}\n\n### Mr {1}\n\n### {2} (EM)\n\n### Spring Fair",
        "Present: {0}, {1}, {2}\nGuest: asked if we could pay for ink, paper, stamps",
        "Present\n- {0} @anna (North)\n- {1}\n- {2}\n\nTea and cake for all members.",
        "Present:\n\n**{0}**\n\n**{1}**\n\n**{2}**",
        "Attendees\n\n**North**\n- {0}\n\n**South**\n- {1}\n- {2}",
        "Present at the meeting were {0}, {1} and {2}.",
        "Present: {0}, {1}\nOnline: {2}\n\n| Blue Valley | 400 |",
        "Present: {0}, {1}, {2}\n- Budget Review\n- Website",
        "Present:\n  - {0}\n  - {1}\n  - {2}\n\n- Website",
        "Present: {0}, {1}, {2}\nApologies for lateness: {2}",
        "Present: {0}, {1}, {2}\nThe participants chose a tool: Blue Docs",
        "Chairman: Jo Doe\nPresent: {0}, {1}, {2}\nApologies: Jo Doe",
        "Present: {0}, {1}, {2}\n\n## Candidates\n\nMax Beispiel, Treasurer",
        "Present: {0}, {1}, {2}\n\n## Fair\n\nStand holders present: Max Beispiel",
        "Present: {0}, {1}, {2}\nAttending the next meeting: Max Beispiel",
        "Present: {0}, {1}, {2}\nSlides to present: Annual Plan",
    ],
)
def test_any_opening_label_starts_a_list_that_lasts_until_business(text):
    notes = parse(text.format(*EVERYONE))
    assert [person.name for person in notes.present] == EVERYONE
    assert [person.name for person in notes.absent] == ["Jo Doe"] * ("Doe" in text)


@pytest.mark.parametrize(
    "text",
    [
        "- Anna Example - approved\n- Dirk Oefen: agreed",
        "A laptop costs £400. Anna moved to have it tabled. Motion carried.",
        "Action\n\n| 1. | Declarations of interest | |\n| 2. | Finance | |",
    ],
)
def test_roll_calls_and_agenda_headings_are_not_ticked(text):
    notes = parse(FORMAL + text)
    assert ticked(notes.decisions + notes.actions) == []


@pytest.mark.parametrize(
    "entries",
    ["- Rent £40\n- Ink £9", "| Rent | £40 |\n| Ink | £9 |", "Rent £40\n\nInk £9"],
)
def test_decision_keeps_the_list_that_it_announces(entries):
    lead = "The following payments were approved:"
    notes = parse(f"{FORMAL}{lead}\n\n{entries}\n\n5. Fair\n\n- Cakes £3")
    assert ticked(notes.decisions) == [f"{lead} Rent £40; Ink £9"]


@pytest.mark.parametrize(
    "text",
    [
        "- It leaks. AE to get quotes.\n- DO will pay.\n- No news.\n\n## AE\n\n## DO",
        "Action\n\n|1|Welcome||\n|2|Anna will get quotes.|AE|\n|3|Dirk will pay.|DO|",
    ],
)
def test_action_column_that_a_pdf_has_broken_up(text):
    actions = [(a.text, a.owners) for a in parse(FORMAL + text).actions if a.selected]
    assert actions == [("Get quotes", ("AE",)), ("Pay", ("DO",))]


@pytest.mark.parametrize(
    "text",
    [
        "Le conseil décide de louer un bureau.\n\nLe vote est reporté au mois de mai.",
        "RESOLVED: to rent an office.\n\nThe decision was postponed until May.",
        "Beschluss: Wir mieten ein Büro.\nDie Abstimmung wird auf Mai vertagt.",
        "A motion to merge had 3 votes for and 2 against, short of the two-thirds.",
        "Motion: to merge. For: 3, Against: 2. The required majority was not reached.",
        "Über die Satzung wird erst im Januar beschlossen.",
        "Der Haushalt wird in der nächsten Sitzung beschlossen.",
    ],
)
def test_what_is_left_unsettled_is_not_ticked(text):
    assert ticked(parse(FORMAL + text).decisions) == []


@pytest.mark.parametrize(
    ("before", "after"),
    [("The login works again.", ""), ("", "The decision on the logo was postponed.")],
)
def test_resolution_is_independent_of_its_neighbours(before, after):
    text = "Proposed by Jo, seconded by Eva and carried, that the website be rebuilt"
    assert ticked(parse(f"{FORMAL}{before}\n\n{text}.\n\n{after}").decisions) == [text]


@pytest.mark.parametrize("status", ["Noch nicht erledigt.", "Pas encore fait."])
def test_open_status_is_no_action(status):
    (action,) = parse(f"{HEAD}## Matters arising\nACTION: {QUOTES}\n{status}").actions
    assert not action.is_done


@pytest.mark.parametrize(
    ("text", "is_excused"),
    [
        ("Apologies for absence: Jo Doe", True),
        ("Absent\n- Jo Doe (excused)", True),
        ("Afwezig met kennisgeving: Jo Doe", True),
        ("Afwezig m.k.: Jo Doe", True),
        ("Jo Doe sent apologies.", True),
        ("| Name | Present |\n| Jo Doe | Apologies |", True),
        ("| Name | Present | Apologies |\n| Jo Doe | | x |", True),
        ("| Name | Present | Apologies |\n| Jo Doe | No | No |", False),
        ("| Name | Present |\n| Jo Doe | No |", False),
        ("Jo Doe was absent.", False),
        ("Not in attendance: Jo Doe", False),
        ("Absent: Jo Doe", False),
        ("Absent without apologies: Jo Doe", False),
        ("Es fehlten unentschuldigt:\nJo Doe", False),
    ],
)
def test_absence_is_not_always_an_apology(text, is_excused):
    assert [person.is_excused for person in parse(HEAD + text).absent] == [is_excused]


def test_closing_list_completes_a_terse_action():
    table = "| Action | Owner |\n| Order new signs | AE |"
    notes = parse(f"{FORMAL}Signs - AE to action\n\n{table}")
    assert ticked(notes.actions) == ["Order new signs"]


@pytest.mark.parametrize(
    "text",
    [
        "De gemeenteraad heeft besloten de subsidie te halveren.",
        "De voorzitter besluit de vergadering met een woord van dank.",
        "Dirk heeft besloten een fiets te kopen.",
        "Der Stadtrat hat beschlossen, den Zuschuss zu halbieren.",
        "Le conseil municipal a décidé de réduire la subvention.",
        "The landlord has resolved to sell the hall.",
        "Anna meldt dat er is besloten de subsidie te halveren.",
        "Anna rappelle que le budget a été adopté.",
        "Anna informa de que se aprobó la subvención.",
        "Anna explains that the motion is to amend the motion passed in May.",
        "Anna proposed a talk and if it is decided to buy it, we can pay.",
        "Se contratará a un técnico si se aprueba la subvención.",
        "Dirk has sent the forms to the insurer, and they were approved.",
        "Kim Roe, formerly of the bank, appointed as director at the hospital.",
        "Decision: OF",
    ],
)
def test_only_what_this_meeting_decided_is_ticked(text):
    assert not ticked(parse(FORMAL + text).decisions)


@pytest.mark.parametrize(
    "text",
    [
        "Het bestuur heeft besloten een laptop te kopen.",
        "Na overleg besluit de vergadering een laptop te kopen.",
        "Sitzung des Stadtrats\n\nDer Stadtrat beschließt, einen laptop zu kaufen.",
        "Anna propone un laptop. Queda aprobada por dos votos a favor y uno en contra.",
        "Anna moved to buy a laptop. The chair stated that the motion carried.",
    ],
)
def test_own_decision_keeps_its_subject(text):
    (decision,) = ticked(parse(text).decisions)
    assert "laptop" in decision


@pytest.mark.parametrize(
    ("remark", "selected", "is_done"),
    [
        ("\nCompleted in part; the roof is outstanding.", False, False),
        ("\nDone, but one is missing.", False, False),
        (" - completed in draft", False, False),
        ("\nErledigt, bis auf das Dach.", False, False),
        ("\nPiet confirmed that this had been done.", False, False),
        ("\nCancelled bookings are refunded", True, False),
        ("\nSend the finished list to Jo.", True, False),
        ("\nKomt te vervallen.", False, True),
        ("\nCompleted in May.", False, True),
        ("\nThis must be done soon.", True, False),
        ("\nThe meeting closed at 16:00.", True, False),
    ],
)
def test_only_an_unqualified_status_closes_an_action(remark, selected, is_done):
    (action,) = parse(f"{FORMAL}Action: {QUOTES}{remark}").actions
    assert (action.selected, action.is_done) == (selected, is_done)


def test_qualified_status_in_a_table_closes_nothing():
    table = "| Action | Owner | Status |\n| Get quotes | Piet | Done in part |"
    assert not parse(HEAD + table).actions[0].is_done


@pytest.mark.parametrize("text", ["A-13 is done in part", "A-13 done, but not paid"])
def test_qualified_status_by_number_closes_nothing(text):
    assert not any(action.is_done for action in parse(HEAD + text).actions)


def test_list_of_resolutions_stays_within_its_agenda_item():
    notes = parse(
        f"{HEAD}1. Website\nAction: {QUOTES}.\n2. Fair\nIt was resolved:\n"
        f"(a) to meet in Porto;\n(b) to waive the fee.\nAction: {QUOTES}."
    )
    assert [action.agenda_item for action in notes.actions] == ["Website", "Fair"]


@pytest.mark.parametrize(
    "text",
    [
        "Present:\n| Name | Paid |\n| Anna Example | Yes |\n| Jo Doe | No |",
        "Present:\n1. Anna Example\n\n**Bay and Hill Staff**\n\n1. Jo Doe (Manager)",
    ],
)
def test_roll_is_read_to_its_end(text):
    assert [p.name for p in parse(text).present] == ["Anna Example", "Jo Doe"]


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("ROLL CALL\n\nDoe - Here\n\nRoe - Here", ["Doe", "Roe"]),
        ("Présents :\nEXEMPLE, Anne, 38 rue Haute 59800 Lille", ["Anne EXEMPLE"]),
    ],
)
def test_roll_by_surname(text, names):
    assert [person.name for person in parse(text).present] == names


@pytest.mark.parametrize(
    ("text", "names"),
    [
        (
            "Attendance\n| Jo Doe | Excused | Excused |\n| Anna Example | P | P |",
            ["Anna Example"],
        ),
        ("Attendance\n| Anna Example | Present | Present |", ["Anna Example"]),
        ("Attending: ab, el, de", ["ab", "el", "de"]),
    ],
)
def test_entry_is_not_taken_for_a_heading_or_an_article(text, names):
    assert [person.name for person in parse(text).present] == names


@pytest.mark.parametrize(
    ("text", "selected"),
    [
        ("RESOLVED, that we buy a van.\n{}\nThe resolution was defeated.", False),
        ("RESOLVED that we buy a van.\n{}\nMotion lost.", False),
        ("RESOLVED that we buy a van.\n{}\nNot carried.", False),
        ("Decision: Buy a van\n{}\nThe motion was lost by a wide margin.", False),
        ("Decision: Buy a van\n{}\nThe amendment was lost.", True),
        ("Decision: Buy a van\nJo moved to sell the car. Motion lost.", True),
        ("Decision: Buy a van\n## Car\n{}\nMotion lost.", True),
        ("Jo moved to buy a van. Carried.\nEva wanted a car. Motion lost.", True),
        ("Jo moved to buy a van.\nNo vote was taken.\nJo reported. Approved.", False),
        ("Jo moved to buy a van, but it was not put to a vote.\n{} Approved.", False),
        ("It was agreed to buy a van. No vote was taken.", True),
        ("Motion: Buy a van. 3 for, 2 against. Two-thirds are required.", False),
        ("It needs a 2/3 majority. Motion: Buy a van. 3 for, 2 against.", False),
        ("It needs a 2/3 majority. Motion: Buy a van. 5 for, 1 against. Passed.", True),
        ("Two-thirds of us drive. Motion: Buy a van. 3 for, 2 against.", True),
        ("Es wird angenommen, dass der van teurer wird.", False),
    ],
)
def test_result_belongs_to_the_right_decision(text, selected):
    notes = parse(FORMAL + text.format("Several members questioned the costs."))
    assert any("van" in text for text in ticked(notes.decisions)) == selected


@pytest.mark.parametrize(
    "status",
    [
        "Noch nicht erledigt, wird übertragen.",
        "Noch offen, wird übertragen.",
        "Pas encore fait, reporté.",
        "Nog niet gedaan, wordt doorgeschoven.",
    ],
)
def test_open_status_may_go_on_to_carry_the_action_forward(status):
    (action,) = parse(f"{HEAD}## Offene Aufgaben\nAufgabe: {QUOTES}\n{status}").actions
    assert action.is_carried_forward


@pytest.mark.parametrize(
    ("status", "is_done"),
    [
        ("Completed by next meeting.", False),
        ("Done by the end of May.", False),
        ("Completed by 3 March.", False),
        ("Done by Friday.", False),
        ("Erledigt bis zur nächsten Sitzung.", False),
        ("Completed by Mark.", True),
    ],
)
def test_deadline_closes_nothing(status, is_done):
    assert parse(f"{FORMAL}Action: {QUOTES}\n{status}").actions[0].is_done == is_done


@pytest.mark.parametrize("label", ["Copies to\n", "Cc: ", "Verteiler:\n", "Copy to "])
def test_distribution_list_is_not_attendance(label):
    notes = parse(f"Present:\nAnna Example\n{label}Eva Muster\nApologies: Jo Doe")
    assert [p.name for p in notes.present + notes.absent] == ["Anna Example", "Jo Doe"]


@pytest.mark.parametrize(
    "text",
    [
        "Anna moved to buy a laptop.\n\n## Website\nThe site is slow.",
        "Anna moved to buy a laptop. Dirk moved to sell the desk.",
        "A laptop, at last - final decision",
        "Approval for a laptop followed.",
    ],
)
def test_possible_resolution_in_an_unknown_form_is_offered(text):
    decisions = parse(FORMAL + text).decisions

    assert [d.selected for d in decisions if "laptop" in d.text] == [False]


@pytest.mark.parametrize(
    "text",
    [
        "Jo left.\n\nMOTION: A. Example/D. Oefen\n\nThat we buy a laptop.\n\nCARRIED",
        "- Jo: let's go\n- Unanimously agreed\n\nThe board decided to buy a laptop.",
        "Jo makes the motion to buy a laptop. Dirk seconds. Motion carried.",
        "The board did approve a laptop.",
        "Decision: Deferred income will pay for a laptop.",
        "Antrag: Kauf eines Dienstlaptops\n\nKeine Gegenrede, Antrag wird angenommen",
        "Compra de un laptop.\n\nAprobada por votación in situ.",
        "Jo proposed a laptop. The vote was unanimous in favor of the proposal.",
        "We need a laptop. Voted on the above and it was a unanimous yes.",
        "Antrag: Kauf eines Dienstlaptops\n\n5 x Zustimmung",
        "L'assemblée désigne Jo Doe pour acheter le laptop.",
        "## 52/27 Council Business a) Decisions:\n- A laptop is to be bought",
    ],
)
def test_only_the_wording_of_a_resolution_is_ticked(text):
    (decision,) = ticked(parse(FORMAL + text).decisions)

    assert "laptop" in decision


@pytest.mark.parametrize(
    ("entry", "count"),
    [
        ("Dirk to circulate the training draft ahead of the next meeting", 1),
        ("Anna to circulate the training draft ahead of the next meeting", 2),
        ("Dirk to circulate the accounts", 2),
    ],
)
def test_reworded_entry_of_a_closing_list_is_only_offered(entry, count):
    action = "ACTION: Dirk to prepare a first training draft and circulate it to staff"

    actions = parse(f"{FORMAL}{action}\n\n## Summary of actions\n- {entry}").actions

    assert (len(actions), len(ticked(actions))) == (2, count)


@pytest.mark.parametrize(
    "result",
    [
        "All agreed Motion passed and the order form signed on the spot",
        "Agreed by the meeting, so the budget lines will be updated",
        "Everyone in favour, as long as the old machine finds a buyer",
    ],
)
def test_result_with_a_remark_keeps_its_motion(result):
    notes = parse(f"{FORMAL}Proposed that we buy a laptop. {result}.")

    assert ticked(notes.decisions) == [f"Proposed that we buy a laptop. {result}"]


@pytest.mark.parametrize(
    "text",
    [
        "Approved Minutes 12 January 2027",
        "Unanimous consent votes: none scheduled.",
        "Everyone agrees this makes sense.",
        "Proposal: to rent an office.\nDecision: deferred until September.",
        "Decision: rejected for lack of funds.",
        "Decision: the item is held over.",
        "Besluit: aangehouden tot september.",
        "Beschluss: vertagt auf die Sitzung im Mai.",
        "Änderungsantrag wird angenommen",
        "## Actions\nWaiting to hear back from the bank.",
        "The majority seems to be in favour of a laptop.",
        "All were in favor of tabling the discussion.",
        "## Actions\nAdjourned: 12:10 pm",
    ],
)
def test_label_or_remark_is_not_ticked(text):
    notes = parse(FORMAL + text)

    assert ticked(notes.decisions + notes.actions) == []


@pytest.mark.parametrize(
    "text",
    [
        "| Chair: | Anna Example |\n| Present: | Piet van Proef, Eva Muster |",
        "Chair: Anna Example\nVice Chair: Piet van Proef\nTown Councillors: Eva Muster",
        "Present: Anna Example and Piet van Proef Clerk Eva Muster",
        "Anna Example in the chair\nMembers present: Piet van Proef, Eva Muster",
        "Present: Anna Example, Piet van Proef\n\nEva Muster joined at item 3.",
        "Aanwezig: Anna Example, ir. Piet van Proef, Eva Muster",
        "Asistentes: D.ª Anna Example, D. Piet van Proef y Dª Eva Muster",
        "Présents : Anna Example, Piet van Proef, administrateur, Eva Muster",
        "Présents : Anna Example, M. le Professeur Piet van Proef, Docteur Eva Muster",
        "Present:\nAnna Example, Chair\nPiet van Proef, Treasurer, and Eva Muster",
        "Present:\nAnna Example, Chair\nPiet van Proef, Treasurer and Mrs Eva Muster",
        "Present: Anna Example, Piet van Proef\nAttending by video link: Eva Muster",
        "Asistentes:\nAnna Example\nPiet van Proef\nEva Muster\nPrimero. Cuentas",
        "Anwesend: Anna Example, Herr Dipl.-Ing. Piet van Proef, Eva Muster",
        "Teilnehmer: Anna Example, Piet van Proef, Eva Muster 3 Bürger aus Musterdorf",
        "Place: Inn, Ely Members present:\nAnna Example\nPiet van Proef\nEva Muster",
        "Present\n- Vorstandsmitglieder\n  - Anna Example, Piet van Proef, Eva Muster",
    ],
)
def test_officers_at_the_head_are_present(text):
    assert [person.name for person in parse(text).present] == EVERYONE


def test_carried_motion_stays_ticked_before_another_decision():
    text = "A laptop is to be bought. Carried. The board decided to sell the desk."

    assert len(ticked(parse(FORMAL + text).decisions)) == 2


@pytest.mark.parametrize("to", ["to", "To"])
def test_clause_of_a_resolution_is_not_an_agenda_item(to):
    text = f"5. Fair\nThe board resolved:\n(a) {to} cap its budget;\nACTION: {QUOTES}"

    assert parse(HEAD + text).actions[0].agenda_item == "Fair"


@pytest.mark.parametrize(
    ("remark", "is_done"),
    [
        ("Update: this was sent on 2 May. Action closed.", True),
        ("Sin efecto.", True),
        ("Overtaken by events.", False),
    ],
)
def test_action_with_any_status_in_a_review_is_not_created(remark, is_done):
    text = f"## Follow-up of the fair\nACTION: Anna to pay\nDone.\nACTION: {QUOTES}\n"

    action = parse(HEAD + text + remark).actions[1]

    assert (action.selected, action.is_done) == (False, is_done)


@pytest.mark.parametrize(
    ("status", "due"),
    [
        ("Carried forward; new deadline 26 February 2027.", date(2027, 2, 26)),
        ("Carried forward to 26 February 2027.", date(2027, 2, 26)),
        ("Carried forward from 8 December 2026.", date(2027, 1, 15)),
        ("Reportée à la prochaine réunion.", date(2027, 1, 15)),
    ],
)
def test_action_that_is_carried_forward_may_get_a_new_date(status, due):
    (action,) = parse(f"{HEAD}ACTION: {QUOTES} by 15 January\n{status}").actions

    assert (action.is_carried_forward, action.due) == (True, due)


def test_completion_by_number_in_a_cell():
    (action,) = parse(f"{HEAD}| 1 | Matters arising; A-8 completed. |").actions

    assert (action.number, action.is_done) == (8, True)


@pytest.mark.parametrize(
    ("remark", "selected"),
    [
        ("Update: Anna confirmed that this had been done.", False),
        ("Status: Anna says it is no longer needed.", False),
        ("Completed forms should be returned to the office.", True),
    ],
)
def test_sentence_beneath_an_action_may_report_it_as_done(remark, selected):
    (action,) = parse(f"{FORMAL}ACTION: {QUOTES}.\n\n{remark}").actions

    assert action.selected == selected


@pytest.mark.parametrize(
    ("line", "day"),
    [
        (
            "North Sea Cluster Association of Sampleton, 8 December 2026",
            date(2026, 12, 8),
        ),
        ("Anna reported that the grant was paid out on 8 December 2026.", None),
    ],
)
def test_date_may_follow_the_associations_name(line, day):
    assert parse(f"Board minutes\n\n{line}").held_on == day


@pytest.mark.parametrize(
    ("text", "present", "absent"),
    [
        ("Anna, Bo and Piet were there, Jo sent apologies.", "Anna Bo Piet", "Jo"),
        ("Anna and Bo attended and Jo and Piet were excused.", "Anna Bo", "Jo Piet"),
        ("Anna and Bo were there, but Jo could not make it.", "Anna Bo", "Jo"),
        ("Anna, Bo and Piet discussed the fee, Jo sent apologies.", "", "Jo"),
        ("Anna, Bo and Piet had a good talk, Jo was absent.", "", "Jo"),
        ("Anna, Bo and Piet discuss the fee, Jo is absent.", "", "Jo"),
        ("Anna (IT manager), Bo van Dijk and Jo were excused.", "", "Anna Bo Jo"),
        ("Anna, Bo and the chair had a talk, Jo sent apologies.", "", "Jo"),
        ("Anna from Porto and Jo sent apologies.", "", "Anna Jo"),
        ("Anna, Ahmed and Jo sent apologies.", "", "Anna Ahmed Jo"),
        ("Anna and Bo were there, and saw the new ward.", "", ""),
    ],
)
def test_apology_covers_only_the_names_in_its_clause(text, present, absent):
    notes = parse(f"Meeting of 12 January 2027\n\nWe had a long talk. {text}")

    assert [person.name for person in notes.present] == present.split()
    assert [person.name.split()[0] for person in notes.absent] == absent.split()
