"""Access rules for surveys."""

from bot.domain.common.permissions import Permission

from who_may.rules import Table, given, requires
from who_may.seed import SURVEY_DEADLINE

ASK = Permission.ASK_CLUSTERS
ANSWER = Permission.ANSWER_CALL
READ = Permission.READ_STATUS
FORM = {"text": "What next?", "until": SURVEY_DEADLINE}


def open_survey(**extra):
    return lambda scene, _: {"survey_id": scene.ids.call_open} | extra


RULES: Table = {
    "surveys.form_defaults": (requires(ASK, arguments=given(text="What?")),),
    "surveys.preview_survey": (requires(ASK, arguments=given(values=FORM)),),
    "surveys.send_survey": (requires(ASK, arguments=given(nonce="new", values=FORM)),),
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
