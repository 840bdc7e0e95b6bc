"""What notes must not be misread as: recaps, emails, tables and plain sentences."""

from datetime import date

import pytest

from bot.domain.minutes.notes import parse_notes
from bot.domain.minutes.notes.mail import without_headers
from bot.domain.minutes.notes.prose import find_all_present

HEAD = "Notes, 12 January 2027\nPresent: Anna Example, Piet van Proef, Jo Doe\n\n"
SLIDES = (("Anna",), "Send the slides")
ROOM = (("Piet",), "Book the room")


def parse(text):
    return parse_notes(text, held_on=date(2027, 1, 12))


def ticked_actions(text):
    return [(a.owners, a.text) for a in parse(HEAD + text).actions if a.selected]


def ticked_decisions(text):
    return [d.text for d in parse(HEAD + text).decisions if d.selected]


def names(attendees):
    return [attendee.name for attendee in attendees]


@pytest.mark.parametrize(
    "text",
    [
        "-5% for all clusters",
        ">50% must agree",
        "≥ 3 clusters must agree",
        "2.5 million goes to pilots",
        "~€500 for travel and ~€200 for food",
        "A 4* hotel for 3 * 90 EUR",
        "Lehrer_innen und Ärzt:innen",
    ],
)
@pytest.mark.parametrize("layout", ["Decision: {}", "Decisions\n{}", "Decisions\n- {}"])
def test_signs_and_amounts_are_not_formatting(layout, text):
    assert ticked_decisions(layout.format(text)) == [text]


def test_amount_after_marker_is_not_its_number():
    assert ticked_decisions("AGREED 500 EUR for travel") == ["500 EUR for travel"]


@pytest.mark.parametrize("task", ["A4 posters for the fair", "10 - 12 chairs"])
def test_amount_at_start_of_action_is_not_its_number(task):
    assert ticked_actions(f"ACTION: {task} (Anna)") == [(("Anna",), task)]


@pytest.mark.parametrize(
    "text",
    [
        "Decisions\nNeeds Further Discussion\nFee It was debated.\n\nAligned\n{}",
        "### Decisions\n\n## ALIGNED\n\n* {}\n\n## SHELVED\n\n* The fee",
        "**Decisions**\n\n*Rate these decisions:* Helpful\n\n## Aligned\n\n* {}",
        "Decisions\n- {}\n- The fee was left open\n\nDecisions required\n- The venue",
    ],
)
def test_open_questions_are_not_decisions(text):
    assert ticked_decisions(text.format("We go on.")) == ["We go on"]


def test_bold_topic_is_set_off_from_decision():
    assert ticked_decisions("## Aligned\n* **Fee** It stays.") == ["Fee: It stays"]


@pytest.mark.parametrize(
    ("sentence", "is_ticked"),
    [
        ("The team agreed to hold the workshop in Porto", True),
        ("Venue: The group decided not to meet in Porto", True),
        ("The team discussed venues and decided on Porto", True),
        ("After a long debate, the members approved the budget", True),
        ("Participants agreed that the fee stays at 50 EUR", True),
        ("Es wurde beschlossen, in Porto zu tagen", True),
        ("We agreed that the fee is 50 EUR", True),
        ("We agreed on the title Care at Home", True),
        ("We agreed that the workshop is in May", True),
        ("We agreed that the paper has ten best practices", True),
        ("We all agree to publish in June", True),
        ("No meeting in August, agreed", True),
        ("The team agreed that a short survey is important", False),
        ("We agreed that funding is a real problem", False),
        ("We agreed that the fee may rise", False),
        ("We agreed on nothing", False),
        ("We agreed that Anna takes it over", False),
        ("The fee is too high, agreed", False),
        ("The team agreed to revisit the fee", False),
        ("The members approved the minutes", False),
        ("The ministry decided to fund pilots", False),
        ("The team has not decided on a venue", False),
        ("We decided to raise the fee last year", False),
    ],
)
def test_clear_decisions_in_recaps_are_ticked(sentence, is_ticked):
    ticked = ticked_decisions(f"Quick recap\nIt was a short call. {sentence}.")
    assert ticked == ([sentence] if is_ticked else [])


