"""An active group moves to another server and continues working."""

from datetime import timedelta

import pytest

from bot.domain.common.permissions import Role
from bot.domain.recommendations.rounds import RoundReply, Stance
from bot.domain.whitepaper.states import CommentKind
from bot.services import exchange
from bot.services.recommendations import commands as recommendations
from bot.services.recommendations import rounds
from bot.services.whitepaper import comments as comment_service
from bot.services.whitepaper.paper_import import commands as whitepaper_imports
from storage import recommendations as consensus
from storage.whitepaper import comments, editions, sections

from support.exchange.exchange_files import export_json, import_json
from support.paper.paper_group import seed_paper
from support.people import Group, reload

RECOMMENDATION = {
    "title": "Let vouchers cross borders",
    "statement": "Regions should let vouchers be spent elsewhere. " * 50,
    "rationale": "Small companies find partners abroad.",
    "addressees": ["regional", "eu"],
    "evidence": "",
    "themes": [],
    "horizon": "short",
}


@pytest.fixture
def paper(database):
    paper = seed_paper(database)
    paper.estonian = paper.group.add(Role.MEMBER, "UEE", paper.group.estonia)
    return paper


def days_from_now(paper, days):
    return (paper.group.clock() + timedelta(days=days)).date().isoformat()


def open_round(paper):
    result = paper.do(
        recommendations.propose, paper.estonian, nonce="form", values=RECOMMENDATION
    )
    paper.do(
        rounds.open_round,
        paper.chair,
        number=1,
        version=result.record.version,
        values={"closes_on": days_from_now(paper, 20)},
    )
    objection = RoundReply(stance=Stance.OBJECT, reason="Who pays?", is_printed=True)
    paper.do(rounds.record_reply, paper.estonian, number=1, reply=objection)


def comment_on_paper(paper):
    values = {"until": days_from_now(paper, 10), "note": "Before the meeting."}
    paper.do(comment_service.open_period, paper.chair, nonce="w", values=values)
    section_id = paper.stored("introduction").id
    comment = paper.do(
        comment_service.add_comment,
        paper.estonian,
        section_id=section_id,
        nonce="c",
        values={"text": "", "proposal": "Shorter."},
    )
    save_position(
        paper.group,
        paper.estonian,
        section_id,
        "Too long.",
        consolidates=[str(comment.id)],
    )


def save_position(group, caller, section_id, text, *, version=1, consolidates=()):
    return group.do(
        comment_service.save_position,
        caller,
        section_id=section_id,
        version=version,
        values={"text": text, "consolidates": list(consolidates)},
    )


def create_conflict(paper):
    draft = paper.draft()
    paper.write("introduction", "As Slack has it.\n")
    paper.import_draft(draft.replace("Our method.", "How the file says it."))


@pytest.mark.slow
def test_rounds_comments_and_conflicts_round_trip(paper, second_database, tmp_path):
    open_round(paper)
    comment_on_paper(paper)
    create_conflict(paper)
    database = paper.group.database
    sig = paper.group.sig

    first = exchange.export(database, None, tmp_path / "first")
    report = import_json(
        second_database, (tmp_path / "first/convenor.json").read_bytes()
    )
    second = exchange.export(second_database, None, tmp_path / "second")

    assert report.warnings == ()
    for a, b in zip(first, second, strict=True):
        assert a.read_bytes() == b.read_bytes()
    target = report.sig
    with database.read() as source, second_database.read() as moved:
        original, copy = (
            consensus.list_records(session, sig_id)[0]
            for session, sig_id in ((source, sig.id), (moved, target.id))
        )
        (conflict,) = editions.conflicts(moved, target.id)
        texts = [
            [revision.body for revision in sections.revisions(session, section.id)]
            for session, sig_id in ((source, sig.id), (moved, target.id))
            for section in sections.list_sections(session, sig_id)
        ]
    assert copy.positions == original.positions
    assert copy.round == original.round
    assert "How the file says it." in conflict.edited
    half = len(texts) // 2
    assert texts[:half] == texts[half:]


@pytest.mark.slow
def test_members_can_continue_work_after_move(paper, second_database, tmp_path):
    open_round(paper)
    comment_on_paper(paper)
    create_conflict(paper)

    report = import_json(second_database, export_json(paper.group.database, tmp_path))

    moved = Group.__new__(Group)
    moved.database = second_database
    moved.channel = paper.group.channel
    moved.clock = paper.group.clock
    moved.sig = report.sig
    estonian = reload(moved, paper.estonian)
    chair = reload(moved, paper.chair)
    answer = RoundReply(stance=Stance.SUPPORT)
    standing = moved.do(rounds.record_reply, estonian, number=1, reply=answer).view
    with second_database.read() as session:
        positions = [
            c
            for c in comments.list_comments(session, moved.sig.id)
            if c.kind is CommentKind.POSITION
        ]
    (position,) = positions
    changed = save_position(
        moved,
        estonian,
        position.section_id,
        "Much too long.",
        version=position.version,
    )
    (conflict,) = moved.do(whitepaper_imports.list_conflicts, chair)
    assert standing.tally.is_consensus
    assert changed.comment.id == position.id
    assert conflict.key == "introduction"
    moved.clock.moment += timedelta(days=30)
    assert rounds.close_overdue_rounds(second_database, moved.clock)
