"""Cluster successions: their history, the rows they moved, and undo."""

from storage.group.successions import all_successions, lineage
from storage.mergers.commands import add, move, restore
from storage.mergers.queries import assets_of, dependents, first, get, has_undo_record
