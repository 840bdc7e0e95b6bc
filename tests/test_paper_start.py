"""The bot starts without the libraries that only a paper needs."""

import subprocess
import sys

LATE = {"jinja2", "markdown", "nh3", "PIL", "docx", "pptx", "mammoth", "typst"}
START = "import sys, bot.app; print(*sys.modules)"


def test_what_writes_a_paper_is_not_loaded_at_the_start():
    done = subprocess.run(  # noqa: S603 - our own text
        [sys.executable, "-c", START], capture_output=True, text=True, check=True
    )

    assert LATE & set(done.stdout.split()) == set()
