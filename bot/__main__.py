"""Run the command line: python -m bot."""

import gc

from bot.cli import application


def main() -> None:
    """Run it with garbage collection off until the command has been imported.

    Imported objects are permanent, and scanning them costs a third of the start-up
    time.
    """
    gc.disable()
    application.main()


if __name__ == "__main__":
    main()
