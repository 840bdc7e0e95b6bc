"""Web API: the views.* methods, and the bot's responses to modal submissions.

https://docs.slack.dev/surfaces/modals#handling_submissions
"""

from bot.playground import validation as playground_validation
from bot.playground.context import SimulatorContext
from bot.playground.methods import Args, SlackError
from bot.playground.models import Json, SlackView

_MAX_STACK_DEPTH = 3  # maximum depth of the modal stack


def open_view(site: SimulatorContext, args: Args) -> Json:
    """Open a modal for the user that a trigger id belongs to."""
    body = _view(site, args, kind="modal")
    trigger = site.triggers.use(args.text("trigger_id"))
    view = site.workspace.new_view(trigger.user, body)
    if trigger.is_of_submission:
        # As on mobile, the call succeeds but no modal appears
        # (https://github.com/slackapi/bolt-python/issues/481).
        site.complaints.append("views.open: the trigger belongs to a submitted modal")
        return _view_response(site, view)
    with site.workspace.change():
        site.workspace.stack(trigger.user)[:] = [view]
    return _view_response(site, view)


def push(site: SimulatorContext, args: Args) -> Json:
    """Push a modal onto the stack that the trigger id came from."""
    body = _view(site, args, kind="modal")
    trigger = site.triggers.use(args.text("trigger_id"))
    stack = site.workspace.stack(trigger.user)
    if not stack or stack[0].root_view_id != trigger.root_view_id:
        raise SlackError("not_found")
    return _view_response(site, _push_on(site, stack, body))


def update(site: SimulatorContext, args: Args) -> Json:
    """Update an open modal."""
    view = site.workspace.find_view(
        view_id=args.text("view_id"), external_id=args.text("external_id")
    )
    if not args.get("view_id") and not args.get("external_id"):
        raise SlackError("invalid_arguments", "`view_id` or `external_id` is needed")
    if view is None:
        raise SlackError("not_found")
    body = _view(site, args, kind=view.body["type"], instead_of=view)
    _compare_hash(view, args)
    site.workspace.show(view, body)
    return _view_response(site, view)


def publish(site: SimulatorContext, args: Args) -> Json:
    """Publish a user's Home tab."""
    user = args.text("user_id")
    if not site.installation.home_tab:
        raise SlackError("not_enabled")
    if user not in site.workspace.users:
        raise SlackError("user_not_found")
    home = site.workspace.homes.get(user)
    body = _view(site, args, kind="home", instead_of=home)
    _compare_hash(home, args)
    with site.workspace.change():
        if home is None:
            home = site.workspace.homes[user] = site.workspace.new_view(user, body)
        else:
            site.workspace.show(home, body)
    return _view_response(site, home)


def apply_response_action(
    site: SimulatorContext, view: SlackView, answer: Json
) -> dict[str, str]:
    """Apply a submission's `response_action`, and return the errors to display.

    Raises:
        SlackError: Slack would reject the response.
    """
    action = answer.get("response_action")
    if not answer:
        site.workspace.close(view)
    elif action == "errors":
        return _show_errors(site, view, answer.get("errors"))
    elif action == "clear":
        with site.workspace.change():
            site.workspace.stack(view.user).clear()
    elif action == "update":
        playground_validation.check_view(answer.get("view"), kind="modal")
        site.workspace.show(view, answer["view"])
    elif action == "push":
        playground_validation.check_view(answer.get("view"), kind="modal")
        _push_on(site, site.workspace.stack(view.user), answer["view"])
    else:
        raise SlackError("invalid_arguments", f"no `response_action` in {answer}")
    return {}


def _show_errors(
    site: SimulatorContext, view: SlackView, errors: object
) -> dict[str, str]:
    inputs = {b["block_id"] for b in view.body["blocks"] if b["type"] == "input"}
    if not isinstance(errors, dict) or not errors:
        raise SlackError("invalid_arguments", "`errors` must name a block")
    for block_id, text in errors.items():
        if block_id not in inputs:
            raise SlackError("invalid_arguments", f"{block_id!r} is no input block")
        if not isinstance(text, str) or not text:
            raise SlackError("invalid_arguments", f"no text for {block_id!r}")
    with site.workspace.change():
        view.errors = dict(errors)
    return dict(errors)


def _push_on(site: SimulatorContext, stack: list[SlackView], body: Json) -> SlackView:
    if len(stack) >= _MAX_STACK_DEPTH:
        raise SlackError("push_limit_reached")
    view = site.workspace.new_view(stack[-1].user, body, under=stack[-1])
    with site.workspace.change():
        stack.append(view)
    return view


def _view(
    site: SimulatorContext,
    args: Args,
    *,
    kind: str,
    instead_of: SlackView | None = None,
) -> Json:
    body: Json = args.json("view")
    playground_validation.check_view(body, kind=kind)
    external_id = body.get("external_id")
    taken = external_id and site.workspace.find_view(external_id=external_id)
    if taken and taken is not instead_of:
        raise SlackError("duplicate_external_id")
    return body


def _compare_hash(view: SlackView | None, args: Args) -> None:
    if args.get("hash") and (view is None or args["hash"] != view.hash):
        raise SlackError("hash_conflict")


def _view_response(site: SimulatorContext, view: SlackView) -> Json:
    return {"view": site.workspace.view_json(view)}
