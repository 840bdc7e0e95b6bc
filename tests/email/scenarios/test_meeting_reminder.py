"""A member without Slack gets the reminder on the day before by email."""

import pytest

from bot.services.scheduling import creation

from support.mail.email_group import *  # noqa: F403
from support.mail.web_client import links_in, visit

pytestmark = pytest.mark.extended

LINK = "https://meet.example.org/sig"


def reminders_of_a_meeting(group, clock):
    once = {"day": group.day(6), "time": "10:00", "repeats": "once", "join_url": LINK}
    values = group.do(creation.form_defaults) | once
    group.do(creation.schedule, nonce="m", values=values)
    for _ in range(5):
        clock.advance(days=1)
        mails = group.mails()
    return [mail for mail in mails if mail["Subject"].startswith("Reminder: M-1")]


def test_reminder_is_emailed_once_with_its_date(subscribed, clock):
    (mail,) = reminders_of_a_meeting(subscribed, clock)

    text = mail.get_body(("plain",)).get_content()
    assert LINK in text
    assert "10:00 Brussels time" in text
    assert "No agenda items yet." in text
    assert "tomorrow" not in text.lower()
    assert "Will you attend?" in visit(links_in(mail)["meeting"]).text


def test_no_email_if_reminders_are_off(subscribed, clock):
    visit(subscribed.link("settings"), do="data")
    visit(subscribed.link("data"), do="send", name="Office", may_reminders="no")

    assert reminders_of_a_meeting(subscribed, clock) == []
