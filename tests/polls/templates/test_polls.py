"""Poll views: Slack's limits, escaping, winners and time zones."""

from dataclasses import replace
from datetime import timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.domain.group.successions import Lineage
from bot.domain.polls import (
    Poll,
    PollAnswer,
    PollState,
    PollView,
    PollVote,
    Slot,
    VoterAnswers,
    tally,
)
from bot.domain.polls.drafts import MAX_SLOTS, PollDraft, new_draft
from bot.playground import validation
from templates.common.messages import SECTION_LIMIT
from templates.meetings.formatting import duration
from templates.polls import messages as cards
from templates.polls import modals as poll_modals
from templates.polls.modals import PollModalState

from support.factories import NOW

BRUSSELS = "Europe/Brussels"
HOSTILE = "<!channel> *bold* & <@U1> " + "x" * 90
# Slack's block limit, and the longest text that it shows in full.
BLOCKS = 50
TEXT = 4000


def make_poll(slots=2, **changes):
    starts = [NOW + timedelta(days=20 + number) for number in range(slots)]
    values = {
        "id": 4,
        "number": 3,
        "title": "Kick-off",
        "zone": BRUSSELS,
        "duration_minutes": 90,
        "mode": "hybrid",
        "deadline_at": NOW + timedelta(days=7),
        "slots": tuple(
            Slot(
                id=number,
                position=number,
                starts_local=start.astimezone(ZoneInfo(BRUSSELS)).replace(tzinfo=None),
                starts_at=start,
            )
            for number, start in enumerate(starts, start=1)
        ),
    }
    return Poll(**values | changes)


def make_vote(slot, cluster, answer=PollAnswer.YES):
    return PollVote(
        slot_id=slot, person_id=1, answer=answer, cluster=cluster, speaks_for=cluster
    )


def make_view(poll, *ballots, clusters=("ee", "lv"), names=None, **changes):
    totals = tally(poll.slots, ballots, clusters=clusters, lineage=Lineage())
    values = {
        "sig_id": 1,
        "poll": poll,
        "tally": totals,
        "names": names or {},
        "zones": {BRUSSELS: 2},
        "as_of": NOW,
        "may_lead": True,
        "may_answer": True,
        "meeting_ref": "M-7",
    }
    return PollView(**values | changes)


def text_of(post):
    return str([block.to_dict() for block in post.blocks])


@pytest.mark.parametrize("state", PollState)
def test_largest_poll_fits_slack_limits(state):
    keys = [f"c{number}" for number in range(60)]
    poll = make_poll(MAX_SLOTS, title=HOSTILE, place=HOSTILE * 2, state=state)
    ballots = [make_vote(slot.id, key) for slot in poll.slots for key in keys]
    names = {key: f"{HOSTILE} {key}" for key in keys}
    zones = dict.fromkeys(("Asia/Tokyo", "America/New_York", "Pacific/Apia"), 1)
    poll_view = make_view(poll, *ballots, clusters=keys, names=names, zones=zones)

    for render in (
        cards.question,
        cards.card,
        cards.answers,
        cards.result,
        cards.reminder,
        cards.zone_corrected,
    ):
        post = render(poll_view)
        blocks = [block.to_dict() for block in post.blocks]
        validation.check_blocks(blocks)
        validation.check_message((post.preferred or post).content())
        assert len(blocks) <= BLOCKS
        assert len(post.text) <= TEXT
        texts = [b["text"]["text"] for b in blocks if b["type"] == "section"]
        assert all(0 < len(text) <= SECTION_LIMIT for text in texts)
        assert "<!channel>" not in str(blocks)
        assert "<@U1>" not in str(blocks)


def test_list_escapes_titles_and_pages():
    polls = [make_poll(id=n, number=n, title=HOSTILE) for n in range(1, 25)]

    post = cards.listing(polls, sig_id=1, offset=10)

    assert "24 polls*, 11 to 20" in post.text
    assert "<!channel>" not in text_of(post)
    assert "polls_page_before" in text_of(post)
    assert "No polls yet" in cards.listing([], sig_id=1).text


def test_channel_post_has_no_chair_buttons():
    text = text_of(cards.question(make_view(make_poll(), may_lead=False)))

    assert "poll_answer" in text
    assert "poll_close" not in text


