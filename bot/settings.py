"""Settings from the environment and .env; errors name the setting and .env.example."""

import re
from pathlib import Path
from typing import Annotated, Any
from urllib.parse import unquote, urlsplit
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from pydantic import Field, SecretStr, ValidationError, field_validator, model_validator
from pydantic_settings import BaseSettings, NoDecode, SettingsConfigDict

from bot.domain.common.errors import ConvenorError, InvalidInputError
from bot.domain.common.personal_data.privacy import RetentionCategory, RetentionPeriods
from bot.domain.email.server import LOCAL_HOSTS, MailServer, parse_server_url
from bot.domain.group.models import DEFAULT_NAME, DEFAULT_ZONE
from bot.domain.meetings.calendars import parse_email_address
from bot.domain.practices import DEFAULT_REVIEWS
from bot.memory import DEFAULT_MEGABYTES, MIN_MEGABYTES

SLACK_API_URL = "https://slack.com/api/"
DATABASE_URL = "sqlite:///convenor.db"
_CHANNEL = re.compile(r"[CG][A-Z0-9]{2,}", re.ASCII)
# The key protects the stored Slack tokens, so it must not be a guessable password.
_KEY_LENGTH = 32
_MAX_PORT = 65535
_REVIEWS = {"1", "2", "3", "4", "5"}
_PERIODS = {
    category: f"convenor_keep_{category}_days" for category in RetentionCategory
}
_DAYS = range(30, 3651)
_PREFIXES = {
    "slack_bot_token": "xoxb-",
    "slack_app_token": "xapp-",
    "slack_signing_secret": "",
    "slack_client_secret": "",
}
_OFF = {"off", "no", "none", "false", "0"}
_LEVELS = {"DEBUG", "INFO", "WARNING", "ERROR"}


class SettingsError(ConvenorError):
    """The program cannot start; the message is one line for the operator."""


class DatabaseSettings(BaseSettings):
    """The settings for data and templates, which is all that offline commands need."""

    model_config = SettingsConfigDict(env_ignore_empty=True, extra="ignore")

    database_url: str = Field(DATABASE_URL, repr=False)
    convenor_templates: Path | None = None
    convenor_backups: Path | None = None
    convenor_backup_days: int = Field(14, ge=1, le=3650)
    convenor_memory_mb: int = Field(DEFAULT_MEGABYTES, ge=MIN_MEGABYTES)
    convenor_search_model: str = ""
    convenor_keep_former_days: int = 365
    convenor_keep_answers_days: int = 365
    convenor_keep_log_days: int = 400
    convenor_keep_drafts_days: int = 365

    @property
    def keeping(self) -> RetentionPeriods:
        """The retention policy."""
        return RetentionPeriods(
            days={category: getattr(self, name) for category, name in _PERIODS.items()},
            backups=self.convenor_backup_days,
            is_nightly=self.backup_folder is not None,
        )

    @property
    def backup_folder(self) -> Path | None:
        """Where nightly backups go: beside the data by default; None if off."""
        if self.convenor_backups is not None:
            return self.chosen_backup_folder
        is_file = self.database_url.startswith("sqlite")
        file = self.database_url.partition(":///")[2].partition("?")[0]
        return Path(unquote(file) if is_file else "").parent / "backups"

    @property
    def chosen_backup_folder(self) -> Path | None:
        """The folder that CONVENOR_BACKUPS names, if it names one."""
        is_off = str(self.convenor_backups).lower() in _OFF
        return None if is_off else self.convenor_backups

    @field_validator(*_PERIODS.values())
    @classmethod
    def _period(cls, value: int) -> int:
        if value and value not in _DAYS:
            raise ValueError(
                "must be between 30 and 3650 days, or 0 to keep the data indefinitely"
            )
        return value

    @field_validator("database_url")
    @classmethod
    def _database(cls, value: str) -> str:
        if not re.match(r"(sqlite|postgres(ql)?)(\+\w+)?://", value):
            raise ValueError("must start with sqlite:/// or postgresql://")
        return value


