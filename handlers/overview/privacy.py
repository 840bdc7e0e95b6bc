"""`/sig privacy`: available to everyone, including non-members and former members."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial

from bot.domain.common.errors import InvalidInputError, NotAllowedError
from bot.domain.common.permissions import Permission
from bot.domain.common.personal_data.privacy import PersonalData
from bot.domain.group.models import Person
from bot.services.group import members
from bot.services.group.callers import Caller, NoGroupError
from bot.services.group.owners import SlackNames
from bot.services.overview import privacy, privacy_reviews
from bot.slack.callers import possible_groups
from bot.slack.durable_jobs.job import Job
from bot.slack.lookups import profile_names
from bot.slack.router import Request, Router
from handlers.group.buttons import group_button
from handlers.group.names import slack_names
from templates.common.messages import Post, as_view, sentence
from templates.group import privacy_notice
from templates.overview import privacy as privacy_views
from templates.overview import privacy_reviews as privacy_review_views
from templates.overview import privacy_texts


def bind(on: Router) -> None:

    def pressed(handler: Callable[[Request], None], request: Request) -> None:
        if request.action_id == privacy_views.ERASE:
            sig_id = request.value_as(privacy_views.EraseButton).sig_id
        else:
            sig_id = request.number
        request = request.for_group(sig_id)
        is_open = request.action_id in {privacy_notice.READ, privacy_views.MINE}
        if not is_open:
            request = replace(request, known_caller=_subject(request))
        handler(request)

    for action_id, handler in {
        privacy_notice.READ: privacy_command,
        privacy_views.MINE: privacy_command,
        privacy_views.SHOW: _show,
        privacy_views.SEND: _send,
        privacy_views.CHOOSE: _open_choices,
        privacy_views.PREVIEW: lambda request: _preview(request, request.caller.person),
        privacy_views.OTHER: _open_other,
        privacy_views.ERASE: _erase,
    }.items():
        on.action(action_id, handler=partial(pressed, handler), anybody=True)
    on.action(
        privacy_review_views.REMOVE,
        privacy_review_views.REMOVE_ALL,
        privacy_review_views.KEEP,
        handler=_settle_places,
    )
    on.form(privacy_views.CHOOSE, on_submit=_choose, enrol=_subject)
    on.form(privacy_views.OTHER, on_submit=_submit_other)


def privacy_command(request: Request, _: str = "") -> None:
    origin = replace(request.origin, sig_id=request.sig_id or request.origin.sig_id)
    try:
        sig, chairs = privacy.controller(request.deps.db, origin)
    except NoGroupError:  # a former member's direct message names no group
        groups = possible_groups(request.args, request.deps)
        if len(groups) != 1:
            raise
        origin = replace(origin, sig_id=groups[0].id)
        sig, chairs = privacy.controller(request.deps.db, origin)
    caller = members.find(request.deps.db, origin)
    parts = privacy_texts.notice(sig.name, privacy.uses(), request.deps.retention)
    if request.sig_id and request.action_id == privacy_notice.READ:
        # Pushed on top of the welcome modal.
        request.open_modal(as_view(privacy_views.notice(parts, chairs), ""))
        return
    may_manage = caller is not None and caller.may(
        request.deps.clock, Permission.MANAGE_MEMBERS
    )
    request.reply(
        privacy_views.notice(
            parts,
            chairs,
            *privacy_views.rights_buttons(sig.id, is_leader=may_manage),
        )
    )


def _subject(request: Request) -> Caller:
    origin = replace(request.origin, sig_id=request.sig_id or request.origin.sig_id)
    return privacy.subject(request.deps.db, origin)


def _show(request: Request) -> None:
    request.reply(privacy_views.data_summary(_copy(request), request.caller.sig.id))


def _send(request: Request) -> None:
    request.send_files(
        lambda: privacy_views.files(request.caller.sig.name, _copy(request)),
        privacy_views.SENDING,
    )


def _copy(request: Request) -> PersonalData:
    names = profile_names(request.args.client, request.caller.person.user_id)
    return request.read(privacy.copy, names=names, member_names=_member_names(request))


def _open_choices(request: Request) -> None:
    request.open_modal(
        privacy_views.choices_form(
            request.new_modal_state(request.caller.sig.id),
            request.read(privacy.choices),
        )
    )


def _choose(request: Request) -> Post:
    name = request.text("name")
    request.save(
        privacy.choose, name=name, consents=privacy_views.read_choices(request.view)
    )
    return sentence(privacy_texts.CHOICES_SAVED)


def _open_other(request: Request) -> None:
    people = request.read(privacy.people)
    # No name is stored for most people, and a Slack id tells the chair nothing.
    ids = [each.user_id for each in people if each.user_id and not each.display_name]
    names = request.deps.names.get(request.args.client, ids, request.deps.clock()).names
    named = [
        replace(each, display_name=names.get(each.user_id or "", each.display_name))
        for each in people
    ]
    state = request.new_modal_state(request.caller.sig.id)
    request.open_modal(privacy_views.other_form(state, named))


def _submit_other(request: Request) -> None:
    account = request.inputs.get("account")
    person_id = request.inputs.get("person")
    matches = []
    for person in request.read(privacy.people):
        has_account = account and person.user_id == account
        if has_account or str(person.id) == person_id:
            matches.append(person)
    if len(matches) != 1:
        message = "Please select one person whose data is stored by this group."
        raise InvalidInputError({"account": message})
    names = request.text("names").split(",")
    request.run_in_background(lambda: _preview(request, matches[0], names))


def _preview(request: Request, person: Person, names: Sequence[str] = ()) -> None:
    names = [*names, *profile_names(request.args.client, person.user_id)]
    erasure = request.read(privacy.preview, person_id=person.id, names=names)
    parts = privacy_texts.preview(erasure, request.deps.retention)
    spellings = [*erasure.names, *erasure.nicknames]
    request.reply(
        privacy_views.preview(parts, request.caller.sig.id, person, spellings)
    )


def _erase(request: Request) -> None:
    button = request.value_as(privacy_views.EraseButton)

    def run(_: Job) -> None:
        doubtful = request.save(
            privacy.erase,
            person_id=button.person_id,
            names=button.names,
            member_names=_member_names(request),
        )
        request.reply(sentence(privacy_texts.deleted(doubtful)), instead=True)

    request.run_job(run)


def _member_names(request: Request) -> SlackNames:
    try:
        return slack_names(request)
    except NotAllowedError:  # a former member, so only stored names are compared
        return {}


def _settle_places(request: Request) -> None:
    request, button = group_button(request, privacy_review_views.PlacesButton)
    is_removal = request.action_id != privacy_review_views.KEEP
    review = request.save(
        privacy_reviews.settle,
        token=button.token,
        remove=button.places if is_removal else (),
        keep=() if is_removal else button.places,
        member_names=slack_names(request) if is_removal else None,
    )
    request.reply(privacy_review_views.review(review), instead=True)
