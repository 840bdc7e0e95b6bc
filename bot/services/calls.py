"""Calls to all clusters: asked, answered, ended, and what is said about them when.

Everything is a row of the outbox whose key says what it is, about which call and to
whom; what hangs on the last day names that too. So planning again changes nothing, and
whoever becomes the voice of a silent cluster is asked as well.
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
    """Log a step, plan anew what is said, and show the channel how the call stands.

    Each change has a row of its own: one that waits already may be rendered before
    this change is saved.
    """
    work.log(verb, "call", call.id)
    replan(work, call)
    key = f"call:{call.id}:refresh:{uuid.uuid4().hex}"
    work.announce(MessageKind.CALL_REFRESH, call.id, key=key)


def replan(work: Work, call: Call) -> None:
    """Plan anew what is said about a call; doing it again changes nothing."""
    carry_out(work.session, _plan(work, call))


def plan_all(db: Database, clock: Clock, only: Collection[Sig] = ()) -> None:
    """Ask whoever came to speak for a silent cluster since; write only for them."""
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
    """Return calls with their voices counted, as ``actor`` sees them; None: anybody."""
    if not calls:
        return ()
    seats = seats_of(work)
    line = seats.lineage
    mine = seats.voice_of(actor.cluster_id) if actor else ""
    speaks = bool(mine) and _may(work, actor, Permission.ANSWER_CALL)
    people = {m.person.id: m.person for m in work.roster()}

    def one(call: Call) -> Standing:
        said, silent = count(call.words, seats.active, line)
        own = (e for e in said if (line.voice(e.cluster) or e.cluster) == mine)
        named = (people.get(e.person_id or 0) for e in said if e.is_named)
        return Standing(
            sig_id=work.sig.id,
            call=call,
            last_day=call.last_day(work.sig.zone),
            is_open=call.is_open(work.now),
            said=said,
            silent=silent,
            names=seats.names,
            named={each.id: each.user_id for each in named if each and each.user_id},
            own=next(own, None),
            may_answer=speaks and call.is_open(work.now),
            may_lead=_may(work, actor, Permission.ASK_CLUSTERS),
        )

    return tuple(map(one, calls))


def running(work: Work, actor: Actor) -> tuple[Standing, ...]:
    """Return the calls that take answers, the first to end first."""
    known = rows.open_calls(work.session, work.sig.id, work.now)
    ordered = sorted(known, key=lambda each: (each.closes_at, each.id))
    return standing(work, ordered, actor)


def waiting_for(
    work: Work, reader: Member, members: Collection[Member]
) -> tuple[Standing, ...]:
    """Return the calls that somebody is asked and whose cluster has not answered."""
    known = rows.open_calls(work.session, work.sig.id, work.now) if members else ()
    me = reader.person.id
    theirs = [e for e in known if me in {p.id for p in _to_ask(work, e, members)}]
    return standing(work, theirs)


def _to_ask(work: Work, call: Call, members: Collection[Member]) -> list[Person]:
    """Return who speaks for the clusters that have not answered, as far as one can."""
    seats = seats_of(work)
    _, silent = count(call.words, seats.active, seats.lineage)
    return [each.person for each in seats.to_ask(silent, members)]


@tells
def for_message(work: Work, message: Message) -> Standing | None:
    """Return the call that a message speaks of, or None when its reason is gone."""
    call = rows.get(work.session, work.sig.id, message.object_id)
    is_true = _is_true(work, message, call)
    return standing(work, [call])[0] if is_true else None


# The message in the channel that shows the call.
announcement_of = earlier(lambda message: _channel_key(message.object_id))


def _is_true(work: Work, message: Message, call: Call) -> bool:
    """Whether a message is still true when it is sent."""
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
    """Yield the question and one reminder to each who speaks for a silent cluster."""
    (asked, reminded), stamp = _IN_PRIVATE, int(call.closes_at.timestamp())
    when = (asked, work.now, "asked"), (reminded, call.reminded_at, f"reminder:{stamp}")
    for each in _to_ask(work, call, work.roster()):
        for kind, at, word in when:
            key, to = f"call:{call.id}:{word}:{each.id}", each.user_id
            due, end = work.sig.when_awake(at, each.zone), call.closes_at
            yield work.message(kind, call.id, to=to, key=key, due=due, until=end)


def _told(work: Work, call: Call) -> Iterator[Message]:
    """Yield what the channel sees: the question; at the end, what came in, and files.

    The question stands there once, and is kept up to date. A call that ends with its
    last day ends at midnight: what came in is told in the morning.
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


