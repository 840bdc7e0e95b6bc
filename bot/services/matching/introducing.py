"""Needs and offers that fit, and bringing their two people together."""

from bot.domain.errors import InvalidTransitionError, NotAllowedError, NotFoundError
from bot.domain.matching import Introduction, Offer, Standing
from bot.domain.matching.pairs import Holders, Match, Pair, Request, fit, pairs
from bot.domain.permissions import Permission
from bot.domain.sigs import Person
from bot.services.matching.telling import ask, bring_together, contact, refresh, request
from bot.services.work import Asked, reads, saves
from storage import matching as rows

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
    before = rows.introduction(session, work.sig.id, introduction_id, lock=True)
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
