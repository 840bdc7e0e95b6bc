"""What becomes of a motion between its proposal and the vote. All are fictional."""

from datetime import date

import pytest

from bot.domain.minutes.notes import parse_notes

pytestmark = pytest.mark.extended

HEAD = "Minutes of the board meeting\nPresent: Anna Example (Treasurer)\n\n## Fees\n"
MOTIONS = [
    "Jo moved that the fee be 50 euros.",
    "Resolution 1: That the fee be 50.",
    "Jo moved, seconded by Eva, that the fee be 50 euros.",
]
AMENDMENT = "Eva moved an amendment to make it 80."


def ticked(*paragraphs):
    notes = parse_notes(HEAD + "\n\n".join(paragraphs), held_on=date(2027, 1, 12))
    return [decision.text for decision in notes.decisions if decision.selected]


def test_carried_motion_says_so():
    assert ticked(MOTIONS[0], "Carried.") == [f"{MOTIONS[0]} Carried"]


@pytest.mark.parametrize("motion", MOTIONS)
@pytest.mark.parametrize(
    ("votes", "is_amended"),
    [
        ("The amendment was carried. The motion as amended was carried.", True),
        ("The motion as amended was carried.", True),
        ("Carried. The substantive motion was then carried.", True),
        ("The amendment was lost. The original motion was then carried.", False),
        ("It was not seconded. The motion was carried.", False),
        ("Nobody took it up. The original motion was carried.", False),
    ],
)
def test_motion_includes_only_a_carried_amendment(motion, votes, is_amended):
    (decision,) = ticked(motion, AMENDMENT, votes)

    assert "50" in decision
    assert ("80" in decision) == is_amended


@pytest.mark.essential
@pytest.mark.parametrize("motion", MOTIONS)
@pytest.mark.parametrize("result", ["", "The motion as amended was lost."])
def test_carried_amendment_alone_decides_nothing(motion, result):
    assert ticked(motion, AMENDMENT, "The amendment was carried.", result) == []


def test_amendment_to_a_document_is_a_motion_of_its_own():
    other = "Eva moved an amendment to the statutes on proxies, carried unanimously."

    assert len(ticked("RESOLVED: to pay the fee.", other)) == 2


@pytest.mark.parametrize(
    "outcome",
    [
        "Consideration of this resolution was adjourned to the next general meeting.",
        "The resolution was referred back to the finance group.",
        "The motion lapsed.",
        "The resolution did not obtain the required two-thirds majority.",
        "The vote was tied and the Chair used her casting vote against.",
        "After discussion, it was agreed that the motion be withdrawn.",
        "Eva moved that the matter be referred back to the Board. Carried.",
        "Some wanted advice first. Consideration was deferred to December.",
        "After discussion this item was held over until the autumn.",
        "Het punt wordt aangehouden tot mei.",
        "The resolution was referred back to the finance group. All agreed.",
        "Mise aux voix, cette résolution est rejetée par 3 voix contre 2.",
        "Der Antrag wurde an den Ausschuss verwiesen.",
    ],
)
@pytest.mark.parametrize("layout", ["{}\n\n{}", "{} {}", "| 4 | Fees; {} {} |"])
def test_resolution_with_any_other_outcome_is_not_ticked(layout, outcome):
    for motion in MOTIONS:
        assert ticked(layout.format(motion, outcome)) == []


@pytest.mark.parametrize(
    "remark",
    [
        "The resolution will be sent to all members.",
        "The question of the logo was deferred.",
        "The resolution was criticised by Eva. The resolution was carried.",
        "Carried. The resolution was sent to the bank.",
    ],
)
def test_resolution_survives_a_remark_about_it(remark):
    assert ticked(MOTIONS[1], remark) == ["That the fee be 50"]


def test_vote_after_a_proposal_is_about_that_proposal():
    (decision,) = ticked(
        "La Presidenta propone un curso.",
        "Sometida a votación, la propuesta queda aprobada por mayoría.",
    )

    assert "curso" in decision


def test_listed_resolution_loses_its_conjunction():
    text = "It was resolved:\n(a) to pay the fee; and\n(b) to close the old account."

    assert ticked(text) == ["To pay the fee", "To close the old account"]


def test_count_of_votes_is_added_without_the_seconder():
    votes = "For: 3. Against: 1"

    assert ticked(MOTIONS[0], "Seconded: Eva Doe.", votes) == [f"{MOTIONS[0]} {votes}"]


@pytest.mark.parametrize(("result", "count"), [("", 0), ("Carried.", 1)])
def test_draft_resolution_needs_a_result(result, count):
    lead = "Jo presented the following draft resolution:"

    assert len(ticked(lead, "RESOLVED, that the fee be 50.", result)) == count


@pytest.mark.parametrize(
    "text",
    [
        "Der Vorstand beschließt, am 20. April teilzunehmen",
        "Der Vorstand beschließt, die 12. Tagung auszurichten",
        "Der Vorstand beschließt, 500 Euro inkl. Reisekosten zu zahlen",
        "The board resolved to pay approx. EUR 500 to St. Mary's",
        "Adoption of the accounts was proposed by Jo, seconded by Eva and carried",
    ],
)
def test_resolution_is_exactly_its_own_sentence(text):
    assert ticked(f"The reserves have grown by 20. {text}.") == [text]


def test_resolution_keeps_its_condition():
    text = "It was resolved to buy a van. This is subject to the grant being confirmed"

    assert ticked(text) == [text]


def test_subjunctive_keeps_its_that():
    assert ticked("RESOLVED that the fee be paid.") == ["That the fee be paid"]
    assert ticked("RESOLVED that the fee will be paid.") == ["The fee will be paid"]


@pytest.mark.parametrize("gap", ["\n", "\n\n"])
@pytest.mark.parametrize(
    "entries", ["Jo Doe\nEva Muster", "(a) Jo Doe\n(b) Eva Muster"]
)
def test_resolution_keeps_a_lettered_or_plain_list(entries, gap):
    lead = "It was resolved that the following be appointed to the Board:"
    text = f"1. Board\n{lead}\n{entries}\n2. Close\nThank you"

    assert ticked(text.replace("\n", gap)) == [f"{lead} Jo Doe; Eva Muster"]


def test_resolutions_that_were_set_aside_count_towards_the_limit():
    item = "## Item {0}\nResolution: Buy {0} vans.\n\nThe motion lapsed.\n"
    text = "".join(map(item.format, range(210)))

    assert parse_notes(text, held_on=date(2027, 1, 12)).is_truncated
