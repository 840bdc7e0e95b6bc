"""Meetings in Slack and in calendar files."""
