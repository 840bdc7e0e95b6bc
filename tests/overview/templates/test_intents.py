"""Intent recognition: requests in plain words and the commands they become."""

import json
import re
from dataclasses import replace
from datetime import date, datetime

import pytest

from bot.features.registry import HELP, INTENTS
from bot.intents import classification, classifier
from bot.intents import recognition as recogniser
from bot.intents.catalogue import Catalogue
from bot.intents.context import ActionCopy, ClusterName, Context

from support.meetings.factories_meetings import make_meeting
from support.paths import DATA

# Model-written regression sets. All three have guided the training sentences, so they
# no longer measure how unseen requests fare.
REQUESTS = json.loads((DATA / "requests.json").read_text("utf-8"))
ALL_COMMANDS = {name: {"", "new", *HELP.subcommands(name)} for name in HELP.commands}
ALL_COMMANDS["/meeting"].add("template")  # the help doesn't list it
LISTS_BY_TOPIC = {
    "/sig search in:decisions": "/decision list",
    "/sig search in:recommendations": "/whitepaper recommendations",
}
WITH_SLOTS = (
    *("/meeting move", "/meeting poll", "/meeting cancel", "/meeting agenda "),
    *("/whitepaper export", "/whitepaper edit", "/practice new", "/practice search "),
    *("/sig offer", "/action mine", "/action list", "/action done ", "/action "),
)
COMMANDS = {
    "/practice": {"", "mine", "list", "show", "search", "review"},
    "/meeting": {"", "next", "list", "show", "agenda", "poll", "schedule"},
    "/action": {"", "mine", "list", "show", "done"},
    "/decision": {"list", "show"},
    "/sig": {"status", "members"},
    "/whitepaper": {"draft"},
}


def recognise(text, commands, context=None):
    return recogniser.recognise(text, Catalogue(INTENTS, commands), context)


def wanted(text, commands):
    """Return the commands that a request leads to; a single guess is confirmed."""
    recognition = recognise(text, commands)
    invocations = tuple(choice.invocation for choice in recognition.choices)
    if recognition.is_sure or len(invocations) > 1:
        return invocations
    return tuple(each._replace(asks_first=True) for each in invocations)


@pytest.mark.parametrize(
    ("text", "command", "rest"),
    [
        ("P-7", "/practice", "show P-7"),
        ("what about p-007?", "/practice", "show P-7"),
        ("m4", "/meeting", "show M-4"),
        ("A 13", "/action", "show A-13"),
        ("Please show me D-3.", "/decision", "show D-3"),
        ("practices", "/practice", "list"),
        ("Practice", "/practice", "list"),
        ("show me my practices", "/practice", "mine"),
        ("when is the next meeting?", "/meeting", "next"),
        ("Hi! next meeting, please", "/meeting", "next"),
        ("meetings", "/meeting", "list"),
        ("my actions", "/action", "mine"),
        ("Actions", "/action", "mine"),
        ("action list overdue", "/action", "list overdue"),
        ("/practice search wound care", "/practice", "search wound care"),
        ("practices search wound care", "/practice", "search wound care"),
        ("reviews", "/practice", "review"),
        ("status", "/sig", "status"),
        ("help practice", "/practice", "help"),
        ("/meeting help", "/meeting", "help"),
    ],
)
def test_request_is_recognised(text, command, rest):
    (wish,) = wanted(text, COMMANDS)

    assert wish[:2] == (command, rest)


@pytest.mark.parametrize(
    "text",
    [
        "",
        "hello",
        "help",
        "thank you!",
        "R-2",
        "/unheard of",
        "/",
        "P-0",
        "P-1234567890",
        "x" * 5000,
        "\0\u202e",
    ],
)
def test_small_talk_and_noise_give_no_command(text):
    assert wanted(text, COMMANDS) == ()


def without_slots(command):
    """Return a command without its slots, which the labels of this set leave out.

    A list that is narrowed to a topic counts as that list.
    """
    for search, listing in LISTS_BY_TOPIC.items():
        if command.startswith(search):
            return listing
    start = next(
        (prefix for prefix in WITH_SLOTS if command.startswith(prefix)), command
    )
    return command if command in {"/meeting poll list", "/sig offer list"} else start


