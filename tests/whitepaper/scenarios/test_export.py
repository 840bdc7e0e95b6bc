"""`/whitepaper export` through Slack."""

import re
import zipfile
from dataclasses import replace
from datetime import date
from io import BytesIO

import pytest

from bot.cli import whitepaper
from bot.domain.practices.images import Picture
from bot.domain.whitepaper import EditionState
from bot.domain.whitepaper.editions import ExportFormat
from bot.domain.whitepaper.markup.gfm import to_gfm
from storage.group import sigs
from storage.whitepaper import editions
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents import pdf
from templates.whitepaper.documents.word_export import word

from support.groups import assign_role
from support.paper.factories_paper import make_practice, make_snapshot
from support.paper.scenarios_papers import write_outlook
from support.slack.forms import messages_with

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"
# The progress message in its final state, once the upload is confirmed.
DONE = re.compile(r"\*Edition .* of the white paper as [^.…]+\.$", re.MULTILINE)
FILES = [ExportFormat.MARKDOWN, ExportFormat.HTML, ExportFormat.PDF, ExportFormat.DOCX]


@pytest.fixture
def edition(convenor):
    """Store edition 0.1, whose content differs from the group's current data."""
    snapshot = make_snapshot(practices=(make_practice(1, title="Häälisõnum 🚀"),))
    edition = documents.build_draft(snapshot, as_of=date(2026, 3, 1)).edition
    with convenor.deps.db.begin() as session:
        (sig,) = sigs.all_sigs(session)
        return editions.add(session, sig.id, edition)


def received_files(person):
    return [file for message in person.direct_messages() for file in message.files]


def dms_with(person, words):
    return [message for message in person.direct_messages() if words in message.text]


def export(slack, person, text, channel=CHANNEL):
    """Request an export and return the file."""
    before = len(received_files(person))
    assert person.command("/whitepaper", f"export {text}", channel=channel).ok
    slack.wait_until(lambda: len(received_files(person)) == before + 1)
    slack.wait_until(
        lambda: all(DONE.match(m.text) for m in person.direct_messages() if m.files)
    )
    return received_files(person)[-1]


@pytest.mark.slow
def test_member_gets_every_format_by_dm(slack, convenor, edition):
    member = slack.person("UMEMBER")
    other = slack.person("UOTHER")

    contents = {}
    for form in FILES:
        file = export(slack, member, f"{form}")
        assert file.name == f"white-paper-0.1.{form}"
        contents[form] = member.download(file)

    assert contents[ExportFormat.MARKDOWN].decode() == to_gfm(edition.markdown)
    assert contents[ExportFormat.HTML].startswith(b"<!DOCTYPE html>")
    assert contents[ExportFormat.PDF].startswith(b"%PDF-1.7")
    assert zipfile.ZipFile(BytesIO(contents[ExportFormat.DOCX])).testzip() is None
    assert dms_with(member, "so I wrote 🚀 as [rocket]")
    assert len(member.direct_messages()) == len(FILES)
    assert received_files(other) == []
    assert all(message.ephemeral for message in member.messages(CHANNEL))
    assert slack.complaints == []


@pytest.mark.slow
def test_cli_writes_same_bytes(slack, convenor, settings, tmp_path):
    write_outlook(convenor.deps.db)
    chair = slack.person("UCHAIR")
    chair.command("/whitepaper", "draft", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "*Edition 0.1*"))
    from_slack = {
        form: chair.download(export(slack, chair, f"{form} 0.1")) for form in FILES
    }

    paths = whitepaper.write(
        settings.database_url,
        tmp_path,
        as_of=date(2001, 1, 1),
        formats=[ExportFormat.GFM, *FILES[1:]],
    )

    assert [path.read_bytes() for path in paths] == list(from_slack.values())


def test_export_without_editions_leads_to_the_status(slack, convenor):
    chair = slack.person("UCHAIR")

    chair.command("/whitepaper", "export pdf", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "no editions yet"))

    error = messages_with(chair, CHANNEL, "no editions yet")[0]
    assert "/whitepaper status" in str(error.blocks)


def test_export_without_editions_suggests_drafting(slack, convenor):
    member = slack.person("UMEMBER")

    member.command("/whitepaper", "export pdf", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "There are no editions yet")
    )

    assert messages_with(member, CHANNEL, "/whitepaper draft")[0].ephemeral
    assert member.direct_messages() == []


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("rtf", "md, html, pdf, docx, canvas"),
        ("pdf 7.7", "There's no edition 7.7"),
        ("pdf <!channel>", "There's no edition"),
    ],
)
def test_invalid_request_is_answered_privately(
    slack, convenor, edition, text, expected
):
    member = slack.person("UMEMBER")

    member.command("/whitepaper", f"export {text}", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, expected))

    assert received_files(member) == []
    assert all(message.ephemeral for message in member.messages(CHANNEL))


def test_guest_cannot_export(slack, convenor, edition):
    guest = slack.person("UGUEST")

    guest.command("/whitepaper", "export pdf", channel=CHANNEL)
    slack.wait_until(lambda: guest.messages(CHANNEL) or guest.direct_messages())

    assert received_files(guest) == []


