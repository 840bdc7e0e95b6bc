"""Parses the SMTP server URL from the settings."""

from dataclasses import dataclass, field
from urllib.parse import unquote, urlsplit

_PORTS = {"smtps": 465, "smtp": 587}
LOCAL_HOSTS = {"localhost", "127.0.0.1", "::1"}
_FORMAT_ERROR = "must look like smtps://user:password@mail.example.eu"


@dataclass(frozen=True, slots=True, kw_only=True)
class MailServer:
    """An SMTP submission server (RFC 6409).

    ``implicit_tls`` selects implicit TLS (RFC 8314, section 3.3). Otherwise STARTTLS is
    required, except on localhost. ``client_name`` is the domain that we greet it with.
    """

    host: str
    port: int
    implicit_tls: bool
    user: str = ""
    password: str = field(default="", repr=False)
    client_name: str | None = None

    @property
    def is_local(self) -> bool:
        """Whether the server is on localhost, where traffic cannot be intercepted."""
        return self.host in LOCAL_HOSTS


def parse_server_url(url: str, mail_from: str | None = None) -> MailServer:
    """Parse a URL such as ``smtps://user:password@mail.example.eu``.

    Raises:
        ValueError: The URL is invalid. The message is worded to follow the setting's
            name.
    """
    # The password may contain any character, so the host is what follows the last @.
    scheme, _, rest = url.partition("://")
    credentials, _, host = rest.rpartition("@")
    user, _, password = credentials.partition(":")
    try:
        parts = urlsplit(f"{scheme}://{host}")
        port = parts.port
    except ValueError:
        raise ValueError(_FORMAT_ERROR) from None
    has_extras = parts.query or parts.fragment or parts.path not in {"", "/"}
    if parts.scheme not in _PORTS or not parts.hostname or has_extras:
        raise ValueError(_FORMAT_ERROR)
    return MailServer(
        host=parts.hostname,
        port=port or _PORTS[parts.scheme],
        implicit_tls=parts.scheme == "smtps",
        user=unquote(user),
        password=unquote(password),
        # Many machines have no public name, and relays refuse "[127.0.1.1]".
        client_name=mail_from and mail_from.rpartition("@")[2],
    )
