"""Use cases for existing meetings: replies, attendance, calendars and reminders."""
