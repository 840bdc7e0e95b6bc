"""Cluster successions: their history, the rows they moved, and undo."""

from storage.successions.loading import (
    all_successions,
    dependents,
    first,
    get,
    is_made_here,
    lineage,
    stock,
)
from storage.successions.moving import add, move, restore
