"""Requests that are recognised by a few key words. The wordings are model-written."""

import re
from dataclasses import replace
from datetime import date, datetime

import pytest

from bot.domain.common.text import decode_slack
from bot.features.registry import HELP, INTENTS
from bot.intents.catalogue import Catalogue
from bot.intents.context import ClusterMember, Context
from bot.intents.recognition import recognise

from support.meetings.factories_meetings import make_meeting
from support.meetings.meeting_group import make_item

pytestmark = pytest.mark.extended

CATALOGUE = Catalogue(
    INTENTS, {name: {"", "new", *HELP.subcommands(name)} for name in HELP.commands}
)
CONTEXT = Context(
    today=date(2027, 1, 7),
    upcoming=[
        replace(make_meeting(datetime(2027, month, 9, 10), number=month), series_id=1)  # noqa: DTZ001 - wall time
        for month in (2, 3, 8)
    ],
)
SERIES = "/meeting reminders"
ADDRESS = "ingrid@fjordport.example"
LINK = f"<https://teams.example/l/19%3ameeting_{'Ab3' * 100}%40thread.v2/0?p=1>"


def offered(text):
    return [
        each.invocation.line for each in recognise(text, CATALOGUE, CONTEXT).choices
    ]


@pytest.mark.parametrize(
    "text",
    [
        "We'll have a summer break, no meetings in July and August.",
        "Summer break in August",
        "We are taking a break from July to September",
        "There won't be any meetings in July and August, everyone is on holiday",
        "Let's not meet in July",
        "I'd like to suspend the monthly meetings",
        "No calls over the summer",
        "Please put the series on hold until 1 October",
        "The group takes a Christmas break in December",
        "Because of the holidays we won’t meet in July or August.",
        "can we have a summer break?",
        "We don't have meetings in July",
        "We will skip July and August",
    ],
)
def test_break_opens_the_series(text):
    (line,) = offered(text)

    assert line.partition(" skip ")[0] == SERIES


@pytest.mark.parametrize(
    "text",
    [
        "We wish you all a relaxing summer break!",
        "I'm on summer break in August",
        "I'll skip the meetings in July and August",
        "no meetings for me in July and August",
        "Anna is on a break in July and August",
        "Anna will skip the July and August meetings",
        "We can't attend the meetings in July and August",
        "pause from July to September",
        "pause the meeting reminders in July and August",
        "Is there a summer break in August?",
        "why are there no meetings in July and August",
        "don't cancel the meetings in July and August",
        "no summer break in August this year",
        "add a break to the agenda of the March meeting",
        "cancel the meeting in February, we may meet later",
        "cancel the meetings on 9 February and 9 March",
        "Record the decision: no meetings in July and August",
        "send the report before the summer break in July",
        "move the February meeting to March, no meeting room is free",
    ],
)
def test_absence_or_other_subject_is_no_break(text):
    assert SERIES not in offered(text)


@pytest.mark.parametrize(
    "closing",
    [
        ", closing next Friday",
        " closing next Friday",
        ", ending next Friday",
        ", closing next Friday at noon",
        ", deadline next Friday 17:00",
        ". Voting closes next Friday.",
        " (closes Thursday)",
        ", closing 03/04",
    ],
)
def test_unclear_closing_day_is_left_for_the_form(closing):
    text = f"can we have a ballot on a 50 euro fee{closing}"

    (choice,) = recognise(text, CATALOGUE, CONTEXT).choices

    assert choice.label == "Start a written vote on “a 50 euro fee”"


@pytest.mark.parametrize(
    "text",
    [
        "add Ingrid Solheim {} as a member, she only uses email",
        "invite Ingrid Solheim ({}), she isn't on Slack",
        "Ingrid Solheim doesn't use Slack, please add her: {}",
        "New member: Ingrid Solheim, {}, email only",
        "Please add our new member Ingrid Solheim, {}",
        "Can you invite Ingrid Solheim by e-mail? Her address is {}",
        "Register Ingrid Solheim from Fjord Port as email member, {}",
        "Add a member from Fjord Port: Ingrid Solheim {}",
        "I'd like to add {} (Ingrid Solheim) to the group",
        "add ingrid solheim {} as a member",
        "Ingrid Solheim ({}) of Fjord Port wants to get our things by email only",
        "Add Dr. Ingrid Solheim as a member, {}, she will come to the next meeting",
    ],
)
@pytest.mark.parametrize("address", [ADDRESS, f"<mailto:{ADDRESS}|{ADDRESS}>"])
def test_member_on_email_is_added_with_name_and_address(text, address):
    first, *_ = offered(text.format(address))

    cluster = " from fjord port" if "Fjord Port" in text else ""
    assert first.lower() == f"/sig invite-by-email ingrid solheim {ADDRESS}{cluster}"