_WHAT = "What do you want to ask?"
_TWICE = "You ask this already. /sig ask list shows who has answered."


@reads(Permission.ASK_CLUSTERS)
def begun(work: Asked, *, text: str) -> Beginning:
    """Return what the form for a new call begins with, where ``text`` was typed."""
    return rules.begun(text, work.today)


@reads(Permission.ASK_CLUSTERS)
def draft(work: Asked, *, values: Values) -> Draft:
    """Return what would be sent, and to whom; nothing is sent yet."""
    call = _read(work, "", values)
    voices, active = asked_in_private(work.roster()), work.active_clusters()
    boxes = mailboxes.of_group(work.session, work.sig.id).values()
    mailed = {each.member.place.cluster_id for each in boxes if each.agreed_at}
    return Draft(
        call=call,
        last_day=call.last_day(work.sig.zone),
        asked={
            each.name: voices[each.id].person.user_id if each.id in voices else None
            for each in active
        },
        by_mail=[each.name for each in active if each.id in mailed],
    )


@saves(Permission.ASK_CLUSTERS)
def ask(work: Asked, *, nonce: str, values: Values) -> Standing:
    """Ask the voice of each cluster in private; the same form again is one call."""
    sigs.lock(work.session, work.sig.id)  # two forms with the same words are one too
    if known := rows.first(work.session, work.sig.id, nonce=nonce):
        return _seen(work, known)
    call = rows.add(work.session, work.sig.id, _read(work, nonce, values))
    work.log("asked", "call", call.id)
    replan(work, call)
    return _seen(work, call)


@reads(Permission.READ_STATUS)
def listed(work: Asked) -> tuple[Standing, ...]:
    """Return the calls of the group, the newest first."""
    return standing(work, rows.calls(work.session, work.sig.id), work.caller.actor)


@reads(Permission.READ_STATUS)
def shown(work: Asked, *, call_id: int) -> Standing:
    """Return a call with what came in."""
    return _seen(work, rows.get(work.session, work.sig.id, call_id))


@reads(Permission.ANSWER_CALL)
def sheet(work: Asked, *, call_id: int) -> Standing:
    """Return a call that the caller's cluster can answer, with its last word."""
    cluster_of(work)
    call = rows.get(work.session, work.sig.id, call_id)
    rules.require_open(call, work.now)
    return _seen(work, call)


@saves(Permission.ANSWER_CALL)
def answer(work: Asked, *, call_id: int, values: Values) -> Standing:
    """Store what the caller's cluster says; its last word counts, whoever says it.

    Without words it has nothing this time.
    """
    call = rows.lock(work.session, work.sig.id, call_id)
    rules.require_open(call, work.now)
    cluster = cluster_of(work)
    typed = Typed(values)
    said = Answer(
        cluster=cluster.key,
        text=typed.text("text", rules.ANSWER_LIMIT) or "",
        is_named=bool(typed.choices("name", (rules.NAMED,))),
        said_at=work.now,
        person_id=work.caller.person.id,
    )
    typed.require()
    before = _seen(work, call).own
    if before is None or replace(before, said_at=said.said_at) != said:
        rows.say(work.session, call.id, said, cluster_id=cluster.id)
        call = rows.get(work.session, work.sig.id, call_id)
        changed(work, call, "answered")
    return _seen(work, call)


@saves(Permission.ASK_CLUSTERS)
def extend(work: Asked, *, call_id: int, values: Values) -> Standing:
    """Set another last day; a call that was over takes answers again."""
    typed = Typed(values)
    day = rules.read_day(typed, work.today)
    typed.require()
    call = rows.lock(work.session, work.sig.id, call_id)
    return _save(work, call, replace(call, closes_at=work.sig.end_of(day)), "moved")


@saves(Permission.ASK_CLUSTERS)
def end(work: Asked, *, call_id: int) -> Standing:
    """End a call now; the channel sees what came in. Ended twice is once."""
    call = rows.lock(work.session, work.sig.id, call_id)
    closes_at = min(work.now, call.closes_at)
    return _save(work, call, replace(call, closes_at=closes_at), "ended")


@saves(Permission.ASK_CLUSTERS)
def withdraw(work: Asked, *, call_id: int) -> Standing:
    """Take a call back: nobody is asked or told any more. What was said is kept."""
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
    known = rows.open_calls(work.session, work.sig.id, work.now)
    if text.casefold() in {each.text.casefold() for each in known}:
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
