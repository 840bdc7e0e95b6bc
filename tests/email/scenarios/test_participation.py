"""A cluster takes part by email only."""

import json
import logging
import re
from collections import Counter
from urllib.request import Request, urlopen

import pytest

from bot.cli import doctor
from bot.services import exchange, practices, surveys
from bot.services.email import subscriptions
from bot.services.meetings import guests, rsvps
from bot.services.polls import commands as polls
from bot.services.scheduling import creation
from bot.services.waiting import settings as notification_settings
from bot.web.middleware import PER_MINUTE
from storage.common.statements import update_rows
from storage.group.directory import directory
from storage.tables import SigRow

from support.clocks import tick
from support.exchange.exchange_files import CORPUS
from support.mail.email_group import *  # noqa: F403
from support.mail.email_group import ADDRESS, CHANNEL
from support.mail.mail_server import calendar_of
from support.mail.web_client import links_in, visit
from support.mail.wrapped_links import REPORT, safe_link
from support.meetings.reminder_group import add_action
from support.processes import wait_for
from support.slack.forms import messages_with
from who_may.checker import dump

pytestmark = pytest.mark.extended


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "body"),
    [
        ("application/x-www-form-urlencoded", "List-Unsubscribe=One-Click"),
        (
            "multipart/form-data; boundary=b",
            (
                '--b\r\nContent-Disposition: form-data; name="List-Unsubscribe"\r\n\r\n'
                "One-Click\r\n--b--\r\n"
            ),
        ),
    ],
)
def test_one_click_unsubscribe_deletes_address(subscribed, kind, body):
    subscribed.poll()
    mail = subscribed.mails()[-1]
    source = subscribed.postbox.mails[-1].content.decode()
    address = links_in(mail)["settings"]
    assert f"List-Unsubscribe: <{address}>\r\n" in source
    assert mail["List-Unsubscribe-Post"] == "List-Unsubscribe=One-Click"
    assert visit(address).status == 200  # a GET changes nothing

    urlopen(Request(address, body.encode(), {"Content-Type": kind})).close()  # noqa: S310 - ours

    assert ADDRESS not in str(dump(subscribed.deps.db))


@pytest.mark.slow
def test_full_year_of_participation_by_email(subscribed, clock, slack, caplog):
    group = subscribed
    caplog.set_level(logging.DEBUG, "bot")
    exchange.import_file(*group.deps.db_and_clock, CORPUS)
    for _ in range(12):
        poll = group.poll()
        link = group.link("poll")
        slot = poll.slots[1].id
        values = visit(link).hidden | {f"slot_{slot}": "yes"}
        assert visit(link, do="send", **values).status == 200
        assert (
            group.cluster.key not in group.do(polls.close, poll_id=poll.id).tally.silent
        )
        meeting = group.do(polls.decide, poll_id=poll.id, slot_id=slot).meeting_ref
        assert calendar_of(group.mails()[-1]).get_param("method") == "REQUEST"
        # The poll answer counts as an RSVP; without one, the digest asks for it.
        assert len(group.do(rsvps.get_replies, text=meeting).forecast.coming) == 1
        with group.deps.db.begin() as session:
            session.connection().exec_driver_sql("DELETE FROM rsvp")
        clock.advance(days=16)  # a Monday
        assert visit(group.link("meeting"), do="yes").status == 200
        assert len(group.do(rsvps.get_replies, text=meeting).forecast.coming) == 1
        clock.advance(days=12)

    subjects = Counter(re.split("[:?]", mail["Subject"])[0] for mail in group.mails())
    assert subjects == {
        f"[{group.chair.sig.name}] Would you like to take part by email": 1,
        "Which dates suit you": 12,
        "Invitation": 12,
        "Your weekly digest": 12,
    }
    assert {mail["To"] for mail in group.mails()} == {ADDRESS}
    assert ADDRESS not in caplog.text
    assert slack.complaints == []


def test_wrapped_link_in_an_answer_is_restored(subscribed):
    subscribed.ask("remote care", "practices")

    visit(
        subscribed.link("call"),
        do="send",
        what=f"Nurses call, see {safe_link()}",
        result="Fewer visits.",
    )

    assert REPORT in str(subscribed.do(practices.find, number=1))


@pytest.mark.slow
def test_practice_is_submitted_from_survey_link(subscribed, clock):
    call = subscribed.ask("remote care", "practices")
    link = subscribed.link("call")
    idea = {"do": "send", "what": "Nurses call patients", "result": "Fewer visits."}
    refused = visit(link, **idea | {"what": ""})
    assert (refused.status, "Fewer visits.</textarea>" in refused.text) == (422, True)
    assert "contact details" in visit(link, **idea | {"what": f"Ask {ADDRESS}"}).text
    assert ["P-1" in visit(link, **idea).text for _ in range(2)] == [True, True]
    assert (
        len(subscribed.do(surveys.get_survey, survey_id=call.id).survey.practices) == 1
    )

    clock.advance(days=4)
    page = visit(link := subscribed.link("practice"))
    for _ in range(10):
        if "name" in page.hidden:
            choice = re.search(r'type="radio" name="text" value="(.*?)"', page.text)
            text = choice[1] if choice else "Two nurses and a telephone."
            page = visit(link, do="send", text=text, **page.hidden)
    assert "may be published" in page.text
    visit(link, do="send", **page.hidden)

    practice = subscribed.do(practices.find, number=1)
    assert (practice.status, practice.cluster_id) == (
        "submitted",
        subscribed.cluster.id,
    )
    assert practice.consent.publish


