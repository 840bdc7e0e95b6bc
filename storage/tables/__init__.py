"""All tables; importing this package declares them in ``metadata``."""

from storage.tables.calls import CallAnswerRow, CallPracticeRow, CallRow
from storage.tables.columns import Table
from storage.tables.delivery import (
    DigestPauseRow,
    GroupPageRow,
    HomeTabRow,
    InboundRow,
    InstallationRow,
    JobRow,
    MailboxRow,
    OutboxRow,
    PulseRow,
    UnsentFormRow,
)
from storage.tables.groups import (
    AuditEventRow,
    ClusterProposalRow,
    ErasureRow,
    FormerMemberRow,
    MembershipRow,
    PersonRow,
    SigCounterRow,
    SigObjectivesRow,
    SigRow,
    SourceRow,
)
from storage.tables.meetings import (
    AgendaItemRow,
    AttendanceRow,
    BallotRow,
    CalendarFeedRow,
    DecisionRow,
    MeetingNoteRow,
    MeetingRow,
    MeetingSeriesRow,
    MinutesAnswerRow,
    MinutesApprovalRow,
    MinutesRow,
    PollAnswerRow,
    PollRow,
    PollSlotRow,
    RsvpRow,
)
from storage.tables.organisations import (
    ClusterNetworkRow,
    ClusterRow,
    IntroductionRow,
    NetworkRow,
    OfferRow,
    OrganisationRow,
    SchemeRow,
    SuccessionPartRow,
    SuccessionRow,
    ThemeRow,
)
from storage.tables.paper import (
    CommentWindowRow,
    ContributorCreditRow,
    EditionPictureRow,
    EditionRow,
    PaperImportRow,
    PictureRow,
    SectionCommentRow,
    SectionConflictRow,
    SectionDraftRow,
    SectionRevisionRow,
    SectionRow,
    WhitePaperRow,
)
from storage.tables.practices import (
    ConsentRow,
    PracticeEditRow,
    PracticeNetworkRow,
    PracticeRevisionRow,
    PracticeRow,
    PracticeSearchRow,
    PracticeThemeRow,
    ReviewRow,
)
from storage.tables.work import (
    ActionCarryRow,
    ActionCoOwnerRow,
    ActionItemRow,
    RecommendationPositionRow,
    RecommendationPracticeRow,
    RecommendationRoundRow,
    RecommendationRow,
    RecommendationThemeRow,
)

metadata = Table.metadata
