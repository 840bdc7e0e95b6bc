"""A member without Slack gets the minutes, and hears of their withdrawal."""

import pytest

from bot.services.minutes import restorations, withdrawals
from bot.services.minutes.notes import commands, drafts
from templates.minutes import document

from support.databases import stored
from support.mail.email_group import *  # noqa: F403
from support.mail.email_group import ADDRESS

pytestmark = pytest.mark.extended


def test_minutes_are_emailed_as_a_pdf(subscribed, clock):
    draft = subscribed.do(drafts.parse, text="Decision: Buy a van", names={})
    subscribed.do(drafts.store, draft=draft)
    subscribed.do(commands.save, token=draft.token, compose=document.compose)
    clock.advance(days=1)

    (mail,) = (m for m in subscribed.mails() if m["Subject"].startswith("Minutes of"))

    assert "Buy a van" in mail.get_body(("plain",)).get_content()
    (attachment,) = mail.iter_attachments()
    assert attachment.get_content().startswith(b"%PDF")
    subscribed.do(withdrawals.withdraw, number=1)
    (mail,) = (m for m in subscribed.mails() if "withdrawn" in m["Subject"])
    assert "Buy a van: withdrawn" in mail.get_body(("plain",)).get_content()


def test_delayed_email_has_the_last_version_that_was_circulated(subscribed, clock):
    for fee in (200, 250):
        draft = subscribed.do(drafts.parse, text=f"Decision: Charge {fee}", names={})
        subscribed.do(drafts.store, draft=draft)
        subscribed.do(commands.save, token=draft.token, compose=document.compose)
    subscribed.do(restorations.restore, number=1, revision=1)
    clock.advance(days=1)

    (mail,) = (m for m in subscribed.mails() if m["Subject"].startswith("Minutes of"))

    assert "version 2" in mail["Subject"]


def test_guest_gets_only_the_minutes_of_their_meetings(subscribed, clock):
    guest = {"role": "external", "meetings": [9]}
    stored.update(subscribed.deps.db, "membership", guest, email=ADDRESS)
    draft = subscribed.do(drafts.parse, text="Decision: Buy a van", names={})
    subscribed.do(drafts.store, draft=draft)

    subscribed.do(commands.save, token=draft.token, compose=document.compose)

    assert not stored.messages(subscribed.deps.db, "minutes_email")
