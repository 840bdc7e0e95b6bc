"""Slack views of practices: forms, cards and lists."""
