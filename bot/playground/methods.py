"""The scopes, arguments and errors of the Web API methods that the bot calls.

The data is from the reference pages as of August 2026
(https://docs.slack.dev/reference/methods). The implementations are in ``api``.
"""

import json
import re
from collections.abc import Mapping
from typing import Any, NamedTuple

# Each entry is a method, its scope in brackets and its required arguments, followed by
# its documented errors. A * in a scope stands for the channel type.
_TABLE = """
api.test
    invalid_arguments
apps.connections.open
    forbidden_team insecure_request internal_error invalid_auth missing_args
auth.test
    internal_error invalid_auth
blocks.validate
    invalid_blocks invalid_message invalid_view
canvases.access.set (canvases:write): canvas_id access_level
    canvas_disabled_user_team canvas_not_found channel_not_found
    failed_to_update_user_ids invalid_parameters restricted_action user_not_found
canvases.create (canvases:write)
    canvas_creation_failed canvas_disabled_user_team
    free_team_canvas_tab_already_exists free_teams_cannot_create_non_tabbed_canvases
    free_teams_cannot_create_standalone_canvases restricted_action
canvases.edit (canvases:write): canvas_id changes
    canvas_disabled_user_team canvas_editing_failed canvas_not_found
    free_teams_cannot_edit_standalone_canvases restricted_action
chat.delete (chat:write): channel ts
    cant_delete_message channel_not_found compliance_exports_prevent_deletion
    message_not_found
chat.getPermalink: channel message_ts
    channel_not_found message_not_found
chat.postEphemeral (chat:write): channel user
    cannot_reply_to_message channel_not_found invalid_attachments invalid_blocks
    invalid_blocks_format is_archived markdown_text_conflict message_limit_exceeded
    messages_tab_disabled msg_too_long no_text not_in_channel restricted_action
    too_many_attachments user_not_in_channel
chat.postMessage (chat:write): channel
    app_access_restricted as_user_not_supported attachment_payload_limit_exceeded
    cannot_reply_to_message channel_not_found draft_already_deleted
    draft_already_sent draft_has_conflict draft_not_found
    duplicate_channel_not_found duplicate_message_not_found ekm_access_denied
    invalid_blocks invalid_blocks_format invalid_metadata_format
    invalid_metadata_schema is_archived markdown_text_conflict
    message_limit_exceeded messages_tab_disabled metadata_must_be_sent_from_app
    metadata_too_large missing_file_data msg_blocks_too_long no_text not_in_channel
    rate_limited restricted_action restricted_action_non_threadable_channel
    restricted_action_read_only_channel restricted_action_thread_locked
    restricted_action_thread_only_channel send_on_behalf_not_allowed
    slack_connect_canvas_sharing_blocked slack_connect_file_link_sharing_blocked
    slack_connect_lists_sharing_blocked team_not_found too_many_attachments
    too_many_contact_cards
chat.update (chat:write): channel ts
    as_user_not_supported block_mismatch blocked_file_type cant_broadcast_message
    cant_update_message channel_not_found edit_window_closed
    external_channel_migrating file_deleted file_is_deleted file_not_found
    file_share_limit_reached invalid_attachments invalid_blocks
    invalid_blocks_format invalid_metadata_format invalid_metadata_schema
    is_inactive markdown_text_conflict max_file_sharing_exceeded
    message_limit_exceeded message_not_found metadata_must_be_sent_from_app
    metadata_too_large msg_too_long no_dual_broadcast_content_update no_text
    posting_to_channel_denied slack_connect_blocked_file_type
    slack_connect_canvas_sharing_blocked slack_connect_clip_sharing_blocked
    slack_connect_file_link_sharing_blocked
    slack_connect_file_upload_sharing_blocked streaming_state_conflict
    team_not_found too_many_attachments unable_to_share_files update_failed
conversations.canvases.create (canvases:write): channel_id
    canvas_creation_failed canvas_disabled_user_team canvas_tab_creation_failed
    channel_canvas_already_exists channel_canvas_creation_failed
    free_team_canvas_tab_already_exists restricted_action
    team_tier_cannot_create_channel_canvases
conversations.history (*:history): channel
    channel_is_limited_access channel_not_found invalid_cursor
    invalid_metadata_filter_keys invalid_ts_latest invalid_ts_oldest not_in_channel
conversations.info (*:read): channel
    channel_is_limited_access channel_not_found missing_scope
conversations.members (*:read): channel
    channel_not_found fetch_members_failed invalid_cursor invalid_limit
    method_not_supported_for_channel_type
conversations.open
    channel_not_found invalid_user_combination method_not_supported_for_channel_type
    missing_scope not_enough_users too_many_users user_disabled user_not_found
    user_not_visible users_list_not_supplied
conversations.replies (*:history): channel ts
    channel_not_found invalid_cursor invalid_metadata_filter_keys invalid_ts_latest
    invalid_ts_oldest list_record_comment_fetch_failed
    method_not_supported_for_channel_type missing_scope thread_not_found
files.completeUploadExternal (files:write): files
    access_denied channel_not_found channels_limit_exceeded file_not_found
    file_type_not_allowed file_update_failed file_uploads_except_images_disabled
    invalid_blocks invalid_channel not_in_channel posting_to_channel_denied
files.delete (files:write): file
    cant_delete_file delete_not_allowed file_deleted file_deleting_disabled
    file_not_found
files.getUploadURLExternal (files:write): filename
    alt_txt_too_large file_type_not_allowed file_upload_size_restricted
    file_uploads_disabled file_uploads_except_images_disabled missing_argument
    snippet_too_large storage_limit_reached unknown_snippet_type unknown_subtype
files.info (files:read): file
    access_denied canvas_disabled_file_team canvas_disabled_user_team
    canvas_globally_disabled file_deleted file_not_found not_visible
    slack_connect_canvas_sharing_blocked template_not_visible
files.list (files:read)
    unknown_type user_not_found
oauth.v2.access
    bad_client_secret bad_redirect_uri invalid_client_id invalid_code
    invalid_grant_type invalid_refresh_token
users.info (users:read): user
    too_many_users user_not_found user_not_visible
users.list (users:read)
    invalid_cursor limit_required missing_argument
views.open: view trigger_id
    duplicate_external_id exchanged_trigger_id expired_trigger_id invalid_trigger_id
    view_too_large
views.publish: user_id view
    duplicate_external_id hash_conflict missing_profile_id not_allowed_token_type
    not_enabled not_implemented view_too_large
views.push: view trigger_id
    duplicate_external_id exchanged_trigger_id expired_trigger_id invalid_trigger_id
    not_found push_limit_reached view_too_large
views.update: view
    duplicate_external_id hash_conflict not_found view_too_large
"""
# Errors that any method can return.
_COMMON_ERRORS = """
    access_denied accesslimited account_inactive deprecated_endpoint
    ekm_access_denied enterprise_is_restricted fatal_error internal_error
    invalid_arg_name invalid_arguments invalid_array_arg invalid_charset
    invalid_form_data invalid_post_type is_bot method_deprecated missing_post_type
    missing_scope no_permission not_allowed_token_type not_authed org_login_required
    ratelimited request_timeout service_unavailable team_access_not_granted
    team_added_to_org token_expired token_revoked two_factor_setup_required
    unknown_method
"""
_ENTRY = re.compile(r"^(\S+?)(?: \((.+)\))?(?:: (.+))?\n((?:    .+\n)+)", re.MULTILINE)


