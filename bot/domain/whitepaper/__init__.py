"""The white paper's domain: snapshots, and the documents built from them.

The tables import this package, so it leaves out ``document``, which is slow to load.
"""

from bot.domain.practices.images import Picture
from bot.domain.whitepaper.markup.markers import contains_marker, is_section_key
from bot.domain.whitepaper.models import (
    DRAFTING,
    PUBLISHED,
    TITLE_PAGE,
    Edition,
    EditionState,
    Paper,
    Section,
    SectionMode,
    SectionState,
    Snapshot,
)
