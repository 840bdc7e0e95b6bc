"""The bot starts without the libraries that only some of its work needs."""

import subprocess
import sys

LATE = {
    *("jinja2", "markdown", "markdown_it", "nh3", "PIL", "docx", "pptx", "mammoth"),
    *("typst", "openpyxl", "icalendar", "holidays", "rapidfuzz", "alembic"),
    "chardet",
}
START = "import sys, bot.cli.run; print(*sys.modules)"


def test_large_libraries_are_not_loaded_at_the_start():
    done = subprocess.run(  # noqa: S603 - our own text
        [sys.executable, "-c", START], capture_output=True, text=True, check=True
    )

    assert LATE & set(done.stdout.split()) == set()
