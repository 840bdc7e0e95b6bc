"""Which of a year's records the annual report names."""

from datetime import date

import pytest

from bot.domain.overview.report_contents import HeldMeeting, select_contents
from bot.domain.whitepaper.assembly import assemble

from support.paper.factories_paper import make_decision, make_meeting, make_snapshot

DAY = date(2021, 11, 15)


@pytest.mark.parametrize(
    ("text", "is_printed"),
    [
        ("Anna and others agreed", False),
        ("Thanks to Dr Rossi", False),
        ("AI in hospitals", True),
        ("Secretariat and Chair", True),
    ],
)
def test_texts_that_name_a_member_are_left_out(text, is_printed):
    meeting = make_meeting(decisions=(make_decision(1, text=text),))

    contents = select_contents(
        assemble(make_snapshot(meetings=(meeting,)), as_of=DAY),
        meetings=[HeldMeeting(day=DAY, title=text, clusters=1)],
        accepted=(),
        decided={1: DAY},
        surveys=(),
        member_names=["Anna Ilves", "Bruno Rossi"],
    )

    assert (contents.meetings[0].title == text) is is_printed
    assert (text in [item.text for item in contents.decisions]) is is_printed
