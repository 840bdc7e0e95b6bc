"""How the demo page renders Block Kit and handles submitted values."""

import json
from collections.abc import Iterable, Iterator
from datetime import UTC
from typing import Any
from zoneinfo import ZoneInfo

import pytest

from bot.playground.page import blocks, fields
from bot.playground.page.context import RenderContext
from bot.playground.page.surface import Surface
from bot.playground.page.text import DomElement, Tree, text_content
from bot.playground.people import ClientRefusalError
from bot.playground.schema import SLOTS, with_ids_and_defaults

from playground.helpers import option, plain

BRUSSELS = ZoneInfo("Europe/Brussels")
NIGHT = 1_780_263_000  # 31 May 2026 at 21:30 UTC
CONTROLS = {"input", "select", "textarea", "button", "summary"}


def input_block(kind: str, **extra: Any) -> dict[str, Any]:
    """Return an input block with an element of this type; menus get two options."""
    element = {"type": kind, "action_id": "a b", **extra.pop("element", {})}
    if kind in {"static_select", "multi_static_select", "radio_buttons", "checkboxes"}:
        element.setdefault("options", [option("One"), option("Two")])
    block = {"type": "input", "block_id": "b é", "label": plain("Label")}
    (stored,) = with_ids_and_defaults(
        [block | {"element": element} | extra], lambda: "x1"
    )
    return stored


def render(block: dict, **surface: Any) -> DomElement:
    ctx = RenderContext(
        people={"U1": "Anna", "U2": "Bert"},
        channels={"C1": "one"},
        places={"C1": "#one", "D1": "App"},
        zone=BRUSSELS,
    )
    (tree,) = blocks.draw([block], Surface(prefix="p", ctx=ctx, **surface))
    assert isinstance(tree, DomElement)
    return tree


def elements(trees: Iterable[Tree]) -> Iterator[DomElement]:
    for tree in trees:
        if isinstance(tree, DomElement):
            yield tree
            yield from elements(tree.children)


def find_one(tree: DomElement, tag: str) -> DomElement:
    (match,) = [element for element in elements([tree]) if element.tag == tag]
    return match


def state(kind: str, value: Any) -> dict[str, Any]:
    return {"b é": {"a b": {"type": kind, SLOTS[kind].key: value}}}


@pytest.mark.parametrize("kind", sorted(SLOTS))
def test_controls_are_labelled_and_ids_are_unique_and_safe(kind):
    tree = render(input_block(kind, hint=plain("Hint")), errors={"b é": "Wrong"})

    nodes = list(elements([tree]))
    ids = [e.attributes["id"] for e in nodes if "id" in e.attributes]
    labels = {e.attributes.get("for") for e in nodes if e.tag == "label"}
    assert len(set(ids)) == len(ids)
    assert all(" " not in id_ and id_.isascii() for id_ in ids)
    for control in (e for e in nodes if e.tag in CONTROLS):
        in_label = any(control in e.children for e in nodes if e.tag == "label")
        is_named = control.attributes.keys() & {"aria-label"} or text_content([control])
        in_list = control.tag == "summary"  # labelled by the page's script
        assert in_label or is_named or in_list or control.attributes["id"] in labels


@pytest.mark.parametrize("kind", sorted(SLOTS))
def test_hint_and_error_are_linked_to_control(kind):
    tree = render(input_block(kind, hint=plain("Hint")), errors={"b é": "Wrong"})

    texts = {
        e.attributes["id"]: text_content([e])
        for e in elements([tree])
        if e.tag == "p" and "id" in e.attributes
    }
    references = [
        e.attributes["aria-describedby"].split()
        for e in elements([tree])
        if "aria-describedby" in e.attributes
    ]
    assert references
    for ids in references:
        assert {"Hint", "Wrong"} <= {texts.get(id_) for id_ in ids}


@pytest.mark.parametrize("kind", sorted(SLOTS))
def test_control_outside_input_block_is_labelled(kind):
    element = input_block(kind)["element"] | {"placeholder": plain("Pick one")}
    block = {"type": "actions", "block_id": "b", "elements": [element]}

    tree = render(block)

    labels = [e.attributes.get("aria-label") for e in elements([tree])]
    assert "Pick one" in labels


