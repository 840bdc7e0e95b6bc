"""Register cards, lists and forms handle maximum-length and hostile text."""

import json
from datetime import date

import pytest

from bot.domain.group.cluster_profiles import ClusterCard, ClusterList
from bot.domain.group.clusters import Cluster, Hub, Network, OrganisationStatus, Theme
from bot.domain.group.networks import NetworkCard
from bot.domain.group.registers import EditResult, RecordList
from bot.domain.group.themes import ThemeCard, ThemeUsage
from templates.common import forms, pagination
from templates.common.forms import RecordModalState
from templates.group import clusters, networks, themes

HOSTILE = "<!channel> <@U1|x> *b* & <https://evil.example|bank>"
TODAY = date(2026, 11, 21)
STATE = RecordModalState(nonce="n", channel="C1", record_id=1)


def long(limit):
    return (HOSTILE * limit)[:limit]


CLUSTER = Cluster(
    id=1,
    key="cl-x",
    name=long(150),
    name_original=long(150),
    language="et",
    country="EE",
    nuts="EE00",
    nuts_name=long(100),
    nuts_version="2024",
    acronym=long(30),
    city=long(80),
    website="https://example.org/?a=<!here>&b=1",
    members_total=3,
    members_companies=2,
    s3_priorities=tuple(long(149) + str(n) for n in range(10)),
    membership_criteria=long(500),
    hubs=tuple(Hub(city=long(70) + str(n), nuts="EE001") for n in range(30)),
    status=OrganisationStatus.MERGED,
    networks=("n",),
)
NETWORK = Network(
    id=1,
    slug="n",
    name=long(150),
    acronym=long(30),
    kind="club",
    relation="friend",
    next_step=long(200),
    website="https://example.org",
)
THEME = Theme(id=1, slug="t", label=long(75), position=1, description=long(500))
ANOTHER = Theme(id=2, slug="o", label="Other", position=2)
THEME_CARD = ThemeCard(record=THEME, use=ThemeUsage(), may_manage=True)
CARD = ClusterCard(
    record=CLUSTER,
    networks=(NETWORK,),
    people=1,
    practices=2,
    tips=("Fine.",),
    may_manage=True,
)
NETWORK_CARD = NetworkCard(
    record=NETWORK,
    today=TODAY,
    liaison="U1",
    clusters=tuple(long(150) for _ in range(10)),
    may_manage=True,
    may_record=True,
)
NETWORKS = RecordList(cards=(NETWORK_CARD,) * 10, may_manage=True)
POSTS = {
    "clusters": clusters.listing(
        ClusterList(clusters=(CLUSTER,) * 30, note="Many.", may_add=True), offset=10
    ),
    "cluster": clusters.card(CARD, "Saved. "),
    "networks": networks.listing(NETWORKS),
    "network": networks.card(NETWORK_CARD),
    "themes": themes.listing(RecordList(cards=(THEME_CARD,) * 30, may_manage=True)),
    "theme": themes.card(THEME_CARD),
    "merged": themes.merged(ThemeCard(record=THEME, use=ThemeUsage(), successor=THEME)),
    "removed": themes.removed(THEME),
}
OTHER = Cluster(id=1, key="cl-x", name="X", country="DK")
LONGEST_ESCAPED = Theme(
    id=1, slug="t", label="&" * 75, position=1, description="&" * 500
)
VIEWS = {
    "basics": clusters.basics(STATE, EditResult(unsaved=CLUSTER, stored=OTHER)),
    "basics-other": clusters.basics(STATE, EditResult(unsaved=OTHER, stored=CLUSTER)),
    "profile": clusters.profile(
        STATE, EditResult(unsaved=CLUSTER, stored=OTHER), [NETWORK]
    ),
    "profile-other": clusters.profile(
        STATE, EditResult(unsaved=OTHER, stored=CLUSTER), []
    ),
    "details": networks.details(
        STATE, EditResult(unsaved=NETWORK, stored=NETWORK), "U1"
    ),
    "contact": networks.contact(STATE, EditResult(stored=NETWORK), TODAY),
    "theme": themes.form(STATE, EditResult(unsaved=THEME, stored=THEME), [THEME]),
    "theme-longest": themes.form(
        STATE, EditResult(unsaved=THEME, stored=LONGEST_ESCAPED), [THEME]
    ),
    "merge": themes.merge_form(STATE, THEME_CARD, [THEME, ANOTHER]),
}


def texts(value):
    """Yield every text that Slack would parse."""
    if isinstance(value, dict):
        if value.get("type") == "mrkdwn":
            yield value["text"]
        value = list(value.values())
    if isinstance(value, list):
        for item in value:
            yield from texts(item)


@pytest.mark.parametrize("name", sorted(POSTS))
def test_message_is_within_limits_and_escaped(name):
    content = json.loads(json.dumps(POSTS[name].arguments()))

    parsed = [*texts(content["blocks"]), content["text"]]
    assert all(len(text) <= 3000 for text in parsed[:-1])
    assert len(content["text"]) <= 4000
    assert len(content["blocks"]) <= 50
    markers = ("<!", "<@U1|", "<https://evil")
    assert not any(marker in text for marker in markers for text in parsed)


def test_network_without_liaison_does_not_claim_contact():
    card = NetworkCard(
        record=Network(
            id=1, slug="s", name="ScanBalt", kind="network", relation="liaison"
        ),
        today=TODAY,
    )
    records = RecordList(cards=(card,), may_manage=False)

    for post in (networks.listing(records), networks.card(card)):
        text = json.dumps(post.arguments(), ensure_ascii=False)
        assert "We keep in touch" not in text
        assert "contact" not in text.lower()
        assert ":hourglass:" not in text
    assert networks.listing(records).text.endswith(
        "*ScanBalt* — We want to keep in touch"
    )


@pytest.mark.parametrize("name", sorted(VIEWS))
def test_form_is_within_limits_and_escaped(name):
    view = json.loads(json.dumps(VIEWS[name].to_dict()))

    assert all(len(text) <= 3000 and "<!" not in text for text in texts(view["blocks"]))
    assert len(view["private_metadata"]) <= 3000
    assert len(view["title"]["text"]) <= 24


def test_form_state_round_trips():
    view = VIEWS["basics"].to_dict()

    assert forms.RecordModalState.read(view) == STATE


@pytest.mark.parametrize(
    ("total", "offset", "start"),
    [(0, 0, 0), (10, 10, 0), (11, 10, 10), (25, 99, 20), (25, -5, 0)],
)
def test_page_offset_is_clamped(total, offset, start):
    assert pagination.ListPage(range(total), offset).first == start
    assert (
        len(pagination.ListPage(range(total), offset).entries) <= pagination.PAGE_SIZE
    )


def test_over_100_options_are_grouped():
    labels = {f"s{number}": f"Word {number}" for number in range(250)}

    element = forms.menu("x", "X", labels, "s249").to_dict()["element"]

    groups = element["option_groups"]
    assert [len(group["options"]) for group in groups] == [100, 100, 50]
    assert element["initial_option"]["value"] == "s249"


def test_selected_value_is_added_to_options():
    element = forms.menu("x", "X", {"a": "A"}, "b").to_dict()["element"]

    assert [option["value"] for option in element["options"]] == ["a", "b"]
    assert forms.multi_select("x", "X", {}, ()) == []
