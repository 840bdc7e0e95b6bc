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


def home(view: Json, ctx: RenderContext) -> Json:
    """Render a Home tab."""
    surface = Surface(prefix=view["id"], ctx=ctx, values=view["state"]["values"])
    tree = el("div", draw(view["blocks"], surface), data_target=_target(view))
    return {"id": view["id"], "tree": tree}


def modal(
    view: Json, ctx: RenderContext, *, errors: dict[str, str], depth: int
) -> Json:
    """Render the top modal of a stack that is `depth` deep."""
    surface = Surface(
        prefix=view["id"], ctx=ctx, values=view["state"]["values"], errors=errors
    )
    title = el("h2", plain(view["title"]), id="modal-title", tabindex=-1, dir="auto")
    close = json.dumps({"verb": "close", "all": True})
    cross = button(icon("✕"), close, aria_label="Close all" if depth > 1 else "Close")
    tree = el(
        "form",
        el("header", title, cross),
        el("div", draw(view["blocks"], surface), class_="body"),
        el("p", class_="error", id="modal-trouble", role="alert"),
        _footer(view),
        novalidate=True,
        data_target=_target(view),
    )
    widgets = (
        SurfaceElement(b, b.get("element") or {}, surface) for b in view["blocks"]
    )
    focus = next(
        (widget.id for widget in widgets if widget.element.get("focus_on_load")), ""
    )
    return {"id": view["id"], "tree": tree, "focus": focus}


def _target(view: Json) -> str:
    return json.dumps({"view": view["id"]})


def _footer(view: Json) -> Tree:
    submit = plain(view["submit"])
    label = plain(view["close"]) or ("Cancel" if submit else "Close")
    action = json.dumps({"verb": "close", "all": False})
    close = button(label, action, class_="button", id="back")
    style = "button primary"
    send = el("button", type="submit", class_=style, id="submit", data_words=submit)
    return el("footer", close, send if submit else None)


def menu(label: str, entries: Iterable[Tree], *, id_: str) -> Tree:
    """Render an overflow menu."""
    dots = el("summary", icon("⋯"), id=id_, aria_label=label, title=label)
    return el("details", dots, el("div", entries, class_="entries"), class_="menu")


def _block(block: Json, surface: Surface) -> Tree:
    render = _BLOCK_RENDERERS.get(block["type"])
    if render is None:
        return el("div", _unknown(block["type"]), class_="block")
    return el("div", render(block, surface), class_=f"block {block['type']}")


def _unknown(kind: str) -> Tree:
    message = f"This demo can't display “{kind}”, but Slack can."
    return el("p", message, class_="unknown")


def _text_paragraph(text_object: Json, surface: Surface) -> Tree:
    return paragraph(text.text(text_object, surface.ctx))


def _section(block: Json, surface: Surface) -> Child:
    columns = [_text_paragraph(part, surface) for part in block.get("fields") or ()]
    fields_ = el("div", *columns, class_="columns") if columns else None
    text_object = block.get("text")
    body = _text_paragraph(text_object, surface) if text_object else None
    parts: list[Tree] = [el("div", body, fields_, class_="words")]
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
    settings = dict(enumerate(block.get("column_settings") or ()))

    def cell(row: int, column: int, value: Json) -> Tree:
        setting = settings.get(column) or {}
        rich = value["type"] == "rich_text"
        content = text.rich_text(value, surface.ctx) if rich else str(value["text"])
        scope = None if row else "col"
        return el(
            "td" if row else "th",
            content,
            scope=scope,
            class_=setting.get("align"),
            data_wrapped=setting.get("is_wrapped"),
            dir="auto",
        )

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
    widget = SurfaceElement(block, element, surface)
    optional = el("span", " (optional)", class_="quiet")
    name = plain(block["label"]), optional if block.get("optional") else None
    hint = block.get("hint")
    error = widget.error
    parts: list[Child] = [
        fields.draw(widget),
        el("p", plain(hint), id=f"{widget.id}:hint", class_="hint") if hint else None,
        el("p", error, id=f"{widget.id}:error", class_="error") if error else None,
    ]
    style = "field wrong" if error else "field"
    if fields.is_group(widget.kind):
        legend = el("legend", *name)
        described = widget.described_by
        return el("fieldset", legend, *parts, class_=style, aria_describedby=described)
    return el(
        "div", el("label", *name, for_=widget.id), *parts, class_=style, dir="auto"
    )


def _control(block: Json, element: Json, surface: Surface) -> Tree:
    """Render an element of a section or actions block."""
    if element["type"] == "image":
        return _image_placeholder(element)
    widget = SurfaceElement(block, element, surface)
    if render := _BUTTON_RENDERERS.get(widget.kind):
        return render(widget)
    if widget.kind not in SLOTS:
        return _unknown(widget.kind)
    if fields.is_group(widget.kind):
        controls = fields.draw(widget)
        return el("fieldset", controls, class_="control", aria_label=widget.name)
    return el("div", fields.draw(widget), class_="control")


def _button(widget: SurfaceElement) -> Tree:
    element = widget.element
    url = element.get("url")
    label = plain(element["text"])
    node = text.link(url, label) if url else el("button", label)
    extra = el(
        node.tag,
        type=None if url else "button",
        id=widget.id,
        class_=f"button {element.get('style', '')}".strip(),
        aria_label=element.get("accessibility_label"),
        data_act=widget.action_json("press", value=element.get("value")),
        data_confirm=fields.confirmation(widget),
    )
    return node._replace(attributes=node.attributes | extra.attributes)


def _overflow(widget: SurfaceElement) -> Tree:
    confirm = fields.confirmation(widget)
    entries = [
        button(
            plain(o["text"]),
            widget.action_json("press", value=o["value"]),
            data_confirm=confirm,
        )
        for o in widget.element["options"]
    ]
    return menu(f"More: {widget.name}", entries, id_=widget.id)


_BUTTON_RENDERERS = {"button": _button, "overflow": _overflow}
_BLOCK_RENDERERS: dict[str, Callable[[Json, Surface], Child]] = {
    "header": lambda block, _surface: el("h3", plain(block["text"]), dir="auto"),
    "section": _section,
    "context": _context,
    "divider": lambda _block, _surface: el("hr"),
    "actions": lambda block, surface: [
        _control(block, e, surface) for e in block["elements"]
    ],
    "input": _input,
    "rich_text": lambda block, surface: paragraph(text.rich_text(block, surface.ctx)),
    "image": _image,
    "markdown": lambda block, _surface: paragraph(block["text"]),
    "alert": lambda block, surface: _text_paragraph(block["text"], surface),
    "table": _table,
}
