"""Whom a practice is reviewed by: asking, reminding, and saying that it is over."""

from collections.abc import Collection
from datetime import timedelta

from sqlmodel import Session

from bot.domain.outbox import MessageKind
from bot.domain.permissions import TABLE, Permission, Role
from bot.domain.practices import (
    NUDGE_DAYS,
    Candidate,
    Opinion,
    Practice,
    Review,
    ReviewKind,
    ReviewState,
    choose,
    is_independent,
)
from bot.services.practices.telling import (
    NUDGE_USEFUL,
    tell,
    tell_leaders,
)
from bot.services.work import Work
from storage import members as member_rows
from storage import outbox
from storage import reviews as rows


def ask_reviewers(
    work: Work, practice: Practice, *, needed: int, is_known: bool = False
) -> None:
    """Ask as many as are needed about a text nobody has seen yet.

    Where there are too few, those who lead the group are told: one of them may decide.
    A group that has no reviewers at all decides so each time, and needs no reminder,
    unless the practice ``is_known``: the channel hears of it only once.
    """
    found = _candidates(work)
    chosen = choose(found, practice, taken=(), count=needed)
    for each in chosen:
        ask(work, practice, each)
    missing = needed - len(chosen)
    _say_if_too_few(work, practice, found, missing=missing, always=is_known)


def ask_again(work: Work, practice: Practice, *, before: int, needed: int) -> None:
    """Ask about a new text those who were asked about the text ``before``.

    What they had begun to write, and the answers they gave, stand in their form.
    """
    known = {each.person_id: each for each in _candidates(work)}
    taken: set[int] = set()
    asked = 0
    for review in rows.of_text(work.session, practice.id, before):
        who = known.get(review.reviewer_id or 0)
        was_asked = review.state is not ReviewState.CLOSED
        is_first = was_asked and review.kind is ReviewKind.REVIEWER
        if who and is_first and is_independent(who, practice):
            ask(work, practice, who, opinion=_carried(review))
            taken.add(who.cluster_id or 0)
            asked += 1
    close(work, practice, before, tells=False)
    missing = max(needed - asked, 0)
    found = tuple(known.values())
    others = choose(found, practice, taken=taken, count=missing)
    for who in others:
        ask(work, practice, who)
    _say_if_too_few(work, practice, found, missing=missing - len(others))


def ask_referee(work: Work, practice: Practice) -> Review | None:
    """Ask one more, because the reviewers disagree; None when nobody is left."""
    reviews = rows.of_text(work.session, practice.id, practice.revision)
    for each in reviews:
        if each.kind is ReviewKind.REFEREE:
            return each
    taken = {each.cluster_id for each in reviews if each.cluster_id is not None}
    found = _candidates(work)
    chosen = choose(found, practice, taken=taken, count=1, with_leaders=True)
    for who in chosen:
        return ask(work, practice, who, kind=ReviewKind.REFEREE)
    return None


def ask(
    work: Work,
    practice: Practice,
    who: Candidate,
    *,
    kind: ReviewKind = ReviewKind.REVIEWER,
    opinion: Opinion | None = None,
) -> Review:
    """Ask one person about the practice's present text, with reminders."""
    new = Review(
        sig_id=work.sig.id,
        practice_id=practice.id,
        revision=practice.revision,
        reviewer_id=who.person_id,
        cluster_id=who.cluster_id,
        kind=kind,
        opinion=opinion or Opinion(),
        asked_at=work.now,
    )
    review = rows.add(work.session, new)
    key = f"review:{review.id}:asked"
    tell(work, MessageKind.REVIEW_ASKED, review.id, to=who.user_id, key=key)
    for days in NUDGE_DAYS:
        due = review.asked_at + timedelta(days=days)
        tell(
            work,
            MessageKind.REVIEW_NUDGE,
            review.id,
            to=who.user_id,
            key=_nudge_key(review, days),
            due=work.sig.when_awake(due, who.zone),
            useful=NUDGE_USEFUL,
        )
    return review


def close(work: Work, practice: Practice, revision: int, *, tells: bool = True) -> None:
    """Let those who have not answered know that they need not any more."""
    for review in rows.of_text(work.session, practice.id, revision):
        cancel_nudges(work.session, review)
        if review.state is not ReviewState.OPEN:
            continue
        rows.close(work.session, review)
        if tells and review.reviewer_id is not None:
            reader = member_rows.person(work.session, review.reviewer_id).user_id
            key = f"review:{review.id}:over"
            tell(work, MessageKind.REVIEW_OVER, review.id, to=reader, key=key)


def cancel_nudges(session: Session, review: Review) -> None:
    """Send no reminder about a review that is there, or not needed now."""
    for days in NUDGE_DAYS:
        outbox.cancel(session, _nudge_key(review, days), reason="it moved on")


def _say_if_too_few(
    work: Work,
    practice: Practice,
    found: Collection[Candidate],
    *,
    missing: int,
    always: bool = False,
) -> None:
    has_reviewers = any(each.role is Role.REVIEWER for each in found)
    if missing > 0 and (has_reviewers or always):
        tell_leaders(work, practice, MessageKind.REVIEW_MISSING)


def _nudge_key(review: Review, days: int) -> str:
    return f"review:{review.id}:nudge:{days}"


def _carried(review: Review) -> Opinion:
    """Return what of a review holds for the next text: all of what was not sent."""
    if review.state is ReviewState.OPEN:
        return review.opinion
    return Opinion(answers=review.opinion.answers)


def _candidates(work: Work) -> tuple[Candidate, ...]:
    reviewers = TABLE[Permission.REVIEW_PRACTICE]
    return rows.candidates(work.session, work.sig.id, reviewers)
