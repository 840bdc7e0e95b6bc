"""Every kind of message says how it reaches someone without Slack."""

from bot.domain.common.message_routes import EMAILED, SLACK_ONLY, SUBSCRIBED
from bot.domain.common.outbox import MessageKind
from bot.features.registry import RENDERERS, UPDATES
from templates.common.messages import paragraph
from templates.common.text import mrkdwn
from templates.email.plain_text import paragraphs

TO_A_CHANNEL = {
    MessageKind.PRACTICE_SUBMITTED,
    MessageKind.CHAIR_CHANGED,
    MessageKind.BOT_GREETING,
    MessageKind.GROUP_SET_UP,
    MessageKind.ROUND_OPENED,
    MessageKind.ROUND_REMINDER,
    MessageKind.ROUND_ENDED,
    MessageKind.ROUND_DISPUTED,
    MessageKind.CLUSTERS_CHANGED,
    MessageKind.CLUSTERS_RESTORED,
    MessageKind.MEETING_ANNOUNCED,
    MessageKind.MEETING_MOVED,
    MessageKind.MEETING_CHANGED,
    MessageKind.MEETING_CANCELLED,
    MessageKind.MEETING_REOPENED,
    MessageKind.SERIES_ANNOUNCED,
    MessageKind.SERIES_ENDED,
    MessageKind.MEETING_STARTED,
    MessageKind.MEETING_ENDED,
    MessageKind.MEETING_NOTE,
    MessageKind.DECISION_RECORDED,
    MessageKind.ACTION_RECORDED,
    MessageKind.MINUTES_CIRCULATED,
    MessageKind.MINUTES_FILE,
    MessageKind.MINUTES_FILE_REMOVAL,
    MessageKind.FILE_REMOVAL,
    MessageKind.MEETING_REMINDER,
    MessageKind.POLL_OPENED,
    MessageKind.CALL_OPENED,
    MessageKind.CALL_RESULT,
    MessageKind.CALL_FILES,
    MessageKind.COMMENTS_OPENED,
    MessageKind.COMMENTS_REMINDER,
}


def test_every_kind_has_exactly_one_route():
    declared = [*EMAILED, *SUBSCRIBED, *SLACK_ONLY, *TO_A_CHANNEL, *UPDATES]

    assert set(declared) == set(MessageKind)
    assert len(declared) == len(MessageKind)
    assert RENDERERS.keys() >= EMAILED


def test_plain_text_drops_our_markup_and_keeps_what_people_wrote():
    written = "2 * 3 <b> & *stars* <@U2> at 10:30: https://example.org/_a_"
    post = paragraph(f":bell: <@U1> changed *P-1*: {mrkdwn(written)}. Use `/sig x`.")

    assert paragraphs(post, {"U1": "Ann <A>"}) == [f"Ann <A> changed P-1: {written}."]
