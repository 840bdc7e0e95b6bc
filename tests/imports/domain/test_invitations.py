"""An invitation is an agenda, whatever the sentences around its list say."""

import pytest

from bot.domain.common.files.content import ContentKind
from bot.domain.imports.agendas import classify_agenda, read_agenda
from bot.domain.imports.invitations import is_invitation

TOPICS = "1. Action list\n2. Results of the survey (Clara)\n3. Spring conference"
OPENING = "Our next meeting is on 9 February."


def email(above=OPENING, topics=TOPICS, below="See you there."):
    return f"Dear all,\n\n{above}\n\n{topics}\n\n{below}\n\nBest regards,\nAnna"


@pytest.mark.parametrize(
    "text",
    [
        email(),
        email(above="Sorry, I was away. As we agreed, we meet on Tuesday at 14:00."),
        email(above="We meet on Tuesday at 14h."),
        email(above="We meet on Tuesday at 2 pm."),
        email(below="David will send the slides. The January minutes are attached."),
        email(topics="• Fees\n• Survey\n• Spring conference"),
        f"MEETING OF THE GROUP\nDate: 9. 2. 2027\n\nPROGRAM\n{TOPICS}",
    ],
    ids=["plain", "past tense", "14h", "2 pm", "one task", "bullets", "programme"],
)
def test_invitation_is_an_agenda(text):
    assert classify_agenda("", text).kind is ContentKind.AGENDA
    assert len(read_agenda(text).items) == 3


@pytest.mark.parametrize(
    "text",
    [
        email(above="Next time we meet in March. On Tuesday we discussed:"),
        email(above=f"{OPENING}\n\nActions"),
        f"Subject: Notes\n\n{email()}",
        email(topics=f"{TOPICS}\n4. The budget was too small"),
        email(topics=f"{TOPICS}\n4. Bruno to book the room by 1 March"),
        email(topics=f"{TOPICS}\nA lively debate.\n4. Fees"),
        email(topics="1. Fees\n2. Survey"),
        email(below="Decision: the fee stays at 100 euros."),
        email(below="Bruno will book the room. Clara will send the survey."),
        email(below="The fees were too high."),
        email(below="Present: Anna, Bruno, Clara"),
        email(above="The next chapters of the paper:"),
        email(above="Our calls have three themes:"),
    ],
)
def test_other_list_is_no_invitation(text):
    assert not is_invitation(text)


def test_file_that_is_named_as_minutes_is_no_agenda():
    assert classify_agenda("minutes_february.docx", email()) is None


@pytest.mark.parametrize(
    "text",
    [
        email(topics="1 - Fees\n2 - Survey\n3 - Fair"),
        email(topics="1/ Fees\n2/ Survey\n3/ Fair"),
        email(topics="1.- Fees\n2.- Survey\n3.- Fair"),
        email(topics="Topic 1: Fees\nTopic 2: Survey\nTopic 3: Fair"),
        email(
            topics="On the agenda:\n* Fees\n* Survey\n* Fair\n\nReminders:\n* Claims"
        ),
        "1. Fees\n2. Survey\n3. Fair\n\nBefore the meeting, please:\n- read the draft",
        "1. Fees\n2. Survey\n3. Fair\n\nPlease prepare:\n- your figures",
        "SIG call\nAgenda: 1. Fees 2. Survey 3. Fair",
        "Call\nMonthly\n\nFees (5 min)\nSurvey (5 min)\nFair (5 min)\n\nAlert: on",
    ],
)
def test_items_are_told_from_the_text_around_them(text):
    assert [item.title for item in read_agenda(text).items] == [
        "Fees",
        "Survey",
        "Fair",
    ]


@pytest.mark.parametrize("line_break", ["\n", "\n\n"])
@pytest.mark.parametrize("position", [0, 1, 3])
def test_item_without_a_duration_stays_among_those_with_one(position, line_break):
    lines = ["Fees (5 min)", "Survey (5 min)", "Fair (5 min)"]
    lines.insert(position, "Welcome")

    assert len(read_agenda(line_break.join(lines)).items) == 4


PARTICIPANTS = (
    "Monthly meeting\nAgenda for 9 February\nParticipants: Anna, Bruno, Clara"
)


def test_agenda_may_list_who_is_expected():
    assert classify_agenda("", f"{PARTICIPANTS}\n\n{TOPICS}").kind is ContentKind.AGENDA


@pytest.mark.parametrize(
    "text",
    [
        f"{PARTICIPANTS.replace('Participants', 'Present')}\n\n{TOPICS}",
        f"{PARTICIPANTS.replace('Agenda for', '14:00 on')}\n\n{TOPICS}",
        f"{PARTICIPANTS}\n\n{TOPICS}\n\nGood survey.\nFew answers.\nFair in May.",
    ],
    ids=["present", "untitled", "notes below"],
)
def test_list_of_people_may_be_the_attendance(text):
    assert not is_invitation(text)


@pytest.mark.parametrize("heading", ["", "Agenda for our meeting\n"])
@pytest.mark.parametrize("remark", [" - ok", ": none", " \u2013 nothing."])
def test_agenda_with_a_verdict_on_an_item_gets_a_question(heading, remark):
    text = f"{heading}1. Welcome\n2. Fees\n3. AOB{remark}"

    assert classify_agenda("", text).kind is None


def explained(*remarks, indent=""):
    items = zip(("1. Fees", "2. Survey", "3. Fair"), remarks, strict=True)
    return "\n".join(f"{item}\n{indent}{remark}" for item, remark in items)


@pytest.mark.parametrize("indent", ["", "   "])
@pytest.mark.parametrize(
    "remark",
    [
        "They were raised in May, so we should look at what is left.",
        "Last time we agreed on a range. Now we need a figure.",
        "The table is attached.",
    ],
)
def test_invitation_may_explain_its_items(remark, indent):
    remarks = (remark, "Clara will present the results.", "Do we want a stand?")
    text = email(topics=explained(*remarks, indent=indent))

    assert classify_agenda("", text).kind is ContentKind.AGENDA
    assert [item.title for item in read_agenda(text).items] == [
        "Fees",
        "Survey",
        "Fair",
    ]


@pytest.mark.parametrize(
    "remarks",
    [
        ("We agreed on 100 euros.", "Please read it.", "Do we want a stand?"),
        ("Bruno will send the invoices by 1 March.", "Please read it.", "A stand?"),
        ("We vote next time.", "Please read it.", "Do we want a stand?"),
        ("No change.", "Few answers.", "We need a bigger stand."),
        ("They agree to 100 euros.", "They approve it.", "We pick Riga."),
    ],
    ids=["decision", "task", "put off", "findings", "present tense"],
)
def test_notes_under_the_items_are_no_explanations(remarks):
    assert not is_invitation(email(topics=explained(*remarks)))


def test_agenda_with_jottings_gets_a_question():
    topics = explained("stay the same", "40 answers, mostly hospitals", "in May")

    assert classify_agenda("", f"Agenda for 9 February\n{topics}").kind is None
