"""Use cases for viewing, proposing and editing recommendations."""

import re
from dataclasses import replace

from bot.domain.errors import NotAllowedError
from bot.domain.outbox import MessageKind
from bot.domain.permissions import LEADERS, Permission
from bot.domain.practices import IN_REVIEW
from bot.domain.practices.practice import DECIDED
from bot.domain.recommendations import (
    ADDRESSEES,
    BLANK,
    FIELDS,
    HORIZONS,
    Offered,
    Recommendation,
    RecommendationStatus,
)
from bot.domain.recommendations import steps as rules
from bot.domain.recommendations.rounds import (
    Outcome,
    Proposed,
    Standing,
    changed_since,
    count,
)
from bot.domain.references import Kind, is_reference, parse
from bot.domain.registers.typed import Typed, Values
from bot.services.meetings import seats_of
from bot.services.work import Asked, Work, reads, saves
from storage import decisions as decision_rows
from storage import practices as practice_rows
from storage import recommendations as rows
from storage import themes as theme_rows


def standing(work: Work, proposed: Proposed) -> Standing:
    """Return a recommendation's view for the caller, or a neutral one for messages."""
    seats, number = seats_of(work), proposed.recommendation.decision
    decided = decision_rows.find(work.session, work.sig.id, number) if number else None
    view = Standing(
        proposed=proposed,
        tally=count(proposed, seats.voting, seats.lineage),
        names=seats.names,
        meeting=decided.meeting if decided else None,
    )
    if not isinstance(work, Asked):
        return view
    own_key = seats.key_of(work.caller.actor.cluster_id)
    voter = seats.lineage.voice(own_key) if own_key else None
    is_edited = proposed.is_open and not proposed.has_open_round
    can_vote = voter is not None and work.may(Permission.VOTE)
    return replace(
        view,
        author=view.names.get(seats.key_of(proposed.author_cluster_id), ""),
        mine=next((each for each in view.tally.said if each.cluster == voter), None),
        may_edit=may_amend(work, proposed) or (is_edited and is_theirs(work, proposed)),
        may_rule=work.may(Permission.RULE_RECOMMENDATIONS),
        may_answer=proposed.takes(work.now) and can_vote,
    )


def is_theirs(work: Asked, proposed: Proposed) -> bool:
    """Whether the caller is its author or an editor, and so may edit it."""
    return proposed.author_id == work.actor_id or work.may(Permission.DRAFT_WHITEPAPER)


def may_amend(work: Asked, proposed: Proposed) -> bool:
    """Whether it is adopted and the caller is an editor, who may still correct it."""
    is_adopted = proposed.status is RecommendationStatus.ADOPTED
    return is_adopted and work.may(Permission.DRAFT_WHITEPAPER)


def done(work: Asked, proposed: Proposed) -> Outcome:
    """Return a successful result with the recommendation's current state."""
    return Outcome(standing=standing(work, proposed))


def outdated(work: Asked, proposed: Proposed, *, seen: str) -> Outcome:
    """Return the result for a command that was based on an outdated version."""
    changed = changed_since(proposed, seen)
    return Outcome(standing=standing(work, proposed), is_done=False, changed=changed)


_PRACTICES = 30
_OVER = {
    RecommendationStatus.REJECTED,
    RecommendationStatus.MERGED,
    RecommendationStatus.SUPERSEDED,
}
_NOT_YOURS = "Only the author and the editors can edit this recommendation."


@reads(Permission.READ_WHITEPAPER)
def listed(work: Asked) -> tuple[Standing, ...]:
    """Return the group's recommendations, open ones first."""
    views = [standing(work, each) for each in rows.listed(work.session, work.sig.id)]
    return tuple(sorted(views, key=lambda each: not each.proposed.is_open))


@reads(Permission.READ_WHITEPAPER)
def shown(work: Asked, *, text: str | int) -> Standing:
    """Return the caller's view of a recommendation, by reference or number."""
    number = text if isinstance(text, int) else parse(text, Kind.RECOMMENDATION)
    return standing(work, rows.find(work.session, work.sig.id, number))


@reads(None)
def resting_on(work: Asked, *, practice: int | None) -> tuple[Recommendation, ...]:
    """Return the recommendations that cite the practice with this number.

    Rejected, merged and superseded ones are omitted. Guests get none, because proposals
    are internal to the group.
    """
    if not work.may(Permission.READ_WHITEPAPER):
        return ()
    recommendations = rows.all_recommendations(work.session, work.sig.id)
    return tuple(
        each
        for each in recommendations
        if practice in each.evidence and each.status not in _OVER
    )


