"""The minutes as a PDF in the group's design, ending with the table of actions."""

import html
import json
import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import reduce

from bot.domain.actions.numbers import format_numbers
from bot.domain.common.errors import UnavailableError
from bot.domain.meetings import Meeting
from bot.domain.minutes import MinutesSource, lists
from bot.domain.minutes.corrections import imports_in_force
from bot.domain.minutes.documents import GroupDesign
from bot.domain.minutes.edits import attendance_of, marked_records, notes_section
from bot.domain.minutes.lists import Entry, read_entries
from bot.domain.minutes.models import NO_OWNER, ActionRow
from bot.domain.minutes.notes.template import places
from bot.domain.minutes.text import join
from bot.domain.recommendations.log_entries import AdoptionEntry
from bot.domain.whitepaper.editions import PublicationKind
from templates.common.files import OutgoingFile
from templates.common.text import markdown_inline
from templates.common.words import long_date
from templates.minutes import document
from templates.minutes.action_table import final_table, without_tables
from templates.minutes.own_notes import with_layout
from templates.whitepaper.documents import pdf
from templates.whitepaper.documents.pages import DESIGN
from templates.whitepaper.documents.word_export import word

_EMPTY_SECTION = re.compile(
    r"(?m)^## (?:Agenda|Decisions|Actions|Comp.+|Later additions)\n+(?=## |\Z)"
)
# A heading that had nothing but a table of actions, unless it is an agenda item.
_ONLY_REFERENCE = re.compile(
    rf"(?m)^#+ (?!Item |\d).*\n\n\*{re.escape(places.SEE_ACTIONS)}\*\n*(?=#|\Z)"
)
_MARK = re.compile(r"\(recorded as (?=[AD]-\d)")
_AFTER_OWNER = re.compile(r", due |, since |(?:^|; )marked as done")
_MARK_WITH_REMARK = re.compile(r"(?i)^(?:x|yes|✓|apologies)\W*\((.+)\)$")
_AGENDA = re.compile(r"(?m)^## Agenda\n\n((?:- .+\n)+)")
_ATTENDANCE = re.compile(
    rf"(?s)\A### (?:{places.ATTENDANCE}|Present)\n\n(.*?)(?=\n### |\Z)"
)
_NAMES_ATTENDEES = re.compile(r"(?m)^(?:### By name|Also present: |Guests: )")
_STRUCK = re.compile(r"&#126;&#126;(\S[^|\n]{0,2000}?)&#126;&#126;")
_ONLY_APOLOGIES = re.compile(r"(?<=\n## )Present(?=\n\nApologies: )")
_LINE_END = re.compile(
    r"(?m)\. (?=[A-Z\[]|&#91;)|(?<=[?!]) (?=[A-Z])| \||\s*(?:<br ?/?>|\\)?$"
)


def pdf_file(record: MinutesSource, design: GroupDesign) -> OutgoingFile:
    """Return the minutes as a PDF, or as a web page if none can be made."""
    page = document.files(record, language=design.language)[1]
    text = _STRUCK.sub(r"(struck out: \1)", _printed_text(record, design))
    with suppress(UnavailableError):
        return OutgoingFile(
            name=f"{page.name.removesuffix('.html')}.pdf",
            title=f"Minutes of {record.meeting.ref}",
            content=pdf.render_pdf(
                text, pictures=design.pictures, is_flowing=True
            ).content,
            source=document.source_of(record.meeting, text),
        )
    return page


def all_files(record: MinutesSource, design: GroupDesign) -> list[OutgoingFile]:
    """Return the minutes in every format. Next month's can start from the Word file."""
    text, page = document.files(record, language=design.language)
    files = list(dict.fromkeys([text, page, pdf_file(record, design)]))
    if word.is_available():
        printed = _printed_text(record, design)
        files.append(
            OutgoingFile(
                name=f"{text.name.removesuffix('.md')}.docx",
                title=f"Minutes of {record.meeting.ref} (Word)",
                content=word.render_docx(printed, pictures=design.pictures).content,
                source=document.source_of(record.meeting, printed),
            )
        )
    return files


def _printed_text(record: MinutesSource, design: GroupDesign) -> str:
    state = places.UNAPPROVED
    if record.approval:
        state = f"Approved on {long_date(record.approval.approved_on)}"
    text = for_reading(record)
    return in_design(text, record.meeting, design, state)


