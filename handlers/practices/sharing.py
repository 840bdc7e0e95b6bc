"""The short practice form, blank or prefilled from a text, including for newcomers."""

from dataclasses import replace
from functools import partial

from slack_sdk.models.views import View

from bot import sandbox
from bot.domain.content import ContentKind, is_description
from bot.domain.members import speaks_for_a_cluster
from bot.domain.permissions import Permission
from bot.domain.practices import Idea, Practice, PracticeContent, PracticeStatus, tidy
from bot.domain.practices.beginning import (
    document_of_message,
    is_from_text,
    practice_from,
    with_defaults,
)
from bot.domain.practices.checks import missing_fields
from bot.domain.practices.extraction import extract_practice
from bot.domain.practices.short_form import full_consent
from bot.domain.references import Kind, is_reference
from bot.services import calls, members, practices
from bot.services.callers import Caller, require_permission
from bot.slack_files import SharedFile
from bot.slack_messages import Names
from handlers import entrance
from handlers.asking import Ask, Asking
from handlers.callers import NewcomerError, newcomer
from handlers.on_practices import COMMAND, pressed
from handlers.practices import reading, writing
from templates import calls as call_cards
from templates.entrance import something_else
from templates.forms import packed
from templates.members import forms as member_forms
from templates.messages import Post, as_view
from templates.practices import buttons, form, listing, short_form
from templates.practices.form import Form


def register(on: Asking) -> None:
    """Register this module's listeners."""
    # A newcomer joins the group by submitting the form, not before.
    on.word(COMMAND, "", "new", then=_start, anybody=True)
    on.otherwise(COMMAND, then=_free_text, anybody=True)
    on.listeners.command(COMMAND).takes_pasted_text = True
    on.content(ContentKind.PRACTICE, then=_received)
    on.action(listing.BEGIN, then=_start_with_title)
    on.action(call_cards.SHARE, then=_start_for_call)
    on.action(buttons.CONTINUE, buttons.COMPLETE, then=_continue)
    on.action(buttons.CONFIRM, then=_allow_printing)
    on.action(short_form.MORE, then=_more)
    on.form(form.IDEA, take=_take)
    on.form(form.FIRST_IDEA, take=_take_first, who=_join)


def _free_text(ask: Ask, text: str) -> None:
    if is_description(text):
        _start(ask, text)
    elif is_reference(text, Kind.PRACTICE):
        reading.show(ask, text)
    else:
        ask.tell(listing.offer(text))


def _start(ask: Ask, text: str) -> None:
    try:
        if is_description(text):
            content = sandbox.run_on_text(extract_practice, text)
            kept = ask.save(practices.draft_from_text, text=text, content=content)
            open_draft(ask, kept.practice)
        else:
            _open_new(ask, PracticeContent(title=text))
    except NewcomerError as error:
        _open_for_newcomer(ask, error, text)


def _received(ask: Ask, _: SharedFile, text: str) -> None:
    """Save a file or message as a draft, and open its form if a modal is waiting."""
    message = ask.args.body.get(entrance.MESSAGE)
    names = Names(ask.args.client)
    content = (
        practice_from(document_of_message(message, names))
        if message
        else sandbox.run(extract_practice, text)
    )
    draft = ask.save(practices.draft_from_text, text=text, content=content).practice
    if ask.args.body.get("waiting_view"):
        open_draft(ask, draft)
    elif draft.number:
        ask.tell(short_form.already_shared(draft))
    else:
        other = something_else(draft.sig_id, entrance.source_of(ask))
        ask.tell(short_form.recognised(draft, other))


def _start_with_title(ask: Ask) -> None:
    content = listing.read_beginning(ask.value)
    _open_new(ask, replace(content, description=content.description or content.title))


def _start_for_call(ask: Ask) -> None:
    call_id, sig_id = ask.numbers
    ask = ask.of(sig_id)
    ask.read(calls.sheet, call_id=call_id)
    _open_new(ask, PracticeContent(), call_id=call_id)


def _open_new(
    ask: Ask, content: PracticeContent, *, call_id: int | None = None
) -> None:
    sig, choices = ask.who.sig, ask.read(practices.choices)
    about = Form(nonce=ask.new().nonce, sig_id=sig.id, call_id=call_id)
    idea = Idea.of(with_defaults(content, choices.beginning))
    ask.open(short_form.view(about, idea, licence=sig.licence, drafts=choices.drafts))


def open_draft(ask: Ask, draft: Practice) -> None:
    """Open the short form of a draft, or say that it has been shared already."""
    if draft.number:
        meta = packed({"g": draft.sig_id})
        ask.open(as_view(short_form.already_shared(draft), meta))
    else:
        _open(ask, Form(nonce=draft.nonce or "", sig_id=draft.sig_id), draft.content)


def _open(ask: Ask, about: Form, content: PracticeContent) -> None:
    licence = ask.who.sig.licence
    ask.open(short_form.view(about, Idea.of(content), licence=licence, details=content))


