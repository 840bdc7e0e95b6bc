"""Giving and withdrawing consent to email, and the links that depend on it."""

from datetime import timedelta

import pytest

from bot.domain.common.errors import InvalidInputError, NotAllowedError, NotFoundError
from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Role
from bot.domain.meetings.decisions import DecisionKind
from bot.domain.practices import ShortFormAnswers
from bot.domain.recommendations.rounds import RoundReply, Stance
from bot.services import practices
from bot.services.email import notifications, subscriptions
from bot.services.overview import privacy
from bot.services.recommendations import commands as recommendations
from bot.services.recommendations import rounds
from bot.services.waiting import settings as notification_settings

from support.databases import stored
from support.factories import NOW
from support.meetings.live_meeting import make_meeting_group
from support.meetings.meeting_group import add_meeting

pytestmark = pytest.mark.extended

ADDRESS = "Quay@example.org"


@pytest.fixture
def group(database):
    group = make_meeting_group(database)
    group.do(subscriptions.subscribe, "member", address="Anna@example.org")
    group.do(subscriptions.confirm, "member")
    return group


def own(group):
    return group.do(subscriptions.list_subscriptions, "member").own


def others(group, name="chair"):
    return group.do(subscriptions.list_subscriptions, name).others


def invite(group, index=0, **changes):
    cluster = stored.column(group.database, "organisation.key")[index]
    values = {"name": "Manager", "cluster": cluster, "email": ADDRESS} | changes
    group.do(subscriptions.invite, "chair", values=values)


def purposes(group):
    emails = stored.messages(group.database, MessageKind.LETTER)
    return [email.key.split(":")[1] for email in emails]


def latest(group, purpose):
    emails = stored.messages(group.database, MessageKind.LETTER)
    return dict(zip(purposes(group), emails, strict=True))[purpose]


def verify(group, token):
    return subscriptions.verify_link(group.database, group.clock, token)[1]


def test_only_a_new_address_needs_new_consent(group):
    group.do(subscriptions.subscribe, "member", address="ANNA@example.org")
    assert (own(group).address, own(group).agreed_at) == ("Anna@example.org", NOW)

    group.do(subscriptions.subscribe, "member", address=ADDRESS)

    assert (own(group).address, own(group).agreed_at) == (ADDRESS, None)
    assert purposes(group) == ["agree", "agree"]


def test_renewing_revokes_earlier_links(group):
    token = own(group).unsubscribe_token(NOW)
    assert verify(group, token).actor == group.people["member"].actor

    group.do(subscriptions.renew_links, "member")
    group.do(privacy.send_link, "member")

    assert purposes(group) == ["agree", "settings", "data"]
    for invalid in (token, "nonsense", "settings-1-999-0-1-ab"):
        with pytest.raises(NotFoundError, match="has expired"):
            verify(group, invalid)


def test_requested_email_is_dropped_once_its_link_is_revoked(group):
    group.do(privacy.send_link, "member")
    email = latest(group, "data")
    assert notifications.load_message(group.database, email, now=NOW)

    group.do(subscriptions.renew_links, "member")

    assert notifications.load_message(group.database, email, now=NOW) is None


def test_repeated_invitation_adds_one_member_whom_only_leaders_see(group, database):
    invite(group)
    group.moment = NOW.replace(day=22)
    invite(group, email="QUAY@example.org")

    (mailbox,) = others(group)
    membership = mailbox.member.membership
    assert (mailbox.member.person.display_name, mailbox.agreed_at) == ("Manager", None)
    assert (membership.role, membership.invited_by) == (
        Role.MEMBER,
        group.people["chair"].person.id,
    )
    assert purposes(group) == ["agree"] * 3
    assert stored.verbs(database, "person") == ["added"]
    assert others(group, "editor") is None


