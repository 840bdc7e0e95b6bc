"""The short practice form: title, description, place, result and consent."""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, replace

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.places import country_names
from bot.domain.common.places.countries import COUNTRIES
from bot.domain.common.rich_text import RichDocument, to_plain_text
from bot.domain.common.sentences import sentence_spans
from bot.domain.common.text import normalise, normalise_line, shorten
from bot.domain.practices.content import FIELDS, PracticeContent, Visibility
from bot.domain.practices.excerpts import for_editing, with_chosen
from bot.domain.practices.extraction.places import countries_in
from bot.domain.practices.texts import (
    document_of,
    plain_document,
    readable_text,
    with_document,
)
from bot.domain.practices.validation import (
    LIMITS,
    Declaration,
    check_submission,
    has_title,
    missing_fields,
    with_region,
)

# Maps each field to the short form's input that holds it.
_INPUTS = {"description": "what", "country": "where", "evidence": "result"}
_NO_DESCRIPTION = "Please describe what you do in a few words."
_NEEDED_TO_PRINT = {
    "title": "Please add a title. It will be the heading in the white paper.",
    "where": "Please enter a country or a place.",
    "result": "Please type or choose a sentence about the actual or expected result.",
}
# A first line with more words than this is a sentence rather than a heading.
_HEADING_WORDS = 8


@dataclass(frozen=True, slots=True, kw_only=True)
class ShortFormAnswers:
    """The answers in the short form. Only ``what`` is needed to share an idea.

    The author chooses ``may_print`` or ``is_group_only``; with neither, it is an idea.
    ``document`` is ``what`` with its formatting. ``chosen`` are the ids of the
    sentences in ``what`` that state the result.
    """

    title: str = ""
    what: str = ""
    where: str = ""
    result: str = ""
    may_print: bool = False
    is_group_only: bool = False
    document: RichDocument | None = None
    chosen: tuple[str, ...] = ()

    @classmethod
    def of(cls, content: PracticeContent) -> ShortFormAnswers:
        """Return the answers that prefill the form for this content."""
        document = document_of(for_editing(content), "description")
        return cls(
            title="" if needs_title(content) else content.title,
            what=to_plain_text(document),
            where=place_of(content),
            result=readable_text(content, "evidence"),
            document=document,
        )

    @property
    def audience(self) -> Visibility | None:
        """Who the author chose to share it with, if they did."""
        if self.is_group_only:
            return Visibility.SIG_ONLY
        return Visibility.PUBLIC if self.may_print else None

    def declaration(self, printed_name: str) -> Declaration:
        """Return what the author confirms by choosing an audience."""
        may_publish = self.audience is Visibility.PUBLIC
        return replace(full_consent(printed_name), may_publish=may_publish)

    @property
    def lacks_country(self) -> bool:
        """Whether a place is given without its country, which is then assumed."""
        return bool(self.where.strip()) and not country_names.find_codes(self.where)

    def apply_to(self, content: PracticeContent) -> PracticeContent:
        """Return the content with these answers applied, keeping its other fields.

        Without a title, the first line is used as one. A result that is too long for
        its field is appended to the description in full.
        """
        description = self.document or plain_document(normalise(self.what))
        result = normalise(self.result)
        if result != readable_text(content, "evidence"):
            evidence = _first_sentences(result, LIMITS["evidence"])
            content = with_document(content, "evidence", plain_document(evidence))
            if evidence != result:
                description = (*description, *plain_document(result))
        content = with_document(content, "description", description)
        with suppress(InvalidInputError):  # ``check`` reports it
            content = with_chosen(content, "evidence", self.chosen, before=content)
        content = for_editing(content)
        content = replace(content, visibility=self.audience or content.visibility)
        title = normalise_line(self.title) or _provisional_title(self.what)
        return replace(with_place(content, normalise_line(self.where)), title=title)

    def check(self, content: PracticeContent) -> dict[str, str]:
        """Return errors by input; ``content`` is the result of ``apply_to``."""
        missing = missing_fields(content)
        problems = {
            _INPUTS.get(name, name): message
            for name, message in check_submission(content).items()
            if name not in missing
        }
        if not normalise(self.what):
            problems["what"] = _NO_DESCRIPTION
        if self.audience:
            empty = [_INPUTS.get(name, name) for name in missing]
            empty += [] if normalise_line(self.title) else ["title"]
            problems |= {
                name: _NEEDED_TO_PRINT[name]
                for name in empty
                if name in _NEEDED_TO_PRINT
            }
        try:
            with_chosen(content, "evidence", self.chosen, before=content)
        except InvalidInputError as error:
            problems["result"] = error.fields["evidence"]
        return problems


