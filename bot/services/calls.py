"""Survey use cases, and the scheduling of their messages.

Each message is an outbox row whose key identifies its kind, survey and recipient, plus
the closing time if it depends on that. Replanning is therefore idempotent, and a
cluster's new representative is asked if the cluster has not answered.
"""

import uuid
from collections.abc import Collection, Iterator
from dataclasses import replace

from bot.domain import calls as rules
from bot.domain.calls import Answer, Beginning, Call, Draft, Standing, count
from bot.domain.clock import Clock
from bot.domain.members import Member, asked_in_private
from bot.domain.outbox import FILE, Message, MessageKind
from bot.domain.permissions import Actor, Permission, may
from bot.domain.registers.typed import Typed, Values
from bot.domain.sigs import Person, Sig
from bot.services.meetings import cluster_of, seats_of
from bot.services.work import Asked, Work, earlier, reads, saves, tells
from storage import calls as rows
from storage import mailboxes, sigs
from storage.database import Database
from storage.planning import Plan, carry_out, changes, compared, still_waiting

_IN_PRIVATE = (MessageKind.CALL_ASKED, MessageKind.CALL_REMINDER)
_IN_CHANNEL = (
    MessageKind.CALL_OPENED,
    MessageKind.CALL_OVER,
    MessageKind.CALL_RESULT,
    MessageKind.CALL_FILES,
)


def changed(work: Work, call: Call, verb: str) -> None:
    """Log a change, replan the survey's messages and refresh its channel post.

    Each change gets its own refresh row, because one that is already pending may be
    rendered before this change is committed.
    """
    work.log(verb, "call", call.id)
    replan(work, call)
    key = f"call:{call.id}:refresh:{uuid.uuid4().hex}"
    work.announce(MessageKind.CALL_REFRESH, call.id, key=key)


def replan(work: Work, call: Call) -> None:
    """Reschedule a survey's messages; idempotent."""
    carry_out(work.session, _plan(work, call))


def plan_all(db: Database, clock: Clock, only: Collection[Sig] = ()) -> None:
    """Ask any new representatives of clusters that have not answered.

    A write transaction is opened only for surveys whose plan has changed.
    """
    now = clock()
    with db.read() as session:
        stale = [
            (sig, call.id)
            for sig in only or sigs.all_sigs(session)
            for call in rows.open_calls(session, sig.id, now)
            if not _plan(Work(session=session, sig=sig, now=now), call).is_empty
        ]
    for sig, call_id in stale:
        with db.begin() as session:
            work = Work(session=session, sig=sig, now=now)
            replan(work, rows.lock(session, sig.id, call_id))


