"""Finds the records that were added, revised or dropped since the last publication."""

import re
import unicodedata
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from html import unescape

from bot.domain.practices import Practice
from bot.domain.practices.excerpts import split_at_excerpts
from bot.domain.whitepaper.changes import PartKind, parts
from bot.domain.whitepaper.models import Edition, Snapshot
from bot.domain.whitepaper.numbering import Numbering
from bot.domain.whitepaper.prose import NUMBER_WORDS

_PRACTICE_FIELDS = (
    *("title", "summary", "problem", "description"),
    *("evidence", "difficulties", "transfer"),
)
_ALWAYS_PRINTED = ("title", "statement")
# Links, footnote marks, list numbers and references are not printed as they are stored.
_REFORMATTED = re.compile(
    r"\n|^[ \t]*\d+[.)]|\S*(?:://|@|www\.)\S*|\[\^?\w+\]"
    r"|(?:the )?(?:(?:practice|recommendation)s? )?\b[PR]\W\d+",
    re.IGNORECASE | re.MULTILINE,
)
# Signs that can change the meaning stay: "<50", "€2.5" or "€2-5", and "re-sign".
_PUNCTUATION = re.compile(r"(?!(?<=\d)[.,]\d|(?<=[^\W_])-[^\W_])[^\w<>%€£$]|_")
# A recommendation's number, or a custom template's label or table cell.
_AROUND_STATEMENT = re.compile(r"\(?\bR-\d+\)?|Recommendation \d+|[:|\n]")
_VERB = re.compile(r"\b(add|introduc|revis|updat|drop|remov)p?(?:e?s|e?d|e)?\b")
_CLAUSE_END = re.compile(r"[.,;]| and \w+(?:s|ed) ")
_COUNTED = re.compile(
    r"(?:^| and) (?P<amount>[\w-]+) (?:new |more )?(?P<noun>practice|recommendation)"
)
_RECOGNISABLE = 15  # letters
# Each record's texts by field, by reference.
_Texts = Mapping[str, Mapping[str, str]]


@dataclass(frozen=True, slots=True, kw_only=True)
class WhatsNew:
    """The references of the records that differ from those of a published edition.

    ``titles`` has none for a dropped practice, which may have lost its consent.
    """

    version: str
    as_of: date
    added: tuple[str, ...]
    revised: tuple[str, ...]
    dropped: tuple[str, ...]
    titles: Mapping[str, str]

    @property
    def is_empty(self) -> bool:
        """Whether the records are as they were published."""
        return not (self.added or self.revised or self.dropped)

    def contradicts(self, text: str) -> bool:
        """Whether a text miscounts the records that were added, revised or dropped."""
        changes = {
            "add": self.added,
            "introduc": self.added,
            "revis": self.revised,
            "updat": self.revised,
            "drop": self.dropped,
            "remov": self.dropped,
        }
        _, *pieces = _VERB.split(re.sub(r"“[^”]*”", "", text))
        for verb, clause in zip(pieces[::2], pieces[1::2], strict=True):
            for amount, noun in _COUNTED.findall(_CLAUSE_END.split(clause)[0]):
                actual = sum(ref[0] == noun[0].upper() for ref in changes[verb])
                if not _states(amount, actual):
                    return True
        return False


def _states(amount: str, actual: int) -> bool:
    """Whether a word such as "two", "12", "no" or "the" fits a count."""
    if amount.isdecimal():
        return amount == str(actual)
    if amount in NUMBER_WORDS:
        return NUMBER_WORDS[amount] == actual
    return (amount == "no") == (actual == 0)


def whats_new(snapshot: Snapshot, practices: Iterable[Practice]) -> WhatsNew | None:
    """Compare the printed records with the last publication, if there is one."""
    paper = snapshot.paper
    published = [edition for edition in snapshot.editions if edition.is_published]
    texts = _texts(snapshot, practices) if published else {}
    for edition in reversed(published):
        news = _compare(snapshot, edition, texts)
        is_this_edition = paper.is_published and paper.version == edition.version
        if not (is_this_edition and news.is_empty):
            return news
    return None


def _texts(snapshot: Snapshot, practices: Iterable[Practice]) -> _Texts:
    texts = {}
    for practice in practices:
        # Earlier releases printed the excerpts in place.
        texts[practice.ref] = {
            name: split_at_excerpts(practice.content, name) for name in _PRACTICE_FIELDS
        }
    for item in snapshot.printed_recommendations:
        texts[item.ref] = {"title": item.title, "statement": item.statement}
    return texts


def _compare(snapshot: Snapshot, edition: Edition, texts: _Texts) -> WhatsNew:
    printed = {
        part.name: part.text
        for part in parts(snapshot.redacted_text(edition)).values()
        if part.kind in {PartKind.PRACTICE, PartKind.RECOMMENDATION}
    }
    before = {ref: _letters(text) for ref, text in printed.items()}
    shortened = [
        ref
        for ref in texts
        if ref in printed
        and _is_shortened(texts[ref].get("statement", ""), printed[ref])
    ]
    titles = {ref: fields["title"] for ref, fields in texts.items()}
    for item in snapshot.recommendations:
        if _letters(item.title) in before.get(item.ref, ""):
            titles[item.ref] = item.title
    # A custom template may print a record without a heading id. An imported edition
    # may have no text at all, and then nothing is known to be new.
    known = {*before, *Numbering.of_edition(edition.markdown).order}
    return WhatsNew(
        version=edition.version,
        as_of=edition.as_of,
        added=tuple(ref for ref in texts if known and ref not in known),
        revised=tuple(dict.fromkeys([*_revised(before, texts), *shortened])),
        dropped=tuple(sorted(known.difference(texts))),
        titles=titles,
    )


def _revised(before: Mapping[str, str], texts: _Texts) -> tuple[str, ...]:
    """Return the records with new wording in a field that the edition printed.

    Comparing stored texts keeps a change of layout from counting as a revision.
    """
    printed = set(_ALWAYS_PRINTED)
    reworded = []
    for ref in filter(before.__contains__, texts):
        for name, text in texts[ref].items():
            pieces = [*filter(None, map(_letters, _REFORMATTED.split(text)))]
            if any(piece not in before[ref] for piece in pieces):
                reworded.append((ref, name))
            if pieces and pieces[0][:_RECOGNISABLE] in before[ref]:
                printed.add(name)
    return tuple(dict.fromkeys(ref for ref, name in reworded if name in printed))


def _is_shortened(statement: str, printed: str) -> bool:
    """Whether a statement was printed only as a part of a longer one."""
    own = _letters(statement)
    if not own:
        return False
    heading, _, rest = printed.partition("\n")
    body = rest.partition("**Rationale")[0]  # which may quote the statement
    # The heading counts only if the statement has no paragraph of its own.
    for text in (body, heading):
        passages = map(_letters, _AROUND_STATEMENT.split(text))
        if found := next((passage for passage in passages if own in passage), ""):
            return found != own
    return False


def _letters(text: str) -> str:
    text = unicodedata.normalize("NFC", unescape(text)).replace("\\", "")
    return _PUNCTUATION.sub("", text).casefold()
