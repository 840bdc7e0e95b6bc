"""Parsing meeting notes from people and call tools. All examples are fictional."""

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.group.clusters import Cluster
from bot.domain.group.owners import OwnerIndex
from bot.domain.minutes.notes import (
    TextKind,
    looks_like_notes,
    match_existing,
    parse_notes,
)
from bot.domain.minutes.notes.models import MAX_ITEM_LENGTH, MAX_ITEMS

from support.factories import make_member

HELD_ON = date(2027, 1, 12)
PRESENT = "Present: Anna Example (THC), Piet van Proef\n\n"
SLIDES = [(("Anna",), "Send the slides")]


def parse(text, group=None):
    return parse_notes(text, held_on=HELD_ON, group=group)


def selected_actions(text, group=None):
    return [(a.owners, a.text) for a in parse(text, group).actions if a.selected]


def selected_decisions(text):
    return [d.text for d in parse(text).decisions if d.selected]


def people(attendees):
    return [(a.name, a.organisation) for a in attendees]


@pytest.mark.parametrize(
    "text",
    [
        "ACTION: Anna to send the slides",
        "*Action item:*\u00a0Anna will send the slides.",
        "• **Action Point**: Anna to send the slides",
        "The talk went well. ACTION Anna to send the slides",
        "ACTION - Anna - send the slides",
        "Action 3 (Anna): send the slides",
        "Action for Anna: send the slides",
        "ACTION on Anna: to send the slides",
        "[Action Anna] Send the slides",
        "AI: Anna to send the slides",
        "AI(Anna): send the slides",
        "TODO: send the slides (Anna)",
        "Send the slides. (Action Anna)",
        "Good talk. Anna will send the slides. Action: Anna",
        "Anna will send the slides.\nACTION: Anna",
        "Good talk (action: Anna to send the slides) and more",
        "- [ ] Anna: send the slides",
        "Next steps\nAnna to send the slides\nSummary\nA good talk",
        "# 5. Summary of new action items\n1. Send the slides - Anna\n# AOB\n- None",
        "Actions:\n• Send the slides → Anna\n\nThe chair closed the meeting.",
        "To do:\n- Send the slides\n  - Owner: Anna",
        "Next steps\n\nAnna\n\n- Send the slides\n\nSummary\n\nA good talk",
        "Actions\n- Anna\n  - Send the slides",
        "Actions:\n\nAnna: send the slides\n\nOther business\n\nPay the fee",
        "# Next steps for the survey\n- It is late\n- Anna to send the slides",
        "| No. | Action | Who |\n| 1 | Send the slides | Anna |",
        "Task\tOwner\nSend the slides\tAnna",
        "Action item | Description\n--|--\n2.1 | Anna to send the slides",
        "| Item | Notes | Action |\n| 1 | Good talk. Send the slides. | Anna |",
        "> ACTION: Anna to send the slides",
        "# Actions\n\nAnna to send the slides\n\nNext meeting: 9 February\n- Leiden",
    ],
)
def test_action_formats(text):
    assert selected_actions(text) == SLIDES


@pytest.mark.parametrize(
    ("text", "owner"),
    [
        ("Actions à mener :\n- Anna : envoyer les diapositives", "Anna"),
        ("Prochaines étapes\n- Anna enverra les diapositives", "Anna"),
        ("Nächste Schritte\n1. Anna schickt die Folien", "Anna"),
        ("Aufgaben:\n- Folien schicken (Verantwortlich: Anna)", "Anna"),
        ("Actiepunten\n- Anna stuurt de dia's", "Anna"),
        ("Actie iedereen: enquête invullen", "iedereen"),
        ("Próximos pasos:\n- Anna enviará las diapositivas", "Anna"),
        ("| Tarea | Responsable |\n| Cuestionario | Todos |", "Todos"),
    ],
)
def test_other_languages(text, owner):
    assert [owners for owners, _ in selected_actions(PRESENT + text)] == [(owner,)]


@pytest.mark.parametrize(
    ("line", "owners"),
    [
        ("Anna, Piet & THC to plan it", ("Anna", "Piet", "THC")),
        ("Anna and Will: plan it", ("Anna", "Will")),
        ("@Anna Example plan it", ("@Anna Example",)),
        ("Each cluster to plan it", ("Each cluster",)),
        ("Jan to plan it", ("Jan",)),
        ("Plan it (Jan)", ("Jan",)),
        ("Talk to Anna", ()),
        ("Invite Anna to the workshop", ()),
        ("Survey to be sent out", ()),
        ("Budget: ask for a bigger budget", ()),
    ],
)
def test_owners_are_kept_as_written(line, owners):
    assert selected_actions(f"Actions:\n- {line}")[0][0] == owners


