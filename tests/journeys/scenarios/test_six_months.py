"""The messages that nobody asked for, over six months of monthly meetings.

Each month, the chair reminds the clusters to reply and posts minutes with actions that
are due in two weeks. There is a survey each quarter. Run with ``-s`` to see the counts.
"""

import threading
from collections import Counter, defaultdict
from contextlib import closing
from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.delivery.worker import OutboxWorker
from bot.features.registry import UPDATES
from bot.playground.workspace import direct_id
from storage.common.database import open_database

from support.meetings.months import CHANNEL, received
from support.slack.lasting import as_posted, check_current

MEETING_DAYS = ("01-12", "02-09", "03-09", "04-13", "05-11", "06-08")
MEMBERS = ("Bruno", "Clara", "David")
TASKS = (
    *("send the slides", "draft a budget", "book the room", "invite the ministry"),
    *(
        "update the website",
        "collect the logos",
        "translate the flyer",
        "call Brussels",
    ),
    *("order the catering", "find a speaker", "check the licence", "print the badges"),
)
MORNING = (9,)
# Messages a month, without those about the reader's own actions, which have these keys.
MEMBERS_AIM = 4
CHAIRS_AIM = 6
OWN_WORK = ("action:", "due:")
PRACTICES = (
    "Vouchers for hospital pilots",
    "Digital discharge letters",
    "Video visits for wound care",
    "A test lab for apps",
    "Shared data stewards",
    "Remote heart checks",
)
TOPICS = ("procurement", "skills", "funding", "privacy", "exports", "standards")


def notes(month, day):
    due = day + timedelta(weeks=2)
    actions = [
        f"- {MEMBERS[number % 3]} to {TASKS[number]} by {due.day} {due:%B}"
        for number in (2 * month, 2 * month + 1)
    ]
    head = f"Monthly call, {day.day} {day:%B %Y}\nPresent: Anna, Bruno, Clara, David"
    return "\n".join(
        (head, "", f"Decision: We have {month + 3} themes.", "", "Actions:", *actions)
    )


def send_survey(months):
    months.chair.command("/sig", "ask Which events will you attend?", channel=CHANNEL)
    months.submit(months.chair, "call_new", {})
    months.submit(months.chair, "call_send", {})


def reply_to_invitation(months, ref):
    bruno = months.bruno
    bruno.command("/meeting", "next", channel=CHANNEL)
    card = months.stage.ephemeral(bruno, ref, "Attending")
    before = str(bruno.messages(CHANNEL))
    bruno.press(card, "Attending")
    # The answer must arrive before the clock moves on and its URL expires.
    months.slack.wait_until(lambda: str(bruno.messages(CHANNEL)) != before)


@pytest.mark.slow
@pytest.mark.timeout(600)
def test_direct_messages_per_month(months):
    """Nobody presses *Done*, and only Bruno replies to the invitations."""
    months.set_up()
    for month, text in enumerate(MEETING_DAYS):
        day = date.fromisoformat(f"2027-{text}")
        ref = f"M-{month + 1}"
        months.run_until(str(day - timedelta(days=14)), MORNING)
        reply_to_invitation(months, ref)
        months.run_until(str(day - timedelta(days=6)), MORNING)
        months.remind()
        months.run_until(str(day + timedelta(days=1)), MORNING)
        months.send_notes(notes(month, day), ref)
        if month % 3 == 1:
            send_survey(months)
    months.run_until("2027-07-04", MORNING)

    per_month = {}
    for person in months.people[:4]:
        keys = [key for _, key, _ in received(person) if not key.startswith(OWN_WORK)]
        per_month[person.id] = len(keys) / len(MEETING_DAYS)
        kinds = dict(Counter(key.partition(":")[0] for key in keys))
        print(person.user.real_name, f"{per_month[person.id]:.1f} a month", kinds)  # noqa: T201
    templates = [key for _, key, _ in received(months.chair) if ":template:" in key]
    assert len(templates) == len(MEETING_DAYS)
    assert per_month.pop(months.chair.id) <= CHAIRS_AIM
    assert max(per_month.values()) <= MEMBERS_AIM

    def mentions(person, task):
        posted = as_posted(months.slack, direct_id(person.id))
        return [m for m in posted if task in str(m).lower()]

    questions = [m for m in mentions(months.bruno, TASKS[0]) if "be dropped?" in str(m)]
    assert len(questions) == 1
    assert mentions(months.chair, TASKS[0])[-1]["ts"] > questions[0]["ts"]
    check_nothing_slips(months)


