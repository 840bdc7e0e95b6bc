"""Recognising and reading whole agendas. All are fictional."""

import pytest

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.files.content import ContentKind
from bot.domain.imports.agendas import classify_agenda, read_agenda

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
