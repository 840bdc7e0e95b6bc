"""The practice model, its publication consent and its state machine.

::

    draft --share--> idea --complete--> idea (it stays one, with more in its text)
    draft, idea --submit--> submitted --take up--> under review
    under review --ask--> changes requested --resubmit--> submitted
    submitted, under review --accept, rule--> accepted --publish--> published
    submitted to published --edit--> submitted (the accepted text stays printed)
    submitted, under review, changes requested --reject--> rejected
        (or back to accepted, where an earlier text was)
    accepted, published --supersede--> superseded
    any but a draft --withdraw--> withdrawn (a draft is thrown away)
    accepted, published, changes requested --reopen--> submitted
    rejected --reconsider--> submitted
    superseded --reinstate--> accepted
    withdrawn --restore--> submitted (or an idea, if it was one)
"""

from dataclasses import dataclass, field, replace
from datetime import date, datetime
from enum import Enum
from typing import Annotated

from bot.domain.common.errors import InvalidTransitionError
from bot.domain.common.permissions import Permission
from bot.domain.common.records import (
    CLUSTER,
    KEY,
    Day,
    EnumField,
    Flag,
    Inline,
    IntegerField,
    JsonKey,
    LabelledEnum,
    LongText,
    MultiChoiceField,
    NestedRecord,
    Numbered,
    ShortText,
    Timestamp,
)
from bot.domain.common.references import RecordKind, label
from bot.domain.practices.content import (
    FOLLOW_UP_FIELDS,
    Attribution,
    PracticeContent,
    Visibility,
)


class PracticeStatus(LabelledEnum):
    """A practice's status; its label completes the sentence "It is ..."."""

    DRAFT = "draft", "a draft"
    IDEA = "idea", "an idea"
    SUBMITTED = "submitted", "waiting for approval"
    UNDER_REVIEW = "under_review", "under review"
    CHANGES_REQUESTED = "changes_requested", "waiting for changes"
    ACCEPTED = "accepted", "accepted"
    PUBLISHED = "published", "published"
    REJECTED = "rejected", "rejected"
    WITHDRAWN = "withdrawn", "withdrawn"
    SUPERSEDED = "superseded", "superseded"


STATUS_WORDS = {status: status.word for status in PracticeStatus}
_S = PracticeStatus
# Reviewers can submit reviews in these statuses.
IN_REVIEW = frozenset({_S.SUBMITTED, _S.UNDER_REVIEW})
# A new revision is pending in these; any previously accepted one is still published.
BEING_REVISED = IN_REVIEW | {_S.CHANGES_REQUESTED}
DECIDED = frozenset({_S.ACCEPTED, _S.PUBLISHED})
EDITABLE = BEING_REVISED | DECIDED | {_S.IDEA}
# Rejected or withdrawn: the title is no longer shown to anyone.
REMOVED = frozenset({_S.WITHDRAWN, _S.REJECTED})


@dataclass(frozen=True, slots=True, kw_only=True)
class PracticeTransition:
    """One row of the state transition table.

    ``by_author`` allows the author to trigger it and ``permission`` allows others; with
    neither, only the system can. ``participle`` completes "it can't be ..."; ``verb``
    goes into the audit log.
    """

    sources: frozenset[PracticeStatus]
    target: PracticeStatus
    participle: str
    verb: str
    by_author: bool = False
    permission: Permission | None = None


