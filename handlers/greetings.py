"""Somebody speaks to the bot, in a channel or alone: an answer, never silence."""

import re
from dataclasses import replace
from functools import partial

from bot.domain.content import is_content
from bot.domain.sigs import Sig
from bot.domain.text import MENTION, decode_slack
from bot.services import home, members
from bot.services.members import Origin
from handlers import entrance
from handlers.asking import Ask, Asking
from handlers.callers import profile_of
from templates import help as helps
from templates.home import answers, buttons, short
from templates.wishes import Commands, Wish, wanted

_MOST = 20
# These commands have no form of their own to open.
_OPEN = ("/sig", "/meeting", "/whitepaper")
# A file, an edit, a deletion, somebody who joined: nothing was said to the bot.
_NO_NEWS = ("subtype", "edited", "hidden")


def register(on: Asking) -> None:
    """Bind the listeners of this feature."""
    on.event("app_mention", then=_hear)
    on.event("message", then=_written)
    for command in _OPEN:
        on.word(command, "", then=_answer, anybody=True)
        on.otherwise(command, then=partial(_asked, command), anybody=True)
    on.action(helps.ALL, then=_every_command, anybody=True)
    groups = (f"{answers.IN_GROUP}_{at}" for at in range(_MOST))
    on.action(*groups, then=_group_pressed, anybody=True)


def _written(ask: Ask) -> None:
    """Answer in direct messages only: in channels people talk to each other."""
    if ask.args.body["event"].get("channel_type") == "im":
        _hear(ask)


def _asked(command: str, ask: Ask, typed: str) -> None:
    """Answer a sentence behind a command; a single word is a slip."""
    first, _, more = typed.partition(" ")
    if more and wanted(typed, _words(ask)):
        _answer(ask, typed)
    else:
        ask.tell(helps.unknown(command, first))


def _every_command(ask: Ask) -> None:
    command = ask.listeners.commands[ask.value]
    ask.tell(helps.show(command.name, command.rights(ask.args)))


def _hear(ask: Ask) -> None:
    """Answer what a person wrote, once; edits, files and bots are left alone."""
    event, team = ask.args.body["event"], ask.args.body.get("team_id")
    user, text = event.get("user"), str(event.get("text") or "")
    is_ours = event.get("bot_id") or user in {None, ask.args.context.bot_user_id}
    if is_ours or any(event.get(name) for name in _NO_NEWS):
        return
    channel = str(event["channel"])
    if not home.is_first(*ask.deps.given, key=f"{team}:{channel}:{event['ts']}"):
        return
    body = {
        "user_id": user,
        "user": {"id": user, "team_id": event.get("user_team") or event.get("team")},
        "team_id": team,
        "channel_id": None if channel.startswith("D") else channel,
        "answer_in": {"channel": channel, "thread_ts": event.get("thread_ts")},
    }
    heard = ask.as_if(body)
    if _is_content(text):
        heard.attempt(lambda: entrance.receive(heard, event))
    else:
        heard.attempt(lambda: _answer(heard, text))


def _answer(ask: Ask, text: str) -> None:
    """Answer words; whoever types a command alone sees the same few lines."""
    ask.args.body["text"] = text
    said = text.replace(f"<@{ask.args.context.bot_user_id}>", " ").strip()
    groups = home.where(ask.deps.db, ask.origin)
    if len(groups) > 1:
        ask.tell(answers.which(groups, said))
    elif groups:
        _answer_in(ask, groups[0], said)
    else:
        _turn_away(ask, ask.origin)


def _group_pressed(ask: Ask) -> None:
    sig_id, text = buttons.read(ask.value)
    origin = replace(ask.origin, channel_id=None)
    mine = {sig.id: sig for sig in home.where(ask.deps.db, origin)}
    if sig_id in mine:
        _answer_in(ask, mine[sig_id], text)
    else:
        _turn_away(ask, origin)


def _answer_in(ask: Ask, sig: Sig, text: str) -> None:
    origin = replace(ask.origin, sig_id=sig.id)
    who, wishes = members.find(ask.deps.db, origin), wanted(text, _words(ask))
    asks = wishes[0] if len(wishes) == 1 and not wishes[0].asks_first else None
    if who is None or not who.has_seen_notice:
        _invite(ask, origin, sig, asks)
        return
    members.require_access(ask.deps.clock, who)
    if not wishes:
        ask.tell(short.screen(home.read(*ask.deps.given, caller=who, places={})))
    elif asks is None:
        ask.tell(answers.understood(sig, wishes))
    else:
        body = ask.args.body
        place = {"answer_in": (body.get("answer_in") or {}) | {"g": sig.id}}
        if "response_url" in body:  # the answer belongs where it was pressed
            place = {"response_url": body["response_url"]}
        asked = {"command": asks.command, "text": asks.about, **place}
        ask.again(asked, channel=sig.channel_id)


def _words(ask: Ask) -> Commands:
    return {name: each.words for name, each in ask.listeners.commands.items()}


def _invite(ask: Ask, origin: Origin, sig: Sig, asks: Wish | None) -> None:
    """Let somebody come in who may; a guest hears politely why they cannot."""
    found = members.arrival(ask.deps.db, origin)
    if found.is_new:
        members.require_welcome(profile_of(ask.args, origin))
    ask.tell(answers.come_in(sig, asks_cluster=found.asks_cluster, asks=asks))


def _turn_away(ask: Ask, origin: Origin) -> None:
    """Say how to get into a group; a guest hears who can invite them."""
    members.require_welcome(profile_of(ask.args, origin))
    ask.tell(answers.NOWHERE)


def _is_content(text: str) -> bool:
    """Whether a message is a long text, a link or a pasted table."""
    plain = decode_slack(MENTION.sub("", text)).strip()
    rows = [line for line in plain.split("\n") if re.search(r"[\t|;]|,\S", line)]
    return is_content(plain) or len(rows) > 1