@reads(Permission.PROPOSE_RECOMMENDATION)
def form(work: Asked, *, number: int | None = None) -> tuple[Offered, Proposed | None]:
    """Return the modal's options and, given a number, the recommendation to edit."""
    proposal = None if number is None else _editable(work, number, amends=True)
    cited = proposal.recommendation.evidence if proposal else ()
    practices = {
        each.ref: each.content.title
        for each in practice_rows.numbered(work.session, work.sig.id)
        if each.status in DECIDED | IN_REVIEW or each.number in cited
    }
    return Offered(theme_rows.themes(work.session, work.sig.id), practices), proposal


@saves(Permission.PROPOSE_RECOMMENDATION)
def propose(work: Asked, *, nonce: str, typed: Values) -> Standing:
    """Save a new recommendation and notify the chairs; idempotent by nonce."""
    proposal = rows.by_source(work.session, work.sig.id, nonce)
    if proposal is None:
        proposal = rows.add(
            work.session,
            work.sig.id,
            _read(work, typed, BLANK),
            source=nonce,
            author_id=work.caller.person.id,
            cluster_id=work.caller.actor.cluster_id,
        )
        work.log("proposed", "recommendation", proposal.id)
        for chair in work.people_with(LEADERS):
            if chair.id != work.actor_id and chair.user_id:
                key = f"recommendation:{proposal.id}:proposed:{chair.id}"
                work.tell(
                    chair, MessageKind.RECOMMENDATION_PROPOSED, proposal.id, key=key
                )
    return standing(work, proposal)


@saves(Permission.PROPOSE_RECOMMENDATION)
def edit(
    work: Asked,
    *,
    number: int,
    version: int,
    typed: Values,
    seen: str = "",
    amends: bool = False,
) -> Outcome:
    """Edit an undecided recommendation.

    With ``amends`` an editor corrects an adopted one, and any rewording is announced.
    Nothing is saved if someone else has changed it since ``version``; the fingerprint
    ``seen`` is then used to report the differences.
    """
    rows.lock(work.session, work.sig.id, number)
    proposal = _editable(work, number, amends=amends)
    edited = _read(work, typed, proposal.recommendation)
    if edited == proposal.recommendation:
        return done(work, proposal)
    if proposal.version != version:
        return outdated(work, proposal, seen=seen)
    saved = rows.store(work.session, replace(proposal, recommendation=edited))
    work.log("edited", "recommendation", saved.id)
    if may_amend(work, proposal) and rules.is_reworded(proposal.recommendation, edited):
        key = f"recommendation:{saved.id}:v{saved.version}:amended"
        work.say(MessageKind.RECOMMENDATION_PROPOSED, saved.id, key=key)
    return done(work, saved)


def _editable(work: Asked, number: int, *, amends: bool) -> Proposed:
    proposal = rows.find(work.session, work.sig.id, number)
    if not is_theirs(work, proposal):
        raise NotAllowedError(
            f"{_NOT_YOURS} You can view it with /whitepaper recommend {proposal.ref}"
        )
    if not (amends and may_amend(work, proposal)):
        rules.require_editable(proposal)
    return proposal


def _read(work: Asked, typed: Values, current: Recommendation) -> Recommendation:
    """Validate the modal's values and apply them to a recommendation."""
    form = Typed(typed)
    themes = {each.slug for each in theme_rows.themes(work.session, work.sig.id)}
    missing = "Describe in one sentence what should be done and by whom."
    limit = FIELDS["statement"].kind.limit
    statement = form.text("statement", limit, missing=missing) or ""
    title = form.line("title", FIELDS["title"].kind.limit)
    edited = replace(
        current,
        title=title or rules.title_from(statement),
        statement=statement,
        rationale=form.text("rationale", limit) or "",
        addressees=form.choices("addressees", ADDRESSEES),
        evidence=_evidence(work, form),
        themes=form.choices("themes", themes),
        horizon=form.choice("horizon", HORIZONS),
    )
    if not edited.addressees:
        form.complain("addressees", "Select at least one addressee.")
    form.require()
    return edited


def _evidence(work: Asked, form: Typed) -> tuple[int, ...]:
    """Parse the selected practices; modals of earlier releases send typed numbers."""
    selected = form.values.get("evidence") or ()
    typed = selected if isinstance(selected, str) else " ".join(selected)
    references = [
        e for e in re.split(r"[\s,;&+]+", typed) if e.lower() not in {"", "and"}
    ]
    numbered = practice_rows.numbered(work.session, work.sig.id)
    existing = {each.number for each in numbered}
    numbers: list[int] = []
    for name in references[:_PRACTICES]:
        is_name = name.isdecimal() or is_reference(name, Kind.PRACTICE)
        number = parse(name, Kind.PRACTICE) if is_name else 0
        if number not in existing:
            form.complain("evidence", f"There's no practice {name[:20]}.")
        numbers.append(number)
    if len(references) > _PRACTICES:
        form.complain("evidence", f"You can select up to {_PRACTICES} practices.")
    return tuple(dict.fromkeys(numbers))