class Settings(DatabaseSettings):
    """All settings; each is read from the environment variable of the same name.

    ``slack_app_token`` selects the transport: Socket Mode if set, otherwise signed HTTP
    at ``/slack/events`` on ``host``:``port``. The channel and chairs are ids, not
    names. Without ``slack_bot_token``, workspaces install the app through OAuth.
    """

    slack_bot_token: SecretStr | None = None
    slack_app_token: SecretStr | None = None
    slack_signing_secret: SecretStr | None = None
    slack_client_id: str = ""
    slack_client_secret: SecretStr = SecretStr("")
    convenor_key: SecretStr = SecretStr("")
    convenor_workspaces: Annotated[tuple[str, ...], NoDecode] = ()
    convenor_keep_removed_days: int = Field(30, ge=1, le=3650)
    slack_api_url: str = SLACK_API_URL
    host: str = "127.0.0.1"
    port: int = 3000
    convenor_channel: str | None = None
    convenor_chairs: Annotated[tuple[str, ...], NoDecode] = ()
    convenor_name: str = DEFAULT_NAME
    convenor_zone: str = DEFAULT_ZONE
    convenor_reviews: int = DEFAULT_REVIEWS
    convenor_url: str | None = None
    convenor_smtp_url: SecretStr | None = None
    convenor_mail_from: str | None = None
    convenor_heartbeat_url: SecretStr = SecretStr("")
    log_level: str = "INFO"

    @field_validator("port", mode="before")
    @classmethod
    def _port(cls, value: Any) -> Any:
        if not str(value).isdecimal() or int(value) > _MAX_PORT:
            raise ValueError(f"must be a number from 0 to {_MAX_PORT}")
        return value

    @field_validator("slack_api_url")
    @classmethod
    def _api_url(cls, value: str) -> str:
        if not re.match(r"https?://[^\s/]+", value):
            raise ValueError("must be a URL that starts with https://")
        return value.rstrip("/") + "/"

    @field_validator("convenor_channel")
    @classmethod
    def _channel(cls, value: str | None) -> str | None:
        if value is not None and not _CHANNEL.fullmatch(value):
            raise ValueError("must be a channel ID such as C0123456789, not a name")
        return value

    @field_validator("convenor_chairs", mode="before")
    @classmethod
    def _chairs(cls, value: Any) -> Any:
        return _ids(value, "UW", "user")

    @field_validator("convenor_workspaces", mode="before")
    @classmethod
    def _workspaces(cls, value: Any) -> Any:
        return _ids(value, "T", "workspace")

    @field_validator("convenor_zone")
    @classmethod
    def _zone(cls, value: str) -> str:
        try:
            ZoneInfo(value)
        except ZoneInfoNotFoundError, ValueError, OSError:
            raise ValueError("must be a time zone such as Europe/Brussels") from None
        return value

    @field_validator("convenor_reviews", mode="before")
    @classmethod
    def _reviews(cls, value: Any) -> Any:
        if str(value) not in _REVIEWS:
            raise ValueError("must be a number from 1 to 5")
        return value

    @field_validator("convenor_url")
    @classmethod
    def _url(cls, value: str | None) -> str | None:
        if value is None:
            return None
        parts = urlsplit(value)
        is_local = parts.scheme == "http" and parts.hostname in LOCAL_HOSTS
        has_extras = parts.query or parts.fragment or parts.username
        if (
            not (parts.scheme == "https" or is_local)
            or not parts.hostname
            or has_extras
        ):
            raise ValueError("must be a URL such as https://convenor.example.eu")
        return value.rstrip("/")

    @field_validator("convenor_heartbeat_url")
    @classmethod
    def _heartbeat_url(cls, value: SecretStr) -> SecretStr:
        if not re.fullmatch(r"|https?://[^\s/@]+(/[!-~]*)?", value.get_secret_value()):
            raise ValueError("must be an https:// or http:// URL without a login")
        return value

    @field_validator("convenor_smtp_url")
    @classmethod
    def _smtp_url(cls, value: SecretStr | None) -> SecretStr | None:
        if value is not None:
            parse_server_url(value.get_secret_value())
        return value

    @field_validator("convenor_mail_from")
    @classmethod
    def _mail_from(cls, value: str | None) -> str | None:
        try:
            return None if value is None else parse_email_address(value)
        except InvalidInputError:
            raise ValueError(
                "must be an email address such as group@example.eu"
            ) from None

    @field_validator("log_level")
    @classmethod
    def _log_level(cls, value: str) -> str:
        if value.upper() not in _LEVELS:
            raise ValueError("must be DEBUG, INFO, WARNING or ERROR")
        return value.upper()

    @model_validator(mode="after")
    def _oauth(self) -> Settings:
        if self.slack_bot_token is not None:
            return self
        if not self.slack_client_id:
            raise ValueError("SLACK_BOT_TOKEN is not set; run convenor init")
        for name in ("slack_client_secret", "convenor_key", "convenor_url"):
            if not getattr(self, name):
                raise ValueError(f"SLACK_CLIENT_ID needs {name.upper()}")
        if min(map(len, self.keys)) < _KEY_LENGTH:
            raise ValueError(
                "CONVENOR_KEY is too short; generate one with: openssl rand -hex 32"
            )
        if self.convenor_channel:
            raise ValueError(
                "CONVENOR_CHANNEL only works with a single workspace; use /sig setup"
            )
        return self

    @model_validator(mode="after")
    def _tokens(self) -> Settings:
        # Other servers that speak Slack's protocol may name tokens as they like.
        is_slack = self.slack_api_url == SLACK_API_URL
        for name, prefix in _PREFIXES.items():
            secret = getattr(self, name)
            token = secret.get_secret_value() if secret else None
            if token and (problem := token_problem(token, prefix if is_slack else "")):
                raise ValueError(f"{name.upper()} {problem}")
        if self.slack_app_token is None and self.slack_signing_secret is None:
            # pydantic has no field for "one of two", so the line is written here.
            raise ValueError(
                "SLACK_APP_TOKEN is not set (Socket Mode), and neither is "
                "SLACK_SIGNING_SECRET (HTTP): one of them is needed"
            )
        if self.convenor_smtp_url is not None and self.convenor_mail_from is None:
            raise ValueError(
                "CONVENOR_SMTP_URL needs CONVENOR_MAIL_FROM, the sender's address"
            )
        return self

    @property
    def mail_server(self) -> MailServer | None:
        """The SMTP server; None if email is off."""
        address = self.convenor_smtp_url
        if not address:
            return None
        return parse_server_url(address.get_secret_value(), self.convenor_mail_from)

    @property
    def keys(self) -> list[str]:
        """The current encryption key, followed by older ones that still decrypt."""
        return [key.strip() for key in self.convenor_key.get_secret_value().split(",")]

    @property
    def uses_socket(self) -> bool:
        """Whether Slack reaches the bot over Socket Mode."""
        return self.slack_app_token is not None


