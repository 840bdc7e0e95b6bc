"""Recommendations: how one stands for its reader, proposing one, changing its words."""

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
    """Return a recommendation as whoever asked may see it; a message has no reader."""
    seats, number = seats_of(work), proposed.recommendation.decision
    decided = decision_rows.find(work.session, work.sig.id, number) if number else None
    found = Standing(
        proposed=proposed,
        tally=count(proposed, seats.voting, seats.lineage),
        names=seats.names,
        meeting=decided.meeting if decided else None,
    )
    if not isinstance(work, Asked):
        return found
    mine = seats.key_of(work.caller.actor.cluster_id)
    voice = seats.lineage.voice(mine) if mine else None
    is_edited = proposed.is_open and not proposed.has_open_round
    has_voice = voice is not None and work.may(Permission.VOTE)
    return replace(
        found,
        author=found.names.get(seats.key_of(proposed.author_cluster_id), ""),
        mine=next((each for each in found.tally.said if each.cluster == voice), None),
        may_edit=may_amend(work, proposed) or (is_edited and is_theirs(work, proposed)),
        may_rule=work.may(Permission.RULE_RECOMMENDATIONS),
        may_answer=proposed.takes(work.now) and has_voice,
    )


def is_theirs(work: Asked, proposed: Proposed) -> bool:
    """Whether the caller is its author or an editor, who alone change its words."""
    return proposed.author_id == work.actor_id or work.may(Permission.DRAFT_WHITEPAPER)


def may_amend(work: Asked, proposed: Proposed) -> bool:
    """Whether it is adopted and the caller is an editor, who may still correct it."""
    is_adopted = proposed.status is RecommendationStatus.ADOPTED
    return is_adopted and work.may(Permission.DRAFT_WHITEPAPER)


def done(work: Asked, proposed: Proposed) -> Outcome:
    """Say that it is stored, and how the recommendation stands now."""
    return Outcome(standing=standing(work, proposed))


def outdated(work: Asked, proposed: Proposed, *, seen: str) -> Outcome:
    """Say that something was decided about what reads otherwise by now."""
    changed = changed_since(proposed, seen)
    return Outcome(standing=standing(work, proposed), is_done=False, changed=changed)


_PRACTICES = 30
_OVER = {
    RecommendationStatus.REJECTED,
    RecommendationStatus.MERGED,
    RecommendationStatus.SUPERSEDED,
}
_NOT_YOURS = "Only its author and the editors change its words."


@reads(Permission.READ_WHITEPAPER)
def listed(work: Asked) -> tuple[Standing, ...]:
    """Return the group's recommendations, those that are still open first."""
    found = [standing(work, each) for each in rows.listed(work.session, work.sig.id)]
    return tuple(sorted(found, key=lambda each: not each.proposed.is_open))


@reads(Permission.READ_WHITEPAPER)
def shown(work: Asked, *, text: str | int) -> Standing:
    """Return one recommendation as the caller may see it, by its name or number."""
    number = text if isinstance(text, int) else parse(text, Kind.RECOMMENDATION)
    return standing(work, rows.find(work.session, work.sig.id, number))


@reads(None)
def resting_on(work: Asked, *, practice: int | None) -> tuple[Recommendation, ...]:
    """Return the recommendations that rest on the practice with this number.

    Not those that were rejected, merged or replaced. Nothing for externals:
    what is proposed is for members of the group.
    """
    if not work.may(Permission.READ_WHITEPAPER):
        return ()
    known = rows.all_recommendations(work.session, work.sig.id)
    return tuple(
        each for each in known if practice in each.evidence and each.status not in _OVER
    )


@reads(Permission.PROPOSE_RECOMMENDATION)
def form(work: Asked, *, number: int | None = None) -> tuple[Offered, Proposed | None]:
    """Return what the form offers; with a number, also the one to change."""
    found = None if number is None else _editable(work, number, amends=True)
    cited = found.recommendation.evidence if found else ()
    practices = {
        each.ref: each.content.title
        for each in practice_rows.numbered(work.session, work.sig.id)
        if each.status in DECIDED | IN_REVIEW or each.number in cited
    }
    return Offered(theme_rows.themes(work.session, work.sig.id), practices), found


