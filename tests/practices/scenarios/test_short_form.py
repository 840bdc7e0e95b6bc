"""The short form and its follow-up questions, through Slack."""

from dataclasses import replace
from datetime import timedelta

import pytest
import sqlalchemy as sa
from slack_sdk import WebClient

from bot.compat.adapters.joining import newcomer_view
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.practices import PracticeStatus, ShortFormAnswers
from bot.services.group import callers, form_drafts
from bot.slack.payloads import merge_metadata
from storage.common import outbox
from storage.common.form_drafts import EVENT_TS
from storage.group import members
from storage.tables import PracticeRow, UnsentFormRow
from templates.common import forms
from templates.common.expandable import autosave_key
from templates.common.messages import with_blocks
from templates.practices.form import PracticeModalState

from support.groups import TEAM, assign_role
from support.practices.scenarios_reviews import change_licence, load_practice
from support.slack.forms import (
    STEP_1,
    STEP_2,
    field_text,
    messages_with,
    open_form,
    open_more_questions,
    open_short_form,
    required_inputs,
    submit_for_notes,
    submit_welcome,
)

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"
ANSWERS = {"what": "We call every patient.", "result": "Fewer come back"}
COMPLETE = ANSWERS | {"title": "Calls", "where": "Estonia", "publish": "publish"}


@pytest.fixture
def member(slack, convenor):
    assign_role(convenor.deps.db, CHANNEL, "UMEMBER", "member", "EE")
    return slack.person("UMEMBER")


def as_in_earlier_release(slack, person):
    """Give the open form the optional inputs and the checkbox that made ideas."""
    box = forms.checkboxes("publish", "White paper", {"publish": "Yes"}, []).to_dict()
    blocks = [
        box if block["block_id"] == "publish" else dict(block)
        for block in person.view["blocks"]
    ]
    for block in blocks:
        if block["block_id"] in {"title", "where", "result"}:
            block["optional"] = True
    meta = forms.unpack_metadata(person.view) | {"required_if": {}}
    view = with_blocks(person.view, blocks)
    view["private_metadata"] = forms.pack_metadata(meta)
    client = WebClient(slack.bot_token, base_url=slack.api_url)
    client.views_update(view_id=person.view["id"], view=view)


def share_idea(slack, person, **values):
    as_in_earlier_release(slack, person)
    person.fill(ANSWERS | values)
    assert person.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(person, CHANNEL, "has been saved as an idea")
    )
    return messages_with(person, CHANNEL, "has been saved as an idea")[-1]


@pytest.mark.essential
def test_short_form_shares_idea_with_group(slack, convenor, member):
    open_short_form(slack, member, channel=CHANNEL)
    assert field_text(member.view, "where") == "Estonia"

    reply = share_idea(slack, member)

    assert reply.ephemeral
    other = slack.person("UOTHER")
    slack.wait_until(
        lambda: messages_with(other, CHANNEL, "has been shared as an idea")
    )
    (announcement,) = messages_with(other, CHANNEL, "has been shared as an idea")
    assert (
        announcement.text
        == "*P-1* “We call every patient” (Estonia) has been shared as an idea."
    )
    other.press(announcement, "Read")
    slack.wait_until(lambda: other.view is not None)
    assert "Fewer come back" in str(other.view)
    assert slack.complaints == []


def test_short_form_input_carries_over_to_long_form(slack, convenor, member):
    open_short_form(slack, member, channel=CHANNEL)
    member.fill(ANSWERS | {"where": "Riga, Latvia"})
    member.press(member.view, "More questions")
    slack.wait_until(lambda: member.view["callback_id"] == "practice_step_1")

    assert field_text(member.view, "title") == "We call every patient"
    assert field_text(member.view, "description") == "We call every patient."
    member.fill({name: STEP_1[name] for name in ("summary", "problem", "themes")})
    assert member.submit().errors == {}
    assert field_text(member.view, "evidence") == "Fewer come back"
    member.fill({name: STEP_2[name] for name in ("transfer", "consent")})
    assert member.submit().errors == {}

    slack.wait_until(lambda: messages_with(member, CHANNEL, "has been sent"))
    assert load_practice(convenor).status is PracticeStatus.SUBMITTED
    assert load_practice(convenor).content.country == "LV"