class MethodSpec(NamedTuple):
    """A method's documented contract; ``scope`` is empty if none is needed."""

    scope: str
    required: tuple[str, ...]
    errors: tuple[str, ...]


def _parse_table(table: str) -> dict[str, MethodSpec]:
    methods = {}
    for entry in _ENTRY.finditer(table):
        name, scope, required, errors = entry.groups(default="")
        all_errors = {*_COMMON_ERRORS.split(), *errors.split()}
        methods[name] = MethodSpec(
            scope=scope,
            required=tuple(required.split()),
            errors=tuple(sorted(all_errors)),
        )
    return methods


METHODS: Mapping[str, MethodSpec] = _parse_table(_TABLE)
# Undocumented errors that the simulator returns, and when. Only a real workspace can
# confirm Slack's behaviour in these cases.
GUESSED: Mapping[tuple[str, str], str] = {
    ("canvases.create", "channel_not_found"): "for a channel that the bot cannot see",
    ("chat.postMessage", "msg_too_long"): "where Slack truncates text over 40,000",
    ("conversations.canvases.create", "not_in_channel"): "when the bot is not a member",
    ("conversations.open", "cannot_dm_bot"): "for a group message with another bot",
    ("conversations.replies", "not_in_channel"): "when the bot is not a member",
    ("files.completeUploadExternal", "is_archived"): "for an archived channel",
    ("views.publish", "user_not_found"): "for an unknown user",
}


def is_known(method: str, error: str) -> bool:
    """Return whether an error is documented or listed in `GUESSED`."""
    return error in METHODS[method].errors or (method, error) in GUESSED


class SlackError(Exception):
    """A Web API error, returned with `"ok": false`."""

    def __init__(self, error: str, *messages: str, **extra: Any) -> None:
        super().__init__(error, *messages)
        self.error = error
        self.messages = messages
        self.extra = extra

    def to_json(self) -> dict[str, Any]:
        """Return the response body."""
        body: dict[str, Any] = {"ok": False, "error": self.error, **self.extra}
        if self.messages:
            body["errors"] = list(self.messages)
            lines = [f"[ERROR] {message}" for message in self.messages]
            body["response_metadata"] = {"messages": lines}
        return body


class Args(dict[str, Any]):
    """Arguments by name; JSON null counts as absent, as it does for Slack."""

    def __init__(self, values: dict[str, Any]) -> None:
        super().__init__({k: v for k, v in values.items() if v is not None})

    def require(self, *names: str) -> None:
        """Check that the named arguments are present.

        Raises:
            SlackError: `invalid_arguments`.
        """
        if missing := [name for name in names if self.get(name) in (None, "")]:
            message = f"missing required field: {', '.join(missing)}"
            raise SlackError("invalid_arguments", message)

    def text(self, name: str) -> str:
        """Return a string argument, or "" if it is absent."""
        return str(self.get(name) or "")

    def flag(self, name: str) -> bool:
        """Return a boolean argument; form data sends it as 1 or true."""
        return str(self.get(name)) in {"1", "true", "True"}

    def number(self, name: str, default: int, *, maximum: int) -> int:
        """Return an integer argument between 1 and `maximum`.

        Raises:
            SlackError: `invalid_limit`.
        """
        try:
            value = int(self.get(name, default))
        except TypeError, ValueError:
            raise SlackError("invalid_limit") from None
        if not 0 <= value <= maximum:
            raise SlackError("invalid_limit")
        return value or default

    def ids(self, name: str) -> list[str]:
        """Return ids given as a list or as comma-separated text."""
        value = self.get(name) or []
        items = value.split(",") if isinstance(value, str) else value
        return [item.strip(' []"') for item in items if item.strip(' []"')]

    def json(self, name: str, *, error: str = "invalid_arguments") -> Any:
        """Return a structured argument, which form data sends as JSON text.

        Raises:
            SlackError: With the code `error`.
        """
        value = self.get(name)
        if not isinstance(value, str):
            return value
        try:
            return json.loads(value)
        except ValueError:
            raise SlackError(error, f"{name} is not valid JSON") from None