def test_group_index_helps_recognise_names():
    care = Cluster(id=1, key="hc", name="Health & Care Delta", country="NL")
    group = OwnerIndex([make_member(1, display_name="Uwe Muster")], [care])
    text = "Aufgaben:\n- Uwe prüft den Vertrag\n- Health & Care Delta: Raum buchen"
    assert [owners for owners, _ in selected_actions(text, group)] == [
        ("Uwe",),
        ("Health & Care Delta",),
    ]


@pytest.mark.parametrize(
    ("line", "text", "due"),
    [
        ("Anna to send it by 26 January", "Send it", date(2027, 1, 26)),
        ("Anna to send it by Friday", "Send it", date(2027, 1, 15)),
        ("Anna to send it by 03/04", "Send it", date(2027, 4, 3)),
        ("Anna to send it by March", "Send it", date(2027, 3, 31)),
        ("Send it (Anna, 5 Feb)", "Send it", date(2027, 2, 5)),
        ("Anna - send it - 5 Feb", "Send it", date(2027, 2, 5)),
        ("Send it. Owner: Anna, Due: 2027-02-05", "Send it", date(2027, 2, 5)),
        ("Anna to send it by 5 January", "Send it", date(2027, 1, 5)),
        ("Anna to send it, deadline: M6", "Send it, deadline: M6", None),
        ("Anna to read the minutes of 3 March", "Read the minutes of 3 March", None),
    ],
)
def test_due_dates(line, text, due):
    (action,) = parse(f"ACTION: {line}").actions
    assert (action.owners, action.text, action.due) == (("Anna",), text, due)


def test_due_dates_are_relative_to_notes_date():
    notes = parse("Minutes of M-4, 1 December 2026\nACTION: Anna to ask by Friday")
    assert (notes.meeting, notes.held_on) == (4, date(2026, 12, 1))
    assert notes.actions[0].due == date(2026, 12, 4)


@pytest.mark.parametrize(
    "text",
    [
        "AI: a lively debate on its use in hospitals",
        "Task 3.2: Dissemination is on track",
        "The COST Action: a network that we may join",
        "The call to action: join us",
        "Action items: none",
        "Agenda\n1. Welcome\n2. Next steps\n\nWelcome to the new members",
        "Agreed.\nThe budget was presented",
        "Actions:\n- ~Ask the board~\n- [x] Book the room\n- Pay the fee (done)",
    ],
)
def test_non_items_are_not_selected(text):
    assert (selected_actions(text), selected_decisions(text)) == ([], [])


def test_guesses_from_prose_are_unselected():
    notes = parse("We agreed that fees matter. Anna will ask the board. It rained.")
    assert [(d.text, d.selected) for d in notes.decisions] == [
        ("We agreed that fees matter", False)
    ]
    assert [(a.owners, a.text, a.selected) for a in notes.actions] == [
        (("Anna",), "Ask the board", False)
    ]


@pytest.mark.parametrize(
    "text",
    [
        "Decision: The fee stays.",
        "RESOLVED that the fee stays",
        "It was AGREED that the fee stays.",
        "Agreed that the fee stays",
        "Décision : the fee stays",
        "Beschluss 2: The fee stays",
        "Besluiten\n- The fee stays",
        "Acuerdos:\n1. The fee stays",
        "It was agreed:\n- the fee stays",
        "| No. | Decision |\n| D1 | The fee stays |",
        "Decisions and actions\n- The fee stays\n- Anna to send the slides",
        "Decision: The fee stays\n\n# Decisions\n- The fee stays",
    ],
)
def test_decision_formats(text):
    assert selected_decisions(text) == ["The fee stays"]


def test_teams_and_meet_recaps():
    teams = "Follow-up tasks:\n• Survey: Send it to all. (Anna Example, PP)"
    meet = "Suggested next steps\n- [ ] [The group] Survey: Fill it in.\nCheck these."
    assert selected_actions(teams) == [
        (("Anna Example", "PP"), "Survey: Send it to all")
    ]
    assert selected_actions(meet) == [(("The group",), "Survey: Fill it in")]


