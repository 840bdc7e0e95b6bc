"""Survey use cases, and the scheduling of their messages.

Each message is an outbox row whose key identifies its kind, survey and recipient, plus
the closing time if it depends on that. Replanning is therefore idempotent, and a
cluster's new representative is asked if the cluster has not answered.
"""

import uuid
from collections.abc import Collection, Iterator
from dataclasses import replace

from bot.domain import surveys as rules
from bot.domain.common.clock import Clock
from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.outbox import FILE, MessageKind, OutboxMessage
from bot.domain.common.permissions import Actor, Permission, may
from bot.domain.group.members import Member, reachable_representatives
from bot.domain.group.models import Person, Sig
from bot.domain.surveys import (
    Survey,
    SurveyAnswer,
    SurveyDefaults,
    SurveyDraft,
    SurveyView,
    latest_answers,
)
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    earlier_message_loader,
    message_loader,
    query,
)
from bot.services.meetings import cluster_of, seats_of
from storage import surveys as survey_rows
from storage.common.database import Database
from storage.common.outbox_plans import (
    OutboxPlan,
    apply_plan,
    changes,
    diff,
    pending_rows,
)
from storage.group import mailboxes, sigs

_IN_PRIVATE = (MessageKind.CALL_ASKED, MessageKind.CALL_REMINDER)
_IN_CHANNEL = (
    MessageKind.CALL_OPENED,
    MessageKind.CALL_OVER,
    MessageKind.CALL_RESULT,
    MessageKind.CALL_FILES,
)


def record_change(work: UnitOfWork, call: Survey, verb: str) -> None:
    """Log a change, replan the survey's messages and refresh its channel post.

    Each change gets its own refresh row, because one that is already pending may be
    rendered before this change is committed.
    """
    work.audit(verb, "call", call.id)
    replan(work, call)
    key = f"call:{call.id}:refresh:{uuid.uuid4().hex}"
    work.notify_channel(MessageKind.CALL_REFRESH, call.id, key=key)


def replan(work: UnitOfWork, call: Survey) -> None:
    """Reschedule a survey's messages; idempotent."""
    apply_plan(work.session, _plan(work, call))


def plan_all(db: Database, clock: Clock, only: Collection[Sig] = ()) -> None:
    """Ask any new representatives of clusters that have not answered.

    A write transaction is opened only for surveys whose plan has changed.
    """
    now = clock()
    with db.read() as session:
        stale = [
            (sig, call.id)
            for sig in only or sigs.all_sigs(session)
            for call in survey_rows.open_calls(session, sig.id, now)
            if not _plan(UnitOfWork(session=session, sig=sig, now=now), call).is_empty
        ]
    for sig, call_id in stale:
        with db.begin() as session:
            work = UnitOfWork(session=session, sig=sig, now=now)
            replan(work, survey_rows.lock(session, sig.id, call_id))


def views_of(
    work: UnitOfWork, calls: Collection[Survey], actor: Actor | None = None
) -> tuple[SurveyView, ...]:
    """Return surveys with their answers, as seen by ``actor`` (None for anyone)."""
    if not calls:
        return ()
    seats = seats_of(work)
    lineage = seats.lineage
    mine = seats.voting_key_of(actor.cluster_id) if actor else ""
    can_answer = bool(mine) and _may(work, actor, Permission.ANSWER_CALL)
    people = {m.person.id: m.person for m in work.roster()}

    def one(call: Survey) -> SurveyView:
        answers, silent = latest_answers(call.words, seats.active, lineage)
        own = (e for e in answers if (lineage.voice(e.cluster) or e.cluster) == mine)
        named = (people.get(e.person_id or 0) for e in answers if e.is_named)
        return SurveyView(
            sig_id=work.sig.id,
            call=call,
            last_day=call.last_day(work.sig.zone),
            is_open=call.is_open(work.now),
            said=answers,
            silent=silent,
            names=seats.names,
            named={each.id: each.user_id for each in named if each and each.user_id},
            own=next(own, None),
            may_answer=can_answer and call.is_open(work.now),
            may_lead=_may(work, actor, Permission.ASK_CLUSTERS),
        )

    return tuple(map(one, calls))


def open_survey_views(work: UnitOfWork, actor: Actor) -> tuple[SurveyView, ...]:
    """Return the open surveys, soonest closing first."""
    surveys = survey_rows.open_calls(work.session, work.sig.id, work.now)
    ordered = sorted(surveys, key=lambda each: (each.closes_at, each.id))
    return views_of(work, ordered, actor)


def waiting_for(
    work: UnitOfWork, reader: Member, members: Collection[Member]
) -> tuple[SurveyView, ...]:
    """Return the open surveys that the reader still has to answer."""
    surveys = (
        survey_rows.open_calls(work.session, work.sig.id, work.now) if members else ()
    )
    me = reader.person.id
    pending = [e for e in surveys if me in {p.id for p in _to_ask(work, e, members)}]
    return views_of(work, pending)


