"""Faults of the server that the group cannot fix by itself."""

from dataclasses import dataclass
from datetime import datetime


@dataclass(frozen=True, slots=True)
class ServerFaults:
    """Why backups or emails are failing, and when the last good backup was made."""

    backup: str | None = None
    last_backup: datetime | None = None
    mail: str | None = None

    def __len__(self) -> int:
        """Return the number of faults."""
        return bool(self.backup) + bool(self.mail)
