"""Labels for roles and licences."""

from collections.abc import Mapping

from bot.domain.common.permissions import Role

ROLES: Mapping[str, str] = {
    Role.CHAIR: "Chair",
    Role.VICE_CHAIR: "Vice chair",
    Role.SECRETARIAT: "Secretariat",
    Role.EDITOR: "Editor",
    Role.REVIEWER: "Reviewer",
    Role.MEMBER: "Member",
    Role.ALTERNATE: "Alternate",
    Role.OBSERVER: "Observer",
    Role.EXTERNAL: "Guest",
}


LICENCES: Mapping[str, str] = {
    "CC-BY-4.0": "CC BY 4.0",
    "CC-BY-SA-4.0": "CC BY-SA 4.0",
    "CC0-1.0": "CC0 1.0",
}