@pytest.mark.parametrize("cannot", ["can't", "can’t", "cannot", "can not", "Can not"])
def test_cannot_attend_is_recognised_in_any_spelling(cannot):
    (wish,) = wanted(f"I {cannot} come on Monday", ALL_COMMANDS)

    assert wish[:2] == ("/meeting", "rsvp")


@pytest.mark.extended
def test_first_regression_set_accuracy():
    right = offered = wrong = 0
    for request in REQUESTS:
        wishes = wanted(request["said"], ALL_COMMANDS)
        lines = [without_slots(f"{w.command} {w.about}".strip()) for w in wishes]
        right += any(
            without_slots(label) in (lines or ["start"])[:1]
            for label in request["wants"]
        )
        is_offered = any(
            without_slots(label) in (lines or ["start"]) for label in request["wants"]
        )
        offered += is_offered
        # This runs without confirmation, so it has to be right.
        is_shown = len(wishes) == 1 and not wishes[0].asks_first
        wrong += is_shown and not is_offered

    assert right >= 81
    assert offered >= 83
    assert wrong <= 2


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("I can't come on Tuesday", "/meeting rsvp"),
        ("move the call to Thursday 10:00", "/meeting move to Thursday 10:00"),
        ("remind the others", "/meeting remind"),
        ("we have a project on remote monitoring", "/practice new remote monitoring"),
        ("a-13 is done", "/action done A-13"),
        ("put data protection on the agenda", "/meeting agenda data protection"),
        ("remind everybody to send the figures", "/action all: send the figures"),
        (
            "Ask the clusters for practices about home care until 15 January.",
            "/sig ask practices about home care until 15 January",
        ),
        ("frag alle Cluster: wer kommt?", "/sig ask wer kommt"),
    ],
)
def test_change_request_needs_confirmation(text, expected):
    wish, *_ = wanted(text, ALL_COMMANDS)

    assert f"{wish.command} {wish.about}".strip() == expected
    assert wish.asks_first or expected == "/meeting rsvp"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("send me the paper as PDF", ("/whitepaper", "export pdf")),
        ("what do you store about me?", ("/sig", "privacy")),
    ],
)
def test_read_only_request_needs_no_confirmation(text, expected):
    assert wanted(text, ALL_COMMANDS)[0] == (*expected, False)


@pytest.mark.parametrize("word", ["when", "When?", "wann", "wanneer", "¿quién?"])
def test_bare_question_word_only_offers_choices(word):
    recognition = recognise(word, ALL_COMMANDS)

    assert not recognition.is_sure
    assert not [c for c in recognition.choices if "search" in c.invocation.line]


def test_model_is_trained_on_current_sentences():
    assert classifier.model().source == classifier.source_hash(), "run `make intents`"


def meeting_on(number, *day):
    return make_meeting(datetime(*day, 14), number=number)  # noqa: DTZ001 - wall time


CONTEXT = Context(
    today=date(2026, 12, 26),
    upcoming=[
        meeting_on(5, 2027, 1, 12),
        meeting_on(6, 2027, 2, 9),
        meeting_on(7, 2027, 3, 9),
    ],
    past=[
        meeting_on(4, 2026, 12, 8),
        meeting_on(3, 2026, 11, 10),
        replace(meeting_on(2, 2026, 10, 13), title="Kick-off: objectives"),
    ],
    cancelled=[meeting_on(8, 2027, 4, 13)],
    clusters=[
        ClusterName("DanHealth", "DK"),
        ClusterName("LitBio", "LT"),
        ClusterName("Health cluster, Región de Murcia", "ES"),
    ],
    due_dates={"A-23": date(2027, 1, 10)},
    own_actions={
        "A-7": "Prepare an overview of reimbursement rules",
        "A-8": "Invite speakers for the spring workshop",
    },
    managed_actions={"A-9": "Send the newsletter", "A-10": "Plan the spring workshop"},
    other_actions={
        "A-11": "Find a venue for the summit",
        "A-12": "Summary of HTA lessons",
    },
    similar_titles=lambda _: {
        "P-8": "Test beds for drones and sensors",
        "P-10": "inDemand: hospitals set the challenge",
        "P-22": "A trust label for personal health apps",
        "P-24": "One patient portal for many regional records",
        "D-3": "External stakeholders may attend; they speak but do not vote.",
        "D-4": "Practices are described in ten fields of 1 500 characters.",
        "D-8": "Move the next meeting by one week.",
    },
)


