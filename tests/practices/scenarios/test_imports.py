"""Importing offline forms through Slack."""

import json
from concurrent.futures import ThreadPoolExecutor

import pytest

from bot.domain.common.permissions import Role
from bot.domain.group.models import Sig
from bot.domain.practices import LIMITS
from bot.domain.practices.offline_form import MAX_BYTES
from storage.group import members, sigs
from storage.practices import records as practice_rows

from support.groups import TEAM, assign_role, onboard
from support.paths import DATA
from support.practices.filled_forms import ANSWERS, TEXTS, as_markdown, as_table
from support.slack.forms import (
    STEP_2,
    complete_welcome,
    messages_with,
    submit_for_notes,
)

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"
FORM = as_markdown(ANSWERS).encode()


def drafts(convenor, user="UMEMBER"):
    with convenor.deps.db.read() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        person = members.find_person(session, TEAM, user)
        return practice_rows.drafts_of(session, sig.id, person.id) if person else ()


def direct_messages(person, text):
    return [message for message in person.direct_messages() if text in message.text]


def send_file(slack, person, name="form.md", data=FORM, *, answer="practice"):
    """Send a file to the bot in a direct message, and wait for its reply."""
    channel_id = slack.workspace.direct_channel(person.id).id
    person.upload(channel_id, name, data)
    slack.wait_until(lambda: direct_messages(person, answer))
    return direct_messages(person, answer)[-1]


@pytest.mark.slow
def test_form_sent_by_dm_becomes_draft_then_practice(slack, convenor):
    member = slack.person("UMEMBER")
    other = slack.person("UOTHER")

    post = send_file(slack, member, answer="*form.md*: 1 practice, no problems.")
    assert drafts(convenor) == ()
    member.press(post, "Import")
    slack.wait_until(lambda: direct_messages(member, "*1 draft has been saved.*"))
    (draft,) = drafts(convenor)
    assert draft.content.title == ANSWERS["title"]
    assert draft.consent is None
    assert other.direct_messages() == []

    member.press(direct_messages(member, "*1 draft has been saved.*")[-1], "Continue")
    slack.wait_until(lambda: member.view is not None)
    assert member.submit().errors == {}
    assert "required field" in member.submit().errors["consent"]
    member.fill(STEP_2)
    assert member.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(other, CHANNEL, f"“{ANSWERS['title']}” (Estonia)")
    )
    assert slack.complaints == []


def test_same_file_twice_creates_one_draft(slack, convenor):
    member = slack.person("UMEMBER")
    first = send_file(slack, member, answer="*form.md*: 1 practice")
    with ThreadPoolExecutor(2) as pool:
        list(pool.map(lambda _: member.press(first, "Import"), range(2)))
    slack.wait_until(lambda: drafts(convenor))

    second = send_file(slack, member, "again.md", answer="*again.md*: 1 practice")
    member.press(second, "Import")
    slack.wait_until(
        lambda: direct_messages(member, "*1 draft has already been imported*")
    )

    assert len(drafts(convenor)) == 1


def test_redelivered_file_event_is_answered_once(slack, convenor):
    member = slack.person("UMEMBER")
    slack.faults.duplicate_next()
    send_file(slack, member, answer="*form.md*")

    send_file(slack, member, "next.md", answer="*next.md*")

    assert len(direct_messages(member, "*form.md*")) == 1


def test_errors_are_listed_and_nothing_is_saved(slack, convenor):
    member = slack.person("UMEMBER")
    table = as_table(
        ANSWERS | {"title": "x" * 130}, ANSWERS | {"country": "<!channel>"}
    )

    post = send_file(
        slack, member, "form.csv", table.encode("utf-8-sig"), answer="problem"
    )

    assert "*form.csv*: 2 practices, 2 problems." in post.text
    assert "Cell C2, Title: That's 130 characters; the limit is 100." in post.text
    assert "Country: I don't recognise “&lt;!channel&gt;”." in post.text
    assert "Import" not in str(post.blocks)
    assert drafts(convenor) == ()


def test_incomplete_form_can_be_imported(slack, convenor):
    member = slack.person("UMEMBER")

    post = send_file(slack, member, data=b"## Title\nHalf", answer="1 practice")
    member.press(post, "Import")
    slack.wait_until(lambda: direct_messages(member, "*1 draft has been saved.*"))

    assert "Half. Still needed: The approach; Country" in post.text


def test_ambiguous_encoding_is_chosen_by_button(slack, convenor):
    member = slack.person("UMEMBER")
    data = "## Title\nHélène".encode("cp1252")

    post = send_file(slack, member, data=data, answer="Which spelling is right?")
    assert "Import" not in str(post.blocks)
    member.press(post, "Hélène")
    slack.wait_until(lambda: direct_messages(member, "Hélène. Still needed"))
    member.press(direct_messages(member, "Hélène. Still needed")[-1], "Import")
    slack.wait_until(lambda: direct_messages(member, "*1 draft has been saved.*"))

    (draft,) = drafts(convenor)
    assert draft.content.title == "Hélène"
    assert slack.complaints == []


