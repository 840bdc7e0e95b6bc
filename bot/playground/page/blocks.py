"""Render Block Kit views and blocks as element trees for the page.

https://docs.slack.dev/reference/block-kit/blocks
"""

import json
from collections.abc import Callable, Iterable

from bot.playground.models import Json
from bot.playground.page import fields, text
from bot.playground.page.context import RenderContext
from bot.playground.page.surface import Surface, SurfaceElement
from bot.playground.page.text import Child, Tree, button, el, icon, paragraph, plain
from bot.playground.schema import SLOTS


def draw(blocks: Iterable[Json], surface: Surface) -> list[Tree]:
    """Render the blocks of a message, modal or Home tab."""
    return [_block(block, surface) for block in blocks]


def home(view: Json, reader: RenderContext) -> Json:
    """Render a Home tab."""
    surface = Surface(prefix=view["id"], reader=reader, values=view["state"]["values"])
    drawn = el("div", draw(view["blocks"], surface), data_target=_target(view))
    return {"id": view["id"], "tree": drawn}


def modal(
    view: Json, reader: RenderContext, *, errors: dict[str, str], depth: int
) -> Json:
    """Render the top modal of a stack that is `depth` deep."""
    surface = Surface(
        prefix=view["id"], reader=reader, values=view["state"]["values"], errors=errors
    )
    title = el("h2", plain(view["title"]), id="modal-title", tabindex=-1, dir="auto")
    close = json.dumps({"verb": "close", "all": True})
    cross = button(icon("✕"), close, aria_label="Close all" if depth > 1 else "Close")
    drawn = el(
        "form",
        el("header", title, cross),
        el("div", draw(view["blocks"], surface), class_="body"),
        el("p", class_="error", id="modal-trouble", role="alert"),
        _footer(view),
        novalidate=True,
        data_target=_target(view),
    )
    entries = (
        SurfaceElement(b, b.get("element") or {}, surface) for b in view["blocks"]
    )
    focus = next((e.id for e in entries if e.element.get("focus_on_load")), "")
    return {"id": view["id"], "tree": drawn, "focus": focus}


def _target(view: Json) -> str:
    return json.dumps({"view": view["id"]})


def _footer(view: Json) -> Tree:
    submit = plain(view["submit"])
    words = plain(view["close"]) or ("Cancel" if submit else "Close")
    act = json.dumps({"verb": "close", "all": False})
    close = button(words, act, class_="button", id="back")
    style = "button primary"
    send = el("button", type="submit", class_=style, id="submit", data_words=submit)
    return el("footer", close, send if submit else None)


def menu(label: str, entries: Iterable[Tree], *, id_: str) -> Tree:
    """Render an overflow menu."""
    dots = el("summary", icon("⋯"), id=id_, aria_label=label, title=label)
    return el("details", dots, el("div", entries, class_="entries"), class_="menu")


def _block(block: Json, surface: Surface) -> Tree:
    render = _BLOCKS.get(block["type"])
    if render is None:
        return el("div", _unknown(block["type"]), class_="block")
    return el("div", render(block, surface), class_=f"block {block['type']}")


def _unknown(kind: str) -> Tree:
    message = f"This demo can't display “{kind}”, but Slack can."
    return el("p", message, class_="unknown")


def _text_paragraph(text_object: Json, surface: Surface) -> Tree:
    return paragraph(text.text(text_object, surface.reader))


def _section(block: Json, surface: Surface) -> Child:
    columns = [_text_paragraph(part, surface) for part in block.get("fields") or ()]
    fields_ = el("div", *columns, class_="columns") if columns else None
    text_object = block.get("text")
    own = _text_paragraph(text_object, surface) if text_object else None
    parts: list[Tree] = [el("div", own, fields_, class_="words")]
    if accessory := block.get("accessory"):
        parts.append(el("div", _control(block, accessory, surface), class_="accessory"))
    return parts


def _context(block: Json, surface: Surface) -> Child:
    return [
        _image_placeholder(part)
        if part["type"] == "image"
        else _text_paragraph(part, surface)
        for part in block["elements"]
    ]


def _image(block: Json, surface: Surface) -> Child:
    title = [_text_paragraph(block["title"], surface)] if block.get("title") else []
    return [*title, _image_placeholder(block)]


