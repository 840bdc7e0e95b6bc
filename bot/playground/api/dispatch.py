"""The simulated Web API: method dispatch, with Slack's error codes."""

from collections.abc import Callable, Mapping, Sequence

from bot.playground.api import blocks, chat, conversations, files, oauth, views
from bot.playground.context import SimulatorContext
from bot.playground.methods import METHODS, Args, SlackError
from bot.playground.models import Json

_KINDS = ("channels", "groups", "im", "mpim")
_APP_LEVEL = "apps.connections.open"
_HANDLERS: Mapping[str, Callable[[SimulatorContext, Args], Json]] = {
    _APP_LEVEL: oauth.open_connection,
    "auth.test": oauth.auth_test,
    "canvases.access.set": files.set_access,
    "canvases.create": files.create,
    "canvases.edit": files.edit,
    "chat.delete": chat.delete,
    "chat.getPermalink": chat.get_permalink,
    "chat.postEphemeral": chat.post_ephemeral,
    "chat.postMessage": chat.post_message,
    "chat.update": chat.update,
    "conversations.canvases.create": files.create_in_channel,
    "conversations.history": conversations.history,
    "conversations.info": conversations.info,
    "conversations.members": conversations.members,
    "conversations.open": conversations.open_direct,
    "conversations.replies": conversations.replies,
    "files.completeUploadExternal": files.complete_upload,
    "files.delete": files.delete,
    "files.getUploadURLExternal": files.get_upload_url,
    "files.info": files.info,
    "files.list": files.list_files,
    "users.info": conversations.user_info,
    "users.list": conversations.list_users,
    "views.open": views.open_view,
    "views.publish": views.publish,
    "views.push": views.push,
    "views.update": views.update,
}


def call(sim: SimulatorContext, name: str, *, token: str | None, args: Args) -> Json:
    """Run an API method, checking method, token, scope and arguments as Slack does.

    Raises:
        SlackError: With Slack's error code.
    """
    if name not in METHODS or name in sim.installation.methods_off:
        raise SlackError("unknown_method", req_method=name)
    if name == "api.test":  # needs no token
        return {"ok": True}
    if name == "blocks.validate":  # nor does this
        return {"ok": True, **blocks.validate(args)}
    sim = workspace_of(sim, token, args)
    if name == "oauth.v2.access":
        return {"ok": True, **oauth.access(sim, token, args)}
    oauth.check_token(sim, token, is_app_level=name == _APP_LEVEL)
    method = METHODS[name]
    sim.require(*_scopes(sim, method.scope, args))
    args.require(*method.required)
    with sim.workspace.look():
        return {"ok": True, **_HANDLERS[name](sim, args)}


def workspace_of(
    sim: SimulatorContext, token: str | None, args: Args
) -> SimulatorContext:
    """Return the workspace that a call's credentials belong to."""
    credentials = token, args.text("code"), args.text("refresh_token")
    for other in sim.neighbours:
        if other.installation.has_credential(*credentials):
            return other
    return sim


def _scopes(sim: SimulatorContext, scope: str, args: Args) -> Sequence[str]:
    """Return the accepted scopes; for an unknown channel, those of any type."""
    if "*" not in scope:
        return [scope] if scope else []
    channel = sim.workspace.channels.get(args.text("channel"))
    kinds = [channel.kind] if channel else _KINDS
    return [scope.replace("*", kind) for kind in kinds]
