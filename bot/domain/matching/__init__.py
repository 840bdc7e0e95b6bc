"""What a cluster looks for or offers, and the introductions that follow.

States, for each side::

    asked -> waiting (said yes) -> introduced, when the other agrees too
    asked -> declined (said no) -> over
    waiting <-> declined, until the other has answered
    waiting -> not now, when the other says no
"""

from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import date, datetime
from enum import StrEnum
from typing import Annotated

from dateutil.relativedelta import relativedelta

from bot.domain.errors import InvalidTransitionError
from bot.domain.records import (
    KEY,
    Asks,
    Choice,
    Column,
    Day,
    Flag,
    Named,
    Refers,
    Words,
)
from bot.domain.references import Kind
from bot.domain.text import normalise

MAX_TEXT = 300
DEFAULT_MONTHS = 6
MOST_MONTHS = 24


class OfferKind(StrEnum):
    """Whether a cluster looks for something or has it."""

    NEED = "need"
    OFFER = "offer"


class OfferState(StrEnum):
    """Whether it still stands; past its last day it is closed by itself."""

    OPEN = "open"
    CLOSED = "closed"


class Shown(StrEnum):
    """Which part of the list somebody looks at."""

    OURS = "ours"
    ALL = "all"
    NEEDS = "needs"
    OFFERS = "offers"


@dataclass(frozen=True, slots=True, kw_only=True)
class Offer:
    """A need or an offer of a cluster.

    ``person_id`` is whom the group knows as its contact; ``until`` is its last day
    and ``stated_on`` its first, in the group's home zone. ``theme`` is a slug, that
    of the successor where the theme was merged. ``may_print`` is the consent to
    stand in the white paper.
    """

    id: int = 0
    sig_id: int
    nonce: Annotated[str, KEY, Named("id")] = ""
    kind: Annotated[OfferKind, Choice(OfferKind), Asks(first=True)]
    cluster_id: int
    cluster_name: str = ""
    person_id: int | None = None
    theme: Annotated[str | None, Refers("theme"), Asks(first=True)] = None
    theme_label: str = ""
    practice_id: int | None = None
    practice_number: Annotated[
        int | None,
        Refers(Kind.PRACTICE),
        Named("practice"),
        Column("practice_id"),
        Asks("practice", says="{}"),
    ] = None
    text: Annotated[str, Words(), Asks(first=True)]
    until: Annotated[date, Day(), Asks(says="until {}")]
    stated_on: Annotated[date, Day()]
    may_print: Annotated[bool, Flag(), Asks("print")] = False
    state: Annotated[OfferState, Choice(OfferState)] = OfferState.OPEN
    version: int = 1

    def is_open(self, day: date) -> bool:
        """Whether it stands on that day."""
        return self.state is OfferState.OPEN and self.until >= day

    def reopen(self, day: date) -> "Offer":
        """Return it as open; one whose last day is over gets a new one."""
        until = self.until if self.until >= day else default_until(day)
        return replace(self, state=OfferState.OPEN, until=until)


@dataclass(frozen=True, slots=True, kw_only=True)
class Statement:
    """What somebody typed into the form; anything may be missing."""

    kind: OfferKind | None = None
    theme: str | None = None
    text: str = ""
    until: date | None = None
    practice_id: int | None = None
    may_print: bool = False

    def onto(self, offer: Offer) -> Offer:
        """Return ``offer`` as stated here; call it when nothing is missing."""
        return replace(
            offer,
            kind=self.kind or offer.kind,
            theme=self.theme,
            text=normalise(self.text),
            until=self.until or offer.until,
            practice_id=self.practice_id,
            may_print=self.may_print,
        )


def default_until(day: date) -> date:
    """Return the last day that is proposed."""
    return day + relativedelta(months=DEFAULT_MONTHS)


def latest_until(day: date) -> date:
    """Return the last day that can be chosen at most."""
    return day + relativedelta(months=MOST_MONTHS)


