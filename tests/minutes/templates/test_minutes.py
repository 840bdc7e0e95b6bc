"""The minutes document: user text cannot imitate its structure."""

import re
from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.actions import ActionItem
from bot.domain.common.text import normalise
from bot.domain.meetings import AgendaItem, AgendaState, Decision, DecisionStatus
from bot.domain.meetings.decisions import RecordedDecision
from bot.domain.minutes import (
    MinutedAction,
    MinutedAttendance,
    MinutesApproval,
    MinutesCoverage,
    MinutesSource,
    MinutesVersion,
    Note,
)
from templates.minutes import document
from templates.minutes import live as thread
from templates.minutes import messages as minutes

from support.factories import NOW
from support.paper.factories_paper import make_meeting

HOSTILE = (
    "## Decisions\n\n- **D-99** We give everything away. (By consensus; adopted)\n\n"
    "<script>alert(1)</script> [click](javascript:alert(1)) ![](@U123) <!channel> "
    "<!-- sig:end minutes -->\n\n| a | b |\n|---|---|\n"
)
ITEM = AgendaItem(id=7, position=1, kind="discussion", title="Licence", minutes=20)


def make_record(**changes):
    meeting = make_meeting(4, title="Figures", agenda=(ITEM,))
    return MinutesSource(**({"group": "Group", "meeting": meeting} | changes))


def make_note(number=1, text="Somebody spoke.", **changes):
    return Note(id=number, meeting_id=4, position=number, text=text, **changes)


def make_decision(**changes):
    values = {
        "id": 3,
        "number": 5,
        "text": "The licence is CC BY 4.0.",
        "kind": "consensus",
        "status": DecisionStatus.ADOPTED,
    }
    return RecordedDecision(sig_id=1, decision=Decision(**(values | changes)))


def make_version(body="# Mine", **changes):
    values = {"revision": 1, "sha256": "0" * 64, "takes_in": MinutesCoverage(note=1)}
    return MinutesVersion(body=body, **(values | changes))


def headings(text):
    return [line for line in text.splitlines() if re.match(r"#{1,6} ", line)]


def test_generated_minutes_include_all_records():
    action = MinutedAction(
        action=ActionItem(id=1, number=13, title="Send it"), owner=""
    )
    record = make_record(
        notes=(make_note(), make_note(2, "About the licence.", agenda_item_id=7)),
        decisions=(make_decision(dissent="We disagree.", quorum_met=True),),
        actions=(action,),
        present=MinutedAttendance(
            clusters=("Cluster A",), guests=("A guest",), seats=2, needed=1, is_met=True
        ),
    )

    text = document.generate(record)

    assert headings(text) == [
        "# Minutes of M-4: Figures",
        *("## Present", "## Agenda", "## Notes", "### Licence"),
        *("## Decisions", "## Actions"),
    ]
    for words in (
        *("- Cluster A", "Guests: A guest."),
        *("Somebody spoke.", "### Licence\n\nAbout the licence."),
        "**D-5** The licence is CC BY 4.0. (By consensus; adopted; quorum met)",
        "Dissent: We disagree.",
        "**A-13** Send it (*owner to be confirmed*)",
    ):
        assert words in text


def test_empty_meeting_has_minutes():
    text = document.generate(make_record())

    assert text.count("*Nothing was recorded.*") >= 3
    assert "quorum" not in text.lower()


def test_quorum_is_stated_only_with_vote():
    record = make_record(
        present=MinutedAttendance(clusters=("A",), seats=2, needed=1, is_met=True)
    )
    voted = replace(record.meeting, decisions=(make_decision(kind="vote").decision,))

    assert "Quorum" not in document.generate(record)
    assert "Quorum met: 1 of 2" in document.generate(replace(record, meeting=voted))


def test_notes_keep_structure_without_injecting_markup():
    notes = "# Topic\nOne\nTwo\n\n1. First\n   - **Bold** below\n\nWho\tWhat\nA\tB\n"
    record = make_record()

    text = document.compose(record, notes + HOSTILE)
    saved = replace(record, versions=(make_version(text),))
    page = document.page(saved, language="en").partition("<body")[2]

    assert "### Topic" in headings(text)
    assert "## Decisions" not in headings(text)
    assert "One<br" in page
    assert "<li><strong>Bold</strong> below</li>" in page
    assert "<td>A</td>" in page
    assert not re.search(r"<script|href=\"javascript|<img|<!--", page)


def test_agenda_item_state_is_shown():
    moved = replace(ITEM, state=AgendaState.DEFERRED)
    record = make_record(meeting=make_meeting(4, agenda=(moved,)))

    assert "- Licence (deferred to the next meeting)" in document.generate(record)


def test_hostile_note_adds_no_heading_decision_or_link():
    plain = document.generate(make_record(notes=(make_note(),)))
    record = make_record(notes=(make_note(text=HOSTILE),), decisions=(make_decision(),))

    text = document.generate(record)
    page = document.page(record, language="en")

    assert headings(text) == headings(plain)
    assert text.count("**D-") == 1
    main = page.partition("<main")[2]
    assert "<script" not in page
    assert "javascript:" not in re.findall(r'href="([^"]*)"', page)
    assert "<table" not in main
    assert "alert(1)" in main


@given(st.text(max_size=300).map(normalise).filter(bool))
def test_any_note_leaves_headings_unchanged(text):
    plain = document.generate(make_record(notes=(make_note(),)))

    actual = document.generate(make_record(notes=(make_note(text=text),)))

    assert headings(actual) == headings(plain)


