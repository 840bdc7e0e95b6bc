"""Our own Word file can be returned in every way, however many pictures it has."""

import pytest
from typer.testing import CliRunner

from bot.cli import application as cli
from bot.domain.common.files.content import MAX_BYTES
from bot.domain.practices.images import Picture, pasted_name
from bot.domain.whitepaper.editions import ExportFormat
from bot.services.practices import images
from bot.services.whitepaper import editions
from bot.uploads.whitepaper import save_export_base
from templates.whitepaper.documents.drafts import build_draft
from templates.whitepaper.documents.export import export
from templates.whitepaper.documents.word_export.word import render_docx

from support.paper.factories_paper import AS_OF
from support.paper.photos import grainy_photo
from support.paper.scenarios_papers import CHANNEL
from support.paper.word_editor import WordEditor
from support.slack.forms import messages_with

pytestmark = pytest.mark.extended

ADDITION = "A sentence from the editor."


@pytest.fixture
def draft(slack, convenor):
    """A draft with 45 MB of pictures, more than a parser may send back."""
    photos = [grainy_photo(n, (400, 300), padding=5_000_000) for n in range(9)]
    pictures = [Picture(name=pasted_name(p), alt="A ward", content=p) for p in photos]
    images.save_all(convenor.deps.db, 1, pictures)
    chair = slack.person("UCHAIR")
    chair.command("/whitepaper", "edit outlook", channel=CHANNEL)
    slack.wait_until(lambda: chair.view)
    links = (f"![A ward]({picture.name})" for picture in pictures)
    chair.fill({"body": "\n\n".join(["Our wards.", *links])})
    assert chair.submit().errors == {}
    draft = build_draft(
        editions.snapshot_for_operator(convenor.deps.db, 1), as_of=AS_OF
    )
    save_export_base(convenor.deps.db, 1, draft.markdown)
    return draft


def edited(exported):
    editor = WordEditor(exported.content)
    editor.add_before("Our wards.", ADDITION)
    return editor.save()


def run_import(file, url):
    arguments = ["whitepaper", "import", str(file), "--yes", "--database-url", url]
    result = CliRunner().invoke(cli.app, arguments)
    return f"{result.output}{result.exception}"


@pytest.mark.slow
def test_draft_fits_into_the_form(slack, draft):
    data = edited(export(draft.edition, ExportFormat.DOCX, pictures=draft.pictures))
    chair = slack.person("UCHAIR")

    chair.command("/whitepaper", "import", channel=CHANNEL)
    slack.wait_until(lambda: chair.view)
    chair.fill({"file": [chair.new_file("a.docx", data)]})
    chair.submit()

    slack.wait_until(lambda: ADDITION in str(chair.messages(CHANNEL)[-1].blocks))


@pytest.mark.slow
def test_file_with_full_size_pictures_is_read(
    slack, convenor, draft, database_url, tmp_path
):
    data = edited(render_docx(draft.markdown, pictures=draft.pictures))
    assert len(data) > 45_000_000
    chair = slack.person("UCHAIR")
    (tmp_path / "a.docx").write_bytes(data)

    for channel in (CHANNEL, slack.workspace.direct_channel(chair.id).id):
        chair.upload(channel, "a.docx", data)
        slack.wait_until(
            lambda channel=channel: messages_with(chair, channel, "a.docx")
        )
        assert ADDITION in str(messages_with(chair, channel, "a.docx")[0].blocks)
    assert ADDITION in run_import(tmp_path / "a.docx", database_url)

    assert (
        editions.snapshot_for_operator(convenor.deps.db, 1).pictures == draft.pictures
    )


def test_command_line_calls_a_file_too_large(convenor, database_url, tmp_path):
    with (tmp_path / "a.docx").open("wb") as file:
        file.write(b"PK\x03\x04")
        file.truncate(MAX_BYTES + 1)

    assert "too large" in run_import(tmp_path / "a.docx", database_url)
