"""Practices: their content, validation and workflow."""

from bot.domain.practices.content import (
    FOLLOW_UP_FIELDS,
    FORMATTABLE,
    TARGET_GROUPS,
    Attribution,
    EvidenceLevel,
    Funding,
    GeographicScope,
    PracticeContent,
    PracticeStage,
    PracticeType,
    Provenance,
    TransferReadiness,
    TwinningRole,
    Visibility,
)
from bot.domain.practices.models import (
    BEING_REVISED,
    IN_REVIEW,
    STATUS_WORDS,
    Practice,
    PracticeLabel,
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
from bot.domain.practices.short_form import ShortFormAnswers
from bot.domain.practices.validation import (
    LIMITS,
    REQUIRED,
    Declaration,
    check_limits,
    check_submission,
    is_slack_message,
    tidy,
)
