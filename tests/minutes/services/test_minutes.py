"""Minutes use cases: versions, corrections and approval."""

import pytest

from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotFoundError,
    StaleVersionError,
)
from bot.domain.meetings import MinutesStatus
from bot.services.minutes import commands as minutes
from bot.services.minutes import live, restorations
from storage.common import outbox
from storage.minutes import records as minutes_rows

from support.factories import NOW
from support.meetings.live_meeting import make_meeting_group
from support.meetings.meeting_group import add_meeting
from support.meetings.scenarios_meetings import add_meeting_now

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    group = make_meeting_group(database)
    group.start()
    group.note("Somebody said something.")
    group.end()
    return group


def approve(group, revision=1):
    return group.do(minutes.approve, "chair", number=group.number, revision=revision)


def circulate(group):
    return group.circulate(takes_in=group.record().takes_in)


def test_each_edit_adds_version(group):
    first = group.edit("# One", revision=0).stored
    second = group.edit("# Two", revision=1).stored

    assert (first.revision, second.revision) == (1, 2)
    assert [v.body for v in group.record().versions] == ["# One", "# Two"]
    assert len(first.sha256) == 64
    assert group.record().meeting.minutes_status is MinutesStatus.DRAFT


def test_conflicting_edit_returns_both_texts(group):
    group.edit("# First", revision=0)
    group.edit("# Theirs", revision=1, name="editor")

    edited = group.edit("# Mine", revision=1)
    assert (edited.stored.body, edited.unsaved.body) == ("# Theirs", "# Mine")
    second = group.edit("# Mine", revision=edited.stored.revision)

    assert second.unsaved is None
    bodies = [v.body for v in group.record().versions]
    assert bodies == ["# First", "# Theirs", "# Mine"]


def test_repeated_save_adds_one_version(group):
    group.edit("# One", revision=0)
    group.edit("# One", revision=0)

    assert len(group.record().versions) == 1


def test_restore_adds_new_version(group):
    group.edit("# One", revision=0)
    group.edit("# Two", revision=1)

    for _ in range(2):
        group.do(restorations.restore, "chair", number=1, revision=1)

    assert [v.body for v in group.record().versions] == ["# One", "# Two", "# One"]
    with pytest.raises(NotFoundError, match="no version 9"):
        group.do(restorations.restore, "chair", number=1, revision=9)


def test_approval_requires_circulation(group):
    group.edit("# One", revision=0, takes_in=group.record().takes_in)

    with pytest.raises(
        InvalidTransitionError, match="The minutes of M-1 haven't been circulated yet"
    ):
        approve(group)
    group.circulate("# One", revision=1, takes_in=group.record().takes_in)
    record = group.record()
    result = approve(group, record.newest.revision)

    assert result.meeting.minutes_status is MinutesStatus.APPROVED
    assert result.approval.meeting is None
    assert result.approval.approved_on == NOW.date()


def test_circulating_twice_posts_once(group):
    circulate(group)
    group.circulate(revision=0, takes_in=group.record().takes_in)

    record = group.record()
    assert len(record.versions) == 1
    with group.database.read() as session:
        key = f"minutes:{record.meeting.id}:r1:circulated"
        assert outbox.by_key(session, key).recipient == "CSIG"


def test_approved_minutes_are_immutable(group):
    circulate(group)
    approve(group)

    for step in (
        lambda: group.edit("# Other", revision=1),
        lambda: group.circulate("# Other", revision=1),
        lambda: group.do(restorations.restore, "chair", number=1, revision=1),
        lambda: group.do(minutes.confirm, "member", number=1),
    ):
        with pytest.raises(InvalidTransitionError, match="approved"):
            step()
    with pytest.raises(InvalidTransitionError):
        group.note("Too late")
    assert approve(group) == group.record()


def test_approving_meeting_is_recorded(group):
    circulate(group)
    second = add_meeting_now(group.database, group.sig.id, NOW)
    group.do(live.start, "chair", text=second.ref)

    assert approve(group).approval.meeting == 2


def test_stale_revision_is_not_approved(group):
    circulate(group)
    group.edit("# Corrected", revision=1, takes_in=group.record().takes_in)

    with pytest.raises(StaleVersionError):
        approve(group)
    assert approve(group, 2).approval.revision == 2


def test_late_note_requires_recirculation(group):
    circulate(group)
    group.note("One more thing.")

    with pytest.raises(
        InvalidTransitionError,
        match="Please circulate them again so that everyone can see it",
    ):
        approve(group)


def suggest(group, text="It was Tuesday.", *, name="member", nonce="one"):
    return group.do(minutes.suggest_correction, name, number=1, nonce=nonce, text=text)


def test_corrections_block_approval_until_resolved(group):
    circulate(group)
    suggest(group)
    assert not suggest(group).is_new
    (correction,) = group.record().corrections

    with pytest.raises(InvalidTransitionError, match=r"unresolved corrections \(1\)"):
        approve(group)
    first = group.do(minutes.resolve_correction, "chair", answer_id=correction.id)
    second = group.do(minutes.resolve_correction, "chair", answer_id=correction.id)

    assert (first.is_new, second.is_new) == (True, False)
    assert approve(group).approval is not None


def test_confirmation_counts_once_per_person(group):
    circulate(group)

    for name in ("member", "member", "other"):
        group.do(minutes.confirm, name, number=1)

    assert group.record().agreed == 2


def test_feedback_requires_circulation(group):
    with pytest.raises(InvalidTransitionError, match="still being written"):
        suggest(group)
    with pytest.raises(InvalidTransitionError, match="still being written"):
        group.do(minutes.confirm, "member", number=1)


def test_feedback_requires_text_even_if_marked_circulated(group):
    meeting_id = group.record().meeting.id
    with group.database.begin() as session:
        minutes_rows.set_status(session, meeting_id, MinutesStatus.CIRCULATED)

    with pytest.raises(InvalidTransitionError, match="still being written"):
        suggest(group)
    with pytest.raises(InvalidTransitionError, match="still being written"):
        group.do(minutes.confirm, "member", number=1)


@pytest.mark.parametrize("text", ["", " \n", "x" * 2001])
def test_empty_or_overlong_correction_is_rejected(group, text):
    circulate(group)

    with pytest.raises(InvalidInputError):
        suggest(group, text)


def test_uninvited_guest_cannot_read_minutes(group):
    circulate(group)

    with pytest.raises(NotFoundError, match="invited"):
        group.record("guest")
    with pytest.raises(NotFoundError, match="invited"):
        group.do(minutes.confirm, "guest", number=1)


def test_running_meeting_allows_draft_but_not_circulation(database):
    group = make_meeting_group(database)
    group.start()
    group.edit("# So far", revision=0)

    with pytest.raises(InvalidTransitionError, match="End it first with /meeting end"):
        group.circulate("# So far", revision=1)


def test_future_meeting_has_no_minutes(database):
    group = make_meeting_group(database, meeting=False)
    later = add_meeting(database, group.sig.id)

    with pytest.raises(InvalidTransitionError, match="hasn't taken place yet"):
        group.do(minutes.get_for_edit, "chair", number=later.number)
    with pytest.raises(NotFoundError, match="No meeting has taken place"):
        group.do(live.get_record, "chair")
