"""Action reminder messages are short, polite and within Slack's limits."""

import json
from dataclasses import replace
from datetime import date, timedelta

import pytest

from bot.compat.adapters import reminders as old_reminders
from bot.domain.actions import ActionItem, ActionStatus, ActionView
from bot.domain.actions.lists import OpenActions
from bot.domain.actions.reminders import ActionReminder
from bot.domain.group.models import Person, Sig
from bot.domain.overview.digests import Digest
from bot.domain.whitepaper import Section, SectionMode
from templates.actions import reminders as action_views
from templates.common.messages import Post
from templates.overview import briefings, digests

from support.factories import make_practice
from support.hostile_texts import MORE_TEXTS, TEXTS, assert_slack_shows_text
from support.meetings.factories_meetings import make_meeting

TODAY = date(2026, 11, 23)
LATE = date(2026, 11, 1)
_TEXTS = [*TEXTS, *MORE_TEXTS, "long " * 200]
SIG = Sig(id=7, name="Data & health", channel_id="CSIG")


def make_view(number=13, *, owner="UOWNER", **changes):
    action = ActionItem(number=number, **({"title": "Send the figures"} | changes))
    return ActionView(
        action=action,
        action_id=number,
        sig_id=SIG.id,
        owner="Owner",
        owner_user_id=owner,
    )


def elements(post):
    return [
        element
        for block in post.blocks
        for element in block.to_dict().get("elements", ())
        if element.get("type") == "button"
    ]


def test_reminder_has_title_due_date_and_buttons():
    post = action_views.reminder(
        ActionReminder(sig=SIG, view=make_view(due_on=TODAY), today=TODAY)
    )

    assert post.text == (
        ":bell: *A reminder about your action in Data &amp; health:*\n"
        "*A-13* Send the figures\nDue 23 November 2026."
    )
    assert [(button["action_id"], button["value"]) for button in elements(post)] == [
        ("action_done", "7:13"),
        ("action_snooze", "7:13"),
        ("action_show", "7:13"),
    ]


def test_cluster_reminder_mentions_cluster():
    reminder = ActionReminder(sig=SIG, view=make_view(owner=None), today=TODAY)

    assert (
        "*A reminder about your cluster's action in"
        in action_views.reminder(reminder).text
    )


@pytest.mark.parametrize(
    ("status", "words"),
    [
        (ActionStatus.DONE, "Done. Thank you!"),
        (ActionStatus.CANCELLED, "This is no longer needed."),
        (ActionStatus.BLOCKED, "This is blocked"),
        (ActionStatus.OPEN, "This has changed since I reminded you."),
    ],
)
def test_obsolete_reminder_shows_new_status(status, words):
    reminder = ActionReminder(
        sig=SIG, view=make_view(status=status), today=TODAY, is_current=False
    )

    post = action_views.reminder(reminder)

    assert post.text.startswith(words)
    names = [button["action_id"] for button in elements(post)]
    is_finished = status in {ActionStatus.DONE, ActionStatus.CANCELLED}
    assert ("action_done" in names) is not is_finished


def largest_digest(text):
    return Digest(
        sig=replace(SIG, name=text),
        today=TODAY,
        actions=tuple(make_view(n, title=text, due_on=TODAY) for n in range(10)),
        more=190,
        reviews=(make_practice(number=1),) * 9,
        meeting=replace(make_meeting(), number=4, title=text),
        sections=tuple(
            Section(
                key=f"s{n}",
                title=text,
                position=n,
                mode=SectionMode.HANDWRITTEN,
                due_on=TODAY - timedelta(days=n),
            )
            for n in range(9)
        ),
    )


@pytest.mark.slow
def test_largest_digest_fits_slack_limits():
    posts = [digests.digest(largest_digest(text)) for text in _TEXTS]

    assert_slack_shows_text(posts=posts)
    assert all("… and 4 more reviews." in to_json(post) for post in posts)
    assert all("… and 4 more sections." in to_json(post) for post in posts)


def test_digest_ends_with_its_settings():
    post = digests.digest(Digest(sig=SIG, today=TODAY, actions=(make_view(),)))

    (settings,) = post.blocks[-1].elements
    assert settings.value == '{"g":7,"a":"/action reminders"}'


@pytest.mark.parametrize(
    ("person", "words", "buttons"),
    [
        (Person(), "on Monday mornings", ["digest_pause", "digest_stop", "home_wish"]),
        (Person(paused_until=TODAY), "including 23 November 2026", ["home_wish"]),
        (
            Person(wants_digest=False),
            "digest is turned off",
            ["digest_pause", "digest_resume", "home_wish"],
        ),
    ],
)
def test_settings_show_state_and_buttons(person, words, buttons):
    post = briefings.pause(SIG, person, TODAY)

    assert words in post.text
    assert [button["action_id"] for button in elements(post)] == buttons


def test_open_actions_fit_and_omit_owners():
    posts = []
    for text in _TEXTS:
        actions = tuple(
            ActionItem(number=n, title=text, meeting=n, owner="UOWNER", due_on=LATE)
            for n in range(60)
        )
        summary = OpenActions(actions=actions, today=TODAY)
        posts.append(old_reminders.with_open_actions(Post(text="Reminder"), summary))

    assert_slack_shows_text(posts=posts)
    for post in posts:
        assert "60 (60 overdue)" in to_json(post)
        assert "UOWNER" not in to_json(post)
        assert "… and 50 more: `/action list`" in to_json(post)


def to_json(post):
    """Return a post as the JSON sent to Slack."""
    return json.dumps(post.arguments(), ensure_ascii=False)
