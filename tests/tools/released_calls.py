"""Calls replaced functions by their released names, and prints what they return.

The same program runs on the release, whose output is in tests/data/released_results:
in its root folder, `PYTHONPATH=.:tests python <this file> 0.1`. Where the wording has
changed since, it prints the facts and the buttons only.
"""

import gzip
import json
import re
import shutil
import sys
import zipfile
from contextlib import closing
from dataclasses import asdict
from datetime import UTC, date, datetime, timedelta
from io import BytesIO
from pkgutil import resolve_name as old
from tempfile import TemporaryDirectory

import docx
import released_calls_later

NOW = datetime(2027, 3, 12, 12, tzinfo=UTC)
LINK = "https://example.org/message"
WORD_HTML = """<h1>Aims</h1><p>A <strong>bold</strong> claim<sup><a href="#footnote-1"
id="footnote-ref-1">[1]</a></sup><sup><a href="#comment-0">[A1]</a></sup></p><ol><li>
One<ul><li>Inner</li></ul></li><li>Two</li></ol><table><tr><td><p>Cell</p></td></tr>
</table><ol><li id="footnote-1"><p>Source <a href="#footnote-ref-1">↑</a></p></li></ol>
<dl><dt id="comment-0">Comment</dt><dd><p>Why? <a href="#comment-ref-0">↑</a></p></dd>
</dl>""".replace(">\n", ">")


def clock():
    return NOW


def sql(db, statement):
    with db.begin() as session:
        return session.connection().exec_driver_sql(statement).all()


def facts(pattern, text):
    return sorted(set(re.findall(pattern, text)))


def buttons(post):
    blocks = json.loads(json.dumps([*post.blocks], default=lambda b: b.to_dict()))
    rows = (block["elements"] for block in blocks if block["type"] == "actions")
    return [
        (button["action_id"], button.get("value")) for row in rows for button in row
    ]


def errors_of(function, *args, **kwargs):
    try:
        function(*args, **kwargs)
    except Exception as error:  # noqa: BLE001 - its class has moved between releases
        return error.fields
    return {}


def messages(db, chair):
    drafts = old("bot.domain.practices.beginning")
    views = old("templates.practices.imports")
    nonce = drafts.nonce_of(team_id="T1", channel_id="C1", ts="1.2", user_id="U1")
    yield "nonce_of", nonce
    message = {"text": "Village heart checks\nNurses visit with <@U2>."}
    found = drafts.practice_of(message, names=lambda _: "Ada", permalink=LINK)
    content = found.content
    yield "practice_of", (content.title, content.description, content.links)
    yield "practice_of", drafts.practice_of({"text": "word " * 9000}).is_cut
    yield "Found", found == drafts.Found(content=content, is_cut=False)
    collect = old("bot.services.practices:collect")
    practice = collect(db, clock, chair, nonce=nonce, content=content).practice
    yield "continuing", views.continuing(practice)
    yield "cut_off", views.cut_off(practice).text.partition(", so ")[2]
    yield "which_channel", views.which_channel([chair.sig], "/practice import").text
    view = views.which_group([chair.sig], nonce=nonce, content=content).to_dict()
    carried = facts(f"Village heart|Nurses visit|Cardio|{LINK}", str(view))
    yield "which_group", (view["callback_id"], carried)
    yield "which_group", json.loads(view["private_metadata"]).get("n")
    post = old("templates.practices.questions:shared")(practice, greeting="Welcome!")
    yield "shared", (post.text.splitlines()[0], "Welcome!" in post.blocks[0].text.text)
    yield from search(db, chair, practice)


