"""Passes settings in .env on to libraries that only read the environment."""

import os

from dotenv import dotenv_values

# Slack's tokens must stay out of the environment, which child processes inherit.
_LIBRARY_PREFIXES = ("HF_", "HTTPS_PROXY", "SSL_CERT_FILE")


def export_library_settings() -> None:
    """Export settings such as HF_HOME, unless the environment already has them."""
    try:
        values = dotenv_values(".env")
    except OSError, UnicodeDecodeError:
        return  # a command that needs the file explains what is wrong with it
    for name, value in values.items():
        if value and name.startswith(_LIBRARY_PREFIXES):
            os.environ.setdefault(name, value)


def ignore_proxy() -> None:
    """Unset the proxy, which Slack's SDK would use even for a local simulator."""
    for name in ("HTTPS_PROXY", "https_proxy", "HTTP_PROXY", "http_proxy"):
        os.environ.pop(name, None)
