"""Who is told about new roles, a new chair and people who leave."""

import pytest

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.permissions import Role
from bot.services.group import members
from bot.services.group.members import AccountEvent, SlackAccount
from bot.services.overview import privacy

from support.factories import NOW
from support.groups import TEAM
from support.meetings.reminder_group import deliver
from support.practices.review_group import ReviewGroup

CAST = {
    "chair": (Role.CHAIR, "BE"),
    "belgian": (Role.MEMBER, "BE"),
    "secretariat": (Role.SECRETARIAT, None),
    "dane": (Role.MEMBER, "DK"),
}


class Group(ReviewGroup):
    def do(self, use_case, name, **arguments):
        return use_case(self.database, self.clock, self.people[name], **arguments)

    def account(self, name, team=TEAM):
        return SlackAccount(user_id=self.people[name].person.user_id, team_id=team)

    def told(self):
        """Deliver the messages, and return their texts by the recipient's name."""
        names = {caller.person.user_id: name for name, caller in self.people.items()}
        sent = deliver(self.database, NOW)
        texts = {names.get(to, "channel"): post.text for to, post in sent}
        assert len(texts) == len(sent)
        return texts


@pytest.fixture
def group(database):
    return Group(database, cast=CAST)


def test_removal_is_reported_once_to_the_person_and_the_chair(group):
    for _ in range(2):
        group.do(
            members.remove, "secretariat", person_id=group.people["dane"].person.id
        )

    told = group.told()

    assert set(told) == {"dane", "chair"}
    assert "You've been removed" in told["dane"]
    assert "*Cluster DK* has no representative left" in told["chair"]


def test_removal_that_is_undone_at_once_is_not_reported(group):
    dane = group.people["dane"].person.id
    group.do(members.remove, "secretariat", person_id=dane)
    group.do(members.restore, "secretariat", person_id=dane)

    told = group.told()

    assert set(told) == {"dane"}
    assert "removed" not in told["dane"]


def test_chair_hears_when_a_new_role_leaves_a_cluster_unrepresented(group):
    change = {"version": 1, "role": Role.OBSERVER, "cluster_id": None}
    group.do(members.change, "chair", account=group.account("dane"), **change)

    told = group.told()

    assert "from Member to *Observer*" in told["dane"]
    assert "*Cluster DK* has no representative left" in told["chair"]


def test_deactivation_is_reported_to_the_chair(group):
    user_id = group.account("belgian").user_id
    event = AccountEvent(user_id=user_id, team_id=TEAM, is_deactivated=True)
    members.apply_account_event(group.database, group.clock, event)

    (text,) = group.told().values()

    assert "Slack account has been deactivated" in text
    assert "representative" not in text


def test_erased_member_is_not_named(group):
    group.do(privacy.erase, "dane", person_id=group.people["dane"].person.id)

    assert group.told()["chair"].startswith("A member has left")


def test_handover_leaves_each_clusters_vote_where_it_was(group):
    handover = group.do(members.hand_over, "chair", successor=group.account("dane"))

    assert handover.incoming.is_voting
    assert not handover.outgoing.is_voting
    assert handover.outgoing.member.membership.role is Role.ALTERNATE
    assert set(group.told()) == {"dane", "channel"}


def test_handover_to_an_outsider_changes_nothing(group):
    with pytest.raises(InvalidInputError, match="member of this workspace"):
        group.do(members.hand_over, "chair", successor=group.account("dane", "TOTHER"))

    assert group.told() == {}