@saves(Permission.PROPOSE_RECOMMENDATION)
def propose(work: Asked, *, nonce: str, typed: Values) -> Standing:
    """Store a new recommendation and tell the chairs; the same form twice is one."""
    found = rows.by_source(work.session, work.sig.id, nonce)
    if found is None:
        found = rows.add(
            work.session,
            work.sig.id,
            _read(work, typed, BLANK),
            source=nonce,
            author_id=work.caller.person.id,
            cluster_id=work.caller.actor.cluster_id,
        )
        work.log("proposed", "recommendation", found.id)
        for chair in work.people_with(LEADERS):
            if chair.id != work.actor_id and chair.user_id:
                key = f"recommendation:{found.id}:proposed:{chair.id}"
                work.tell(chair, MessageKind.RECOMMENDATION_PROPOSED, found.id, key=key)
    return standing(work, found)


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
    """Change the words of a recommendation that nobody decided yet.

    With ``amends`` an editor corrects an adopted one; the group is told of new words.
    Where somebody else changed it since ``version`` nothing is saved: ``seen`` is the
    mark of what the caller read, to say what is different.
    """
    rows.lock(work.session, work.sig.id, number)
    found = _editable(work, number, amends=amends)
    words = _read(work, typed, found.recommendation)
    if words == found.recommendation:
        return done(work, found)
    if found.version != version:
        return outdated(work, found, seen=seen)
    saved = rows.store(work.session, replace(found, recommendation=words))
    work.log("edited", "recommendation", saved.id)
    if may_amend(work, found) and rules.is_reworded(found.recommendation, words):
        key = f"recommendation:{saved.id}:v{saved.version}:amended"
        work.say(MessageKind.RECOMMENDATION_PROPOSED, saved.id, key=key)
    return done(work, saved)


def _editable(work: Asked, number: int, *, amends: bool) -> Proposed:
    found = rows.find(work.session, work.sig.id, number)
    if not is_theirs(work, found):
        raise NotAllowedError(f"{_NOT_YOURS} See /whitepaper recommend {found.ref}")
    if not (amends and may_amend(work, found)):
        rules.require_editable(found)
    return found


def _read(work: Asked, typed: Values, known: Recommendation) -> Recommendation:
    """Return a recommendation with what its form says."""
    form = Typed(typed)
    themes = {each.slug for each in theme_rows.themes(work.session, work.sig.id)}
    missing = "Say in a sentence what should be done, and by whom."
    limit = FIELDS["statement"].kind.limit
    statement = form.text("statement", limit, missing=missing) or ""
    title = form.line("title", FIELDS["title"].kind.limit)
    wanted = replace(
        known,
        title=title or rules.title_from(statement),
        statement=statement,
        rationale=form.text("rationale", limit) or "",
        addressees=form.choices("addressees", ADDRESSEES),
        evidence=_evidence(work, form),
        themes=form.choices("themes", themes),
        horizon=form.choice("horizon", HORIZONS),
    )
    if not wanted.addressees:
        form.complain("addressees", "Choose who should do it.")
    form.require()
    return wanted


def _evidence(work: Asked, form: Typed) -> tuple[int, ...]:
    """Read the chosen practices; forms of earlier releases send their numbers typed."""
    given = form.values.get("evidence") or ()
    typed = given if isinstance(given, str) else " ".join(given)
    written = [e for e in re.split(r"[\s,;&+]+", typed) if e.lower() not in {"", "and"}]
    numbered = practice_rows.numbered(work.session, work.sig.id)
    known = {each.number for each in numbered}
    found: list[int] = []
    for name in written[:_PRACTICES]:
        is_name = name.isdecimal() or is_reference(name, Kind.PRACTICE)
        number = parse(name, Kind.PRACTICE) if is_name else 0
        if number not in known:
            form.complain("evidence", f"There is no practice {name[:20]}.")
        found.append(number)
    if len(written) > _PRACTICES:
        form.complain("evidence", f"Up to {_PRACTICES} practices fit here.")
    return tuple(dict.fromkeys(found))