def outcome(text):
    """Return the command that a request becomes, or else the name of its intent."""
    recognition = recognise(text, ALL_COMMANDS, CONTEXT)
    if recognition.is_sure and recognition.choices:
        return recognition.choices[0].invocation.line
    return recognition.intent


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("move M-5 an hour later", "/meeting move M-5 to 12 January 2027 15:00"),
        ("move M-5 from 14:00 to 16:00", "/meeting move M-5 to 16:00"),
        ("move M-5 from 2 to 4", "/meeting move M-5 to 16:00"),
        (
            "move the meeting from 9 February 14:00 to 11 February 10:00",
            "/meeting move M-6 to 11 February 2027 10:00",
        ),
        (
            "move M-5 to 14 January from 10:00 to 12:00",
            "/meeting move M-5 to 14 January 2027 10:00 to 12:00",
        ),
        (
            "schedule a meeting on 9 March at 1430",
            "/meeting schedule 9 March 2027 14:30",
        ),
        (
            "schedule a meeting every four weeks on Thursday",
            "/meeting schedule every 4 weeks on Thursday",
        ),
        (
            "schedule a meeting on the first Thursday every 2 months",
            "/meeting schedule every 2 months on 1st Thursday",
        ),
        ("move Tuesday's call to 10:00", "/meeting move M-5 to 10:00"),
        ("sposta la riunione al 19 gennaio", "/meeting move M-5 to 19 January 2027"),
        (
            "meeting every other Thursday at 10",
            "/meeting schedule every other Thursday 10:00",
        ),
        ("I can't come on 9 February", "/meeting rsvp M-6 no"),
        ("sorry for the late reply, I will be there", "/meeting rsvp M-5 yes"),
        ("Anna will come instead of me", "/meeting rsvp M-5 substitute"),
        ("who is coming?", "/meeting rsvp M-5"),
        ("show me the minutes from October", "/meeting minutes M-2"),
        ("minuts from novmber?", "/meeting minutes M-3"),
        ("minutes of last month", "/meeting minutes M-3"),
        ("what did I miss last month", "/sig recap since 1 November 2026"),
        ("I can't come in Ferbuary", "/meeting rsvp M-6 no"),
        ("agnda of the October meeting", "/meeting agenda M-2"),
        ("what did we decide in November?", "/meeting minutes M-3"),
        ("what did we decide since November?", "/decision list"),
        (
            "what did we decide about vouchers?",
            "/sig search in:decisions in:recommendations vouchers",
        ),
        ("who works on telemedicine?", "/sig contacts telemedicine"),
        ("qui travaille sur la robotique ?", "/sig contacts robotique"),
        ("what is waiting for me?", "waiting"),
        ("I change job next month, please remove me from group", "/sig leave"),
        ("remove <@U123ABC> from the group", "/sig members remove <@U123ABC>"),
        ("no messages for three weeks", "/sig pause until 16 January 2027"),
        ("I'm away next week, no reminders", "/sig pause until 1 January 2027"),
        ("what did I miss since November", "/sig recap since 1 November 2026"),
        ("give A-3 to <@U123ABC>", "/action assign A-3 <@U123ABC>"),
        ("we cannot accept P-24, no evidence", "/practice reject P-24 no evidence"),
        ("meeting start time?", "/meeting next M-5"),
        ("is Marta coming on Tuesday?", "/meeting rsvp M-5"),
        ("open practice 12", "/practice show P-12"),
        ("quiet until Monday 11th", "/sig pause until 11 January 2027"),
        ("remind those who haven't replied", "/meeting remind M-5"),
        ("remind everyone about M-6", "/meeting remind M-6 everyone"),
        ("practices with theme skills", "/practice list theme:skills"),
        (
            "new meeting first Friday of April 9.30",
            "/meeting schedule 2 April 2027 9:30",
        ),
        ("I accepted P-4 by mistake", "/practice reopen P-4"),
        ("I rejected R-3 by mistake", "/whitepaper reopen R-3"),
        ("I pressed the wrong button", "undo"),
        ("I finished the reimbursement overview", "/action done A-7"),
        ("the newsletter is done", "/action done A-9"),
        ("I can take the summit venue", "/action take A-11"),
        ("the summit venue is done", "/action show A-11"),
        ("is the reimbursement overview done?", "/action show A-7"),
        ("ok for me, I will assist", "/meeting rsvp M-5 yes"),
        ("did I confirm for Tuesday?", "/meeting rsvp M-5"),
        ("remind me friday to call Eva", "/action me: call Eva by Friday"),
        ("start a written vote on the logo", "/decision written vote the logo"),
        ("contact person of danish cluster?", "/sig contacts DanHealth"),
        ("tell me about the Danish cluster", "/sig clusters show DanHealth"),
        ("unsubscibe from notifcations", "/sig pause"),
        ("recomendation 5", "/whitepaper recommend R-5"),
        ("I finished the budget table", "/action mine"),
        ("I want to step down as chair, Maria Lopez takes over", "/sig handover"),
        ("hand over the chair to <@U123ABC>", "/sig handover <@U123ABC>"),
        ("What came out of the kick-off?", "/meeting minutes M-2"),
        ("Why is the HTA summary blocked?", "/action show A-12"),
        ("Why was the Swedish patient portal turned down?", "/practice show P-24"),
        ("I have a photo to go with the test beds practice", "/practice picture P-8"),
        ("The trust label practice looks fine, approve it", "/practice accept P-22"),
        ("Tell me more about inDemand", "/practice show P-10"),
        ("Are external guests allowed to vote?", "/decision show D-3"),
        ("Is there a length limit for describing a practice?", "/decision show D-4"),
        ("Which clusters have confirmed for the call?", "/meeting rsvp M-5"),
        (
            "Who's our contact in Murcia?",
            "/sig contacts Health cluster, Región de Murcia",
        ),
        (
            "we agreed to hold the launch in Brussels",
            "/decision hold the launch in Brussels",
        ),
        (
            "I've marked up the Word file, how do I get it back to you?",
            "/whitepaper import",
        ),
        ("Which countries are we still missing in the paper?", "/whitepaper coverage"),
        ("I need a few slides on our work for the board", "/whitepaper draft slides"),
        ("Tell me about the trust label", "/practice show P-22"),
        (
            "yesterday i speaked with ScanBalt, note it",
            "/sig networks contact ScanBalt",
        ),
        (
            "book a meeting on Tuesday 26.1. at 15 Finnish time about Interreg",
            "/meeting schedule 26 January 2027 15:00 Finnish time about Interreg",
        ),
        (
            "Organise a workshop on 4 March 9h-12h30 in Lyon",
            "/meeting schedule in Lyon, 4 March 2027 9h-12h30 about Workshop",
        ),
        (
            "propose 3 slots : 26/01 10h, 27/01 14h or 28/01 16h",
            (
                "/meeting poll new 26 January 2027 10:00; 27 January 2027 14:00; "
                "28 January 2027 16:00"
            ),
        ),
        (
            "I need a delay for A-1, until mid-February",
            "/action due A-1 15 February 2027",
        ),
        (
            "I am on holiday 8.-12.3. so I will miss the March meeting",
            "/meeting rsvp M-7 no",
        ),
        ("Sorry, I cannot assist to the meeting of 13 April", "/meeting list"),
        ("I can't come on Monday", "/meeting rsvp M-5 no"),
        ("send me the template", "/meeting template M-5"),
        ("send me the minutes template", "/meeting template M-5"),
        ("I need the template for the minutes of February", "/meeting template M-6"),
        ("Count me in for February and March", "/meeting list"),
        ("I can't attend M-6 and M-7", "/meeting list"),
        ("I can't come in February, see you in March", "/meeting rsvp M-6 no"),
        (
            "From April we meet on the first Thursday of each month at 14h",
            "/meeting schedule every 1st Thursday 14:00 from 1 April 2027",
        ),
        (
            "As of April we meet every first Thursday at 14h",
            "/meeting schedule every 1st Thursday 14:00 from 1 April 2027",
        ),
        ("postpone A-23 of one week", "/action due A-23 17 January 2027"),
        (
            "move meeting M-5 1 week earlier",
            "/meeting move M-5 to 5 January 2027 14:00",
        ),
        (
            "David will prepare the press release for Friday 22/01",
            "/action David will prepare the press release for Friday 22/01",
        ),
        ("edit my trust label practice", "/practice mine"),
        (
            'Can you add "Press release" to the agenda of Tuesday\'s meeting?',
            "/meeting agenda M-5 Press release",
        ),
        ("I will be 15 minutes late on 12 January", "/meeting rsvp M-5 yes"),
        ("make <@U1> a reviewer", "/sig members change <@U1> reviewer"),
        (
            "could you send me the Word file for taking the minutes?",
            "/meeting template M-5",
        ),
        ("where is the form to write the meeting notes", "/meeting template M-5"),
        (
            "Please remind me on 20 January to send our logo to the secretariat",
            "/action me: send our logo to the secretariat by 20 January",
        ),
        (
            "postpone the summit venue to 5 February",
            "/action due A-11 5 February 2027",
        ),
        (
            "move the summit venue meeting to 5 February",
            "/meeting move M-5 to 5 February 2027",
        ),
        (
            "find a date: 16, 17 or 18 February at 14:00",
            (
                "/meeting poll new 16 February 2027 14:00; 17 February 2027 14:00; "
                "18 February 2027 14:00"
            ),
        ),
        ("cancela a reunião", "other language"),
        ("flytta mötet till fredag", "other language"),
    ],
)
def test_slots_are_filled_from_request_and_context(text, expected):
    assert outcome(text) == expected


