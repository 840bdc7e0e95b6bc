"""Access rules for the group's members, registers and settings."""

from datetime import timedelta

from bot.domain.common.permissions import Permission, Role
from bot.services import mergers
from bot.services.funding import REGISTER
from bot.services.group import networks, themes
from bot.services.group.members import SlackAccount
from storage.group import clusters as cluster_rows

from who_may.asking import Case, Everybody, Table, Theirs, asks
from who_may.scene import TODAY

READ_GROUP, READ_MEMBERS = Permission.READ_GROUP, Permission.READ_MEMBERS
READ_STATUS, CHANGE_GROUP = Permission.READ_STATUS, Permission.CHANGE_GROUP
MANAGE_MEMBERS, INVITE = Permission.MANAGE_MEMBERS, Permission.INVITE_EXTERNAL
MANAGE_CLUSTERS, OWN_CLUSTER = Permission.MANAGE_CLUSTERS, Permission.EDIT_OWN_CLUSTER
MERGE, MANAGE_NETWORKS = Permission.MERGE_CLUSTERS, Permission.MANAGE_NETWORKS
RECORD_CONTACT, MANAGE_THEMES = Permission.RECORD_CONTACT, Permission.MANAGE_THEMES
MANAGE_SCHEMES = Permission.MANAGE_SCHEMES
# Registers with the same read rules, each with one record from the scene.
SHARED = {
    "scheme": REGISTER,
    "network": networks.REGISTER,
    "theme_spare": themes.REGISTER,
}


def a_cluster(scene, key):
    with scene.database.read() as session:
        return cluster_rows.cluster(session, scene.sig.id, getattr(scene.ids, key))


def basics(**values):
    return {"name": "Another name", "country": "EE", "kind": "network"} | values


def changes(key, **values):
    """Return arguments for saving a cluster form."""
    return lambda scene, _: {
        "record_id": getattr(scene.ids, key),
        "version": 1,
        "typed": values,
    }


def account(scene, name):
    return SlackAccount(user_id=scene.account(name), team_id=scene.team)


def invitation(scene, _):
    return {
        "account": SlackAccount(user_id="UELSEWHERE", team_id="TELSEWHERE"),
        "version": 0,
        "typed": {
            "sponsor": str(scene.ids.home),
            "organisation": "Hospital",
            "purpose": "Advice",
            "expires_on": (TODAY + timedelta(days=30)).isoformat(),
            "may_submit": "yes",
        },
    }


def settings(scene, _):
    return {
        "version": scene.sig.version,
        "typed": {"objectives": "Share what works."},
        "fields": ["objectives"],
    }


def agreed(scene, _):
    """Return a plan as previewed and confirmed by the chair."""
    preview = scene.do(mergers.preview, "chair", plan=scene.ids.plan)
    return {"plan": scene.ids.plan, "nonce": "new", "digest": preview.digest}


def one(name, key=None, **extra):
    """Return arguments that identify one of the scene's records by id."""
    return lambda scene, _: {name: getattr(scene.ids, key or name)} | extra


def funding(**extra):
    """Return arguments for a register, by default that of funding schemes."""
    return lambda _scene, _caller: {"register": REGISTER} | extra


MEMBERS: Table = {
    "group.callers.require_permission": (
        asks(READ_GROUP, arguments=lambda _scene, _caller: {"permission": READ_GROUP}),
    ),
    "group.callers.require_access": (
        Case(Theirs(reason="whether their own access is over")),
    ),
    "group.members.commands.role_form": (
        asks(
            MANAGE_MEMBERS,
            arguments=lambda scene, _: {"user_id": scene.account("someone")},
            shared="any account of the workspace may be given a place",
        ),
    ),
    "group.members.commands.to_remove": (
        asks(MANAGE_MEMBERS, arguments=one("person_id", "someone")),
    ),
    "group.members.commands.require_leavable": (
        Case(Everybody(reason="nobody is kept in a group")),
    ),
    "group.members.commands.change": (
        asks(
            MANAGE_MEMBERS,
            arguments=lambda scene, _: {
                "account": account(scene, "someone"),
                "version": 1,
                "role": Role.REVIEWER,
                "cluster_id": scene.ids.other,
            },
        ),
    ),
    "group.members.commands.remove": (
        asks(MANAGE_MEMBERS, arguments=one("person_id", "someone")),
    ),
    "group.members.commands.leave": (
        Case(Everybody(reason="nobody is kept in a group")),
    ),
    "group.members.commands.restore": (
        asks(MANAGE_MEMBERS, arguments=one("person_id", "gone")),
    ),
    "group.members.guests.invitation_form": (
        asks(INVITE),
        asks(INVITE, arguments=one("person_id", "guest")),
    ),
    "group.members.guests.invite": (asks(INVITE, arguments=invitation),),
    "group.members.guests.extend": (
        asks(
            INVITE,
            arguments=one("person_id", "guest", seen=TODAY + timedelta(days=90)),
        ),
    ),
    "group.members.guests.let_end": (
        asks(INVITE, arguments=one("person_id", "guest")),
    ),
    "group.cluster_proposals.accept_cluster": (
        asks(MANAGE_CLUSTERS, arguments=one("proposal_id", "proposal", version=1)),
    ),
    "group.cluster_proposals.decline_cluster": (
        asks(MANAGE_CLUSTERS, arguments=one("proposal_id", "proposal", version=1)),
    ),
    "group.members.queries.list_members": (asks(READ_MEMBERS),),
    "group.members.queries.member_card": (
        asks(READ_MEMBERS, arguments=one("person_id", "someone")),
    ),
    "group.members.queries.id_of": (
        asks(
            READ_MEMBERS,
            arguments=lambda scene, _: {"user_id": scene.account("someone")},
        ),
    ),
}