@pytest.mark.parametrize(
    ("name", "data", "answer"),
    [
        ("form.docx", b"PK\x03\x04", "This file is damaged"),
        ("form.pdf", b"%PDF-1.7 broken", "PDF"),
        ("form.md", b"PK\x03\x04" + bytes(50), "This file is damaged"),
        ("form.csv", b"\x89PNG\r\n\x1a\n" + bytes(50), "This is an image"),
        ("form.md", bytes(range(128)) * 9, "This isn't a text file"),
        ("form.md", bytes(range(256)) * 9, "I can't read the characters in this"),
        ("form.md", b"x" * (MAX_BYTES + 1), "What is this?"),
        ("form.md", b"", "There is no text in this file."),
        ("<!here>.md", b"## Title\n" + b"<@U1>" * 9, "1 practice, no problems"),
    ],
)
def test_non_form_file_gets_clear_reply(slack, convenor, name, data, answer):
    member = slack.person("UMEMBER")

    post = send_file(slack, member, name, data, answer=answer)

    assert "<!" not in post.text
    assert "<@" not in post.text
    assert drafts(convenor) == ()


def test_file_in_channel_is_not_downloaded(slack, convenor, caplog):
    member = slack.person("UMEMBER")
    file = member.new_file("form.md", FORM)
    file.base_url = "http://evil.example"  # downloading it would be refused and logged
    slack.event("file_shared", file_id=file.id, user_id=member.id, channel_id=CHANNEL)

    send_file(slack, member, "mine.md", answer="*mine.md*")

    assert "is stored outside Slack" not in caplog.text


def test_bot_ignores_its_own_files(slack, convenor):
    member = slack.person("UMEMBER")
    member.command("/practice", "import", channel=CHANNEL)
    slack.wait_until(lambda: member.view is not None)

    member.press(member.view, "Send me the blank form")
    slack.wait_until(
        lambda: direct_messages(member, "the blank form, as a text file and as a")
    )

    files = [file for message in member.direct_messages() for file in message.files]
    assert [file.name for file in files] == ["practice-form.md", "practice-form.csv"]
    assert member.download(files[0]).startswith(b"# Practice")
    assert direct_messages(member, "None of the questions in this form") == []


def upload_in_modal(slack, person, *, name="form.md", data=FORM):
    """Upload a form through `/practice import` and submit the modal."""
    person.command("/practice", "import", channel=CHANNEL)
    slack.wait_until(lambda: person.view is not None)
    complete_welcome(slack, person)
    person.fill({"file": [person.new_file(name, data)]})
    return person.submit()


def test_modal_upload_is_previewed_privately(slack, convenor):
    member = slack.person("UMEMBER")

    assert upload_in_modal(slack, member).errors == {}
    slack.wait_until(lambda: messages_with(member, CHANNEL, "*form.md*: 1 practice"))
    (post,) = messages_with(member, CHANNEL, "*form.md*: 1 practice")
    assert post.ephemeral
    member.press(post, "Import")
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "*1 draft has been saved.*")
    )

    assert len(drafts(convenor)) == 1
    assert messages_with(member, CHANNEL, "*form.md*") == []


def test_modal_validation_error_causes_no_failure_notice(slack, convenor, caplog):
    member = slack.person("UMEMBER")
    member.command("/practice", "import", channel=CHANNEL)
    slack.wait_until(lambda: member.view is not None)
    complete_welcome(slack, member)

    assert submit_for_notes(member) == {
        "file": "Please upload a file or paste a table."
    }
    member.fill({"file": [member.new_file("form.md", FORM)]})
    member.submit()
    slack.wait_until(lambda: messages_with(member, CHANNEL, "*form.md*: 1 practice"))

    assert not messages_with(member, CHANNEL, "something went wrong")
    assert "KeyError" not in caplog.text


def test_oversized_file_is_rejected(slack, convenor):
    """It has to come in a message: Slack limits a form's file to 10 MB."""
    member = slack.person("UMEMBER")

    post = send_file(slack, member, "form.md", b"x" * 81_000_000, answer="MB")

    assert "too large: the limit is 80 MB" in post.text
    assert drafts(convenor) == ()


def test_missing_read_scope_is_named(slack, convenor):
    slack.installation.scopes.discard("files:read")
    member = slack.person("UMEMBER")

    member.command("/practice", "import", channel=CHANNEL)

    assert slack.wait_until(lambda: messages_with(member, CHANNEL, "files:read"))
    assert member.view is None


