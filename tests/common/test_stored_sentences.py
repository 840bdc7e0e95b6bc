"""Some stored values read like messages, but rewording them would break old rows."""

import json

import pytest

from bot.domain.actions.statements import ActionCancelReason
from bot.domain.common.outbox import ErrorCode, SkipReason
from bot.domain.meetings.models import CancellationReason
from bot.domain.minutes.drafts import OWNER_NOTE
from bot.domain.minutes.edits import FROM_NOTES
from bot.domain.whitepaper.paper_import.conflicts import split_notes
from bot.domain.whitepaper.paper_import.reimport import GeneratedEdit, LossKind
from bot.domain.whitepaper.paper_import.word_authors import TRACKED_BY
from templates.whitepaper.paper_import.losses import LOSS_LABELS

from support.paths import ROOT

STORED = json.loads((ROOT / "tests/data/stored_sentences.json").read_text("utf-8"))


@pytest.mark.parametrize(
    "enum", [ActionCancelReason, CancellationReason, LossKind, SkipReason]
)
def test_values_are_as_stored(enum):
    assert {member.name: member.value for member in enum} == STORED[enum.__name__]


def test_markers_inside_stored_texts_are_unchanged():
    assert FROM_NOTES == "From "
    assert OWNER_NOTE == "Owner in the notes: "
    assert TRACKED_BY == ", tracked changes by "


def test_every_loss_has_a_label():
    assert set(LOSS_LABELS) == set(LossKind)


def test_stored_loss_is_read_as_its_kind_unless_that_is_unknown():
    stored = ["Hidden text is left out", "of_a_later_release"]

    notes, (loss,) = split_notes([GeneratedEdit(section="", said=s) for s in stored])

    assert notes == []
    assert loss.kind is LossKind.HIDDEN


@pytest.mark.parametrize("text", ["", "Timeout.", "<html>", "it was rejected (550)"])
def test_description_is_no_error_code(text):
    assert ErrorCode.match(text) is None
