"""Access rules for surveys."""

from bot.domain.common.permissions import Permission

from who_may.rules import Table, requires
from who_may.seed import SURVEY_DEADLINE

ASK, ANSWER = Permission.ASK_CLUSTERS, Permission.ANSWER_CALL
READ = Permission.READ_STATUS
FORM = {"text": "What next?", "until": SURVEY_DEADLINE}


def open_survey(**extra):
    return lambda scene, _: {"call_id": scene.ids.call_open} | extra


SURVEYS: Table = {
    "surveys.form_defaults": (
        requires(ASK, arguments=lambda _scene, _caller: {"text": "What?"}),
    ),
    "surveys.preview_survey": (
        requires(ASK, arguments=lambda _scene, _caller: {"values": FORM}),
    ),
    "surveys.send_survey": (
        requires(
            ASK, arguments=lambda _scene, _caller: {"nonce": "new", "values": FORM}
        ),
    ),
    "surveys.list_surveys": (requires(READ),),
    "surveys.get_survey": (requires(READ, arguments=open_survey()),),
    "surveys.get_answerable": (requires(ANSWER, arguments=open_survey()),),
    "surveys.answer": (
        requires(ANSWER, arguments=open_survey(values={"text": "Time"})),
    ),
    "surveys.extend": (
        requires(ASK, arguments=open_survey(values={"until": "2026-12-11"})),
    ),
    "surveys.end": (requires(ASK, arguments=open_survey()),),
    "surveys.withdraw": (requires(ASK, arguments=open_survey()),),
}
