"""Plans where practices and recommendations are printed: themes, order, leaving out."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from html import unescape
from itertools import groupby

from bot.domain.common import names
from bot.domain.common.comparing.merging import merge_order, moved_items
from bot.domain.common.references import RecordKind
from bot.domain.group.clusters import Theme
from bot.domain.group.themes import LABEL_LIMIT, new_slug
from bot.domain.practices.images import PASTED
from bot.domain.whitepaper.arrangement import has_kind
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.paper_import.outline_changes import (
    YES,
    Aspect,
    OutlineChange,
)
from bot.paper_import.outline import NO_THEME, Outline, Part, PartKind
from bot.paper_import.structure import Versions, anchor_of, new_places

_NO_THEME_TITLE = "Further practices"
_UPLOADED = re.compile(rf"{PASTED.pattern}|p-[0-9]+\.jpg")
# Erasure leaves an unescaped “[…]” in a description.
PICTURE_MARKUP = re.compile(
    r"!\[(?P<alt>(?:\\.|(?<=\[…)\]|[^\]\\\n])*)\]\((?P<name>[^()\n]*)\)"
)


def name_new_themes(
    versions: Versions, all_slugs: Sequence[str]
) -> tuple[Outline, list[Theme]]:
    """Give each new theme heading a theme, and return the themes to add.

    A heading with the name of one of the group's themes stands for that theme, even
    if it was typed over another.
    """
    known = [(theme.label, theme) for theme in versions.snapshot.themes]
    added = list[Theme]()
    parts = []
    for part in versions.file.parts:
        title = ""
        if part.kind is PartKind.THEME:
            title = versions.new_title(part) if part.anchor else part.title
        anchor = part.anchor
        theme = names.same_as(title, known) if title else None
        if theme:
            anchor = anchor_of("theme", theme.slug)
        elif names.are_same(title, _NO_THEME_TITLE):
            anchor = NO_THEME
        elif title and anchor in {"", NO_THEME} and len(title) <= LABEL_LIMIT:
            slug = new_slug(title, [*all_slugs, *(theme.slug for theme in added)])
            added.append(Theme(slug=slug, label=title, position=0))
            known.append((title, added[-1]))
            anchor = anchor_of("theme", slug)
        parts.append(replace(part, anchor=anchor))
    return Outline.of(parts), added


def theme_changes(
    versions: Versions, added: Sequence[Theme]
) -> Iterator[OutlineChange]:
    """Yield the themes that were added, renamed or moved, and the practices' themes."""
    themes = {
        anchor_of("theme", theme.slug): theme
        for theme in (*versions.snapshot.themes, *added)
    }
    for theme in added:
        yield OutlineChange(
            aspect=Aspect.THEME_LABEL, key=theme.slug, after=theme.label
        )
    for part in versions.file.of_kind(PartKind.THEME):
        title = versions.new_title(part)
        old = themes.get(part.anchor)
        if not (title and old) or len(title) > LABEL_LIMIT:
            continue
        if old.label == versions.base.by_anchor[part.anchor].title != title:
            yield OutlineChange(
                aspect=Aspect.THEME_LABEL, key=old.slug, before=old.label, after=title
            )
    yield from _theme_order(versions, themes)
    yield from _practice_themes(versions, themes)


def _labels(versions: Versions, themes: Mapping[str, Theme]) -> dict[str, str]:
    """Return the themes' names by anchor, as the file has them."""
    in_file = versions.file.by_anchor
    return {
        anchor: (in_file[anchor].title if anchor in in_file else "") or theme.label
        for anchor, theme in themes.items()
    }


def _theme_order(
    versions: Versions, themes: Mapping[str, Theme]
) -> Iterator[OutlineChange]:
    def slugs(outline: Outline) -> list[str]:
        anchors = outline.anchors(PartKind.THEME)
        return [themes[anchor].slug for anchor in anchors if anchor in themes]

    before = [theme.slug for theme in themes.values()]
    in_base = slugs(versions.base)
    in_file = slugs(versions.file)
    after = merge_order(in_base, before, in_file)
    if [s for s in after if s in in_file] != [s for s in before if s in in_file]:
        labels = {themes[a].slug: text for a, text in _labels(versions, themes).items()}
        moved = moved_items(in_base, in_file) or [
            slug for slug in in_file if slug not in in_base
        ]
        yield OutlineChange(
            aspect=Aspect.THEME_ORDER,
            before=" ".join(before),
            after=" ".join(after),
            details=tuple(new_places(moved, in_file, labels)),
        )


def _practice_themes(
    versions: Versions, themes: Mapping[str, Theme]
) -> Iterator[OutlineChange]:
    stored = {p.ref: p.content.themes for p in versions.snapshot.practices}
    for part in _placed(versions, PartKind.PRACTICE):
        original = versions.base.by_anchor.get(part.anchor)
        ref = part.anchor.upper()
        if original is None or original.group == part.group or ref not in stored:
            continue
        theme = themes.get(part.group)
        if theme is None and part.group != NO_THEME:
            continue
        old = themes.get(original.group)
        before = stored[ref]
        if before[:1] != ((old.slug,) if old else ()):
            continue  # someone has moved it since
        # With any theme at all, it would not be among the further practices.
        after = (
            (theme.slug, *(s for s in before[1:] if s != theme.slug)) if theme else ()
        )
        if after != before:
            yield OutlineChange(
                aspect=Aspect.PRACTICE_THEMES,
                key=ref,
                before=" ".join(before),
                after=" ".join(after),
                subject=original.title,
                details=(_labels(versions, themes).get(part.group, _NO_THEME_TITLE),),
            )


