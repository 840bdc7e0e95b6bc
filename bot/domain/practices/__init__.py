"""Practices: what they contain, what they must contain, how they change state."""

from bot.domain.practices.checks import (
    ADVISED,
    LIMITS,
    MAX_LINK_LENGTH,
    MAX_LINKS,
    MAX_THEMES,
    REQUIRED,
    changed_fields,
    check_lengths,
    check_limits,
    check_submission,
    is_slack_message,
    is_web_link,
    read_links,
    require_valid,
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
from bot.domain.practices.consent import Declaration, check_declaration
from bot.domain.practices.differences import Kind as PieceKind
from bot.domain.practices.differences import Piece, differences
from bot.domain.practices.facts import (
    check_as_of,
    check_details,
    check_funding,
    contacts_in,
    read_funding,
    with_region,
    without_other_region,
)
from bot.domain.practices.formatting import (
    document_of,
    plain_document,
    readable_text,
    with_document,
)
from bot.domain.practices.ideas import Idea
from bot.domain.practices.practice import Label, Practice, PublicationConsent
from bot.domain.practices.reviews import (
    DEFAULT_REVIEWS,
    MAX_COMMENT,
    MAX_REMARK,
    NUDGE_DAYS,
    REMARKABLE,
    Answer,
    Candidate,
    Criterion,
    Opinion,
    Outcome,
    Review,
    ReviewKind,
    ReviewState,
    Verdict,
    check_checklist,
    check_opinion,
    choose,
    is_independent,
    label_of,
    outcome,
    parse_label,
    remarks_of,
    require_independent,
    tidy_opinion,
)
from bot.domain.practices.states import (
    BEING_REVISED,
    DECIDED,
    EDITABLE,
    GONE,
    IN_REVIEW,
    STATUS_WORDS,
    TRANSITIONS,
    PracticeEvent,
    PracticeStatus,
    after,
    change_of,
    is_possible,
)
from bot.domain.practices.values import (
    ASKED_LATER,
    DETAIL_FIELDS,
    FIELDS,
    FORMATTABLE,
    HIGHEST_TRL,
    LEVELS,
    PARTS,
    STEP_1_FIELDS,
    STEP_2_FIELDS,
    Funding,
    PracticeContent,
    Provenance,
)