def search(db, chair, practice):
    domain = old("bot.domain.practices.search")
    query = domain.parse_query("nurses vis")
    labels = domain.Labels({}, {})
    reach = domain.Reach(
        person_id=chair.person.id,
        own=frozenset({(practice.status, practice.content.visibility)}),
        others=frozenset(),
    )
    find = old("storage.practices.search:find")
    with db.read() as session:
        for offset in (0, 1):
            yield "find", find(session, 1, query, reach=reach, limit=5, offset=offset)
    with db.begin() as session:
        old("storage.practices.indexing:index_missing")(session)
        yield "index_missing", old("storage.practices.indexing:index_missing")(session)
    yield "met_by", sorted(query.met_by(["visit", "doctors"]))
    yield "count_in", [query.count_in("Nurses visit", more_than=n) for n in (1, 2)]
    yield "Terms", domain.Terms(title=("heart",))
    yield "terms_of", [*map(sorted, asdict(domain.terms_of(practice, labels)).values())]
    hit = domain.hit_of(practice, labels, query)
    yield "hit_of", (hit.field, [*map(tuple, hit.parts)])
    views = old("templates.practices.listing")
    post = views.found(domain.Found(query=query, total=25, hits=(hit,)))
    yield "found", facts("25|“nurses vis”|Village heart checks", post.text)
    yield "found", facts("“.*”", views.found(domain.Found(query=query, total=0)).text)
    yield "read_asked", views.read_asked(buttons(post)[0][1])


def ideas(db, chair):
    rows = old("storage.practices.outlines")
    shared = "status = 'idea', number = 1, submitted_at = '2027-03-12 12:00:00'"
    sql(db, f"UPDATE practice SET {shared} RETURNING id")  # noqa: S608 - a constant
    with db.read() as session:
        yield "of_ideas", rows.of_ideas(session)
    yield "Author", rows.Author(1, 2, "U1", None, shared_at=NOW)


def spreadsheets(db, chair):
    sheet_of = old("bot.domain.spreadsheets.finding:sheet_of")
    sheet = sheet_of("Action;Owner;Due\nBook the room;;2027-07-01")
    report = old("bot.spreadsheets:take")(db, clock, chair, [sheet])
    views = old("templates.spreadsheets")
    yield "plain_text", facts(r"\w+ → \w+|Book the room", views.plain_text(report))
    yield "preview", buttons(views.preview(report, {"f": "F1", "g": 1}))[:2]
    yield "saved", facts(r"Saved: 1 row\.|/action list", views.saved(report))
    sheet = sheet_of("Meeting;Date;Time;Place\nKick-off;15 March 2027;14:00-15:30;Oulu")
    (table,) = old("bot.spreadsheets:tables")([sheet], None)
    reader = old("bot.domain.spreadsheets.rows:Reader")
    row = reader(table=table, row=table.rows[0], today=NOW.date())
    yield "day", (row.day("day"), row.day("place"))
    yield "meeting", json.dumps(row.meeting())


def group(db, chair):
    reminders = old("bot.domain.meetings.reminders")
    for days in (0, 9, 60, 61):
        end = NOW - timedelta(days=days)
        meeting = reminders.Occasion(
            id=1,
            number=1,
            starts_at=end,
            ends_at=end,
            status=old("bot.domain.meetings:MeetingStatus").HELD,
            minutes_status=old("bot.domain.meetings:MinutesStatus").NONE,
        )
        nags = reminders.nags(meeting, chair.sig, reader_id=2, zone=None, now=NOW)
        yield "nags", [f"{nag.key} {nag.due_at} {nag.not_after}" for nag in nags]
    form = old("templates.sigs.form:Form")
    yield "is_last", [form(step=step).is_last for step in range(1, 7)]
    post = old("templates.sigs:founded")(chair.sig)
    yield "founded", facts(r"Cardio|/sig \w+", post.text)


def settings(db, chair):
    asking = old("templates.sigs.form:asking")
    for is_new in (False, True):
        aims, licence = asking(["objectives", "licence"], {}, is_new=is_new)
        sentences = licence.to_dict()["hint"]["text"].count(".")
        yield "asking", (aims.element.max_length, sentences > 1)
    check = old("bot.services.sigs.founding:check")
    for name in ("Cardio", "Another group"):
        errors = errors_of(
            check, db, team_id="T1", typed={"name": name}, fields=["name"]
        )
        yield "check", [*errors]
    yield "times", old("bot.domain.dates.cells:times")("9:00-11:30")


