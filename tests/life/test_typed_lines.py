"""Lines that need the group's records, or a second reading, to be understood."""

import pytest

from templates.common import forms
from templates.common.forms import read_values

from life.people import Person, SlackPerson
from life.rules import membership

pytestmark = pytest.mark.extended


@pytest.fixture
def group(new_group):
    with new_group() as group:
        membership.found_group(group)
        chair = group.chair
        chair.type("/meeting schedule 9 February at 10:00").submit()
        chair.type("/action I will book the venue by Friday").press("Save.*")
        yield group


def test_failed_command_is_reread_unless_its_error_says_more(group):
    cases = {
        "/action done with the venue": "Mark A-1 (“book the venue”) as done?",
        "/action due A-1 to day 29": "Change the due date of A-1 to 29 November",
        "/action due A-1 whenever": "I don't recognise “whenever”",
        "/action list per person": "as a filter",
        "/meeting cancel M-9": "M-9",
        "/meeting cancel M-1 and M-2": "I haven't used “and M-2”",
        "/meeting template": "template",
    }
    for typed, reply in cases.items():
        assert reply in group.chair.type(typed).last.reply, typed
    assert "Only the chair" in group.member.type("/meeting cancel M-1").last.reply


def test_line_about_an_action_can_still_be_a_new_one(group):
    chair = group.chair.type("/action venue is booked").press("New action")
    member = group.member.type("/action scrap the venue")

    assert "venue is booked" in chair.last.reply
    assert "scrap the venue" in member.last.reply


def test_owner_and_deadline_are_read_in_other_words(group):
    chair = group.chair
    cases = {
        "print it before the February meeting": "Tuesday 9 February",
        "print it two weeks before M-1": "no due date",
        "send the list until 31 January": "by 31 January",
        "send our latest March report": "send our latest March report",
        "book the room until 31 January": "book the room until",
        f"Draft the foreword, {chair.name}, by Friday": f"<@{chair.account}>",
        f"Invite {group.editor.name}, {chair.name}": "unassigned",
    }
    for task, reply in cases.items():
        assert reply in chair.type(f"/action {task}").last.reply, task


def test_unassigned_action_is_taken_in_one_press(group):
    member = group.member.type("/action call the lab by Friday").press("Assign to me")

    assert "call the lab" in member.type("/action mine").last.reply


def test_named_role_is_preselected(group):
    chair = group.chair.type(f"/sig make {group.member.name} editor").press("Yes")

    assert read_values(chair.client.view)["role"] == "editor"


def test_name_and_address_fill_in_the_invitation(group):
    chair = group.chair.type("/sig add Ada Example ada@example.org")

    values = read_values(chair.client.view)
    assert (values["name"], values["email"]) == ("Ada Example", "ada@example.org")


def test_invitation_says_how_to_add_someone_without_a_cluster(group):
    chair = group.chair.type("/sig add Ingrid Solberg ingrid@fjordhavn.example")

    assert read_values(chair.client.view)["name"] == "Ingrid Solberg"
    assert "/meeting guests" in str(chair.client.view)


def test_guest_form_has_the_typed_name_and_address(group):
    chair = group.chair.type("/meeting guests Ada Example ada@example.org")

    values = read_values(chair.client.view)
    assert (values["name"], values["email"]) == ("Ada Example", "ada@example.org")


def test_extension_of_anothers_action_counts_from_its_due_date(group):
    group.member.type("/action I will update the website by 10 December").press(
        "Save.*"
    )

    assert "17 December" in group.chair.say("one more week for the website").last.reply


def test_comment_after_the_sections_name_fills_in_the_form(group):
    cases = {
        "on the introduction": "",
        "introduction: mention rural regions": "mention rural regions",
        "the introduction should be shorter": "the introduction should be shorter",
    }
    for typed, comment in cases.items():
        view = group.chair.type(f"/whitepaper comment {typed}").client.view
        assert "Introduction" in str(view), typed
        assert (read_values(view)["text"] or "") == comment
        group.chair.close()
    assert (
        "fix my name"
        in group.chair.type("/whitepaper comment please fix my name").last.reply
    )


