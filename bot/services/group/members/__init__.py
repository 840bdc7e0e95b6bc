"""Member use cases: joining, roles and guests."""

from bot.services.group.callers import (
    Caller,
    Origin,
    Profile,
    find,
    require_access,
    require_permission,
    today,
)
from bot.services.group.cluster_proposals import (
    accept_cluster,
    decline_cluster,
    proposal_for_message,
    question_of,
)
from bot.services.group.members.commands import (
    AccountEvent,
    account_changed,
    chairless_for_message,
    change,
    ending_for_message,
    leave,
    remove,
    replan,
    require_leavable,
    restore,
    role_form,
    to_remove,
)
from bot.services.group.members.guests import (
    extend,
    invitation_for_message,
    invitation_form,
    invite,
    let_end,
)
from bot.services.group.members.onboarding import (
    JoinResult,
    arrival,
    join,
    reactivate,
    require_may_join,
    search_clusters,
)
from bot.services.group.members.queries import (
    SlackAccount,
    id_of,
    list_members,
    member_card,
)