def test_shared_idea_can_be_completed_in_long_form(slack, convenor, member):
    open_short_form(slack, member, channel=CHANNEL)
    member.press(share_idea(slack, member), "Edit")
    slack.wait_until(lambda: member.view is not None)
    open_more_questions(slack, member)
    member.fill({name: STEP_1[name] for name in ("summary", "problem", "themes")})
    assert member.submit().errors == {}
    member.fill({name: STEP_2[name] for name in ("transfer", "consent")})
    assert member.submit().errors == {}

    slack.wait_until(lambda: messages_with(member, CHANNEL, "has been sent"))
    assert load_practice(convenor).status is PracticeStatus.SUBMITTED
    other = slack.person("UOTHER")
    slack.wait_until(lambda: messages_with(other, CHANNEL, "has been submitted"))
    assert len(messages_with(other, CHANNEL, "P-1")) == 1


def test_contact_details_warning_is_shown_once(slack, convenor, member):
    open_short_form(slack, member, channel=CHANNEL)
    member.fill(COMPLETE | {"result": "Ask anna@example.org"})

    assert member.submit().errors == {}

    assert "looks like contact details" in str(member.view)
    assert field_text(member.view, "result") == "Ask anna@example.org"
    assert member.submit().errors == {}
    slack.wait_until(lambda: messages_with(member, CHANNEL, "has been sent"))
    assert load_practice(convenor).content.evidence == "Ask anna@example.org"


@pytest.mark.extended
def test_authors_own_name_triggers_warning(slack, member):
    slack.workspace.users["UMEMBER"].real_name = "Ada Example"
    open_short_form(slack, member, channel=CHANNEL)
    member.fill(COMPLETE | {"result": "Ask Ada Example for the figures"})

    assert member.submit().errors == {}

    assert "number: Ada Example." in str(member.view)


def test_contact_details_in_place_trigger_warning(slack, convenor, member):
    open_short_form(slack, member, channel=CHANNEL)
    member.fill(COMPLETE | {"where": "Tartu, +372 5123 4567"})

    assert member.submit().errors == {}

    assert "looks like contact details" in str(member.view)
    assert member.submit().errors == {}
    slack.wait_until(lambda: messages_with(member, CHANNEL, "has been sent"))


def test_newcomer_joins_and_gets_the_short_form(slack, convenor, member):
    newcomer = slack.person("UNEW")
    newcomer.command("/practice", channel=CHANNEL)
    slack.wait_until(lambda: "*Your data:* I store" in str(newcomer.view))
    submit_welcome(newcomer, cluster="Cluster EE")

    share_idea(slack, newcomer)

    idea = load_practice(convenor)
    assert (idea.cluster_name, idea.content.country) == ("Cluster EE", "EE")


def test_newcomers_form_of_an_earlier_release_still_finishes(slack, convenor, member):
    newcomer = slack.person("UNEW")
    newcomer.command("/practice", channel=CHANNEL)
    slack.wait_until(lambda: newcomer.view)
    state = PracticeModalState(nonce="old", sig_id=1)
    old = newcomer_view(
        state, ShortFormAnswers(), licence="CC-BY-4.0", group="SIG", clusters=None
    )
    old.private_metadata = merge_metadata(old.private_metadata, {"c": CHANNEL})
    convenor.deps.workspaces.client.views_update(view_id=newcomer.view["id"], view=old)

    share_idea(slack, newcomer)

    assert load_practice(convenor).author_id


def test_newcomer_can_add_unlisted_cluster(slack, convenor, member):
    newcomer = slack.person("UNEW")
    newcomer.command("/practice", channel=CHANNEL)
    slack.wait_until(lambda: newcomer.view)
    submit_welcome(newcomer, cluster="unlisted")
    newcomer.fill({"name": "Health Lithuania", "country": "LT"})
    assert newcomer.submit().errors == {}

    share_idea(slack, newcomer)

    assert load_practice(convenor).cluster_name == "Health Lithuania"


def test_allow_publication_button_submits_idea(slack, convenor, member):
    open_short_form(slack, member, channel=CHANNEL)
    reply = share_idea(slack, member, title="Calls after discharge")
    assert load_practice(convenor).consent is None

    member.press(reply, "Allow publication")

    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "has been sent to the chair")
    )
    assert load_practice(convenor).consent.publish
    chair = slack.person("UCHAIR")
    (request,) = slack.wait_until(chair.direct_messages)
    assert "for your approval" in request.text
    assert "review" not in str(request.blocks).lower()


