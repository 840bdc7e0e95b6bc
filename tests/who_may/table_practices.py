"""Access rules for writing, reviewing and printing practices."""

from dataclasses import replace

from bot.domain.common.permissions import Permission
from bot.domain.practices import ShortFormAnswers
from bot.domain.practices.models import PracticeEvent
from bot.domain.practices.offline_form import ParsedForm
from bot.domain.practices.offline_form.answers import ParsedPractice
from storage.practices import records as practice_rows

from support.practices.review_group import CHANGES, DECLARED
from who_may.rules import (
    Case,
    Filtered,
    OwnData,
    Predicate,
    PureHelper,
    Table,
    given,
    requires,
)
from who_may.scene import make_content

SUBMIT = Permission.SUBMIT_PRACTICE
READ = Permission.READ_PRACTICES
ACCEPT = Permission.ACCEPT_PRACTICE
REJECT = Permission.REJECT_PRACTICE
WITHDRAW = Permission.WITHDRAW_PRACTICE
REVIEW = Permission.REVIEW_PRACTICE
SUPERSEDE = Permission.SUPERSEDE_PRACTICE
DRAFT = Permission.DRAFT_WHITEPAPER
# A practice that only the group's members may read.
READABLE = Filtered(
    (READ,), restricted="About accepted", reason="what the caller may read"
)
OWN = "the caller's own practice"
OWN_IDEA = OwnData((Permission.SUBMIT_PRACTICE,), reason="the caller's own idea")
DECLARATION_ARGS = {"declaration": DECLARED}


def practice(key, **extra):
    """Return arguments that identify one of the author's practices."""
    return lambda scene, _: {"practice_id": getattr(scene.ids, key)} | extra


def own(**extra):
    return lambda scene, caller: (
        {"practice_id": scene.own_id("practice", caller)} | extra
    )


def own_idea(**extra):
    return lambda scene, caller: {"practice_id": scene.own_id("idea", caller)} | extra


def loaded(key, **extra):
    """Return arguments that contain a loaded practice."""

    def arguments(scene, _):
        with scene.database.read() as session:
            return {
                "practice": practice_rows.by_id(session, getattr(scene.ids, key))
            } | extra

    return arguments


def shorten(content):
    return replace(content, summary="Shorter.")


def draft_args(scene, _):
    text = make_content(scene)
    return {"nonce": "new", "change": lambda _: text}


def parsed_form(scene):
    return ParsedForm(
        digest="new", practices=[ParsedPractice(content=make_content(scene))]
    )


def submit_args(scene, caller):
    return draft_args(scene, caller) | DECLARATION_ARGS | {"needed": 1}


def idea(scene, _):
    return {"idea": ShortFormAnswers(what=scene.mark("We call every patient"))}


def draft(scene, caller, practice_id):
    """Return arguments that save the caller's draft as a practice's new text."""
    nonce = scene.own_id("draft", caller)
    return {"nonce": nonce, "practice_id": practice_id} | DECLARATION_ARGS


def supersession(scene, _):
    newer = scene.ids.number_of[scene.ids.newer]
    return {"practice_id": scene.ids.accepted, "newer": newer}


def review_args(**extra):
    return lambda scene, caller: (
        {"review_id": scene.own_id("review", caller), "change": lambda _: CHANGES}
        | extra
    )


def image_cases(**extra):
    return (
        requires(DRAFT, arguments=given(number=0, **extra)),
        requires(Permission.ACCEPT_PRACTICE, arguments=given(number=1, **extra)),
    )


def for_cluster(scene, _):
    return {
        "cluster_id": scene.ids.other,
        "nonce": "row",
        "content": make_content(scene),
    }


