"""Clusters' offers and requests, and the introductions between them.

The states of an introduction, for each side::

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

from bot.domain.common.errors import InvalidTransitionError
from bot.domain.common.records import (
    KEY,
    Day,
    DbColumn,
    EnumField,
    Flag,
    FormOptions,
    JsonKey,
    LongText,
    ReferenceField,
)
from bot.domain.common.references import RecordKind
from bot.domain.common.text import normalise

MAX_TEXT = 300
DEFAULT_MONTHS = 6
MAX_MONTHS = 24


class OfferKind(StrEnum):
    """Whether a cluster is requesting or offering something."""

    NEED = "need"
    OFFER = "offer"


class OfferState(StrEnum):
    """Whether it is open; it also counts as closed after its last day."""

    OPEN = "open"
    CLOSED = "closed"


class OfferFilter(StrEnum):
    """The filter of the list of offers and requests."""

    OURS = "ours"
    ALL = "all"
    NEEDS = "needs"
    OFFERS = "offers"


@dataclass(frozen=True, slots=True, kw_only=True)
class Offer:
    """A cluster's offer or request (``OfferKind.NEED``).

    ``person_id`` is the contact. ``stated_on`` and ``until`` are its first and last day
    in the group's time zone. ``theme`` is a slug, resolved to the successor if the
    theme was merged. ``may_print`` is the consent to list it in the white paper.
    """

    id: int = 0
    sig_id: int
    nonce: Annotated[str, KEY, JsonKey("id")] = ""
    kind: Annotated[OfferKind, EnumField(OfferKind), FormOptions(first=True)]
    cluster_id: int
    cluster_name: str = ""
    person_id: int | None = None
    theme: Annotated[str | None, ReferenceField("theme"), FormOptions(first=True)] = (
        None
    )
    theme_label: str = ""
    practice_id: int | None = None
    practice_number: Annotated[
        int | None,
        ReferenceField(RecordKind.PRACTICE),
        JsonKey("practice"),
        DbColumn("practice_id"),
        FormOptions("practice", says="{}"),
    ] = None
    text: Annotated[str, LongText(), FormOptions(first=True)]
    until: Annotated[date, Day(), FormOptions(says="until {}")]
    stated_on: Annotated[date, Day()]
    may_print: Annotated[bool, Flag(), FormOptions("print")] = False
    state: Annotated[OfferState, EnumField(OfferState)] = OfferState.OPEN
    version: int = 1

    def is_open(self, day: date) -> bool:
        """Return whether it is open on that day."""
        return self.state is OfferState.OPEN and self.until >= day

    def reopen(self, day: date) -> "Offer":
        """Return an open copy, with a new expiry date if the old one has passed."""
        until = self.until if self.until >= day else default_until(day)
        return replace(self, state=OfferState.OPEN, until=until)


@dataclass(frozen=True, slots=True, kw_only=True)
class OfferInput:
    """The values of the offer form; any of them may be missing."""

    kind: OfferKind | None = None
    theme: str | None = None
    text: str = ""
    until: date | None = None
    practice_id: int | None = None
    may_print: bool = False

    def apply_to(self, offer: Offer) -> Offer:
        """Return ``offer`` with these values, which must have been validated."""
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
    """Return the default expiry date."""
    return day + relativedelta(months=DEFAULT_MONTHS)


def latest_until(day: date) -> date:
    """Return the latest allowed expiry date."""
    return day + relativedelta(months=MAX_MONTHS)


def check_offer_input(
    values: OfferInput, *, day: date, themes: Collection[str]
) -> dict[str, str]:
    """Validate the form; return errors by field.

    ``themes`` are the group's slugs; a theme is only required if there are any.
    """
    problems: dict[str, str] = {}
    if values.kind is None:
        problems["kind"] = "Please select whether this is an offer or a request."
    if themes and values.theme not in themes:
        problems["theme"] = "Please select one of the group's themes."
    text, until = normalise(values.text), values.until
    if not any(character.isalnum() for character in text):
        problems["text"] = "Please describe it in a sentence or two."
    elif (excess := len(text) - MAX_TEXT) > 0:
        problems["text"] = (
            f"The limit is {MAX_TEXT} characters. Please shorten it by {excess}."
        )
    if until is None:
        problems["until"] = "Please select an end date."
    elif until < day:
        problems["until"] = "This date has passed. Please select today or a later date."
    elif until > latest_until(day):
        problems["until"] = (
            f"The latest date is {latest_until(day):%d.%m.%Y}, {MAX_MONTHS} months "
            "from now. You can extend it later."
        )
    return problems


class IntroductionStatus(StrEnum):
    """The status of an introduction, as one of the two people sees it."""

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
    """A matching request and offer, the two people asked, and their answers.

    A pair only ever has one introduction, so no one is asked twice. When a contact
    changes, the new one is asked.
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
        """Whether both have answered, which makes it final."""
        return self.need_answer is not None and self.offer_answer is not None

    @property
    def is_agreed(self) -> bool:
        """Whether both said yes."""
        return bool(self.need_answer and self.offer_answer)

    def side_of(self, person_id: int) -> OfferKind | None:
        """Return which side a person was asked for, or None for anyone else."""
        if person_id == self.need_person_id:
            return OfferKind.NEED
        return OfferKind.OFFER if person_id == self.offer_person_id else None

    def person_of(self, side: OfferKind) -> int | None:
        """Return the id of the person asked for a side."""
        is_need = side is OfferKind.NEED
        return self.need_person_id if is_need else self.offer_person_id

    def answer_of(self, side: OfferKind) -> bool | None:
        """Return a side's answer, if any."""
        return self.need_answer if side is OfferKind.NEED else self.offer_answer

    def answer(self, side: OfferKind, now: datetime, *, yes: bool) -> "Introduction":
        """Return a copy with a side's answer; repeating an answer changes nothing.

        Raises:
            InvalidTransitionError: The answer changes after both have answered.
        """
        if self.answer_of(side) is yes:
            return self
        if self.is_settled:
            raise InvalidTransitionError(
                "You've both replied, so this can no longer be changed."
            )
        if side is OfferKind.NEED:
            updated = replace(self, need_answer=yes)
        else:
            updated = replace(self, offer_answer=yes)
        return replace(updated, introduced_at=now) if updated.is_agreed else updated

    def with_contacts(
        self, *, need_person_id: int | None, offer_person_id: int | None
    ) -> "Introduction":
        """Return a copy with the current contacts, dropping a former one's answer."""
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

    def status_for(
        self, side: OfferKind, *, is_open: bool, is_reachable: bool
    ) -> IntroductionStatus:
        """Return the status as one side sees it.

        ``is_open`` says that the request and the offer are both open, and
        ``is_reachable`` that the other person still represents their cluster.
        """
        own, other = self.answer_of(side), self.answer_of(other_side(side))
        if self.is_agreed:
            return (
                IntroductionStatus.INTRODUCED
                if is_reachable
                else IntroductionStatus.GONE
            )
        if self.is_settled:
            return (
                IntroductionStatus.NOT_NOW
                if own and not other
                else IntroductionStatus.OVER
            )
        if not is_open:
            return IntroductionStatus.CLOSED
        if not is_reachable:
            return IntroductionStatus.GONE
        if own is None:
            return IntroductionStatus.ASKED
        return IntroductionStatus.WAITING if own else IntroductionStatus.DECLINED


def other_side(side: OfferKind) -> OfferKind:
    return OfferKind.OFFER if side is OfferKind.NEED else OfferKind.NEED
