"""Helpers for review scenarios: an author, two outside reviewers and a chair."""

from bot.domain.common.clock import system_clock
from bot.domain.common.permissions import Role
from bot.domain.practices.reviews import Criterion
from bot.domain.whitepaper.assembly import assemble
from storage.common.statements import update_rows
from storage.practices import records as practices
from storage.tables import SigRow
from storage.whitepaper import papers as whitepaper

from support.groups import assign_role
from support.slack.forms import messages_with

CHANNEL = "CSIG"
MEMBERS = {
    "UCHAIR": (Role.CHAIR, "BE"),
    "UMEMBER": (Role.MEMBER, "EE"),
    "UDENMARK": (Role.REVIEWER, "DK"),
    "UPORTUGAL": (Role.REVIEWER, "PT"),
}
ALL_YES = {criterion.value: "yes" for criterion in Criterion}
ACCEPT = ALL_YES | {
    "verdict": "accept",
    "label": "good",
    "names_no_patient": ["names_no_patient"],
}
CHANGES = ALL_YES | {"evidence": "no", "verdict": "changes", "parts": ["evidence"]}


def seed_reviewers(slack, convenor):
    """Add and return the members: the chair, the author, Denmark and Portugal."""
    for user_id, (role, country) in MEMBERS.items():
        if user_id not in slack.workspace.users:
            slack.workspace.add_user(id=user_id, name=user_id.lower())
            slack.workspace.channels[CHANNEL].members.append(user_id)
        assign_role(convenor.deps.db, CHANNEL, user_id, role, country)
    return tuple(slack.person(user_id) for user_id in MEMBERS)


def direct_messages(person, text):
    """Return the direct messages that contain this text, oldest first."""
    return messages_with(person, f"D{person.id.removeprefix('U')}", text)


def review(slack, person, answers, text="Could you", *, remarks=None):
    """Open and submit the form from the latest direct message containing ``text``."""
    slack.wait_until(lambda: direct_messages(person, text))
    person.press(direct_messages(person, text)[-1], "Review")
    slack.wait_until(lambda: person.view is not None)
    for values in filter(None, (answers, remarks)):
        person.fill(values)
        assert person.submit().errors == {}


def load_practice(convenor, number=1):
    """Load a practice from the database."""
    with convenor.deps.db.read() as session:
        return practices.get(session, 1, number)


def paper_content(convenor):
    """Return the content that a draft of the paper would include now."""
    with convenor.deps.db.read() as session:
        snapshot = whitepaper.snapshot(session, 1)
    return str(assemble(snapshot, as_of=system_clock().date()))


def change_licence(convenor):
    with convenor.deps.db.begin() as session:
        update_rows(session, SigRow, {"licence": "CC0-1.0"}, id=1)