@pytest.mark.parametrize(
    "text",
    [
        "how do I add a member who only uses email?",
        "I want to add an email-only member",
        "invite a representative by email",
    ],
)
def test_member_on_email_can_be_added_without_an_address(text):
    assert offered(text)[0] == "/sig invite-by-email"


@pytest.mark.parametrize(
    "text",
    [
        "add the email of a member to the minutes",
        "invite Ada to the next meeting by email, {}",
        "add Ada as a guest, she only uses email: {}",
        "add an action: email {} about the member list",
        "add my email address {}",
        "invite a member of parliament, {}",
        "don't add {} as a member",
        "did you add {} as a member?",
        "remove the member {}",
        "add to the agenda: new member {}",
        "remind me to invite {} by email",
        "Anna will invite {} as a member by Friday",
    ],
)
def test_other_request_with_an_address_adds_no_member(text):
    assert "invite-by-email" not in str(offered(text.format(ADDRESS)))


@pytest.mark.parametrize(
    ("text", "question"),
    [
        ("let the members vote: {}", "study trip in June or in September?"),
        ("let the members vote: {}", "study trip in June or in September"),
        ("vote: {}", "Ghent, Porto or Lyon?"),
        ("I want the clusters to vote on {}", "the title: Beyond pilots or Fair deals"),
        ("We'd like everyone to vote on {}", "the blue or the green logo"),
        ("The members should vote on {}", "the blue or the green logo"),
        ("Can we have a vote {}", "where to hold the fair, Ghent or Lyon?"),
        ("make a poll with two options, {}", "Porto or Munich"),
        ("start a poll on {}", "the blue or the green logo"),
        ("put {} to a vote", "Ghent or Porto"),
        ("let's vote on {}", "which logo we use, blue or green"),
        ("hold a ballot on {}, closing next Friday", "the blue or the green logo"),
    ],
)
def test_vote_between_alternatives_becomes_a_survey(text, question):
    assert offered(text.format(question)) == [f"/sig ask {question}"]


@pytest.mark.parametrize(
    "text",
    [
        "start a vote on whether or not we raise the fee",
        "start a vote: members may pay by card or transfer",
        "start a vote on the fee, yes or no?",
        "We decided that members pay by card or transfer",
    ],
)
def test_proposal_may_contain_or(text):
    assert offered(text)[0].startswith("/decision ")


@pytest.mark.parametrize(
    "text",
    [
        "We decided yesterday that {}.",
        "We decided yesterday {}.",
        "We agreed last week that {}",
        "we've decided that {}",
        "We all agreed that {}",
        "On 5 January we decided that {}",
        "The board decided at its last meeting that {}",
        "We decided unanimously on Tuesday that {}",
        "Please record that {}",
        "We decided today that {}, please record this",
    ],
)
def test_stated_decision_keeps_every_word(text):
    decision = "all our documents will be in English only"

    assert offered(text.format(decision))[0] == f"/decision {decision}"


@pytest.mark.parametrize("verb", ["agreed on", "decided to adopt"])
def test_relative_clause_is_not_the_decision(verb):
    assert "the logo" in offered(f"We {verb} the logo that Anna proposed")[0]


@pytest.mark.parametrize(
    ("text", "months"),
    [
        ("we take a summer break, no meetings in July and August", " skip July August"),
        ("Summer break in August", " skip August"),
        ("We are taking a break from July to September", ""),
        (
            "Summer break in July and August, we are back in September",
            " skip July August",
        ),
        ("Summer break in July, and maybe also August", ""),
        ("Please put the series on hold until 1 October", ""),
    ],
)
def test_break_has_its_months_only_if_they_are_listed(text, months):
    assert offered(text) == [SERIES + months]


def test_vote_if_is_a_vote_whether():
    place = "the workshop is in Porto or in Munich"

    assert offered(f"let the members vote if {place}") == [f"/sig ask whether {place}"]
    assert offered("let the members vote if we raise the fee") == [
        "/decision written vote we raise the fee"
    ]
    assert "/decision written" not in str(offered("Can we vote if there is no quorum?"))


def test_bare_request_for_a_vote_is_understood():
    text = "vote: autumn workshop in Porto or Munich?"

    assert recognise(text, CATALOGUE, CONTEXT).is_sure


@pytest.mark.parametrize(
    "options",
    ["Tuesday or Thursday", "morning or afternoon", "a meeting in Riga or Lyon"],
)
def test_poll_on_times_is_no_survey(options):
    assert "/sig ask" not in str(offered(f"start a poll on {options}"))


@pytest.mark.parametrize(
    ("text", "is_choice"),
    [
        ("my cluster is Cluster Habitat from Portugal", True),
        ("how do I change my cluster?", True),
        ("I skipped the cluster question. can you put me in Cold Chain?", True),
        ("put me in the agenda", False),
        ("my cluster is late with the survey", False),
        ("change my cluster's website", False),
    ],
)
def test_member_can_ask_to_choose_their_cluster(text, is_choice):
    assert ("/sig members cluster" in offered(text)) is is_choice