def test_decision_repeated_in_recap_is_ticked_once():
    recap = (
        "Quick recap\nThe team decided to meet in Porto.\n\n"
        "Summary\nAnna compared venues. The team decided to meet in Porto in May."
    )
    assert len(ticked_decisions(recap)) == 1


def test_prose_is_not_ticked_beside_a_list_of_decisions():
    text = "The team decided to have a break.\n\nDecisions\n- The fee stays"
    assert ticked_decisions(text) == ["The fee stays"]


@pytest.mark.parametrize(
    "line",
    [
        "ACTIONS: Anna to send the slides by 8 March. Piet to book the room by 9 March",
        "ACTION: Anna to send the slides, Piet to book the room",
        "ACTION: Anna to send the slides and Piet will book the room",
        "ACTION Anna: send the slides; Piet to book the room",
        "Actions\n[Anna] Send the slides. [Piet] Book the room.",
        "TODO: send the slides (Anna). Book the room (Piet).",
    ],
)
def test_two_actions_in_one_line(line):
    assert ticked_actions(line) == [SLIDES, ROOM]


@pytest.mark.parametrize(
    "line",
    [
        "ACTION: Anna to ask Jo and Piet to book the room",
        "ACTION: Anna and Jo and Piet to book the room",
        "ACTION: Anna to book the room. It must have a screen.",
    ],
)
def test_one_action_with_several_names_stays_whole(line):
    assert len(ticked_actions(line)) == 1


@pytest.mark.parametrize(
    ("text", "due"),
    [
        ("| Date raised | Action | Owner |\n| 2027-02-01 | Pay | Jo |", None),
        ("| Date | Action | Owner |\n| 2027-01-12 | Pay | Jo |", None),
        ("| Date | Action | Owner |\n| 2027-02-01 | Pay | Jo |", date(2027, 2, 1)),
        (
            "| Added | Action | Date due |\n| 2027-01-02 | Pay | 1 Feb |",
            date(2027, 2, 1),
        ),
        ("ACTION: Jo to pay (raised 1 December 2026)", None),
    ],
)
def test_date_raised_is_not_due_date(text, due):
    assert [action.due for action in parse(HEAD + text).actions] == [due]


TABLE = "| Action | Who | Due |\n| Send the slides | Anna | 1 March |\n"


@pytest.mark.parametrize(
    "text",
    [
        (
            "Previous actions\n- Action: Jo to pay. Done 3 January\n"
            "- Action: Jo to ask\n\n"
            "New actions\n- Anna to send the slides"
        ),
        "Matters arising\nThe fee was paid.\nACTION: Anna to send the slides",
        "Actions\n- Jo to pay - completed last week\n- Anna to send the slides",
        "Actions\n- Jo will be on holiday in May\n- Anna to send the slides",
        (
            "| Action | Who | Date completed |\n| Pay | Jo | 3.1.2027 |\n"
            "| Send the slides | Anna | |"
        ),
        f"| Motion | Votes | Action |\n| Banners | 7 for | Banners bought |\n\n{TABLE}",
        f"{TABLE}| Agenda item: | Venue | Presenter: | Jo |",
        f"# Actions\n{TABLE}\n| Cost | Amount | Paid |\n| Banners | 200 | no |",
    ],
)
def test_only_new_actions_are_ticked(text):
    assert ticked_actions(text) == [SLIDES]


def test_table_continues_after_page_break():
    assert ticked_actions(f"{TABLE}\n| Book the room | Piet | |") == [SLIDES, ROOM]


@pytest.mark.parametrize(
    ("sentence", "is_proposed"),
    [
        ("Jo will be on holiday in May.", False),
        ("Jo will not attend in May.", False),
        ("Jo will take parental leave.", False),
        ("Jo will be responsible for the survey.", True),
        ("Jo will be sending the survey.", True),
    ],
)
def test_announcement_is_not_proposed_as_action(sentence, is_proposed):
    assert bool(parse(HEAD + sentence).actions) is is_proposed


