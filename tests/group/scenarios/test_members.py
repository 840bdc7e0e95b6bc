"""Joining the group and `/sig members`, through Slack."""

import traceback

import pytest
import sqlalchemy as sa

from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Cluster
from bot.domain.group.models import Membership, Person
from storage.group import clusters as cluster_rows
from storage.group import members as member_rows
from storage.group import sigs as sig_rows

from support.slack.forms import STEP_1, messages_with, open_form
from support.slack.interactions import count_handled

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"
WELCOME = "members_welcome"


@pytest.fixture
def estonia(slack, convenor):
    return add_clusters(slack, convenor, "Estonia", "Latvia")[0]


def add_clusters(slack, convenor, *names):
    with convenor.deps.db.begin() as session:
        sig = sig_rows.by_channel(session, slack.team_id, CHANNEL)
        return [
            cluster_rows.add_cluster(
                session, sig.id, Cluster(key=f"cl-{n}", name=name, country="EE")
            )
            for n, name in enumerate(names)
        ]


def membership_of(slack, convenor, user):
    with convenor.deps.db.read() as session:
        person = member_rows.find_person(session, slack.team_id, user)
        sig = sig_rows.by_channel(session, slack.team_id, CHANNEL)
        return person and member_rows.any_membership(session, sig.id, person.id)


def set_membership(slack, convenor, user, **fields):
    with convenor.deps.db.begin() as session:
        person = member_rows.find_person(session, slack.team_id, user)
        sig = sig_rows.by_channel(session, slack.team_id, CHANNEL)
        values = {"sig_id": sig.id, "person_id": person.id, "role": Role.MEMBER}
        member_rows.set_membership(session, Membership(**(values | fields)))


def trigger_welcome(slack, person, text="", command="/practice"):
    assert person.command(command, text, channel=CHANNEL).ok
    slack.wait_until(lambda: person.view is not None)
    assert person.view["callback_id"] == WELCOME
    return person.view


def run_command(slack, person, text, expected):
    person.command("/sig", text, channel=CHANNEL)
    slack.wait_until(lambda: messages_with(person, CHANNEL, expected))
    return messages_with(person, CHANNEL, expected)[-1]


def test_newcomer_joins_and_original_command_resumes(slack, convenor, estonia):
    newcomer = slack.person("UNEW")

    view = trigger_welcome(slack, newcomer, command="/action")
    assert "Which cluster" in str(view["blocks"])
    newcomer.press(view, "Read more")
    slack.wait_until(lambda: "Who is responsible" in str(newcomer.view))
    for expected in ("<@UCHAIR>", "Your rights"):
        assert expected in str(newcomer.view["blocks"])
    newcomer.close_view()
    newcomer.fill({"cluster": "Estonia"})
    assert newcomer.submit().errors == {}
    slack.wait_until(lambda: newcomer.view is not None)

    assert newcomer.view["callback_id"] == "action_new"
    (greeting,) = messages_with(newcomer, CHANNEL, "You represent *Estonia*")
    assert greeting.ephemeral
    assert messages_with(slack.person("UMEMBER"), CHANNEL, "Welcome") == []
    assert membership_of(slack, convenor, "UNEW").cluster_id == estonia.id
    newcomer.close_view()

    open_form(slack, newcomer, channel=CHANNEL)
    assert newcomer.view["callback_id"] == "practice_step_1"
    assert slack.complaints == []


def test_privacy_notice_is_readable_without_joining(slack, convenor):
    newcomer = slack.person("UNEW")

    newcomer.command("/sig", "privacy", channel=CHANNEL)

    slack.wait_until(lambda: messages_with(newcomer, CHANNEL, "Your rights"))
    assert membership_of(slack, convenor, "UNEW") is None


def test_closing_welcome_does_not_join(slack, convenor, estonia):
    newcomer = slack.person("UNEW")
    trigger_welcome(slack, newcomer, command="/action")
    newcomer.close_view()

    assert membership_of(slack, convenor, "UNEW") is None
    trigger_welcome(slack, newcomer, command="/action")


def test_duplicate_welcome_submission_joins_and_resumes_once(slack, convenor, estonia):
    newcomer = slack.person("UNEW")
    trigger_welcome(slack, newcomer, "mine")
    newcomer.fill({"cluster": "Estonia"})

    slack.faults.duplicate_next()
    assert newcomer.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(newcomer, CHANNEL, "haven't shared any practices yet")
    )
    newcomer.command("/practice", "list", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(newcomer, CHANNEL, "No one has shared a practice yet")
    )

    assert len(messages_with(newcomer, CHANNEL, "You represent")) == 1
    assert (
        len(messages_with(newcomer, CHANNEL, "haven't shared any practices yet")) == 1
    )


