"""`/whitepaper draft` for the chair and other members."""

import re
from datetime import date

import pytest

from bot.cli import whitepaper
from bot.domain.whitepaper.editions import ExportFormat

from support.paper.scenarios_papers import accept_practice, draft, files, write_outlook
from support.slack.forms import STEP_1, STEP_2, messages_with, share_practice

CHANNEL = "CSIG"
MAIN = ["pdf", "docx", "md"]


@pytest.mark.slow
def test_draft_contains_submitted_text(slack, convenor):
    member = slack.person("UMEMBER")
    chair = slack.person("UCHAIR")
    share_practice(slack, member, channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "has been submitted"))
    chair.command("/practice", "accept P-1", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "has been accepted. I've notified")
    )

    paper = draft(slack, chair)

    visible = re.sub(r"\\(.)", r"\1", paper["md"])
    for value in (STEP_1 | STEP_2).values():
        if isinstance(value, str) and " " in value:
            assert all(line in visible for line in value.splitlines())
    assert "*Edition 0.1*" in messages_with(chair, CHANNEL, "*Edition")[0].text
    assert (
        "1 practice from 1 country" in messages_with(chair, CHANNEL, "*Edition")[0].text
    )
    assert paper["html"].startswith("<!DOCTYPE html>")
    assert slack.complaints == []


@pytest.mark.slow
def test_unchanged_draft_reuses_edition(slack, convenor):
    write_outlook(convenor.deps.db)
    member = slack.person("UMEMBER")
    chair = slack.person("UCHAIR")
    first = draft(slack, chair)
    second = draft(slack, chair)

    assert second == first

    share_practice(slack, member, channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "has been submitted"))
    chair.command("/practice", "accept P-1", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "has been accepted. I've notified")
    )
    third = draft(slack, chair)

    assert third != second
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "*Edition 0.2*"))


def test_member_is_refused_privately(slack, convenor):
    member = slack.person("UMEMBER")

    member.command("/whitepaper", "draft", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "the chair, secretariat"))

    assert all(message.ephemeral for message in member.messages(CHANNEL))
    assert files(member) == []


@pytest.mark.slow
def test_cli_writes_same_bytes(slack, convenor, settings, tmp_path):
    write_outlook(convenor.deps.db)
    chair = slack.person("UCHAIR")
    paper = draft(slack, chair)

    paths = whitepaper.write(
        settings.database_url,
        tmp_path / "paper",
        as_of=date(2001, 1, 1),
        formats=[ExportFormat.GFM, ExportFormat.HTML],
    )

    assert {path.suffix[1:]: path.read_text("utf-8") for path in paths} == paper


@pytest.mark.slow
@pytest.mark.parametrize("private", [True, False])
def test_draft_from_other_channel_goes_to_group_channel(slack, convenor, private):
    write_outlook(convenor.deps.db)
    chair = slack.person("UCHAIR")
    slack.workspace.add_channel(
        id="CPRIVATE",
        name="chairs",
        members=["UCHAIR"],
        bot_is_member=False,
        private=private,
    )
    chair.command("/practice", "list", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "No one has shared a practice yet")
    )

    chair.command("/whitepaper", "draft", channel="CPRIVATE")
    slack.wait_until(lambda: files(chair))

    assert files(chair, "CPRIVATE") == []


@pytest.mark.slow
def test_refused_upload_is_reported(slack, convenor, caplog):
    write_outlook(convenor.deps.db)
    slack.installation.scopes.discard("files:write")
    chair = slack.person("UCHAIR")

    chair.command("/whitepaper", "draft", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "not allowed to upload files")
    )

    assert caplog.text.count("Files cannot be uploaded here") == 1


@pytest.mark.slow
@pytest.mark.parametrize("method", ["chat.update", "files.completeUploadExternal"])
def test_lost_slack_response_does_not_abort_draft(slack, convenor, method):
    write_outlook(convenor.deps.db)
    chair = slack.person("UCHAIR")
    slack.faults.lose_answer(method=method)

    chair.command("/whitepaper", "draft", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "*Edition 0.1*"))

    assert [file.name.rpartition(".")[2] for file in files(chair)][:3] == MAIN
    assert not messages_with(chair, CHANNEL, "Slack didn't confirm the upload")


@pytest.mark.slow
def test_files_are_uploaded_without_chat_update(slack, convenor):
    write_outlook(convenor.deps.db)
    slack.installation.methods_off.add("chat.update")
    chair = slack.person("UCHAIR")

    chair.command("/whitepaper", "draft", channel=CHANNEL)

    slack.wait_until(lambda: len(files(chair)) == 4)


def test_failure_replaces_progress_message(slack, convenor):
    write_outlook(convenor.deps.db)
    chair = slack.person("UCHAIR")
    with convenor.deps.db.begin() as session:
        session.connection().exec_driver_sql("DROP TABLE edition")

    chair.command("/whitepaper", "draft", channel=CHANNEL)
    slack.wait_until(
        lambda: (
            messages_with(chair, CHANNEL, "I couldn't load the data")
            or messages_with(chair, CHANNEL, "couldn't create the white paper")
        )
    )

    assert messages_with(chair, CHANNEL, "Creating a draft of the white paper") == []


def test_help_is_private(slack, convenor):
    chair = slack.person("UCHAIR")

    for text in ("help", "drft"):
        chair.command("/whitepaper", text, channel=CHANNEL)
    slack.wait_until(
        lambda: len(messages_with(chair, CHANNEL, "/whitepaper draft")) == 2
    )

    assert messages_with(chair, CHANNEL, "Did you mean `/whitepaper draft`?")
    assert all(message.ephemeral for message in chair.messages(CHANNEL))


@pytest.mark.extended
def test_draft_says_that_it_ignores_a_version(slack, convenor):
    chair = slack.person("UCHAIR")
    accept_practice(slack, slack.person("UMEMBER"), chair)

    chair.command("/whitepaper", "draft slides 1.0", channel=CHANNEL)

    slack.wait_until(lambda: messages_with(chair, CHANNEL, "ignored the version"))


@pytest.mark.extended
def test_empty_paper_is_not_posted_until_its_practice_is_accepted(slack, convenor):
    chair = slack.person("UCHAIR")
    share_practice(slack, slack.person("UMEMBER"), channel=CHANNEL)

    chair.command("/whitepaper", "draft", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "nothing to include"))

    (notice,) = messages_with(chair, CHANNEL, "draft")
    assert notice.ephemeral
    chair.press(notice, "Accept and create draft")
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "*Edition 0.1*"))


@pytest.mark.slow
def test_one_private_message_makes_each_point_once(slack, convenor):
    write_outlook(convenor.deps.db)
    chair = slack.person("UCHAIR")
    share_practice(slack, slack.person("UMEMBER"), channel=CHANNEL)
    slack.workspace.add_channel(id="COTHER", name="other", members=["UCHAIR"])

    chair.command("/whitepaper", "draft 1.0", channel="COTHER")
    slack.wait_until(lambda: messages_with(chair, "COTHER", "Editor's check"))

    (notes,) = chair.messages("COTHER")
    for point in (f"<#{CHANNEL}", "ignored the version", "waiting for your approval"):
        assert notes.text.count(point) == 1
    assert "no accepted practices" not in notes.text