def in_design(text: str, meeting: Meeting, design: GroupDesign, state: str = "") -> str:
    """Give Markdown the front matter and title block of a short publication."""
    title = f"Minutes of {meeting.ref}: {meeting.title}"
    metadata = {
        "title": title,
        "group": design.group,
        "date": meeting.starts_local.date().isoformat(),
        "language": design.language,
        "accent": design.accent,
        "design": DESIGN,
        "layout": PublicationKind.POSITION,
    }
    lines = "".join(f"{key}: {json.dumps(value)}\n" for key, value in metadata.items())
    if not text.startswith("# "):
        text = f"# {markdown_inline(title)}\n\n## Notes\n\n{text}"
    heading, _, rest = text.partition("\n")
    head, separator, body = rest.partition("\n## ")
    logos = (f"![Logo]({picture.name})" for picture in design.pictures)
    parts = (f"{heading} {{#title-page}}", head, state, *logos, separator + body)
    return f"---\n{lines}---\n\n" + "\n\n".join(parts)


def for_reading(record: MinutesSource) -> str:
    """Return minutes that end with one table of actions, and the next meeting's day."""
    body = document.marked_text(record)
    if record.action_table is None or lists.is_rewritten(body):
        return printable(body)
    text, typed = without_tables(_without_entries(body, record.action_table))
    if notes := notes_section(text):
        head, _, tail = text.rpartition(notes)
        text = head + reduce(_with_action_number, record.action_table, notes) + tail
    day = record.meeting.starts_local.date()
    entries = read_entries(body)
    rows = [_with_listed_owner(row, entries) for row in record.action_table]
    printed = with_layout(printable(text), record.meeting, record.next_meeting)
    printed = _without_named_guests(printed, record)
    parts = [
        _ONLY_REFERENCE.sub("", _ONLY_APOLOGIES.sub(places.ATTENDANCE, printed)),
        final_table(rows, typed, day),
        *_approvals(record, text),
    ]
    if record.next_meeting:
        parts.append(places.NEXT_MEETING.format(long_date(record.next_meeting)))
    return join(parts)


def _approvals(record: MinutesSource, text: str) -> list[str]:
    """State the approvals of earlier minutes that the text doesn't name."""
    refs = set[str]()
    for each in reversed(imports_in_force(record.versions)):
        refs.update(ref for ref in each.approved if ref.startswith("M"))
        refs.difference_update(approval.ref for approval in each.unapproved)
    unnamed = (ref for ref in refs if not re.search(rf"(?i)minutes of {ref}\b", text))
    return [places.APPROVED_MINUTES.format(ref) for ref in sorted(unnamed)]


def _without_named_guests(text: str, record: MinutesSource) -> str:
    """Count only the invited guests whom the attendance doesn't name."""
    named = set[str]()
    for each in imports_in_force(record.versions):
        if each.has_text and each.attendance_read:
            # Notes without a list of attendees repeat what was recorded before.
            before = each.attendance_before.external_present
            named |= set(each.attendance_read.external_present).difference(before)
    guests = set(record.meeting.attendance.external_present)
    if not (guests & named and _NAMES_ATTENDEES.search(text)):
        return text
    others = len(guests - named)
    rest = f"Other invited guests: {others}.\n" if others else ""
    return text.replace(f"\nInvited guests: {len(guests)}.\n", f"\n{rest}", 1)


def _is_listed_guest(name: str, attendance: str) -> bool:
    """Whether a guest is listed already, with or without their organisation."""
    person = re.escape(re.split(r", | \(", name)[0])
    return bool(re.search(rf"(?m)^Guests: (?:.*, )?{person}(?:[,.]| \()", attendance))


def _with_listed_owner(row: ActionRow, entries: Mapping[str, Entry]) -> ActionRow:
    """Keep the organisation of an owner who has since been erased."""
    entry = entries.get(f"A-{row.numbers[0]}")
    details = entry.details if entry else row.earlier_details
    if not details or NO_OWNER in details:
        return row
    listed = _AFTER_OWNER.split(details)[0]
    before, now = (set(re.split(", | and ", each)) for each in (listed, row.owner))
    has_lost_one = now < before and not row.numbers[1:]
    return replace(row, owner=listed) if has_lost_one or not row.owner else row


def _with_remarks(attendance: str, remarks: str) -> str:
    """Put each remark after its cluster, and any other lines below the list."""
    others = []
    visitors = []
    known = {"", *attendance.split("\n")}
    for paragraph in remarks.split("\n\n"):
        line = "\n".join(each for each in paragraph.split("\n") if each not in known)
        name, _, remark = line.strip().partition(": ")
        listed = re.search(rf"(?m)(?:^- |: |, ){re.escape(name)}(?=[,.]|$)", attendance)
        if listed and remark in {"present", "apologies"}:
            continue
        if remark == "present" and _is_listed_guest(name, attendance):
            continue
        if listed and remark and "\n" not in remark:
            words = _MARK_WITH_REMARK.sub(r"\1", remark)
            attendance = (
                f"{attendance[: listed.end()]} ({words}){attendance[listed.end() :]}"
            )
        elif remark == "present":
            visitors.append(name)
        else:
            others.append(line)
    if visitors:
        others.insert(0, f"Also present: {'; '.join(visitors)}.")
    return f"\n{join([attendance, *others])}\n"


