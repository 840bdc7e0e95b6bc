"""Member use cases: joining, roles and guests."""

from bot.services.callers import (
    Caller,
    Origin,
    Profile,
    find,
    require_access,
    require_permission,
    today,
)
from bot.services.members.changing import (
    AccountNews,
    account_changed,
    chairless_for_message,
    change,
    ending_for_message,
    leave,
    place_form,
    put_back,
    remove,
    replan,
    require_leavable,
    to_remove,
)
from bot.services.members.inviting import (
    extend,
    invitation_for_message,
    invitation_form,
    invite,
    let_end,
)
from bot.services.members.joining import (
    Joined,
    arrival,
    join,
    require_welcome,
    returned,
    search_clusters,
)
from bot.services.members.people import Account, id_of, listed, shown
from bot.services.members.proposals import (
    accept_cluster,
    decline_cluster,
    proposal_for_message,
    question_of,
)
