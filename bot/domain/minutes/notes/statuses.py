"""Read what has become of an action: completed, cancelled or carried forward."""

from dataclasses import replace

from bot.domain.common.folding import fold_aligned
from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.models import ProposedAction
from bot.domain.minutes.notes.vocabulary import pattern

# What may come before the status itself: "Update 3 May: this action has now been".
LEAD = (
    rf"(?:{vocabulary.STATUS}[^:]{{0,20}}: )?(?:this |the )?"
    r"(?:(?:action|item|aktion|aufgabe|actie|actiepunt|accion)(?: ?[:-])? )?"
    r"(?:(?:has|been|is|was|now|still|ist|wird|wurde|est) ){0,3}"
    rf"(?:(?:not(?: \w+){{1,2}}|ongoing|outstanding) ?[,;.-] "
    rf"(?={vocabulary.CARRIED_FORWARD}))?"
)
STATE = f"{vocabulary.DONE}|{vocabulary.CANCELLED}|{vocabulary.OPEN}"
# Not a status: "Cancelled bookings are refunded", "Complete by May", "Closed at 9".
_STATUS = (
    rf"[(\[]?{LEAD}(?!complete (?!on\b)\w|closed at)({STATE})"
    r"(?:$| ?[.,;:!()\]✓]| -| \d|(?<=done|digt) | (?:on|by|in|as|at|to|and|from|due"
    r"|with|via|but|because|last|this|yesterday|today|already|see|am|le|op|el)\b)"
)


def status_of(text: str) -> str:
    """Return the status that a line or a cell starts with, if any."""
    match = pattern(_STATUS).match(fold_aligned(text))
    return match[1] if match else "done" if text.startswith("✓") else ""


def with_status(action: ProposedAction, status: str) -> ProposedAction:
    """Return the action with a status such as "completed" applied."""
    if pattern(vocabulary.CARRIED_FORWARD).fullmatch(status):
        return replace(action, is_carried_forward=True)
    if pattern(vocabulary.CANCELLED).fullmatch(status):
        return replace(action, is_done=True, is_cancelled=True)
    if pattern(vocabulary.DONE).fullmatch(status):
        return replace(action, is_done=True)
    return action
