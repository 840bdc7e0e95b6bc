"""Merges all sections at once, so that changes follow a paragraph that has moved.

A paragraph that one side moved and the other changed is merged on its own, and put in
its new place; if both moved it, the file decides. The rest is merged by section.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field

from bot.domain.common.comparing.merging import MIN_UNIQUE_LENGTH, Merged, merge_texts
from bot.domain.whitepaper.markup import syntax
from bot.paper_import.footnotes import footnotes_where_cited
from bot.paper_import.paragraphs import Paragraph, Trace, paragraphs_of, rewritten

_DELETED = Merged("", "")


@dataclass(frozen=True, slots=True, kw_only=True)
class SectionVersions:
    """The sections' texts by key: in the draft, as stored, and in the file.

    ``stored`` lacks the sections that have been removed. Nothing is moved into or out
    of a ``locked`` one.
    """

    draft: Mapping[str, str]
    stored: Mapping[str, str]
    file: Mapping[str, str]
    locked: Collection[str]


@dataclass(slots=True)
class _Side:
    """One side's texts, and the new text for some of its paragraphs."""

    texts: Mapping[str, str]
    trace: Trace
    changes: dict[Paragraph, Merged] = field(default_factory=dict)

    def replace(self, pieces: Sequence[Paragraph], text: Merged) -> None:
        self.changes |= dict.fromkeys(pieces, _DELETED)
        self.changes |= dict.fromkeys(pieces[:1], text)

    def has_emptied(self, key: str) -> bool:
        return not self.texts.get(key, "").strip()

    def result(self, *, prefers_file: bool) -> dict[str, str]:
        changes = {
            paragraph: _chosen(text, prefers_file=prefers_file)
            for paragraph, text in self.changes.items()
        }
        return rewritten(self.texts, changes)


def merge_sections(versions: SectionVersions) -> dict[str, Merged]:
    """Return the merged text of each section, with the stored side as ``ours``.

    For a removed section, the two texts are what has found no other place: as in the
    draft, and as in the file.
    """
    if versions.stored == versions.draft and not versions.locked:
        return {key: Merged(text, text) for key, text in versions.file.items()}
    merger = _Merger(versions)
    ours = merger.texts(prefers_file=False)
    theirs = merger.texts(prefers_file=True)
    return {key: Merged(ours[key], theirs[key]) for key in ours}


