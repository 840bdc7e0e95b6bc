"""The group: setup, members, clusters, themes and networks."""

from functools import partial

from bot.domain.common import command_words as say
from bot.domain.common.command_words import Takes, Wording
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.features.base import Feature, renderer
from bot.features.command import Command
from bot.intents.catalogue import Effect, IntentSpec
from bot.services.group import (
    claims,
    clusters,
    form_drafts,
    members,
    networks,
    registers,
    setup,
    themes,
)
from bot.services.group.members import notifications as member_notifications
from handlers.group import clusters as clusters_handlers
from handlers.group import form_drafts as form_drafts_handlers
from handlers.group import invitations as invitation_handlers
from handlers.group import members as members_handlers
from handlers.group import networks as networks_handlers
from handlers.group import onboarding as onboarding_handlers
from handlers.group import setup as setup_handlers
from handlers.group import themes as themes_handlers
from storage.common.database import Database
from templates.common.messages import Post
from templates.group import members as member_views
from templates.group import messages as group_messages
from templates.group import roles


def _greeting(db: Database, message: OutboxMessage) -> Post | None:
    is_free = setup.is_free(db, message.recipient)
    return group_messages.greeting() if is_free else None


_group = partial(renderer, setup.load_message)


_proposal = partial(renderer, members.load_proposal_message)


_COMMANDS = (
    Command(
        "/sig setup",
        handler=setup_handlers.setup_command,
        takes=Takes.NOTHING,
        wordings=[Wording("settings, config, set up, create", say.END)],
        anybody=True,
        help="set up a group in this channel, or change its settings",
        rank=1,
        intents=(IntentSpec(Effect.CHANGES, "Open the group's settings"),),
        check=setup_handlers.check_setup,
    ),
    Command(
        "/sig members",
        handler=members_handlers.members_command,
        use_case=members.list_members,
        help="list members and guests, and their roles",
        rank=4,
        button="List members",
        intents=(IntentSpec(Effect.READS, "Show the members", arguments="{role}"),),
    ),
    Command(
        "/sig members show",
        "@name",
        use_case=members.member_card,
        help="show a member's role and cluster",
    ),
    Command(
        "/sig members change",
        use_case=members.change,
        help="change someone's role or cluster",
        intents=(
            IntentSpec(
                Effect.CHANGES,
                "Change someone's role or cluster",
                arguments="[{person}][ {role}]",
            ),
        ),
    ),
    Command(
        "/sig members remove",
        "@name",
        wordings=[Wording(say.REMOVE, r"<@[^>]*>$")],
        use_case=members.remove,
        help="remove someone from the group",
        intents=(
            IntentSpec(
                Effect.CHANGES, "Remove a member[: {person}]", arguments="[{person}]"
            ),
        ),
    ),
    Command(
        "/sig members invite",
        wordings=[Wording("invite", r"(?:<@[^>]*>)?$")],
        use_case=members.invite,
        help="invite a guest on behalf of your cluster",
        intents=(IntentSpec(Effect.CHANGES, "Invite someone to the group"),),
    ),
    Command(
        "/sig handover",
        handler=members_handlers.handover_command,
        use_case=members.hand_over,
        help="hand the chair to a successor; you can add their @name",
        intents=(
            IntentSpec(
                Effect.CHANGES,
                "Hand over the chair[ to {person}]",
                arguments="[{person}]",
            ),
        ),
    ),
    Command(
        "/sig leave",
        handler=members_handlers.leave_command,
        takes=Takes.NOTHING,
        use_case=members.leave,
        help="leave the group",
        intents=(IntentSpec(Effect.READS, "Leave the group"),),
    ),
    Command(
        "/sig clusters",
        use_case=clusters.list_clusters,
        help="list the member clusters",
        rank=5,
        button="List clusters",
        intents=(
            IntentSpec(Effect.READS, "Show the clusters"),
            IntentSpec(
                Effect.READS,
                "Show a cluster's profile",
                arguments="[show {cluster}]",
                name="/sig clusters show",
            ),
        ),
    ),
    Command(
        "/sig clusters show",
        "Medtech",
        use_case=clusters.find,
        help="show a cluster's profile, by name or short name",
    ),
    Command(
        "/sig clusters edit",
        use_case=clusters.edit_profile,
        needs=Permission.EDIT_OWN_CLUSTER,
        help="edit your cluster's profile",
        intents=(IntentSpec(Effect.CHANGES, "Edit your cluster's profile"),),
    ),
    Command(
        "/sig clusters add",
        use_case=clusters.add,
        help="add a cluster",
        button="Add cluster",
        intents=(
            IntentSpec(
                Effect.CHANGES, "Add a cluster[: “{text}”]", arguments="[{text}]"
            ),
        ),
    ),
    Command(
        "/sig networks",
        use_case=registers.list_records,
        help=("list partner networks, their contacts and when you were last in touch"),
        button="List networks",
        intents=(
            IntentSpec(Effect.READS, "Show other networks", arguments="[{text}]"),
        ),
    ),
    Command(
        "/sig networks contact",
        "ScanBalt",
        use_case=networks.log_contact,
        help="record a contact and the next step",
        intents=(
            IntentSpec(Effect.CHANGES, "Log a contact with {text}", arguments="{text}"),
        ),
    ),
    Command(
        "/sig networks add",
        use_case=registers.add,
        needs=networks.REGISTER.manage,
        help="add a network",
        intents=(
            IntentSpec(
                Effect.CHANGES, "Add a network[: “{text}”]", arguments="[{text}]"
            ),
        ),
    ),
    Command(
        "/sig themes",
        use_case=registers.list_records,
        help="list the group's themes",
        button="List themes",
        intents=(IntentSpec(Effect.READS, "Show the group's themes"),),
    ),
    Command(
        "/sig themes add",
        use_case=themes.add,
        help="add a theme",
        intents=(
            IntentSpec(Effect.CHANGES, "Add a theme[: “{text}”]", arguments="[{text}]"),
        ),
    ),
    Command(
        "/sig themes merge",
        "Skills",
        use_case=themes.merge,
        help="merge a theme into another",
        intents=(
            IntentSpec(
                Effect.CHANGES,
                "Merge a theme into another[: “{text}”]",
                arguments="[{text}]",
            ),
        ),
    ),
)

