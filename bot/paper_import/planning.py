"""Plans the import of an edited draft: its structure first, then the text of each part.

Pure: the same file, edition and records give the same plan. The edition is the common
ancestor of the file and the stored paper.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from bot.domain.group.clusters import Theme
from bot.domain.whitepaper import Edition, Section, Snapshot
from bot.domain.whitepaper.markup.markers import EditedDraft
from bot.domain.whitepaper.models import ANALYSIS
from bot.domain.whitepaper.paper_import.reimport import (
    PaperImportPlan,
)
from bot.paper_import import arrangement, structure
from bot.paper_import import sections as section_texts
from bot.paper_import.ancestors import Ancestor, ImportedVersion, with_version
from bot.paper_import.footnotes import with_notes_in_brackets
from bot.paper_import.markdown_files import (
    formatted_like,
    front_matter_edits,
    read_markdown,
)
from bot.paper_import.matching import (
    changed_levels,
    is_excerpt,
    match_parts,
    without_remnants,
)
from bot.paper_import.outline import (
    outline_of,
)
from bot.paper_import.sections import SectionText
from bot.paper_import.structure import Versions
from bot.paper_import.texts import TextPlanner
from templates.whitepaper.documents.pages import read_front_matter


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftPlan:
    """A plan, with the outlines that it was made from, for the check.

    The edited passages of records are still in ``plan.generated``. ``texts`` are the
    sections' texts as the file has them, by anchor.
    """

    plan: PaperImportPlan
    versions: Versions
    texts: Mapping[str, SectionText]


def plan_draft(
    incoming: EditedDraft,
    edition: Edition,
    snapshot: Snapshot,
    *,
    is_exact: bool = True,
    purposes: Collection[str] = (),
    theme_slugs: Sequence[str] = (),
    earlier: Sequence[ImportedVersion] = (),
) -> DraftPlan:
    """Plan the import of a file against a snapshot that has the removed sections too.

    Unless ``is_exact``, the edition only approximates the exported one, so only the
    text between markers is imported. ``purposes`` are the texts that the group's
    purpose has had, and ``theme_slugs`` include those of merged themes. ``earlier``
    are the versions of the file that have been imported, oldest first.

    Raises:
        ImportRejectedError: The key in a marker has been changed.
    """
    outline = outline_of(edition.markdown)
    regions = {p.region.key: p.region.body for p in outline.parts if p.region}
    ancestor = Ancestor(
        outline=outline,
        analysis=regions.get(ANALYSIS, ""),
        subtitle=read_front_matter(edition.markdown)[0].subtitle,
    )
    for version in earlier:
        draft = _plan(
            formatted_like(edition.markdown, version.file),
            ancestor,
            version.without_additions(snapshot),
            is_exact=is_exact,
            purposes=purposes,
            theme_slugs=[s for s in theme_slugs if s not in version.added_themes],
        )
        ancestor = with_version(
            ancestor,
            version,
            file=draft.versions.file,
            texts=draft.texts,
            purposes=purposes,
        )
    draft = _plan(
        formatted_like(edition.markdown, incoming),
        ancestor,
        snapshot,
        is_exact=is_exact,
        purposes=purposes,
        theme_slugs=theme_slugs,
    )
    ignored = front_matter_edits(incoming, edition.markdown) if is_exact else ()
    plan = replace(
        draft.plan,
        losses=(*draft.plan.losses, *ignored),
        version=edition.version,
        is_excerpt=is_exact and draft.versions.is_excerpt and bool(edition.version),
    )
    return replace(draft, plan=plan)


def _plan(
    incoming: EditedDraft,
    ancestor: Ancestor,
    snapshot: Snapshot,
    *,
    is_exact: bool,
    purposes: Collection[str],
    theme_slugs: Sequence[str],
) -> DraftPlan:
    base = ancestor.outline
    file = read_markdown(incoming, base)
    found = without_remnants(base, match_parts(base, file.blocks))
    found = with_notes_in_brackets(found)
    versions = Versions(
        base=base,
        file=found,
        snapshot=snapshot,
        is_excerpt=not is_exact or is_excerpt(base, found),
        removed=ancestor.removed,
    )
    named, chapters = structure.name_new_chapters(versions)
    versions = replace(versions, file=named)
    named, themes = arrangement.name_new_themes(versions, theme_slugs)
    versions = replace(versions, file=named)
    without_subtitle, changes = structure.cover_changes(versions, ancestor.subtitle)
    texts = TextPlanner(
        versions=replace(versions, file=without_subtitle),
        file=file,
        chapters=chapters,
        themes=themes,
        purpose=section_texts.purpose_blocks(base.parts, purposes),
        is_exact=is_exact,
        version=incoming.version,
        printed_analysis=ancestor.analysis,
    )
    plan = texts.plan()
    plan = replace(plan, losses=(*plan.losses, *changed_levels(base, found)))
    if is_exact:
        plan = replace(plan, changes=tuple(changes))
        plan = _with_outline_changes(plan, versions, chapters, themes)
    if chapters:
        plan = replace(plan, order=(*structure.with_new_chapters(versions, chapters),))
    return DraftPlan(plan=plan, versions=versions, texts=texts.written)


def _with_outline_changes(
    plan: PaperImportPlan,
    versions: Versions,
    chapters: Sequence[Section],
    themes: Sequence[Theme],
) -> PaperImportPlan:
    emptied = {edit.key for edit in plan.clean_edits if not edit.result.strip()}
    changes = (
        *plan.changes,
        *structure.chapter_changes(versions, chapters, emptied),
        *arrangement.theme_changes(versions, themes),
        *arrangement.record_changes(versions),
        *arrangement.picture_changes(versions),
    )
    # A removed chapter keeps its text, so that it can be restored.
    removed = {change.key for change in changes if change.is_removal}
    bodies = tuple(edit for edit in plan.bodies if edit.key not in removed)
    return replace(plan, changes=changes, bodies=bodies)
