"""Calls to all clusters, as files hold them."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Annotated

from bot.domain.calls import Answer, Call
from bot.domain.exchange.fields import Fields
from bot.domain.exchange.rules import another, completed, kept
from bot.domain.exchange.shapes import checked, note_order
from bot.domain.records import PERSON, Named, Records, RefersAll
from bot.domain.references import Kind


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerRecord(Answer):
    """What a cluster said, and who said it."""

    person: Annotated[str | None, PERSON] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class CallRecord(Call):
    """A call with its answers, who asked, and the numbers of what was shared."""

    author: Annotated[str | None, PERSON] = None
    answers: Annotated[
        tuple[AnswerRecord, ...], Records(AnswerRecord, by="cluster")
    ] = ()
    shared: Annotated[
        tuple[int, ...], RefersAll(Kind.PRACTICE), Named("practices")
    ] = ()


@checked.register
def _call(call: CallRecord, given: Fields) -> CallRecord:
    note_order(given, call, "opened_at", "closes_at")
    return call


@completed.register
def _completed_call(new: CallRecord, old: CallRecord) -> CallRecord:
    # What became of it is decided where it was asked; the later word of each counts.
    last = {each.cluster: each for each in old.answers}
    for each in new.answers:
        if each.cluster not in last or last[each.cluster].said_at < each.said_at:
            last[each.cluster] = each
    shared = tuple(dict.fromkeys((*old.shared, *new.shared)))
    return replace(old, answers=tuple(last.values()), shared=shared)


@kept.register
def _kept_call(new: CallRecord, old: CallRecord, _name: str) -> Iterator[str]:
    if (new.text, new.closes_at) != (old.text, old.closes_at):
        yield another(f"The question {old.nonce}")