def test_votes_name_clusters():
    poll_view = make_view(
        make_poll(),
        make_vote(1, "ee"),
        make_vote(1, "lv", PollAnswer.IF_NEED_BE),
        names={"ee": "Estonia", "lv": "Latvia"},
    )

    text = text_of(cards.answers(poll_view))

    assert r"*Estonia*\nYes: Fri 11 Dec :star:" in text
    assert r"*Latvia*\nIf need be: Fri 11 Dec" in text
    assert text.count("Estonia") == 1
    assert "Best so far" in text
    assert "Estonia" not in text_of(cards.card(poll_view))


@pytest.mark.parametrize("state", PollState)
def test_answers_name_dates_and_non_voters(state):
    view = make_view(make_poll(state=state), make_vote(2, "ee"))

    assert r"*ee*\nYes: Sat 12 Dec" in text_of(cards.answers(view))
    assert "*No vote from:* lv" in text_of(cards.answers(view))


@pytest.mark.parametrize(
    ("ballots", "expected"),
    [
        ([make_vote(2, "ee")], "1 of 2 clusters can attend"),
        (
            [make_vote(1, "ee", PollAnswer.IF_NEED_BE), make_vote(2, "lv")],
            "has more yes votes",
        ),
        (
            [make_vote(1, "ee"), make_vote(2, "lv")],
            "The earliest of the best times",
        ),
    ],
)
def test_result_explains_winner(ballots, expected):
    post = cards.result(make_view(make_poll(state=PollState.CLOSED), *ballots))

    assert expected in post.blocks[2].to_dict()["text"]["text"]


def test_no_winner_without_votes():
    post = cards.result(make_view(make_poll(state=PollState.CLOSED)))

    assert "You can extend the deadline or select a time yourself" in post.text
    assert "Best time" not in text_of(post)


def test_past_slots_have_no_button():
    later = NOW + timedelta(days=20, hours=1)
    poll = make_poll(state=PollState.CLOSED)

    some = cards.result(make_view(poll, make_vote(1, "ee"), as_of=later))
    none = cards.result(
        make_view(poll, make_vote(1, "ee"), as_of=later + timedelta(days=9))
    )

    assert text_of(some).count("poll_decide") == 1
    assert "11 Dec" not in text_of(some)
    assert "poll_decide" not in text_of(none)
    assert "All the proposed times have passed" in none.text


@pytest.mark.parametrize(
    ("minutes", "expected"), [(45, "45 min"), (60, "1 h"), (90, "1 h 30 min")]
)
def test_duration_format(minutes, expected):
    assert duration(minutes) == expected


# Forms


def submitted(view):
    """Return the view as Slack sends it back when nothing was changed."""
    body = view.to_dict()
    state = {}
    for block in body["blocks"]:
        if block["type"] == "input":
            element = block["element"]
            names = {
                "datepicker": ("selected_date", element.get("initial_date")),
                "timepicker": ("selected_time", element.get("initial_time")),
                "checkboxes": ("selected_options", element.get("initial_options", [])),
                "multi_static_select": (
                    "selected_options",
                    element.get("initial_options", []),
                ),
                "plain_text_input": ("value", element.get("initial_value")),
            }
            option = ("selected_option", element.get("initial_option"))
            name, value = names.get(element["type"], option)
            entry = {"type": element["type"], name: value}
            state[block["block_id"]] = {element["action_id"]: entry}
    return body | {"state": {"values": state}}


STATE = PollModalState(sig_id=7, nonce="n", poll_id=4, version=2, zone=BRUSSELS)


@pytest.mark.parametrize("generation", [0, 3])
def test_new_poll_modal_round_trips(generation):
    start = new_draft(BRUSSELS, zones={BRUSSELS: 1}, now=NOW)
    entered = {"title": HOSTILE, "day_1": "2026-12-07", "time_1": "10:00"}
    draft = PollDraft(
        values={**start.values, **entered},
        slot_count=MAX_SLOTS,
        generation=generation,
        zones=start.zones,
    )
    state = replace(STATE, shown=MAX_SLOTS, generation=generation)

    parsed, values = poll_modals.read(submitted(poll_modals.expanded(state, draft)))

    assert parsed == state
    filled = {name: value for name, value in values.items() if value}
    assert filled == dict(draft.values)


