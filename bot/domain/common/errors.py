"""User-facing errors. Each message says what went wrong and what to do next."""

from collections.abc import Iterable, Mapping
from typing import Self


class ErrorMessage(str):
    """An error's message with its next step, for an error that is raised elsewhere.

    ``format`` fills in both. Any other string operation returns only the text.
    """

    __slots__ = ("next_step",)
    next_step: str

    def __new__(cls, text: str, *, next_step: str = "") -> Self:
        """Create the message; ``next_step`` is a command line."""
        message = super().__new__(cls, text)
        message.next_step = next_step
        return message

    def format(self, *args: object, **kwargs: object) -> ErrorMessage:
        next_step = self.next_step.format(*args, **kwargs)
        return ErrorMessage(super().format(*args, **kwargs), next_step=next_step)


def _next_steps_of(messages: Iterable[object]) -> tuple[str, ...]:
    steps = [each.next_step for each in messages if isinstance(each, ErrorMessage)]
    return tuple(dict.fromkeys(steps))


class ConvenorError(Exception):
    """Base class for errors that a user can understand and act on.

    ``str(error)`` is an unescaped sentence suitable for Slack and the command line.
    Subclasses exist where callers need to distinguish them. ``next_steps`` are the
    commands to offer as buttons, such as ``/meeting list``.
    """

    def __init__(self, *args: object, next_step: str = "") -> None:
        super().__init__(*args)
        self.next_steps = (next_step,) if next_step else _next_steps_of(args)


class NotFoundError(ConvenorError):
    """The record does not exist, or belongs to another group."""


class NotAllowedError(ConvenorError):
    """The user's role does not permit the operation."""


class UnconfirmedError(NotAllowedError):
    """The user chose their own cluster, and nobody has confirmed that yet."""


class SetupNeededError(ConvenorError):
    """The channel or user does not belong to a group yet."""


class InvalidTransitionError(ConvenorError):
    """The record's state does not allow the operation."""


class StaleVersionError(ConvenorError):
    """Someone else has saved a newer version."""


class NotSavedError(ConvenorError):
    """The database rejected the change and nothing was saved."""


class UnavailableError(ConvenorError):
    """An optional dependency (a scope or package) is missing."""


class NotInstalledError(UnavailableError):
    """An optional package is missing; installing ``extra`` provides it."""

    def __init__(self, subject: str, *, extra: str) -> None:
        self.extra = extra
        super().__init__(
            f"{subject} not set up here. Ask your Convenor administrator: convenor "
            "doctor shows how to add them."
        )


class InvalidInputError(ConvenorError):
    """One or more fields are invalid.

    ``fields`` maps each field name to the message shown beside it.
    """

    def __init__(self, fields: Mapping[str, str]) -> None:
        self.fields = dict(fields)
        super().__init__(" ".join(self.fields.values()))
        self.next_steps = _next_steps_of(self.fields.values())


def file_error(message: str) -> InvalidInputError:
    """Return the error for a file that cannot be used."""
    return InvalidInputError({"file": message})


class ImportRejectedError(ConvenorError):
    """A whole file was rejected; ``problems`` lists record, field and reason."""

    def __init__(self, summary: str, problems: tuple[str, ...]) -> None:
        self.problems = problems
        super().__init__(summary)