def test_untitled_idea_needs_title_for_publication(slack, convenor, member):
    open_short_form(slack, member, channel=CHANNEL)
    what = "We call every patient on their first day at home after an operation."
    member.press(share_idea(slack, member, what=what), "Add missing details")
    slack.wait_until(lambda: member.view is not None)
    member.fill({"publish": ["publish"]})

    slack.wait_until(lambda: "title" in required_inputs(member))
    member.fill({"title": "Calls after discharge"})
    assert member.submit().errors == {}

    practice = load_practice(convenor)
    assert practice.status is PracticeStatus.SUBMITTED
    assert practice.content.title == "Calls after discharge"
    assert practice.content.description == what


def test_duplicate_delivery_creates_one_idea(slack, convenor, member):
    open_short_form(slack, member, channel=CHANNEL)
    slack.faults.duplicate_next()

    share_idea(slack, member)

    open_short_form(slack, member, channel=CHANNEL)
    member.fill(COMPLETE)
    assert member.submit().errors == {}
    slack.wait_until(lambda: messages_with(member, CHANNEL, "*P-2*"))


def test_guest_is_refused_before_form_opens(slack, convenor):
    guest = slack.person("UGUEST")

    guest.command("/practice", channel=CHANNEL)

    slack.wait_until(lambda: messages_with(guest, CHANNEL, "Guests need an invitation"))
    assert guest.view is None


def trigger_follow_up(slack, convenor, person):
    """Trigger the weekly follow-up question, and return its message."""
    with convenor.deps.db.begin() as session:
        author = members.find_person(session, slack.team_id, person.user.id)
        now = convenor.deps.clock()
        question = OutboxMessage(
            key="practice:question:now",
            kind=MessageKind.PRACTICE_QUESTION,
            sig_id=1,
            object_id=author.id,
            recipient=person.user.id,
            due_at=now,
        )
        permission = replace(
            question,
            key="practice:1:permission",
            kind=MessageKind.PRACTICE_PERMISSION,
            object_id=1,
            due_at=now - timedelta(days=7),
        )
        outbox.enqueue(session, question, permission)
        outbox.cancel(session, permission.key, reason="as if it was sent")
        # As if it had been shared a week ago.
        shared = {"submitted_at": now - timedelta(days=7)}
        session.connection().execute(sa.update(PracticeRow).values(**shared))
    convenor.deps.wake()
    slack.wait_until(person.direct_messages)
    return person.direct_messages()[0]


@pytest.mark.slow
def test_follow_up_answer_leads_to_next_question(slack, convenor, member):
    open_short_form(slack, member, channel=CHANNEL)
    share_idea(slack, member)

    question = trigger_follow_up(slack, convenor, member)
    assert "Difficulty and advice" in question.text
    member.press(question, "Answer")
    slack.wait_until(lambda: member.view is not None)
    member.fill({"difficulties": "Few nurses", "transfer": "Start small"})
    assert member.submit().errors == {}
    slack.wait_until(lambda: "*Thank you!*" in member.direct_messages()[0].text)
    next_question = member.direct_messages()[0]
    assert "The challenge" in next_question.text
    member.press(next_question, "I don't know")
    slack.wait_until(lambda: "The challenge" not in member.direct_messages()[0].text)
    member.press(member.direct_messages()[0], "Not now")
    slack.wait_until(lambda: "any time" in member.direct_messages()[0].text)

    idea = load_practice(convenor)
    assert idea.content.transfer == "Start small"
    assert idea.unknown == ("difficulty_kinds", "problem")
    assert slack.complaints == []


def test_author_consents_after_editor_completes_idea(slack, convenor, member):
    open_short_form(slack, member, channel=CHANNEL)
    share_idea(slack, member)
    chair = slack.person("UCHAIR")
    chair.command("/practice", "edit P-1", channel=CHANNEL)
    slack.wait_until(lambda: chair.view is not None)
    open_more_questions(slack, chair)
    chair.fill({name: STEP_1[name] for name in ("summary", "problem", "themes")})
    assert chair.submit().errors == {}
    chair.fill({"transfer": STEP_2["transfer"]})
    assert chair.submit().errors == {}

    slack.wait_until(member.direct_messages)
    question = member.direct_messages()[0]
    assert "An editor has updated your idea" in question.text
    assert "Show changes" in str(question.blocks)
    member.press(question, "Allow publication")

    slack.wait_until(lambda: "has been sent" in member.direct_messages()[0].text)
    assert load_practice(convenor).status is PracticeStatus.SUBMITTED
    assert load_practice(convenor).consent.publish
    assert slack.complaints == []


