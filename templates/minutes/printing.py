"""The minutes as a PDF in the group's design, with each decision and action once."""

import html
import json
import re
from contextlib import suppress
from datetime import date

from bot.domain.common.errors import UnavailableError
from bot.domain.group.owners import means_everyone
from bot.domain.meetings import Meeting
from bot.domain.minutes import MinutesSource
from bot.domain.minutes.documents import GroupDesign
from bot.domain.minutes.edits import marked_records, notes_section
from bot.domain.minutes.lists import Entry, read_entries
from bot.domain.minutes.models import NO_OWNER
from bot.domain.minutes.notes.actions import read_due
from bot.domain.minutes.notes.template import places
from bot.domain.minutes.notes.vocabulary import DONE, mentions
from bot.domain.recommendations.log_entries import AdoptionEntry
from bot.domain.whitepaper.editions import PublicationKind
from templates.common.files import OutgoingFile
from templates.common.text import markdown_inline
from templates.common.words import long_date
from templates.minutes import document
from templates.whitepaper.documents import pdf
from templates.whitepaper.documents.pages import DESIGN
from templates.whitepaper.documents.word_export import word

_EMPTY_SECTION = re.compile(r"(?m)^## (?:Agenda|Decisions|Actions|Comp.+)\n+(?=## |\Z)")
_EMPTY_ITEM = re.compile(r"(?m)^## Item \d.*$(?=\n+## |\Z)")
_AGENDA = re.compile(r"(?m)^## Agenda\n\n((?:- .+\n)+)")
_ATTENDANCE = re.compile(
    rf"(?s)\A### (?:{places.ATTENDANCE}|Present)\n\n(.*?)(?=\n### |\Z)"
)
_ACTIONS_HEADER = " | ".join(places.ACTION_COLUMNS)
_ACTION_TABLE = re.compile(rf"{re.escape(_ACTIONS_HEADER)}.*(?:\n\|.*)+")
_NEW_ROW = re.compile(
    r"\|  \| (?P<text>[^|]+) \| (?P<who>[^|]*) "
    r"\| (?P<due>[^|]*) \| (?P<status>[^|]*) \|"
)
# A saved date has its year, and can be read on any later day.
_LATE_DAY = date(2100, 1, 1)
_STRUCK = re.compile(r"&#126;&#126;(\S[^|\n]{0,2000}?)&#126;&#126;")
_LINE_END = re.compile(r"(?m)\. (?=[A-Z])| \||\s*(?:<br ?/?>|\\)?$")


def pdf_file(record: MinutesSource, design: GroupDesign) -> OutgoingFile:
    """Return the minutes as a PDF, or as a web page if none can be made."""
    page = document.files(record, language=design.language)[1]
    text = _STRUCK.sub(r"(struck out: \1)", _printed_text(record, design))
    with suppress(UnavailableError):
        return OutgoingFile(
            name=f"{page.name.removesuffix('.html')}.pdf",
            title=f"Minutes of {record.meeting.ref}",
            content=pdf.render_pdf(text, pictures=design.pictures).content,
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
            )
        )
    return files


def _printed_text(record: MinutesSource, design: GroupDesign) -> str:
    state = places.UNAPPROVED
    if record.approval:
        state = f"Approved on {long_date(record.approval.approved_on)}"
    text = printable(document.marked_text(record))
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


