"""The paper does not present a newcomer's cluster as a member until it is confirmed."""

import json

import pytest

from bot.domain.common.permissions import Role
from bot.domain.group.members import ProposedCluster
from bot.services.group.cluster_proposals import accept_cluster
from bot.services.whitepaper import editions as whitepaper
from bot.services.whitepaper import publishing
from storage.group import cluster_proposals
from templates.whitepaper import checks

from support.paper.paper_group import seed_paper

pytestmark = pytest.mark.extended


@pytest.fixture
def paper(database):
    return seed_paper(database)


@pytest.fixture
def proposal(paper):
    group = paper.group
    newcomer = group.add(Role.MEMBER, "UNEW", group.latvia)
    with group.database.begin() as session:
        return cluster_proposals.store(
            session,
            group.sig.id,
            newcomer.person.id,
            proposed=ProposedCluster(name="Latvia", country="LV"),
            added=group.latvia.id,
        )


def check_report(paper, caller):
    post = checks.check_report(paper.do(publishing.status, caller))
    return json.dumps(post.arguments())


def test_cluster_is_printed_only_after_confirmation(paper, proposal):
    assert "Latvia" not in paper.draft()
    assert paper.do(whitepaper.current_document).counts.clusters == 1

    version = proposal.requested_version
    paper.do(accept_cluster, paper.chair, proposal_id=proposal.id, version=version)

    assert "- Latvia (Latvia)" in paper.draft()
    assert "confirmed" not in check_report(paper, paper.chair)


def test_check_names_cluster_with_button_for_leaders(paper, proposal):
    for_chair = check_report(paper, paper.chair)
    for_editor = check_report(paper, paper.editor)

    for report in (for_chair, for_editor):
        assert "Not listed as members until they're confirmed: Latvia." in report
    assert "/practice review" in for_chair
    assert "/practice review" not in for_editor
    assert "Only the chair or secretariat can change this." in for_editor
    assert "Only the chair" not in for_chair


def test_internal_overview_can_include_cluster(paper, proposal):
    document = paper.do(whitepaper.current_document, with_unconfirmed=True)

    assert [entry.name for entry in document.contributions] == ["Estonia", "Latvia"]
