"""Part 1 of the demo's walkthrough: a new group, from setup to its first draft.

Everything here is fictional: the people, their clusters and their projects.
"""

import io
import zipfile
from collections.abc import Mapping
from datetime import timedelta
from typing import Any, NamedTuple

import typer

from bot.cli.demo_group import CHANNEL
from bot.cli.story import DemoStage, chapter, expect, save_draft
from bot.domain.meetings.holidays import next_working_day
from bot.playground.people import SimulatedUser
from bot.playground.server import Playground
from bot.slack.scopes import SAVE_SHORTCUT
from templates.group.members import ADD_CLUSTER


class Character(NamedTuple):
    """A user in the empty workspace, and the cluster that they will add."""

    user_id: str
    name: str
    zone: str
    cluster: str = ""
    country: str = ""


PEOPLE = (
    Character("UANNA", "Anna Example", "Europe/Brussels"),
    Character("UBRUNO", "Bruno Exemplo", "Europe/Lisbon", "Example Health Porto", "PT"),
    Character("UCLARA", "Clara Muster", "Europe/Berlin", "Musterland MedTech", "DE"),
    Character("UDAVID", "David Eksempel", "Europe/Copenhagen", "Sample Care Fyn", "DK"),
    Character("UEVA", "Eva Voorbeeld", "Europe/Amsterdam"),
    Character("UFILIP", "Filip Przykład", "Europe/Warsaw"),
)
GUEST = Character("UGRETA", "Greta Gast", "Europe/Vienna")
_GROUP = {
    "name": "Digital Health SIG",
    "objectives": "Share what works in digital healthcare.",
}
_LINK = "https://meet.example.org/sig"
_FORM_VALUES = {
    "title": "Innovation vouchers for hospital pilots",
    "what": "Start-ups get a voucher that pays a hospital to test their product.",
    "where": "Porto, Portugal",
    "result": "14 pilots in two years; 5 led to a contract.",
}
_COMMAND_TEXT = (
    "Digital discharge letters for care homes\n"
    "Hospitals in Bremen, Germany, send discharge letters straight to the care home's "
    "software.\n"
    "Result: The pilot cut phone calls about medication by 40 %."
)
_DIRECT_MESSAGE = (
    "Video visits for wound care\n"
    "Location: Odense, Denmark\n"
    "Challenge\nPatients travelled an hour for a ten-minute check.\n"
    "Solution\nHome nurses film the wound while a specialist joins by video.\n"
    "Results\nHospital visits fell by a third in 2025."
)
_CHANNEL_MESSAGE = (
    "A test lab for health apps\n"
    "Our project in Braga, Portugal, lets developers try their apps against a copy of "
    "the national health record.\n"
    "Result: It reduced integration time by 55 % in 2025."
)
_WORD_PARAGRAPHS = (
    "Data stewards for small hospitals",
    "Location: Kiel, Germany",
    "Six small hospitals share two data stewards, who prepare their data for research.",
    "Results",
    "All six hospitals now take part in a national registry.",
)
_TITLES = (
    _FORM_VALUES["title"],
    _WORD_PARAGRAPHS[0],
    *(
        text.partition("\n")[0]
        for text in (_COMMAND_TEXT, _DIRECT_MESSAGE, _CHANNEL_MESSAGE)
    ),
)


def populate(slack: Playground) -> None:
    """Add the six people, the guest and their channel; the first person is an admin."""
    everyone = (*PEOPLE, GUEST)
    for person in everyone:
        slack.workspace.add_user(
            id=person.user_id,
            name=person.name.split()[0].lower(),
            real_name=person.name,
            tz=person.zone,
            is_admin=person is PEOPLE[0],
            is_restricted=person is GUEST,
        )
    members = [person.user_id for person in everyone]
    slack.workspace.add_channel(id=CHANNEL, name="sig-digitalisation", members=members)


def play(stage: DemoStage) -> None:
    """Play the walkthrough and print it.

    Raises:
        ConvenorError: A step did not have the expected result.
    """
    chair, *members = (stage.person(person.user_id) for person in PEOPLE[:4])
    chapter("Part 1. Day one: a new group gets its first practices into a draft")
    _set_up(stage, chair)
    for member, character in zip(members, PEOPLE[1:], strict=False):
        _join(stage, member, character)
    _share_five(stage, *members)
    stage.type_command(chair, "/practice", "review")
    inbox = stage.ephemeral(chair, "Needs your decision", *_TITLES)
    stage.narrate(chair, "sees privately:", inbox.text)
    for block in inbox.blocks:
        if block.get("accessory", {}).get("action_id") == ADD_CLUSTER:
            chair.press(inbox, ADD_CLUSTER, value=block["accessory"]["value"])
    for member in members:
        stage.wait_for(member.direct_messages, "now has a vote")
    stage.narrate(chair, "presses [Confirm cluster] for each new cluster.")
    chair.press(inbox, "Accept all practices")
    confirmation = stage.ephemeral(chair, "5 practices accepted")
    stage.narrate(chair, "presses [Accept all practices] and sees:", confirmation.text)
    stage.narrate(chair, "presses [Create draft].")
    chair.press(confirmation, "Create draft")
    paths = save_draft(stage, chair, "first-day", *_TITLES)
    typer.echo("\nThe first draft has all five practices:")
    for path in paths:
        typer.echo(f"  {path}")