def test_deleted_file_and_slack_outage_are_reported(slack, convenor):
    member = slack.person("UMEMBER")
    post = send_file(slack, member, answer="*form.md*")

    slack.faults.refuse("file_not_found", method="files.info")
    member.press(post, "Import")
    slack.wait_until(
        lambda: direct_messages(member, "This file is no longer available.")
    )
    slack.faults.server_error(method="files.info")
    member.press(post, "Import")
    slack.wait_until(lambda: direct_messages(member, "I couldn't download the file"))

    assert drafts(convenor) == ()


def test_file_of_other_user_is_not_imported(slack, convenor):
    member = slack.person("UMEMBER")
    other = slack.person("UOTHER")
    post = send_file(slack, member, answer="*form.md*")
    stolen = slack.workspace.find_message(post.channel, post.ts)
    theirs = other.new_file("theirs.md", FORM)
    value = stolen.blocks[-1]["elements"][0]["value"]
    mine = next(iter(slack.workspace.files))
    stolen.blocks[-1]["elements"][0]["value"] = value.replace(mine, theirs.id)

    member.press(stolen.snapshot(), "Import")

    slack.wait_until(lambda: direct_messages(member, "Someone else shared this file."))
    assert drafts(convenor) == ()


def test_external_file_is_not_downloaded(slack, convenor):
    member = slack.person("UMEMBER")
    file = member.new_file("form.md", FORM)
    file.base_url = "http://evil.example"

    slack.event(
        "file_shared",
        file_id=file.id,
        user_id=member.id,
        channel_id=slack.workspace.direct_channel(member.id).id,
    )

    slack.wait_until(
        lambda: direct_messages(member, "This file is stored outside Slack")
    )


def test_observer_newcomer_and_guest_are_told_why_not(slack, convenor):
    assign_role(convenor.deps.db, CHANNEL, "UOTHER", Role.OBSERVER)

    send_file(slack, slack.person("UOTHER"), answer="can submit a practice")
    send_file(slack, slack.person("UNEW"), answer="Please join")
    send_file(slack, slack.person("UGUEST"), answer="Guests need an invitation")


def test_newcomer_joins_through_import_command(slack, convenor):
    newcomer = slack.person("UNEW")

    assert upload_in_modal(slack, newcomer).errors == {}

    slack.wait_until(lambda: messages_with(newcomer, CHANNEL, "*form.md*: 1 practice"))


def test_member_of_two_groups_is_asked_which(slack, convenor):
    with convenor.deps.db.begin() as session:
        sig = sigs.add(session, Sig(name="Second"))
        sigs.bind(session, sig.id, team_id=TEAM, channel_id="CELSE")
    onboard(convenor.deps.db, "CELSE", "UMEMBER")

    member = slack.person("UMEMBER")

    member.press(send_file(slack, member, answer="in several groups"), "Second")

    slack.wait_until(lambda: direct_messages(member, "*form.md*: 1 practice"))


def test_flood_of_errors_is_truncated(slack, convenor):
    member = slack.person("UMEMBER")
    wide = b"## Title\n" * 20_000

    post = send_file(slack, member, "wide.md", wide, answer="*wide.md*")

    assert "… and" in post.text


def hostile_answers():
    """Yield the hostile practice values, each cut to its field's limit."""
    path = DATA / "adversarial.json"
    for entry in json.loads(path.read_text("utf-8"))["entries"]:
        for case in entry["inputs"]:
            kind, _, name = case["target"].partition(".")
            if kind == "practice" and name in TEXTS:
                yield {name: case["value"][: LIMITS[name] - 1]}


@pytest.mark.slow
def test_hostile_answers_are_never_rendered_as_markup(slack, convenor):
    member = slack.person("UMEMBER")
    answers = [ANSWERS | answer for answer in hostile_answers()]
    files = [answers[start : start + 20] for start in range(0, len(answers), 20)]

    for number, part in enumerate(files):
        name = f"hostile-{number}.csv"
        data = as_table(*part).encode("utf-8", "replace")
        post = send_file(slack, member, name, data, answer=f"*{name}*")
        assert f"{len(part)} practices, no problems" in post.text
        member.press(post, "Import")
        slack.wait_until(
            lambda: direct_messages(member, f"*{len(part)} drafts have been saved.*")  # noqa: B023
        )
    member.command("/practice", "list mine", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, f"*{len(answers)} practices*")
    )

    rendered = "\n".join(
        message.text + str(message.blocks)
        for channel in (CHANNEL, slack.workspace.direct_channel(member.id).id)
        for message in member.messages(channel)
        if message.user == slack.workspace.bot.id
    )
    for ping in (
        "<!channel",
        "<!here",
        "<!everyone",
        "<!subteam",
        "<@U",
        "<javascript",
    ):
        assert ping not in rendered
    assert slack.complaints == []
