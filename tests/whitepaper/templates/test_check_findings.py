"""The wording of the check's findings."""

from bot.domain.whitepaper import Paper
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.coverage import Readiness
from bot.domain.whitepaper.editors_check.checks import check
from templates.whitepaper import checks

from support.paper.factories_paper import AS_OF, make_section
from support.paper.young_group import young_group


def report(body):
    paper = Paper(title="T", sections=(make_section("introduction", body=body),))
    findings = check(assemble(young_group(paper=paper), as_of=AS_OF))
    readiness = Readiness(
        today=AS_OF,
        version="1.0",
        newest=None,
        sections=(),
        gaps=(),
        practices=5,
        conflicts=0,
        comments=0,
        allowed=frozenset(),
        to_write=(),
        findings=findings,
    )
    return checks.plain_text(readiness)


def test_wrong_figure_is_shown_beside_its_source():
    text = report("Outpatient visits fell by 13%.")

    assert "says “13%”, but P-1 says: “Outpatient visits fell by 31%" in text


def test_outdated_plan_is_quoted():
    text = report("We met. In 2020 we will grow.")

    assert "a year that has passed: “In 2020 we will grow.”" in text