def _image_placeholder(image: Json) -> Tree:
    # Images are hosted by third parties, so only their alt text is shown.
    alt = image["alt_text"]
    return el("span", f"Image: {alt}", class_="picture", role="img", aria_label=alt)


def _table(block: Json, surface: Surface) -> Child:
    settings = block.get("column_settings") or []

    def cell(row: int, column: int, value: Json) -> Tree:
        align = (settings[column] or {}).get("align") if column < len(settings) else ""
        rich = value["type"] == "rich_text"
        content = text.rich_text(value, surface.reader) if rich else str(value["text"])
        scope = None if row else "col"
        return el("td" if row else "th", content, scope=scope, class_=align, dir="auto")

    rows = (
        el("tr", (cell(row, column, value) for column, value in enumerate(values)))
        for row, values in enumerate(block["rows"])
    )
    table = el("table", rows)
    return el(
        "div", table, class_="wide", role="region", aria_label="Table", tabindex=0
    )


def _input(block: Json, surface: Surface) -> Child:
    """Render an input with its label, hint and error linked for accessibility."""
    element = block["element"]
    if element["type"] not in SLOTS:
        return _unknown(element["type"])
    entry = SurfaceElement(block, element, surface)
    optional = el("span", " (optional)", class_="quiet")
    name = plain(block["label"]), optional if block.get("optional") else None
    hint, error = block.get("hint"), entry.error
    parts: list[Child] = [
        fields.draw(entry),
        el("p", plain(hint), id=f"{entry.id}:hint", class_="hint") if hint else None,
        el("p", error, id=f"{entry.id}:error", class_="error") if error else None,
    ]
    style = "field wrong" if error else "field"
    if fields.is_group(entry.kind):
        legend = el("legend", *name)
        described = entry.described
        return el("fieldset", legend, *parts, class_=style, aria_describedby=described)
    return el(
        "div", el("label", *name, for_=entry.id), *parts, class_=style, dir="auto"
    )


def _control(block: Json, element: Json, surface: Surface) -> Tree:
    """Render an element of a section or actions block."""
    if element["type"] == "image":
        return _image_placeholder(element)
    entry = SurfaceElement(block, element, surface)
    if pressed := _PRESSED.get(entry.kind):
        return pressed(entry)
    if entry.kind not in SLOTS:
        return _unknown(entry.kind)
    if fields.is_group(entry.kind):
        drawn = fields.draw(entry)
        return el("fieldset", drawn, class_="control", aria_label=entry.name)
    return el("div", fields.draw(entry), class_="control")


def _button(entry: SurfaceElement) -> Tree:
    element = entry.element
    url = element.get("url")
    words = plain(element["text"])
    node = text.link(url, words) if url else el("button", words)
    more = el(
        node.tag,
        type=None if url else "button",
        id=entry.id,
        class_=f"button {element.get('style', '')}".strip(),
        aria_label=element.get("accessibility_label"),
        data_act=entry.act("press", value=element.get("value")),
        data_confirm=fields.confirmation(entry),
    )
    return node._replace(attributes=node.attributes | more.attributes)


def _overflow(entry: SurfaceElement) -> Tree:
    ask = fields.confirmation(entry)
    entries = [
        button(plain(o["text"]), entry.act("press", value=o["value"]), data_confirm=ask)
        for o in entry.element["options"]
    ]
    return menu(f"More: {entry.name}", entries, id_=entry.id)


_PRESSED = {"button": _button, "overflow": _overflow}
_BLOCKS: dict[str, Callable[[Json, Surface], Child]] = {
    "header": lambda block, _on: el("h3", plain(block["text"]), dir="auto"),
    "section": _section,
    "context": _context,
    "divider": lambda _block, _on: el("hr"),
    "actions": lambda block, on: [_control(block, e, on) for e in block["elements"]],
    "input": _input,
    "rich_text": lambda block, on: paragraph(text.rich_text(block, on.reader)),
    "image": _image,
    "markdown": lambda block, _on: paragraph(block["text"]),
    "alert": lambda block, on: _text_paragraph(block["text"], on),
    "table": _table,
}
