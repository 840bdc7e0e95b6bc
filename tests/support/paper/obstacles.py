"""A paper whose practices share obstacles."""

from dataclasses import replace

from bot.domain.whitepaper.editors_check.checks import check
from bot.services import practices
from bot.services.practices import themes
from bot.services.whitepaper import automatic_text, editions, publishing
from templates.whitepaper.documents import drafts, summaries

from support.paper.corrected_paper import NIGHT_LINE
from support.paper.edited_group import part_of

RESULT = "Visits fell by 38 %."


REPORTS = (
    ("Home calls", "EE", "The grant ends in May.", ("funding",)),
    ("Sensors", "EE", "No money & no nurses", ("funding", "staff")),
    ("Video", "BR", "Nurses leave, but funding was fine.", ("staff",)),
    ("Kiosk", "LV", "Nobody pays after the grant.", ("funding", "language")),
)


def add_reports(paper):
    for title, country, difficulty, kinds in REPORTS:
        result = RESULT if title == "Home calls" else f"{title} works."
        content = replace(
            NIGHT_LINE,
            title=title,
            summary="",
            country=country,
            description=f"We run {title}. {result} People like {title}. {difficulty}",
            evidence=result,
            difficulties=difficulty,
            difficulty_kinds=kinds,
        )
        paper.add(content)


def analysis(paper):
    return part_of(paper.draft(), "sec-analysis")


def set_kinds(paper, number, *kinds):
    chosen = {paper.practice(number).id: kinds}
    paper.do(themes.assign_difficulty_kinds, chosen=chosen)


def withdraw(paper, number):
    paper.do(practices.withdraw, paper.author, practice_id=paper.practice(number).id)


def open_word(paper):
    checksums = summaries.new_checksums(paper.do(editions.current_document))
    paper.do(automatic_text.remember, checksums=checksums)
    return paper.word()


def send(paper, word):
    plan = paper.import_version(paper.read(word).plain, paper.chair)
    assert not any([plan.conflicts, plan.unplaced])
    return plan


def findings(paper):
    return check(paper.do(editions.current_document))


def add_paragraph(draft, before, text):
    """Type a paragraph above a line of a Markdown draft."""
    assert before in draft
    return draft.replace(before, f"\n{text}\n\n{before}", 1)


def under(paper, label):
    return analysis(paper).partition(f"### {label}")[2].partition("\n### ")[0]


def publish(paper):
    snapshot, as_of, _ = paper.do(publishing.prepare_publication, paper.chair)
    built = drafts.build_draft(snapshot, as_of=as_of)
    numbers = {box.number for box in built.document.register}
    request = publishing.PublishRequest(edition=built.edition, practices=numbers)
    return paper.do(publishing.publish, paper.chair, publication=request)
