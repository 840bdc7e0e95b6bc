"""Use cases for viewing, proposing and editing recommendations."""

from dataclasses import replace

from bot.domain.common.errors import InvalidInputError, NotAllowedError
from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import LEADERS, Permission
from bot.domain.common.references import RecordKind, is_reference, parse
from bot.domain.group.clusters import Cluster
from bot.domain.practices import IN_REVIEW
from bot.domain.practices.models import DECIDED
from bot.domain.recommendations import (
    ADDRESSEES,
    BLANK,
    FIELDS,
    HORIZONS,
    Recommendation,
    RecommendationOptions,
    RecommendationStatus,
)
from bot.domain.recommendations import (
    rules as recommendation_rules,
)
from bot.domain.recommendations.amendments import (
    KIND_FIELD,
    STATEMENT_REQUIRED,
    ChangeKind,
    with_current_title,
)
from bot.domain.recommendations.rounds import (
    ENDORSE_FIELD,
    ClusterStance,
    RecommendationRecord,
    RecommendationResult,
    RecommendationView,
    Stance,
    changed_since,
    tally_round,
)
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, command, query
from bot.services.meetings.lookup import seats_of
from bot.services.recommendations.amendments import save_edit
from storage import recommendations as recommendation_rows
from storage.group import themes as theme_rows
from storage.meetings import decisions as decision_rows
from storage.practices import records as practice_rows


def view_of(work: UnitOfWork, record: RecommendationRecord) -> RecommendationView:
    """Return a recommendation's view for the caller, or a neutral one for messages."""
    seats = seats_of(work)
    number = record.recommendation.decision
    decision = decision_rows.find(work.session, work.sig.id, number) if number else None
    tally = tally_round(record, seats.voting, seats.lineage)
    # Once its substance has been changed, it is no longer what that cluster proposed.
    if record.author_cluster_id and not record.has_outdated_replies:
        tally = replace(tally, proposer=seats.voting_key_of(record.author_cluster_id))
    is_adopted = record.status is RecommendationStatus.ADOPTED
    view = RecommendationView(
        record=record,
        tally=tally,
        names=seats.names,
        zone=work.sig.zone,
        meeting=decision.meeting if decision else None,
        is_left_out=is_adopted
        and recommendation_rows.is_left_out(work.session, record),
    )
    if not isinstance(work, UserUnitOfWork):
        return view
    own_key = seats.key_of(work.caller.actor.cluster_id)
    voter = seats.lineage.vote_holder(own_key) if own_key else None
    is_editable = record.is_open and not record.has_open_round
    can_vote = voter is not None and work.may(Permission.VOTE)
    return replace(
        view,
        author=view.names.get(seats.key_of(record.author_cluster_id), ""),
        own_stance=next((r for r in view.tally.replies if r.cluster == voter), None),
        may_edit=may_amend(work, record)
        or (is_editable and is_author_or_editor(work, record)),
        may_decide=work.may(Permission.RULE_RECOMMENDATIONS),
        may_answer=record.accepts_replies(work.now) and can_vote,
        may_object_late=record.accepts_late_objections(work.now) and can_vote,
    )


def is_author_or_editor(work: UserUnitOfWork, record: RecommendationRecord) -> bool:
    """Whether the caller is its author or an editor, and so may edit it."""
    return record.author_id == work.actor_id or work.may(Permission.DRAFT_WHITEPAPER)


def may_amend(work: UserUnitOfWork, record: RecommendationRecord) -> bool:
    """Whether it is adopted and the caller is an editor, who may still correct it."""
    is_adopted = record.status is RecommendationStatus.ADOPTED
    return is_adopted and work.may(Permission.DRAFT_WHITEPAPER)


def success(work: UserUnitOfWork, record: RecommendationRecord) -> RecommendationResult:
    """Return a successful result with the recommendation's current state."""
    return RecommendationResult(view=view_of(work, record))


def stale_result(
    work: UserUnitOfWork, record: RecommendationRecord, *, seen: str
) -> RecommendationResult:
    """Return the result for a command that was based on an outdated version."""
    changed = changed_since(record, seen)
    return RecommendationResult(
        view=view_of(work, record), is_saved=False, changed=changed
    )