def test_putting_someone_in_a_cluster_adds_no_cluster():
    assert offered("Please put Eva in the Cold Chain cluster") == [
        "/sig members change"
    ]


@pytest.mark.parametrize(
    "text",
    [
        "withdraw the vote",
        "cancel the vote on Lyon",
        "Can you please stop the written vote?",
        "I want to close the ballot",
    ],
)
def test_ending_a_vote_lists_the_decisions(text):
    assert offered(text) == ["/decision list"]


def test_vote_may_be_a_date_poll_while_one_is_open():
    found = recognise("close the vote", CATALOGUE, replace(CONTEXT, current_polls=[1]))

    lines = [each.invocation.line for each in found.choices]
    assert lines == ["/decision list", "/meeting poll 1"]
    assert not found.is_sure


@pytest.mark.parametrize(
    "text",
    [
        "draft the white paper",
        "Draft the whitepaper please",
        "can you draft our paper?",
        "please draft the white paper now",
    ],
)
def test_drafting_the_paper_is_understood(text):
    assert offered(text) == ["/whitepaper draft"]


@pytest.mark.parametrize(
    "text",
    [
        "from now on we meet on the third Thursday at 14:00",
        "we meet on Thursdays from now on",
        "change the schedule",
        "Tuesdays don't work any more, from now on we meet on Thursdays, same time",
        "Can you change the meeting schedule?",
        "let's move the monthly meeting to Thursdays",
        "change the monthly meeting to the third Thursday",
        "move all meetings to 14:00",
    ],
)
def test_lasting_change_opens_the_series(text):
    assert [line.partition(" meet ")[0] for line in offered(text)] == [SERIES]


@pytest.mark.parametrize(
    "text",
    [
        "move the monthly meeting to 16 February",
        "move the monthly meeting to Thursday",
        "from now on I can't come to the meetings on Tuesdays",
        "Record the decision: from now on we meet on Thursdays",
        "did we change the schedule?",
        "change the schedule of the survey",
    ],
)
def test_single_change_or_remark_opens_no_series(text):
    assert not any(line.startswith(SERIES) for line in offered(text))


@pytest.mark.parametrize(
    ("text", "line"),
    [
        ("I moved to another cluster, I'm now with Cold Chain", "/sig members cluster"),
        ("I have switched to a different cluster", "/sig members cluster"),
        ("how do I add my cluster?", "/sig members cluster"),
        ("Eva moved to another cluster, now Cold Chain", "/sig members change"),
        ("I want to change my cluster to Cold Chain", "/sig members cluster"),
        ("I changed jobs, I'm now with Cold Chain", "/sig members cluster"),
        ("change cluster", "/sig members cluster"),
        ("Eva Berg has changed clusters", "/sig members change"),
    ],
)
def test_move_to_another_cluster_is_no_leaving(text, line):
    assert offered(text) == [line]


@pytest.mark.parametrize("opening", ["can we do a quick poll", "let's have a poll on"])
def test_poll_on_a_place_is_a_survey(opening):
    question = "where to hold the spring workshop? Ghent, Porto or online"

    assert offered(f"{opening} {question}") == [f"/sig ask {question}"]


@pytest.mark.parametrize(
    ("opening", "question"),
    [
        ("can we ask the clusters", "where to hold the workshop: Florence or Galway"),
        ("ask all clusters about", "the summer workshop: who can host it"),
    ],
)
def test_survey_keeps_the_words_before_a_colon(opening, question):
    assert offered(f"{opening} {question}?") == [f"/sig ask {question}"]


@pytest.mark.parametrize(
    "name",
    [
        "Health Valley Netherlands",
        "Baltic Health",
        "Baltic Health, Estonia",
        "Nordic Care Hub, Norway",
    ],
)
def test_new_cluster_keeps_its_whole_name(name):
    assert offered(f"add a new cluster {name}") == [f"/sig clusters add {name}"]


@pytest.mark.parametrize(
    "text",
    [
        "Please add a new cluster Baltic Health, thanks",
        "Please add a new Cluster Baltic Health",
    ],
)
def test_words_around_a_new_cluster_are_not_its_name(text):
    assert offered(text) == ["/sig clusters add Baltic Health"]


