"""`/sig members`: the member list, roles and guests."""

from dataclasses import replace
from datetime import date

from slack_sdk.models.views import View

from bot.domain.members import account_in
from bot.domain.permissions import Permission, Role
from bot.services import members
from bot.services.members import Account
from handlers.asking import Ask, Asking, Options
from handlers.callers import account_of
from templates import members as messages
from templates.members import forms
from templates.members.forms import About
from templates.messages import Post, paragraph

COMMAND = "/sig"
PRACTICE = "/practice"
# Maximum length of the search filter, which is carried in a button's value.
_ONLY = 100


def register(on: Asking) -> None:
    on.word(COMMAND, "members", then=_members)
    on.action(messages.BEFORE, messages.AFTER, then=_turn)
    on.action(messages.REMOVE, then=_remove)
    on.action(messages.PUT_BACK, then=_put_back)
    on.action(messages.LEAVE, then=_leave)
    on.action(messages.CHANGE, then=lambda ask: _change(ask, None))
    on.action(messages.CHANGE_ONE, then=lambda ask: _change(ask, ask.value))
    on.form(forms.WHO, take=lambda ask: _change_form(ask, str(ask.typed["person"])))
    on.form(forms.CHANGE, take=_take_change)
    on.options(forms.CLUSTER_FIND, take=_find_cluster)
    on.action(messages.INVITE, then=_invite)
    on.action(
        messages.INVITATION, then=lambda ask: _invite(ask, person_id=int(ask.value))
    )
    on.form(forms.INVITE, take=_take_invitation, whole=_whole_invitation)
    on.action(messages.EXTEND, then=_extend)
    on.action(messages.LET_END, then=_let_end)
    # Button equivalents of commands, for guests: Slack only offers slash commands to
    # people in the bot's own workspace.
    on.action(messages.SHARE, then=lambda ask: _practice(ask, ""))
    on.action(messages.MINE, then=lambda ask: _practice(ask, "mine"))


def _members(ask: Ask, rest: str) -> None:
    word = rest.split(maxsplit=1)[0].lower() if rest else ""
    # Use the raw text: mentions in ``rest`` have already been decoded to names.
    user = account_in(str(ask.args.body.get("text") or ""))
    match word:
        case "show" | "remove" if user is None:
            ask.tell(paragraph(messages.WHO_IS_MEANT))
        case "show" | "remove":
            ask.tell(_about(ask, word, ask.read(members.id_of, user_id=str(user))))
        case "leave":
            ask.read(members.require_leavable)
            ask.tell(messages.ask_to_leave(ask.who.sig))
        case "change":
            _change(ask, user)
        case "invite":
            _invite(ask, user=user)
        case "cluster":
            value = str(ask.who.sig.id)
            choose = {"action_id": messages.CHOOSE_CLUSTER, "value": value}
            ask.again({"actions": [choose]})
        case _:
            ask.tell(_list(ask, "" if word == "list" else rest[:_ONLY]))


def _about(ask: Ask, word: str, person_id: int) -> Post:
    """Show a member's card, or ask for confirmation before removing them."""
    if word == "show":
        return messages.card(ask.read(members.shown, person_id=person_id))
    return messages.ask_to_remove(ask.read(members.to_remove, person_id=person_id))


def _list(ask: Ask, only: str, offset: int = 0) -> Post:
    roster = ask.read(members.listed, only=only)
    return messages.listing(roster, ask.who.sig, offset=offset, only=only)


def _turn(ask: Ask) -> None:
    offset, only = messages.read_page(ask.value)
    ask.tell(_list(ask, only, offset), instead=True)


def _remove(ask: Ask) -> None:
    member = ask.save(members.remove, person_id=int(ask.value))
    ask.tell(messages.removed(member), instead=True)


def _put_back(ask: Ask) -> None:
    entry = ask.save(members.put_back, person_id=int(ask.value))
    ask.tell(messages.changed(entry), instead=True)


def _leave(ask: Ask) -> None:
    of_group = ask.of(int(ask.value))
    of_group.save(members.leave)
    ask.tell(messages.left(of_group.who.sig), instead=True)


def _change(ask: Ask, user: str | None) -> None:
    ask.require(Permission.MANAGE_MEMBERS)
    about = About(sig_id=ask.who.sig.id)
    ask.open(_change_form(ask, user) if user else forms.who(about))


def _change_form(ask: Ask, user: str) -> View:
    """Return the role form for an account; only unknown ones are looked up in Slack."""
    form = ask.read(members.place_form, user_id=user)
    account = form.entry.member.person if form.entry else account_of(ask.args, user)
    about = About(
        sig_id=ask.who.sig.id,
        user=user,
        team=account.team_id,
        zone=account.zone,
        version=form.entry.member.place.version if form.entry else 0,
    )
    return forms.change(about, entry=form.entry, clusters=form.clusters)


def _take_change(ask: Ask) -> Post:
    about, typed = forms.read_about(ask.view), ask.typed
    changed = ask.save(
        members.change,
        account=_account(about),
        version=about.version,
        role=Role(typed.get("role") or ""),
        cluster_id=int(typed.get("cluster") or 0) or None,
    )
    return messages.changed(changed)


def _find_cluster(ask: Ask, typed: str) -> Options:
    ask.require(Permission.MANAGE_MEMBERS)
    matches = members.search_clusters(ask.deps.db, ask.origin, typed)
    return forms.options(matches, ask.view)


def _invite(ask: Ask, *, user: str | None = None, person_id: int | None = None) -> None:
    form = ask.read(members.invitation_form, person_id=person_id)
    about = About(sig_id=ask.who.sig.id, user=user)
    if form.entry is not None:
        person, version = form.entry.member.person, form.entry.member.place.version
        about = replace(
            about, user=person.user_id, team=person.team_id, version=version
        )
    ask.open(forms.invite(about, form))


def _whole_invitation(ask: Ask) -> View:
    about = forms.read_about(ask.view)
    user = about.user if about.version else None
    person_id = ask.read(members.id_of, user_id=user) if user else None
    form = ask.read(members.invitation_form, person_id=person_id)
    return forms.invite(about, form)


def _take_invitation(ask: Ask) -> Post:
    about, chosen = forms.read_about(ask.view), ask.typed.get("person")
    account = account_of(ask.args, chosen) if chosen else _account(about)
    entry = ask.save(
        members.invite, account=account, version=about.version, typed=ask.typed
    )
    return messages.invitation_stands(entry)


def _extend(ask: Ask) -> None:
    sig_id, person_id, seen = messages.read_ids(ask.value)
    last = date.fromisoformat(seen)
    entry = ask.of(sig_id).save(members.extend, person_id=person_id, seen=last)
    ask.tell(messages.stays(entry, is_longer=True), instead=True)


def _let_end(ask: Ask) -> None:
    sig_id, person_id, _ = messages.read_ids(ask.value)
    entry = ask.of(sig_id).save(members.let_end, person_id=person_id)
    ask.tell(messages.stays(entry, is_longer=False), instead=True)


def _practice(ask: Ask, text: str) -> None:
    sig, wanted = ask.of(int(ask.value)).who.sig, {"command": PRACTICE, "text": text}
    ask.again(wanted, channel=sig.channel_id)


def _account(about: About) -> Account:
    return Account(user_id=str(about.user), team_id=str(about.team), zone=about.zone)
