"""Recognises a request to put an agenda item off to a later meeting."""

import re

from bot.domain.meetings.agendas import in_state
from bot.domain.scheduling.agendas import WAITING
from bot.intents.catalogue import Catalogue
from bot.intents.choices import Choice, Invocation, Recognition
from bot.intents.context import Context
from bot.intents.titles import find_named
from bot.intents.wordings import TO_ANOTHER_MEETING

_DEFERS = re.compile(r"(?i)(?:please )?(?:move|postpone|defer|push|shift) ")


def recognise_topic_to_defer(
    line: str, recognition: Recognition, catalogue: Catalogue, context: Context
) -> Recognition | None:
    """Lead "move the budget to the May meeting" to the agenda that has this topic."""
    is_request = _DEFERS.match(line) and TO_ANOTHER_MEETING.search(line)
    if recognition.is_sure or not is_request or "/meeting" not in catalogue.commands:
        return None
    words, _, _ = line.rpartition(" to ")
    for meeting in context.upcoming:
        topics = {str(item.id): item.title for item in in_state(meeting, *WAITING)}
        if topic := find_named(words, topics):
            about = f"agenda {meeting.ref}"
            invocation = Invocation("/meeting", about, asks_first=True)
            label = (
                f"Open the agenda of {meeting.ref}, where you can edit "
                f"“{topic.title}” and change its status to deferred"
            )
            return Recognition(invocation.line, [Choice(invocation, label)])
    return None
