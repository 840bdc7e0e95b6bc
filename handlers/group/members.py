"""`/sig members`, `/sig handover` and `/sig leave`: members, roles and guests."""

from dataclasses import replace
from functools import partial

from slack_sdk.models.views import View

from bot.domain.common.errors import NotAllowedError
from bot.domain.common.permissions import Permission, Role
from bot.domain.group.members import MemberEntry, mentioned_user
from bot.services.group import members
from bot.services.group.members import SlackAccount
from bot.slack import member_sync
from bot.slack.callers import account_of
from bot.slack.router import Request, Router, SelectOptions
from handlers.group.buttons import group_button
from templates.common.messages import Post, paragraph
from templates.group import member_modals, roles
from templates.group import members as member_views
from templates.group.member_modals import MemberModalState

PRACTICE = "/practice"
# Maximum length of the search filter, which is carried in a button's value.
_MAX_FILTER_LENGTH = 100


def bind(on: Router) -> None:
    on.form(roles.HANDOVER, on_submit=_submit_handover)
    on.action(member_views.PREVIOUS_PAGE, member_views.NEXT_PAGE, handler=_change_page)
    on.action(member_views.REMOVE, handler=_remove)
    on.action(member_views.RESTORE, handler=_restore)
    on.action(member_views.LEAVE, handler=_leave)
    on.action(
        member_views.CHANGE, handler=lambda request: _open_role_form(request, None)
    )
    on.action(
        member_views.CHANGE_ONE,
        handler=lambda request: _open_role_form(request, request.value),
    )
    on.form(
        member_modals.SELECT_PERSON,
        on_submit=lambda request: _role_form(request, str(request.inputs["person"])),
    )
    on.form(member_modals.CHANGE, on_submit=_submit_role)
    on.options(member_modals.CLUSTER_FIND, handler=_find_cluster)
    on.action(member_views.INVITE, handler=_open_invitation)
    on.action(
        member_views.INVITATION,
        handler=lambda request: _open_invitation(request, person_id=request.number),
    )
    on.form(
        member_modals.INVITE, on_submit=_submit_invitation, expand=_expanded_invitation
    )
    on.action(member_views.EXTEND, handler=_extend)
    on.action(member_views.LET_EXPIRE, handler=_let_expire)
    # Button equivalents of commands, for guests: Slack only offers slash commands to
    # people in the bot's own workspace.
    on.action(
        member_views.SHARE, handler=lambda request: _run_practice_command(request, "")
    )
    on.action(
        member_views.MY_PRACTICES,
        handler=lambda request: _run_practice_command(request, "mine"),
    )


def leave_command(request: Request, _: str = "") -> None:
    sig = request.caller.sig
    try:
        request.read(members.require_can_leave)
    except NotAllowedError:
        request.reply(roles.must_hand_over(sig))
    else:
        has_cluster = request.caller.actor.cluster_id is not None
        request.reply(member_views.confirm_leaving(sig, has_cluster=has_cluster))


def members_command(request: Request, rest: str) -> None:
    word = rest.split(maxsplit=1)[0].lower() if rest else ""
    # Use the raw text: mentions in ``rest`` have already been decoded to names.
    user = mentioned_user(str(request.args.body.get("text") or ""))
    match word:
        case "show" | "remove" if user is None:
            request.reply(paragraph(member_views.MENTION_REQUIRED))
        case "show":
            person_id = request.read(members.id_of, user_id=str(user))
            card = request.read(members.member_card, person_id=person_id)
            request.reply(member_views.card(card))
        case "remove":
            person_id = request.read(members.id_of, user_id=str(user))
            entry = request.read(members.get_removable, person_id=person_id)
            request.reply(member_views.confirm_removal(entry))
        case "leave":
            leave_command(request)
        case "change":
            _open_role_form(request, user)
        case "invite":
            _open_invitation(request, user=user)
        case "cluster":
            value = str(request.caller.sig.id)
            choose = {"action_id": member_views.CHOOSE_CLUSTER, "value": value}
            request.redispatch({"actions": [choose]})
        case _:
            request.reply(
                _list(request, "" if word == "list" else rest[:_MAX_FILTER_LENGTH])
            )


def _list(request: Request, only: str, offset: int = 0) -> Post:
    roster = request.read(members.list_members, only=only)
    return member_views.listing(roster, request.caller.sig, offset=offset, only=only)


def _change_page(request: Request) -> None:
    button = request.value_as(member_views.MemberPageButton)
    request.reply(_list(request, button.only, button.offset), instead=True)


def _remove(request: Request) -> None:
    member = request.save(members.remove, person_id=request.number)
    request.reply(member_views.removed(member), instead=True)


