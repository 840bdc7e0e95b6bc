"""Exchange records for themes, networks, clusters, mergers, offers and requests.

They are validated by the same code as the forms, so both accept the same input.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import UTC, datetime, time
from typing import Annotated, Any

from bot.domain.common.files.json_fields import ObjectReader, short_id
from bot.domain.common.files.schema import (
    MISSING_TIME,
    field_order,
    require_date_order,
    validate_record,
)
from bot.domain.common.form_input import FormReader, read_form
from bot.domain.common.records import PERSON, DbColumn, ReferenceField
from bot.domain.exchange.rules import (
    SuccessorLookup,
    copy_fields,
    merge_record,
    merge_warnings,
    redirect_record,
    status_kept_warning,
)
from bot.domain.funding import FundingScheme
from bot.domain.group import cluster_profiles
from bot.domain.group import networks as network_rules
from bot.domain.group.clusters import Cluster, Network, OrganisationStatus, Theme
from bot.domain.group.successions import Lineage, Succession, shape_problem
from bot.domain.matching import Offer, OfferInput, OfferState, check_offer_input

_PROFILE_FIELDS = (
    *("acronym", "city", "website", "members_as_of", "membership_criteria"),
    *("strategy_period", "strategy_url", "established", "members_research"),
    *("members_care", "members_public", "excellence_label", "staff_fte", "hubs"),
)
SUCCESSION = "succession"
DUPLICATE = "twice"
_NETWORK_FIELDS = ("acronym", "website", "next_step", "scope", "ended_on")


@dataclass(frozen=True, slots=True, kw_only=True)
class NetworkRecord(Network):
    """A network and its liaison."""

    liaison: Annotated[str | None, PERSON, DbColumn("liaison_person_id")] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class OfferRecord(Offer):
    """An offer or request, with its cluster and contact person."""

    cluster: Annotated[str, ReferenceField("cluster")]
    contact: Annotated[str | None, PERSON, DbColumn("person_id")] = None


field_order(Theme, position=0)
field_order(
    Network,
    "id name kind relation source acronym? website? next_step? scope? liaison?",
    kind="network",
    relation="liaison",
)
field_order(
    Cluster,
    "id name name_original language kind country nuts nuts_name scope members_total "
    "members_companies tz s3_priorities networks legal_form? nuts_version? acronym? "
    "city? website? members_as_of? membership_criteria? strategy_period? strategy_url? "
    "established? members_research? members_care? members_public? excellence_label? "
    "staff_fte? hubs? * status?",
)
field_order(
    Succession,
    "id! kind effective_on note made_at parts",
    made_at=MISSING_TIME,
    parts=(),
)
field_order(
    Offer,
    "id! kind cluster theme practice text until stated_on may_print state",
    sig_id=0,
    cluster_id=0,
    text="",
)
require_date_order(FundingScheme, "starts_on", "ends_on")


def _as_form_input(record: Any, names: Iterable[str]) -> dict[str, str]:
    """Return field values as form input."""
    values = {name: getattr(record, name) for name in names}
    return {name: "" if value is None else str(value) for name, value in values.items()}


def _errors_for(form: FormReader, names: Iterable[str]) -> dict[str, str]:
    return {name: form.problems[name] for name in names if name in form.problems}


@validate_record.register
def _validate_theme(theme: Theme, reader: ObjectReader) -> Theme:
    if theme.merged_into == theme.slug:
        reader.add_errors({"merged_into": "A theme can't be merged with itself."})
    return theme


@merge_record.register
def _merge_theme(new: Theme, old: Theme) -> Theme:
    # Only members can undo a merge; an import cannot.
    return replace(new, merged_into=old.merged_into or new.merged_into)


@merge_warnings.register
def _theme_warnings(new: Theme, old: Theme, _name: str) -> Iterator[str]:
    if old.merged_into not in {None, new.merged_into}:
        yield f"theme {old.slug}: remains merged into {old.merged_into}."


@validate_record.register
def _validate_network(network: NetworkRecord, reader: ObjectReader) -> NetworkRecord:
    contact = network.last_contact_on
    form = FormReader(
        _as_form_input(network, _NETWORK_FIELDS) | {"day": str(contact or "")}
    )
    # Clear the website, because the form skips validation of unchanged values.
    parsed = read_form(form, replace(network, website=None))
    if contact:
        network_rules.read_contact(form, network, today=reader.context.today)
    if problem := form.problems.get("day"):
        reader.add_errors({"last_contact_on": problem})
    reader.add_errors(_errors_for(form, _NETWORK_FIELDS))
    return copy_fields(network, parsed, *_NETWORK_FIELDS)


@merge_record.register
def _merge_network(new: NetworkRecord, old: NetworkRecord) -> NetworkRecord:
    # An older file never overwrites a more recent contact date.
    days = [n.last_contact_on for n in (new, old) if n.last_contact_on]
    return replace(new, last_contact_on=max(days)) if new.last_contact_on else new


@validate_record.register
def _validate_cluster(cluster: Cluster, reader: ObjectReader) -> Cluster:
    hubs = (f"{hub.city},{hub.nuts}" if hub.nuts else hub.city for hub in cluster.hubs)
    form = FormReader(
        _as_form_input(cluster, _PROFILE_FIELDS) | {"hubs": "\n".join(hubs)}
    )
    base = replace(cluster, website=None, strategy_url=None)
    parsed = cluster_profiles.read_profile(
        form,
        cluster_profiles.read_basics(form, base),
        networks=(),
        today=reader.context.today,
    )
    reader.add_errors(_errors_for(form, _PROFILE_FIELDS))
    edition = cluster.nuts_version if cluster.nuts else None
    if edition and cluster.nuts:
        problem = cluster_profiles.check_nuts(cluster.nuts, cluster.country, edition)
        reader.add_errors({"nuts_version": problem} if problem else {})
    return copy_fields(
        replace(cluster, nuts_version=edition or None), parsed, *_PROFILE_FIELDS
    )


@merge_record.register
def _merge_cluster(new: Cluster, old: Cluster) -> Cluster:
    # An older file does not reactivate a cluster.
    has_ended = new.status is not OrganisationStatus.ACTIVE
    return replace(new, status=(new if has_ended else old).status)


@merge_warnings.register
def _cluster_warnings(new: Cluster, old: Cluster, _name: str) -> Iterator[str]:
    if _merge_cluster(new, old).status is not new.status:
        yield status_kept_warning(old.key, old.status, new.status)


@validate_record.register
def _validate_succession(succession: Succession, reader: ObjectReader) -> Succession:
    """Validate a merger or split, which must not form a cycle with existing ones."""
    if not reader.has("made_at"):
        made_at = datetime.combine(succession.effective_on, time(), UTC)
        succession = replace(succession, made_at=made_at)
    nonce = succession.nonce
    known = reader.context.known[SUCCESSION]
    if (SUCCESSION, nonce) in reader.context.seen:
        reader.add_error("id", f"{nonce} appears twice.")
    elif nonce in known:
        stored = known[nonce]
        if (succession.kind, _pairs(succession)) != (stored.kind, _pairs(stored)):
            reason = "An import can't change which clusters were merged or split."
            reader.add_error("parts", reason)
    else:
        lineage = Lineage(tuple(known.values()))
        problem = shape_problem(succession.kind, _pairs(succession), lineage)
        reader.add_errors({"parts": problem} if problem else {})
    reader.context.seen.add((SUCCESSION, nonce))
    known[nonce] = succession
    return succession


def _pairs(succession: Succession) -> dict[str, frozenset[str]]:
    return {
        key: frozenset(
            part.successor for part in succession.parts if part.predecessor == key
        )
        for key in succession.predecessors
    }


@merge_record.register
def _merge_succession(new: Succession, old: Succession) -> Succession:
    return replace(old, effective_on=new.effective_on, note=new.note)


@validate_record.register
def _validate_offer(offer: OfferRecord, reader: ObjectReader) -> OfferRecord:
    today = reader.context.today
    if (DUPLICATE, offer.nonce) in reader.context.seen:
        reader.add_error("id", f"{short_id(offer.nonce)} appears twice.")
    if offer.stated_on > today:
        reader.add_errors({"stated_on": "This date is in the future."})
    elif not reader.invalid:
        # Files may contain expired offers, whereas the form validates against the day
        # of submission.
        day = max(offer.stated_on, min(offer.until, today))
        statement = OfferInput(
            kind=offer.kind, theme=offer.theme, text=offer.text, until=offer.until
        )
        reader.add_errors(check_offer_input(statement, day=day, themes=()))
    return offer


@merge_record.register
def _merge_offer(new: OfferRecord, old: OfferRecord) -> OfferRecord:
    """Merge an offer; an import cannot reopen it or make it printable.

    The stored cluster and start date are kept.
    """
    return replace(
        new,
        cluster=old.cluster,
        stated_on=old.stated_on,
        may_print=new.may_print and old.may_print,
        state=(old if old.state is OfferState.CLOSED else new).state,
    )


@redirect_record.register
def _redirect_offer(offer: OfferRecord, successor_of: SuccessorLookup) -> OfferRecord:
    is_open = offer.state is OfferState.OPEN
    return replace(offer, cluster=successor_of(offer.cluster)) if is_open else offer


@merge_warnings.register
def _offer_warnings(new: OfferRecord, old: OfferRecord, _name: str) -> Iterator[str]:
    if new.state is OfferState.OPEN is not old.state:
        yield f"{old.kind.value} {old.nonce}: remains closed."
    if new.may_print and not old.may_print:
        yield f"{old.kind.value} {old.nonce}: remains excluded from the paper."
