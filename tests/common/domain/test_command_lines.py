"""The grammar of commands, with the declared wordings. The lines are model-written."""

import pytest

from bot.domain.actions.drafts import with_owner_first
from bot.domain.actions.lists import parse_filter
from bot.features.registry import DECLARED_COMMANDS
from bot.slack.listeners import SlashCommand

LONG = "pairs start-ups with nurses for six weeks. " * 10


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


@pytest.mark.parametrize(
    ("typed", "subcommand", "arguments"),
    [
        ("/practice submit", "", ""),
        ("/practice add a new practice: CRM | We moved", "", "CRM | We moved"),
        (f"/practice Add Oulu {LONG}", "", f"Oulu {LONG}".strip()),
        ("/practice view 2", "show", "P-2"),
        ("/practice #2", "show", "P-2"),
        ("/practice 2 delete", "withdraw", "P-2"),
        ("/practice theme:ai", "list", "theme:ai"),
        ("/practice list mine", "list", "mine"),
        ("/practice search practice", "search", "practice"),
        ("/action add <@U1> Draft it", "", "<@U1> Draft it"),
        ("/action add action plan", "", "action plan"),
        ("/action add list of partners", "", "list of partners"),
        ("/action complete 3", "done", "A-3"),
        ("/action mark 1 and 2 as done", "done", "A-1, A-2"),
        ("/action close 2 - room booked", "done", "A-2 room booked"),
        ("/action done 3 slides sent", "done", "A-3 slides sent"),
        ("/action close A-2 when it is paid", "show", "A-2"),
        ("/action change deadline of 2 to Friday", "due", "A-2 to Friday"),
        ("/action assign <@U1> to 3", "assign", "A-3 <@U1>"),
        ("/action drop 3 not needed", "confirm-cancel", "A-3 not needed"),
        ("/action cancel 3 not needed", "cancel", "A-3 not needed"),
        ("/action pass 3 to <@U1>", "assign", "A-3 to <@U1>"),
        ("/action create send the list", "", "send the list"),
        ("/action delayed", "list", "delayed"),
        ("/whitepaper update with the new practices", "draft", ""),
        ("/action overdue", "list", "overdue"),
        ("/action <@U1> late", "list", "<@U1> late"),
        ("/meeting create 3 March", "schedule", "3 March"),
        ("/meeting agenda add EHDS update", "agenda", "EHDS update"),
        ("/meeting agenda add EHDS to meeting 2", "agenda", "M-2 EHDS"),
        ("/meeting agenda 5 minutes for news", "agenda", "5 minutes for news"),
        ("/meeting agenda March event", "agenda", "March event"),
        ("/meeting agenda next steps", "agenda", "next steps"),
        ("/meeting move to 11 March", "move", "to 11 March"),
        ("/meeting 2 notes: we agreed", "minutes", "M-2 we agreed"),
        ("/meeting remind all the day before", "reminders", "all the day before"),
        ("/meeting template", "show", ""),
        ("/meeting template 2", "show", "M-2"),
        ("/meeting minutes template", "show", ""),
        ("/meeting get the minutes template for M-2", "show", "M-2"),
        ("/meeting minutes Template agreed", "minutes", "Template agreed"),
        ("/whitepaper generate", "draft", ""),
        ("/whitepaper draft preview", "preview", ""),
        ("/whitepaper show draft", "export", "pdf"),
        ("/action ask <@U1> to book it", "", "<@U1> to book it"),
        ("/sig invite ada@example.org", "mail", ""),
        ("/decision change D-1 to We wait", "supersede", "D-1 to We wait"),
        ("/decision 5", "show", "D-5"),
        ("/sig new cluster Medtech", "clusters", "add Medtech"),
    ],
)
def test_everyday_wording(typed, subcommand, arguments):
    assert read(typed)[:2] == (subcommand, arguments)


@pytest.mark.parametrize(
    "typed",
    [
        "/action Close the survey by Friday",
        "/action complete 3 interviews",
        "/action finish 1 slide by Friday",
        "/action remove old logo",
        "/action Add logos",
        "/action create a survey",
        "/action create survey by Friday",
        "/action add Ben to the list",
        "/action 2 done?",
        "/action 2 start on Monday",
        "/action All: send the figures",
        "/practice Open data portal",
        "/practice Upload portal for clinics",
        "/practice How we cut waiting times",
        f"/practice New Zealand {LONG}",
        "/decision Remove 2 members",
        "/meeting cancel 3 March",
        "/meeting add EHDS to the agenda",
    ],
)
def test_free_text_keeps_every_word(typed):
    assert read(typed) == (None, typed.partition(" ")[2].strip(), "", "", "")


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


@pytest.mark.parametrize(
    "typed",
    [
        "/action postpone 2 one week",
        "/action what I have to do",
        "/action A-2 need one more week",
        "/action done with the survey",
        "/practice what needs review",
        "/practice anything about vouchers?",
    ],
)
def test_line_is_answered_as_plain_words(typed):
    assert read(typed).request


def test_person_filter_survives_paging():
    filters = parse_filter("late for <@U1|Anna Berg>")

    assert filters.as_text == "overdue <@U1>"
    assert parse_filter(filters.as_text) == filters
