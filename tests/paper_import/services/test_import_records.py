"""Loading and saving the records whose texts a draft can correct."""

from dataclasses import replace

import pytest

from bot.domain.common.errors import StaleVersionError
from bot.domain.common.permissions import Role
from bot.domain.recommendations.amendments import ChangeKind
from bot.domain.whitepaper.paper_import.record_fields import FieldKey, RecordKey
from bot.domain.whitepaper.paper_import.reimport import (
    BodyEdit,
    PaperImportPlan,
    RecordEdit,
)
from bot.domain.whitepaper.states import MergeOutcome
from bot.services.group.setup.settings import change_objectives
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork
from bot.services.whitepaper.paper_import import records as import_records

from support.databases import stored
from support.factories import NOW
from support.paper.corrected_paper import NIGHT_LINE, PURPOSE, seed_records

pytestmark = pytest.mark.extended

P1, P2, R1, R2, GROUP = map(RecordKey.parse, ("p-1", "p-2", "r-1", "r-2", "purpose"))


@pytest.fixture
def paper(database):
    return seed_records(database)


def within(paper, caller, step, *arguments, **options):
    """Run a step in a member's transaction or, without a caller, in the operator's."""
    with paper.group.database.begin() as session:
        work = UnitOfWork(session=session, sig=paper.group.sig, now=NOW)
        if caller:
            work = UserUnitOfWork.for_caller(caller, session, NOW)
        return step(work, *arguments, **options)


def load(paper, *keys):
    with paper.group.database.read() as session:
        return import_records.load_records(session, paper.group.sig.id, keys)


def edit_of(paper, key, name):
    """Return an edit that changes a field to “New”."""
    record = load(paper, key)[key]
    field = BodyEdit(
        key=str(FieldKey(key, name)),
        title=name,
        fate=MergeOutcome.CHANGED,
        base=record.text(name),
        current=record.text(name),
        edited="New",
        result="New",
        revision=record.revision,
    )
    return RecordEdit(anchor=key.anchor, title=record.title, fields=(field,))


def save(paper, *edits, caller=None, **options):
    options = {"kinds": {}, "batch": "1", "needed": 0} | options
    within(paper, caller or paper.chair, import_records.save_records, edits, **options)


def test_only_editable_records_are_loaded(paper, database):
    stored.update(database, "practice", {"status": "withdrawn"}, number=2)
    stored.update(database, "recommendation", {"status": "rejected"}, number=2)

    assert [*load(paper, P1, P2, R1, R2, GROUP)] == [P1, R1, GROUP]
    assert load(paper, R1)[R1].recommendation == paper.recommendation(1)


def test_latest_text_comes_first(paper, database):
    paper.edit_in_slack(1, title="New")
    for purpose in ("Second", "Third"):
        within(paper, None, change_objectives, purpose)

    record = load(paper, P1)[P1]

    assert (record.text("title"), record.revision, len(record.versions)) == (
        "New",
        2,
        2,
    )
    assert record.content == replace(NIGHT_LINE, title="New")
    with database.read() as session:
        purposes = import_records.purposes(session, paper.group.sig.id)
    assert purposes == ["Third", "Second", PURPOSE]


def test_edits_that_the_importer_cannot_make_alone_are_marked(paper, database):
    colleague = paper.group.add(Role.EDITOR, "UCOLLEAGUE", paper.group.estonia)
    edits = (
        edit_of(paper, P1, "title"),
        edit_of(paper, R1, "title"),
        edit_of(paper, GROUP, "purpose"),
    )
    plan = PaperImportPlan(version="0.1", records=edits)
    for leader in (paper.chair, None):
        assert within(paper, leader, import_records.for_importer, plan) == plan
    stored.update(database, "person", {"state": "left"}, id=paper.author.person.id)

    marked = within(paper, colleague, import_records.for_importer, plan)

    practice, recommendation, purpose = marked.records
    assert practice == replace(edits[0], needs_approval=True, reaches_author=False)
    assert recommendation == edits[1]
    assert not purpose.has_clean_edits


def test_edit_with_nothing_to_save_does_not_hold_up_the_next_record(paper):
    empty = replace(edit_of(paper, GROUP, "purpose"), fields=())

    save(paper, empty, edit_of(paper, P1, "title"))

    assert (paper.purpose(), paper.practice(1).content.title) == (PURPOSE, "New")


@pytest.mark.parametrize(
    ("key", "name"), [(P1, "title"), (R1, "rationale"), (GROUP, "purpose")]
)
def test_record_that_changed_after_planning_is_not_overwritten(paper, key, name):
    edit = replace(edit_of(paper, key, name), suggested_kind=ChangeKind.EDITORIAL)
    save(paper, edit)
    assert load(paper, key)[key].text(name).strip() == "New"

    with pytest.raises(StaleVersionError, match="has just edited"):
        save(paper, edit)


def test_correction_gets_as_many_reviewers_as_are_needed(paper, database):
    colleague = paper.group.add(Role.EDITOR, "UCOLLEAGUE", paper.group.estonia)
    paper.group.add(Role.REVIEWER, "UREVIEWER", paper.group.estonia)

    save(paper, edit_of(paper, P1, "title"), caller=colleague, needed=0)
    save(paper, edit_of(paper, P2, "title"), caller=colleague, needed=2, batch="2")

    missing = stored.messages(database, "review_missing")
    assert [message.object_id for message in missing] == [paper.practice(2).id]


def test_author_who_has_left_is_reported_only_on_request(paper, database):
    stored.update(database, "person", {"state": "left"}, id=paper.author.person.id)

    save(paper, edit_of(paper, P1, "title"))
    assert not stored.messages(database, "not_reached")

    save(paper, edit_of(paper, P2, "title"), reports_unreached=True)
    assert stored.messages(database, "not_reached")
