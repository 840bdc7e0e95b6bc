"""Render form elements as native browser controls, and parse their values."""

import itertools
import json
from collections.abc import Callable, Iterable
from datetime import datetime, tzinfo
from typing import Any, NamedTuple

from bot.playground.models import Json
from bot.playground.page.surface import Attributes, SurfaceElement
from bot.playground.page.text import Child, Tree, button, el, icon, plain, text
from bot.playground.people import ClientRefusalError, typing
from bot.playground.schema import TYPED, choices

_SEARCH_THRESHOLD = 8  # longer lists get a search box
_FILES = 10  # default max_files of a file_input
_QUERY = 3  # default min_query_length of an external menu
_INDEXED_TYPES = {"static_select", "multi_static_select", "radio_buttons", "checkboxes"}
# A native number input would silently discard invalid text.
_INPUTS = {"email_text_input": "email", "url_text_input": "url"}
_PICKERS = {
    "datepicker": "date",
    "timepicker": "time",
    "datetimepicker": "datetime-local",
}


class ControlOption(NamedTuple):
    """A selectable option; `raw` is the value that the browser sends."""

    raw: str
    label: str
    chosen: bool
    shown: Child = None
    more: Child = None


ControlGroups = list[
    tuple[str, list[ControlOption]]
]  # options by heading, which may be empty


def draw(entry: SurfaceElement) -> list[Tree]:
    """Render a form element's control, without its label."""
    menu = _checklist if entry.kind.startswith("multi_") else _select
    return list(_RENDERERS.get(entry.kind, menu)(entry))


def is_group(kind: str) -> bool:
    """Return whether an element type renders as several controls."""
    several = kind.startswith("multi_") and kind != "multi_external_select"
    return several or kind in {"radio_buttons", "checkboxes"}


def parse_value(element: Json, raw: Any, *, zone: tzinfo) -> Any:
    """Convert the browser's `raw` value into the value that the user enters.

    Static options arrive as list indices, and date-times in the user's time zone.
    External menus send whole options.
    """
    kind = element["type"]
    if raw in (None, "", []):
        return None
    if isinstance(raw, list):
        return [parse_value(element, item, zone=zone) for item in raw]
    if isinstance(raw, str) and kind in _INDEXED_TYPES:
        options = choices(element)
        if not raw.isdecimal() or int(raw) >= len(options):
            raise ClientRefusalError("that option doesn't exist")
        return options[int(raw)]
    if isinstance(raw, str) and kind == "datetimepicker":
        try:
            return int(datetime.fromisoformat(raw).replace(tzinfo=zone).timestamp())
        except ValueError:
            raise ClientRefusalError("that isn't a valid date and time") from None
    return raw


# Text


def _text_input(entry: SurfaceElement) -> Iterable[Tree]:
    longest = entry.element.get("max_length")
    value = entry.value or ""
    counter = f"{entry.id}:count" if longest else None
    described = " ".join(filter(None, (entry.described, counter)))
    common = entry.alone() | {
        "aria_describedby": described or None,
        "placeholder": _placeholder(entry),
        "dir": "auto",
        "maxlength": longest,
        "data_live": _typing(entry),
        "data_counter": counter,
        "data_confirm": confirmation(entry),
    }
    if entry.kind == "number_input":
        is_decimal = entry.element.get("is_decimal_allowed")
        common["inputmode"] = "decimal" if is_decimal else "numeric"
    if entry.element.get("multiline"):
        yield el("textarea", value, rows=3, **common)
    else:
        yield el("input", type=_INPUTS.get(entry.kind, "text"), value=value, **common)
    if longest:
        length = len(value.encode("utf-16-le")) // 2  # UTF-16 units, as in browsers
        yield el("span", f"{length}/{longest}", id=counter, class_="counter")


def _typing(entry: SurfaceElement) -> str | None:
    if not entry.live:
        return None
    config = entry.element.get("dispatch_action_config") or {}
    when = config.get("trigger_actions_on") or ()
    return "character" if "on_character_entered" in when else "enter"


def _rich_text(entry: SurfaceElement) -> Iterable[Tree]:
    text = typing.to_markup(entry.value) or None
    return [el("textarea", text, rows=4, dir="auto", **entry.alone())]


# Menus, dates and times


def _select(entry: SurfaceElement) -> Iterable[Tree]:
    parts = [el("option", _placeholder(entry) or "Choose an option", value="")]
    for label, options in _option_groups(entry):
        nodes = [el("option", o.label, value=o.raw, selected=o.chosen) for o in options]
        parts += [el("optgroup", nodes, label=label)] if label else nodes
    yield el("select", parts, **entry.alone(), **_live(entry))


def _picker(entry: SurfaceElement) -> Iterable[Tree]:
    value, kind = entry.value, _PICKERS[entry.kind]
    if value is not None and kind == "datetime-local":
        value = f"{entry.surface.reader.moment(value):%Y-%m-%dT%H:%M}"
    yield el("input", type=kind, value=value, **entry.alone(), **_live(entry))


def _live(entry: SurfaceElement) -> Attributes:
    return {
        "data_live": "change" if entry.live else None,
        "data_confirm": confirmation(entry),
    }


# Multi-selects, checkboxes and radio buttons


def _checkboxes(entry: SurfaceElement) -> Iterable[Tree]:
    places = itertools.count()

    def tick(option: ControlOption) -> Tree:
        box = el(
            "input",
            type="radio" if entry.kind == "radio_buttons" else "checkbox",
            id=f"{entry.id}:{next(places)}",
            name=entry.id,
            value=option.raw,
            checked=option.chosen,
            **entry.attributes(),
            **_live(entry),
        )
        more = el("small", option.more) if option.more else None
        words = el("span", option.shown or option.label, more)
        return el("label", box, words, class_="tick")

    for label, options in _option_groups(entry):
        rows = [tick(option) for option in options]
        if label:
            heading = el("p", label, class_="group")
            rows = [el("div", heading, rows, role="group", aria_label=label)]
        yield from rows


