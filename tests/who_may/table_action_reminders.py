"""Access rules for subscribing to and unsubscribing from the weekly digest."""

from bot.domain.common.permissions import Permission

from who_may.asking import Table, requires

READ = Permission.READ_ACTIONS

DIGESTS: Table = {
    "overview.digests.setting": (requires(READ),),
    "overview.digests.pause": (requires(READ),),
    "overview.digests.resume": (requires(READ),),
}
