"""Reads a place, an organisation, funding or addressees from their printed form."""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from bot.domain.common.comparing.diff import pair_paragraphs, similarity
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.places import country_names
from bot.domain.practices import Funding, PracticeContent
from bot.domain.practices.validation import (
    check_details,
    read_funding,
    with_region,
    without_other_region,
)
from bot.domain.recommendations import ADDRESSEES
from bot.domain.whitepaper.paper_import.record_fields import (
    ADDRESSED_TO,
    FUNDING,
    PLACE,
    PRACTICE,
    StoredRecord,
)
from bot.paper_import.records.lines import Line
from templates.recommendations import labels as recommendation_labels
from templates.whitepaper.documents import words

ORGANISATION = "organisation"
_SEPARATOR = re.compile(r" *[·•|] *")
_CREDIT = "Contributed by "
_LABELS = {FUNDING: "Funding.", ADDRESSED_TO: "Addressed to:"}
_FUNDING = re.compile(
    r"(?P<total>[^()]*?)"
    r"(?:(?:^|,? including |, )(?P<eu>[^(),]*(?:,\d[^(),]*)*) from the EU)?"
    r"(?: ?\((?P<source>.*)\))?\.?"
)
_SOURCE = re.compile(r"(?P<programme>.*?)(?:(?:^|, )[Gg]rant (?P<grant>\S+))?")
_TIME_FRAME = re.compile(r" ?\([^()]*\)\.?$")
_JOINERS = re.compile(r"\b(?:and|the)\b|[\W_]")
_MIN_SIMILARITY = 40  # per cent; a place and an organisation may both be new
_UNREADABLE = {
    PLACE: "Enter a country, or a region and its country: Tartu, Estonia.",
    FUNDING: "Enter an amount with its currency, for example EUR 180 000.",
    ADDRESSED_TO: "Name the addressees as the form does, such as regional authorities.",
}


class FactEdit(NamedTuple):
    """A fact as it was printed, as it was typed, and as it will be printed."""

    name: str
    printed: str
    typed: str
    result: str


class Passage(NamedTuple):
    """A record's lines in the draft and in the file."""

    before: Sequence[Line]
    after: Sequence[Line]


def printed_facts(content: PracticeContent) -> dict[str, str]:
    """Return a practice's place and funding as they are printed."""
    funding = words.funding(content.funding) if content.funding else ""
    return {PLACE: words.place(content), FUNDING: funding}


def printed_addressees(slugs: tuple[str, ...]) -> str:
    """Return a recommendation's addressees as they are printed."""
    return words.sentence_case(words.addressees(slugs))


def with_facts(content: PracticeContent, texts: Mapping[str, str]) -> PracticeContent:
    """Return a practice's content with the place and funding among these texts.

    Raises:
        InvalidInputError: One of them cannot be read.
    """
    for name, read in ((PLACE, _with_place), (FUNDING, _with_funding)):
        if name in texts:
            changed = read(content, texts[name].strip())
            if changed is None or check_details(changed).keys() - check_details(
                content
            ):
                raise InvalidInputError({"body": _UNREADABLE[name]})
            content = changed
    return content


def _with_place(content: PracticeContent, text: str) -> PracticeContent | None:
    region, _, country = (part.strip() for part in text.rpartition(","))
    codes = (
        country_names.find_codes(country) if country_names.is_country(country) else ()
    )
    if len(codes) != 1:
        return None
    moved = with_region(replace(content, country=codes[0]), region)
    return with_region(without_other_region(moved), region)


def _with_funding(content: PracticeContent, text: str) -> PracticeContent | None:
    old = content.funding or Funding()
    if not text:
        return replace(content, funding=None)
    match = _FUNDING.fullmatch(text)
    if match is None:
        return None
    values = {"total": match["total"].strip(), "eu": match["eu"]}
    source = match["source"] or ""
    had_amount = old.total is not None or old.eu is not None
    if content.funding and not had_amount and not re.search(r"\d{3}", text[:12]):
        values = {}  # only a programme was printed, and no amount has been added
        source = text
    if parts := _SOURCE.fullmatch(source):
        values |= parts.groupdict()
    funding, problems = read_funding(values, content.country)
    if problems or funding is None:
        return None
    if old.total and old.total == old.eu and funding.total is None:
        funding = replace(funding, total=funding.eu)  # it was printed only once
    return replace(
        content, funding=replace(funding, currency=funding.currency or old.currency)
    )


def read_addressees(text: str) -> tuple[str, ...]:
    """Return the addressees that a text names, in its order.

    Raises:
        InvalidInputError: It names someone else.
    """
    rest = text.casefold()
    places = {}
    for slug in ADDRESSEES:
        label = recommendation_labels.ADDRESSEES[slug].casefold()
        if label in rest:
            places[slug] = rest.index(label)
            rest = rest.replace(label, " " * len(label))
    if _JOINERS.sub("", rest):
        raise InvalidInputError({"body": _UNREADABLE[ADDRESSED_TO]})
    return tuple(sorted(places, key=places.__getitem__))


