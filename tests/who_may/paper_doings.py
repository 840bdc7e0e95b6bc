"""Seeds the white paper's sections, comments, imports, edition and recommendations."""

from bot.domain.whitepaper import Section, SectionMode
from bot.domain.whitepaper.sections import UnsavedText
from bot.services.whitepaper import comment_periods, comments, outline
from storage import whitepaper as papers
from storage.whitepaper import sections as section_rows

from support.factories import NOW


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
        title=scene.say(f"Section {name}"),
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
            scene.say(text),
            author_id=owner,
            reason=scene.say("Because"),
            base_revision=base,
            now=NOW,
        )
    return section_id


def _add_unsaved_text(scene, name, section_id):
    """Store a pending text that could not be saved."""
    caller = scene.callers[name]
    with scene.database.begin() as session:
        unsaved = UnsavedText(body=scene.say("Mine"), base_revision=1)
        section_rows.save_unsaved(
            session, section_id, caller.person.id, unsaved=unsaved
        )


def _add_comments(scene):
    ids = scene.ids
    window = scene.do(
        comment_periods.open_period,
        "chair",
        nonce=f"{scene.prefix}window",
        values={"until": "2030-01-01", "note": scene.say("Please")},
    )
    ids.comment_period = window.id
    comment = scene.do(
        comments.add_comment,
        "author",
        section_id=ids.section_free,
        nonce=f"{scene.prefix}comment",
        values={"text": scene.say("A comment")},
    )
    ids.comment = comment.id
    answered = scene.do(
        comments.add_comment,
        "author",
        section_id=ids.section_free,
        nonce=f"{scene.prefix}answered",
        values={"text": scene.say("Another comment")},
    )
    scene.do(
        comments.save_reply,
        "chair",
        comment_id=answered.id,
        version=1,
        values={"state": "accepted", "answer": scene.say("Yes")},
    )
    ids.comment_answered = answered.id
    record = scene.do(outline.settings, "chair", section_id=ids.section_stale).kept
    ids.section_version = record.version
