"""Access rules for the delivery log."""

from bot.domain.common.permissions import Permission

from who_may.asking import Table, requires

DELIVERY: Table = {
    "overview.status.delivery_log": (requires(Permission.READ_DELIVERY),)
}