@pytest.mark.parametrize(
    "text",
    ["don't cancel the meeting", "no not that one", "delete it", "is M-5 cancelled?"],
)
def test_destructive_intent_is_never_guessed(text):
    assert not [wish for wish in wanted(text, ALL_COMMANDS) if "cancel" in wish.about]


@pytest.mark.parametrize(
    "text",
    [
        "I haven't finished the reimbursement overview",
        "is the reimbursement overview done?",
        "search for reimbursement rules",
        "new task: send the newsletter by Friday",
    ],
)
def test_mentioning_a_title_does_not_finish_the_action(text):
    assert not outcome(text).startswith("/action done")


@pytest.mark.parametrize(
    "text", ["meeting end", "action done A-13", "whitepaper publish"]
)
def test_change_without_slash_needs_confirmation(text):
    assert all(wish.asks_first for wish in wanted(text, ALL_COMMANDS))


@pytest.mark.extended
@pytest.mark.parametrize(("name", "least_right"), [("a", 149), ("b", 135)])
def test_regression_sets_with_slots_accuracy(name, least_right):
    path = DATA / f"requests_{name}.tsv"
    rows = [line.split("\t") for line in path.read_text("utf-8").splitlines()[1:]]

    misses = [
        text
        for _, text, *_, expected in rows
        if not re.fullmatch(expected, outcome(text))
    ]

    assert len(rows) - len(misses) >= least_right, misses


