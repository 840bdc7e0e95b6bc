"""Search: what can be found, who may find it, and the results."""

from bot.domain.overview.search.models import (
    MAX_COUNT,
    PAGE_SIZE,
    Hit,
    Passage,
    RecordKind,
    Results,
    Scope,
    SearchRecord,
    Zone,
    hit_for,
    practice_record,
    split_kinds,
)
