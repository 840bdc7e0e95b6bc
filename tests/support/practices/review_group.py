"""A group with an author and reviewers of other clusters, for tests of use cases."""

from dataclasses import replace

from bot.domain.common.permissions import Role
from bot.domain.group.models import Sig
from bot.domain.group.themes import DEFAULT_THEMES
from bot.domain.practices import Declaration, PracticeLabel, ShortFormAnswers, Verdict
from bot.domain.practices.reviews import Criterion, CriterionAnswer, Opinion
from bot.services import practices
from bot.services.group.members import Caller
from bot.services.practices import reviews
from storage.group import members, sigs, themes

from support.databases import database_cache
from support.factories import NOW, make_content
from support.groups import TEAM, add_caller, ensure_cluster

DECLARED = Declaration(has_rights=True, may_publish=True, names_no_patient=True)
MEMBERS = {
    "chair": (Role.CHAIR, "BE"),
    "secretariat": (Role.SECRETARIAT, None),
    "author": (Role.MEMBER, "EE"),
    "colleague": (Role.REVIEWER, "EE"),
    "near_editor": (Role.EDITOR, "EE"),
    "denmark": (Role.REVIEWER, "DK"),
    "portugal": (Role.REVIEWER, "PT"),
    "france": (Role.EDITOR, "FR"),
    "member": (Role.MEMBER, "PT"),
    "observer": (Role.OBSERVER, None),
    "external": (Role.EXTERNAL, None),
}
ANSWERS = dict.fromkeys(Criterion, CriterionAnswer.YES)
ACCEPT = Opinion(
    answers=ANSWERS,
    verdict=Verdict.ACCEPT,
    label=PracticeLabel.GOOD,
    names_no_patient=True,
)
CHANGES = Opinion(
    answers=ANSWERS, verdict=Verdict.CHANGES, remarks={"evidence": "Since when?"}
)
DECLINE = Opinion(answers=ANSWERS, verdict=Verdict.DECLINE, comment="No.")


class ReviewGroup:
    """A group's members and their review steps; each method calls one use case."""

    def __init__(self, database, channel="CSIG", cast=MEMBERS):
        self.database = database
        self.moment = NOW
        key = ("board", channel, *cast.items())
        self.sig, people = database_cache.populate_cached(
            database, key, lambda: self._seed(channel, cast)
        )
        self.people = dict(people)
        self.submitted = 0

    def _seed(self, channel, cast):
        with self.database.begin() as session:
            sig = sigs.add(session, Sig(name=channel))
            themes.ensure_themes(session, sig.id, DEFAULT_THEMES)
            self.sig = sigs.bind(session, sig.id, team_id=TEAM, channel_id=channel)
        return self.sig, {
            name: self._add_member(name, *position) for name, position in cast.items()
        }

    def clock(self):
        return self.moment

    def _add_member(self, name, role, country):
        membership = {}
        if country:
            membership["cluster_id"] = ensure_cluster(
                self.database, self.sig.id, country
            )
        user = f"U{self.sig.id}{name.upper()}"
        return add_caller(self.database, self.sig, role, user, **membership)

    def move(self, name, country):
        """Move a member to another cluster."""
        caller = self.people[name]
        cluster_id = ensure_cluster(self.database, self.sig.id, country)
        with self.database.begin() as session:
            membership = members.any_membership(session, self.sig.id, caller.person.id)
            members.set_membership(session, replace(membership, cluster_id=cluster_id))
            actor = members.actor(session, self.sig.id, caller.person.id)
        self.people[name] = Caller(sig=self.sig, person=caller.person, actor=actor)

    def submit(self, name="author", *, needed=2, **content):
        self.submitted += 1
        return practices.submit(
            self.database,
            self.clock,
            caller=self.people[name],
            nonce=f"{self.sig.id}-{self.submitted}",
            change=lambda _: make_content(**content),
            declaration=DECLARED,
            needed=needed,
        )

    def share(self, name="author", **answers):
        self.submitted += 1
        return practices.share(
            self.database,
            self.clock,
            self.people[name],
            nonce=f"{self.sig.id}-{self.submitted}",
            idea=ShortFormAnswers(**answers),
        )

    def edit(self, name, practice, *, revision=None, declaration=None, **changes):
        return practices.edit(
            self.database,
            self.clock,
            caller=self.people[name],
            practice_id=practice.id,
            revision=revision or self.reload(practice).revision,
            change=lambda before: replace(before, **changes),
            declaration=declaration,
        )

    def start_review(self, name, practice):
        return reviews.start_review(
            self.database,
            self.clock,
            caller=self.people[name],
            practice_id=practice.id,
        )

    def submit_review(self, name, task, opinion, *, needed=2):
        return reviews.submit_review(
            self.database,
            self.clock,
            caller=self.people[name],
            review_id=task.review.id,
            change=lambda _: opinion,
            needed=needed,
        )

    def review(self, name, practice, opinion, *, needed=2):
        return self.submit_review(
            name, self.start_review(name, practice), opinion, needed=needed
        )

    def run(self, use_case, name, practice, **arguments):
        return use_case(
            self.database,
            self.clock,
            caller=self.people[name],
            practice_id=practice.id,
            **arguments,
        )

    def reload(self, practice):
        """Return the practice as its author sees it."""
        caller = self.people["author"]
        return practices.find(
            self.database, self.clock, caller=caller, number=practice.number
        )

    def rows(self, query):
        with self.database.read() as session:
            result = session.connection().exec_driver_sql(query)
            return [tuple(row) for row in result]

    def messages(self, kind, state="pending"):
        """Return the recipients of the messages of a kind, in order."""
        query = (
            f"SELECT recipient FROM outbox WHERE kind = '{kind}' AND "  # noqa: S608
            f"state = '{state}' AND sig_id = {self.sig.id} ORDER BY id"
        )
        start = len(f"U{self.sig.id}")
        return [recipient[start:].lower() for (recipient,) in self.rows(query)]
