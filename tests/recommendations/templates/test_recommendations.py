"""Recommendation and edition messages escape user input."""

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest

from bot.domain.group.clusters import Theme
from bot.domain.group.successions import Lineage
from bot.domain.recommendations import RecommendationOptions, RecommendationStatus
from bot.domain.recommendations.rounds import (
    ClusterStance,
    Facet,
    RecommendationRecord,
    RecommendationResult,
    RecommendationView,
    Round,
    Stance,
    tally_round,
)
from bot.domain.whitepaper import Edition, EditionState
from bot.domain.whitepaper.changes import compare_editions
from templates.common.forms import RecordModalState
from templates.recommendations import messages as recommendations
from templates.recommendations import modals as recommendation_modals
from templates.whitepaper import editions

from support.hostile_texts import MORE_TEXTS, TEXTS, assert_slack_shows_text
from support.paper.factories_paper import make_recommendation

NOW = datetime(2021, 6, 1, 12, tzinfo=UTC)
STATE = RecordModalState(channel="C1", record_id=3)
HOSTILE = sorted({*TEXTS, *MORE_TEXTS})


def make_view(text, status=RecommendationStatus.DISCUSSED):
    value = make_recommendation(
        3, title=text or "x", statement=text, rationale=text, status=status
    )
    positions = tuple(
        ClusterStance(cluster=str(stance), stance=stance, reason=text, said_at=NOW)
        for stance in Stance
    )
    record = RecommendationRecord(
        id=1,
        sig_id=1,
        recommendation=replace(value, dissent=text, decision=5),
        round=Round(number=1, opened_at=NOW, closes_at=NOW + timedelta(days=7)),
        positions=positions,
        reason=text,
    )
    return RecommendationView(
        record=record,
        tally=tally_round(record, (), Lineage()),
        names={str(stance): text for stance in Stance},
        author=text,
        own_stance=positions[0],
        may_edit=True,
        may_decide=True,
        may_answer=True,
    )


@pytest.mark.extended
@pytest.mark.parametrize("text", HOSTILE)
def test_recommendation_messages_escape_input(text):
    view = make_view(text)
    messages = (
        *(
            recommendations.round_opened,
            recommendations.reminder,
            recommendations.round_adopted,
            recommendations.round_disputed,
            recommendations.decision_announcement,
        ),
        *(recommendations.card, recommendations.saved_confirmation),
    )
    outdated = RecommendationResult(view=view, is_saved=False, changed=tuple(Facet))
    steps = (
        recommendation_modals.ROUND,
        recommendation_modals.OBJECTION,
        *recommendation_modals.STATUS_BY_MODAL,
    )
    values = {"reason": text, "is_printed": ["yes"], "other": "R-4"}
    answers = (RecommendationResult(view=view), outdated)

    assert_slack_shows_text(
        posts=[
            recommendations.recommendation_list([view] * 12),
            *(show(view) for show in messages),
            recommendations.proposal_notice(view),
            *map(recommendations.reply_confirmation, answers),
        ],
        views=[
            recommendation_modals.edit_modal(
                STATE,
                RecommendationOptions(
                    [Theme(slug="a", label=text or "x", position=1)], {"P-1": text}
                ),
                view.record,
                sig_id=1,
            ),
            *(
                recommendation_modals.step_modal(name, STATE, view.record)
                for name in steps
            ),
            *(
                recommendation_modals.step_modal(
                    name, STATE, view.record, values=values, outdated=outdated
                )
                for name in steps
            ),
        ],
    )


@pytest.mark.parametrize("text", HOSTILE)
def test_edition_messages_escape_input(text):
    edition = Edition(
        version="1.0",
        as_of=date(2021, 6, 1),
        sha256="0" * 64,
        fingerprint="0" * 64,
        summary=text,
        state=EditionState.WITHDRAWN,
        said=text,
    )
    changes = compare_editions(
        "## Outlook {#sec-outlook}\n\nOld words.\n",
        f"## Outlook {{#sec-outlook}}\n\n{text}\n",
        names=("0.1", "0.2"),
    )

    assert_slack_shows_text(
        posts=[
            editions.history([edition] * 12),
            editions.withdrawal_announcement(edition),
            editions.comparison(changes, has_file=True),
        ],
        views=[editions.withdraw_form(edition, channel="C1")],
    )
    page = editions.comparison_file(changes, text).content.decode()
    assert page.count("<h1>") == 1
    assert "<script" not in page


def test_card_tells_member_that_replies_need_a_consultation():
    consulted = replace(make_view("Open data"), may_decide=False, may_answer=False)
    proposed = replace(consulted, record=replace(consulted.record, round=None))

    def is_explained(view):
        blocks = [block.to_dict() for block in recommendations.card(view).blocks]
        return "once the chair opens a consultation" in str(blocks)

    assert is_explained(proposed)
    assert not is_explained(consulted)
    assert not is_explained(replace(proposed, may_decide=True))
