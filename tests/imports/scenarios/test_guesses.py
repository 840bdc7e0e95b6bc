"""Prose is not taken for a table, and the sender can correct every guess."""

import docx
import pytest

from bot.domain.common.files.content import ContentKind
from bot.uploads.classification import classify
from templates.common.buttons import OTHER_CONTENT

from support.exchange.sample_tables import bytes_of

PROSE = """\
Hearing tests in libraries

Older people rarely see an audiologist, because the nearest one is far away.

Librarians now lend a tablet for a short test, and send the result to the clinic.

Referrals doubled in 2025, from 60 to 124.
"""
MAIL = """\
From: Ada <ada@example.org>
Sent: Thursday, 4 March 2027 16:02
To: Ben Sample; Cy Example
Subject: notes of yesterday

Dear all,
thanks for today. Present were Ben, Cy and me. We agreed to publish in May.
- Ben will finish the chapter by 31 March
Best, Ada
"""
ROWS = [("Task", "Owner", "Due"), ("Send the draft", "Ada", "2027-04-15")]


@pytest.mark.parametrize("name", ["", "a.txt"])
@pytest.mark.parametrize("text", [PROSE, PROSE.replace(",", ";"), MAIL])
def test_prose_is_not_a_table(name, text):
    assert classify(name, text.encode()).kind is not ContentKind.TABLE


@pytest.mark.parametrize("separator", ["\t", ",", ";", " | "])
def test_pasted_cells_are_a_table(separator):
    text = "\n".join(separator.join(row) for row in ROWS)

    assert classify("", text.encode()).kind is ContentKind.TABLE


def reply_with(slack, person, words):
    def matching():
        return [
            message for message in person.direct_messages() if words in message.text
        ]

    slack.wait_until(matching)
    return matching()[-1]


@pytest.mark.slow
def test_guess_offers_the_other_readings(slack, convenor):
    chair = slack.person("UCHAIR")
    table = "\n".join("\t".join(row) for row in ROWS).encode()
    chair.upload(slack.workspace.direct_channel(chair.id).id, "a.txt", table)
    guess = reply_with(slack, chair, "I'm reading this as a table")

    chair.press(guess, "content_is_practice")

    slack.wait_until(lambda: "Send the draft" in str(chair.view))
    assert chair.view["title"]["text"] == "Share a practice"


@pytest.mark.extended
def test_practice_reply_says_what_was_left_out(slack, convenor):
    chair = slack.person("UCHAIR")
    document = docx.Document()
    document.sections[0].footer.paragraphs[0].text = "Figures not audited"
    for paragraph in PROSE.split("\n\n"):
        document.add_paragraph(paragraph)

    direct = slack.workspace.direct_channel(chair.id).id
    chair.upload(direct, "a.docx", bytes_of(document))

    reply = reply_with(slack, chair, "This looks like a practice")
    assert "Figures not audited" in reply.text


def send(slack, person, text):
    person.say(slack.workspace.direct_channel(person.id).id, text)


def test_wordy_request_is_not_taken_for_pasted_material(slack, convenor):
    chair = slack.person("UCHAIR")

    send(
        slack,
        chair,
        "Add an action for me to collect the logos of all clusters and send them to "
        "the designer before the end of February",
    )

    assert "collect the logos" in reply_with(slack, chair, "Add").text


@pytest.mark.extended
def test_unclear_paragraph_can_be_marked_as_a_request(slack, convenor):
    chair = slack.person("UCHAIR")
    send(
        slack,
        chair,
        "Due to a long stay in hospital, and on the advice of my doctor, no reminders "
        "for me until the end of June",
    )

    chair.press(reply_with(slack, chair, "What is this?"), "content_is_request")

    assert "30 June" in reply_with(slack, chair, "Pause").text


@pytest.mark.extended
def test_greeting_and_signature_do_not_make_a_request_long(slack, convenor):
    chair = slack.person("UCHAIR")

    send(slack, chair, "Hello,\nno reminders until 30 June.\nKind regards\nAda Example")

    assert "30 June" in reply_with(slack, chair, "Pause").text


@pytest.mark.extended
def test_practice_that_opens_like_a_request_can_still_be_shared(slack, convenor):
    chair = slack.person("UCHAIR")
    text = (
        "We need to reach nurses, so we send them a weekly text message with one short "
        "security tip, and phishing clicks went down from 20 to 5 percent."
    )
    send(slack, chair, text)

    chair.press(reply_with(slack, chair, "I'm not sure"), OTHER_CONTENT)
    chair.press(reply_with(slack, chair, "What is this?"), "content_is_practice")

    slack.wait_until(lambda: "phishing clicks" in str(chair.view))
    assert chair.view["title"]["text"] == "Share a practice"


@pytest.mark.extended
def test_one_sentence_about_an_open_action_needs_no_question(slack, convenor):
    chair = slack.person("UCHAIR")
    send(slack, chair, "Add an action for me to book the venue")
    chair.press(reply_with(slack, chair, "Is this right?"), "Save")
    reply_with(slack, chair, "A-1")

    send(
        slack,
        chair,
        "Both hotels have now sent us their offers and the venue is booked, with lunch "
        "included in the price",
    )

    assert "A-1" in reply_with(slack, chair, "as done?").text
