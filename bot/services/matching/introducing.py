"""Needs and offers that fit: asking their two people, and bringing them together."""

from collections.abc import Mapping
from contextlib import suppress
from datetime import datetime, timedelta

from bot.domain.errors import InvalidTransitionError, NotAllowedError, NotFoundError
from bot.domain.matching import Introduction, Offer, OfferKind, Standing, other_side
from bot.domain.matching.pairs import (
    Direct,
    Holders,
    Match,
    Pair,
    Request,
    Together,
    fit,
    held_by,
    pairs,
)
from bot.domain.outbox import Message, MessageKind, MessageState
from bot.domain.permissions import Permission, may
from bot.domain.sigs import Person
from bot.services.work import Asked, Work, reads, saves, tells
from storage import matching as rows
from storage import members as member_rows
from storage import outbox
from storage import sigs as sig_rows
from storage.database import Database

# A question that reaches somebody weeks late, and a word to two who agreed then.
_USEFUL = timedelta(days=14)
_USEFUL_TOGETHER = timedelta(days=30)
# Slack's words for: one of these people cannot be written to.
_UNREACHABLE = {
    "user_disabled",
    "user_not_found",
    "user_not_visible",
    "invalid_user_combination",
}


def is_of(offer: Offer, cluster_id: int | None, known: Holders) -> bool:
    """Whether a need or offer is one of this cluster, also by merger."""
    if cluster_id is None:
        return False
    return cluster_id in {offer.cluster_id, *held_by(offer.cluster_id, known)}


def contact(work: Work, offer: Offer, known: Holders) -> Person | None:
    """Return whom to ask about a need or offer, or None when there is nobody.

    Somebody who left, whose account is deactivated, who now speaks for another
    cluster or lost the voice of one is nobody to ask.
    """
    if offer.person_id is None:
        return None
    actor = member_rows.actor(work.session, offer.sig_id, offer.person_id)
    if actor is None or not may(actor, Permission.STATE_OFFER, today=work.today):
        return None
    if not is_of(offer, actor.cluster_id, known):
        return None
    person = member_rows.person(work.session, offer.person_id)
    return person if person.user_id else None


def request(
    work: Work, introduction: Introduction, side: OfferKind, known: Holders
) -> Request:
    """Return an introduction as one of its two people sees it."""
    own, other = _both(work, introduction, side)
    is_open = own.is_open(work.today) and other.is_open(work.today)
    person, is_reachable = contact(work, other, known), False
    if person and person.id == introduction.person_of(other_side(side)):
        asked = outbox.by_key(work.session, _asked_key(introduction.id, person.id))
        is_reachable = asked is None or asked.state is not MessageState.FAILED
    standing = introduction.standing(side, is_open=is_open, is_reachable=is_reachable)
    return Request(
        introduction=introduction, side=side, own=own, other=other, standing=standing
    )


def ask(work: Work, introduction: Introduction, people: Mapping[Offer, Person]) -> None:
    """Ask both people, each once, when their quiet hours allow it."""
    ends = work.sig.end_of(min(each.until for each in people))
    for offer, person in people.items():
        if introduction.answer_of(offer.kind) is None:
            due = work.sig.when_awake(work.now, person.zone)
            work.send(
                MessageKind.INTRODUCTION_ASKED,
                introduction.id,
                to=person.user_id,
                key=_asked_key(introduction.id, person.id),
                due=due,
                until=min(due + _USEFUL, max(ends, due)),
            )


def bring_together(work: Work, introduction: Introduction) -> None:
    """Open one message for the two who agreed."""
    people = _people(work, introduction)
    to = ",".join(sorted(person.user_id for person in people if person.user_id))
    kind, key = MessageKind.INTRODUCTION, _together_key(introduction.id)
    work.send(kind, introduction.id, to=to, key=key, until=_USEFUL_TOGETHER)


def refresh(work: Work, introduction: Introduction, *, mark: str) -> None:
    """Let the questions to both people say what is true now, without a new ping."""
    _tell_each(work, introduction, MessageKind.INTRODUCTION_ANSWERED, mark, _USEFUL)


def refresh_requests(work: Work, offer: Offer) -> None:
    """Refresh the questions that wait for an answer about a need or offer."""
    for ids, each in rows.introductions(work.session, work.sig.id).items():
        if offer.id in ids and not each.is_settled:
            refresh(work, each, mark=f"offer:{offer.id}:v{offer.version}")