@pytest.mark.parametrize(
    "reason", ["Half of people are at a conference.", "The speaker is ill,"]
)
def test_reason_before_request_keeps_named_meeting(reason):
    assert outcome(f"{reason} Cancel the february meeting").startswith(
        "/meeting cancel M-6"
    )


def test_missing_one_meeting_is_not_leaving():
    assert (
        outcome("remove me from the january meeting, i am travelling") != "/sig leave"
    )


def test_asking_not_to_be_removed_is_not_leaving():
    assert outcome("dont remove me from group, I only miss one meeting") != "/sig leave"


@pytest.mark.parametrize(
    "text",
    [
        "Are dogs allowed at the next meeting?",
        "Are external auditors allowed to inspect our vote tallies?",
        "my sensors failed the test",
    ],
)
def test_weak_match_names_no_record(text):
    assert not re.search(r"[PD]-\d", outcome(text))


@pytest.mark.parametrize(
    "text", ["did we accept P-22?", "who cancelled M-5?", "has A-7 been postponed?"]
)
def test_factual_question_changes_no_record(text):
    choices = recognise(text, ALL_COMMANDS, CONTEXT).choices

    assert not [choice for choice in choices if choice.invocation.asks_first]


def test_one_word_of_a_title_does_not_name_the_action():
    assert "A-11" not in outcome("I can't find my glasses")


