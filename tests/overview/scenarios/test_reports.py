"""`/sig report`: an immediate summary, files by direct message, and failures."""

import csv
import io

import pytest
from docx import Document

from support.groups import import_sample_group_at
from support.slack.forms import messages_with

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


@pytest.fixture
def convenor(start, database_url):
    import_sample_group_at(database_url)
    return start()


def files(person):
    return [file for message in person.direct_messages() for file in message.files]


def dms_with(person, words):
    return [m for m in person.direct_messages() if words in m.text]


def request_report(
    slack, person, text="report 2021", *, answer="*Special interest group in 2021*"
):
    assert person.command("/sig", text, channel=CHANNEL).ok
    slack.wait_until(lambda: messages_with(person, CHANNEL, answer))
    return messages_with(person, CHANNEL, answer)[-1]


@pytest.mark.slow
def test_member_gets_summary_and_private_files(slack, convenor):
    member = slack.person("UMEMBER")
    chair = slack.person("UCHAIR")

    message = request_report(slack, member)
    slack.wait_until(lambda: dms_with(member, "Here are the report files for 2021"))

    assert message.ephemeral
    assert "attended by 6.9 clusters on average" in message.text
    pdf, word, table, chart = files(member)
    assert (pdf.name, word.name) == ("report-2021.pdf", "report-2021.docx")
    text = member.download(table).decode("utf-8-sig")
    rows = list(csv.DictReader(io.StringIO(text, newline="")))
    assert [row["Meetings attended"] for row in rows][-1] == "69"
    assert member.download(chart).startswith(b"\x89PNG")
    assert (table.name, chart.name) == ("report-2021.csv", "report-2021.png")
    assert chair.direct_messages() == []
    assert not any(m.files for m in member.messages(CHANNEL))
    assert slack.complaints == []


def test_report_leaves_out_names_from_slack_profiles(slack, convenor):
    slack.workspace.users["UMEMBER"].real_name = "Maria Kick"
    member = slack.person("UMEMBER")

    request_report(slack, member)
    slack.wait_until(lambda: dms_with(member, "Here are the report files for 2021"))

    text = Document(io.BytesIO(member.download(files(member)[1]))).element.xml
    assert "Practice exchange 1" in text
    assert "Kick-off" not in text


def test_progress_and_result_are_one_message(slack, convenor):
    member = slack.person("UMEMBER")

    request_report(slack, member)
    slack.wait_until(lambda: dms_with(member, "Here are the report files for 2021"))

    texts = [m.text for m in member.direct_messages() if not m.files]
    assert len(texts) == 1


@pytest.mark.parametrize(
    ("text", "answer"),
    [
        ("report twenty", "Please enter a four-digit year"),
        ("report 2999", "2999 hasn't started yet"),
        ("report 1066", "Reports aren't available for years before 2000"),
        ("report 2019", "No meetings, practices or action items were recorded in 2019"),
    ],
)
def test_invalid_year_gets_explanation_and_no_files(slack, convenor, text, answer):
    member = slack.person("UMEMBER")

    request_report(slack, member, text, answer=answer)

    assert member.direct_messages() == []


def test_report_needs_no_im_scopes(slack, convenor):
    slack.installation.scopes -= {"im:write", "im:history"}
    member = slack.person("UMEMBER")

    request_report(slack, member)

    slack.wait_until(lambda: len(files(member)) == 4)


def test_missing_upload_scope_suggests_cli(slack, convenor):
    slack.installation.scopes.discard("files:write")
    member = slack.person("UMEMBER")

    request_report(slack, member)
    slack.wait_until(lambda: dms_with(member, "I'm not allowed to upload files here."))

    assert dms_with(member, "`convenor report --year 2021`")


def test_failed_direct_message_is_explained_after_summary(slack, convenor):
    slack.installation.methods_off.add("chat.postMessage")
    member = slack.person("UMEMBER")

    request_report(slack, member)
    request_report(slack, member, answer="I can't send you the files by direct message")

    assert member.direct_messages() == []


@pytest.mark.slow
def test_unconfirmed_upload_is_reported(slack, convenor):
    slack.faults.lose_answer(99, method="files.completeUploadExternal")
    member = slack.person("UMEMBER")

    request_report(slack, member)

    slack.wait_until(lambda: dms_with(member, "Slack didn't confirm the upload"))


@pytest.mark.slow
def test_files_arrive_without_chat_update(slack, convenor):
    slack.installation.methods_off.add("chat.update")
    member = slack.person("UMEMBER")

    request_report(slack, member)

    slack.wait_until(lambda: len(files(member)) == 4)
