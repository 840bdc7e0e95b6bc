"""Reads a Word file's comments as threads."""

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from bot.documents.archive import W, Xml
from bot.documents.word.package import WordPackage, text_of

_PARAGRAPH_ID = "{http://schemas.microsoft.com/office/word/2010/wordml}paraId"
_W15 = "{http://schemas.microsoft.com/office/word/2012/wordml}"


class Remark(NamedTuple):
    """A comment or a tracked change, and who made it."""

    author: str
    text: str
    replies: tuple[Remark, ...] = ()


def all_comments(package: WordPackage) -> dict[str, Xml]:
    """Return every comment by id, including replies and resolved ones."""
    return {
        comment.get(f"{W}id", ""): comment
        for part in package.parts("comments")
        for comment in part
    }


def open_threads(package: WordPackage) -> dict[str, Remark]:
    """Return the threads whose first comment is not resolved, by that comment's id."""
    comments = all_comments(package)
    ids = dict(_ids_by_paragraph(comments))
    parents = dict[str, str]()
    resolved = set[str]()
    for part in package.parts("commentsExtended"):
        for state in part:
            key = ids.get(state.get(f"{_W15}paraId", "").upper())
            parent = ids.get(state.get(f"{_W15}paraIdParent", "").upper())
            if key is None:
                continue
            if parent is not None:
                parents[key] = parent
            if state.get(f"{_W15}done") in {"1", "true", "on"}:
                resolved.add(key)
    firsts = _first_comments(parents)
    replies = {key: list[Remark]() for key in comments if firsts.get(key, key) == key}
    # In file order, not by date: Word stores each author's local time.
    for key, comment in comments.items():
        if key not in replies:
            replies[firsts[key]].append(_remark(comment))
    return {
        key: _remark(comments[key], *thread)
        for key, thread in replies.items()
        if key not in resolved
    }


def _ids_by_paragraph(comments: Mapping[str, Xml]) -> Iterator[tuple[str, str]]:
    """Yield the paragraph ids, by which the threads name their comments."""
    for key, comment in comments.items():
        for paragraph in comment.iter(f"{W}p"):
            if paragraph_id := paragraph.get(_PARAGRAPH_ID):
                yield paragraph_id.upper(), key


def _first_comments(parents: Mapping[str, str]) -> dict[str, str]:
    """Return where each reply's thread starts, even if the parents form a circle."""
    firsts = dict[str, str]()
    for reply in parents:
        path = set[str]()
        key = reply
        while key in parents and key not in firsts and key not in path:
            path.add(key)
            key = parents[key]
        firsts |= dict.fromkeys(path, firsts.get(key, key))
    return firsts


def _remark(comment: Xml, *replies: Remark) -> Remark:
    lines = filter(None, map(text_of, comment.iter(f"{W}p")))
    return Remark(comment.get(f"{W}author", ""), "\n".join(lines), replies)
