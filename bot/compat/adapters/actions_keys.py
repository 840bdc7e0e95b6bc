"""Released names for parts of outbox keys, which now have types."""

REFRESH_SEPARATOR = "|"
