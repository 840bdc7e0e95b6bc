"""Which versions of the minutes a version builds on, and what applied while it did."""

from collections.abc import Sequence

from bot.domain.actions.statements import Statement
from bot.domain.common.typed_keys import TypedKey
from bot.domain.minutes.models import MinutesVersion


class Restored(TypedKey, template="Restored from version {revision}"):
    """The reason of a restored version. It is stored, so never changes."""

    revision: int


class MovedTo(
    TypedKey, template="They belong to M-{number}, and have been moved there."
):
    """The reason for withdrawing moved versions. It is stored, so never changes."""

    number: int


class MovedFrom(TypedKey, template="From the minutes of M-{number}"):
    """The reason of the version that a move adds. It is stored, so never changes."""

    number: int


def ancestry_of(
    version: MinutesVersion | None, versions: Sequence[MinutesVersion]
) -> list[MinutesVersion]:
    """Return a version after those that it builds on, which may be withdrawn."""
    ancestors = []
    while version:
        ancestors.append(version)
        version = parent_of(version, versions)
    return ancestors[::-1]


def parent_of(
    version: MinutesVersion, versions: Sequence[MinutesVersion]
) -> MinutesVersion | None:
    """Return the version that this one restores, or else the one that it followed."""
    earlier = [each for each in versions if each.revision < version.revision]
    restored = Restored.match(version.reason)
    originals = [v for v in earlier if restored and v.revision == restored.revision]
    followed = [each for each in earlier if _lasted_until(each, version)]
    return next(reversed(originals or followed), None)


def statements_at(
    version: MinutesVersion,
    versions: Sequence[MinutesVersion],
    statements: Sequence[Statement],
) -> list[Statement]:
    """Return a meeting's statements that applied while this was its latest version."""
    withdrawn_since = [
        each
        for each in versions
        if each.revision <= version.revision
        and each.is_withdrawn
        and _lasted_until(each, version)
    ]
    revisions = {each.revision for each in withdrawn_since}
    # Withdrawing a version puts back what it had replaced, so only its import knows.
    replaced_by = {
        subject: each.revision
        for each in withdrawn_since
        if each.notes_import
        for subject in each.notes_import.replaced
    }
    return [
        each
        for each in statements
        if replaced_by.get(each.subject, 0) <= each.revision <= version.revision
        and (each.replaced_by is None or each.replaced_by > version.revision)
        and (each.revision in revisions or not each.is_withdrawn)
    ]


def _lasted_until(earlier: MinutesVersion, version: MinutesVersion) -> bool:
    """Whether an earlier version was in force for as long as this one."""
    if earlier.withdrawn_at is None or version.withdrawn_at is None:
        return earlier.withdrawn_at is None
    return earlier.withdrawn_at >= version.withdrawn_at
