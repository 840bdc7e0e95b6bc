"""Optional packages: what they enable and how to install them."""

import shlex
import sys
from importlib.util import find_spec

# For each extra: the module it installs and the feature it enables.
_EXTRAS = {
    "pdf": ("typst", "PDF files and charts"),
    "pptx": ("pptx", "slides"),
    "docx": ("docx", "Word documents"),
    "postgres": ("psycopg", "PostgreSQL databases"),
}


def missing() -> dict[str, str]:
    """Return the extras that are not installed, with the feature each enables."""
    return {
        extra: feature
        for extra, (module, feature) in _EXTRAS.items()
        if find_spec(module) is None
    }


def install_command(extra: str) -> str:
    """Return the command that installs an extra into the running interpreter."""
    python = shlex.quote(sys.executable)
    installer = f"{python} -m pip install"
    if find_spec("pip") is None:
        installer = f"uv pip install --python {python}"
    return f"{installer} 'convenor[{extra}]'"
