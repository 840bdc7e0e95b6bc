"""Notes that say the same are read the same. The wordings are model-written."""

import re

import pytest

from support.meetings.offers import offers, with_open
from support.meetings.saved_notes import NAMES

FULL_NAMES = {name.split()[0]: name for name in NAMES.values()}
FIRST_NAME = re.compile("|".join(FULL_NAMES))
REPORTS = {
    "Anna's questions are ready. Piet has booked the venue.": [
        "Done: Draft the questions",
        "Done: Book the venue",
    ],
    "Anna sent the invitation on 28 January.": ["Done: Send the invitation"],
    "Invitation (Anna): sent.": ["Done: Send the invitation"],
    "The questions are ready and Piet has booked the venue.": [
        "Done: Draft the questions",
        "Done: Book the venue",
    ],
    "Venue: passes from Piet to Anna, new deadline 1 March.": [
        "A-2 Anna: Book the venue 1/3"
    ],
    "We need signs. Piet will print them by 1 March.": ["Piet: Print them 1/3"],
    "Piet will send Anna the logo.": ["Piet: Send Anna the logo"],
}
CASUAL = "Piet prints the signs.\nWe use Teams from now on."


@pytest.fixture
def group(database):
    return with_open(
        database,
        "Draft the questions | Anna",
        "Book the venue | Piet",
        "Send the invitation | Anna",
    )


@pytest.mark.parametrize("form", ["{first}", "{full}", "@{full}"])
def test_a_name_may_be_written_in_full_or_as_a_mention(group, form):
    def written(name):
        return form.format(first=name[0], full=FULL_NAMES[name[0]])

    for text, expected in REPORTS.items():
        found = offers(group, FIRST_NAME.sub(written, text))

        assert [each.replace(" Tamm", "") for each in found] == expected, text


@pytest.mark.parametrize(
    "text",
    [
        "Actions\n- @Piet Sousa print the signs",
        "Actions\n- Print the signs @Piet Sousa",
        "Actions\n- Print the signs. @Piet Sousa",
        "Actions\n- Print the signs - @Piet Sousa",
        "@Piet Sousa print the signs",
    ],
)
def test_a_mention_alone_gives_a_task_its_owner(group, text):
    assert offers(group, text) == ["Piet: Print the signs"]


def test_an_at_sign_before_anything_else_stays(group):
    found = offers(group, "Decision: the next workshop is @Bio Park")

    assert found == ["Decision: The next workshop is @Bio Park"]


@pytest.mark.parametrize(
    "remark",
    [
        "The secretariat has a new address.",
        "Anna was at the board meeting.",
        "Our treasurer has retired.",
        "We had a quorum.",
        "There were no matters arising.",
        "The mood was unanimous.",
    ],
)
def test_a_formal_word_does_not_hide_casual_items(group, remark):
    found = offers(group, f"Apologies: Marta\n\n{remark}\n\n{CASUAL}")

    assert "Piet: Print the signs" in found
    assert "? Decision: We use Teams from now on" in found


def test_formal_minutes_may_give_a_member_a_task_in_the_present_tense(group):
    notes = f"Apologies: Marta\n\n{CASUAL}\n\nThe meeting was adjourned at 15:00."

    assert "Piet: Print the signs" in offers(group, notes)


def test_a_list_of_decisions_does_not_untick_the_writers_own(group):
    own = "Given the workload, we decided to apply as a junior partner"

    found = offers(group, f"{own}.\n\nDecisions\n- The fee stays the same")

    assert f"Decision: {own}" in found


@pytest.mark.parametrize(
    "line",
    [
        "Anna, Piet, Zora",
        "Anna Tamm, Piet Sousa, me",
        "@Anna Tamm, @Piet Sousa, @Zora Quill",
        "Anna, Piet, Zora, Marta Novak",
        "@Anna Tamm, @Piet Sousa, @Zora Quill there. Marta apologised.",
    ],
)
def test_a_line_of_names_at_the_top_is_the_attendance(group, line):
    draft = group.preview(2, f"February call\n{line}\n\n{CASUAL}").draft

    assert {"ee", "pt"} <= set(draft.attendance.present)


@pytest.mark.parametrize(
    "notes",
    [
        f"Anna, Piet, Zora,\n\n{CASUAL}",
        f"Anna, Piet\n\n{CASUAL}",
        f"Absent:\nAnna, Piet, Zora\n\n{CASUAL}",
        f"Editors\nAnna, Piet, Zora\n\n{CASUAL}",
        f"February call\n\n{CASUAL}\nAnna, Piet, Zora",
        f"February call\nBudget, survey, Piet\n\n{CASUAL}",
    ],
)
def test_other_lists_of_names_are_not_the_attendance(group, notes):
    assert not group.preview(2, notes).draft.attendance.present
