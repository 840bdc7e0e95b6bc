"""Replies to requests in plain words, and the question of which group is meant."""

import json
from collections.abc import Mapping, Sequence
from typing import Any

from slack_sdk.models.blocks import ButtonElement
from slack_sdk.models.views import View

from bot.domain.common.files.content import ContentSource
from bot.domain.common.permissions import Permission, Role, who_may
from bot.domain.common.text import MENTION, decode_slack
from bot.domain.common.words import is_query
from bot.domain.group.members import Roster
from bot.domain.group.models import Sig
from bot.intents import catalogue
from bot.intents.action_lists import MAX_NEW_ACTIONS
from bot.intents.choices import Choice, Invocation, Recognition
from templates.common import buttons, forms, menus
from templates.common.help import Help
from templates.common.messages import Post, button, paragraph
from templates.common.text import mrkdwn, plain, returned_text, truncate
from templates.group.members import member_name
from templates.group.picker import group_modal
from templates.imports.uploads import reclassify_button

WHICH = "home_which_group"
IN_GROUP = "home_in_group"
_MAX_LABEL = 75
_MAX_OPTIONS = 100
_MAX_BUTTONS = 20
_MAX_TOPIC_WORDS = 4
# Slack allows 2,000 characters in a button's value.
_MAX_VALUE = 1900
_WELCOME = (
    "*Welcome to {}!* I look after the group's meetings, action items, practices and "
    "white paper. Select *Start* to join; there's just one question."
)
_EXAMPLES = (
    "Ask me in your own words, such as “When is the next meeting?” or “What did we "
    "decide about the licence?”, or give me a number such as *P-7*."
)
_ABOUT = (
    "I'm Convenor, the assistant for *{}*. I schedule meetings and keep their agendas "
    "and minutes, track decisions and action items, collect your best practices and "
    "turn them into the group's white paper."
)
_HOW_TO_UNDO = (
    "What would you like to undo? Select *Undo* under my confirmation, or tell me its "
    "number, for example “undo P-4”, “undo R-3” or “reopen A-13”."
)
_TOO_MANY_ACTIONS = (
    f"I can add up to {MAX_NEW_ACTIONS} actions at a time, so I haven't saved any of "
    "these. Please split the list and send each part separately. Here's what you wrote:"
)
_TOO_LONG_TO_ASK = (
    "You're in several groups, and this message is too long for me to ask which one "
    "you mean. Please send it in shorter parts, or mention me in the group's channel."
)
_COURTESIES = {
    catalogue.THANKS: "You're welcome!",
    catalogue.GOODBYE: "I'm here whenever you need me.",
}
_NOT_UNDERSTOOD = {
    catalogue.OFF_TOPIC: (
        "Sorry, I can't help with that. I only know about the group's meetings, action "
        "items, practices and white paper."
    ),
    catalogue.OTHER_LANGUAGE: (
        "Sorry, I didn't understand that. Could you write it in English, French, "
        "German, Spanish, Italian, Dutch or Polish?"
    ),
    catalogue.UNCLEAR: "I'm not sure what you mean.",
}
_SHORTCUTS = {
    buttons.MEETING: "Next meeting",
    buttons.ACTIONS: "My actions",
    buttons.PRACTICES: "My practices",
    buttons.PROPOSE: "Share a practice",
    buttons.NEW_ACTION: "New action",
}


def hello(sig: Sig, *, commands: Help | None = None) -> Post:
    """Say what users can ask, with buttons for the commonest requests.

    With ``commands``, it also names the slash commands.
    """
    text = f"I look after *{mrkdwn(sig.name)}*. {_EXAMPLES}"
    if commands is not None:
        text += f" My commands are `{'`, `'.join(commands.commands)}`."
    return _with_shortcuts(sig, text)


def _shortcuts(sig: Sig) -> list[ButtonElement]:
    return [
        buttons.button(name, action_id, sig.id)
        for action_id, name in _SHORTCUTS.items()
    ]


def _with_shortcuts(sig: Sig, text: str) -> Post:
    every = buttons.button("Help", buttons.HELP, sig.id)
    return paragraph(text, *_shortcuts(sig), every)


def small_talk(sig: Sig, intent: str) -> Post:
    """Reply to thanks, a goodbye or a bare "undo", or say what the bot is for."""
    if intent == catalogue.UNDO:
        return _with_shortcuts(sig, _HOW_TO_UNDO)
    if intent in _COURTESIES:
        return paragraph(_COURTESIES[intent])
    return _with_shortcuts(sig, f"{_ABOUT.format(mrkdwn(sig.name))}\n{_EXAMPLES}")


def too_many_actions(tasks: Sequence[str]) -> Post:
    """Refuse a long list of new actions, and return ``tasks`` to their author."""
    return Post.of(_TOO_MANY_ACTIONS, returned_text(decode_slack("\n".join(tasks))))


