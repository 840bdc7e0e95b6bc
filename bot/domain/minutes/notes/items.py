"""Collect the actions and decisions in meeting notes, line by line."""

from collections.abc import Sequence
from dataclasses import replace

from bot.domain.common.folding import fold_aligned
from bot.domain.minutes.notes import (
    list_entries,
    motions,
    prose,
    tables,
    vocabulary,
    vote_words,
)
from bot.domain.minutes.notes.actions import (
    ActionReader,
    is_done,
    is_reported_done,
)
from bot.domain.minutes.notes.agreements import Assembly
from bot.domain.minutes.notes.assignments import (
    with_marker,
)
from bot.domain.minutes.notes.decisions import DecisionCollector
from bot.domain.minutes.notes.duplicates import deduplicate, tell_apart
from bot.domain.minutes.notes.lines import NotesLine
from bot.domain.minutes.notes.markers import (
    before_markers,
    marked_items,
    split_after_markers,
)
from bot.domain.minutes.notes.models import (
    MAX_ITEM_LENGTH,
    MAX_ITEMS,
    STRUCK,
    ProposedAction,
    ProposedDecision,
)
from bot.domain.minutes.notes.numbered_actions import carried_by_number, done_by_number
from bot.domain.minutes.notes.people import after_topic, starts_with_verb
from bot.domain.minutes.notes.prose_tasks import ProseTaskCollector
from bot.domain.minutes.notes.sections import ATTENDANCE, NotesSection
from bot.domain.minutes.notes.statuses import UNCLEAR, may_close, status_of, with_status
from bot.domain.minutes.notes.template.action_lines import read_tasks, with_topic
from bot.domain.minutes.notes.vocabulary import pattern

_LISTS = set(NotesSection) - ATTENDANCE - {NotesSection.OTHER, NotesSection.UNDECIDED}
_ACTION_LISTS = {NotesSection.ACTIONS, NotesSection.REVIEW}
_PUT_TO_VOTE = "^(?:a |the )?motion|resolutions|seconded|^antrag(?=:)"
_VOTED = f"{vote_words.VOTE}|{vote_words.PROPOSAL}|resolved|carried"
_MAX_PARAGRAPH = 2000  # it is read again for each owner beneath it
_MAX_STATUS_WORDS = 3
_NEW_DEADLINE = rf"\b(?:{vocabulary.DUE} ?:?|(?:forward|over) (?:to|until)(?= \d)) "
_OLD_ACTION = rf"{vocabulary.ACTION}\b"


