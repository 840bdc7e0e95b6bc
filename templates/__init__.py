"""Presentation layer: Block Kit views, escaping and the white paper."""

from bot import compat

compat.install()
