"""Slack listeners for scheduling meetings and preparing their agendas."""
