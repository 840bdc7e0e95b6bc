"""Slack listeners for meetings."""
