"""The texts of a record that a draft can correct, in one form for every kind."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, NamedTuple, Self

from bot.domain.common.comparing.diff import similarity
from bot.domain.common.records import LongText
from bot.domain.common.rich_text import (
    RichDocument,
    from_markdown,
    to_markdown,
    to_plain_text,
)
from bot.domain.common.text import length_error, normalise_line, shorten
from bot.domain.group.settings import OBJECTIVES_LIMIT
from bot.domain.practices import PracticeContent
from bot.domain.practices.content import FIELDS as PRACTICE_FIELDS
from bot.domain.practices.content import FORMATTABLE, PLACE_LABEL
from bot.domain.practices.corrections import TEXT_FIELDS
from bot.domain.practices.excerpts import EXCERPT_FIELDS, for_editing, without_excerpts
from bot.domain.practices.repeats import is_result_repeated
from bot.domain.practices.texts import (
    document_of,
    plain_document,
    readable_text,
    with_document,
)
from bot.domain.practices.validation import LIMITS, REQUIRED, tidy
from bot.domain.recommendations import FIELDS as RECOMMENDATION_FIELDS
from bot.domain.recommendations.rounds import RecommendationRecord
from bot.domain.recommendations.rules import title_from
from bot.domain.whitepaper import prose

RECORD_ANCHOR = re.compile(r"(?P<kind>[pr])-(?P<number>[0-9]{1,9})")
# The anchor that stands for the group's purpose, which has no heading of its own.
PURPOSE = "purpose"
TITLE = "title"
PRACTICE = "p"
RECOMMENDATION = "r"
STATEMENT = "statement"
RATIONALE = "rationale"
PLACE = "place"
FUNDING = "funding"
ADDRESSED_TO = "addressees"
_MIN_SIMILARITY = 50  # per cent
# In the text that people edit, a line break needs no backslash before it.
_BREAK = re.compile(r"(?<=[^\n])\n(?!\n|$| *(?:[-*]|\d+\.) )")
_CODE = re.compile(r"(^`{3,}\n.*?\n`{3,}$)", re.MULTILINE | re.DOTALL)


@dataclass(frozen=True, slots=True, kw_only=True)
class TextField:
    """A field's label and rules. Its text is Markdown only if it ``is_rich``."""

    label: str
    limit: int
    is_long: bool = True
    is_rich: bool = False
    is_required: bool = False

    def text_of(self, document: RichDocument) -> str:
        """Return a document as this field's text."""
        if self.is_rich:
            parts = _CODE.split(to_markdown(document))
            parts[::2] = [part.replace("\\\n", "\n") for part in parts[::2]]
            return "".join(parts)
        text = to_plain_text(document)
        return text if self.is_long else normalise_line(text)

    def parse(self, text: str) -> RichDocument:
        """Return this field's text as a document."""
        if not self.is_rich:
            return plain_document(text)
        parts = _CODE.split(text)
        parts[::2] = [_BREAK.sub("  \n", part) for part in parts[::2]]
        return from_markdown("".join(parts))

    def readable(self, text: str) -> str:
        """Return this field's text without Markdown syntax."""
        return to_plain_text(self.parse(text)) if self.is_rich else text

    def problem(self, text: str) -> str:
        """Return why a text cannot be saved in this field, if it cannot."""
        if self.is_required and not text.strip():
            return "This text can't be left empty."
        return length_error(self.readable(text), self.limit)


def _practice_field(name: str) -> TextField:
    spec = PRACTICE_FIELDS[name]
    return TextField(
        label=spec.label.text,
        limit=LIMITS.get(name) or spec.kind.limit,
        is_long=isinstance(spec.kind, LongText),
        is_rich=name in FORMATTABLE,
        is_required=name in REQUIRED,
    )


def _recommendation_field(name: str, label: str) -> TextField:
    return TextField(
        label=label,
        limit=RECOMMENDATION_FIELDS[name].kind.limit,
        is_long=name != TITLE,
        is_required=name != RATIONALE,
    )


# By kind of record, then by name.
FIELDS: Mapping[str, Mapping[str, TextField]] = {
    # The submitter's role is internal, or stands in for a person's name.
    PRACTICE: {
        name: _practice_field(name) for name in TEXT_FIELDS if name != "submitter_role"
    },
    RECOMMENDATION: {
        TITLE: _recommendation_field(TITLE, "Title"),
        STATEMENT: _recommendation_field(STATEMENT, "Wording"),
        RATIONALE: _recommendation_field(RATIONALE, "Rationale"),
    },
    PURPOSE: {PURPOSE: TextField(label="Purpose", limit=OBJECTIVES_LIMIT)},
}
# What a draft prints from several fields, and reads back from that form.
FACTS: Mapping[str, TextField] = {
    PLACE: TextField(label=PLACE_LABEL, limit=200, is_long=False, is_required=True),
    FUNDING: TextField(label="Funding", limit=500, is_long=False),
    ADDRESSED_TO: TextField(label="Addressed to", limit=500, is_long=False),
}


