"""Needs and offers of clusters, which of them fit, and who is introduced to whom."""

from bot.domain.matching.offers import (
    MAX_TEXT,
    Introduction,
    Offer,
    OfferKind,
    OfferState,
    Shown,
    Standing,
    Statement,
    check_statement,
    default_until,
    latest_until,
    other_side,
)
from bot.domain.matching.pairs import (
    Direct,
    Holders,
    Listed,
    Match,
    Pair,
    Request,
    Together,
    fit,
    held_by,
    holders,
    pairs,
)