def standing(
    work: Work, calls: Collection[Call], actor: Actor | None = None
) -> tuple[Standing, ...]:
    """Return surveys with their answers, as seen by ``actor`` (None for anyone)."""
    if not calls:
        return ()
    seats = seats_of(work)
    lineage = seats.lineage
    mine = seats.voice_of(actor.cluster_id) if actor else ""
    can_answer = bool(mine) and _may(work, actor, Permission.ANSWER_CALL)
    people = {m.person.id: m.person for m in work.roster()}

    def one(call: Call) -> Standing:
        answers, silent = count(call.words, seats.active, lineage)
        own = (e for e in answers if (lineage.voice(e.cluster) or e.cluster) == mine)
        named = (people.get(e.person_id or 0) for e in answers if e.is_named)
        return Standing(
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


def running(work: Work, actor: Actor) -> tuple[Standing, ...]:
    """Return the open surveys, soonest closing first."""
    surveys = rows.open_calls(work.session, work.sig.id, work.now)
    ordered = sorted(surveys, key=lambda each: (each.closes_at, each.id))
    return standing(work, ordered, actor)


def waiting_for(
    work: Work, reader: Member, members: Collection[Member]
) -> tuple[Standing, ...]:
    """Return the open surveys that the reader still has to answer."""
    surveys = rows.open_calls(work.session, work.sig.id, work.now) if members else ()
    me = reader.person.id
    pending = [e for e in surveys if me in {p.id for p in _to_ask(work, e, members)}]
    return standing(work, pending)


def _to_ask(work: Work, call: Call, members: Collection[Member]) -> list[Person]:
    """Return the reachable representatives of clusters that have not answered."""
    seats = seats_of(work)
    _, silent = count(call.words, seats.active, seats.lineage)
    return [each.person for each in seats.to_ask(silent, members)]


@tells
def for_message(work: Work, message: Message) -> Standing | None:
    """Return the survey for a message, or None if the message is obsolete."""
    call = rows.get(work.session, work.sig.id, message.object_id)
    is_true = _is_true(work, message, call)
    return standing(work, [call])[0] if is_true else None


# The survey's post in the channel.
announcement_of = earlier(lambda message: _channel_key(message.object_id))


def _is_true(work: Work, message: Message, call: Call) -> bool:
    """Return whether a message is still relevant at the time of sending."""
    if message.kind in _IN_PRIVATE:
        readers = {each.user_id for each in _to_ask(work, call, work.roster())}
        return call.is_open(work.now) and message.recipient in readers
    if message.kind is MessageKind.CALL_OPENED:
        return call.is_open(work.now)
    is_result = message.kind in {MessageKind.CALL_RESULT, MessageKind.CALL_FILES}
    return not is_result or not (call.is_withdrawn or call.is_open(work.now))


def _plan(work: Work, call: Call) -> Plan:
    wanted: list[Message] = []
    if not call.is_withdrawn:
        wanted += _asked(work, call) if call.is_open(work.now) else ()
        wanted += _told(work, call)
    kinds = (*_IN_PRIVATE, *_IN_CHANNEL)
    planned = still_waiting(work.session, work.sig.id, kinds, [call.id])
    return compared(work.session, wanted, planned, change=changes, now=work.now)


def _asked(work: Work, call: Call) -> Iterator[Message]:
    """Yield the question and one reminder for each cluster that has not answered."""
    (asked, reminded), stamp = _IN_PRIVATE, int(call.closes_at.timestamp())
    when = (asked, work.now, "asked"), (reminded, call.reminded_at, f"reminder:{stamp}")
    for each in _to_ask(work, call, work.roster()):
        for kind, at, word in when:
            key, to = f"call:{call.id}:{word}:{each.id}", each.user_id
            due, end = work.sig.when_awake(at, each.zone), call.closes_at
            yield work.message(kind, call.id, to=to, key=key, due=due, until=end)


def _told(work: Work, call: Call) -> Iterator[Message]:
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


def _may(work: Work, actor: Actor | None, permission: Permission) -> bool:
    return actor is not None and may(actor, permission, today=work.today)


def _channel_key(call_id: int) -> str:
    return f"call:{call_id}:channel"


_WHAT = "Please enter your question or theme."
_TWICE = "There's already an open survey with this question. See it with /sig ask list."


@reads(Permission.ASK_CLUSTERS)
def begun(work: Asked, *, text: str) -> Beginning:
    """Return the initial values for the new survey form, parsed from ``text``."""
    return rules.begun(text, work.today)


@reads(Permission.ASK_CLUSTERS)
def draft(work: Asked, *, values: Values) -> Draft:
    """Return a preview of the survey and its recipients, without sending anything."""
    call = _read(work, "", values)
    representatives, active = asked_in_private(work.roster()), work.active_clusters()
    boxes = mailboxes.of_group(work.session, work.sig.id).values()
    mailed = {each.member.place.cluster_id for each in boxes if each.agreed_at}
    return Draft(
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


@saves(Permission.ASK_CLUSTERS)
def ask(work: Asked, *, nonce: str, values: Values) -> Standing:
    """Send a survey to each cluster's representative; idempotent per ``nonce``."""
    sigs.lock(work.session, work.sig.id)  # also serialises the duplicate text check
    if existing := rows.first(work.session, work.sig.id, nonce=nonce):
        return _seen(work, existing)
    call = rows.add(work.session, work.sig.id, _read(work, nonce, values))
    work.log("asked", "call", call.id)
    replan(work, call)
    return _seen(work, call)


@reads(Permission.READ_STATUS)
def listed(work: Asked) -> tuple[Standing, ...]:
    """Return the group's surveys, newest first."""
    return standing(work, rows.calls(work.session, work.sig.id), work.caller.actor)


@reads(Permission.READ_STATUS)
def shown(work: Asked, *, call_id: int) -> Standing:
    """Return a survey with its answers."""
    return _seen(work, rows.get(work.session, work.sig.id, call_id))


@reads(Permission.ANSWER_CALL)
def sheet(work: Asked, *, call_id: int) -> Standing:
    """Return a survey that the caller can answer, with their cluster's answer."""
    cluster_of(work)
    call = rows.get(work.session, work.sig.id, call_id)
    rules.require_open(call, work.now)
    return _seen(work, call)


@saves(Permission.ANSWER_CALL)
def answer(work: Asked, *, call_id: int, values: Values) -> Standing:
    """Save the answer of the caller's cluster, replacing any earlier one.

    Empty text means "nothing this time".
    """
    call = rows.lock(work.session, work.sig.id, call_id)
    rules.require_open(call, work.now)
    cluster = cluster_of(work)
    typed = Typed(values)
    new = Answer(
        cluster=cluster.key,
        text=typed.text("text", rules.ANSWER_LIMIT) or "",
        is_named=bool(typed.choices("name", (rules.NAMED,))),
        said_at=work.now,
        person_id=work.caller.person.id,
    )
    typed.require()
    before = _seen(work, call).own
    if before is None or replace(before, said_at=new.said_at) != new:
        rows.say(work.session, call.id, new, cluster_id=cluster.id)
        call = rows.get(work.session, work.sig.id, call_id)
        changed(work, call, "answered")
    return _seen(work, call)


@saves(Permission.ASK_CLUSTERS)
def extend(work: Asked, *, call_id: int, values: Values) -> Standing:
    """Change the closing date, reopening the survey if it has closed."""
    typed = Typed(values)
    day = rules.read_day(typed, work.today)
    typed.require()
    call = rows.lock(work.session, work.sig.id, call_id)
    return _save(work, call, replace(call, closes_at=work.sig.end_of(day)), "moved")


@saves(Permission.ASK_CLUSTERS)
def end(work: Asked, *, call_id: int) -> Standing:
    """Close a survey now and post the results; idempotent."""
    call = rows.lock(work.session, work.sig.id, call_id)
    closes_at = min(work.now, call.closes_at)
    return _save(work, call, replace(call, closes_at=closes_at), "ended")


@saves(Permission.ASK_CLUSTERS)
def withdraw(work: Asked, *, call_id: int) -> Standing:
    """Withdraw a survey, cancelling its messages but keeping the answers."""
    call = rows.lock(work.session, work.sig.id, call_id)
    return _save(work, call, replace(call, is_withdrawn=True), "withdrawn")


def _save(work: Asked, before: Call, after: Call, verb: str) -> Standing:
    if before.is_withdrawn or after == before:
        return _seen(work, before)
    saved = rows.save(work.session, after)
    changed(work, saved, verb)
    return _seen(work, saved)


def _read(work: Asked, nonce: str, values: Values) -> Call:
    typed = Typed(values)
    kind = typed.choice("kind", (rules.PRACTICES, rules.QUESTION))
    text = typed.line("text", rules.TEXT_LIMIT, missing=_WHAT) or ""
    day = rules.read_day(typed, work.today)
    open_surveys = rows.open_calls(work.session, work.sig.id, work.now)
    if text.casefold() in {each.text.casefold() for each in open_surveys}:
        typed.complain("text", _TWICE)
    typed.require()
    return Call(
        nonce=nonce,
        text=text,
        opened_at=work.now,
        closes_at=work.sig.end_of(day),
        is_for_practices=kind == rules.PRACTICES,
        author_id=work.caller.person.id,
    )


def _seen(work: Asked, call: Call) -> Standing:
    return standing(work, [call], work.caller.actor)[0]
