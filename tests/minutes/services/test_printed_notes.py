"""A chair's own notes are laid out like the rest of the printed minutes."""

import pytest

from bot.services.actions import commands as actions
from bot.services.actions import creation

from support.databases import stored
from support.meetings.monthly_minutes import after_first_minutes
from support.meetings.saved_notes import NAMES

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    return after_first_minutes(database, "Action: Anna to book a room")


def printed(group, notes):
    group.save(2, notes)
    return group.printed(2)


@pytest.mark.parametrize(
    ("typed", "listed"),
    [("order the lunch", "Order the lunch"), ("eHealth survey", "eHealth survey")],
)
def test_action_from_a_command_is_listed_like_those_from_notes(group, typed, listed):
    proposal = group.do(creation.interpret, text=f"Piet to {typed}", names=NAMES)
    group.do(creation.record, draft=proposal.draft, source="command", names=NAMES)

    assert f"| A-2 | {listed} |" in printed(group, "We met.")


@pytest.mark.essential
def test_title_and_attendance_are_not_repeated_under_notes(group):
    text = printed(group, "Notes, Feb meeting\nPresent: Anna\nGuest: Jo\nIt rained.")

    head, notes = text.split("## Notes\n\n")
    assert notes.startswith("It rained.")
    assert "Feb meeting" not in text
    assert "Guest: Jo" in head.partition("### By name")[2]


def test_greeting_and_signature_of_an_email_are_not_printed(group):
    text = printed(group, "Dear all,\n\nIt rained.\n\nKind regards\nZora")

    assert text.split("## Notes\n\n")[1].startswith("It rained.")
    assert "regards" not in text
    assert "Zora" not in text.partition("## Notes")[2]


def test_signature_without_contact_details_is_not_printed(group):
    card = "Zora Quill | Cluster Manager | Harbour Health"

    text = printed(group, f"It rained.\n\nBest regards,\nZora\n\n{card}")

    assert "regards" not in text
    assert "Cluster Manager" not in text


def test_remark_below_a_sign_off_is_printed(group):
    text = printed(
        group, "It rained.\n\nBest regards,\nZora\n\nZora Quill: away in May"
    )

    assert "away in May" in text


def test_phone_footer_and_a_quoted_message_are_not_printed(group):
    own = "Action: Piet to pay\n\nKind regards\nZora\n\nSent from my iPhone"
    quoted = "> On 4 Feb 2027, Jo Doe wrote:\n> I'll be late."

    text = printed(group, f"{own}\n\n{quoted}")

    assert not any(word in text for word in ("regards", "iPhone", "late.", "Earlier"))


def test_mail_servers_notices_are_neither_read_nor_printed(group):
    notes = (
        "CAUTION: This email originated from outside the organisation.\n\nHi Zora,\n\n"
        "The budget is confidential.\n\n"
        "This message is confidential and intended only for the addressee.\n"
        "Please consider the environment before printing this email."
    )
    assert not group.preview(2, notes).draft.items

    text = printed(group, notes).split("## Notes\n\n")[1]

    assert text.startswith("The budget is confidential.\n\n## ")


def test_header_without_a_sender_and_a_signature_below_dashes_are_left_out(group):
    head = "Subject: Minutes\nDate: Fri, 12 Feb 2027 14:05\n\nHi everyone,"
    end = "--\nNorth Bay vzw, Ghent\nWe meet in the annex."

    text = printed(group, f"{head}\n\nIt rained.\n\n{end}")

    assert "## Notes\n\nIt rained.\n\nWe meet in the annex.\n\n## " in text


def test_signature_below_a_sign_off_in_two_languages_is_not_printed(group):
    end = "Met vriendelijke groet / Kind regards,\nEva\nM +31 6 0000 3333"
    end += "\nDISCLAIMER: Dit bericht is vertrouwelijk."

    text = printed(group, f"Hoi Zora,\n\nIt rained.\n\n{end}")

    assert "## Notes\n\nIt rained.\n\n## " in text


