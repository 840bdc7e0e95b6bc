"""Practices, with their revisions and consents, in the exchange format."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date
from typing import Annotated

from bot.domain.common.files.json_fields import ObjectReader, short_id
from bot.domain.common.files.schema import (
    Json,
    customise_export,
    field_order,
    read_field,
    reject_unknown,
    validate_record,
    warn_unknown,
)
from bot.domain.common.records import PERSON, JsonKey, NestedRecord, ShortText
from bot.domain.exchange.rules import (
    fill_empty,
    merge_record,
    merge_warnings,
    status_kept_warning,
)
from bot.domain.group.models import DEFAULT_LICENCE
from bot.domain.practices import (
    BEING_REVISED,
    Attribution,
    Funding,
    Practice,
    PracticeContent,
    PracticeStatus,
    Provenance,
    PublicationConsent,
    check_limits,
    check_submission,
    tidy,
)

_FINAL = {PracticeStatus.REJECTED, PracticeStatus.WITHDRAWN, PracticeStatus.SUPERSEDED}
# Only practices that have not passed a review may be incomplete.
_MAY_BE_INCOMPLETE = [PracticeStatus.IDEA, PracticeStatus.CHANGES_REQUESTED, *_FINAL]
# Attributions, from least to most private.
_BY_PRIVACY = (
    Attribution.NAME_AND_ORGANISATION,
    Attribution.ORGANISATION,
    Attribution.ANONYMOUS,
)
# A file that omits these fields does not clear them.
_KEPT_IF_OMITTED = (
    *("cluster_key", "author", "submitted_at", "accepted_at", "label", "is_ruling"),
    *("reason", "superseded_by", "unknown"),
)
# Practices created in Slack rather than imported have no identifier of their own.
CREATED_IN_SLACK = "made here"


@dataclass(frozen=True, slots=True, kw_only=True)
class PracticeRecord(Practice):
    """A practice with its latest revision.

    ``accepted`` is the content that stays published while the latest is pending.
    """

    author: Annotated[str | None, PERSON] = None
    accepted: Annotated[
        PracticeContent | None, NestedRecord(PracticeContent), JsonKey("accepted_text")
    ] = None


field_order(Funding, "total eu currency programme")
field_order(Provenance, "field? claim status source")
field_order(
    PracticeContent,
    "title title_original language summary problem description organisation country "
    "nuts nuts_name nuts_version scope type themes start end stakeholders "
    "target_groups resources evidence evidence_level difficulties transfer "
    "transfer_readiness trl networks links visibility valid_as_of submitter_role "
    "funding stage? * attribution provenance",
)
field_order(
    PublicationConsent,
    "publish attribution policy_version given_on",
    licence="",
    attribution=Attribution.ORGANISATION,
    policy_version="",
)
field_order(
    Practice,
    "id! number? cluster * status! attribution licence consent? provenance author? "
    "submitted_at? accepted_at? label? ruling? reason? superseded_by? accepted_text? "
    "unknown?",
    sig_id=0,
)


@validate_record.register
def _validate_content(
    content: PracticeContent, reader: ObjectReader
) -> PracticeContent:
    """Validate a practice's content by the same rules as the form."""
    content = tidy(content)
    is_lenient = reader.raw.get("status") in _MAY_BE_INCOMPLETE
    errors = (check_limits if is_lenient else check_submission)(content)
    if not content.title:
        errors |= {"title": "Please enter a title."}
    reader.add_errors(errors)
    return content


@validate_record.register
def _validate_consent(
    consent: PublicationConsent, reader: ObjectReader
) -> PublicationConsent:
    reject_unknown(reader, PublicationConsent)
    return consent


@validate_record.register
def _validate_practice(
    practice: PracticeRecord, reader: ObjectReader
) -> PracticeRecord:
    if practice.status is PracticeStatus.DRAFT:
        reader.add_errors({"status": "Drafts are private and cannot be imported."})
    licence = read_field(reader, "licence", ShortText(40), DEFAULT_LICENCE)
    consent = practice.consent
    content = practice.content
    if consent is not None:
        consent = replace(consent, licence=licence)
        if not reader.has("attribution"):
            content = replace(content, attribution=consent.attribution)
    name = short_id(reader.identifier)
    warn_unknown(reader, PracticeRecord, name, "licence")
    if practice.accepted and (text := reader.child("accepted_text")):
        warn_unknown(text, PracticeContent, name)
    stored = reader.context.known[CREATED_IN_SLACK].get(reader.identifier)
    if stored and _is_different_practice(practice, stored):
        number = practice.number
        reason = (
            f"The number {number} is already used by another practice in this group."
        )
        reader.add_error("", reason)
    return replace(practice, consent=consent, content=content)


def _is_different_practice(new: PracticeRecord, old: PracticeRecord) -> bool:
    if new.submitted_at != old.submitted_at:
        return True
    return None not in {new.author, old.author} and new.author != old.author


@customise_export.register
def _serialise_practice(practice: Practice, json: Json) -> Json:
    consent = practice.consent
    # If omitted, the attribution defaults to that of the consent.
    expected = consent.attribution if consent else Attribution.ORGANISATION
    if practice.content.attribution is expected:
        del json["attribution"]
    return json | ({"licence": consent.licence} if consent else {})


def _keeps_status(new: PracticeRecord, old: PracticeRecord) -> bool:
    """Return whether the stored status is final, which no import can undo."""
    return old.status in _FINAL and new.status is not old.status


@merge_warnings.register
def _practice_warnings(
    new: PracticeRecord, old: PracticeRecord, name: str
) -> Iterator[str]:
    if _keeps_status(new, old):
        yield status_kept_warning(name, old.status.word, new.status.word)


@merge_record.register
def _merge_practice(new: PracticeRecord, old: PracticeRecord) -> PracticeRecord:
    is_kept = _keeps_status(new, old)
    status = old.status if is_kept else new.status
    accepted = old.accepted if is_kept else new.accepted
    if status in BEING_REVISED:
        accepted = accepted or old.accepted
    # The later consent wins; on the same day, the more restrictive one does.
    consents = filter(None, (new.consent, old.consent))
    consent = max(
        consents, key=lambda c: (_last_changed_on(c), _restrictiveness(c)), default=None
    )
    merged = replace(new, status=status, consent=consent, accepted=accepted)
    merged = fill_empty(merged, old, *_KEPT_IF_OMITTED)
    is_newer = consent and (
        not old.consent or _last_changed_on(consent) > _last_changed_on(old.consent)
    )
    return merged if is_newer else _keep_attribution(merged, old)


def _keep_attribution(record: PracticeRecord, old: PracticeRecord) -> PracticeRecord:
    """Return the record with an attribution at least as private as the stored one."""
    attribution = old.content.attribution
    if record.consent == old.consent:
        attribution = max(
            attribution, record.content.attribution, key=_BY_PRIVACY.index
        )
    accepted = record.accepted
    if accepted:
        stored = (old.accepted or old.content).attribution
        strictest = max(stored, accepted.attribution, key=_BY_PRIVACY.index)
        accepted = replace(accepted, attribution=strictest)
    content = replace(record.content, attribution=attribution)
    return replace(record, content=content, accepted=accepted)


def _last_changed_on(consent: PublicationConsent) -> date:
    return max(consent.given_on, consent.withdrawn_on or consent.given_on)


def _restrictiveness(consent: PublicationConsent) -> tuple[bool, bool, int]:
    is_withdrawn = consent.withdrawn_on is not None
    return is_withdrawn, not consent.publish, _BY_PRIVACY.index(consent.attribution)
