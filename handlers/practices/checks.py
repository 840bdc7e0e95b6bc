"""Checks that a command about a practice can be run, before it is offered."""

from bot.domain.practices.models import PracticeEvent
from bot.services import practices
from bot.slack.router import Request
from handlers.practices.lookup import find_practice

_PRACTICE_EVENTS = {
    "accept": PracticeEvent.RULE,
    "reject": PracticeEvent.REJECT,
    "withdraw": PracticeEvent.WITHDRAW,
    "supersede": PracticeEvent.SUPERSEDE,
}


def check_practice(request: Request, word: str, name: str) -> None:
    practice = find_practice(request, name)
    clock = request.deps.clock
    if word == "reopen":
        request.read(practices.require_reopenable, practice_id=practice.id)
    elif event := _PRACTICE_EVENTS.get(word):
        practices.require_possible(clock, request.caller, practice, event)
    else:
        practices.require_editable(clock, request.caller, practice)
