"""Seeds the test group: the demo's sample group plus the records that roles need."""

from dataclasses import replace
from datetime import timedelta

from bot.domain.common.permissions import Role
from bot.domain.common.privacy import NOTICE_VERSION
from bot.domain.funding import FundingScheme
from bot.domain.group.clusters import Cluster, Hub, Network, Theme
from bot.domain.group.members import ProposedCluster
from bot.domain.group.models import Membership, Person, Sig
from bot.services import exchange
from bot.services.group.members import Caller
from storage import funding
from storage.group import cluster_proposals as proposal_rows
from storage.group import clusters as cluster_rows
from storage.group import guests as external_rows
from storage.group import members as member_rows
from storage.group import networks as network_rows
from storage.group import sigs
from storage.group import themes as theme_rows

from support.exchange_files import CORPUS
from support.factories import NOW
from who_may import doings
from who_may.scene import EXPIRED, NO_SUBMIT, TODAY, Scene, clock


def seed_scene(scene: Scene, name: str) -> Scene:
    """Fill an empty scene."""
    with scene.database.begin() as session:
        sig = sigs.add(session, Sig(name=name))
    exchange.import_file(scene.database, clock, CORPUS, sig_id=sig.id)
    with scene.database.begin() as session:
        bound = sigs.bind(session, sig.id, team_id=scene.team, channel_id=scene.channel)
        scene.sig = sigs.save(
            session,
            replace(bound, name=name, quiet_from=bound.quiet_until),
        )
        _seed_registers(scene, session)
        _seed_members(scene, session)
    doings._seed_records(scene)
    return scene


def _seed_registers(scene, session):
    ids, sig_id = scene.ids, scene.sig.id
    for key in ("home", "other", "ends", "ends_too", "stays"):
        cluster = Cluster(
            key=key,
            name=scene.say(f"Cluster {key}"),
            name_original=scene.say(f"Klaster {key}"),
            acronym=f"{key.upper()}",
            country="EE",
            city=scene.say("Tartu"),
            hubs=(Hub(city=scene.say("Narva")),),
            s3_priorities=(scene.say("Health data"),),
        )
        setattr(ids, key, cluster_rows.add_cluster(session, sig_id, cluster).id)
    network = Network(
        slug="spare",
        name=scene.say("Spare network"),
        kind="network",
        relation="liaison",
        next_step=scene.say("Call them"),
    )
    ids.network = network_rows.ROWS.add(session, sig_id, network).id
    scheme = FundingScheme(slug="spare", name=scene.say("Spare scheme"))
    ids.scheme = funding.ROWS.add(session, sig_id, scheme).id
    for position, slug in enumerate(("spare", "first", "second"), start=90):
        theme = Theme(
            slug=slug,
            label=scene.say(f"Theme {slug}"),
            position=position,
            description=scene.say("What it is about"),
        )
        setattr(ids, f"theme_{slug}", theme_rows.add_theme(session, sig_id, theme).id)


def _seed_members(scene, session):
    ids = scene.ids
    for role in Role:
        is_external = role is Role.EXTERNAL
        membership = {"cluster_id": None if is_external else ids.home}
        if is_external:
            membership |= _guest_terms(scene)
        scene.callers[role.value] = _add_member(
            scene, session, role.value, role, **membership
        )
    for name, terms in (
        (EXPIRED, {"expires_on": TODAY - timedelta(days=1)}),
        (NO_SUBMIT, {"may_submit": False}),
    ):
        membership = _guest_terms(scene) | terms
        scene.callers[name] = _add_member(
            scene, session, name, Role.EXTERNAL, **membership
        )
    # A second chair is needed, or the chair could not leave.
    _add_member(scene, session, "second", Role.CHAIR)
    for name in ("author", "partner"):
        member = _add_member(scene, session, name, Role.MEMBER, cluster_id=ids.other)
        scene.callers[name] = member
    guest = _add_member(scene, session, "guest", Role.EXTERNAL, **_guest_terms(scene))
    ids.guest = guest.person.id
    for person_id in (guest.person.id, scene.callers["external"].person.id):
        organisation = scene.say(f"Hospital {person_id}")
        external_rows.set_organisation(
            session, scene.sig.id, person_id, name=organisation
        )
    ids.someone = _add_member(
        scene, session, "someone", Role.MEMBER, cluster_id=ids.home
    ).person.id
    ids.proposal = _add_cluster_proposal(scene, session, "newcomer")
    ids.declined = _add_cluster_proposal(scene, session, "latecomer")
    former = _add_member(scene, session, "gone", Role.MEMBER, cluster_id=ids.home)
    ids.obsolete = former.person.id
    chair = scene.callers["chair"].person.id
    member_rows.end(session, scene.sig.id, ids.obsolete, by=chair, now=NOW)


def _add_cluster_proposal(scene, session, name) -> int:
    newcomer = _add_member(scene, session, name, Role.MEMBER)
    proposed = ProposedCluster(name=scene.say(f"Cluster of a {name}"), country="LV")
    return proposal_rows.store(
        session, scene.sig.id, newcomer.person.id, proposed=proposed
    ).id


def _guest_terms(scene) -> dict:
    return {
        "sponsor_cluster_id": scene.ids.home,
        "purpose": scene.say("Advice"),
        "expires_on": TODAY + timedelta(days=90),
    }


def _add_member(scene, session, name, role, **membership) -> Caller:
    person = member_rows.add_person(
        session,
        Person(
            team_id=scene.team,
            user_id=scene.account(name),
            display_name=scene.say(f"Name of {name}"),
            notice_version=NOTICE_VERSION,
            notice_seen_at=NOW,
        ),
    )
    member_rows.set_membership(
        session,
        Membership(sig_id=scene.sig.id, person_id=person.id, role=role, **membership),
    )
    actor = member_rows.actor(session, scene.sig.id, person.id)
    return Caller(sig=scene.sig, person=person, actor=actor)