def test_asking_someone_makes_them_the_owner(group):
    member = group.people[2]
    cases = {
        "Ask the editor to prepare the list by Monday": group.someone("editor"),
        f"Ask {member.name} to send the logo": member,
    }
    for task, owner in cases.items():
        assert f"<@{owner.account}>" in group.chair.type(f"/action {task}").last.reply
    reply = group.chair.type("/action Ask the printer to send a quote").last.reply
    assert "unassigned" in reply


def test_reminding_someone_is_never_read_as_a_snooze(group):
    member = group.people[2]
    group.chair.type(f"/action @{member.handle} send the logo").press("Save.*")

    reply = group.chair.type("/action remind Atlantis about A-2").last.reply

    assert member.account in reply
    assert "Snooze" not in reply
    assert "not sure who" in group.chair.type("/action remind Atlantis").last.reply


def test_practice_command_says_who_has_not_submitted(group):
    chair = group.chair.type("/practice which clusters have not submitted anything?")

    assert "Baltic Health" in chair.last.reply


def test_agenda_item_takes_its_duration_and_presenter(group):
    member = group.member
    for details in (
        f"(15 min, @{member.handle})",
        f"(@{member.handle}, 15 min)",
        f"- @{member.handle}, 15 minutes",
    ):
        view = group.chair.type(f"/meeting agenda add Budget {details}").client.view

        values = read_values(view)
        assert (values["title"], values["minutes"]) == ("Budget", "15"), details
        assert values["person"] == member.account


def test_paper_is_opened_for_comments_until_a_day(group):
    chair = group.chair.type("/whitepaper open for comments until 22 January")

    assert "2027-01-22" in read_values(chair.client.view).values()


def test_list_for_a_name_is_that_clusters(group):
    group.chair.type("/action Baltic Health: send the logo").press("Save.*")

    reply = group.chair.type("/action list for Baltic Health").last.reply

    assert "send the logo" in reply
    assert "book the venue" not in reply


def test_start_is_read_from_a_range_or_a_month(group):
    cases = {
        "Workshop 18 March from 9 to 16h": ("2027-03-18", "09:00"),
        "monthly call on first Tuesday of March at 10am": ("2027-03-02", "10:00"),
    }
    for typed, start in cases.items():
        values = read_values(group.chair.type(f"/meeting schedule {typed}").client.view)
        assert (values["day"], values["time"]) == start


def test_question_about_due_actions_lists_only_those(group):
    group.chair.type("/action I will print the flyer by 20 March").press("Save.*")
    group.chair.type("/action I will call the lab").press("Save.*")

    reply = group.chair.say("what are my actions due before 1 March?").last.reply

    assert "Your actions due by 28 February 2027: 1" in reply
    assert "book the venue" in reply
    assert "I haven't used" not in reply
    reply = group.chair.type("/action mine due soon").last.reply
    assert "I haven't used “due soon”" in reply


def test_poll_takes_its_title_and_times(group):
    for subject in ("Spring workshop", "M-1"):
        chair = group.chair.type(f"/meeting poll {subject} Tue 10:00, Wed 14:00")

        values = read_values(chair.client.view)
        assert subject in (values["title"], values["meeting"])
        assert values["title"] != "M-1"
        assert (values["day_2"], values["time_2"]) == ("2026-11-25", "14:00")
        chair.close()


def test_poll_on_days_alone_takes_its_title(group):
    chair = group.chair.say("poll for the EHDS workshop, 15 or 17 December").press(
        "Yes"
    )

    values = read_values(chair.client.view)
    assert (values["title"], values["day_2"]) == ("EHDS workshop", "2026-12-17")


