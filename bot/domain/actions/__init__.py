"""Action items: the model, its rules, lists and reminders."""

from bot.domain.actions.models import (
    ALL_CLUSTERS,
    FINISHED,
    LINK_FIELDS,
    ActionItem,
    ActionStatus,
    ActionView,
    collapse_copies,
)
