"""An idea: shared with three answers, also by newcomers, and completed by questions."""

from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.permissions import Permission
from bot.domain.practices import Idea, Practice, PracticeContent, tidy
from bot.domain.practices.beginning import laid_over
from bot.services import calls, members, practices
from bot.services.callers import Caller, require_permission
from handlers.asking import Ask, Asking
from handlers.callers import NewcomerError, newcomer
from handlers.on_practices import COMMAND, pressed
from handlers.practices.writing import first, keep, known, offering, submitted, taken
from templates import calls as call_cards
from templates.members import forms
from templates.messages import Post
from templates.practices import form, listing, questions
from templates.practices.form import Form


def register(on: Asking) -> None:
    """Bind the listeners of this feature."""
    # Who is new comes in with the same form, and not before.
    on.word(COMMAND, "", "new", then=_start, anybody=True)
    on.action(listing.BEGIN, then=_compose_found)
    on.action(call_cards.SHARE, then=_compose_for_call)
    on.action(questions.MORE, then=_more)
    on.form(form.IDEA, take=_take)
    on.form(form.FIRST_IDEA, take=_take_first, who=_come_in)
    on.action(questions.ANSWER, then=_ask_one)
    on.action(questions.LATER, then=_put_off)
    on.action(questions.UNKNOWN, then=_leave_open)
    on.action(questions.CONFIRM, then=_confirm)
    on.form(form.QUESTION, take=_take_answer)


def _start(ask: Ask, _: str) -> None:
    try:
        _compose(ask)
    except NewcomerError as error:
        _compose_first(ask, error)


def _compose_found(ask: Ask) -> None:
    _compose(ask, listing.read_beginning(ask.value))


def _compose_for_call(ask: Ask) -> None:
    """Open it for a theme about which the group asks, while it does."""
    call_id, sig_id = ask.numbers
    ask = ask.of(sig_id)
    ask.read(calls.sheet, call_id=call_id)
    _compose(ask, call_id=call_id)


def _compose(
    ask: Ask, content: PracticeContent | None = None, *, call_id: int | None = None
) -> None:
    about = Form(nonce=ask.new().nonce, sig_id=ask.who.sig.id, call_id=call_id)
    offered = ask.read(practices.choices)
    shown = laid_over(content, offered.beginning) if content else offered.beginning
    ask.open(questions.view(about, questions.begun(shown), drafts=offered.drafts))


def _compose_first(ask: Ask, error: NewcomerError) -> None:
    """Ask somebody who comes in with the answers, or has a new notice to read."""
    if who := members.find(ask.deps.db, error.origin):
        require_permission(ask.deps.clock, who, Permission.SUBMIT_PRACTICE)
    found = members.arrival(ask.deps.db, error.origin)
    about = Form(
        nonce=ask.new().nonce,
        sig_id=found.sig.id,
        team=error.origin.user_team_id,
        zone=error.zone,
    )
    country = found.cluster.country if found.cluster else None
    view = questions.first_view(
        about,
        questions.begun(PracticeContent(country=country)),
        group=found.sig.name if found.is_new else None,
        clusters=found.clusters if found.asks_cluster else None,
    )
    ask.open(view)


def _more(ask: Ask) -> None:
    """Go on in the whole form, with what was typed, if anything was."""
    about, answers = taken(ask)
    offered = offering(ask, known(ask, None, about))
    if tidy(answers.onto(offered.beginning)) == tidy(offered.beginning):
        view = form.step_1(about, offered.beginning, offered)
    else:
        view = first(ask, keep(ask, about, answers))
    if not ask.change(view):
        ask.open(view)


def _share(ask: Ask) -> Practice | View:
    """Share what was typed; contact details are asked about first."""
    about, answers = taken(ask)
    idea = answers.idea or Idea()
    doubts = ask.read(practices.doubts_of_idea, idea=idea, confirmed=about.confirmed)
    if doubts:
        about = replace(about, confirmed=doubts.confirmed)
        return questions.view(about, idea, warned=doubts.warned)
    return ask.save(
        practices.share, nonce=about.nonce, idea=idea, call_id=about.call_id
    )


def _take(ask: Ask) -> Post | View:
    came = _share(ask)
    return came if isinstance(came, View) else questions.shared(came)


def _take_first(ask: Ask) -> Post | View:
    """Answer somebody who came into the group with their idea."""
    came, joined = _share(ask), ask.args.context["joined"]
    if isinstance(came, View):
        return came
    if not joined.has_changed:
        return questions.shared(came)
    voter = joined.voice.user_id if joined.voice else None
    greeting = forms.come_in(joined.cluster, voter=voter, has_proposed=False)
    is_unlisted = forms.read_chosen(ask.view).is_unlisted
    return questions.shared(came, greeting=greeting.text, asks_cluster=is_unlisted)


def _come_in(ask: Ask) -> Caller:
    """Take somebody into the group, who is greeted with the answer."""
    about, _ = taken(ask)
    joined = members.join(
        *ask.deps.given,
        newcomer(ask.args, ask.deps, team=about.team),
        nonce=ask.view["id"],
        zone=about.zone,
        cluster_id=forms.read_chosen(ask.view).cluster_id,
    )
    ask.args.context["joined"] = joined
    return joined.caller


def _ask_one(ask: Ask) -> None:
    practice_id, sig_id, name = questions.read_value(ask.value)
    ask = ask.of(sig_id)
    practice = ask.read(practices.read, practice_id=practice_id)
    about = Form(sig_id=sig_id, practice_id=practice.id, number=practice.number)
    choices = offering(ask, known(ask, practice, about))
    ask.open(questions.one_question(about, name, practice.content, choices))


def _take_answer(ask: Ask) -> Post:
    about, answers = taken(ask)
    found = ask.save(
        practices.answer, practice_id=about.practice_id or 0, change=answers.onto
    )
    return questions.answered(found)


def _put_off(ask: Ask) -> None:
    _, sig_id, _ = questions.read_value(ask.value)
    ask.of(sig_id).require(Permission.SUBMIT_PRACTICE)
    ask.tell(questions.later(), instead=True)


def _leave_open(ask: Ask) -> None:
    practice_id, sig_id, name = questions.read_value(ask.value)
    ask = ask.of(sig_id)
    found = ask.save(practices.leave_open, practice_id=practice_id, field=name)
    ask.tell(questions.answered(found), instead=True)


def _confirm(ask: Ask) -> None:
    ask, target = pressed(ask)
    practice = ask.save(
        practices.confirm,
        practice_id=target.practice_id,
        revision=target.revision or 0,
        needed=ask.deps.reviews,
    )
    ask.tell(submitted(ask, practice), instead=True)
