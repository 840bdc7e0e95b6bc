"""Addresses, names, owners and dates as office programs and their users write them."""

from datetime import date

import pytest

from bot.domain.common import dates
from bot.domain.common.errors import InvalidInputError
from bot.domain.imports.spreadsheets.detection import detect_tables, parse_sheet
from bot.domain.meetings.calendars import parse_email_address
from bot.domain.minutes.notes import parse_notes

TODAY = date(2027, 1, 12)
NOW = dates.DateContext(day=TODAY)


@pytest.mark.parametrize(
    "form",
    [
        "Łącka, Żaneta <{0}>",
        '"Łącka, Żaneta (Clinic)" <{0}>; ',
        "'{0}'",
        "{0} <mailto:{0}>",
        "Żaneta [mailto:{0}]",
        "mailto:{0}?subject=Hello",
        "{0} (Żaneta)",
    ],
)
def test_copied_address(form):
    address = "z.o'dowd@clinic.example"

    assert parse_email_address(form.format(address)) == address


@pytest.mark.parametrize(
    "text",
    [
        "A <a@b.example>; C <c@b.example>",
        "anna berg@b.example",
        "anna,berg@b.example",
        "Anna <anna berg@b.example>",
        "a@b.example,org",
        "Ż <żaneta@b.example>",
    ],
)
def test_address_is_never_guessed(text):
    with pytest.raises(InvalidInputError):
        parse_email_address(text)


def test_character_references_in_a_transcript():
    names = ["J&#246;rg Wendt", "Sean O&#x27;Dowd", "&Eacute;va&nbsp;Kiss"]
    text = "WEBVTT\n\n" + "\n\n".join(f"<v {name}>Yes.</v>" for name in names)

    present = parse_notes(text, held_on=TODAY).present

    assert [each.name for each in present] == ["Jörg Wendt", "Sean O'Dowd", "Éva Kiss"]


@pytest.mark.parametrize("heading", ["Who", "Wer", "Lead"])
def test_countries_are_owners(heading):
    sheet = parse_sheet(f"Action,{heading},Due\nBook the room,Estonia,26 May 2027")

    assert detect_tables(sheet, {})[0].column("owner") == ["Estonia"]


@pytest.mark.parametrize("form", ['"{}"', "“{}”", "„{}“", "« {} »", "'{}'", "‘{}’"])
def test_quoted_date_is_no_deadline(form):
    title = "review the leaflet " + form.format("We're ready by 1 March")
    dated = dates.find(f"{title} by 3 February", NOW)

    assert dates.find(title, NOW) == dates.DueDateMatch(title=title, whole=title)
    assert (dated.title, dated.reading.day) == (title, date(2027, 2, 3))


@pytest.mark.parametrize(
    "text", ["send Anna's list by 1 March to the members' office", '"go by 1 March"']
)
def test_apostrophes_and_a_wholly_quoted_line_hide_no_date(text):
    assert dates.find(text, NOW).reading


@pytest.mark.parametrize(
    "form",
    ["ACTION: {} 🎉", "ACTION: ✅ {}", "Actions\n- 👩🏽‍💻 {}", "Actions\n- 1️⃣ {}"],
)
def test_emoji_hide_no_owner_or_date(form):
    text = form.format("Anna Tamm to send the budget by 3 February")

    (action,) = parse_notes(text, held_on=TODAY).actions

    assert (action.text, action.owners) == ("Send the budget", ("Anna Tamm",))
    assert action.due == date(2027, 2, 3)


@pytest.mark.parametrize("words", ["Open day - 1 March", "Call, deadline: 1 March"])
def test_quoted_date_in_notes_is_no_deadline(words):
    (action,) = parse_notes(f'ACTION: Anna to print "{words}"', held_on=TODAY).actions

    assert (action.text, action.due) == (f'Print "{words}"', None)
