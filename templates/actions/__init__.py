"""Slack messages, modals and export files for action items."""
