"""A guest on email gets only the versions of minutes that the chair ticks them for."""

import json
from dataclasses import replace

import pytest

from bot.domain.common.permissions import Role
from bot.domain.group.models import Person
from bot.domain.meetings import Attendance
from bot.services.minutes import commands as minutes_commands
from bot.services.minutes import live, moves, restorations, withdrawals
from bot.services.minutes.notes import commands, drafts
from templates.minutes import document, preview
from templates.minutes.buttons import DraftItemRef

from support.databases import stored
from support.groups import add_caller
from support.mail.email_group import *  # noqa: F403
from support.mail.email_group import ADDRESS

pytestmark = pytest.mark.extended

PRICE = "Decision: Offer the vendor EUR 9,000"


def make_guest(group, **terms):
    values = {"role": "external", **terms}
    stored.update(group.deps.db, "membership", values, email=ADDRESS)


@pytest.fixture
def hosts(subscribed):
    make_guest(subscribed)
    return subscribed


def show(group, text):
    draft = group.do(drafts.parse, text=text, names={})
    view = group.do(drafts.store, draft=draft)
    return draft.token, preview.preview(view).content()["blocks"]


def boxes(blocks):
    ids = (block.get("block_id", "") for block in blocks)
    return [DraftItemRef.read(each).item for each in ids if each.endswith(":guest")]


def save(group, text, *, is_ticked=False):
    token, blocks = show(group, f"Minutes of M-1\n\n{text}")
    ticks = dict.fromkeys(boxes(blocks), True) if is_ticked else {}
    group.do(commands.save, token=token, ticks=ticks, compose=document.compose)


def received(group, subject="Minutes of"):
    group.deps.clock.advance(days=1)
    mails = (mail for mail in group.mails() if subject in mail["Subject"])
    return [mail.get_body(("plain",)).get_content() for mail in mails]


@pytest.mark.parametrize("step", ["correct", "circulate", "approve", "move"])
def test_unticked_guest_gets_no_version(hosts, step):
    save(hosts, PRICE)
    save(hosts, f"{PRICE}\n\nWe had coffee.")
    if step in {"circulate", "approve"}:
        hosts.do(restorations.restore, number=1, revision=1)
    record = hosts.do(live.get_record, text="1")
    version = {"number": 1, "revision": record.revision}

    if step == "circulate":
        text = {"body": record.newest.body, "takes_in": record.takes_in}
        hosts.do(minutes_commands.circulate, **version, **text)
    elif step == "approve":
        hosts.do(minutes_commands.approve, **version)
    elif step == "move":
        values = {"day": hosts.day(-9), "earlier": "stay"}
        compose = document.compose_markdown
        hosts.do(moves.move, **version, values=values, names={}, compose=compose)

    assert received(hosts) == []


def test_tick_covers_one_version_and_its_withdrawal(hosts):
    save(hosts, "Decision: Buy a van", is_ticked=True)
    assert "Buy a van" in received(hosts)[0]

    save(hosts, PRICE)
    assert len(received(hosts)) == 1

    hosts.do(withdrawals.withdraw, number=1)
    (notice,) = received(hosts, "withdrawn")
    assert "9,000" not in notice


def test_correction_does_not_quote_what_was_taken_out(hosts):
    save(hosts, "Decision: Buy a van\n\nOur limit is EUR 9,000.")
    save(hosts, "Decision: Buy a van\n\nOur limit is agreed.", is_ticked=True)

    (mail,) = received(hosts)
    assert "9,000" not in mail


def test_forgotten_guest_is_sent_the_same_minutes_once(hosts):
    for is_ticked in (False, True, True):
        save(hosts, PRICE, is_ticked=is_ticked)

    assert len(received(hosts)) == 1


def test_withdrawal_tells_an_owner_only_about_their_action(hosts):
    save(hosts, f"{PRICE}\nAction: Island Office to send a quote")
    received(hosts)

    hosts.do(withdrawals.withdraw, number=1, reason="9,000 is too much")

    (notice,) = received(hosts, "withdrawn")
    assert "Send a quote" in notice
    assert "9,000" not in notice


def test_waiting_email_is_not_sent_to_an_unticked_guest(subscribed, clock):
    clock.advance(hours=24 - clock().hour)  # into the quiet hours
    save(subscribed, PRICE)

    make_guest(subscribed)

    assert received(subscribed) == []


def test_preview_says_who_gets_the_minutes(subscribed):
    assert "emailed to Island Office" in str(show(subscribed, PRICE))

    make_guest(subscribed)
    _, blocks = show(subscribed, PRICE)

    assert "emailed to Island Office" not in str(blocks)
    (box,) = (block for block in blocks if boxes([block]))
    assert "not listed as present" in box["text"]["text"]
    assert "initial_options" not in box["accessory"]


@pytest.mark.parametrize("obstacle", ["editor", "other meetings"])
def test_tick_needs_a_leader_and_an_invitation(hosts, obstacle):
    (box,) = boxes(show(hosts, PRICE)[1])
    if obstacle == "editor":
        hosts.chair = add_caller(hosts.deps.db, hosts.chair.sig, Role.EDITOR, "UOTHER")
    else:
        make_guest(hosts, meetings=[9])

    token, blocks = show(hosts, PRICE)
    hosts.do(commands.save, token=token, ticks={box: True}, compose=document.compose)

    assert boxes(blocks) == received(hosts) == []


def test_long_preview_offers_the_guests_who_were_present_first(hosts):
    text = "\n".join(f"Decision: Pay invoice {n} {'x' * n}" for n in range(99, 130))
    view = hosts.do(drafts.store, draft=hosts.do(drafts.parse, text=text, names={}))
    guests = {str(n): Person(id=n, display_name="G" * 80) for n in range(1, 31)}
    draft = replace(view.draft, attendance=Attendance(external_present=("30",)))

    post = preview.preview(replace(view, draft=draft, email_guests=guests))

    blocks = json.dumps(post.content()["blocks"])
    assert "(guest, present)" in blocks
    assert "25 other guests" in blocks
    assert len(blocks) < 13_000