def _to_ask(
    work: UnitOfWork, call: Survey, members: Collection[Member]
) -> list[Person]:
    """Return the reachable representatives of clusters that have not answered."""
    seats = seats_of(work)
    _, silent = latest_answers(call.words, seats.active, seats.lineage)
    return [each.person for each in seats.representatives_of(silent, members)]


@message_loader
def for_message(work: UnitOfWork, message: OutboxMessage) -> SurveyView | None:
    """Return the survey for a message, or None if the message is obsolete."""
    call = survey_rows.get(work.session, work.sig.id, message.object_id)
    is_true = _is_relevant(work, message, call)
    return views_of(work, [call])[0] if is_true else None


# The survey's post in the channel.
announcement_of = earlier_message_loader(
    lambda message: _channel_key(message.object_id)
)


def _is_relevant(work: UnitOfWork, message: OutboxMessage, call: Survey) -> bool:
    """Return whether a message is still relevant at the time of sending."""
    if message.kind in _IN_PRIVATE:
        readers = {each.user_id for each in _to_ask(work, call, work.roster())}
        return call.is_open(work.now) and message.recipient in readers
    if message.kind is MessageKind.CALL_OPENED:
        return call.is_open(work.now)
    is_result = message.kind in {MessageKind.CALL_RESULT, MessageKind.CALL_FILES}
    return not is_result or not (call.is_withdrawn or call.is_open(work.now))


def _plan(work: UnitOfWork, call: Survey) -> OutboxPlan:
    wanted: list[OutboxMessage] = []
    if not call.is_withdrawn:
        wanted += _direct_messages(work, call) if call.is_open(work.now) else ()
        wanted += _channel_messages(work, call)
    kinds = (*_IN_PRIVATE, *_IN_CHANNEL)
    planned = pending_rows(work.session, work.sig.id, kinds, [call.id])
    return diff(work.session, wanted, planned, change=changes, now=work.now)


def _direct_messages(work: UnitOfWork, call: Survey) -> Iterator[OutboxMessage]:
    """Yield the question and one reminder for each cluster that has not answered."""
    (asked, reminded), stamp = _IN_PRIVATE, int(call.closes_at.timestamp())
    when = (asked, work.now, "asked"), (reminded, call.reminded_at, f"reminder:{stamp}")
    for each in _to_ask(work, call, work.roster()):
        for kind, at, word in when:
            key, to = f"call:{call.id}:{word}:{each.id}", each.user_id
            due, end = work.sig.when_awake(at, each.zone), call.closes_at
            yield work.message(kind, call.id, to=to, key=key, due=due, until=end)


def _channel_messages(work: UnitOfWork, call: Survey) -> Iterator[OutboxMessage]:
    """Yield the channel messages: the announcement, then the results and files.

    The announcement is posted once and kept up to date. If the survey closes at
    midnight, the results are held until the morning.
    """
    channel = sigs.get(work.session, work.sig.id).channel_id
    if channel is None:
        return
    (opened, _, result, files), stamp = _IN_CHANNEL, int(call.closes_at.timestamp())
    keys = {each: f"call:{call.id}:{each}:{stamp}" for each in _IN_CHANNEL}
    keys[opened] = _channel_key(call.id)
    due = dict.fromkeys(_IN_CHANNEL, call.closes_at) | {opened: work.now}
    if call.closes_at == work.sig.end_of(call.last_day(work.sig.zone)):
        morning = work.sig.when_awake(call.closes_at, work.sig.zone)
        due |= {result: morning, files: morning}
    if not call.is_open(work.now):
        del keys[opened]
    for kind, key in keys.items():
        yield work.message(
            kind,
            call.id,
            to=f"{FILE}:{channel}" if kind is files else channel,
            key=key,
            due=due[kind],
            until=call.closes_at if kind is opened else None,
            thread_key=keys[result] if kind is files else None,
        )


def _may(work: UnitOfWork, actor: Actor | None, permission: Permission) -> bool:
    return actor is not None and may(actor, permission, today=work.today)


def _channel_key(call_id: int) -> str:
    return f"call:{call_id}:channel"


_TEXT_REQUIRED = "Please enter your question or theme."
_DUPLICATE = (
    "There's already an open survey with this question. See it with /sig ask list."
)


@query(Permission.ASK_CLUSTERS)
def form_defaults(work: UserUnitOfWork, *, text: str) -> SurveyDefaults:
    """Return the initial values for the new survey form, parsed from ``text``."""
    return rules.parse_command(text, work.today)


@query(Permission.ASK_CLUSTERS)
def draft(work: UserUnitOfWork, *, values: FormValues) -> SurveyDraft:
    """Return a preview of the survey and its recipients, without sending anything."""
    call = _read(work, "", values)
    representatives, active = (
        reachable_representatives(work.roster()),
        work.active_clusters(),
    )
    boxes = mailboxes.of_group(work.session, work.sig.id).values()
    mailed = {each.member.place.cluster_id for each in boxes if each.agreed_at}
    return SurveyDraft(
        call=call,
        last_day=call.last_day(work.sig.zone),
        asked={
            each.name: representatives[each.id].person.user_id
            if each.id in representatives
            else None
            for each in active
        },
        by_mail=[each.name for each in active if each.id in mailed],
    )