def test_open_page_cannot_agree_to_a_later_licence(subscribed, clock):
    subscribed.ask("remote care", "practices")
    idea = {"title": "Calls", "what": "Nurses call patients", "result": "Fewer visits."}
    visit(subscribed.link("call"), do="send", **idea)
    clock.advance(days=4)
    link = subscribed.link("practice")
    page = visit(link)
    with subscribed.deps.db.begin() as session:
        update_rows(session, SigRow, {"licence": "CC0-1.0"}, id=1)

    page = visit(link, do="send", **page.hidden)

    assert "CC0 1.0" in page.text
    assert subscribed.do(practices.find, number=1).consent is None
    visit(link, do="send", **page.hidden)
    assert subscribed.do(practices.find, number=1).consent.licence == "CC0-1.0"


def test_no_emails_are_sent_before_confirmation(group):
    group.invite()
    group.invite()
    assert "Who is responsible" in visit(group.link("agree")).text
    group.poll()

    assert len(group.mails()) == 1


@pytest.mark.slow
def test_only_unanswered_request_gets_one_reminder(subscribed, clock):
    subscribed.ask("First?")
    visit(subscribed.link("call"), do="send", text="Money")
    subscribed.ask("Second?")
    for _ in range(10):
        subjects = [mail["Subject"].split()[-1] for mail in subscribed.mails()]
        clock.advance(days=1)

    assert (subjects.count("First?"), subjects.count("Second?")) == (1, 2)


@pytest.mark.slow
def test_link_is_single_purpose_expiring_and_revocable(subscribed, clock):
    subscribed.ask("What helps?")
    link = subscribed.link("call")
    expired = visit(link[:-4])
    assert expired.status == 410
    for other in (link.replace("call-", "data-"), link.replace("call-1", "call-2")):
        assert visit(other)[:2] == expired[:2]
    assert "replying on their behalf" in visit(link).text

    visit(subscribed.link("settings"), do="renew")
    assert visit(link)[:2] == expired[:2]
    link = subscribed.link("call")
    assert visit(link).status == 200
    clock.advance(days=10)
    late = visit(link, do="send", text="Too late, and still mine")
    assert (late.status, "still mine" in late.text) == (410, True)
    clock.advance(days=14)
    assert visit(link)[:2] == expired[:2]


@pytest.mark.slow
def test_link_to_personal_data_expires_after_a_day(subscribed, clock):
    subscribed.poll()
    visit(subscribed.link("settings"), do="data")
    link = subscribed.link("data")

    clock.advance(hours=23)
    assert visit(link).status == 200
    clock.advance(hours=2)
    assert visit(link).status == 410


@pytest.mark.slow
def test_user_input_is_escaped_in_subject_and_page(subscribed):
    subscribed.ask("<b>Bold</b> =?utf-8?q?a=0D=0ABcc:_x?=")
    mail = subscribed.mails()[-1]

    assert "=0D=0ABcc" in mail["Subject"]
    assert "<b>" not in visit(links_in(mail)["call"]).source


@pytest.mark.slow
def test_unsubscribing_stops_emails(subscribed):
    visit(link := subscribed.link("settings"), do="nothing")
    subscribed.poll()

    assert len(subscribed.mails()) == 1
    assert visit(link).status == 410
    assert subscribed.do(subscriptions.list_subscriptions).others == []


@pytest.mark.slow
def test_guest_replies_views_and_deletes_own_data(group):
    terms = {"sponsor": str(group.cluster.id), "organisation": "Harbour hospital"}
    terms |= {"purpose": "Pharmacy", "expires_on": group.day(60)}
    group.do(
        guests.invite, values=terms | {"name": "Head Pharmacist", "email": ADDRESS}
    )
    once = {"day": group.day(9), "time": "10:00", "repeats": "once"}
    group.do(
        creation.schedule, nonce="one", values=group.do(creation.form_defaults) | once
    )
    visit(group.link("meeting"), do="maybe")
    assert ADDRESS not in visit(group.link("settings"), do="data").text

    link = group.link("data")
    assert "answer: maybe" in visit(link).text
    visit(link, do="send", name="Chief Pharmacist", may_reminders="no")
    stored = json.loads(visit(link, do="file").source)["data"]
    (person,) = stored["Slack id, name and time zone"]
    assert (person["display_name"], person["is_reminded"]) == (
        "Chief Pharmacist",
        False,
    )
    assert "secret" not in str(stored)
    assert "What will be deleted" in visit(link, do="preview").text
    assert "has been deleted" in visit(link, do="erase").text

    assert visit(link, do="erase").status == 410
    tick(group.bot)
    assert not re.search(f"Pharmac|Harbour|{ADDRESS}", str(dump(group.deps.db)))