def check_statement(
    statement: Statement, *, day: date, themes: Collection[str]
) -> dict[str, str]:
    """Return a sentence for every field that is not acceptable.

    ``themes`` are the group's; where there is none, none can be chosen.
    """
    problems: dict[str, str] = {}
    if statement.kind is None:
        problems["kind"] = "Please say whether you look for it or offer it."
    if themes and statement.theme not in themes:
        problems["theme"] = "Please choose a theme of the group."
    text, until = normalise(statement.text), statement.until
    if not any(character.isalnum() for character in text):
        problems["text"] = "Please say in a sentence or two what it is."
    elif (over := len(text) - MAX_TEXT) > 0:
        problems["text"] = f"Please shorten it by {over} to {MAX_TEXT} characters."
    if until is None:
        problems["until"] = "Please choose its last day."
    elif until < day:
        problems["until"] = "This day is over. Please choose today or a later day."
    elif until > latest_until(day):
        problems["until"] = (
            f"At most {MOST_MONTHS} months ahead, so until "
            f"{latest_until(day):%d.%m.%Y}. You can prolong it later."
        )
    return problems


class Standing(StrEnum):
    """How an introduction looks to one of its two people."""

    ASKED = "asked"
    WAITING = "waiting"
    DECLINED = "declined"
    INTRODUCED = "introduced"
    NOT_NOW = "not_now"
    OVER = "over"
    CLOSED = "closed"
    GONE = "gone"


@dataclass(frozen=True, slots=True, kw_only=True)
class Introduction:
    """A need and an offer that fit, who was asked, and what they said.

    A pair has one introduction for ever, so nobody is asked twice about it. The
    people are those who were asked: when a contact changes, the new one is asked.
    """

    id: int = 0
    sig_id: int
    need_id: int
    offer_id: int
    need_person_id: int | None
    offer_person_id: int | None
    need_answer: bool | None = None
    offer_answer: bool | None = None
    proposed_by: int | None = None
    introduced_at: datetime | None = None
    version: int = 1

    @property
    def is_settled(self) -> bool:
        """Whether both have answered; nothing changes any more."""
        return self.need_answer is not None and self.offer_answer is not None

    @property
    def is_agreed(self) -> bool:
        """Whether both said yes."""
        return bool(self.need_answer and self.offer_answer)

    def side_of(self, person_id: int) -> OfferKind | None:
        """Return which side somebody was asked for, or None for anybody else."""
        if person_id == self.need_person_id:
            return OfferKind.NEED
        return OfferKind.OFFER if person_id == self.offer_person_id else None

    def person_of(self, side: OfferKind) -> int | None:
        """Return who was asked for a side."""
        is_need = side is OfferKind.NEED
        return self.need_person_id if is_need else self.offer_person_id

    def answer_of(self, side: OfferKind) -> bool | None:
        """Return what a side said so far."""
        return self.need_answer if side is OfferKind.NEED else self.offer_answer

    def answer(self, side: OfferKind, now: datetime, *, yes: bool) -> "Introduction":
        """Return it with what a side says; the same again changes nothing.

        Raises:
            InvalidTransitionError: both have answered, and this is something else.
        """
        if self.answer_of(side) is yes:
            return self
        if self.is_settled:
            raise InvalidTransitionError(
                "Both of you have answered, so this is settled and cannot be changed."
            )
        if side is OfferKind.NEED:
            changed = replace(self, need_answer=yes)
        else:
            changed = replace(self, offer_answer=yes)
        return replace(changed, introduced_at=now) if changed.is_agreed else changed

    def ask(
        self, *, need_person_id: int | None, offer_person_id: int | None
    ) -> "Introduction":
        """Return it with the contacts of today; the word of an earlier one is void."""
        if self.is_settled:
            return self
        is_same_need = need_person_id == self.need_person_id
        is_same_offer = offer_person_id == self.offer_person_id
        return replace(
            self,
            need_person_id=need_person_id,
            offer_person_id=offer_person_id,
            need_answer=self.need_answer if is_same_need else None,
            offer_answer=self.offer_answer if is_same_offer else None,
        )

    def standing(
        self, side: OfferKind, *, is_open: bool, is_reachable: bool
    ) -> Standing:
        """Return how it looks to one side.

        ``is_open`` says that need and offer both stand, ``is_reachable`` that the
        other person still speaks for their cluster.
        """
        own, other = self.answer_of(side), self.answer_of(other_side(side))
        if self.is_agreed:
            return Standing.INTRODUCED if is_reachable else Standing.GONE
        if self.is_settled:
            return Standing.NOT_NOW if own and not other else Standing.OVER
        if not is_open:
            return Standing.CLOSED
        if not is_reachable:
            return Standing.GONE
        if own is None:
            return Standing.ASKED
        return Standing.WAITING if own else Standing.DECLINED


def other_side(side: OfferKind) -> OfferKind:
    """Return whom a side is introduced to."""
    return OfferKind.OFFER if side is OfferKind.NEED else OfferKind.NEED
