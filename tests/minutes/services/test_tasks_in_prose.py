"""Each task in a line gets its own owner, title and date, and none is lost."""

import pytest

from support.meetings.monthly_minutes import after_first_minutes

pytestmark = pytest.mark.extended

KEYS = {
    "T0PLAYGROUND.UMEMBER": "Anna",
    "T0PLAYGROUND.UOTHER": "Piet",
    "T0PLAYGROUND.UCHAIR": "Zora",
    "*": "all",
}


@pytest.fixture
def group(database):
    return after_first_minutes(database, "Action: Anna to interview the nurses")


def tasks(group, text):
    """Return the ticked new tasks, each as its owners, title and any date."""
    items = group.preview(2, f"We had a long talk.\n\n{text}").draft.items
    return [
        " ".join(
            [*(KEYS[key] for key in item.owners), item.text, f"{item.due:%-d/%-m}"]
            if item.due
            else [*(KEYS[key] for key in item.owners), item.text]
        )
        for item in items
        if item.selected and not item.numbers
    ]


def test_line_with_several_owners_has_a_task_for_each(group):
    cases = {
        "Actions: flyer (Anna, 3 March), poster (Piet), budget (Zora)": [
            "Anna Flyer 3/3",
            "Piet Poster",
            "Zora Budget",
        ],
        "New: flyer (Anna), poster (Piet).": ["Anna Flyer", "Piet Poster"],
        "Next steps: Anna - flyer; Piet - poster; me - budget.": [
            "Anna Flyer",
            "Piet Poster",
            "Zora Budget",
        ],
        "To do: Anna books the room, all send a logo by 1 March.": [
            "Anna Book the room",
            "all Send a logo 1/3",
        ],
        "Anna books the room and Piet orders lunch, both by 1 March.": [
            "Anna Book the room 1/3",
            "Piet Order lunch 1/3",
        ],
    }
    for text, expected in cases.items():
        assert tasks(group, text) == expected, text


def test_people_in_a_task_do_not_split_it(group):
    for text in (
        "Action: Zora to ask Anna and Piet to send a logo",
        "Action: Zora to send the draft to Anna, Piet and all partners",
        "Action: Zora to book the room, Piet helps",
        "Action: Zora to book the room, Piet pays for it",
        "Action: Zora to order flyers (Italian), posters (French)",
    ):
        assert len(tasks(group, text)) == 1, text


def test_deadline_in_the_next_sentence_belongs_to_the_task(group):
    for deadline in ("Deadline 10 March.", "Deadline: 10 March", "By 10 March."):
        text = f"Piet will book the hotel. {deadline}"
        assert tasks(group, text) == ["Piet Book the hotel 10/3"], text


def test_other_next_sentence_is_no_deadline(group):
    text = "Piet will book the hotel. By train it takes an hour."

    assert tasks(group, text) == ["Piet Book the hotel"]


def test_instruction_to_all_is_a_task(group):
    for text in (
        "Homework for all: bring one example.",
        "For next time, everyone brings one example.",
        "It is your turn, please all bring one example.",
    ):
        assert tasks(group, text) == ["all Bring one example"], text


def test_news_for_all_is_no_task(group):
    assert tasks(group, "Good news for all: the grant has come.") == []


def test_member_who_agrees_to_a_task_gets_it(group):
    assert tasks(group, "Anna agreed to draft the survey.") == ["Anna Draft the survey"]


def test_vague_task_names_the_only_subject_before_it(group):
    cases = {
        "The press release is ready. Piet will send it.": "Send it (press release)",
        "We need a moderator. Piet will do this.": "Provide a moderator",
        "Flyer: nice. Piet will print it.": "Print it (Flyer)",
        "The mayor saw the flyer. Piet will print it.": (
            "Print it (The mayor saw the flyer)"
        ),
    }
    for text, title in cases.items():
        assert tasks(group, text) == [f"Piet {title}"], text


def test_result_and_next_task_in_one_sentence(group):
    text = "- Anna: interviews finished, will write a summary by 1 March"

    assert tasks(group, text) == ["Anna Write a summary 1/3"]
    assert [item.selected for item in group.preview(2, text).draft.to_review] == [True]


