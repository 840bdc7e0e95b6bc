"""Collects the actions and decisions of the notes, line by line."""

import re
from dataclasses import replace

from bot.domain.notes import vocabulary as words
from bot.domain.notes.actions import ActionReader, as_sentence, is_done
from bot.domain.notes.lines import Line
from bot.domain.notes.matching import SAME, keywords, similarity
from bot.domain.notes.models import (
    MAX_ITEM_LENGTH,
    MAX_ITEMS,
    ProposedAction,
    ProposedDecision,
)
from bot.domain.notes.sections import Section
from bot.domain.notes.vocabulary import fold, pattern

_MARKER = (
    rf"(?<![\w/-])(?P<open>[(\[#@])?(?:new )?"
    rf"(?:(?P<decision>{words.DECISION})|{words.ACTION}|(?P<short>{words.ACTION_ABBREVIATION}))"
    r"(?: ?[#-]?\d[\d./-]{0,12})?(?![\w'])"
)
_AFTER_MARKER = re.compile(r"[)\]]? ?(?::|[-=]+> ?|-+ |→)|[)\]]")
_MARKER_OWNER = re.compile(
    r" ?[(\[]([^()\[\]]{1,80})[)\]] ?:?| (?:for |on |pour |voor |fur )?([^:]{1,60}):"
)
_SENTENCE_END = re.compile(r"(?<=[a-z)]{2}[.!?]) (?=[A-ZÀ-Ý])")
_COLUMNS = {
    "owner": words.OWNER,
    "due": words.DUE,
    "status": words.STATUS,
    "action": words.ACTIONS,
    "decision": words.DECISIONS,
    "task": words.TASK,
    "date": words.DATE,
}
_LISTS = {Section.ACTIONS, Section.REVIEW, Section.DECISIONS}
_MOST_GUESSES = 15
_LONGEST_HEADER = 40