def test_button_press_resumes_after_joining(slack, convenor, estonia):
    member = slack.person("UMEMBER")
    newcomer = slack.person("UNEW")
    open_form(slack, member, channel=CHANNEL)
    member.fill(STEP_1)
    member.submit()
    member.fill(
        {"evidence": "x", "transfer": "y", "consent": ["rights", "publish", "patients"]}
    )
    assert member.submit().errors == {}
    slack.wait_until(lambda: messages_with(newcomer, CHANNEL, "has been submitted"))

    newcomer.press(messages_with(newcomer, CHANNEL, "has been submitted")[0], "Read")
    slack.wait_until(lambda: newcomer.view is not None)
    newcomer.fill({"cluster": "Latvia"})
    assert newcomer.submit().errors == {}
    slack.wait_until(lambda: newcomer.view is not None)

    assert newcomer.view["title"]["text"] == "P-1"


def test_unlisted_cluster_is_added_and_confirmed(slack, convenor, estonia):
    newcomer = slack.person("UNEW")
    chair = slack.person("UCHAIR")
    trigger_welcome(slack, newcomer, command="/action")
    newcomer.fill({"cluster": "unlisted"})
    assert newcomer.submit().errors == {}
    newcomer.fill(
        {"name": "Health <Lithuania>", "country": "LT", "website": "example.org"}
    )
    assert newcomer.submit().errors == {}
    slack.wait_until(lambda: newcomer.view is not None)
    assert newcomer.view["callback_id"] == "action_new"
    newcomer.close_view()
    assert messages_with(newcomer, CHANNEL, "I've added")
    assert membership_of(slack, convenor, "UNEW").cluster_id is not None

    slack.wait_until(chair.direct_messages)
    (request,) = chair.direct_messages()
    assert "Health &lt;Lithuania&gt;*, Lithuania, <https://example.org>" in request.text
    chair.press(request, "Confirm cluster")
    slack.wait_until(newcomer.direct_messages)

    assert "You represent it" in newcomer.direct_messages()[0].text
    slack.wait_until(lambda: "now has a vote" in chair.direct_messages()[0].text)
    assert "Confirm cluster" not in str(chair.direct_messages()[0].blocks)
    assert slack.complaints == []


def test_declined_proposer_can_choose_another_cluster(slack, convenor, estonia):
    newcomer = slack.person("UNEW")
    chair = slack.person("UCHAIR")
    trigger_welcome(slack, newcomer, command="/action")
    newcomer.fill({"cluster": "unlisted"})
    newcomer.submit()
    newcomer.fill({"name": "Eesti", "country": "EE"})
    assert newcomer.submit().errors == {}
    slack.wait_until(chair.direct_messages)
    slack.wait_until(lambda: newcomer.view is not None)
    newcomer.close_view()

    chair.press(chair.direct_messages()[0], "Decline")
    slack.wait_until(newcomer.direct_messages)
    newcomer.press(newcomer.direct_messages()[0], "Choose my cluster")
    slack.wait_until(lambda: newcomer.view is not None)
    assert "Who is responsible" not in str(newcomer.view)
    newcomer.fill({"cluster": "Estonia"})
    assert newcomer.submit().errors == {}

    slack.wait_until(lambda: "You represent" in str(newcomer.direct_messages()))
    assert membership_of(slack, convenor, "UNEW").cluster_id == estonia.id
    newcomer.command("/sig", "members cluster", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(newcomer, CHANNEL, "already belong to *Estonia*")
    )


def test_many_clusters_use_search_field(slack, convenor):
    names = [f"Cluster {number:03}" for number in range(120)]
    add_clusters(slack, convenor, *names, "Põhjala")
    newcomer = slack.person("UNEW")
    trigger_welcome(slack, newcomer, "mine")

    options = newcomer.options("cluster", "pohjala")
    texts = [option["text"]["text"] for option in options]
    assert texts == [
        "Põhjala",
        "My cluster isn't listed",
        "I don't represent a cluster",
    ]
    newcomer.fill({"cluster": options[0]})
    assert newcomer.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(newcomer, CHANNEL, "You represent *Põhjala*")
    )


def test_existing_member_sees_only_updated_notice(slack, convenor, estonia):
    member = slack.person("UMEMBER")
    with convenor.deps.db.begin() as session:
        session.connection().exec_driver_sql(
            "UPDATE person SET notice_version = '2020-01' WHERE user_id = 'UMEMBER'"
        )
    set_membership(slack, convenor, "UMEMBER", cluster_id=estonia.id)

    view = trigger_welcome(slack, member, "mine")
    assert "Which cluster" not in str(view)
    assert view["submit"]["text"] == "Continue"
    assert member.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "haven't shared any practices yet")
    )

    assert messages_with(member, CHANNEL, "Welcome") == []