def test_earlier_actions_are_marked_as_review():
    notes = parse(
        "Review of action items\n"
        "- A-3 Piet to book the room - done\n"
        "- Anna to ask the board\n"
        "  - This has been completed\n"
        "- Draft the survey: not done yet\n"
        "\n2. Survey\nACTION: Anna to send the slides"
    )
    assert [(a.text, a.number, a.is_done, a.is_review) for a in notes.actions] == [
        ("Book the room", 3, True, True),
        ("Ask the board", None, True, True),
        ("Draft the survey", None, False, True),
        ("Send the slides", None, False, False),
    ]
    assert [action.selected for action in notes.actions] == [False] * 3 + [True]


def test_summary_is_deduplicated_per_owner():
    notes = parse(
        "ACTION: Anna to send the slides by Friday\n\n"
        "Actions:\n- Anna to send her slides\n- Piet to send the slides"
    )
    assert [(a.owners, a.due) for a in notes.actions] == [
        (("Anna",), date(2027, 1, 15)),
        (("Piet",), None),
    ]


@pytest.mark.parametrize(
    "quote",
    ["On Monday, Piet wrote:\n>", "From: Piet\nSent: 11 January 2027 10:00\n\n"],
)
def test_email_is_unwrapped_and_quote_is_ignored(quote):
    text = (
        "From: Anna\nDate: 13 January 2027 09:12\nSubject: Notes\n\n"
        "ACTION: Anna to send the slides of the workshop on procurement to all\n"
        f"members\n\n{quote} ACTION: Piet to book the room"
    )
    whole = "Send the slides of the workshop on procurement to all members"
    assert selected_actions(text) == [(("Anna",), whole)]
    assert parse(text).held_on is None
    assert (
        selected_actions(f"See below\n\n{quote} ACTION: Anna to send the slides")
        == SLIDES
    )


@pytest.mark.parametrize(
    "text",
    [
        "Present: Anna Example (THC) and Piet van Proef (Delta). Apologies: Jo Doe",
        "Teilnehmer*innen: Anna Example, THC; Piet van Proef, Delta\nAbwesend: Jo Doe",
        "Présent·e·s\n- Anna Example, THC\n- Piet van Proef - Delta\nExcusés : Jo Doe",
        "Attendees\n- THC: Anna Example\n- Delta: Piet van Proef\n- [ ] Jo Doe",
        (
            "# Attendees\n\n(AE) Anna Example, THC\n\nPiet van Proef <p@example.org>"
            " (Delta)\n\nApologies were received from Jo Doe.\n\nWelcome"
        ),
        (
            "| Attendees | Anna Example (THC); Piet van Proef (Delta) |\n"
            "| Regrets | Jo Doe |"
        ),
        (
            "Participants\n| Cluster | Name | Present |\n| THC | Anna Example | x |\n"
            "| Delta | Piet van Proef | x |\n| | Jo Doe | no |"
        ),
    ],
)
def test_attendance(text):
    notes = parse(text)
    assert people(notes.present) == [
        ("Anna Example", "THC"),
        ("Piet van Proef", "Delta"),
    ]
    assert people(notes.absent) == [("Jo Doe", "")]
    assert (notes.actions, notes.decisions) == ((), ())


