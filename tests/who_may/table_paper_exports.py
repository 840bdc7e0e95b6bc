"""What the use cases ask that give an edition of the paper as a file."""

from bot.domain.common.permissions import Permission

from who_may.asking import Table, asks

PAPER_EXPORTS: Table = {
    "whitepaper.edition": (
        asks(
            Permission.READ_WHITEPAPER,
            arguments=lambda _, __: {"version": ""},
        ),
    ),
}