@pytest.mark.parametrize(
    ("text", "details"),
    [
        ("Schedule a meeting on 9 March at 14:00 on Teams", ""),
        ("Schedule a meeting via Zoom on 9 March at 14:00", ""),
        ("Schedule a Teams meeting on 9 March at 14:00", ""),
        ("Schedule a meeting on 9 March at 14:00 on Google Meet", ""),
        (
            "Schedule a meeting on 9 March at 14:00 about Zoom calls",
            " about Zoom calls",
        ),
        (f"Schedule a meeting {LINK} on 9 March at 14:00", f" {LINK}"),
        (f"Schedule a meeting on 9 March at 14:00 {LINK[:-1]}{'x' * 1200}>", ""),
        (f"Schedule a meeting on 9 March at 14:00 on MS Teams {LINK}", f" {LINK}"),
        (f"Schedule a meeting on 9 March at 14:00, link {LINK}", f" {LINK}"),
        (
            f"Schedule a meeting on 9 March at 14:00 about the budget {LINK}",
            f" about the budget {LINK}",
        ),
    ],
)
def test_new_meeting_keeps_its_link_and_is_not_named_after_the_platform(text, details):
    assert offered(text) == [f"/meeting schedule 9 March 2027 14:00{details}"]


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("Invite {} to the March meeting", ""),
        ("invite Dr Ada Example ({}) as a guest speaker in March", "Ada Example "),
        ("Ada Example will join us as a guest, her email is {}", "Ada Example "),
    ],
)
@pytest.mark.parametrize("address", [ADDRESS, f"<mailto:{ADDRESS}|{ADDRESS}>"])
def test_guest_is_invited_with_name_and_address(text, name, address):
    assert offered(text.format(address)) == [f"/meeting guests {name}{ADDRESS}"]


@pytest.mark.parametrize(
    "text",
    [
        "I can't come to the meeting, write to {} instead",
        "Bruno to invite {} as a speaker by Friday",
        "don't invite {} to the meeting",
        "add my email address {} to the meeting",
    ],
)
def test_other_request_with_an_address_invites_no_guest(text):
    assert "/meeting guests " not in str(offered(text.format(ADDRESS)))


@pytest.mark.parametrize("address", [ADDRESS, f"<mailto:{ADDRESS}|{ADDRESS}>"])
def test_task_keeps_an_email_address_whole(address):
    task = f"Bruno to email {address} by Friday"

    assert offered(f"Remind {task}") == [f"/action {task}"]


@pytest.mark.parametrize(
    ("text", "arguments"),
    [
        ("Agenda for March: budget, survey, AOB", "M-3 budget, survey, AOB"),
        ("add to the agenda: survey launch, 20 min", "M-2 survey launch, 20 min"),
        ("add to the agenda: the budget for the March meeting", "M-3 the budget"),
    ],
)
def test_topic_after_a_colon_is_kept_whole(text, arguments):
    assert offered(text) == [f"/meeting agenda {arguments}"]


@pytest.mark.parametrize(
    ("frame", "text"),
    [
        ("Remind me to {}", "call Piet, Jo and Anna about the budget"),
        ("remind {}", "Anna, Bruno and Clara to review the draft by Friday"),
        ("add an action: {}", "Bruno checks the figures (section 3)"),
        ("Add a to-do for {}", "David, he should check the venue, it has no lift"),
        ("{}. Can you track that?", "Clara needs to send us the photos by Friday"),
        ("Can we discuss {} at the next meeting?", "funding, staffing and the website"),
        ("put {} on the agenda, 20 minutes and Clara presents", "staffing"),
        ("Please add {} to the March agenda", "staffing"),
        ("{}, please record that", "We have not agreed to raise the fee"),
        ("{}, record the decision", "Everyone except Norway agreed to raise the fee"),
        ("{}. Record that", "If the ministry pays, we agreed to print 500 copies"),
        ("Please record that {}", "the members never agreed to a fee"),
        ("add an action: {}", "Anna to write the intro, put it on the website"),
        ("For the March meeting, add {}, 15 min", "a presentation by Eva on telecare"),
        ("I'd like to add a topic: {}", "waiting lists, and what triage can do"),
        ("Can we discuss {} on 9 March?", "waiting lists"),
        ("Can we discuss {} on 9.3.", "waiting lists"),
        ("I propose that {}", "regions should share one helpdesk, not build their own"),
        ("Schedule a meeting on 9 March at 14:00 about {}", "budget, staff and rooms"),
        ("note that the group decided {}", "not to charge a fee"),
        ("We decided by email to {}, record that", "postpone the survey until May"),
        ("Record the decision to {}", "invite Norway, Iceland and Malta as observers"),
        ("{}. Please record this decision", "The members approved the new budget"),
        ("Please put to a vote that {}", "we admit Silesia, Poland, as a full member"),
        ("Create a task to {}", "find a sponsor for the remaining 4,500"),
        ("Recommendation: {}", "Regions should pay for monitoring, not only video"),
        ("rename the white paper to {}", "Small providers, big steps"),
        ("Change the title of the paper to {} please", "Care goes digital: a guide"),
        ("Ask the clusters {}", "how they share cases of fraud with the police"),
    ],
)
def test_text_in_a_request_is_kept_whole(frame, text):
    choice, *_ = recognise(frame.format(text), CATALOGUE, CONTEXT).choices

    assert f"“{text}”" in choice.label.replace("“me: ", "“")


