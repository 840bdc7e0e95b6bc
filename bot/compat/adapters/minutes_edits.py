"""The merge of resent notes with edited minutes, as release 0.5 offered it.

A preview has no conflict to answer now. The earlier merge only runs for a program that
chooses a side.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bot.compat.adapters.minutes_merging import (
    Items,
    LineChange,
    Merge,
    merge_edits,
)
from bot.domain.common.permissions import Permission
from bot.domain.minutes import MinutesVersion
from bot.domain.minutes.drafts import Correction, NotesDraft, NotesItem, NotesPreview
from bot.domain.minutes.edits import (
    _split_slack_notes,
    attendance_of,
    edited_text,
    with_attendance_of,
    with_records_of,
)
from bot.domain.minutes.resending import _identity, _stated
from bot.domain.minutes.text import tidy_body
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UserUnitOfWork, command
from bot.services.minutes.notes import drafts, resends
from bot.services.minutes.notes.drafts import _save_and_preview
from bot.services.minutes.notes.revisions import Compose
from bot.services.minutes.notes.versions import printed_notes, record_to_print


@dataclass(frozen=True, slots=True, kw_only=True)
class MergedEdits(Correction):
    """Notes merged with the edits in a revision of the minutes.

    ``edited`` and ``sent`` are the lines that depend on the answer. The notes' lines
    apply unless the user ``prefers_edits``, which is None until they have answered.
    The user checks the ``changes`` of the side not chosen, or else of the notes, beside
    the other's ``kept`` lines. They have ``reviewed`` so many, and ``switched`` some.
    """

    edited: tuple[str, ...]
    sent: tuple[str, ...]
    prefers_edits: bool | None
    changes: tuple[LineChange, ...] = ()
    switched: tuple[LineChange, ...] = ()
    reviewed: int = 0
    kept: tuple[str, ...] = ()
    removed_by_both: tuple[str, ...] = ()

    def is_applied(self, change: LineChange) -> bool:
        """Whether the body has one of the changes."""
        return change.is_default != (change in self.switched)

    @property
    def is_settled(self) -> bool:
        """Whether no conflict awaits an answer."""
        return self.prefers_edits is not None or not (self.edited or self.sent)

    @property
    def replaced_edits(self) -> int:
        """The number of edited or deleted lines that the notes overrule."""
        if self.prefers_edits or not (self.edited or self.sent):
            return 0
        if self.switched:
            return sum(not self.is_applied(each) for each in self.changes)
        return max(len(self.edited), len(self.sent))


def with_edits(
    composed: str, versions: Sequence[MinutesVersion], *, prefers_edits: bool = False
) -> str:
    """Carry edits over to newly composed minutes, which by default win any conflict."""
    texts = edited_text(versions)
    if texts is None:
        return composed
    merged = merge_of(composed, texts, Items(), prefers_edits=prefers_edits).result()
    return with_records_of(merged, composed, edited=texts[1])


def merge_of(
    composed: str, texts: tuple[str, str], items: Items, *, prefers_edits: bool
) -> Merge:
    """Merge composed minutes with the original and edited ones, without the records."""
    original, edited, text = (_split_slack_notes(e)[0] for e in (*texts, composed))
    if attendance_of(edited) != attendance_of(original):  # the record has followed
        original = with_attendance_of(original, text)
    losing, winning = (text, edited) if prefers_edits else (edited, text)
    return merge_edits(original, losing, winning, items)


def items_to_merge(
    original: Sequence[NotesItem],
    edited: Sequence[NotesItem],
    sent: Sequence[NotesItem],
) -> Items:
    """Return what the merge needs to know about the items of its three texts."""
    wordings: dict[str, str] = {}
    for item in (*sent, *edited, *original):
        for values in filter(None, (item.cells, item.current)):
            wordings.setdefault(values.text, _identity(item))
    before, after, new = map(_stated, (original, edited, sent))
    decisions = {_identity(item) for item in original if item.is_decision}
    shared = decisions.intersection(before, after, new)
    disputed = (key for key in shared if before[key] not in {after[key], new[key]})
    return Items(
        wordings=wordings,
        disputed=frozenset(disputed),
        removed=frozenset(before.keys() - (after.keys() & new.keys())),
    )


def _merged(draft: NotesDraft) -> MergedEdits | None:
    correction = draft.correction if draft.text else None
    if correction is None or isinstance(correction, MergedEdits):
        return correction
    return MergedEdits(
        revision=correction.revision,
        body=correction.body,
        lost=correction.lost,
        edited=tuple(each.after or each.before for each in correction.lost),
        sent=(),
        prefers_edits=False if correction.lost else None,
    )


merged = property(_merged)


def draft_with_edits(
    work: UserUnitOfWork,
    draft: NotesDraft,
    names: SlackNames,
    compose: Compose,
    *,
    prefers_edits: bool | None = None,
    switched: tuple[LineChange, ...] = (),
) -> NotesDraft:
    """Return a newly read draft as it is with the edits to its meeting's minutes."""
    result = resends.with_correction(work, draft, names, compose)
    if not (result.correction and draft.meeting and (prefers_edits or switched)):
        return result
    record = record_to_print(work, draft.meeting, is_added=False)
    composed = tidy_body(compose(record, printed_notes(draft)))
    texts = edited_text(record.versions) or (composed, composed)
    merge = merge_of(composed, texts, Items(), prefers_edits=prefers_edits is not False)
    body = with_records_of(merge.result(switched), composed, edited=texts[1])
    correction = Correction(revision=record.revision, body=body)
    return resends.with_items_of(work, record, draft, correction, names)


def merge_again(
    work: UserUnitOfWork,
    old: NotesDraft,
    names: SlackNames,
    compose: Compose,
    *,
    prefers_edits: bool | None = None,
    switched: tuple[LineChange, ...] = (),
) -> NotesDraft:
    """Read a draft's notes again, with the chosen side."""
    draft = resends.read_again(work, old, names, compose)
    if not (prefers_edits or switched):
        return draft
    return draft_with_edits(
        work, draft, names, compose, prefers_edits=prefers_edits, switched=switched
    )


@command(Permission.WRITE_MINUTES)
def choose_side(
    work: UserUnitOfWork,
    *,
    token: str,
    ticks: Mapping[int, bool],
    names: SlackNames,
    compose: Compose,
    prefers_edits: bool | None = None,
) -> NotesPreview | None:
    """Return a new preview if a side is chosen, or if there are newer edits."""
    draft = drafts.load(work, token).with_ticks(ticks)
    if prefers_edits is None and not resends.is_outdated(work, draft):
        return None
    draft = merge_again(work, draft, names, compose, prefers_edits=prefers_edits)
    return _save_and_preview(work, draft)


@command(Permission.WRITE_MINUTES)
def review_changes(
    work: UserUnitOfWork, /, *, token: str, **_choice: object
) -> NotesPreview:
    """Return the preview, which has no changes left to apply or skip."""
    return drafts.preview_of(work, drafts.load(work, token))
