"""Comment periods, cluster positions, late comments and replies."""

from datetime import timedelta

import pytest

from bot.domain.common.errors import (
    InvalidInputError,
    NotAllowedError,
    StaleVersionError,
)
from bot.domain.common.outbox import MessageState
from bot.domain.whitepaper.states import CommentState
from bot.services.whitepaper import comments


def add_comment(group, user, text="I agree.", key="analysis", nonce=None, **values):
    return group.do(
        comments.add_comment,
        user,
        section_id=group.section(key).id,
        nonce=nonce or f"{user} {text} {key}",
        values={"text": text} | values,
    )


def open_period(group, days=14, nonce="w", **values):
    until = (group.clock() + timedelta(days=days)).date()
    return group.do(
        comments.open_period,
        "chair",
        nonce=nonce,
        values={"until": until.isoformat()} | values,
    )


def save_position(group, user, text, *, version, consolidates=()):
    return group.do(
        comments.save_position,
        user,
        section_id=group.section("analysis").id,
        version=version,
        values={"text": text, "consolidates": list(consolidates)},
    )


def comments_for(group, user, key="analysis"):
    return group.do(comments.section_comments, user, name=key)


def texts(view):
    return [entry.comment.text for entry in view.entries]


def test_period_is_announced_once_with_reminder(group):
    period = open_period(group)
    repeated = open_period(group)

    announcement = group.message(f"comments_opened:{period.id}")
    reminder = group.message(f"comments_reminder:{period.id}")
    assert repeated == period
    assert (announcement.recipient, announcement.due_at) == ("CSIG", group.clock())
    assert reminder.due_at == period.closes_at - timedelta(days=2)
    assert comments.load_period_notice(group.database, reminder).period == period


def test_invalid_closing_date_is_rejected(group):
    for values in ({"until": "2020-01-01"}, {"until": ""}, {"until": "soon"}):
        with pytest.raises(InvalidInputError) as error:
            group.do(comments.open_period, "chair", nonce="w", values=values)

        assert set(error.value.fields) == {"until"}


def test_ending_period_early_cancels_reminder(group):
    period = open_period(group)

    group.elapsed = timedelta(hours=1)
    group.do(comments.end_period, "chair", period_id=period.id)

    reminder = group.message(f"comments_reminder:{period.id}")
    assert reminder.state is MessageState.CANCELLED
    assert comments.load_period_notice(group.database, reminder) is None
    assert add_comment(group, "member").is_late


def test_late_comment_is_deferred(group):
    open_period(group, days=3)
    in_time = add_comment(group, "member", "In time.")
    group.elapsed = timedelta(days=5)

    late = add_comment(group, "member", "Too late.")

    assert (in_time.is_late, in_time.state) == (False, CommentState.OPEN)
    assert (late.is_late, late.state) == (True, CommentState.KEPT)


def test_next_period_reopens_unanswered_late_comments(group):
    open_period(group, days=3)
    group.elapsed = timedelta(days=5)
    late = add_comment(group, "member", "Late.")
    answered = add_comment(group, "member", "Settled.")
    values = {"state": "kept", "answer": "Not this year."}
    group.do(
        comments.save_reply, "editor", comment_id=answered.id, version=1, values=values
    )

    open_period(group, nonce="next")

    states = {
        entry.comment.id: entry.comment.state
        for entry in comments_for(group, "editor").entries
    }
    assert states == {late.id: CommentState.OPEN, answered.id: CommentState.KEPT}


def test_period_covers_only_its_sections(group):
    open_period(group, days=3, sections=["introduction"])
    group.elapsed = timedelta(days=5)

    assert not add_comment(group, "member").is_late
    assert add_comment(group, "member", key="introduction").is_late


def test_duplicate_submission_adds_one_comment(group):
    for _ in range(2):
        add_comment(group, "member", nonce="n")

    assert texts(comments_for(group, "editor")) == ["I agree."]


def test_comment_needs_text_or_proposal(group):
    with pytest.raises(InvalidInputError) as error:
        add_comment(group, "member", " ")
    add_comment(group, "member", "", proposal="Better words.")

    assert set(error.value.fields) == {"text"}
    assert comments_for(group, "editor").entries[0].comment.proposal == "Better words."


def test_members_see_own_clusters_comments_and_all_positions(group):
    add_comment(group, "member", "Mine.")
    add_comment(group, "other", "Theirs.")
    save_position(group, "other", "Our position.", version=1)

    assert texts(comments_for(group, "colleague")) == ["Mine.", "Our position."]
    assert texts(comments_for(group, "editor")) == ["Mine.", "Theirs.", "Our position."]
    assert [entry.author for entry in comments_for(group, "editor").entries] == [
        "Cluster EE (member)",
        "Cluster PT (member)",
        "Cluster PT",
    ]


def test_cluster_has_one_position_with_consolidated_comments(group):
    open_period(group)
    first = add_comment(group, "member", "One.")
    second = add_comment(group, "colleague", "Two.")

    form = group.do(comments.position, "member", name="analysis")
    saved = save_position(
        group, "member", "Both.", version=1, consolidates=[str(first.id)]
    )
    stale = save_position(group, "colleague", "Other words.", version=1)

    assert [entry.comment.id for entry in form.colleagues] == [first.id, second.id]
    assert saved.comment.consolidates == (first.id,)
    assert (stale.unsaved.text, stale.comment.text) == ("Other words.", "Both.")
    save_position(group, "colleague", "Other words.", version=stale.comment.version)
    assert texts(comments_for(group, "other")) == ["Other words."]


def test_position_rejects_unknown_comment(group):
    with pytest.raises(InvalidInputError, match="Please select from the list"):
        save_position(group, "member", "Ours.", version=1, consolidates=["999"])


def test_member_without_cluster_has_no_position(group):
    with pytest.raises(
        InvalidInputError,
        match=(
            "You don't represent a cluster in this group, so you can't submit a "
            "position"
        ),
    ):
        group.do(comments.position, "editor", name="analysis")


def test_reply_notifies_author_privately(group):
    comment = add_comment(group, "member")
    values = {"state": "accepted", "answer": "Yes, in the second paragraph."}

    answered = group.do(
        comments.save_reply, "editor", comment_id=comment.id, version=1, values=values
    )
    with pytest.raises(StaleVersionError):
        group.do(
            comments.save_reply,
            "chair",
            comment_id=comment.id,
            version=1,
            values={"state": "declined"},
        )

    message = group.message(f"comment:{comment.id}:v{answered.version}:answered")
    notice = comments.load_reply_notice(group.database, message)
    assert message.recipient == "UMEMBER"
    assert (notice.section, notice.comment.answer) == (
        "Cross-cutting analysis",
        "Yes, in the second paragraph.",
    )


def test_member_cannot_reply(group):
    comment = add_comment(group, "member")

    with pytest.raises(NotAllowedError):
        group.do(
            comments.save_reply,
            "other",
            comment_id=comment.id,
            version=1,
            values={"state": "declined"},
        )


def test_overview_counts_only_visible_comments(group):
    open_period(group)
    add_comment(group, "member")

    for user, expected in (("editor", 1), ("other", 0)):
        view = group.do(comments.overview, user)
        counts = {stored.section.key: count for stored, count, _ in view.sections}
        assert counts["analysis"] == expected
    assert view.periods[0].is_open(group.clock())
