"""Notes that say the same are read the same. The wordings are model-written."""

import re

import pytest
from sqlalchemy import text as sql

from support.meetings.offers import offers, with_open
from support.meetings.saved_notes import NAMES

pytestmark = pytest.mark.extended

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
TASKS = {
    "Piet prints the signs. Anna orders the lunch.": [
        "Piet: Print the signs",
        "Anna: Order the lunch",
    ],
    "Piet to print the signs; Anna to order the lunch.": [
        "Piet: Print the signs",
        "Anna: Order the lunch",
    ],
    "We need the signs. Piet will do it.": ["Piet: Provide the signs"],
}
LINK = "https://files.example/doc?id=12"
CASUAL = "Piet prints the signs.\nWe use Teams from now on."


@pytest.fixture
def group(database):
    return with_open(
        database,
        "Draft the questions | Anna",
        "Book the venue | Piet",
        "Send the invitation | Anna",
    )


def rename(group, monkeypatch, user, name):
    with group.database.begin() as session:
        session.connection().execute(
            sql("UPDATE person SET display_name = :new WHERE display_name = :old"),
            {"old": NAMES[user], "new": name},
        )
    monkeypatch.setitem(NAMES, user, name)


@pytest.mark.parametrize("form", ["{first}", "{full}", "@{full}"])
def test_a_name_may_be_written_in_full_or_as_a_mention(group, form):
    def written(name):
        return form.format(first=name[0], full=FULL_NAMES[name[0]])

    for text, expected in {**REPORTS, **TASKS}.items():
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


@pytest.mark.parametrize("name", ["@Piet", "@Piet Sousa"])
def test_a_mention_before_an_unknown_verb_is_no_part_of_the_task(group, name):
    found = offers(group, f"Next steps\n- {name} laminate the signs")

    assert found == ["Piet: Laminate the signs"]


@pytest.mark.parametrize("task", ["Send the logo to", "Please call"])
def test_a_mention_may_be_the_object_of_a_task(group, task):
    (found,) = offers(group, f"Actions\n- {task} @Piet Sousa")

    assert found.startswith(": ")
    assert found.endswith(f"{task.rpartition(' ')[2]} Piet Sousa")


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
    assert "Decision: We use Teams from now on" in found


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
        f"Not at the meeting\nAnna, Piet, Zora\n\n{CASUAL}",
        f"Apologies for this call\nAnna, Piet, Zora\n\n{CASUAL}",
        f"Editors\nAnna, Piet, Zora\n\n{CASUAL}",
        f"February call\n\n{CASUAL}\nAnna, Piet, Zora",
        f"February call\nBudget, survey, Piet\n\n{CASUAL}",
    ],
)
def test_other_lists_of_names_are_not_the_attendance(group, notes):
    assert not group.preview(2, notes).draft.attendance.present


@pytest.mark.parametrize(
    ("anna", "piet"), [("Šárka", "Łukasz"), ("Anne-Marie", "Jean-Pierre")]
)
def test_a_name_may_have_any_latin_capital_or_a_hyphen(group, monkeypatch, anna, piet):
    rename(group, monkeypatch, "UMEMBER", f"{anna} Tamm")
    rename(group, monkeypatch, "UOTHER", f"{piet} Sousa")

    def renamed(text):
        return text.replace("Anna", anna).replace("Piet", piet)

    for text, expected in {**REPORTS, **TASKS}.items():
        assert offers(group, renamed(text)) == [*map(renamed, expected)], text


@pytest.mark.parametrize("day", ["1 March", "1. March", "2027-03-01", "01.03.2027"])
def test_a_new_deadline_may_be_written_in_any_style(group, day):
    for text in (f"Venue: moved to {day}.", f"The venue is late, new date {day}."):
        assert offers(group, text) == ["A-2 Piet: Book the venue 1/3"], text
    assert offers(group, f"Piet prints the signs ({day}).") == [
        "Piet: Print the signs 1/3"
    ]


@pytest.mark.parametrize("gap", ["\n", "\n\n"])
@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        (["Piet:", "- will print the signs"], ["Piet: Print the signs"]),
        (
            ["Piet", "Was at the fair last week.", "He will also print the signs."],
            ["Piet: Print the signs"],
        ),
        (["Finished", "- Venue (Piet)"], ["Done: Book the venue"]),
    ],
)
def test_paragraphs_may_be_set_apart_as_in_word(group, gap, lines, expected):
    assert offers(group, gap.join(lines)) == expected


def test_a_blank_line_ends_what_a_member_said_if_other_lines_have_none(group):
    notes = "Piet\nWas at the fair last week.\n\nWill print the signs."

    assert "Piet: Print the signs" not in offers(group, notes)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (f"Piet has booked the venue: {LINK}", "Done: Book the venue"),
        (f"The questions are ready, see {LINK}", "Done: Draft the questions"),
        (f"The questions are ready. {LINK}", "Done: Draft the questions"),
        (f"Venue: moved to 1 March, see {LINK}", "A-2 Piet: Book the venue 1/3"),
        (f"Piet prints the signs from {LINK}", f"Piet: Print the signs from {LINK}"),
        (f"Could everyone test {LINK}?", f"*: Test {LINK}"),
    ],
)
def test_a_link_is_no_question_and_stays_whole(group, text, expected):
    assert offers(group, text) == [expected]


@pytest.mark.parametrize("separator", [": ", " : ", " - ", " \u2013 ", " \u2014 "])
def test_a_label_may_end_in_any_colon_or_dash(group, separator):
    notes = "Invitation: sent on 1 February.\n\nAnna: print the signs"

    assert sorted(offers(group, notes.replace(": ", separator))) == [
        "Anna: Print the signs",
        "Done: Send the invitation",
    ]


@pytest.mark.parametrize("name", ["Piet S.", "Piet (Portugal)"])
def test_a_name_may_have_an_initial_or_a_country_after_it(group, name):
    assert offers(group, f"{name} prints the signs.") == ["Piet: Print the signs"]


def test_a_german_disclaimer_does_not_make_the_notes_german(group):
    notes = (
        "Piet will print the signs.\nAnna to order the lunch.\n\n"
        "Diese E-Mail ist vertraulich und ist nicht für die Weitergabe bestimmt. "
        "Das Kopieren und die Weitergabe ist nicht gestattet."
    )

    assert offers(group, notes) == ["Piet: Print the signs", "Anna: Order the lunch"]
