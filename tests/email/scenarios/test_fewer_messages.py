"""What belongs together arrives in one email or one post."""

import pytest

from bot.services.minutes.notes import commands, drafts
from bot.services.scheduling import agendas, creation
from templates.minutes import document

from support.clocks import tick
from support.mail.email_group import *  # noqa: F403
from support.mail.email_group import CHANNEL
from support.processes import wait_for
from support.slack.forms import messages_with

pytestmark = pytest.mark.extended


def test_minutes_and_new_actions_share_an_email(subscribed, smtp):
    text = "Decision: Buy a van\nAction: Island Office to book the room"
    draft = subscribed.do(drafts.parse, text=text, names={})
    subscribed.do(drafts.store, draft=draft)
    subscribed.do(commands.save, token=draft.token, compose=document.compose)

    subscribed.bot._mail_worker.wake()
    wait_for(lambda: smtp.read()[-1]["Subject"].startswith("Minutes of"))

    _consent, mail = subscribed.mails()
    assert "Mark this action as done" in mail.get_body(("plain",)).get_content()
    (attachment,) = mail.iter_attachments()
    assert attachment.get_content().startswith(b"%PDF")


def test_invitation_is_updated_with_the_agenda(group, slack, clock):
    values = group.do(creation.form_defaults) | {"day": group.day(6), "time": "10:00"}
    group.do(creation.schedule, nonce="m", values=values)
    tick(group.bot)

    item = {"title": "Licence", "minutes": "10", "kind": "discussion"}
    group.do(agendas.propose, number=1, nonce="a", values=item)
    clock.advance(minutes=1)
    tick(group.bot)

    (post,) = messages_with(slack.person("UMEMBER"), CHANNEL, "Upcoming meeting")
    assert "Licence" in str(post.blocks)
