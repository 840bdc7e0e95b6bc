"""Tells a new version of an imported file from another copy of the same draft."""

import re
from collections import Counter
from collections.abc import Sequence
from itertools import pairwise

from bot.domain.whitepaper.markup import syntax
from bot.domain.whitepaper.paper_import.conflicts import PaperImport
from bot.domain.whitepaper.paper_import.word_authors import TRACKED_BY

_TOKEN = re.compile(r"\S+|\n\n")
_MARKUP = re.compile(rf"<!--.*?-->|{syntax.ID}|{syntax.NOTE}:?")
_WORD = re.compile(r"\w+")
# Two editors may well fix the same typos, but do not write the same five new words.
_DISTINCTIVE_WORDS = 5
# Of the smaller file's edits. A needless question costs one click, so this is low.
_MIN_SHARED = 0.3
# Pairs of neighbouring words, each with whether it was added or deleted.
_Edits = Counter[tuple[tuple[str, str], bool]]


class Lineage:
    """Compares an upload with the ``imported`` files of its draft, oldest first."""

    def __init__(
        self, draft: str, upload: PaperImport, imported: Sequence[PaperImport]
    ) -> None:
        self._draft = draft
        self._upload = upload
        self._imported = imported
        pairs = _pairs(draft)
        self._own = _edits(pairs, upload.text)
        self._edits = {file.id: _edits(pairs, file.text) for file in imported}

    def previous(self) -> PaperImport | None:
        """Return the file that the upload is evidently a later version of.

        A wrong guess would reverse a colleague's edits, so resemblance is not enough.
        """
        return self._closest([*filter(self._is_continued, self._imported)])

    def candidate(self) -> PaperImport | None:
        """Return the file to ask about, of those that came after the previous one."""
        after = self._upload.previous_id or 0
        later = [file for file in self._imported if file.id > after and self._own]
        similar = [*filter(self._is_similar, later)]
        return self._closest(similar or [*filter(self._is_own, later)])

    def is_likely(self, file: PaperImport) -> bool:
        """Whether the upload is more probably a version of a file than not."""
        has_its_name = self._is_own(file) and file.name == self._upload.name
        return has_its_name or self._is_similar(file)

    def _is_similar(self, file: PaperImport) -> bool:
        """Whether two files share edits beyond those of the previous version."""
        known = self._edits.get(self._upload.previous_id or 0, Counter())
        earlier = self._edits[file.id] - known
        own = self._own - known
        fewest = min(earlier.total(), own.total())
        return (earlier & own).total() > _MIN_SHARED * fewest

    def _is_own(self, file: PaperImport) -> bool:
        return bool(file.person_id) and _sender(file) == _sender(self._upload)

    def _is_continued(self, file: PaperImport) -> bool:
        edits = self._edits[file.id]
        if file.text == self._upload.text or (edits and edits <= self._own):
            return True
        has_most = 2 * (edits & self._own).total() > edits.total()
        return has_most and self._is_own(file) and self._shares_new_wording(file)

    def _shares_new_wording(self, file: PaperImport) -> bool:
        draft, earlier, later = (
            [*pairwise(_WORD.findall(_MARKUP.sub("", text).casefold()))]
            for text in (self._draft, file.text, self._upload.text)
        )
        new = set(later) - set(draft)
        run = 0
        for pair in earlier:
            run = run + 1 if pair in new else 0
            if run > _DISTINCTIVE_WORDS:
                return True
        return False

    def _closest(self, files: Sequence[PaperImport]) -> PaperImport | None:
        def distance(file: PaperImport) -> tuple[int, int]:
            edits = self._edits[file.id]
            return (edits - self._own).total() + (self._own - edits).total(), -file.id

        return min(files, key=distance, default=None)


def _sender(file: PaperImport) -> tuple[int | None, str]:
    """Return who uploaded a file, and whose tracked changes it is limited to."""
    return file.person_id, file.name.partition(TRACKED_BY)[2]


def _pairs(text: str) -> Counter[tuple[str, str]]:
    return Counter(pairwise(_TOKEN.findall(text)))


def _edits(draft: Counter[tuple[str, str]], text: str) -> _Edits:
    pairs = _pairs(text)
    added = {(pair, True): count for pair, count in (pairs - draft).items()}
    deleted = {(pair, False): count for pair, count in (draft - pairs).items()}
    return Counter(added | deleted)
