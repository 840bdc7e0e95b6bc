"""Polls for the date of a meeting: one voice per cluster, a stated rule for ties."""

from bot.domain.polls.drafting import (
    Draft,
    blank,
    typed_of,
    with_more,
    with_suggestions,
)
from bot.domain.polls.forming import (
    DURATIONS,
    FEWEST_SLOTS,
    MODES,
    MOST_SLOTS,
    TITLE_LIMIT,
    moved,
    read_deadline,
    read_poll,
    read_zone,
)
from bot.domain.polls.suggesting import Unsocial, suggested, unsocial
from bot.domain.polls.values import (
    Ballot,
    Board,
    Count,
    Poll,
    PollAnswer,
    PollState,
    Sheet,
    Slot,
    Tally,
    instant,
    tally,
)
