"""What all steps of a recommendation share: how it stands, and what became of one."""

from dataclasses import replace

from bot.domain.clusters import OrganisationStatus
from bot.domain.permissions import Permission
from bot.domain.recommendations.rounds import (
    Outcome,
    Proposed,
    Standing,
    changed_since,
    count,
)
from bot.services.work import Asked, Work
from storage import clusters as cluster_rows
from storage import decisions as decision_rows
from storage.successions.loading import lineage


def standing(work: Work, proposed: Proposed) -> Standing:
    """Return a recommendation as whoever asked may see it; a message has no reader."""
    session, sig_id = work.session, work.sig.id
    decision = proposed.recommendation.decision
    line, clusters = lineage(session, sig_id), cluster_rows.clusters(session, sig_id)
    voices = [each.key for each in clusters if each.status is OrganisationStatus.ACTIVE]
    decided = decision_rows.find(session, sig_id, decision) if decision else None
    found = Standing(
        proposed=proposed,
        tally=count(proposed, voices, line),
        names={each.key: line.name(each.key) for each in clusters},
        meeting=decided.meeting if decided else None,
    )
    if not isinstance(work, Asked):
        return found
    keys: dict[int | None, str] = {each.id: each.key for each in clusters}
    mine = keys.get(work.caller.actor.cluster_id)
    voice = line.voice(mine) if mine else None
    is_edited = proposed.is_open and not proposed.has_open_round
    has_voice = voice is not None and work.may(Permission.VOTE)
    return replace(
        found,
        author=found.names.get(keys.get(proposed.author_cluster_id, ""), ""),
        mine=next((each for each in found.tally.said if each.cluster == voice), None),
        may_edit=is_edited and is_theirs(work, proposed),
        may_rule=work.may(Permission.RULE_RECOMMENDATIONS),
        may_answer=proposed.takes(work.now) and has_voice,
    )


def is_theirs(work: Asked, proposed: Proposed) -> bool:
    """Whether the caller is its author or an editor, who alone change its words."""
    return proposed.author_id == work.actor_id or work.may(Permission.DRAFT_WHITEPAPER)


def done(work: Asked, proposed: Proposed) -> Outcome:
    """Say that it is stored, and how the recommendation stands now."""
    return Outcome(standing=standing(work, proposed))


def outdated(work: Asked, proposed: Proposed, *, seen: str) -> Outcome:
    """Say that something was decided about what reads otherwise by now."""
    changed = changed_since(proposed, seen)
    return Outcome(standing=standing(work, proposed), is_done=False, changed=changed)
