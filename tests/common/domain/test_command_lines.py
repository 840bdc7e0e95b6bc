"""The grammar of commands, with the declared wordings. The lines are model-written."""

from dataclasses import replace
from datetime import date, datetime

import pytest

from bot.domain.actions.drafts import with_owner_first
from bot.domain.actions.lists import parse_filter
from bot.features.registry import DECLARED_COMMANDS, HELP, INTENTS
from bot.intents.catalogue import Catalogue
from bot.intents.context import ActionCopy, Context
from bot.intents.recognition import recognise
from bot.intents.subjects import recognise_about
from bot.slack.listeners import SlashCommand

from support.meetings.factories_meetings import make_meeting
from support.paths import DATA

LONG = "pairs start-ups with nurses for six weeks. " * 10

CONTEXT = Context(
    today=date(2027, 1, 7),
    upcoming=[
        make_meeting(datetime(2027, month, day, 10), number=month)  # noqa: DTZ001 - wall time
        for month, day in ((1, 12), (2, 9), (3, 9))
    ],
    due_dates={"A-1": date(2027, 1, 20), "A-2": date(2027, 1, 25)},
    own_actions={"A-1": "send the survey to the members", "A-2": "book the venue"},
    managed_actions={
        "A-1": "send the survey to the members",
        "A-3": "update the website",
    },
    similar_titles=lambda _: {"P-1": "Hospital testbed", "P-2": "Home care sensors"},
    names=lambda: {"U1": "Anna Tamm", "U2": "Luca Rossi", "U3": "Clara Meyer"},
)


def read(typed):
    name, _, text = typed.partition(" ")
    command = SlashCommand(name, lambda _: None, takes_pasted_text=name == "/practice")
    for declared in DECLARED_COMMANDS:
        if declared.slash_command == name:
            words = (declared.subcommand, *declared.aliases)
            command.subcommands |= dict.fromkeys(words)
            for route in declared.routes():
                command.grammar.add(route)
    return command.read(text.strip())


def cases(reading):
    """Return the table's lines with this reading, each with any result."""
    table = (DATA / "typed_lines.tsv").read_text("utf-8")
    lines = table.replace("{long}", LONG.strip()).splitlines()[1:]
    rows = [line.split("\t") for line in lines]
    assert {row[1] for row in rows} == {"runs", "free text", "asks", "means", "offers"}
    return [
        pytest.param(typed, *result) for typed, kind, *result in rows if kind == reading
    ]


def read_sentence(typed, context=CONTEXT):
    names = {name: {"", "new", *HELP.subcommands(name)} for name in HELP.commands}
    catalogue = Catalogue(INTENTS, names)
    if not typed.startswith("/"):
        return recognise(typed, catalogue, context)
    command, _, text = typed.partition(" ")
    return recognise_about(command, text, catalogue, context)


@pytest.mark.parametrize(("typed", "expected"), cases("runs"))
def test_everyday_wording(typed, expected):
    subcommand, _, arguments = expected.removeprefix("-").partition(" ")

    assert read(typed)[:2] == (subcommand, arguments)


@pytest.mark.parametrize("typed", cases("free text"))
def test_free_text_keeps_every_word(typed):
    assert read(typed) == (None, typed.partition(" ")[2].strip(), "", "", "")


@pytest.mark.parametrize(("typed", "expected"), cases("asks"))
def test_line_is_answered_as_plain_words(typed, expected):
    assert read(typed).request == expected


def test_question_for_the_group_stays_a_question():
    first, *_ = read_sentence("ask the group if we should invite Oslo").choices

    assert first.invocation.line == "/sig ask whether we should invite Oslo"


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ("All letters have arrived, mark them done", "done A-2 to A-4"),
        ("/action all letters have arrived, mark them done", "done A-2 to A-4"),
        ("everyone has sent the letter", "done A-2 to A-4"),
        ("postpone the letters to 5 May for everyone", "due A-2 to A-4 5 May 2027"),
        ("I sent our letter", "done A-3"),
        ("I sent the letter to all clusters", "done A-3"),
        ("All done with the letter", "done A-3"),
        ("All our letters are sent", "done A-3"),
        ("everyone has sent the letter except Anna", "list"),
        ("A-3 is done, thanks everyone", "done A-3"),
    ],
)
def test_sentence_about_all_clusters_is_about_every_copy(typed, expected):
    copies = [ActionCopy(n, f"Cluster {n}", is_open=True) for n in (2, 3, 4)]
    context = replace(
        CONTEXT,
        own_actions={"A-3": "send a letter"},
        managed_actions={"A-2": "send a letter"},
        copies=dict.fromkeys(("A-2", "A-3", "A-4"), copies),
    )

    first, *_ = read_sentence(typed, context).choices

    assert first.invocation.about.startswith(expected)


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ("cancel the letters of support", "/action cancel"),
        ("cancel the meeting about the letters of support", "/meeting cancel"),
    ],
)
def test_cancelling_an_action_by_its_title_leaves_the_meeting(typed, expected):
    context = replace(CONTEXT, managed_actions={"A-2": "Send the letters of support"})

    assert read_sentence(typed, context).intent == expected


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        (
            "The survey analysis action is in there twice, please remove the duplicate",
            "/action list",
        ),
        ("cancel the survey analysis action", "/action list"),
        ("postpone the survey analysis to 5 May", "/action list"),
        ("cancel the meeting about the survey analysis", "/meeting cancel M-1"),
        ("show the surveys", "/sig ask list"),
    ],
)
def test_request_that_fits_several_actions_lists_them(typed, expected):
    titles = {"A-5": "Do the survey analysis", "A-6": "Survey analysis"}
    context = replace(CONTEXT, own_actions={}, managed_actions=titles)

    recognition = read_sentence(typed, context)

    assert recognition.is_sure
    assert recognition.choices[0].invocation.line.startswith(expected)