def test_promise_to_finish_is_no_result(group):
    text = "- Anna: interviews planned, will do them by 1 March"

    assert not any(item.selected for item in group.preview(2, text).draft.to_review)


@pytest.mark.parametrize("marker", ["Decision: ", "- Agreed: ", "Decisions\n- "])
def test_task_after_a_marked_decision_is_not_lost(group, marker):
    decision = "The workshop is free. Piet will update the website by 3 March"

    assert tasks(group, f"{marker}{decision}.") == [
        decision,
        "Piet Update the website 3/3",
    ]


@pytest.mark.parametrize(
    "decision",
    [
        "Piet will chair the workshop",
        "The workshop is free. The ministry will pay for the room",
        "The workshop is free. Piet will not be there",
    ],
)
def test_decision_without_a_further_task_adds_none(group, decision):
    assert tasks(group, f"Decision: {decision}.") == [decision]


@pytest.mark.parametrize(
    ("line", "task"),
    [
        ("Piet asked Anna to send news by 3 March.", "Anna Send news 3/3"),
        ("The chair asked all clusters to send news by 3 March", "all Send news 3/3"),
        (
            "Letter: Piet asked everybody to send news by 3 March",
            "all Send news (Letter) 3/3",
        ),
        ("I asked the members to send news by 3 March.", "all Send news 3/3"),
        (
            "Zora reminded Anna and Piet to send news by 3 March",
            "Anna Piet Send news 3/3",
        ),
        ("Members are invited to send news by 3 March.", "all Send news 3/3"),
        ("We agreed that Anna would send news by 3 March.", "Anna Send news 3/3"),
        ("It was agreed that Anna sends news by 3 March.", "Anna Send news 3/3"),
        ("Anna confirmed that she will send news by 3 March.", "Anna Send news 3/3"),
        ("We agreed that all clusters will send news by 3 March.", "all Send news 3/3"),
        ("Anna committed to writing news by 3 March.", "Anna Write news 3/3"),
        ("Anna kindly offered to send news by 3 March.", "Anna Send news 3/3"),
        ("The room will be booked by Anna by 3 March.", "Anna Book the room 3/3"),
        ("Anna will read the plan before the next call", "Anna Read the plan"),
    ],
)
def test_reported_task_with_a_deadline_is_a_task(group, line, task):
    assert tasks(group, f"- {line}") == [task]


@pytest.mark.parametrize(
    ("line", "suggested"),
    [
        ("Piet asked Anna to book the room.", ["Book the room"]),
        ("Piet invited all members to attend the fair.", []),
        ("The slides will be circulated by Piet.", ["Circulate the slides"]),
        ("The ministry invited all members to send news by 3 March.", []),
        ("Piet asked Anna to send news by 3 March, but she declined.", []),
        ("Piet asked Anna to explain the budget.", []),
        ("Piet asked the ministry to send news.", []),
    ],
)
def test_other_reported_task_is_at_most_suggested(group, line, suggested):
    items = group.preview(2, f"We had a long talk.\n\n- {line}").draft.items

    assert [(item.text, item.selected) for item in items] == [
        (text, False) for text in suggested
    ]


@pytest.mark.parametrize(
    "line",
    [
        "No objections to publishing under CC BY",
        "There was agreement that the paper is published under CC BY",
        "The group endorsed the work plan",
        "Piet was elected vice chair",
        "Green light for the June workshop",
    ],
)
def test_agreement_in_other_words_is_offered_as_a_decision(group, line):
    draft = group.preview(2, f"We had a long talk.\n\n- {line}.").draft

    offered = (i for i in draft.items if i.selected or i.is_untouched)
    assert [(i.text, i.is_decision) for i in offered] == [(line, True)]


def test_agreed_task_without_a_deadline_is_still_a_decision(group):
    decision = "We agreed that Anna will write the foreword"

    assert tasks(group, f"- {decision}.") == [decision]


