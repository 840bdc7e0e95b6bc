"""Recognising and reading whole agendas. All are fictional."""

from datetime import date

import pytest

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.files.content import ContentKind
from bot.domain.imports.agendas import classify_agenda, read_agenda, read_typed

ITEMS = "1. Welcome\n2. Approval of the minutes\n3. Fees\n"


@pytest.mark.parametrize(
    "text",
    [
        "1. Fees (15 min)\n2. Fair",
        "• Fees, 15 minutes\n• Fair",
        "Fees - 15 min\nFair",
        "## Fees [15 mins]\n## Fair",
        "12:50 Fees\n1:05 Fair",
        "10.00-10.15 Fees\n10.30 Fair",
        "| No. | Topic | Time |\n| 1 | Fees | 15 min |\n| 2 | Fair | |",
    ],
)
def test_layouts(text):
    items = read_agenda(f"Agenda\n{text}").items
    assert [(item.title, item.minutes) for item in items] == [("Fees", 15), ("Fair", 0)]


def test_heading_agenda_is_not_reported_as_left_out():
    assert not read_agenda("Agenda:\n1. Fees\n2. Fair").omitted


def test_every_line_is_kept_or_quoted():
    long = "Plans " * 30 + "end"
    text = f"Room 2\n1. Fees\na) Old\nb) New\nRead it.\n2. Fair (999 min)\n3. {long}"

    agenda = read_agenda(text)

    assert [i.title for i in agenda.items[:2]] == ["Fees: Old; New", "Fair (999 min)"]
    assert agenda.omitted == ("Room 2", "Read it.", long)


@pytest.mark.parametrize(
    ("title", "kind"),
    [
        ("Minutes of the last meeting", "minutes_approval"),
        ("To approve the minutes", "minutes_approval"),
        ("Review of open action items", "action_review"),
        ("Review in 5 minutes each", "discussion"),
        ("Actions for rural areas", "discussion"),
    ],
)
def test_kinds(title, kind):
    assert read_agenda(title).items[0].kind == kind


@pytest.mark.parametrize(
    "text",
    ["", "Agenda", "x" * 20_001, "\n".join(f"- Topic {n}" for n in range(61))],
    ids=len,
)
def test_empty_or_huge_agenda_is_refused(text):
    with pytest.raises(InvalidInputError):
        read_agenda(text)


@pytest.mark.parametrize(
    "text",
    [
        f"Minutes of M-4\nAgenda\n{ITEMS}",
        f"Agenda\n{ITEMS}Decision:\nAction:",
        f"Agenda\n{ITEMS}Decision: We pay.",
        f"Agenda\nPresent: Anna Example, Jo Doe\n\n{ITEMS}They were discussed.",
        "Our research agenda\n- Sensors\n- Home care",
    ],
)
def test_other_texts_are_no_agenda(text):
    assert classify_agenda("", text) is None


def test_only_a_titled_or_bare_list_is_clear():
    assert classify_agenda("agenda_may.pdf", ITEMS).kind is ContentKind.AGENDA
    assert classify_agenda("", ITEMS).kind is ContentKind.AGENDA
    assert classify_agenda("", f"Hello\n{ITEMS}").kind is None
    assert classify_agenda("", f"Agenda\n{ITEMS}They were too high.").kind is None


def test_timed_or_lettered_points_are_items_and_others_are_quoted():
    agenda = read_agenda("1. Fees\n- Old (5 min)\n- See the table\na) New\n2. Fair")

    assert [item.title for item in agenda.items] == ["Fees", "Old", "New", "Fair"]
    assert agenda.omitted == ("See the table",)


def summary(agenda):
    return [(item.title, item.minutes) for item in agenda.items]


@pytest.mark.parametrize(
    "text",
    [
        "14.00 \u2013 14.10 Fees\n14.10 \u2013 14.50 Fair",
        "9.15 Fees\n9.25-10.05 Fair",
        "2:00 PM \u2013 2:10 PM Fees\n2:10 PM \u2013 2:50 PM Fair",
        "11.50 a.m. to 12 p.m.: Fees\n12-12:40pm \u2014 Fair",
        "14h-14h10 Fees\n14h10-14h50 Fair",
        "14:00 CET Fees\n14:10-14:50 CET Fair",
        "1. Fees (14:00-14:10)\n2. Fair (14:10-14:50)",
        "14:00\n\nFees\n\n14:10-14:50\n\nFair",
        "14.00\tFees\n14.10-14.50\tFair",
        "14:00-15:30 CET, Town Hall\n14:00 Fees\n14:10-14:50 Fair",
        "14:00 CET, online\n14:00 Fees\n14:10-14:50 Fair",
        "| Topic | Start | End |\n| Fees | 14.00 | 14.10 |\n| Fair | 14.10 | 14.50 |",
        "| Item | Subject | Minutes |\n| 1 | Fees | 10 |\n| 2 | Fair | 40 |",
    ],
)
def test_times(text):
    assert summary(read_agenda(f"Agenda\n{text}")) == [("Fees", 10), ("Fair", 40)]


