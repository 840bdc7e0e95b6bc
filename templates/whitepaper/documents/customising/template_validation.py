"""Validates a group's custom templates by rendering them with sample data."""

import re
from datetime import UTC, date, datetime

from jinja2 import TemplateSyntaxError, meta, nodes

from bot.domain.group.clusters import Cluster, Network, Theme
from bot.domain.meetings import (
    Decision,
    DecisionStatus,
    Meeting,
    MeetingStatus,
    MinutesStatus,
)
from bot.domain.practices import (
    Attribution,
    Practice,
    PracticeContent,
    PracticeStatus,
    PublicationConsent,
)
from bot.domain.recommendations import Recommendation, RecommendationStatus
from bot.domain.whitepaper import TITLE_PAGE, Paper, Snapshot, contains_marker
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.editions import BLANK
from bot.domain.whitepaper.outline import DEFAULT_SECTIONS
from templates.whitepaper.documents.customising.template_sources import CustomTemplates
from templates.whitepaper.documents.paper_markdown import (
    FOLDER,
    environment,
    template_errors,
)

AS_OF = date(2026, 1, 15)
_STARTS = datetime(2026, 1, 12, 13, tzinfo=UTC)
_VARIABLES = {"paper", "stamp"}
_HEADING = re.compile(r"^ {0,3}#{1,2}(?=\s|$)", re.MULTILINE)


def sample_snapshot() -> Snapshot:
    """Return a sample group with one of everything that a paper prints."""
    return Snapshot(
        group_name="A group",
        objectives="To exchange practices.",
        paper=Paper(title="A paper", subtitle="A subtitle", sections=DEFAULT_SECTIONS),
        themes=(
            Theme(id=1, slug="one", label="A theme", position=1),
            Theme(id=2, slug="two", label="A theme without practices", position=2),
        ),
        clusters=(Cluster(id=1, key="cl", name="A cluster", country="EE"),),
        networks=(
            Network(slug="n", name="A network", kind="network", relation="liaison"),
        ),
        practices=(_practice(),),
        recommendations=(_recommendation(),),
        meetings=(_meeting(),),
    )


def _practice() -> Practice:
    consent = PublicationConsent(
        publish=True,
        licence="CC-BY-4.0",
        attribution=Attribution.ORGANISATION,
        policy_version="1",
        given_on=AS_OF,
    )
    content = PracticeContent(
        title="A practice",
        summary="A summary.",
        problem="A problem.",
        description="A description.",
        organisation="An organisation",
        country="EE",
        themes=("one",),
        evidence="Some evidence.",
        transfer="A lesson for others.",
        links=("https://example.org/",),
    )
    return Practice(
        id=1,
        sig_id=1,
        number=1,
        status=PracticeStatus.ACCEPTED,
        cluster_id=1,
        content=content,
        consent=consent,
    )


def _recommendation() -> Recommendation:
    return Recommendation(
        number=1,
        title="A recommendation",
        statement="A statement.",
        rationale="Because it works.",
        addressees=("eu",),
        evidence=(1,),
        status=RecommendationStatus.ADOPTED,
    )


def _meeting() -> Meeting:
    decision = Decision(
        number=1, text="A decision.", kind="consensus", status=DecisionStatus.ADOPTED
    )
    return Meeting(
        number=1,
        title="A meeting",
        starts_local=_STARTS.replace(hour=14, tzinfo=None),
        zone="Europe/Brussels",
        starts_at=_STARTS,
        duration_minutes=90,
        mode="online",
        status=MeetingStatus.HELD,
        minutes_status=MinutesStatus.APPROVED,
        decisions=(decision,),
    )


def check(custom: CustomTemplates, name: str) -> None:
    """Validate a template, raising a ``ConvenorError`` that names file and line."""
    env = environment(custom)
    source = dict(custom.sources)[name]
    try:
        tree = env.parse(source, name=f"{name}.md")
        template = env.get_template(f"{name}.md")
    except TemplateSyntaxError as error:
        message = error.message or "invalid syntax"
        raise custom.error_at(name, error.lineno, message) from None
    available = _VARIABLES | set(env.globals)
    parts = _built_in_variables(name) - available
    unknown = meta.find_undeclared_variables(tree) - available - parts
    used = (node for node in tree.find_all(nodes.Name) if node.name in unknown)
    if first := min(used, key=lambda node: node.lineno, default=None):
        names = ", ".join(sorted(_VARIABLES))
        message = f"“{first.name}” is undefined. Available variables: {names}."
        raise custom.error_at(name, first.lineno, message)
    _check_structure(custom, name, source)
    # Rendering catches misspelt fields. A partial is only rendered through the template
    # that includes it.
    if not parts:
        with template_errors(custom):
            template.render(paper=assemble(sample_snapshot(), as_of=AS_OF), stamp=BLANK)


def _built_in_variables(name: str) -> set[str]:
    """Return the variables used by the built-in template of the same name."""
    path = FOLDER / f"{name}.md"
    if not path.exists():
        return set()
    return meta.find_undeclared_variables(environment().parse(path.read_text("utf-8")))


def _check_structure(custom: CustomTemplates, name: str, source: str) -> None:
    if contains_marker(source):
        message = (
            "a line looks like one of Convenor's section markers. Please change it."
        )
        raise custom.error_at(name, None, message)
    heading = _HEADING.search(source)
    if heading and name != TITLE_PAGE:
        line = source.count("\n", 0, heading.start()) + 1
        message = (
            "headings within a section must start with ###, because # and ## are "
            "reserved."
        )
        raise custom.error_at(name, line, message)