def _without_entries(body: str, rows: Sequence[ActionRow]) -> str:
    refs = {f"A-{number}" for row in rows for number in row.numbers}
    entries = {e.line for ref, e in read_entries(body).items() if ref in refs}
    text = "\n".join(line for line in body.split("\n") if line.strip() not in entries)
    return _EMPTY_SECTION.sub("", f"{text}\n").rstrip()


def printable(body: str) -> str:
    """Return minutes whose lists leave out the decisions that the notes state."""
    notes = notes_section(body)
    head, separator, tail = body.partition(f"## Notes\n\n{notes}")
    if not (notes and separator):
        return _MARK.sub("(", document.without_adopted(body))
    decisions = (e for ref, e in read_entries(head).items() if ref.startswith("D"))
    for entry in decisions:
        if numbered := _with_number(notes, entry) or _under_its_item(notes, entry):
            notes = numbered
            head = head.replace(f"{entry.line}\n", "")
    agenda = _AGENDA.search(head)
    if agenda and all(line[2:] in notes for line in agenda[1].splitlines()):
        head = head.replace(agenda[0], "")
    if (remarks := _ATTENDANCE.match(notes)) and "\n## Present\n" in head:
        attendance = attendance_of(head)
        head = head.replace(attendance, _with_remarks(attendance, remarks[1]), 1)
        notes = notes[remarks.end() :].strip()
    if not notes or notes.startswith("### "):  # they have headings of their own
        notes = re.sub(r"(?m)^#(?=##)", "", notes)
    else:
        notes = f"## Notes\n\n{notes}"
    head = document.without_adopted(_EMPTY_SECTION.sub("", head))
    return head + _MARK.sub("(", notes + tail)


def _under_its_item(notes: str, entry: Entry) -> str | None:
    """Number an entry such as "Approved (Budget)" under the heading that it names."""
    wording, _, item = entry.markdown.removesuffix(")").rpartition(" (")
    for section in notes.split("\n#") if wording else ():
        if section.partition("\n")[0].endswith(item):
            numbered = _with_number(section, entry._replace(markdown=wording))
            return numbered and notes.replace(section, numbered, 1)
    return None


def _with_number(notes: str, entry: Entry) -> str | None:
    """Add a decision's number and details where the notes have it, if in one place."""
    ref = entry.line.split("**")[1]
    adoption = AdoptionEntry.match(entry.text)
    wording = f"| Recommendation R-{adoption.number} " if adoption else entry.text
    found = _lines_with(notes, wording)
    if len(found) != 1 or not entry.line.endswith(")") or ref in marked_records(notes):
        return None
    facts = [] if entry.details == "adopted" else [entry.details]
    return notes.replace(found[0], _tagged(found[0], entry.markdown, [ref, *facts]), 1)


def _with_action_number(notes: str, row: ActionRow) -> str:
    """Add an action's number to its line, with anything that was saved differently."""
    if not row.written:
        return notes
    facts = [format_numbers(row.numbers)]
    if "owners" in row.amended:
        facts.append(f"reassigned to {row.owner}")
    if "due" in row.amended and row.due:
        facts.append(f"now due {long_date(row.due)}")
    wording = min(row.written)
    found = _lines_with(notes, wording) or _lines_with(notes, wording.split(" (")[0])
    if not found:  # "Draft it" was written as "Jo drafts it"
        wording = wording.replace(" ", "s ", 1)
        found = _lines_with(notes, wording)
    if found[1:] and row.due:
        found = [line for line in found if f" {row.due:%-d %B}" in line]
    if len(found) != 1 or f"A-{row.numbers[0]}" in found[0]:
        return notes
    return notes.replace(
        found[0], _tagged(found[0], markdown_inline(wording), facts), 1
    )


def _lines_with(notes: str, wording: str) -> list[str]:
    """Return the lines with some words, preferring marked ones and list items."""
    lines = [
        line
        for line in notes.split("\n")
        if wording.lower() in html.unescape(line).lower()
    ]
    marked = [line for line in lines if re.match(r"(?i)\W*(?:decision|action)\W", line)]
    return marked or [line for line in lines if line.startswith(("|", "- "))] or lines


def _tagged(line: str, wording: str, facts: Sequence[str]) -> str:
    """Add facts in brackets to the sentence or cell that has a wording."""
    start = line.lower().find(wording.lower())
    start = start + len(wording) if start >= 0 else len(line.rstrip(" |"))
    end = next(_LINE_END.finditer(line, start)).start()
    return f"{line[:end]} ({markdown_inline(', '.join(facts))}){line[end:]}"
