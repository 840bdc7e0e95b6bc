"""Answer the questions in a preview of notes, before or after it is saved."""

from collections.abc import Collection
from dataclasses import replace

from bot.domain.common.errors import NotFoundError
from bot.domain.common.permissions import Permission
from bot.domain.minutes import questions
from bot.domain.minutes.answers import Answer
from bot.domain.minutes.drafts import NotesDraft, NotesPreview
from bot.domain.minutes.edits import from_notes
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from bot.services.minutes import live
from bot.services.minutes.notes import action_review, drafts, parser, resends, routine
from bot.services.minutes.notes.revisions import Compose
from storage.minutes import drafts as draft_rows


@command(Permission.WRITE_MINUTES)
def answer(
    work: UserUnitOfWork,
    *,
    token: str,
    index: int,
    question: str,
    choice: Answer,
    clusters: Collection[str] = (),
) -> NotesPreview:
    """Answer a question. Without ``clusters``, it is about those that the row names."""
    draft = drafts.load(work, token)
    finished: list[str] = []
    if choice in {Answer.DONE_FOR, Answer.DONE_EXCEPT} and draft.items[index:]:
        named = clusters or draft.items[index].named
        keys = (cluster.key for cluster in work.active_clusters())
        finished = [
            key for key in keys if (key in named) == (choice is Answer.DONE_FOR)
        ]
        choice = Answer.DONE_FOR if finished else Answer.OPEN
    draft = questions.with_answer(draft, index, question, choice, finished)
    return drafts.save_changed(work, draft)


@command(Permission.WRITE_MINUTES)
def accept_overlooked(
    work: UserUnitOfWork, *, token: str, declined: Collection[int] = ()
) -> NotesPreview:
    """Accept the untouched suggestions and unanswered changes, unless ``declined``."""
    draft = drafts.load(work, token)
    for index, item in draft.overlooked.items():
        is_wanted = index not in declined
        choice = Answer.YES if is_wanted else Answer.NO
        # Ticking it first marks it as seen.
        draft = draft.with_ticks({index: True}).with_ticks({index: is_wanted})
        for question in item.questions:
            draft = questions.with_answer(draft, index, question, choice, ())
    return drafts.save_changed(work, draft)


@query(Permission.WRITE_MINUTES)
def resume(
    work: UserUnitOfWork,
    *,
    number: int,
    revision: int,
    names: SlackNames,
    compose: Compose,
) -> NotesDraft:
    """Return the notes that the caller saved as this version, with what is still open.

    Raises:
        NotFoundError: Their preview has expired, or other notes have replaced them.
    """
    record = live.load_record(work, live.get_meeting(work, number))
    token = drafts.undo_token(record.meeting, revision)
    saved = draft_rows.find(work.session, work.sig.id, work.caller.person.id, token)
    latest = [each.revision for each in from_notes(record.versions)[-1:]]
    if saved is None or latest != [revision]:
        raise NotFoundError(
            "These questions are out of date. If anything is still missing, open the "
            "minutes and select Correct.",
            next_step=f"/meeting minutes {record.meeting.ref}",
        )
    draft = parser.read(work, saved.text, names=names, held=number, part=0)
    draft = resends.with_correction(work, draft, names, compose)
    draft = routine.with_questions(work, draft, names)
    draft = action_review.with_unanswered_changes(work, draft, saved)
    return replace(draft, file_name=saved.file_name, resolves={})
