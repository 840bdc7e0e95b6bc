"""The calls of releases 0.3 to 0.6, for released_calls.py.

Each release builds its sample groups with its own tests/support.
"""

from dataclasses import replace
from datetime import UTC, date, datetime
from functools import partial
from io import BytesIO
from pathlib import Path
from pkgutil import resolve_name as old

import docx
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls

TODAY = date(2027, 3, 12)
NOTES = """The hall is green.

Lunch was served at noon.

The survey had forty replies.

Parking remains difficult.

Decision: Buy a van

Action: Anna Tamm to book a room by 1 June 2027
"""
WORDS = ("green", "blue", "purple", "noon", "dusk", "forty", "fifty", "impossible")
SCHEDULES = (
    *("next week", "", "tomorrow 10:00", "19 April 10:00, 90 min about Vouchers"),
    *("every 2nd Tuesday 14:00", "every other Friday", "every last Monday, 999 min"),
    *("every Monday", "in two weeks"),
)
ANALYSIS = """### Funding

Two practices from two countries report difficulties with funding (P-1, P-2).

- *Night line* (Estonia, P-1): “The grant ran out.”
- *Old ferry* (Latvia, P-99): “Nobody paid.” We agree."""
PURPOSE = "We compare how regions bring care closer to home."
DRAFT = f"""---
title: "Care"
snapshot: "edc78ac8887b9813"
---

# Care {{#title-page}}

Written in Tartu.

## Introduction {{#sec-introduction}}

{PURPOSE}

The group has two clusters.

<!-- sig:begin introduction rev=1 sha=67ff5398 -->
Our mandate came from the assembly.
<!-- sig:end introduction -->

## Practices {{#sec-practices}}

### Night line (P-1) {{#p-1}}

Nurses answer the phone.
"""


def support(path):
    """Return a helper for meetings; they have had a folder since release 0.5."""
    has_folder = Path("tests/support/meetings").is_dir()
    return old(f"support.meetings.{path}" if has_folder else f"support.{path}")


def diffs(_db):
    pieces = old("bot.domain.practices.texts:word_diff")("A red van", "A blue van")
    yield "word_diff", [(piece.kind.name, piece.text) for piece in pieces]
    edit = old("bot.domain.whitepaper.reimport:GeneratedEdit")(before="a", after="b")
    moved = edit.past_headings(["sec-aims", "p-1"])
    yield "past_headings", (moved.section, moved.anchor)


def _edited_word_file():
    """Return DRAFT with an edit to each paragraph, and two people's tracked changes."""
    render = old("templates.whitepaper.documents.word:render_docx")
    document = docx.Document(BytesIO(render(DRAFT).content))

    def find(words):
        return next(each for each in document.paragraphs if words in each.text)

    for words in ("Tartu", "closer to home", "two clusters", "mandate", "Nurses"):
        find(words).add_run(" Really.")
    find("Tartu").insert_paragraph_before("For our funders.")
    for author in ("Ada", "Bo"):
        tracked = (
            f'<w:ins {nsdecls("w")} w:id="900" w:author="{author}">'
            f'<w:r><w:t xml:space="preserve"> {author} agrees.</w:t></w:r></w:ins>'
        )
        find("closer to home")._p.append(parse_xml(tracked))
    file = BytesIO()
    document.save(file)
    return file.getvalue()


def _draft_and_notes(markdown, notes):
    changed = [line for line in markdown.splitlines() if line not in DRAFT]
    return changed, [
        (note.section, note.anchor, note.is_passage, note.before, note.after, note.by)
        for note in notes
    ]


def word_edits(_db):
    reimport = old("templates.whitepaper.documents.word_reimport")
    reader = old("templates.whitepaper.documents.word_reader")
    read_versions = old("templates.whitepaper.documents.word_tracking:read_versions")
    known_names = old("bot.domain.whitepaper.tracking:KnownNames")
    data = _edited_word_file()
    original = reimport.parse_original(DRAFT)
    base, _ = original
    images = reader.ImageCollector(DRAFT)
    file = reader.read_word(data, images)
    read = reimport.apply_word_edits(data, DRAFT)
    yield "apply_word_edits", _draft_and_notes(read.markdown, read.notes)
    for purposes in ([], ["An earlier purpose.", PURPOSE]):
        edited = reimport.draft_with_edits(DRAFT, base, file.accepted.blocks, purposes)
        yield "draft_with_edits", _draft_and_notes(*edited)
        read = reimport.reimport_of(file, DRAFT, base, images, purposes)
        yield "reimport_of", _draft_and_notes(read.markdown, read.notes)
        for names in (known_names(), known_names(editors=("Ada",))):
            versions = read_versions(data, DRAFT, original, purposes, names)
            yield "read_versions", versions.untracked == read
            for each in filter(None, (versions.own, *versions.suggested)):
                yield each.by, _draft_and_notes(each.markdown, each.notes)


