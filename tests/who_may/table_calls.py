"""What each use case asks that is about questions to all clusters."""

from who_may.asking import Table, asks
from who_may.call_doings import UNTIL

from bot.domain.permissions import Permission

ASK, ANSWER = Permission.ASK_CLUSTERS, Permission.ANSWER_CALL
READ = Permission.READ_STATUS
FORM = {"text": "What next?", "until": UNTIL}


def call(**more):
    return lambda s, _: {"call_id": s.ids.call_open} | more


CALLS: Table = {
    "calls.begun": (asks(ASK, arguments=lambda _s, _w: {"text": "What?"}),),
    "calls.draft": (asks(ASK, arguments=lambda _s, _w: {"values": FORM}),),
    "calls.ask": (
        asks(ASK, arguments=lambda _s, _w: {"nonce": "new", "values": FORM}),
    ),
    "calls.listed": (asks(READ),),
    "calls.shown": (asks(READ, arguments=call()),),
    "calls.sheet": (asks(ANSWER, arguments=call()),),
    "calls.answer": (asks(ANSWER, arguments=call(values={"text": "Time"})),),
    "calls.extend": (asks(ASK, arguments=call(values={"until": "2026-12-11"})),),
    "calls.end": (asks(ASK, arguments=call()),),
    "calls.withdraw": (asks(ASK, arguments=call()),),
}
