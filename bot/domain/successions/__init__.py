"""What becomes of clusters: mergers, splits, renamings, replacements."""

from bot.domain.successions.checks import (
    MAX_NOTE,
    MAX_PREDECESSORS,
    Parties,
    check,
    shape_problem,
    tidied,
)
from bot.domain.successions.lineage import Lineage, Part, Succession, SuccessionKind
from bot.domain.successions.plans import (
    OpenAction,
    Plan,
    Preview,
    Stock,
    founded,
    heir,
    joined_hubs,
    joined_networks,
)