class _Merger:
    def __init__(self, versions: SectionVersions) -> None:
        self._versions = versions
        originals = paragraphs_of(versions.draft)
        self._stored = _Side(versions.stored, Trace(originals, versions.stored))
        self._file = _Side(versions.file, Trace(originals, versions.file))
        self._followed = list[Paragraph]()
        self._arrivals = dict[Paragraph, Merged]()
        for original in sorted(self._stored.trace.moved | self._file.trace.moved):
            self._follow(original)
        self._drop_repeated_additions()

    def texts(self, *, prefers_file: bool) -> dict[str, str]:
        """Return the merged texts, with one side's words wherever they conflict."""
        draft = rewritten(self._versions.draft, dict.fromkeys(self._followed, ""))
        stored = self._stored.result(prefers_file=prefers_file)
        file = self._file.result(prefers_file=prefers_file)
        texts = {}
        for key in draft:
            merged = Merged(draft[key], file[key])
            if key in stored:
                merged = merge_texts(draft[key], stored[key], file[key])
            texts[key] = _chosen(merged, prefers_file=prefers_file)
            if not merged.is_clean:
                texts[key] = self._with_arrivals(
                    key, texts[key], prefers_file=prefers_file
                )
        unchanged = {
            at
            for at, (key, text) in enumerate(texts.items())
            if text == self._versions.stored.get(key, text)
        }
        with_notes = footnotes_where_cited([*texts.values()], unchanged)
        return dict(zip(texts, with_notes, strict=True))

    def _with_arrivals(self, key: str, text: str, *, prefers_file: bool) -> str:
        """Append the moved paragraphs that one side of a conflict would leave out."""
        for paragraph, merged in sorted(self._arrivals.items()):
            arrival = _chosen(merged, prefers_file=prefers_file)
            if paragraph.key == key and arrival not in text:
                text = f"{text.rstrip()}\n\n{arrival}".lstrip()
        return text

    def _is_writable(self, key: str) -> bool:
        return key in self._versions.stored and key not in self._versions.locked

    def _follow(self, original: Paragraph) -> None:
        stored = self._stored
        file = self._file
        mover, other = (
            (file, stored) if self._file_decides(original) else (stored, file)
        )
        moved = mover.trace.with_sequel(original, any_added=False)
        is_moved_twice = original in other.trace.moved
        # When chapters are joined or split, what was added to them goes along.
        is_split = not self._versions.draft[moved[0].key]
        is_joined = mover.has_emptied(original.key)
        takes_added = (is_split or is_joined) and not is_moved_twice
        changed = other.trace.with_sequel(original, any_added=takes_added)
        is_locked = any(piece.key in self._versions.locked for piece in changed)
        is_blocked = not self._is_writable(moved[0].key) or (
            is_locked and mover is file
        )
        if is_blocked and not (mover is file and changed):
            return
        text = _merged(original.text, _text_of(moved), _text_of(changed))
        if mover is file:
            # The editor may want a paragraph that someone else has deleted since.
            text = Merged(text.theirs, text.ours if changed else _text_of(moved))
        self._followed.append(original)
        if is_blocked:
            file.replace(moved, _DELETED)
            stored.replace(changed, text)
            self._arrivals[changed[0]] = text
            return
        is_same_move = is_moved_twice and changed[0].key == moved[0].key
        mover.replace(moved, text)
        other.replace(changed, text if is_same_move else _DELETED)
        self._arrivals[moved[0]] = text

    def _file_decides(self, original: Paragraph) -> bool:
        """Whether the file's move counts; one to another section comes first."""
        if original not in self._file.trace.moved:
            return False
        in_file = self._file.trace.found[original]
        stored = self._stored.trace.found.get(original, original)
        return in_file.key != original.key or stored.key == original.key

    def _drop_repeated_additions(self) -> None:
        """Move the new paragraphs that an earlier copy of the file had elsewhere."""
        stored = sorted(self._stored.trace.added - self._stored.changes.keys())
        in_file = self._file.trace.added - self._file.changes.keys()
        places = {(paragraph.key, paragraph.letters) for paragraph in in_file}
        known = {(paragraph.key, paragraph.letters) for paragraph in stored}
        added = {letters for key, letters in places - known if self._is_writable(key)}
        for paragraph in stored:
            is_kept = (paragraph.key, paragraph.letters) in places
            is_distinctive = len(paragraph.letters) >= MIN_UNIQUE_LENGTH
            # Two people may well cite the same source.
            is_footnote = paragraph.text.startswith("[^")
            if is_kept or is_footnote or not is_distinctive:
                continue
            if paragraph.letters in added and self._is_writable(paragraph.key):
                self._stored.replace([paragraph], _DELETED)


def _chosen(text: Merged, *, prefers_file: bool) -> str:
    return text.theirs if prefers_file else text.ours


def _text_of(pieces: Sequence[Paragraph]) -> str:
    return "\n\n".join(piece.text for piece in pieces)


def _merged(original: str, moved: str, changed: str) -> Merged:
    """Merge a paragraph, whose footnotes get new labels when it is moved in Word."""
    labels = syntax.FOOTNOTE_MARK.findall(moved)
    old = syntax.FOOTNOTE_MARK.findall(original)
    renamed = dict[str, str]()
    for own in (syntax.FOOTNOTE_MARK.findall(changed), old):
        if len(own) == len(labels) == len(old):
            renamed |= dict(zip(own, labels, strict=True))

    def relabelled(text: str) -> str:
        return syntax.FOOTNOTE_MARK.sub(
            lambda mark: f"[^{renamed.get(mark[1], mark[1])}]", text
        )

    return merge_texts(relabelled(original), moved, relabelled(changed))