@pytest.mark.parametrize(
    "text",
    [
        "Thanks, all. Present were Anna, Piet and me. Apologies from Jo.\nBest, Eva",
        "Anna, Piet and I attended. Jo sent her apologies.\n\nKind regards,\nEva",
        (
            "From: Eva <e@example.org>\nTo: SIG\n\nAnwesend waren Anna, Piet und ich.\n"
            "Entschuldigt war Jo."
        ),
    ],
)
def test_attendance_in_sentences(text):
    notes = parse(text)
    assert names(notes.present) == ["Anna", "Piet", "Eva"]
    assert names(notes.absent) == ["Jo"]


def test_unknown_author_and_crowds_are_not_attendees():
    assert names(parse("Present were Anna and me.").present) == ["Anna"]
    assert parse("Nurses and doctors attended. It was attended by many.").present == ()


THREAD = """From: Piet van Proef <piet@example.org>
Sent: Thursday, 14 January 2027 16:02
To: Example, Anna <anna@example.org>;
Doe, Jo <jo@example.org>
Subject: RE: our call

One correction:
- I will book the room by 5 March

On 13 Jan 2027, Anna Example <anna@example.org> wrote:
> Present were Piet and me.
> - Piet will book the room by 1 March
> - I will send the slides to office@example.org when they are ready
> Best, Anna
> anna@example.org
"""


def test_reply_is_pointed_out_and_does_not_hide_the_notes():
    notes = parse(THREAD)
    assert [(a.owners, a.selected) for a in notes.actions] == [
        (("Piet",), True),
        (("Anna",), True),
    ]
    assert notes.replies == ("One correction: - I will book the room by 5 March",)


def test_headers_and_signature_addresses_are_removed():
    text = without_headers(THREAD)
    assert text.startswith("One correction:")
    assert text.endswith("office@example.org when they are ready\nBest, Anna")
    assert text.count("@") == 1
    assert "wrote" not in text


def test_times_of_a_meeting_are_not_email_headers():
    notes = "From: 14:00\nTo: 15:30\nDate: 12 January 2027"
    assert without_headers(notes) == notes


@pytest.mark.parametrize("news", ["Costs rose by 38 %.", "Members fell from 9 to 7."])
def test_sentence_after_a_figure_stands_alone(news):
    decision = "It was decided to raise the fee"

    assert ticked_decisions(f"{news} {decision}.") == [decision]


def test_shared_link_does_not_make_two_decisions_one():
    link = "https://harbour.example/reports/2026/final-evaluation.pdf"
    text = (
        f"Decision: The venue is Riga, see {link}\n\n"
        f"## Decisions\n- The fee is dropped, see {link}"
    )
    assert len(ticked_decisions(text)) == 2


@pytest.mark.parametrize(
    "absence",
    [
        "Eva sent apologies because of a trade fair",
        "Eva was excused due to illness",
        "Eva couldn't come, she is in Riga with Tom",
        "Eva sent her apologies (trade fair)",
    ],
)
@pytest.mark.parametrize("joint", [", ", ". "])
def test_absence_may_have_a_reason(joint, absence):
    notes = parse(f"Anna, Piet and Jo were there{joint}{absence}.")

    assert names(notes.present) == ["Anna", "Piet", "Jo"]
    assert names(notes.absent) == ["Eva"]


def test_apology_for_something_else_is_no_absence():
    assert not parse("Eva sent apologies for the late report.").absent


@pytest.mark.parametrize(
    ("sentence", "present", "absent"),
    [
        ("Anna and Piet were there, and Jo dialled in from Riga", "Anna Piet Jo", ""),
        ("Anna and Piet joined me today, while Jo was excused", "Anna Piet Zora", "Jo"),
        ("Anna and Jo attended in person and Piet joined online", "Anna Jo Piet", ""),
        (
            "Anna and Jo were there, Piet joined late, Eva was absent",
            "Anna Jo Piet",
            "Eva",
        ),
        ("Anna and Piet attended the fair today", "", ""),
        ("Anna and Piet joined from another project", "", ""),
    ],
)
def test_attendance_may_say_how_and_when(sentence, present, absent):
    notes = parse_notes(f"{sentence}.", held_on=date(2027, 1, 12), author="Zora")

    assert names(notes.present) == present.split()
    assert names(notes.absent) == absent.split()