def test_agreement_for_all_without_a_deadline_is_only_a_decision(group):
    rule = "We agreed that all clusters will share one practice a year"

    items = group.preview(2, f"We had a long talk.\n\n- {rule}.").draft.items

    assert [(item.text, item.is_decision) for item in items] == [(rule, True)]


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        (
            "Anna checks the dates, Piet the budget.",
            ["Anna Check the dates", "Piet Check the budget"],
        ),
        (
            "Anna will draft the flyer and Piet the poster, both by 3 March.",
            ["Anna Draft the flyer 3/3", "Piet Draft the poster 3/3"],
        ),
        (
            "Action: Anna to write the foreword, Piet the annex and Zora a summary",
            [
                "Anna Write the foreword",
                "Piet Write the annex",
                "Zora Write a summary",
            ],
        ),
        (
            "Anna reviews chapter 1, Piet chapter 2, until 5 March.",
            ["Anna Review chapter 1 5/3", "Piet Review chapter 2 5/3"],
        ),
        (
            "Anna checks the dates by 1 March, Piet the budget by 5 March.",
            ["Anna Check the dates 1/3", "Piet Check the budget 5/3"],
        ),
        (
            "Anna will send Zora and Piet the budget.",
            ["Anna Send Zora and Piet the budget"],
        ),
        (
            "Anna will send the editors and Piet the budget.",
            ["Anna Send the editors and Piet the budget"],
        ),
        (
            "Anna will call the printer and Piet the day after.",
            ["Anna Call the printer and Piet the day after"],
        ),
    ],
)
def test_verb_that_is_left_out_is_repeated_for_the_next_owner(group, line, expected):
    assert tasks(group, f"- {line}") == expected


@pytest.mark.parametrize(
    "owners",
    [
        "Anna (with Piet) will",
        "Anna (+ Piet) will",
        "Anna with Piet will",
        "Anna, together with Piet, will",
        "Anna together with Piet to",
        "Action: Anna (with Piet) to",
    ],
)
def test_member_who_works_with_the_owner_is_an_owner_too(group, owners):
    line = f"- {owners} draft the flyer by 3 March."

    assert tasks(group, line) == ["Anna Piet Draft the flyer 3/3"]


@pytest.mark.parametrize(
    ("line", "task"),
    [
        ("Follow-up by Anna: book a room by 3 March.", "Anna Book a room 3/3"),
        ("Actions\n- NEW Anna: book a room by 3 March", "Anna Book a room 3/3"),
        ("Actions\nFair - Anna - book a room - 3 March", "Anna Fair: book a room 3/3"),
        ("Next step for Anna: book a room by 3 March.", "Anna Book a room 3/3"),
        ("The room is to be booked by 3 March (Anna).", "Anna Book the room 3/3"),
        ("The flyer will be printed by 3 March (Anna).", "Anna Print the flyer 3/3"),
        ("The flyer must be ready by 3 March (Anna)", "Anna Have the flyer ready 3/3"),
        (
            "The letter is ready. Anna sends it to CEBR by 3 March.",
            "Anna Send it to CEBR (letter) 3/3",
        ),
    ],
)
def test_task_with_its_owner_elsewhere_is_read_and_is_no_decision(group, line, task):
    assert tasks(group, line) == [task]
    assert not group.preview(2, f"We had a long talk.\n\n{line}").draft.overlooked


def test_long_chain_of_helpers_is_read_once(group):
    owners = " + ".join(["Anna", "Piet"] * 10)

    assert tasks(group, f"Action: {owners} to book a room") == ["Anna Piet Book a room"]


def test_chairing_the_next_meeting_is_no_task(group):
    assert not tasks(group, "Next meeting 9 March, Piet will chair.")
    assert tasks(group, "Piet will chair the jury.") == ["Piet Chair the jury"]


def test_verb_in_the_present_tense_is_repeated_in_a_list_of_actions(group):
    text = "Actions\n- Anna books the bus, Piet the hotel, by 3 March"

    assert tasks(group, text) == ["Anna Book the bus 3/3", "Piet Book the hotel 3/3"]


