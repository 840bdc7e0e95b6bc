"""The long practice form: opening it, saving between steps, and submitting it."""

from dataclasses import replace
from typing import NamedTuple

from slack_sdk.models.views import View

from bot import sandbox
from bot.domain.errors import InvalidInputError, NotAllowedError
from bot.domain.permissions import Permission
from bot.domain.practices import Declaration, Practice, PracticeContent, checks
from bot.domain.practices.beginning import read_text_file, require_text_file
from bot.domain.practices.values import STEP_1_FIELDS
from bot.services import practices, reviews
from bot.services.practices import Check, Edited
from bot.slack_files import fetch
from bot.slack_messages import Names
from handlers.asking import Ask, Asking
from handlers.on_practices import COMMAND, find, pressed
from templates import uploads
from templates.messages import Post
from templates.practices import asides, buttons, form, news
from templates.practices.fields import Choices
from templates.practices.form import Answers, Form

# Slack requires a response to a modal submission within three seconds.
_SECONDS_FOR_A_FILE = 1


def register(on: Asking) -> None:
    """Register this module's listeners."""
    on.word(
        COMMAND, "edit", then=lambda ask, name: open_long_form(ask, find(ask, name))
    )
    on.action(buttons.EDIT, then=_edit_pressed)
    on.action(form.RESUME, then=_resume)
    on.form(form.STEP_1, take=lambda ask: _second(_kept(ask, _step_1)))
    on.form(form.DETAILS, take=lambda ask: _second(_kept(ask, checks.check_details)))
    on.form(asides.FROM_FILE, take=_take_file)
    on.action(form.BACK, then=_back)
    on.action(form.MORE, then=_details)
    on.action(form.UPLOAD, then=_ask_for_file)
    on.action(asides.TO_FIRST, then=_to_first)
    on.action(form.DISCARD, then=_discard)
    on.action(form.SAVE_FOR_LATER, then=_save_for_later)
    on.form(form.STEP_2, take=_take_step_2)
    on.form(asides.ALIKE, take=_take_choice)


class Kept(NamedTuple):
    """The saved state of a form, with what is needed to render its next view."""

    about: Form
    content: PracticeContent
    choices: Choices
    practice: Practice


def taken(ask: Ask) -> tuple[Form, Answers]:
    """Return the modal's state and its submitted values."""
    answers = form.read_answers(ask.view, Names(ask.args.client))
    about = form.read_form(ask.view)
    return replace(about, declared=answers.declared or about.declared), answers


def keep(
    ask: Ask, about: Form, answers: Answers, check: Check = checks.check_lengths
) -> Kept:
    """Save one step's values to the draft, or to the caller's working copy."""
    if about.practice_id:
        written = ask.save(
            practices.keep_edit,
            practice_id=about.practice_id,
            revision=about.revision,
            change=answers.onto,
            strict=check,
        )
        return _edited(ask, about, written)
    draft = ask.save(
        practices.save_draft,
        nonce=about.nonce,
        change=answers.onto,
        cluster_id=answers.cluster_id,
        call_id=about.call_id,
        strict=check,
    )
    return _of_draft(ask, about, draft)


def _of_draft(ask: Ask, about: Form, draft: Practice) -> Kept:
    return Kept(about, draft.content, known(ask, draft, about), draft)


def _edited(ask: Ask, about: Form, written: Edited) -> Kept:
    """Return the form's state for an edit, with review remarks and conflicts."""
    practice = written.practice
    offered = replace(
        known(ask, practice, about),
        remarks=ask.read(reviews.remarks, practice=practice),
        others=written.others,
        since=written.since,
    )
    about = replace(about, revision=practice.revision)
    return Kept(about, written.content, offered, practice)


def known(ask: Ask, practice: Practice | None, about: Form) -> Choices:
    """Return the form's context that needs no query; ``practice`` is None if new."""
    consent, author = practice.consent if practice else None, ask.who.person
    declared = about.declared or Declaration(
        has_rights=consent is not None,
        may_publish=consent is not None and consent.publish,
        names_no_patient=consent is not None and consent.names_no_patient,
        printed_name=author.display_name,
    )
    is_author = practice is None or practice.author_id == author.id
    return Choices(
        licence=ask.who.sig.licence,
        declared=declared if is_author else None,
        is_kept=practice is not None,
    )


def offering(ask: Ask, choices: Choices) -> Choices:
    """Add the group's options, which only the first step needs."""
    offered = ask.read(practices.choices)
    return replace(
        choices,
        themes=offered.themes,
        clusters=offered.clusters,
        drafts=offered.drafts,
        beginning=offered.beginning,
    )


def first(ask: Ask, kept: Kept, *, note: str = "") -> View:
    """Return the first step, prefilled with the saved content."""
    choices = replace(offering(ask, kept.choices), note=note)
    return form.step_1(kept.about, kept.content, choices)


def _second(kept: Kept) -> View:
    return form.step_2(kept.about, kept.content, kept.choices)


def _edit_pressed(ask: Ask) -> None:
    ask, target = pressed(ask)
    open_long_form(ask, ask.read(practices.read, practice_id=target.practice_id))


def open_long_form(ask: Ask, practice: Practice) -> None:
    """Open a draft, or the caller's working copy of a shared practice."""
    about = Form(nonce=ask.new().nonce, sig_id=ask.who.sig.id)
    if not practice.number:
        about = replace(about, nonce=practice.nonce or about.nonce)
        ask.open(first(ask, _of_draft(ask, about, practice)))
        return
    written = ask.save(practices.resume, practice_id=practice.id)
    about = replace(about, practice_id=practice.id, number=practice.number)
    kept = _edited(ask, about, written)
    ask.open(form.opened(kept.about, kept.content, offering(ask, kept.choices)))


