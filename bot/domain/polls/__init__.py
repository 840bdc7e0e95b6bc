"""Date polls: the model, drafts and suggested slots."""

from bot.domain.polls.models import (
    Poll,
    PollAnswer,
    PollState,
    PollTally,
    PollView,
    PollVote,
    Slot,
    SlotCount,
    VoterAnswers,
    tally,
    to_utc,
)
