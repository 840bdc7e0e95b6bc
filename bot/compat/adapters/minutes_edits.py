"""The merge of resent notes with edited minutes, as release 0.5 offered it.

A preview has no conflict to answer now. The earlier merge only runs for a program that
chooses a side or a change.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, fields, replace

from pydantic import TypeAdapter

from bot.compat.adapters.minutes_merging import (
    Items,
    LineChange,
    Merge,
    lines_only_in,
    merge_edits,
)
from bot.domain.common.permissions import Permission
from bot.domain.minutes import MinutesSource, MinutesVersion, outcomes
from bot.domain.minutes.drafts import Correction, NotesDraft, NotesItem, NotesPreview
from bot.domain.minutes.edits import (
    _split_slack_notes,
    attendance_of,
    edited_text,
    own_changes,
    with_attendance_of,
    with_records_of,
)
from bot.domain.minutes.resending import _identity, _stated
from bot.domain.minutes.text import tidy_body
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UserUnitOfWork, command
from bot.services.minutes.notes import drafts, parser, resends, routine
from bot.services.minutes.notes import items as note_items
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


_STORED = TypeAdapter(MergedEdits)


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
    unanswered = {
        "revision": correction.revision,
        "body": correction.body,
        "lost": correction.lost,
        "edited": [each.after or each.before for each in correction.lost],
        "sent": (),
        "prefers_edits": None,
    }
    return _STORED.validate_python(unanswered | correction.former_merge)


def _as_correction(merge: MergedEdits) -> Correction:
    """Return a merge in the form in which a draft stores it."""
    shared = {each.name for each in fields(Correction)}
    return Correction(
        revision=merge.revision,
        body=merge.body,
        lost=merge.lost,
        former_merge=_STORED.dump_python(merge, mode="json", exclude=shared),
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
    if not (result.correction and draft.meeting):
        return result
    record = record_to_print(work, draft.meeting, is_added=False)
    composed = tidy_body(compose(record, printed_notes(draft)))
    texts = edited_text(record.versions) or (composed, composed)
    original, edited = (
        parser.read_minutes(work, text, names=names, meeting=record.meeting).items
        for text in texts
    )
    items = items_to_merge(original, edited, draft.items)
    merge = _merge(record, composed, items, switched, prefers_edits=prefers_edits)
    if merge.replaced_edits:
        merge = replace(merge, lost=result.correction.lost)
    changes = own_changes(compose(record, ""), merge.body)
    draft = replace(draft, changes=changes, resolves=result.resolves if changes else {})
    return resends.with_items_of(work, record, draft, _as_correction(merge), names)


def _merge(
    record: MinutesSource,
    composed: str,
    items: Items,
    switched: tuple[LineChange, ...],
    *,
    prefers_edits: bool | None,
) -> MergedEdits:
    """Merge in favour of each side, to learn what the other would lose."""
    texts = edited_text(record.versions) or (composed, composed)
    for_notes = merge_of(composed, texts, items, prefers_edits=False)
    for_edits = merge_of(composed, texts, items, prefers_edits=True)
    as_sent = for_notes.result()
    as_edited = for_edits.result()
    edited = lines_only_in(as_edited, as_sent)
    sent = lines_only_in(as_sent, as_edited)
    chosen = for_notes if prefers_edits is False else for_edits
    changes = chosen.changes()
    # The question comes first, and a single change is what it is about.
    if (edited or sent) and (prefers_edits is None or len(changes) == 1):
        changes = ()
    body = chosen.result(switched) if prefers_edits or switched else as_sent
    return MergedEdits(
        revision=record.revision,
        body=with_records_of(body, composed, edited=texts[1]),
        edited=edited,
        sent=sent,
        prefers_edits=prefers_edits,
        changes=changes,
        switched=switched,
        kept=chosen.own_lines(),
        removed_by_both=chosen.removed_by_both(),
    )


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
    if resends.is_outdated(work, old):  # the answer was about other conflicts
        prefers_edits = None
        switched = ()
    new = parser.read(work, old.text, names=names, held=old.meeting, part=0)
    new = draft_with_edits(
        work, new, names, compose, prefers_edits=prefers_edits, switched=switched
    )
    new = routine.with_questions(work, new, names)
    ticks = {(each.ref, each.is_reversal): each.selected for each in old.approvals}
    if prefers_edits is not None:  # the answer may be about a "Yes" or "No"
        ticks = {}
    approvals = (
        replace(each, selected=ticks.get((each.ref, each.is_reversal), each.selected))
        for each in new.approvals
    )
    draft = replace(
        resends.read_again(work, old, names, compose),
        items=tuple(resends._with_choices(new.items, old.items)),
        approvals=tuple(approvals),
        attendance=new.attendance,
        correction=new.correction,
        changes=new.changes,
        resolves=new.resolves,
    )
    return outcomes.describe(draft, note_items.history_of(work, draft))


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
def choose_change(
    work: UserUnitOfWork,
    *,
    token: str,
    index: int,
    is_wanted: bool,
    names: SlackNames,
    compose: Compose,
) -> NotesPreview:
    """Apply or skip one of the changes under review. Idempotent."""
    draft = drafts.load(work, token)
    stored = merge = _merged(draft)
    if stored and not stored.changes and stored.prefers_edits is None:
        merge = _merged(merge_again(work, draft, names, compose))  # not listed yet
    if not (stored and merge and index in range(len(merge.changes))):
        return drafts.preview_of(work, draft)
    change = merge.changes[index]
    switched = tuple(each for each in merge.switched if each != change)
    if is_wanted != change.is_default:
        switched += (change,)
    side = merge.prefers_edits
    draft = merge_again(
        work, draft, names, compose, prefers_edits=side, switched=switched
    )
    return _save_and_preview(work, _with_reviewed(draft, stored.reviewed))


@command(Permission.WRITE_MINUTES)
def review_changes(
    work: UserUnitOfWork, /, *, token: str, start: int = 0
) -> NotesPreview:
    """Go to a place in the list of changes."""
    return _save_and_preview(work, _with_reviewed(drafts.load(work, token), start))


def _with_reviewed(draft: NotesDraft, count: int) -> NotesDraft:
    merge = _merged(draft)
    if merge is None:
        return draft
    return replace(draft, correction=_as_correction(replace(merge, reviewed=count)))
