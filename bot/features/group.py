"""The group: setup, members, clusters, themes and networks."""

from functools import partial

from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.features.base import Feature, renderer
from bot.services.group import form_drafts, members, setup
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
from templates.common.help import HelpLine
from templates.common.messages import Post
from templates.group import members as member_views
from templates.group import messages as group_messages
from templates.group import roles


def _greeting(db: Database, message: OutboxMessage) -> Post | None:
    is_free = setup.is_free(db, message.recipient)
    return group_messages.greeting() if is_free else None


_group = partial(renderer, setup.load_message)


_proposal = partial(renderer, members.load_proposal_message)


FEATURE = Feature(
    listeners=(
        setup_handlers.register,
        onboarding_handlers.register,
        invitation_handlers.register,
        members_handlers.register,
        clusters_handlers.register,
        networks_handlers.register,
        themes_handlers.register,
        form_drafts_handlers.register,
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
        MessageKind.CLUSTER_PROPOSAL_REFRESH: _proposal(member_views.proposed),
        MessageKind.CLUSTER_PROPOSAL_DECIDED: _proposal(member_views.decided),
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
    help=(
        HelpLine(
            "/sig setup",
            "set up a group in this channel, or change its settings",
            rank=1,
        ),
        HelpLine(
            "/sig members",
            "list members and guests, and their roles",
            Permission.READ_MEMBERS,
            rank=4,
        ),
        HelpLine(
            "/sig handover",
            "hand the chair to a successor; you can add their @name",
            Permission.HAND_OVER,
        ),
        HelpLine("/sig leave", "leave the group"),
        HelpLine(
            "/sig clusters", "list the member clusters", Permission.READ_GROUP, rank=5
        ),
        HelpLine(
            "/sig clusters show Medtech",
            "show a cluster's profile, by name or short name",
            Permission.READ_GROUP,
        ),
        HelpLine(
            "/sig clusters edit",
            "edit your cluster's profile",
            Permission.EDIT_OWN_CLUSTER,
        ),
        HelpLine(
            "/sig clusters add",
            "add a cluster (chair, secretariat)",
            Permission.MANAGE_CLUSTERS,
        ),
        HelpLine(
            "/sig networks",
            "list partner networks, their contacts and when you were last in touch",
            Permission.READ_GROUP,
        ),
        HelpLine(
            "/sig networks contact ScanBalt",
            "record a contact and the next step",
            Permission.RECORD_CONTACT,
        ),
        HelpLine(
            "/sig networks add",
            "add a network (chair, secretariat, editors)",
            Permission.MANAGE_NETWORKS,
        ),
        HelpLine("/sig themes", "list the group's themes", Permission.READ_GROUP),
        HelpLine(
            "/sig themes add",
            "add a theme (chair, secretariat, editors)",
            Permission.MANAGE_THEMES,
        ),
        HelpLine(
            "/sig themes merge Skills",
            "merge a theme into another (chair, secretariat, editors)",
            Permission.MANAGE_THEMES,
        ),
    ),
)