def test_ballot_round_trips():
    answers = {1: PollAnswer.YES, 2: PollAnswer.IF_NEED_BE}
    unticked = dict.fromkeys(range(3, MAX_SLOTS + 1), "no")
    answered = VoterAnswers(poll=make_poll(MAX_SLOTS), answers=answers)

    for variant in (answered, replace(answered, is_saved=False)):
        parsed, values = poll_modals.read(submitted(poll_modals.ballot(STATE, variant)))

        assert parsed == STATE
        assert (
            poll_modals.read_answers(values) == {1: "yes", 2: "if_need_be"} | unticked
        )


def test_deadline_and_zone_modals_are_prefilled():
    poll = make_poll()

    _, deadline = poll_modals.read(submitted(poll_modals.deadline(STATE, poll)))
    _, zone = poll_modals.read(submitted(poll_modals.zone(STATE, poll)))

    assert deadline == {
        "deadline_day": "2026-11-28",
        "deadline_time": "13:00",
    }
    assert zone == {"zone": BRUSSELS}


def test_ballot_of_earlier_release_is_read():
    view = submitted(poll_modals.ballot(STATE, VoterAnswers(poll=make_poll())))
    chosen = {"type": "radio_buttons", "selected_option": {"value": "yes"}}
    view["blocks"] = [{"type": "input", "block_id": "slot_2"}]
    view["state"]["values"] = {"slot_2": {"value": chosen}}

    assert poll_modals.read_answers(poll_modals.read(view)[1]) == {2: "yes"}


def test_longest_date_fits_a_checkbox():
    slot = replace(make_poll().slots[0], starts_at=NOW.replace(month=9, day=30))
    voter = VoterAnswers(poll=replace(make_poll(), slots=(slot,)))

    box = poll_modals.ballot(STATE, voter).to_dict()["blocks"][1]["element"]

    assert len(box["options"][0]["text"]["text"]) <= 75


def test_best_time_is_named_above_table():
    post = cards.question(make_view(make_poll(), make_vote(2, "ee"))).preferred

    _, best, table, *_ = post.content()["blocks"]

    assert "12 December 2026" in best["text"]["text"]
    cells = [cell["elements"][0]["elements"][0] for cell in table["rows"][2]]
    assert [cell["text"] for cell in cells[1:]] == ["1", "0", "0"]
    assert all(cell["style"]["bold"] for cell in cells)


def test_no_best_time_if_none_suits():
    view = make_view(make_poll(), make_vote(1, "ee", PollAnswer.NO))

    assert "Best" not in text_of(cards.question(view))


def test_if_need_be_menu_uses_readers_zone_and_qualifies_a_tick():
    voter = VoterAnswers(poll=make_poll(), answers={1: PollAnswer.YES})
    view = submitted(poll_modals.ballot(STATE, voter, "Europe/Tallinn"))
    first = view["blocks"][-1]["element"]["options"][0]
    view["state"]["values"]["if_need_be"]["value"]["selected_options"] = [first]

    _, values = poll_modals.read(view)

    assert first["text"]["text"] == "Fri 11 December, 14:00 Tallinn time"
    assert poll_modals.read_answers(values) == {1: "if_need_be", 2: "no"}


def test_times_on_one_day_are_told_apart():
    first = make_poll().slots[0]
    hour = timedelta(hours=1)
    second = Slot(
        id=2,
        position=2,
        starts_at=first.starts_at + hour,
        starts_local=first.starts_local + hour,
    )
    view = make_view(replace(make_poll(), slots=(first, second)), make_vote(2, "ee"))

    assert r"*ee*\nYes: Fri 11 Dec 14:00" in text_of(cards.answers(view))


def test_thanks_repeat_the_suitable_times():
    text = cards.answered(make_poll(), {1: PollAnswer.NO, 2: PollAnswer.YES}).text

    assert "12 December" in text
    assert "11 December" not in text
    assert "None of the times" in cards.answered(make_poll(), {1: PollAnswer.NO}).text
