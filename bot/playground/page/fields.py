"""Render form elements as native browser controls, and parse their values."""

import itertools
import json
from collections.abc import Callable, Iterable
from datetime import datetime, tzinfo
from typing import Any, NamedTuple

from bot.playground.models import Json
from bot.playground.page.surface import Attributes, SurfaceElement
from bot.playground.page.text import Child, Tree, button, el, icon, plain, text
from bot.playground.people import ClientRefusalError, markup
from bot.playground.schema import TEXT_INPUTS, choices

_SEARCH_THRESHOLD = 8  # longer lists get a search box
_MAX_FILES = 10  # default max_files of a file_input
_MIN_QUERY_LENGTH = 3  # default min_query_length of an external menu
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
    is_selected: bool
    content: Child = None
    description: Child = None


# Options by heading, which may be empty.
ControlGroups = list[tuple[str, list[ControlOption]]]


def draw(widget: SurfaceElement) -> list[Tree]:
    """Render a form element's control, without its label."""
    menu = _checklist if widget.kind.startswith("multi_") else _select
    return list(_RENDERERS.get(widget.kind, menu)(widget))


def is_group(kind: str) -> bool:
    """Return whether an element type renders as several controls."""
    is_multi = kind.startswith("multi_") and kind != "multi_external_select"
    return is_multi or kind in {"radio_buttons", "checkboxes"}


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


def _text_input(widget: SurfaceElement) -> Iterable[Tree]:
    max_length = widget.element.get("max_length")
    value = widget.value or ""
    counter = f"{widget.id}:count" if max_length else None
    described_by = " ".join(filter(None, (widget.described_by, counter)))
    common = widget.single_attributes() | {
        "aria_describedby": described_by or None,
        "placeholder": _placeholder(widget),
        "dir": "auto",
        "maxlength": max_length,
        "data_live": _dispatch_trigger(widget),
        "data_counter": counter,
        "data_confirm": confirmation(widget),
    }
    if widget.kind == "number_input":
        is_decimal = widget.element.get("is_decimal_allowed")
        common["inputmode"] = "decimal" if is_decimal else "numeric"
    if widget.element.get("multiline"):
        yield el("textarea", value, rows=3, **common)
    else:
        yield el("input", type=_INPUTS.get(widget.kind, "text"), value=value, **common)
    if max_length:
        length = len(value.encode("utf-16-le")) // 2  # UTF-16 units, as in browsers
        yield el("span", f"{length}/{max_length}", id=counter, class_="counter")


def _dispatch_trigger(widget: SurfaceElement) -> str | None:
    if not widget.is_live:
        return None
    config = widget.element.get("dispatch_action_config") or {}
    triggers = config.get("trigger_actions_on") or ()
    return "character" if "on_character_entered" in triggers else "enter"


def _rich_text(widget: SurfaceElement) -> Iterable[Tree]:
    text = markup.to_markup(widget.value) or None
    return [
        el(
            "textarea",
            text,
            rows=4,
            dir="auto",
            placeholder=_placeholder(widget),
            data_live=_dispatch_trigger(widget),
            **widget.single_attributes(),
        )
    ]


# Menus, dates and times


def _select(widget: SurfaceElement) -> Iterable[Tree]:
    parts = [el("option", _placeholder(widget) or "Choose an option", value="")]
    for label, options in _option_groups(widget):
        nodes = [
            el("option", o.label, value=o.raw, selected=o.is_selected) for o in options
        ]
        parts += [el("optgroup", nodes, label=label)] if label else nodes
    yield el("select", parts, **widget.single_attributes(), **_live_attributes(widget))


def _picker(widget: SurfaceElement) -> Iterable[Tree]:
    value = widget.value
    kind = _PICKERS[widget.kind]
    if value is not None and kind == "datetime-local":
        value = f"{widget.surface.ctx.local_time(value):%Y-%m-%dT%H:%M}"
    yield el(
        "input",
        type=kind,
        value=value,
        **widget.single_attributes(),
        **_live_attributes(widget),
    )


def _live_attributes(widget: SurfaceElement) -> Attributes:
    return {
        "data_live": "change" if widget.is_live else None,
        "data_confirm": confirmation(widget),
    }


# Multi-selects, checkboxes and radio buttons


def _checkboxes(widget: SurfaceElement) -> Iterable[Tree]:
    indices = itertools.count()

    def render_option(option: ControlOption) -> Tree:
        checkbox = el(
            "input",
            type="radio" if widget.kind == "radio_buttons" else "checkbox",
            id=f"{widget.id}:{next(indices)}",
            name=widget.id,
            value=option.raw,
            checked=option.is_selected,
            **widget.attributes(),
            **_live_attributes(widget),
        )
        description = el("small", option.description) if option.description else None
        caption = el("span", option.content or option.label, description)
        return el("label", checkbox, caption, class_="tick")

    for label, options in _option_groups(widget):
        rows = [render_option(option) for option in options]
        if label:
            heading = el("p", label, class_="group")
            rows = [el("div", heading, rows, role="group", aria_label=label)]
        yield from rows


