"""The chair's inbox: the one query behind every list of what needs a decision."""

from dataclasses import replace

from bot.domain.common.permissions import Permission
from bot.domain.inbox import STALLED_AFTER, Inbox
from bot.domain.practices import IN_REVIEW, PracticeStatus
from bot.domain.recommendations import RecommendationStatus
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, query
from bot.services.practices.queries import may_accept
from storage import recommendations
from storage.group import cluster_proposals
from storage.practices.queries import load

_WAITING = (*sorted(IN_REVIEW), PracticeStatus.IDEA)


def pending(work: UnitOfWork) -> Inbox:
    """Return everything that needs a decision from the group's leaders."""
    session, sig_id = work.session, work.sig.id
    practices = load(session, sig_id=sig_id, status=_WAITING)
    in_review = [each for each in practices if each.status in IN_REVIEW]
    ideas = [each for each in practices if each.status is PracticeStatus.IDEA]
    cutoff = work.now - STALLED_AFTER
    stalled = tuple(each for each in ideas if (each.submitted_at or cutoff) <= cutoff)
    proposed = RecommendationStatus.PROPOSED
    return Inbox(
        sig_id=sig_id,
        submitted=tuple(each for each in in_review if not each.has_pending_revision),
        edits=tuple(each for each in in_review if each.has_pending_revision),
        ideas=stalled,
        new_ideas=len(ideas) - len(stalled),
        recommendations=recommendations.listed(session, sig_id, status=proposed),
        clusters=cluster_proposals.undecided(session, sig_id),
    )


def for_caller(work: UserUnitOfWork) -> Inbox:
    """Return the part that the caller may decide; for most members it is empty."""
    if not work.may(Permission.ACCEPT_PRACTICE):
        return Inbox(sig_id=work.sig.id)
    inbox = pending(work)
    rules = work.may(Permission.RULE_RECOMMENDATIONS)
    return replace(
        inbox,
        submitted=tuple(each for each in inbox.submitted if may_accept(work, each)),
        edits=tuple(each for each in inbox.edits if may_accept(work, each)),
        recommendations=inbox.recommendations if rules else (),
        clusters=inbox.clusters if work.may(Permission.MANAGE_CLUSTERS) else (),
    )


@query(None)
def read(work: UserUnitOfWork) -> Inbox:
    """Return the caller's inbox."""
    return for_caller(work)
