"""Access rules for writing the paper: outline, text and comments."""

from bot.domain.common.permissions import Permission
from bot.domain.whitepaper import SectionState
from bot.domain.whitepaper.outline import OutlineTemplate

from who_may.asking import Case, Table, Theirs, asks

READ, WRITE = Permission.READ_WHITEPAPER, Permission.WRITE_SECTION
OUTLINE, ANSWER = Permission.OUTLINE_WHITEPAPER, Permission.ANSWER_COMMENTS
COMMENT = Permission.COMMENT_WHITEPAPER
COUNT_ONLY = "the number of comments; of a section that is not there it is none"


def of(key, **more):
    """Return arguments that identify a section."""
    return lambda s, _: {"section_id": getattr(s.ids, key)} | more


def mine(**more):
    """Return arguments that identify the caller's own section."""
    return lambda s, who: {"section_id": s.mine("section", who)} | more


def named(key):
    return lambda s, _: {"name": getattr(s.ids, key)}


def my_name(s, who):
    return {"name": s.mine("section", who)}


def written(s, who):
    about = {"section_id": s.mine("section", who), "base_revision": 3}
    return about | {"body": "Another text.", "reason": "Because"}


def settings(s, _):
    about = {"section_id": s.ids.section_stale, "version": s.ids.section_version}
    return about | {"typed": {"title": s.say("Renamed"), "mode": "handwritten"}}


def position(s, _):
    return {
        "section_id": s.ids.section_free,
        "version": 1,
        "typed": {"text": "Our position."},
    }


def answered(s, _):
    typed = {"state": "declined", "answer": "No."}
    return {"comment_id": s.ids.comment, "version": 1, "typed": typed}


def theirs(arguments):
    return Case(Theirs(permissions=(WRITE,), words="a section of theirs"), arguments)


WINDOW = {"nonce": "new", "typed": {"until": "2030-01-01"}}

PAPER_WRITING: Table = {
    "whitepaper.outline.outline": (asks(READ),),
    "whitepaper.outline.card": (asks(READ, arguments=of("section_free")),),
    "whitepaper.outline.apply_template": (
        asks(OUTLINE, arguments=lambda *_: {"template": OutlineTemplate.SHORT}),
    ),
    "whitepaper.outline.update_title": (
        asks(OUTLINE, arguments=lambda s, _: {"typed": {"title": s.say("A title")}}),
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
        asks(ANSWER, arguments=lambda s, _: {"comment_id": s.ids.comment}),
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
        asks(OUTLINE, arguments=lambda s, _: {"window_id": s.ids.window}),
    ),
}
