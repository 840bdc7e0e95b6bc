"""Creates and configures the Bolt app."""

import logging
import os
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

from slack_bolt import App
from slack_bolt.authorization import AuthorizeResult

from bot.settings import Settings
from bot.slack.workspaces import Workspaces, client

logger = logging.getLogger(__name__)

_VARIABLES = ("SLACK_CLIENT_ID", "SLACK_CLIENT_SECRET", "SLACK_BOT_TOKEN")


def create_app(
    settings: Settings, workspaces: Workspaces, listeners: ThreadPoolExecutor
) -> App:
    """Return the Bolt app, which runs its listeners in the given pool."""
    secret = settings.slack_signing_secret
    if settings.slack_bot_token and settings.slack_client_id:
        logger.warning("SLACK_CLIENT_ID is ignored while SLACK_BOT_TOKEN is set.")
    with _hide_bolt_variables():
        return App(
            name="convenor",  # otherwise Bolt inspects its callers' source for a name
            client=client(settings),
            authorize=_authorizer(workspaces),  # type: ignore[arg-type]  # Bolt takes None
            user_facing_authorize_error_message=(
                "Please add Convenor to this workspace first: "
                f"{settings.convenor_url}/slack/install"
            ),
            signing_secret=secret.get_secret_value() if secret else "",
            process_before_response=True,
            listener_executor=listeners,
            # Bolt copies this logger's level to all its own.
            logger=logging.getLogger("slack_bolt"),
        )


def _authorizer(workspaces: Workspaces) -> Callable[..., AuthorizeResult | None]:
    """Authorise without calling Slack; Bolt's default would delay the first ack."""

    def authorize(
        enterprise_id: str | None, team_id: str | None
    ) -> AuthorizeResult | None:
        if (workspace := workspaces.of(team_id)) is None:
            return None
        return AuthorizeResult(
            enterprise_id=enterprise_id,
            # Which workspace a payload from a shared channel names is not documented
            # for every type, so prefer the bot's own once it is known.
            team_id=workspace.team_id or team_id,
            bot_token=workspace.client.token,
            bot_id=workspace.bot_id,
            bot_user_id=workspace.bot_user_id,
        )

    return authorize


@contextmanager
def _hide_bolt_variables() -> Iterator[None]:
    """Hide variables that Bolt reads itself: it would store tokens unencrypted."""
    hidden = {name: os.environ.pop(name) for name in _VARIABLES if name in os.environ}
    try:
        yield
    finally:
        os.environ.update(hidden)
