"""Slack listeners for uploaded files and spreadsheets."""
