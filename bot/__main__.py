"""Run the command line: python -m bot."""

import gc

from bot.cli import application
from bot.memory import free_large_blocks_at_once


def main() -> None:
    """Run it with garbage collection off until the command has been imported.

    Imported objects are permanent, and scanning them costs a third of the start-up
    time.
    """
    gc.disable()
    free_large_blocks_at_once()
    application.main()


if __name__ == "__main__":
    main()
