"""Which entries under a template's labels count as decisions and actions."""

from datetime import UTC, datetime

import pytest

from bot.domain.group.owners import OwnerIndex
from bot.domain.minutes.notes import parse_notes
from bot.domain.minutes.notes.template.places import OUTCOME_HINT, introduction

from support.factories import make_member

START = datetime(2027, 2, 12, 13, tzinfo=UTC)
MEMBERS = (
    make_member(1, display_name="Anna Tamm"),
    make_member(2, display_name="Piet Sousa"),
)
TEMPLATE = f"""{introduction(START)}

## Item 1: Licence

{OUTCOME_HINT}

**Notes:**

**Decision:**

**Action:**
"""


def ticked(label, words):
    text = TEMPLATE.replace(f"**{label}:**", f"**{label}:** {words}")
    notes = parse_notes(text, held_on=START.date(), group=OwnerIndex(MEMBERS, ()))
    decisions = [each for each in notes.decisions if each.selected]
    stated = [each for each in notes.actions if each.selected or each.is_done]
    actions = [each for each in stated if not each.is_suggestion]
    return [each.text for each in decisions + actions]


def test_clear_text_is_ticked():
    assert ticked("Decision", "We go to Porto") == ["We go to Porto"]
    assert ticked("Action", "Anna to send the map") == ["Send the map"]


@pytest.mark.parametrize(
    ("label", "words"),
    [
        ("Decision", "none"),
        ("Decision", "No decision was taken."),
        ("Decision", "~~We change lab.~~"),
        ("Action", "Anna or Piet to chair the workshop"),
        ("Action", "piet make new excel until 25.3., anna check it until 30.3."),
        ("Decision", "we not decide yet"),
        ("Decision", "to be discussed in March"),
        ("Decision", "The group couldn't agree on a venue"),
        ("Decision", "still open"),
        ("Decision", "we come back to this in May"),
        ("Decision", "Anna proposes to raise the fee"),
        ("Action", "Anna will not send the slides"),
        ("Action", "Anna is on holiday until 3 May"),
        ("Action", "Anna asks Piet to call the lab"),
        ("Decision", "There were no decisions."),
        ("Decision", "Same as above"),
        ("Action", "Anna to send the map before the 20 April workshop, by 1 March"),
        ("Action", "Anna to send the map by Friday or Monday to the school"),
        ("Decision", "we dont decide"),
        ("Decision", "next time"),
        ("Action", "Piet already ordered the cages"),
        ("Action", "Piet: ordered the cages"),
        ("Decision", "Maybe we go to Porto"),
        ("Decision", "approved"),
        ("Decision", "not discussed, no time"),
        ("Action", "everyone except Piet to send photos"),
        ("Decision", "TBD next time"),
        ("Action", "same as last month"),
        ("Action", "Anna"),
        ("Action", "Anna can't, so Piet calls the school"),
        ("Notes", "A-1 is done.\n\n- Anna will pay by 3 May\n\nRESOLVED that we pay."),
    ],
)
def test_doubtful_text_is_not_ticked(label, words):
    assert ticked(label, words) == []


@pytest.mark.parametrize(
    ("words", "entries"),
    [
        ("We go\n\nWe pay", ["We go", "We pay"]),
        ("\n\n1. We go\n2. We pay", ["We go", "We pay"]),
        (
            "It has two parts:\n- care\n- skills\n\nWe pay",
            ["It has two parts: care; skills", "We pay"],
        ),
        ("we go\nwe pay", ["we go", "we pay"]),
        ("We go\n\n- We ~~wait~~ pay", ["We go", "We pay"]),
        ("It is hosted by\nPorto", ["It is hosted by Porto"]),
        ("We go\n\nonly if Jo pays", ["We go only if Jo pays"]),
        ("We go\n\nNotes:\n\nJo paid", ["We go"]),
        ("We go\n\n## Fees\n\nJo paid", ["We go"]),
        ("We go\n\nMeeting closed at noon", ["We go"]),
    ],
)
def test_each_paragraph_is_an_entry_up_to_the_next_label(words, entries):
    assert ticked("Decision", words) == entries