@pytest.mark.parametrize(
    ("request_", "theme"),
    [
        ("send a good practice on cybersecurity", "cybersecurity"),
        ("share a practice", "what works well in your region"),
    ],
)
def test_call_for_practices_is_no_question(request_, theme):
    (line,) = offered(f"Ask everyone to {request_} by 15 April")

    assert line == f"/sig ask practices about {theme} by 15 April"


@pytest.mark.parametrize(
    ("text", "meeting"),
    [
        ("who is coming next time?", "M-2"),
        ("Who's joining the call in March", "M-3"),
        ("who hasn't replied for the next meeting?", "M-2"),
    ],
)
def test_question_about_replies_is_answered_at_once(text, meeting):
    assert recognise(text, CATALOGUE, CONTEXT).is_sure
    assert offered(text) == [f"/meeting rsvp {meeting}"]


def test_question_about_a_poll_is_not_about_replies():
    assert "rsvp" not in offered("who hasn't answered the meeting poll?")[0]


@pytest.mark.parametrize(
    ("text", "command"),
    [
        (
            "pls move next meeting one week later",
            "/meeting move M-2 to 16 February 2027 10:00",
        ),
        (
            "My colleague Rita will attend for me in March",
            "/meeting rsvp M-3 substitute",
        ),
        (
            "I cannot come in March, my colleague Rita will come",
            "/meeting rsvp M-3 substitute",
        ),
        (
            "I cannot come in March, my colleague will not either",
            "/meeting rsvp M-3 no",
        ),
        ("send me the last minutes as PDF", "/meeting minutes"),
        ("remind the others about the practices", "/sig pending practices"),
        ("did everyone reply?", "/sig pending"),
        ("I want to edit the paper in Word", "/whitepaper export docx"),
        (
            "send the draft to the members for comments until 30 March",
            "/whitepaper circulate until 30 March",
        ),
    ],
)
def test_ordinary_request_from_someone_with_open_actions(text, command):
    actions = {"A-4": "Submit one good practice", "A-5": "Review the draft"}
    context = replace(CONTEXT, own_actions=actions)

    recognition = recognise(text, CATALOGUE, context)

    assert recognition.is_sure
    assert recognition.choices[0].invocation.line == command


@pytest.mark.parametrize(
    ("text", "command"),
    [
        ("new action", "/action"),
        ("I want to add an action", "/action"),
        ("can you add a task?", "/action"),
        ("record a decision", "/decision"),
        ("new vote", "/decision written vote"),
        ("new survey", "/sig ask"),
        ("add an agenda item", "/meeting agenda"),
        ("add a section please", "/whitepaper outline"),
    ],
)
def test_request_for_something_new_needs_no_text(text, command):
    assert offered(text) == [command]


def test_more_time_for_the_practice_is_about_the_action_to_submit_one():
    context = replace(CONTEXT, own_actions={"A-4": "Submit one good practice"})
    text = "I need more time for practice, until 30 April"

    (choice,) = recognise(text, CATALOGUE, context).choices

    assert choice.invocation.line == "/action due A-4 30 April 2027"


def test_list_without_an_end_is_read_without_backtracking():
    (line,) = offered("Remind me to call Piet" + ", a b" * 50)

    assert line.startswith("/action me: call Piet, a b")


def test_question_about_new_members_is_not_about_replies():
    assert offered("who is joining the SIG?") == ["/sig members"]


OTHERS_ACTIONS = {
    "A-1": "Find a keynote speaker",
    "A-2": "Cut the survey to 10 questions",
    "A-3": "Share one good practice",
    "A-4": "Book the venue",
}
CHAIR = replace(
    CONTEXT,
    managed_actions=OTHERS_ACTIONS,
    due_dates=dict.fromkeys(OTHERS_ACTIONS, date(2027, 1, 29)),
    past=[make_meeting(datetime(2026, 11, 9, 10), number=1)],  # noqa: DTZ001 - wall time
    names=lambda: {"UBRUNO": "Bruno Exemplo", "UCLARA": "Clara Muster"},
)