def _set_up(stage: DemoStage, chair: SimulatedUser) -> None:
    stage.type_command(chair, "/sig", "setup")
    _submit(stage, chair, "sig_setup", _GROUP)
    checklist = stage.ephemeral(chair, "Get started")
    stage.narrate(chair, "names the group and sees:", checklist.text)
    chair.press(checklist, "Schedule")
    day = next_working_day(stage.clock.now().date() + timedelta(days=13), ())
    _submit(
        stage,
        chair,
        "meeting_schedule",
        {"day": day.isoformat(), "time": "14:00", "join_url": _LINK},
    )
    while chair.view is not None:  # the preview of the dates
        expect(not chair.submit().errors, "the monthly meeting")
    stage.narrate(
        chair, "presses [Schedule] and adds the join link for the monthly meeting."
    )
    chair.press(checklist, "Invite")
    confirmation = stage.ephemeral(chair, "invitations")
    stage.narrate(chair, "presses [Invite] and sees:", confirmation.text)


def _join(stage: DemoStage, member: SimulatedUser, character: Character) -> None:
    member.press(stage.wait_for(member.direct_messages, "Welcome to"), "Start")
    _submit(stage, member, "members_welcome", {"cluster": "unlisted"})
    cluster = {"name": character.cluster, "country": character.country}
    _submit(stage, member, "members_not_listed", cluster)
    welcome = stage.wait_for(member.direct_messages, character.cluster)
    stage.narrate(member, "accepts the invitation and adds a cluster:", welcome.text)


def _share_five(
    stage: DemoStage, bruno: SimulatedUser, clara: SimulatedUser, david: SimulatedUser
) -> None:
    stage.type_command(bruno, "/practice")
    _share(stage, bruno, "fills in the form and shares it.", _FORM_VALUES)
    stage.narrate(clara, "types /practice, followed by a description:", _COMMAND_TEXT)
    clara.command("/practice", _COMMAND_TEXT, channel=CHANNEL)
    _share(stage, clara, "checks the prefilled form and shares it.")
    stage.narrate(
        david, "pastes a description into a message to Convenor:", _DIRECT_MESSAGE
    )
    david.say(stage.slack.workspace.direct_channel(david.id).id, _DIRECT_MESSAGE)
    _check_and_share(stage, david, "Video visits")
    stage.narrate(clara, "sends Convenor a Word file.")
    direct = stage.slack.workspace.direct_channel(clara.id).id
    clara.upload(direct, "data-stewards.docx", _word_file())
    _check_and_share(stage, clara, _WORD_PARAGRAPHS[0])
    message = bruno.say(CHANNEL, _CHANNEL_MESSAGE)
    bruno.message_shortcut(SAVE_SHORTCUT, CHANNEL, message.ts)
    _share(stage, bruno, "chooses [Save as practice] on a message, and shares it.")


def _check_and_share(stage: DemoStage, author: SimulatedUser, title: str) -> None:
    reply = stage.wait_for(author.direct_messages, "looks like a practice", title)
    stage.narrate(author, "sees:", reply.text)
    author.press(reply, "Check and share")
    _share(stage, author, "presses [Check and share], and shares it.")


def _share(
    stage: DemoStage,
    author: SimulatedUser,
    narration: str,
    values: Mapping[str, str] | None = None,
) -> None:
    _submit(stage, author, "practice_idea", {**(values or {}), "publish": "publish"})
    stage.narrate(author, narration)


def _submit(
    stage: DemoStage, person: SimulatedUser, form: str, values: Mapping[str, Any]
) -> None:
    stage.wait_for_modal(person, f"'callback_id': '{form}")
    person.fill(values)
    expect(not person.submit().errors, f"the form {form}")


def _word_file() -> bytes:
    """Return a minimal Word file; the demo runs without the libraries for Word."""
    schemas = "http://schemas.openxmlformats.org"
    body = "".join(
        f"<w:p><w:r><w:t>{line}</w:t></w:r></w:p>" for line in _WORD_PARAGRAPHS
    )
    main = (
        "application/vnd.openxmlformats-officedocument.wordprocessingml.document.main"
    )
    parts = {
        "[Content_Types].xml": f'<Types xmlns="{schemas}/package/2006/content-types">'
        f'<Override PartName="/word/document.xml" ContentType="{main}+xml"/></Types>',
        "_rels/.rels": f'<Relationships xmlns="{schemas}/package/2006/relationships">'
        f'<Relationship Id="rId1" Target="word/document.xml" Type="{schemas}'
        '/officeDocument/2006/relationships/officeDocument"/></Relationships>',
        "word/document.xml": f'<w:document xmlns:w="{schemas}/wordprocessingml/2006/'
        f'main"><w:body>{body}</w:body></w:document>',
    }
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as file:
        for name, xml in parts.items():
            file.writestr(name, xml)
    return buffer.getvalue()
