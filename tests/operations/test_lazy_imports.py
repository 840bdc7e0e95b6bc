"""Commands import only what they use."""

import shutil
import subprocess
import sys

import pytest

pytestmark = pytest.mark.extended

LAZY = {
    *("jinja2", "markdown", "markdown_it", "nh3", "PIL", "docx", "pptx", "lxml"),
    *("typst", "openpyxl", "icalendar", "holidays", "rapidfuzz", "alembic"),
    *("chardet", "pdfminer", "numpy", "sentencepiece", "huggingface_hub"),
}
THE_BOT = {"slack_sdk", "slack_bolt", "handlers", "templates", "bot.features"}
COMMAND = "from bot.cli.application import app; app(standalone_mode=False)"


def modules_after(script, *arguments):
    program = f"import sys; {script}; print(*sys.modules)"
    output = subprocess.check_output(  # noqa: S603 - our own text
        [sys.executable, "-c", program, *arguments], text=True
    )
    return set(output.splitlines()[-1].split())


@pytest.fixture
def database_option(migrated_sqlite, tmp_path):
    return f"--database-url=sqlite:///{shutil.copy(migrated_sqlite, tmp_path)}"


def test_heavy_libraries_are_not_imported_at_startup():
    unused = {*LAZY, "bot.services.exchange", "bot.compat.adapters"}

    assert unused & modules_after("import bot.cli.run") == set()


def test_holidays_are_loaded_country_by_country():
    script = "from bot.domain.meetings.holidays import *; on(date(2027, 1, 1), ['BE'])"

    countries = {e for e in modules_after(script) if "holidays.countries." in e}

    assert countries == {"holidays.countries.belgium"}


def test_table_reader_does_not_load_the_database():
    assert "sqlalchemy" not in modules_after("import bot.uploads.table_reader")


def test_migrate_loads_no_tables_if_there_is_nothing_to_do(database_option):
    modules = modules_after(COMMAND, "migrate", database_option)

    assert {*LAZY, *THE_BOT, "sqlmodel", "bot.services"} & modules == set()


@pytest.mark.slow
def test_backup_does_not_load_the_bot(database_option, tmp_path):
    modules = modules_after(COMMAND, "backup", tmp_path / "backup.zip", database_option)

    unused = {"storage.overview", "bot.cli.common", "bot.domain.whitepaper.document"}
    assert {*LAZY, *THE_BOT, *unused} & modules == set()


@pytest.mark.slow
def test_commands_that_work_without_slack_load_no_handlers():
    files = ("data", "maintenance", "reports", "search", "site", "whitepaper")
    script = "; ".join(f"import bot.cli.{name}" for name in files)

    assert {"slack_bolt", "handlers"} & modules_after(script) == set()