@pytest.mark.parametrize(
    ("answers", "needed"),
    [
        ({"title": "Calls", "where": "Tartu", "result": ""}, "a result and"),
        (
            {"what": "We call each of them on day one at home", "where": "Tartu"},
            "a title and",
        ),
        ({"title": "Calls", "where": "", "result": ""}, "a place, a result and"),
    ],
)
def test_idea_is_told_only_what_it_lacks(slack, convenor, answers, needed):
    # Without a cluster, whose country would count as the location.
    author = slack.person("UCHAIR")
    open_short_form(slack, author, channel=CHANNEL)

    reply = share_idea(slack, author, **answers)

    assert f"it needs {needed} your permission." in reply.text


@pytest.mark.parametrize("user", ["UMEMBER", "UNEW"])
def test_result_can_be_chosen_instead_of_typed(slack, member, user):
    person = slack.person(user)
    open_short_form(slack, person, channel=CHANNEL)
    before = required_inputs(person)

    person.fill({"what": "We call. Fewer come back.", "publish": "publish"})
    slack.wait_until(lambda: "evidence_sentences" in str(person.view["blocks"]))
    assert required_inputs(person) == before
    person.fill({"evidence_sentences": ["Fewer come back."]})

    slack.wait_until(lambda: "result" not in required_inputs(person))


def test_closed_form_is_restored_without_consent(slack, convenor, member):
    def saved():
        with convenor.deps.db.read() as session:
            return max(
                session.scalars(sa.select(UnsentFormRow.typed)), key=len, default={}
            )

    typed = {"title": "Calls"} | ANSWERS
    open_short_form(slack, member, channel=CHANNEL)
    member.fill({"publish": ["publish"]} | typed)
    member.close_view()
    slack.wait_until(lambda: saved().keys() == {*typed, EVENT_TS})

    open_short_form(slack, member, channel=CHANNEL)
    member.press(member.view, "Restore draft: Calls")
    slack.wait_until(lambda: field_text(member.view, "title"))
    assert "your consent" in str(member.view["blocks"][0])

    assert {name: field_text(member.view, name) for name in typed} == typed
    assert not forms.read_values(member.view)["publish"]
    member.fill({"publish": "group"})
    assert member.submit().errors == {}
    assert not load_practice(convenor).consent.publish
    slack.wait_until(lambda: not saved())


def type_and_close(slack, convenor, person, name, text):
    def saved():
        with convenor.deps.db.read() as session:
            return str(session.scalars(sa.select(UnsentFormRow.typed)).all())

    person.fill({name: text})
    person.close_view()
    slack.wait_until(lambda: text in saved())


def restore(slack, person, name):
    person.press(person.view, f"form_again:{person.view['callback_id']}")
    slack.wait_until(lambda: "Restore draft" not in str(person.view))
    return field_text(person.view, name)


def test_typing_keeps_an_earlier_draft_until_it_is_discarded(slack, convenor, member):
    for text in ("Lifting", "Feeding"):
        open_short_form(slack, member, channel=CHANNEL)
        type_and_close(slack, convenor, member, "what", text)
    open_short_form(slack, member, channel=CHANNEL)
    share_idea(slack, member)

    open_short_form(slack, member, channel=CHANNEL)
    menu, discard = member.view["blocks"][0]["elements"]
    assert {o["text"]["text"] for o in menu["options"]} == {"Lifting", "Feeding"}
    assert discard["confirm"]

    member.press(member.view, "Discard drafts")
    slack.wait_until(lambda: "Restore draft" not in str(member.view))
    member.close_view()
    open_short_form(slack, member, channel=CHANNEL)
    assert "Restore draft" not in str(member.view)


def test_restoring_keeps_the_text_that_it_replaces(slack, convenor, member):
    open_short_form(slack, member, channel=CHANNEL)
    type_and_close(slack, convenor, member, "what", "Old")
    open_short_form(slack, member, channel=CHANNEL)
    member.enter(member.view, "what", "New")

    assert restore(slack, member, "what") == "Old"
    member.fill(COMPLETE | {"what": "Old"})
    assert member.submit().errors == {}
    slack.wait_until(lambda: "Old" not in kept_text(convenor, member))

    open_short_form(slack, member, channel=CHANNEL)
    assert restore(slack, member, "what") == "New"