@pytest.mark.parametrize(
    ("entry", "expected"),
    [
        ("Flyer - Piet prints 200 copies", ["Piet Flyer - Piet prints 200 copies"]),
        ("Logos: everybody sends one", ["all Logos: everybody sends one"]),
        ("Programme: Anna + Piet, first draft", ["Anna Piet Programme: first draft"]),
        ("Website: update the members page", ["Website: update the members page"]),
        ("logo: send to the printer", ["Logo: send to the printer"]),
        ("Anna flyer, Piet budget by 1 March", ["Anna Flyer", "Piet Budget 1/3"]),
        ("flyer - Anna, logos - all", ["Anna Flyer", "all Logos"]),
        (
            "Piet will draft the text, and everybody sends a logo by 1 March",
            ["Piet Draft the text", "all Send a logo 1/3"],
        ),
        ("Flyer: Anna thinks it is too long", []),
        ("Budget: 500 EUR for catering", []),
    ],
)
def test_topic_in_a_list_of_actions_is_no_owner(group, entry, expected):
    assert tasks(group, f"Actions\n{entry}") == expected


def test_unknown_name_in_a_list_of_actions_is_still_asked_about(group):
    (item,) = group.preview(2, "Actions\nRita: send the list").draft.items

    assert item.written == "Rita"


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("Flyer: Piet will print 200 copies", ["Piet Print 200 copies (Flyer)"]),
        ("Flyer - Piet prints 200 copies", ["Piet Print 200 copies (Flyer)"]),
        ("Blog: Anna writes a short text", ["Anna Write a short text (Blog)"]),
        ("Workshop: Anna will book the room", ["Anna Book the room"]),
        ("Venue: Anna asks two hotels", ["Anna Ask two hotels (Venue)"]),
        ("Topic: care. Blog - Anna writes a text", ["Anna Write a text (Blog)"]),
        ("Follow-up: Anna to call the bank", ["Anna Call the bank"]),
        (
            "Speakers: all send one name by 1 March",
            ["all Send one name (Speakers) 1/3"],
        ),
        ("Registration page: Anna, end of April.", ["Anna Registration page 30/4"]),
        ("Speaker: Jo Example, 3 May.", []),
        ("Next meeting: Anna, 9 March", []),
        ("Presentation: Piet, 9 March", ["Piet Presentation 9/3"]),
        ("Last update: Anna, 3 February.", []),
        ("Photos: all received by 1 March", []),
        ("Legal check - Piet - now 1 March", []),
    ],
)
def test_task_after_a_label_keeps_the_label_if_it_needs_it(group, line, expected):
    assert tasks(group, line) == expected


@pytest.mark.parametrize(
    ("text", "task"),
    [
        (
            "All clusters send a practice before the March meeting.",
            "all Send a practice before the March meeting 12/3",
        ),
        (
            "Anna books the room before our meeting in March.",
            "Anna Book the room before our meeting in March 12/3",
        ),
        ("The clusters send their comments by 1 March.", "all Send their comments 1/3"),
        (
            "Members are asked to fill in the form by 1 March.",
            "all Fill in the form 1/3",
        ),
        ("We all send a logo by 1 March.", "all Send a logo 1/3"),
    ],
)
def test_task_in_the_present_tense_may_be_for_all_or_for_a_meeting(group, text, task):
    assert tasks(group, text) == [task]


@pytest.mark.parametrize(
    "text",
    [
        "All members read the draft before the January meeting.",
        "All clusters collect data from hospitals.",
        "Piet is away until the April meeting.",
    ],
)
def test_past_or_habit_is_no_task(group, text):
    assert tasks(group, text) == []


def test_own_deadline_outranks_the_meeting_that_a_task_is_for(group):
    text = "Anna will prepare slides for our meeting in March by 1 March."

    assert tasks(group, text) == ["Anna Prepare slides for our meeting in March 1/3"]


def test_offer_in_the_present_tense_is_a_task_without_its_verb(group):
    text = "Anna volunteers to write the chapter (end of April)"

    assert tasks(group, text) == ["Anna Write the chapter 30/4"]


@pytest.mark.parametrize(
    ("text", "owners"),
    [
        ("Fair: Piet got a slot on 20 May. He prepares slides by 1 May.", [["Piet"]]),
        ("Our guest spoke about telecare. He coordinates a large network.", []),
        ("Piet agrees to the proposal.", []),
        ("Practices: only one so far. Please send yours by 1 March.", []),
    ],
)
def test_loose_sentence_is_suggested_only_if_it_sets_a_task(group, text, owners):
    items = group.preview(2, f"We had a long talk.\n\n{text}").draft.items

    assert [[KEYS[key] for key in item.owners] for item in items] == owners