def test_open_form_survives_notice_change(slack, convenor):
    member = slack.person("UMEMBER")
    open_form(slack, member, channel=CHANNEL)
    member.fill(STEP_1)
    with convenor.deps.db.begin() as session:
        session.connection().exec_driver_sql("UPDATE person SET notice_version = NULL")

    member.press(member.view, "Save and finish later")
    slack.wait_until(lambda: "has been saved" in str(member.view))


def test_overlong_command_must_be_repeated_once_forgotten(slack, convenor, estonia):
    newcomer = slack.person("UNEW")
    trigger_welcome(slack, newcomer, f"show {'x' * 3000}")
    convenor.deps.pending.discard((1, "UNEW"), convenor.deps.clock())
    newcomer.fill({"cluster": "Estonia"})
    assert newcomer.submit().errors == {}

    slack.wait_until(lambda: messages_with(newcomer, CHANNEL, "send it again"))


@pytest.mark.essential
def test_member_list_is_ephemeral_and_shows_roles_and_votes(slack, convenor, estonia):
    set_membership(slack, convenor, "UMEMBER", cluster_id=estonia.id)
    set_membership(
        slack, convenor, "UOTHER", cluster_id=estonia.id, role=Role.ALTERNATE
    )
    member = slack.person("UMEMBER")

    reply = run_command(slack, member, "members", "3 people")

    assert reply.ephemeral
    assert "*Estonia*" in reply.text
    assert "<@UMEMBER> — Member, cluster representative" in reply.text
    assert "<@UOTHER> — Alternate\n" in f"{reply.text}\n"
    assert "Change role" not in str(reply.blocks)
    assert run_command(slack, member, "members chair", "1 person")
    assert run_command(slack, member, "members zzz", "No one matches")
    card = run_command(slack, member, "members show @other", "Joined on")
    assert "Remove" not in str(card.blocks)
    assert run_command(slack, member, "members show", "Who do you mean?")


def test_member_list_pages_in_place(slack, convenor):
    for number in range(20):
        user = f"UX{number:02}"
        slack.workspace.add_user(id=user, name=f"x-{number:02}")
    with convenor.deps.db.begin() as session:
        sig = sig_rows.by_channel(session, slack.team_id, CHANNEL)
        for number in range(20):
            add_member(session, sig, slack.team_id, f"UX{number:02}")
    member = slack.person("UMEMBER")

    reply = run_command(slack, member, "members", "23 people, 1 to 15")
    member.press(reply, "Next")
    slack.wait_until(lambda: messages_with(member, CHANNEL, "16 to 23"))

    assert messages_with(member, CHANNEL, "1 to 15") == []


def add_member(session, sig, team, user):
    person = member_rows.add_person(session, Person(team_id=team, user_id=user))
    membership = Membership(sig_id=sig.id, person_id=person.id, role=Role.MEMBER)
    member_rows.set_membership(session, membership)


def test_chair_can_leave_after_appointing_another(slack, convenor, estonia):
    chair = slack.person("UCHAIR")
    member = slack.person("UMEMBER")
    assert run_command(slack, chair, "members leave", "hand over before you leave")

    reply = run_command(slack, chair, "members", "3 people")
    chair.press(reply, "Change role or cluster")
    slack.wait_until(lambda: chair.view is not None)
    chair.fill({"person": "UMEMBER"})
    assert chair.submit().errors == {}
    chair.fill({"role": "chair", "cluster": "Estonia"})
    assert chair.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "<@UMEMBER> now has the role *Chair")
    )

    confirmation = run_command(slack, chair, "members leave", "Leave *")
    chair.press(confirmation, "Leave group")
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "You've left"))
    assert membership_of(slack, convenor, "UCHAIR") is None
    assert membership_of(slack, convenor, "UMEMBER").role is Role.CHAIR
    assert run_command(
        slack, member, "members remove @member", "appoint another one first"
    )


def test_stale_role_form_is_rejected(slack, convenor, estonia):
    chair = slack.person("UCHAIR")
    chair.command("/sig", "members change @member", channel=CHANNEL)
    slack.wait_until(lambda: chair.view is not None)
    set_membership(slack, convenor, "UMEMBER", role=Role.REVIEWER)
    chair.fill({"role": "editor"})

    assert "Someone else has just changed" in " ".join(chair.submit().errors.values())
    assert membership_of(slack, convenor, "UMEMBER").role is Role.REVIEWER
    assert chair.view["state"]["values"]["role"]["value"]["selected_option"]


