"""Content and recipients of email invitations."""

import pytest

from bot.domain.common.outbox import MessageState

from support.groups import remove_membership
from support.mail.mail_server import FROM, calendar_of, outbox_states
from support.meetings.calendar_client import CalendarClient, instants
from support.meetings.calendar_group import Clock, in_days

pytestmark = pytest.mark.extended


def test_invitation_has_text_and_calendar_parts(group, worker, smtp):
    group.guest()
    meeting = group.schedule(title="Grüße, 健康 & <b>Ω</b>")

    worker.deliver_due()
    worker.deliver_due()

    (mail,) = smtp.read()
    assert smtp.mails[0].rcpt_tos == ["guest@example.eu"]
    assert smtp.mails[0].mail_from == FROM
    assert mail["From"] == "Digital health <group@example.eu>"
    assert mail["To"] == "guest@example.eu"
    assert mail["Subject"] == (
        "[Digital health] "
        "Invitation: Grüße, 健康 & <b>Ω</b>, 1 December 2026, 14:00 Brussels time"
    )
    assert mail["Auto-Submitted"] == "auto-generated"
    assert mail["Message-ID"].endswith("@example.eu>")
    assert mail.get_content_type() == "multipart/alternative"
    body, part = mail.iter_parts()
    assert "Join: https://meet.example.eu/room" in body.get_content()
    assert part.get_content_type() == "text/calendar"
    assert part["Content-Type"].params["method"] == "REQUEST"
    data = part.get_payload(decode=True)
    assert instants(data) == [(meeting.starts_at, meeting.ends_at)]
    text = data.decode().replace("\r\n ", "")
    assert "ATTENDEE;PARTSTAT=NEEDS-ACTION;ROLE=REQ-PARTICIPANT" in text
    assert ":mailto:guest@example.eu" in text
    assert outbox_states(group.database) == [(MessageState.SENT, None)]


@pytest.mark.slow
def test_update_and_cancellation_reuse_uid(group, worker, smtp, clock):
    group.guest()
    meeting = group.schedule()
    worker.deliver_due()
    clock.advance(hours=1)
    group.move(meeting, in_days(12))
    worker.deliver_due()
    clock.advance(hours=1)
    group.cancel(meeting)
    worker.deliver_due()

    client = CalendarClient()
    mails = smtp.read()
    event_counts = []
    for mail in mails:
        client.receive(calendar_of(mail).get_payload(decode=True))
        event_counts.append(len(client.start_times))

    assert event_counts == [1, 1, 0]
    assert len(client.entries) == 1
    subjects = [mail["Subject"].strip().partition(":")[0] for mail in mails]
    assert subjects == ["[Digital health] Invitation", "Updated", "Cancelled"]
    assert calendar_of(mails[2])["Content-Type"].params["method"] == "CANCEL"
    assert len({mail["Message-ID"] for mail in mails}) == 3


def test_meeting_cancelled_before_delivery_sends_nothing(group, worker, smtp):
    group.guest()
    meeting = group.schedule()
    group.cancel(meeting)

    worker.deliver_due()

    assert smtp.mails == []
    assert [state for state, _ in outbox_states(group.database)] == [
        MessageState.CANCELLED,
        MessageState.CANCELLED,
    ]


@pytest.mark.parametrize(
    "terms",
    [
        pytest.param({"meetings": (99,)}, id="invited to another meeting"),
        pytest.param({"expires_on": Clock().moment.date()}, id="over the day after"),
    ],
)
def test_guest_without_access_gets_no_email(group, worker, smtp, clock, terms):
    group.guest(**terms)
    clock.advance(days=1)

    group.schedule()
    worker.deliver_due()

    assert smtp.mails == []


def test_removed_guest_gets_no_email(group, worker, smtp):
    person = group.guest()
    group.schedule()
    with group.database.begin() as session:
        remove_membership(session, group.sig.id, person.id)

    worker.deliver_due()

    assert smtp.mails == []
    assert outbox_states(group.database)[0][0] is MessageState.CANCELLED


def test_email_is_cancelled_without_mail_server(group, make_worker):
    group.guest()
    group.schedule()

    make_worker(None).deliver_due()

    assert outbox_states(group.database)[0][0] is MessageState.CANCELLED


@pytest.mark.parametrize(
    "hostile",
    [
        "x\r\nBcc: everybody@example.eu",
        "x\nSubject: other\n\nbody",
        "x\u2028Bcc: a@b.eu",
        '"=?utf-8?q?x?= ' * 40,
        "\x00\x0b\x85",
        "界" * 3000,
    ],
)
def test_user_input_cannot_inject_headers(group, worker, smtp, hostile):
    group.guest()
    group.schedule(title=hostile, place=hostile, join_url="https://a.eu/" + hostile)

    worker.deliver_due()

    (mail,) = smtp.read()
    assert sorted(mail.keys()) == [
        *("Auto-Submitted", "Content-Type", "Date", "From", "MIME-Version"),
        *("Message-ID", "Subject", "To"),
    ]
    assert smtp.mails[0].rcpt_tos == ["guest@example.eu"]
    assert instants(calendar_of(mail).get_payload(decode=True))


def test_text_has_the_agenda_and_says_how_to_reply(group, worker, smtp):
    group.guest()
    meeting = group.schedule()
    group.put_on_agenda(meeting, "Vouchers")
    group.put_on_agenda(meeting, "Only proposed", by="UMEMBER")

    worker.deliver_due()

    body, calendar = (part.get_content() for part in smtp.read()[0].iter_parts())
    calendar = calendar.replace("\r\n ", "")
    for text in (body, calendar):
        assert "1. Vouchers (10 min)" in text
        assert "Only proposed" not in text
        assert "doesn't tell the group" in text
    assert "tell the person who invited you" in body
    assert "RSVP=FALSE" in calendar


def test_first_email_about_a_changed_meeting_is_an_invitation(group, worker, smtp):
    group.guest()
    group.move(group.schedule(), in_days(12))

    worker.deliver_due()

    (mail,) = smtp.read()
    assert "Invitation: " in mail["Subject"]