@pytest.mark.parametrize(
    ("text", "command"),
    [
        ("Filip found a keynote speaker", "/action done A-1"),
        ("the survey is cut to 10 questions now", "/action done A-2"),
        ("push the practices deadline to 31 March", "/action due A-3 31 March 2027"),
        ("give Clara one more week for the venue", "/action due A-4 5 February 2027"),
        ("the keynote is no longer needed", "/action cancel A-1"),
        ("can David take the venue?", "/action assign A-4 David"),
        ("what is open for Bruno?", "/action list <@UBRUNO>"),
        ("What's still on Clara's list?", "/action list <@UCLARA>"),
        ("which clusters came in November?", "/meeting attendance M-1"),
        (
            "move the March meeting to the week after",
            "/meeting move M-3 to 16 March 2027 10:00",
        ),
        (
            "move the next meeting to the following day, at 15:00",
            "/meeting move M-2 to 10 February 2027 15:00",
        ),
        (
            "move the March meeting to the week before",
            "/meeting move M-3 to 2 March 2027 10:00",
        ),
        ("the venue is late, remind him", "/action remind about the venue"),
        ("add David to the survey task", "/action show A-2"),
        ("rename the keynote task to Find two speakers", "/action show A-1"),
        ("I can come after all", "/meeting rsvp M-2 yes"),
        ("we have no practice to share", "/sig ask list"),
        (
            "ask Bruno to add the cost to his paper",
            "/action ask Bruno to add the cost to his paper",
        ),
        ("move the March meeting to April", "/meeting move M-3"),
        ("next meeting is in Ghent", "/meeting move M-2 in Ghent"),
        (
            "The March meeting will be in person in Ghent, at our office, Quay 82.",
            "/meeting move M-3 in Ghent, at our office, Quay 82",
        ),
        ("the March meeting will be online", "/meeting move M-3 online"),
        (
            "add a workshop in Aarhus on 16 June 9:00-16:00",
            "/meeting schedule in Aarhus, 16 June 2027 9:00-16:00 about Workshop",
        ),
        (
            "Ask the members who can host the June meeting, and when",
            "/sig ask who can host the June meeting, and when",
        ),
        (
            "Clara will write the introduction",
            "/action Clara will write the introduction",
        ),
        (
            "Bruno should write the outlook section",
            "/action Bruno should write the outlook section",
        ),
        (
            "All clusters to send their figures by 29 January",
            "/action All clusters to send their figures by 29 January",
        ),
    ],
)
def test_ordinary_request_from_the_chair(text, command):
    recognition = recognise(text, CATALOGUE, CHAIR)

    assert recognition.is_sure
    assert recognition.choices[0].invocation.line == command


@pytest.mark.parametrize(
    "text",
    [
        "the keynote speaker paid for the dinner",
        "Filip has not found a keynote speaker",
        "we did a good practice on telecare",
        "Ask the clusters to rate the venue until 5 March",
        "Bruno to pay the venue until 5 March",
        "Bruno will pay the venue by 5 March",
        "extend the comments deadline to 5 March",
    ],
)
def test_mention_of_someone_elses_action_does_not_change_it(text):
    choices = recognise(text, CATALOGUE, CHAIR).choices

    assert not [each for each in choices if re.match(r"\w+ A-", each.invocation.about)]


@pytest.mark.parametrize(
    "text",
    [
        "the next meeting is in March",
        "the next meeting is in two weeks",
        "the next meeting is in English",
        "the next meeting is in Teams",
        "the next meeting is in Ghent?",
    ],
)
def test_meeting_keeps_its_place_unless_a_new_one_is_stated(text):
    assert not [line for line in offered(text) if re.search(r"move M-\d in ", line)]


@pytest.mark.parametrize("subject", ["EHDS", "the budget item", "the venue"])
def test_moving_something_to_another_meeting_moves_no_meeting(subject):
    text = f"move {subject} to the March meeting"

    choices = recognise(text, CATALOGUE, CHAIR).choices

    assert not [each for each in choices if "/meeting move" in each.invocation.line]


def test_verb_alone_names_no_action():
    text = "David cannot find a hotel, it's blocked"

    choices = recognise(text, CATALOGUE, CHAIR).choices

    assert not [each for each in choices if "A-1" in each.invocation.line]


def test_first_hour_is_no_date():
    (choice,) = recognise("I'll only join for the first hour", CATALOGUE, CHAIR).choices

    assert not choice.unmatched


@pytest.mark.parametrize(
    ("text", "line"),
    [
        ("Rita will attend on 9 March", "/meeting rsvp M-3"),
        ("Rita can't come on 9 March", "/meeting rsvp M-3"),
        ("Rita and I will attend on 9 March", "/meeting rsvp M-3 yes"),
    ],
)
def test_news_of_an_email_member_is_not_the_senders_reply(text, line):
    rita = ClusterMember("", "Rita Exemplo", "Lisboa Bio")
    context = replace(CONTEXT, members=lambda: [rita])

    assert recognise(text, CATALOGUE, context).choices[0].invocation.line == line


@pytest.mark.parametrize(
    ("text", "line"),
    [
        ("the meeting on 9 March ends at 11:00", "/meeting move M-3 to 10:00-11:00"),
        ("the next meeting will finish at 11.30", "/meeting move M-2 to 10:00-11:30"),
        ("M-3 starts at 9:30 and ends at 11:00", "/meeting move M-3 to 9:30-11:00"),
        ("Tuesday's meeting ends at 11:00", "/meeting move M-2 to 10:00-11:00"),
        ("M-3 ends at 1pm", "/meeting move M-3 to 10:00-1pm"),
    ],
)
def test_new_end_changes_the_meeting(text, line):
    assert offered(text) == [line]


