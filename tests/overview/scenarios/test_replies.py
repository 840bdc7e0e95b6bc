"""Replies arrive even when Slack is slow, drops requests or repeats them."""

import pytest

from support.slack.forms import messages_with, open_more_questions, share_practice

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


class ExpiredUrls(dict):
    """Response URLs that expire immediately."""

    def get(self, *_):
        return None


def test_expired_trigger_asks_to_try_again(slack, convenor):
    slack.site.triggers.lifetime = 0
    member = slack.person("UMEMBER")

    member.command("/practice", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "open the form in time"))

    assert member.view is None


@pytest.mark.slow
def test_duplicate_click_opens_one_modal_without_error(slack, convenor):
    member = slack.person("UMEMBER")
    share_practice(slack, member, channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "has been submitted"))
    slack.faults.duplicate_next()

    member.press(messages_with(member, CHANNEL, "has been submitted")[0], "Read")
    slack.wait_until(lambda: member.view is not None)
    slack.wait_until(lambda: any(c.error for c in slack.calls))

    assert [c.error for c in slack.calls if c.error] == ["exchanged_trigger_id"]
    assert messages_with(member, CHANNEL, "went wrong") == []


@pytest.mark.parametrize("refused", [(), ("chat.postEphemeral",)])
def test_expired_response_url_falls_back_to_other_delivery(slack, convenor, refused):
    slack.site.response_urls = ExpiredUrls()
    slack.installation.methods_off.update(refused)
    member = slack.person("UMEMBER")

    member.command("/practice", "list", channel=CHANNEL)
    slack.wait_until(
        lambda: (
            messages_with(member, CHANNEL, "No one has shared a practice yet")
            or member.direct_messages()
        )
    )

    assert bool(member.direct_messages()) is bool(refused)
    assert all(message.ephemeral for message in member.messages(CHANNEL))


@pytest.mark.slow
def test_list_pages_are_replaced_in_place(slack, convenor):
    member = slack.person("UMEMBER")
    for _ in range(16):
        share_practice(slack, member, channel=CHANNEL)
    member.command("/practice", "list", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "16 practices*, 1 to 10"))

    member.press(messages_with(member, CHANNEL, "16 practices*, 1 to 10")[0], "Next")
    slack.wait_until(lambda: messages_with(member, CHANNEL, "16 practices*, 11 to 16"))

    assert messages_with(member, CHANNEL, "1 to 10") == []


@pytest.mark.slow
def test_long_practice_is_readable_in_full(slack, convenor):
    member = slack.person("UMEMBER")
    long = {"description": "&" * 1490 + " finally"}
    share_practice(slack, member, channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "has been submitted"))
    member.command("/practice", "edit P-1", channel=CHANNEL)
    slack.wait_until(lambda: member.view is not None)
    open_more_questions(slack, member)
    member.fill(long)
    assert member.submit().errors == {}
    assert member.submit().errors == {}

    member.command("/practice", "show P-1", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "P-1 Remote"))
    member.press(messages_with(member, CHANNEL, "P-1 Remote")[0], "Read in full")
    slack.wait_until(lambda: member.view is not None)

    assert "finally" not in str(messages_with(member, CHANNEL, "P-1 Remote")[0].blocks)
    assert "finally" in str(member.view["blocks"])