class PracticeEvent(Enum):
    """The events that change a practice's status."""

    SHARE = PracticeTransition(
        sources=frozenset({_S.DRAFT}),
        target=_S.IDEA,
        participle="shared as an idea",
        verb="shared",
        by_author=True,
    )
    COMPLETE = PracticeTransition(
        sources=frozenset({_S.IDEA}),
        target=_S.IDEA,
        participle="completed",
        verb="completed",
        by_author=True,
        permission=Permission.ACCEPT_PRACTICE,
    )
    SUBMIT = PracticeTransition(
        sources=frozenset({_S.DRAFT, _S.IDEA}),
        target=_S.SUBMITTED,
        participle="submitted",
        verb="submitted",
        by_author=True,
    )
    TAKE_UP = PracticeTransition(
        sources=frozenset({_S.SUBMITTED}),
        target=_S.UNDER_REVIEW,
        participle="reviewed",
        verb="took up",
        permission=Permission.REVIEW_PRACTICE,
    )
    ASK = PracticeTransition(
        sources=frozenset({_S.UNDER_REVIEW}),
        target=_S.CHANGES_REQUESTED,
        participle="sent back for changes",
        verb="asked for changes",
        permission=Permission.REVIEW_PRACTICE,
    )
    RESUBMIT = PracticeTransition(
        sources=frozenset({_S.CHANGES_REQUESTED}),
        target=_S.SUBMITTED,
        participle="changed",
        verb="resubmitted",
        by_author=True,
        permission=Permission.ACCEPT_PRACTICE,
    )
    ACCEPT = PracticeTransition(
        sources=frozenset({_S.UNDER_REVIEW}),
        target=_S.ACCEPTED,
        participle="accepted",
        verb="accepted",
        permission=Permission.REVIEW_PRACTICE,
    )
    RULE = PracticeTransition(
        sources=IN_REVIEW,
        target=_S.ACCEPTED,
        participle="accepted",
        verb="ruled",
        permission=Permission.ACCEPT_PRACTICE,
    )
    REJECT = PracticeTransition(
        sources=BEING_REVISED,
        target=_S.REJECTED,
        participle="rejected",
        verb="rejected",
        permission=Permission.REJECT_PRACTICE,
    )
    PUBLISH = PracticeTransition(
        sources=frozenset({_S.ACCEPTED}),
        target=_S.PUBLISHED,
        participle="published",
        verb="published",
    )
    EDIT = PracticeTransition(
        sources=IN_REVIEW | DECIDED,
        target=_S.SUBMITTED,
        participle="changed",
        verb="edited",
        by_author=True,
        permission=Permission.ACCEPT_PRACTICE,
    )
    WITHDRAW = PracticeTransition(
        sources=frozenset(_S) - {_S.DRAFT, _S.WITHDRAWN},
        target=_S.WITHDRAWN,
        participle="withdrawn",
        verb="withdrew",
        by_author=True,
        permission=Permission.WITHDRAW_PRACTICE,
    )
    SUPERSEDE = PracticeTransition(
        sources=DECIDED,
        target=_S.SUPERSEDED,
        participle="replaced",
        verb="superseded",
        permission=Permission.SUPERSEDE_PRACTICE,
    )
    REOPEN = PracticeTransition(
        sources=DECIDED | {_S.CHANGES_REQUESTED},
        target=_S.SUBMITTED,
        participle="reopened",
        verb="reopened",
        permission=Permission.ACCEPT_PRACTICE,
    )
    RECONSIDER = PracticeTransition(
        sources=frozenset({_S.REJECTED}),
        target=_S.SUBMITTED,
        participle="reopened",
        verb="reconsidered",
        permission=Permission.REJECT_PRACTICE,
    )
    REINSTATE = PracticeTransition(
        sources=frozenset({_S.SUPERSEDED}),
        target=_S.ACCEPTED,
        participle="reinstated",
        verb="reinstated",
        permission=Permission.SUPERSEDE_PRACTICE,
    )
    RESTORE = PracticeTransition(
        sources=frozenset({_S.WITHDRAWN}),
        target=_S.SUBMITTED,
        participle="restored",
        verb="restored",
        by_author=True,
        permission=Permission.WITHDRAW_PRACTICE,
    )


def is_possible(event: PracticeEvent, status: PracticeStatus) -> bool:
    """Return whether the event is allowed in this status."""
    return status in event.value.sources


def next_status(
    event: PracticeEvent, status: PracticeStatus, name: str
) -> PracticeStatus:
    """Return the status after an event.

    Raises:
        InvalidTransitionError: The event is not allowed in this status. The message
            refers to the practice as ``name``.
    """
    if not is_possible(event, status):
        message = (
            f"{name} is {status.word}, so it can't be {event.value.participle} now."
        )
        raise InvalidTransitionError(message)
    return event.value.target


def edit_event(status: PracticeStatus) -> PracticeEvent:
    """Return the event that an edit triggers in this status."""
    if status is PracticeStatus.IDEA:
        return PracticeEvent.COMPLETE
    is_asked = status is PracticeStatus.CHANGES_REQUESTED
    return PracticeEvent.RESUBMIT if is_asked else PracticeEvent.EDIT


