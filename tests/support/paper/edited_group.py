"""A group whose paper has one of everything that an editor may move, cut or correct."""

import re
from copy import copy
from dataclasses import replace
from functools import partial

from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Theme
from bot.domain.practices import Funding, PracticeContent
from bot.domain.whitepaper import Section, SectionMode
from bot.services.group.setup.settings import change_objectives
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.whitepaper import editions
from bot.services.whitepaper.paper_import import commands as imports
from bot.services.whitepaper.sections import ensure_paper
from bot.uploads.whitepaper import everyone, read_upload
from storage import recommendations as recommendation_rows
from storage.group import themes as theme_rows
from storage.whitepaper import sections as section_rows
from templates.whitepaper.documents.drafts import build_draft
from templates.whitepaper.documents.word_export.word import render_docx

from support.databases.database_cache import populate_cached
from support.paper.corrected_paper import add_practice
from support.paper.factories_paper import make_recommendation
from support.paper.open_word import OpenWord
from support.paper.paper_group import seed_paper

PURPOSE = "We compare how regions bring care closer to home."
CHAPTERS = {
    "foreword": (
        "Care is moving out of hospitals faster than budgets are.\n\n"
        "This paper shows what our members have tried.\n"
    ),
    "introduction": (
        "Our mandate came from the spring assembly.\n\n"
        "We interviewed managers in every member region.[^visits]\n\n"
        "### How we worked\n\n"
        "Each visit followed the same three steps.\n\n"
        "- Read the annual report\n- Walk through a ward\n- Ask about failures\n\n"
        "Nobody was paid for taking part.\n\n"
        "[^visits]: Two of the visits took place online.\n"
    ),
    "barriers": (
        "Money is rarely the only obstacle to a pilot.\n\n"
        "| Barrier | Regions |\n| --- | --- |\n| Procurement | Four |\n"
        "| Staffing | Seven |\n\n"
        "Small suppliers suffer most from long tenders.\n\n"
        "Shared contracts have helped along the coast.\n"
    ),
    "outlook": (
        "The next edition will look at prevention.\n\n"
        "We invite other networks to send their cases.\n"
    ),
}
THEMES = {"home": "Care at home", "buying": "Buying together", "skills": "Staff skills"}
# The title, theme, region, country, organisation and what each is about.
_PRACTICES = (
    ("Night line", "home", "Tartu", "EE", "Lakeside Hospital", "phone advice"),
    ("Client panel", "buying", "Kurzeme", "LV", "Amber Trust", "product testing"),
    ("Fall sensors", "home", "Harju", "EE", "Birch Homes", "floor monitoring"),
    ("Joint tender", "buying", "Vidzeme", "LV", "Cedar Agency", "pooled purchasing"),
    ("Ward school", "skills", "Viru", "EE", "Delta College", "bedside teaching"),
    ("Meal robots", "home", "Latgale", "LV", "Elm Kitchens", "lunch delivery"),
    ("Open ledger", None, "Saare", "EE", "Fjord Council", "public accounting"),
    ("Village bus", None, "Zemgale", "LV", "Grove Transit", "shared transport"),
)
# The title, addressee, supporting practice and what each asks for.
_RECOMMENDATIONS = (
    ("No pilot without a payer", "regional", 1, "agree on reimbursement early"),
    ("Shorter tenders", "national", 4, "cap the length of procedures"),
    ("Time to learn", "regional", 5, "protect hours for training"),
    ("Common standards", "eu", 3, "align the rules for devices"),
    ("Ask the clients", "national", 2, "involve older people in choices"),
    ("Publish the costs", "eu", 7, "require open figures from projects"),
)


def open_group(database, *, recommendations):
    """Return the group, with its first draft stored; later calls get a copy."""
    fill = partial(_seed, database, recommendations)
    paper = populate_cached(database, (__name__, recommendations), fill)
    paper = replace(paper, group=copy(paper.group))
    paper.group.database = database
    return paper