_MAX_EVIDENCE = 30
_CLOSED = {
    RecommendationStatus.REJECTED,
    RecommendationStatus.MERGED,
    RecommendationStatus.SUPERSEDED,
}
_ENDORSEMENT_DENIED = "You can't endorse this for a cluster now. Please untick the box."
_EDIT_DENIED = "Only the author and the editors can edit this recommendation."


@query(Permission.READ_WHITEPAPER)
def list_recommendations(work: UserUnitOfWork) -> tuple[RecommendationView, ...]:
    """Return the group's recommendations, open ones first."""
    views = [
        view_of(work, record)
        for record in recommendation_rows.list_records(work.session, work.sig.id)
    ]
    return tuple(sorted(views, key=lambda view: not view.record.is_open))


@query(Permission.READ_WHITEPAPER)
def get_recommendation(work: UserUnitOfWork, *, text: str | int) -> RecommendationView:
    """Return the caller's view of a recommendation, by reference or number."""
    number = text if isinstance(text, int) else parse(text, RecordKind.RECOMMENDATION)
    return view_of(work, recommendation_rows.find(work.session, work.sig.id, number))


@query(None)
def citing_practice(
    work: UserUnitOfWork, *, practice: int | None
) -> tuple[Recommendation, ...]:
    """Return the recommendations that cite the practice with this number.

    Rejected, merged and superseded ones are omitted. Guests get none, because proposals
    are internal to the group.
    """
    if not work.may(Permission.READ_WHITEPAPER):
        return ()
    recommendations = recommendation_rows.all_recommendations(work.session, work.sig.id)
    return tuple(
        rec
        for rec in recommendations
        if practice in rec.evidence and rec.status not in _CLOSED
    )


@query(Permission.PROPOSE_RECOMMENDATION)
def form_options(
    work: UserUnitOfWork, *, number: int | None = None
) -> tuple[RecommendationOptions, RecommendationRecord | None]:
    """Return the modal's options and, given a number, the recommendation to edit."""
    record = None if number is None else _get_editable(work, number, amends=True)
    cited = record.recommendation.evidence if record else ()
    practices = {
        p.ref: p.content.title
        for p in practice_rows.list_numbered(work.session, work.sig.id)
        if p.status in DECIDED | IN_REVIEW or p.number in cited
    }
    themes = theme_rows.themes(work.session, work.sig.id)
    return RecommendationOptions(themes, practices, _endorser(work, record)), record


def _endorser(
    work: UserUnitOfWork, record: RecommendationRecord | None
) -> Cluster | None:
    """Return the caller's cluster, if they vote for it and this is its new proposal."""
    own_id = work.caller.actor.speaks_for
    if own_id is None or not work.may(Permission.VOTE):
        return None
    if record and not (record.is_new_proposal and record.author_cluster_id == own_id):
        return None
    seats = seats_of(work)
    voting = {c.key: c for c in seats.clusters if c.key in seats.voting}
    return voting.get(seats.voting_key_of(own_id) or "")


def _save_endorsement(
    work: UserUnitOfWork, record: RecommendationRecord, values: FormValues
) -> RecommendationRecord:
    """Record or withdraw the proposer's endorsement, if the form offered it."""
    is_ticked = bool(values.get(ENDORSE_FIELD))
    if ENDORSE_FIELD not in values or is_ticked == bool(record.positions):
        return record
    cluster = _endorser(work, record)
    if cluster is None:
        if is_ticked:
            raise InvalidInputError({ENDORSE_FIELD: _ENDORSEMENT_DENIED})
        return record
    if is_ticked:
        recommendation_rows.save_position(
            work.session,
            record,
            ClusterStance(cluster=cluster.key, stance=Stance.SUPPORT, said_at=work.now),
            cluster_id=cluster.id,
            person_id=work.caller.person.id,
        )
    else:
        recommendation_rows.delete_endorsement(work.session, record)
    work.audit("answered", "recommendation", record.id)
    number = record.recommendation.number
    return recommendation_rows.find(work.session, work.sig.id, number)


