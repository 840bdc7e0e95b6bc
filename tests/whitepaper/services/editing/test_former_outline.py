"""Groups that have the default outline of earlier releases."""

from dataclasses import replace
from datetime import date

import pytest

from bot.domain.common.permissions import Role
from bot.domain.whitepaper import SectionMode
from bot.domain.whitepaper.editors_check.checks import PaperProblem
from bot.domain.whitepaper.outline import (
    DEFAULT_SECTIONS,
    FORMER_SECTIONS,
    OutlineTemplate,
    initial_paper,
)
from bot.services.whitepaper import outline, publishing
from bot.services.whitepaper.sections import ensure_paper
from storage.whitepaper import papers as whitepaper

from support.paper.paper_group import PaperFixture
from support.people import Group

pytestmark = pytest.mark.extended

STANDARD = [section.key for section in DEFAULT_SECTIONS]


@pytest.fixture
def paper(database):
    group = Group(database)
    with database.begin() as session:
        former = replace(initial_paper(group.sig), sections=FORMER_SECTIONS)
        whitepaper.add_paper(session, group.sig.id, former)
    chair = group.add(Role.CHAIR, "UCHAIR")
    return PaperFixture(group=group, chair=chair, editor=chair)


def keys(paper):
    return [card.stored.section.key for card in paper.do(outline.outline).cards]


def test_unmodified_former_outline_becomes_standard(paper):
    first = paper.draft()

    assert keys(paper) == STANDARD
    assert paper.draft() == first


def test_migration_keeps_text_without_generated_tables(paper):
    texts = {key: f"Ours on {key}." for key in ("state_of_play", "annex_glossary")}
    for key, text in texts.items():
        paper.write(key, text)

    markdown = paper.draft()

    assert paper.bodies() == texts
    assert all(text in markdown for text in texts.values())
    assert "## Annex A: glossary" in markdown
    assert paper.stored("state_of_play").section.mode is SectionMode.HANDWRITTEN


@pytest.mark.parametrize(
    "change", [{"title": "Our method"}, {"locked": True}, {"due_on": date(2030, 1, 1)}]
)
def test_modified_outline_stays_and_gets_finding(paper, change):
    paper.update_section("methodology", **change)

    findings = paper.do(publishing.status).findings

    assert keys(paper) == [section.key for section in FORMER_SECTIONS]
    assert PaperProblem.INTERNAL_SECTIONS in {finding.problem for finding in findings}


def test_chosen_long_outline_stays(paper):
    paper.do(outline.apply_template, template=OutlineTemplate.LONG)
    paper.draft()

    assert "annex_meetings" in keys(paper)


def test_dropped_section_is_restored_for_imported_text(paper):
    assert "annex_glossary" not in keys(paper)

    with paper.group.database.begin() as session:
        ensure_paper(session, paper.group.sig, ["annex_glossary"])

    assert "annex_glossary" in keys(paper)