class ItemCollector:
    """Consumes lines in order and collects the items that they mark or imply."""

    def __init__(self, reader: ActionReader, assembly: Assembly | None = None) -> None:
        self._assembly = assembly or Assembly()
        self._reader = reader
        # Items carry their list's number, because duplicates only occur across lists.
        self._actions: list[tuple[int, ProposedAction]] = []
        self._decisions = DecisionCollector(self._assembly, reader.people)
        self._prose_tasks = ProseTaskCollector(reader, self._assembly)
        self._list = 0
        self._section = NotesSection.OTHER
        self._previous = ""
        self._columns: dict[str, int] | None = None
        self._width = 0
        self._has_bullets = False
        self._has_action_table = False
        self._has_remarks = False
        self._follows_commitment = False
        self._has_actions_in_text = False
        # The last action's line, the same if one paragraph has followed it, and
        # the owner subheading currently in effect.
        self._item: NotesLine | None = None
        self._discussed: NotesLine | None = None
        self._subheading: tuple[NotesLine, tuple[str, ...]] | None = None

    @property
    def is_truncated(self) -> bool:
        """Whether there are more items than are kept."""
        total = len(self._actions) + self._prose_tasks.count
        return total > MAX_ITEMS or self._decisions.is_truncated

    @property
    def _is_review(self) -> bool:
        return self._section is NotesSection.REVIEW

    def add(self, section: NotesSection, line: NotesLine | None) -> None:
        """Consume the next line. None stands for a heading that starts a section."""
        if line is None or section is not self._section:
            self._section = section
            self._item = None
            self._discussed = None
            self._subheading = None
            self._list = self._list + 1
            self._has_bullets = False
            self._has_action_table = False
            self._has_remarks = False
            self._decisions.end_list()
        if line is None or not line.cells:
            self._columns = None
        if line is None or line.label or self.is_truncated:
            return
        if pattern(vocabulary.RECAP_BOILERPLATE).fullmatch(fold_aligned(line.text)):
            return
        if self._decisions.awaits_list and self._extends_decision(line):
            return
        self._decisions.move_to(line.agenda_item)
        if line.cells:
            self._add_row(line)
        else:
            self._add_line(line)
        # Several owners may each have a line beneath the same paragraph.
        if self._item is not line or " " in line.text.rpartition(": ")[2]:
            self._previous = line.text[-_MAX_PARAGRAPH:]

    def actions(self) -> tuple[ProposedAction, ...]:
        """Return the actions, without those repeated in a closing summary."""
        guesses = [(0, guess) for guess in self._prose_tasks.guessed()]
        actions = [(n, _as_offered(action)) for n, action in self._actions[:MAX_ITEMS]]
        listed = [action for _, action in actions]
        assigned = [(0, each) for each in self._prose_tasks.assigned(listed)]
        return tell_apart(deduplicate((actions + assigned)[:MAX_ITEMS] + guesses))

    def decisions(self) -> tuple[ProposedDecision, ...]:
        """Return the decisions, each once."""
        return tell_apart(self._decisions.decisions())

    def _extends_decision(self, line: NotesLine) -> bool:
        is_task = line.checked is not None or self._is_commitment(line.text)
        return not (is_task or self._section in _LISTS) and self._decisions.extend_last(
            line
        )

    def _add_line(self, line: NotesLine) -> None:
        item = self._item
        is_nested = item and line.indent > item.indent and line.checked is None
        if self._add_by_number(line):
            self._add_marked(line)
            return
        if self._add_status(line) or self._add_marked(line):
            return
        if self._decisions.add_entry(line) or (item and self._add_detail(line)):
            return
        self._has_remarks = True
        self._untick_if_in_doubt(line)
        is_separate = self._section in _LISTS and self._is_commitment(line.text)
        if is_nested and not is_separate:
            self._guess(line)
        elif self._section in _LISTS and not self._is_formal(line):
            for entry in list_entries.entries_of(
                line, self._section, self._reader.people
            ):
                self._add_list_entry(entry)
        elif self._section not in ATTENDANCE and line.checked is not None:
            self._collect(self._reader.read(line.text), line)
        elif not self._add_commitment(line):
            is_remark = not (line.is_bullet or line.is_title or line.is_short)
            self._discussed = item if is_remark else None
            self._item = None
            self._guess(line)

    def _add_by_number(self, line: NotesLine) -> bool:
        reports = done_by_number(line.text) + carried_by_number(line.text)
        is_unlisted = not reports and self._section not in _LISTS
        if is_unlisted and (report := self._reader.read_report(line.text)):
            reports = [report]
        for action in reports:
            self._collect(action, line)
        return bool(reports)

    def _untick_if_in_doubt(self, line: NotesLine) -> None:
        """Untick the action above a remark such as "Eva said that it was done"."""
        item = self._item
        if not (item and self._actions) or self._section is NotesSection.DECISIONS:
            return
        is_task = starts_with_verb(self._reader.people.leading(line.text)[1])
        is_entry = line.is_bullet or is_task or self._is_commitment(line.text)
        is_beneath = line.indent > item.indent or not (is_entry or line.is_title)
        is_doubtful = may_close(line.text) or self._may_be_status(line)
        if is_beneath and line.agenda_item == item.agenda_item and is_doubtful:
            number, action = self._actions[-1]
            self._actions[-1] = number, with_status(action, UNCLEAR)

    def _may_be_status(self, line: NotesLine) -> bool:
        """Whether a few words stand where the action before had its status."""
        is_brief = line.text.endswith(".") and line.text.count(" ") < _MAX_STATUS_WORDS
        return is_brief and any(
            action.agenda_item == line.agenda_item
            and (action.is_done or action.is_carried_forward)
            for _, action in self._actions[-2:-1]
        )

    def _is_formal(self, line: NotesLine) -> bool:
        """Whether a line in a list is a recital, a motion or a vote, not an entry."""
        text = line.text[:MAX_ITEM_LENGTH]
        if self._is_review:
            return any(map(self._is_business, prose.split_statements(text)))
        if self._section is NotesSection.DECISIONS and (
            motions.is_formality(text) or vocabulary.mentions(_PUT_TO_VOTE, text)
        ):
            return True
        is_recital = vocabulary.mentions(vote_words.RECITAL, text)
        return is_recital or motions.introduces_resolutions(text)

    def _add_commitment(self, line: NotesLine) -> bool:
        """Add "- Anna will ... by 3 March", and the commitments listed after it."""
        is_listed = line.is_bullet and self._is_commitment(line.text)
        actions = read_tasks(line.text, self._reader) if is_listed else []
        self._follows_commitment = bool(actions) and all(map(self._is_firm, actions))
        if self._follows_commitment:
            for action in actions:
                self._collect(action, line)
        return self._follows_commitment

    def _is_firm(self, action: ProposedAction) -> bool:
        """Whether it has a known owner, and a due date or a commitment before it."""
        if not any(map(self._reader.people.is_known, action.owners)):
            return False
        return bool(action.due) or self._follows_commitment

    def _add_marked(self, line: NotesLine) -> bool:
        text = self._with_marker(line.text)
        items = list(marked_items(text, self._previous, self._reader))
        rest = ""
        if items and isinstance(items[-1], ProposedAction):
            text, rest = split_after_markers(text, self._reader, self._is_business)
        if rest:
            items = list(marked_items(text, self._previous, self._reader))
        if items:
            lead = before_markers(text, self._reader)
            if isinstance(items[0], ProposedDecision):
                if motions.introduces_resolutions(line.text[-MAX_ITEM_LENGTH:]):
                    return False
                # The marked words replace the rest of their own sentence.
                is_replaced = not motions.is_formality(items[0].text)
                if lead.rstrip().endswith(".") and not self._assembly.is_formal:
                    self._guess(replace(line, text=lead.rstrip()))
                    lead = ""
                lead = lead.rpartition(". ")[0] if is_replaced else lead
            self._add_prose(lead)
            self._decisions.end_list()
        # A review lists the old actions first; one that follows a remark is new.
        is_old = (
            self._is_review
            and not (self._has_remarks or self._assembly.is_formal)
            and pattern(_OLD_ACTION).match(fold_aligned(line.text))
        )
        closed = {report.number for report in done_by_number(line.text)}
        for item in items:
            if (
                isinstance(item, ProposedAction)
                and item.number in closed
                and not item.owners
            ):
                continue  # "Actions: A-6 done, A-8 done" has been read by its numbers
            self._collect(replace(item, selected=False) if is_old else item, line)
        if rest:
            self._add_prose(rest)
        return bool(items)

    def _with_marker(self, text: str) -> str:
        """Spell out an implied marker. In a list, initials head or end an entry."""
        is_prose = self._section in {NotesSection.OTHER, NotesSection.REVIEW}
        if not is_prose or before_markers(text, self._reader) != text:
            return text
        is_formal = self._assembly.is_formal
        return with_marker(
            text, self._previous, self._reader.people, is_formal=is_formal
        )

    def _is_business(self, sentence: str) -> bool:
        """Whether a sentence is a decision or a vote, and so no part of an action."""
        is_carried = bool(motions.result_of(sentence, has_motion=False))
        is_agreed = self._assembly.agrees(sentence)
        return is_carried or is_agreed or motions.is_resolution(sentence)

    def _add_status(self, line: NotesLine) -> bool:
        """Apply a line such as "Action completed" to the action above it."""
        status = status_of(line.text)
        is_bare = fold_aligned(line.text).rstrip(".").endswith(status)
        item = self._item or (self._discussed if is_bare else None)
        is_list = self._section is NotesSection.DECISIONS
        if not (status and item and self._actions) or line.level or is_list:
            return False
        # "Completed:" heads a list, and "Done: Anna to pay" is an entry of its own.
        is_heading = line.has_children or line.text.endswith(":")
        # "Carried forward" alone does not ask someone called Carried to forward it.
        has_more = fold_aligned(line.text).rstrip(".") != status
        is_entry = has_more and self._reader.read(line.text).owners
        if line.indent <= item.indent and (is_heading or is_entry):
            return False
        number, action = self._actions[-1]
        changed = with_status(action, status)
        changed = replace(changed, remark=line.text)
        if changed == action and not is_bare and status != UNCLEAR:
            return False  # "Open to all: plan the fair"
        if deadline := pattern(_NEW_DEADLINE).search(fold_aligned(line.text)):
            due = self._reader.due(line.text[deadline.end() :].rstrip("."))
            changed = replace(changed, due=due, due_text="") if due else changed
        self._actions[-1] = number, changed
        # A new task may follow the status, with or without a marker.
        is_marked = before_markers(line.text, self._reader) and self._add_marked(line)
        if changed.is_done and not is_marked:
            topic = prose.only_noun(action.text, self._reader.people)
            for sentence in prose.split_statements(line.text)[1:]:
                self._prose_tasks.add_assigned(
                    sentence, line, topic, is_review=self._is_review
                )
        return True

    def _add_detail(self, line: NotesLine) -> bool:
        """Apply an owner, date or status on this line to the previous action."""
        if not self._actions or line.level or line.text[MAX_ITEM_LENGTH:]:
            return False
        number, action = self._actions[-1]
        is_nested = self._item is not None and line.indent > self._item.indent
        if is_nested and self._is_review and is_reported_done(line.text):
            action = replace(action, is_done=True)
        elif ":" in line.text and not (detail := self._reader.read(line.text)).text:
            action = replace(
                action,
                owners=detail.owners or action.owners,
                due=detail.due or action.due,
                due_text=detail.due_text or action.due_text,
                remark=detail.remark or action.remark,
                is_done=action.is_done or detail.is_done,
                selected=action.selected and not _is_closing_update(line.text),
            )
        else:
            return False
        self._actions[-1] = number, action
        return True

    def _add_list_entry(self, line: NotesLine) -> None:
        """Add an entry of a list of actions or decisions."""
        if self._subheading and list_entries.ends_subheading(self._subheading[0], line):
            self._subheading = None
        section = self._section
        owners = list_entries.subheading_owners(line, section, self._reader.people)
        if owners is not None:
            self._subheading = (line, owners)
            self._item = None
            return
        read = (
            self._reader.read_all if self._is_review else self._prose_tasks.read_entry
        )
        actions = read(line.text)
        action = actions[0]
        is_task = bool(action.owners) or starts_with_verb(line.text)
        if self._subheading and not action.owners and (line.is_bullet or is_task):
            action = replace(action, owners=self._subheading[1])
        is_prose = self._has_bullets and not line.is_bullet
        self._has_bullets |= line.is_bullet
        if section is NotesSection.LIKELY_ACTIONS:
            is_prose = not starts_with_verb(action.text) and not any(
                map(self._reader.people.is_known, action.owners)
            )
        is_owned = section in _ACTION_LISTS and action.owners
        is_report = section is NotesSection.ACTIONS and list_entries.is_report(
            actions, line, self._reader.people, is_casual=self._assembly.may_be_casual
        )
        is_ongoing = is_report and prose.reports_ongoing_work(line.text)
        if (is_report and not is_ongoing) or (is_prose and not is_owned):
            self._guess(line)
        elif section is NotesSection.DECISIONS or (
            section is NotesSection.MIXED and not is_task
        ):
            self._collect(list_entries.as_decision(line), line)
            self._item = line
        else:
            entries = actions if actions[1:] else [action]
            self._add_listed_actions(entries, line, is_ongoing=is_ongoing)

    def _add_listed_actions(
        self, actions: Sequence[ProposedAction], line: NotesLine, *, is_ongoing: bool
    ) -> None:
        """Add the actions of an entry, ticked if it clearly sets new work."""
        people = self._reader.people
        action, *others = actions
        is_task = bool(action.owners) or starts_with_verb(line.text)
        is_remark = line.text.endswith("?") or prose.reports_progress(line.text)
        is_listed = line.is_bullet or starts_with_verb(after_topic(line.text))
        is_item = is_task or (is_listed and not is_remark)
        if action.owners and prose.is_announcement(line.text):
            is_item = False
        is_old = self._is_review and not (
            self._reader.is_ahead(action) and prose.find_assignment(line.text, people)
        )
        is_casual = self._assembly.may_be_casual
        is_doubtful = (
            is_casual
            and not (others or self._is_review or line.checked is not None)
            and list_entries.may_be_report(action, line.text, people)
        )
        is_new = is_item and not (is_old or is_ongoing or is_doubtful)
        if self._subheading and is_done(self._subheading[0].text) and not others:
            actions = [replace(action, is_done=True)]  # under "Completed"
        for entry in actions:
            offered = replace(
                entry, selected=is_new, is_suggestion=entry.is_suggestion or is_doubtful
            )
            self._collect(with_topic(offered, line.topic), line)
        if self._is_review and is_casual:
            self._add_prose(list_entries.decisions_in_report(line.text))

    def _add_row(self, line: NotesLine) -> None:
        if self._starts_table(line):
            self._columns = None
        if tally := motions.tally_in_table(self._previous, line.cells):
            self._add_prose(tally)
            return
        self._width = len(line.cells)
        columns = tables.read_header(line.cells)
        if len(columns) > 1 or (columns and self._columns is None):
            self._columns = columns
            self._has_action_table |= bool(columns.keys() & {"action", "owner"})
            return
        self._columns = self._columns or {}
        # A heading "Actions" is about the table of actions, not the ones after it.
        is_other = self._has_action_table and not (
            self._columns.keys() & {"action", "owner", "task"}
        )
        section = NotesSection.OTHER if is_other else self._section
        items = list(tables.row_items(line.cells, self._columns, section, self._reader))
        if section in _LISTS and not self._columns:
            text = tables.as_list_item(line.cells)
            self._add_line(NotesLine(text=text, is_bullet=True))
            return
        if not items:
            self._add_cells(line)
        elif "owner" not in self._columns:  # the row has the minutes, too
            count = len(self._actions)
            self._add_cells(
                replace(line, cells=tables.narrative(line.cells, self._columns))
            )
            if self._actions[count:]:  # the column only repeats their owners
                items = [item for item in items if isinstance(item, ProposedDecision)]
        # A table with owners may sum up the actions in the text before it.
        is_summary = "owner" in self._columns and self._has_actions_in_text
        row = replace(line, agenda_item="") if is_summary else line
        for item in items:
            is_old = self._is_review and isinstance(item, ProposedAction)
            self._collect(replace(item, selected=item.selected and not is_old), row)

    def _add_cells(self, row: NotesLine) -> None:
        """Read minutes that are laid out as a table, paragraph by paragraph."""
        self._item = None
        for cell in filter(None, row.cells):
            for text in cell.split("; "):
                line = NotesLine(text=text, agenda_item=row.agenda_item)
                self._add_by_number(line)
                is_read = self._add_status(line) or self._add_marked(line)
                if not (is_read or self._decisions.add_entry(line)):
                    self._guess(line)
                self._previous = text or self._previous

    def _starts_table(self, line: NotesLine) -> bool:
        """Whether a row belongs to a new table, directly after the current one."""
        if not self._columns:
            return False
        is_other_width = len(line.cells) != self._width
        if line.follows_blank:
            return is_other_width or not tables.continues_table(
                line.cells, self._columns, self._reader
            )
        return is_other_width and line.cells[0].endswith(":")

    def _guess(self, line: NotesLine) -> None:
        """Offer sentences like "we agreed that ..." and "Anna will ..."."""
        is_heading = (
            line.level and line.is_short and not motions.is_formality(line.text)
        )
        if is_heading and self._assembly.agrees(line.text):  # "Payments approved"
            return
        self._prose_tasks.add_paragraph(line, self._previous, is_review=self._is_review)
        # "Anna agreed to ask" is no decision, unless the meeting voted on it.
        has_vote = vocabulary.mentions(_VOTED, line.text)
        others = (
            sentence
            for sentence in prose.split_statements(line.text)
            if has_vote or not self._prose_tasks.only_sets_task(sentence)
        )
        self._add_prose(" ".join(others))

    def _add_prose(self, text: str) -> None:
        if self._section is not NotesSection.UNDECIDED:
            self._decisions.add_prose(text, is_review=self._is_review)

    def _is_commitment(self, sentence: str) -> bool:
        people = self._reader.people
        return prose.is_commitment(people.with_author(sentence), people)

    def _collect(
        self, item: ProposedAction | ProposedDecision, line: NotesLine
    ) -> None:
        self._item = None
        self._discussed = None
        has_words = any(char.isalpha() for char in item.text)
        is_empty = not has_words or pattern(vocabulary.NOTHING).fullmatch(
            fold_aligned(item.text)
        )
        if isinstance(item, ProposedDecision):
            if not is_empty:
                self._decisions.add_marked(item, self._list)
                if item.selected:
                    self._prose_tasks.add_from_decision(item.text, line)
        elif not is_empty or item.number:
            done = item.is_done or bool(line.checked)
            if line.is_struck and line.cells and not done:  # done, or dropped?
                item = replace(item, remark=STRUCK, is_open=False)
            elif line.is_struck:
                done = True
            is_report = self._is_review or (
                item.text.startswith("The ") and not item.owners
            )
            done = done or (is_report and is_reported_done(item.text))
            item = replace(
                item,
                agenda_item=line.agenda_item,
                is_done=done,
                is_review=self._is_review,
            )
            self._actions.append((self._list, item))
            self._has_actions_in_text |= not line.cells
            self._item = line


def _as_offered(action: ProposedAction) -> ProposedAction:
    """Tick an action that is carried forward, and untick one that is closed."""
    is_wanted = action.selected or action.is_carried_forward
    return replace(action, selected=is_wanted and not action.is_done)


def _is_closing_update(text: str) -> bool:
    """Whether a line is like "Update: Eva said that it had been done"."""
    return vocabulary.mentions(f"^{vocabulary.STATUS}", text) and may_close(text)