class ItemCollector:
    """Takes the lines of the notes in order and keeps what they mark or suggest."""

    def __init__(self, reader: ActionReader) -> None:
        self.is_truncated = False
        self._reader = reader
        self._actions: list[ProposedAction] = []
        self._decisions: list[ProposedDecision] = []
        self._guesses = 0
        self._section = Section.OTHER
        self._previous = ""
        self._columns: dict[str, int] = {}
        # The list item that deeper lines belong to, and a name that heads a list.
        self._item: Line | None = None
        self._group: tuple[Line, tuple[str, ...]] | None = None

    def add(self, section: Section, line: Line | None) -> None:
        """Take the next line; None is a heading that starts a section."""
        if line is None or section is not self._section:
            self._section, self._item, self._group = section, None, None
        if line is None or not line.cells:
            self._columns = {}
        if line is None:
            return
        if max(len(self._actions), len(self._decisions)) > MAX_ITEMS:
            self.is_truncated = True
        elif line.cells:
            self._add_row(line)
        else:
            self._add_line(line)
        self._previous = line.text

    def actions(self) -> tuple[ProposedAction, ...]:
        """Return the actions; one that a closing list repeats is there once."""
        kept: list[tuple[ProposedAction, frozenset[str]]] = []
        for action in self._actions[:MAX_ITEMS]:
            own = keywords(action.text)
            for place, (other, known) in enumerate(kept):
                if _may_be_same(action, other) and similarity(own, known) >= SAME:
                    kept[place] = _merged(other, action), known
                    break
            else:
                kept.append((action, own))
        return tuple(action for action, _ in kept)

    def decisions(self) -> tuple[ProposedDecision, ...]:
        """Return the decisions, each once, the marked ones first."""
        kept: dict[frozenset[str], ProposedDecision] = {}
        for each in sorted(self._decisions[:MAX_ITEMS], key=lambda d: not d.selected):
            own = keywords(each.text)
            if all(similarity(own, known) < SAME for known in kept):
                kept[own] = each
        return tuple(kept.values())

    def _add_line(self, line: Line) -> None:
        if self._add_marked(line):
            self._item = line
        elif self._item and line.indent > self._item.indent and line.checked is None:
            self._add_detail(line)
        elif self._section in _LISTS:
            self._add_listed(line)
        elif self._section is Section.OTHER and line.checked is not None:
            self._add_action(self._reader.read(line.text), line)
        elif self._section is Section.OTHER:
            self._item = None
            self._guess(line)

    def _add_marked(self, line: Line) -> bool:
        """Add what "ACTION:", "Decision:" and the like mark in a line."""
        text = line.text
        markers = [
            (match, *rest)
            for match in pattern(_MARKER).finditer(line.folded)
            if (rest := self._after_marker(text, match))
        ][: MAX_ITEMS + 1]
        ends = [match.start() for match, _, _ in markers[1:]] + [len(text)]
        begin = 0
        for (match, start, owners), end in zip(markers, ends, strict=False):
            before, body = text[begin : match.start()].strip(), text[start:end].strip()
            begin = end
            if match["open"] in {"(", "["} and match["open"] not in body:
                body = body.rstrip(".").removesuffix(")").removesuffix("]")
            if match["decision"]:
                self._add_decision(body or before)
                continue
            named = () if owners else self._reader.names(body)
            if named or not body:  # "... will ask the board. Action: Anna"
                sentence = _SENTENCE_END.split(before or self._previous)[-1]
                action = self._reader.read(sentence)
                action = replace(action, owners=named or owners or action.owners)
            else:
                action = self._reader.read(body, owners)
                if not action.owners and before.endswith((":", "-", "]")):
                    action = replace(action, owners=self._reader.names(before))
            self._add_action(action, line)
        return bool(markers)

    def _after_marker(
        self, text: str, match: re.Match[str]
    ) -> tuple[int, tuple[str, ...]] | None:
        """Return where a marked item starts, and the owners that its marker names.

        None if the word is just a word, as in "we need action on AI: a survey".
        """
        start, end = match.span()
        before = text[max(0, start - 3) : start].rstrip()
        is_capitals = match[0].upper() == text[start:end]
        starts_clause = not before or not before[-1].isalnum() or bool(match["open"])
        if match["short"] and not (is_capitals and starts_clause):
            return None
        if not (starts_clause or is_capitals or text[start].isupper()):
            return None
        rest = text[end : end + MAX_ITEM_LENGTH]
        if after := _AFTER_MARKER.match(fold(rest)):
            is_bracket = after[0] in ")]"
            is_weak = not starts_clause and not is_capitals and ":" not in after[0]
            if (is_bracket and not match["open"]) or is_weak:
                return None
            if match["short"] and not self._is_task(rest[after.end() :].strip()):
                return None
            return end + after.end(), ()
        named = _MARKER_OWNER.match(rest)
        if named and not match["decision"]:
            owners = self._reader.names(named[1] or named[2])
            if owners and (
                not match["short"]
                or named[1]
                or self._is_task(rest[named.end() :].strip())
            ):
                return end + named.end(), owners
        is_set_off = (is_capitals and not text.isupper()) or match["open"]
        if is_set_off and not match["short"] and rest.startswith(" "):
            return end + (3 if rest.startswith(" on ") else 0), ()
        return None

    def _is_task(self, text: str) -> bool:
        """Whether the words after "AI:" are a task and not about the technology."""
        first = fold(text).partition(" ")[0]
        return first in words.VERBS or bool(self._reader.leading_owners(text)[0])

    def _add_listed(self, line: Line) -> None:
        """Add an entry of a list of actions or decisions."""
        if self._section is Section.DECISIONS:
            if not line.is_title:
                self._add_decision(line.text, selected=True)
                self._item = line
            return
        if self._group and _leaves(self._group[0], line):
            self._group = None
        owners = self._reader.names(line.text)
        if owners or line.is_title:
            self._group, self._item = (line, owners), None
            return
        action = self._reader.read(line.text)
        if self._group and not action.owners:
            action = replace(action, owners=self._group[1])
        is_listed = (
            line.is_bullet or action.owners or not _SENTENCE_END.search(line.text)
        )
        is_new = self._section is Section.ACTIONS and bool(is_listed)
        self._add_action(replace(action, selected=is_new), line)
        self._item = line

    def _add_detail(self, line: Line) -> None:
        """Take the owner, date or status from a line beneath an action."""
        if not self._actions or self._section is Section.DECISIONS:
            return
        action, detail = self._actions[-1], self._reader.read(line.text)
        if is_done(line.text) or (detail.is_done and not detail.text):
            self._actions[-1] = replace(action, is_done=True, selected=False)
        elif not detail.text:
            self._actions[-1] = replace(
                action,
                owners=detail.owners or action.owners,
                due=detail.due or action.due,
            )

    def _add_row(self, line: Line) -> None:
        columns = _header(line.cells)
        if len(columns) > 1 or (
            columns and not self._columns and self._section in _LISTS
        ):
            self._columns = columns
            return
        row = {
            name: line.cells[place]
            for name, place in self._columns.items()
            if place < len(line.cells)
        }
        if row.get("decision"):
            self._add_decision(row["decision"])
        is_listed = self._section in {Section.ACTIONS, Section.REVIEW}
        task = row.get("action") or (
            row.get("task") if is_listed or "owner" in row else ""
        )
        if task and not self._reader.names(task):
            owners = self._reader.names(row.get("owner", ""), is_certain=True)
            action = self._reader.read(task, owners)
            number = re.fullmatch(r"A-0*(\d{1,6})", line.cells[0])
            action = replace(
                action,
                due=self._reader.due(row.get("due") or row.get("date", ""))
                or action.due,
                is_done=action.is_done or is_done(row.get("status", "")),
                selected=self._section is not Section.REVIEW,
                number=int(number[1]) if number else action.number,
            )
            self._add_action(action, line)
        elif self._section in _LISTS and not self._columns:
            self._add_listed(
                replace(
                    line, text=" - ".join(c for c in line.cells if c[2:] or c.isalpha())
                )
            )
        else:
            for cell in line.cells:
                self._add_marked(Line(text=cell))

    def _guess(self, line: Line) -> None:
        """Offer sentences such as "we agreed that ..." and "Anna will ...", unselected."""
        for sentence in _SENTENCE_END.split(line.text):
            if self._guesses >= _MOST_GUESSES or sentence[MAX_ITEM_LENGTH:]:
                return
            folded = fold(sentence)
            will = pattern(rf" {words.COMMITS} ").search(folded[:80])
            if will and self._reader.names(sentence[: will.start()]):
                action = self._reader.read(sentence)
                if action.owners:
                    self._guesses += 1
                    self._add_action(replace(action, selected=False), line)
            elif pattern(rf"\b{words.DECIDED}\b").search(folded):
                self._guesses += 1
                self._add_decision(sentence, selected=False)

    def _add_action(self, action: ProposedAction, line: Line) -> None:
        if _says_nothing(action.text) and action.number is None:
            return
        done = action.is_done or line.is_struck or bool(line.checked)
        self._actions.append(
            replace(
                action,
                selected=action.selected and not done,
                is_done=done,
                is_review=self._section is Section.REVIEW,
            )
        )

    def _add_decision(self, text: str, *, selected: bool = True) -> None:
        text = as_sentence(text)
        if not _says_nothing(text):
            self._decisions.append(ProposedDecision(text=text, selected=selected))


