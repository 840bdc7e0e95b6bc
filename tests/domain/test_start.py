"""The rules are loaded without the libraries that only a few of them need."""

import subprocess
import sys

LATE = {"markdown_it", "rapidfuzz", "holidays", "chardet"}
START = "import sys, bot.cli.run; print(*sys.modules)"


def test_what_few_rules_need_is_not_loaded_at_the_start():
    done = subprocess.run(  # noqa: S603 - our own text
        [sys.executable, "-c", START], capture_output=True, text=True, check=True
    )

    assert LATE & set(done.stdout.split()) == set()
