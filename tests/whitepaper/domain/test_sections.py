"""Sections: lookup by name, states and applying an outline."""

from contextlib import suppress

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.comparing.diff import DiffKind, diff_texts
from bot.domain.common.errors import InvalidInputError, NotFoundError
from bot.domain.whitepaper import Section, SectionMode, SectionState
from bot.domain.whitepaper.outline import (
    TEMPLATES,
    OutlineTemplate,
    apply_template,
    move_section,
)
from bot.domain.whitepaper.sections import (
    StoredSection,
    find_section,
    split_comment,
    state_after,
)

STORED = tuple(
    StoredSection(section=section) for section in TEMPLATES[OutlineTemplate.LONG]
)


@pytest.mark.parametrize(
    ("name", "key"),
    [
        ("analysis", "analysis"),
        ("Cross-cutting analysis", "analysis"),
        ("cross cutting", "analysis"),
        ("4.", "introduction"),
        ("annex-glossary", "annex_glossary"),
        ("Executive", "executive_summary"),
    ],
)
def test_section_is_found_by_key_position_or_title(name, key):
    assert find_section(name, STORED).section.key == key


def test_lookup_errors_give_hints():
    with pytest.raises(NotFoundError, match="Did you mean Introduction"):
        find_section("introdction", STORED)
    with pytest.raises(InvalidInputError, match="That matches several sections"):
        find_section("annex", STORED)
    with pytest.raises(InvalidInputError, match="Which section"):
        find_section(" ", STORED)


@given(name=st.text(max_size=200))
def test_any_input_finds_section_or_raises_user_error(name):
    with suppress(NotFoundError, InvalidInputError):
        assert find_section(name, STORED) in STORED


@pytest.mark.parametrize("state", list(SectionState))
def test_saving_sets_empty_state_or_revokes_agreement(state):
    assert state_after(state, " \n") is SectionState.EMPTY
    assert state_after(state, "a") not in {SectionState.EMPTY, SectionState.AGREED}


def test_templates_have_expected_sections():
    keys = {
        name: [section.key for section in TEMPLATES[name]] for name in OutlineTemplate
    }

    assert {"foreword", "analysis", "annex_instruments"} <= set(
        keys[OutlineTemplate.LONG]
    )
    assert [
        key
        for key in keys[OutlineTemplate.SHORT]
        if key not in keys[OutlineTemplate.LONG]
    ] == ["key_issues"]


SECTIONS = st.lists(
    st.builds(
        Section,
        id=st.integers(1, 10**6),
        key=st.sampled_from(["practices", "analysis", "own", "foreword", "more"]),
        title=st.sampled_from(["Practices", "A title", "Foreword"]),
        position=st.integers(1, 9),
        mode=st.sampled_from(list(SectionMode)),
        body=st.sampled_from([None, "", " ", "Words."]),
        locked=st.booleans(),
        is_removed=st.booleans(),
    ),
    unique_by=(lambda section: section.key, lambda section: section.id),
)


@given(template=st.sampled_from(list(OutlineTemplate)), sections=SECTIONS)
def test_applying_template_loses_no_text(template, sections):
    outline, dropped = apply_template(template, sections)

    by_id = {section.id: section for section in sections}
    assert [section.position for section in outline] == list(range(1, len(outline) + 1))
    assert not any((section.body or "").strip() for section in dropped)
    for section in outline:
        if section.id:
            assert section.body == by_id[section.id].body
            assert (
                not section.body
                or not section.body.strip()
                or section.is_protected
                or (by_id[section.id].mode is SectionMode.GENERATED)
            )
    ids = {section.id for section in (*outline, *dropped)}
    assert all(section.id in ids or section.is_removed for section in sections)
    assert apply_template(template, outline) == (outline, ())


@given(st.permutations(range(5)), st.integers(0, 4), st.sampled_from([-1, 1]))
def test_move_keeps_sections_and_is_reversible(order, one, step):
    result = move_section(order, one, step)

    assert sorted(result) == sorted(order)
    assert list(move_section(result, one, -step)) == list(order) or result == tuple(
        order
    )


@given(before=st.text(max_size=60), after=st.text(max_size=60))
def test_diff_reproduces_both_texts(before, after):
    segments = diff_texts(before, after)

    old = "".join(
        segment.text for segment in segments if segment.change is not DiffKind.ADDED
    )
    new = "".join(
        segment.text for segment in segments if segment.change is not DiffKind.REMOVED
    )
    assert (old, new) == (before, after)


@pytest.mark.parametrize("name", ["section 3", "Chapter 3.", "section #3"])
def test_number_may_follow_the_word_section(name):
    assert find_section(name, STORED) is STORED[2]


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ("section 3 mention rural regions", ("3", "mention rural regions")),
        ("on chapter 3, see this: it helps", ("3", "see this: it helps")),
        ("section 3 - 2 figures are old", ("3", "2 figures are old")),
        ("on section 3", ("3", "")),
        ("3 mention rural regions", ("3", "mention rural regions")),
        ("3: too long", ("3", "too long")),
        ("10 lessons: too long", ("10 lessons", "too long")),
        ("the summary is too long", ("summary", "the summary is too long")),
        ("the financing section - see: P-1", ("financing", "see: P-1")),
        ("section 2 of the draft: too long", ("2", "too long")),
        ("3.2 is too long", None),
    ],
)
def test_comment_may_follow_the_section(typed, expected):
    assert split_comment(typed) == expected