def load(env_file: Path | None = Path(".env"), **values: Any) -> Settings:
    """Read the settings from ``values``, the environment and ``.env``, in that order.

    Raises:
        SettingsError: one line naming the setting and ``.env.example``.
    """
    return _read(Settings, env_file, values)


def load_database_url(given: str | None, env_file: Path | None = Path(".env")) -> str:
    """Return the database URL: the argument, else the setting, else the default.

    Raises:
        SettingsError: it is malformed.
    """
    values: dict[str, Any] = {"database_url": given} if given else {}
    return _read(DatabaseSettings, env_file, values).database_url


def load_without_slack(
    env_file: Path | None = Path(".env"), **values: Any
) -> DatabaseSettings:
    """Return the settings for offline commands, or raise ``SettingsError``."""
    return _read(DatabaseSettings, env_file, values)


def load_templates_folder(env_file: Path | None = Path(".env")) -> Path | None:
    """Return the folder of custom white paper templates, if one is set.

    Raises:
        SettingsError: a setting is malformed.
    """
    return load_without_slack(env_file).convenor_templates


def _read[Kind: DatabaseSettings](
    kind: type[Kind], env_file: Path | None, values: dict[str, Any]
) -> Kind:
    try:
        return kind(_env_file=env_file, **values)
    except ValidationError as error:
        raise SettingsError(_one_line(error)) from None
    except UnicodeDecodeError:
        line = f"{env_file} is not UTF-8 text; save it as UTF-8; see .env.example"
        raise SettingsError(line) from None
    except OSError as error:
        reason = (error.strerror or type(error).__name__).lower()
        raise SettingsError(
            f"cannot read {env_file}: {reason}. Run this as the user who runs "
            "Convenor, for example: sudo -u convenor .venv/bin/convenor doctor"
        ) from None


def _ids(value: Any, letters: str, kind: str) -> Any:
    if not isinstance(value, str):
        return value
    ids = tuple(part for part in re.split(r"[,\s]+", value) if part)
    if not all(re.fullmatch(f"[{letters}][A-Z0-9]{{2,}}", part) for part in ids):
        example = f"{letters[0]}0123456789"
        raise ValueError(f"must be {kind} IDs such as {example}, separated by commas")
    return ids


def token_problem(token: str, prefix: str) -> str | None:
    """Say what is wrong with a pasted token, without repeating any of it."""
    if not (token.isascii() and token.isprintable()) or {*token} & {*" '\""}:
        return "contains quotation marks, spaces or other stray characters"
    # Swapping the two tokens is the commonest mistake.
    if prefix not in token[:10]:
        return f"must start with {prefix}"
    return "is incomplete" if prefix and token.endswith(prefix) else None


def _one_line(error: ValidationError) -> str:
    first = error.errors(include_input=False)[0]
    name = "_".join(str(part) for part in first["loc"]).upper()
    message = first["msg"].removeprefix("Value error, ")
    reason = message[:1].lower() + message[1:]
    return f"{name} {reason if name else message}; see .env.example".strip()
