"""People on email learn a series' dates, and what becomes of them."""

import re

import pytest

from bot.domain.scheduling.planning import SeriesScope
from bot.services.email import subscriptions
from bot.services.meetings import guests
from bot.services.scheduling import commands, creation, series
from bot.services.scheduling.commands import set_link

from support.mail.email_group import *  # noqa: F403 - fixtures
from support.mail.web_client import visit

pytestmark = pytest.mark.extended

REASON = {"reason": "No funding"}


def form(group, days):
    return {
        "title": "Monthly call",
        "day": group.day(days),
        "time": "09:00",
        "zone": "Europe/Brussels",
        "duration": "60",
        "mode": "online",
        "repeats": "weekday",
        "every": "1",
        "on_holiday": "skip",
    }


def schedule(group, days=60):
    return group.do(creation.schedule, nonce="n", values=form(group, days)).meetings


def invite(group, **terms):
    values = {
        "name": "Ilse Varga",
        "email": "ilse@clinic.example",
        "organisation": "Harbour Clinic",
        "purpose": "Advice",
        "sponsor": str(group.cluster.id),
        "expires_on": group.day(300),
    }
    group.do(guests.invite, values=values | terms)


def text_of(mail):
    return mail.get_body(["plain"]).get_content()


def listed(mail):
    return re.findall(r"^- (M-\d)", text_of(mail), re.MULTILINE)


@pytest.mark.parametrize("days", [10, 60])
@pytest.mark.parametrize("joins_later", [False, True])
def test_guest_gets_the_dates_in_one_email(group, days, joins_later):
    if not joins_later:
        invite(group)
    meetings = schedule(group, days)
    assert len(group.mails()) == (0 if joins_later else 1)

    invite(group)

    (mail,) = group.mails()
    assert "has invited you" in text_of(mail)
    assert "every month" in text_of(mail)
    for meeting in meetings:
        assert f"{meeting.starts_local:%-d %B %Y}, 09:00" in text_of(mail)


def test_member_gets_the_dates_after_subscribing(group):
    group.invite()
    schedule(group)
    assert len(group.mails()) == 1

    visit(group.link("agree"), do="send")

    assert listed(group.mails()[-1]) == ["M-1", "M-2", "M-3"]


def test_nothing_is_sent_after_unsubscribing(subscribed):
    (mailbox,) = subscribed.do(subscriptions.list_subscriptions).others
    schedule(subscribed)
    subscribed.do(subscriptions.unsubscribe, person_id=mailbox.member.person.id)

    assert len(subscribed.mails()) == 1


def test_guest_learns_only_of_their_own_meetings(group):
    schedule(group)
    invite(group, meetings="M-2")
    (mail,) = group.mails()
    assert listed(mail) == ["M-2"]
    assert "every month" not in text_of(mail)

    invite(group, meetings="M-2, M-3")

    assert listed(group.mails()[-1]) == ["M-2", "M-3"]


@pytest.mark.parametrize("days", [10, 60])
def test_cancelled_date_is_emailed(group, days):
    invite(group)
    last = schedule(group, days)[-1]
    group.mails()

    group.do(commands.cancel, number=last.number, version=last.version, values=REASON)

    assert group.mails()[-1]["Subject"].startswith("Cancelled: Monthly call")


def test_newcomer_is_not_told_of_an_earlier_cancellation(group, clock):
    first = schedule(group, 30)[0]
    group.do(commands.cancel, number=1, version=first.version, values=REASON)
    invite(group)
    group.mails()
    clock.advance(days=4)

    (mail,) = group.mails()

    assert "M-1" not in text_of(mail)


def test_rescheduled_series_is_one_email(group):
    invite(group)
    schedule(group)
    group.mails()
    change = {"number": 2, "scope": SeriesScope.FOLLOWING, "values": form(group, 95)}
    seen = group.do(series.preview, **change).seen

    group.do(series.save, seen=seen, nonce="m", **change)

    _, mail = group.mails()
    assert mail["Subject"] == "New dates: Monthly call"
    assert "from M-2" in text_of(mail)
    assert "None" not in text_of(mail)


def test_end_of_a_series_is_one_email(group):
    invite(group)
    first = schedule(group)[0]
    group.mails()

    group.do(series.end, number=1, version=first.version, values=REASON)

    _, mail = group.mails()
    assert mail["Subject"] == "Series ending: Monthly call"
    assert listed(mail) == ["M-1", "M-2", "M-3"]
    assert "No funding" in text_of(mail)


def test_invitation_says_how_to_reply(subscribed):
    schedule(subscribed, 10)

    text = text_of(subscribed.mails()[-1])

    assert re.search(r"Please reply with this link.*\n.*/answer/", text)


def test_link_and_end_of_a_series_reach_its_rescheduled_part(group):
    first = schedule(group)[0]
    change = {"number": 2, "scope": SeriesScope.FOLLOWING, "values": form(group, 95)}
    seen = group.do(series.preview, **change).seen
    group.do(series.save, seen=seen, nonce="m", **change)

    link = {"join_url": "https://meet.example/new"}
    assert len(group.do(set_link, number=1, values=link)) >= 3
    ended = group.do(series.end, number=1, version=first.version + 1, values=REASON)

    assert {meeting.number for meeting in ended.cancelled} >= {1, 2, 3}


def test_late_guest_gets_both_parts_of_a_rescheduled_series_in_one_email(group):
    schedule(group)
    change = {"number": 2, "scope": SeriesScope.FOLLOWING, "values": form(group, 95)}
    seen = group.do(series.preview, **change).seen
    group.do(series.save, seen=seen, nonce="m", **change)

    invite(group)

    (mail,) = group.mails()
    assert listed(mail)[:3] == ["M-1", "M-2", "M-3"]
    assert "We meet" not in text_of(mail)


def test_series_that_is_ended_twice_is_announced_twice(group, slack):
    first, _, third = schedule(group)
    for meeting, reason in ((third, "Money ends"), (first, "All over")):
        values = {"reason": reason}
        group.do(
            series.end, number=meeting.number, version=meeting.version, values=values
        )
        group.mails()

    assert "All over" in slack.person("UOTHER").messages("CSIG")[-1].text


def test_email_names_the_meetings_if_only_the_first_part_moves(group):
    invite(group)
    schedule(group)
    for number, values in ((2, form(group, 95)), (1, form(group, 61))):
        group.mails()
        if number == 1:
            values["ends_on"] = group.day(70)
        change = {"number": number, "scope": SeriesScope.FOLLOWING, "values": values}
        seen = group.do(series.preview, **change).seen
        group.do(series.save, seen=seen, nonce=str(number), **change)

    assert "New schedule for M-1." in text_of(group.mails()[-1])


@pytest.mark.parametrize("had_the_date", [True, False])
def test_first_invitation_says_that_a_listed_date_has_moved(group, had_the_date):
    first = schedule(group)[0]
    if had_the_date:
        invite(group)
    group.mails()

    values = form(group, 10)
    group.do(commands.reschedule, number=1, version=first.version, values=values)
    invite(group)

    mail = group.mails()[-1]
    old_date = f"Rescheduled from {first.starts_local:%-d %B %Y}."
    assert mail["Subject"].startswith("Rescheduled") == had_the_date
    assert (old_date in text_of(mail)) == had_the_date