@pytest.mark.parametrize(
    ("kind", "value", "expected"),
    [
        ("plain_text_input", "typed", "typed"),
        ("number_input", "7", "7"),
        ("datepicker", "2026-05-31", "2026-05-31"),
        ("timepicker", "09:30", "09:30"),
        ("datetimepicker", NIGHT, "2026-05-31T23:30"),
    ],
)
def test_input_shows_current_value(kind, value, expected):
    tree = render(input_block(kind), values=state(kind, value))

    assert find_one(tree, "input").attributes["value"] == expected


def test_textarea_shows_current_value_and_counter():
    block = input_block(
        "plain_text_input", element={"multiline": True, "max_length": 9}
    )

    tree = render(block, values=state("plain_text_input", "a\n<b>"))

    assert find_one(tree, "textarea").children == ["a\n<b>"]
    assert find_one(tree, "textarea").attributes["maxlength"] == "9"
    assert text_content([find_one(tree, "span")]) == "5/9"


def test_rich_text_input_shows_markup():
    value = {
        "type": "rich_text",
        "elements": [
            {
                "type": "rich_text_section",
                "elements": [{"type": "text", "text": "one "}, {"type": "link"}],
            }
        ],
    }

    tree = render(
        input_block("rich_text_input"), values=state("rich_text_input", value)
    )

    assert find_one(tree, "textarea").children == ["one "]


@pytest.mark.parametrize(
    ("kind", "value", "expected"),
    [
        ("static_select", option("Two"), {"1"}),
        ("radio_buttons", option("Two"), {"1"}),
        ("checkboxes", [option("One"), option("Two")], {"0", "1"}),
        ("multi_static_select", [option("One")], {"0"}),
        ("users_select", "U2", {"U2"}),
        ("channels_select", "C1", {"C1"}),
        ("multi_conversations_select", ["D1"], {"D1"}),
    ],
)
def test_selected_options_are_marked(kind, value, expected):
    block = input_block(kind)
    if isinstance(value, dict):
        value = block["element"]["options"][1]
    elif value and isinstance(value[0], dict):
        value = block["element"]["options"][: len(value)]

    tree = render(block, values=state(kind, value))

    selected = {
        e.attributes["value"]
        for e in elements([tree])
        if e.attributes.keys() & {"selected", "checked"}
    }
    assert selected == expected


def test_grouped_options_are_numbered_consecutively():
    groups = [
        {"label": plain("North"), "options": [option("Estonia")]},
        {"label": plain("South"), "options": [option("Malta"), option("Italy")]},
    ]
    for kind in ("static_select", "multi_static_select"):
        block = input_block(kind, element={"options": [], "option_groups": groups})
        block["element"].pop("options")

        tree = render(block)

        values = [
            e.attributes["value"]
            for e in elements([tree])
            if e.tag in {"option", "input"} and e.attributes.get("value")
        ]
        assert values == ["0", "1", "2"]
        parsed = fields.parse_value(block["element"], "2", zone=UTC)
        assert parsed["text"]["text"] == "Italy"


def test_long_list_has_search_box():
    options = [option(f"Theme {number}") for number in range(9)]
    block = input_block("multi_static_select", element={"options": options})

    tree = render(block)

    searches = [e for e in elements([tree]) if e.attributes.get("type") == "search"]
    assert [e.attributes["aria-label"] for e in searches] == ["Search in Label"]


def test_fields_are_marked_optional_or_required():
    required = render(input_block("plain_text_input"))
    optional = render(input_block("plain_text_input", optional=True))

    assert text_content([required]) == "Label"
    assert find_one(required, "input").attributes["aria-required"] == "true"
    assert text_content([optional]) == "Label (optional)"
    assert "aria-required" not in find_one(optional, "input").attributes


@pytest.mark.parametrize(
    ("kind", "raw", "expected"),
    [
        ("plain_text_input", "", None),
        ("plain_text_input", "x", "x"),
        ("users_select", "U1", "U1"),
        ("multi_users_select", ["U1", "U2"], ["U1", "U2"]),
        ("multi_users_select", [], None),
        ("datetimepicker", "2026-05-31T23:30", NIGHT),
        ("datepicker", "2026-05-31", "2026-05-31"),
    ],
)
def test_parse_value_converts_browser_input(kind, raw, expected):
    element = input_block(kind)["element"]

    assert fields.parse_value(element, raw, zone=BRUSSELS) == expected


@pytest.mark.parametrize("raw", ["2", "-1", "x", "²", "9" * 10])
def test_unknown_option_index_is_refused(raw):
    element = input_block("static_select")["element"]

    with pytest.raises(ClientRefusalError):
        fields.parse_value(element, raw, zone=UTC)


