"""OAuth installation and token storage, for serving several workspaces.

Nothing is cached in memory, so every process sees the others' changes at once.
https://docs.slack.dev/authentication/installing-with-oauth
"""

import base64
import hashlib
import hmac
import json
import logging
import secrets
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from datetime import timedelta
from functools import partial
from typing import Any, NamedTuple
from urllib.parse import urlencode, urljoin

from slack_sdk.errors import SlackApiError
from slack_sdk.web import SlackResponse
from starlette.requests import Request
from starlette.responses import HTMLResponse, RedirectResponse, Response
from starlette.routing import Route
lazy from cryptography.fernet import Fernet, InvalidToken, MultiFernet

from bot.domain.common.clock import Clock
from bot.domain.common.errors import ConvenorError, NotAllowedError
from bot.domain.common.keys import GreetingKey
from bot.domain.common.outbox import OutboxMessage
from bot.settings import Settings, SettingsError
from bot.slack import errors, scopes
from bot.slack.workspaces import Workspace, client
from storage.common import installations as installation_rows
from storage.common.database import Database
from storage.common.installations import Installation
from storage.group import sigs as sig_rows
from storage.overview.privacy import erasure as erasure_rows
from templates.overview import link_pages
from templates.overview.link_pages import WebPage

logger = logging.getLogger(__name__)

# Half the life of a token that rotates:
# https://docs.slack.dev/authentication/using-token-rotation
_REFRESH_INTERVAL = timedelta(hours=6)
# Retry soon: if the response was lost, the refresh token stays valid only briefly.
_RETRY_INTERVAL = timedelta(minutes=1)
# A token that is merely outdated, as after a restore, gets a different error.
_REMOVED = frozenset({"account_inactive"})
_WRONG_KEY = (
    "CONVENOR_KEY can't decrypt the stored tokens. Add the previous key after it, "
    "separated by a comma; see .env.example"
)


class _Tokens(NamedTuple):
    access: str
    refresh: str | None


class OAuthWorkspaces:
    """The workspaces that installed the app through OAuth."""

    def __init__(self, settings: Settings, db: Database, clock: Clock) -> None:
        self.settings = settings
        self._db = db
        self._clock = clock
        digests = (hashlib.sha256(key.encode()).digest() for key in settings.keys)
        self._keys = MultiFernet(
            [Fernet(base64.urlsafe_b64encode(digest)) for digest in digests]
        )

    def of(self, team_id: str | None, /) -> Workspace | None:
        """Return a workspace, if the app is installed in it."""
        with self._db.read() as session:
            return self._workspace(installation_rows.find(session, team_id or ""))

    def of_message(self, message: OutboxMessage, /) -> Workspace | None:
        """Return the workspace of a message's group; a greeting has it in its key."""
        if not message.sig_id:
            return self.of(GreetingKey.parse(message.key).team_id)
        with self._db.read() as session:
            team_id = sig_rows.get(session, message.sig_id).team_id
            return self._workspace(installation_rows.find(session, team_id or ""))

    def list_all(self) -> Sequence[Workspace]:
        """Return all workspaces that have the app installed."""
        return [*filter(None, map(self._workspace, self.installations()))]

    def installations(self) -> Sequence[Installation]:
        """Return all installations, including removed ones not yet erased."""
        with self._db.read() as session:
            return installation_rows.list_all(session)

    def install(self, code: str, redirect_uri: str) -> str:
        """Exchange an OAuth code for tokens; return the workspace's name.

        Raises:
            NotAllowedError: the workspace is not on the allow list.
            SlackClientError: Slack rejects the code.
        """
        response = self._exchange(code=code, redirect_uri=redirect_uri)
        team = response.get("team")
        allowed = self.settings.convenor_workspaces
        if not team:
            raise NotAllowedError(
                "Please select a single workspace, not an organisation."
            )
        if allowed and team["id"] not in allowed:
            hint = (
                f"Ask your Convenor administrator to allow {team['id']}, then try "
                "again."
            )
            raise NotAllowedError(
                f"This Convenor is restricted to certain workspaces. {hint}"
            )
        identity = client(self.settings, response["access_token"]).auth_test()
        new = Installation(
            team_id=team["id"],
            name=team["name"],
            bot_id=identity["bot_id"],
            bot_user_id=identity["user_id"],
            sealed=self._encrypt(response),
            due_at=self._clock() + _REFRESH_INTERVAL,
        )
        with self._db.begin() as session:
            installation_rows.save(session, new)
        logger.info("Workspace %s installed the app.", new.team_id)
        return new.name

    def reencrypt_tokens(self) -> None:
        """Re-encrypt all tokens with the first key, so that old keys can be dropped.

        Raises:
            SettingsError: no key decrypts them.
        """
        for installation in self.installations():
            if self._workspace(installation) and len(self.settings.keys) > 1:
                # Skip one that is being refreshed: that re-encrypts it too.
                is_renewed = (
                    timedelta() < installation.due_at - self._clock() <= _RETRY_INTERVAL
                )
                if not is_renewed:
                    self._update(
                        installation,
                        sealed=self._keys.rotate(installation.sealed).decode(),
                    )

    def verify_uninstall(self, team_id: str) -> None:
        """Verify an uninstall event, which may arrive after a reinstall."""
        with self._db.read() as session:
            installation = installation_rows.find(session, team_id)
        if installation and not installation.removed_at:
            self._is_installed(installation, errors.UNINSTALLED | {"invalid_auth"})

    def due_tasks(self) -> Iterator[Callable[[], None]]:
        """Yield the due jobs: refresh tokens and erase workspaces that have left."""
        with self._db.read() as session:
            due = installation_rows.list_all(session, due=self._clock())
        for installation in due:
            yield partial(
                self._erase if installation.removed_at else self._refresh, installation
            )

    def _refresh(self, installation: Installation) -> None:
        """Refresh a token; claim the row first, as a refresh token works only once."""
        claimed = self._update(installation, due_at=self._clock() + _RETRY_INTERVAL)
        try:
            if claimed and self._is_installed(claimed, _REMOVED):
                sealed = self._keys.rotate(claimed.sealed).decode()
                if refresh := self._tokens(claimed).refresh:
                    grant = {"grant_type": "refresh_token", "refresh_token": refresh}
                    sealed = self._encrypt(self._exchange(**grant))
                self._update(
                    claimed, sealed=sealed, due_at=self._clock() + _REFRESH_INTERVAL
                )
        except errors.CALL_ERRORS as error:
            code = errors.error_code(error)
            logger.warning(
                "The token of workspace %s could not be refreshed: %s",
                installation.team_id,
                code,
            )

    def _is_installed(
        self, installation: Installation, removed: frozenset[str]
    ) -> bool:
        """Return whether the app is still installed; if not, delete its tokens."""
        try:
            client(self.settings, self._tokens(installation).access).auth_test()
        except SlackApiError as error:
            if errors.classify(error).code in removed:
                logger.info("Workspace %s removed the app.", installation.team_id)
                now = self._clock()
                end = now + timedelta(self.settings.convenor_keep_removed_days)
                self._update(installation, sealed="", removed_at=now, due_at=end)
                return False
        return True

    def _erase(self, installation: Installation) -> None:
        with self._db.begin() as session:
            if installation_rows.delete(session, installation):
                for sig in sig_rows.of_team(session, installation.team_id):
                    erasure_rows.erase_group(session, sig.id)
                logger.info("Workspace %s has been erased.", installation.team_id)

    def _update(self, installation: Installation, **values: Any) -> Installation | None:
        with self._db.begin() as session:
            is_changed = installation_rows.update(session, installation, **values)
        return replace(installation, **values) if is_changed else None

    def _exchange(self, **grant: str) -> SlackResponse:
        return client(self.settings).oauth_v2_access(
            client_id=self.settings.slack_client_id,
            client_secret=self.settings.slack_client_secret.get_secret_value(),
            **grant,
        )

    def _workspace(self, installation: Installation | None) -> Workspace | None:
        if installation is None or installation.removed_at:
            return None
        web_client = client(self.settings, self._tokens(installation).access)
        return Workspace(
            web_client,
            installation.team_id,
            installation.bot_id,
            installation.bot_user_id,
        )

    def _encrypt(self, response: SlackResponse) -> str:
        tokens = _Tokens(response["access_token"], response.get("refresh_token"))
        return self._keys.encrypt(json.dumps(tokens).encode()).decode()

    def _tokens(self, installation: Installation) -> _Tokens:
        try:
            return _Tokens(*json.loads(self._keys.decrypt(installation.sealed)))
        except InvalidToken:
            raise SettingsError(_WRONG_KEY) from None


