"""Outbox keys are read with their ``TypedKey``, never taken apart by hand."""

import re

import pytest

from support.paths import ROOT

pytestmark = pytest.mark.extended

PACKAGES = ("bot", "handlers", "storage", "templates")
USES_OUTBOX = re.compile(r"OutboxMessage|OutboxRow|OUTBOX|outbox[._]|message\.key")
BY_HAND = re.compile(
    r"""
    (?: \bkey | _key\([\w.]*\) ) \)?    # also col(OutboxRow.key) and outbox_key(body)
    (?: \.(?:r?split|r?partition|removeprefix|removesuffix|i?like)\(
      | \.(?:starts|ends)with\( (?! \s*\w+Key\.(?:prefix|suffix)\( )
      | \[
    )
    | \bin\ \w+\.key\b
    | (?<!Key) \.(?:search|match|fullmatch|split)\( (?:[^\n]*[ .])? key\)
    """,
    re.VERBOSE,
)


def test_source_takes_no_key_apart():
    found = []
    for package in PACKAGES:
        for path in (ROOT / package).rglob("*.py"):
            source = path.read_text("utf-8")
            if not USES_OUTBOX.search(source):
                continue
            for match in BY_HAND.finditer(source):
                line = source.count("\n", 0, match.start()) + 1
                found.append(f"{path.relative_to(ROOT)}:{line}")

    assert not found, "Give the key a type: see bot/domain/common/typed_keys.py"


@pytest.mark.parametrize(
    "code",
    [
        'message.key.split(":")[1:4:2]',
        'key.rpartition(":")[0]',
        'message.key.removesuffix(":refresh")',
        "message.key[7:]",
        'payloads.outbox_key(args.body).startswith("digest:")',
        'col(OutboxRow.key).startswith(f"greeting:{team_id}:")',
        'col(OutboxRow.key).like("digest:%")',
        'f":r{revision}:" not in message.key',
        "_REVISION.search(message.key)",
        r're.match(r"poll:(\d+)", key)',
    ],
)
def test_check_recognises_parsing_by_hand(code):
    assert BY_HAND.search(code)