@pytest.mark.parametrize("verb", ["move", "postpone", "Please push"])
def test_topic_for_a_later_meeting_leads_to_its_agenda(verb):
    first, second, third = CONTEXT.upcoming
    second = replace(second, agenda=(make_item(1, 1, title="NIS2 deadlines"),))
    context = replace(CONTEXT, upcoming=[first, second, third])

    found = recognise(f"{verb} NIS2 to the August meeting", CATALOGUE, context)

    assert [each.invocation.line for each in found.choices] == ["/meeting agenda M-3"]
    assert "“NIS2 deadlines”" in found.choices[0].label


@pytest.mark.parametrize(
    ("text", "command"),
    [
        ("Clara is on maternity leave until June", "/sig members"),
        ("I am on maternity leave until June", "/sig pause until 1 June 2027"),
    ],
)
def test_only_the_senders_own_absence_pauses_their_reminders(text, command):
    assert recognise(text, CATALOGUE, CHAIR).choices[0].invocation.line == command


@pytest.mark.parametrize(
    ("text", "change"),
    [
        ("extend the next meeting by 30 minutes", "90 min"),
        ("make the next meeting 30 minutes longer", "90 min"),
        ("add 30 minutes to the next meeting", "90 min"),
        ("shorten the next meeting by 15 minutes", "45 min"),
        ("the next meeting will be half an hour shorter", "30 min"),
        ("extend the next meeting to 2 hours", "120 min"),
        ("the next meeting needs 2 hours", "120 min"),
        ("the next meeting starts at 9 and ends at 11", "9:00-11:00"),
        ("the next meeting is from 2 to 3.30", "14:00-15:30"),
        ("move the next meeting from 10 to 11", "11:00"),
        ("move the next meeting by 30 minutes", "9 February 2027 10:30"),
        ("make the next meeting 30 minutes later", "9 February 2027 10:30"),
    ],
)
def test_new_length_is_told_from_a_new_start(text, change):
    assert offered(text) == [f"/meeting move M-2 to {change}"]


def test_meeting_is_not_shortened_to_nothing():
    assert offered("shorten the next meeting by 2 hours") == ["/meeting move M-2"]


@pytest.mark.parametrize(
    ("text", "line"),
    [
        ("I come in February but not in March", "/meeting list"),
        ("Please add our cluster, it is called North Bay", "/sig members cluster"),
        ("The venue is booked. Can you note this?", "/action done A-3"),
        ("remind everyone to send their practices", "/sig pending practices"),
        ("I'd like to see the draft of the white paper", "/whitepaper export pdf"),
        ("show me the white paper", "/whitepaper export pdf"),
        ("Piet has left, please remove him", "/sig members remove <@UPIET>"),
        (
            "Remove Clara from the group, Piet will replace her",
            "/sig members remove <@UCLARA>",
        ),
        ("Remove Rita from the group, Clara asked me to", "/sig members"),
        ("How do I add a practice?", "/practice new"),
        ("We want to withdraw our practice", "/practice mine"),
        ("Our practice should not be public", "/practice mine"),
        ("Please send the minutes to everyone", "/meeting minutes"),
        ("Who's responsible for the venue?", "/action show A-3"),
        ("take Clara off the survey", "/action show A-2"),
        ("we need 2 hours in March", "/meeting move M-3 to 120 min"),
        (
            "Send the draft to everyone for comments, deadline 30 April",
            "/whitepaper circulate until 30 April",
        ),
        (
            "Can Clara present her project in March? 20 minutes",
            "/meeting agenda M-3 Clara to present her project, 20 min",
        ),
        ("How do I start a survey?", "/sig ask"),
        ("how can I create an action?", "/action"),
        ("I have to finish the survey", "/action show A-2"),
        ("Draft the white paper and send me the PDF", "/whitepaper draft"),
        (
            "Move the March meeting to 16 March. Half of us are away on 9 March.",
            "/meeting move M-3 to 16 March 2027",
        ),
        (
            "Add an action for Clara and Piet to write the foreword",
            "/action Clara and Piet to write the foreword",
        ),
        (
            "Put the venue, the survey and the keynote speaker on the agenda",
            "/meeting agenda M-2 the venue, the survey and the keynote speaker",
        ),
        (
            "Start a poll for 3 March, 4 March and 5 March",
            "/meeting poll new 3 March 2027; 4 March 2027; 5 March 2027",
        ),
    ],
)
def test_list_name_or_remark_does_not_mislead(text, line):
    actions = {
        "A-1": "Find a keynote speaker",
        "A-2": "Cut the survey to 10 questions",
        "A-3": "Book the venue",
    }
    context = replace(
        CONTEXT,
        own_actions=actions,
        managed_actions=actions,
        names=lambda: {"UCLARA": "Clara Muster", "UPIET": "Piet Example"},
    )

    (choice,) = recognise(text, CATALOGUE, context).choices

    assert choice.invocation.line == line


OWNER = replace(
    CONTEXT,
    own_actions={"A-1": "Draft the survey", "A-2": "Book the venue"},
    due_dates={"A-1": date(2027, 1, 20), "A-2": date(2027, 2, 5)},
)