def _checklist(entry: SurfaceElement) -> Iterable[Tree]:
    is_long = (
        sum(len(options) for _label, options in _option_groups(entry))
        > _SEARCH_THRESHOLD
    )
    label = f"Search in {entry.name}"
    search = el("input", type="search", aria_label=label, placeholder="Search")
    yield el(
        "details",
        el("summary", id=entry.id, aria_describedby=entry.described),
        el("div", search if is_long else None, _checkboxes(entry), class_="ticks"),
        class_="checklist",
        data_most=entry.element.get("max_selected_items"),
        data_nothing=_placeholder(entry) or "Choose options",
    )


def _option_groups(entry: SurfaceElement) -> ControlGroups:
    """Return the users, channels or consecutively indexed options on offer."""
    element, reader = entry.element, entry.surface.reader
    if entry.kind not in _INDEXED_TYPES:
        by_type = {"users": reader.people, "channels": reader.channels}
        names = by_type.get(entry.kind.split("_")[-2], reader.places)
        return [
            (
                "",
                [
                    ControlOption(i, name, i in entry.chosen)
                    for i, name in names.items()
                ],
            )
        ]
    indices = itertools.count()

    def option(given: Json) -> ControlOption:
        return ControlOption(
            raw=str(next(indices)),
            label=str(given["text"]["text"]),
            chosen=given in entry.chosen,
            shown=text(given["text"], reader),
            more=text(given.get("description"), reader),
        )

    return [
        (plain(part.get("label")), [option(given) for given in part["options"]])
        for part in [element, *element.get("option_groups", ())]
        if part.get("options")
    ]


# External menus and files


def _external(entry: SurfaceElement) -> Iterable[Tree]:
    least = entry.element.get("min_query_length", _QUERY)
    many = entry.kind.startswith("multi_")
    yield _chosen(
        (plain(o["text"]), entry.act("choose", **({"drop": o} if many else {})))
        for o in entry.chosen
    )
    yield el(
        "input",
        type="search",
        autocomplete="off",
        data_query=least,
        data_confirm=confirmation(entry),
        placeholder=_placeholder(entry),
        **entry.alone(),
    )
    hint = f"Type at least {least} characters to search." if least else ""
    yield el("p", hint, id=f"{entry.id}:status", role="status", class_="quiet")
    yield el("div", id=f"{entry.id}:results", class_="results")


def suggestions(entry: SurfaceElement, options: list[Json]) -> list[Tree]:
    """Render the bot's suggestions as buttons."""
    key = "add" if entry.kind.startswith("multi_") else "value"
    ask = confirmation(entry)
    return [
        button(plain(o["text"]), entry.act("choose", **{key: o}), data_confirm=ask)
        for o in options
    ]


def changed(entry: SurfaceElement, body: Json) -> Any:
    """Apply an add or remove click to the current selection.

    Sending only the change makes two quick clicks both count, even from a stale page.
    """
    option = body.get("add") or body.get("drop")
    if option is None:
        return body.get("value")
    rest = [other for other in entry.chosen if other != option]
    return [*rest, option] if "add" in body else rest


def _files(entry: SurfaceElement) -> Iterable[Tree]:
    kept = [{"id": file["id"]} for file in entry.chosen]
    kinds = entry.element.get("filetypes") or ()
    yield el(
        "input",
        type="file",
        multiple=entry.element.get("max_files", _FILES) > 1,
        accept=",".join(f".{kind}" for kind in kinds) or None,
        data_attach=json.dumps(kept),
        **entry.alone(),
    )
    yield _chosen(
        (
            file["name"],
            entry.act("attach", files=[k for k in kept if k["id"] != file["id"]]),
        )
        for file in entry.chosen
    )


def _chosen(things: Iterable[tuple[str, str]]) -> Tree:
    lines = (
        el("li", el("bdi", name), button(icon("✕"), act, aria_label=f"Remove {name}"))
        for name, act in things
    )
    return el("ul", lines, class_="chosen")


# Shared helpers


def confirmation(entry: SurfaceElement) -> str | None:
    """Return an element's confirmation dialog as JSON, if it has one."""
    confirm = entry.element.get("confirm")
    if not confirm:
        return None
    title = plain(confirm.get("title")) or "Are you sure?"
    style = confirm.get("style", "primary")
    yes, no = (
        plain(confirm.get("confirm")) or "Yes",
        plain(confirm.get("deny")) or "Cancel",
    )
    form = el(
        "form",
        el("header", el("h2", title, id="confirm-title", dir="auto")),
        el("div", text(confirm["text"], entry.surface.reader), class_="body text"),
        el(
            "footer",
            el("button", no, class_="button", value="no"),
            el("button", yes, class_=f"button {style}", value="yes"),
        ),
        method="dialog",
    )
    return json.dumps(form)


def _placeholder(entry: SurfaceElement) -> str | None:
    return plain(entry.element.get("placeholder")) or None


# All other types are rendered as menus.
_RENDERERS: dict[str, Callable[[SurfaceElement], Iterable[Tree]]] = {
    **dict.fromkeys(TYPED, _text_input),
    **dict.fromkeys(_PICKERS, _picker),
    "rich_text_input": _rich_text,
    "external_select": _external,
    "multi_external_select": _external,
    "radio_buttons": _checkboxes,
    "checkboxes": _checkboxes,
    "file_input": _files,
}
