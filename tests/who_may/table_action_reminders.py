"""Access rules for subscribing to and unsubscribing from the weekly digest."""

from bot.domain.common.permissions import Permission

from who_may.asking import Table, asks

READ = Permission.READ_ACTIONS

ACTION_REMINDERS: Table = {
    "overview.digests.setting": (asks(READ),),
    "overview.digests.pause": (asks(READ),),
    "overview.digests.resume": (asks(READ),),
}
