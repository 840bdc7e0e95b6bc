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
    "calls.asking.begun": (asks(ASK, arguments=lambda _s, _w: {"text": "What?"}),),
    "calls.asking.draft": (asks(ASK, arguments=lambda _s, _w: {"values": FORM}),),
    "calls.asking.ask": (
        asks(ASK, arguments=lambda _s, _w: {"nonce": "new", "values": FORM}),
    ),
    "calls.asking.listed": (asks(READ),),
    "calls.asking.shown": (asks(READ, arguments=call()),),
    "calls.asking.sheet": (asks(ANSWER, arguments=call()),),
    "calls.asking.answer": (asks(ANSWER, arguments=call(values={"text": "Time"})),),
    "calls.asking.extend": (asks(ASK, arguments=call(values={"until": "2026-12-11"})),),
    "calls.asking.end": (asks(ASK, arguments=call()),),
    "calls.asking.withdraw": (asks(ASK, arguments=call()),),
}
