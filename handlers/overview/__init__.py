"""Slack listeners for features that span all the others."""
