"""Checks views and messages against Slack's limits, and simulates a submission."""

from bot.playground import validation


def assert_valid_view(view):
    validation.check_view(view.to_dict(), kind="modal")


def assert_valid_post(post):
    arguments = post.arguments()
    validation.check_message({k: v for k, v in arguments.items() if v is not None})
    assert post.text


def untouched_submission(view):
    """Return what Slack submits for a serialised form whose inputs were not changed."""
    values = {}
    for block in view["blocks"]:
        element = block.get("element")
        if element is None:
            continue
        state = {"type": element["type"]}
        if "multi" in element["type"] or element["type"] == "checkboxes":
            state["selected_options"] = element.get("initial_options", [])
        elif "select" in element["type"] or element["type"] == "radio_buttons":
            state["selected_option"] = element.get("initial_option")
        elif element["type"] == "rich_text_input":
            state["rich_text_value"] = element.get("initial_value")
        else:
            state["value"] = element.get("initial_value")
        values[block["block_id"]] = {element["action_id"]: state}
    return view | {"state": {"values": values}}