@pytest.mark.parametrize(
    "typed", ["can we vote until Friday?", "start a vote until Friday on dates"]
)
def test_closing_day_alone_does_not_make_a_request_for_a_vote(typed):
    recognition = read_sentence(typed)

    assert recognition.intent != "/decision …"


@pytest.mark.parametrize(
    ("typed", "is_meeting"),
    [
        ("set up a secret ballot on the new chair", False),
        ("organise a ballot on the meeting dates", False),
        ("could somebody organise a ballot about the fee", False),
        ("organise a meeting about the ballot", True),
        ("schedule a meeting to vote on the fee", True),
    ],
)
def test_request_for_a_ballot_is_no_request_for_a_meeting(typed, is_meeting):
    offered = [choice.invocation.line for choice in read_sentence(typed).choices]

    assert any(line.startswith("/meeting schedule") for line in offered) == is_meeting


@pytest.mark.extended
@pytest.mark.parametrize(("typed", "expected"), cases("means"))
def test_sentence_is_understood(typed, expected):
    assert not typed.startswith("/") or read(typed).subcommand is None
    recognition = read_sentence(typed)

    assert recognition.is_sure
    assert recognition.choices[0].invocation.line == expected


@pytest.mark.parametrize(("typed", "expected"), cases("offers"))
def test_unclear_sentence_gets_choices_about_its_subject(typed, expected):
    recognition = read_sentence(typed)
    offered = [choice.invocation for choice in recognition.choices]

    assert not recognition.is_sure
    assert expected in [each.line for each in offered[:3]]
    assert {each.command for each in offered} == {typed.split()[0]}


@pytest.mark.parametrize(
    "command", [c for c in DECLARED_COMMANDS if c.help], ids=lambda c: c.words
)
def test_example_in_the_help_keeps_its_meaning(command):
    example = command.help_line.example
    arguments = " ".join(example.split()[2:])

    assert read(example) == (command.subcommand, arguments, "", "", "")


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("Draft the survey <@U1> by Friday", "<@U1> Draft the survey by Friday"),
        ("Draft it, owner <@U1>", "<@U1> Draft it"),
        ("Draft it, responsible: <@U1>, before May", "<@U1> Draft it, before May"),
        ("me send it", "me: send it"),
        ("Call <@U1>", None),
        ("Discuss it with <@U1> by Friday", None),
        ("Ben to brief <@U1>", None),
    ],
)
def test_owner_may_follow_the_task(line, expected):
    assert with_owner_first(line) == (expected or line)


def test_person_filter_survives_paging():
    filters = parse_filter("late for <@U1|Anna Berg>")

    assert filters.as_text == "overdue <@U1>"
    assert parse_filter(filters.as_text) == filters


@pytest.mark.parametrize(
    "typed", ["/whitepaper send to the board until 20 Feb", "/meeting list next month"]
)
def test_sentence_keeps_to_its_subject(typed):
    choices = read_sentence(typed).choices

    assert {each.invocation.command for each in choices} == {typed.split()[0]}


@pytest.mark.parametrize(
    "title", ["peer review", "Time for review", "vouchers for SMEs"]
)
def test_title_of_a_practice_is_no_request(title):
    assert not read_sentence(f"/practice {title}").choices


@pytest.mark.parametrize(
    "task",
    [
        "Close the survey by Friday",
        "Analyse the survey results",
        "Luca to cancel the venue",
        "Clara books the venue, DL end of week 4",
        "show the website to the board",
        "list the partners",
        "pay the venue",
        "survey report 3 March",
        "open a bank account",
        "remove old logos from the website",
        "send the slides from A-1 to the board",
    ],
)
def test_new_task_is_no_request(task):
    assert not read_sentence(f"/action {task}").choices
