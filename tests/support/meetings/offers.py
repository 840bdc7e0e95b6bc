"""Describe in a line each what the preview of some notes offers to save."""

from support.meetings.monthly_minutes import after_first_minutes, table
from support.meetings.saved_notes import NAMES


def with_open(database, *actions):
    """Return a group whose open actions are each given as "title | owner"."""
    rows = (
        f"{n} | {each} | 5 February 2027 | Open" for n, each in enumerate(actions, 1)
    )
    return after_first_minutes(database, table(*rows))


def offers(group, text):
    """Describe what a preview ticks and, after a question mark, what it suggests."""
    draft = group.preview(2, f"Present: Anna, Piet, Zora\n\n{text}").draft
    items = (*draft.items, *draft.to_review)
    return [
        describe(item) if item.selected else f"? {describe(item)}"
        for item in items
        if item.selected or item.is_untouched
    ]


def ticked_or_not(found):
    """Return offers without their question marks, where the classifier decides that."""
    return [each.removeprefix("? ") for each in found]


def describe(item):
    values = item.outcome
    if item.is_decision:
        return f"Decision: {values.text}"
    if item.is_done:
        return f"Done: {values.text}"
    names = [first_name(key) for key in values.owners]
    due = f" {values.due:%-d/%-m}" if values.due else ""
    number = f"A-{item.numbers[0]} " if item.numbers else ""
    return f"{number}{'+'.join(names)}: {values.text}{due}"


def first_name(key):
    """Return a person's first name, or else the key of a cluster or of everyone."""
    return NAMES.get(key.rpartition(".")[2], key).split()[0]
