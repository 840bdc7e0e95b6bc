"""What the bot says to whoever speaks to it, and which group a shortcut is for."""

import json
from collections.abc import Mapping, Sequence
from typing import Any

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.sigs import Sig
from templates import forms
from templates import help as helps
from templates.home import buttons
from templates.home.buttons import first_steps
from templates.messages import Post, button, paragraph
from templates.text import cut, mrkdwn, plain
from templates.wishes import Wish

WHICH = "home_which_group"
IN_GROUP = "home_in_group"
_NAME = 75
_MOST = 100
_MOST_BUTTONS = 20
_ASKED = 200
NOWHERE = paragraph(
    "Hello! I help groups with their meetings, actions and practices, and I do not "
    "know yet which group is yours. Go to its channel and type any command there, for "
    "example `/practice list`. You do not know the channel? Ask the person who told "
    "you of the group. There is no group yet? An admin of this workspace makes one "
    "with `/sig setup`."
)
# What people are asked who wrote in their own words, by the command that does it.
_WISHES: Mapping[str, str] = {
    "/meeting next": "Show the next meeting",
    "/meeting list past": "Show the meetings that were",
    "/meeting list": "Show the meetings to come",
    "/meeting agenda ": "Propose {} for the agenda",
    "/meeting agenda": "Show the agenda",
    "/meeting rsvp": "Say whether you come",
    "/meeting minutes": "Show the minutes",
    "/meeting poll list": "Show the polls",
    "/meeting poll": "Ask the group for a date",
    "/meeting schedule": "Plan a meeting",
    "/meeting remind": "Remind the clusters that have not answered the invitation",
    "/meeting move to": "Move the next meeting to {}",
    "/meeting move": "Move a meeting",
    "/meeting cancel": "Call a meeting off",
    "/meeting calendar": "Have the meetings in your calendar",
    "/meeting start": "Begin the meeting now",
    "/meeting end": "End the meeting now",
    "/action mine": "Show what you have to do",
    "/action list": "Show what everybody has to do",
    "/action done": "Say that {} is done",
    "/action": "Write down {} as something to do",
    "/practice new": "Share a practice",
    "/practice list": "Show all practices",
    "/practice mine": "Show your practices",
    "/practice search": "Look for {} in the practices",
    "/practice review": "Show what waits for your review",
    "/decision list": "Show the decisions",
    "/decision": "Record {} as a decision",
    "/sig members": "Show who is in the group",
    "/sig clusters": "Show the clusters",
    "/sig themes": "Show what the group works on",
    "/sig networks": "Show other networks",
    "/sig funding": "Show funding schemes",
    "/sig ask ": "Ask all clusters: {}",
    "/sig status": "Show how the group is doing",
    "/sig report": "Show the figures of the year",
    "/sig offer list": "Show what others look for or offer",
    "/sig offer": "Say what your cluster looks for or offers",
    "/whitepaper status": "Show how far the paper is",
    "/sig privacy": "Show what happens with your data",
    "/sig mail": "Take part by e-mail",
    "/whitepaper draft booklet": "Make the booklet of practices",
    "/whitepaper draft position": "Make the position paper",
    "/whitepaper draft": "Assemble the paper from what is there",
    "/whitepaper outline": "Show the sections of the paper",
    "/whitepaper edit": "Write a section of the paper",
    "/whitepaper export": "Get the paper as a file",
    "/whitepaper comments": "Show what was said about the paper",
    "/whitepaper recommendations": "Show the recommendations",
    "/whitepaper recommend": "Propose a recommendation",
}
_WELCOME = (
    "*Welcome to {}!* I look after the group's meetings, action items, practices and "
    "white paper. Press *Start* to join; there is just one question."
)
_COMES_IN = "Hello! This is about *{}*. {}"
_HELLO = (
    "I look after *{}*. Write me *next meeting*, *my actions*, *practices* or a name "
    "such as *P-7*, *M-4* or *A-13*; or press a button."
)
_MOST_ASKED = {
    buttons.MEETING: "Next meeting",
    buttons.ACTIONS: "My actions",
    buttons.PRACTICES: "My practices",
    buttons.PROPOSE: "Share a practice",
    buttons.NEW_ACTION: "New action",
}