def _placed(versions: Versions, kind: PartKind) -> list[Part]:
    """Return the file's records that stand where they can be printed."""
    originals = versions.base.of_kind(kind)
    if not originals:
        return []
    home = originals[0].chapter
    placed = []
    for part in versions.file.of_kind(kind):
        original = versions.base.by_anchor.get(part.anchor)
        is_copy = versions.file.by_anchor[part.anchor] is not part
        is_at_home = part.chapter == home or home not in versions.file.by_anchor
        # The heading above a recommendation says who it is addressed to.
        is_regrouped = (
            kind is PartKind.RECOMMENDATION
            and original is not None
            and original.group != part.group
            and original.group in versions.file.by_anchor
        )
        if is_at_home and not is_copy and not is_regrouped:
            placed.append(part)
    return placed


def record_changes(versions: Versions) -> Iterator[OutlineChange]:
    """Yield the records that were moved, deleted or pasted back in."""
    snapshot = versions.snapshot
    yield from _record_order(versions)
    for ref, title in versions.deleted_records.items():
        yield OutlineChange(aspect=Aspect.LEFT_OUT, key=ref, after=YES, subject=title)
    for anchor, part in versions.file.by_anchor.items():
        ref = anchor.upper()
        if ref in snapshot.paper.left_out and versions.is_returning(anchor):
            yield OutlineChange(
                aspect=Aspect.LEFT_OUT, key=ref, before=YES, subject=part.title
            )


def _record_order(versions: Versions) -> Iterator[OutlineChange]:
    """Yield the new order, which counts within a theme and among recommendations."""
    practices = _placed(versions, PartKind.PRACTICE)
    runs = [[*run] for _, run in groupby(practices, lambda part: part.group)]
    runs.append(_placed(versions, PartKind.RECOMMENDATION))
    stored = versions.snapshot.paper.order
    order = list[str]()
    details = list[str]()
    for run in filter(None, runs):
        by_ref = {part.anchor.upper(): part for part in run}
        in_file = [*by_ref]
        in_base = [
            part.anchor.upper()
            for part in versions.base.of_kind(run[0].kind)
            if part.anchor.upper() in by_ref
            and (part.kind is PartKind.RECOMMENDATION or part.group == run[0].group)
        ]
        if in_file == in_base:
            continue
        titles = {ref: part.title for ref, part in by_ref.items()}
        before = order or _full_order(versions)
        in_file = [ref for ref in in_file if ref in before]
        after = merge_order(in_base, before, in_file)
        shown = [ref for ref in before if ref in titles]
        if moved := moved_items(shown, [ref for ref in after if ref in titles]):
            order = after
            details += new_places(moved, in_file, titles)
    if not order and _is_reordered_by_deletions(versions):
        order = _full_order(versions)
        details.append("The remaining recommendations keep their order")
    if order:
        yield OutlineChange(
            aspect=Aspect.RECORD_ORDER,
            before=" ".join(stored),
            after=" ".join(order),
            details=tuple(details),
        )


def _is_reordered_by_deletions(versions: Versions) -> bool:
    """Whether leaving recommendations out would move the others, by regrouping them."""
    if not has_kind(versions.deleted_records, RecordKind.RECOMMENDATION):
        return False
    before, after = (
        [item.ref for item in assemble(each, as_of=date.max).recommendations]
        for each in (versions.snapshot, versions.shortened)
    )
    return bool(moved_items(before, after))


def _full_order(versions: Versions) -> list[str]:
    """Return all records in the order that holds now, stored or not."""
    snapshot = versions.snapshot
    everything = replace(snapshot, paper=replace(snapshot.paper, left_out=()))
    document = assemble(everything, as_of=date.max)
    practices = [box.ref for box in sorted(document.register, key=lambda b: b.number)]
    stored = [ref for ref in snapshot.paper.order if ref.startswith("P")]
    recommendations = [item.ref for item in document.recommendations]
    return [*dict.fromkeys([*stored, *practices, *recommendations])]


def picture_changes(versions: Versions) -> Iterator[OutlineChange]:
    """Yield the pictures that were put into a practice, or deleted from it."""
    for original in versions.base.of_kind(PartKind.PRACTICE):
        part = versions.file.by_anchor.get(original.anchor)
        if part is None:
            continue
        old = {match["name"] for match in PICTURE_MARKUP.finditer(original.markdown)}
        new = {m["name"]: m["alt"] for m in PICTURE_MARKUP.finditer(part.markdown)}
        printed = f"{original.anchor}.jpg"
        # An earlier version of the file may have brought its picture.
        own = {*filter(_UPLOADED.fullmatch, old)}
        has_own = printed in new or not own.isdisjoint(new)
        added = [name for name in new if name not in old and _UPLOADED.fullmatch(name)]
        change = OutlineChange(
            aspect=Aspect.PICTURE, key=original.anchor.upper(), subject=original.title
        )
        # A practice has one picture, so a second one is left for the check to list.
        if added and not has_own:
            alt = unescape(re.sub(r"\\(.)", r"\1", new[added[0]]))
            if alt in {"", "Picture"}:  # what Word pictures without alt text are called
                alt = part.title.rpartition(" (")[0] or original.title
            yield replace(change, after=added[0], details=(alt,))
        elif own and not has_own:
            yield change
