"""An edit stays with its own line of the notes, or is reported."""

import pytest

from bot.compat.adapters.minutes_merging import Items, lines_only_in, merge_edits

PILOT = "The pilot runs in three wards of the county hospital until May."
COSTS = "Costs rose by 12 per cent."
VENUE = "Nobody has found a venue yet."
LOWER = COSTS.replace("12", "8")
TABLE = "| Task | Who |\n| --- | --- |\n| Book a room | Anna |"
ROW = "| Send the slides | Piet |"


def text(*paragraphs):
    return "\n\n".join(paragraphs)


def merge(original, edited, notes):
    """Return the merged text, and the lines that only the opposite merge has."""
    body = merge_edits(original, edited, notes, Items()).result()
    return body, lines_only_in(
        merge_edits(original, notes, edited, Items()).result(), body
    )


@pytest.mark.parametrize("is_swapped", [False, True])
@pytest.mark.parametrize(
    ("original", "one", "other", "expected"),
    [
        pytest.param(
            text(COSTS, PILOT, VENUE),
            text(PILOT, VENUE, COSTS),
            text(LOWER, PILOT, VENUE),
            text(PILOT, VENUE, LOWER),
            id="moved and changed",
        ),
        pytest.param(
            TABLE,
            text(TABLE, VENUE),
            f"{TABLE}\n{ROW}",
            text(f"{TABLE}\n{ROW}", VENUE),
            id="row before paragraph",
        ),
        pytest.param(
            PILOT,
            text(PILOT, "### Conference", VENUE),
            text(PILOT, COSTS),
            text(PILOT, COSTS, "### Conference", VENUE),
            id="paragraph before section",
        ),
        pytest.param(
            text("### Trial", PILOT),
            text("### Wards", PILOT),
            text("### Trial", COSTS, PILOT),
            text("### Wards", COSTS, PILOT),
            id="under a new heading",
        ),
        pytest.param(
            text(PILOT, COSTS),
            text(PILOT, "Noted.", COSTS),
            text(PILOT, COSTS, "Noted."),
            text(PILOT, "Noted.", COSTS, "Noted."),
            id="short line in two places",
        ),
        pytest.param(
            COSTS, f"{COSTS} {PILOT}", LOWER, f"{LOWER} {PILOT}", id="extended"
        ),
    ],
)
def test_independent_changes_both_apply(original, one, other, expected, is_swapped):
    changes = (other, one) if is_swapped else (one, other)

    assert merge(original, *changes) == (expected, ())


def test_line_that_both_have_added_is_printed_once():
    notes = text(PILOT, COSTS, VENUE)

    assert merge(text(PILOT, COSTS), text(VENUE, PILOT, COSTS), notes) == (notes, ())


@pytest.mark.parametrize("is_swapped", [False, True])
@pytest.mark.parametrize("bullet", ["", "- "])
def test_sentence_that_both_have_added_is_printed_once(is_swapped, bullet):
    changes = f"{PILOT} {VENUE}", text(PILOT, bullet + VENUE)
    edited, notes = changes[::-1] if is_swapped else changes

    assert merge(PILOT, edited, notes)[0] == notes


def test_deleted_line_that_comes_back_within_another_is_reported():
    merged = merge(text(PILOT, VENUE), PILOT, f"{PILOT} {VENUE}")

    assert merged == (f"{PILOT} {VENUE}", (PILOT,))


def test_rows_that_both_have_added_stay_in_the_table():
    other = "| Order lunch | Jo |"

    merged = merge(TABLE, f"{TABLE}\n{ROW}", f"{TABLE}\n{other}")

    assert merged == (f"{TABLE}\n{other}\n{ROW}", ())


