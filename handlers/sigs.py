"""`/sig setup` and channel events (archived, left, shared).

Events can be duplicated or arrive out of order, so each one only triggers a lookup: the
channel's current state in Slack is authoritative
(https://docs.slack.dev/apis/events-api).
"""

import logging
import threading
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError, SlackClientError
from slack_sdk.models.views import View

from bot.deps import Deps
from bot.domain import setup
from bot.domain.errors import InvalidInputError, SetupNeededError, UnavailableError
from bot.domain.setup import typed_of
from bot.domain.sigs import ChannelStatus, Sig, Sighting, SigState
from bot.hosting import Hosted
from bot.scopes import REMOVAL
from bot.services import first_steps, members, sigs
from bot.services.sigs import Founder
from bot.workspaces import Workspace
from handlers.asking import Ask, Asking, Options, Then
from handlers.callers import profile_of
from templates import sigs as views
from templates.home import first_steps as checklist
from templates.sigs import form
from templates.sigs.form import Form

COMMAND = "/sig"
# The state each event implies, as a fallback when the lookup fails.
_SAYS: Mapping[str, Sighting] = {
    "channel_archive": Sighting(status=ChannelStatus.ARCHIVED),
    "channel_unarchive": Sighting(status=ChannelStatus.OPEN),
    "channel_deleted": Sighting(status=ChannelStatus.DELETED),
    "channel_left": Sighting(status=ChannelStatus.LEFT),
    "group_archive": Sighting(status=ChannelStatus.ARCHIVED),
    "group_unarchive": Sighting(status=ChannelStatus.OPEN),
    "group_deleted": Sighting(status=ChannelStatus.DELETED),
    "group_left": Sighting(status=ChannelStatus.LEFT),
    "channel_shared": Sighting(is_shared=True),
    "channel_unshared": Sighting(is_shared=False),
}
_THERE = Sighting(status=ChannelStatus.OPEN)
_NOT_THERE = Sighting(status=ChannelStatus.LEFT)
logger = logging.getLogger(__name__)
_NO_ANSWER = (
    "I couldn't check the channel in Slack just now. Please try again in a minute."
)
# One lookup per channel at a time, so that a stale result cannot overwrite a newer one.
_LOOKING: defaultdict[str, threading.Lock] = defaultdict(threading.Lock)


def register(on: Asking) -> None:
    on.word(COMMAND, "setup", then=lambda ask, _: _set_up(ask), anybody=True)
    on.form(*form.SETUP, take=_take_setup, anybody=True)
    on.action(form.BACK, then=_go_back, anybody=True)
    on.action(views.FOUND, then=partial(_set_up, is_new=True), anybody=True)
    on.action(views.MOVE, then=_move, anybody=True)
    on.action(views.TAKE_OVER, then=_take_over, anybody=True)
    on.options(form.ZONE, take=_find_zone)
    on.action(views.CHANGE, then=_change)
    on.action(form.OVERVIEW, then=_show_settings)
    on.form(*form.SETTINGS, take=_take_settings)
    on.event(*_SAYS, then=_changed)
    on.event("channel_id_changed", then=_renumbered)
    on.event("member_joined_channel", then=_joined)
    # A workspace uninstalled the app or revoked its tokens.
    if isinstance(hosted := on.deps.workspaces, Hosted):
        on.event(*REMOVAL, then=lambda ask: hosted.doubt(str(ask.args.context.team_id)))


def _set_up(ask: Ask, *, is_new: bool = False) -> None:
    """Open the settings or the setup form, first offering groups that can move here."""
    if here := _here(ask):
        _open_settings(ask, here)
        return
    channel = _channel(ask)
    place = _require_home(ask.args.client, channel)
    sigs.require_free(ask.deps.db, team_id=ask.origin.team_id, channel_id=channel)
    founder = _founder(ask)
    if not is_new and (offered := sigs.offers(*ask.deps.given, founder=founder)):
        ask.tell(views.offer(offered, may_found=founder.is_admin))
        return
    sigs.require_founder(founder)
    typed = typed_of(Sig(name="", zone=founder.zone or Sig().zone))
    about = Form(channel=channel, typed=typed, is_shared=bool(place.is_shared))
    ask.open(form.setup(about))


def _open_settings(ask: Ask, here: Sig) -> None:
    """Open the settings of this channel's group."""
    if here.state is SigState.ARCHIVED:
        # The channel is in use, so an unarchive event must have been missed.
        _look(ask, _channel(ask), _THERE)
    if sigs.is_leaderless(ask.deps.db, here.id):
        sigs.require_successor(_founder(ask), here)
        ask.tell(views.offer_chair(here))
    else:
        ask.open(_overview(ask.read(sigs.read)))


