"""Sentences that depend on their neighbours. The wordings are model-written."""

import pytest

from support.meetings.offers import offers, ticked_or_not, with_open

pytestmark = pytest.mark.extended

OPEN = (
    "Launch the survey | Anna",
    "Book the venue | Piet",
    "Prepare the programme | Piet",
    "Prepare the invitation | Anna",
    "Press release | Piet",
    "Write the foreword | Anna",
    "Write the skills chapter | Piet",
    "Update the flyer | Anna",
)


@pytest.fixture
def group(database):
    return with_open(database, *OPEN)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "Anna drafts the questions by 26 February. Piet translates them.",
            ["Anna: Draft the questions 26/2", "Piet: Translate them (questions)"],
        ),
        (
            "We got a quote. Piet checks it this week.",
            ["Piet: Check it (quote) 12/2"],
        ),
        (
            "We have 40 answers. Piet analyses them until 1 March.",
            ["Piet: Analyse them (answers) 1/3"],
        ),
        (
            "We chose a designer. Piet to send her the logos.",
            ["Decision: We chose a designer", "Piet: Send her the logos (designer)"],
        ),
        (
            "Anna prepared a letter. Piet checks it and Zora signs it.",
            ["Piet: Check it (letter)", "Zora: Sign it (letter)"],
        ),
        ("catering - piet gets two offers", ["Piet: Get two offers (catering)"]),
        ("We saw a demo. Piet uses it in his cluster.", []),
        ("We saw a demo. Piet supports it.", []),
        ("We saw a demo. Piet takes it seriously.", []),
    ],
)
def test_task_whose_object_is_named_before_it(group, text, expected):
    assert offers(group, text) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "Anna and Piet work on the bid. They will prepare the slides by 15 March.",
            ["? Anna+Piet: Prepare the slides 15/3"],
        ),
        (
            "Anna and Piet are our speakers. They send the slides by 1 March.",
            ["? Anna+Piet: Send the slides 1/3"],
        ),
        (
            "Piet has a contact list. He shares it next week.",
            ["? Piet: Share it (contact list) 19/2"],
        ),
        ("Anna and Piet met the ministry. They will publish a call in March.", []),
        ("Anna is in touch with the hospitals. They will send data by 1 March.", []),
        ("The second offer is cheaper. He orders it this week.", []),
        ("They want a plan, so Piet writes the text.", ["Piet: Write the text"]),
        ("Piet is our guest speaker. He runs a small company.", []),
        (
            "Piet found a caterer. It costs 400 euros. He will book it this week.",
            ["? Piet: Book it (caterer) 12/2"],
        ),
        (
            "Anna rang the ministry. They like it. She will send our results.",
            ["Anna: Send our results"],
        ),
        (
            "Piet showed a banner. It looks good. He orders it by 1 March.",
            ["? Piet: Order it (banner) 1/3"],
        ),
        ("Piet showed a banner. The mayor likes it. He orders it by 1 March.", []),
        ("Piet showed a banner. It is for Mr Vane. He orders it by 1 March.", []),
    ],
)
def test_task_whose_owner_is_named_before_it(group, text, expected):
    assert offers(group, text) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            (
                "Anna takes the summary, Piet procurement, Zora standards. "
                "Deadline for all is 5 March."
            ),
            [
                "Anna: Take the summary 5/3",
                "Piet: Take procurement 5/3",
                "Zora: Take standards 5/3",
            ],
        ),
        (
            "Anna will write the summary, Piet reads, Zora agrees.",
            ["Anna: Write the summary, Piet reads, Zora agrees"],
        ),
        (
            "Piet checks hotels, Anna trains.",
            ["Piet: Check hotels", "Anna: Check trains"],
        ),
        (
            "Piet will contact hospitals and Anna insurers, both by 1 March.",
            ["Piet: Contact hospitals 1/3", "Anna: Contact insurers 1/3"],
        ),
        (
            "Piet orders the banner, Anna catering.",
            ["Piet: Order the banner", "Anna: Order catering"],
        ),
        (
            "Piet will order the banner, Anna moderates.",
            ["Piet: Order the banner, Anna moderates"],
        ),
        ("Piet checks hotels, Anna pays.", ["Piet: Check hotels, Anna pays"]),
        (
            "Piet will send members and Anna slides.",
            ["Piet: Send members and Anna slides"],
        ),
    ],
)
def test_list_of_owners_shares_its_verb(group, text, expected):
    assert offers(group, text) == expected


