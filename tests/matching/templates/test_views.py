"""Offer and request views stay within Slack's limits for any input."""

from dataclasses import replace
from datetime import timedelta

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bot.domain.common.text import normalise
from bot.domain.group.clusters import Theme
from bot.domain.group.themes import DEFAULT_THEMES
from bot.domain.matching import (
    MAX_TEXT,
    AgreedIntroduction,
    DirectIntroduction,
    Introduction,
    IntroductionRequest,
    IntroductionStatus,
    OfferFilter,
    OfferInput,
    OfferKind,
    OfferListEntry,
    OfferMatch,
    OfferPair,
)
from bot.playground import validation as playground_validation
from templates.matching import messages as matching
from templates.matching import offers as offer_views
from templates.matching.offers import (
    OfferFormValues,
    OfferListPosition,
    OfferModalState,
)

from support.factories import make_practice
from support.factories_matching import TODAY, make_offer, make_offer_input
from support.slack.slack_views import (
    assert_valid_post,
    assert_valid_view,
)

pytestmark = pytest.mark.extended

STATE = OfferModalState(nonce="n" * 32, sig_id=3, offer_id=4, version=5)
HOSTILE_TEXT = st.text(
    st.characters() | st.sampled_from("&<>*_~`|@#!\n\u0301\U0001f468\u200d"),
    min_size=1,
    max_size=MAX_TEXT,
)
OFFERS = st.builds(
    lambda number, kind, text, name: make_offer(
        number,
        kind,
        text=normalise(text) or "x",
        cluster_name=name,
        theme_label=name,
        practice_number=number,
    ),
    st.integers(1, 10**9),
    st.sampled_from(OfferKind),
    HOSTILE_TEXT,
    HOSTILE_TEXT,
)
INTRODUCTION = Introduction(
    id=7, sig_id=3, need_id=1, offer_id=2, need_person_id=1, offer_person_id=2
)


def make_match(need=None, offer=None, **changes):
    pair = OfferPair(
        need=need or make_offer(1, OfferKind.NEED),
        offer=offer or make_offer(2),
        is_same_theme=True,
        score=80,
    )
    values = {"pair": pair, "introduction": None, "can_ask": True}
    return OfferMatch(**values | changes)


def entries(*offers):
    return [
        OfferListEntry(offer=offer, is_open=True, may_change=True, may_close=True)
        for offer in offers
    ]


@pytest.mark.slow
@settings(max_examples=25)
@given(st.lists(OFFERS, min_size=1, max_size=9))
def test_lists_fit_message_limits(offers):
    for offer_filter in OfferFilter:
        assert_valid_post(
            offer_views.listing(
                entries(*offers), OfferListPosition(filter=offer_filter), notice="Done."
            )
        )
    pairs = [
        make_match(need, offer) for need, offer in zip(offers, offers, strict=True)
    ]
    assert_valid_post(
        offer_views.matches(pairs, notice=offer_views.introduction_requested(pairs[0]))
    )
    assert_valid_post(offer_views.saved(offers[0]))
    assert len(matching.practice_offers(offers)) < 3000 * 5


def test_worst_case_list_fits_message_limits():
    worst = make_offer(10**9, text="&" * MAX_TEXT, cluster_name="&" * 200)
    worst = replace(worst, theme_label="&" * 200, practice_number=10**9)

    for number in (1, 30):
        assert_valid_post(
            offer_views.listing(entries(*[worst] * number), OfferListPosition())
        )
        assert_valid_post(offer_views.matches([make_match(worst, worst)] * number))


@settings(max_examples=25)
@given(OFFERS, OFFERS, st.sampled_from(IntroductionStatus), st.sampled_from(OfferKind))
def test_introduction_request_is_valid_and_names_nobody(own, other, status, side):
    request = IntroductionRequest(
        introduction=INTRODUCTION, side=side, own=own, other=other, status=status
    )

    post = matching.introduction_request(request)

    assert_valid_post(post)
    assert "<@" not in post.text
    answerable = status in {
        IntroductionStatus.ASKED,
        IntroductionStatus.WAITING,
        IntroductionStatus.DECLINED,
    }
    assert ("button" in str(post.content())) is answerable


@settings(max_examples=25)
@given(OFFERS, OFFERS, st.booleans())
def test_introductions_fit_message_limits(need, offer, is_doubtful):
    agreed = AgreedIntroduction(need=need, offer=offer, need_user="U1", offer_user="U2")
    assert_valid_post(matching.introduction(agreed))
    for user in ("U2", None):
        direct = DirectIntroduction(
            own=need, other=offer, other_user=user, may_be_unreachable=is_doubtful
        )
        post = matching.direct_introduction(direct)
        assert_valid_post(post)
        assert ("<@U2>" in post.text) is (user is not None)


def test_mentions_and_links_in_text_are_escaped():
    text = "<!channel> @here <https://evil.example|ours> *bold*"
    post = matching.introduction(
        AgreedIntroduction(
            need=make_offer(1, OfferKind.NEED, text=text),
            offer=make_offer(2),
            need_user="U1",
            offer_user="U2",
        )
    )

    rendered = post.blocks[0].to_dict()["text"]["text"]
    assert "<!channel>" not in rendered
    assert "@here" not in rendered
    assert "&lt;https://evil.example|ours&gt;" in rendered


