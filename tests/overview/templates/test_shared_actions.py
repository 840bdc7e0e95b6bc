"""Requests about an action that every cluster has. The wordings are model-written."""

from dataclasses import replace
from datetime import date

import pytest

from bot.features.registry import HELP, INTENTS
from bot.intents.catalogue import Catalogue
from bot.intents.context import ActionCopy, ClusterMember, ClusterName, Context
from bot.intents.recognition import recognise
from bot.intents.subjects import recognise_about

CATALOGUE = Catalogue(
    INTENTS, {name: {"", "new", *HELP.subcommands(name)} for name in HELP.commands}
)
TITLE = "Send the member figures"
CLUSTERS = [
    ClusterName("Fjord Health", "NO"),
    ClusterName("Lakeside Health", "BE"),
    ClusterName("The Porto Cluster", "PT"),
    ClusterName("Zorg en Delta", "NL"),
    ClusterName("Alpine Care", "AT"),
]
COPIES = [
    ActionCopy(number, cluster.name, is_open=cluster.country != "AT")
    for number, cluster in enumerate(CLUSTERS, start=1)
]
MEMBERS = [
    ClusterMember("UDAVID", "David Eksempel", "Fjord Health"),
    ClusterMember("UANNA", "Anna Example", "Lakeside Health"),
    ClusterMember("UMARK", "Mark Exemplo", "The Porto Cluster"),
    ClusterMember("UEVA", "Eva Voorbeeld", "Zorg en Delta"),
    ClusterMember("", "Anna Beispiel", "Alpine Care"),
]
SECRETARY = Context(
    today=date(2027, 1, 7),
    clusters=CLUSTERS,
    managed_actions={"A-1": TITLE},
    copies={f"A-{copy.number}": COPIES for copy in COPIES},
    members=lambda: MEMBERS,
)
CHAIR = replace(SECRETARY, own_actions={"A-2": TITLE})
MEMBER = replace(CHAIR, managed_actions={}, other_actions={"A-1": TITLE})


def offer(text, context):
    return recognise(text, CATALOGUE, context).choices[0]


@pytest.mark.parametrize("context", [CHAIR, SECRETARY], ids=["chair", "secretary"])
@pytest.mark.parametrize(
    ("text", "command"),
    [
        ("Zorg en Delta sent their member figures", "done A-4"),
        ("zorg en delta sent their member figures", "done A-4"),
        ("Zorg sent the member figures", "done A-4"),
        ("Eva sent the member figures", "done A-4"),
        ("<@UEVA> sent the member figures", "done A-4"),
        ("Eva sent the member figures to David", "done A-4"),
        ("Mark sent the member figures", "done A-3"),
        ("Anna Beispiel sent the member figures", "done A-5"),
        ("The member figures from Norway are done", "done A-1"),
        ("Mark the figures action as done for Zorg en Delta", "done A-4"),
        ("Eva and David sent the member figures", "done A-1, A-4"),
        ("Norway and Portugal sent the member figures", "done A-1, A-3"),
        ("everyone sent the member figures", "done A-1 to A-4"),
        ("everyone except Norway sent the member figures", "done A-2 to A-4"),
        ("give more time to Zorg for the member figures", "due A-4"),
        (
            "extend the member figures until 5 February for Eva",
            "due A-4 5 February 2027",
        ),
        ("cancel the figures action for Porto", "cancel A-3"),
        ("the member figures are done, except for Norway", "done A-2 to A-4"),
        ("cancel the figures action", "cancel A-1 to A-4"),
        ("who hasn't sent the member figures?", "list"),
        ("who still has to send the member figures?", "list"),
        ("did Eva send the member figures?", "show A-4"),
    ],
)
def test_request_is_about_the_cluster_that_it_names(context, text, command):
    assert offer(text, context).invocation.line == f"/action {command}"


@pytest.mark.parametrize("context", [CHAIR, MEMBER], ids=["chair", "member"])
@pytest.mark.parametrize(
    "text",
    [
        "The member figures are done",
        "I sent the member figures to Eva and David",
        "Eva, we sent the member figures",
        "the member figures are done, thanks Eva",
        "Anna sent the member figures",
    ],
)
def test_own_copy_is_meant_unless_another_is_clearly_named(context, text):
    choice = offer(text, context)

    assert choice.invocation.line == "/action done A-2"
    assert choice.label.endswith(" as done for Lakeside Health")


def test_copy_is_never_guessed_for_someone_without_one():
    choice = offer("The member figures are done", SECRETARY)

    assert choice.invocation.line == "/action list"


def test_member_only_reports_for_their_own_cluster():
    choice = offer("everyone sent the member figures", MEMBER)

    assert choice.invocation.line == "/action done A-2"


def test_place_in_the_title_names_no_cluster():
    title = {"A-2": "Book a flight to Norway"}
    context = replace(CHAIR, own_actions=title, managed_actions=title)

    choice = offer("the flight for Norway is booked", context)

    assert choice.invocation.line == "/action done A-2"


@pytest.mark.parametrize("text", ["done figures Zorg", "Eva sent the figures"])
def test_sentence_after_the_command_names_its_cluster_too(text):
    choice = recognise_about("/action", text, CATALOGUE, CHAIR).choices[0]

    assert choice.invocation.line == "/action done A-4"
    assert choice.label.count("Zorg en Delta") == 1


def test_typed_number_is_left_alone():
    assert offer("A-3 is done, says Eva", CHAIR).invocation.about.startswith("done A-3")