@pytest.mark.parametrize(
    ("answer", "outcome"),
    [
        ("Yes, with a typo corrected", True),
        ("Yes (unanimous)", True),
        ("No - next time", False),
        ("Yes, except item 3", None),
        ("Yes?", None),
        ("mostly", None),
    ],
)
def test_approval_with_a_remark(answer, outcome):
    text = f"{TEMPLATE}\n| For approval | Approved? |\n| Minutes of M-1 | {answer} |"
    notes = parse_notes(text, held_on=START.date())

    assert (None if notes.unclear else notes.approvals["M-1"]) is outcome


def test_empty_checkbox_is_no_mark():
    header = "| Cluster | Replied | Present | Apologies |"
    rows = "| Porto | Maybe | ☒ | ☐ |\n| Ghent | Maybe | ☐ | ☐ |"
    notes = parse_notes(f"{header}\n{rows}", held_on=START.date())

    assert ([each.name for each in notes.present], notes.unread) == (["Porto"], ())


@pytest.mark.parametrize(
    ("words", "task"),
    [
        ("Anna and Piet will shorten the form until 29.3.", "Shorten the form"),
        ("Anna to fill it in by 3 May", "Fill it in (Licence)"),
        ("Anna makes the post next week", "Make the post"),
        (
            "Anna to call the lab before next meeting",
            "Call the lab",
        ),
    ],
)
def test_everyday_deadline_raises_no_question(words, task):
    assert ticked("Action", words) == [task]


def test_postponement_in_the_status_moves_the_date():
    rows = (
        "| Action | Who | Due | Status |\n| Pay | Anna | 1 May | Postponed to 3 July |"
    )
    (action,) = parse_notes(f"{TEMPLATE}\n{rows}", held_on=START.date()).actions

    assert str(action.due) == "2027-07-03"


def test_own_notes_may_use_the_words_of_printed_minutes():
    text = (
        "See the action list below.\n\nAction list\n"
        "| No. | Action | Who | Due | Status |"
        "\n\nThe next meeting is on 3 May 2027."
    )

    assert not parse_notes(text, held_on=START.date()).is_template


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("Piet proofreads it by 20/4", ["Piet 2027-04-20"]),
        ("Piet to remind them within two weeks.", ["Piet 2027-02-26"]),
        ("Piet to make slides for the field day on 20 June", ["Piet 2027-06-20"]),
        ("Piet will write it (deadline 10/03)", ["Piet 2027-03-10"]),
        ("Piet will submit it within 28/04 h. 12.00", ["Piet 2027-04-28"]),
        ("Request an offer (Anna, until next meeting)", ["Anna"]),
        ("Anna to draft WP2, Piet WP3", []),
        ("Logos: see action list", []),
        ("Members to send their lists", ["All"]),
        ("Each cluster has to send its costs", ["Each cluster"]),
        ("Draft an index. Resp.: Piet. Date: 30/04", ["Piet 2027-04-30"]),
        ("Piet book the bus 25.3.", ["Piet 25.3"]),
        ("Anna makes the map; Piet takes photos", ["Anna", "Piet"]),
        ("Anna adds it by 24.2. Piet sets it up.", ["Anna 2027-02-24", "Piet"]),
        (
            "Anna will write it for 5 May and Piet will post it",
            ["Anna 2027-05-05", "Piet"],
        ),
    ],
)
def test_line_with_an_owner_is_an_action(words, expected):
    text = f"{TEMPLATE}\n{words}"
    notes = parse_notes(text, held_on=START.date(), group=OwnerIndex(MEMBERS, ()))
    clear = [each for each in notes.actions if not each.is_suggestion]

    assert [f"{a.owners[0]} {a.due or a.due_text}".strip() for a in clear] == expected


def test_words_inside_a_task_stay():
    assert ticked("Action", "Anna checks who has to pay") == ["Check who has to pay"]
