"""Groups that have the default outline of earlier releases."""

from dataclasses import replace
from datetime import date

import pytest

from bot.domain.common.permissions import Role
from bot.domain.whitepaper import SectionMode
from bot.domain.whitepaper.checks import PaperProblem
from bot.domain.whitepaper.outline import (
    DEFAULT_SECTIONS,
    FORMER_SECTIONS,
    OutlineTemplate,
    initial_paper,
)
from bot.services.whitepaper import outline, publishing
from bot.services.whitepaper.common import ensure_paper
from storage import whitepaper

from support.paper_group import Desk
from support.people import Group

STANDARD = [each.key for each in DEFAULT_SECTIONS]


@pytest.fixture
def desk(database):
    group = Group(database)
    with database.begin() as session:
        paper = replace(initial_paper(group.sig), sections=FORMER_SECTIONS)
        whitepaper.add_paper(session, group.sig.id, paper)
    chair = group.add(Role.CHAIR, "UCHAIR")
    return Desk(group=group, chair=chair, editor=chair)


def keys(desk):
    return [each.kept.section.key for each in desk.do(outline.outline).cards]


def test_an_outline_that_nobody_changed_becomes_the_standard_one(desk):
    first = desk.draft()

    assert keys(desk) == STANDARD
    assert desk.draft() == first


def test_every_text_stays_without_the_tables_that_came_with_it(desk):
    texts = {key: f"Ours on {key}." for key in ("state_of_play", "annex_glossary")}
    for key, text in texts.items():
        desk.write(key, text)

    markdown = desk.draft()

    assert desk.bodies() == texts
    assert all(text in markdown for text in texts.values())
    assert "## Annex A: glossary" in markdown
    assert desk.kept("state_of_play").section.mode is SectionMode.HANDWRITTEN


@pytest.mark.parametrize(
    "change", [{"title": "Our method"}, {"locked": True}, {"due_on": date(2030, 1, 1)}]
)
def test_a_changed_outline_stays_and_the_standard_one_is_offered(desk, change):
    desk.change("methodology", **change)

    found = desk.do(publishing.status).findings

    assert keys(desk) == [each.key for each in FORMER_SECTIONS]
    assert PaperProblem.INTERNAL_SECTIONS in {each.problem for each in found}


def test_the_long_outline_stays_once_it_is_chosen(desk):
    desk.do(outline.apply_template, template=OutlineTemplate.LONG)
    desk.draft()

    assert "annex_meetings" in keys(desk)


def test_a_dropped_section_comes_back_when_an_old_draft_brings_text_for_it(desk):
    assert "annex_glossary" not in keys(desk)

    with desk.group.database.begin() as session:
        ensure_paper(session, desk.group.sig, ["annex_glossary"])

    assert "annex_glossary" in keys(desk)
