"""Storing the order and what is left out, and what authors are told about it."""

from dataclasses import replace

import pytest

from bot.domain.common.errors import StaleVersionError
from bot.domain.common.outbox import MessageKind, MessageState
from bot.domain.practices import PracticeStatus
from bot.features.registry import RENDERERS
from bot.services import practices
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.recommendations import commands as recommendations
from bot.services.whitepaper import arrangement, outline, publishing
from storage.common import outbox
from storage.common.statements import update_rows
from storage.tables import OutboxRow
from storage.whitepaper import papers
from templates.practices import cards, notifications
from templates.recommendations import messages
from templates.whitepaper.documents.drafts import build_draft

from support.exchange.exchange_files import export_json, import_json
from support.paper.corrected_paper import PANEL, seed_records

pytestmark = pytest.mark.extended

KIND = MessageKind.PAPER_SELECTION


@pytest.fixture
def paper(database):
    return seed_records(database)


def step(paper, function, *arguments, actor=None, **options):
    group = paper.group
    with group.database.begin() as session:
        work = UnitOfWork(
            session=session,
            sig=group.sig,
            now=group.clock(),
            actor_id=actor.person.id if actor else None,
        )
        function(work, *arguments, **options)


def leave_out(paper, *refs, batch="first", actor=None):
    options = {"is_left_out": True, "batch": batch, "actor": actor}
    step(paper, arrangement.set_left_out, refs, **options)


def put_back(paper, *refs, batch="second", actor=None):
    options = {"is_left_out": False, "batch": batch, "actor": actor}
    step(paper, arrangement.set_left_out, refs, **options)


def stored(database, sig):
    with database.read() as session:
        found = papers.paper(session, sig.id)
    return found.order, found.left_out


def pending(database):
    with database.read() as session:
        return outbox.MESSAGES.all(session, kind=KIND, state=MessageState.PENDING)


def deliver(paper):
    """Send or cancel what is pending, and return the recipients and texts."""
    database = paper.group.database
    sent = []
    for message in pending(database):
        post = RENDERERS[KIND](database, message)
        state = MessageState.SENT if post else MessageState.CANCELLED
        with database.begin() as session:
            update_rows(session, OutboxRow, {"state": state}, id=message.id)
        if post:
            sent.append((message.recipient, post.text))
    return sent


def test_only_the_groups_records_are_stored_and_only_once(paper, database):
    step(paper, arrangement.set_order, ["P-2", "R-2", "P-9", "P-1", "P-2"])
    leave_out(paper, "R-1", "P-2", "P-9")
    leave_out(paper, "P-2")
    paper.do(outline.update_title, paper.chair, values={"title": "Renamed"})

    assert stored(database, paper.group.sig) == (("P-2", "R-2", "P-1"), ("P-2", "R-1"))
    assert paper.practice(2).status is PracticeStatus.ACCEPTED


def test_each_author_gets_one_message_for_a_batch(paper):
    leave_out(paper, "P-1", "R-1")
    leave_out(paper, "P-2")

    (first, practices_text), (second, text) = sorted(deliver(paper))

    assert (first, second) == ("UAUTHOR", "UCHAIR")
    assert "*P-1 Night line for R&amp;D wards*\n• *P-2 Client panel*" in practices_text
    assert text == (
        "*R-1 No pilot without payer* has been left out of the white paper. It stays "
        "in the group's records, and an editor can put it back."
    )


@pytest.mark.essential
def test_one_message_reports_both_directions(paper):
    leave_out(paper, "P-1")
    deliver(paper)
    leave_out(paper, "P-2", batch="second")
    put_back(paper, "P-1", batch="second")

    ((_, text),) = deliver(paper)

    assert "Client panel* has been left out" in text
    assert "wards* has been put back" in text


def test_every_real_change_is_reported_once(paper):
    counts = []
    for change in (leave_out, leave_out, put_back, put_back, leave_out):
        change(paper, "P-1", batch="same")
        counts.append(len(deliver(paper)))

    assert counts == [1, 0, 1, 0, 1]


def test_change_that_is_undone_in_time_is_never_mentioned(paper):
    leave_out(paper, "P-1", "P-2")
    put_back(paper, "P-1")

    ((_, text),) = deliver(paper)
    assert "P-2" in text
    assert "P-1" not in text

    put_back(paper, "P-2", batch="third")
    leave_out(paper, "P-2", batch="fourth")
    assert deliver(paper) == []


def test_author_is_not_told_of_own_change_or_its_reversal(paper):
    leave_out(paper, "R-1", actor=paper.chair)
    assert deliver(paper) == []

    put_back(paper, "R-1", actor=paper.editor)
    assert deliver(paper) == []


def test_message_in_flight_is_cancelled_once_it_is_untrue(paper, database):
    leave_out(paper, "P-1")
    (message,) = pending(database)
    put_back(paper, "P-1")

    assert RENDERERS[KIND](database, message) is None


def test_nothing_is_said_about_a_withdrawn_practice(paper):
    leave_out(paper, "P-1")
    deliver(paper)
    put_back(paper, "P-1")
    paper.do(practices.withdraw, paper.author, practice_id=paper.practice(1).id)

    assert deliver(paper) == []


def test_cards_and_confirmations_say_that_it_is_left_out(paper):
    for number in range(3, 12):
        paper.add(replace(PANEL, title=f"Panel {number}"))
    leave_out(paper, "P-11", "R-2")
    first, second = paper.do(recommendations.list_recommendations)

    assert "left out" in cards.card(paper.practice(11)).text
    assert "left out" not in cards.card(paper.practice(1)).text
    assert "next draft" not in notifications.edited_for_author(paper.practice(11)).text
    assert "Left out" in str(messages.card(second).content())
    assert "Left out" not in str(messages.card(first).content())


def test_publishing_skips_a_left_out_practice(paper):
    def request():
        snapshot, as_of, _ = paper.do(publishing.prepare_publication, paper.chair)
        draft = build_draft(snapshot, as_of=as_of)
        printed = {box.number for box in draft.document.register}
        return publishing.PublishRequest(edition=draft.edition, practices=printed)

    outdated = request()
    leave_out(paper, "P-1")
    with pytest.raises(StaleVersionError):
        paper.do(publishing.publish, paper.chair, publication=outdated)
    paper.do(publishing.publish, paper.chair, publication=request())

    assert paper.practice(1).status is PracticeStatus.ACCEPTED
    assert paper.practice(2).status is PracticeStatus.PUBLISHED


@pytest.mark.slow
def test_both_lists_survive_export_and_import(paper, second_database, tmp_path):
    step(paper, arrangement.set_order, ["P-2", "P-1"])
    leave_out(paper, "R-2")
    exported = export_json(paper.group.database, tmp_path / "out")
    exported["white_paper"]["left_out"].append("P-9")

    report = import_json(second_database, exported)
    assert stored(second_database, report.sig) == (("P-2", "P-1"), ("R-2",))
    assert any("P-9" in warning for warning in report.warnings)

    del exported["white_paper"]["order"], exported["white_paper"]["left_out"]
    import_json(second_database, exported)
    assert stored(second_database, report.sig) == (("P-2", "P-1"), ("R-2",))