class Minutes:
    """A group that has saved NOTES for its first meeting."""

    def __init__(self, db):
        make_group = support("live_meeting:make_meeting_group")
        self.group = make_group(db, meeting=False)
        add_meeting = support("scenarios_meetings:add_meeting_now")
        add_meeting(db, self.group.sig.id, datetime(2027, 1, 12, 13, tzinfo=UTC))
        self.group.moment = datetime(2027, 1, 13, 13, tzinfo=UTC)
        self.group.number = 1
        self.names = support("saved_notes:NAMES")
        self.compose = old("templates.minutes.document:compose")
        self.save(self.preview(NOTES).draft.token)

    def do(self, path, **arguments):
        return self.group.do(old(f"bot.services.{path}"), "chair", **arguments)

    def draft(self, name, **arguments):
        return self.do(f"minutes.notes.drafts:{name}", **arguments)

    def preview(self, text, **options):
        draft = self.draft("parse", text=text, names=self.names, held=1, **options)
        return self.draft("store", draft=draft)

    def save(self, token):
        options = {"token": token, "ticks": None, "compose": self.compose}
        self.do("minutes.notes.commands:save", **options)

    def record(self):
        return self.do("minutes.live:get_record", text="1")


def records(db):
    minutes = Minutes(db)
    for text in ("Buy a bus", "Buy a boat"):
        result = minutes.do(
            "decisions:reword", number=1, version=1, values={"text": text}
        )
        yield "reword", (result.stored.decision.text, result.unsaved is None)
    all_imports = old("storage.minutes.records:all_imports")
    with db.read() as session:
        yield "all_imports", len(all_imports(session, 1))
        yield "all_imports", all_imports(session, 1, except_meeting_id=1)
        (action,) = old("storage.actions.records:all_actions")(session, 1)
    done = replace(action, status=type(action.status).DONE)
    for numbers in ([], [1]):
        (result,) = old("bot.domain.minutes.corrections:as_open")([done], numbers)
        yield "as_open", result.status.name
    (change,) = old("bot.domain.minutes.imports:changed_actions")([action], [done])
    yield "changed_actions", (change.before.status.name, change.after.status.name)


def _words(text):
    return [word for word in WORDS if word in text]


def _merge(view):
    merged = view.draft.merged
    return (
        _words(merged.body),
        (merged.prefers_edits, merged.edited, merged.sent, merged.reviewed),
        [(change.after, merged.is_applied(change)) for change in merged.changes],
        [(item.text, item.selected) for item in view.draft.items],
        old("templates.minutes.conflicts:answer")(merged),
    )


def resent_notes(db):
    minutes = Minutes(db)
    record = minutes.record()
    body = record.newest.body.replace("green", "blue").replace("noon", "dusk")
    minutes.group.edit(body, revision=record.revision, takes_in=record.takes_in)
    call = partial(minutes.draft, names=minutes.names, compose=minutes.compose)
    text = NOTES.replace("forty", "fifty").replace("difficult", "impossible")
    token = minutes.preview(text, compose=minutes.compose).draft.token
    yield "merge_edits", call("merge_edits", token=token, ticks={})
    for index, is_wanted in (0, False), (0, False), (1, False), (0, True), (9, False):
        view = call("choose_change", token=token, index=index, is_wanted=is_wanted)
        yield "choose_change", _merge(view)
    text = text.replace("green", "purple") + "\nDecision: Hire a cook\n"
    draft = minutes.preview(text, compose=minutes.compose).draft
    token = draft.token
    yield "is_settled", draft.merged.is_settled
    for side in (False, True):
        view = call("merge_edits", token=token, ticks={1: False}, prefers_edits=side)
        yield "merge_edits", _merge(view)
    view = minutes.draft("review_changes", token=token, start=2)
    yield "review_changes", _merge(view)
    yield "tick", _merge(minutes.draft("tick", token=token, ticks={}))
    view = call("choose_change", token=token, index=1, is_wanted=False)
    yield "choose_change", _merge(view)
    minutes.save(token)
    yield "save", _words(minutes.record().newest.body)