@pytest.mark.slow
def test_removed_member_is_blocked_until_restored(slack, convenor, estonia):
    chair = slack.person("UCHAIR")
    member = slack.person("UMEMBER")
    confirmation = run_command(
        slack, chair, "members remove @member", "Remove <@UMEMBER>"
    )
    chair.press(confirmation, "Remove", confirm=False)
    assert membership_of(slack, convenor, "UMEMBER") is not None

    chair.press(confirmation, "Remove")
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "has been removed from the group")
    )
    member.command("/practice", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "To rejoin, please ask its chair")
    )
    assert member.view is None

    chair.press(
        messages_with(chair, CHANNEL, "has been removed from the group")[0], "Undo"
    )
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "<@UMEMBER> now has the role *Member*")
    )
    open_form(slack, member, channel=CHANNEL)
    assert member.view["callback_id"] == "practice_step_1"


def test_role_can_be_given_to_new_user_but_not_bot(slack, convenor, estonia):
    chair = slack.person("UCHAIR")
    slack.workspace.add_user(id="UROBOT", name="robot", is_bot=True)
    chair.command("/sig", "members change", channel=CHANNEL)
    slack.wait_until(lambda: chair.view is not None)
    chair.fill({"person": "UROBOT"})
    assert "is a bot" in chair.submit().errors["person"]
    chair.fill({"person": "UNEW"})
    assert chair.submit().errors == {}
    chair.fill({"role": "secretariat"})
    assert chair.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "role *Secretariat*. In this role they")
    )

    newcomer = slack.person("UNEW")
    view = trigger_welcome(slack, newcomer, "mine")
    assert "Which cluster" not in str(view)


def test_member_cannot_manage_members(slack, convenor, estonia):
    member = slack.person("UMEMBER")

    for text in ("members change @other", "members remove @other", "members change"):
        member.command("/sig", text, channel=CHANNEL)
    expected = "chair or secretariat can"
    slack.wait_until(lambda: len(messages_with(member, CHANNEL, expected)) == 3)

    assert member.view is None


def test_deactivated_chair_notifies_secretariat(slack, convenor, estonia):
    set_membership(slack, convenor, "UMEMBER", role=Role.SECRETARIAT)
    secretariat = slack.person("UMEMBER")

    slack.admin.change_user("UCHAIR", deleted=True)
    slack.wait_until(secretariat.direct_messages)
    slack.admin.change_user("UCHAIR", real_name="Gone")
    # Otherwise the reactivation below could overtake this event.
    slack.wait_until(lambda: count_handled(convenor, "user_change") > 1)

    (notice,) = secretariat.direct_messages()
    assert "To appoint a new one" in notice.text
    slack.admin.change_user("UCHAIR", deleted=False)
    chair = slack.person("UCHAIR")
    assert run_command(slack, chair, "members", "3 people")
    assert len(secretariat.direct_messages()) == 1


@pytest.mark.essential
@pytest.mark.parametrize("step", ["recheck", "reactivate"])
def test_member_restored_during_a_command_is_no_newcomer(
    slack, convenor, estonia, step
):
    slack.admin.change_user("UMEMBER", deleted=True)
    slack.wait_until(lambda: count_handled(convenor, "user_change") == 1)
    # The limit of one recheck a minute leaves the restoration to the event.
    convenor.deps.rechecked_at["UMEMBER"] = convenor.deps.clock()
    slack.workspace.users["UMEMBER"].deleted = False

    def restore(_connection):
        if any(frame.name == step for frame in traceback.extract_stack()):
            slack.admin.change_user("UMEMBER", deleted=False)
            slack.wait_until(lambda: count_handled(convenor, "user_change") > 1)

    event = (convenor.deps.db._engine, "engine_connect", restore)
    sa.event.listen(*event)
    try:
        assert run_command(slack, slack.person("UMEMBER"), "members", "3 people")
    finally:
        sa.event.remove(*event)
    assert count_handled(convenor, "user_change") == 2


def test_member_asks_in_a_message_to_choose_their_cluster(slack, convenor, estonia):
    member = slack.person("UMEMBER")
    direct = slack.workspace.direct_channel("UMEMBER").id

    member.say(direct, "change my cluster")
    (reply,) = slack.wait_until(lambda: messages_with(member, direct, "cluster yet"))
    member.press(reply, "Choose my cluster")

    slack.wait_until(lambda: member.view is not None)
    assert "Estonia" in str(member.view)
