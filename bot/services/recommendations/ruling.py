"""Deciding as the chair: adopt, reject, merge, supersede, open again."""

from bot.domain.errors import InvalidInputError
from bot.domain.minutes import tidy
from bot.domain.outbox import MessageKind
from bot.domain.permissions import Permission
from bot.domain.recommendations import steps as rules
from bot.domain.recommendations.rounds import (
    OPEN,
    REASON_LIMIT,
    Outcome,
    Ruling,
)
from bot.services.recommendations.common import done, outdated, standing
from bot.services.recommendations.rounds import decide
from bot.services.work import Asked, saves
from storage.recommendations import rounds as rows


@saves(Permission.RULE_RECOMMENDATIONS)
def rule(work: Asked, *, number: int, ruling: Ruling) -> Outcome:
    """Decide; objections that want to be printed become its dissent. Told to all.

    Nothing is decided about words, or a round, that changed since the chair looked.
    """
    empty = "" if ruling.status in OPEN else "Say why: the group reads it."
    reason = tidy("reason", ruling.reason, REASON_LIMIT, empty=empty)
    if ruling.status in rules.NEEDS_OTHER and ruling.other is None:
        raise InvalidInputError({"other": "Write its number, for example R-4."})
    found = rows.lock(work.session, work.sig.id, number)
    wanted = ruling.status, reason, ruling.other
    if (found.status, found.reason, found.other) == wanted:
        return done(work, found)  # the form was sent twice
    if ruling.other is not None:
        rows.find(work.session, work.sig.id, ruling.other)
    decided = rules.rule(
        found,
        ruling.status,
        reason=reason,
        dissent=standing(work, found).tally.dissent or None,
        other=ruling.other,
        now=work.now,
    )
    if found.version != ruling.version:
        return outdated(work, found, seen=ruling.seen)
    kind = MessageKind.RECOMMENDATION_RULED
    return done(work, decide(work, decided, kind, ruling.status.value))