def requests(db, chair):
    reading = old("templates.wishes.reading")
    wishes = old("templates.wishes")
    for module in (reading, wishes):
        for text in ("when is the next meeting?", "hello there", "12"):
            yield "guesses", [guess.command for guess in module.guesses(text, bool)[:1]]
        yield "given", module.given("find practices about diabetes care")
    yield "marks", sorted(reading.marks("Sorry, I cannot come on 12 März"))
    model = reading.Learned("hash", ["start"], {}, {"on": reading.Place(1, 2, 3)})
    yield "Learned, Place", model
    yield "written", gzip.decompress(reading.written(model))
    choices = [wishes.Wish("/action", "Book it"), wishes.Wish("/decision", "Book it")]
    for count in (1, 2):
        post = old("templates.home.answers:understood")(chair.sig, choices[:count])
        yield "understood", buttons(post)[:count]


def paper(db, chair):
    notices = "SELECT key, state, due_at, reason FROM outbox WHERE thread_ts = '1.2'"
    with old("bot.services.whitepaper:watched")(db, clock, chair.sig, "1.2"):
        yield "watched", sql(db, notices)
    yield "watched", sql(db, notices)
    edition = old("bot.domain.whitepaper:Edition")(
        version="1.0", as_of=date(2027, 3, 1), sha256="", fingerprint="", summary="New."
    )
    views = old("templates.whitepaper.drafting")
    yield "still_missing", (views.still_missing(["R&D"]), views.still_missing([]))
    yield "uploading", views.uploading(edition).text
    post = old("templates.whitepaper.editions:published")(edition)
    yield "published", post.text.splitlines()[0]
    text = (
        "## Aims {#aims}\n\n<!-- sig:begin aims rev=1 sha=e3b0c442 -->\n"
        "Our *own* text.\n<!-- sig:end aims -->\n"
    )
    yield "render", old("templates.documents.extensions:render")(text, pictures=())
    pages = old("templates.documents.pages")
    yield "Content", pages.Content(None, "header", "main", edged="e", contents="c")
    returned = old("templates.documents.word_return:Returned")
    yield "Returned", asdict(returned(markdown="Text", notes=(), pictures=()))
    reading = old("templates.documents.word_pieces:Reading")
    for piece in reading(pages.read_tree(WORD_HTML), {"0": "Ada"}).text().pieces:
        remarks = [(remark.by, remark.text) for remark in piece.remarks]
        # The release kept the arrow that leads back from a footnote.
        yield "Reading", (piece.text.replace(" ↑", ""), piece.level, remarks)


def first_release(db):
    sigs = old("bot.services.sigs")
    sigs.set_up(
        db, team_id="T1", channel_id="C1", chairs=["U1"], name="Cardio", zone="UTC"
    )
    sig = sigs.only(db, None)
    chair = old("bot.services.spreadsheets:for_operator")(db, sig, None)
    for part in (messages, ideas, spreadsheets, group, settings, requests, paper):
        yield from part(db, chair)


def word_contents(data):
    with zipfile.ZipFile(BytesIO(data)) as file:
        styles = facts('styleId="(.*?)"', file.read("word/styles.xml").decode())
    return [p.text for p in docx.Document(BytesIO(data)).paragraphs], styles


def second_release(_db):
    grid = old("bot.documents.grids:Grid")()
    shifted = (1, 0, 0, 1, 10, 10)
    for x in (0, 50, 100):
        grid.visit(b"m", [x, 0], shifted, None)
        grid.visit(b"l", [x, 40], shifted, None)
    grid.visit(b"re", [0, 40, 100, 1], shifted, None)
    yield "visit", grid.cell(80, 30)[:3]
    document = docx.Document()
    document.add_heading("Aims").add_run(" hidden").font.hidden = True
    file = BytesIO()
    document.save(file)
    simplified = old("templates.whitepaper.documents.word_cleanup:simplified_docx")
    yield "simplified_docx", word_contents(simplified(file.getvalue()))
    packages = old("templates.whitepaper.documents.word_package")
    package = packages.WordPackage(file.getvalue())
    package.trim_styles()
    yield "trim_styles, to_bytes", word_contents(package.to_bytes())
    read = old("bot.documents.office:read")
    yield "read", read(file.getvalue(), "Ask Ada.")
    errors = errors_of(read, file.getvalue()[:99], "Ask Ada.")
    yield "read", facts("damaged|Ask Ada|Please", errors["file"])
    read_page = old("templates.common.pagination:read_page")
    yield "read_page", [read_page(value) for value in ("7:20", "7", "7:-1")]
    yield "read_page", old("templates.group.members:read_page")("20")
    yield "read_page", old("templates.meetings.cards:read_page")("past")[1]


