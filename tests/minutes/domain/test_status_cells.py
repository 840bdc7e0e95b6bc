"""A clear status applies, whatever its remark; any other text is a question."""

from datetime import date

import pytest

from bot.domain.group.clusters import Cluster
from bot.domain.group.owners import OwnerIndex
from bot.domain.minutes.drafts import NotesItem, NotesItemKind
from bot.domain.minutes.notes import parse_notes, statuses
from bot.domain.minutes.notes.template.places import introduction
from bot.domain.minutes.status_cells import with_remark, with_status_question

INDEX = OwnerIndex((), [Cluster(id=1, key="se", name="Norrland Care", country="SE")])
HEADER = f"{introduction(None)}\n| No. | Action | Who | Due | Status | Comment |"


def outcome(number, cells):
    text = f"{HEADER}\n| {number} | Send the map | | | {cells} |"
    (action,) = parse_notes(text, held_on=date(2027, 6, 1), group=INDEX).actions
    names = ("text", "row", "is_done", "is_open", "is_cancelled")
    item = NotesItem(
        kind=NotesItemKind.ACTION, **{name: getattr(action, name) for name in names}
    )
    if not statuses.is_plain(action.remark):
        item = with_remark(item, action.remark, INDEX)
    item = with_status_question(item, action, INDEX, ["se", "pl"])
    return "asked" if item.questions else item.closed_for or item.status


@pytest.mark.parametrize("number", ["A-1", "A-1 to A-5"])
@pytest.mark.parametrize(
    ("cells", "expected"),
    [
        ("All done", "done"),
        ("Done - no photos allowed", "done"),
        ("Done, 11-12 May", "done"),
        ("Done | It went well", "done"),
        ("Dropped - only two registered", "cancelled"),
        ("Open, waiting for a quote by 3 May", "open"),
        ("Done except the photos", "asked"),
        ("On going", "open"),
        ("In hand", "open"),
        ("Discussed 25 May", "asked"),
        ("not yet", "open"),
        ("not finished", "open"),
        ("waiting for an answer", "open"),
        ("Done?", "asked"),
        ("Done by Friday", "asked"),
        ("Done first call", "asked"),
        (" | Sent last week", "asked"),
    ],
)
def test_status(number, cells, expected):
    assert outcome(number, cells) == expected


@pytest.mark.parametrize(
    ("cells", "expected"),
    [
        ("Done: Norrland", ("se",)),
        ("Done: Norrland. Others by 3 May", ("se",)),
        ("Done: Norrland, Atlantis", "asked"),
        ("Done except Norrland", ("pl",)),
        ("Done: Atlantis", "asked"),
        ("Done | Norrland is late", "asked"),
        ("Done | 3 of 5", "asked"),
        ("Open | Norrland has finished", "asked"),
    ],
)
def test_status_of_an_action_for_all_clusters(cells, expected):
    assert outcome("A-1 to A-5", cells) == expected


def test_partly_done_is_open_for_one_owner():
    assert outcome("A-1", "partly done") == "open"
    assert outcome("A-1 to A-5", "partly done") == "asked"


def test_result_closes_one_action_but_may_not_cover_all_clusters():
    assert outcome("A-1", "Submitted 25 May") == "done"
    assert outcome("A-1 to A-5", "Submitted 25 May") == "asked"