def test_unconfirmed_member_is_told_why_they_cannot_report(group):
    group.chair.type("/action all clusters to send a company case").press("Save.*")
    newcomer = SlackPerson(group)
    newcomer.type("/practice mine").submit(cluster="Nordic Medtech")

    assert "has confirmed" in newcomer.say("sent our company case today").last.reply


def test_offer_to_take_an_owned_action_shows_it(group):
    reply = group.member.type("/action I can take A-1").last.reply

    assert "book the venue" in reply
    assert "Nothing has been saved yet" not in reply
    task = group.member.type("/action cancel the booking from A-9").last.reply
    assert "Nothing has been saved yet" in task


def test_closing_day_of_a_vote_is_filled_in(group):
    chair = group.chair.say("start a vote on the logo until Friday").press("Yes")

    assert read_values(chair.client.view)["ends_on"] == "2026-11-27"
    assert "voting deadline: " in str(chair.client.view)


def test_vote_with_only_a_closing_day_leaves_the_proposal_empty(group):
    chair = group.chair.say("start a vote until Friday")
    assert "Start a written vote (until Friday)?" in chair.last.reply

    views = [
        chair.press("Yes").client.view,
        chair.type("/decision start a vote until Friday").client.view,
        chair.type("/decision vote closing on Friday").client.view,
    ]

    for values in map(read_values, views):
        assert not values["text"]
        assert (values["kind"], values["ends_on"]) == (
            "written_procedure",
            "2026-11-27",
        )


def test_member_cannot_start_a_poll_or_vote_but_can_propose_it(group):
    member = next(each for each in group.people if each.role == "member")
    chair = f"<@{group.chair.account}>"
    for text in (
        "can we find a date for the site visit, 15 or 17 December?",
        "start a vote on the logo",
    ):
        assert chair in member.say(text).last.reply

        member.press("Propose an item")

        assert read_values(member.client.view)["title"] == text
        member.close()

    group.chair.type("/meeting cancel M-1").submit()
    assert f"Please ask {chair}." in member.say("start a poll").last.reply
    assert not member.offered()


def test_chair_can_close_a_task_for_all_clusters_in_words(group):
    chair = group.chair
    chair.type("/action all clusters to send a letter of support").press("Save.*")
    member = next(each for each in group.people if each.role == "member")
    report = "All letters have arrived, mark them done"

    assert "A-2 to A-4" not in member.say(report).last.reply
    member.press("Yes")
    chair.say(report).press("Yes")

    statuses = group.bot.values("SELECT status FROM action_item ORDER BY number")
    assert statuses == ["open", "done", "done", "done"]


def test_comment_after_a_sections_number_fills_in_the_form(group):
    chair = group.chair.type("/whitepaper comment section 3 mention rural regions")

    assert read_values(chair.client.view)["text"] == "mention rural regions"


def test_message_that_offers_to_take_an_owned_action_shows_it(group):
    reply = group.member.say("I can take action 1").last.reply

    assert "book the venue" in reply
    assert group.chair.account in reply
    assert "can reassign it" in reply


def test_long_request_for_a_vote_fills_in_the_form(group):
    question = "should we invite the universities of our regions as observers?"
    request = f"start a vote: {question} closes on Friday 11 December"

    values = read_values(group.chair.say(request).press("Yes").client.view)

    assert (values["text"], values["ends_on"]) == (question, "2026-12-11")


def test_typed_comment_reaches_the_form_and_can_move_to_another_section(group):
    comment = (
        "we should mention also nurses and hospital IT staff here, as they run "
        "most of the pilots"
    )
    member = group.member.say(f"comment on section 2: {comment}").press("Yes")

    view = member.client.view
    assert read_values(view)["text"] == comment
    assert forms.read_selected_label(view, "section") == "Foreword"
    options = view["blocks"][0]["element"]["options"]
    other = next(o for o in options if o["text"]["text"] == "Introduction")
    assert "Introduction" in member.submit(section=other["value"]).last.reply


