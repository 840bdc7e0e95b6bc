"""Previews of notes for the command line. Nothing is stored."""

from dataclasses import replace
from datetime import date

from bot.domain.common.errors import NotFoundError
from bot.domain.common.permissions import Permission
from bot.domain.minutes.drafts import NotesDraft, NotesItem, NotesItemKind, NotesPreview
from bot.domain.minutes.notes import parse_notes
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UserUnitOfWork, query
from bot.services.minutes.notes import drafts, parser


@query(Permission.WRITE_MINUTES)
def preview_file(
    work: UserUnitOfWork, *, text: str, names: SlackNames, name: str, held: int | None
) -> NotesPreview:
    """Preview the file ``name``, showing people by name rather than as mentions.

    Raises:
        NotFoundError: The meeting numbered ``held`` has not taken place.
    """
    if held is not None and not parser.find_meeting(parser.past_meetings(work), held):
        raise NotFoundError(f"M-{held} does not exist or has not taken place yet.")
    draft = replace(parser.read(work, text, names=names, held=held), file_name=name)
    result = drafts.preview_of(work, draft)
    slack_names = {
        key: names[user] for key, user in result.accounts.items() if user in names
    }
    return replace(result, names={**result.names, **slack_names})


def preview_without_group(text: str, today: date) -> NotesPreview:
    """Preview a text without a group to resolve names against."""
    notes = parse_notes(text, held_on=today)
    decisions = [
        NotesItem(
            kind=NotesItemKind.DECISION, text=decision.text, selected=decision.selected
        )
        for decision in notes.decisions
    ]
    actions = [
        NotesItem(
            kind=NotesItemKind.ACTION,
            text=action.text,
            selected=action.selected,
            written=", ".join(action.owners),
            due=action.due,
        )
        for action in notes.actions
        if not action.is_done
    ]
    draft = NotesDraft(
        token="",
        kind=notes.kind,
        held_on=notes.held_on or today,
        strangers=tuple(person.name for person in notes.present),
        items=(*decisions, *actions),
        is_truncated=notes.is_truncated,
    )
    return NotesPreview(sig_id=0, draft=draft, today=today)
