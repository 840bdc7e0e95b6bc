"""A fictional young group: four clusters, five short practices, two recommendations."""

from dataclasses import replace

from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Cluster, Theme
from bot.domain.whitepaper import Paper
from bot.domain.whitepaper.credit import Contributor
from bot.domain.whitepaper.outline import default_title

from support.paper.factories_paper import (
    make_meeting,
    make_practice,
    make_recommendation,
    make_snapshot,
)

NAME = "Digital Care Working Group"
CLUSTERS = (
    Cluster(id=1, key="fjord", name="Fjordland Health Cluster", country="DK"),
    Cluster(id=2, key="amber", name="Amber Coast Medtech", country="EE"),
    Cluster(id=3, key="polder", name="Polder Life Sciences", country="NL"),
    Cluster(id=4, key="sierra", name="Sierra Salud Cluster", country="ES"),
)
THEMES = tuple(
    Theme(slug=f"t{position}", label=label, position=position)
    for position, label in enumerate(
        ("Remote care", "Procurement", "Genomics"), start=1
    )
)
_PRACTICES = (
    (
        *(0, "Odense", "Video visits for wound care at home"),
        (
            "Home nurses send pictures of chronic wounds to the hospital and consult a "
            "specialist by video during the visit. Patients only travel when the "
            "treatment has to change."
        ),
        "Outpatient visits fell by 31% in the first year, across 420 patients.",
    ),
    (
        *(1, "Tartu", "A hospital test bed for start-ups"),
        (
            "The university hospital opens two wards to start-ups for short trials. "
            "The cluster provides a standard contract and handles ethics approval."
        ),
        "14 companies have run a trial since 2019 and 5 have won a first contract.",
    ),
    (
        *(2, None, "Market dialogue before every tender"),
        (
            "Three hospitals publish their needs six months before a tender and meet "
            "suppliers in an open session. The notes are shared with all bidders."
        ),
        "The share of bids from small companies rose from 12% to 35%.",
    ),
    (
        *(3, "Navarre", "Innovation vouchers that work across borders"),
        (
            "Small companies receive a voucher of EUR 10,000 for clinical validation, "
            "which they can spend at a partner hospital in another country."
        ),
        "17 of 20 vouchers were spent, 9 of them abroad",
    ),
    (
        *(0, None, "Digital skills coaches in nursing homes"),
        "Each home trains one care worker to coach colleagues on new digital tools.",
        "no idea",
    ),
)
RECOMMENDATIONS = (
    make_recommendation(
        1,
        title="Let innovation vouchers cross borders",
        statement="The Commission should allow regional innovation vouchers to be "
        "spent at test sites in any Member State.",
        rationale="Small companies need clinical evidence from the market they want to "
        "enter, but most regional schemes only pay for services at home.",
        addressees=("eu", "regional"),
        evidence=(2, 4),
    ),
    make_recommendation(
        2,
        title="Talk to the market before tendering",
        statement="Hospitals should hold an open market dialogue before they procure "
        "digital tools.",
        rationale="Early dialogue gives small suppliers time to prepare a bid.",
        addressees=("care_provider",),
        evidence=(3,),
    ),
)


def short_practice(number, **changes):
    cluster_index, region, title, description, evidence = _PRACTICES[(number - 1) % 5]
    cluster = CLUSTERS[cluster_index]
    values = dict.fromkeys(("summary", "problem", "transfer", "organisation"), "") | {
        "id": number,
        "title": title,
        "description": description,
        "evidence": evidence,
        "country": cluster.country,
        "nuts_name": region,
        "cluster_key": cluster.key,
        "themes": (),
    }
    return make_practice(number, **values | changes)


def young_group(practices=5, **changes):
    """Return the group's snapshot, with the default outline and title."""
    snapshot = make_snapshot(
        group_name=NAME,
        objectives="We exchange what works in digital care and help small companies "
        "bring it to other European regions.",
        paper=Paper(title=default_title(NAME)),
        themes=THEMES,
        clusters=CLUSTERS,
        practices=tuple(short_practice(n) for n in range(1, practices + 1)),
        recommendations=RECOMMENDATIONS if practices > 1 else (),
        meetings=(make_meeting(),),
        contributors=(Contributor(person_id=1, role=Role.CHAIR, cluster="fjord"),),
    )
    return replace(snapshot, **changes)