@pytest.mark.parametrize(
    "values", [{"name": ""}, {"cluster": "none"}, {"email": "anna@example.org"}]
)
def test_invitation_needs_a_name_a_cluster_and_a_free_address(group, values):
    with pytest.raises(InvalidInputError) as caught:
        invite(group, 1, **values)

    assert caught.value.fields.keys() == values.keys()


def test_unsubscribing_ends_only_a_membership_without_slack(group, database):
    invite(group)
    invited_id = others(group)[0].member.person.id
    with pytest.raises(NotAllowedError):
        group.do(subscriptions.unsubscribe, "member", person_id=invited_id)

    group.do(subscriptions.unsubscribe, "chair", person_id=invited_id)
    group.do(subscriptions.unsubscribe, "member", person_id=own(group).member.person.id)

    assert stored.column(database, "mailbox.person_id") == []
    assert stored.column(database, "membership.email") == [""] * len(group.people)


def test_new_subscriber_is_sent_the_invitation_that_they_missed(group, database):
    meeting = add_meeting(database, group.sig.id)
    group.do(subscriptions.subscribe, "other", address=ADDRESS)
    recipient = f"mail:{group.people['other'].person.id}"
    before = stored.column(database, "outbox.object_id", recipient=recipient)

    group.do(subscriptions.confirm, "other")

    after = stored.column(database, "outbox.object_id", recipient=recipient)
    assert after == [*before, meeting.id]


def test_requests_are_only_emailed_with_consent(group):
    group.do(subscriptions.subscribe, "other", address=ADDRESS)
    group.decide(kind=DecisionKind.WRITTEN)

    notifications.enqueue_due(group.database, group.clock)

    assert purposes(group).count("vote") == 1


def test_queued_request_is_not_sent_to_an_address_without_consent(group):
    group.decide(kind=DecisionKind.WRITTEN)
    notifications.enqueue_due(group.database, group.clock)
    email = latest(group, "vote")
    assert notifications.load_message(group.database, email, now=NOW)

    group.do(subscriptions.subscribe, "member", address=ADDRESS)

    assert notifications.load_message(group.database, email, now=NOW) is None


def test_only_the_request_for_consent_introduces_the_group(group, database):
    group.do(subscriptions.renew_links, "member")

    assert notifications.load_welcome(database, latest(group, "agree"), now=NOW)
    assert not notifications.load_welcome(database, latest(group, "settings"), now=NOW)


def test_queued_digest_is_dropped_once_it_is_switched_off(group, database):
    group.moment = monday = NOW + timedelta(7 - NOW.weekday())
    group.decide(kind=DecisionKind.WRITTEN)
    notifications.enqueue_due(database, group.clock)
    digest = latest(group, "week")
    assert notifications.load_message(database, digest, now=monday)

    group.do(notification_settings.set_digest, "member", enabled=False)

    assert notifications.load_message(database, digest, now=monday) is None


def test_new_links_include_the_unanswered_invitation(group, database):
    meeting = add_meeting(database, group.sig.id, days=5)
    group.do(subscriptions.renew_links, "member")

    content = notifications.load_message(database, latest(group, "settings"), now=NOW)

    (request,) = content.requests
    assert (request.purpose, request.record_id) == ("meeting", meeting.id)


def test_guests_email_lists_only_their_meetings(group):
    own, _ = (add_meeting(group.database, group.sig.id, days=n) for n in (5, 9))
    stored.update(
        group.database, "membership", {"meetings": [own.number]}, role=Role.EXTERNAL
    )
    group.do(subscriptions.subscribe, "guest", address=ADDRESS)
    group.do(subscriptions.confirm, "guest")
    group.do(subscriptions.renew_links, "guest")

    email = stored.messages(group.database, MessageKind.LETTER)[-1]
    content = notifications.load_message(group.database, email, now=NOW)

    assert [meeting.number for meeting in content.upcoming.meetings] == [own.number]