@pytest.mark.parametrize("is_own", [True, False])
def test_subscription_is_managed_in_slack(group, slack, is_own):
    chair = slack.person("UCHAIR")
    chair.command("/sig", "mail", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "weekly digest by email"))
    (post,) = messages_with(chair, CHANNEL, "weekly digest by email")
    chair.press(post, "Subscribe" if is_own else "Add someone without Slack")
    slack.wait_until(lambda: chair.view)
    chair.fill({} if is_own else {"name": "Office", "cluster": group.cluster.key})
    chair.fill({"email": "office"})
    assert [*chair.submit().errors] == ["email"]
    chair.fill({"email": ADDRESS})
    assert chair.submit().errors == {}

    assert visit(group.link("agree")).status == 200
    chair.command("/sig", "mail", channel=CHANNEL)
    slack.wait_until(
        lambda: len(messages_with(chair, CHANNEL, "weekly digest by email")) == 2
    )
    chair.press(
        messages_with(chair, CHANNEL, "weekly digest by email")[-1], "Stop emails"
    )
    wait_for(
        lambda: (
            not (result := group.do(subscriptions.list_subscriptions)).own
            and not result.others
        )
    )


@pytest.mark.slow
def test_web_server_sets_headers_limits_and_hides_routes(group, settings, clock):
    url = settings.convenor_url
    for path in ("/", "/docs", "/slack/events"):
        assert visit(url + path).status == 404
    headers = visit(url).headers
    assert "default-src 'none'" in headers["Content-Security-Policy"]
    assert "frame-ancestors 'none'" in headers["Content-Security-Policy"]
    assert headers["Referrer-Policy"] == "no-referrer"
    assert visit(f"{url}/answer/x", text="x" * 200_000).status == 413
    statuses = [visit(f"{url}/answer/x").status for _ in range(PER_MINUTE)]

    assert statuses[-2:] == [410, 429]
    assert visit(f"{url}/healthz").status == 200
    clock.advance(minutes=1)
    assert visit(f"{url}/answer/x").status == 410


def test_doctor_checks_public_url(group, settings):
    wrong = settings.model_copy(update={"convenor_url": f"{settings.convenor_url}/no"})

    assert [check.advice for check in doctor._check_public_url(settings)] == [None]
    assert "must forward" in next(doctor._check_public_url(wrong)).advice


@pytest.mark.slow
def test_follow_up_questions_stop_after_two_unanswered(subscribed, clock):
    def questions_after(weeks):
        for _ in range(weeks):
            clock.advance(days=7)
            mails = subscribed.mails()
        return sum("practice" in links_in(mail) for mail in mails)

    subscribed.ask("remote care", "practices")
    visit(subscribed.link("call"), do="send", what="Nurses call patients")
    clock.advance(days=-clock().weekday(), hours=12 - clock().hour)  # digest day

    assert questions_after(weeks=4) == 2

    visit(subscribed.link("settings"), do="renew")
    page = visit(link := subscribed.link("practice"))
    assert "name" in page.hidden
    assert visit(link, do="send", text="Fewer visits", **page.hidden).status == 200
    assert questions_after(weeks=4) == 2 + 1 + 2  # one email has the new links


@pytest.mark.slow
@pytest.mark.parametrize(("is_on", "expected"), [(True, 1), (False, 0)])
def test_digest_setting_applies_to_email(group, clock, is_on, expected):
    group.do(subscriptions.subscribe, address=ADDRESS)
    group.do(subscriptions.confirm)
    group.do(notification_settings.set_digest, enabled=is_on)
    clock.advance(days=7 - clock().weekday(), hours=12 - clock().hour)  # digest day
    with group.deps.db.read() as session:
        own_key = directory(session, group.chair.sig.id).people[group.chair.person.id]
    add_action(group.deps.db, group.chair.sig, own_key, clock().date(), now=clock())

    subjects = [mail["Subject"] for mail in group.mails()]

    assert subjects.count("Your weekly digest") == expected


def test_choice_is_selected_from_survey_link(subscribed):
    survey = subscribed.ask("What next?", choices="R&D\nExport")
    link = subscribed.link("call")

    assert visit(link).text.count('type="radio"') == 2
    for text in ("", "Other"):
        assert visit(link, do="send", text=text).status == 422
    visit(link, do="send", text="R&D")

    (answer,) = subscribed.do(surveys.get_survey, survey_id=survey.id).answers
    assert answer.text == "R&D"
    assert 'value="R&amp;D" checked' in visit(link).source


def test_typed_address_is_in_the_invitation_form(group, slack):
    chair = slack.person("UCHAIR")
    chair.command("/sig", f"invite {ADDRESS}", channel=CHANNEL)
    slack.wait_until(lambda: chair.view)

    chair.fill({"name": "Office", "cluster": group.cluster.key})

    assert chair.submit().errors == {}
    assert visit(group.link("agree")).status == 200
