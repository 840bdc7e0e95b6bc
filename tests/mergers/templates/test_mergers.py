"""Merger forms and messages stay within Slack's limits and lose nothing."""

from dataclasses import replace
from datetime import UTC, date, datetime

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.group.clusters import Cluster
from bot.domain.group.successions import (
    Succession,
    SuccessionEntry,
    SuccessionKind,
    SuccessionPage,
    SuccessionPair,
    SuccessionPlan,
)
from bot.domain.mergers import (
    ClusterAssets,
    OpenAction,
    SuccessionPreview,
    normalise_plan,
)
from bot.playground import validation as playground_validation
from templates.mergers import messages as merger_views
from templates.mergers import modals as merger_modals

UNDONE_AT = datetime(2026, 1, 2, tzinfo=UTC)
HOSTILE = "<!channel> *bold* & `code` <https://evil.example|click>"


def make_cluster(index, name="Cluster"):
    return Cluster(id=index, key=f"c{index}", name=f"{name} {index}", country="DK")


def make_preview(**changes):
    values = {
        "kind": SuccessionKind.MERGER,
        "effective_on": date(2021, 1, 1),
        "old_names": ("One", "Two"),
        "new_names": ("New",),
        "votes_before": 2,
        "votes_after": 1,
        "sample": "One (since 2021 part of New)",
        "assets": ClusterAssets(),
    }
    return SuccessionPreview(**values | changes)


def make_succession(**changes):
    values = {
        "id": 7,
        "kind": SuccessionKind.MERGER,
        "effective_on": date(2021, 1, 1),
        "parts": (
            SuccessionPair(
                predecessor="a",
                successor="b",
                predecessor_name=HOSTILE,
                successor_name="New",
            ),
        ),
        "made_at": datetime(2026, 1, 1, tzinfo=UTC),
    }
    return Succession(**values | changes)


def make_actions(count):
    return tuple(
        OpenAction(number=number, title=f"{HOSTILE} {number}" * 3, owner="One " * 60)
        for number in range(1, count + 1)
    )


def validated_view(view):
    """Return the view as a dict, after validating it as Slack would."""
    payload = view.to_dict()
    playground_validation.check_view(payload, kind="modal")
    return payload


texts = st.text(st.characters(codec="utf-8", exclude_categories=["Cs"]), max_size=500)
plans = st.builds(
    SuccessionPlan,
    kind=st.sampled_from(sorted(SuccessionKind)),
    predecessors=st.lists(st.integers(1, 2**31 - 1), max_size=20).map(tuple),
    successors=st.lists(st.integers(1, 2**31 - 1), max_size=20).map(tuple),
    new=texts.map(lambda text: tuple(text.splitlines())),
    country=st.sampled_from(["DK", "SE", None]),
    effective_on=st.none() | st.dates(date(1900, 1, 1), date(2200, 1, 1)),
    note=texts.map(lambda text: text[:300]),
    left=st.frozensets(st.integers(1, 999_999), max_size=80),
    heir=st.none() | st.integers(0, 9),
)


@pytest.mark.extended
@given(plans)
def test_plan_survives_modal_metadata_round_trip(plan):
    plan = normalise_plan(plan)
    state = merger_modals.MergerModalState(nonce="n" * 32, sig_id=2, plan=plan)
    view = merger_modals.step_2(state, make_preview()).to_dict()

    # Step 2 reads these fields from its inputs, so they are restored below.
    meta = {"private_metadata": view["private_metadata"], "callback_id": "other"}
    parsed = merger_modals.read({**meta, "blocks": [], "state": {"values": {}}})

    assert replace(parsed.plan, note=plan.note, left=plan.left, heir=plan.heir) == plan
    assert parsed.digest == make_preview().digest


