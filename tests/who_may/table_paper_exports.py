"""What the use cases ask that give an edition of the paper as a file."""

from who_may.asking import Table, asks

from bot.domain.permissions import Permission

PAPER_EXPORTS: Table = {
    "whitepaper.edition": (
        asks(
            Permission.READ_WHITEPAPER,
            arguments=lambda _, __: {"version": ""},
        ),
    ),
}
