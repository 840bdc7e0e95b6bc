"""Pre-filling the action form from a message, without storing anything."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from bot.domain.actions import ALL_CLUSTERS
from bot.domain.actions.drafts import SourceMessage
from bot.services.actions import creation

from support.factories import NOW
from support.meetings.action_group import TODAY, make_action_fixture

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    return make_action_fixture(database)


def draft_from(group, line, *, text=None, days_ago=0, **changes):
    message = SourceMessage(
        line=line,
        text=text or line,
        written_at=NOW - timedelta(days=days_ago),
        **changes,
    )
    return group.do(
        creation.draft_from_message, "member", message=message, source="message:1"
    )


def test_message_is_parsed_like_typed_line(group):
    result = draft_from(group, "Please send the figures by 19 February 2027")

    assert result.draft.title == "Please send the figures"
    assert result.draft.due_on == date(2027, 2, 19)
    assert result.draft.detail == "Please send the figures by 19 February 2027"
    assert result.draft.owner == ""


def test_undated_message_becomes_title_without_detail(group):
    result = draft_from(group, "Find a room")

    assert (result.draft.title, result.draft.detail) == ("Find a room", "")
    assert result.draft.due_on is None
    assert result.due.match.reading is None


def test_ambiguous_date_stays_in_title(group):
    result = draft_from(group, "Send the figures by 03/04/2027")

    assert result.draft.title == "Send the figures by 03/04/2027"
    assert result.draft.due_on is None
    assert len(result.due.match.reading.days) == 2


def test_date_without_due_marker_stays_in_title(group):
    result = draft_from(group, "We meet 19 February 2027")

    assert result.draft.title == "We meet 19 February 2027"
    assert result.draft.due_on == date(2027, 2, 19)


def test_past_date_in_old_message_is_relative_to_today(group):
    result = draft_from(group, "Send it by tomorrow", days_ago=10)

    assert result.draft.due_on == TODAY + timedelta(days=1)
    assert result.due.original_day == TODAY - timedelta(days=9)


def test_message_date_uses_callers_zone(group):
    member = group.meeting.people["member"]
    in_tallinn = replace(member, person=replace(member.person, zone="Europe/Tallinn"))
    group.meeting.people["member"] = in_tallinn
    # 22:30 UTC on the previous day is already the next day in Tallinn.
    hours = NOW.hour + 1.5

    result = draft_from(group, "Send it by tomorrow", days_ago=hours / 24)

    assert result.draft.due_on == TODAY + timedelta(days=1)
    assert result.due.original_day is None


@pytest.mark.parametrize(
    ("line", "mentions", "owner", "co_owners"),
    [
        ("Ask <@UOTHER|other> for it", ("UOTHER",), "UOTHER", ()),
        ("Ask <@UOTHER|o> and <@UEDITOR|e>", ("UOTHER", "UEDITOR"), "", ()),
        ("Ask <@UOTHER|o> and <@UNOBODY|n>", ("UOTHER", "UNOBODY"), "UOTHER", ()),
        ("<@UOTHER|o> ask <@UEDITOR|e>", ("UOTHER", "UEDITOR"), "UOTHER", ()),
        (
            "<@UOTHER|o> and <@UEDITOR|e> ask",
            ("UOTHER", "UEDITOR"),
            "UOTHER",
            ("UEDITOR",),
        ),
        ("<@UNOBODY|n> ask <@UEDITOR|e>", ("UNOBODY", "UEDITOR"), "", ()),
        ("<@UNOBODY|n> ask them", ("UNOBODY",), "", ()),
    ],
)
def test_owners_are_inferred_from_mentions(group, line, mentions, owner, co_owners):
    draft = draft_from(group, line, mentions=mentions).draft

    assert (draft.owner, draft.co_owners) == (owner, co_owners)


def test_leading_cluster_name_is_owner(group):
    line = "Tallinn Health Cluster: send it to <@UOTHER|other>"

    result = draft_from(group, line, mentions=("UOTHER",))

    assert result.draft.cluster == "ee"
    assert result.draft.owner == ""


def test_long_message_is_kept_in_detail(group):
    line = "word " * 100 + "by 19 February 2027"

    draft = draft_from(group, line).draft

    assert len(draft.title) == 200
    assert draft.title.endswith("…")
    assert draft.detail == line
    assert draft.due_on == date(2027, 2, 19)


def test_date_only_message_has_empty_title(group):
    result = draft_from(
        group, "<@UOTHER|other> by 19 February 2027", mentions=("UOTHER",)
    )

    assert (result.draft.title, result.draft.owner) == ("", "UOTHER")
    assert result.draft.due_on == date(2027, 2, 19)
    assert result.draft.detail


def test_mention_does_not_become_owner_of_action_for_all(group):
    line = "All: send the figures to <@UOTHER|other>"

    draft = draft_from(group, line, mentions=("UOTHER",)).draft

    assert (draft.cluster, draft.owner) == (ALL_CLUSTERS, "")
