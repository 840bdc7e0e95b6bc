"""The permission checker detects missing and incorrect access checks."""

import inspect

import pytest

from bot.domain.common.errors import InvalidInputError, NotAllowedError
from bot.domain.common.permissions import Permission, Role
from bot.services.group import clusters
from bot.services.group.members import require_access, require_permission
from storage.common import audit

from who_may import checker
from who_may.rules import (
    Case,
    Filtered,
    InnerStep,
    OwnData,
    Predicate,
    PureHelper,
    requires,
)
from who_may.scene import EXPIRED

MERGE = Permission.MERGE_CLUSTERS
ROLES = (Role.CHAIR.value, Role.MEMBER.value)


def write_audit(db, clock, caller):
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


def unchecked(db, clock, *, caller):
    """Write without checking any permission."""
    write_audit(db, clock, caller)


def checked(db, clock, *, caller):
    require_permission(clock, caller, MERGE)
    write_audit(db, clock, caller)


def checked_too_late(db, clock, *, caller):
    write_audit(db, clock, caller)
    require_permission(clock, caller, MERGE)


def too_strict(db, clock, *, caller):
    require_permission(clock, caller, MERGE)
    raise NotAllowedError("Only on Mondays.")


def wrong_error(db, clock, *, caller):
    """Refuse with a validation error instead of a permission error."""
    if caller.actor.role is not Role.CHAIR:
        raise InvalidInputError({"name": "This name is taken."})


def read_all(db, clock, *, caller):
    return ["A secret", "A public text"]


def always_true(clock, caller):
    return True


@pytest.mark.slow
@pytest.mark.parametrize(
    ("function", "case", "expected"),
    [
        pytest.param(checked, requires(MERGE), [], id="asking"),
        pytest.param(unchecked, requires(MERGE), ["member got through"], id="silent"),
        pytest.param(
            checked_too_late,
            requires(MERGE),
            ["member was refused, and yet ['audit_event'] changed"],
            id="too late",
        ),
        pytest.param(
            too_strict,
            requires(MERGE),
            ["chair is allowed and was refused: NotAllowedError('Only on Mondays.')"],
            id="too much",
        ),
        pytest.param(
            wrong_error,
            requires(MERGE),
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
            Case(Filtered((MERGE,), reason="what one may read", restricted="secret")),
            ["member: shows 'secret'"],
            id="not sifting",
        ),
        pytest.param(
            always_true,
            Case(Predicate((MERGE,))),
            ["member: says True"],
            id="always yes",
        ),
        pytest.param(
            unchecked,
            Case(PureHelper(reason="only looks at values")),
            ["is no helper: it is given the database"],
            id="no helper",
        ),
        pytest.param(
            unchecked,
            Case(InnerStep(reason="a part of another one")),
            ["is no step: it does not take the transaction of a use case"],
            id="no step",
        ),
    ],
)
def test_problems_are_described(snapshot, function, case, expected):
    assert checker.problems(function, case, snapshot, ROLES) == expected


@pytest.mark.extended
def test_own_data_rule_excludes_expired_guest(snapshot):
    def checks_access(clock, caller):
        require_access(clock, caller)

    case = Case(OwnData(reason="their own"))
    roles = (Role.EXTERNAL.value, EXPIRED)

    assert checker.problems(checks_access, case, snapshot, roles) == []
    assert checker.problems(unchecked, case, snapshot, roles) == [
        f"{EXPIRED} got through"
    ]


def test_missing_stale_and_empty_entries_are_reported():
    use_cases = {"new.one": unchecked, "old.one": checked, "third.one": always_true}
    table = {
        "old.one": (requires(),),
        "third.one": (Case(OwnData(reason=" ")),),
        "gone.one": (requires(MERGE),),
    }

    assert checker.coverage_problems(use_cases, table) == [
        "gone.one does not exist any more",
        "new.one is not in the table",
        "old.one names neither a permission nor a reason",
        "third.one names neither a permission nor a reason",
    ]


def test_all_use_cases_are_discovered():
    use_cases = checker.use_cases()

    assert use_cases["group.clusters.add"] is clusters.add
    assert "practices.drafts.submit" in use_cases  # in a module of a package
    assert not [name for name in use_cases if "._" in name]
    for module in checker.modules():
        for name, function in checker.functions_in(module):
            takes_caller = "caller" in inspect.signature(function).parameters
            assert (name in use_cases) is takes_caller


@pytest.mark.extended
def test_snapshot_reset_undoes_changes(snapshot):
    unchecked(snapshot.reset().database, checker.clock, caller=_chair(snapshot))
    assert snapshot.changes() == ["audit_event"]

    snapshot.reset()

    assert snapshot.changes() == []
    assert checker.dump(snapshot.scene.database) == snapshot.rows


def _chair(snapshot):
    return snapshot.scene.callers[Role.CHAIR.value]
