"""Outbox keys are stored, so each type must read and write exactly these strings."""

import re
from datetime import UTC, date, datetime
from zoneinfo import ZoneInfo

import pytest

from bot.domain.actions.keys import (
    ActionChangeKey,
    ActionNudgeKey,
    ActionReminderKey,
    DigestKey,
    DueByMeetingKey,
    DueDatesToMoveKey,
)
from bot.domain.actions.rules import ActionChange
from bot.domain.actions.statements import ReplacedBy
from bot.domain.common.keys import GreetingKey, RefreshKey
from bot.domain.common.outbox import MessageKind, MessageSubject, subject_of
from bot.domain.common.permissions import Role
from bot.domain.common.references import RecordKind
from bot.domain.common.typed_keys import TypedKey
from bot.domain.group.keys import (
    ChairChangeKey,
    ClaimKey,
    ClusterProposalKey,
    DepartureKey,
    EmailKey,
    ExpiryWarningKey,
    NotReachedKey,
    ReplacedVoteKey,
    RoleChangeKey,
)
from bot.domain.group.mailboxes import LinkPurpose
from bot.domain.meetings.keys import (
    CalendarKey,
    ReminderKey,
    RsvpRefreshKey,
    reminder_minutes_of,
)
from bot.domain.minutes.ancestry import MovedFrom, MovedTo, Restored
from bot.domain.minutes.keys import CirculatedKey, ForwardedNotesKey, WithdrawalKey
from bot.domain.overview.keys import DowntimeKey, ErasureReviewKey
from bot.domain.practices.keys import ApprovalsKey, RevisionNoticeKey
from bot.domain.recommendations.log_entries import AdoptionEntry, ReopeningEntry
from bot.domain.scheduling.keys import SupersededKey
from bot.domain.whitepaper.keys import (
    ForwardedCommentKey,
    ImportDecisionKey,
    PublicationKey,
    SelectionKey,
)

from support.paths import ROOT

