"""Access rules for surveys."""

from bot.domain.common.permissions import Permission

from who_may.asking import Table, asks
from who_may.call_doings import UNTIL

ASK, ANSWER = Permission.ASK_CLUSTERS, Permission.ANSWER_CALL
READ = Permission.READ_STATUS
FORM = {"text": "What next?", "until": UNTIL}


def call(**extra):
    return lambda scene, _: {"call_id": scene.ids.call_open} | extra


CALLS: Table = {
    "surveys.form_defaults": (
        asks(ASK, arguments=lambda _scene, _caller: {"text": "What?"}),
    ),
    "surveys.draft": (asks(ASK, arguments=lambda _scene, _caller: {"values": FORM}),),
    "surveys.ask": (
        asks(ASK, arguments=lambda _scene, _caller: {"nonce": "new", "values": FORM}),
    ),
    "surveys.list_surveys": (asks(READ),),
    "surveys.get_survey": (asks(READ, arguments=call()),),
    "surveys.answerable": (asks(ANSWER, arguments=call()),),
    "surveys.answer": (asks(ANSWER, arguments=call(values={"text": "Time"})),),
    "surveys.extend": (asks(ASK, arguments=call(values={"until": "2026-12-11"})),),
    "surveys.end": (asks(ASK, arguments=call()),),
    "surveys.withdraw": (asks(ASK, arguments=call()),),
}