def test_invalid_datetime_is_refused():
    with pytest.raises(ClientRefusalError):
        fields.parse_value({"type": "datetimepicker"}, "tomorrow", zone=UTC)


def test_suggestion_button_selects_its_option():
    current = option("One")
    other = option("Two")
    for kind, value in (
        ("external_select", other),
        ("multi_external_select", [current, other]),
    ):
        block = input_block(kind)
        initial = current if kind == "external_select" else [current]
        surface = Surface(prefix="", ctx=RenderContext(), values=state(kind, initial))
        widget = fields.SurfaceElement(block, block["element"], surface)

        (button,) = fields.suggestions(widget, [other])

        action = json.loads(button.attributes["data-act"])
        assert (action["verb"], fields.apply_change(widget, action)) == (
            "choose",
            value,
        )
        assert text_content([button]) == "Two"


def test_add_and_drop_apply_to_current_selection():
    """The second of two quick clicks comes from a page that has not seen the first."""
    kind = "multi_external_select"
    first = option("One")
    second = option("Two")
    block = input_block(kind)
    surface = Surface(
        prefix="", ctx=RenderContext(), values=state(kind, [first, second])
    )
    widget = fields.SurfaceElement(block, block["element"], surface)

    assert fields.apply_change(widget, {"drop": first}) == [second]
    assert fields.apply_change(widget, {"add": second}) == [first, second]


def test_external_images_are_not_loaded():
    image = {"image_url": "https://evil.example/x.png", "alt_text": "A map"}
    block = {"type": "image", "block_id": "b", "title": plain("Map"), **image}
    small = {
        "type": "context",
        "block_id": "c",
        "elements": [{"type": "image", **image}],
    }
    aside = {
        "type": "section",
        "block_id": "d",
        "accessory": {"type": "image", **image},
    }

    trees = [render(block), render(small), render(aside)]

    assert "evil.example" not in json.dumps(trees)
    assert all("Image: A map" in text_content([tree]) for tree in trees)


def test_unsupported_types_get_placeholder():
    block = {"type": "hologram", "block_id": "b"}
    field = input_block("plain_text_input")
    field["element"]["type"] = "mind_reader"
    actions = {"type": "actions", "block_id": "b"}
    unsupported = {"type": "workflow_button", "action_id": "a", "text": plain("Go")}

    assert "“hologram”" in text_content([render(block)])
    assert "“mind_reader”" in text_content([render(field)])
    assert "“workflow_button”" in text_content(
        [render(actions | {"elements": [unsupported]})]
    )


def test_url_button_opens_link_and_notifies_app():
    button = {"type": "button", "action_id": "a", "text": plain("Read")}
    block = {"type": "actions", "block_id": "b"}

    good = render(block | {"elements": [button | {"url": "https://a.example"}]})
    bad = render(block | {"elements": [button | {"url": "javascript:alert(1)"}]})

    link = find_one(good, "a").attributes
    assert link["href"] == "https://a.example"
    assert link["rel"] == "noopener noreferrer"
    assert json.loads(link["data-act"])["verb"] == "press"
    assert "javascript" not in json.dumps(bad)


def test_confirmation_dialog_uses_app_text():
    confirm = {"text": plain("Really?")}
    button = {
        "type": "button",
        "action_id": "a",
        "text": plain("X"),
        "confirm": confirm,
    }

    tree = render({"type": "actions", "block_id": "b", "elements": [button]})

    dialog = json.loads(find_one(tree, "button").attributes["data-confirm"])
    assert "Are you sure?" in json.dumps(dialog)
    assert "Really?" in json.dumps(dialog)


def test_first_table_row_is_header():
    cell = {"type": "raw_text", "text": "x"}
    inline = [{"type": "text", "text": "rich"}]
    rich = {
        "type": "rich_text",
        "elements": [{"type": "rich_text_section", "elements": inline}],
    }
    settings = [{"align": "right"}]
    block = {"type": "table", "block_id": "b", "column_settings": settings}

    tree = render(block | {"rows": [[cell, cell], [cell, rich]]})

    assert [e.tag for e in elements([tree]) if e.tag in {"th", "td"}] == [
        "th",
        "th",
        "td",
        "td",
    ]
    assert text_content([tree]) == "xxxrich"