REMINDER = "meeting:18:reminder:20160:2026-12-07T09:00Z"
ANNOUNCEMENT = "meeting:20:meeting_moved:1:channel"
KEYS = {
    "R-3 is adopted: Vouchers: a pilot": AdoptionEntry(
        number=3, title="Vouchers: a pilot"
    ),
    "R-3 is reopened: Vouchers": ReopeningEntry(number=3, title="Vouchers"),
    "They belong to M-2, and have been moved there.": MovedTo(number=2),
    "From the minutes of M-1": MovedFrom(number=1),
    "Restored from version 4": Restored(revision=4),
    "Continues as A-4.": ReplacedBy(number=4),
    "greeting:T1:C2": GreetingKey(team_id="T1", channel_id="C2"),
    "due:1:2026-12-15:10": DueByMeetingKey(
        sig_id=1, day=date(2026, 12, 15), person_id=10
    ),
    "meeting:3:due_dates:2026-12-15:1": DueDatesToMoveKey(
        meeting_id=3, old_day=date(2026, 12, 15), sequence=1
    ),
    "nudge:1:2026-12-15:10:2:7": ActionNudgeKey(
        sig_id=1,
        day=date(2026, 12, 15),
        person_id=10,
        sender_id=2,
        numbers=frozenset({7}),
    ),
    "digest:1:2026-W48:10|31:2": RefreshKey(
        original="digest:1:2026-W48:10", stamp="31:2"
    ),
    "recommendation:14:round:1:soon|closed": RefreshKey(
        original="recommendation:14:round:1:soon", stamp="closed"
    ),
    "members:role:member:vice_chair:fb60": RoleChangeKey(
        old=Role.MEMBER, new=Role.VICE_CHAIR, nonce="fb60"
    ),
    "members:role::editor:fb60": RoleChangeKey(old=None, new=Role.EDITOR, nonce="fb60"),
    "members:role:editor::fb60": RoleChangeKey(old=Role.EDITOR, new=None, nonce="fb60"),
    "members:chairs:9,10::fb60": ChairChangeKey(
        incoming=frozenset({10, 9}), outgoing=frozenset(), nonce="fb60"
    ),
    "members:chairs::4:fb60": ChairChangeKey(
        incoming=frozenset(), outgoing=frozenset({4}), nonce="fb60"
    ),
    "members:claim:4:fb60": ClaimKey(cluster_id=4, nonce="fb60"),
    "replaced:D-3:7:fb60": ReplacedVoteKey(subject="D-3", by=7, nonce="fb60"),
    "members:left:0:fb60": DepartureKey(unrepresented_id=0, nonce="fb60"),
    "members:left:0:fb60:external": DepartureKey(
        unrepresented_id=0, nonce="fb60", role=Role.EXTERNAL
    ),
    "external:1:17:2027-02-19:9": ExpiryWarningKey(
        sig_id=1, guest_id=17, last_day=date(2027, 2, 19), recipient_id=9
    ),
    "proposal:2:v1:9": ClusterProposalKey(proposal_id=2, version=1, recipient_id=9),
    "proposal:2:v1:26:decided": ClusterProposalKey(
        proposal_id=2, version=1, recipient_id=26, follow_up="decided"
    ),
    "letter:practice:5:1:28:2026-W48": EmailKey(
        purpose=LinkPurpose.PRACTICE,
        record_id=5,
        sig_id=1,
        person_id=28,
        stamp="2026-W48",
    ),
    "letter:agree:0:1:28:2026-11-23:0a1b2c3d": EmailKey(
        purpose=LinkPurpose.AGREE,
        record_id=0,
        sig_id=1,
        person_id=28,
        stamp="2026-11-23",
        secret_hash="0a1b2c3d",
    ),
    "approvals:1:2026-11-23:9": ApprovalsKey(
        sig_id=1, day=date(2026, 11, 23), recipient_id=9
    ),
    "practice:28:r2:review_missing:9": RevisionNoticeKey(
        practice_id=28, revision=2, kind=MessageKind.REVIEW_MISSING, recipient_id=9
    ),
    f"{REMINDER}:to:7": ReminderKey(
        meeting_id=18,
        minutes=20160,
        starts_at=datetime(2026, 12, 7, 9, tzinfo=UTC),
        person_id=7,
    ),
    REMINDER: ReminderKey(
        meeting_id=18,
        minutes=20160,
        starts_at=datetime(2026, 12, 7, 10, tzinfo=ZoneInfo("Europe/Brussels")),
    ),
    "meeting:17:ics:0:channel": CalendarKey(
        meeting_id=17, medium="ics", sequence=0, delivery="channel"
    ),
    "meeting:17:ics:2:U1:": CalendarKey(
        meeting_id=17, medium="ics", sequence=2, delivery="U1:"
    ),
    "meeting:17:ics:2:U1:2026-11-23:3:file": CalendarKey(
        meeting_id=17, medium="ics", sequence=2, delivery="U1:2026-11-23:3:file"
    ),
    "meeting:17:mail:0:28": CalendarKey(
        meeting_id=17, medium="mail", sequence=0, delivery="28"
    ),
    f"{REMINDER}:answers:89763121": RsvpRefreshKey(original=REMINDER, batch=89763121),
    f"{ANNOUNCEMENT}:overtaken:2": SupersededKey(original=ANNOUNCEMENT, sequence=2),
    "action:31:taken_away:v4:U1": ActionChangeKey(
        action_id=31, change=ActionChange.TAKEN_AWAY, version=4, user_id="U1"
    ),
    "action:31:soon:2026-12-01:2026-12-04:10": ActionReminderKey(
        action_id=31,
        step="soon",
        day=date(2026, 12, 1),
        due_on=date(2026, 12, 4),
        person_id=10,
    ),
    "digest:1:2026-W48:10": DigestKey(sig_id=1, week="2026-W48", person_id=10),
    "practice:26:proposal:3": ForwardedCommentKey(practice_id=26, comment_id=3),
    "paper:1:selection:40:P-3,R-2::import:7": SelectionKey(
        sig_id=1, after=40, left_out="P-3,R-2", put_back="", batch="import:7"
    ),
    "paper_import:7:decided:outline:whole": ImportDecisionKey(
        import_id=7, subject="outline", extent="whole"
    ),
    "notes:6a77f6b0:9": ForwardedNotesKey(token="6a77f6b0", reader_id=9),
    "minutes:13:r2:circulated": CirculatedKey(meeting_id=13, revision=2),
    "minutes:13:r2:circulated:2.0.0.0": CirculatedKey(
        meeting_id=13, revision=2, state="2.0.0.0"
    ),
    "minutes:13:r2:withdrawn": WithdrawalKey(meeting_id=13, revision=2),
    "minutes:13:r2:withdrawn:9": WithdrawalKey(meeting_id=13, revision=2, person_id=9),
    "unreached:action_changed:4,9:fb60": NotReachedKey(
        kind=MessageKind.ACTION_CHANGED, people=frozenset({4, 9}), cause="fb60"
    ),
    "edition:3:published:9:": PublicationKey(
        edition_id=3, person_id=9, practices=frozenset()
    ),
    "absence:1:1790000000": DowntimeKey(sig_id=1, since=1790000000),
    "erasure:6a77f6b0:9": ErasureReviewKey(token="6a77f6b0", reader_id=9),
}


