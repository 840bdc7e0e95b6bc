"""Plausible random answers for any Slack form or web page."""

from datetime import timedelta
from io import BytesIO

from PIL import Image

from bot.playground.models import SlackFile
from bot.playground.schema import SLOTS, choices

_FIXED_TEXTS = {
    "where": "Porto, Portugal",
    "join_url": "https://meet.example.org/sig",
    "website": "https://example.org",
    "links": "https://example.org/report",
    "start": "2024-01",
    "valid_as_of": "2026-01",
    "minutes": "10",
}
_USUAL = {"addressees", "consent", "may_submit", "state", "represented_by"}
_QUERIES = ("Estonia", "Portugal", "Denmark", "records", "sensors")
_CONSENTS = {"publish", "public", "print", "name", "name_and_organisation"}
# The checks expect messages at once, in one channel, and names that stay the same.
_LEFT_ALONE = {"quiet_from", "quiet_until", "zone", "names"}
_OWN_NAME_FORMS = ("privacy_choose", "members_welcome", "practice_")


def picture(group):
    file = BytesIO()
    Image.new("RGB", (60, 40), tuple(group.random.randbytes(3))).save(file, "PNG")
    return file.getvalue()


def modal_values(person, view, given):
    """Return the ``given`` values, those that are required, and some others."""
    values = {}
    for block in view["blocks"]:
        name = block["block_id"]
        if block["type"] != "input" or name in _LEFT_ALONE:
            continue
        element = block["element"]
        state = view["state"]["values"][name][element["action_id"]]
        is_empty = not state[SLOTS[element["type"]].key]
        if name in given and given[name] is not ...:
            values[name] = given[name]
        elif (
            name in person.client.view_errors
            and block["optional"]
            and state.get("value")
        ):
            values[name] = None
        elif name in given or _wants_to_fill(person, block, is_empty):
            values[name] = _value(person, view["callback_id"], name, element)
    return values


def _wants_to_fill(person, block, is_empty):
    if block["block_id"] in person.client.view_errors:
        return True
    if is_empty and not block["optional"]:
        return True
    is_usual = block["element"].get("multiline") or block["block_id"] in _USUAL
    return person.group.chance(0.8 if is_usual else 0.2)


def _value(person, form, name, element):
    group = person.group
    kind = element["type"]
    if kind in {"plain_text_input", "rich_text_input"}:
        return _text(person, form, name, element)
    if kind == "file_input" and "png" in element.get("filetypes", ()):
        return [person.client.new_file("picture.png", picture(group))]
    if options := _options(person, name, element):
        if SLOTS[kind].empty == []:
            most = min(len(options), element.get("max_selected_items", 3))
            return group.random.sample(options, group.pick([1, most, most, most]))
        return group.pick(options)
    return {
        "datepicker": str(group.clock().date() + timedelta(group.pick(range(1, 15)))),
        "timepicker": group.pick(["10:00", "14:00"]),
        "number_input": element.get("min_value", "1"),
        "email_text_input": person.address,
        "url_text_input": _FIXED_TEXTS["website"],
    }.get(kind)


def _options(person, name, element):
    if element["type"].endswith("users_select"):
        return [other.account for other in person.group.present if other.account]
    if "external" in element["type"]:
        for query in person.group.random.sample(_QUERIES, len(_QUERIES)):
            is_long_enough = len(query) >= element.get("min_query_length", 3)
            if is_long_enough and (options := person.client.options(name, query)):
                return options
    avoided = _CONSENTS if person.is_reserved else ()
    return [o["value"] for o in choices(element) if o["value"] not in avoided]


def _text(person, form, name, element):
    if name in _FIXED_TEXTS:
        return _FIXED_TEXTS[name]
    if name == "email":
        return person.address
    if name.endswith("name") and form.startswith(_OWN_NAME_FORMS):
        return person.name
    limit = element.get("max_length", 3000)
    is_prose = element.get("multiline") or element["type"] == "rich_text_input"
    text = person.group.write(person, form, name, may_name=is_prose or name == "title")
    return text if len(text) <= limit else None


def page_values(person, token, page):
    """Return the answers to a web page, usually with its main button."""
    group = person.group
    form = f"{token.split('-')[0]}_page"
    values = {name: str(value) for name, value in page.hidden.items()}
    for field in page.inputs:
        if field.choices:
            values[field.name] = str(group.pick(field.choices))
        else:
            values[field.name] = _text(person, form, field.name, {"multiline": True})
    buttons = list(page.buttons)
    return values | {"do": buttons[0] if group.chance(0.7) else group.pick(buttons)}


def describe(value):
    """Return entered values in a short form, for the log."""
    if isinstance(value, SlackFile):
        return value.name
    if isinstance(value, list):
        return [describe(item) for item in value]
    if isinstance(value, dict):
        return value.get("value") or {k: describe(v) for k, v in value.items()}
    return value
