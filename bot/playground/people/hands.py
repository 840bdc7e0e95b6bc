"""What somebody does with buttons, menus, forms and modals."""

import copy
from collections.abc import Iterator, Mapping
from functools import partial
from typing import Any

from bot.playground import checks
from bot.playground.api.views import apply_answer
from bot.playground.delivery import payloads
from bot.playground.delivery.courier import INTERACTIVE
from bot.playground.methods import SlackError
from bot.playground.people import forms
from bot.playground.people.outcome import TROUBLE, CannotError, Outcome, outcome
from bot.playground.records import Channel, File, Json, Message, User, View
from bot.playground.schema import SLOTS, choices, elements, state_of
from bot.playground.site import Site


class Viewer:
    """One person's screen."""

    def __init__(self, user_id: str, site: Site) -> None:
        self.id = user_id
        self._site = site
        self._space = site.workspace
        self._courier = site.courier

    @property
    def user(self) -> User:
        """Return who this is."""
        return self._space.users[self.id]

    @property
    def is_outsider(self) -> bool:
        """Whether they belong to another workspace than the app."""
        return not self.user.belongs_to(self._space.team_id)

    @property
    def has_commands(self) -> bool:
        """Whether they have commands and shortcuts; a guest in one channel has none."""
        return not self.is_outsider and not self.user.is_ultra_restricted

    def messages(self, channel: str) -> list[Message]:
        """Return what this person sees in a channel, in time order."""
        return self._space.visible_to(self.id, channel)

    def direct_messages(self) -> list[Message]:
        """Return the direct messages with the bot."""
        return self.messages(self._space.direct_channel(self.id).id)

    @property
    def view(self) -> Json | None:
        """Return the modal on top, with what is filled in, or None."""
        with self._space.look():
            stack = self._space.stack(self.id)
            return self._space.view_json(stack[-1]) if stack else None

    @property
    def view_errors(self) -> dict[str, str]:
        """Return the errors shown in the modal on top, by block id."""
        with self._space.look():
            stack = self._space.stack(self.id)
            return dict(stack[-1].errors) if stack else {}

    @property
    def home(self) -> Json | None:
        """Return the Home tab, or None before the bot published one."""
        with self._space.look():
            home = self._space.homes.get(self.id)
            return self._space.view_json(home) if home else None

    def channels(self) -> list[Channel]:
        """Return the channels this person is in, without direct messages."""
        with self._space.look():
            known = self._space.channels.values()
            return [c for c in known if self.id in c.members and not c.is_im]

    def canvases(self) -> list[Json]:
        """Return the canvases this person has access to."""
        with self._space.look():
            mine = {c.id for c in self.channels()} | {self.id}
            every = self._space.canvases.values()
            return [dict(c) for c in every if c["access"].keys() & mine]

    def download(self, file: File) -> bytes:
        """Return the bytes of a file shared with this person.

        Raises:
            CannotError: when it is not.
        """
        with self._space.look():
            places = [self._space.channels[c] for c in file.channels]
            if not any(self.id in place.members for place in places):
                raise CannotError(f"{file.name} is not shared with {self.user.name}")
            return file.data

    def _place(self, channel: str | None) -> Channel:
        if channel is None:
            return self._space.direct_channel(self.id)
        place = self._space.channels.get(channel)
        if place is None or self.id not in place.members:
            raise CannotError(f"{self.user.name} is not in channel {channel}")
        if place.archived:
            raise CannotError(f"channel {channel} is archived")
        return place

    def _message(self, channel: str, ts: str) -> Message:
        found = self._space.find_message(channel, ts, reader=self.id)
        if found is None:
            raise CannotError(f"there is no message {ts} in {channel} any more")
        return found


Target = Message | Json  # a message, or a modal or Home tab as its JSON
Pressable = tuple[Json, Json, Json | None]  # block, element, entry of a menu