def test_oldest_of_four_drafts_can_be_restored(slack, convenor, member):
    for text in ("Lifting", "Feeding", "Washing", "Calling"):
        open_short_form(slack, member, channel=CHANNEL)
        type_and_close(slack, convenor, member, "what", text)
    open_short_form(slack, member, channel=CHANNEL)
    assert member.view["blocks"][1]["type"] == "input"

    member.choose(member.view, "form_again:practice_idea", "Lifting")

    slack.wait_until(lambda: field_text(member.view, "what") == "Lifting")


def test_closed_blank_long_form_is_restored(slack, convenor, member):
    open_form(slack, member, channel=CHANNEL)
    type_and_close(slack, convenor, member, "problem", "Back pain")

    for _ in range(2):
        open_form(slack, member, channel=CHANNEL)
        assert str(member.view).count("Restore draft") == 1
        assert restore(slack, member, "problem") == "Back pain"
        member.close_view()


def test_each_step_of_a_long_form_is_restored_without_consent(slack, convenor, member):
    def resume():
        open_short_form(slack, member, channel=CHANNEL)
        member.choose(member.view, "practice_resume", "1")
        slack.wait_until(lambda: member.view["callback_id"] == "practice_step_1")

    open_short_form(slack, member, channel=CHANNEL)
    member.fill({"title": "Robots"})
    open_more_questions(slack, member)
    type_and_close(slack, convenor, member, "problem", "Back pain")

    resume()
    assert restore(slack, member, "problem") == "Back pain"
    member.fill(STEP_1)
    assert member.submit().errors == {}
    member.press(member.view, "Back")
    slack.wait_until(lambda: member.view["callback_id"] == "practice_step_1")
    type_and_close(slack, convenor, member, "problem", "Knee pain")

    resume()
    assert restore(slack, member, "problem") == "Knee pain"
    assert member.submit().errors == {}
    member.fill({"consent": STEP_2["consent"]})
    type_and_close(slack, convenor, member, "evidence", "Less pain")

    resume()
    assert member.submit().errors == {}
    assert restore(slack, member, "evidence") == "Less pain"
    assert not forms.read_values(member.view)["consent"]


def test_newcomers_text_is_forgotten_after_a_day(convenor):
    drafts = convenor.deps.pending
    now = convenor.deps.clock()
    drafts.save((1, "UNEW"), {"text": "Feeding"}, now)

    assert drafts.get((1, "UNEW"), now + timedelta(hours=23))
    assert not drafts.get((1, "UOTHER"), now)
    assert not drafts.get((1, "UNEW"), now + timedelta(hours=25))


def test_late_event_does_not_replace_a_newcomers_text(convenor):
    drafts = convenor.deps.pending
    now = convenor.deps.clock()
    for text, ts in (("Feed", 2), ("Feeding", None), ("F", 1)):
        drafts.save((1, "UNEW"), {"text": text}, now, ts)

    assert drafts.get((1, "UNEW"), now) == {"text": "Feeding"}


def test_form_of_earlier_release_asks_for_the_rest(slack, convenor, member):
    open_short_form(slack, member, channel=CHANNEL)
    blocks = (
        forms.text("title", "Title", "", limit=100),
        forms.text("what", "What do you do?", "We call.", limit=100),
        forms.text("result", "What was the result?", "Fewer come back", limit=100),
        forms.checkboxes("publish", "White paper", {"publish": "Yes"}, ["publish"]),
    )
    view = forms.modal("practice_idea", {"n": "old", "g": 1}, blocks, title="Share")
    client = WebClient(slack.bot_token, base_url=slack.api_url)
    client.views_update(view_id=member.view["id"], view=view)
    member.fill(ANSWERS)

    assert list(submit_for_notes(member)) == ["title"]
    member.fill({"title": "Calls"})
    assert member.submit().errors == {}

    assert load_practice(convenor).status is PracticeStatus.SUBMITTED


def test_refused_form_is_saved_even_if_typing_was_not_reported(slack, convenor, member):
    open_short_form(slack, member, channel=CHANNEL)
    with slack.workspace.change():
        for block in member._top_view().body["blocks"]:
            block.pop("dispatch_action", None)
    member.fill(COMPLETE | {"what": "Nurses call patients.", "title": " "})
    assert "title" in member.submit().errors
    member.close_view()

    open_short_form(slack, member, channel=CHANNEL)

    assert restore(slack, member, "what") == "Nurses call patients."