_INSTALL_PATH = "/slack/install"
_REDIRECT_PATH = "/slack/oauth_redirect"
# Only the browser that started the flow has this cookie, whichever process answers. The
# prefix stops neighbouring hosts from setting it.
_COOKIE = "__Host-convenor-install"
_COOKIE_SECONDS = 600


def routes(workspaces: OAuthWorkspaces) -> list[Route]:
    """Return the routes that start and complete the OAuth flow."""
    return [
        Route(_INSTALL_PATH, partial(_start_install, workspaces)),
        Route(_REDIRECT_PATH, partial(_finish_install, workspaces)),
    ]


def _start_install(workspaces: OAuthWorkspaces, _: Request) -> Response:
    settings = workspaces.settings
    state = secrets.token_urlsafe()
    parameters = {
        "client_id": settings.slack_client_id,
        "scope": ",".join([*scopes.REQUIRED, *scopes.OPTIONAL]),
        "redirect_uri": f"{settings.convenor_url}{_REDIRECT_PATH}",
        "state": state,
    }
    slack = urljoin(settings.slack_api_url, "../oauth/v2/authorize")
    response = RedirectResponse(f"{slack}?{urlencode(parameters)}", 302)
    response.set_cookie(
        _COOKIE, state, max_age=_COOKIE_SECONDS, secure=True, httponly=True
    )
    return response


def _finish_install(workspaces: OAuthWorkspaces, request: Request) -> Response:
    page = _install_result(workspaces, request)
    response = HTMLResponse(page.html, page.status)
    response.delete_cookie(_COOKIE, secure=True)
    return response


def _install_result(workspaces: OAuthWorkspaces, request: Request) -> WebPage:
    settings = workspaces.settings
    parameters = request.query_params
    failed = partial(
        link_pages.install_failed, retry_url=f"{settings.convenor_url}{_INSTALL_PATH}"
    )
    state = request.cookies.get(_COOKIE, "").encode()
    if not state or not hmac.compare_digest(
        state, parameters.get("state", "").encode()
    ):
        return failed("This page has expired or was opened in a different browser.")
    if not parameters.get("code"):
        return failed("Permission wasn't granted in Slack.")
    try:
        name = workspaces.install(
            parameters["code"], f"{settings.convenor_url}{_REDIRECT_PATH}"
        )
    except ConvenorError as error:
        return failed(str(error))
    except errors.CALL_ERRORS as error:
        logger.warning("The app was not installed: %s", errors.error_code(error))
        return failed("Slack didn't confirm the installation.")
    return link_pages.installed(name, days=settings.convenor_keep_removed_days)
