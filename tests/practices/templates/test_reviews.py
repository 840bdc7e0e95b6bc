"""Views of reviews and of two versions fit into Slack, whatever was typed."""

from dataclasses import replace

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bot.domain.group.clusters import Cluster, Theme
from bot.domain.practices import (
    PracticeLabel,
    PracticeStatus,
    Review,
    ReviewKind,
    ReviewState,
    Verdict,
)
from bot.domain.practices.reviews import (
    REMARKABLE,
    Criterion,
    CriterionAnswer,
    Opinion,
    check_opinion,
    tidy_opinion,
)
from bot.domain.practices.validation import changed_fields
from bot.playground import validation as playground_validation
from templates.practices import cards, comparison, fields, form, formatting
from templates.practices import modals as practice_modals
from templates.practices import notifications as practice_notifications
from templates.practices import reviews as review_form
from templates.practices.buttons import PracticeTarget, read_target, value_of
from templates.practices.form import PracticeModalState

from support.factories import NOW, a_content, a_practice

NASTY = st.text(
    st.characters() | st.sampled_from("&<>*_~`|@#!\n\u0301\U0001f468\u200d"),
    max_size=300,
)
FULL = Opinion(
    answers=dict.fromkeys(Criterion, CriterionAnswer.PARTLY),
    verdict=Verdict.CHANGES,
    remarks=dict.fromkeys(REMARKABLE, "Since when?"),
    comment="Fine.",
)


def a_review(**changes):
    values = {
        "id": 3,
        "sig_id": 1,
        "practice_id": 1,
        "revision": 1,
        "reviewer_id": 2,
        "cluster_id": 4,
        "opinion": FULL,
        "state": ReviewState.GIVEN,
        "asked_at": NOW,
    }
    return Review(**(values | changes))


def view_is_fine(view):
    playground_validation.check_view(view.to_dict(), kind="modal")


def post_is_fine(post):
    playground_validation.check_message(
        {k: v for k, v in post.arguments().items() if v is not None}
    )


@settings(max_examples=25)
@given(NASTY, NASTY)
def test_any_text_makes_valid_views_and_messages(typed, other):
    title = typed[:100]
    practice = a_practice(content=a_content(title=title), revision=2, reason=typed)
    opinion = replace(FULL, remarks=dict.fromkeys(REMARKABLE, other), comment=typed * 3)
    review = a_review(opinion=opinion, revision=2)
    cluster = Cluster(id=4, key="cl", name=other[:150], country="DK")

    view_is_fine(
        review_form.step_1(practice, a_review(id=3, opinion=opinion), is_changed=True)
    )
    view_is_fine(review_form.step_2(practice, a_review(id=3, opinion=opinion)))
    view_is_fine(review_form.not_needed(practice, opinion))
    view_is_fine(review_form.reviews_modal(practice, [review] * 3, {4: cluster}))
    view_is_fine(practice_modals.reject_form(practice, reason=typed * 3))
    view_is_fine(practice_modals.supersede_form(practice, newer=typed))
    for post in (
        review_form.review_request(practice, review),
        review_form.review_request(practice, replace(review, kind=ReviewKind.REFEREE)),
        review_form.review_reminder(practice, review),
        review_form.review_cancelled(practice),
        review_form.too_few_reviewers(practice, 1),
        review_form.decision_request(practice, [review]),
        review_form.thanks(practice, review),
        review_form.queue([(practice, review)] * 60),
        practice_notifications.changes_requested(
            practice, dict.fromkeys(REMARKABLE, (other, typed))
        ),
        practice_notifications.rejected(practice),
        cards.announcement(practice, [cluster]),
    ):
        post_is_fine(post)


@settings(max_examples=25)
@given(st.lists(NASTY, min_size=8, max_size=8))
def test_any_two_versions_can_be_shown(texts):
    names = ("title", "summary", "problem", "description")
    before = a_content(**dict(zip(names, texts[:4], strict=True)))
    practice = a_practice(
        revision=2,
        content=a_content(country="FI", **dict(zip(names, texts[4:], strict=True))),
    )
    fields = changed_fields(before, practice.content)

    for offset in range(0, len(fields), comparison.PAGE):
        view = comparison.compare_view(
            practice, before, first=1, offset=offset, fields=fields, themes={}
        )
        view_is_fine(view)
        assert comparison.read_comparison(view.to_dict()) == (1, 1)


def texts_of(view):
    """Return the pieces of the differences with their styles."""
    return [
        (element["text"], tuple(element.get("style") or ()))
        for block in view.to_dict()["blocks"]
        if block["type"] == "rich_text"
        for part in block["elements"]
        for element in part["elements"]
    ]


def compared(old, new):
    practice = a_practice(revision=2, content=a_content(description=new))
    return comparison.compare_view(
        practice,
        a_content(description=old),
        first=1,
        fields=("description",),
        themes={},
    )


def test_what_went_is_struck_through_and_what_came_is_bold():
    view = compared("The nurse comes weekly.", "The nurse comes daily.")

    assert texts_of(view) == [
        ("Description\n", ("italic",)),
        ("The nurse comes ", ()),
        ("weekly. ", ("strike",)),
        ("daily.", ("bold",)),
    ]


def test_long_passages_that_stayed_are_cut():
    middle = "word " * 200
    view = compared(f"old {middle}end", f"new {middle}end")

    shown = "".join(text for text, _ in texts_of(view))
    assert len(shown) < 300
    assert "…" in shown