REGISTERS: Table = {
    "group.clusters.list_clusters": (asks(READ_GROUP),),
    "group.clusters.find": (
        asks(READ_GROUP, arguments=lambda _scene, _caller: {"name": "other"}),
    ),
    "group.clusters.read": (asks(READ_GROUP, arguments=one("record_id", "other")),),
    "group.clusters.own_cluster": (asks(READ_GROUP),),
    "group.clusters.networks": (asks(READ_GROUP),),
    "group.clusters.editable": (
        asks(MANAGE_CLUSTERS, arguments=one("record_id", "other")),
        asks(MANAGE_CLUSTERS, OWN_CLUSTER, arguments=one("record_id", "home")),
    ),
    "group.clusters.add": (
        asks(
            MANAGE_CLUSTERS,
            arguments=lambda _scene, _caller: {"nonce": "new", "typed": basics()},
        ),
    ),
    "group.clusters.edit_basics": (
        asks(MANAGE_CLUSTERS, arguments=changes("other", **basics())),
        asks(MANAGE_CLUSTERS, OWN_CLUSTER, arguments=changes("home", **basics())),
    ),
    "group.clusters.edit_profile": (
        asks(MANAGE_CLUSTERS, arguments=changes("other", members_total="82")),
        asks(
            MANAGE_CLUSTERS, OWN_CLUSTER, arguments=changes("home", members_total="82")
        ),
    ),
    "group.networks.log_contact": (
        asks(
            RECORD_CONTACT,
            arguments=one("record_id", "network", version=1, typed={"day": str(TODAY)}),
        ),
    ),
    "group.registers.list_records": tuple(
        asks(READ_GROUP, arguments=funding(register=register))
        for register in SHARED.values()
    ),
    "group.registers.find": tuple(
        asks(READ_GROUP, arguments=funding(register=register, name="spare"))
        for register in SHARED.values()
    ),
    "group.registers.read": tuple(
        asks(READ_GROUP, arguments=one("record_id", key, register=register))
        for key, register in SHARED.items()
    ),
    "group.registers.add": (
        asks(MANAGE_SCHEMES, arguments=funding(nonce="new", typed={"name": "New one"})),
        asks(
            MANAGE_NETWORKS,
            arguments=lambda _scene, _caller: {
                "register": networks.REGISTER,
                "nonce": "new",
                "typed": {"name": "New one"},
            },
        ),
    ),
    "group.registers.edit": (
        asks(
            MANAGE_SCHEMES,
            arguments=one(
                "record_id",
                "scheme",
                register=REGISTER,
                version=1,
                typed={"name": "Renamed"},
            ),
        ),
    ),
    "group.registers.remove": (
        asks(MANAGE_SCHEMES, arguments=one("record_id", "scheme", register=REGISTER)),
    ),
    "group.themes.listed": (asks(READ_GROUP),),
    "group.themes.add": (
        asks(
            MANAGE_THEMES,
            arguments=lambda _scene, _caller: {
                "nonce": "new",
                "typed": {"label": "New one"},
            },
        ),
    ),
    "group.themes.edit": (
        asks(
            MANAGE_THEMES,
            arguments=one(
                "record_id", "theme_spare", version=1, typed={"label": "Renamed"}
            ),
        ),
    ),
    "group.themes.merge": (
        asks(MANAGE_THEMES, arguments=one("record_id", "theme_spare", into="first")),
    ),
    "group.themes.undo_merge": (
        asks(MANAGE_THEMES, arguments=one("record_id", "theme_second")),
    ),
    "group.themes.remove": (
        asks(MANAGE_THEMES, arguments=one("record_id", "theme_spare")),
    ),
}

GROUP: Table = {
    "overview.reports.read": (asks(READ_STATUS),),
    "group.setup.settings.read": (asks(CHANGE_GROUP),),
    "group.setup.settings.conflict": (asks(CHANGE_GROUP, arguments=settings),),
    "group.setup.settings.save": (asks(CHANGE_GROUP, arguments=settings),),
    "overview.status.read": (asks(READ_STATUS),),
    "mergers.choices": (asks(MERGE),),
    "mergers.preview": (
        asks(MERGE, arguments=lambda scene, _: {"plan": scene.ids.plan}),
    ),
    "mergers.commit": (asks(MERGE, arguments=agreed),),
    "mergers.undo": (asks(MERGE, arguments=one("succession_id", "succession")),),
    "mergers.list_successions": (
        asks(READ_GROUP, arguments=lambda _scene, _caller: {"limit": 5}),
    ),
}
