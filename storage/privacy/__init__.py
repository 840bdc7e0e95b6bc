"""Personal data in all tables at once: found, copied, deleted, kept for a time."""
