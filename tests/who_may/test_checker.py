"""The permission checker detects missing and incorrect access checks."""

import inspect

import pytest

from bot.domain.common.errors import InvalidInputError, NotAllowedError
from bot.domain.common.permissions import Permission, Role
from bot.services.group import clusters
from bot.services.group.members import require_access, require_permission
from storage.common import audit

from who_may import walking
from who_may.asking import Answers, Case, Helper, Sifts, Step, Theirs, asks
from who_may.scene import EXPIRED

MERGE = Permission.MERGE_CLUSTERS
ROLES = (Role.CHAIR.value, Role.MEMBER.value)


def note(db, clock, caller):
    with db.begin() as session:
        audit.record(
            session,
            caller.sig.id,
            caller.person.id,
            verb="tried",
            object_kind="sig",
            object_id=caller.sig.id,
            now=clock(),
        )


def silent(db, clock, *, caller):
    """Write without checking any permission."""
    note(db, clock, caller)


def asking(db, clock, *, caller):
    require_permission(clock, caller, MERGE)
    note(db, clock, caller)


def asking_too_late(db, clock, *, caller):
    note(db, clock, caller)
    require_permission(clock, caller, MERGE)


def asking_too_much(db, clock, *, caller):
    require_permission(clock, caller, MERGE)
    raise NotAllowedError("Only on Mondays.")


def asking_in_passing(db, clock, *, caller):
    """Refuse with a validation error instead of a permission error."""
    if caller.actor.role is not Role.CHAIR:
        raise InvalidInputError({"name": "This name is taken."})


def read_all(db, clock, *, caller):
    return ["A secret", "A public text"]


def ask(clock, caller):
    return True


@pytest.mark.parametrize(
    ("function", "case", "expected"),
    [
        pytest.param(asking, asks(MERGE), [], id="asking"),
        pytest.param(silent, asks(MERGE), ["member got through"], id="silent"),
        pytest.param(
            asking_too_late,
            asks(MERGE),
            ["member was refused, and yet ['audit_event'] changed"],
            id="too late",
        ),
        pytest.param(
            asking_too_much,
            asks(MERGE),
            ["chair is allowed and was refused: NotAllowedError('Only on Mondays.')"],
            id="too much",
        ),
        pytest.param(
            asking_in_passing,
            asks(MERGE),
            [
                (
                    "member was refused for another reason: "
                    "InvalidInputError('This name is taken.')"
                )
            ],
            id="in passing",
        ),
        pytest.param(
            read_all,
            Case(Sifts((MERGE,), reason="what one may read", restricted="secret")),
            ["member: shows 'secret'"],
            id="not sifting",
        ),
        pytest.param(
            ask, Case(Answers((MERGE,))), ["member: says True"], id="always yes"
        ),
        pytest.param(
            silent,
            Case(Helper(reason="only looks at values")),
            ["is no helper: it is given the database"],
            id="no helper",
        ),
        pytest.param(
            silent,
            Case(Step(reason="a part of another one")),
            ["is no step: it does not take the transaction of a use case"],
            id="no step",
        ),
    ],
)
def test_problems_are_described(snapshot, function, case, expected):
    assert walking.problems(function, case, snapshot, ROLES) == expected


def test_own_data_rule_excludes_expired_guest(snapshot):
    def checks_access(clock, caller):
        require_access(clock, caller)

    case, roles = Case(Theirs(reason="their own")), (Role.EXTERNAL.value, EXPIRED)

    assert walking.problems(checks_access, case, snapshot, roles) == []
    assert walking.problems(silent, case, snapshot, roles) == [f"{EXPIRED} got through"]


def test_missing_stale_and_empty_entries_are_reported():
    use_cases = {"new.one": silent, "old.one": asking, "third.one": ask}
    table = {
        "old.one": (asks(),),
        "third.one": (Case(Theirs(reason=" ")),),
        "gone.one": (asks(MERGE),),
    }

    assert walking.unnamed(use_cases, table) == [
        "gone.one does not exist any more",
        "new.one is not in the table",
        "old.one names neither a permission nor a reason",
        "third.one names neither a permission nor a reason",
    ]


def test_all_use_cases_are_discovered():
    use_cases = walking.use_cases()

    assert use_cases["group.clusters.add"] is clusters.add
    assert "practices.drafts.submit" in use_cases  # in a module of a package
    assert not [name for name in use_cases if "._" in name]
    for module in walking.modules():
        for name, function in walking.functions_in(module):
            takes_caller = "caller" in inspect.signature(function).parameters
            assert (name in use_cases) is takes_caller


def test_snapshot_reset_undoes_changes(snapshot):
    silent(snapshot.reset().database, walking.clock, caller=_chair(snapshot))
    assert snapshot.changes() == ["audit_event"]

    snapshot.reset()

    assert snapshot.changes() == []
    assert walking.dump(snapshot.scene.database) == snapshot.rows


def _chair(snapshot):
    return snapshot.scene.callers[Role.CHAIR.value]