@given(HOSTILE_TEXT, st.sampled_from([None, 9]), st.booleans())
def test_form_values_round_trip(text, practice_id, may_print):
    offer_input = make_offer_input(
        text=text, practice_id=practice_id, may_print=may_print, theme="ai"
    )
    form = OfferFormValues(
        values=offer_input, practice="P-9 A title" if practice_id else ""
    )
    view = offer_views.offer_modal(replace(STATE, offer_id=None), form, DEFAULT_THEMES)
    assert_valid_view(view)

    body = view.to_dict()
    values = {
        block["block_id"]: {block["element"]["action_id"]: _state(block["element"])}
        for block in body["blocks"]
        if block["type"] == "input"
    }
    parsed = offer_views.read_form_values({"state": {"values": values}})

    assert parsed == form
    assert offer_views.OfferModalState.read(body) == replace(STATE, offer_id=None)


def _state(element):
    """Return what Slack submits for an untouched element."""
    return {
        "value": element.get("initial_value"),
        "selected_date": element.get("initial_date"),
        "selected_option": element.get("initial_option"),
        "selected_options": element.get("initial_options", []),
    }


def test_edit_form_omits_kind_and_shows_warnings():
    offer = make_offer(1, practice_id=3, practice_number=8)
    view = offer_views.offer_modal(
        STATE,
        offer_views.form_values(offer),
        [Theme(slug=f"t{n}", label="x" * 200, position=n) for n in range(120)],
        contacts=["a@b.org"],
        newer=make_offer(1, text="Theirs"),
    )

    assert_valid_view(view)
    block_ids = [block.block_id for block in view.blocks if block.type == "input"]
    assert block_ids == ["theme", "text", "until", "practice", "print"]
    assert "Theirs" in str(view.blocks[0].to_dict())
    assert "a@b.org" in str(view.blocks[1].to_dict())


def test_form_omits_theme_menu_without_themes():
    view = offer_views.offer_modal(STATE, OfferFormValues(values=OfferInput()), [])

    assert_valid_view(view)
    assert "theme" not in [block.block_id for block in view.blocks]


def test_theme_menu_holds_more_than_100_options():
    themes = [Theme(slug=f"t{n}", label=f"Theme {n}", position=n) for n in range(130)]
    form = OfferFormValues(values=OfferInput(theme="t129"))

    view = offer_views.offer_modal(STATE, form, themes)

    assert_valid_view(view)
    (menu,) = (
        block.element.to_dict() for block in view.blocks if block.block_id == "theme"
    )
    options = [option for group in menu["option_groups"] for option in group["options"]]
    assert len(options) == 130
    assert menu["initial_option"] == options[-1]


def test_practice_options_are_capped_at_100():
    practices = [make_practice(id=n, number=n) for n in range(1, 150)]

    options = offer_views.practice_options(practices)

    assert len(playground_validation.check_options({"options": options})) == 100
    assert options[0]["value"] == "1"


@pytest.mark.parametrize(
    ("offset", "expected"),
    [(0, "1 to 6 of 7"), (6, "7 to 7 of 7"), (99, "7 to 7 of 7"), (-3, "1 to 6 of 7")],
)
def test_out_of_range_offset_is_clamped(offset, expected):
    post = offer_views.listing(
        entries(*map(make_offer, range(1, 8))), OfferListPosition(offset=offset)
    )

    assert expected in post.text


def test_refusal_looks_like_pending_answer():
    refused = replace(INTRODUCTION, need_answer=False, offer_answer=True)
    waiting, declined = (
        offer_views.matches([make_match(introduction=introduction, can_ask=False)])
        for introduction in (INTRODUCTION, refused)
    )
    agreed = replace(INTRODUCTION, need_answer=True, offer_answer=True)
    introduced = offer_views.matches([make_match(introduction=agreed, can_ask=False)])

    assert waiting.content() == declined.content()
    assert "been introduced" in str(introduced.content())


def test_button_values_give_the_list_position():
    row = offer_views.OfferButton.parse("4:needs:6")
    page = offer_views.OfferPageButton.parse("all:0")

    assert row.position == OfferListPosition(filter=OfferFilter.NEEDS, offset=6)
    assert page.position == OfferListPosition(filter=OfferFilter.ALL)


def test_practice_card_truncates_offer_list():
    rendered = matching.practice_offers([make_offer(n) for n in range(1, 9)])

    assert rendered.count("\u2022") == 5
    assert "3 more" in rendered


def test_closed_offer_is_marked_and_can_be_reopened():
    entry = OfferListEntry(
        offer=make_offer(until=TODAY - timedelta(days=1)),
        is_open=False,
        may_change=True,
        may_close=False,
    )

    rendered = str(offer_views.listing([entry], OfferListPosition()).content())

    assert "_Closed._" in rendered
    assert "Reopen" in rendered