def _move(ask: Ask) -> None:
    place = _require_home(ask.args.client, _channel(ask))
    sig = sigs.move(
        *ask.deps.given,
        founder=_founder(ask),
        sig_id=int(ask.value),
        channel_id=_channel(ask),
        is_shared=bool(place.is_shared),
    )
    ask.deps.wake()
    ask.tell(views.moved(sig), instead=True)


def _take_over(ask: Ask) -> None:
    founder, channel = _founder(ask), _channel(ask)
    sig = sigs.take_over(*ask.deps.given, founder=founder, channel_id=channel)
    ask.tell(views.took_over(sig), instead=True)


def _find_zone(_: Ask, typed: str) -> Options:
    return [form.zone_option(each).to_dict() for each in setup.find_zones(typed)]


def _take_setup(ask: Ask) -> View | Then:
    about = form.read_form(ask.view)
    _check_chairs_channel(ask, about)
    result = sigs.found(
        *ask.deps.given,
        founder=_founder(ask),
        channel_id=about.channel,
        typed=about.typed,
        is_shared=about.is_shared,
    )
    if result.is_theirs:
        return partial(_confirm, ask, result.sig)
    return views.taken(result.sig, about.typed, may_change=result.may_change)


def _confirm(ask: Ask, sig: Sig) -> None:
    ask.deps.wake()
    steps = ask.of(sig.id).read(first_steps.read)
    ask.tell(checklist.founded(sig, steps))


def _go_back(ask: Ask) -> None:
    """Replace a setup step opened by an earlier release with the current form."""
    ask.change(form.setup(form.read_form(ask.view)))


def _change(ask: Ask) -> None:
    sig, step = ask.read(sigs.read).sig, int(ask.value)
    about = Form(channel=_channel(ask), typed=typed_of(sig), version=sig.version)
    ask.change(form.settings(about.at(step)))


def _show_settings(ask: Ask) -> None:
    ask.change(_overview(ask.read(sigs.read)))


def _take_settings(ask: Ask) -> View:
    about = form.read_form(ask.view)
    version, typed, fields = about.version or 0, about.typed, about.fields
    if now := ask.read(sigs.conflict, version=version, typed=typed, fields=fields):
        warning = views.changed_meanwhile(now, about.step)
        return form.settings(replace(about, version=now.version), warning=warning)
    if "chairs_channel_id" in fields:
        _check_chairs_channel(ask, about)
    saved = ask.save(sigs.save, version=version, typed=typed, fields=fields)
    return _overview(saved, note=views.SAVED)


def _overview(settings: sigs.Settings, *, note: str = "") -> View:
    return views.overview(
        settings.sig, objectives_since=settings.objectives_since, note=note
    )


def _check_chairs_channel(ask: Ask, about: Form) -> None:
    if chosen := about.typed.get("chairs_channel_id"):
        _require_chairs_channel(ask.args.client, str(chosen))


def _founder(ask: Ask) -> Founder:
    origin = ask.origin
    profile = profile_of(ask.args, origin)
    is_ours = not (profile.is_outside or profile.is_guest or profile.is_bot)
    return Founder(
        team_id=origin.team_id,
        user_id=origin.user_id,
        is_admin=profile.is_admin and is_ours and not origin.is_outside,
        zone=profile.zone,
    )


def _here(ask: Ask) -> Sig | None:
    return sigs.at(ask.deps.db, team_id=ask.origin.team_id, channel_id=_channel(ask))


def _channel(ask: Ask) -> str:
    channel, body = ask.channel or "", ask.args.body
    # Looking up a group direct message would need an extra scope.
    name = body.get("channel_name") or (body.get("channel") or {}).get("name")
    if not channel or channel.startswith("D") or str(name).startswith("mpdm-"):
        raise SetupNeededError(views.NOT_A_CHANNEL)
    return channel


def look_around(workspace: Workspace, deps: Deps) -> None:
    """Refresh the state of every group's channels, to catch up on missed events."""
    client, team_id = workspace.client, workspace.team_id
    if team_id is None:
        return
    for channel_id in sigs.homes(deps.db, team_id):
        with _LOOKING[channel_id]:
            state = _sighting(client, channel_id, hidden=_NOT_THERE)
            _note(deps, team_id, channel_id, state)


def _changed(ask: Ask) -> None:
    event = ask.args.body["event"]
    _look(ask, str(event["channel"]), _SAYS[str(event["type"])])


