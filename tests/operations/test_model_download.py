"""`convenor model download`, offline, with a cache of its own."""

import os
import subprocess
import sys

import pytest

from bot.cli.environment import export_library_settings
from bot.embeddings.files import DEFAULT_MODEL
from bot.sandbox import child_environment


@pytest.fixture
def env_file(tmp_path, monkeypatch):
    clean = {name: value for name, value in os.environ.items() if name[:3] != "HF_"}
    monkeypatch.setattr(os, "environ", clean)
    monkeypatch.chdir(tmp_path)
    return tmp_path / ".env"


def test_only_unset_library_settings_are_exported(env_file):
    env_file.write_text("HF_HOME=a\nHF_HUB_CACHE=\nHF_TOKEN=file\nCONVENOR_KEY=b\n")
    os.environ["HF_TOKEN"] = "shell"  # noqa: S105 - no real token
    before = dict(os.environ)

    export_library_settings()

    assert os.environ == before | {"HF_HOME": "a"}


def test_unreadable_file_is_left_for_the_command_to_report(env_file):
    env_file.write_text("HF_HOME=a", "utf-16")

    export_library_settings()

    assert "HF_HOME" not in os.environ


@pytest.mark.slow
def test_partial_file_in_the_configured_cache_is_deleted(env_file, tmp_path):
    env_file.write_text("HF_HOME=cache\n")
    repository = f"models--{DEFAULT_MODEL.replace('/', '--')}"
    blobs = tmp_path / "cache" / "hub" / repository / "blobs"
    blobs.mkdir(parents=True)
    (blobs / "abc.12345678.incomplete").write_text("half")
    (blobs / "def").write_text("whole")

    result = subprocess.run(
        [sys.executable, "-m", "bot", "model", "download"],
        env=child_environment() | {"HF_HUB_OFFLINE": "1"},
        capture_output=True,
        text=True,
        check=False,
    )

    assert "Can't download config.json" in result.stderr
    assert [file.name for file in blobs.iterdir()] == ["def"]
