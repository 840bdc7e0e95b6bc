"""Successions of clusters: what became of which, what moved, and the way back."""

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
