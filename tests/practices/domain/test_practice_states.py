"""Allowed and forbidden state transitions of practices."""

from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.errors import InvalidTransitionError
from bot.domain.practices import STATUS_WORDS, PracticeLabel, PracticeStatus
from bot.domain.practices.models import (
    PracticeEvent,
    edit_event,
    is_possible,
    next_status,
)

from support.factories import NOW, a_content, a_practice

# Event, where it may happen, what follows: written out once more, by hand.
EXPECTED = {
    "share": ("draft", "idea"),
    "complete": ("idea", "idea"),
    "submit": ("draft idea", "submitted"),
    "take_up": ("submitted", "under_review"),
    "ask": ("under_review", "changes_requested"),
    "resubmit": ("changes_requested", "submitted"),
    "accept": ("under_review", "accepted"),
    "rule": ("submitted under_review", "accepted"),
    "reject": ("submitted under_review changes_requested", "rejected"),
    "publish": ("accepted", "published"),
    "edit": ("submitted under_review accepted published", "submitted"),
    "withdraw": (
        (
            "idea submitted under_review changes_requested accepted published "
            "rejected superseded"
        ),
        "withdrawn",
    ),
    "supersede": ("accepted published", "superseded"),
}


@pytest.mark.parametrize("event", list(PracticeEvent))
@pytest.mark.parametrize("status", list(PracticeStatus))
def test_every_pair_of_state_and_event(status, event):
    sources, target = EXPECTED[event.name.lower()]

    if status.value in sources.split():
        assert is_possible(event, status)
        assert next_status(event, status, "P-7").value == target
        return
    assert not is_possible(event, status)
    with pytest.raises(InvalidTransitionError) as caught:
        next_status(event, status, "P-7")
    assert str(caught.value).startswith(f"P-7 is {STATUS_WORDS[status]}, so it can't")


def test_every_event_is_done_by_somebody_and_leaves_a_trace():
    verbs = [each.value.verb for each in PracticeEvent]
    assert len(set(verbs)) == len(verbs)
    by_nobody = {
        event
        for event in PracticeEvent
        if not event.value.by_author and event.value.permission is None
    }
    assert by_nobody == {PracticeEvent.PUBLISH}


STEPS = {
    "submit": lambda it: it.submit(7, NOW),
    "take_up": lambda it: it.take_up(),
    "ask": lambda it: it.request_changes(),
    "accept": lambda it: it.accept(NOW, label=PracticeLabel.GOOD, is_ruling=False),
    "rule": lambda it: it.accept(NOW),
    "reject": lambda it: it.reject("No.", None),
    "publish": lambda it: it.publish(),
    "edit": lambda it: it.revise(replace(it.content, title=it.content.title + "!")),
    "withdraw": lambda it: it.withdraw(),
    "supersede": lambda it: it.supersede(99),
}


@given(st.booleans(), st.lists(st.sampled_from(sorted(STEPS)), max_size=12))
def test_any_sequence_of_steps_stays_on_the_table(is_idea, steps):
    draft = a_practice(number=None, status=PracticeStatus.DRAFT)
    practice = draft.share(7, NOW) if is_idea else draft.submit(7, NOW)

    for name in steps:
        event = PracticeEvent[name.upper()]
        if name == "edit":
            event = edit_event(practice.status)
        if not is_possible(event, practice.status):
            with pytest.raises(InvalidTransitionError):
                STEPS[name](practice)
            continue
        expected = next_status(event, practice.status, "P-7")
        practice = STEPS[name](practice)
        assert practice.status is expected
        assert practice.number == 7


def test_nothing_is_accepted_without_a_word_of_evidence():
    practice = a_practice(
        status=PracticeStatus.SUBMITTED, content=a_content(evidence=" ")
    )

    with pytest.raises(InvalidTransitionError, match="no evidence that it works"):
        practice.accept(NOW)


def test_a_refused_new_text_gives_way_to_the_accepted_one():
    accepted = a_content(title="Before")
    practice = a_practice(
        status=PracticeStatus.UNDER_REVIEW,
        revision=2,
        accepted_revision=1,
        content=a_content(title="After"),
    )

    kept = practice.reject("Too short.", accepted)
    gone = practice.reject("Too short.", None)

    assert (kept.status, kept.content.title) == (PracticeStatus.ACCEPTED, "Before")
    assert (gone.status, gone.content.title) == (PracticeStatus.REJECTED, "After")
    assert kept.reason == gone.reason == "Too short."


def test_who_accepted_it_and_as_what_is_remembered():
    practice = a_practice(status=PracticeStatus.UNDER_REVIEW)

    reviewed = practice.accept(NOW, label=PracticeLabel.PROMISING, is_ruling=False)
    ruled = practice.accept(NOW)

    assert (reviewed.label, reviewed.is_ruling) == (PracticeLabel.PROMISING, False)
    assert (ruled.label, ruled.is_ruling) == (None, True)
    assert reviewed.accepted_revision == practice.revision