def fields(key):
    return {name: getattr(key, name) for name in type(key).__annotations__}


@pytest.mark.parametrize(("text", "key"), KEYS.items(), ids=KEYS)
def test_key_is_written_and_read_as_stored(text, key):
    parsed = type(key).parse(text)

    assert str(key) == text
    assert str(parsed) == text
    assert fields(parsed) == fields(key)
    assert {parsed} == {key}


def test_every_public_key_type_has_an_example():
    declared = {
        name
        for path in (ROOT / "bot/domain").rglob("*.py")
        for name in re.findall(
            r"class ([A-Z]\w+)\(\s*TypedKey", path.read_text("utf-8")
        )
    }

    assert declared == {type(key).__name__ for key in KEYS.values()}


def test_parsed_fields_have_their_declared_types():
    change = ActionChangeKey.parse("action:31:done:v4:U1")

    assert change.change is ActionChange.DONE
    assert ReminderKey.parse(REMINDER).starts_at.tzinfo is UTC


@pytest.mark.parametrize(
    "text",
    [
        "",
        "action:31:recorded",
        "action:x:done:v4:U1",
        "action:31:exploded:v4:U1",
        "my action:31:done:v4:U1",
    ],
)
def test_key_of_another_kind_is_rejected(text):
    assert ActionChangeKey.match(text) is None
    with pytest.raises(ValueError, match=r"format of ActionChangeKey$"):
        ActionChangeKey.parse(text)


def test_updates_lead_back_to_the_original_message():
    proposal = ClusterProposalKey.parse("proposal:2:v1:9:refresh")
    minutes = CirculatedKey.parse("minutes:13:r2:circulated:2.0.0.0")

    assert str(proposal.request) == "proposal:2:v1:9"
    assert str(minutes.post) == "minutes:13:r2:circulated"
    assert RefreshKey.original_of("digest:1:2026-W48:10|m7") == "digest:1:2026-W48:10"
    assert RefreshKey.original_of("digest:1:2026-W48:10") == "digest:1:2026-W48:10"


def test_prefixes_and_suffixes_for_queries_include_the_separator():
    assert DigestKey.prefix() == "digest:"
    assert GreetingKey.prefix(team_id="T1") == "greeting:T1:"
    assert EmailKey.prefix(purpose=LinkPurpose.WEEK) == "letter:week:"
    assert ActionReminderKey.suffix(person_id=10) == ":10"


def test_prefix_cannot_skip_a_field():
    with pytest.raises(TypeError, match="team_id"):
        GreetingKey.prefix(channel_id="C2")


@pytest.mark.parametrize(
    ("text", "subject", "minutes"),
    [
        (REMINDER, MessageSubject(kind=RecordKind.MEETING, id=18), 20160),
        (
            f"{REMINDER}:answers:1",
            MessageSubject(kind=RecordKind.MEETING, id=18),
            20160,
        ),
        (ANNOUNCEMENT, MessageSubject(kind=RecordKind.MEETING, id=20), None),
        (
            "practice:26:v3:refresh",
            MessageSubject(kind=RecordKind.PRACTICE, id=26),
            None,
        ),
        ("practice:question:9:2026-W48", None, None),
        ("call:1:practice:26:v3", None, None),
        ("note:1", None, None),
    ],
)
def test_delivery_log_reads_any_key(text, subject, minutes):
    assert subject_of(text) == subject
    assert reminder_minutes_of(text) == minutes


def test_key_is_immutable():
    key = DowntimeKey(sig_id=1, since=2)

    with pytest.raises(AttributeError):
        key.since = 3


@pytest.mark.parametrize("values", [{"sig_id": 1}, {"sig_id": 1, "since": 2, "to": 3}])
def test_missing_or_unknown_field_is_an_error(values):
    with pytest.raises(TypeError, match="DowntimeKey takes sig_id, since"):
        DowntimeKey(**values)


def test_template_must_name_every_field():
    with pytest.raises(TypeError, match="must name each field once"):

        class PollKey(TypedKey, template="poll:{poll_id}"):
            poll_id: int
            person_id: int
