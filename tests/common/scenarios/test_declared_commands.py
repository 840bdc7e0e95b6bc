"""The running bot routes exactly the commands that are declared."""

from bot.features.registry import DECLARED_COMMANDS

# A register binds the singular and the plural of its noun.
REGISTER_NAMES = {"cluster", "network", "theme", "scheme", "schemes"}


def test_routes_are_the_declared_subcommands(convenor):
    routed = {
        (name, word)
        for name, command in convenor._listeners.commands.items()
        for word in command.subcommands
    }
    declared = {
        (command.slash_command, word)
        for command in DECLARED_COMMANDS
        for word in (command.subcommand, *command.aliases)
    }

    assert routed == declared | {("/sig", name) for name in REGISTER_NAMES}
