"""App Home: published when it is opened, and again after each click on it."""

from dataclasses import replace

from bot import slack_history
from bot.domain.errors import NotAllowedError
from bot.domain.permissions import Permission
from bot.home_tabs import HomeTabs
from bot.services import first_steps, home, members
from bot.services.callers import Caller, Origin
from handlers.asking import Ask, Asking
from handlers.callers import profile_of
from handlers.errors import tell_directly
from handlers.memory import is_on_home
from handlers.shortcuts import NOT_IN
from templates.home import answers, buttons, short
from templates.home import first_steps as checklist
from templates.messages import paragraph

# The payload keys that say where the reply to a click belongs.
_PRESSED = ("view", "container", "message", "response_url", "type")
# Each person needs a profile lookup, and Slack allows about a hundred a minute.
_MOST_INVITED = 100


def register(on: Asking) -> None:
    on.event("app_home_opened", then=_opened)
    on.listeners.homes.append(lambda args, notice: _show(on.ask(args), notice))
    on.action(buttons.GROUP, then=_choose)
    on.action(buttons.BEFORE, buttons.AFTER, then=_turn)
    on.action(buttons.START, then=_start)
    on.action(buttons.HELP, buttons.MORE, then=_hello)
    on.action(checklist.INVITE, then=_invite)
    on.action(*buttons.COMMANDS, then=_command)


def _opened(ask: Ask) -> None:
    event = ask.args.body["event"]
    if event.get("tab") == "home":
        origin = Origin(team_id=ask.origin.team_id, user_id=str(event["user"]))
        home.note_opened(*ask.deps.given, origin=origin)
        _tabs(ask).show(origin, seen=(event.get("view") or {}).get("hash"))


def _show(ask: Ask, notice: str) -> None:
    """Republish Home after a click; if that fails, send the notice as a message."""
    view_hash = ask.view.get("hash") if is_on_home(ask.args.body) else None
    origin = replace(ask.origin, channel_id=None)
    if not _tabs(ask).show(origin, seen=view_hash, notice=notice) and notice:
        tell_directly(ask.args, paragraph(notice))


def _choose(ask: Ask) -> None:
    if not home.choose(*ask.deps.given, origin=ask.origin, sig_id=int(ask.value or 0)):
        raise NotAllowedError(NOT_IN)


def _turn(ask: Ask) -> None:
    part, offset = buttons.read_page(ask.value)
    if not home.turn(*ask.deps.given, origin=ask.origin, part=part, offset=offset):
        raise NotAllowedError(NOT_IN)


def _start(ask: Ask) -> None:
    caller, argument = _pressed(ask)
    if argument:
        _command(ask)
        return
    _show(ask, "")
    if not is_on_home(ask.args.body):
        ask.tell(short.screen(home.read(*ask.deps.given, caller, places={})))


def _invite(ask: Ask) -> None:
    """Invite everyone in the group's channel who would be allowed to join."""
    ask = replace(ask, found=_pressed(ask)[0])
    ask.require(Permission.MANAGE_MEMBERS)
    client, sig = ask.args.client, ask.who.sig
    in_channel = slack_history.members(client, str(sig.channel_id))
    user_ids = [each for each in in_channel[:_MOST_INVITED] if _may_join(ask, each)]
    ask.tell(checklist.invited(ask.save(first_steps.invite, user_ids=user_ids)))


def _may_join(ask: Ask, user_id: str) -> bool:
    try:
        members.require_welcome(
            profile_of(ask.args, replace(ask.origin, user_id=user_id))
        )
    except NotAllowedError:
        return False
    return True


def _hello(ask: Ask) -> None:
    caller, _ = _pressed(ask)
    ask.tell(answers.hello(caller.sig, with_commands=ask.pressed == buttons.HELP))


def _command(ask: Ask) -> None:
    (caller, argument), body = _pressed(ask), ask.args.body
    command, *words = f"{buttons.COMMANDS.get(ask.pressed, '')} {argument}".split()
    payload = {name: body[name] for name in _PRESSED if name in body}
    payload |= {"command": command, "text": " ".join(words)}
    ask.again(payload, channel=caller.sig.channel_id)


def _pressed(ask: Ask) -> tuple[Caller, str]:
    """Return the caller and the button's argument; onboard a new user first."""
    sig_id, about = buttons.read(ask.value)
    return ask.found or ask.of(sig_id).who, about


def _tabs(ask: Ask) -> HomeTabs:
    return HomeTabs(db=ask.deps.db, clock=ask.deps.clock, client=ask.args.client)
