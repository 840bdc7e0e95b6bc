"""Slack listeners for live meetings, notes and minutes."""
