"""Recommendations in Slack."""
