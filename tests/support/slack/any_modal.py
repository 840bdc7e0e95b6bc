"""Fills in any modal with values that its inputs accept."""

import copy
from datetime import timedelta

from bot.domain.common.rich_text import to_slack
from bot.domain.practices.texts import plain_document
from bot.playground.schema import choices
from templates.common import forms, prefill, requirements

from who_may.scene import clock

MAX_CHOICES = 5  # longer menus list records or countries


def inputs(blocks):
    return [block for block in blocks if block["type"] == "input"]


def answers(block):
    """Return values that an input accepts."""
    kind = block["element"]["type"]
    options = [option["value"] for option in choices(block["element"])]
    del options[MAX_CHOICES:-1]  # the last one may be "not listed"
    if options and (kind == "checkboxes" or "multi" in kind):
        return [options, options[:1]]
    examples = {
        "plain_text_input": "Some text",
        "rich_text_input": to_slack(plain_document("Some text")),
        "datepicker": str(clock().date() + timedelta(days=7)),
        "timepicker": "14:00",
        "users_select": "UMEMBER",
    }
    return options or [examples.get(kind)]


def filled(view, chosen):
    """Return a form with one choice made, and only its required inputs filled in."""
    view = copy.deepcopy(view)
    view.pop("state", None)
    view.pop("external_id", None)
    for block in inputs(view["blocks"]):
        if block["block_id"] in chosen:
            prefill.set_initial(block, chosen[block["block_id"]])
        elif block.get("optional"):
            prefill.set_initial(block, {forms.VALUE: {"value": None}})
    view["blocks"] = requirements.current_blocks(view)
    for block in inputs(view["blocks"]):
        if not block.get("optional") and not prefill.initial_value(block):
            prefill.set_initial(block, {forms.VALUE: {"value": answers(block)[0]}})
    return view
