"""How files have shown records since the first of them, which stays byte for byte.

What a record says beyond this follows as it is declared, where it says something: a new
field needs no word here.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

from bot.domain.actions import ActionItem
from bot.domain.clusters import Cluster, Network, Theme
from bot.domain.matching import Offer
from bot.domain.meetings import (
    AgendaItem,
    Attendance,
    Decision,
    Meeting,
    MinutesStatus,
    Votes,
)
from bot.domain.practices import (
    Attribution,
    Funding,
    Practice,
    PracticeContent,
    Provenance,
    PublicationConsent,
)
from bot.domain.recommendations import Recommendation
from bot.domain.sigs import DEFAULT_ZONE, Sig
from bot.domain.successions import Succession
from bot.domain.whitepaper import Edition, Paper, Section

# Stands in where a file does not say when; it is derived from something else then.
UNSAID = datetime(2000, 1, 1, tzinfo=UTC)


@dataclass(frozen=True, slots=True, kw_only=True)
class Layout:
    """The first fields of a record in their order, and what a file need not say.

    A field in ``first`` is always there, one with a "?" only when it says something;
    one with a "!" must say something. "*" is where all others go, else they go last.
    """

    first: str = ""
    usual: Mapping[str, Any] = field(default_factory=dict)


def needed(first: str) -> frozenset[str]:
    """Return the fields that must say something although they have a default."""
    return frozenset(each[:-1] for each in first.split() if each[-1] == "!")


def ordered(first: str, names: tuple[str, ...]) -> tuple[tuple[str, bool], ...]:
    """Return names of fields in their order, and which of them are always there."""
    listed = [(each.rstrip("?!"), each[-1] != "?") for each in first.split()]
    rest = [(name, False) for name in names if name not in dict(listed)]
    at = listed.index(("*", True)) if "*" in dict(listed) else len(listed)
    return (*listed[:at], *rest, *listed[at + 1 :])


LAYOUTS: Mapping[type[Any], Layout] = {
    Sig: Layout(
        first="name objectives licence tz language min_clusters max_clusters "
        "holiday_countries quiet_from quiet_until quorum_percent?"
    ),
    Theme: Layout(usual={"position": 0}),
    Network: Layout(
        first="id name kind relation source acronym? website? next_step? scope? "
        "liaison?",
        usual={"kind": "network", "relation": "liaison"},
    ),
    Cluster: Layout(
        first="id name name_original language kind country nuts nuts_name scope "
        "members_total members_companies tz s3_priorities networks legal_form? "
        "nuts_version? acronym? city? website? members_as_of? membership_criteria? "
        "strategy_period? strategy_url? established? members_research? members_care? "
        "members_public? excellence_label? staff_fte? hubs? * status?"
    ),
    Succession: Layout(
        first="id! kind effective_on note made_at parts",
        usual={"made_at": UNSAID, "parts": ()},
    ),
    Funding: Layout(first="total eu currency programme"),
    Provenance: Layout(first="field? claim status source"),
    PracticeContent: Layout(
        first="title title_original language summary problem description organisation "
        "country nuts nuts_name nuts_version scope type themes start end stakeholders "
        "target_groups resources evidence evidence_level difficulties transfer "
        "transfer_readiness trl networks links visibility valid_as_of submitter_role "
        "funding stage? * attribution provenance"
    ),
    PublicationConsent: Layout(
        first="publish attribution policy_version given_on",
        usual={
            "licence": "",
            "attribution": Attribution.ORGANISATION,
            "policy_version": "",
        },
    ),
    Practice: Layout(
        first="id! number? cluster * status! attribution licence consent? provenance "
        "author? submitted_at? accepted_at? label? ruling? reason? superseded_by? "
        "accepted_text? unknown?",
        usual={"sig_id": 0},
    ),
    AgendaItem: Layout(
        first="position kind title minutes presenter practice",
        usual={"position": 0, "kind": "discussion", "minutes": 0},
    ),
    Votes: Layout(usual={"in_favour": 0, "against": 0, "abstain": 0}),
    Attendance: Layout(first="present apologies absent external_present"),
    Decision: Layout(
        first="id! number? text kind status votes supersedes",
        usual={"kind": "consensus"},
    ),
    Meeting: Layout(
        first="id! number title starts_local tz starts_utc duration_min mode status "
        "minutes_status agenda decisions attendance note moved_from",
        usual={
            "zone": DEFAULT_ZONE,
            "starts_at": UNSAID,
            "duration_minutes": 90,
            "mode": "online",
            "minutes_status": MinutesStatus.NONE,
        },
    ),
    ActionItem: Layout(
        first="id! number? title owner meeting due status! done_on priority co_owners "
        "note evidence decision? practice? section? detail? reason? permalink? "
        "snoozed_until? point?"
    ),
    Recommendation: Layout(
        first="id! number? title statement rationale addressees evidence_practices "
        "themes horizon status! decision dissent provenance",
        usual={"rationale": ""},
    ),
    Offer: Layout(
        first="id! kind cluster theme practice text until stated_on may_print state",
        usual={"sig_id": 0, "cluster_id": 0, "text": ""},
    ),
    Paper: Layout(first="id? title subtitle language licence status version sections"),
    Section: Layout(
        first="key title mode owner locked? revision? state removed? due? template? "
        "body_md?",
        usual={"position": 0},
    ),
    Edition: Layout(first="version as_of sha256 fingerprint summary markdown"),
}
