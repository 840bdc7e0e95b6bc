"""The access rules used in the permission table in ``table.py``.

Each rule decides whether a caller must be allowed. ``Permission`` is itself a rule; the
others cover use cases with a different check, or none, and give the reason.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass

from bot.domain.common.permissions import Permission, Role, may
from bot.services.group.members import Caller

from who_may.scene import TODAY, Scene


@dataclass(frozen=True)
class AccessRule:
    """The caller needs one of these permissions."""

    permissions: tuple[Permission, ...]

    def allows(self, caller: Caller) -> bool:
        return any(
            may(caller.actor, permission, today=TODAY)
            for permission in self.permissions
        )

    def problem(self, caller: Caller, result: object) -> str | None:
        """Return any problem with the result of an allowed call."""


@dataclass(frozen=True)
class OwnData(AccessRule):
    """The use case acts on the caller's own data, which ``reason`` describes.

    Anyone with access to the group is allowed, subject to the permission if one is
    named. A guest whose access has expired is not.
    """

    reason: str = ""
    permissions: tuple[Permission, ...] = ()

    def allows(self, caller: Caller) -> bool:
        return has_access(caller) and (not self.permissions or super().allows(caller))


@dataclass(frozen=True)
class Unrestricted(AccessRule):
    """Everyone is allowed, even after their access expires; ``reason`` says why."""

    reason: str = ""
    permissions: tuple[Permission, ...] = ()

    def allows(self, caller: Caller) -> bool:  # noqa: ARG002 - overrides
        return True


@dataclass(frozen=True)
class Filtered(AccessRule):
    """Everyone with access gets a result, filtered to what they may read.

    ``restricted`` is text that must appear only for callers with one of the
    permissions.
    """

    reason: str = ""
    restricted: str = ""

    def allows(self, caller: Caller) -> bool:
        return has_access(caller)

    def problem(self, caller: Caller, result: object) -> str | None:
        is_shown = self.restricted in repr(result)
        is_allowed = super().allows(caller)
        if is_shown is is_allowed:
            return None
        return (
            f"shows {self.restricted!r}" if is_shown else f"hides {self.restricted!r}"
        )


@dataclass(frozen=True)
class Predicate(AccessRule):
    """The use case is a permission check that returns a boolean."""

    def allows(self, caller: Caller) -> bool:  # noqa: ARG002 - overrides
        return True

    def problem(self, caller: Caller, result: object) -> str | None:
        return None if bool(result) is super().allows(caller) else f"says {result}"


@dataclass(frozen=True)
class PureHelper(AccessRule):
    """A helper that only inspects loaded values; ``reason`` gives its purpose.

    It receives neither the database nor a transaction.
    """

    reason: str = ""
    permissions: tuple[Permission, ...] = ()

    def allows(self, caller: Caller) -> bool:  # noqa: ARG002 - overrides
        return True


@dataclass(frozen=True)
class InnerStep(AccessRule):
    """A step within already authorised use cases, which ``reason`` names.

    It takes the use case's transaction, so it cannot be called on its own.
    """

    reason: str = ""
    permissions: tuple[Permission, ...] = ()

    def allows(self, caller: Caller) -> bool:  # noqa: ARG002 - overrides
        return True


def has_access(caller: Caller) -> bool:
    """Return whether the caller is anyone but a guest whose access has expired."""
    expires_on = caller.actor.expires_on
    is_external = caller.actor.role is Role.EXTERNAL
    return not (is_external and expires_on is not None and expires_on < TODAY)


Arguments = Callable[[Scene, Caller], Mapping[str, object]]


def _no_arguments(_scene: Scene, _caller: Caller) -> Mapping[str, object]:
    return {}


@dataclass(frozen=True)
class Case:
    """One way to call a use case: its access rule and valid arguments.

    ``arguments`` excludes database, clock, caller and session. ``shared`` explains why
    group-specific arguments are not confidential, so another group may send them.
    """

    rule: AccessRule
    arguments: Arguments = _no_arguments
    shared: str = ""


Table = Mapping[str, tuple[Case, ...]]


def requires(
    *permissions: Permission, arguments: Arguments = _no_arguments, shared: str = ""
) -> Case:
    """Return the usual case, in which any of these permissions grants access."""
    return Case(AccessRule(permissions), arguments, shared)


def given(**arguments) -> Arguments:
    """Return fixed arguments."""
    return lambda _scene, _caller: arguments


def by_id(name: str, key: str, **extra) -> Arguments:
    """Return arguments that pass ``scene.ids.<key>`` as the parameter ``name``."""
    return lambda scene, _: {name: getattr(scene.ids, key)} | extra


def by_number(key: str, **extra) -> Arguments:
    """Return arguments that identify a record by its number in the group."""
    return by_id("number", key, **extra)


def by_ref(key: str, **extra) -> Arguments:
    """Return arguments that identify a meeting as a user would type it."""
    return lambda scene, _: {"text": f"M-{getattr(scene.ids, key)}"} | extra
