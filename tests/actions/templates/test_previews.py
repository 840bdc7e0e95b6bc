"""Action previews round-trip their data and are valid in Slack for any input."""

import json
from dataclasses import replace
from datetime import date

import pytest
from hypothesis import assume, given, settings
from hypothesis import strategies as st

from bot.domain.actions.drafts import (
    MAX_CO_OWNERS,
    ActionDraft,
    ActionFormOptions,
    ActionProposal,
    AssigneeWarning,
)
from bot.domain.common import dates
from bot.domain.common.text import normalise_line
from bot.playground import validation as playground_validation
from bot.playground.schema import state_of
from templates.actions import create_modal, previews

pytestmark = pytest.mark.extended

USER_IDS = st.integers(0, 10**9).map("U{:010d}".format)
LINES = st.text(min_size=1, max_size=200).map(normalise_line).filter(bool)
DRAFTS = st.builds(
    ActionDraft,
    title=LINES,
    owner=USER_IDS,
    co_owners=st.lists(USER_IDS, max_size=MAX_CO_OWNERS, unique=True).map(tuple),
    cluster=st.none(),
    due_on=st.none() | st.dates(),
    meeting=st.none() | st.integers(1, 999),
)
TODAY = date(2027, 2, 10)
DUE = st.sampled_from(["by 03/04", "by 31 April", "by 9 February", "by 3 May", "x"])


@settings(max_examples=50)
@given(DRAFTS, DUE, st.sampled_from(AssigneeWarning))
def test_preview_button_values_round_trip(draft, words, concern):
    # The owner cannot also be a co-owner.
    assume(draft.owner not in draft.co_owners)
    when = dates.read(words, dates.DateContext(day=TODAY))
    proposal = ActionProposal(
        draft=draft,
        full_title=draft.title,
        today=TODAY,
        when=when,
        warnings=dict.fromkeys(draft.co_owners, concern),
    )

    post = previews.preview(proposal, source="typed:1", group=7)

    blocks = post.content()["blocks"]
    playground_validation.check_message(post.content())
    for element in blocks[-1]["elements"]:
        parsed = previews.parse_button_value(element["value"])
        assert (parsed.source, parsed.group) == ("typed:1", 7)
        assert parsed.draft.title == draft.title
        assert parsed.draft.owner == draft.owner
        assert set(parsed.draft.co_owners) <= set(draft.co_owners)


@settings(max_examples=50)
@given(DRAFTS, st.text(max_size=3000))
def test_create_modal_round_trips_draft(draft, detail):
    draft = replace(draft, detail=detail, meeting=None, decision=4, said_by="chair")
    view = create_modal.form(
        ActionFormOptions(draft=draft), source="form:1", group=7
    ).to_dict()
    playground_validation.check_view(view, kind="modal")

    parsed = create_modal.read(view | {"state": {"values": state_of(view["blocks"])}})

    assert parsed.source == "form:1"
    assert parsed.draft == draft
    assert json.loads(view["private_metadata"])["g"] == 7
