"""Table uploads, images, the booklet and the group's canvas, through Slack."""

import csv
import io
from datetime import timedelta

import docx
import pytest

from bot.domain.common.permissions import Role
from storage.common import form_drafts
from storage.group import clusters
from templates.practices import offline_form
from templates.whitepaper.paper_import import messages as imports

from support.clocks import Clock, tick
from support.exchange.sample_tables import bytes_of, to_file
from support.groups import assign_role
from support.meetings.meeting_group import add_meeting, load_group
from support.paper.printed_paper import photo
from support.paper.scenarios_papers import files
from support.processes import wait_for
from support.slack.forms import messages_with, share_practice
from who_may.checker import dump

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture
def chair(slack, convenor):
    return slack.person("UCHAIR")


def await_reply(slack, person, words, trigger):
    """Run ``trigger`` and return the new message that contains ``words``."""

    def matching():
        direct = [m for m in person.direct_messages() if words in m.text]
        return direct + messages_with(person, CHANNEL, words)

    before = len(matching())
    trigger()
    slack.wait_until(lambda: len(matching()) > before)
    return matching()[-1]


def upload(slack, person, name, data, words="read as"):
    channel = slack.workspace.direct_channel(person.id).id
    return await_reply(slack, person, words, lambda: person.upload(channel, name, data))


def command(slack, person, line, words):
    name, _, text = line.partition(" ")
    return await_reply(
        slack, person, words, lambda: person.command(name, text, channel=CHANNEL)
    )


def save(slack, person, post):
    return await_reply(
        slack, person, "Saved:", lambda: person.press(post, "spreadsheet_take")
    )


@pytest.mark.essential
def test_each_row_becomes_one_draft_for_its_cluster(slack, convenor, chair):
    db = convenor.deps.db
    assign_role(db, CHANNEL, "UMEMBER", Role.MEMBER, "EE")
    with db.read() as session:
        (cluster,) = clusters.clusters(session, 1)
    rows = [["Our list"], [], ["Cluster", "Project", "Results"]]
    rows += [[cluster.name, "Ward <!channel>", "Fewer"], ["Nowhere", "Bus", "More"]]

    post = upload(slack, chair, "list.xlsx", to_file(rows, "xlsx"))
    assert "Row 5: Cluster “Nowhere”" in post.text
    assert "<!channel>" not in str(post.blocks)
    assert dump(db)["practice"] == []
    assert "2 rows" in save(slack, chair, post).text

    assert {row.cluster_id for row in dump(db)["practice"]} == {cluster.id, None}
    slack.wait_until(lambda: "Ward" in str(slack.person("UMEMBER").direct_messages()))
    repeat = upload(slack, chair, "list.csv", to_file(rows, "csv;cp1252"))
    assert repeat.text.count("already exists") == 2
    assert slack.complaints == []


@pytest.mark.parametrize(
    ("text", "table", "words"),
    [
        (
            "Action;Owner;Due;Status\nWrite;Chair;Mar-27;ongoing\nCall;;;done",
            "action_item",
            "Write: Chair, due 31 March 2027",
        ),
        (
            "Task,Due,Status\nWrite,2027/03/15,open\nCall,,done",
            "action_item",
            "due 15 March 2027",
        ),
        (
            "Mitglied\tLand\nIsland Health\tMalta\nNo Place\tAtlantis",
            "cluster",
            "a new cluster (MT)",
        ),
        (
            "Date|Time|Topic\n15/03/2027|9:00-11:00|Board\n30/02/2027|9:00|Never",
            "meeting",
            "09:00 Brussels time, 120 minutes",
        ),
    ],
)
def test_pasted_table_skips_invalid_row(slack, convenor, text, table, words):
    chair = slack.person("UCHAIR")
    channel = slack.workspace.direct_channel("UCHAIR").id
    post = await_reply(slack, chair, "read as", lambda: chair.say(channel, text))

    assert words in post.text
    assert "Row 3" in post.text.partition("Skipped")[2]
    assert "1 row, 1 skipped" in save(slack, chair, post).text
    assert len(dump(convenor.deps.db)[table]) == 1


def test_expired_plan_is_previewed_again_before_saving(slack, convenor, chair):
    post = upload(slack, chair, "a.csv", b"Task;Due\nWrite;15.3.2027")
    with convenor.deps.db.begin() as session:
        form_drafts.delete_before(session, convenor.deps.clock() + timedelta(days=1))

    post = await_reply(
        slack, chair, "out of date", lambda: chair.press(post, "Save 1 row")
    )

    assert dump(convenor.deps.db)["action_item"] == []
    assert "1 row" in save(slack, chair, post).text


def test_long_preview_is_available_as_file(slack, convenor, chair):
    rows = "".join(f"\nWrite report {at};15.3.2027" for at in range(30))
    post = upload(slack, chair, "a.csv", f"Task;Due{rows}".encode())

    chair.press(post, "Show full preview")

    slack.wait_until(lambda: slack.said("Here's the full preview"))
    (file,) = chair.direct_messages()[-1].files
    assert b"Write report 29: no owner yet, due 15 March 2027" in chair.download(file)
    assert slack.complaints == []


def test_member_cannot_import_meetings(slack, convenor):
    post = upload(
        slack, slack.person("UMEMBER"), "a.csv", b"Date;Time\n15.3.2027;10:00"
    )

    assert "Please ask your chair" in post.text
    assert "spreadsheet_take" not in str(post.blocks)


