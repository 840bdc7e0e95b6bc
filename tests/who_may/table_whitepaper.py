"""Access rules for the white paper: outline, text, comments, editions and imports."""

from bot.domain.common.permissions import Permission
from bot.domain.whitepaper import Edition, SectionState
from bot.domain.whitepaper.contents import RecordMove
from bot.domain.whitepaper.outline import OutlineTemplate
from bot.domain.whitepaper.paper_import.conflicts import (
    ConflictResolution,
    ConflictSide,
)
from bot.services.whitepaper.publishing import PublishRequest

from who_may.rules import Case, OwnData, Table, by_id, given, requires
from who_may.scene import TODAY

READ = Permission.READ_WHITEPAPER
WRITE = Permission.WRITE_SECTION
OUTLINE = Permission.OUTLINE_WHITEPAPER
PERIODS = Permission.REQUEST_COMMENTS
DRAFT = Permission.DRAFT_WHITEPAPER
ANSWER = Permission.ANSWER_COMMENTS
COMMENT = Permission.COMMENT_WHITEPAPER
CREDIT = Permission.CREDIT_CONTRIBUTORS
PUBLISH = Permission.PUBLISH_WHITEPAPER
IMPORT = Permission.IMPORT_WHITEPAPER
COUNT_ONLY = "it returns only a count, which is zero for an unknown section"
BY_NUMBER = "a number always refers to a record of the caller's own group"
OWN_PRACTICE = "a correction to their own practice"
OWN_UPLOAD = "a draft that they have uploaded"
PERIOD_ARGS = {"nonce": "new", "values": {"until": "2030-01-01"}}
EDITION = Edition(
    version="9.9",
    as_of=TODAY,
    sha256="0" * 64,
    fingerprint="new",
    summary="An edition",
    markdown="# Paper",
)


class PracticeAuthor(OwnData):
    """Only the author of the corrected practice is allowed."""

    def allows(self, caller):
        return caller.person.user_id.lower().endswith("author")


def correction(**extra):
    """Return arguments that identify a correction to the author's practice."""
    return by_id("correction_id", "correction", **extra)


def edited_draft(scene, _):
    return {"file_name": "draft.md", "data": scene.ids.edited_draft}


def own_upload(scene, caller):
    return {"import_id": scene.own_id("upload", caller)}


def section(key, **extra):
    """Return arguments that identify a section."""
    return lambda scene, _: {"section_id": getattr(scene.ids, key)} | extra


def printed(**extra):
    """Return arguments that identify a printed practice."""

    def arguments(scene, _):
        return {"ref": f"P-{scene.ids.number_of[scene.ids.newer]}"} | extra

    return arguments


def own_section(**extra):
    """Return arguments that identify the caller's own section."""
    return lambda scene, caller: {"section_id": scene.own_id("section", caller)} | extra


def by_name(key):
    return lambda scene, _: {"name": getattr(scene.ids, key)}


def own_name(scene, caller):
    return {"name": scene.own_id("section", caller)}


def save_args(scene, caller):
    ids = {"section_id": scene.own_id("section", caller), "base_revision": 3}
    return ids | {"body": "Another text.", "reason": "Because"}


def settings(scene, _):
    ids = {"section_id": scene.ids.section_stale, "version": scene.ids.section_version}
    return ids | {"values": {"title": scene.mark("Renamed"), "mode": "handwritten"}}


def position(scene, _):
    return {
        "section_id": scene.ids.section_free,
        "version": 1,
        "values": {"text": "Our position."},
    }


def answer_args(scene, _):
    values = {"state": "declined", "answer": "No."}
    return {"comment_id": scene.ids.comment, "version": 1, "values": values}


def owner_case(arguments):
    return Case(OwnData(permissions=(WRITE,), reason="a section of theirs"), arguments)


def own_roles(_, caller):
    return {"person_id": caller.person.id, "version": 0, "chosen": ["software"]}


def other_roles(scene, caller):
    ids = sorted(member.person.id for member in scene.callers.values())
    other = next(number for number in ids if number != caller.person.id)
    return {"person_id": other, "version": 0, "chosen": ["software"]}


def other_mention(scene, caller):
    accounts = sorted(member.person.user_id for member in scene.callers.values())
    other = next(member for member in accounts if member != caller.person.user_id)
    return {"text": f"<@{other}>"}


def publish_args(scene, _):
    """Return a request for the published edition; publishing again changes nothing."""
    return {"publication": PublishRequest(edition=scene.ids.edition, practices=())}


def by_version(scene, _):
    return {"version": scene.ids.edition.version}


def previewed_import(scene, _):
    return {"import_id": scene.ids.previewed_import}