def test_canvas_export_creates_private_canvas(slack, convenor, edition):
    slack.installation.scopes |= {"canvases:write"}
    member = slack.person("UMEMBER")

    member.command("/whitepaper", "export canvas", channel=CHANNEL)
    slack.wait_until(lambda: dms_with(member, "as a canvas is ready"))

    (canvas,) = slack.workspace.canvases.values()
    assert canvas["access"] == {"UMEMBER": "read"}
    assert "P-1" in canvas["markdown"]
    assert received_files(member) == []
    assert slack.complaints == []


@pytest.mark.essential
def test_free_workspace_uses_channel_canvas(slack, convenor, edition):
    slack.installation.scopes |= {"canvases:write"}
    member = slack.person("UMEMBER")
    slack.workspace.is_free = True
    for _ in range(2):
        before = len(dms_with(member, "It's the canvas of the group's channel"))
        member.command("/whitepaper", "export canvas", channel=CHANNEL)
        slack.wait_until(
            lambda count=before: (
                len(dms_with(member, "It's the canvas of the group's channel")) > count
            )
        )
        (canvas,) = slack.workspace.canvases.values()
        canvas["markdown"] += "\nWhat somebody wrote there."

    assert canvas["markdown"].count("What somebody wrote there.") == 2
    assert canvas["markdown"].startswith("# ")
    assert [item["id"] for item in slack.person("UCHAIR").canvases()] == [canvas["id"]]
    assert slack.complaints == []


@pytest.mark.essential
def test_canvas_falls_back_to_html(slack, convenor, edition):
    slack.installation.scopes -= {"canvases:write"}
    member = slack.person("UMEMBER")

    file = export(slack, member, "canvas")

    assert file.name == "white-paper-0.1.html"


@pytest.mark.parametrize("form", ["pdf", "docx"])
def test_missing_extra_is_reported_with_hint(slack, edition, monkeypatch, form):
    for module in (pdf, word):
        monkeypatch.setattr(module, "find_spec", lambda _: None)
    member = slack.person("UMEMBER")

    member.command("/whitepaper", f"export {form}", channel=CHANNEL)
    slack.wait_until(lambda: dms_with(member, "couldn't be created"))

    assert dms_with(member, "convenor doctor shows how")
    assert dms_with(member, "Edition 0.1 itself isn't affected.")
    assert received_files(member) == []


def test_refused_upload_suggests_cli(slack, convenor, edition, caplog):
    slack.installation.scopes.discard("files:write")
    member = slack.person("UMEMBER")

    member.command("/whitepaper", "export md", channel=CHANNEL)
    slack.wait_until(lambda: dms_with(member, "I'm not allowed to upload files here"))

    assert dms_with(member, "`convenor whitepaper draft --format gfm`")


def test_disabled_dms_are_reported(slack, convenor, edition, caplog):
    slack.faults.refuse(method="chat.postMessage", error="messages_tab_disabled")
    member = slack.person("UMEMBER")

    member.command("/whitepaper", "export md", channel=CHANNEL)

    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "I can't send you a direct message")
    )
    assert received_files(member) == []


@pytest.mark.slow
def test_open_on_home_sends_one_message(slack, convenor, edition):
    member = slack.person("UMEMBER")
    member.open_home()

    member.press(slack.wait_until(lambda: member.home), "Open")

    slack.wait_until(lambda: dms_with(member, "as PDF."))
    (message,) = member.direct_messages()
    assert message.files
    slack.wait_until(lambda: "on its way to you" in str(member.view))


def test_guest_gets_the_published_edition_but_no_draft(slack, convenor, edition):
    assign_role(convenor.deps.db, CHANNEL, "UMEMBER", "external", "EE")
    with convenor.deps.db.begin() as session:
        (sig,) = sigs.all_sigs(session)
        published = replace(edition, version="1.0", state=EditionState.PUBLISHED)
        editions.add(session, sig.id, published)
        editions.add(session, sig.id, replace(edition, version="1.1"))
    guest = slack.person("UMEMBER")

    assert "1.0" in export(slack, guest, "md").name

    guest.command("/whitepaper", "export md 1.1", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(guest, CHANNEL, "can read drafts"))
    assert len(received_files(guest)) == 1


def test_markdown_of_a_draft_shows_no_ids(slack, convenor, edition):
    member = slack.person("UMEMBER")

    file = export(slack, member, "md")

    assert file.name == "white-paper-0.1.md"
    assert b"{#" not in member.download(file)


def test_export_without_a_format_is_the_pdf(slack, convenor, edition):
    member = slack.person("UMEMBER")

    member.command("/whitepaper", "export", channel=CHANNEL)

    slack.wait_until(lambda: ".pdf" in str([m.files for m in member.direct_messages()]))


def test_markdown_comes_with_its_pictures(slack, convenor):
    edition = documents.build_draft(make_snapshot(), as_of=date(2026, 3, 1)).edition
    with convenor.deps.db.begin() as session:
        picture = Picture(name="map.png", alt="Map", content=b"picture")
        (sig,) = sigs.all_sigs(session)
        editions.add(session, sig.id, edition, pictures=[picture])
    member = slack.person("UMEMBER")

    member.command("/whitepaper", "export md", channel=CHANNEL)

    slack.wait_until(lambda: received_files(member)[1:])
    assert [each.name for each in received_files(member)] == [
        "white-paper-0.1.md",
        "map.png",
    ]