class Hands(Viewer):
    """One person's mouse and keyboard, on what the bot has shown.

    Everything waits until the bot has acknowledged, at most the time Slack allows.
    What Slack's client would not let a person do raises `CannotError`.
    """

    def __init__(self, user_id: str, site: Site) -> None:
        super().__init__(user_id, site)
        # What is chosen in messages; modals and Home tabs keep theirs themselves.
        self._chosen: dict[str, dict[str, dict[str, Json]]] = {}
        # What the bot suggested for a menu, by block id and action id.
        self._suggested: dict[tuple[str, str], list[Json]] = {}

    def press(
        self,
        target: Target,
        what: str,
        *,
        value: str | None = None,
        block_id: str | None = None,
        confirm: bool = True,
    ) -> Outcome:
        """Press a button, or an entry of an overflow menu, by text or action id.

        `value` and `block_id` tell buttons of the same name apart; `confirm` is
        the answer to the question that some buttons ask first.
        """
        there = list(_pressable(target))
        found = [
            (block, element, option)
            for block, element, option in there
            if what in (element["action_id"], _caption(element, option))
            and value in (None, (option or element).get("value"))
            and block_id in (None, block["block_id"])
        ]
        if len(found) != 1:
            known = [_caption(element, option) for _block, element, option in there]
            raise CannotError(f"{len(found)} things called {what!r} among {known}")
        block, element, option = found[0]
        if element.get("confirm") and not confirm:
            return Outcome(ok=True)
        keys = ("type", "action_id", "text", "value", "style")
        action = {key: element[key] for key in keys if key in element}
        return self._act(
            target, block, action | ({"selected_option": option} if option else {})
        )

    def choose(self, target: Target, what: forms.Name, value: Any) -> Outcome:
        """Change a menu, date or other element of a message, modal or Home tab."""
        block, element = forms.find_field(blocks_of(target), what)
        state = self._keep(target, block, element, value)
        if block["type"] == "input" and not block.get("dispatch_action"):
            return Outcome(ok=True)
        return self._act(target, block, {"action_id": element["action_id"], **state})

    def chosen(self, target: Target) -> dict[str, dict[str, Json]]:
        """Return what this person has chosen or typed, by block and action id."""
        if isinstance(target, Message):
            return copy.deepcopy(self._state(target))
        return dict(target["state"]["values"])

    def enter(self, target: Target, what: forms.Name, value: Any) -> None:
        """Enter a value of which the bot hears only with the next press or submit.

        So does Slack with what is typed while the cursor is still in its field. An
        option that the bot suggested before can be given whole.
        """
        block, element = forms.find_field(blocks_of(target), what)
        self._keep(target, block, element, value)

    def fill(self, values: Mapping[str, Any], *, target: Target | None = None) -> None:
        """Enter values by label, block id or action id; in the modal by default.

        Raises:
            CannotError: for a field or option that is not there, or too long text.
        """
        for name, value in values.items():
            # Looked up anew each time: the bot may change the modal after a choice.
            self.choose(self._modal() if target is None else target, name, value)

    def options(
        self, block_id: forms.Name, query: str, *, target: Target | None = None
    ) -> list[Json]:
        """Return what the bot suggests while this person types into a menu."""
        where = self._modal() if target is None else target
        block, element = forms.find_field(blocks_of(where), block_id)
        return self._suggest(where, block, element, query)

    def submit(self) -> Outcome:
        """Press the submit button of the modal on top."""
        view = self._top()
        if view.body.get("submit") is None:
            raise CannotError("this modal has no submit button")
        missing = forms.unfinished(view)
        with self._space.change():
            view.errors = missing
        if missing:
            return Outcome(ok=False, error="unfinished_form", errors=missing)
        payload = payloads.view_submission(self._site, self.user, view)
        delivery = self._courier.interact(INTERACTIVE, payload)
        if not delivery.acked:
            return outcome(delivery, text=TROUBLE)
        try:
            errors = apply_answer(self._site, view, delivery.answer or {})
        except SlackError as error:
            self._site.complaints.append(f"view_submission: {error}")
            return Outcome(ok=False, error=error.error, text=TROUBLE)
        return outcome(delivery, errors=errors)

    def close_view(self, *, everything: bool = False) -> Outcome:
        """Press Cancel, or the cross that closes all modals at once."""
        top = self._top()
        everything = everything or bool(top.body.get("clear_on_close"))
        closing = self._space.stack(self.id)[::-1] if everything else [top]
        result = Outcome(ok=True)
        for view in closing:
            self._space.close(view)
            if view.body.get("notify_on_close"):
                closed = partial(payloads.view_closed, self._site, self.user)
                result = self._interact(closed(view, is_cleared=everything))
        return result

    def _interact(self, payload: Json) -> Outcome:
        return outcome(self._courier.interact(INTERACTIVE, payload))

    def _act(self, target: Target, block: Json, action: Json) -> Outcome:
        action["block_id"] = block["block_id"]
        action["action_ts"] = self._space.new_ts()
        if isinstance(target, Message):
            message = self._message(target.channel, target.ts)
            payload = payloads.message_action(self._site, self.user, message, action)
            payload["state"] = {"values": self._state(message)}
        else:
            view = self._live(target)
            payload = payloads.view_action(self._site, self.user, view, action)
        return self._interact(payload)

    def _keep(self, target: Target, block: Json, element: Json, given: Any) -> Json:
        block_id, action_id = block["block_id"], element["action_id"]
        suggest = partial(self._on_offer, target, block, element)
        state = forms.entered(self._space, element, given, suggest=suggest)
        with self._space.change():
            if isinstance(target, Message):
                self._state(target)[block_id][action_id] = state
            else:
                view = self._live(target)
                # The page sends the whole form each time: only a change is an answer.
                if view.values[block_id][action_id] != state:
                    view.values[block_id][action_id] = state
                    view.errors.pop(block_id, None)
        return state

    def _state(self, message: Message) -> dict[str, dict[str, Json]]:
        before = self._chosen.get(message.ts)
        state = self._chosen[message.ts] = state_of(message.blocks, before)
        return state

    def _suggest(
        self, target: Target, block: Json, element: Json, query: str
    ) -> list[Json]:
        if len(query) < element.get("min_query_length", 3):
            raise CannotError("Slack asks the app only after more characters")
        where = (
            self._message(target.channel, target.ts)
            if isinstance(target, Message)
            else self._live(target)
        )
        ids = (block["block_id"], element["action_id"])
        payload = payloads.suggestion(
            self._site, self.user, where, ids=ids, value=query
        )
        delivery = self._courier.interact(INTERACTIVE, payload)
        try:
            options = checks.check_options(delivery.answer)
        except SlackError as error:
            self._site.complaints.append(f"block_suggestion: {error}")
            return []
        self._suggested[ids] = [*self._suggested.get(ids, ()), *options]
        return options

    def _on_offer(
        self, target: Target, block: Json, element: Json, wanted: Any
    ) -> list[Json]:
        if not isinstance(wanted, dict):
            return self._suggest(target, block, element, str(wanted))
        # A whole option was shown before: by the bot's answer, or from the start.
        shown = self._suggested.get((block["block_id"], element["action_id"]), [])
        start = [element.get("initial_option"), *element.get("initial_options", ())]
        return [*shown, *filter(None, start)]

    def _top(self) -> View:
        stack = self._space.stack(self.id)
        if not stack:
            raise CannotError("no modal is open")
        return stack[-1]

    def _modal(self) -> Json:
        view = self._top()
        return view.body | {"id": view.id}

    def _live(self, shown: Json) -> View:
        view = self._space.find_view(view_id=shown["id"])
        if view is None or view.user != self.id:
            raise CannotError("that view is closed")
        return view


def blocks_of(target: Target) -> list[Json]:
    """Return the blocks of a message or a view."""
    return target.blocks if isinstance(target, Message) else target["blocks"]


def _pressable(target: Target) -> Iterator[Pressable]:
    for block, element in elements(blocks_of(target)):
        if element["type"] == "overflow":
            yield from ((block, element, option) for option in choices(element))
        elif element["type"] not in SLOTS:
            yield block, element, None


def _caption(element: Json, option: Json | None) -> str:
    text = (option or element).get("text") or {}
    return str(text.get("text", ""))