@pytest.mark.parametrize(
    "text",
    [
        "Anna thinks a poll is the most useful, so we start with that",
        "Participation will be free of charge",
        "Nobody sees a need for print, so it will only be a PDF",
        "From March meetings will start at 9:00",
        "The seminar will not be recorded",
        "Licence: CC BY, no objections",
        "Next year we focus on AI in hospitals",
        "Anna stays chair for another year",
    ],
)
def test_settled_matter_is_offered(group, text):
    assert ticked_or_not(offers(group, f"{text}.")) == [f"Decision: {text}"]


@pytest.mark.parametrize(
    "text",
    [
        "We start with a round of news.",
        "Anna will be on holiday.",
        "We spoke to the bank, all ok.",
        "Last year we focused on AI in hospitals.",
        "Anna stays in Brussels for a week.",
        "Anna presented the budget, no objections.",
        "Participation will probably be free of charge.",
    ],
)
def test_remark_is_not_suggested(group, text):
    assert offers(group, text) == []


def test_choice_after_a_label_is_ticked(group):
    text = "Layout: we go with the designer from Porto"

    assert offers(group, text) == [f"Decision: {text}"]


@pytest.mark.parametrize(
    ("text", "finished"),
    [
        (
            "programme is ready, invitation went out 28 January, 22 registrations",
            ["Prepare the programme", "Prepare the invitation"],
        ),
        (
            "The survey went out on 2 Feb. We keep it open until Easter.",
            ["Launch the survey"],
        ),
        (
            "The venue in Odense is booked for 17 June. We still need a speaker.",
            ["Book the venue"],
        ),
        ("The survey went out on 2 Feb. 31 answers until now.", ["Launch the survey"]),
        ("The press release was published.", ["Press release"]),
        (
            "Chapters: foreword and skills are in.",
            ["Write the foreword", "Write the skills chapter"],
        ),
        ("The venue is booked. We still need a contract for it.", []),
        ("The programme is ready. We still need the last speaker.", []),
        ("The press release is ready.", []),
        ("Chapters: foreword and skills are in progress.", []),
    ],
)
def test_report_beside_other_news(group, text, finished):
    ticked = [each for each in offers(group, text) if each.startswith("Done: ")]

    assert ticked == [f"Done: {title}" for title in finished]


@pytest.mark.parametrize(
    ("text", "owner"),
    [
        ("Anna had no time for the flyer. Piet updates it by 1 March.", "Piet"),
        ("Anna had no time for the flyer. Piet will update it by 1 March.", "Piet"),
        ("The flyer is not ready. Anna will update it by 1 March.", "Anna"),
    ],
)
def test_late_action_goes_to_the_member_who_will_do_it(group, text, owner):
    assert offers(group, text) == [f"A-8 {owner}: Update the flyer 1/3"]


@pytest.mark.parametrize(
    ("title", "text", "expected"),
    [
        ("Look for a venue", "Piet to book the venue", "Piet: Book the venue"),
        ("Look for a venue", "The venue is booked.", "Done: Look for a venue"),
        ("Film the webinar", "Piet filmed the webinar.", "Done: Film the webinar"),
        ("Take the foreword", "The foreword is in.", "Done: Take the foreword"),
    ],
)
def test_next_step_is_told_from_the_open_one(database, title, text, expected):
    assert offers(with_open(database, f"{title} | Piet"), text) == [expected]


def test_pronoun_does_not_link_a_report_to_an_action(database):
    translation = "Translate them (questions)"
    group = with_open(database, "Draft the questions | Anna", f"{translation} | Piet")
    text = "Questions: Anna sent them round. Translation: Piet needs until 19 Feb."

    assert f"A-2 Piet: {translation} 19/2" in offers(group, text)


@pytest.mark.parametrize("opening", ["Piet will", "Action: Piet to"])
@pytest.mark.parametrize("readers", ["comments by", "feedback from all until"])
def test_deadline_for_comments_is_not_the_owners(group, opening, readers):
    rest = f"a concept note by 20 February, {readers} 10 March"

    assert offers(group, f"{opening} send {rest}") == [f"Piet: Send {rest} 20/2"]


def test_subject_ends_before_a_reason(group):
    text = "We need the banner because time is short. Piet prints it."

    assert offers(group, text) == ["Piet: Print it (banner)"]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "Anna merges the comments and sends them to everyone by 1 March.",
            "Anna: Merge the comments and send them to everyone 1/3",
        ),
        (
            "Anna reads the call, checks our eligibility and tells us the result.",
            "Anna: Read the call, check our eligibility and tell us the result",
        ),
        (
            "Actions\n- Anna reads the call and writes a summary",
            "Anna: Read the call and write a summary",
        ),
        ("Actions\n- Anna finishes the slides", "Anna: Finish the slides"),
        ("Anna prints the slides and notes.", "Anna: Print the slides and notes"),
        (
            "Anna prints the slides and notes the day before.",
            "Anna: Print the slides and notes the day before",
        ),
    ],
)
def test_every_verb_of_a_task_becomes_an_instruction(group, text, expected):
    assert offers(group, text) == [expected]


