"""A guest's errors and menus name no clusters or members; a member's do."""

import pytest

from bot.domain.actions.lists import parse_filter
from bot.domain.common.errors import ConvenorError
from bot.services.actions import commands, queries
from bot.services.imports import actions as imported_actions

from support.meetings.action_group import make_action_fixture

NAMELESS = r"\AI can't tell which \w+ you mean\. Please enter the full name\.\Z"


@pytest.fixture
def group(database):
    group = make_action_fixture(database)
    group.add(owner="guest")
    return group


@pytest.fixture
def namesakes(group):
    people = group.meeting.people
    return {
        people["member"].person.user_id: "Anna Example",
        people["other"].person.user_id: "Anna Sample",
    }


def assert_only_chair_is_told(attempt, name):
    with pytest.raises(ConvenorError, match=name):
        attempt("chair")
    with pytest.raises(ConvenorError, match=NAMELESS):
        attempt("guest")


def test_misspelt_cluster_filter(group):
    _, (cluster, *_) = group.do(commands.assign_form, "chair", number=1)
    filters = parse_filter(f"all cluster X{cluster.name[1:]}")

    assert_only_chair_is_told(
        lambda caller: group.do(queries.list_actions, caller, filters=filters),
        cluster.name,
    )


def test_country_names_its_cluster_only_to_members(group):
    filters = parse_filter("open actions of Portugal")

    assert "Lisbon" in group.do(queries.list_actions, "chair", filters=filters).cluster
    with pytest.raises(ConvenorError, match=NAMELESS):
        group.do(queries.list_actions, "guest", filters=filters)


def test_ambiguous_owner(group, namesakes):
    def assign(caller):
        group.do(commands.assign, caller, number=1, text="Anna", names=namesakes)

    assert_only_chair_is_told(assign, "Anna Sample")


def test_ambiguous_owner_in_spreadsheet(group, namesakes):
    def find(caller):
        group.do(imported_actions.owner_keys, caller, names=namesakes).find("Anna")

    assert_only_chair_is_told(find, "Anna Sample")


def test_assign_form_offers_guest_no_clusters(group):
    _, clusters = group.do(commands.assign_form, "guest", number=1)

    assert not clusters
