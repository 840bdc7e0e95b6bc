"""Calls: asked, answered, prolonged, ended, taken back."""

from dataclasses import replace

from bot.domain import calls as rules
from bot.domain.calls import Answer, Beginning, Call, Draft, Standing
from bot.domain.members import asked_in_private
from bot.domain.permissions import Permission
from bot.domain.registers.typed import Typed, Values
from bot.services.calls.planning import changed, replan, standing
from bot.services.decisions.voting import cluster_of
from bot.services.work import Asked, reads, saves
from storage import calls as rows
from storage import clusters as cluster_rows
from storage import mailboxes, sigs
from storage import members as member_rows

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
    members = member_rows.roster(work.session, work.sig.id)
    voices = asked_in_private(members)
    active = cluster_rows.active(work.session, work.sig.id)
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
    if known := rows.calls(work.session, work.sig.id, nonce=nonce):
        return _seen(work, known[0])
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
    cluster_of(work.session, work.caller)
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
    cluster = cluster_of(work.session, work.caller)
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
