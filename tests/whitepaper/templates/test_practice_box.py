"""A practice's page in the paper: the accepted version and its links."""

import pytest

from bot.domain.group.clusters import Theme
from bot.domain.practices import PracticeLabel
from bot.domain.practices.validation import is_slack_message
from templates.whitepaper.documents import drafts as documents

from support.paper.factories_paper import AS_OF, make_practice, make_snapshot
from support.paper.paper_readers import our_page

MESSAGE = "https://team.slack.com/archives/C012/p1700000000000100?thread_ts=1.2"


def draft_with(**changes):
    snapshot = make_snapshot(
        practices=(make_practice(7, **changes),),
        themes=(Theme(slug="one", label="Theme one", position=1),),
    )
    return documents.build_draft(snapshot, as_of=AS_OF)


@pytest.mark.parametrize(
    ("label", "expected"),
    [
        (PracticeLabel.GOOD, "Good practice · An organisation"),
        (PracticeLabel.PROMISING, "Promising practice · An organisation"),
        (PracticeLabel.LESSONS_LEARNT, "Lessons learnt · An organisation"),
        (None, "An organisation · Estonia"),
    ],
)
def test_box_shows_acceptance_label(label, expected):
    paragraphs = [
        text for text, _ in our_page(draft_with(label=label).markdown).paragraphs
    ]

    assert [text for text in paragraphs if text.startswith(expected)]


def test_slack_message_link_is_not_cited():
    draft = draft_with(links=(MESSAGE, "https://example.org/practice"))

    for output in (draft.markdown, draft.html):
        assert "slack.com" not in output
        assert "https://example.org/practice" in output
    assert "slack.com" not in draft_with(links=(MESSAGE,)).markdown


@pytest.mark.parametrize(
    ("link", "expected"),
    [
        (MESSAGE, True),
        ("https://group.enterprise.slack.com/archives/G0A/p1", True),
        ("https://team.slack-gov.com/archives/C012/p1", True),
        ("http://127.0.0.1:3000/archives/CSIG/p1795309779944441", True),
        ("https://example.org/archives/2024/p12", False),
        ("https://slack.com/intl/en-gb/help", False),
        ("https://team.slack.com/help", False),
        ("https://slack.com.example.org/archives/C012/p1", False),
        ("https://example.org/archives/C012", False),
        ("http://[", False),
    ],
)
def test_slack_message_link_is_recognised(link, expected):
    assert is_slack_message(link) is expected
