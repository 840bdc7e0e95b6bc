"""User-facing errors. Each message says what went wrong and what to do next."""

from collections.abc import Mapping


class ConvenorError(Exception):
    """Base class for errors that a user can understand and act on.

    ``str(error)`` is an unescaped sentence suitable for Slack and the command line.
    Subclasses exist where callers need to distinguish them.
    """


class NotFoundError(ConvenorError):
    """The record does not exist, or belongs to another group."""


class NotAllowedError(ConvenorError):
    """The user's role does not permit the operation."""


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


class ImportRejectedError(ConvenorError):
    """A whole file was rejected; ``problems`` lists record, field and reason."""

    def __init__(self, summary: str, problems: tuple[str, ...]) -> None:
        self.problems = problems
        super().__init__(summary)
