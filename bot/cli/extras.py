"""Optional packages: what they are for, and how whoever reads this adds them."""

import shlex
import sys
from importlib.util import find_spec

# By the name of the extra: the module that it brings, and what that makes possible.
_EXTRAS = {
    "pdf": ("typst", "PDF files and charts"),
    "pptx": ("pptx", "slides"),
    "docx": ("docx", "Word documents"),
    "postgres": ("psycopg", "PostgreSQL databases"),
}


def missing() -> dict[str, str]:
    """Return the extras that are not installed, and what each makes possible."""
    return {
        extra: what
        for extra, (module, what) in _EXTRAS.items()
        if find_spec(module) is None
    }


def how_to_add(extra: str) -> str:
    """Return the command that adds an extra to the Python that runs this."""
    python = shlex.quote(sys.executable)
    installer = f"{python} -m pip install"
    if find_spec("pip") is None:
        installer = f"uv pip install --python {python}"
    return f"{installer} 'convenor[{extra}]'"
