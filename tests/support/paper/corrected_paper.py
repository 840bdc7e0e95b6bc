"""A paper with practices and recommendations, for tests of correcting its drafts."""

from copy import copy
from dataclasses import dataclass, replace

from bot.domain.common.permissions import Role
from bot.domain.practices import PracticeContent
from bot.services import practices
from bot.services.group.setup.settings import change_objectives
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.whitepaper import editions as whitepaper
from bot.services.whitepaper.paper_import import commands as imports
from bot.uploads import whitepaper as uploads
from storage import recommendations as recommendation_rows
from storage.group import sigs
from storage.practices import records as practice_rows
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents.customising.template_sources import (
    NO_CUSTOM_TEMPLATES,
)
from templates.whitepaper.documents.word_export.word import render_docx

from support.databases.database_cache import populate_cached
from support.paper.factories_paper import make_recommendation
from support.paper.paper_group import PaperFixture, seed_paper
from support.paper.word_editor import WordEditor
from support.practices.review_group import DECLARED

PURPOSE = "We want learn from each other.\n\nWe write a paper together."
NIGHT_LINE = PracticeContent(
    title="Night line for R&D wards",
    summary="A phone line what nurses call at night.",
    description=(
        "Nurses was alone at night.\n\nSince 2023 we have one number.\nA doctor "
        "answers in 3*5 minutes.\n\nThe region pays."
    ),
    organisation="Lakeside Hospital",
    country="EE",
    evidence="Transfers went down 28 %.",
    transfer="Start with one ward.",
)
PANEL = PracticeContent(
    title="Client panel",
    description="Older clients test **each** product:\n\n- at home\n- during 3 weeks",
    formatted=("description",),
    country="LV",
    evidence="44 products tested.",
)
STATEMENT = "Regions should agree a payer before they fund a pilot."
ONE_SENTENCE = "regions should pay for outcomes"


def add_practice(database, clock, author, chair, content):
    """Submit a practice and accept it."""
    practice = practices.submit(
        database,
        clock,
        author,
        nonce=content.title,
        change=lambda _: content,
        declaration=DECLARED,
        needed=0,
    )
    practices.accept(database, clock, chair, practice_id=practice.id)


def add_records(database, clock, author, chair):
    """Add two practices, two adopted recommendations and the group's purpose."""
    for content in (NIGHT_LINE, PANEL):
        add_practice(database, clock, author, chair, content)
    recommendations = (
        make_recommendation(
            title="No pilot without payer",
            statement=STATEMENT,
            rationale="Pilots die when the grant ends.",
            evidence=(1,),
        ),
        make_recommendation(
            title=ONE_SENTENCE, statement=f"{ONE_SENTENCE}.", rationale=""
        ),
    )
    with database.begin() as session:
        for item in recommendations:
            recommendation_rows.add(
                session,
                chair.sig.id,
                item,
                source=item.title,
                author_id=chair.person.id,
                cluster_id=None,
            )
        work = UnitOfWork(session=session, sig=chair.sig, now=clock())
        change_objectives(work, PURPOSE)


@dataclass
class CorrectedPaper(PaperFixture):
    """A paper whose practices are by ``author``."""

    author: object = None

    def add(self, content):
        group = self.group
        add_practice(group.database, group.clock, self.author, self.chair, content)

    def practice(self, number):
        with self.group.database.read() as session:
            return practice_rows.get(session, self.group.sig.id, number)

    def recommendation(self, number):
        with self.group.database.read() as session:
            return recommendation_rows.find(session, self.group.sig.id, number)

    def purpose(self):
        with self.group.database.read() as session:
            return sigs.get(session, self.group.sig.id).objectives

    def edit_in_slack(self, number, caller=None, **texts):
        practice = self.practice(number)
        self.do(
            practices.edit,
            caller or self.chair,
            practice_id=practice.id,
            revision=practice.revision,
            change=lambda content: replace(content, **texts),
        )

    def draft(self, custom=NO_CUSTOM_TEMPLATES):
        snapshot, as_of = self.do(whitepaper.load_snapshot)
        edition = documents.build_draft(snapshot, as_of=as_of, custom=custom).edition
        return self.do(whitepaper.save_edition, edition=edition).markdown

    def word(self):
        """Create a draft and open it in Word."""
        return WordEditor(render_docx(self.draft()).content)

    def read(self, word, **options):
        group = self.group
        return uploads.read_upload(
            group.database, group.sig.id, word.save(), name="draft.docx", **options
        )

    def import_version(self, version, caller=None):
        preview = self.do(
            imports.preview_import,
            caller,
            file_name=version.name,
            data=version.data,
            notes=version.notes,
        )
        result = self.apply_import(preview, caller)
        assert result.is_applied
        return result.plan


def seed_records(database, *steps):
    """Return a group with a paper that prints practices and recommendations.

    Each of the ``steps`` is called with the paper, and its changes are cached too.
    """
    paper = populate_cached(database, (__name__, steps), lambda: _seed(database, steps))
    group = copy(paper.group)
    group.database = database
    group.clock = copy(group.clock)
    return replace(paper, group=group)


def _seed(database, steps):
    paper = seed_paper(database)
    group = paper.group
    author = group.add(Role.MEMBER, "UAUTHOR", group.estonia)
    add_records(database, group.clock, author, paper.chair)
    paper = CorrectedPaper(group, paper.chair, paper.editor, author)
    for step in steps:
        step(paper)
    return paper