@pytest.mark.parametrize("count", [0, 1, 10, 11, 80, 200])
@pytest.mark.parametrize("kind", sorted(SuccessionKind))
def test_step_2_fits_modal_limits(count, kind):
    assets = ClusterAssets(
        practices=1,
        people=2,
        externals=1,
        offers=2,
        actions=make_actions(count),
        sections=(HOSTILE,) * 30,
        networks=(HOSTILE,) * 30,
    )
    preview = make_preview(
        kind=kind, assets=assets, old_names=(HOSTILE,) * 20, new_names=(HOSTILE,) * 2
    )
    state = merger_modals.MergerModalState(
        nonce="n", sig_id=1, plan=SuccessionPlan(kind=kind)
    )

    blocks = validated_view(merger_modals.step_2(state, preview, is_changed=True))[
        "blocks"
    ]

    assert "<!channel>" not in str(blocks[1]["text"])
    ticked = [
        option["value"]
        for block in blocks
        if block.get("block_id", "").startswith("actions_")
        for option in block["element"]["initial_options"]
    ]
    assert ticked == [str(number) for number in range(1, min(count, 80) + 1)]


@pytest.mark.parametrize("count", [1, 10, 101, 500])
def test_step_1_offers_every_cluster(count):
    clusters = [make_cluster(index) for index in range(1, count + 1)]
    state = merger_modals.MergerModalState(
        nonce="n", sig_id=1, plan=SuccessionPlan(predecessors=(1,), new=("X",))
    )

    all_blocks = validated_view(merger_modals.step_1(state, clusters))["blocks"]
    blocks = {b["block_id"]: b for b in all_blocks if "element" in b}

    groups = blocks["predecessors"]["element"]["option_groups"]
    assert sum(len(group["options"]) for group in groups) == count
    assert blocks["predecessors"]["element"]["initial_options"][0]["value"] == "1"
    assert blocks["new"]["element"]["initial_value"] == "X"


def test_unticked_actions_survive_going_back():
    assets = ClusterAssets(actions=make_actions(12))
    plan = SuccessionPlan(left=frozenset({3, 12}))
    modal_state = merger_modals.MergerModalState(nonce="n", sig_id=1, plan=plan)
    view = merger_modals.step_2(modal_state, make_preview(assets=assets)).to_dict()
    state = {
        block["block_id"]: {
            "value": {"selected_options": block["element"]["initial_options"]}
        }
        for block in view["blocks"]
        if block.get("block_id", "").startswith("actions_")
    }
    state["note"] = {"value": {"value": "Why"}}

    parsed = merger_modals.read(view | {"state": {"values": state}})

    assert parsed.plan.left == {3, 12}
    assert parsed.plan.note == "Why"


@pytest.mark.parametrize("kind", sorted(SuccessionKind))
def test_messages_escape_names(kind):
    succession = make_succession(kind=kind)
    for post in (
        merger_views.announcement(succession),
        merger_views.restoration(succession),
        merger_views.confirmation(succession, sig_id=1),
        merger_views.undone(succession),
    ):
        assert "<!channel>" not in post.text
        assert "&lt;!channel&gt;" in post.text
        playground_validation.check_message(post.content())


def test_list_is_paged_and_offers_undo_only_if_possible():
    items = (
        SuccessionEntry(succession=make_succession(note=HOSTILE), can_undo=True),
        SuccessionEntry(
            succession=make_succession(id=8), obstacle="Something depends on it."
        ),
        SuccessionEntry(succession=make_succession(id=9, undone_at=UNDONE_AT)),
    )
    page = SuccessionPage(items=items, offset=8, total=20)

    post = merger_views.listing(page, sig_id=3)

    blocks = post.content()["blocks"]
    playground_validation.check_message(post.content())
    assert [block.get("accessory", {}).get("value") for block in blocks[1:4]] == [
        "3:7",
        None,
        None,
    ]
    assert "Something depends on it." in post.text
    assert "(undone)" in post.text
    buttons = [element["value"] for element in blocks[-1]["elements"]]
    assert buttons == ["3:0", "3:16"]
    assert (
        "No clusters have been merged"
        in merger_views.listing(
            SuccessionPage(items=(), offset=0, total=0), sig_id=3
        ).text
    )