class RecordKey(NamedTuple):
    """A practice or recommendation by number, or the group's purpose."""

    kind: str
    number: int = 0

    @classmethod
    def parse(cls, anchor: str) -> Self | None:
        """Return the record that a passage's anchor stands for."""
        if match := RECORD_ANCHOR.fullmatch(anchor):
            return cls(match["kind"], int(match["number"]))
        return cls(PURPOSE) if anchor == PURPOSE else None

    @property
    def anchor(self) -> str:
        """The anchor of its passage, such as ``p-7``."""
        return f"{self.kind}-{self.number}" if self.number else self.kind

    @property
    def ref(self) -> str:
        """The reference, such as ``P-7``; the purpose has none."""
        return self.anchor.upper() if self.number else ""


class FieldKey(NamedTuple):
    """One text of a record. As a string, it takes the place of a section's key."""

    record: RecordKey
    name: str

    @classmethod
    def parse(cls, key: str) -> Self | None:
        """Return the field for a key such as ``p-7:title``; None for a section's."""
        anchor, _, name = key.partition(":")
        record = RecordKey.parse(anchor)
        if record and (name in FIELDS[record.kind] or name in FACTS):
            return cls(record, name)
        return None

    def __str__(self) -> str:
        """Return the key that is stored with a conflict."""
        return f"{self.record.anchor}:{self.name}"

    @property
    def field(self) -> TextField:
        """The field's label and rules."""
        return FACTS.get(self.name) or FIELDS[self.record.kind][self.name]

    @property
    def title(self) -> str:
        """The name to show, such as ``P-7 (Results)``."""
        label = self.field.label
        return f"{self.record.ref} ({label})" if self.record.ref else label


Texts = Mapping[str, RichDocument]


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredRecord:
    """A record's texts by field: the current ones, then any earlier ``versions``.

    ``revision`` changes whenever a text does. A record that ``is_locked`` cannot be
    changed at the moment. A practice has its ``content``.
    """

    key: RecordKey
    title: str
    revision: int
    versions: Sequence[Texts]
    is_locked: bool = False
    recommendation: RecommendationRecord | None = None
    content: PracticeContent | None = None

    def text(self, name: str) -> str:
        """Return a field's current text."""
        return FieldKey(self.key, name).field.text_of(self.versions[0][name])

    @property
    def has_derived_title(self) -> bool:
        """Whether it is a recommendation whose heading is its whole statement."""
        if self.recommendation is None:
            return False
        return title_from(self.text(TITLE)) == title_from(self.text(STATEMENT))


def practice_documents(content: PracticeContent) -> dict[str, RichDocument]:
    """Return a practice's texts by field."""
    return {
        name: document_of(content, name) if getattr(content, name) else ()
        for name in FIELDS[PRACTICE]
    }


def corrected_content(
    content: PracticeContent, texts: Mapping[str, str]
) -> PracticeContent:
    """Return a practice's content with new texts.

    A summary or result that only repeats another text is not printed, so the editor
    could not correct it. It follows that text; otherwise the old wording would appear
    in the next draft.
    """
    corrected = content
    for name, text in texts.items():
        field = FIELDS[PRACTICE][name]
        if field.is_rich:
            corrected = with_document(corrected, name, field.parse(text))
        else:
            value: Any = text or PRACTICE_FIELDS[name].default
            corrected = replace(corrected, **{name: value})
    if "evidence" not in texts and is_result_repeated(content):
        corrected = _with_repeated_result(content, corrected)
    if "summary" not in texts:
        corrected = _with_repeated_summary(content, corrected)
    return tidy(corrected)


def corrected_as_printed(
    content: PracticeContent, texts: Mapping[str, str]
) -> PracticeContent:
    """Correct a practice whose description the editor saw without its excerpts."""
    if texts.keys().isdisjoint({"problem", "description", *EXCERPT_FIELDS}):
        return corrected_content(content, texts)
    corrected = corrected_content(without_excerpts(content), texts)
    if corrected.description:
        return for_editing(corrected)
    # It consisted only of excerpts, and must not be empty.
    return with_document(corrected, "description", document_of(corrected, "evidence"))


def _sentences(content: PracticeContent) -> list[str]:
    lines = [content.summary, *readable_text(content, "description").split("\n")]
    return [sentence for line in lines for sentence in prose.sentences(line)]


def _with_repeated_result(
    before: PracticeContent, after: PracticeContent
) -> PracticeContent:
    """Replace each sentence of the result with what it has become."""
    old = [sentence.rstrip(".") for sentence in _sentences(before)]
    new = _sentences(after)
    if is_result_repeated(after) or not new:
        return after
    result = []
    for sentence in prose.sentences(readable_text(before, "evidence")):
        scores = [similarity(sentence, other) for other in new]
        if max(scores) >= _MIN_SIMILARITY:
            result.append(new[scores.index(max(scores))])
        elif len(old) == len(new) and sentence.rstrip(".") in old:  # a translation
            result.append(new[old.index(sentence.rstrip("."))])
    text = " ".join(dict.fromkeys(result))
    if FIELDS[PRACTICE]["evidence"].problem(text):
        return after
    return with_document(after, "evidence", plain_document(text))


def _with_repeated_summary(
    before: PracticeContent, after: PracticeContent
) -> PracticeContent:
    for name in ("description", TITLE):
        if before.summary and prose.repeats(before.summary, getattr(before, name)):
            text = getattr(after, name)
            if prose.repeats(before.summary, text):
                return after
            first = next(iter(prose.sentences(readable_text(after, name))), "")
            summary = shorten(first, LIMITS["summary"])
            return replace(
                after, summary=summary if prose.repeats(summary, text) else ""
            )
    return after