@pytest.mark.parametrize(
    ("best", "second", "is_answered"),
    [
        ("/sig members", 0.1, True),
        ("/sig members", 0.3, False),
        ("/sig leave", 0.1, False),
        ("/meeting move", 0.1, False),
    ],
)
def test_only_a_harmless_guess_is_answered(best, second, is_answered):
    predictions = [
        classifier.Prediction(best, 0.45),
        classifier.Prediction("off topic", second),
    ]

    assert (
        classification._is_fair_guess(predictions, "the group", INTENTS) is is_answered
    )


def test_choices_have_different_labels():
    choices = recognise("do we have somthing on nutrition", ALL_COMMANDS).choices

    assert len({choice.label for choice in choices}) == len(choices) > 0


def test_trained_intents_are_in_catalogue_with_commands():
    commands = {name for name in classifier.model().intents if name.startswith("/")}

    assert commands <= set(INTENTS)
    for intent in INTENTS.values():
        command, word, *_ = intent.line.replace("[", " ").split()
        assert word in ALL_COMMANDS[command] or word == "{text}", intent


def test_declared_intents_have_training_sentences():
    follow_from_slots = {
        "/meeting place",
        "/meeting reply",
        "/meeting template",
        "/sig pause until",
    }

    assert set(INTENTS) - set(classifier.model().intents) == follow_from_slots


@pytest.mark.parametrize(
    ("text", "known", "expected"),
    [
        ("which date is winning", {"current_polls": [3]}, "/meeting poll 3"),
        ("who did not vote", {}, "/sig pending"),
        ("who hasn't voted in the poll?", {}, "/sig pending"),
        ("results of poll 2", {"current_polls": [3]}, "/meeting poll 2"),
        ("show the polls", {"current_polls": [3]}, "/meeting poll list"),
        ("which date is winning", {"current_polls": [3, 4]}, "/meeting poll list"),
        ("which date is winning", {}, "/meeting poll list"),
        ("who is boss", {}, "/sig members chair"),
        ("who's the chair?", {}, "/sig members chair"),
        ("who runs this group", {}, "/sig members chair"),
        ("who is the vice chair", {}, "/sig members vice chair"),
        ("who runs the secretariat", {}, "/sig members secretariat"),
        ("who are the editors", {}, "/sig members editor"),
        ("My boss asks who sits in this group", {}, "/sig members"),
        ("send me the white paper", {}, "/whitepaper export pdf"),
        ("send me the white paper as html", {}, "/whitepaper export html"),
        (
            "send me the white paper",
            {"paper_format": "html"},
            "/whitepaper export html",
        ),
    ],
)
def test_question_gets_the_specific_answer(text, known, expected):
    recognition = recognise(text, ALL_COMMANDS, replace(CONTEXT, **known))

    assert recognition.is_sure
    assert recognition.choices[0].invocation.line == expected


@pytest.mark.parametrize(
    ("text", "arguments"),
    [
        ("A-1 to A-5 are done", "done A-1 to A-5"),
        ("mark A-1-A-5 as done", "done A-1 to A-5"),
        ("mark A-1-5 as done", "done A-1 to A-5"),
        ("A-1, A-3 and A-7 are finished", "done A-1, A-3, A-7"),
        ("A-1 bis A-5 sind erledigt", "done A-1 to A-5"),
        ("please reopen A-1 and A-2", "reopen A-1, A-2"),
        ("cancel A-1 to A-5", "cancel A-1 to A-5"),
        ("move A-1 and A-2 to 5 March", "due A-1, A-2 5 March"),
        ("move A-1 to 5 March", "due A-1 5 March"),
        ("A-1 is done and so is A-2", "list"),
        ("A-1 is done, and so is A-2", "list"),
        ("mark A-1 to 5 as done", "list"),
    ],
)
def test_request_about_several_actions_never_means_only_the_first(text, arguments):
    assert wanted(text, ALL_COMMANDS)[0].line == f"/action {arguments}"


