"""Convert a row into form values; unreadable cells are reported and kept as text."""

import re
import unicodedata
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import date, time

from dateutil.relativedelta import relativedelta

from bot.domain.actions import ActionStatus
from bot.domain.common import dates
from bot.domain.common.dates import cells
from bot.domain.common.dates.times import read_times
from bot.domain.common.dates.tokeniser import tokenise
from bot.domain.common.dates.tokens import TokenKind
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.files.file_positions import FilePosition, RawAnswer
from bot.domain.common.places import country_names
from bot.domain.common.text import normalise_line, shorten
from bot.domain.imports.spreadsheets.columns import (
    EXTRA_PREFIX,
    FIELDS,
    TableKind,
    cell_type,
)
from bot.domain.imports.spreadsheets.detection import DetectedTable, SheetRow
from bot.domain.imports.spreadsheets.headings import (
    DONE_WITH_DETAIL,
    FINISHED,
    PLANNED,
    POSTPONED,
    STAGES,
    STATES,
    meanings,
    normalise_heading,
)
from bot.domain.imports.spreadsheets.markup import label_and_link
from bot.domain.practices import PracticeContent
from bot.domain.practices.offline_form.answers import FormQuestion, parse_answers
from bot.domain.practices.validation import LIMITS

_NUMBER = re.compile(r"[\d., ]+[kM]?")
_CENTS = re.compile(r"(\d[\d., ]{3,15})[.,](\d\d?)(?= ?(?:[€£]|[A-Z]{3})?$)")
_CURRENCY = re.compile(r"\b[A-Z]{3}\b|(?<![kMT])[€£]")
_SCALED = re.compile(r"000|[Tt]sd|[Tt]hous|[Mm]i[ol]|\b[kMT]\b")
_TICK = re.compile(
    r"[x✓✔☑☒✅]\ufe0f?|:\w*check\w*:|y|yes|ja|oui|true|wahr|vrai|100 ?%", re.IGNORECASE
)
# A status within a title: "Cancelled: …", "CANCELLED …", "(…)", "… - postponed".
_TITLE_STATUS = re.compile(
    r"^[^:]+(?=:)|^[A-Z]{6,}\b|[(\[][^()\[\]]+| [-\u2013] [^-\u2013]+$"
)
_FORMER = re.compile(r"former( member)?|left|resigned|inactive|ausgetreten|ehemalig")
# In a notes column, "cancelled" counts only on its own or followed by a reason.
_REASON = r"(?=$| (to|until|due|by|on|auf|wegen|au)\b)"
_MAX_PLACE = 100
_MAX_CELL = 200