@tells
def request_of(work: Work, message: Message) -> Request | None:
    """Return what a question to one person speaks of; None when it is void.

    A question that is not sent yet is void once there is nothing to ask; one that
    stands already still has to say how it ended.
    """
    known = rows.cluster_holders(work.session, work.sig.id)
    asked = request(work, *_for_message(work, message), known)
    if contact(work, asked.own, known) is None:
        return None  # the reader has left: what stands there stays
    is_question = message.kind is MessageKind.INTRODUCTION_ASKED
    return None if is_question and asked.standing is not Standing.ASKED else asked


@tells
def question_of(work: Work, message: Message) -> Message | None:
    """Return the question that a refresh changes."""
    introduction, side = _for_message(work, message)
    person_id = introduction.person_of(side) or 0
    return outbox.by_key(work.session, _asked_key(introduction.id, person_id))


@tells
def together(work: Work, message: Message) -> Together | None:
    """Return the two who agreed, or None when one of them has left since."""
    introduction = rows.introduction(work.session, work.sig.id, message.object_id)
    need, offer = _both(work, introduction, OfferKind.NEED)
    needs, offers = _users(work, need, offer)
    if not (introduction.is_agreed and needs and offers):
        return None
    return Together(need=need, offer=offer, need_user=needs, offer_user=offers)


def introduce_directly(
    db: Database, message: Message, *, worker: str, reason: str, now: datetime
) -> None:
    """Give the common message up and tell both directly how to reach each other.

    For workspaces where the bot may not open group messages (the scope mpim:write
    is optional), for accounts that Slack cannot bring together, and for somebody
    who left in the meantime. Where it cannot be found out whether the common message
    was posted, a word to each is the lesser evil: the message itself is not repeated.
    """
    with db.begin() as session, suppress(NotFoundError):
        over = MessageState.CANCELLED
        if not outbox.finish(
            session, message, state=over, worker=worker, reason=reason
        ):
            return
        introduction = rows.introduction(session, message.sig_id, message.object_id)
        if introduction.is_agreed:
            work = Work(
                session=session, sig=sig_rows.get(session, message.sig_id), now=now
            )
            kind = MessageKind.INTRODUCTION_DIRECT
            _tell_each(work, introduction, kind, "direct", _USEFUL_TOGETHER)


@tells
def direct(work: Work, message: Message) -> Direct | None:
    """Return what one of two who agreed is told directly; None for who left."""
    introduction, side = _for_message(work, message)
    own, other = _both(work, introduction, side)
    reader, user = _users(work, own, other)
    if not (introduction.is_agreed and reader):
        return None
    given_up = outbox.by_key(work.session, _together_key(introduction.id))
    why = outbox.with_reason(work.session, given_up.id) if given_up else None
    is_doubtful = why is not None and why[1] in _UNREACHABLE
    return Direct(own=own, other=other, other_user=user, is_doubtful=is_doubtful)


def _tell_each(
    work: Work,
    introduction: Introduction,
    kind: MessageKind,
    mark: str,
    useful: timedelta,
) -> None:
    for person in _people(work, introduction):
        key = f"introduction:{introduction.id}:{mark}:{person.id}"
        work.send(kind, introduction.id, to=person.user_id, key=key, until=useful)


def _users(work: Work, *offers: Offer) -> list[str | None]:
    """Return the Slack ids of their contacts."""
    known = rows.cluster_holders(work.session, work.sig.id)
    people = (contact(work, each, known) for each in offers)
    return [each.user_id if each else None for each in people]


def _both(work: Work, introduction: Introduction, first: OfferKind) -> list[Offer]:
    """Return what is stated on one side, and on the other."""
    ids = introduction.need_id, introduction.offer_id
    both = [rows.offer(work.session, work.sig.id, each) for each in ids]
    return both if first is OfferKind.NEED else both[::-1]


def _people(work: Work, introduction: Introduction) -> list[Person]:
    asked = (introduction.need_person_id, introduction.offer_person_id)
    return [member_rows.person(work.session, each) for each in asked if each]


def _for_message(work: Work, message: Message) -> tuple[Introduction, OfferKind]:
    """Return the introduction, and which side the message's reader is."""
    introduction = rows.introduction(work.session, work.sig.id, message.object_id)
    for person in _people(work, introduction):
        side = introduction.side_of(person.id)
        if person.user_id == message.recipient and side is not None:
            return introduction, side
    raise NotFoundError("Somebody else is asked about this now.")


