"""Storage layer: tables and their queries. ORM rows never leave this package."""

from bot import compat

compat.install()
