"""Saves, undoes and withdraws short notes in a ``MeetingGroup``."""

from bot.services.minutes import withdrawals
from bot.services.minutes.notes import commands, drafts

NAMES = {"UMEMBER": "Anna Tamm", "UOTHER": "Piet Sousa", "UCHAIR": "Zora Quill"}
LICENCE = "The paper is published under an open licence in spring"
DECISION = f"Decision: {LICENCE}\n"
ACTION = "ACTION: Anna Tamm to book a room\n"
OTHER_ACTION = "ACTION: Piet Sousa to send the slides\n"
UNSCHEDULED = "Monthly meeting, 6 October 2026\n\n"


def save(group, text, held=1, *, is_new=False):
    """Save notes, answering that any action in doubt is new, or else the same."""
    draft = group.do(drafts.parse, "chair", text=text, names=NAMES, held=held)
    group.do(drafts.store, "chair", draft=draft)
    for index, item in enumerate(draft.items):
        if item.choices:
            number = None if is_new else next(iter(item.choices))
            group.do(
                drafts.choose_link,
                "chair",
                token=draft.token,
                index=index,
                number=number,
            )
    return group.do(commands.save, "chair", token=draft.token, compose=lambda *_: text)


def undo(group, revision=1, number=1, **options):
    return group.do(
        withdrawals.undo, "chair", number=number, revision=revision, **options
    )


def withdraw(group, **options):
    return group.do(withdrawals.withdraw, "chair", number=1, **options)