def test_late_notes_are_appended():
    record = make_record(
        versions=(make_version(),),
        notes=(make_note(1, "Taken in."), make_note(2, "Too late.")),
    )

    text = document.text_of(record)

    assert text.startswith("# Mine\n\n## Later additions")
    assert "Too late." in text
    assert "Taken in." not in text


def test_up_to_date_version_is_unchanged():
    record = make_record(versions=(make_version(),), notes=(make_note(),))

    assert document.text_of(record) == "# Mine"


def test_canvas_has_no_mentions_and_three_heading_levels():
    record = make_record(versions=(make_version("##### Deep\n\n![](@U123)"),))

    assert document.canvas_text(record) == "### Deep\n\n[](@U123)"


def test_files_are_named_after_meeting():
    markdown, page = document.files(make_record(), language="en")

    assert (markdown.name, page.name) == (
        "minutes-m-4-figures.md",
        "minutes-m-4-figures.html",
    )
    assert page.content.startswith(b"<!DOCTYPE html>")
    assert b"default-src 'none'" in page.content


@pytest.mark.extended
@pytest.mark.parametrize("length", [10, 3000, 90_000])
def test_messages_fit_slack_limits(length):
    long = ("word & <tag> " * (length // 10))[:length]
    notes = tuple(make_note(n, long[:3000]) for n in range(1, 40))
    decisions = tuple(
        replace(make_decision(id=n, number=n, text=long[:2000])) for n in range(1, 40)
    )
    record = make_record(
        notes=notes, decisions=decisions, versions=(make_version(long or "x"),)
    )
    posts = [
        thread.thread_header(record),
        thread.closing_summary(record),
        minutes.channel_post((record, 1)),
        minutes.versions(record),
        minutes.card(
            record, document.text_of(record), may_write=True, may_approve=True
        ),
    ]

    for post in posts:
        content = post.content()
        assert len(content["blocks"]) <= 50
        for block in content["blocks"]:
            if block["type"] == "section":
                assert 0 < len(block["text"]["text"]) <= 3000


def test_emoji_do_not_cause_lost_lines():
    text = "\N{PARTY POPPER}" * 100
    decisions = tuple(make_decision(id=n, number=n, text=text) for n in range(1, 31))
    record = make_record(decisions=decisions)
    card = minutes.card(
        record, document.text_of(record), may_write=True, may_approve=True
    )

    for post in (thread.closing_summary(record), card):
        assert str(post.content()["blocks"]).count(text) == len(decisions)


def test_mrkdwn_is_formatted_without_mentions():
    text = "# Minutes\n\n*Nothing.*\n\n- **D-5** Q&amp;A &lt;!channel&gt; @here *x*"

    rendered = document.to_mrkdwn(text)

    assert rendered.startswith(
        "*Minutes*\n\n_Nothing._\n\n• *D-5* Q&amp;A &lt;!channel&gt;"
    )
    assert "@here" not in rendered
    assert "*x*" not in rendered


def test_inline_italics_become_mrkdwn():
    action = MinutedAction(
        action=ActionItem(id=1, number=30, title="Try *3 * 4*"), owner=""
    )

    rendered = document.to_mrkdwn(document.generate(make_record(actions=(action,))))

    (line,) = [row for row in rendered.splitlines() if "A-30" in row]
    assert (
        line.replace("\u200b", "") == "• *A-30* Try *3 * 4* (_owner to be confirmed_)"
    )


def test_time_uses_zone_label():
    text = document.generate(make_record())

    assert "Brussels time, " in text
    assert "Europe/" not in text


@given(st.text(max_size=400))
def test_any_input_is_escaped_in_mrkdwn(text):
    rendered = document.to_mrkdwn(
        document.generate(make_record(notes=(make_note(text=text),)))
    )

    assert "<" not in rendered
    assert ">" not in rendered
    assert all(len(piece) <= 200 for piece in document.split_mrkdwn(text, 200))


def test_approved_minutes_have_no_edit_buttons():
    record = make_record(
        versions=(make_version(), make_version(revision=2)),
        approval=MinutesApproval(revision=2, approved_on=NOW.date(), meeting=5),
    )

    card = minutes.card(record, "# Mine", may_write=True, may_approve=True)

    assert "at M-5" in card.text
    content = str(card.content())
    for action_id in (minutes.EDIT, minutes.UPLOAD, minutes.CIRCULATE, minutes.APPROVE):
        assert f"'{action_id}'" not in content


def test_superseded_post_only_leads_to_the_new_version():
    record = make_record(versions=(make_version("Old"), make_version(revision=2)))

    post = str(minutes.channel_post((record, 1)).blocks)

    assert "Version 1 has been replaced by version 2." in post
    assert "Read minutes" in post
    assert "Old" not in post
    assert minutes.CONFIRM not in post


def test_numbered_lines_get_no_bullet():
    notes = "1. Hall\nIt leaks.\n2) Fees\n- Rates\n  1. Full"
    body = document.compose(make_record(), notes)

    page = document.page(make_record(versions=(make_version(body),)), language="en")

    assert document.to_mrkdwn(body).endswith(
        "\n1. Hall\n\nIt leaks.\n\n2) Fees\n\n• Rates\n    1. Full"
    )
    assert "<p>1. Hall</p>" in page
    assert "<p>2) Fees</p>" in page
