"""Seeds the white paper's sections, comments, imports, edition and recommendations."""

from dataclasses import asdict, replace
from datetime import timedelta

from bot.domain.practices.corrections import Correction
from bot.domain.whitepaper import PUBLISHED, EditionState, Section, SectionMode
from bot.domain.whitepaper.paper_import.conflicts import PaperImport
from bot.domain.whitepaper.paper_import.reimport import GeneratedEdit
from bot.domain.whitepaper.sections import UnsavedText
from bot.services.practices import corrections
from bot.services.recommendations import commands as recommendations
from bot.services.recommendations import rounds
from bot.services.whitepaper import comments, outline
from bot.services.whitepaper import editions as whitepaper
from bot.services.whitepaper.paper_import import commands as whitepaper_imports
from bot.services.whitepaper.sections import ensure_paper
from storage.practices import corrections as correction_rows
from storage.tables import PaperImportRow
from storage.whitepaper import editions, papers, sections
from storage.whitepaper import sections as section_rows
from templates.whitepaper.documents import drafts as documents

from support.factories import NOW
from who_may.scene import TODAY

BODY = "The next edition follows."


def seed_sections(scene) -> None:
    """Give each member a section with two versions, and add comments to one."""
    ids = scene.ids
    scene.do(outline.outline, "chair")
    ids.section_of = {}
    with scene.database.begin() as session:
        for caller in scene.callers.values():
            user = caller.person.user_id
            ids.section_of[user] = _add_section(scene, session, user, caller.person.id)
        for name in ("free", "gone", "stale"):
            setattr(ids, f"section_{name}", _add_section(scene, session, name, None))
    for name, caller in scene.callers.items():
        _add_unsaved_text(scene, name, ids.section_of[caller.person.user_id])
    scene.do(outline.remove, "chair", section_id=ids.section_gone)
    _add_comments(scene)


def _add_section(scene, session, name, owner) -> int:
    paper = papers.paper(session, scene.sig.id)
    key = f"own_{name.lower()}"
    section = Section(
        key=key,
        title=scene.mark(f"Section {name}"),
        position=90,
        mode=SectionMode.HANDWRITTEN,
    )
    section_id = section_rows.add(session, paper.id, section)
    stored = section_rows.find(session, scene.sig.id, section_id)
    section_rows.update(session, stored, owner_person_id=owner)
    for base, text in enumerate(("One", "Two"), start=1):
        section_rows.write(
            session,
            section_id,
            scene.mark(text),
            author_id=owner,
            reason=scene.mark("Because"),
            base_revision=base,
            now=NOW,
        )
    return section_id


def _add_unsaved_text(scene, name, section_id):
    """Store a pending text that could not be saved."""
    caller = scene.callers[name]
    with scene.database.begin() as session:
        unsaved = UnsavedText(body=scene.mark("Mine"), base_revision=1)
        section_rows.save_unsaved(
            session, section_id, caller.person.id, unsaved=unsaved
        )


def _add_comments(scene):
    ids = scene.ids
    window = scene.do(
        comments.open_period,
        "chair",
        nonce=f"{scene.prefix}window",
        values={"until": "2030-01-01", "note": scene.mark("Please")},
    )
    ids.comment_period = window.id
    comment = scene.do(
        comments.add_comment,
        "author",
        section_id=ids.section_free,
        nonce=f"{scene.prefix}comment",
        values={"text": scene.mark("A comment")},
    )
    ids.comment = comment.id
    answered = scene.do(
        comments.add_comment,
        "author",
        section_id=ids.section_free,
        nonce=f"{scene.prefix}answered",
        values={"text": scene.mark("Another comment")},
    )
    scene.do(
        comments.save_reply,
        "chair",
        comment_id=answered.id,
        version=1,
        values={"state": "accepted", "answer": scene.mark("Yes")},
    )
    ids.comment_answered = answered.id
    record = scene.do(outline.settings, "chair", section_id=ids.section_stale).stored
    ids.section_version = record.version


