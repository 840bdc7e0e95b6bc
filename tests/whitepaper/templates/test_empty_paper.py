"""What the chair is told instead of an empty draft."""

from dataclasses import replace

import pytest

from bot.domain.inbox import Inbox
from bot.domain.practices import PracticeStatus
from bot.domain.whitepaper.editions import PublicationKind, is_empty
from templates.whitepaper.drafts import nothing_to_draft

from support.paper.factories_paper import (
    make_practice,
    make_recommendation,
    make_snapshot,
)

LEFT_OUT = replace(make_snapshot().paper, left_out=frozenset({"P-1"}))


@pytest.mark.parametrize(
    ("records", "label"),
    [
        ({}, "Share a practice"),
        ({"ideas": frozenset({"P-1"})}, "View practices"),
        ({"practices": (make_practice(status=PracticeStatus.SUBMITTED),)}, "Review"),
        ({"practices": (make_practice(),), "paper": LEFT_OUT}, "View outline"),
    ],
)
def test_button_resolves_what_is_missing(records, label):
    snapshot = make_snapshot(**records)

    (button,) = nothing_to_draft(snapshot, Inbox(sig_id=1)).blocks[-1].elements

    assert is_empty(snapshot, PublicationKind.REPORT)
    assert button.text.text == label


def test_a_recommendation_is_enough_except_for_a_booklet():
    snapshot = make_snapshot(recommendations=(make_recommendation(),))

    assert not is_empty(snapshot, PublicationKind.REPORT)
    assert is_empty(snapshot, PublicationKind.BOOKLET)