def _asked_key(introduction_id: int, person_id: int) -> str:
    return f"introduction:{introduction_id}:asked:{person_id}"


def _together_key(introduction_id: int) -> str:
    return f"introduction:{introduction_id}:together"


# These leave something to answer.
_OPEN = {Standing.ASKED, Standing.WAITING, Standing.DECLINED}


@reads(Permission.MATCH_OFFERS)
def matches(work: Asked) -> tuple[Match, ...]:
    """Return the needs and offers of the group that fit, the best first."""
    offers = rows.offers(work.session, work.sig.id)
    known = rows.cluster_holders(work.session, work.sig.id)
    introductions = rows.introductions(work.session, work.sig.id)
    return tuple(
        _match(pair, introductions.get((pair.need.id, pair.offer.id)))
        for pair in pairs(offers, day=work.today, known=known)
    )


@saves(Permission.MATCH_OFFERS)
def propose(work: Asked, *, need_id: int, offer_id: int) -> Match:
    """Ask the two people of a pair privately; doing it again asks nobody twice."""
    need, offer = (
        rows.offer(work.session, work.sig.id, each) for each in (need_id, offer_id)
    )
    known = rows.cluster_holders(work.session, work.sig.id)
    pair = fit(need, offer, day=work.today, known=known)
    if pair is None:
        raise InvalidTransitionError(
            "These two do not fit any more: one was changed or closed in the "
            "meantime. Type /sig match to see what fits now."
        )
    people = {each: _contact(work, each, known) for each in (pair.need, pair.offer)}
    new = Introduction(
        sig_id=work.sig.id,
        need_id=pair.need.id,
        offer_id=pair.offer.id,
        need_person_id=people[pair.need].id,
        offer_person_id=people[pair.offer].id,
        proposed_by=work.caller.person.id,
    )
    first, is_new = rows.propose(work.session, new)
    asked = first.ask(
        need_person_id=new.need_person_id, offer_person_id=new.offer_person_id
    )
    if asked != first:
        asked = rows.save_introduction(work.session, asked)
    if not asked.is_settled:
        ask(work, asked, people)
    if is_new or asked != first:
        work.log("proposed", "introduction", asked.id)
    return _match(pair, asked)


@saves(Permission.STATE_OFFER)
def answer(work: Asked, *, introduction_id: int, yes: bool) -> Request:
    """Take what one of the two says; once both agreed they are brought together.

    The same answer again changes nothing; another one counts until both have
    answered. Where there is nothing to answer any more, the result says why.
    """
    session = work.session
    before = rows.lock_introduction(session, work.sig.id, introduction_id)
    side = before.side_of(work.caller.person.id)
    if side is None:
        raise NotAllowedError("Only the two people who were asked can answer.")
    known = rows.cluster_holders(session, work.sig.id)
    asked = request(work, before, side, known)
    person = contact(work, asked.own, known)
    if person is None or person.id != work.caller.person.id:
        raise NotAllowedError(
            f"You do not speak for {asked.own.cluster_name} about this any more, so "
            "its people decide."
        )
    if asked.standing not in _OPEN or before.answer_of(side) is yes:
        return asked
    after = rows.save_introduction(session, before.answer(side, work.now, yes=yes))
    if after.is_agreed:
        bring_together(work, after)
    if after.is_settled:
        refresh(work, after, mark="settled")
    work.log("agreed" if yes else "declined", "introduction", after.id)
    return request(work, after, side, known)


def _contact(work: Asked, offer: Offer, known: Holders) -> Person:
    person = contact(work, offer, known)
    if person is None:
        raise NotFoundError(
            f"There is nobody to ask at {offer.cluster_name}: whoever stated this "
            "does not speak for it any more. Somebody of that cluster can take it "
            "over: /sig offer list, then Edit and Save."
        )
    return person


def _match(pair: Pair, introduction: Introduction | None) -> Match:
    contacts = (pair.need.person_id, pair.offer.person_id)
    can_ask = introduction is None or (
        not introduction.is_settled
        and contacts != (introduction.need_person_id, introduction.offer_person_id)
    )
    return Match(pair=pair, introduction=introduction, can_ask=can_ask)