@pytest.mark.parametrize(
    ("text", "title", "minutes"),
    [
        ("Fees (5\u2019)", "Fees", 5),
        ("Fees 5'", "Fees", 5),
        ("Fees (5m)", "Fees", 5),
        ("Fees (1 hour)", "Fees", 60),
        ("Fees - 1 hour 30 minutes", "Fees", 90),
        ("Fees [1h30]", "Fees", 90),
        ("Fees (approx. 1.5 hrs)", "Fees", 90),
        ("Fees (10-15 min)", "Fees", 15),
        ("Fees (45m to 1h)", "Fees", 60),
        ("Phase 2 - 15 min", "Phase 2", 15),
        ("Fees (Jo, 10 min)", "Fees (Jo)", 10),
        ("Fees (10 min, Jo)", "Fees (Jo)", 10),
        ("2h workshop", "2h workshop", 0),
        ("3 Horizon calls", "3 Horizon calls", 0),
        ("Grant of EUR 5m", "Grant of EUR 5m", 0),
        ("Grant (€5m)", "Grant (€5m)", 0),
        ("Care within 4 hours", "Care within 4 hours", 0),
        ("Project 'Care 25'", "Project 'Care 25'", 0),
        ("Fair on 5 May (14:00-15:00)", "Fair on 5 May (14:00-15:00)", 0),
    ],
)
def test_durations(text, title, minutes):
    assert summary(read_agenda(text)) == [(title, minutes)]


@pytest.mark.parametrize(
    "text",
    [
        "14:00 Fees\n   1. Old\n   2. New\n14:10 Fair",
        "14:00 Fees\n1. Old\n2. New\n14:10 Fair",
        "- Fees\n  1. Old\n  2. New\n- Fair",
        "I. Fees\nA. Old\nB. New\nII. Fair",
        "A. Fees\n1. Old\n2. New\nB. Fair",
        "1. Fees\n1.1 Old\n1.2 New\n2. Fair",
        "1.Fees\n- Old\n- New\n2.Fair",
        "1 Fees\n- Old\n- New\n2 Fair",
        "2.9 Fees\n- Old\n- New\n2.10 Fair",
        "1. Fees a) Old b) New\n2. Fair",
        "| 1 | Fees | |\n\n- Old\n- New\n\nJo\n\n2\n\nFair\n\nAll",
    ],
)
def test_points_stay_under_their_item(text):
    assert [item.title for item in read_agenda(text).items] == [
        "Fees: Old; New",
        "Fair",
    ]


@pytest.mark.parametrize(
    ("text", "quoted"),
    [
        ("1. Fees\n2. Fair\n\nAttachments:\n1. Map\n2. Plan", "Plan"),
        ("- Fees\n- Fair\n\n## Background papers\n\n- Map\n- Plan", "Plan"),
        ("1. Fees\nDocuments:\n- Map\n2. Fair", "Map"),
        ("1. Fees\nDocuments:\n2. Fair", "Documents:"),
        ("Participants\n1. Jo\n2. Al\nTopics\n1. Fees\n2. Fair", "Al"),
        ("## Board\n## May\n## Draft agenda\n- Fees\n- Fair", "May"),
        ("Date: 5 May\nVenue: online\nFees\nFair", "Venue: online"),
        ("Town Hall\n| No. | Topic |\n| | Fees |\n| | Fair |", "Town Hall"),
        ("| # | Topic |\n| | Fees |\n| | Fair |\n\n| Jo | Host |", "Jo, Host"),
        ("19 January\n1. Fees\n2. Fair", "19 January"),
        ("Time:\t11:00\n11:00 Fees\n11:10 Fair", "Time:, 11:00"),
        ("For decision:\n- Fees\nFor information:\n- Fair", "For decision:"),
        ("- Fees\n- ~~Plan~~\n- Fair", "Plan"),
        ("1. Fees\n~2. Plan~\n- Map\n3. Fair", "Map"),
        ("14:00 Fees\n14:10 ~~Plan~~ (Jo)\n14:20 Fair", "Plan"),
        ("| 1 | Fees | |\n| 2 | ~~Plan~~ | Jo |\n| 3 | Fair | |", "Plan"),
        ("1. ~~Plan~~ Fees\n2. Fair", "Plan"),
    ],
)
def test_other_text_is_quoted(text, quoted):
    agenda = read_agenda(text)

    assert [item.title for item in agenda.items] == ["Fees", "Fair"]
    assert quoted in agenda.omitted


