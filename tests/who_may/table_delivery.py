"""Access rules for the delivery log."""

from bot.domain.common.permissions import Permission

from who_may.asking import Table, asks

DELIVERY: Table = {"overview.status.delivery_log": (asks(Permission.READ_DELIVERY),)}