@dataclass(slots=True)
class RowReader:
    """Reads one row; ``extra_text`` collects the cells that could not be parsed."""

    table: DetectedTable
    row: SheetRow
    today: date
    warnings: list[str] = field(default_factory=list)
    extra_text: list[str] = field(default_factory=list)

    def __post_init__(self) -> None:
        for name, text in self.row.struck:
            heading = self.table.heading(name).removeprefix(EXTRA_PREFIX)
            self.warnings.append(f"{heading} “{shorten(text, 30)}” is crossed out")

    def __getitem__(self, name: str) -> str:
        return normalise_line(self.row.cells.get(name, ""))

    def warn(self, name: str, problem: str) -> None:
        """Add a warning about a cell."""
        self.warnings.append(
            f"{self.table.heading(name)} “{shorten(self[name], 30)}” {problem}"
        )

    def keep_as_text(self, name: str, problem: str = "isn't recognised") -> None:
        """Preserve a non-empty cell in the record's free text, with a warning."""
        line = f"{self.table.heading(name)}: {self.row.cells.get(name)}"
        if self[name] and line not in self.extra_text:
            self.warn(name, f"{problem}, so it will be kept as text")
            self.extra_text.append(line)

    def label(self, name: str, *, is_kept: bool = False) -> str:
        """Return a cell's text without its link, which is either kept or reported."""
        text, link = label_and_link(self[name])
        if link and is_kept:
            self.extra_text.append(link)
        elif link:
            self.warnings.append(f"the link on “{shorten(text, 30)}” will be skipped")
        return text

    def name(self) -> str:
        """Return the row's title, even if it is struck through."""
        first = next(iter(FIELDS[self.table.kind]))
        return self[first] or dict(self.row.struck).get(first, "")

    def require_not_struck(self) -> None:
        """Reject a row whose title or date is struck through."""
        names = {next(iter(FIELDS[self.table.kind])), "day"}
        if any(name in names and not self[name] for name, _ in self.row.struck):
            raise InvalidInputError({"row": "It's crossed out."})

    def require_not_cancelled(self) -> None:
        """Reject a row marked as cancelled by a status, a tick or its title."""
        pattern = STATES[ActionStatus.CANCELLED]
        if self.table.kind is TableKind.DATES:
            pattern += f"|{POSTPONED}"
        matched = [
            (self.table.heading(name), self[name])
            for name in self.row.cells
            if name != "title"
        ]
        marks = _TITLE_STATUS.findall(self["title"])
        for heading, cell in (
            *matched,
            *self.row.others,
            *(("", mark) for mark in marks),
        ):
            is_ticked = _is_ticked(cell) and re.fullmatch(
                pattern, normalise_heading(heading)
            )
            is_status = "status" in meanings(heading)
            match = re.match(
                rf"({pattern})\b{'' if is_status else _REASON}",
                normalise_heading(cell[:99]),
            )
            if is_ticked or match:
                word = shorten(heading if is_ticked else cell.strip("([])- \u2013"), 40)
                raise InvalidInputError({"status": f"It's marked “{word}”."})

    def require_member(self) -> None:
        """Reject a cluster that the table lists as a former member."""
        for _, cell in self.row.others:
            if _FORMER.fullmatch(normalise_heading(cell[:99])):
                raise InvalidInputError({"status": f"It's marked “{cell}”."})

    def days(self, name: str) -> tuple[date, ...]:
        """Return a cell's date or date range; a month means its last day."""
        cell = label_and_link(self[name])[0][:_MAX_CELL]
        days = []
        for part in cells.split_range(cell) or [cell]:
            text = self._date(name, part)
            is_month = re.fullmatch(r"[^\W\d]+ \d{4}", text)
            now = dates.DateContext(day=self.today)
            parsed = dates.read(f"end of {text}" if is_month else text, now)
            if not isinstance(parsed, dates.ExactDate | dates.PastDate):
                return ()
            days.append(parsed.day)
        if days[0] > days[-1]:  # 30 December - 2 January 2027
            days[0] -= relativedelta(years=1)
        kinds = (TokenKind.WEEKDAY, TokenKind.SHORT_WEEKDAY)
        weekday = next(
            (token.value for token in tokenise(cell) if token.kind in kinds), None
        )
        if weekday not in {None, days[0].weekday()}:
            self.warn(name, f"is a {days[0]:%A}")
        if self.table.kind is TableKind.DATES and cells.has_extra_words(
            read_times(cell).rest
        ):
            self.warn(name, f"was read as {days[0]:%-d %B %Y}")
        return tuple(days)

    def due(self) -> date | None:
        """Return the due date; a cell with extra detail is also kept as text."""
        days = self.days("due")
        cell = self["due"]
        if not days or days[-1] < self.today:
            self.keep_as_text("due", "is in the past" if days else "isn't a date")
            return None
        if days[1:] or cells.has_extra_words(cell[:_MAX_CELL]) or _has_hour(cell):
            self.keep_as_text("due", "contains more than a date")
        return days[-1]

    def _date(self, name: str, cell: str) -> str:
        text, is_guess = cells.normalise_cell(cell, self.table.date_order)
        if is_guess:
            self.warn(name, f"was read as {text}")
        if short := re.fullmatch(r"([^\W\d]+)\.?-(\d\d)", text):  # Excel's month format
            with suppress(ValueError):
                return f"{short[1]} {dates.parse_partial(f'{short[1]}-{short[2]}')[:4]}"
        return text

    def url(self, name: str) -> str:
        """Return a cell's URL, adding the scheme if it is missing."""
        text, link = label_and_link(self[name])
        if link or cell_type(text) != "link":
            return link
        return text if "://" in text else f"https://{text}"

    def country(self, *names: str) -> str | None:
        """Return the country from the first of these cells that names exactly one."""
        matches = (country_names.find_codes(self[name]) for name in names if self[name])
        return next((codes[0] for codes in matches if len(codes) == 1), None)

    def status(self) -> ActionStatus:
        """Return whether an action item is open or in progress.

        Raises:
            InvalidInputError: It is done or cancelled.
        """
        self.require_not_cancelled()
        is_done = any(self._is_finished(*other) for other in self.row.others)
        is_done |= any(
            self._is_finished(self.table.heading(name), self[name])
            for name in ("status", "due")
        )
        words = normalise_heading(self["status"])
        states = (k for k, pattern in STATES.items() if re.fullmatch(pattern, words))
        state = ActionStatus.DONE if _is_ticked(self["status"]) else next(states, None)
        if is_done or DONE_WITH_DETAIL.match(words) or state is ActionStatus.DONE:
            raise InvalidInputError({"status": "It's already done."})
        if state is None:
            self.keep_as_text("status")
        return state or ActionStatus.OPEN

    def _is_finished(self, heading: str, cell: str) -> bool:
        """Return whether a column such as "Done" has a tick or a past date."""
        words = normalise_heading(heading)
        if not FINISHED.search(words) or PLANNED.search(words):
            return False
        if cell_type(cell) in {"date", "serial"}:
            text, _ = cells.normalise_cell(cell[:_MAX_CELL], self.table.date_order)
            parsed = dates.read(text, dates.DateContext(day=self.today))
            return not isinstance(parsed, dates.ExactDate) or parsed.day == self.today
        is_done = re.fullmatch(
            STATES[ActionStatus.DONE], normalise_heading(cell[:_MAX_CELL])
        )
        return bool(is_done or _is_ticked(cell) or (cell == "1" and "%" not in heading))

    def practice(self, questions: Sequence[FormQuestion]) -> PracticeContent:
        """Return the row as a practice, appending unmatched text to its description."""
        answers = {q.name: self.row.cells[q.name] for q in questions if self[q.name]}
        if "title" in answers:
            answers["title"] = self.label("title", is_kept=True)
        for name, text in answers.items():
            answers[name] = self._answer(name, text)
        while True:
            filled = {
                name: RawAnswer(FilePosition(cell=name), text)
                for name, text in answers.items()
            }
            parsed, problems = parse_answers(filled, questions)
            if not problems:
                break
            for problem in problems:
                name = problem.position.cell
                if _NUMBER.fullmatch(answers.pop(name)) and name == "funding_total":
                    self.keep_as_text(name, "has no currency")
                else:
                    self.keep_as_text(name)
        content = parsed.content
        if len(self["place"]) > _MAX_PLACE:
            self.keep_as_text("place", "is too long")
        self.extra_text += [
            f"{key.removeprefix(EXTRA_PREFIX)}: {text}"
            for key, text in self.row.cells.items()
            if key.startswith(EXTRA_PREFIX)
        ]
        first = normalise_line(content.summary or content.description)
        return replace(
            content,
            title=content.title or shorten(first, LIMITS["title"]),
            country=content.country or self.country("place"),
            nuts_name=shorten(self["place"], _MAX_PLACE) or None,
            description="\n\n".join(
                filter(None, (content.description, *self.extra_text))
            ),
        )

    def _answer(self, name: str, text: str) -> str:
        words = normalise_heading(text)
        if name in {"start", "end"}:
            if name == "end" and re.fullmatch(STAGES["running"], words):
                return ""
            if cells.split_range(text[:_MAX_CELL]) or cells.has_extra_words(
                text[:_MAX_CELL]
            ):
                self.keep_as_text(name, "contains more than a date")
            return self._date(name, self[name])
        if name == "stage":
            return next(
                (k for k, regex in STAGES.items() if re.fullmatch(regex, words)), text
            )
        if name == "funding_total":
            return self._amount(name)
        if name != "description" and len(text) > LIMITS.get(name, len(text)):
            self.keep_as_text(name, "is too long")
            return shorten(text, LIMITS[name])
        return (self.url(name) or text) if name == "links" else text

    def _amount(self, name: str) -> str:
        """Return a rounded amount, using the heading's currency if it has none."""
        text = unicodedata.normalize("NFKC", self[name])
        heading = self.table.heading(name)
        if cents := _CENTS.search(text):
            rounded = round(float(re.sub(r"\D", "", cents[1]) + f".{cents[2]}"))
            text = text.replace(cents[0], str(rounded))
            if int(cents[2]):
                self.warn(name, "was rounded")
        unit = None if _SCALED.search(heading) else _CURRENCY.search(heading)
        return f"{text} {unit[0]}" if unit and _NUMBER.fullmatch(text) else text


def _is_ticked(cell: str) -> bool:
    return bool(_TICK.fullmatch(cell))


def _has_hour(cell: str) -> bool:
    return ":" in cell and read_times(cell).hours not in {(), (time(),)}