@pytest.mark.parametrize(
    ("original", "edited", "notes"),
    [
        pytest.param(
            "The course fee is 40 euros.",
            "The course fee is 45 euros.",
            "The dinner fee is 40 euros.",
            id="sentence that nobody wrote",
        ),
        pytest.param(COSTS, "It got dearer.", LOWER, id="rewritten"),
        pytest.param(
            f"{PILOT} {COSTS}", text(PILOT, COSTS), f"{PILOT} {LOWER}", id="split"
        ),
        pytest.param(
            text(PILOT, COSTS), f"{PILOT} {COSTS}", text(PILOT, LOWER), id="joined"
        ),
        pytest.param(
            f"{PILOT} Anna Tamm said that the fee is fair.",
            f"{PILOT} Piet Sousa said that the fee is fair.",
            f"{PILOT} Anna Tamm said goodbye at noon.",
            id="another sentence",
        ),
        pytest.param(
            "Present: Anna, Piet, Clara",
            "Present: Anna, Piet, Clara, Jo",
            "Present: Jo, Anna, Piet, Clara",
            id="added in two places",
        ),
        pytest.param(
            text(f"{PILOT} {COSTS}", VENUE),
            text(PILOT, f"{VENUE} {COSTS}"),
            text(f"{PILOT} Costs rose.", VENUE),
            id="sentence moved",
        ),
    ],
)
def test_notes_overrule_an_edit_that_they_contradict(original, edited, notes):
    lost = tuple(edited.split("\n\n"))

    assert merge(original, edited, notes) == (notes, lost)


def test_edit_is_reported_if_too_many_lines_have_changed_to_compare(monkeypatch):
    monkeypatch.setattr("bot.compat.adapters.minutes_counterparts._MAX_PAIRS", 0)
    edited = COSTS.replace("Costs", "Fees")

    assert merge(COSTS, edited, LOWER) == (LOWER, (edited,))


@pytest.mark.parametrize("stop", ["", "."])
@pytest.mark.parametrize("moved", ["", f" {COSTS}"])
def test_sentence_made_a_bullet_conflicts_with_its_move_or_deletion(moved, stop):
    bullet = f"- {COSTS.removesuffix('.')}{stop}"
    original = text(f"{PILOT} {COSTS}", VENUE)
    notes = text(PILOT, VENUE + moved)

    assert merge(original, text(PILOT, VENUE, bullet), notes)[0] == notes


def test_new_table_has_its_header_as_long_as_it_has_a_row():
    merged = merge_edits(COSTS, f"{TABLE}\n{ROW}", LOWER, Items())
    _, room, _ = merged.changes()

    assert merged.result() == LOWER
    assert merged.result([room]) == text(LOWER, TABLE)


def test_row_that_is_kept_from_a_deleted_table_keeps_its_header():
    merged = merge_edits(
        text(COSTS, f"{TABLE}\n{ROW}"), COSTS, text(LOWER, f"{TABLE}\n{ROW}"), Items()
    )
    room, _ = merged.changes()

    assert merged.result() == LOWER
    assert merged.result([room]) == text(LOWER, TABLE)


def test_skipping_every_change_leaves_the_chosen_text():
    chosen = text(f"{PILOT} {LOWER}", VENUE)
    other = text(PILOT, f"{VENUE} It got dearer.", TABLE)
    merged = merge_edits(text(f"{PILOT} {COSTS}", VENUE), other, chosen, Items())

    applied = [change for change in merged.changes() if change.is_default]

    assert merged.result(applied) == chosen != merged.result()


@pytest.mark.parametrize("remark", ["Anna Tamm objected.", "Anna objected."])
@pytest.mark.parametrize("changed", [[], [PILOT.replace("May", "June")]])
def test_sentence_that_both_keep_outlasts_the_line_that_it_joined(remark, changed):
    joined = text(VENUE, f"{remark} {PILOT.replace('May', 'next July')}")
    chosen = text(*changed, VENUE, remark)

    merged, _ = merge(text(PILOT, VENUE, remark), joined, chosen)

    assert merged.count(remark) == 1
