"""Recommendations that an earlier release let editors reword without asking."""

import pytest
import sqlalchemy as sa

from bot.domain.recommendations import RecommendationStatus
from bot.domain.recommendations.amendments import ChangeKind, Wording
from bot.domain.recommendations.rounds import ChairDecision
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.recommendations import amendments, rounds
from bot.services.recommendations import commands as recommendations
from storage import recommendations as recommendation_rows
from storage.migrate import downgrade, upgrade
from storage.tables import RecommendationRow

from support.paper.paper_group import seed_paper

OLD = "Member States should give SMEs one-stop access to secure processing environments"
NEW = "Member States should give SMEs free access to secure processing environments"
OWN_TITLE = "Member States should open their data"


@pytest.mark.slow
def test_upgrade_withholds_replies_and_corrects_copied_titles(database, database_url):
    ctx = seed_paper(database)
    ruling = ChairDecision(status=RecommendationStatus.ADOPTED, version=1, reason="So.")
    for number, title in enumerate((OLD, OWN_TITLE, OLD), start=1):
        values = {"title": title, "statement": OLD, "addressees": ["national"]}
        ctx.do(recommendations.propose, ctx.chair, nonce=str(number), values=values)
        ctx.do(rounds.decide_as_chair, ctx.chair, number=number, ruling=ruling)
    with database.begin() as session:
        work = UnitOfWork(session=session, sig=ctx.chair.sig, now=ctx.group.clock())
        for number in (1, 2):
            wording = Wording(statement=NEW)
            amendments.amend(
                work, number=number, wording=wording, kind=ChangeKind.EDITORIAL
            )
        session.exec(sa.update(RecommendationRow).filter_by(number=1).values(title=OLD))

    downgrade(database_url, "0021")
    upgrade(database_url)

    with database.read() as session:
        records = recommendation_rows.list_records(session, ctx.group.sig.id)
    assert [(r.recommendation.title, r.has_outdated_replies) for r in records] == [
        (NEW, True),
        (OWN_TITLE, True),
        (OLD, False),
    ]