def hello(sig: Sig, *, with_commands: bool = False) -> Post:
    """Say what one can ask for, with buttons for what is asked most."""
    text = _HELLO.format(mrkdwn(sig.name))
    found = [buttons.button(name, each, sig.id) for each, name in _MOST_ASKED.items()]
    if not with_commands:
        every = buttons.button("All commands", buttons.HELP, sig.id)
        return paragraph(text, *found, every)
    lines = ["*All commands*, with examples when you add `help`:"]
    for command in helps.COMMANDS:
        words = ", ".join(helps.subcommands(command))
        lines.append(f"• `{command}`: {cut(words, _ASKED)}")
    return Post.of(text, found, "\n".join(lines))


def understood(sig: Sig, wishes: Sequence[Wish]) -> Post:
    """Ask before something is done that was asked for in somebody's own words."""
    first, *others = wishes
    text = "What do you mean?" if others else f"{_asked(first)}?"
    ways = [
        buttons.button(
            cut(_asked(wish), _NAME) if others else "Yes",
            action_id,
            sig.id,
            about=f"{wish.command} {wish.about}",
        )
        for wish, action_id in zip(wishes, buttons.WISHES, strict=False)
    ]
    ways.append(buttons.button("Something else", buttons.MORE, sig.id))
    return paragraph(mrkdwn(text), *ways)


def _asked(wish: Wish) -> str:
    command = f"{wish.command} {wish.about}"
    start = next(each for each in _WISHES if command.startswith(each))
    about = cut(command.removeprefix(start).strip(), _ASKED)
    return _WISHES[start].format(f"“{about}”" if about else "it")


def welcome(sig: Sig) -> Post:
    """Greet somebody who came into the channel of a group: no reminder follows."""
    return paragraph(_WELCOME.format(mrkdwn(sig.name)), buttons.start(sig.id))


def come_in(sig: Sig, *, asks_cluster: bool = False, asks: Wish | None = None) -> Post:
    """Ask somebody to come into the group; what they asked for is shown then."""
    text = _COMES_IN.format(mrkdwn(sig.name), first_steps(asks_cluster=asks_cluster))
    asked = f"{asks.command} {asks.about}" if asks else ""
    return paragraph(text, buttons.start(sig.id, asked))


def which(groups: Sequence[Sig], asked: str) -> Post:
    """Ask which group somebody means who wrote to the bot."""
    ways = []
    for at, sig in enumerate(groups[:_MOST_BUTTONS]):
        value = json.dumps({"g": sig.id, "a": cut(asked, _ASKED)})
        ways.append(button(plain(sig.name, _NAME), f"{IN_GROUP}_{at}", value))
    return paragraph("You are in several groups. Which one do you mean?", *ways)


def which_group(groups: Sequence[Sig], *, callback_id: str) -> View:
    """Ask which group a shortcut is for; the shortcut travels along."""
    return asking_group(WHICH, {"s": callback_id}, groups[:_MOST])


def asking_group(form: str, meta: Mapping[str, Any], groups: Sequence[Sig]) -> View:
    """Return a form that asks for one of somebody's groups, and remembers ``meta``."""
    asks = group_menu(groups)
    return forms.modal(form, meta, asks, title="Which group?", submit="Go on")


def group_menu(groups: Sequence[Sig]) -> Block:
    """Return the menu of somebody's groups."""
    names, asks = {str(sig.id): sig.name for sig in groups}, "Which group is it for?"
    return forms.menu("group", asks, names, None, placeholder=None, required=True)


def read_group(view: Mapping[str, Any]) -> tuple[int, str]:
    """Read the group that was chosen, and the shortcut it is for."""
    chosen = int(forms.read_typed(view).get("group") or 0)
    return chosen, str(forms.unpacked(view).get("s") or "")