def check_nothing_slips(months):
    """Each action is mentioned on its due day, and in good time before each meeting."""
    meetings = [date.fromisoformat(f"2027-{text}") for text in MEETING_DAYS]
    sent = months.rows(
        "SELECT ts, substr(due_at, 1, 10) FROM outbox WHERE ts IS NOT NULL"
    )
    day_of = {ts: date.fromisoformat(day) for ts, day in sent}
    for number, task in enumerate(TASKS):
        posted = as_posted(months.slack, direct_id(f"U{MEMBERS[number % 3].upper()}"))
        days = {
            day_of[each["ts"]] for each in posted if task.lower() in str(each).lower()
        }
        due = meetings[number // 2] + timedelta(weeks=2)
        assert due in days, task
        for meeting in (each for each in meetings if each > due):
            # They meet on Tuesdays; a holiday brings the reminder forward.
            assert any(6 <= (meeting - day).days <= 8 for day in days), (task, meeting)


@pytest.fixture(autouse=True)
def one_sender(monkeypatch):
    """Take turns with the bot's worker, or each could send half of a joined message."""
    lock = threading.Lock()
    deliver = OutboxWorker.deliver_due

    def deliver_in_turn(worker, *args):
        with lock:
            return deliver(worker, *args)

    monkeypatch.setattr(OutboxWorker, "deliver_due", deliver_in_turn)


def ordinary_notes(month, day):
    """Return notes with five new actions, which close those left from last month."""
    due = day + timedelta(weeks=2)
    tasks = (
        f"Bruno to {TASKS[2 * month]}",
        f"Bruno to {TASKS[2 * month + 1]}",
        f"Clara to summarise {TOPICS[month]}",
        f"Anna to present {TOPICS[month - 2]}",
        f"{'David' if month % 2 else 'Olga'} to research {TOPICS[month - 4]}",
    )
    left = (5 * month - 3, 5 * month - 2, 5 * month) if month else ()
    lines = (
        f"Monthly call, {day.day} {day:%B %Y}",
        "Present: Anna, Bruno, Clara, David, Olga\n",
        *(f"A-{number} done" for number in left),
        f"\nDecision: We have {month + 3} themes.\n\nActions:",
        *(f"- {task} by {due.day} {due:%B}" for task in tasks),
    )
    return "\n".join(lines)


def share_practice(months, author, title):
    author.command("/practice", "", channel=CHANNEL)
    values = {
        "title": title,
        "what": f"{title} since 2025.",
        "where": "Portugal",
        "result": "14 pilots in two years.",
        "publish": "publish",
    }
    months.submit(author, "practice_idea", values)
    months.stage.message(author, title, "has been submitted")


def finish_action(months, owner, number):
    owner.command("/action", f"done A-{number}", channel=CHANNEL)
    months.stage.ephemeral(owner, f"A-{number} is done")


def play_ordinary_month(months, month, day):
    def run_until(days):
        months.run_until(str(day + timedelta(days=days)), MORNING)

    ref = f"M-{month + 1}"
    run_until(-7)
    reply_to_invitation(months, ref)
    months.answer_email("meeting", "yes")
    run_until(-6)
    months.remind()
    run_until(0)
    start = datetime.combine(day, time(13, 50), ZoneInfo("Europe/Brussels"))
    months.clock.moment = start.astimezone(UTC)
    run_until(1)
    months.send_notes(ordinary_notes(month, day), ref)
    if month % 3 == 1:
        send_survey(months)
    run_until(2)
    author = months.clara if month % 2 else months.bruno
    share_practice(months, author, PRACTICES[month])
    run_until(7)
    months.chair.command("/practice", f"accept P-{month + 1}", channel=CHANNEL)
    months.direct_message(author, f"P-{month + 1}", "has been accepted")
    run_until(14)
    finish_action(months, months.bruno, 5 * month + 1)
    finish_action(months, months.chair, 5 * month + 4)
    months.settle()
    with closing(open_database(f"sqlite:///{months.stage.folder}/convenor.db")) as db:
        check_current(db, months.slack.workspace, months.clock())


def sent_by_kind(months):
    """Count each recipient's messages, without edits, threads and own actions."""
    rows = months.rows(
        "SELECT key, recipient, kind, ts, thread_key FROM outbox "
        "WHERE state = 'sent' AND kind != 'reply' ORDER BY id"
    )
    counts = defaultdict(Counter)
    seen = set()
    for key, address, kind, ts, parent in rows:
        recipient = address.removeprefix("file:")
        is_in_thread = recipient == CHANNEL and parent and kind != "call_files"
        is_own = recipient != CHANNEL and key.startswith(OWN_WORK)
        if not (kind in UPDATES or is_own or is_in_thread or (recipient, ts) in seen):
            counts[recipient.partition(":")[0]][kind] += 1
        seen.add((recipient, ts))
    return counts


@pytest.mark.slow
@pytest.mark.timeout(600)
def test_messages_of_an_ordinary_group(months):
    """Bruno has two actions a month, and Olga takes part by email.

    Both reply to invitations. Bruno and the chair each finish an action on its due
    date; the others are reported done at the next meeting. Bruno and Clara take turns
    to share a practice, which the chair accepts five days later. Nobody answers the
    surveys.
    """
    months.set_up()
    months.add_email_member("Olga Outside")
    for month, text in enumerate(MEETING_DAYS):
        play_ordinary_month(months, month, date.fromisoformat(f"2027-{text}"))
    months.run_until("2027-06-28", MORNING)

    counts = sent_by_kind(months)
    per_month = {}
    for recipient, kinds in counts.items():
        per_month[recipient] = kinds.total() / len(MEETING_DAYS)
        print(recipient, f"{per_month[recipient]:.1f} a month", dict(kinds))  # noqa: T201
    assert counts[CHANNEL]["meeting_announced"] == len(MEETING_DAYS)
    assert counts[CHANNEL]["meeting_reminder"] == 2 * len(MEETING_DAYS)
    assert per_month.pop(CHANNEL) <= 6
    assert per_month.pop(months.chair.id) <= CHAIRS_AIM
    assert max(per_month.values()) <= MEMBERS_AIM
