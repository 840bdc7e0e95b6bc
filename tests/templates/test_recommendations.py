"""Recommendations and editions in Slack: whatever was typed stays text."""

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest
from factories_paper import a_recommendation
from hostile_texts import MORE_TEXTS, TEXTS, assert_slack_shows_text

from bot.domain.clusters import Theme
from bot.domain.recommendations import Offered, RecommendationStatus
from bot.domain.recommendations.rounds import (
    Facet,
    Outcome,
    Position,
    Proposed,
    Round,
    Stance,
    Standing,
    count,
)
from bot.domain.successions import Lineage
from bot.domain.whitepaper import Edition, EditionState
from bot.domain.whitepaper.changes import between
from templates import recommendations
from templates.forms import About
from templates.recommendations import forms
from templates.whitepaper import editions

NOW = datetime(2021, 6, 1, 12, tzinfo=UTC)
ABOUT = About(channel="C1", record_id=3)
HOSTILE = sorted({*TEXTS, *MORE_TEXTS})


def a_standing(text, status=RecommendationStatus.DISCUSSED):
    value = a_recommendation(
        3, title=text or "x", statement=text, rationale=text, status=status
    )
    positions = tuple(
        Position(cluster=str(each), stance=each, reason=text, said_at=NOW)
        for each in Stance
    )
    proposed = Proposed(
        id=1,
        sig_id=1,
        recommendation=replace(value, dissent=text, decision=5),
        round=Round(number=1, opened_at=NOW, closes_at=NOW + timedelta(days=7)),
        positions=positions,
        reason=text,
    )
    return Standing(
        proposed=proposed,
        tally=count(proposed, (), Lineage()),
        names={str(each): text for each in Stance},
        author=text,
        mine=positions[0],
        may_edit=True,
        may_rule=True,
        may_answer=True,
    )


@pytest.mark.parametrize("text", HOSTILE)
def test_a_recommendation_and_what_is_said_about_it_stay_text(text):
    found = a_standing(text)
    messages = (
        *(
            recommendations.question,
            recommendations.reminder,
            recommendations.ended,
            recommendations.disputed,
            recommendations.ruled,
        ),
        *(recommendations.card, recommendations.proposed),
    )
    outdated = Outcome(standing=found, is_done=False, changed=tuple(Facet))
    steps = (forms.ROUND, forms.OBJECTION, *forms.RULED)
    typed = {"reason": text, "is_printed": ["yes"], "other": "R-4"}
    answers = (Outcome(standing=found), outdated)

    assert_slack_shows_text(
        posts=[
            recommendations.listing([found] * 12),
            *(show(found) for show in messages),
            recommendations.news(found),
            *map(recommendations.answered, answers),
        ],
        views=[
            forms.words_form(
                ABOUT,
                Offered(
                    [Theme(slug="a", label=text or "x", position=1)], {"P-1": text}
                ),
                found.proposed,
                sig_id=1,
            ),
            *(forms.step_form(name, ABOUT, found.proposed) for name in steps),
            *(
                forms.step_form(
                    name, ABOUT, found.proposed, typed=typed, outdated=outdated
                )
                for name in steps
            ),
        ],
    )


@pytest.mark.parametrize("text", HOSTILE)
def test_editions_and_their_differences_stay_text(text):
    edition = Edition(
        version="1.0",
        as_of=date(2021, 6, 1),
        sha256="0" * 64,
        fingerprint="0" * 64,
        summary=text,
        state=EditionState.WITHDRAWN,
        said=text,
    )
    changes = between(
        "## Outlook {#sec-outlook}\n\nOld words.\n",
        f"## Outlook {{#sec-outlook}}\n\n{text}\n",
        names=("0.1", "0.2"),
    )

    assert_slack_shows_text(
        posts=[
            editions.history([edition] * 12),
            editions.withdrawn(edition),
            editions.comparison(changes, has_file=True),
        ],
        views=[editions.withdraw_form(edition, channel="C1")],
    )
    page = editions.comparison_file(changes, text).content.decode()
    assert page.count("<h1>") == 1
    assert "<script" not in page
