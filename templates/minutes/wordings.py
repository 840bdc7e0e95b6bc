"""Ask about a mismatch between minutes and a decision, and confirm a correction."""

from collections.abc import Iterator, Sequence

from bot.domain.meetings.decisions import BALLOTED
from bot.domain.minutes import MinutesSource
from bot.domain.minutes.wordings import Mention
from templates.common.button_values import ButtonValue
from templates.common.messages import Content, Post, button, paragraph
from templates.common.text import mrkdwn, truncate
from templates.minutes.live import minutes_button

USE_RECORD = "minutes_wording_record"
USE_MINUTES = "minutes_wording_minutes"
KEEP_BOTH = "minutes_wording_both"
CIRCULATE = "minutes_wording_circulate"
CHANGED = paragraph("The minutes have changed since I asked, so I've checked again.")
_MAX_QUOTE = 2800


class WordingButton(
    ButtonValue, template="{sig_id}:{number}:{revision}:{kept}[:{key}]"
):
    """A version of minutes, how many mismatches were kept, and the one asked about."""

    sig_id: int
    number: int
    revision: int
    kept: int
    key: str | None = None


def question(
    record: MinutesSource,
    unsettled: Sequence[Mention],
    *,
    sig_id: int,
    kept: int,
) -> Post:
    """Ask about the first mismatch after the ``kept`` ones, or offer to circulate."""
    meeting = record.meeting
    mention = next(iter(unsettled[kept:]), None)
    value = WordingButton(
        sig_id=sig_id,
        number=meeting.number,
        revision=record.revision,
        kept=kept,
        key=mention.key if mention else None,
    )
    read = minutes_button(meeting.number, sig_id)
    if mention is None:
        text = (
            f"The decisions in the minutes of {meeting.ref} are now worded as recorded."
        )
        if kept:
            text += " The notes keep their own wording."
        return paragraph(
            f"{text} Select *Circulate* to send everyone version {record.revision}.",
            button("Circulate", CIRCULATE, value, style="primary"),
            read,
        )
    lead = f"Before the minutes of {meeting.ref} can be circulated or approved,"
    text = f"{lead} *which wording of {mention.decision.ref} is right?*"
    return Post.of(text, _choices(mention, value), read)


def _choices(mention: Mention, value: WordingButton) -> Iterator[Content]:
    decision = mention.decision
    source = "recorded for the vote" if decision.kind in BALLOTED else "recorded"
    place = "list of decisions" if mention.is_listed else "notes"
    yield f"As {source}:\n>{_quote(decision.text)}"
    yield f"In the minutes' {place}:\n>{_quote(mention.text)}"
    yield button("As recorded", USE_RECORD, value)
    if decision.kind not in BALLOTED:
        yield button("As in the minutes", USE_MINUTES, value)
    if not mention.is_listed:
        yield button("Keep both", KEEP_BOTH, value)


def _quote(text: str) -> str:
    return truncate(mrkdwn(" ".join(text.split())), _MAX_QUOTE)