def _renumbered(ask: Ask) -> None:
    event = ask.args.body["event"]
    old, new = str(event["old_channel_id"]), str(event["new_channel_id"])
    sigs.follow(*ask.deps.given, team_id=ask.origin.team_id, old=old, new=new)
    # Sharing a channel changes its id, and the sharing event may have arrived first.
    _look(ask, new, Sighting())


def _joined(ask: Ask) -> None:
    """Greet a channel the bot joined, or a new member (guests need an invitation)."""
    event, team_id = ask.args.body["event"], ask.origin.team_id
    channel_id, user = str(event["channel"]), str(event["user"])
    is_ours = user == ask.args.context.bot_user_id
    is_used = channel_id in sigs.homes(ask.deps.db, team_id)
    if is_ours and is_used:
        _look(ask, channel_id, _THERE)
    elif is_ours:
        sigs.greet(*ask.deps.given, team_id=team_id, channel_id=channel_id)
        ask.deps.wake()
    elif is_used:
        origin = replace(ask.origin, user_id=user, channel_id=channel_id)
        members.require_welcome(profile_of(ask.args, origin))
        sigs.welcome(*ask.deps.given, origin=origin)
        ask.deps.wake()


def _look(ask: Ask, channel_id: str, says: Sighting) -> None:
    """Refresh a channel's state, falling back on ``says`` if Slack does not answer."""
    team_id = ask.origin.team_id
    if channel_id not in sigs.homes(ask.deps.db, team_id):
        return
    with _LOOKING[channel_id]:
        state = _sighting(ask.args.client, channel_id, hidden=says)
        is_shared = says.is_shared if state.is_shared is None else state.is_shared
        state = Sighting(status=state.status or says.status, is_shared=is_shared)
        _note(ask.deps, team_id, channel_id, state)


def _note(deps: Deps, team_id: str, channel_id: str, state: Sighting) -> None:
    sigs.seen(*deps.given, team_id=team_id, channel_id=channel_id, sighting=state)
    deps.wake()


def _sighting(client: WebClient, channel: str, *, hidden: Sighting) -> Sighting:
    """Look up a channel; return ``hidden`` if the bot cannot see it.

    The result is empty if Slack does not answer.
    """
    try:
        info = _info(client, channel)
    except UnavailableError:
        return Sighting()
    if info is None:
        return hidden
    return _seen(info) if info else Sighting()


def _require_home(client: WebClient, channel: str) -> Sighting:
    """Check that a channel can be a group's main channel.

    Raises:
        SetupNeededError: The bot is not in it, or it is a direct message.
        UnavailableError: Slack did not answer.
    """
    info = _info(client, channel)
    if info and (info.get("is_im") or info.get("is_mpim")):
        raise SetupNeededError(views.NOT_A_CHANNEL)
    if info is None or not info.get("is_member", True):
        raise SetupNeededError(views.INVITE_ME)
    return _seen(info)


def _require_chairs_channel(client: WebClient, channel: str) -> None:
    """Check that a channel is suitable as the chairs' private channel.

    Raises:
        InvalidInputError: The bot is not in it, or it is public, shared or archived.
        UnavailableError: Slack did not answer.
    """
    info, field = _info(client, channel), "chairs_channel_id"
    if info is None or not info.get("is_member", True):
        raise InvalidInputError({field: views.INVITE_ME_THERE})
    if not info.get("is_private", True) or info.get("is_ext_shared"):
        raise InvalidInputError({field: views.NOT_PRIVATE})
    if info.get("is_archived"):
        raise InvalidInputError({field: views.ARCHIVED})


def _info(client: WebClient, channel: str) -> dict[str, Any] | None:
    """Return a channel's details from Slack, or None if the bot cannot see it."""
    try:
        return dict(client.conversations_info(channel=channel)["channel"])
    except SlackApiError as error:
        code = error.response.get("error")
    except (SlackClientError, OSError) as error:
        code = type(error).__name__
    if code == "channel_not_found":
        return None
    logger.warning("Channel lookup failed: %s", code)
    if code == "unknown_method":
        return {}  # a server without this method has no such channels
    raise UnavailableError(_NO_ANSWER)


def _seen(info: dict[str, Any]) -> Sighting:
    status = ChannelStatus.OPEN if info.get("is_member", True) else ChannelStatus.LEFT
    status = ChannelStatus.ARCHIVED if info.get("is_archived") else status
    return Sighting(status=status, is_shared=bool(info.get("is_ext_shared")))
