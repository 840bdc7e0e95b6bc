"""Invariants of practices under any sequence of operations."""

from itertools import count

import pytest
from hypothesis import HealthCheck, example, given, settings
from hypothesis import strategies as st

from bot.domain.common.errors import ConvenorError, NotFoundError
from bot.domain.practices import PracticeStatus
from bot.domain.practices.models import DECIDED, PracticeEvent
from bot.services import practices
from bot.services.group.unit_of_work import UnitOfWork
from storage.practices import records as practice_rows

from support.practices.review_group import (
    ACCEPT,
    CHANGES,
    DECLINE,
    MEMBERS,
    ReviewGroup,
)

GROUPS = count(1)


def printable(group):
    with group.database.read() as session:
        return {
            practice.number: practice
            for practice in practice_rows.list_numbered(session, group.sig.id)
            if practice.is_printable
        }


PEOPLE = st.sampled_from(sorted(MEMBERS))
VERDICTS = {"for": ACCEPT, "ask": CHANGES, "against": DECLINE}
DECISIONS = ["accept", "reject", "withdraw", "supersede", "publish"]
STEPS = st.tuples(
    PEOPLE,
    st.sampled_from(["submit", "edit", *sorted(VERDICTS), *DECISIONS]),
    st.integers(1, 2),
)
# Steps that usually succeed, so that random sequences reach later statuses.
USUAL = st.sampled_from(
    [
        ("author", "submit", 1),
        ("author", "edit", 1),
        ("denmark", "for", 1),
        ("portugal", "for", 1),
        ("denmark", "ask", 1),
        ("portugal", "against", 1),
        ("chair", "accept", 1),
        ("chair", "publish", 1),
        ("chair", "accept", 2),
        ("france", "supersede", 1),
    ]
)
REPLACED = [
    ("author", "submit", 1),
    ("chair", "accept", 1),
    ("chair", "supersede", 1),  # refused: the newer one is not accepted yet
    ("chair", "accept", 2),
    ("author", "edit", 1),
    ("france", "supersede", 1),  # refused: a new revision is pending
    ("chair", "accept", 1),
    ("chair", "publish", 1),
    ("member", "supersede", 1),  # refused: members lack permission
    ("france", "supersede", 1),
    ("chair", "supersede", 2),  # refused: the successor is superseded itself
    ("chair", "accept", 1),
    ("author", "withdraw", 2),
]


class History:
    """Runs steps in a group and checks the invariants after each."""

    def __init__(self, group):
        self.group = group
        self.numbers = {}
        self.accepted = {}
        self.practices = self._all()

    def step(self, name, action, number):
        """Run a step; one that is refused must change nothing."""
        try:
            self._do(name, action, number)
        except ConvenorError:
            assert self._all() == self.practices
        else:
            self.practices = self._all()
        self._check()

    def _do(self, name, action, number):
        group = self.group
        if action == "submit":
            group.submit(name)
            return
        practice = group.reload(self._one(number))
        if action == "edit":
            group.edit(name, practice, title=f"Version {practice.version}")
        elif action in VERDICTS:
            group.review(name, practice, VERDICTS[action])
        elif action == "supersede":
            group.run(practices.supersede, name, practice, newer=3 - number)
        elif action == "publish":
            sig = group.sig
            now = group.moment
            with group.database.begin() as session:
                practices.publish(
                    UnitOfWork(session=session, sig=sig, now=now), practice.id
                )
        else:
            use_case = getattr(practices, action)
            arguments = {"reason": "Because."} if action == "reject" else {}
            group.run(use_case, name, practice, **arguments)

    def _one(self, number):
        for practice in self.practices:
            if practice.number == number:
                return practice
        raise NotFoundError("There is none yet.")

    def _all(self):
        with self.group.database.read() as session:
            numbered = practice_rows.list_numbered(session, self.group.sig.id)
            return tuple(
                practice_rows.by_id(session, practice.id) for practice in numbered
            )

    def _check(self):
        group = self.group
        for practice in self.practices:
            first_id = self.numbers.setdefault(practice.number, practice.id)
            assert first_id == practice.id
            if practice.status in DECIDED:
                texts = self.accepted.setdefault(practice.id, [])
                if practice.content not in texts:
                    texts.append(practice.content)
            events = group.rows("SELECT object_kind, object_id, verb FROM audit_event")
            verbs = [
                verb
                for kind, object_id, verb in events
                if (kind, object_id) == ("practice", practice.id)
            ]
            # One audit event per row version after the draft.
            assert len(verbs) == practice.version - 1
            assert set(verbs) <= {event.value.verb for event in PracticeEvent}
            is_replaced = practice.status is PracticeStatus.SUPERSEDED
            assert (practice.superseded_by is not None) == is_replaced
            assert practice.superseded_by != practice.number
        assert sorted(self.numbers) == list(range(1, len(self.numbers) + 1))
        self._check_printed()
        self._check_reviewers()

    def _check_printed(self):
        by_number = {practice.number: practice for practice in self.practices}
        for number, printed in printable(self.group).items():
            assert printed.content in self.accepted[printed.id]
            newest = by_number[number]
            assert newest.status not in {
                PracticeStatus.WITHDRAWN,
                PracticeStatus.REJECTED,
                PracticeStatus.SUPERSEDED,
            }
            if newest.status in DECIDED:
                assert printed.content == newest.content
            else:
                assert printed.content == self.accepted[printed.id][-1]

    def _check_reviewers(self):
        assert not self.group.rows(
            "SELECT 1 FROM practice_review r JOIN practice p ON p.id = r.practice_id "
            "WHERE r.cluster_id = p.cluster_id OR r.reviewer_id = p.author_id"
        )


@pytest.mark.slow
@settings(
    max_examples=25,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
@given(steps=st.lists(st.one_of(USUAL, USUAL, STEPS), max_size=16))
@example(steps=REPLACED)
def test_invariants_hold_for_any_operation_sequence(sqlite_database, steps):
    group = ReviewGroup(sqlite_database, f"C{next(GROUPS)}")
    history = History(group)
    for step in [("author", "submit", 1), *steps]:
        history.step(*step)
    if steps == REPLACED:
        states = [practice.status for practice in history._all()]
        assert states == [PracticeStatus.SUPERSEDED, PracticeStatus.WITHDRAWN]