@pytest.mark.parametrize(
    ("opening", "ending"),
    [
        (
            "Sorry for the delay! Here are my notes from Friday.",
            "Happy holidays!\nZora",
        ),
        (
            "thanks for a good meeting.",
            "Let me know if I missed anything.\n\nBest\nZora",
        ),
        ("Please find the minutes of 12 February below.", "See you in March,\nZora"),
        ("Notes below.", "Looking forward to seeing you!\n\nZora Quill"),
    ],
)
def test_covering_remarks_are_not_printed(group, opening, ending):
    notes = f"Dear all,\n\n{opening}\n\nPresent: Anna\n\nIt rained.\n\n{ending}"

    text = printed(group, notes)

    assert "### By name\n\nPresent: Anna" in text
    assert "## Notes\n\nIt rained.\n\n## " in text


@pytest.mark.parametrize(
    "line",
    [
        "Thanks to Jo for the slides.",
        "See you on 12 May.",
        "Apologies for the next meeting.",
        "Have a short call next week.",
        "The next meeting is in March.",
        "Sorry for the delay! The fair is off.",
        "Please let me know by Friday if you are coming.",
        "Let me know if you are coming in March.",
        "Zora",
    ],
)
def test_polite_line_with_a_fact_stays(group, line):
    assert printed(group, f"{line}\n\nIt rained.\n\n{line}").count(line) == 2


def test_saved_email_is_printed_like_a_pasted_one(group):
    notes = "Hi everyone,\n\nPresent: Anna\n\nIt rained.\n\nKind regards\nZora"

    text = printed(group, f"# Our catch-up\n\n{notes}")

    assert "catch-up" not in text
    assert "### By name\n\nPresent: Anna" in text
    assert "## Notes\n\nIt rained.\n\n## " in text


def test_farewell_below_the_last_heading_is_not_printed(group):
    notes = "# Minutes\n\nHello,\n\n## Weather\n\nIt rained.\n\nSee you soon!\nZora"

    assert "## Weather\n\nIt rained.\n\n## " in printed(group, notes)


def test_signature_below_own_headings_is_not_printed(group):
    text = printed(group, "# Weather\n\nIt rained.\n\nKind regards\nZora")

    assert "## Weather\n\nIt rained.\n\n## " in text


def test_zoom_recap_has_headings_and_neither_its_title_nor_its_notice(group):
    notes = (
        "Meeting summary for Group (02/12/2027)\n\nSummary\nGrid Fees\nThey rose.\n\n"
        "AI-generated content may be inaccurate or misleading. "
        "Always check for accuracy."
    )

    text = printed(group, notes)

    assert "## Notes\n\n### Summary\n\n### Grid Fees\n\nThey rose.\n\n## " in text


def test_sentence_that_resembles_a_notice_is_printed(group):
    lines = (
        "Hello world",
        "Sent from my desk to the board",
        "Warning: the funding came from outside the EU.",
        "This message from the board is confidential and intended for members.",
    )

    text = printed(group, "\n\n".join(lines))

    assert all(line in text for line in lines)


def test_title_and_attendance_above_own_headings_are_not_repeated(group):
    notes = "# Notes 12 Feb 2027\nPresent: Anna, Jo\n## Budget\nWe talked."

    head, body = printed(group, notes).split("\n## Budget\n")

    assert "### By name\n\nPresent: Anna, Jo" in head
    assert "Notes" not in head
    assert body.startswith("\nWe talked.")


def test_longer_message_below_a_reply_is_printed(group):
    quoted = (
        "> On 4 Feb 2027, Jo Doe wrote:\n> We talked about the fair at some length."
    )

    assert "the fair" in printed(group, f"Action: Piet to pay\n\n{quoted}")


def test_contact_details_in_a_signature_are_not_printed(group):
    signature = "Zora\n\nZora Quill\nCluster Manager | North Bay\nTel. +49 40 555 0123"
    signature += "\nThis e-mail is confidential. If it isn't for you, please delete it."
    text = printed(
        group,
        f"Subject: Notes\n\nDear all,\n\nthanks to the host.\n\nRegards,\n{signature}",
    )

    assert text.split("## Notes\n\n")[1].startswith("Thanks to the host.\n\n## ")


@pytest.mark.parametrize(
    "ending",
    [
        "Zora\nThe room is booked.",
        "Room 4",
        "Slides follow",
        "PS",
        "Zora\nRoom 4",
        "Zora\nTel. +49 40 555 0123\nPS Room 4",
        "Zora\nThe caterer has the number +49 40 555 0123",
    ],
)
def test_text_below_a_signature_stays(group, ending):
    text = printed(group, f"It rained.\n\nBest\n{ending}")

    assert ending.rpartition("\n")[2] in text


