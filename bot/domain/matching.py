"""Clusters' offers and requests, how they are matched, and the introductions.

The states of an introduction, for each side::

    asked -> waiting (said yes) -> introduced, when the other agrees too
    asked -> declined (said no) -> over
    waiting <-> declined, until the other has answered
    waiting -> not now, when the other says no
"""

import re
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime
from enum import StrEnum
from functools import lru_cache
from typing import Annotated

from dateutil.relativedelta import relativedelta

from bot.domain.common.comparing.diff import word_set_similarity
from bot.domain.common.errors import InvalidTransitionError
from bot.domain.common.folding import fold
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
from bot.domain.group.clusters import OrganisationStatus
from bot.domain.group.successions import transitive_closure

MAX_TEXT = 300
DEFAULT_MONTHS = 6
MAX_MONTHS = 24

# Cluster id -> its current successors; an unlisted cluster represents itself.
ClusterSuccessors = Mapping[int, frozenset[int]]

# The similarity, from 0 to 100, at which texts with different themes match. In a trial
# with typical sentences, "A hospital that tries our remote ECG service" and "Test beds
# for remote monitoring in two hospitals" scored 59, the lowest of ten related pairs.
# Unrelated sentences scored 40 on average and 56 at most, because token_set_ratio also
# counts shared letters.
MIN_SIMILARITY = 58
_WORD = re.compile(r"[a-z0-9]{2,}")
# Stop words, including those common to all offers and requests.
_STOP_WORDS = frozenset(
    _WORD.findall(
        "about also an and any are as at be by can care cluster clusters companies "
        "company find for from has have health help in into is it its like look "
        "looking looks member members need needs of offer offering offers on or our "
        "partner partners search seek seeking that the their them there these they "
        "this to us want we who will with would you your"
    )
)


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

    def reopen(self, day: date) -> Offer:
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
    text = normalise(values.text)
    until = values.until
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

    def answer(self, side: OfferKind, now: datetime, *, yes: bool) -> Introduction:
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
    ) -> Introduction:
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
        own = self.answer_of(side)
        other = self.answer_of(other_side(side))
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


@dataclass(frozen=True, slots=True, kw_only=True)
class OfferPair:
    """A matching request and offer from two clusters, with their similarity."""

    need: Offer
    offer: Offer
    is_same_theme: bool
    score: int


def current_successors(
    statuses: Mapping[int, OrganisationStatus], parts: Iterable[tuple[int, int]]
) -> ClusterSuccessors:
    """Return the current successors of each cluster.

    ``parts`` are pairs of predecessor and successor. A cluster merged without a known
    successor represents itself; a dissolved one has no successors.
    """
    successors: dict[int, set[int]] = {}
    for predecessor, successor in parts:
        if statuses.get(predecessor) is not OrganisationStatus.ACTIVE:
            successors.setdefault(predecessor, set()).add(successor)
    defunct = {
        cluster_id
        for cluster_id in statuses
        if statuses[cluster_id] is OrganisationStatus.DISSOLVED
    }
    defunct |= successors.keys()
    return {
        cluster_id: transitive_closure(
            {cluster_id}, lambda predecessor: successors.get(predecessor, ())
        )
        - defunct
        for cluster_id in statuses
    }


def successors_of(cluster_id: int, successors: ClusterSuccessors) -> frozenset[int]:
    """Return the clusters that currently represent this one."""
    return successors.get(cluster_id, frozenset({cluster_id}))


def is_same_party(first: Offer, second: Offer, successors: ClusterSuccessors) -> bool:
    """Return whether both come from one person or cluster, allowing for mergers."""
    if first.cluster_id == second.cluster_id:
        return True
    if first.person_id is not None and first.person_id == second.person_id:
        return True
    return bool(
        successors_of(first.cluster_id, successors)
        & successors_of(second.cluster_id, successors)
    )