@pytest.mark.parametrize(
    ("title", "text", "is_done"),
    [
        ("Update the map", "The map is now up to date.", True),
        ("Update the map", "The map is not up to date.", False),
        ("Print the map", "The map is up to date.", False),
        ("Set up a shared folder", "The shared folder exists now.", True),
        ("Clean up the shared folder", "The shared folder exists.", False),
        ("Get two catering offers", "Piet has two catering offers.", True),
        ("Get three catering offers", "Piet has two catering offers.", False),
        ("Get the offers", "Piet has two offers, one is missing.", False),
        ("Get the offers", "Piet has two offers, waiting for a third.", False),
        ("Compare two catering offers", "Piet has two catering offers.", False),
    ],
)
def test_a_state_finishes_only_the_task_that_leads_to_it(
    database, title, text, is_done
):
    found = offers(with_open(database, f"{title} | Piet"), text)

    assert found == ([f"Done: {title}"] if is_done else [])


def test_a_summary_may_be_about_one_topic(database):
    group = with_open(
        database,
        "Prepare the workshop programme | Piet",
        "Promote the workshop | Anna",
        "Write the report | Anna",
    )

    assert offers(group, "It went well. All workshop tasks are done.") == [
        "? Done: Prepare the workshop programme",
        "? Done: Promote the workshop",
    ]


def test_my_is_no_topic_of_a_summary(database):
    group = with_open(database, "Write the report | Zora", "Book the venue | Anna")

    assert offers(group, "All my tasks are done.") == ["? Done: Write the report"]


@pytest.mark.parametrize(
    ("after", "is_done"),
    [("Anna will order the lunch.", True), ("But they are not yet final.", False)],
)
def test_a_shared_status_holds_unless_the_next_sentence_qualifies_it(
    group, after, is_done
):
    found = offers(group, f"Foreword and skills chapter are in. {after}")

    done = {"Done: Write the foreword", "Done: Write the skills chapter"}
    assert done.intersection(found) == (done if is_done else set())


@pytest.mark.parametrize(
    "sentence",
    [
        "Instead we organise a side event",
        "So we only go for calls with full funding",
        "The webinar will be 60 minutes instead of 90",
        "Vote 5 to 2 for Ghent",
        "Vote: 4 for Ghent, 2 for Lyon",
    ],
)
def test_a_choice_between_options_is_offered_as_a_decision(group, sentence):
    (found,) = offers(group, f"{sentence}.")

    assert found.endswith(f"Decision: {sentence}")


@pytest.mark.parametrize(
    "text",
    [
        "Budget was sent and approved.",
        "The budget was submitted and approved.",
        "Anna sent the budget and it was approved by the board.",
        "Anna sent the budget and the board approved it.",
    ],
)
def test_approval_by_its_recipients_finishes_a_task_to_send_it(database, text):
    found = offers(with_open(database, "Send the budget | Anna"), text)

    assert [each for each in found if each[0] != "?"] == ["Done: Send the budget"]


def test_approval_in_the_meeting_is_still_a_decision(group):
    decision = "The budget was presented and approved"

    assert offers(group, f"{decision}.") == [f"Decision: {decision}"]


@pytest.mark.parametrize(
    ("text", "finished"),
    [
        ("Both reviews are done.", ["Review chapter 1", "Review chapter 2"]),
        ("All reviews are done.", ["Review chapter 1", "Review chapter 2"]),
        (
            "Both case studies are written.",
            ["Write case study A", "Write case study B"],
        ),
        ("The check is done.", ["Check the references"]),
        ("The review is done.", []),
        ("Both reviews are nearly done.", []),
        ("Not all reviews are done.", []),
        ("All reviews are done except one.", []),
        ("Both reviews will be done by 1 March.", []),
        ("Both hospitals are booked.", []),
        ("The review is done for both languages.", []),
        ("The check is not done.", []),
    ],
)
def test_report_names_tasks_by_one_word(database, text, finished):
    group = with_open(
        database,
        "Review chapter 1 | Anna",
        "Review chapter 2 | Piet",
        "Write case study A | Anna",
        "Write case study B | Piet",
        "Check the references | Piet",
        "Book a hospital in Ghent | Anna",
        "Book a hospital in Lyon | Piet",
        "Book a hospital in Graz | Zora",
    )

    assert offers(group, text) == [f"Done: {title}" for title in finished]


