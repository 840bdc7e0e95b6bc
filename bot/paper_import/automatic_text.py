"""Keeps edits to the automatic summary and introductions from freezing old figures."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date
from html import unescape

from bot.domain.common.comparing.diff import changed_lines, changed_ranges
from bot.domain.common.comparing.merging import merge
from bot.domain.whitepaper import Snapshot
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.automatic_text import (
    commentary,
    live_text,
    summary_edits,
)
from bot.domain.whitepaper.automatic_text.commentary import Commentary
from bot.domain.whitepaper.editions import editions_before
from bot.domain.whitepaper.editors_check import edited_lines
from bot.domain.whitepaper.models import ANALYSIS, SUMMARY
from bot.domain.whitepaper.paper_import.conflicts import ConflictView
from bot.domain.whitepaper.paper_import.reimport import GeneratedEdit
from bot.domain.whitepaper.sections import FORM_LIMIT
from bot.paper_import.analysis import aligned
from bot.paper_import.sections import SectionText
from templates.common.text import utf16_length
from templates.whitepaper.documents import summaries
from templates.whitepaper.documents.plain_text import plain_line

_TOKEN = re.compile(r"\w+|\S")
_Replacements = set[tuple[str, str]]


def with_current_facts(
    texts: Sequence[SectionText], passages: Iterable[GeneratedEdit], snapshot: Snapshot
) -> list[SectionText]:
    """Bring the edited lines of automatic texts up to date.

    A line stays automatic if its edits only repeat those to the records' ``passages``,
    as after Replace All. Any other in a theme's introduction is merged with what it
    would say today.
    """
    edited = [t for t in texts if t.is_automatic and t.edited != t.region.body]
    if not edited:
        return [*texts]
    in_records = _Replacements()
    for passage in passages:
        in_records |= _replacements(passage.before, passage.after)
    today = summaries.default_texts(assemble(snapshot, as_of=date.max))
    return [
        _updated(text, today.get(text.region.key, ""), in_records)
        if text in edited
        else text
        for text in texts
    ]


def with_current_summary(
    text: SectionText, snapshot: Snapshot, version: str
) -> SectionText:
    """Return an edited summary as if the edits had been made in today's draft.

    Otherwise, what was added since draft ``version`` would count as deleted.
    """
    base = text.region.body
    if text.region.key != SUMMARY or text.edited == base or not base.strip():
        return text
    paper = assemble(snapshot, as_of=date.max)
    before = paper.summary_edits
    if version:
        earlier = editions_before(snapshot.editions, version)
        versions = {"", *(edition.version for edition in earlier)}
        before = replace(
            before, is_news_outdated=paper.previous_version not in versions
        )
    after = summary_edits.after_edit(before, shown=base, saved=text.edited)
    if before.is_news_outdated:
        after = after.with_outdated_news()
    if before.deleted is None:
        after = replace(after, deleted=None)
    refreshed = replace(
        text,
        region=replace(text.region, body=summaries.refreshed(paper, base, before)),
        edited=summaries.refreshed(paper, text.edited, after),
        printed=summaries.printed_summary(paper),
    )
    return _with_former_bases(text, refreshed)


def with_current_obstacles(view: ConflictView, snapshot: Snapshot) -> ConflictView:
    """Give both versions of an analysis in conflict today's form."""
    paper = assemble(snapshot, as_of=date.max)
    texts = (view.conflict.current, view.conflict.edited, view.current)
    current, edited, today = aligned(*map(paper.analysis_text, texts))
    conflict = replace(view.conflict, current=current, edited=edited)
    return replace(view, conflict=conflict, printed=today)


def analysis_to_save(snapshot: Snapshot, body: str) -> tuple[str, set[str]]:
    """Return an edit of the analysis as it is stored; it needs no checksums."""
    text = assemble(snapshot, as_of=date.max).analysis_text(body)
    if not commentary.is_commentary(text):
        return body, set()
    text = Commentary.parse(text).text()
    return (text if commentary.written(text) else ""), set()


def _with_former_bases(original: SectionText, refreshed: SectionText) -> SectionText:
    """Keep the draft's wording as the base of each line that no refresh can reach.

    Its edits are then merged with what has changed since, instead of reversing that.
    """
    base = refreshed.region.body
    today = changed_lines(original.region.body, base)
    frozen = refreshed.edited.split("\n")
    for old, new in changed_lines(original.region.body, original.edited).items():
        now = today.get(old, old)
        # An item may have given way to that of another record.
        is_same_item = live_text.listed_records(now) == live_text.listed_records(old)
        if now == old or new not in frozen or not is_same_item:
            continue
        # "Pupils deserve better:" must not be merged into a message that is now about
        # hospitals. Without a base, the two versions conflict.
        has_addition = len(new.split()) > len(old.split()) + 1
        is_in_doubt = has_addition and live_text.listed_records(old)
        is_ranking = old.startswith(live_text.MAIN_OBSTACLES)
        base = base.replace(now, "" if is_in_doubt or is_ranking else old, 1)
    return replace(refreshed, region=replace(refreshed.region, body=base))


def with_current_records(view: ConflictView, snapshot: Snapshot) -> ConflictView:
    """Bring both versions of a summary in conflict up to date.

    Otherwise, choosing the file's would delete whatever was added since its import.
    """
    paper = assemble(snapshot, as_of=date.max)
    conflict = view.conflict
    ours = conflict.current or conflict.base
    before = paper.summary_edits
    after = summary_edits.after_edit(before, shown=ours, saved=conflict.edited)
    refreshed = replace(
        conflict,
        current=summaries.refreshed(paper, ours, before),
        edited=summaries.refreshed(paper, conflict.edited, after),
    )
    return replace(view, conflict=refreshed, printed=summaries.printed_summary(paper))


def summary_to_save(
    snapshot: Snapshot, body: str, *, is_from_form: bool
) -> tuple[str, set[str]]:
    """Return an edit of today's summary as it is stored, and what to remember of it."""
    paper = assemble(snapshot, as_of=date.max)
    section = paper.summary_section
    stored = (section.body or "") if section else ""
    shown = summaries.printed_summary(paper)
    if is_from_form and utf16_length(shown) > FORM_LIMIT:
        shown = stored
    is_changed = unescape(body) != unescape(shown)
    seen = paper.refs | live_text.listed_records(shown)
    body = live_text.with_hidden_messages(body, stored=stored, printed=seen)
    if body == stored and is_changed:
        body += "\n"  # deleting only what was added automatically is a revision too
    entries = summary_edits.new_entries(paper, stored=stored, shown=shown, saved=body)
    if is_from_form:  # a file may reword the records too, so its baselines come later
        entries |= edited_lines.new_baselines(paper, body)
    return body, entries | summaries.new_checksums(paper)


def _updated(text: SectionText, today: str, in_records: _Replacements) -> SectionText:
    current = changed_lines(text.region.body, today)
    updated = {}
    for old, new in changed_lines(text.region.body, text.edited).items():
        own = _replacements(old, new)
        if own and own <= in_records:
            updated[new] = old
        elif text.region.key not in {SUMMARY, ANALYSIS}:
            updated[new] = merge(old, current.get(old, old), new) or new
    lines = (updated.get(line, line) for line in text.edited.split("\n"))
    return replace(text, edited="\n".join(lines))


def _replacements(before: str, after: str) -> _Replacements:
    old = _TOKEN.findall(plain_line(before))
    new = _TOKEN.findall(plain_line(after))
    return {
        (" ".join(old[start:end]), " ".join(new[new_start:new_end]))
        for start, end, new_start, new_end in changed_ranges(old, new)
    }