def test_volunteers_task_is_named_after_the_need(group):
    cases = {
        "Who can write the article? Piet volunteered.": "Write the article",
        "Who writes the article? Piet, by 1 March.": "Write the article 1/3",
        "Someone should call the hotel. Piet offered to do this.": "Call the hotel",
        "We have to call the hotel - Piet will do it": "Call the hotel",
        "The slides need to be updated. Piet takes this on.": "Update the slides",
        "We need a flyer. Piet will do it.": "Provide a flyer",
        "We must call by 9 March. Piet will do it by 1 March.": "Call 1/3",
        "Anna asked if Piet could call the hotel by 1 March.": "Call the hotel 1/3",
        "The venue is unclear. Piet will take care of this.": (
            "Take care of this (venue)"
        ),
    }
    for text, task in cases.items():
        assert tasks(group, text) == [f"Piet {task}"], text


def test_need_without_a_volunteer_is_no_task(group):
    for text in (
        "Who can write the article? Nobody volunteered.",
        "We need a new logo. CEBR will do it.",
        "Anna asked Piet to send the slides by 1 March. He said no.",
    ):
        assert tasks(group, text) == [], text


def test_task_is_found_after_a_clause_that_explains_it(group):
    cases = {
        "Piet knows a speaker and will invite him.": "Piet Invite him (speaker)",
        "Anna has a template and will share it.": "Anna Share it (template)",
        "I know the director and will ask her.": "Zora Ask her (director)",
        "Anna has done this before and will set the quiz.": "Anna Set the quiz",
        "Anna will then analyse the answers.": "Anna Analyse the answers",
        "I promised to check the budget.": "Zora Check the budget",
        "Reminder to all to send a logo by 1 March.": "all Send a logo 1/3",
        "Each cluster is asked to send a logo by 1 March.": "all Send a logo 1/3",
    }
    for text, task in cases.items():
        assert tasks(group, text) == [task], text


def test_news_about_a_member_is_no_task(group):
    for text in (
        "Anna has a new job and will leave in March.",
        "Zora has sent hers, Anna and Piet will follow this week.",
    ):
        assert tasks(group, text) == [], text


def test_offer_is_kept_beside_the_task_that_follows_it(group):
    text = "Piet offered to write the summary, Anna will review it."

    items = group.preview(2, f"We had a long talk.\n\n{text}").draft.items

    assert {item.text for item in items} == {"Write the summary", "Review it (summary)"}


def test_month_does_not_hide_who_a_pronoun_means(group):
    text = "Anna proposed a visit in May. She will book the bus."

    (item,) = group.preview(2, f"We had a long talk.\n\n{text}").draft.items

    assert [KEYS[key] for key in item.owners] == ["Anna"]


def test_pronoun_gets_its_subject_past_a_purpose_or_a_lead_in(group):
    cases = {
        "We need a form for the workshop. Piet will set it up.": "Set it up (form)",
        "To get started we need a list. Piet will do this.": "Provide a list",
        "Piet knows a nurse and will invite her to the fair.": (
            "Invite her to the fair (nurse)"
        ),
    }
    for text, title in cases.items():
        assert tasks(group, text) == [f"Piet {title}"], text


def test_helper_is_a_second_owner(group):
    task = "Piet will find a venue for the workshop in May"
    for helper in (", Anna will help him.", ". Anna helps."):
        assert tasks(group, task + helper) == [
            "Piet Anna Find a venue for the workshop in May"
        ], helper


def test_helper_from_outside_does_not_hide_the_task(group):
    assert tasks(group, "Piet will book the room. Maria will help him.") == [
        "Piet Book the room"
    ]


def test_shared_verb_and_deadline_reach_every_owner(group):
    text = "Piet writes the foreword, Anna funding and Zora the annex."

    assert tasks(group, f"{text} First drafts by 1 March.") == [
        "Piet Write the foreword 1/3",
        "Anna Write funding 1/3",
        "Zora Write the annex 1/3",
    ]