@pytest.mark.parametrize(
    "sentence",
    [
        "We decide to merge the two chapters",
        "We ruled out a second day",
        "We turned down the invitation",
        "We came to the decision that one reminder is enough",
        "OK, we go for one hour",
        "The trip is off, we decided it costs too much",
        "The newsletter goes quarterly, as agreed today",
        "Voted 2 to 1 for Porto",
        "Settled: no recordings",
        "It's agreed that the results are published in full",
        "Consensus that we stay with Teams",
    ],
)
def test_plain_decision_is_ticked(group, sentence):
    assert offers(group, f"{sentence}.") == [f"Decision: {sentence}"]


@pytest.mark.parametrize(
    "sentence",
    [
        "Outline approved",
        "The outline was accepted",
        "Everybody agreed with the outline",
        "Compromise accepted by everyone",
        "Looked at both venues and picked the library",
        "After the vote we take variant B",
        "We're sticking with Teams",
        "Outcome: talks are recorded",
        "Three case studies, not five. Agreed",
        "Anna was elected co-chair",
    ],
)
def test_possible_decision_is_offered(group, sentence):
    assert ticked_or_not(offers(group, f"{sentence}.")) == [f"Decision: {sentence}"]


@pytest.mark.parametrize(
    "sentence",
    [
        "The board approved our budget in December",
        "They turned down the invitation",
        "We decide on the venue in March",
        "We decided this in December",
        "We signed off with a joke",
        "Voted for by most respondents: data access",
    ],
)
def test_other_decision_is_not_ticked(group, sentence):
    assert f"Decision: {sentence}" not in offers(group, f"{sentence}.")


@pytest.mark.parametrize(
    "sentence",
    [
        "The date is not yet agreed",
        "The proposal was accepted by the funder",
        "Selected clusters get a grant",
    ],
)
def test_news_with_the_words_of_a_decision_is_not_suggested(group, sentence):
    assert offers(group, f"{sentence}.") == []


@pytest.mark.parametrize(
    ("title", "text", "is_done"),
    [
        ("Upload the slides", "Slides are on the website now.", True),
        ("Fix the date of the fair", "The date of the fair is fixed.", True),
        ("Book the flights", "Piet looked at flights, nothing booked so far.", False),
        ("Write the annex", "The annex is overdue, Piet apologised.", False),
    ],
)
def test_short_report(database, title, text, is_done):
    found = offers(with_open(database, f"{title} | Piet"), text)

    assert [each for each in found if "Done: " in each] == [f"Done: {title}"] * is_done


def test_picking_a_task_up_again_only_moves_its_date(database):
    group = with_open(database, "Line up guests for the podcast | Zora")
    text = (
        "The podcast I was meant to be lining up guests for is on ice; "
        "I'll pick that up again and have it sorted by 30 April."
    )

    assert offers(group, text) == ["A-1 Zora: Line up guests for the podcast 30/4"]


@pytest.mark.parametrize(
    "text",
    [
        "Actions\nAnna will ask the clusters. I will book the bus.",
        "Action: Anna will ask the clusters. I will book the bus.",
        "~ Anna asks the clusters\n~ I book the bus",
        "anna will ask the clusters. i will book the bus",
    ],
)
def test_each_of_two_tasks_has_its_own_owner(database, text):
    found = offers(with_open(database, "Write the hiking guide | Anna"), text)

    assert found == ["Anna: Ask the clusters", "Zora: Book the bus"]


@pytest.mark.parametrize(
    "text",
    [
        "Action list\n- A-1: still waiting for four maps. Anna keeps chasing.",
        "I have not yet written the hiking guide, but will by 11 February.",
    ],
)
def test_carrying_on_is_no_new_task(database, text):
    group = with_open(database, "Write the hiking guide | Zora")

    items = group.preview(2, text).draft.items

    assert not [i for i in items if (i.selected or i.is_untouched) and not i.numbers]


def test_action_that_is_carried_over_is_not_suggested_as_done(database):
    title = "Check the competition law rules"
    text = "Carried over:\n- Competition law check - Zora - now 26 Feb"

    assert f"? Done: {title}" not in offers(
        with_open(database, f"{title} | Zora"), text
    )


@pytest.mark.parametrize("news", ["I will be away in March", "Piet will be on leave"])
def test_news_after_a_task_is_no_second_task(database, news):
    group = with_open(database, "Write the hiking guide | Anna")

    found = offers(group, f"Action: Anna to book the room. {news}.")

    assert found == ["Anna: Book the room"]


@pytest.mark.parametrize("question", ["how", "what", "where"])
def test_hedge_in_an_indirect_question_leaves_a_task_firm(group, question):
    task = f"the bank {question} we could pay"

    assert offers(group, f"Piet asks {task} by 3 May.") == [f"Piet: Ask {task} 3/5"]