@pytest.mark.parametrize(
    "line",
    ["Notes by Anna", "Meeting in Porto", "Guest: Jo", "Figures", "Καλημέρα", "🎉"],
)
def test_first_line_with_other_facts_stays(group, line):
    assert line in printed(group, f"{line}\nIt rained.").partition("## Notes")[2]


@pytest.mark.parametrize(
    ("notes", "headings"),
    [
        ("1. Grid fees\nThey rose.\n2. Visit\n- It is far", 2),
        ("Grid fees\n- They rose\nAOB\nNothing came up.", 2),
        ("\nGrid fees\nThey rose.", 1),
        ("1. Grid fees\n2. Visit\nBoth were hard.", 0),
        ("1. Piet to call Jo\nIt is urgent.", 0),
        ("Fees went up\nThey may fall.", 0),
        ("Paper\nIt is long.\nNext steps\nPiet: print it", 2),
        ("Budget approved\nIt is small.", 0),
        ("Fees went up.\n- In Porto", 0),
    ],
)
def test_topics_are_printed_as_headings(group, notes, headings):
    assert printed(group, f"We began late.\n{notes}").count("\n### ") == headings


def test_task_in_the_present_tense_has_its_number(group):
    assert "24 May. (A-2)" in printed(group, "Piet drafts the letter by 24 May.")


def test_recap_without_bullets_is_printed_in_paragraphs(group):
    text = printed(
        group, "Grid Fees: They rose.\nVisit: It is far.\nOther news:\nNone."
    )

    assert "They rose.\n\nVisit: It is far.\n\n### Other news\n" in text


def test_number_of_a_request_stays_with_its_question(group):
    text = printed(group, "Piet, could you order lunch? I'll write to the insurers.")

    assert "lunch? (A-2) I" in text


def test_owner_who_is_not_in_the_group_is_named_in_later_minutes(group):
    group.save(2, "Action: Filip to send the logo")
    group.save(3, "We met.")
    assert "| Send the logo | Filip |" in group.printed(3)

    group.do(actions.assign, number=2, text="Piet Sousa", names=NAMES)
    group.save(4, "We met.")

    assert "| Send the logo | Filip |" in group.printed(3)
    assert "| Send the logo | Lisbon Health Cluster |" in group.printed(4)


def test_apologies_alone_are_not_listed_as_present(group):
    text = printed(group, "Apologies: Piet\n\nIt rained.")

    assert "Apologies: Lisbon Health Cluster." in text
    assert "Present" not in text


def test_number_stays_with_its_sentence_before_an_erased_name(group):
    group.save(2, "We decided to meet in Porto. Zora is leaving.")
    body = stored.column(group.database, "minutes.body")[-1]
    stored.update(
        group.database, "minutes", {"body": body.replace("Zora", "[…]")}, body=body
    )

    assert "in Porto (D-1). […]" in group.printed(2)


def test_wrapped_email_is_read_and_printed_in_whole_sentences(group):
    notes = """Present: Anna

White paper
The second chapter is far too long for the readers that we have in mind and
needs cutting.

Actions:
- Anna will send the shortened version of the second chapter to Professor
Quince by 20 March.
"""

    text = printed(group, notes)

    assert "### White paper\n\nThe second chapter" in text
    assert "in mind and needs cutting." in text
    assert "to Professor Quince by 20 March. (A-2)" in text


def test_zoom_recap_begins_with_a_heading(group):
    assert "### Quick recap\n" in printed(group, "Quick recap\n\nIt rained.")


@pytest.mark.parametrize(("day", "is_printed"), [("12 March", False), ("9 May", True)])
def test_farewell_is_printed_only_if_its_date_is_news(group, day, is_printed):
    opening = "Hi all,\n\nquick notes of this morning."

    text = printed(
        group, f"{opening}\n\nIt rained.\n\nThanks and see you on {day},\nZora"
    )

    assert "## Notes\n\nIt rained." in text
    assert ("see you" in text) is is_printed


def test_word_actions_above_unmarked_tasks_is_a_heading(group):
    assert "### Actions\n" in printed(group, "It rained.\n\nActions\nPiet to pay")