def next_draft(paper):
    """Create and store an edition, and return its Markdown and pictures."""
    snapshot, as_of = paper.do(editions.load_snapshot)
    draft = build_draft(snapshot, as_of=as_of)
    paper.do(editions.save_edition, edition=draft.edition, pictures=draft.pictures)
    return draft.edition.markdown, draft.pictures


def open_word(paper):
    """Create an edition and open its Word file."""
    markdown, pictures = next_draft(paper)
    return OpenWord(render_docx(markdown, pictures=pictures).content)


def preview_file(paper, name, data):
    """Return the chair's preview of a file, with its tracked changes."""
    group = paper.group
    upload = read_upload(group.database, group.sig.id, data, name=name, names=everyone)
    version = upload.tracked or upload.plain
    return paper.do(
        imports.preview_import,
        paper.chair,
        file_name=version.name,
        data=version.data,
        notes=version.notes,
    )


def part_of(markdown, anchor):
    """Return a heading and its text, up to the next heading with an id."""
    part = rf"^#[^\n]*\{{#{anchor}\}}.*?(?=^#[^\n]*\{{#)"
    return re.search(part, markdown, flags=re.DOTALL | re.MULTILINE)[0]


def without_part(markdown, anchor):
    return markdown.replace(part_of(markdown, anchor), "")


def _seed(database, recommendations):
    paper = seed_paper(database)
    group = paper.group
    author = group.add(Role.MEMBER, "UAUTHOR", group.estonia)
    with database.begin() as session:
        _add_themes(session, group.sig)
        _add_chapter(session, group.sig, "barriers", after="introduction")
        work = UnitOfWork(session=session, sig=group.sig, now=group.clock())
        change_objectives(work, PURPOSE)
    for key, body in CHAPTERS.items():
        paper.write(key, body)
    for number, row in enumerate(_PRACTICES, start=1):
        add_practice(database, group.clock, author, paper.chair, _practice(number, row))
    with database.begin() as session:
        for row in _RECOMMENDATIONS[:recommendations]:
            _add_recommendation(session, paper.chair, row)
    next_draft(paper)
    return paper


def _add_themes(session, sig):
    themes = (
        Theme(slug=slug, label=label, position=position)
        for position, (slug, label) in enumerate(THEMES.items(), start=1)
    )
    theme_rows.ensure_themes(session, sig.id, themes)


def _add_chapter(session, sig, key, *, after):
    stored = section_rows.list_sections(session, sig.id)
    order = [item.id for item in stored]
    index = [item.section.key for item in stored].index(after) + 1
    new = Section(key=key, title=key.title(), position=0, mode=SectionMode.HANDWRITTEN)
    order.insert(index, section_rows.add(session, ensure_paper(session, sig), new))
    section_rows.reorder(session, order)


def _practice(number, row):
    title, theme, region, country, organisation, topic = row
    return PracticeContent(
        title=title,
        summary=f"A service built around {topic} for older people.",
        problem=f"Nobody was in charge of {topic} before.",
        description=(
            f"The team began with {topic} in one district.\n\n"
            f"Volunteers now explain {topic} to newcomers.\n\n"
            f"A yearly review keeps {topic} on course."
        ),
        organisation=organisation,
        country=country,
        nuts_name=region,
        themes=(theme,) if theme else (),
        funding=Funding(total=110_000 * number, currency="EUR"),
        evidence=f"Complaints about {topic} fell by {20 + number} %.",
        transfer=f"Start small when you introduce {topic}.",
    )


def _add_recommendation(session, chair, row):
    title, addressee, evidence, demand = row
    item = make_recommendation(
        title=title,
        statement=f"Authorities should {demand}.",
        rationale=f"Projects stall unless they {demand}.",
        addressees=(addressee,),
        evidence=(evidence,),
    )
    recommendation_rows.add(
        session,
        chair.sig.id,
        item,
        source=title,
        author_id=chair.person.id,
        cluster_id=None,
    )
