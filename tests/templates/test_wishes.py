"""What people write to the bot, and the command it stands for."""

import json
from pathlib import Path

import pytest

from templates import help as helps
from templates.wishes import reading, wanted

# Written by a language model, like the sentences that the bot learned from, but not
# among them.
REQUESTS = json.loads(
    (Path(__file__).parents[1] / "data" / "requests.json").read_text("utf-8")
)
EVERY = {name: {"", "new", *helps.subcommands(name)} for name in helps.COMMANDS}
COMMANDS = {
    "/practice": {"", "mine", "list", "show", "search", "review"},
    "/meeting": {"", "next", "list", "show", "agenda", "poll", "schedule"},
    "/action": {"", "mine", "list", "show", "done"},
    "/decision": {"list", "show"},
    "/sig": {"status", "members"},
    "/whitepaper": {"draft"},
}


@pytest.mark.parametrize(
    ("text", "command", "rest"),
    [
        ("P-7", "/practice", "show P-7"),
        ("what about p-007?", "/practice", "show P-7"),
        ("m4", "/meeting", "show M-4"),
        ("A 13", "/action", "show A-13"),
        ("Please show me D-3.", "/decision", "show D-3"),
        ("practices", "/practice", "list"),
        ("Practice", "/practice", "list"),
        ("show me my practices", "/practice", "mine"),
        ("when is the next meeting?", "/meeting", "next"),
        ("Hi! next meeting, please", "/meeting", "next"),
        ("meetings", "/meeting", "list"),
        ("my actions", "/action", "mine"),
        ("Actions", "/action", "mine"),
        ("action list overdue", "/action", "list overdue"),
        ("/practice search wound care", "/practice", "search wound care"),
        ("practices search wound care", "/practice", "search wound care"),
        ("reviews", "/practice", "review"),
        ("status", "/sig", "status"),
        ("help practice", "/practice", "help"),
        ("/meeting help", "/meeting", "help"),
    ],
)
def test_what_is_understood(text, command, rest):
    (wish,) = wanted(text, COMMANDS)

    assert wish[:2] == (command, rest)


@pytest.mark.parametrize(
    "text",
    [
        "",
        "hello",
        "help",
        "thank you!",
        "R-2",
        "/unheard of",
        "/",
        "P-0",
        "P-1234567890",
        "x" * 5000,
        "\0\u202e",
    ],
)
def test_what_is_answered_by_the_greeting(text):
    assert wanted(text, COMMANDS) == ()


def meant(command):
    """Return a command without the words it is given, which may be cut in many ways."""
    if command.startswith(("/meeting move", "/whitepaper export")):
        return " ".join(command.split()[:2])
    given = ("/meeting agenda ", "/practice search ", "/action done ", "/action ")
    is_whole = command in {"/action mine", "/action list"}
    start = next((each for each in given if command.startswith(each)), command)
    return command if is_whole else start


@pytest.mark.parametrize("cannot", ["can't", "can’t", "cannot", "can not", "Can not"])
def test_who_cannot_come_is_understood_however_it_is_spelled(cannot):
    (wish,) = wanted(f"I {cannot} come on Monday", EVERY)

    assert wish[:2] == ("/meeting", "rsvp")


def test_requests_that_nobody_learned_from():
    right = offered = wrong = 0
    for request in REQUESTS:
        wishes = wanted(request["said"], EVERY)
        found = [meant(f"{each.command} {each.about}".strip()) for each in wishes]
        right += any(
            meant(each) in (found or ["start"])[:1] for each in request["wants"]
        )
        is_offered = any(
            meant(each) in (found or ["start"]) for each in request["wants"]
        )
        offered += is_offered
        # Nothing is asked before it is shown, so it has to be right.
        is_shown = len(wishes) == 1 and not wishes[0].asks_first
        wrong += is_shown and not is_offered

    assert right >= 81
    assert offered >= 83
    assert wrong <= 2


@pytest.mark.parametrize(
    ("said", "asked"),
    [
        ("I can't come on Tuesday", "/meeting rsvp"),
        ("move the call to Thursday 10:00", "/meeting move to Thursday 10:00"),
        ("remind the others", "/meeting remind"),
        ("we have a project on remote monitoring", "/practice new"),
        ("a-13 is done", "/action done A-13"),
        ("put data protection on the agenda", "/meeting agenda data protection"),
        ("remind everybody to send the figures", "/action send the figures"),
        (
            "Ask the clusters for practices about home care until 15 January.",
            "/sig ask practices about home care until 15 January",
        ),
        ("frag alle Cluster: wer kommt?", "/sig ask wer kommt"),
    ],
)
def test_what_changes_something_is_asked_first(said, asked):
    wish, *_ = wanted(said, EVERY)

    assert f"{wish.command} {wish.about}".strip() == asked
    assert wish.asks_first or asked == "/meeting rsvp"


@pytest.mark.parametrize(
    ("said", "asked"),
    [
        ("send me the paper as PDF", ("/whitepaper", "export pdf")),
        ("what do you store about me?", ("/sig", "privacy")),
    ],
)
def test_what_changes_nothing_comes_at_once(said, asked):
    assert wanted(said, EVERY)[0] == (*asked, False)


def test_what_was_learned_is_of_these_sentences():
    assert reading.learned().source == reading.source(), "run `make wishes`"
