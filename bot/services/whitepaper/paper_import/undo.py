"""Undoes an import as a whole, keeping whatever has been changed since."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from bot.domain.common.clock import Clock
from bot.domain.common.comparing.merging import merge, merge_order
from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    NotFoundError,
)
from bot.domain.common.permissions import Permission
from bot.domain.group.models import Sig
from bot.domain.practices import DEFAULT_REVIEWS
from bot.domain.practices.corrections import UNDO_BATCH
from bot.domain.practices.models import EDITABLE
from bot.domain.recommendations.amendments import ChangeKind, as_editorial
from bot.domain.whitepaper.models import SUMMARY
from bot.domain.whitepaper.paper_import.conflicts import (
    ImportJournal,
    PaperImport,
    UndoneImport,
)
from bot.domain.whitepaper.paper_import.outline_changes import (
    Aspect,
    OutlineChange,
    is_outline_only,
)
from bot.domain.whitepaper.paper_import.record_fields import (
    PURPOSE,
    FieldKey,
    RecordKey,
)
from bot.domain.whitepaper.sections import REASON_LIMIT, StoredSection
from bot.domain.whitepaper.states import ConflictState, ImportState
from bot.paper_import.moves import SectionVersions, merge_sections
from bot.paper_import.records.planning import wording_of
from bot.services.group.setup.settings import change_objectives
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, command, query
from bot.services.practices import corrections
from bot.services.practices.reversals import reverse
from bot.services.recommendations.amendments import amend
from bot.services.whitepaper.paper_import import outline as import_outline
from bot.services.whitepaper.paper_import.outline import PaperState
from bot.services.whitepaper.sections import (
    ensure_paper,
    sections_by_key,
    write_revision,
)
from storage import recommendations as recommendation_rows
from storage.common import audit
from storage.common.database import Database
from storage.group import themes as theme_rows
from storage.practices import records as practice_rows
from storage.whitepaper import editions as edition_rows

_FULL_ORDERS = {Aspect.CHAPTER_ORDER, Aspect.THEME_ORDER}
_NAMES = {
    Aspect.TITLE: "the title",
    Aspect.SUBTITLE: "the subtitle",
    Aspect.RECORD_ORDER: "the order of practices and recommendations",
}


@query(Permission.IMPORT_WHITEPAPER)
def recent_imports(work: UserUnitOfWork) -> tuple[ImportJournal, ...]:
    """Return the latest imports that this person may undo, newest first."""
    journals = edition_rows.journals(work.session, work.sig.id)
    return tuple(entry for entry in journals if _may_undo(work, entry.import_id))


def _may_undo(work: UserUnitOfWork, import_id: int) -> bool:
    if import_outline.is_leader(work):
        return True
    importer = audit.last_actor(
        work.session,
        work.sig.id,
        verb="imported",
        object_kind="paper_import",
        object_id=import_id,
    )
    return importer == work.actor_id


@command(Permission.IMPORT_WHITEPAPER)
def undo_import(
    work: UserUnitOfWork, *, import_id: int, needed: int = DEFAULT_REVIEWS
) -> UndoneImport:
    """Undo one's own import; the chair and secretariat can undo anyone's."""
    stored = edition_rows.lock(work.session, work.sig.id, import_id)
    if not _may_undo(work, import_id):
        raise NotAllowedError(
            "Only the person who imported a file, the chair or the secretariat can "
            "undo the import."
        )
    return _undo(work, stored, needed)


def undo_latest_as(db: Database, clock: Clock, sig: Sig) -> UndoneImport:
    """Undo the latest import with the secretariat's rights, for the operator.

    Raises:
        NotFoundError: There is none.
    """
    with db.begin() as session:
        journals = edition_rows.journals(session, sig.id)
        if not journals:
            raise NotFoundError("There's no import to undo.")
        work = UnitOfWork(session=session, sig=sig, now=clock())
        stored = edition_rows.lock(session, sig.id, journals[0].import_id)
        return _undo(work, stored, DEFAULT_REVIEWS)


def _undo(work: UnitOfWork, stored: PaperImport, needed: int) -> UndoneImport:
    import_id = stored.id
    ensure_paper(work.session, work.sig)
    if stored.journal is None:
        raise InvalidTransitionError(f"There's nothing to undo in {stored.name}.")
    if stored.state is not ImportState.TAKEN:
        raise InvalidTransitionError(
            f"The import of {stored.name} has already been undone."
        )
    left = _undo_approval(work, stored, needed)
    journal = stored.changes
    anchors = (change.key.lower().partition(":")[0] for change in journal)
    state = import_outline.read_state(
        work, {*filter(None, map(RecordKey.parse, anchors))}
    )
    undo = _Undo(work, state, batch=f"{UNDO_BATCH}{import_id}", needed=needed)
    undo.run(journal, reason=f"Import undone: {stored.name}"[:REASON_LIMIT])
    for conflict in edition_rows.conflicts_of(work.session, work.sig.id, import_id):
        if conflict.state is ConflictState.TAKEN and conflict.is_about_purpose:
            left.append(conflict.title)
        elif conflict.state is ConflictState.OPEN:
            edition_rows.resolve_conflict(
                work.session,
                conflict,
                state=ConflictState.KEPT,
                person_id=work.actor_id,
            )
    edition_rows.discard_copies(work.session, work.sig.id, stored)
    edition_rows.update_import(work.session, stored, state=ImportState.DISCARDED)
    work.audit("undid", "paper_import", import_id)
    return UndoneImport(
        name=stored.name, left=tuple(dict.fromkeys([*left, *undo.left]))
    )


def _undo_approval(work: UnitOfWork, stored: PaperImport, needed: int) -> list[str]:
    """Undo what the chair approved of an import, and return what had to stay.

    The text of a chapter cannot come back while its removal stands.
    """
    copies = edition_rows.applied_copies(work.session, work.sig.id, stored)
    approvals = [copy for copy in copies if is_outline_only(copy.changes)]
    if approvals and not import_outline.is_leader(work):
        raise NotAllowedError(
            "The chair has approved this file's changes to the title or outline, so "
            "only the chair or secretariat can undo the import."
        )
    return [name for copy in approvals for name in _undo(work, copy, needed).left]


class _Undo:
    """Reverses the entries of a journal; ``left`` names those that it could not."""

    def __init__(
        self, work: UnitOfWork, state: PaperState, *, batch: str, needed: int
    ) -> None:
        self._work = work
        self._state = state
        self._batch = batch
        self._needed = needed
        self.left = list[str]()

    def run(self, journal: Sequence[OutlineChange], *, reason: str) -> None:
        by_aspect = defaultdict[Aspect, list[OutlineChange]](list)
        for change in journal:
            if not _is_section_text(change) and (reversal := self._reversal(change)):
                by_aspect[change.aspect].append(reversal)
        texts = by_aspect.pop(Aspect.TEXT, [])
        for change in by_aspect.pop(Aspect.REVISION, []):
            self._restore_practice(change)
        outdated = {
            change.key for change in journal if change.aspect is Aspect.OUTDATED
        }
        self._restore_records(texts, outdated)
        removals = by_aspect[Aspect.REMOVED]
        returning = [change for change in removals if not change.after]
        by_aspect[Aspect.REMOVED] = [change for change in removals if change.after]
        import_outline.apply_changes(self._work, returning, batch=self._batch)
        self._restore_sections(journal, returning, reason)
        labels = by_aspect[Aspect.THEME_LABEL]
        added = [change.key for change in labels if not change.after]
        by_aspect[Aspect.THEME_LABEL] = [change for change in labels if change.after]
        former = {c.key: c.before for c in journal if _is_section_text(c)}
        changes = [
            change
            for each in by_aspect.values()
            for change in each
            if self._is_safe(change, former.get(change.key, ""))
        ]
        import_outline.apply_changes(self._work, changes, batch=self._batch)
        self._remove_themes(added)

    def _reversal(self, change: OutlineChange) -> OutlineChange | None:
        """Return the change that takes one back, unless it cannot be or has been."""
        current = self._state.get((change.aspect, change.key), "")
        value: str | None = change.before
        if change.aspect is Aspect.REVISION:
            return change
        # The order of records lists only those that were placed by hand, so it is
        # merged only if it existed before the import and has changed since.
        is_rearranged = (
            change.aspect is Aspect.RECORD_ORDER
            and change.before
            and current != change.after
        )
        if current != change.after and change.aspect is Aspect.TEXT:
            value = merge(change.after, current, change.before)
        elif change.aspect in _FULL_ORDERS or is_rearranged:
            orders = (change.after.split(), current.split(), change.before.split())
            value = " ".join(merge_order(*orders))
        # Changed again since, e.g. a chapter renamed once more: the later value stays.
        elif current not in {change.after, change.before}:
            value = None
        if value is None:
            self.left.append(self._name(change))
        if value is None or value == current:
            return None
        return replace(change, before=current, after=value)

    def _name(self, change: OutlineChange) -> str:
        if field := FieldKey.parse(change.key):
            return field.title
        is_theme = change.aspect is Aspect.THEME_LABEL
        aspect = Aspect.THEME_LABEL if is_theme else Aspect.CHAPTER_TITLE
        title = self._state.get((aspect, change.key), change.key)
        return title or _NAMES[change.aspect]

    def _is_safe(self, change: OutlineChange, former_text: str) -> bool:
        """Whether a change hides no text that someone has written since."""
        hides = change.aspect is Aspect.CHAPTER_MODE or change.is_removal
        if not hides:
            return True
        section = sections_by_key(self._work.session, self._work.sig)[
            change.key
        ].section
        is_edited = (section.body or "").strip() != former_text.strip()
        is_held = section.locked or (section.has_words and is_edited)
        if is_held:
            self.left.append(section.title)
        return not is_held

    def _restore_sections(
        self,
        journal: Sequence[OutlineChange],
        returning: Sequence[OutlineChange],
        reason: str,
    ) -> None:
        """Merge the former texts in, so that both ends of a move go back together."""
        by_key = sections_by_key(self._work.session, self._work.sig)
        versions = _section_versions(journal, returning, by_key)
        for key, merged in merge_sections(versions).items():
            stored = by_key[key]
            section = stored.section
            is_held = key in versions.locked or key not in versions.stored
            if is_held or not merged.is_clean:
                self.left.append(section.title)
            is_same = merged.ours.strip() == stored.body.strip()
            # A final line break can mark a deletion of the summary's automatic text.
            if not is_held and (key == SUMMARY or not is_same):
                write_revision(
                    self._work, stored, merged.ours, section.revision, reason
                )

    def _restore_practice(self, change: OutlineChange) -> None:
        session = self._work.session
        number = int(change.key.partition("-")[2])
        found = practice_rows.get(session, self._work.sig.id, number)
        practice = practice_rows.lock(session, found.id)
        if practice.status not in EDITABLE:
            self.left.append(practice.ref)
            return
        since = int(change.before)
        until = int(change.after)
        revised, is_whole = reverse(
            self._work, practice, since=since, until=until, needed=self._needed
        )
        if revised.revision != practice.revision:
            # An objection stays open while any of the disputed words are left.
            undone = range(since + 1, until + 1) if is_whole else range(0)
            corrections.record_undo(self._work, revised, undone, batch=self._batch)
        if not is_whole:
            self.left.append(practice.ref)

    def _restore_records(
        self, texts: Sequence[OutlineChange], outdated: set[str]
    ) -> None:
        for key, fields in _by_record(texts):
            if key.kind == PURPOSE:
                change_objectives(self._work, fields[PURPOSE])
                continue
            # Clusters that have replied since did so to the wording that now goes.
            is_substance = key.ref in outdated
            kind = ChangeKind.SUBSTANCE if is_substance else ChangeKind.EDITORIAL
            try:
                record = amend(
                    self._work, number=key.number, wording=wording_of(fields), kind=kind
                )
            except InvalidInputError, InvalidTransitionError:
                self.left.append(key.ref)
                continue
            is_whole = not any(name.startswith(f"{key.ref} ") for name in self.left)
            if is_substance and is_whole and self._state[Aspect.OUTDATED, key.ref]:
                recommendation_rows.update(self._work.session, as_editorial(record))

    def _remove_themes(self, slugs: Sequence[str]) -> None:
        """Remove the themes that the import added, unless something refers to them."""
        session = self._work.session
        usage = theme_rows.usage(session, self._work.sig.id) if slugs else {}
        for theme in theme_rows.themes(session, self._work.sig.id):
            if theme.slug in slugs and not usage[theme.id].is_used:
                theme_rows.remove(session, theme)


def _is_section_text(change: OutlineChange) -> bool:
    return change.aspect is Aspect.TEXT and not FieldKey.parse(change.key)


def _section_versions(
    journal: Sequence[OutlineChange],
    returning: Sequence[OutlineChange],
    by_key: Mapping[str, StoredSection],
) -> SectionVersions:
    """Return the texts before an import as if they were edits of those after it."""
    changes = [c for c in journal if _is_section_text(c) and c.key in by_key]
    sections = [by_key[change.key].section for change in changes]
    printed = [s for s in sections if s.is_protected and not s.is_removed]
    # A removed chapter has kept its text, which has not been printed since.
    hidden = {change.key: by_key[change.key].body for change in returning}
    empty = dict.fromkeys(hidden, "")
    return SectionVersions(
        draft=empty | {change.key: change.after for change in changes},
        stored=empty | {section.key: section.body or "" for section in printed},
        file=hidden | {change.key: change.before for change in changes},
        locked={section.key for section in printed if section.locked},
    )


def _by_record(
    texts: Sequence[OutlineChange],
) -> Iterator[tuple[RecordKey, dict[str, str]]]:
    fields = defaultdict[RecordKey, dict[str, str]](dict)
    for change in texts:
        if key := FieldKey.parse(change.key):
            fields[key.record][key.name] = change.after
    yield from fields.items()
