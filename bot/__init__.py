"""The application: composition root, infrastructure, use cases and domain."""

from bot import compat

compat.install()