RULES: Table = {
    "exchange.practices_in": (
        requires(READ, arguments=given(data=b'{"practices": []}')),
    ),
    "practices.queries.compare": (requires(READ, arguments=practice("edited")),),
    "practices.queries.get_revision": (
        requires(READ, arguments=practice("edited", number=1)),
    ),
    "practices.lists.export": (Case(READABLE),),
    "practices.lists.filter_practices": (Case(READABLE, given(filters="")),),
    "practices.lists.suggest": (requires(READ),),
    "practices.queries.read": (
        requires(READ, arguments=practice("accepted")),
        Case(OwnData(reason=OWN), own()),
    ),
    "practices.queries.find": (
        requires(
            READ,
            arguments=lambda scene, _: {
                "number": scene.ids.number_of[scene.ids.accepted]
            },
        ),
    ),
    "practices.queries.list_own": (Case(OwnData(reason="what the caller wrote")),),
    "practices.queries.list_practices": (Case(READABLE),),
    "practices.queries.may_read": (Case(Predicate((READ,)), loaded("accepted")),),
    "practices.queries.may_edit": (Case(Predicate((ACCEPT,)), loaded("waiting")),),
    "practices.queries.allowed_events": (
        Case(PureHelper(reason="tells which buttons to show")),
    ),
    "practices.queries.require_own": (
        Case(PureHelper(reason="checks the author of a draft")),
    ),
    "practices.queries.require_visible": (
        Case(PureHelper(reason="checks the group of a practice")),
    ),
    "practices.queries.readable_states": (
        Case(PureHelper(reason="tells which states the caller reads")),
    ),
    "practices.notifications.reaches_authors": (
        requires(Permission.ACCEPT_PRACTICE, arguments=lambda *_: {"practice_ids": []}),
    ),
    "practices.notifications.refresh_announcement": (
        requires(READ, arguments=loaded("accepted")),
    ),
    "practices.short_form.draft_from_text": (
        requires(
            SUBMIT,
            arguments=lambda scene, _: {"text": "new", "content": make_content(scene)},
        ),
    ),
    "practices.short_form.complete": (
        Case(
            OWN_IDEA,
            lambda scene, caller: (
                own_idea(revision=1)(scene, caller) | idea(scene, caller)
            ),
        ),
    ),
    "practices.follow_ups.remind_author": (
        requires(ACCEPT, arguments=practice("idea")),
    ),
    "practices.decisions.accept_all": (
        requires(
            ACCEPT, arguments=lambda scene, _: {"revisions": {scene.ids.waiting: 1}}
        ),
    ),
    "practices.reviews.has_reviewers": (
        Case(OwnData(reason="a fact about one's own group")),
    ),
    "practices.imports.import_form": (
        requires(SUBMIT, arguments=lambda scene, _: {"form": parsed_form(scene)}),
    ),
    "practices.decisions.get_if_stale": (
        requires(REVIEW, arguments=practice("accepted", event=PracticeEvent.TAKE_UP)),
    ),
    "practices.decisions.accept": (requires(ACCEPT, arguments=practice("waiting")),),
    "practices.decisions.reject": (
        requires(REJECT, arguments=practice("waiting", reason="Too early.")),
    ),
    "practices.decisions.withdraw": (
        requires(WITHDRAW, arguments=practice("accepted")),
        Case(OwnData(reason=OWN), own()),
    ),
    "practices.decisions.request_changes": (
        requires(ACCEPT, arguments=practice("waiting", comment="Which year?")),
    ),
    "practices.reopening.reopen": (
        requires(ACCEPT, arguments=practice("accepted")),
        requires(REJECT, arguments=practice("rejected")),
    ),
    "practices.reopening.require_reopenable": (
        requires(ACCEPT, arguments=practice("accepted")),
    ),
    "practices.reopening.reopen_all": (
        requires(
            ACCEPT, arguments=lambda scene, _: {"revisions": {scene.ids.accepted: 1}}
        ),
    ),
    "practices.decisions.discard": (
        Case(
            OwnData(reason="the caller's own draft"),
            lambda scene, caller: {"nonce": scene.own_id("draft", caller)},
        ),
    ),
    "practices.decisions.supersede": (requires(SUPERSEDE, arguments=supersession),),
    "practices.credit.credit_choice": (requires(SUBMIT, arguments=loaded("edited")),),
    "practices.credit.credit_to": (
        Case(
            OwnData((ACCEPT,), reason=OWN),
            lambda scene, caller: own(cluster_id=scene.ids.other)(scene, caller),
        ),
    ),
    "practices.edits.resume_edit": (
        requires(ACCEPT, arguments=practice("edited")),
        Case(OwnData((SUBMIT,), reason=OWN), own()),
    ),
    "practices.edits.save_edit": (
        requires(ACCEPT, arguments=practice("edited", revision=2, change=shorten)),
        Case(OwnData((SUBMIT,), reason=OWN), own(revision=1, change=shorten)),
    ),
    "practices.edits.edit": (
        requires(ACCEPT, arguments=practice("edited", revision=2, change=shorten)),
        Case(OwnData((SUBMIT,), reason=OWN), own(revision=1, change=shorten)),
    ),
    "practices.drafts.merge_into_practice": (
        requires(
            ACCEPT,
            arguments=lambda scene, caller: draft(scene, caller, scene.ids.waiting),
        ),
        Case(
            OwnData((SUBMIT,), reason=OWN),
            lambda scene, caller: draft(
                scene, caller, scene.own_id("practice", caller)
            ),
        ),
    ),
    "practices.drafts.submission_warnings": (
        requires(
            SUBMIT,
            arguments=lambda scene, caller: (
                draft_args(scene, caller) | DECLARATION_ARGS
            ),
        ),
    ),
    "practices.drafts.edit_warnings": (
        requires(ACCEPT, arguments=practice("waiting", change=shorten)),
        Case(OwnData((SUBMIT,), reason=OWN), own(change=shorten)),
    ),
    "practices.drafts.idea_warnings": (requires(SUBMIT, arguments=idea),),
    "practices.short_form.share": (
        requires(
            SUBMIT,
            arguments=lambda scene, caller: idea(scene, caller) | {"nonce": "new"},
        ),
    ),
    "practices.follow_ups.answer": (Case(OWN_IDEA, own_idea(change=shorten)),),
    "practices.follow_ups.skip_question": (Case(OWN_IDEA, own_idea(field="problem")),),
    "practices.follow_ups.get_next_question": (Case(OWN_IDEA, own_idea()),),
    "practices.follow_ups.confirm": (Case(OWN_IDEA, own_idea(revision=1, needed=1)),),
    "practices.queries.require_possible": (
        requires(REJECT, arguments=loaded("waiting", event=PracticeEvent.REJECT)),
    ),
    "practices.queries.require_event_permission": (
        requires(REJECT, arguments=loaded("waiting", event=PracticeEvent.REJECT)),
        requires(WITHDRAW, arguments=loaded("waiting", event=PracticeEvent.WITHDRAW)),
    ),
    "practices.queries.require_editable": (
        requires(ACCEPT, arguments=loaded("waiting")),
    ),
    "practices.drafts.form_options": (requires(SUBMIT),),
    "practices.drafts.save_draft": (requires(SUBMIT, arguments=draft_args),),
    "practices.drafts.submit": (requires(SUBMIT, arguments=submit_args),),
    "practices.reviews.start_review": (
        requires(REVIEW, arguments=practice("waiting")),
    ),
    "practices.reviews.save_first_page": (requires(REVIEW, arguments=review_args()),),
    "practices.reviews.submit_review": (
        requires(REVIEW, arguments=review_args(needed=1)),
    ),
    "practices.reviews.queue": (requires(REVIEW),),
    "practices.reviews.get_summary": (requires(ACCEPT, arguments=practice("waiting")),),
    "practices.reviews.remarks": (requires(ACCEPT, arguments=loaded("sent_back")),),
    "practices.themes.form_data": (requires(Permission.MANAGE_THEMES),),
    "practices.themes.suggest": (
        requires(Permission.MANAGE_THEMES, arguments=given(practices=[])),
    ),
    "practices.themes.add": (
        requires(
            Permission.MANAGE_THEMES,
            arguments=lambda scene, _: {
                "practice_id": scene.ids.accepted,
                "slug": "first",
            },
        ),
    ),
    "practices.themes.assign": (
        requires(
            Permission.MANAGE_THEMES,
            arguments=lambda scene, _: {"chosen": {scene.ids.accepted: ()}},
        ),
    ),
    "practices.themes.assign_difficulty_kinds": (
        requires(
            Permission.MANAGE_THEMES,
            arguments=lambda scene, _: {"chosen": {scene.ids.accepted: ["staff"]}},
        ),
    ),
    "practices.images.get_image": image_cases(),
    "practices.images.save": image_cases(alt="A ward", content=b"picture"),
    "practices.images.remove": image_cases(),
    "practices.imports.save_draft_for_cluster": (
        requires(Permission.ACCEPT_PRACTICE, arguments=for_cluster),
    ),
}
