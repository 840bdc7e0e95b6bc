"""Slack listeners for the group, its members, clusters and themes."""