def _paper(snapshot, count):
    """Return a paper whose first practices report difficulties with funding."""
    reported = {"difficulties": "The grant ran out.", "difficulty_kinds": ("funding",)}
    practices = [*snapshot.practices]
    for at, practice in enumerate(practices[:count]):
        practices[at] = replace(practice, content=replace(practice.content, **reported))
    snapshot = replace(snapshot, practices=tuple(practices))
    return old("bot.domain.whitepaper.assembly:assemble")(snapshot, as_of=TODAY)


def analysis(db):
    group = old("support.paper.edited_group:open_group")(db, recommendations=4)
    snapshot, _ = group.do(old("bot.services.whitepaper.editions:load_snapshot"))
    texts = old("templates.whitepaper.documents.analysis")
    syntax = old("bot.domain.whitepaper.automatic_text.analysis_syntax")
    known = frozenset(texts.checksums(_paper(snapshot, 2)))
    for count in (0, 1, 2, 7):
        paper = replace(_paper(snapshot, count), automatic_text=known)
        yield "has_obstacles", syntax.has_obstacles(texts.default_text(paper))
        yield "checksums", sorted(texts.checksums(paper))
        yield "checksums(edited)", sorted(texts.checksums(paper, ANALYSIS))
        yield "refreshed", texts.refreshed(paper, ANALYSIS)
    kept = ANALYSIS.splitlines()[-1:]
    yield "refreshed(kept)", texts.refreshed(paper, ANALYSIS, kept=kept)
    merged = old("bot.domain.whitepaper.automatic_text.analysis_merge:merge")(
        f"{ANALYSIS}\n\nMoney matters.",
        shown=ANALYSIS,
        today=texts.refreshed(paper, ANALYSIS),
        is_automatic=True,
        refresh=partial(texts.refreshed, paper),
    )
    yield "merge", (merged.ours, merged.theirs)


def schedules(_db):
    prefill = old("bot.domain.scheduling.planning:prefill_schedule")
    for text in SCHEDULES:
        values = prefill(text, today=TODAY, zone="Europe/Tallinn")
        yield "prefill_schedule", (text, sorted(values.items()))
    for day in range(8, 15):
        values = prefill("next week", today=TODAY.replace(day=day), zone="UTC")
        yield "prefill_schedule", sorted(values.items())
    for line in ("A-12", "A-12 done"):
        is_reference = old("bot.domain.actions.drafts:is_action_reference")
        yield "is_action_reference", is_reference(line)


def origins(_db):
    payloads = old("bot.slack.payloads")
    for ts in ("1.2", "1.3"):
        body = {"channel": {"id": "C1"}, "message": {"ts": ts, "thread_ts": "1.2"}}
        yield "thread_of", payloads.thread_of(body)
        yield "add_origin", payloads.add_origin('{"g":1}', body, "C1")


def notices(db):
    sig = support("live_meeting:make_meeting_group")(db, meeting=False).sig
    prompt = old("templates.overview.conversation:join_prompt")
    for asks_cluster in (False, True):
        yield "join_prompt", prompt(sig, asks_cluster=asks_cluster).text
    introduction = old("bot.domain.matching:Introduction")(
        id=7, sig_id=sig.id, need_id=1, offer_id=2, need_person_id=1, offer_person_id=2
    )
    with db.begin() as session:
        work = old("bot.services.group.unit_of_work:UnitOfWork")(
            session=session, sig=sig, now=datetime(2027, 3, 12, tzinfo=UTC)
        )
        refresh = old("bot.services.matching.introductions:refresh")
        refresh(work, introduction, suffix="moved")
        queued = "SELECT key, kind FROM outbox WHERE object_id = 7 ORDER BY key"
        yield "refresh", session.connection().exec_driver_sql(queued).all()


def reasons(_db):
    read = old("bot.services.scheduling.commands:read_required_reason")
    for reason in ("Strike", "It did not take place.", " "):
        try:
            yield "read_required_reason", read({"reason": reason})
        except old("bot.domain.common.errors:InvalidInputError") as error:
            yield "read_required_reason", error.fields


PARTS = {
    "0.3": [diffs, word_edits],
    "0.4": [records],
    "0.5": [resent_notes, analysis, schedules],
    "0.6": [origins, notices, reasons],
}
