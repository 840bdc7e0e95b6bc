"""Draft fixtures: one import awaiting confirmation and one with a conflict."""

from dataclasses import asdict, replace

from bot.domain.whitepaper import PUBLISHED, EditionState
from bot.domain.whitepaper.reimport import GeneratedEdit
from bot.services import whitepaper
from bot.services.whitepaper import imports as whitepaper_imports
from bot.services.whitepaper.common import ensure_paper
from storage.tables import PaperImportRow
from storage.whitepaper import editions, sections
from templates.whitepaper import documents

from support.factories import NOW

BODY = "The next edition follows."


def seed_paper_imports(scene):
    """Write a section, create a draft and upload two edited versions."""
    ids = scene.ids
    with scene.database.begin() as session:
        ensure_paper(session, scene.sig)
    _write_section(scene, scene.say(BODY))
    snapshot, as_of = scene.do(whitepaper.load_snapshot, "chair")
    edition = documents.build_draft(snapshot, as_of=as_of).edition
    markdown = scene.do(whitepaper.save_edition, "chair", edition=edition).markdown
    _write_section(scene, scene.say("It follows soon."))
    edited = markdown.replace(BODY, "It follows late.").encode()
    preview = scene.do(
        whitepaper_imports.preview_import, "chair", file_name="draft.md", data=edited
    )
    scene.do(whitepaper_imports.apply_import, "chair", import_id=preview.import_id)
    (conflict,) = scene.do(whitepaper_imports.list_conflicts, "chair")
    ids.conflict, ids.applied_import = conflict.id, preview.import_id
    preview = scene.do(
        whitepaper_imports.preview_import, "chair", file_name="again.md", data=edited
    )
    ids.previewed_import, ids.edited_draft = preview.import_id, edited
    _add_import_comment(scene, preview.import_id)
    ids.edition = _publish_edition(scene)
    ids.edition_id = ids.edition.id


def _add_import_comment(scene, import_id):
    """Add a comment to an edited draft, as a Word file can."""
    edit = GeneratedEdit(
        line=0,
        before="",
        after="",
        anchor="",
        section="",
        by=scene.say("Editor"),
        said=scene.say("Is this so?"),
    )
    with scene.database.begin() as session:
        session.get_one(PaperImportRow, import_id).notes = [asdict(edit)]


def _publish_edition(scene):
    """Publish the paper first, because the conflict would block publishing."""
    snapshot, as_of = scene.do(whitepaper.load_snapshot, "chair")
    paper = replace(snapshot.paper, status=PUBLISHED, version="1.0")
    draft = documents.build_draft(replace(snapshot, paper=paper), as_of=as_of)
    with scene.database.begin() as session:
        edition = replace(draft.edition, state=EditionState.PUBLISHED)
        return editions.add(session, scene.sig.id, edition)


def _write_section(scene, body):
    with scene.database.begin() as session:
        records = sections.list_sections(session, scene.sig.id)
        record = next(item for item in records if item.section.is_protected)
        sections.write(
            session,
            record.id,
            body,
            author_id=None,
            reason="",
            base_revision=record.section.revision,
            now=NOW,
        )
