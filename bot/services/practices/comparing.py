"""Two versions of a practice, side by side."""

from collections.abc import Mapping
from dataclasses import dataclass

from bot.domain.errors import InvalidInputError
from bot.domain.permissions import Permission
from bot.domain.practices import Practice, PracticeContent, changed_fields
from bot.services.practices.reading import readable
from bot.services.work import Asked, reads
from storage import themes as theme_rows
from storage.practices import versions


@dataclass(frozen=True, slots=True, kw_only=True)
class Comparison:
    """Two texts of a practice; ``first`` and ``second`` are the numbers of versions.

    ``themes`` are the words for the slugs of themes.
    """

    practice: Practice
    first: int
    second: int
    before: PracticeContent
    after: PracticeContent
    themes: Mapping[str, str]

    @property
    def fields(self) -> tuple[str, ...]:
        """The fields in which they differ, in the form's order."""
        return changed_fields(self.before, self.after)


@reads(None)
def compare(work: Asked, *, practice_id: int, version: int | None = None) -> Comparison:
    """Compare the newest version with an earlier one, by default the accepted one."""
    practice = _with_versions(work, practice_id)
    if practice.revision == 1:
        message = (
            f"{practice.ref} has one version only, so there is nothing to compare."
        )
        raise InvalidInputError({"version": message})
    if version == practice.revision:
        message = f"Version {version} is the newest one; name an earlier one."
        raise InvalidInputError({"version": message})
    earlier = practice.accepted_revision if practice.has_newer_text else None
    first = version or earlier or practice.revision - 1
    themes = theme_rows.themes(work.session, work.sig.id)
    return Comparison(
        practice=practice,
        first=first,
        second=practice.revision,
        before=versions.text(work.session, practice, first),
        after=practice.content,
        themes={theme.slug: theme.label for theme in themes},
    )


@reads(None)
def version(
    work: Asked, *, practice_id: int, number: int
) -> tuple[Practice, PracticeContent]:
    """Return a practice and one of its texts, in full."""
    practice = _with_versions(work, practice_id)
    return practice, versions.text(work.session, practice, number)


def _with_versions(work: Asked, practice_id: int) -> Practice:
    """Return a practice; externals read what is public, and nobody else's versions."""
    practice = readable(work, practice_id)
    if practice.author_id != work.caller.person.id:
        work.require(Permission.READ_PRACTICES)
    return practice
