"""Keeps notes from before an erasure from bringing the name back."""

import html
import re
from collections.abc import Iterator, Sequence
from datetime import UTC, date, datetime, time, timedelta

from bot.domain.common.personal_data.person_names import PARTICLES, NameForm, form_of
from bot.domain.common.personal_data.privacy import (
    REDACTED,
    PersonIdentifiers,
    namesakes_of,
    redact_words,
)
from bot.domain.minutes.drafts import MAX_NOTES
from bot.domain.minutes.notes.template.places import prepared_at
from bot.paper_import.erased_names import find_erased
from bot.sandbox import run
from bot.services.group import owners
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UnitOfWork
from storage.actions import records as action_rows
from storage.common import audit
from storage.group import fingerprints
from storage.meetings import records as meeting_rows
from storage.minutes import records as minutes_rows

# A shorter line, such as "Present: […]", fits anyone.
_MIN_WORDS = 3
# Words on two lines, or a list such as "Karin Berg, Anna".
_TWO_PEOPLE = re.compile(r"\n| \w+,")
# Notes may be started from the invitation, or from last month's.
_PREPARATION = timedelta(days=31)
CHECK_FOR_NAME = (
    "Someone's data has been deleted since these notes may have been started, so "
    "please check them for that person's first name or surname."
)


def redact(work: UnitOfWork, text: str, names: SlackNames, *, is_old: bool) -> str:
    """Remove the erased names that a text has where a record has a gap.

    If it ``is_old``, so that it may predate an erasure, they are removed anywhere.
    """
    erased = fingerprints.for_draft(work.session, work.sig.id)
    if not (erased.values and text):
        return text
    bodies = minutes_rows.bodies_with(
        work.session, work.sig.id, "" if is_old else REDACTED
    )
    stored = html.unescape("\n".join([*_titles(work), *bodies]))
    lines = [line for line in dict.fromkeys(stored.split("\n")) if REDACTED in line]
    gaps = "\n\n".join(lines)[:MAX_NOTES]
    fillings = run(find_erased, gaps, text[:MAX_NOTES], erased).gaps.values()
    in_gaps = {words for words in fillings if not _TWO_PEOPLE.search(words)}
    found = [name for name in in_gaps if erased.fits(name)]
    if is_old:
        # Words that the erasure has left in the records fit only by chance.
        fitting = run(erased.names_in, text[:MAX_NOTES])
        found += [name for name in fitting if not _has_words(stored, name)]
    # Someone who has joined again, or a namesake, stays.
    members = [m.person.display_name for m in owners.named_members(work, names)]
    gone = [name for name in found if _best_form(name, members) < NameForm.FULL]
    people = PersonIdentifiers(names=gone, namesakes=namesakes_of(gone, members))
    text = people.redact(text)
    short_forms = [
        words
        for words in filter(_is_more_than_one_name, in_gaps)
        if is_old and not _best_form(words, members) and _fills_gap(words, text, lines)
    ]
    return redact_words(text, short_forms, members)


def _is_more_than_one_name(words: str) -> bool:
    """Whether it is an address, or more than a first name or surname alone."""
    return "@" in words or len(set(words.lower().split()) - PARTICLES) > 1


def may_predate_erasure(work: UnitOfWork, text: str, held_on: date) -> bool:
    """Whether someone has been erased since these notes can have been started."""
    started = datetime.combine(held_on, time(), UTC) - _PREPARATION
    since = min(prepared_at(text) or started, started)
    return audit.has_event_since(work.session, work.sig.id, "erased", since)


def is_newer_template(work: UnitOfWork, text: str) -> bool:
    """Whether a text is a template that was prepared after the last erasure."""
    since = prepared_at(text)
    scope = work.session, work.sig.id
    return since is not None and not audit.has_event_since(*scope, "erased", since)


def redact_file_name(work: UnitOfWork, name: str, names: SlackNames) -> str:
    """Remove erased names from a file's name, where hyphens may stand for spaces."""
    name = redact(work, name, names, is_old=True)
    joined = name.replace("-", "_")
    redacted = redact(work, joined, names, is_old=True)
    return name if redacted == joined else redacted


def _titles(work: UnitOfWork) -> Iterator[str]:
    """Yield the names and titles that a template repeats."""
    yield work.sig.name
    yield from (cluster.name for cluster in work.clusters())
    for action in action_rows.all_actions(work.session, work.sig.id):
        yield action.title
    for meeting in meeting_rows.all_meetings(work.session, work.sig.id):
        yield meeting.title
        yield from (item.title for item in meeting.agenda)


def _has_words(text: str, words: str) -> bool:
    return bool(re.search(rf"\b{re.escape(words)}\b", text))


def _best_form(written: str, names: Sequence[str]) -> int:
    return max((form_of(written, name) or 0 for name in names), default=0)


def _fills_gap(words: str, text: str, lines: Sequence[str]) -> bool:
    """Whether the text has a whole stored line, with these words in its gap."""
    before = html.unescape(text)
    after = html.unescape(text.replace(words, REDACTED))
    distinctive = (line for line in lines if len(line.split()) >= _MIN_WORDS)
    return any(after.count(line) > before.count(line) for line in distinctive)
