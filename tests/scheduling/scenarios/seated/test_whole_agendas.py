"""The chair sends a whole agenda, and finds proposed items in the inbox."""

from datetime import timedelta
from io import BytesIO

import docx
import pytest

from bot.domain.actions import ActionItem
from bot.domain.meetings import AgendaState, MeetingStatus
from bot.domain.meetings.agendas import accepted_items
from storage.actions import records as actions

from support.meetings.meeting_group import add_items, add_meeting, change, read
from support.meetings.scenarios_meetings import run_command
from support.slack.forms import field_text, input_names, messages_with

pytestmark = pytest.mark.extended

TOPICS = ["Welcome", "Review of actions", "Fees", "AOB"]
AGENDA = "\n- ".join(["Agenda", *TOPICS])


@pytest.fixture
def chair(slack, meeting):
    return slack.person("UCHAIR")


def reply(slack, person, words, trigger):
    before = {m.ts for m in person.direct_messages() if words in m.text}
    trigger(slack.workspace.direct_channel(person.id).id)
    return slack.wait_until(
        lambda: [
            m
            for m in person.direct_messages()
            if words in m.text and m.ts not in before
        ]
    )[-1]


def send(slack, person, text, words="This agenda has"):
    return reply(slack, person, words, lambda channel: person.say(channel, text))


def press(slack, person, post, words="has been saved", label="Add to M-1"):
    return reply(slack, person, words, lambda _: person.press(post, label))


def titles(db, sig, meeting):
    return [item.title for item in accepted_items(read(db, sig.id, meeting))]


def test_agenda_is_confirmed_once_and_never_doubled(slack, db, sig, meeting, chair):
    add_items(db, sig.id, meeting, "Fair")
    add_items(db, sig.id, meeting, "Fees", state=AgendaState.PROPOSED)
    with db.begin() as session:
        actions.save(session, sig.id, [ActionItem(number=1, title="Book a room")])

    for _ in range(2):
        saved = press(slack, chair, send(slack, chair, AGENDA))

        assert titles(db, sig, meeting) == [*TOPICS[:3], "Fair", "AOB"]
        assert saved.text.count("*Review of actions*") == 1
        assert "A-1 Book a room" in saved.text
    assert slack.complaints == []


@pytest.mark.parametrize("title", ["Agenda for M-2", "Agenda, {:%d %B %Y}"])
def test_word_file_names_its_meeting(slack, db, sig, meeting, chair, *, title):
    later = add_meeting(db, sig.id, now=meeting.starts_at.replace(hour=12))
    document, file = docx.Document(), BytesIO()
    document.add_heading(title.format(later.starts_at))
    for topic in TOPICS:
        document.add_paragraph(topic, style="List Number")
    document.save(file)

    post = reply(
        slack, chair, "4 items", lambda to: chair.upload(to, "a.docx", file.getvalue())
    )
    press(slack, chair, post, label="Add to M-2")

    assert "M-1" not in post.text
    assert titles(db, sig, later) == TOPICS


def test_agenda_for_a_month_is_offered_for_its_meeting(slack, db, sig, meeting, chair):
    later = add_meeting(db, sig.id, now=meeting.starts_at + timedelta(days=35))
    title = f"Agenda for {later.starts_local:%B}"

    post = send(slack, chair, AGENDA.replace("Agenda", title))

    assert "M-2" in post.text
    assert "M-1" not in post.text


def test_unclear_list_is_offered_as_an_agenda(slack, chair):
    question = send(slack, chair, "\n".join(TOPICS), "What is this?")
    press(slack, chair, question, "4 items", "An agenda")


def test_member_cannot_send_an_agenda(slack, meeting):
    send(slack, slack.person("UMEMBER"), AGENDA, "organise the agenda")


def test_edited_message_is_previewed_again(slack, db, sig, meeting, chair):
    channel = slack.workspace.direct_channel(chair.id).id
    post = send(slack, chair, AGENDA)
    (sent,) = messages_with(chair, channel, AGENDA)
    slack.workspace.edit(
        slack.workspace.find_message(channel, sent.ts), text=f"{AGENDA}\n- Fair"
    )

    press(slack, chair, post, "5 items")

    assert titles(db, sig, meeting) == []


def test_full_or_cancelled_meeting_is_unchanged(slack, db, sig, meeting, chair):
    post = send(slack, chair, AGENDA)
    add_items(db, sig.id, meeting, *map(str, range(58)))
    press(slack, chair, post, "would have 62 items")
    change(db, sig.id, meeting, status=MeetingStatus.CANCELLED)
    press(slack, chair, post, "has been cancelled")
    send(slack, chair, AGENDA, "No meeting is scheduled")

    assert len(titles(db, sig, meeting)) == 58


def edit(slack, person, post):
    person.press(post, "Edit")
    slack.wait_until(lambda: person.view and "items_0" in input_names(person.view))
    return person.view


def test_corrected_agenda_is_saved_once(slack, db, sig, meeting, chair):
    for _ in range(2):
        post = send(slack, chair, "Agenda\n14.00 Welcome\n14.10 Fees\nFair\n14.50 AOB")
        view = edit(slack, chair, post)
        assert field_text(view, "items_0") == "Welcome (10 min)\nFees (40 min)\nAOB"
        assert "> Fair" in str(view)
        chair.fill({"items_0": "Welcome\nFair (1 hour)"})
        reply(slack, chair, "has been saved", lambda _: chair.submit())

        assert titles(db, sig, meeting) == ["Welcome", "Fair"]
    assert slack.complaints == []


def test_typed_items_survive_an_error_and_closing(slack, db, sig, meeting, chair):
    post = send(slack, chair, AGENDA)
    edit(slack, chair, post)
    chair.fill({"items_0": "Fair\n" * 61})
    assert "61 items" in chair.submit().errors["items_0"]
    chair.close_view()

    chair.press(edit(slack, chair, post), "form_again:agenda_text")
    slack.wait_until(lambda: field_text(chair.view, "items_0").count("Fair") == 61)
    change(db, sig.id, meeting, status=MeetingStatus.CANCELLED)

    assert "has been cancelled" in chair.submit().errors["items_0"]
    assert titles(db, sig, meeting) == []


def test_longest_agenda_fits_the_form(slack, db, sig, meeting, chair):
    topics = [f"Topic {n} {'x' * 110}" for n in range(60)]
    edit(slack, chair, send(slack, chair, "\n- ".join(["Agenda", *topics])))

    assert chair.submit().errors == {}
    assert titles(db, sig, meeting) == topics


def test_inbox_lists_proposals_for_coming_meetings(slack, db, sig, meeting, chair):
    now = meeting.starts_at
    cancelled = add_meeting(db, sig.id, now=now, status=MeetingStatus.CANCELLED)
    for each in (meeting, cancelled, add_meeting(db, sig.id, now=now, days=-30)):
        add_items(db, sig.id, each, "Fees", state=AgendaState.PROPOSED)
    add_items(db, sig.id, meeting, "Fair")

    inbox = run_command(slack, chair, "/practice", "review", "your decision* (1)")
    chair.press(inbox, "Review agenda")

    slack.wait_until(lambda: messages_with(chair, "CSIG", "Proposed: *Fees*"))


def test_outline_of_the_paper_is_not_imported_as_a_section(slack, chair):
    text = "White paper outline\n1. Introduction\n2. Waste\n3. Recommendations"
    question = send(slack, chair, text, "What is this?")

    refusal = press(slack, chair, question, "looks like an outline", "Our white paper")

    assert "/whitepaper outline" in str(refusal.blocks)