def test_bare_request_for_a_vote_opens_an_empty_form(group):
    chair = group.chair.say("start a vote")
    assert "Start a written vote?" in chair.last.reply

    values = read_values(chair.press("Yes").client.view)

    assert not values.get("text")
    assert "ends_on" in values


def test_comment_on_the_whole_paper_asks_for_the_section(group):
    member = group.member.say("comment on the draft: it needs more figures")
    assert "Comment on the white paper?" in member.last.reply

    view = member.press("Yes").client.view

    assert read_values(view)["text"] == "it needs more figures"
    assert not read_values(view).get("section")
    options = view["blocks"][0]["element"]["options"]
    chosen = next(o for o in options if o["text"]["text"] == "Introduction")
    assert "Introduction" in member.submit(section=chosen["value"]).last.reply


def test_pause_that_starts_later_is_offered_from_today(group):
    member = group.member
    paused = "SELECT paused_until FROM person WHERE paused_until IS NOT NULL"

    replies = (
        member.type("/sig pause from 1 July").last.reply,
        member.type("/sig pause 1-15 August").last.reply,
        member.say("pause my reminders from 1 July to 15 August").last.reply,
    )

    assert all("I can't schedule a pause for later" in each for each in replies)
    assert not group.bot.values(paused)
    assert "15 August" in member.press("Pause from today").last.reply
    assert group.bot.values(paused)


def test_request_to_vote_between_two_places_opens_a_survey(group):
    chair = group.chair.say(
        "let the members vote: Brussels or Lyon? Voting closes on 1 December"
    ).press("Yes")

    values = read_values(chair.client.view)
    assert (values["text"], values["until"]) == ("Brussels or Lyon?", "2026-12-01")
    assert "choices" in values


def test_ambiguous_closing_day_is_chosen_in_the_form(group):
    chair = group.chair.say("can we have a ballot on the fee, closing 03/04").press(
        "Yes"
    )

    values = read_values(chair.client.view)
    assert values["text"].lower() == "the fee"
    assert not values["ends_on"]


def test_vote_between_two_places_is_refused_in_the_form(group):
    chair = group.chair.type(
        "/decision written vote whether we launch in Brussels or in Lyon, "
        "voting closes on 1 December"
    )
    values = read_values(chair.client.view)
    assert (values["kind"], values["ends_on"]) == ("written_procedure", "2026-12-01")

    chair.do("submits", chair.client.submit)

    assert "for or against" in chair.client.view_errors["text"]
    assert "Brussels or in Lyon" in read_values(chair.client.view)["text"]
    assert not group.bot.values("SELECT id FROM decision")


def test_request_to_add_a_member_without_slack_fills_in_their_form(group):
    chair = group.chair.say(
        "Please add Henrik Fiktiv from Nordic Care Cluster as a member, he has no "
        "Slack, only email <mailto:henrik@example.org|henrik@example.org>"
    ).press("Yes")

    values = read_values(chair.client.view)
    assert (values["name"], values["email"]) == ("Henrik Fiktiv", "henrik@example.org")
    assert values["new_cluster"] == "Nordic Care Cluster"

    chair.client.options("country", "Sweden")
    chair.client.fill({"country": "SE", "email": Person(group).address})
    chair.do("sends the form", chair.client.submit)

    query = "SELECT country FROM organisation WHERE name = 'Nordic Care Cluster'"
    assert group.bot.values(query) == ["SE"]


def test_cluster_of_a_member_without_slack_is_preselected(group):
    (name, *_) = group.bot.values("SELECT name FROM organisation ORDER BY id")
    (key, *_) = group.bot.values("SELECT key FROM organisation ORDER BY id")

    chair = group.chair.type(f"/sig invite-by-email Jo jo@example.org from {name}")

    values = read_values(chair.client.view)
    assert (values["cluster"], values["new_cluster"] or "") == (key, "")


def test_member_list_leads_to_the_form_for_someone_without_slack(group):
    chair = group.chair.type("/sig members")

    chair.press("Add someone without Slack")

    assert "email" in read_values(chair.client.view)