def printable(body: str) -> str:
    """Return minutes whose lists leave out what the notes say in the same words."""
    notes = notes_section(body)
    head, separator, tail = body.partition(f"## Notes\n\n{notes}")
    if not (notes and separator):
        return document.without_adopted(body)
    for entry in read_entries(head).values():
        if numbered := _with_number(notes, entry) or _under_its_item(notes, entry):
            notes = numbered
            head = head.replace(f"{entry.line}\n", "")
    agenda = _AGENDA.search(head)
    if agenda and all(line[2:] in notes for line in agenda[1].splitlines()):
        head = head.replace(agenda[0], "")
    if (remarks := _ATTENDANCE.match(notes)) and "\n## Present\n" in head:
        end = head.find("\n## ", head.index("\n## Present\n") + 1)
        listed = set(head.split("\n")) - {""}
        added = "\n".join(each for each in remarks[1].split("\n") if each not in listed)
        head = f"{head[:end]}\n{added}\n{head[end:]}"
        notes = notes[remarks.end() :].strip()
    if not notes or notes.startswith("### "):  # they have headings of their own
        notes = re.sub(r"(?m)^#(?=##)", "", notes)
    else:
        notes = f"## Notes\n\n{notes}"
    if "**Action:**" in notes and "## Item " in notes:
        notes = _ACTION_TABLE.sub(rf"\g<0>\n\n*{places.FURTHER_ACTIONS}*", notes)
    notes = _EMPTY_ITEM.sub(rf"\g<0>\n\n*{places.NOTHING_RECORDED}*", notes)
    return document.without_adopted(_EMPTY_SECTION.sub("", head)) + notes + tail


def _under_its_item(notes: str, entry: Entry) -> str | None:
    """Number an entry such as "Approved (Budget)" under the heading that it names."""
    wording, _, item = entry.markdown.removesuffix(")").rpartition(" (")
    for section in notes.split("\n#") if wording else ():
        if section.partition("\n")[0].endswith(item):
            numbered = _with_number(section, entry._replace(markdown=wording))
            return numbered and notes.replace(section, numbered, 1)
    return None


def _with_number(notes: str, entry: Entry) -> str | None:
    """Add an entry's number and details where the notes have it, if in one place."""
    ref = entry.line.split("**")[1]
    if ref.partition(" ")[0].rstrip(",") in marked_records(notes):
        return None
    adoption = AdoptionEntry.match(entry.text)
    wording = f"| Recommendation R-{adoption.number} " if adoption else entry.text
    lines = [
        line
        for line in notes.split("\n")
        if wording.lower() in html.unescape(line).lower()
    ]
    if "marked as done" in entry.details:
        return (
            notes
            if any("✓" in line or mentions(DONE, line) for line in lines)
            else None
        )
    marked = [line for line in lines if re.match(r"(?i)\W*(?:decision|action)\W", line)]
    found = marked or [line for line in lines if line.startswith(("|", "- "))] or lines
    if found[1:] and (day := re.search(r", due (\d+ \w+)", entry.details)):
        found = [line for line in found if f" {day[1]}" in line]
    if len(found) != 1 or not entry.line.endswith(")"):
        return None
    line = found[0]
    if _ACTIONS_HEADER in notes and (row := _NEW_ROW.fullmatch(line)):
        owner, _, due = map(markdown_inline, entry.details.partition(", due "))
        is_named = NO_OWNER in owner or owner in row["who"] or means_everyone(owner)
        who = row["who"] if is_named else f"{row['who']} ({owner})"
        cells = ref, row["text"], who, _due_cell(row["due"], due), row["status"]
        return notes.replace(line, f"| {' | '.join(cells)} |", 1)
    facts = [
        markdown_inline(fact)
        for fact in re.split(r", (?=due )", entry.details)
        if fact not in {"adopted", f"*{NO_OWNER}*"}
        and re.sub(r"^due | \d{4}$", "", fact) not in html.unescape(line)
    ]
    start = line.lower().find(entry.markdown.lower())
    start = start + len(entry.markdown) if start >= 0 else len(line.rstrip(" |"))
    end = next(_LINE_END.finditer(line, start)).start()
    tag = ", ".join([f"recorded as **{ref}**", *facts])
    return notes.replace(line, f"{line[:end]} ({tag}){line[end:]}", 1)


def _due_cell(written: str, saved: str) -> str:
    """Return a new row's saved date, after the cell's words if they say more."""
    if not saved:
        return written
    day = read_due(saved, _LATE_DAY)
    is_same = not written or (day and read_due(html.unescape(written), day) == day)
    return saved if is_same else f"{written} (recorded as {saved})"
