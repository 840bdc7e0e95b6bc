"""The exchange format's documentation covers every key."""

import os
import re

import pytest

from bot.services import exchange

from support.exchange.exchange_fields import render_reference
from support.exchange.exchange_files import clock, export_json, import_json
from support.exchange.exchange_full import full_group
from support.paths import ROOT

DOCUMENT = ROOT / "docs" / "exchange-format.md"
FIELDS = DOCUMENT.with_name("exchange-fields.md")
# Unknown keys in the sample, which are only passed through.
_FOREIGN = {"_about", "field_limits", "expected"}
# Keyed by source name rather than by field.
_BY_NAME = "sources"


def keys_of(value):
    if isinstance(value, list):
        return set().union(*map(keys_of, value))
    if not isinstance(value, dict):
        return set()
    return set(value) | keys_of(list(value.values()))


@pytest.mark.extended
def test_every_exported_key_is_documented(sqlite_database, tmp_path):
    import_json(sqlite_database, full_group())
    exported = export_json(sqlite_database, tmp_path)
    exported = {name: exported[name] for name in exported.keys() - _FOREIGN}
    sources = exported.pop(_BY_NAME)

    documented = set(re.findall(r"`(\w+)`", DOCUMENT.read_text("utf-8")))

    nested = keys_of(list(sources.values())) | keys_of(exported)
    # Vote counts and provenance are self-explanatory.
    obvious = {"for_", "against", "abstain", "field", "claim"}
    assert nested - obvious - documented == set()


@pytest.mark.extended
def test_documented_example_imports(sqlite_database):
    import_json(sqlite_database, full_group())
    (example,) = re.findall(r"`(\{.+\})`", DOCUMENT.read_text("utf-8"))

    report = exchange.import_file(sqlite_database, clock, example.encode())

    assert dict(report.changed) == {"clusters": ("cl-ee",)}


def test_field_reference_has_the_values_that_an_import_accepts():
    reference = render_reference()
    practices = reference.split("## `practices`")[1].split("##")[0]

    assert "| `nth` | integer, from 1 to 5, or -1 |" in reference
    assert "`licence`" in practices
    assert "`draft`" not in practices
    assert "`erased`" not in reference


def test_field_reference_is_up_to_date():
    if os.environ.get("UPDATE_GOLDEN"):
        FIELDS.write_text(render_reference(), "utf-8")

    assert FIELDS.read_text("utf-8") == render_reference()
