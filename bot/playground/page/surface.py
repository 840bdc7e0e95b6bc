"""A surface that holds blocks, and an interactive element on it."""

import json
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import quote

from bot.playground.models import Json
from bot.playground.page.context import RenderContext
from bot.playground.page.text import plain, text, text_content
from bot.playground.schema import SLOTS

Attributes = dict[str, str | int | bool | None]


@dataclass(frozen=True, slots=True, kw_only=True)
class Surface:
    """A message, modal or Home tab, with its values and errors."""

    prefix: str  # keeps DOM ids unique
    ctx: RenderContext
    values: Mapping[str, Mapping[str, Json]] = field(default_factory=dict)
    errors: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class SurfaceElement:
    """One interactive element."""

    block: Json
    element: Json
    surface: Surface

    @property
    def kind(self) -> str:
        """The element's type."""
        return str(self.element["type"])

    @property
    def id(self) -> str:
        """A DOM id that is safe in `for` and `aria-describedby`."""
        parts = (self.surface.prefix, self.block["block_id"], self.element["action_id"])
        return ":".join(quote(part, safe="") for part in parts)

    @property
    def value(self) -> Any:
        """The current value."""
        slot = SLOTS[self.kind]
        block_values = self.surface.values.get(self.block["block_id"], {})
        state = block_values.get(self.element["action_id"])
        if state is None:
            return self.element.get(slot.initial, slot.empty)
        return state[slot.key]

    @property
    def selection(self) -> list[Any]:
        """The current value as a list."""
        value = self.value
        if value is None:
            return []
        return value if isinstance(value, list) else [value]

    @property
    def in_form(self) -> bool:
        """Whether the element is in an input block."""
        return bool(self.block["type"] == "input")

    @property
    def is_live(self) -> bool:
        """Whether each change is sent to the bot, not only the submitted form."""
        return not self.in_form or bool(self.block.get("dispatch_action"))

    @property
    def error(self) -> str | None:
        """The element's validation error, if any."""
        return self.surface.errors.get(self.block["block_id"])

    @property
    def name(self) -> str:
        """The accessible name."""
        return (
            plain(self.block.get("label"))
            or plain(self.element.get("placeholder"))
            or text_content(text(self.block.get("text"), self.surface.ctx))
            or "Select"
        )

    @property
    def described_by(self) -> str | None:
        """The ids of its hint and its error."""
        parts = {"hint": self.block.get("hint"), "error": self.error}
        return " ".join(f"{self.id}:{part}" for part in parts if parts[part]) or None

    def action_json(self, verb: str, **fields: Any) -> str:
        """Return the JSON that the page sends when the element is used."""
        return json.dumps({"verb": verb} | self.ids | fields)

    @property
    def ids(self) -> Json:
        """The block id and action id."""
        action_id = self.element["action_id"]
        return {"block_id": self.block["block_id"], "action_id": action_id}

    def attributes(self) -> Attributes:
        """Return the attributes for each of the element's controls."""
        return {
            "data_field": json.dumps(self.ids),
            "aria_describedby": self.described_by,
            "aria_invalid": "true" if self.error else None,
        }

    def single_attributes(self) -> Attributes:
        """Return the attributes for an element that has a single control."""
        is_required = self.in_form and not self.block.get("optional")
        return self.attributes() | {
            "id": self.id,
            "aria_label": None if self.in_form else self.name,
            "aria_required": "true" if is_required else None,
        }