def test_column_mapping_is_corrected_in_modal(slack, convenor, chair):
    chair.command("/practice", "import", channel=CHANNEL)
    slack.wait_until(lambda: chair.view)
    chair.fill({"pasted": "Project;Country;Upshot\nWard;Malta;Fewer"})
    chair.press(await_reply(slack, chair, "“Upshot”", chair.submit), "Change columns")
    slack.wait_until(lambda: chair.view)
    chair.fill({"2": "title"})
    assert [*chair.submit().errors] == ["2"]
    chair.fill({"2": "evidence"})

    save(slack, chair, await_reply(slack, chair, "Upshot → evidence", chair.submit))

    assert [row.evidence for row in dump(convenor.deps.db)["practice_revision"]] == [
        "Fewer"
    ]


@pytest.mark.parametrize("fmt", ["xlsx", "docx", "paragraphs"])
def test_form_is_imported_from_word_and_excel(slack, convenor, chair, fmt):
    questions = offline_form.questions(())
    if fmt == "paragraphs":
        document = docx.Document()
        text = offline_form.markdown(questions, group="Group")
        for line in text.replace("\n\n\n", "\nHome ward\n", 1).split("\n"):
            document.add_paragraph(line.removeprefix("## "))
        data = bytes_of(document)
    else:
        text = offline_form.table(questions).decode("utf-8-sig")
        rows = [*csv.reader(io.StringIO(text), delimiter=";")]
        rows[1][2] = "Home ward"
        data = to_file(rows, fmt)

    post = upload(slack, chair, "form.docx", data, "form.docx")
    chair.press(post, "practice_import_take")

    wait_for(lambda: dump(convenor.deps.db)["practice_revision"])
    assert dump(convenor.deps.db)["practice_revision"][0].title == "Home ward"


@pytest.mark.slow
def test_practice_image_appears_in_booklet_and_is_removable(slack, convenor, chair):
    member = slack.person("UMEMBER")
    share_practice(slack, member, channel=CHANNEL)
    command(slack, chair, "/whitepaper draft booklet", "nothing to include yet")
    command(slack, chair, "/practice accept P-1 good", "accepted")
    for data, words in (
        (b"no picture", "Your description was: A ward"),
        (photo(), "image for P-1 has been saved"),
    ):
        member.command("/practice", "picture P-1", channel=CHANNEL)
        slack.wait_until(lambda: member.view)
        member.fill({"file": [member.new_file("ward.jpg", data)], "alt": "A ward"})
        await_reply(slack, member, words, member.submit)

    command(slack, chair, "/whitepaper draft booklet", "*Booklet of practices*")

    pdf, word, page = files(chair)
    assert (pdf.name, word.name[-4:]) == ("booklet-of-practices-0.1.pdf", "docx")
    assert b'alt="A ward"' in chair.download(page)
    member.command("/practice", "picture P-1", channel=CHANNEL)
    slack.wait_until(lambda: member.view)
    member.press(member.view, "Remove")
    wait_for(lambda: not dump(convenor.deps.db)["picture"])
    assert slack.complaints == []


@pytest.mark.slow
def test_word_import_adds_image_and_tells_author_of_correction(slack, convenor, chair):
    member = slack.person("UMEMBER")
    share_practice(slack, member, channel=CHANNEL)
    command(slack, chair, "/practice accept P-1 good", "accepted")
    command(slack, chair, "/whitepaper draft", "*Edition")
    (file,) = (f for f in files(chair) if f.name.endswith(".docx"))
    document = docx.Document(io.BytesIO(chair.download(file)))
    next(p for p in document.paragraphs if p.text.startswith("The challenge.")).add_run(
        " Often."
    )
    heading = [p for p in document.paragraphs if p.text == "Summary"][-1]
    heading.insert_paragraph_before().add_run().add_picture(io.BytesIO(photo()))

    post = upload(slack, chair, file.name, bytes_of(document), file.name)
    notice = await_reply(
        slack,
        member,
        "have changed the wording",
        lambda: chair.press(post, imports.APPLY),
    )
    wait_for(lambda: "picture-" in str(dump(convenor.deps.db)["section_revision"]))
    command(slack, chair, "/whitepaper draft", "*Edition 0.2")

    assert "Often." in str(notice.blocks)
    page = [f for f in files(chair) if f.name.endswith(".html")][-1]
    assert b"data:image/jpeg" in chair.download(page)


@pytest.mark.slow
def test_canvas_is_created_once_and_kept_current(slack, convenor, chair, clock):
    db = convenor.deps.db
    canvases = slack.workspace.canvases
    for _ in range(2):
        command(slack, chair, "/sig page", "in a tab at the top")
    (canvas,) = canvases.values()

    add_meeting(db, load_group(db, CHANNEL).id, title="Board ![](@UCHAIR)")
    tick(convenor)
    assert "Tuesday 1 December 2026" in canvas["markdown"]
    assert "![](" not in canvas["markdown"]
    clock.advance(days=11)
    wait_for(lambda: tick(convenor) or "December" not in canvas["markdown"])

    canvases.clear()
    slack.faults.refuse("missing_scope", method="canvases.create")
    command(slack, chair, "/sig page", "canvases:write")
    command(slack, chair, "/sig page", "in a tab at the top")
    assert len(canvases) == 1
