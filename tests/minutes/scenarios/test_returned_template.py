"""A returned template goes straight to the preview."""

from datetime import timedelta

import pytest

from bot.domain.common.files.content import ContentKind
from bot.domain.minutes.notes.template import places
from bot.uploads.classification import classify

from support.clocks import Clock
from support.meetings.notes_group import FIRST, text_of

pytestmark = pytest.mark.extended

TEMPLATE = f"{places.introduction(None)}\n\n**Decision:** The fee stays"


@pytest.fixture
def clock():
    return Clock(FIRST - timedelta(days=1))


@pytest.mark.parametrize("name", ["", "agenda.md", "white paper.txt"])
def test_template_is_no_guess(name):
    result = classify(name, TEMPLATE.encode())

    assert (result.kind, result.is_guess) == (ContentKind.NOTES, False)


def test_preview_is_the_only_reply(group, slack):
    direct = slack.workspace.direct_channel("UCHAIR").id

    group.chair.upload(direct, "notes.md", TEMPLATE.encode())

    group.wait_for(group.chair, "The fee stays")
    replies = map(text_of, group.chair.direct_messages())
    assert not any("content_is_" in reply for reply in replies)