def _open_for_newcomer(ask: Ask, error: NewcomerError, text: str) -> None:
    """Open the form with the whole text, as nothing can be stored for a newcomer."""
    if who := members.find(ask.deps.db, error.origin):
        require_permission(ask.deps.clock, who, Permission.SUBMIT_PRACTICE)
    arrival = members.arrival(ask.deps.db, error.origin)
    about = Form(
        nonce=ask.new().nonce,
        sig_id=arrival.sig.id,
        team=error.origin.user_team_id,
        zone=error.zone,
    )
    country = arrival.cluster.country if arrival.cluster else None
    content = with_defaults(
        sandbox.run_on_text(extract_practice, text), PracticeContent(country=country)
    )
    idea = Idea.of(content)
    what = text.removeprefix(idea.title).strip() if "\n" in text else text
    view = short_form.first_view(
        about,
        replace(idea, what=what, document=None),
        licence=arrival.sig.licence,
        group=arrival.sig.name if arrival.is_new else None,
        clusters=arrival.clusters if arrival.asks_cluster else None,
    )
    ask.open(view)


def _continue(ask: Ask) -> None:
    """Open a draft in the form it was started in, or the short form of an idea."""
    ask, target = pressed(ask)
    practice = ask.read(practices.read, practice_id=target.practice_id)
    is_own = practice.author_id == ask.who.person.id
    if practice.status is PracticeStatus.IDEA and is_own:
        _open_idea(ask, practice)
    elif practice.status is PracticeStatus.DRAFT and is_from_text(practice):
        open_draft(ask, practice)
    else:
        writing.open_long_form(ask, practice)


def _open_idea(ask: Ask, idea: Practice) -> None:
    about = Form(
        sig_id=idea.sig_id,
        practice_id=idea.id,
        number=idea.number,
        revision=idea.revision,
    )
    _open(ask, about, idea.content)


def _allow_printing(ask: Ask) -> None:
    ask, target = pressed(ask)
    practice = ask.read(practices.read, practice_id=target.practice_id)
    is_changed = practice.revision != target.revision
    is_idea = practice.status is PracticeStatus.IDEA
    is_own = practice.author_id == ask.who.person.id
    if is_idea and is_own and (is_changed or missing_fields(practice.content)):
        _open_idea(ask, practice)
        return
    practice = ask.save(
        practices.confirm,
        practice_id=practice.id,
        revision=target.revision or 0,
        needed=ask.deps.reviews,
    )
    ask.tell(writing.submitted(ask, practice), instead=True)


def _more(ask: Ask) -> None:
    """Switch to the long form, keeping the values entered so far."""
    about, answers = writing.taken(ask)
    if answers.idea and answers.idea.may_print:
        about = replace(about, declared=full_consent(ask.who.person.display_name))
    offered = writing.offering(ask, writing.known(ask, None, about))
    is_stored = about.practice_id or about.nonce in {e.nonce for e in offered.drafts}
    if is_stored or tidy(answers.onto(offered.beginning)) != tidy(offered.beginning):
        view = writing.first(ask, writing.keep(ask, about, answers))
    else:
        view = form.step_1(about, offered.beginning, offered)
    if not ask.change(view):
        ask.open(view)


def _share(ask: Ask) -> Practice | View:
    """Share the form's content, warning first if it contains contact details."""
    about, answers = writing.taken(ask)
    idea, needed = answers.idea or Idea(), ask.deps.reviews
    warnings = ask.read(
        practices.doubts_of_idea,
        idea=idea,
        nonce=about.nonce,
        confirmed=about.confirmed,
    )
    if warnings:
        about, licence = (
            replace(about, confirmed=warnings.confirmed),
            ask.who.sig.licence,
        )
        return short_form.view(about, idea, licence=licence, warned=warnings.warned)
    if about.practice_id:
        return ask.save(
            practices.complete,
            practice_id=about.practice_id,
            revision=about.revision,
            idea=idea,
            needed=needed,
        )
    return ask.save(
        practices.share,
        nonce=about.nonce,
        idea=idea,
        call_id=about.call_id,
        needed=needed,
    )


def _confirmation(ask: Ask, practice: Practice) -> Post:
    if practice.status is PracticeStatus.IDEA:
        return short_form.shared_as_idea(practice, ask.who.sig.licence)
    return writing.submitted(ask, practice)


def _take(ask: Ask) -> Post | View:
    outcome = _share(ask)
    if isinstance(outcome, View):
        return outcome
    post = _confirmation(ask, outcome)
    if outcome.cluster_id is None and speaks_for_a_cluster(ask.who.actor.role):
        return short_form.with_cluster_request(post, outcome.sig_id)
    return post


def _take_first(ask: Ask) -> Post | View:
    """Confirm a newcomer's practice, and ask for their cluster if it is not listed."""
    outcome, joined = _share(ask), ask.args.context["joined"]
    if isinstance(outcome, View):
        return outcome
    post = _confirmation(ask, outcome)
    if member_forms.read_chosen(ask.view).is_unlisted and joined.cluster is None:
        ask.later(partial(ask.tell, post))
        about = member_forms.About(sig_id=outcome.sig_id, team=ask.who.person.team_id)
        return member_forms.not_listed(about)
    if not joined.has_changed:
        return post
    voter = joined.voice.user_id if joined.voice else None
    greeting = member_forms.greeting(joined.cluster, voter=voter, is_added=False)
    return Post.of(greeting, post.blocks, text=f"{greeting}\n{post.text}")


def _join(ask: Ask) -> Caller:
    """Add a newcomer to the group; the greeting is sent with the confirmation."""
    about, _ = writing.taken(ask)
    joined = members.join(
        *ask.deps.given,
        newcomer(ask.args, ask.deps, team=about.team),
        nonce=ask.view["id"],
        zone=about.zone,
        cluster_id=member_forms.read_chosen(ask.view).cluster_id,
    )
    ask.args.context["joined"] = joined
    return joined.caller
