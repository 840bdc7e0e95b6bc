"""Discovers every use case, calls it in every role and reports violations."""

import importlib
import inspect
import pkgutil
import sqlite3
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from types import ModuleType

import sqlalchemy as sa

from bot import services
from bot.domain.common.errors import ConvenorError, NotAllowedError
from bot.services.group.members import Caller
from storage.common.database import Database
from storage.tables import metadata

from who_may.rules import Case, InnerStep, PureHelper, Table
from who_may.scene import Scene, clock

UseCase = Callable[..., object]
_GIVEN = {"db", "clock", "caller", "session"}


def modules() -> list[ModuleType]:
    """Return every module of the services, packages included."""
    infos = pkgutil.walk_packages(services.__path__, f"{services.__name__}.")
    return [importlib.import_module(info.name) for info in infos]


def functions_in(module: ModuleType) -> Iterator[tuple[str, UseCase]]:
    """Yield a module's public functions with their short names.

    For a module in a package the name includes the package ("practices.queries.read").
    """
    start = len(f"{services.__name__}.")
    for name, value in vars(module).items():
        is_defined_here = getattr(value, "__module__", None) == module.__name__
        if inspect.isfunction(value) and is_defined_here and not name.startswith("_"):
            yield f"{module.__name__[start:]}.{name}", value


def functions() -> dict[str, UseCase]:
    """Return all public functions of the services."""
    return {
        name: function
        for module in modules()
        for name, function in functions_in(module)
    }


def use_cases() -> dict[str, UseCase]:
    """Return the service functions that a member calls."""
    return {
        name: function
        for name, function in functions().items()
        if "caller" in inspect.signature(function).parameters
    }


def functions_without_caller() -> set[str]:
    """Return the functions that access the database without a caller.

    Message renderers are excluded, because their message was chosen earlier.
    """
    names = set()
    for name, function in functions().items():
        parameters = set(inspect.signature(function).parameters)
        if "db" in parameters and not parameters & {"caller", "message", "notice"}:
            names.add(name)
    return names


def coverage_problems(names: Collection[str], table: Table) -> list[str]:
    """Return the functions that lack a table entry or an access rule."""
    missing = [f"{name} is not in the table" for name in names if name not in table]
    stale = [f"{name} does not exist any more" for name in table if name not in names]
    unexplained = [
        f"{name} names neither a permission nor a reason"
        for name, cases in table.items()
        if not cases or any(_is_unexplained(case) for case in cases)
    ]
    return sorted(missing + stale + unexplained)


def _is_unexplained(case: Case) -> bool:
    reason = getattr(case.rule, "reason", "")
    return not (case.rule.permissions or reason.strip())


def signature_problem(function: UseCase, case: Case) -> str | None:
    """Return the problem, if any, with a function declared to need no access check."""
    parameters = set(inspect.signature(function).parameters) & {"db", "session"}
    if isinstance(case.rule, PureHelper) and parameters:
        return "is no helper: it is given the database"
    if isinstance(case.rule, InnerStep) and parameters != {"session"}:
        return "is no step: it does not take the transaction of a use case"
    return None


Dump = Mapping[str, list]


def dump(database: Database) -> Dump:
    """Return the rows of every table."""
    with database.read() as session:
        connection = session.connection()
        return {
            table.name: sorted(
                connection.execute(sa.text(f"SELECT * FROM {table.name}")).all(),  # noqa: S608 - our own tables
                key=repr,
            )
            for table in metadata.sorted_tables
            if table.name
            not in {"epoch", "pulse", "job"}  # the database's internal tables
        }


def changed_tables(before: Dump, after: Dump) -> list[str]:
    """Return the tables that have changed."""
    return [name for name in before if before[name] != after[name]]


@dataclass
class SceneSnapshot:
    """A scene in a SQLite file that can be reset to its initial state.

    The file is overwritten page by page while the database stays open, so SQLAlchemy's
    compiled statements are reused across calls.
    """

    scene: Scene
    path: Path

    def __post_init__(self) -> None:
        self.rows = dump(self.scene.database)
        self._file = sqlite3.connect(self.path)
        self._backup = sqlite3.connect(":memory:")
        self._file.backup(self._backup)
        self._clean_version = self._version()

    def reset(self) -> Scene:
        """Reset the scene and return it."""
        if self.is_dirty():
            self._backup.backup(self._file)
            self._clean_version = self._version()
        return self.scene

    def is_dirty(self) -> bool:
        """Return whether SQLite has recorded a commit since the last reset."""
        return self._version() != self._clean_version

    def changes(self) -> list[str]:
        """Return the tables that have changed."""
        if not self.is_dirty():
            return []
        return changed_tables(self.rows, dump(self.scene.database))

    def close(self) -> None:
        self._file.close()
        self._backup.close()
        self.scene.database.close()

    def _version(self) -> int:
        return self._file.execute("PRAGMA data_version").fetchone()[0]


def call(function: UseCase, scene: Scene, caller: Caller, arguments: Mapping) -> object:
    """Call a use case as a given caller; a step gets its own transaction."""
    parameters = set(inspect.signature(function).parameters)
    available = {"db": scene.database, "clock": clock, "caller": caller}
    injected = {name: available[name] for name in available.keys() & parameters}
    if "session" not in parameters:
        return function(**injected, **arguments)
    with scene.database.begin() as session:
        return function(session=session, **injected, **arguments)


def outcome(
    function: UseCase, case: Case, scene: Scene, name: str
) -> tuple[object, ConvenorError | None]:
    """Return the caller's result or the refusal."""
    caller = scene.callers[name]
    arguments = case.arguments(scene, caller)
    try:
        return call(function, scene, caller, arguments), None
    except ConvenorError as error:
        return None, error


def is_refused(function: UseCase, case: Case, scene: Scene, name: str) -> bool:
    """Return whether the caller is denied access."""
    return isinstance(outcome(function, case, scene, name)[1], NotAllowedError)


def problems(
    function: UseCase, case: Case, snapshot: SceneSnapshot, names: Iterable[str]
) -> list[str]:
    """Return a use case's violations: callers wrongly allowed or denied."""
    results = [signature_problem(function, case)]
    if not isinstance(case.rule, PureHelper | InnerStep):
        results += [_problem(function, case, snapshot, name) for name in names]
    return [result for result in results if result]


def _problem(
    function: UseCase, case: Case, snapshot: SceneSnapshot, name: str
) -> str | None:
    scene = snapshot.reset()
    caller = scene.callers[name]
    is_allowed = case.rule.allows(caller)
    result, error = outcome(function, case, scene, name)
    if is_allowed and error:
        return f"{name} is allowed and was refused: {error!r}"
    if is_allowed:
        problem = case.rule.problem(caller, result)
        return f"{name}: {problem}" if problem else None
    if error is None:
        return f"{name} got through"
    if not isinstance(error, NotAllowedError):
        return f"{name} was refused for another reason: {error!r}"
    tables = snapshot.changes()
    return f"{name} was refused, and yet {tables} changed" if tables else None
