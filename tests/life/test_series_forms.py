"""The forms of a meeting series, from where they are opened to how they close."""

import pytest

from life.people import SlackPerson

pytestmark = pytest.mark.extended


@pytest.fixture
def chair(new_group):
    with new_group() as group:
        chair = SlackPerson(group, is_admin=True)
        yield chair.type("/sig setup").submit(name="Digital Health SIG")


@pytest.mark.parametrize("is_followed", [False, True])
def test_closing_the_result_on_home_closes_the_form_beneath_it(chair, is_followed):
    chair.do("opens Home", chair.client.open_home)
    chair.press("home_schedule", chair.buttons_in([chair.client.home]))
    chair.client.fill({"title": "Board", "day": "2026-12-08", "time": "10:00"})
    chair.client.fill({"repeats": "weekday"})
    chair.do("previews", chair.client.submit).do("saves", chair.client.submit)
    assert "Saved. The series repeats" in str(chair.client.view)
    if is_followed:
        chair.press("Add join link").fill(join_url="https://example.org/room")
        chair.do("saves the link", chair.client.submit)

    chair.do("closes the result", chair.client.close_view)

    assert chair.client.view is None


def test_result_still_closes_the_form_after_it_has_been_replaced(chair):
    chair.do("opens Home", chair.client.open_home)
    chair.press("home_ask.*", chair.buttons_in([chair.client.home]))
    chair.submit().press("View")
    assert "Survey sent" not in str(chair.client.view)

    chair.do("closes the result", chair.client.close_view)

    assert chair.client.view is None