@pytest.mark.parametrize(
    "notes",
    [
        "Present: Anna, Eva. Piet was ill.",
        "Present: Anna, Eva. Piet is on holiday.",
        "Present: Anna, Eva. Sick: Piet",
        "Present: Anna, Eva (Piet was ill)",
        "Present: Anna, Eva and Piet (sick)",
        "Present: Anna, Eva, Piet (South Bay) - travelling",
        "Present: Anna, Eva - Piet off sick",
        "Present: Anna, Eva but not Piet",
        "Present:\n- Anna\n- Eva\n- Piet - on parental leave",
        "Anna and Eva were there but Piet was ill.",
        "Anna and Eva present, Piet sick.",
    ],
)
def test_absentee_among_those_present_is_not_present(notes):
    parsed = parse(notes)

    assert names(parsed.present) == ["Anna", "Eva"]
    assert [(p.name, p.is_excused) for p in parsed.absent] == [("Piet", False)]


@pytest.mark.parametrize(
    "rest", [". Piet and Jo were travelling.", ", not Piet and Jo"]
)
def test_several_absentees_may_follow_those_present(rest):
    parsed = parse(f"Present: Anna, Eva{rest}")

    assert names(parsed.present) == ["Anna", "Eva"]
    assert names(parsed.absent) == ["Piet", "Jo"]


@pytest.mark.parametrize("rest", ["Piet apologised", "Piet sorry, sick"])
def test_terse_apology_is_an_apology(rest):
    (piet,) = parse(f"Anna and Eva there, {rest}").absent

    assert (piet.name, piet.is_excused) == ("Piet", True)


@pytest.mark.parametrize(
    "notes",
    [
        "Present: Anna, Piet (travelling, joined by phone)",
        "Present: Anna, Piet (not voting)",
        "Present: Anna, Piet\n\nThe flyer is late, Piet was ill.",
    ],
)
def test_remark_on_an_attendee_is_no_absence(notes):
    parsed = parse(notes)

    assert names(parsed.present) == ["Anna", "Piet"]
    assert not parsed.absent


@pytest.mark.parametrize("rest", ["nothing heard from Jo", "Jo joins in March"])
def test_apology_may_be_followed_by_anything(rest):
    notes = parse(f"Attending: Anna, Piet. Eva sent apologies, {rest}.")

    assert names(notes.absent) == ["Eva"]


@pytest.mark.parametrize(
    "line",
    [
        "Anna - proofread the intro, for next meeting",
        "Anna proofread the intro, next meeting",
        "Anna will proofread the intro, no date yet",
    ],
)
def test_remark_on_the_date_is_no_part_of_a_task(line):
    (action,) = parse(f"Present: Anna, Piet\n\nAction: {line}").actions

    assert (action.text, action.owners) == ("Proofread the intro", ("Anna",))


def test_task_may_be_for_the_next_meeting():
    (action,) = parse("Action: Anna to book a room for next meeting").actions

    assert action.text == "Book a room for next meeting"


@pytest.mark.parametrize("subject", ["Aim", "Plan", "Target", "Objective"])
def test_aim_is_no_task(subject):
    assert not parse(f"{subject} is to have something for the conference.").actions


def test_agreement_needs_no_that():
    decision = "Agreed we stick to diabetes for the first year"

    assert ticked_decisions(f"Long discussion.\n{decision}.") == [decision]


@pytest.mark.parametrize("assent", ["everybody OK with that", "all fine with it"])
def test_general_assent_suggests_a_decision(assent):
    (decision,) = parse(f"Workshop in Ghent, {assent}.").decisions

    assert decision.text.startswith("Workshop in Ghent")


