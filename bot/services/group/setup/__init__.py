"""Group use cases: setup, settings and channels."""

from bot.services.group.setup.channels import (
    change_channel_id,
    greet,
    is_free,
    load_message,
    record_state,
    used_channels,
    welcome,
)
from bot.services.group.setup.commands import (
    Founder,
    SetupResult,
    create_group,
    group_in_channel,
    is_leaderless,
    movable_groups,
    move,
    require_founder,
    require_free,
    require_successor,
    take_over,
)
from bot.services.group.setup.settings import (
    GroupSettings,
    find_conflict,
    get_or_only,
    read,
    save,
    set_up,
)
