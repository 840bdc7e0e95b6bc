"""People join, change roles, leave and have their data deleted."""

from life.checks import erasure
from life.group import CHANNEL
from life.people import Person, SlackPerson
from life.weights import weight

_MAX_PEOPLE = 8


def found_group(group):
    """Set up a group with a chair, an editor, members, a guest and an email member."""
    chair = SlackPerson(group, is_admin=True)
    chair.type("/sig setup").submit(name="Digital Health SIG")
    for name in ("Baltic Health", "Atlantic Care", "Nordic Medtech"):
        chair.type("/sig clusters add").submit(name=name, nuts=None)
    _assign(group, chair, "chair")
    _assign(group, _add_member(group), "editor")
    _add_member(group)
    _add_member(group, is_reserved=True)
    _add_guest(group)
    _add_email_member(group)


def _cluster(group, person):
    """Spread the people over the clusters."""
    query = """
        SELECT name FROM organisation JOIN cluster ON organisation_id = organisation.id
        WHERE status = 'active' ORDER BY cluster.id
    """
    names = group.bot.values(query)
    return names[group.people.index(person) % len(names)]


def _assign(group, person, role):
    chair = group.chair.type("/sig members change")
    chair.submit(person=person.account, role=role, cluster=_cluster(group, person))


def _add_member(group, **traits):
    person = SlackPerson(group, **traits)
    person.type("/practice mine").submit(cluster=_cluster(group, person))
    group.chair.type("/practice review").press("members_claim_confirm")
    return person


def _add_guest(group):
    guest = SlackPerson(group, is_restricted=group.chance(0.5))
    host = group.member.type("/sig members invite").press("More options")
    host.submit(person=guest.account)
    guest.type("/practice mine").submit()


def _add_email_member(group):
    person = Person(group)
    chair = group.chair.type("/sig mail").press("mail_other")
    existing_cluster = {"cluster": ..., "new_cluster": None, "country": None}
    chair.submit(name=person.name, email=person.address, **existing_cluster)
    person.visit(group.pick(person.links("agree")), do="send")


@weight(6)
def add_person(group):
    if all(person.account or not person.role for person in group.present):
        _add_email_member(group)
    elif all(person.role != "external" for person in group.present):
        _add_guest(group)
    elif len(group.present) < _MAX_PEOPLE:
        _add_member(group)


@weight(4)
def change_role(group):
    role = group.pick(["editor", "editor", "member", "reviewer", "observer"])
    _assign(group, group.someone(), role)


@weight(1)
def hand_over(group):
    group.chair.type("/sig handover").submit()


@weight(2)
def leave(group):
    group.someone().type("/sig leave").press_any()


@weight(4)
def rejoin_and_vote(group):
    """Leave, come back for any cluster, and try to vote for it."""
    person = group.someone("member", "alternate", "observer", "external", None)
    if person.role:
        person.type("/sig leave").press_any()
    person.type("/practice mine").submit().respond("decision_vote_.*")


@weight(1)
def erase_and_rejoin(group):
    """Come back under a new name, as the checks allow no trace of the old one."""
    erase_in_slack(group)
    SlackPerson(group).type("/practice mine").submit().respond("decision_vote_.*")


@weight(6)
def answer_claim(group):
    group.member.respond("members_claim_.*|members_cluster_choose")


@weight(1)
def remove_member(group):
    group.chair.type(f"/sig members remove @{group.someone().handle}").press_any()


@weight(1)
def subscribe_to_email(group):
    person = group.member.type("/sig mail").press("mail_own").submit()
    person.visit(group.pick(person.links("agree")), do="send")


@weight(6)
def change_consent(group):
    group.someone().type("/sig privacy").press("privacy_choose").submit(consents=...)


@weight(2)
def erase_in_slack(group):
    erase(
        group, group.pick(p for p in group.present if p.account and p.role != "chair")
    )


def erase(group, person):
    person.type("/sig privacy").press("privacy_show").press("privacy_send")
    copy = person.last.reply
    person.type("/sig privacy").press("privacy_preview")
    button = group.pick(b for b in person.offered() if b.action_id == "privacy_erase")
    with erasure.checked(group, person, copy):
        person.press("privacy_erase", [button])
        # Otherwise they are a stranger in the channel, whom the chair may invite.
        person.do("leaves the channel", lambda: person.client.leave(CHANNEL))


@weight(1)
def erase_by_email(group):
    person = group.email_member
    person.visit(group.pick(person.links("settings")[-1:]), do="data")
    link = group.pick(person.links("data")[-1:])
    copy = person.visit(link, do="file").file.decode()
    with erasure.checked(group, person, copy):
        person.visit(link, do="erase")
