"""Choosing contributor roles through Slack, including concurrently."""

from bot.domain.common.permissions import Role
from bot.services.group import members
from bot.services.group.members import Origin
from bot.services.whitepaper import credit

from support.groups import TEAM, assign_role
from support.scenarios_forms import messages_with
from support.scenarios_papers import CHANNEL


def test_concurrent_role_change_reopens_modal_with_selection(slack, convenor):
    deps, member = convenor.deps, slack.person("UMEMBER")
    assign_role(deps.db, CHANNEL, "UMEMBER", Role.MEMBER, "EE")
    member.command("/whitepaper", "credit", channel=CHANNEL)
    slack.wait_until(lambda: member.view is not None)
    member.fill({"roles": ["software"]})
    chair = members.find(
        deps.db, Origin(team_id=TEAM, user_id="UCHAIR", channel_id=CHANNEL)
    )
    current = credit.roles_form_data(
        deps.db, deps.clock, caller=chair, text="<@UMEMBER>"
    )
    credit.save_roles(
        deps.db,
        deps.clock,
        caller=chair,
        person_id=current.person_id,
        version=current.version,
        chosen=["resources"],
    )

    assert member.submit().errors == {}
    assert "changed these roles to: Resources." in str(member.view)
    assert "software" in str(member.view["blocks"][-1]["element"]["initial_options"])
    assert member.submit().errors == {}

    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "in the next draft with: Software")
    )
    assert slack.complaints == []
