"""Hostile text in every field of the form stays text in the paper and in Slack.

Each text is entered twice: plain, and as a bold list item in rich text fields.
"""

import re
from functools import cache

import pytest

from bot.domain.common.text import normalise
from bot.domain.practices import tidy
from bot.domain.practices.excerpts import EXCERPT_FIELDS
from bot.domain.practices.validation import check_details, check_lengths
from bot.services import practices
from bot.services.whitepaper import editions as whitepaper
from templates.practices import cards, form
from templates.practices.fields import PracticeFormContext
from templates.practices.form import PracticeModalState

from support.factories import NOW, make_content
from support.hostile_texts import (
    PRINTED,
    SENTINEL,
    TEXTS,
    assert_paper_is_safe,
    assert_slack_shows_text,
)
from support.practices.review_group import DECLARED, ReviewGroup

# Dates, codes, links and amounts have their own validation.
NOT_TEXTS = {"start", "end", "valid_as_of", "links", "nuts", "printed_name"}
NOT_TEXTS |= {"funding_total", "funding_eu"}


def views(content, themes):
    state = PracticeModalState(nonce="n")
    context = PracticeFormContext(themes=themes, declared=DECLARED)
    return (
        form.step_1(state, content, context),
        form.step_2(state, content, context),
        form.details_view(state, content),
    )


@cache
def serialised_views(content, themes):
    """Return the serialised views, cached because every text is entered into them."""
    return [view.to_dict() for view in views(content, themes)]


def fill_view(view, text, *, styled, skipped=()):
    """Return what Slack submits when every text input of a view holds this text."""
    values = {}
    for block in view["blocks"]:
        element = block.get("element") or {}
        name = block.get("block_id")
        kind = element.get("type")
        typed = f"Ordinary {name}." if name in skipped else text
        if kind == "rich_text_input":
            state = {"rich_text_value": rich(typed, styled=styled)}
        elif kind == "plain_text_input" and name not in NOT_TEXTS:
            one_line = typed if element.get("multiline") else _on_one_line(typed)
            state = {"value": one_line}
        elif kind == "plain_text_input":
            state = {"value": element.get("initial_value")}
        elif kind and "initial_options" in element:
            state = {"selected_options": element["initial_options"]}
        elif kind:
            state = {"selected_option": element.get("initial_option")}
        else:
            continue
        values[name] = {element["action_id"]: {"type": kind} | state}
    return view | {"state": {"values": values}}


def _on_one_line(text):
    """Return a text as a single-line input receives it when pasted."""
    return re.sub(r"[\r\n\t ]+", " ", text).strip()


def rich(text, *, styled):
    plain = {"type": "text", "text": text}
    section = {"type": "rich_text_section", "elements": [plain]}
    if not styled:
        return {"type": "rich_text", "elements": [section]}
    bold = {
        "type": "rich_text_section",
        "elements": [plain | {"style": {"bold": True}}],
    }
    items = {"type": "rich_text_list", "style": "bullet", "elements": [bold, section]}
    return {"type": "rich_text", "elements": [bold, items]}


def enter_text(group, text, *, styled, skipped=()):
    """Return the content after entering the text, and the fields that rejected it."""
    themes = practices.form_options(group.database, group.clock, group.people["author"])
    content = make_content(country="EE")
    for view in serialised_views(content, themes.themes):
        state = fill_view(view, text, styled=styled, skipped=skipped)
        content = form.read_answers(state).apply_to(content)
    content = tidy(content)
    refused = check_lengths(content) | check_details(content)
    for name in refused:
        base, _, part = name.partition("_")
        if base == "funding":
            content = replace_fields(content, funding=None)
        else:
            content = replace_fields(content, **{name: "Shortened by its author"})
    assert check_details(content) == {}, part
    return content, set(refused)


def replace_fields(content, **changes):
    formatted = tuple(name for name in content.formatted if name not in changes)
    values = {name: getattr(content, name) for name in content.__dataclass_fields__} | {
        "formatted": formatted
    }
    return type(content)(**(values | changes))


def submit(group, number, content):
    practice = practices.submit(
        group.database,
        group.clock,
        caller=group.people["author"],
        nonce=f"hostile-{number}",
        change=lambda _: content,
        declaration=DECLARED,
    )
    return group.run(practices.accept, "chair", practice)


@pytest.fixture
def group(database):
    return ReviewGroup(database)


@pytest.mark.slow
@pytest.mark.parametrize("skipped", [{"problem", "description"}, {*EXCERPT_FIELDS}])
def test_hostile_text_in_every_field_stays_text(group, skipped):
    """The fields take turns, as a sentence in both sets would be printed only once."""
    group.run(practices.accept, "chair", group.submit(description=SENTINEL))
    bare = whitepaper.snapshot_for_operator(group.database, group.sig.id)
    printed = []
    for number, text in enumerate(TEXTS):
        for styled in (False, True):
            content, refused = enter_text(group, text, styled=styled, skipped=skipped)
            if not normalise(text):
                continue
            practice = submit(group, f"{number}-{styled}", content)
            printed.append((text, PRINTED - refused - skipped))
            assert_slack_shows_text(
                views=[cards.reading_view(practice)], posts=[cards.card(practice)]
            )
    group.run(practices.accept, "chair", group.submit(description=SENTINEL))

    snapshot = whitepaper.snapshot_for_operator(group.database, group.sig.id)
    assert_paper_is_safe(snapshot, bare=bare, as_of=NOW.date(), printed=printed)


@pytest.mark.slow
def test_hostile_text_round_trips_through_database(group):
    for number, text in enumerate(TEXTS):
        content, _ = enter_text(group, text, styled=True)

        draft = practices.save_draft(
            group.database,
            group.clock,
            caller=group.people["author"],
            nonce=f"kept-{number}",
            change=lambda _, content=content: content,
        )

        assert draft.content == content


@pytest.mark.parametrize("text", TEXTS)
def test_hostile_region_is_name_or_invalid_code(text):
    line = " ".join(text.split())
    state = {"state": {"values": {"nuts": {"value": {"value": line}}}}}
    answers = form.read_answers(state | {"callback_id": form.DETAILS})
    content = answers.apply_to(make_content())

    problems = check_details(content)

    if content.nuts is not None:
        assert "nuts" in problems
        assert re.search(r"NUTS|begin", problems["nuts"])