def with_extracted_facts(
    content: PracticeContent, extracted: PracticeContent
) -> PracticeContent:
    """Fill in missing dates, funding and links from those extracted from the text."""
    return replace(
        content,
        start=content.start or extracted.start,
        end=content.end or extracted.end,
        funding=content.funding or extracted.funding,
        links=content.links or extracted.links,
    )


def full_consent(printed_name: str) -> Declaration:
    """Return the declarations that an author makes by allowing publication."""
    return Declaration(
        has_rights=True,
        may_publish=True,
        names_no_patient=True,
        printed_name=printed_name,
    )


def needs_title(content: PracticeContent) -> bool:
    """Whether the title is missing, or is only the first sentence of the text."""
    if not has_title(content):
        return True
    title = content.title
    if title != _provisional_title(readable_text(content, "description")):
        return False
    return title.endswith("…") or len(title.split()) > _HEADING_WORDS


def missing_answers(content: PracticeContent) -> list[str]:
    """Return the short form's inputs that must be filled in before publication."""
    names = ["title"] if needs_title(content) else []
    names += [_INPUTS[name] for name in missing_fields(content) if name != "title"]
    return names


def fits_short_form(content: PracticeContent) -> bool:
    """Whether the short form can edit it: its input for the result is plain text."""
    result = readable_text(content, "evidence")
    return document_of(content, "evidence") == plain_document(result)


def by_input(problems: Mapping[str, str]) -> dict[str, str]:
    """Return the errors of a practice's fields under the short form's names."""
    return {_INPUTS.get(name, name): message for name, message in problems.items()}


def is_ready_to_print(content: PracticeContent) -> bool:
    """Return whether only the author's permission is missing."""
    return not missing_answers(content)


def place_of(content: PracticeContent) -> str:
    """Return the place and the country as one line: "Tartu, Estonia"."""
    place = content.nuts_name or ""
    country = COUNTRIES.get(content.country or "", "")
    if content.country in country_names.find_codes(place):
        return place
    return ", ".join(filter(None, (place, country)))


def _provisional_title(description: str) -> str:
    line = normalise_line(normalise(description).partition("\n")[0])
    return shorten(line.removesuffix(".") or line, LIMITS["title"])


def _first_sentences(text: str, limit: int) -> str:
    """Return as many whole sentences as fit, or else as many words."""
    if len(text) <= limit:
        return text
    ends = [end for _, end in sentence_spans(text) if end <= limit]
    return text[: ends[-1]] if ends else shorten(text, limit)


def with_place(content: PracticeContent, where: str) -> PracticeContent:
    """Apply the country and place parsed from ``where``.

    The country is unchanged if none is named; a known town supplies a missing one.
    """
    if not where or where == place_of(content):
        return content
    country = next(iter(country_names.find_codes(where)), content.country)
    country = country or min(countries_in(where), default=None)
    place, _, last = where.rpartition(",")
    if not country_names.is_country(last.strip()):
        place = where
    name = shorten(place.strip(), FIELDS["nuts_name"].kind.limit)
    return replace(with_region(content, None), country=country, nuts_name=name or None)