def _says_nothing(text: str) -> bool:
    has_words = any(sign.isalpha() for sign in text)
    return not has_words or bool(
        pattern(words.NOTHING).fullmatch(fold(text).strip("()"))
    )


def _leaves(heading: Line, line: Line) -> bool:
    """Whether a line is no longer in the list under somebody's name."""
    return heading.is_bullet and line.indent <= heading.indent


def _header(cells: tuple[str, ...]) -> dict[str, int]:
    """Return the known columns of a table's header by their place."""
    columns: dict[str, int] = {}
    if any(cell[_LONGEST_HEADER:] for cell in cells):
        return columns
    for place, cell in enumerate(cells):
        for name, source in _COLUMNS.items():
            if pattern(rf"{source}(?:\W.{{0,12}})?").fullmatch(fold(cell)):
                columns.setdefault(name, place)
                break
    return columns


def _may_be_same(one: ProposedAction, other: ProposedAction) -> bool:
    """The same task for two people is two actions."""
    if one.number and other.number:
        return one.number == other.number
    names = [
        {word for owner in each.owners for word in fold(owner).lstrip("@").split()}
        for each in (one, other)
    ]
    return not all(names) or bool(names[0] & names[1])


def _merged(first: ProposedAction, again: ProposedAction) -> ProposedAction:
    """Combine two mentions of an action; the marked one gives the text."""
    main, other = (again, first) if again.selected > first.selected else (first, again)
    done = main.is_done or (other.is_done and other is again)
    return replace(
        main,
        owners=main.owners or other.owners,
        due=main.due or other.due,
        number=main.number or other.number,
        is_done=done,
        selected=main.selected and not done,
    )
