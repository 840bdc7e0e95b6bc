"""Access rules for exporting an edition of the paper."""

from bot.domain.common.permissions import Permission

from who_may.asking import Table, requires

PAPER_EXPORTS: Table = {
    "whitepaper.edition": (
        requires(
            Permission.READ_WHITEPAPER,
            arguments=lambda _, __: {"version": ""},
        ),
    ),
}