@pytest.mark.parametrize("topic", ["deposit schemes", "review of the action list"])
def test_whole_topic_is_put_on_the_agenda(topic):
    assert outcome(f"put {topic} on the agenda") == f"/meeting agenda M-5 {topic}"


@pytest.mark.parametrize("text", ["here you go", "There you are!", "ok, here it is"])
def test_covering_note_is_no_request(text):
    assert wanted(text, ALL_COMMANDS) == ()


@pytest.mark.parametrize("title", ["Run the member survey", "Send the logo"])
def test_reminder_about_a_survey_needs_such_an_action(title):
    context = replace(CONTEXT, managed_actions={"A-1": title})

    recognition = recognise("Remind Bruno about the survey", ALL_COMMANDS, context)

    assert recognition.intent.startswith("/action remind") is ("survey" in title)


@pytest.mark.parametrize(
    "text",
    [
        "A-20 half finished, i wait answer from the HTA agency",
        "A-20 is almost done",
        "A-20 is not finished yet",
    ],
)
def test_unfinished_work_is_not_offered_as_done(text):
    choices = recognise(text, ALL_COMMANDS, CONTEXT).choices

    assert not any("as done" in choice.label for choice in choices)


def test_meeting_with_an_actions_words_is_still_moved():
    upcoming = [replace(CONTEXT.upcoming[0], title="Summit venue visit")]
    context = replace(CONTEXT, upcoming=upcoming)

    found = recognise(
        "postpone the summit venue visit to 5 February", ALL_COMMANDS, context
    )

    assert found.intent == "/meeting move"


@pytest.mark.parametrize("word", ["partly", "partially"])
def test_own_action_that_is_partly_done_is_not_offered_as_done(word):
    assert "done" not in outcome(f"the reimbursement overview is {word} done")


@pytest.mark.parametrize(
    "text",
    [
        "start a vote on dates until Friday",
        "can we vote on another day?",
        "let's vote on the next meeting date",
        "start a vote on when we meet",
        "start a vote: Tuesday or Wednesday?",
        "hold a vote on 5 or 6 May",
        "open a vote on three slots",
        "let's vote on R-2",
    ],
)
def test_vote_on_dates_is_no_decision(text):
    assert "/decision" not in outcome(text)


@pytest.mark.parametrize(
    "text", ["did we vote on the logo?", "don't start a vote on the logo"]
)
def test_other_sentence_is_no_request_for_a_vote(text):
    assert not recogniser.has_own_text(text)


def test_feedback_on_something_else_is_no_comment_on_a_section():
    assert not recogniser.has_own_text("Feedback on the workshop: it went well")


@pytest.mark.parametrize(
    "text",
    [
        "Sorry, my mistake: David sends the newsletter, not Bruno",
        "David will send the newsletter instead of Bruno.",
    ],
)
def test_corrected_owner_is_offered_as_an_assignment(text):
    (choice,) = recognise(text, ALL_COMMANDS, CONTEXT).choices

    assert choice.invocation.line == "/action assign A-9 David"
    assert choice.invocation.asks_first


@pytest.mark.parametrize(
    "text",
    ["David finds the venue for the summit, not Bruno", "David has a car, not Bruno"],
)
def test_only_an_action_that_one_manages_is_reassigned(text):
    assert "assign" not in outcome(text)


@pytest.mark.parametrize(
    "text",
    ["Change D-9 to: Final event on 25 November", "D-9 is wrong, it is the 25th"],
)
def test_decision_to_correct_is_shown(text):
    assert outcome(text) == "/decision show D-9"


