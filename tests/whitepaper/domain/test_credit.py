"""CRediT roles are derived from activity and reported by organisation."""

import pytest

from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Cluster
from bot.domain.practices import Attribution, PracticeStatus
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.credit import Contributor, CreditRole, sort_roles
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents.words import CREDIT_ROLES

from support.paper.factories_paper import (
    AS_OF,
    long_paper,
    make_consent,
    make_practice,
    make_snapshot,
)

ONE = Cluster(id=1, key="cl-1", name="Cluster one", country="EE")
TWO = Cluster(id=2, key="cl-2", name="Cluster two", country="DK")
PRACTICE = [CreditRole.CONCEPTUALIZATION, CreditRole.INVESTIGATION]


def make_contributor(person_id=1, **changes):
    return Contributor(person_id=person_id, **{"role": Role.MEMBER} | changes)


def roles_by_organisation(**changes):
    document = assemble(
        make_snapshot(**{"clusters": (ONE, TWO)} | changes), as_of=AS_OF
    )
    return {entry.organisation: list(entry.roles) for entry in document.credits}


def test_fourteen_roles_have_distinct_labels():
    assert len(CreditRole) == 14
    assert list(CREDIT_ROLES) == list(CreditRole)
    assert len(set(CREDIT_ROLES.values())) == 14


@pytest.mark.parametrize(
    ("activity", "roles"),
    [
        ({"has_drafted": True}, [CreditRole.WRITING_DRAFT]),
        ({"has_edited": True}, [CreditRole.WRITING_EDITING]),
        ({"has_reviewed": True}, [CreditRole.VALIDATION]),
        ({"has_taken_minutes": True}, [CreditRole.PROJECT_ADMINISTRATION]),
        ({"role": Role.CHAIR}, [CreditRole.SUPERVISION]),
        ({"role": Role.VICE_CHAIR}, [CreditRole.SUPERVISION]),
        ({"role": Role.SECRETARIAT}, [CreditRole.PROJECT_ADMINISTRATION]),
        ({"practices": frozenset({3})}, PRACTICE),
        ({"practices": frozenset({9})}, []),
        ({}, []),
    ],
)
def test_roles_are_derived_from_activity(activity, roles):
    assert list(sort_roles(make_contributor(**activity).derived_roles({3}))) == roles


def test_override_replaces_derived_roles():
    contributor = make_contributor(
        has_drafted=True, override=frozenset({CreditRole.SOFTWARE})
    )

    assert contributor.roles(()) == {CreditRole.SOFTWARE}
    assert make_contributor(has_drafted=True, override=frozenset()).roles(()) == set()


def test_roles_are_grouped_by_organisation():
    roles = roles_by_organisation(
        contributors=(
            make_contributor(1, cluster="cl-1", has_drafted=True),
            make_contributor(2, cluster="cl-1", has_reviewed=True),
            make_contributor(3, role=Role.CHAIR),
            make_contributor(4, role=Role.EXTERNAL, cluster="cl-2", has_edited=True),
            make_contributor(5, cluster="cl-2"),
        )
    )

    assert roles == {
        "Cluster one": [CreditRole.VALIDATION, CreditRole.WRITING_DRAFT],
        "A group": [CreditRole.SUPERVISION],
        "External stakeholders": [CreditRole.WRITING_EDITING],
    }


def test_former_members_practice_is_credited_to_cluster():
    practices = (make_practice(1, cluster_key="cl-2"),)

    assert roles_by_organisation(practices=practices) == {"Cluster two": PRACTICE}


@pytest.mark.parametrize("is_anonymous", [True, False])
def test_anonymous_or_unprinted_practice_gives_no_credit(is_anonymous):
    attribution = Attribution.ANONYMOUS if is_anonymous else Attribution.ORGANISATION
    status = PracticeStatus.ACCEPTED if is_anonymous else PracticeStatus.REJECTED
    practice = make_practice(
        1,
        cluster_key="cl-1",
        attribution=attribution,
        consent=make_consent(attribution=attribution),
        status=status,
    )
    author = make_contributor(1, cluster="cl-1", practices=frozenset({1}))

    assert roles_by_organisation(practices=(practice,), contributors=(author,)) == {}


def test_annex_names_organisations_and_standard():
    snapshot = make_snapshot(
        paper=long_paper(),
        practices=(make_practice(1),),
        clusters=(ONE,),
        contributors=(make_contributor(1, cluster="cl-1", has_edited=True),),
    )

    markdown = documents.build_draft(snapshot, as_of=AS_OF).markdown
    annex = markdown.split("{#credit-roles}")[1].split("\n## ")[0]

    assert "<https://credit.niso.org>" in annex
    assert "| Cluster one | Writing – review &amp; editing |" in annex
