"""Finds the versions of an uploaded file that have already been imported."""

from collections.abc import Iterator
from dataclasses import replace

from sqlmodel import Session

from bot.domain.whitepaper.markup.markers import metadata_of, parse_draft
from bot.domain.whitepaper.numbering import Numbering
from bot.domain.whitepaper.paper_import.conflicts import PaperImport
from bot.domain.whitepaper.paper_import.manuscripts import Manuscript
from bot.domain.whitepaper.paper_import.reimport import EarlierFile, PaperImportPlan
from bot.domain.whitepaper.states import ImportState
from bot.paper_import.ancestors import ImportedVersion
from bot.paper_import.lineage import Lineage
from bot.services.whitepaper.paper_import import bases as import_bases
from storage.whitepaper import editions as edition_rows


def with_previous(session: Session, sig_id: int, upload: PaperImport) -> PaperImport:
    """Link an upload to its previous version, if it evidently has one."""
    lineage = _lineage(session, sig_id, upload)
    previous = lineage.previous() if lineage else None
    return replace(upload, previous_id=previous.id) if previous else upload


def with_earlier_files(
    session: Session, sig_id: int, upload: PaperImport, plan: PaperImportPlan
) -> PaperImportPlan:
    """Name the file that an upload is compared with, and one that it may replace."""
    lineage = _lineage(session, sig_id, upload)
    if lineage is None:
        return plan

    def described(file: PaperImport | None) -> EarlierFile | None:
        if file is None:
            return None
        return EarlierFile(
            file.id,
            file.name,
            is_same=file.text == upload.text,
            is_likely=file is previous or lineage.is_likely(file),
        )

    previous = next(earlier_files(session, sig_id, upload.previous_id), None)
    return replace(
        plan, previous=described(previous), candidate=described(lineage.candidate())
    )


def earlier_files(
    session: Session, sig_id: int, previous_id: int | None
) -> Iterator[PaperImport]:
    """Yield a file and its own earlier versions, except those that were undone."""
    while previous_id:
        file = edition_rows.get_import(session, sig_id, previous_id)
        if file.state is ImportState.TAKEN and file.text:
            yield file
        previous_id = file.previous_id


def load_versions(
    session: Session, sig_id: int, previous_id: int | None, numbering: Numbering
) -> list[ImportedVersion]:
    """Return the imported versions of a file, oldest first."""
    versions = []
    for file in earlier_files(session, sig_id, previous_id):
        # The chair's approval of an editor's outline is stored as a copy of the file.
        copies = edition_rows.applied_copies(session, sig_id, file)
        approvals = [copy for copy in copies if copy.previous_id == file.previous_id]
        version = ImportedVersion(
            file=parse_draft(numbering.restore(file.text).encode()),
            journal=[change for each in (file, *approvals) for change in each.changes],
            conflicts=edition_rows.conflicts_of(session, sig_id, file.id),
        )
        versions.append(version)
    return versions[::-1]


def imported_files(
    session: Session, sig_id: int, upload: PaperImport
) -> list[PaperImport]:
    """Return the other imported files of an upload's draft, oldest first."""
    metadata = metadata_of(upload.text)
    snapshot = metadata.get("snapshot")
    if not snapshot or Manuscript.from_json(upload.text.encode()):
        return []
    files = dict[tuple[str, int | None], PaperImport]()
    for file in edition_rows.applied_imports(session, sig_id, snapshot=snapshot):
        own = metadata_of(file.text)
        is_of_draft = all(
            own.get(k) == metadata.get(k) for k in ("snapshot", "version")
        )
        if is_of_draft and file.id != upload.id and file.journal is not None:
            files.setdefault((file.text, file.previous_id), file)
    return [*files.values()]


def _lineage(session: Session, sig_id: int, upload: PaperImport) -> Lineage | None:
    files = imported_files(session, sig_id, upload)
    if not files:
        return None
    incoming = parse_draft(upload.text.encode())
    edition, _ = import_bases.find_base(session, sig_id, incoming)
    return Lineage(edition.markdown, upload, files)