@pytest.mark.parametrize("status", ["drop", "Drop it", "cancel"])
def test_status_may_be_an_instruction_to_drop(status):
    header = "| No. | Action | Who | Status |\n|--|--|--|--|\n"
    (action,) = parse(f"{header}| A-5 | Ask the ministry | Anna | {status} |").actions

    assert action.is_cancelled


def test_writer_may_come_last():
    text = "Anna and Piet joined, plus me."
    notes = parse_notes(text, held_on=date(2027, 1, 12), author="Zora")

    assert names(notes.present) == ["Anna", "Piet", "Zora"]


def test_those_who_are_not_there_get_no_task():
    notes = parse("there: Anna, Piet\nnot there: Eva - train strike, Jo - teaching")

    assert names(notes.absent) == ["Eva", "Jo"]
    assert not notes.actions


@pytest.mark.parametrize(
    ("absence", "is_excused"),
    [
        ("Eva could not join", True),
        ("Eva couldn't make it", True),
        ("Eva can't come", True),
        ("Eva didn't come", False),
        ("Eva was absent", False),
    ],
)
def test_being_unable_to_come_counts_as_apologies(absence, is_excused):
    notes = parse(f"Were there: Anna, Piet. {absence}.")

    assert [(each.name, each.is_excused) for each in notes.absent] == [
        ("Eva", is_excused)
    ]


@pytest.mark.parametrize(
    "line",
    [
        "Piet: funding overview not ready, needs more time, new date 26 March.",
        "Overview | Piet | postponed to 26 March",
        "The workshop will be on 26 March",
        "Room booked for 26 March",
    ],
)
def test_date_in_a_report_is_not_the_date_of_the_notes(line):
    assert parse(f"March meeting\nThere: Anna, Piet\n\n{line}").held_on is None


def test_first_sentence_may_say_whom_we_met_with():
    sentence = "We met on 13 April with Anna, Piet and Jo."

    notes = parse(f"{sentence} Eva sent apologies.")

    assert (names(notes.present), names(notes.absent)) == (
        ["Anna", "Piet", "Jo"],
        ["Eva"],
    )
    assert not parse(f"Funding\n\nIt is slow.\n\n{sentence}").present


@pytest.mark.parametrize(
    ("first_line", "task"),
    [
        ("Notes, 12 January 2027", "Print it"),
        ("# Digital Health SIG", "Print it"),
        ("Monthly call 12/1", "Print it"),
        ("Call for papers", "Print it (Call for papers)"),
        ("1. Spring meeting", "Print it (Spring meeting)"),
    ],
)
def test_title_of_the_notes_is_no_topic(first_line, task):
    (action,) = parse(f"{first_line}\n\nIt looks fine. Piet will print it.").actions

    assert action.text == task


@pytest.mark.parametrize(
    "text",
    ["We forgot the photo!", "We heard about the new law.", "We spent an hour on it."],
)
def test_irregular_past_tense_suggests_no_decision(text):
    assert parse(HEAD + text).decisions == ()


@pytest.mark.parametrize("label", ["Present", "Attending", "Attendees"])
def test_everyone_may_be_listed_under_any_usual_label(label):
    assert find_all_present(f"{label}: all\n\nWe talked.") == []


@pytest.mark.parametrize(
    "text",
    [
        "We stuck with the old title",
        "We thought it best to meet online",
        "We spent an hour on the venue and Ghent won",
    ],
)
def test_choice_in_an_irregular_past_tense_is_suggested(text):
    assert [decision.text for decision in parse(f"{HEAD}{text}.").decisions] == [text]


@pytest.mark.parametrize(
    ("sentence", "is_decision"),
    [
        ("The main decision was to hold the workshop in April", True),
        ("Our decision is that the fee stays", True),
        ("The decision is to be taken in March", False),
        ("The hardest decision was to close the ward", False),
        ("Perhaps the decision is to wait for the call", False),
    ],
)
def test_sentence_may_say_what_the_decision_was(sentence, is_decision):
    assert ticked_decisions(f"{sentence}.") == ([sentence] if is_decision else [])