def split_off_facts(
    record: StoredRecord, passage: Passage
) -> tuple[Passage, list[FactEdit]]:
    """Return a passage with its facts unedited, and those edits that can be read."""
    typed = dict[str, tuple[str, str]]()
    if record.key.kind == PRACTICE:
        passage = _split_off_key_facts(record, passage, typed)
        passage = _split_off_labelled(record, passage, typed, FUNDING)
    elif record.recommendation:
        passage = _split_off_labelled(record, passage, typed, ADDRESSED_TO)
    edits = [
        FactEdit(name, printed, text, result)
        for name, (printed, text) in typed.items()
        if printed != text and (result := _as_printed(record, name, text)) is not None
    ]
    return passage, edits


def _as_printed(record: StoredRecord, name: str, text: str) -> str | None:
    """Return a typed fact in the paper's style, or None if it cannot be read."""
    try:
        if name == ADDRESSED_TO:
            return printed_addressees(read_addressees(text))
        if name == ORGANISATION or record.content is None:
            return None if text.startswith(_CREDIT) else text
        return printed_facts(with_facts(record.content, {name: text}))[name]
    except InvalidInputError:
        return None


def _known(record: StoredRecord, name: str) -> set[str]:
    """Return the texts that a field has had."""
    return {block.text for texts in record.versions for block in texts[name]}


def _split_off_key_facts(
    record: StoredRecord, passage: Passage, typed: dict[str, tuple[str, str]]
) -> Passage:
    """Read the line below a practice's title, whose facts are separated by dots."""
    before, after = passage
    old = _SEPARATOR.split(before[1].text) if before[1:] else []
    places = _known(record, PLACE)
    names = {
        item: _fact_name(item, places, _known(record, ORGANISATION)) for item in old
    }
    if not any(names.values()) or before[1].label or before[1].text.startswith("|"):
        return passage
    at = _key_facts_index(before, after)
    new = [] if at is None else [*filter(None, _SEPARATOR.split(after[at].text))]
    for span in pair_paragraphs(old, new) if at else ():
        printed = old[span.start : span.end]
        edited = new[span.new_start : span.new_end]
        for item in printed:
            if name := names[item]:
                typed[name] = (item, edited[0] if edited else "")
        for item in () if printed else edited:
            if country_names.is_country(item.rpartition(",")[2].strip()):
                typed[PLACE] = (
                    typed.get(PLACE, (_implied_place(old, places), ""))[0],
                    item,
                )
            elif item == new[0]:
                typed[ORGANISATION] = (typed.get(ORGANISATION, ("", ""))[0], item)
    rest = [line for index, line in enumerate(after) if index != at]
    return Passage([before[0], *before[2:]], rest)


def _implied_place(items: Sequence[str], places: Collection[str]) -> str:
    """Return the place that was not printed, because the organisation names it."""
    named = (p for p in places if any(words.ends_with_place(i, p) for i in items))
    return max(named, key=len, default="") if set(items).isdisjoint(places) else ""


def _fact_name(
    item: str, places: Collection[str], organisations: Collection[str]
) -> str:
    if item in places:
        return PLACE
    return ORGANISATION if item in organisations or item.startswith(_CREDIT) else ""


def _key_facts_index(before: Sequence[Line], after: Sequence[Line]) -> int | None:
    """Return where the key facts are in the file, unless they were deleted."""
    others = {line.text for line in before[2:]}
    printed = before[1].text
    scores = {
        at: similarity(printed, line.text) + _MIN_SIMILARITY * (" · " in line.text)
        for at, line in enumerate(after)
        if at and not line.label and line.text not in others
    }
    best = max(scores, key=scores.__getitem__, default=None)
    if best is None:
        return None
    is_place = country_names.is_country(after[best].text.rpartition(",")[2].strip())
    return best if scores[best] > _MIN_SIMILARITY or is_place else None


def _split_off_labelled(
    record: StoredRecord, passage: Passage, typed: dict[str, tuple[str, str]], name: str
) -> Passage:
    """Read the line that starts with a fact's label."""
    label = _LABELS[name]

    def value(line: Line) -> str:
        text = line.text.removeprefix(label).strip()
        return text if name == FUNDING else _TIME_FRAME.sub("", text).removesuffix(".")

    before, after = passage
    old = [line for line in before if line.text.startswith(label)]
    # An author may have used the same label in a text.
    if name == FUNDING and any(value(line) not in _known(record, name) for line in old):
        return passage
    new = [line for line in after if line.text.startswith(label)]
    if len(old) > 1 or len(new) > 1:
        return passage
    if old and not new and len(before) <= len(after):
        return passage  # its label has been edited, so the value may still be there
    typed[name] = (value(old[0]) if old else "", value(new[0]) if new else "")
    return Passage(
        [line for line in before if line not in old],
        [line for line in after if line not in new],
    )