def test_texts_with_nothing_in_common_stand_one_after_the_other():
    view = compared("a b " * 300, "c b " * 300)

    assert len(texts_of(view)) == 3


def test_pages_of_changes_lead_to_each_other():
    practice = a_practice(revision=2)
    names = tuple(formatting.FIELDS)[: comparison.PAGE + 1]

    def buttons(offset):
        view = comparison.compare_view(
            practice,
            practice.content,
            first=1,
            offset=offset,
            fields=names,
            themes={},
        )
        last = view.to_dict()["blocks"][-1]
        return [element["text"]["text"] for element in last["elements"]]

    assert buttons(0) == ["Next"]
    assert buttons(comparison.PAGE) == ["Previous"]


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ("P-7", ("P-7", None)),
        ("P-7 2", ("P-7", 2)),
        ("7 version 12", ("7", 12)),
    ],
)
def test_a_version_may_be_named(typed, expected):
    assert comparison.parse_arguments(typed) == expected


@pytest.mark.parametrize("typed", ["P-7 two", "P-7 -1", "P-7 ١", "P-7 9999999"])
def test_a_version_is_a_number(typed):
    with pytest.raises(Exception, match="Enter the version as a number"):
        comparison.parse_arguments(typed)


def test_a_button_carries_what_was_seen_and_reads_older_ones():
    practice = a_practice(id=12, revision=3, sig_id=4)

    target = read_target(value_of(practice))

    assert target == PracticeTarget(practice_id=12, revision=3, sig_id=4)
    assert read_target("12") == PracticeTarget(practice_id=12)
    assert read_target("12:3") == PracticeTarget(practice_id=12, revision=3)
    assert read_target("12::4") == PracticeTarget(practice_id=12, sig_id=4)


def state_of(view):
    """Return what Slack would send for a form that nobody touched."""
    values = {}
    for block in view["blocks"]:
        element = block.get("element")
        if element is None:
            continue
        typed = {"type": element["type"]}
        if "multi" in element["type"] or element["type"] == "checkboxes":
            typed["selected_options"] = element.get("initial_options", [])
        elif "select" in element["type"] or element["type"] == "radio_buttons":
            typed["selected_option"] = element.get("initial_option")
        else:
            typed["value"] = element.get("initial_value")
        values[block["block_id"]] = {element["action_id"]: typed}
    return view | {"state": {"values": values}}


@pytest.mark.parametrize(
    "opinion",
    [
        FULL,
        replace(FULL, verdict=Verdict.DECLINE, remarks={}),
        replace(
            FULL,
            verdict=Verdict.ACCEPT,
            label=PracticeLabel.PROMISING,
            names_no_patient=True,
            remarks={},
        ),
    ],
)
def test_an_untouched_form_gives_back_what_it_showed(opinion):
    practice = a_practice()
    first = state_of(
        review_form.step_1(practice, a_review(id=3, opinion=opinion)).to_dict()
    )
    assert review_form.read_id(first) == 3

    read = review_form.read_answers(first).onto(opinion)
    if opinion.remarks:
        second = state_of(
            review_form.step_2(practice, a_review(id=3, opinion=read)).to_dict()
        )
        read = review_form.read_answers(second).onto(read)

    assert tidy_opinion(read) == opinion
    assert check_opinion(tidy_opinion(read)) == {}


def test_every_field_that_can_be_remarked_on_has_a_hint_that_says_it():
    choices = fields.PracticeFormContext(
        themes=(Theme(slug="one", label="Theme one", position=1),),
        remarks={name: (f"About {name}.",) for name in REMARKABLE},
    )
    about = PracticeModalState(nonce="n", practice_id=1, number=7)
    hints = {}
    for step in (form.step_1, form.step_2):
        for block in step(about, a_content(), choices).to_dict()["blocks"]:
            if block.get("hint"):
                hints[block["block_id"]] = block["hint"]["text"]

    for name in REMARKABLE:
        assert hints[name] == f"Reviewer's comment: About {name}."


@pytest.mark.parametrize(
    ("remarks", "step"),
    [
        ({}, form.STEP_1),
        ({"evidence": ("x",)}, form.STEP_2),
        ({"title": ("x",), "evidence": ("y",)}, form.STEP_1),
    ],
)
def test_the_form_opens_where_something_should_change(remarks, step):
    choices = fields.PracticeFormContext(themes=(), remarks=remarks)
    about = PracticeModalState(nonce="n", practice_id=1, number=7)

    view = form.initial_step(about, a_content(), choices)

    assert view.to_dict()["callback_id"] == step


def test_two_clusters_of_one_country_are_named_in_full():
    danish = Cluster(id=1, key="a", name="North", country="DK")
    other = Cluster(id=2, key="b", name="South", country="DK")
    portuguese = Cluster(id=3, key="c", name="West", country="PT")

    assert formatting.clusters([danish, portuguese]) == "Denmark, Portugal"
    assert formatting.clusters([danish, other, portuguese]) == "North, South, Portugal"


def test_no_message_to_an_author_names_a_cluster_or_a_person():
    practice = a_practice(status=PracticeStatus.CHANGES_REQUESTED, cluster_name="Own")
    text = practice_notifications.changes_requested(
        practice, {"title": ("Shorter.",)}
    ).text

    assert "Shorter." in text
    assert "Cluster" not in text
