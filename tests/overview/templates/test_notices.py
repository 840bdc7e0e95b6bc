"""Notices to the chair about undelivered messages."""

import re
from datetime import UTC, datetime

import pytest

from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.playground import validation as playground_validation
from templates.common import notices

CODES = [*sorted(notices._REASONS), "fatal_error", "as_user_not_supported"]


def make_message(kind=MessageKind.PRACTICE_SUBMITTED, recipient="CSIG"):
    return OutboxMessage(
        key="k",
        kind=kind,
        sig_id=1,
        object_id=1,
        recipient=recipient,
        due_at=datetime(2026, 11, 21, tzinfo=UTC),
    )


def notice_text(reason, *args, more=()):
    post = notices.delivery_failed(make_message(*args), *more, reason=reason)
    playground_validation.check_message(post.arguments())
    return post.text


@pytest.mark.extended
@pytest.mark.parametrize("code", CODES)
def test_notice_shows_no_internal_codes(code):
    for kind in MessageKind:
        text = notice_text(code, kind)

        assert not re.search(r"[a-z]_[a-z]", text)
        assert text.startswith("A message ")
        assert re.search(r"couldn't be delivered: [^.]+\. [A-Z][^.]+", text)


def test_notice_gives_subject_reason_and_remedy():
    assert notice_text("not_in_channel") == (
        "A message about a practice to the channel couldn't be delivered: I'm not "
        "in the channel. Type /invite @Convenor in that channel."
    )
    assert notice_text(
        "user_disabled", MessageKind.PRACTICE_SUBMITTED, "UGONE"
    ).startswith(
        "A message about a practice to a member couldn't be delivered: the account "
        "has been deactivated. Check /sig members"
    )
    assert "whether it was posted. Please tell your Convenor" in notice_text(
        "I cannot find out whether it was posted"
    )


def test_several_failures_are_counted_by_subject():
    more = [
        make_message(MessageKind.MEETING_MOVED),
        make_message(MessageKind.MEETING_FILE, "file:CSIG"),
        make_message(MessageKind.MEETING_REMINDER, "UMEMBER"),
    ]

    assert notice_text("not_in_channel", more=more) == (
        "4 messages couldn't be delivered: I'm not in the channel. Type /invite "
        "@Convenor in that channel.\n• 2 about a meeting to the channel"
        "\n• 1 about a practice to the channel\n• 1 about a meeting to a member"
    )


def test_long_list_of_subjects_is_truncated():
    more = [make_message(kind) for kind in MessageKind]

    text = notice_text("not_in_channel", more=more)

    assert text.count("\n") == 6
    assert text.endswith("and others; /sig status lists the most recent")
