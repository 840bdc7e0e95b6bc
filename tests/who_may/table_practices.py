"""Access rules for writing, reviewing and printing practices."""

from dataclasses import replace

from bot.domain.common.permissions import Permission
from bot.domain.practices import ShortFormAnswers
from bot.domain.practices.models import PracticeEvent
from bot.domain.practices.offline_form import ParsedForm
from bot.domain.practices.offline_form.answers import ParsedPractice
from bot.domain.whitepaper import Edition
from storage import practices as practice_rows

from support.review_board import CHANGES, DECLARED
from who_may.asking import Answers, Case, Helper, Sifts, Table, Theirs, asks
from who_may.scene import TODAY, a_text

SUBMIT, READ = Permission.SUBMIT_PRACTICE, Permission.READ_PRACTICES
ACCEPT, REJECT = Permission.ACCEPT_PRACTICE, Permission.REJECT_PRACTICE
WITHDRAW, REVIEW = Permission.WITHDRAW_PRACTICE, Permission.REVIEW_PRACTICE
SUPERSEDE, DRAFT = Permission.SUPERSEDE_PRACTICE, Permission.DRAFT_WHITEPAPER
# A practice that only the group's members may read.
SHOWS = Sifts((READ,), restricted="About accepted", reason="what the caller may read")
OWN = "the caller's own practice"
MINE = Theirs((Permission.SUBMIT_PRACTICE,), reason="the caller's own idea")


def about(key, **extra):
    """Return arguments that identify one of the author's practices."""
    return lambda scene, _: {"practice_id": getattr(scene.ids, key)} | extra


def own(**extra):
    return lambda scene, caller: {"practice_id": scene.mine("practice", caller)} | extra


def own_idea(**extra):
    return lambda scene, caller: {"practice_id": scene.mine("idea", caller)} | extra


def value(key, **extra):
    """Return arguments that contain a loaded practice."""

    def arguments(scene, _):
        with scene.database.read() as session:
            return {
                "practice": practice_rows.by_id(session, getattr(scene.ids, key))
            } | extra

    return arguments


def shorter(content):
    return replace(content, summary="Shorter.")


def written(scene, _):
    text = a_text(scene)
    return {"nonce": "new", "change": lambda _: text}


def read(scene):
    return ParsedForm(digest="new", practices=[ParsedPractice(content=a_text(scene))])


def sent(scene, caller):
    return written(scene, caller) | DECLARING | {"needed": 1}


def idea(scene, _):
    return {"idea": ShortFormAnswers(what=scene.say("We call every patient"))}


def draft(scene, caller, practice_id):
    """Return arguments that save the caller's draft as a practice's new text."""
    nonce = scene.mine("draft", caller)
    return {"nonce": nonce, "practice_id": practice_id} | DECLARING


def supersession(scene, _):
    newer = scene.ids.number_of[scene.ids.newer]
    return {"practice_id": scene.ids.accepted, "newer": newer}


def reviewed(**extra):
    return lambda scene, caller: (
        {
            "review_id": scene.mine("review", caller),
            "change": lambda _: CHANGES,
        }
        | extra
    )


EDITION = Edition(
    version="9.9",
    as_of=TODAY,
    sha256="0" * 64,
    fingerprint="new",
    summary="An edition",
    markdown="# Paper",
)
DECLARING = {"declaration": DECLARED}
WRITTEN_ON = {"revision": 2, "change": shorter}

READING: Table = {
    "exchange.practices_in": (
        asks(READ, arguments=lambda _scene, _caller: {"data": b'{"practices": []}'}),
    ),
    "practices.queries.compare": (asks(READ, arguments=about("edited")),),
    "practices.queries.version": (asks(READ, arguments=about("edited", number=1)),),
    "practices.lists.export": (Case(SHOWS),),
    "practices.lists.chosen": (Case(SHOWS, lambda _scene, _caller: {"filters": ""}),),
    "practices.lists.suggested": (asks(READ),),
    "practices.queries.read": (
        asks(READ, arguments=about("accepted")),
        Case(Theirs(reason=OWN), own()),
    ),
    "practices.queries.find": (
        asks(
            READ,
            arguments=lambda scene, _: {
                "number": scene.ids.number_of[scene.ids.accepted]
            },
        ),
    ),
    "practices.queries.mine": (Case(Theirs(reason="what the caller wrote")),),
    "practices.queries.listed": (Case(SHOWS),),
    "practices.queries.may_read": (Case(Answers((READ,)), value("accepted")),),
    "practices.queries.may_edit": (Case(Answers((ACCEPT,)), value("waiting")),),
    "practices.queries.possible": (Case(Helper(reason="tells which buttons to show")),),
    "practices.queries.require_own": (
        Case(Helper(reason="lets pass whose draft it is")),
    ),
    "practices.queries.of_group": (
        Case(Helper(reason="lets pass what is of the group")),
    ),
    "practices.queries.reach_of": (
        Case(Helper(reason="tells which states the caller reads")),
    ),
    "practices.notifications.refresh": (asks(READ, arguments=value("accepted")),),
}