def recommendation_values(scene):
    return {
        "title": scene.mark("Let vouchers cross borders"),
        "statement": scene.mark("Regions should let them."),
        "rationale": scene.mark("Companies find partners."),
        "addressees": ["regional"],
        "evidence": f"P-{scene.ids.number_of[scene.ids.accepted]}",
    }


def round_values(days=7):
    return {"closes_on": (TODAY + timedelta(days=days)).isoformat()}


def seed_recommendations(scene):
    """Propose two recommendations as the chair, and start a consultation on one."""
    proposals = [
        scene.do(
            recommendations.propose,
            "chair",
            nonce=f"advice{index}",
            values=recommendation_values(scene),
        ).record
        for index in range(2)
    ]
    ids = scene.ids
    ids.recommendation, ids.consulted = (
        proposal.recommendation.number for proposal in proposals
    )
    ids.recommendation_id, ids.consulted_id = (proposal.id for proposal in proposals)
    arguments = {"number": ids.consulted, "version": 1, "values": round_values()}
    scene.do(rounds.open_round, "chair", **arguments)


def seed_paper_imports(scene):
    """Write a section, create a draft and upload two edited versions."""
    ids = scene.ids
    with scene.database.begin() as session:
        ensure_paper(session, scene.sig)
    _write_section(scene, scene.mark(BODY))
    snapshot, as_of = scene.do(whitepaper.load_snapshot, "chair")
    edition = documents.build_draft(snapshot, as_of=as_of).edition
    markdown = scene.do(whitepaper.save_edition, "chair", edition=edition).markdown
    _write_section(scene, scene.mark("It follows soon."))
    edited = markdown.replace(BODY, "It follows late.").encode()
    preview = scene.do(
        whitepaper_imports.preview_import, "chair", file_name="draft.md", data=edited
    )
    scene.do(whitepaper_imports.apply_import, "chair", import_id=preview.import_id)
    (conflict,) = scene.do(whitepaper_imports.list_conflicts, "chair")
    ids.conflict = conflict.id
    ids.applied_import = preview.import_id
    preview = scene.do(
        whitepaper_imports.preview_import, "chair", file_name="again.md", data=edited
    )
    ids.previewed_import = preview.import_id
    ids.edited_draft = edited
    _add_import_comment(scene, preview.import_id)
    _add_uploads(scene, edited)
    _add_objection(scene)
    ids.edition = _publish_edition(scene)
    ids.edition_id = ids.edition.id


def _add_uploads(scene, data):
    """Store an edited draft for each caller, as if they had uploaded it."""
    scene.ids.upload_of = {}
    with scene.database.begin() as session:
        for caller in scene.callers.values():
            upload = PaperImport(
                person_id=caller.person.id,
                name="mine.md",
                text=data.decode(),
                preview="",
            )
            upload_id = editions.add_import(session, scene.sig.id, upload)
            scene.ids.upload_of[caller.person.user_id] = upload_id


def _add_objection(scene):
    """Treat a practice's second revision as a correction that its author objects to."""
    correction = Correction(
        sig_id=scene.sig.id, practice_id=scene.ids.edited, revision=2, batch="1"
    )
    with scene.database.begin() as session:
        scene.ids.correction = correction_rows.add(session, correction)
    scene.do(
        corrections.object_to,
        "author",
        correction_id=scene.ids.correction,
        reason=scene.mark("That is not what we did"),
    )


def _add_import_comment(scene, import_id):
    """Add a comment to an edited draft, as a Word file can."""
    edit = GeneratedEdit(
        line=0,
        before="",
        after="",
        anchor="",
        section="",
        by=scene.mark("Editor"),
        said=scene.mark("Is this so?"),
    )
    with scene.database.begin() as session:
        row = session.get_one(PaperImportRow, import_id)
        row.notes = [asdict(edit)]
        earlier = {"aspect": "text", "key": "outlook", "before": scene.mark("Earlier")}
        session.get_one(PaperImportRow, scene.ids.applied_import).journal = [earlier]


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