@pytest.mark.parametrize(
    "text",
    [
        "Fees:\n- Old\nFair:\n- Map\n- Plan\n- Bus",
        "*Fees*\n- Old\n*Fair*\n- Map\n- Plan\n- Bus",
        "I. Fees: Old\nII. Fair\n1. Map\n2. Plan\n3. Bus",
    ],
)
def test_points_may_outnumber_the_items(text):
    assert summary(read_agenda(text)) == [("Fees: Old", 0), ("Fair: Map; Plan; Bus", 0)]


def test_speaking_time_is_no_title_of_minutes():
    assert classify_agenda("", f"Agenda\nGuests have two (2) minutes.\n{ITEMS}")


def test_topic_column_comes_first():
    agenda = read_agenda("| Lead | Topic |\n| Jo | Fees |\n| All | Fair |")

    assert summary(agenda) == [("Fees (Jo)", 0), ("Fair (All)", 0)]


def test_every_typed_line_is_an_item():
    agenda = read_typed({"a": "Agenda\n\n  2. Venue: Riga (5m)", "b": "Break\nBreak"})

    assert summary(agenda) == [("Agenda", 0), ("Venue: Riga", 5), *[("Break", 0)] * 2]


@pytest.mark.parametrize("text", [" \n", "x" * 121], ids=len)
def test_typed_text_is_refused_beside_its_field(text):
    with pytest.raises(InvalidInputError) as caught:
        read_typed({"a": text})

    assert [*caught.value.fields] == ["a"]


@pytest.mark.parametrize("mark", ["{}:", "*{}:*", "## {}"])
@pytest.mark.parametrize("order", [1, -1])
def test_topics_are_the_items_and_those_invited_are_not(mark, order):
    lists = [
        f"{mark.format('Invited')}\n• Anna\n• Piet\n• Jo",
        f"{mark.format('Topics')}\n• Fees\n• Fair",
    ]

    agenda = read_agenda("\n".join(["Agenda", *lists[::order]]))

    assert [item.title for item in agenda.items] == ["Fees", "Fair"]
    assert "Anna" in agenda.omitted


@pytest.mark.parametrize("first", ["1. Fees\n2. Fair", "## Fees\n## Fair"])
def test_topics_of_one_item_do_not_replace_the_agenda(first):
    agenda = read_agenda(f"{first}\nTopics:\n- Stand\n- Travel")

    assert agenda.items[0].title == "Fees"


@pytest.mark.parametrize(
    ("title", "is_for_may"),
    [
        ("Agenda for May", True),
        ("Agenda (may change)", False),
        ("Agenda, 11 May", False),
        ("Agenda\nSent in May", False),
    ],
)
def test_only_a_month_on_its_own_in_the_title_counts(title, is_for_may):
    agenda = read_agenda(f"{title}\n1. Welcome\n2. Fees\n3. AOB")

    assert agenda.is_for_month_of(date(2027, 5, 18)) is is_for_may


@pytest.mark.parametrize(
    ("title", "is_quoted"),
    [
        ("Agenda for January", False),
        ("Draft agenda for the March meeting:", False),
        ("Agenda for M-4", False),
        ("Agenda for the next meeting", False),
        ("Agenda for January, please read the budget first", True),
    ],
)
def test_title_that_only_names_the_meeting_is_not_left_out(title, is_quoted):
    assert bool(read_agenda(f"{title}\n1. Fees\n2. Fair").omitted) is is_quoted


@pytest.mark.parametrize(
    "title", ["For the May agenda:", "May agenda", "Topics for the May meeting:"]
)
def test_list_under_a_loose_title_is_that_months_agenda(title):
    text = f"{title}\n- survey results\n- budget"

    agenda = read_agenda(text)

    assert classify_agenda("", text).kind is ContentKind.AGENDA
    assert [item.title for item in agenda.items] == ["survey results", "budget"]
    assert agenda.is_for_month_of(date(2027, 5, 18))
    assert not agenda.omitted
