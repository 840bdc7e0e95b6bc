"""A member without Slack gets the minutes, and hears of their withdrawal."""

from bot.services.minutes import withdrawals
from bot.services.minutes.notes import commands, drafts
from templates.minutes import document

from support.email_group import *  # noqa: F403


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
    assert any("withdrawn" in mail["Subject"] for mail in subscribed.mails())
