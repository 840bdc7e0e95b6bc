"""The group's recommendations, each with its addressees and evidence."""

from bot.domain.recommendations.models import (
    ADDRESSEES,
    BLANK,
    FIELDS,
    HORIZONS,
    Recommendation,
    RecommendationOptions,
    RecommendationStatus,
)
