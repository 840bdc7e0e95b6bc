"""Plans a file's import against the stored paper, and checks the plan by a dry run."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from sqlmodel import Session

from bot.domain.group.models import Sig
from bot.domain.whitepaper import Edition
from bot.domain.whitepaper.former_layout import has_former_layout
from bot.domain.whitepaper.markup.markers import decode_draft, parse_draft
from bot.domain.whitepaper.numbering import Numbering
from bot.domain.whitepaper.outline import has_default_title, initial_paper
from bot.domain.whitepaper.paper_import.conflicts import (
    PaperImport,
    plan_hash,
    split_notes,
)
from bot.domain.whitepaper.paper_import.manuscripts import Manuscript, plan_chapters
from bot.domain.whitepaper.paper_import.reimport import (
    Finding,
    GeneratedEdit,
    PaperImportPlan,
)
from bot.paper_import import check
from bot.paper_import.check import CustomTemplates
from bot.paper_import.planning import plan_draft
from bot.paper_import.structure import Versions
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.whitepaper.paper_import import bases as import_bases
from bot.services.whitepaper.paper_import import records as import_records
from bot.services.whitepaper.paper_import import saving as import_saving
from bot.services.whitepaper.paper_import import versions as import_versions
from storage.common.database import Database
from storage.group import sigs as sig_rows
from storage.group import themes as theme_rows
from storage.whitepaper import papers as paper_rows


@dataclass(frozen=True, slots=True, kw_only=True)
class _Planned:
    """A plan; that of an edited draft comes with what it was made from."""

    plan: PaperImportPlan
    base: Edition | None = None
    versions: Versions | None = None


def plan_file(
    session: Session,
    sig_id: int,
    data: bytes,
    notes: Sequence[GeneratedEdit] = (),
    *,
    previous_id: int | None = None,
) -> PaperImportPlan:
    """Plan a file's import against the current paper.

    ``notes`` are those of the file, and any findings of an earlier check.
    ``previous_id`` is the import of the file's previous version.

    Raises:
        ImportRejectedError: It is not this group's draft, or its markers are broken.
    """
    return _with_findings(_plan(session, sig_id, data, notes, previous_id).plan, notes)


def plan_stored(session: Session, sig_id: int, stored: PaperImport) -> PaperImportPlan:
    """Plan a stored import against the current paper."""
    plan = plan_file(
        session,
        sig_id,
        stored.text.encode(),
        stored.notes,
        previous_id=stored.previous_id,
    )
    if not stored.is_outline_request:
        return import_versions.with_earlier_files(session, sig_id, stored, plan)
    # The rest of the file has been imported, and may have been corrected since.
    plan = plan.outline_only
    left = {(change.aspect, change.key) for change in plan.changes}
    overtaken = (c for c in stored.changes if (c.aspect, c.key) not in left)
    return replace(plan, overtaken=tuple(c for c in overtaken if not c.is_kept))


def checked(
    db: Database,
    sig: Sig,
    upload: PaperImport,
    *,
    now: datetime,
    custom: CustomTemplates,
) -> tuple[PaperImport, PaperImportPlan]:
    """Plan an upload and find where the next draft would differ from it.

    Return it with those findings among its notes and the hash of the plan.

    Raises:
        ImportRejectedError: It is not this group's draft, or its markers are broken.
        StaleVersionError: Someone has changed a text in the meantime.
    """
    notes = [note for note in upload.notes if not note.finding]
    # Compare outside the write transaction, so that a large draft blocks no one.
    with db.read() as session:
        planned = _plan(
            session, sig.id, upload.text.encode(), notes, upload.previous_id
        )
        work = UnitOfWork(session=session, sig=sig, now=now)
        plan = import_records.for_importer(work, planned.plan)
        plan = import_versions.with_earlier_files(session, sig.id, upload, plan)
        is_edited = planned.versions is not None and planned.versions.is_edited
        before = paper_rows.snapshot(session, sig.id) if is_edited else None
    if before and planned.base and planned.versions:
        current = check.render(before, planned.base, today=work.today, custom=custom)
        following = current
        if not plan.changes_nothing:
            with (
                db.shared_transaction(is_saved=False) as trial,
                trial.begin() as session,
            ):
                import_saving.save_changes(replace(work, session=session), plan, upload)
                after = paper_rows.snapshot(session, sig.id)
            following = check.render(
                after, planned.base, today=work.today, custom=custom
            )
        notes += check.differences(
            planned.versions,
            plan,
            current=current,
            following=following,
            has_former_layout=has_former_layout(planned.base.markdown),
        )
    upload = replace(upload, notes=tuple(notes), preview=plan_hash(planned.plan))
    return upload, _with_findings(plan, notes)


def _with_findings(
    plan: PaperImportPlan, notes: Sequence[GeneratedEdit]
) -> PaperImportPlan:
    def found(finding: Finding) -> tuple[GeneratedEdit, ...]:
        return tuple(note for note in notes if note.finding == finding)

    return replace(
        plan,
        generated=(*found(Finding.NOT_TAKEN), *plan.generated),
        knock_on=found(Finding.KNOCK_ON),
        kept=(*found(Finding.KEPT), *found(Finding.KEPT_WORDING)),
    )


def _plan(
    session: Session,
    sig_id: int,
    data: bytes,
    notes: Sequence[GeneratedEdit],
    previous_id: int | None,
) -> _Planned:
    notes, losses = split_notes([note for note in notes if not note.finding])
    sig = sig_rows.get(session, sig_id)
    paper = paper_rows.paper(session, sig_id, with_removed=True) or initial_paper(sig)
    if manuscript := Manuscript.from_json(data):
        has_title = not has_default_title(paper, sig.name)
        plan = plan_chapters(manuscript, paper, notes, has_title=has_title)
        return _Planned(plan=replace(plan, losses=(*losses, *plan.losses)))
    incoming = parse_draft(data)
    edition, is_exact = import_bases.find_base(session, sig_id, incoming)
    # A published edition says "Practice 4" where the records say P-5.
    numbering = Numbering.of_edition(edition.markdown)
    base = replace(edition, markdown=numbering.restore(edition.markdown))
    if base != edition:
        incoming = parse_draft(numbering.restore(decode_draft(data)).encode())
        notes = [_renumbered(note, numbering) for note in notes]
    snapshot = paper_rows.snapshot(session, sig_id, with_pictures=False)
    draft = plan_draft(
        incoming,
        base,
        replace(snapshot, paper=paper),
        is_exact=is_exact,
        purposes=import_records.purposes(session, sig_id),
        theme_slugs=[theme.slug for theme in theme_rows.all_themes(session, sig_id)],
        earlier=import_versions.load_versions(session, sig_id, previous_id, numbering),
    )
    plan = replace(
        draft.plan,
        generated=(*draft.plan.generated, *notes),
        losses=(*losses, *draft.plan.losses),
    )
    plan = import_records.plan_records(session, sig_id, plan, base.markdown)
    return _Planned(plan=plan, base=base, versions=draft.versions)


def _renumbered(note: GeneratedEdit, numbering: Numbering) -> GeneratedEdit:
    return replace(
        note, before=numbering.restore(note.before), after=numbering.restore(note.after)
    )
