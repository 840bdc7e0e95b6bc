"""The sample group with five Danish clusters, as they were before their merger.

The names and the date are public facts; the people and their work are fictional.
"""

import json
from dataclasses import replace
from datetime import UTC, date, datetime

from bot.domain.common.permissions import Role
from bot.domain.group.members import representatives
from bot.domain.group.models import Membership, Person
from bot.domain.group.successions import SuccessionKind, SuccessionPlan
from bot.services import mergers
from bot.services.group import members
from bot.services.group.members import Origin
from bot.services.whitepaper.editions import snapshot_for_operator
from storage.actions import records as actions
from storage.group import clusters, sigs
from storage.group import members as member_rows
from templates.whitepaper.documents.drafts import build_draft

from support.databases import database_cache
from support.exchange.exchange_files import export_json, import_json, load_corpus

TEAM = "T0PLAYGROUND"
CHANNEL = "CSIG"
CHAIR = "UCHAIR"
NOW = datetime(2026, 11, 21, 12, tzinfo=UTC)
AS_OF = date(2021, 11, 15)
SUCCESSOR = "Danish Life Science Cluster"
# Key -> name and location.
CLUSTERS = {
    "biopeople": ("Biopeople", "Copenhagen"),
    "chc": ("Copenhagen Healthtech Cluster", "Copenhagen"),
    "lsind": ("Life Science Innovation North Denmark", "Aalborg"),
    "mtic": ("MedTech Innovation Consortium", "Aarhus"),
    "welfare-tech": ("Welfare Tech", "Odense"),
}
# The cluster that owns each practice, and the organisation named in its text.
_PRACTICES = {
    "P-06": ("mtic", "MedTech Innovation Consortium"),
    "P-07": ("mtic", "MTIC with hospitals and municipalities"),
    "P-08": ("welfare-tech", "Welfare Tech"),
    "P-09": ("biopeople", f"{SUCCESSOR} (successor of five clusters)"),
}


def clock():
    return NOW


def export_data():
    """Return the sample group with the five clusters in place of the merged one."""
    value = json.loads(json.dumps(load_corpus()).replace('"cl-dk"', '"welfare-tech"'))
    (model,) = (c for c in value["clusters"] if c["id"] == "welfare-tech")
    value["clusters"].remove(model)
    for key, (name, _) in CLUSTERS.items():
        value["clusters"].append(model | {"id": key, "name": name})
    value["clusters"][-1]["networks"] = ["scanbalt", "dih-hero"]
    for practice in value["practices"]:
        if practice["id"] in _PRACTICES:
            practice["cluster"], practice["organisation"] = _PRACTICES[practice["id"]]
    for meeting in value["meetings"]:
        present = meeting["attendance"]["present"]
        if "welfare-tech" in present:
            present += sorted(set(CLUSTERS) - {"welfare-tech"})
    _assign_actions(value["action_items"])
    value["members"] = [
        {
            "id": f"voice-{key}",
            "role": "member",
            "name": "",
            "cluster": key,
            "sponsor": None,
        }
        for key in CLUSTERS
    ]
    return value


def _assign_actions(actions):
    """Add two open actions, each owned by one cluster and supported by another."""
    owned = [a for a in actions if a["owner"] == "welfare-tech"]
    first = owned[0]
    second = owned[-1]
    assert first["status"] == "done", "what is done stays where it is"
    second |= {"owner": "mtic", "co_owners": ["biopeople", "cl-fr"]}
    other = actions[-1]
    other |= {"owner": "chc", "status": "open", "done_on": None, "co_owners": []}


def prepare(database):
    """Import the group, give it a channel and a chair, and return the chair."""
    database_cache.populate_cached(
        database, "five Danish clusters", lambda: _fill(database)
    )
    return chair(database)


def _fill(database):
    report = import_json(database, export_data())
    with database.begin() as session:
        sig = sigs.bind(session, report.sig.id, team_id=TEAM, channel_id=CHANNEL)
        person = member_rows.add_person(session, Person(team_id=TEAM, user_id=CHAIR))
        membership = Membership(sig_id=sig.id, person_id=person.id, role=Role.CHAIR)
        member_rows.set_membership(session, membership)
        for cluster in clusters.clusters(session, sig.id):
            if cluster.key in CLUSTERS:
                _, city = CLUSTERS[cluster.key]
                clusters.update_cluster(session, sig.id, replace(cluster, city=city))


def chair(database):
    origin = Origin(team_id=TEAM, user_id=CHAIR, channel_id=CHANNEL)
    return members.find(database, origin)


def cluster_ids_by_key(database, sig_id):
    """Return the group's cluster ids by key."""
    with database.read() as session:
        return {c.key: c.id for c in clusters.clusters(session, sig_id)}


def make_plan(database, caller, **changes):
    by_key = cluster_ids_by_key(database, caller.sig.id)
    values = {
        "kind": SuccessionKind.MERGER,
        "predecessors": tuple(by_key[key] for key in CLUSTERS),
        "new": (SUCCESSOR,),
        "effective_on": date(2021, 1, 1),
        "note": "As announced.",
    }
    return SuccessionPlan(**values | changes)


def merge(database, caller, nonce="nonce", **changes):
    """Preview and confirm the merger, and return it."""
    plan = make_plan(database, caller, **changes)
    preview = mergers.preview(database, clock, caller=caller, plan=plan)
    return mergers.commit(
        database, clock, caller=caller, plan=plan, nonce=nonce, digest=preview.digest
    )


def draft_paper(database, sig_id):
    """Return a draft of the paper, generated for a fixed date."""
    return build_draft(snapshot_for_operator(database, sig_id), as_of=AS_OF)


def clusters_by_key(database, caller):
    with database.read() as session:
        stored = clusters.clusters(session, caller.sig.id)
    return {c.key: c for c in stored}


def voting_keys(database, caller):
    """Return the keys of the clusters that have a vote."""
    by_id = {
        cluster_id: key
        for key, cluster_id in cluster_ids_by_key(database, caller.sig.id).items()
    }
    with database.read() as session:
        return {
            by_id[id_]
            for id_ in representatives(member_rows.roster(session, caller.sig.id))
        }


def get_action(database, caller, key):
    with database.read() as session:
        items = actions.all_actions(session, caller.sig.id)
    return next(a for a in items if a.key == key)


def snapshot(database, caller, folder):
    """Return the group's export and its paper, i.e. all user-visible state."""
    value = export_json(database, folder, sig_id=caller.sig.id)
    with database.read() as session:
        profiles = clusters.clusters(session, caller.sig.id)
    unversioned = [replace(c, version=0) for c in profiles]
    return value, unversioned, draft_paper(database, caller.sig.id).markdown


def undo(database, caller, merger):
    return mergers.undo(database, clock, caller=caller, succession_id=merger.id)


def successor_id(database, caller):
    """Return the id of the merged cluster."""
    return cluster_ids_by_key(database, caller.sig.id)["danish-life-science-cluster"]
