"""Access rules for the white paper: outline, text, comments, editions and imports."""

from bot.domain.common.permissions import Permission
from bot.domain.whitepaper import SectionState
from bot.domain.whitepaper.outline import OutlineTemplate

from who_may.asking import Case, Table, Theirs, asks

READ, WRITE = Permission.READ_WHITEPAPER, Permission.WRITE_SECTION
OUTLINE, ANSWER = Permission.OUTLINE_WHITEPAPER, Permission.ANSWER_COMMENTS
COMMENT = Permission.COMMENT_WHITEPAPER
COUNT_ONLY = "the number of comments; of a section that is not there it is none"


def of(key, **extra):
    """Return arguments that identify a section."""
    return lambda scene, _: {"section_id": getattr(scene.ids, key)} | extra


def mine(**extra):
    """Return arguments that identify the caller's own section."""
    return lambda scene, caller: {"section_id": scene.mine("section", caller)} | extra


def named(key):
    return lambda scene, _: {"name": getattr(scene.ids, key)}


def my_name(scene, caller):
    return {"name": scene.mine("section", caller)}


def written(scene, caller):
    ids = {"section_id": scene.mine("section", caller), "base_revision": 3}
    return ids | {"body": "Another text.", "reason": "Because"}


def settings(scene, _):
    ids = {"section_id": scene.ids.section_stale, "version": scene.ids.section_version}
    return ids | {"typed": {"title": scene.say("Renamed"), "mode": "handwritten"}}


def position(scene, _):
    return {
        "section_id": scene.ids.section_free,
        "version": 1,
        "typed": {"text": "Our position."},
    }


def answered(scene, _):
    values = {"state": "declined", "answer": "No."}
    return {"comment_id": scene.ids.comment, "version": 1, "typed": values}


def theirs(arguments):
    return Case(Theirs(permissions=(WRITE,), reason="a section of theirs"), arguments)


WINDOW = {"nonce": "new", "typed": {"until": "2030-01-01"}}

PAPER_WRITING: Table = {
    "whitepaper.outline.outline": (asks(READ),),
    "whitepaper.outline.card": (asks(READ, arguments=of("section_free")),),
    "whitepaper.outline.apply_template": (
        asks(OUTLINE, arguments=lambda *_: {"template": OutlineTemplate.SHORT}),
    ),
    "whitepaper.outline.update_title": (
        asks(
            OUTLINE,
            arguments=lambda scene, _: {"typed": {"title": scene.mark("A title")}},
        ),
    ),
    "whitepaper.outline.move": (
        asks(OUTLINE, arguments=of("section_free", place=3, step=1)),
    ),
    "whitepaper.outline.remove": (asks(OUTLINE, arguments=of("section_free")),),
    "whitepaper.outline.restore_section": (
        asks(OUTLINE, arguments=of("section_gone")),
    ),
    "whitepaper.outline.new_section_options": (asks(OUTLINE),),
    "whitepaper.outline.add": (
        asks(
            OUTLINE,
            arguments=lambda *_: {"nonce": "new", "typed": {"title": "Ethics"}},
        ),
    ),
    "whitepaper.outline.settings": (asks(OUTLINE, arguments=of("section_free")),),
    "whitepaper.outline.update_settings": (asks(OUTLINE, arguments=settings),),
    "whitepaper.outline.lock": (
        asks(OUTLINE, arguments=of("section_free", locked=True)),
    ),
    "whitepaper.outline.change_state": (
        theirs(mine(revision=3, state=SectionState.IN_REVIEW)),
        asks(
            OUTLINE,
            arguments=of("section_free", revision=3, state=SectionState.AGREED),
        ),
    ),
    "whitepaper.sections.section_for_editing": (theirs(my_name),),
    "whitepaper.sections.save": (theirs(written),),
    "whitepaper.sections.discard": (asks(WRITE, arguments=mine()),),
    "whitepaper.sections.history": (asks(READ, arguments=named("section_free")),),
    "whitepaper.sections.difference": (
        asks(READ, arguments=of("section_free", number=2)),
    ),
    "whitepaper.sections.restore": (theirs(mine(number=2, base_revision=3)),),
    "whitepaper.sections.get_section": (asks(READ, arguments=of("section_free")),),
    "whitepaper.comments.overview": (asks(READ),),
    "whitepaper.comments.section_comments": (
        asks(READ, arguments=named("section_free")),
    ),
    "whitepaper.comments.comment_form_data": (
        asks(COMMENT, arguments=named("section_free")),
    ),
    "whitepaper.comments.count_unanswered": (
        asks(READ, arguments=of("section_free"), shared=COUNT_ONLY),
    ),
    "whitepaper.comments.reply_form_data": (
        asks(ANSWER, arguments=lambda scene, _: {"comment_id": scene.ids.comment}),
    ),
    "whitepaper.comments.add_comment": (
        asks(
            COMMENT,
            arguments=of("section_free", nonce="new", typed={"text": "I agree."}),
        ),
    ),
    "whitepaper.comments.position": (asks(COMMENT, arguments=named("section_free")),),
    "whitepaper.comments.save_position": (asks(COMMENT, arguments=position),),
    "whitepaper.comments.answer": (asks(ANSWER, arguments=answered),),
    "whitepaper.comment_periods.commentable_sections": (asks(OUTLINE),),
    "whitepaper.comment_periods.open_period": (
        asks(OUTLINE, arguments=lambda *_: WINDOW),
    ),
    "whitepaper.comment_periods.end_period": (
        asks(
            OUTLINE, arguments=lambda scene, _: {"window_id": scene.ids.comment_period}
        ),
    ),
}