def _checklist(widget: SurfaceElement) -> Iterable[Tree]:
    is_long = (
        sum(len(options) for _label, options in _option_groups(widget))
        > _SEARCH_THRESHOLD
    )
    label = f"Search in {widget.name}"
    search = el("input", type="search", aria_label=label, placeholder="Search")
    yield el(
        "details",
        el("summary", id=widget.id, aria_describedby=widget.described_by),
        el("div", search if is_long else None, _checkboxes(widget), class_="ticks"),
        class_="checklist",
        data_most=widget.element.get("max_selected_items"),
        data_nothing=_placeholder(widget) or "Choose options",
    )


def _option_groups(widget: SurfaceElement) -> ControlGroups:
    """Return the users, channels or consecutively indexed options on offer."""
    element = widget.element
    ctx = widget.surface.ctx
    if widget.kind not in _INDEXED_TYPES:
        by_type = {"users": ctx.people, "channels": ctx.channels}
        names = by_type.get(widget.kind.split("_")[-2], ctx.places)
        options = [
            ControlOption(i, name, i in widget.selection) for i, name in names.items()
        ]
        return [("", options)]
    indices = itertools.count()

    def option(source: Json) -> ControlOption:
        return ControlOption(
            raw=str(next(indices)),
            label=str(source["text"]["text"]),
            is_selected=source in widget.selection,
            content=text(source["text"], ctx),
            description=text(source.get("description"), ctx),
        )

    return [
        (plain(part.get("label")), [option(source) for source in part["options"]])
        for part in [element, *element.get("option_groups", ())]
        if part.get("options")
    ]


# External menus and files


def _external(widget: SurfaceElement) -> Iterable[Tree]:
    min_length = widget.element.get("min_query_length", _MIN_QUERY_LENGTH)
    is_multi = widget.kind.startswith("multi_")
    yield _selection_list(
        (
            plain(o["text"]),
            widget.action_json("choose", **({"drop": o} if is_multi else {})),
        )
        for o in widget.selection
    )
    yield el(
        "input",
        type="search",
        autocomplete="off",
        data_query=min_length,
        data_confirm=confirmation(widget),
        placeholder=_placeholder(widget),
        **widget.single_attributes(),
    )
    hint = f"Type at least {min_length} characters to search." if min_length else ""
    yield el("p", hint, id=f"{widget.id}:status", role="status", class_="quiet")
    yield el("div", id=f"{widget.id}:results", class_="results")


def suggestions(widget: SurfaceElement, options: list[Json]) -> list[Tree]:
    """Render the bot's suggestions as buttons."""
    key = "add" if widget.kind.startswith("multi_") else "value"
    confirm = confirmation(widget)
    return [
        button(
            plain(o["text"]),
            widget.action_json("choose", **{key: o}),
            data_confirm=confirm,
        )
        for o in options
    ]


def apply_change(widget: SurfaceElement, body: Json) -> Any:
    """Apply an add or remove click to the current selection.

    Sending only the change makes two quick clicks both count, even from a stale page.
    """
    option = body.get("add") or body.get("drop")
    if option is None:
        return body.get("value")
    rest = [other for other in widget.selection if other != option]
    return [*rest, option] if "add" in body else rest


def _files(widget: SurfaceElement) -> Iterable[Tree]:
    attached = [{"id": file["id"]} for file in widget.selection]
    kinds = widget.element.get("filetypes") or ()
    yield el(
        "input",
        type="file",
        multiple=widget.element.get("max_files", _MAX_FILES) > 1,
        accept=",".join(f".{kind}" for kind in kinds) or None,
        data_attach=json.dumps(attached),
        **widget.single_attributes(),
    )
    yield _selection_list(
        (
            file["name"],
            widget.action_json(
                "attach", files=[k for k in attached if k["id"] != file["id"]]
            ),
        )
        for file in widget.selection
    )


def _selection_list(items: Iterable[tuple[str, str]]) -> Tree:
    lines = (
        el(
            "li",
            el("bdi", name),
            button(icon("✕"), action, aria_label=f"Remove {name}"),
        )
        for name, action in items
    )
    return el("ul", lines, class_="chosen")


# Shared helpers


def confirmation(widget: SurfaceElement) -> str | None:
    """Return an element's confirmation dialog as JSON, if it has one."""
    confirm = widget.element.get("confirm")
    if not confirm:
        return None
    title = plain(confirm.get("title")) or "Are you sure?"
    style = confirm.get("style", "primary")
    yes = plain(confirm.get("confirm")) or "Yes"
    no = plain(confirm.get("deny")) or "Cancel"
    form = el(
        "form",
        el("header", el("h2", title, id="confirm-title", dir="auto")),
        el("div", text(confirm["text"], widget.surface.ctx), class_="body text"),
        el(
            "footer",
            el("button", no, class_="button", value="no"),
            el("button", yes, class_=f"button {style}", value="yes"),
        ),
        method="dialog",
    )
    return json.dumps(form)


def _placeholder(widget: SurfaceElement) -> str | None:
    return plain(widget.element.get("placeholder")) or None


# All other types are rendered as menus.
_RENDERERS: dict[str, Callable[[SurfaceElement], Iterable[Tree]]] = {
    **dict.fromkeys(TEXT_INPUTS, _text_input),
    **dict.fromkeys(_PICKERS, _picker),
    "rich_text_input": _rich_text,
    "external_select": _external,
    "multi_external_select": _external,
    "radio_buttons": _checkboxes,
    "checkboxes": _checkboxes,
    "file_input": _files,
}