@command(Permission.ASK_CLUSTERS)
def ask(work: UserUnitOfWork, *, nonce: str, values: FormValues) -> SurveyView:
    """Send a survey to each cluster's representative; idempotent per ``nonce``."""
    sigs.lock(work.session, work.sig.id)  # also serialises the duplicate text check
    if existing := survey_rows.first(work.session, work.sig.id, nonce=nonce):
        return _view(work, existing)
    call = survey_rows.add(work.session, work.sig.id, _read(work, nonce, values))
    work.audit("asked", "call", call.id)
    replan(work, call)
    return _view(work, call)


@query(Permission.READ_STATUS)
def list_surveys(work: UserUnitOfWork) -> tuple[SurveyView, ...]:
    """Return the group's surveys, newest first."""
    return views_of(
        work, survey_rows.calls(work.session, work.sig.id), work.caller.actor
    )


@query(Permission.READ_STATUS)
def get_survey(work: UserUnitOfWork, *, call_id: int) -> SurveyView:
    """Return a survey with its answers."""
    return _view(work, survey_rows.get(work.session, work.sig.id, call_id))


@query(Permission.ANSWER_CALL)
def answerable(work: UserUnitOfWork, *, call_id: int) -> SurveyView:
    """Return a survey that the caller can answer, with their cluster's answer."""
    cluster_of(work)
    call = survey_rows.get(work.session, work.sig.id, call_id)
    rules.require_open(call, work.now)
    return _view(work, call)


@command(Permission.ANSWER_CALL)
def answer(work: UserUnitOfWork, *, call_id: int, values: FormValues) -> SurveyView:
    """Save the answer of the caller's cluster, replacing any earlier one.

    Empty text means "nothing this time".
    """
    call = survey_rows.lock(work.session, work.sig.id, call_id)
    rules.require_open(call, work.now)
    cluster = cluster_of(work)
    typed = FormReader(values)
    new = SurveyAnswer(
        cluster=cluster.key,
        text=typed.text("text", rules.ANSWER_LIMIT) or "",
        is_named=bool(typed.choices("name", (rules.NAMED,))),
        said_at=work.now,
        person_id=work.caller.person.id,
    )
    typed.raise_errors()
    before = _view(work, call).own
    if before is None or replace(before, said_at=new.said_at) != new:
        survey_rows.save_answer(work.session, call.id, new, cluster_id=cluster.id)
        call = survey_rows.get(work.session, work.sig.id, call_id)
        record_change(work, call, "answered")
    return _view(work, call)


@command(Permission.ASK_CLUSTERS)
def extend(work: UserUnitOfWork, *, call_id: int, values: FormValues) -> SurveyView:
    """Change the closing date, reopening the survey if it has closed."""
    typed = FormReader(values)
    day = rules.read_day(typed, work.today)
    typed.raise_errors()
    call = survey_rows.lock(work.session, work.sig.id, call_id)
    return _save(work, call, replace(call, closes_at=work.sig.end_of(day)), "moved")


@command(Permission.ASK_CLUSTERS)
def end(work: UserUnitOfWork, *, call_id: int) -> SurveyView:
    """Close a survey now and post the results; idempotent."""
    call = survey_rows.lock(work.session, work.sig.id, call_id)
    closes_at = min(work.now, call.closes_at)
    return _save(work, call, replace(call, closes_at=closes_at), "ended")


@command(Permission.ASK_CLUSTERS)
def withdraw(work: UserUnitOfWork, *, call_id: int) -> SurveyView:
    """Withdraw a survey, cancelling its messages but keeping the answers."""
    call = survey_rows.lock(work.session, work.sig.id, call_id)
    return _save(work, call, replace(call, is_withdrawn=True), "withdrawn")


def _save(work: UserUnitOfWork, before: Survey, after: Survey, verb: str) -> SurveyView:
    if before.is_withdrawn or after == before:
        return _view(work, before)
    saved = survey_rows.save(work.session, after)
    record_change(work, saved, verb)
    return _view(work, saved)


def _read(work: UserUnitOfWork, nonce: str, values: FormValues) -> Survey:
    typed = FormReader(values)
    kind = typed.choice("kind", (rules.PRACTICES, rules.QUESTION))
    text = typed.line("text", rules.TEXT_LIMIT, missing=_TEXT_REQUIRED) or ""
    day = rules.read_day(typed, work.today)
    open_surveys = survey_rows.open_calls(work.session, work.sig.id, work.now)
    if text.casefold() in {each.text.casefold() for each in open_surveys}:
        typed.add_error("text", _DUPLICATE)
    typed.raise_errors()
    return Survey(
        nonce=nonce,
        text=text,
        opened_at=work.now,
        closes_at=work.sig.end_of(day),
        is_for_practices=kind == rules.PRACTICES,
        author_id=work.caller.person.id,
    )


def _view(work: UserUnitOfWork, call: Survey) -> SurveyView:
    return views_of(work, [call], work.caller.actor)[0]