@pytest.mark.parametrize(
    ("text", "command"),
    [
        ("No, the survey is done", "done A-1"),
        ("I need more time for all my actions", "due A-1, A-2"),
        ("Please extend all my tasks until 1 March", "due A-1, A-2 1 March 2027"),
        ("I need two more weeks for both my tasks", "due A-1, A-2 19 February 2027"),
        ("Postpone A-1 and A-2 by two weeks", "due A-1, A-2 19 February 2027"),
        ("Postpone A-1 by two weeks", "due A-1 3 February 2027"),
        ("Show all my actions", "mine"),
    ],
)
def test_request_about_own_actions(text, command):
    choice = recognise(text, CATALOGUE, OWNER).choices[0]

    assert choice.invocation.line == f"/action {command}"


@pytest.mark.parametrize(
    ("text", "is_own"),
    [
        ("Eva can't come", False),
        ("Emily won't attend the next meeting", False),
        ("Sorry can't come", True),
        ("Unfortunately cannot attend", True),
        ("Eva can't come, and I can't either", True),
    ],
)
def test_absence_of_someone_who_has_not_joined_is_not_the_senders(text, is_own):
    choice = recognise(text, CATALOGUE, CONTEXT).choices[0]

    assert ("not attending" in choice.label) is is_own


COLLEAGUES = replace(
    CONTEXT,
    names=lambda: {"UCLARA": "Clara Muster", "USARKA": "Šárka Vzor"},
    managed_actions={"A-1": "Draft the survey"},
)


@pytest.mark.parametrize(
    ("name", "user"),
    [("Clara", "UCLARA"), ("Clara Muster", "UCLARA"), ("Šárka", "USARKA")],
)
@pytest.mark.parametrize(
    ("text", "command"),
    [
        ("show {name}'s actions", "list <@{user}>"),
        ("what does {name} have to do?", "list <@{user}>"),
        ("ask {name} to check the budget", "ask {name} to check the budget"),
        ("give the survey to {name}", "assign A-1 {name}"),
        ("remind {name}", "remind {name}"),
    ],
)
def test_request_about_a_member_by_any_name(text, command, name, user):
    recognition = recognise(text.format(name=name), CATALOGUE, COLLEAGUES)

    (choice,) = recognition.choices
    assert choice.invocation.line == f"/action {command}".format(name=name, user=user)


def test_choices_name_a_member_who_is_mentioned():
    text = "<@UCLARA> has filled in the form"

    labels = [each.label for each in recognise(text, CATALOGUE, COLLEAGUES).choices]

    assert any("@Clara Muster has" in decode_slack(label) for label in labels)


@pytest.mark.parametrize(
    "text",
    [
        "the survey ends at 17:00",
        "The survey closes on Friday at 17:00",
        "the vote will end on 9 March at 17:00",
        "FYI, the 2027 survey ends at 17:00 today",
        "the poll closes tomorrow at 12:00, please answer",
        "the call for proposals closes on 9 March at 17:00",
        "registration for the meeting closes on Friday at 17:00",
        "the report is due on Friday at 12:00",
        "the consultation runs until Friday 17:00",
        "the link expires at 17:00",
        "The deadline for comments is 9 March at 17:00",
        "deadline 9 March 17:00",
        "die Umfrage endet um 17:00",
        "le sondage se termine à 17:00",
        "la encuesta termina a las 17:00",
        "il sondaggio scade alle 17:00",
        "de enquête sluit om 17:00",
        "ankieta kończy się o 17:00",
    ],
)
def test_deadline_is_no_request_for_a_meeting(text):
    assert not [line for line in offered(text) if line.startswith("/meeting schedule")]


@pytest.mark.parametrize(
    "text",
    [
        "workshop on 9 March, starts at 14:00, ends at 17:00",
        "Kick-off 9 March 14:00 ends 16:00",
        "workshop on 9 March at 14:00 that ends at 17:00",
        "Steering group closed meeting 9 March 14:00",
        "the survey ends on Friday so schedule a meeting on Monday at 10:00",
        "schedule a meeting on 9 March at 14:00 about the deadline",
        "Deadline review on 9 March at 14:00",
        "can we talk on Friday at 10 before the survey closes",
        "the survey ends soon, let's meet on Friday at 10:00",
        "schedule the end of year meeting on 9 December at 14:00",
        "organise une réunion vendredi qui se termine à 17:00",
    ],
)
def test_request_for_a_meeting_may_mention_an_end(text):
    assert offered(text)[0].startswith("/meeting schedule")


@pytest.mark.parametrize("meeting", ["a meeting", "a new meeting", "an extra meeting"])
def test_new_meeting_with_an_end_changes_no_other(meeting):
    lines = offered(f"schedule {meeting} on Friday that ends at 17:00")

    assert lines[0].startswith("/meeting schedule")