TEAMS_REPORT = (
    "1. Summary\nMeeting title\tSIG\nMeeting duration\t1h\n\n2. Participants\n"
    "Name\tFirst Join\tLast Leave\tIn-Meeting Duration\tEmail\n"
    "Example, Anna\t1/12/27\t1/12/27\t1h\ta@example.org\n"
    "Piet van Proef (External)\t1/12/27\t1/12/27\t1h\t\n\n"
    "3. In-Meeting Activities\nName\tJoin Time\nSomebody Else\t1/12/27\n"
)
ZOOM_REPORT = (
    "Meeting ID,Topic,User Email,Duration (Minutes),Participants\n1,SIG,a,60,2\n\n"
    "Name (Original Name),User Email,Total Duration (Minutes),Guest\n"
    "Anna Example,a@example.org,60,No\nPiet van Proef,,20,Yes\nPiet van Proef,,9,Yes\n"
)
TURNS = ["Anna Example", "Piet van Proef", "Anna Example"]


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        (TEAMS_REPORT, TextKind.ATTENDANCE_REPORT),
        (ZOOM_REPORT, TextKind.ATTENDANCE_REPORT),
        *(
            (start + "".join(map(turn.format, TURNS)), TextKind.TRANSCRIPT)
            for start, turn in [
                ("WEBVTT\n", "\n00:00:01.000 --> 00:00:04.000\n{}: I will ask\n"),
                ("WEBVTT\n", "\n00:01.000 --> 00:04.000\n<v {}>Action: ask</v>\n"),
                ("Meeting recording\n", "\n{}   0:04\nI will ask\n"),
                ("", "[{}] 10:00:04\nI will ask\n\n"),
                ("", "00:00:04\t{}: I will ask\n"),
                ("", "{} 00:04 I will ask\n"),
            ]
        ),
    ],
)
def test_reports_and_transcripts_yield_only_names(text, kind):
    notes = parse(text)
    assert (notes.kind, notes.actions) == (kind, ())
    assert [a.name for a in notes.present] == TURNS[:2]
    assert looks_like_notes(text) == 1


@pytest.mark.parametrize(
    "start",
    [
        "10:00 Anna: hello\n10:05 Piet: news\n10:10 Anna: more\n10:20 Anna: bye\n",
        "| Topic | Name | Duration |\n| Survey | Piet | 10 min |\n",
    ],
)
def test_timed_minutes_are_not_transcript_or_report(start):
    assert selected_actions(f"{start}\nActions:\n- Anna to send the slides") == SLIDES


@pytest.mark.parametrize(
    ("text", "is_notes"),
    [
        (f"Call on 12 January 2027\n{PRESENT}We talked about the survey.", True),
        ("Next steps\nAnna to send the slides", True),
        ("Notes 4 March\nPilot runs well.\nJo orders the signs by 25 March.", True),
        ("We decided on a call for pilots.\nIt brought us ten offers.", False),
        ("", False),
        ("Telecare pilot\nWe ran it in 2025.\nNext steps\n- Scale it up", False),
        ("Policy paper\n\nRecommendations\n- Member States should fund pilots", False),
        ("| Action | Who |\n| Send the slides | Anna |\n| Pay | Piet |", False),
    ],
)
def test_looks_like_notes(text, is_notes):
    assert (looks_like_notes(text) >= 0.5) is is_notes


@pytest.mark.parametrize(
    ("text", "key"),
    [
        ("Send the slides", 1),
        ("Send the sildes", 1),
        ("Sending slides to the members", 1),
        ("Draft chapter 2 of the paper", 2),
        ("Send the minutes", None),
        ("Draft chapter 3", None),
        ("", None),
    ],
)
def test_match_existing(text, key):
    assert match_existing([text], {1: "Send the slides", 2: "Draft chapter 2"}) == [key]


def test_existing_item_matches_only_closest_text():
    texts = ["Send the slides to Anna", "Send the slides"]
    assert match_existing(texts, {1: "Send the slides"}) == [None, 1]


@pytest.mark.extended
@pytest.mark.parametrize("separator", ["\n", " "])
def test_excess_items_are_truncated_and_flagged(separator):
    notes = parse(
        separator.join(f"ACTION: Pay bill {n}." for n in range(MAX_ITEMS * 2))
    )
    assert (len(notes.actions), notes.is_truncated) == (MAX_ITEMS, True)


FRAGMENTS = [
    *"\n\n\n\t |:,;()[]*~#-•@",
    *("Action", "ACTION", "AI", "Actions", "Decision", "Present", "Owner", "Due"),
    *("Anna", " to ", " by ", "3 March", "31/12", "A-1", "done", "Name", "é", "İ", "ß"),
]


@given(st.lists(st.sampled_from(FRAGMENTS), max_size=40).map("".join) | st.text())
def test_any_text_parses_without_error(text):
    notes = parse(text)
    assert all(len(a.text) <= MAX_ITEM_LENGTH for a in notes.actions + notes.decisions)
    assert 0 <= looks_like_notes(text) <= 1