def confirmation(
    sig: Sig,
    choice: Choice,
    alternative: Choice | None = None,
    *,
    source: ContentSource | None = None,
) -> Post:
    """Ask before a request in plain words changes anything."""
    # Mentions are kept, so that Slack shows the person's name.
    parts = MENTION.split(choice.label)
    mentions = [*(f"<@{user}>" for user in parts[1::3]), ""]
    texts = (mrkdwn(decode_slack(part)) for part in parts[::3])
    question = "".join(map("".join, zip(texts, mentions, strict=True)))
    if choice.unmatched:
        question = f"I can't find a meeting for “{choice.unmatched}”. {question}"
    yes = _choice_button(sig, "Yes", buttons.INTENT_ACTIONS[0], choice)
    other = _something_else(sig, source)
    if alternative:
        other = _choice_button(
            sig, alternative.label, buttons.INTENT_ACTIONS[1], alternative
        )
    return Post.of(f"{question}?", menus.answers([yes, other]))


def referral(
    sig: Sig, permission: Permission, roster: Roster | None, proposal: str
) -> Post:
    """Refuse a request and name whom to ask; a ``proposal`` is for the agenda."""
    members = [entry.member for entry in roster.entries] if roster else []
    chairs = [m for m in members if m.is_active and m.membership.role is Role.CHAIR]
    names = " or ".join(map(member_name, chairs)) or "your chair"
    is_decision = permission is Permission.RECORD_DECISION
    task = f"start a vote or {permission}" if is_decision else permission
    text = f"Only {who_may(permission).lower()} can {task}. Please ask {names}"
    if not proposal:
        return paragraph(f"{text}.")
    choice = Choice(Invocation("/meeting", f"agenda {proposal}"), "Propose an item")
    propose = _choice_button(sig, choice.label, buttons.INTENT_ACTIONS[0], choice)
    return paragraph(f"{text}, or propose it for the next meeting's agenda.", propose)


def clarification(
    sig: Sig,
    recognition: Recognition,
    request: str,
    *,
    source: ContentSource | None = None,
) -> Post:
    """Offer the nearest choices and, if the request may be a topic, a search for it."""
    text = _NOT_UNDERSTOOD[recognition.intent]
    elements = [
        _choice_button(
            sig, truncate(decode_slack(choice.label), _MAX_LABEL), action_id, choice
        )
        for choice, action_id in zip(
            recognition.choices, (*buttons.INTENT_ACTIONS, buttons.OPEN), strict=False
        )
    ]
    if elements:
        text += " Is it one of these?" if elements[1:] else " Is it this?"
    elements = elements or _shortcuts(sig)[:2]
    topic = decode_slack(MENTION.sub("", request)).strip(" ?!.")
    has_room = len(elements) <= len(buttons.INTENT_ACTIONS)
    if has_room and is_query(topic) and len(topic.split()) <= _MAX_TOPIC_WORDS:
        label = truncate(f"Search for “{topic}”", _MAX_LABEL)
        search = Choice(Invocation("/sig", f"search {topic}"), label)
        if all(choice.label != label for choice in recognition.choices):
            elements.append(_choice_button(sig, label, buttons.OPEN, search))
    elements.append(_something_else(sig, source))
    return Post.of(text, menus.answers(elements))


def _something_else(sig: Sig, source: ContentSource | None) -> ButtonElement:
    """Lead to the menu or, for the ``source`` of a long text, to its other readings."""
    if source:
        return reclassify_button(sig.id, source)
    return buttons.button("Something else", buttons.MORE, sig.id)


def _choice_button(
    sig: Sig, text: str, action_id: str, choice: Choice
) -> ButtonElement:
    line = choice.invocation.line
    while len(json.dumps(line)) > _MAX_VALUE:
        line = line[:-1]
    return buttons.button(text, action_id, sig.id, argument=line)


def welcome(sig: Sig) -> Post:
    """Greet someone who has joined the group's channel; no reminder follows."""
    return paragraph(_WELCOME.format(mrkdwn(sig.name)), buttons.start(sig.id))


def group_question(groups: Sequence[Sig], text: str) -> Post:
    """Ask which of their groups a message is about, if a button can hold it."""
    if len(json.dumps(text)) > _MAX_VALUE:
        return Post.of(_TOO_LONG_TO_ASK)
    elements = []
    for index, sig in enumerate(groups[:_MAX_BUTTONS]):
        value = buttons.value_of(sig.id, text)
        elements.append(
            button(plain(sig.name, _MAX_LABEL), f"{IN_GROUP}_{index}", value)
        )
    return paragraph("You're in several groups. Which one do you mean?", *elements)


def which_group(groups: Sequence[Sig], *, callback_id: str) -> View:
    """Ask which group a shortcut is for; the modal remembers the shortcut."""
    return group_modal(WHICH, {"s": callback_id}, groups[:_MAX_OPTIONS])


def read_group(view: Mapping[str, Any]) -> tuple[int, str]:
    """Return the selected group's id and the shortcut's callback id."""
    sig_id = int(forms.read_values(view).get("group") or 0)
    return sig_id, str(forms.unpack_metadata(view).get("s") or "")