def test_author_of_an_idea_is_asked_again_a_week_later(group):
    idea = ShortFormAnswers(what="We call every patient.")
    group.do(practices.share, "member", nonce="n", idea=idea)

    for days, total in ((7, 1), (8, 1), (14, 2)):
        group.moment = NOW + timedelta(days)
        notifications.enqueue_due(group.database, group.clock)
        assert purposes(group).count("practice") == total


def propose(group):
    values = {
        "title": "Vouchers",
        "statement": "Regions should share vouchers.",
        "addressees": ["eu"],
    }
    return group.do(recommendations.propose, "member", nonce="n", values=values)


def test_consultation_gets_one_reminder_shortly_before_it_closes(group):
    version = propose(group).record.version
    closing = {"closes_on": str(NOW.date() + timedelta(7))}
    group.do(rounds.open_round, "chair", number=1, version=version, values=closing)

    for days, total in ((0, 1), (1, 1), (6, 2), (7, 2)):
        group.moment = NOW + timedelta(days)
        notifications.enqueue_due(group.database, group.clock)
        assert purposes(group).count("position") == total


def test_second_consultation_gets_its_own_email(group):
    view = propose(group)
    closing = {"closes_on": str(NOW.date() + timedelta(7))}

    for _ in range(2):
        group.do(
            rounds.open_round,
            "chair",
            number=1,
            version=view.record.version,
            values=closing,
        )
        notifications.enqueue_due(group.database, group.clock)
        group.do(
            rounds.record_reply,
            "other",
            number=1,
            reply=RoundReply(stance=Stance.OBJECT, reason="No."),
        )
        view = group.do(rounds.close_round, "chair", number=1)

    assert purposes(group).count("position") == 2


def test_vote_is_emailed_once_the_recipient_is_confirmed(group):
    group.decide(kind=DecisionKind.WRITTEN)

    for is_confirmed in (False, True):
        stored.update(group.database, "membership", {"is_confirmed": is_confirmed})
        notifications.enqueue_due(group.database, group.clock)
        assert ("vote" in purposes(group)) is is_confirmed


def cluster_names(group):
    return stored.column(group.database, "organisation.name")


def test_invitation_adds_a_new_cluster_once(group):
    before = cluster_names(group)

    invite(group, cluster="", new_cluster="Fjord Port", country="NO")
    invite(group, cluster="", new_cluster="fjord port")

    assert cluster_names(group) == [*before, "Fjord Port"]
    (mailbox,) = (each for each in others(group) if each.address == ADDRESS)
    ids = stored.column(group.database, "organisation.id")
    assert mailbox.member.membership.cluster_id == ids[-1]


@pytest.mark.parametrize(
    ("changes", "field"),
    [
        ({"new_cluster": ""}, "cluster"),
        ({"country": ""}, "country"),
        ({"cluster": "ee"}, "new_cluster"),
        ({"new_cluster": "x" * 200}, "new_cluster"),
        ({"email": "Anna@example.org"}, "email"),
    ],
)
def test_refused_invitation_adds_no_cluster(group, changes, field):
    before = cluster_names(group)
    values = {"cluster": "", "new_cluster": "Fjord Port", "country": "NO"} | changes

    with pytest.raises(InvalidInputError) as error:
        invite(group, **values)

    assert field in error.value.fields
    assert cluster_names(group) == before


def test_invitation_does_not_revive_a_former_cluster(group):
    name, *_ = cluster_names(group)
    stored.update(group.database, "organisation", {"status": "dissolved"})

    with pytest.raises(InvalidInputError) as error:
        invite(group, cluster="", new_cluster=name, country="NO")

    assert "former" in error.value.fields["new_cluster"]


def test_invitation_finds_a_cluster_by_its_original_name(group):
    before = cluster_names(group)
    stored.update(group.database, "organisation", {"name_original": "Tervis"}, key="ee")

    invite(group, cluster="", new_cluster="Tervis", country="EE")

    assert cluster_names(group) == before
