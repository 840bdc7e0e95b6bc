"""Someone who leaves can have their data deleted without joining again."""

import pytest

from life.rules import membership

pytestmark = pytest.mark.slow


def test_former_member_can_ask_for_deletion_in_words(new_group):
    with new_group() as group:
        membership.found_group(group)
        member = group.someone("editor")
        assert "/sig privacy" in member.type("/sig leave").last.reply
        member.press("Leave group")

        assert "Delete my data" in member.say("delete my data").last.reply
        member.channel = member.last.outputs[-1].channel
        assert "Delete my data" in member.type("/sig privacy").last.reply
        assert "Delete my data" in member.type("/sig delete my data").last.reply
        assert "join" in member.say("show my actions").last.reply.lower()
