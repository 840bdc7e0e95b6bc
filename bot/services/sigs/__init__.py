"""Group use cases: setup, settings and channels."""

from bot.services.sigs.channels import (
    follow,
    for_message,
    greet,
    homes,
    is_free,
    seen,
    welcome,
)
from bot.services.sigs.founding import (
    Founded,
    Founder,
    at,
    found,
    is_leaderless,
    move,
    offers,
    require_founder,
    require_free,
    require_successor,
    take_over,
)
from bot.services.sigs.settings import Settings, conflict, only, read, save, set_up