@pytest.mark.parametrize(
    "text",
    [
        "delete D-9",
        "Please withdraw D-9",
        "can you remove D-9 from the minutes?",
        "D-9 was not a decision, remove it",
        "D-9 isn't a real decision",
        "Decision 9 was saved by mistake",
    ],
)
def test_decision_to_remove_is_shown(text):
    assert outcome(text) == "/decision show D-9"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("the decision about stakeholders is wrong, it should be ten fields", "D-3"),
        ("change the decision on external guests", "D-3"),
        ("Sorry, the stakeholder decision has a typo", "D-3"),
        ("I'd like to correct our decision about the ten fields", "D-4"),
        ("Can you delete the decision to move the next meeting?", "D-8"),
        ("the decision on the fields should be 2 000 characters", "D-4"),
        ("change the decision on the fields to stakeholders may attend", "D-4"),
        ("change the decision on stakeholders and fields", ""),
        ("change the decision on the spring workshop date", ""),
        ("the decision is wrong", ""),
        ("delete D-3 and D-4", ""),
    ],
)
def test_decision_to_correct_is_found_by_its_words(text, expected):
    command = f"/decision show {expected}" if expected else "/decision list"

    assert outcome(text) == command


@pytest.mark.parametrize(
    "text",
    [
        "add to the agenda: change the decision on stakeholders",
        "remind me to correct the decision on stakeholders",
        "change the decision making chapter",
        "Record the decision that stakeholders should be invited",
        "remove D-3 from A-7",
        "cancel the decision of P-12",
    ],
)
def test_other_request_about_a_decision_is_no_correction(text):
    assert outcome(text) not in {"/decision show D-3", "/decision list"}


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "A-18 and A-19 are not real actions, please delete them",
            "A-18, A-19 not real actions",
        ),
        ("A-1, A-2 and A-5 were mistakes, remove these", "A-1, A-2, A-5 mistakes"),
        ("A-1 to A-3 are duplicates, cancel all of them", "A-1 to A-3 duplicates"),
        ("A-1 and A-2 aren't actions. Delete both", "A-1, A-2 not actions"),
        ("A-1 isn't an action, delete it", "A-1 not an action"),
    ],
)
def test_mistaken_actions_are_offered_for_cancelling(text, expected):
    assert outcome(text) == f"/action cancel {expected}"


@pytest.mark.parametrize(
    "text",
    [
        "A-1 and A-2 are real actions, don't delete them",
        "A-1 and A-2 are done, remove them",
        "A-1 and A-2 are the same, delete it",
    ],
)
def test_actions_that_may_have_to_stay_are_not_cancelled(text):
    assert "cancel" not in outcome(text)


@pytest.mark.parametrize(
    "text", ["digest", "Digests", "digest off", "my weekly digest settings"]
)
def test_digest_leads_to_its_settings(text):
    assert outcome(text) == "/action reminders"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("please remove the photos task", "/action cancel A-1"),
        ("get rid of the action to order badges", "/action cancel A-2"),
        ("delete the tasks about photos and badges, oops", "cancel A-1 to A-2 oops"),
        ("delete the logos task", "/action cancel A-4 to A-6"),
        ("cancel the tasks about the photos and the van", "/action list"),
    ],
)
def test_actions_to_cancel_are_found_by_their_words(text, expected):
    titles = {"A-1": "Take photos", "A-2": "Order badges", "A-4": "Send the logos"}
    copies = [ActionCopy(n, f"Cluster {n}", is_open=True) for n in (4, 5, 6)]
    context = replace(CONTEXT, managed_actions=titles, copies={"A-4": copies})

    (choice,) = recognise(text, ALL_COMMANDS, context).choices

    assert choice.invocation.line.endswith(expected)
    assert choice.invocation.asks_first == ("cancel" in expected)


def test_removing_part_of_an_action_does_not_cancel_it():
    assert "cancel" not in outcome("remove the due date for the newsletter task")


def test_finished_action_may_be_named_by_the_noun_of_its_verb():
    titles = {"A-1": "Translate the survey summary to Polish", "A-2": "Order badges"}
    context = replace(CONTEXT, managed_actions=titles)

    (choice,) = recognise("Bruno's translation is done", ALL_COMMANDS, context).choices

    assert choice.invocation.line == "/action done A-1"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("We want to publish the white paper", "/whitepaper publish"),
        ("I am leaving the cluster, please delete my data", "/sig privacy"),
    ],
)
def test_request_at_the_end_of_a_year(text, expected):
    assert outcome(text) == expected