def _restore(request: Request) -> None:
    entry = request.save(members.restore, person_id=request.number)
    _record_presence(request, entry)
    request.reply(member_views.changed(entry), instead=True)


def handover_command(request: Request, _: str) -> None:
    request.require(Permission.HAND_OVER)
    user = mentioned_user(str(request.args.body.get("text") or ""))
    state = MemberModalState(sig_id=request.caller.sig.id, user=user)
    request.open_modal(roles.handover_form(state))


def _submit_handover(request: Request) -> Post:
    request.require(Permission.HAND_OVER)
    handover = request.save(
        members.hand_over,
        successor=account_of(request.args, request.text("person")),
        own_role=Role(request.text("role")),
    )
    _record_presence(request, handover.incoming)
    return roles.handed_over(handover)


def _leave(request: Request) -> None:
    group_request = request.for_group(request.number)
    group_request.save(members.leave)
    request.reply(member_views.left(group_request.caller.sig), instead=True)


def _open_role_form(request: Request, user: str | None) -> None:
    request.require(Permission.MANAGE_MEMBERS)
    state = MemberModalState(sig_id=request.caller.sig.id)
    request.open_modal(
        _role_form(request, user) if user else member_modals.select_person(state)
    )


def _role_form(request: Request, user: str) -> View:
    """Return the role form for an account; only unknown ones are looked up in Slack."""
    form = request.read(members.role_form, user_id=user)
    account = form.entry.member.person if form.entry else account_of(request.args, user)
    state = MemberModalState(
        sig_id=request.caller.sig.id,
        user=user,
        team=account.team_id,
        zone=account.zone,
        version=form.entry.member.membership.version if form.entry else 0,
    )
    return member_modals.change(
        state, entry=form.entry, clusters=form.clusters, typed=request.raw_arguments
    )


def _submit_role(request: Request) -> Post:
    state = member_modals.read_state(request.view)
    inputs = request.inputs
    entry = request.save(
        members.change,
        account=_account(state),
        version=state.version,
        role=Role(inputs.get("role") or ""),
        cluster_id=int(inputs.get("cluster") or 0) or None,
    )
    _record_presence(request, entry)
    return member_views.changed(entry)


def _record_presence(request: Request, entry: MemberEntry) -> None:
    """Check that someone is in the channel, since only then can they leave it."""
    compare = partial(
        member_sync.compare_one,
        request.deps,
        request.args.client,
        [request.caller.sig],
        entry.member.person.user_id or "",
    )
    request.run_in_background(compare)


def _find_cluster(request: Request, text: str) -> SelectOptions:
    request.require(Permission.MANAGE_MEMBERS)
    matches = members.search_clusters(request.deps.db, request.origin, text)
    return member_modals.options(matches, request.view)


def _open_invitation(
    request: Request, *, user: str | None = None, person_id: int | None = None
) -> None:
    form = request.read(members.invitation_form, person_id=person_id)
    state = MemberModalState(sig_id=request.caller.sig.id, user=user)
    if form.entry is not None:
        person = form.entry.member.person
        version = form.entry.member.membership.version
        state = replace(
            state, user=person.user_id, team=person.team_id, version=version
        )
    request.open_modal(member_modals.invite(state, form))


def _expanded_invitation(request: Request) -> View:
    state = member_modals.read_state(request.view)
    user = state.user if state.version else None
    person_id = request.read(members.id_of, user_id=user) if user else None
    form = request.read(members.invitation_form, person_id=person_id)
    return member_modals.invite(state, form)


def _submit_invitation(request: Request) -> Post:
    state = member_modals.read_state(request.view)
    user = request.inputs.get("person")
    account = account_of(request.args, user) if user else _account(state)
    entry = request.save(
        members.invite, account=account, version=state.version, values=request.inputs
    )
    _record_presence(request, entry)
    return member_views.invitation_sent(entry)


def _extend(request: Request) -> None:
    request, button = group_button(request, member_views.GuestAccessButton)
    entry = request.save(
        members.extend, person_id=button.person_id, seen=button.last_day
    )
    request.reply(member_views.access_extended(entry, is_extended=True), instead=True)


def _let_expire(request: Request) -> None:
    request, button = group_button(request, member_views.GuestAccessButton)
    entry = request.save(members.let_expire, person_id=button.person_id)
    request.reply(member_views.access_extended(entry, is_extended=False), instead=True)


def _run_practice_command(request: Request, text: str) -> None:
    sig = request.for_group(request.number).caller.sig
    request.redispatch({"command": PRACTICE, "text": text}, sig_id=sig.id)


def _account(state: MemberModalState) -> SlackAccount:
    return SlackAccount(
        user_id=str(state.user),
        team_id=str(state.team),
        zone=state.zone,
        is_slack_guest=True,  # until Slack says otherwise, or a guest would lose access
    )