@pytest.mark.parametrize(
    ("text", "held_on"),
    [
        ("Notes of the call on 12 January", HELD_ON),
        ("Notes of the call on 15 December", date(2026, 12, 15)),
        ("SIG\nDate: 03/01/2027\nNext meeting: 9 February 2027", date(2027, 1, 3)),
        ("Action: Send the slides\nOwner: Anna\nDeadline: 26 January", None),
        ("Anna will send the slides by 26 January 2027", None),
        ("Actions\n- Slides, 26 January 2027", None),
        ("Notes\nDate Selection: They decided to hold the visit on 18 May.", None),
        ("Notes\nFunding Call: Anna said that the call closes on 30 April.", None),
        ("We agreed to go on 18 May.", None),
        ("Agreed minutes of the call on 12 January", HELD_ON),
        ("notes\n- venue booked (Jo), Hotel Nowhere, 21 Oct", None),
        ("- venue: Hotel Nowhere, 21 Oct\n- charts done", None),
        ("notes\n- partner meeting in Ghent on 21 Oct", None),
        ("notes\nSurvey sent on 3 January.", None),
        ("Survey was sent on 3 January.", None),
        ("notes\nBudget\nIt is fine.\nFair\nGhent fair 21 Oct", None),
        ("SIG\nPresent: Jo\nWe talked.\nThe EU call closes 21 Oct", None),
        ("notes 12.1.\n- venue booked, 21 Oct", HELD_ON),
        ("SIG call 12.1., 10:00", HELD_ON),
        ("12.01.\nWe talked.", HELD_ON),
        ("1.2. Budget\nWe talked.", None),
        ("We talked about chapter 3.1.", None),
        ("Notes\n- Date: 12 January\n- Place: Ghent", HELD_ON),
        ("Notes\n- 12 January, 10:00\n- Ghent", HELD_ON),
        ("Harbour SIG\nMinutes\nGhent\nTuesday 12 January, 10:00, online", HELD_ON),
        ("Harbour SIG\nMinutes\nGhent\nMeeting held on 12 January", HELD_ON),
        ("We met on 12 January.", HELD_ON),
        ("Kick-off 12 Jan", HELD_ON),
    ],
)
def test_meeting_date_is_not_confused_with_due_date(text, held_on):
    assert parse(text).held_on == held_on


@pytest.mark.parametrize(
    ("text", "cancelled"),
    [
        ("A-1 cancelled", [1]),
        ("A-1 done, A-2 is no longer needed.", [2]),
        ("A-1 was dropped because of the cost", [1]),
        ("A-1 not cancelled", []),
        ("A-1 cancelled?", []),
        ("A-1 not needed in May", []),
        ("A-1 cancelled, except for the room", []),
        ("Amendment A-1 was withdrawn.", []),
    ],
)
def test_action_is_reported_cancelled_by_number(text, cancelled):
    assert [a.number for a in parse(text).actions if a.is_cancelled] == cancelled


@pytest.mark.parametrize("before", ["Actions\n- ", "Present: Anna\n"])
@pytest.mark.parametrize(
    ("line", "text"),
    [
        ("A-2 carried forward, due 3 March", ""),
        ("A-2 carried forward: Anna to book a room by 3 March", "Book a room"),
    ],
)
def test_action_carried_by_number_keeps_its_details(before, line, text):
    (action,) = parse(before + line).actions

    assert (action.number, action.text, action.due) == (2, text, date(2027, 3, 3))
    assert action.is_carried_forward


def test_action_is_reported_done_by_number():
    notes = parse("A-13 done\nA-14: done\nIt is sent, so A-15 is done.\nA-16 not done")
    assert [(a.number, a.is_done, a.selected) for a in notes.actions] == [
        (13, True, False),
        (14, True, False),
        (15, True, False),
    ]


@pytest.mark.parametrize(
    "text",
    [
        "Actions:\n- Anna to send the slides; Piet to book the room",
        "ACTION: Anna to send the slides. Piet will book the room.",
        "Actions\n1)\tAnna\tSend the slides\n2)\tPiet\tBook the room",
        "Action: Send the slides\nOwner: Anna\n\nAction: Book the room\nWho: Piet",
    ],
)
def test_two_actions(text):
    assert selected_actions(text) == [*SLIDES, (("Piet",), "Book the room")]


def test_stacked_first_names_in_cell_are_two_owners():
    table = "| Action | Who |\n| Plan it | Anna Piet |\n| Pay it | Anna Example |"
    assert [owners for owners, _ in selected_actions(PRESENT + table)] == [
        ("Anna", "Piet"),
        ("Anna Example",),
    ]
