"""An active group moves to another server and continues working."""

from datetime import timedelta

import pytest

from bot.domain.common.permissions import Role
from bot.domain.recommendations.rounds import RoundReply, Stance
from bot.domain.whitepaper.comments import CommentKind
from bot.services import exchange, recommendations
from bot.services.recommendations import rounds
from bot.services.whitepaper import comment_periods
from bot.services.whitepaper import comments as comment_service
from bot.services.whitepaper import imports as whitepaper_imports
from storage import recommendations as consensus
from storage.whitepaper import comments, editions, sections

from support.exchange_files import give, take
from support.paper_group import a_desk
from support.people import Group, reload

TYPED = {
    "title": "Let vouchers cross borders",
    "statement": "Regions should let vouchers be spent elsewhere. " * 50,
    "rationale": "Small companies find partners abroad.",
    "addressees": ["regional", "eu"],
    "evidence": "",
    "themes": [],
    "horizon": "short",
}


@pytest.fixture
def desk(database):
    desk = a_desk(database)
    desk.estonian = desk.group.add(Role.MEMBER, "UEE", desk.group.estonia)
    return desk


def later(desk, days):
    return (desk.group.clock() + timedelta(days=days)).date().isoformat()


def ask_about_a_recommendation(desk):
    found = desk.do(recommendations.propose, desk.estonian, nonce="form", typed=TYPED)
    desk.do(
        rounds.open_round,
        desk.chair,
        number=1,
        version=found.proposed.version,
        typed={"closes_on": later(desk, 20)},
    )
    objection = RoundReply(stance=Stance.OBJECT, reason="Who pays?", is_printed=True)
    desk.do(rounds.record_reply, desk.estonian, number=1, answer=objection)


def speak_about_the_paper(desk):
    typed = {"until": later(desk, 10), "note": "Before the meeting."}
    desk.do(comment_periods.open_period, desk.chair, nonce="w", typed=typed)
    section_id = desk.kept("introduction").id
    said = desk.do(
        comment_service.add_comment,
        desk.estonian,
        section_id=section_id,
        nonce="c",
        typed={"text": "", "proposal": "Shorter."},
    )
    state(
        desk.group, desk.estonian, section_id, "Too long.", consolidates=[str(said.id)]
    )


def state(group, who, section_id, text, *, version=1, consolidates=()):
    return group.do(
        comment_service.save_position,
        who,
        section_id=section_id,
        version=version,
        typed={"text": text, "consolidates": list(consolidates)},
    )


def leave_a_conflict(desk):
    draft = desk.draft()
    desk.write("introduction", "As Slack has it.\n")
    desk.bring(draft.replace("Our method.", "How the file says it."))


def test_a_group_at_work_goes_on_where_it_was(desk, second_database, tmp_path):
    ask_about_a_recommendation(desk)
    speak_about_the_paper(desk)
    leave_a_conflict(desk)
    database, sig = desk.group.database, desk.group.sig

    first = exchange.export(database, None, tmp_path / "first")
    report = take(second_database, (tmp_path / "first/convenor.json").read_bytes())
    second = exchange.export(second_database, None, tmp_path / "second")

    assert report.doubts == ()
    for one, other in zip(first, second, strict=True):
        assert one.read_bytes() == other.read_bytes()
    there = report.sig
    with database.read() as here, second_database.read() as moved:
        asked, still_asked = (
            consensus.listed(session, sig_id)[0]
            for session, sig_id in ((here, sig.id), (moved, there.id))
        )
        (conflict,) = editions.conflicts(moved, there.id)
        texts = [
            [each.body for each in sections.revisions(session, kept.id)]
            for session, sig_id in ((here, sig.id), (moved, there.id))
            for kept in sections.list_sections(session, sig_id)
        ]
    assert still_asked.positions == asked.positions
    assert still_asked.round == asked.round
    assert "How the file says it." in conflict.edited
    half = len(texts) // 2
    assert texts[:half] == texts[half:]


def test_people_go_on_with_what_came_in_a_file(desk, second_database, tmp_path):
    ask_about_a_recommendation(desk)
    speak_about_the_paper(desk)
    leave_a_conflict(desk)

    report = take(second_database, give(desk.group.database, tmp_path))

    moved = Group.__new__(Group)
    moved.database, moved.channel = second_database, desk.group.channel
    moved.clock, moved.sig = desk.group.clock, report.sig
    estonian, chair = reload(moved, desk.estonian), reload(moved, desk.chair)
    answer = RoundReply(stance=Stance.SUPPORT)
    said = moved.do(rounds.record_reply, estonian, number=1, answer=answer).standing
    with second_database.read() as session:
        positions = [
            each
            for each in comments.listed(session, moved.sig.id)
            if each.kind is CommentKind.POSITION
        ]
    (position,) = positions
    changed = state(
        moved,
        estonian,
        position.section_id,
        "Much too long.",
        version=position.version,
    )
    (conflict,) = moved.do(whitepaper_imports.list_conflicts, chair)
    assert said.tally.is_consensus
    assert changed.comment.id == position.id
    assert conflict.key == "introduction"
    moved.clock.moment += timedelta(days=30)
    assert rounds.close_overdue_rounds(second_database, moved.clock)