@command(Permission.PROPOSE_RECOMMENDATION)
def propose(
    work: UserUnitOfWork, *, nonce: str, values: FormValues
) -> RecommendationView:
    """Save a new recommendation and notify the chairs; idempotent by nonce."""
    record = recommendation_rows.by_source(work.session, work.sig.id, nonce)
    if record is None:
        record = recommendation_rows.add(
            work.session,
            work.sig.id,
            _parse_form(work, values, BLANK),
            source=nonce,
            author_id=work.caller.person.id,
            cluster_id=work.caller.actor.speaks_for,
        )
        work.audit("proposed", "recommendation", record.id)
        record = _save_endorsement(work, record, values)
        for chair in work.people_with(LEADERS):
            if chair.id != work.actor_id:
                key = f"recommendation:{record.id}:proposed:{chair.id}"
                work.notify_user(
                    chair, MessageKind.RECOMMENDATION_PROPOSED, record.id, key=key
                )
    return view_of(work, record)


@command(Permission.PROPOSE_RECOMMENDATION)
def edit(
    work: UserUnitOfWork,
    *,
    number: int,
    version: int,
    values: FormValues,
    seen: str = "",
    amends: bool = False,
) -> RecommendationResult:
    """Edit an undecided recommendation.

    With ``amends`` an editor corrects an adopted one, and any rewording is announced.
    Nothing is saved if someone else has changed it since ``version``; the fingerprint
    ``seen`` is then used to report the differences.
    """
    recommendation_rows.lock(work.session, work.sig.id, number)
    record = _get_editable(work, number, amends=amends)
    edited = _parse_form(work, values, record.recommendation)
    if edited != record.recommendation:
        if record.version != version:
            return stale_result(work, record, seen=seen)
        record = save_edit(work, record, edited, _parse_kind(values))
    return success(work, _save_endorsement(work, record, values))


def _parse_kind(values: FormValues) -> ChangeKind | None:
    """Parse the kind of change; a form that did not ask gets the cautious answer."""
    if KIND_FIELD not in values:
        return ChangeKind.SUBSTANCE
    form = FormReader(values)
    kind = form.choice(KIND_FIELD, tuple(ChangeKind))
    form.raise_errors()
    return ChangeKind(kind) if kind else None


def _get_editable(
    work: UserUnitOfWork, number: int, *, amends: bool
) -> RecommendationRecord:
    record = recommendation_rows.find(work.session, work.sig.id, number)
    if not is_author_or_editor(work, record):
        raise NotAllowedError(
            f"{_EDIT_DENIED} You can view it with /whitepaper recommend {record.ref}"
        )
    if not (amends and may_amend(work, record)):
        recommendation_rules.require_editable(record)
    return record


def _parse_form(
    work: UserUnitOfWork, values: FormValues, current: Recommendation
) -> Recommendation:
    """Validate the modal's values and apply them to a recommendation."""
    form = FormReader(values)
    themes = {theme.slug for theme in theme_rows.themes(work.session, work.sig.id)}
    limit = FIELDS["statement"].kind.limit
    statement = form.text("statement", limit, missing=STATEMENT_REQUIRED) or ""
    title = form.line("title", FIELDS["title"].kind.limit)
    edited = replace(
        current,
        title=title or "",
        statement=statement,
        rationale=form.text("rationale", limit) or "",
        addressees=form.choices("addressees", ADDRESSEES),
        evidence=_parse_evidence(work, form),
        themes=form.choices("themes", themes),
        horizon=form.choice("horizon", HORIZONS),
    )
    if not edited.addressees:
        form.add_error("addressees", "Select at least one addressee.")
    form.raise_errors()
    return with_current_title(current, edited)


def _parse_evidence(work: UserUnitOfWork, form: FormReader) -> tuple[int, ...]:
    """Parse the selected practices; modals of earlier releases send typed numbers."""
    selected = form.values.get("evidence") or ()
    text = selected if isinstance(selected, str) else " ".join(selected)
    references = recommendation_rules.split_references(text)
    practices = practice_rows.list_numbered(work.session, work.sig.id)
    existing = {p.number for p in practices}
    numbers: list[int] = []
    for name in references[:_MAX_EVIDENCE]:
        is_name = name.isdecimal() or is_reference(name, RecordKind.PRACTICE)
        number = parse(name, RecordKind.PRACTICE) if is_name else 0
        if number not in existing:
            form.add_error("evidence", f"There's no practice {name[:20]}.")
        numbers.append(number)
    if len(references) > _MAX_EVIDENCE:
        form.add_error("evidence", f"You can select up to {_MAX_EVIDENCE} practices.")
    return tuple(dict.fromkeys(numbers))