def _resume(ask: Ask) -> None:
    """Load another draft into this form, first saving anything entered so far.

    The input ids change, so that Slack does not carry typed text over to it.
    """
    about, answers = taken(ask)
    defaults = ask.read(practices.choices).beginning
    typed = checks.tidy(answers.onto(defaults))
    draft = ask.read(practices.read, practice_id=int(ask.value))
    if typed != checks.tidy(defaults) and draft.nonce != about.nonce:
        keep(ask, about, answers)
    about = replace(about, nonce=draft.nonce or "", turn=about.turn + 1)
    ask.change(first(ask, _of_draft(ask, about, draft)))


def _kept(ask: Ask, check: Check = checks.check_lengths) -> Kept:
    return keep(ask, *taken(ask), check)


def _back(ask: Ask) -> None:
    ask.change(first(ask, _kept(ask)))


def _ask_for_file(ask: Ask) -> None:
    ask.change(asides.from_file(_kept(ask).about))


def _details(ask: Ask) -> None:
    kept = _kept(ask)
    ask.change(form.details_view(kept.about, kept.content))


def _to_first(ask: Ask) -> None:
    """Return to step 1 from a secondary modal, which has no values to save."""
    ask.change(first(ask, keep(ask, form.read_form(ask.view), Answers())))


def _take_file(ask: Ask) -> View:
    """Load the description from a file before responding to the submission.

    This way, errors are shown next to the file input.
    """
    added = uploads.read(ask.view, asides.FILE)
    if added is None:
        raise InvalidInputError({"file": "Please select a file."})
    require_text_file(added.name, added.size)
    file = fetch(ask.args.client, added.id, seconds=_SECONDS_FOR_A_FILE)
    if file.user not in {"", ask.args.body["user"]["id"]}:
        raise NotAllowedError("This file belongs to someone else.")
    document = sandbox.run(read_text_file, file.name, file.data)
    answers = Answers(documents={"description": document})
    kept = keep(ask, form.read_form(ask.view), answers)
    return first(ask, kept, note=asides.taken(file.name, document))


def _save_for_later(ask: Ask) -> None:
    kept = _kept(ask)
    if not ask.change(asides.saved(kept.content.title, kept.about.number)):
        ask.tell(news.saved_for_author(replace(kept.practice, content=kept.content)))


def _discard(ask: Ask) -> None:
    ask.save(practices.discard, nonce=form.read_form(ask.view).nonce)
    ask.change(asides.discarded())


def _step_1(content: PracticeContent) -> dict[str, str]:
    """Validate only the fields of the first step."""
    problems = checks.check_submission(content)
    return {
        name: message for name, message in problems.items() if name in STEP_1_FIELDS
    }


def _take_step_2(ask: Ask) -> Post | View:
    about, answers = taken(ask)
    if about.practice_id:
        warnings = ask.read(
            practices.doubts_of_edit,
            practice_id=about.practice_id,
            change=answers.onto,
            confirmed=about.confirmed,
        )
    else:
        warnings = ask.read(
            practices.doubts,
            nonce=about.nonce,
            change=answers.onto,
            declaration=about.declared or Declaration(),
            confirmed=about.confirmed,
        )
    if not warnings:
        return (_edit if about.practice_id else _submit)(ask, about, answers)
    # Save before warning, so that closing the modal loses nothing.
    kept = keep(ask, replace(about, confirmed=warnings.confirmed), answers)
    if warnings.warned:
        choices = replace(kept.choices, warned=warnings.warned)
        return form.step_2(kept.about, kept.content, choices)
    return asides.alike(kept.about, warnings.alike, warnings.editable)


def _take_choice(ask: Ask) -> Post | View:
    about, choice = form.read_form(ask.view), asides.read_choice(ask.view)
    if choice.is_discarded:
        ask.save(practices.discard, nonce=about.nonce)
        return asides.discarded()
    if choice.version_of is None:
        return _submit(ask, about, Answers())
    practice = ask.save(
        practices.become_version,
        nonce=about.nonce,
        practice_id=choice.version_of,
        declaration=about.declared or Declaration(),
        needed=ask.deps.reviews,
    )
    return news.edited_for_author(practice)


def _submit(ask: Ask, about: Form, answers: Answers) -> Post:
    practice = ask.save(
        practices.submit,
        nonce=about.nonce,
        change=answers.onto,
        declaration=about.declared or Declaration(),
        needed=ask.deps.reviews,
    )
    return submitted(ask, practice)


def submitted(ask: Ask, practice: Practice) -> Post:
    """Return the confirmation of a submission for its author."""
    reviewers = reviews.asked(ask.deps.db, practice)
    return news.submitted_for_author(
        practice,
        is_reviewed=bool(reviewers),
        may_accept=ask.who.may(ask.deps.clock, Permission.REJECT_PRACTICE),
    )


def _edit(ask: Ask, about: Form, answers: Answers) -> Post | View:
    written = ask.save(
        practices.edit,
        practice_id=about.practice_id or 0,
        revision=about.revision,
        change=answers.onto,
        declaration=answers.declared,
        needed=ask.deps.reviews,
    )
    if written.is_submitted:
        return submitted(ask, written.practice)
    if written.is_saved:
        return news.edited_for_author(written.practice)
    return _second(_edited(ask, about, written))
