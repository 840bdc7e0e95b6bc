"""Parsing the arguments of `/sig ask`."""

from datetime import date

import pytest

from bot.domain.surveys import parse_command

TODAY = date(2026, 11, 21)
DEFAULT_DAY = date(2026, 12, 7)  # two weeks later, moved past the weekend


@pytest.mark.parametrize(
    ("command", "text", "until", "is_for_practices"),
    [
        ("", "", DEFAULT_DAY, False),
        ("What next?", "What next?", DEFAULT_DAY, False),
        ("practices about home care", "home care", DEFAULT_DAY, True),
        ("practices about AI until 15 January", "AI", date(2027, 1, 15), True),
        ("Was fehlt euch bis 4. Dezember", "Was fehlt euch", date(2026, 12, 4), False),
        ("Who hosts, answers by 4 December", "Who hosts", date(2026, 12, 4), False),
        ("Who hosts? Please reply by 4 Dec", "Who hosts?", date(2026, 12, 4), False),
        ("Who will reply by 4 December", "Who will reply", date(2026, 12, 4), False),
        ("Who can wait until somebody comes", None, DEFAULT_DAY, False),
        ("What was done by 3 March 2020", None, DEFAULT_DAY, False),
    ],
)
def test_command_text_prefills_form(command, text, until, is_for_practices):
    defaults = parse_command(command, TODAY)

    assert defaults.text == (command if text is None else text)
    assert (defaults.until, defaults.is_for_practices) == (until, is_for_practices)


@pytest.mark.parametrize(
    ("question", "choices"),
    [
        ("Porto or Munich", ("Porto", "Munich")),
        ("whether the workshop is in Porto or in The Hague", ("Porto", "The Hague")),
        ("Venue: Ghent, Porto or Lyon?", ("Ghent", "Porto", "Lyon")),
        ("Do you have contacts in Spain or Portugal?", ()),
        ("two days in Porto or one in Munich?", ()),
        ("blue or green?", ()),
        ("where to meet? Ghent, Porto or online", ("Ghent", "Porto", "online")),
        ("Ghent or Lyon for the June meeting", ("Ghent", "Lyon")),
        ("where to meet this year, Ghent or Lyon?", ("Ghent", "Lyon")),
    ],
)
def test_names_at_the_end_of_a_question_are_its_choices(question, choices):
    assert parse_command(question, TODAY).choices == choices