class PracticeLabel(LabelledEnum):
    """The category in which a practice was accepted, most demanding first."""

    GOOD = "good", "good practice"
    PROMISING = "promising", "promising practice"
    LESSONS_LEARNT = "lessons_learnt", "lessons learnt"


@dataclass(frozen=True, slots=True, kw_only=True)
class PublicationConsent:
    """The author's consent to publish the text under a licence.

    ``policy_version`` is the privacy notice that was shown; ``given_on`` is a date in
    the group's time zone. Withdrawing sets ``withdrawn_on``. ``names_no_patient`` is
    the declaration that no patient can be identified.
    """

    publish: Annotated[bool, Flag()]
    licence: str
    attribution: Annotated[Attribution, EnumField(Attribution)]
    policy_version: Annotated[str, ShortText(40)]
    given_on: Annotated[date, Day()]
    withdrawn_on: Annotated[date | None, Day()] = None
    names_no_patient: Annotated[bool, Flag()] = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Practice:
    """A practice with the content of one of its revisions.

    ``number`` is None until it is shared or submitted, at ``submitted_at``. ``version``
    increases with every update of the row (optimistic locking). ``revision`` counts the
    texts, ``accepted_revision`` is the one used in the paper, and ``previous_revision``
    the one that was used until the last acceptance. ``nonce`` identifies the form that
    created it. ``label`` and ``is_ruling`` (accepted by one person, without reviews)
    describe the acceptance, ``reason`` a rejection or a request for changes.
    ``superseded_by`` is another practice's number. ``unknown`` names the fields that
    the author was asked about and could not answer. ``is_left_out`` is stored with the
    paper, from which an editor has left it out. A guest's practice has no cluster;
    ``sponsor_cluster_id`` is the one that invited its author.
    """

    id: int = 0
    sig_id: int
    number: Annotated[int | None, Numbered(RecordKind.PRACTICE)] = None
    key: Annotated[str | None, KEY, JsonKey("id")] = None
    nonce: str | None = None
    status: Annotated[PracticeStatus, EnumField(PracticeStatus)] = PracticeStatus.DRAFT
    version: int = 1
    revision: int = 1
    accepted_revision: int | None = None
    previous_revision: int | None = None
    content: Annotated[PracticeContent, Inline(PracticeContent)] = field(
        default_factory=PracticeContent
    )
    cluster_id: int | None = None
    cluster_key: Annotated[str | None, CLUSTER, JsonKey("cluster")] = None
    cluster_name: str | None = None
    author_id: int | None = None
    author_name: str | None = None
    author_user_id: str | None = None
    consent: Annotated[PublicationConsent | None, NestedRecord(PublicationConsent)] = (
        None
    )
    submitted_at: Annotated[datetime | None, Timestamp()] = None
    accepted_at: Annotated[datetime | None, Timestamp()] = None
    label: Annotated[PracticeLabel | None, EnumField(PracticeLabel)] = None
    is_ruling: Annotated[bool, Flag(), JsonKey("ruling")] = False
    reason: Annotated[str, LongText(500)] = ""
    superseded_by: Annotated[int | None, IntegerField(1, 999_999_999)] = None
    unknown: Annotated[tuple[str, ...], MultiChoiceField(FOLLOW_UP_FIELDS)] = ()
    is_left_out: bool = field(default=False, compare=False)
    sponsor_cluster_id: int | None = field(default=None, compare=False)

    @property
    def interested_cluster_id(self) -> int | None:
        """The cluster that is too close to it to review it."""
        return self.cluster_id or self.sponsor_cluster_id

    @property
    def ref(self) -> str:
        """The reference, such as P-7, or ``draft`` before it has a number."""
        return label(RecordKind.PRACTICE, self.number) if self.number else "draft"

    @property
    def is_anonymous(self) -> bool:
        """Whether the author asked not to be credited."""
        consented = self.consent.attribution if self.consent else None
        return Attribution.ANONYMOUS in {self.content.attribution, consented}

    @property
    def audience(self) -> Visibility:
        """Who may read it: only the group, once consent to publish is withdrawn."""
        if self.consent is not None and self.consent.withdrawn_on is not None:
            return Visibility.SIG_ONLY
        return self.content.visibility

    @property
    def title_for_guests(self) -> str:
        """The title wherever a guest can read; empty if it is only for the group.

        That includes the channel, agendas, minutes and invitations.
        """
        return self.content.title if self.audience is Visibility.PUBLIC else ""

    @property
    def is_printable(self) -> bool:
        """Whether the white paper may contain it."""
        return self.status in DECIDED and self.may_be_published

    @property
    def may_be_published(self) -> bool:
        """Whether its author allows publication."""
        return (
            self.content.visibility is Visibility.PUBLIC
            and self.consent is not None
            and self.consent.publish
            and self.consent.withdrawn_on is None
        )

    def may_be_published_under(self, licence: str) -> bool:
        """Whether its author allows publication under this licence."""
        is_agreed = self.consent is not None and self.consent.licence == licence
        return is_agreed and self.may_be_published

    @property
    def has_pending_revision(self) -> bool:
        """Whether a newer revision is pending while an earlier one stays accepted."""
        return self.accepted_revision not in {None, self.revision}

    # Each method below raises InvalidTransitionError if the status does not allow it.

    def share(self, number: int, now: datetime) -> Practice:
        """Return a copy shared as an idea."""
        status = self._after(PracticeEvent.SHARE)
        return replace(self, number=number, status=status, submitted_at=now)

    def submit(self, number: int, now: datetime) -> Practice:
        """Return a submitted copy; an idea keeps the date on which it was shared."""
        status = self._after(PracticeEvent.SUBMIT)
        submitted_at = self.submitted_at or now
        return replace(self, number=number, status=status, submitted_at=submitted_at)

    def take_up(self) -> Practice:
        """Return a copy that is under review."""
        return replace(self, status=self._after(PracticeEvent.TAKE_UP))

    def request_changes(self, comment: str = "") -> Practice:
        """Return a copy that is waiting for its author's changes."""
        return replace(self, status=self._after(PracticeEvent.ASK), reason=comment)

    def accept(
        self,
        now: datetime,
        *,
        label: PracticeLabel | None = None,
        is_ruling: bool = True,
    ) -> Practice:
        """Return a copy accepted by its reviewers, or directly by one person."""
        event = PracticeEvent.RULE if is_ruling else PracticeEvent.ACCEPT
        if self.status is PracticeStatus.IDEA:
            raise InvalidTransitionError(
                f"{self.ref} is still an idea: its author hasn't given permission to "
                "publish it yet."
            )
        status = self._after(event)
        if not self.content.evidence.strip():
            message = (
                f"{self.ref} has no evidence that it works yet. Please ask its author "
                "to add a sentence."
            )
            raise InvalidTransitionError(message)
        return replace(
            self,
            status=status,
            accepted_at=now,
            accepted_revision=self.revision,
            previous_revision=self.accepted_revision,
            label=label,
            is_ruling=is_ruling,
            reason="",
        )

    def reject(self, reason: str, accepted: PracticeContent | None) -> Practice:
        """Return a rejected copy, or one reverted to the ``accepted`` content."""
        status = self._after(PracticeEvent.REJECT)
        if accepted is None:
            return replace(self, status=status, reason=reason)
        previous_status = PracticeStatus.ACCEPTED
        return replace(self, status=previous_status, reason=reason, content=accepted)

    def publish(self) -> Practice:
        """Return a copy marked as published in an edition."""
        status = self._after(PracticeEvent.PUBLISH)
        return replace(self, status=status, previous_revision=None)

    def revise(self, content: PracticeContent) -> Practice:
        """Return a copy with new content that is pending approval."""
        status = self._after(edit_event(self.status))
        return replace(self, content=content, status=status, reason="")

    def withdraw(self) -> Practice:
        """Return a withdrawn copy; its number is never reused."""
        return replace(self, status=self._after(PracticeEvent.WITHDRAW))

    def supersede(self, newer: int) -> Practice:
        """Return a copy superseded by the practice numbered ``newer``."""
        status = self._after(PracticeEvent.SUPERSEDE)
        return replace(self, status=status, superseded_by=newer)

    def _after(self, event: PracticeEvent) -> PracticeStatus:
        return next_status(event, self.status, self.ref)
