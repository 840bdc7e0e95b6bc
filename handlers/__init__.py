"""Slack listeners: each reads a request, calls a use case and shows the result."""

from bot import compat

compat.install()
