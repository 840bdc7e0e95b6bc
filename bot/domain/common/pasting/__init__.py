"""Undoes what Slack and mail scanners do to people's text."""