def reminders(db):
    released_calls_later.support("live_meeting:make_meeting_group")(db, meeting=False)
    rows = old("storage.actions.reminders")
    outbox = old("bot.domain.common.outbox")
    email = outbox.OutboxMessage(
        key="letter:practice:1:1",
        kind=outbox.MessageKind.LETTER,
        sig_id=1,
        object_id=1,
        recipient="mail:1",
        due_at=NOW,
    )
    with db.begin() as session:
        for until in (NOW.date(), None):
            rows.pause(session, 1, 1, until=until)
            yield "pause", rows.pauses(session, 1)
        rows.resume(session, 1, 1)
        yield "resume", rows.pauses(session, 1)
        old("storage.common.outbox:enqueue")(session, email)
    sql(db, "UPDATE outbox SET state = 'sent' RETURNING id")
    count = old("storage.email:count_unanswered")
    with db.read() as session:
        for to, days in ("mail:1", 1), ("mail:1", 0), ("mail:2", 1):
            since = NOW - timedelta(days=days)
            yield "count_unanswered", count(session, 1, 1, recipient=to, since=since)


def digests(db):
    released_calls_later.support("live_meeting:make_meeting_group")(db, meeting=False)
    unit_of_work = old("bot.services.group.unit_of_work:UnitOfWork")
    for _ in range(2):
        with db.begin() as session:
            (sig,) = old("storage.group.sigs:all_sigs")(session)
            work = unit_of_work(session=session, sig=sig, now=NOW)
            old("bot.services.actions.jobs:replan_digests")(work)
        planned = sql(db, "SELECT recipient FROM outbox WHERE kind LIKE '%digest'")
        yield "replan_digests", sorted(recipient for (recipient,) in planned)


def facts_in_sentences(_db):
    module = old("bot.domain.practices.extraction.facts")
    sections = old("bot.domain.practices.extraction.outline:sections_of")
    labelled = sections("Start: 2019\nBudget: EUR 5000\nOrganisation: Fictional Labs")
    for sentence in (
        "Planned in 1999, the pilot ran from March 2020 to 2022.",
        "We have offered it since 2021, with a budget of €2m (€1.5m from the EU).",
        "It is run by the Example University Hospital under grant agreement no 123456.",
        "The law changed in 2018, led by Ada Example. The budget rose from €1m to €2m.",
    ):
        for given in [], labelled:
            funding = module.funding(given, [sentence], "EE")
            yield "period", module.period(given, [sentence])
            yield (
                "funding",
                funding and (funding.total, funding.currency, funding.grant),
            )
            yield "organisation", module.organisation(given, [sentence])


PARTS = {
    "0.1": [first_release],
    "0.2": [second_release, reminders, digests, facts_in_sentences],
    **released_calls_later.PARTS,
}


def main(release):
    storage = "storage" if release == "0.1" else "storage.common"
    open_database = old(f"{storage}.database:open_database")
    with TemporaryDirectory() as folder:
        old("storage.migrate:upgrade")(f"sqlite:///{folder}/empty.db")
        for part in PARTS[release]:
            path = shutil.copy(f"{folder}/empty.db", f"{folder}/{part.__name__}.db")
            with closing(open_database(f"sqlite:///{path}")) as db:
                for name, result in part(db):
                    print(f"{name}: {result!a}")


if __name__ == "__main__":
    main(sys.argv[1])
