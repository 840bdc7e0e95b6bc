"""Storage for action items and their reminders."""