FEATURE = Feature(
    commands=_COMMANDS,
    listeners=(
        setup_handlers.bind,
        onboarding_handlers.bind,
        invitation_handlers.bind,
        members_handlers.bind,
        clusters_handlers.bind,
        networks_handlers.bind,
        themes_handlers.bind,
        form_drafts_handlers.bind,
    ),
    renderers={
        MessageKind.BOT_GREETING: _greeting,
        MessageKind.GROUP_SET_UP: _group(group_messages.group_created),
        MessageKind.CHANNEL_ARCHIVED: _group(group_messages.archived),
        MessageKind.CHANNEL_DELETED: _group(group_messages.deleted),
        MessageKind.CHANNEL_LEFT: _group(group_messages.left),
        MessageKind.CHANNEL_SHARED: _group(group_messages.shared),
        MessageKind.CHAIRS_CHANNEL_LOST: _group(group_messages.chairs_channel_lost),
        MessageKind.CLUSTER_PROPOSED: _proposal(member_views.proposed),
        MessageKind.CLUSTER_PROPOSAL_DECIDED: _proposal(member_views.decided),
        MessageKind.CLUSTER_CLAIMED: renderer(
            claims.load_question, member_views.claimed
        ),
        MessageKind.CLAIM_DECIDED: renderer(
            claims.load_outcome, member_views.claim_decided
        ),
        MessageKind.VOTE_REPLACED: renderer(
            member_notifications.load_replaced, roles.vote_replaced
        ),
        MessageKind.EXTERNAL_INVITED: renderer(
            members.load_invitation_message, member_views.invited
        ),
        MessageKind.EXTERNAL_ENDING: renderer(
            members.load_expiry_message, member_views.access_expiring
        ),
        MessageKind.CHAIR_GONE: renderer(
            members.load_vacancy_message, member_views.chair_deactivated
        ),
        MessageKind.CHAIR_CHANGED: renderer(
            member_notifications.load_chair_notice, roles.chair_changed
        ),
        MessageKind.ROLE_CHANGED: renderer(
            member_notifications.load_role_notice, roles.role_changed
        ),
        MessageKind.MEMBER_LEFT: renderer(
            member_notifications.load_departure, roles.member_left
        ),
        MessageKind.CLUSTER_UNREPRESENTED: renderer(
            member_notifications.load_unrepresented, roles.cluster_unrepresented
        ),
    },
    updates={
        MessageKind.CLUSTER_PROPOSAL_REFRESH: members.load_original_request,
    },
    jobs=(form_drafts.delete_expired,),
)