WRITING: Table = {
    "practices.short_form.draft_from_text": (
        asks(
            SUBMIT, arguments=lambda scene, _: {"text": "new", "content": a_text(scene)}
        ),
    ),
    "practices.short_form.complete": (
        Case(
            MINE,
            lambda scene, caller: (
                own_idea(revision=1)(scene, caller) | idea(scene, caller)
            ),
        ),
    ),
    "practices.follow_ups.remind_author": (asks(ACCEPT, arguments=about("idea")),),
    "practices.decisions.accept_all": (
        asks(ACCEPT, arguments=lambda scene, _: {"revisions": {scene.ids.waiting: 1}}),
    ),
    "practices.reviews.has_reviewers": (
        Case(Theirs(reason="a fact about one's own group")),
    ),
    "practices.imports.import_form": (
        asks(SUBMIT, arguments=lambda scene, _: {"reading": read(scene)}),
    ),
    "practices.decisions.if_stale": (
        asks(REVIEW, arguments=about("accepted", event=PracticeEvent.TAKE_UP)),
    ),
    "practices.decisions.accept": (asks(ACCEPT, arguments=about("waiting")),),
    "practices.decisions.reject": (
        asks(REJECT, arguments=about("waiting", reason="Too early.")),
    ),
    "practices.decisions.withdraw": (
        asks(WITHDRAW, arguments=about("accepted")),
        Case(Theirs(reason=OWN), own()),
    ),
    "practices.decisions.discard": (
        Case(
            Theirs(reason="the caller's own draft"),
            lambda scene, caller: {"nonce": scene.own_id("draft", caller)},
        ),
    ),
    "practices.decisions.supersede": (asks(SUPERSEDE, arguments=supersession),),
    "practices.edits.resume": (
        asks(ACCEPT, arguments=about("edited")),
        Case(Theirs((SUBMIT,), reason=OWN), own()),
    ),
    "practices.edits.keep_edit": (
        asks(ACCEPT, arguments=about("edited", **WRITTEN_ON)),
        Case(Theirs((SUBMIT,), reason=OWN), own(revision=1, change=shorter)),
    ),
    "practices.edits.edit": (
        asks(ACCEPT, arguments=about("edited", **WRITTEN_ON)),
        Case(Theirs((SUBMIT,), reason=OWN), own(revision=1, change=shorter)),
    ),
    "practices.drafts.become_version": (
        asks(
            ACCEPT,
            arguments=lambda scene, caller: draft(scene, caller, scene.ids.waiting),
        ),
        Case(
            Theirs((SUBMIT,), reason=OWN),
            lambda scene, caller: draft(scene, caller, scene.own_id("practice", caller)),
        ),
    ),
    "practices.drafts.submission_warnings": (
        asks(
            SUBMIT, arguments=lambda scene, caller: written(scene, caller) | DECLARING
        ),
    ),
    "practices.drafts.edit_warnings": (
        asks(ACCEPT, arguments=about("waiting", change=shorter)),
        Case(Theirs((SUBMIT,), reason=OWN), own(change=shorter)),
    ),
    "practices.drafts.idea_warnings": (asks(SUBMIT, arguments=idea),),
    "practices.short_form.share": (
        asks(
            SUBMIT,
            arguments=lambda scene, caller: idea(scene, caller) | {"nonce": "new"},
        ),
    ),
    "practices.follow_ups.answer": (Case(MINE, own_idea(change=shorter)),),
    "practices.follow_ups.leave_open": (Case(MINE, own_idea(field="problem")),),
    "practices.follow_ups.next_of": (Case(MINE, own_idea()),),
    "practices.follow_ups.confirm": (Case(MINE, own_idea(revision=1, needed=1)),),
    "practices.queries.require_possible": (
        asks(REJECT, arguments=value("waiting", event=PracticeEvent.REJECT)),
    ),
    "practices.queries.require_event_permission": (
        asks(REJECT, arguments=value("waiting", event=PracticeEvent.REJECT)),
        asks(WITHDRAW, arguments=value("waiting", event=PracticeEvent.WITHDRAW)),
    ),
    "practices.queries.require_editable": (asks(ACCEPT, arguments=value("waiting")),),
    "practices.drafts.choices": (asks(SUBMIT),),
    "practices.drafts.save_draft": (asks(SUBMIT, arguments=written),),
    "practices.drafts.submit": (asks(SUBMIT, arguments=sent),),
}

REVIEWING: Table = {
    "practices.reviews.take_up": (asks(REVIEW, arguments=about("waiting")),),
    "practices.reviews.keep": (asks(REVIEW, arguments=reviewed()),),
    "practices.reviews.give": (asks(REVIEW, arguments=reviewed(needed=1)),),
    "practices.reviews.queue": (asks(REVIEW),),
    "practices.reviews.of_practice": (asks(ACCEPT, arguments=about("waiting")),),
    "practices.reviews.remarks": (asks(ACCEPT, arguments=value("sent_back")),),
    "whitepaper.load_snapshot": (asks(DRAFT),),
    "whitepaper.save_edition": (
        asks(DRAFT, arguments=lambda _scene, _caller: {"edition": EDITION}),
    ),
}
