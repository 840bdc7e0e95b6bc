"""Practices: their content, validation and workflow."""

from bot.domain.practices.checks import (
    LIMITS,
    REQUIRED,
    Declaration,
    check_limits,
    check_submission,
    is_slack_message,
    tidy,
)
from bot.domain.practices.choices import (
    TARGET_GROUPS,
    Attribution,
    EvidenceLevel,
    PracticeType,
    Scope,
    Stage,
    TransferReadiness,
    TwinningRole,
    Visibility,
)
from bot.domain.practices.practice import (
    BEING_REVISED,
    IN_REVIEW,
    STATUS_WORDS,
    Label,
    Practice,
    PracticeStatus,
    PublicationConsent,
)
from bot.domain.practices.reviews import (
    DEFAULT_REVIEWS,
    Review,
    ReviewKind,
    ReviewState,
    Verdict,
    remarks_of,
)
from bot.domain.practices.short_form import Idea
from bot.domain.practices.values import (
    ASKED_LATER,
    FORMATTABLE,
    Funding,
    PracticeContent,
    Provenance,
)