def kept_text(convenor, person):
    deps = convenor.deps
    with deps.db.read() as session:
        stored = session.scalars(sa.select(UnsentFormRow.typed)).all()
    return str(stored)


@pytest.mark.parametrize("user", ["UMEMBER", "UNEW"])
def test_consent_tick_saves_unreported_typing(slack, convenor, member, user):
    person = slack.person(user)
    open_short_form(slack, person, channel=CHANNEL)
    person.enter(person.view, "what", "Feeding")

    person.fill({"publish": ["publish"]})

    slack.wait_until(lambda: "Feeding" in kept_text(convenor, person))


@pytest.mark.parametrize("user", ["UMEMBER", "UNEW"])
def test_refusal_of_a_required_input_saves_the_others(slack, convenor, member, user):
    person = slack.person(user)
    open_short_form(slack, person, channel=CHANNEL)
    for name in ("title", "where", "publish"):
        person.enter(person.view, name, COMPLETE[name])
    person.enter(person.view, "what", " ")
    person.enter(person.view, "result", "400 visits")

    assert "what" in person.submit().errors
    person.close_view()
    open_short_form(slack, person, channel=CHANNEL)

    restore(slack, person, "result")
    assert "400 visits" in str(person.view)


@pytest.mark.parametrize("where", ["Bergen", "Bergen, Norway"])
def test_author_is_told_if_the_country_was_assumed(slack, member, where):
    open_short_form(slack, member, channel=CHANNEL)
    member.fill(COMPLETE | {"where": where})
    member.submit()

    (reply,) = slack.wait_until(lambda: messages_with(member, CHANNEL, "been sent"))
    assert ("“Bergen, Estonia”" in str(reply.blocks)) is (where == "Bergen")


def test_typing_reported_after_the_submission_is_no_draft(slack, convenor, member):
    open_short_form(slack, member, channel=CHANNEL)
    with slack.workspace.change():
        for block in member._top_view().body["blocks"]:
            if block["block_id"] in ANSWERS:
                del block["dispatch_action"]
    view = member.view
    share_idea(slack, member)
    deps = convenor.deps
    origin = callers.Origin(team_id=TEAM, user_id=member.id, channel_id=CHANNEL)

    form_drafts.save_draft(
        deps.db,
        deps.clock,
        callers.find(deps.db, origin),
        form=autosave_key(view),
        view=view["id"],
        values=ANSWERS,
    )

    assert ANSWERS["what"] not in kept_text(convenor, member)


def test_open_short_form_cannot_agree_to_a_later_licence(slack, convenor, member):
    open_short_form(slack, member, channel=CHANNEL)
    member.fill(COMPLETE)
    change_licence(convenor)

    assert "CC0 1.0" in member.submit().errors["publish"]

    member.close_view()
    open_short_form(slack, member, channel=CHANNEL)
    assert restore(slack, member, "what") == ANSWERS["what"]
    member.fill({"publish": "publish"})
    assert member.submit().errors == {}
    assert load_practice(convenor).consent.licence == "CC0-1.0"


def test_open_long_form_cannot_agree_to_a_later_licence(slack, convenor, member):
    open_form(slack, member, channel=CHANNEL)
    member.fill(STEP_1)
    assert member.submit().errors == {}
    member.fill(STEP_2)
    change_licence(convenor)

    assert "CC0 1.0" in member.submit().errors["consent"]


def test_button_opens_the_form_after_the_licence_has_changed(slack, convenor, member):
    open_short_form(slack, member, channel=CHANNEL)
    reply = share_idea(slack, member, title="Calls after discharge")
    change_licence(convenor)

    member.press(reply, "Allow publication")

    assert "CC0 1.0" in str(slack.wait_until(lambda: member.view))
    assert load_practice(convenor).consent is None


def test_button_agrees_to_the_licence_that_it_came_with(slack, convenor, member):
    change_licence(convenor)
    open_short_form(slack, member, channel=CHANNEL)
    reply = share_idea(slack, member, title="Calls after discharge")

    member.press(reply, "Allow publication")

    consent = slack.wait_until(lambda: load_practice(convenor).consent)
    assert consent.licence == "CC0-1.0"