def match_pair(
    first: Offer, second: Offer, *, day: date, successors: ClusterSuccessors
) -> OfferPair | None:
    """Return the two as a pair, in either order, or None if they do not match."""
    if {first.kind, second.kind} != {OfferKind.NEED, OfferKind.OFFER}:
        return None
    need, offer = (first, second) if first.kind is OfferKind.NEED else (second, first)
    if not all(_is_active(offer, day, successors) for offer in (need, offer)):
        return None
    if is_same_party(need, offer, successors):
        return None
    is_same_theme = need.theme is not None and need.theme == offer.theme
    score = text_similarity(need.text, offer.text)
    if not is_same_theme and score < MIN_SIMILARITY:
        return None
    return OfferPair(need=need, offer=offer, is_same_theme=is_same_theme, score=score)


def find_pairs(
    candidates: Iterable[Offer], *, day: date, successors: ClusterSuccessors
) -> tuple[OfferPair, ...]:
    """Return all matches: same theme first, then by similarity, then newest."""
    active = [offer for offer in candidates if _is_active(offer, day, successors)]
    needs = [offer for offer in active if offer.kind is OfferKind.NEED]
    offers = [offer for offer in active if offer.kind is OfferKind.OFFER]
    matches = (
        match_pair(need, offer, day=day, successors=successors)
        for need in needs
        for offer in offers
    )
    return tuple(sorted((pair for pair in matches if pair), key=_rank))


def find_counterparts(
    own: Offer, candidates: Iterable[Offer], *, day: date, successors: ClusterSuccessors
) -> tuple[Offer, ...]:
    """Return the requests that match an offer, or the other way round, best first."""
    others = [other for other in candidates if other.kind is not own.kind]
    pairs = find_pairs([own, *others], day=day, successors=successors)
    if own.kind is OfferKind.NEED:
        return tuple(pair.offer for pair in pairs)
    return tuple(pair.need for pair in pairs)


def text_similarity(first: str, second: str) -> int:
    """Return the similarity of two texts, from 0 to 100."""
    return round(word_set_similarity(_keywords(first), _keywords(second)))


@lru_cache(maxsize=2000)
def _keywords(text: str) -> str:
    words = set(_WORD.findall(fold(text))) - _STOP_WORDS
    return " ".join(sorted(words))


def _is_active(offer: Offer, day: date, successors: ClusterSuccessors) -> bool:
    return offer.is_open(day) and bool(successors_of(offer.cluster_id, successors))


def _rank(pair: OfferPair) -> tuple[bool, int, int, int, int]:
    newest = max(pair.need.stated_on, pair.offer.stated_on).toordinal()
    ids = pair.need.id, pair.offer.id
    return (not pair.is_same_theme, -pair.score, -newest, -max(ids), min(ids))


@dataclass(frozen=True, slots=True, kw_only=True)
class OfferListEntry:
    """An entry in the list, and what the reader may do with it."""

    offer: Offer
    is_open: bool
    may_change: bool
    may_close: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class OfferMatch:
    """A matching pair; ``can_ask`` says that its contacts have not been asked yet."""

    pair: OfferPair
    introduction: Introduction | None
    can_ask: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class IntroductionRequest:
    """An introduction as one of the two people sees it, without the other's name."""

    introduction: Introduction
    side: OfferKind
    own: Offer
    other: Offer
    status: IntroductionStatus


@dataclass(frozen=True, slots=True, kw_only=True)
class AgreedIntroduction:
    """The Slack ids of two people who agreed, with their request and offer."""

    need: Offer
    offer: Offer
    need_user: str
    offer_user: str


@dataclass(frozen=True, slots=True, kw_only=True)
class DirectIntroduction:
    """The data for one side's message when no group direct message can be opened.

    ``other_user`` is None if the other person has since left; ``may_be_unreachable``
    says that Slack could not reach one of the two.
    """

    own: Offer
    other: Offer
    other_user: str | None
    may_be_unreachable: bool