def chairs_import(scene, _):
    return {"import_id": scene.ids.applied_import}


def conflict_args(scene, _):
    return {"conflict_id": scene.ids.conflict}


def resolution_args(scene, _):
    pick = ConflictResolution(
        conflict_id=scene.ids.conflict, side=ConflictSide.STORED, base_revision=0
    )
    return {"resolution": pick}


RULES: Table = {
    "whitepaper.editions.load_snapshot": (requires(Permission.DRAFT_WHITEPAPER),),
    "whitepaper.editions.save_edition": (
        requires(Permission.DRAFT_WHITEPAPER, arguments=given(edition=EDITION)),
    ),
    "whitepaper.editions.get_edition": (
        requires(Permission.READ_WHITEPAPER, arguments=given(version="")),
    ),
    "whitepaper.editions.find_published": (
        requires(Permission.READ_PUBLISHED, arguments=given(version="")),
    ),
    "whitepaper.outline.outline": (requires(READ),),
    "whitepaper.contents.list_contents": (requires(READ),),
    "whitepaper.contents.move_options": (
        requires(DRAFT, arguments=printed(), shared=BY_NUMBER),
    ),
    "whitepaper.contents.move_record": (
        requires(DRAFT, arguments=printed(move=RecordMove.FIRST), shared=BY_NUMBER),
    ),
    "whitepaper.contents.leave_out": (
        requires(DRAFT, arguments=printed(is_left_out=True), shared=BY_NUMBER),
    ),
    "whitepaper.outline.card": (requires(READ, arguments=section("section_free")),),
    "whitepaper.outline.apply_template": (
        requires(OUTLINE, arguments=given(template=OutlineTemplate.SHORT)),
    ),
    "whitepaper.outline.update_title": (
        requires(
            OUTLINE,
            arguments=lambda scene, _: {"values": {"title": scene.mark("A title")}},
        ),
    ),
    "whitepaper.outline.move": (
        requires(OUTLINE, arguments=section("section_free", position=3, step=1)),
    ),
    "whitepaper.outline.remove": (
        requires(OUTLINE, arguments=section("section_free")),
    ),
    "whitepaper.outline.restore_section": (
        requires(OUTLINE, arguments=section("section_gone")),
    ),
    "whitepaper.outline.new_section_options": (requires(OUTLINE),),
    "whitepaper.outline.add": (
        requires(OUTLINE, arguments=given(nonce="new", values={"title": "Ethics"})),
    ),
    "whitepaper.outline.settings": (
        requires(OUTLINE, arguments=section("section_free")),
    ),
    "whitepaper.outline.update_settings": (requires(OUTLINE, arguments=settings),),
    "whitepaper.outline.lock": (
        requires(OUTLINE, arguments=section("section_free", locked=True)),
    ),
    "whitepaper.outline.change_state": (
        owner_case(own_section(revision=3, state=SectionState.IN_REVIEW)),
        requires(
            OUTLINE,
            arguments=section("section_free", revision=3, state=SectionState.AGREED),
        ),
    ),
    "whitepaper.sections.section_for_editing": (owner_case(own_name),),
    "whitepaper.sections.save": (owner_case(save_args),),
    "whitepaper.sections.discard": (requires(WRITE, arguments=own_section()),),
    "whitepaper.sections.history": (requires(READ, arguments=by_name("section_free")),),
    "whitepaper.sections.revision_diff": (
        requires(READ, arguments=section("section_free", number=2)),
    ),
    "whitepaper.sections.restore": (
        owner_case(own_section(number=2, base_revision=3)),
    ),
    "whitepaper.sections.get_section": (
        requires(READ, arguments=section("section_free")),
    ),
    "whitepaper.comments.overview": (requires(READ),),
    "whitepaper.comments.section_comments": (
        requires(READ, arguments=by_name("section_free")),
    ),
    "whitepaper.comments.comment_form_data": (
        requires(COMMENT, arguments=by_name("section_free")),
    ),
    "whitepaper.comments.count_unanswered": (
        requires(READ, arguments=section("section_free"), shared=COUNT_ONLY),
    ),
    "whitepaper.comments.reply_form_data": (
        requires(ANSWER, arguments=by_id("comment_id", "comment")),
    ),
    "whitepaper.comments.add_comment": (
        requires(
            COMMENT,
            arguments=section("section_free", nonce="new", values={"text": "I agree."}),
        ),
    ),
    "whitepaper.comments.position": (
        requires(COMMENT, arguments=by_name("section_free")),
    ),
    "whitepaper.comments.save_position": (requires(COMMENT, arguments=position),),
    "whitepaper.comments.save_reply": (requires(ANSWER, arguments=answer_args),),
    "whitepaper.comments.commentable_sections": (requires(PERIODS),),
    "whitepaper.comments.open_period": (
        requires(PERIODS, arguments=lambda *_: PERIOD_ARGS),
    ),
    "whitepaper.comments.end_period": (
        requires(PERIODS, arguments=by_id("period_id", "comment_period")),
    ),
    "whitepaper.editions.current_document": (requires(READ),),
    "whitepaper.credit.roles_form_data": (
        requires(READ),
        requires(CREDIT, arguments=other_mention),
    ),
    "whitepaper.credit.save_roles": (
        requires(READ, arguments=own_roles),
        requires(CREDIT, arguments=other_roles),
    ),
    "whitepaper.editions.list_editions": (requires(READ),),
    "whitepaper.editions.compare": (requires(READ, arguments=given(text="")),),
    "whitepaper.automatic_text.remember": (
        requires(WRITE, arguments=given(checksums={"0123456789ab"})),
    ),
    "whitepaper.proofs.save": (requires(PUBLISH, arguments=given(edition=EDITION)),),
    "whitepaper.proofs.find": (requires(PUBLISH, arguments=given(snapshot="new")),),
    "whitepaper.publication_notices.get_published": (
        Case(
            OwnData(reason="a published edition is public"),
            lambda scene, _: {"edition_id": scene.ids.edition_id},
        ),
    ),
    "whitepaper.publishing.status": (requires(READ),),
    "whitepaper.publishing.prepare_publication": (requires(PUBLISH),),
    "whitepaper.publishing.publish": (requires(PUBLISH, arguments=publish_args),),
    "whitepaper.publishing.confirm_wording": (
        requires(PUBLISH, arguments=given(checksum="0a1b")),
    ),
    "whitepaper.publishing.get_withdrawable": (
        requires(PUBLISH, arguments=by_version),
    ),
    "whitepaper.publishing.withdraw": (
        requires(
            PUBLISH,
            arguments=lambda scene, caller: (
                by_version(scene, caller) | {"reason": "Wrong."}
            ),
        ),
    ),
    "practices.corrections.own_correction": (
        Case(PracticeAuthor(reason=OWN_PRACTICE), correction()),
    ),
    "practices.corrections.object_to": (
        Case(PracticeAuthor(reason=OWN_PRACTICE), correction(reason="No")),
    ),
    "practices.corrections.decide": (
        requires(Permission.REJECT_PRACTICE, arguments=correction(restores=True)),
    ),
    "practices.corrections.restore_text": (
        requires(
            Permission.ACCEPT_PRACTICE,
            arguments=by_id("practice_id", "edited", revision=1),
        ),
    ),
    "whitepaper.paper_import.commands.preview_import": (
        requires(IMPORT, arguments=edited_draft),
    ),
    "whitepaper.paper_import.commands.apply_import": (
        requires(IMPORT, arguments=previewed_import),
    ),
    "whitepaper.paper_import.commands.compare_with": (
        requires(IMPORT, arguments=previewed_import),
    ),
    "whitepaper.paper_import.commands.get_preview": (
        requires(IMPORT, arguments=previewed_import),
    ),
    "whitepaper.paper_import.suggestions.known_names": (
        requires(IMPORT, arguments=given(names={})),
    ),
    "whitepaper.paper_import.suggestions.preview_suggestions": (
        requires(COMMENT, arguments=edited_draft),
    ),
    "whitepaper.paper_import.suggestions.own_suggestions": (
        Case(OwnData((COMMENT,), reason=OWN_UPLOAD), own_upload),
    ),
    "whitepaper.paper_import.suggestions.send_suggestions": (
        Case(OwnData((COMMENT,), reason=OWN_UPLOAD), own_upload),
    ),
    "whitepaper.paper_import.commands.discard": (
        requires(IMPORT, arguments=previewed_import),
    ),
    "whitepaper.paper_import.commands.save_as_comments": (
        requires(IMPORT, arguments=previewed_import),
    ),
    "whitepaper.paper_import.undo.recent_imports": (requires(IMPORT),),
    "whitepaper.paper_import.undo.undo_import": (
        requires(Permission.OUTLINE_WHITEPAPER, arguments=chairs_import),
    ),
    "whitepaper.paper_import.commands.list_conflicts": (requires(IMPORT),),
    "whitepaper.paper_import.commands.get_conflict": (
        requires(IMPORT, arguments=conflict_args),
    ),
    "whitepaper.paper_import.commands.resolve_conflict": (
        requires(IMPORT, arguments=resolution_args),
    ),
}
