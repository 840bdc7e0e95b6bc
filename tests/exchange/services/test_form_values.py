"""Any value that a form accepts can be exported and imported again."""

from datetime import date
from functools import partial

import pytest

from bot.domain.common.permissions import Role
from bot.domain.matching import OfferInput, OfferKind
from bot.services import exchange, matching
from bot.services.group import clusters, members, networks, registers, setup, themes
from bot.services.group.members import SlackAccount

from support.exchange.exchange_files import export_json, import_json
from support.people import Group

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    return Group(database)


@pytest.fixture
def chair(group):
    return group.add(Role.CHAIR, "UCHAIR", group.estonia)


def fill_forms(group, chair):
    """Fill in the group's forms with boundary values."""
    save_settings(group, chair)
    group.do(
        clusters.edit_basics,
        chair,
        record_id=group.estonia.id,
        version=1,
        typed={
            "name": "Estonia",
            "acronym": "x" * 30,
            "kind": "cluster_organisation",
            "country": "EE",
            "city": "Tallinn",
            "zone": "tallinn",
            "website": "example.org",
            "nuts": "ee008 Lõuna-Eesti",
            "nuts_version": "2021",
        },
    )
    group.do(
        clusters.edit_profile,
        chair,
        record_id=group.estonia.id,
        version=2,
        typed={
            "established": "2026",
            "members_care": "1000000",
            "members_as_of": "2026-11-21",
            "staff_fte": "0,125",
            "membership_criteria": "One.\n\n\nTwo.",
            "strategy_period": "2023 – 2027",
            "strategy_url": "https://example.org/" + "x" * 280,
            "excellence_label": "gold",
            "hubs": f"Bonn, Beuel,DEA22\n{'x' * 94},EE008\nNarva",
        },
    )
    added = group.do(
        partial(registers.add, register=networks.REGISTER),
        chair,
        nonce="n",
        typed={"name": "A network", "scope": "eu", "liaison": "UCHAIR"},
    )
    group.do(
        networks.log_contact,
        chair,
        record_id=added.id,
        version=1,
        typed={"day": "2026-11-21", "next_step": "x" * 200},
    )
    group.do(
        themes.add, chair, nonce="t", typed={"label": "AI", "description": "y" * 500}
    )


def save_settings(group, chair):
    for version, text in enumerate(("First.", "Second."), start=group.sig.version):
        group.do(
            setup.save,
            chair,
            version=version,
            values={
                "objectives": text,
                "holiday_countries": ("GR", "EE"),
                "quiet_from": "00:00",
                "quiet_until": "00:00",
                "min_clusters": "7",
                "max_clusters": "7",
            },
            fields=(
                *("objectives", "holiday_countries", "quiet_from", "quiet_until"),
                *("min_clusters", "max_clusters"),
            ),
        )


def invite(group, chair, user):
    group.do(
        members.invite,
        chair,
        account=SlackAccount(user_id=user, team_id="TOTHER", zone="Europe/Helsinki"),
        version=0,
        values={
            "sponsor": str(group.estonia.id),
            "organisation": "Hospital",
            "purpose": "Advice",
            "expires_on": "2027-03-08",
            "meetings": "M-4, 99",
            "may_submit": "no",
        },
    )


def post_offer(group, chair, nonce, kind, **changes):
    values = {"theme": "ai", "text": "z" * 300, "until": date(2028, 11, 21)}
    statement = OfferInput(kind=kind, **(values | changes))
    saved = group.do(matching.create_offer, chair, nonce=nonce, values=statement)
    return saved.offer


@pytest.mark.slow
def test_boundary_form_values_round_trip(group, chair, second_database, tmp_path):
    fill_forms(group, chair)
    invite(group, chair, "UEXT")
    post_offer(group, chair, "one", OfferKind.NEED, may_print=True)
    offer = post_offer(group, chair, "two", OfferKind.OFFER, until=date(2026, 11, 21))
    group.do(matching.close, chair, offer_id=offer.id)

    exported = export_json(group.database, tmp_path / "first")
    exchange.import_file(second_database, group.clock, tmp_path / "first/convenor.json")

    assert export_json(second_database, tmp_path / "second") == exported
    assert import_json(group.database, exported).is_empty
    assert [item["text"] for item in exported["sig"]["objectives_history"]] == [
        "First.",
        "Second.",
    ]
    (guest,) = (item for item in exported["members"] if item["role"] == "external")
    assert guest["meetings"] == [4, 99]
    assert guest["organisation"] == "Hospital"
    assert guest["invited_by"] == f"{chair.person.team_id}.UCHAIR"
    assert [item["state"] for item in exported["offers"]] == ["open", "closed"]
    assert exported["networks"][0]["liaison"] == guest["invited_by"]


def test_request_without_theme_round_trips_after_themes_are_added(
    group, chair, second_database, tmp_path
):
    post_offer(group, chair, "one", OfferKind.NEED, theme=None)
    group.do(themes.add, chair, nonce="t", typed={"label": "AI"})

    exported = export_json(group.database, tmp_path / "first")
    import_json(second_database, exported)

    assert export_json(second_database, tmp_path / "second") == exported


def test_expired_guests_and_offers_can_be_imported(
    group, chair, second_database, tmp_path
):
    invite(group, chair, "UEXT")
    post_offer(group, chair, "one", OfferKind.NEED, theme=None)
    exported = export_json(group.database, tmp_path / "first")
    group.clock.moment = group.clock.moment.replace(year=2031)

    exchange.import_file(second_database, group.clock, tmp_path / "first/convenor.json")

    assert export_json(second_database, tmp_path / "second") == exported
