"""Exchange records for themes, networks, clusters, mergers, offers and requests.

They are validated by the same code as the forms, so both accept the same input.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import UTC, datetime, time
from typing import Annotated, Any

from bot.domain.clusters import Cluster, Network, OrganisationStatus, Theme
from bot.domain.exchange.fields import Fields, short
from bot.domain.exchange.rules import Voice, completed, followed, kept, taken
from bot.domain.exchange.shapes import UNSAID, checked, lay_out, runs
from bot.domain.matching import Offer, OfferState, Statement, check_statement
from bot.domain.records import PERSON, Column, Refers
from bot.domain.registers import clusters, networks
from bot.domain.registers.typed import Typed, read_form
from bot.domain.schemes import Scheme
from bot.domain.successions import Lineage, Succession, shape_problem

_PROFILE = (
    *("acronym", "city", "website", "members_as_of", "membership_criteria"),
    *("strategy_period", "strategy_url", "established", "members_research"),
    *("members_care", "members_public", "excellence_label", "staff_fte", "hubs"),
)
SUCCESSION, TWICE = "succession", "twice"
_DETAILS = ("acronym", "website", "next_step", "scope", "ended_on")


@dataclass(frozen=True, slots=True, kw_only=True)
class NetworkRecord(Network):
    """A network and its liaison."""

    liaison: Annotated[str | None, PERSON, Column("liaison_person_id")] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class OfferRecord(Offer):
    """An offer or request, with its cluster and contact person."""

    cluster: Annotated[str, Refers("cluster")]
    contact: Annotated[str | None, PERSON, Column("person_id")] = None


lay_out(Theme, position=0)
lay_out(
    Network,
    "id name kind relation source acronym? website? next_step? scope? liaison?",
    kind="network",
    relation="liaison",
)
lay_out(
    Cluster,
    "id name name_original language kind country nuts nuts_name scope members_total "
    "members_companies tz s3_priorities networks legal_form? nuts_version? acronym? "
    "city? website? members_as_of? membership_criteria? strategy_period? strategy_url? "
    "established? members_research? members_care? members_public? excellence_label? "
    "staff_fte? hubs? * status?",
)
lay_out(
    Succession, "id! kind effective_on note made_at parts", made_at=UNSAID, parts=()
)
lay_out(
    Offer,
    "id! kind cluster theme practice text until stated_on may_print state",
    sig_id=0,
    cluster_id=0,
    text="",
)
runs(Scheme, "starts_on", "ends_on")


def _typed(record: Any, names: Iterable[str]) -> dict[str, str]:
    """Return field values as form input."""
    values = {name: getattr(record, name) for name in names}
    return {name: "" if each is None else str(each) for name, each in values.items()}


def _said_in(form: Typed, names: Iterable[str]) -> dict[str, str]:
    return {name: form.problems[name] for name in names if name in form.problems}


@checked.register
def _theme(theme: Theme, reader: Fields) -> Theme:
    if theme.merged_into == theme.slug:
        reader.complain_of({"merged_into": "A theme can't be merged with itself."})
    return theme


@completed.register
def _completed_theme(new: Theme, old: Theme) -> Theme:
    # Only members can undo a merge; an import cannot.
    return replace(new, merged_into=old.merged_into or new.merged_into)


@kept.register
def _kept_theme(new: Theme, old: Theme, _name: str) -> Iterator[str]:
    if old.merged_into not in {None, new.merged_into}:
        yield f"theme {old.slug}: remains merged into {old.merged_into}."


@checked.register
def _network(network: NetworkRecord, reader: Fields) -> NetworkRecord:
    contact = network.last_contact_on
    form = Typed(_typed(network, _DETAILS) | {"day": str(contact or "")})
    # Clear the website, because the form skips validation of unchanged values.
    parsed = read_form(form, replace(network, website=None))
    if contact:
        networks.read_contact(form, network, today=reader.scene.today)
    if problem := form.problems.get("day"):
        reader.complain_of({"last_contact_on": problem})
    reader.complain_of(_said_in(form, _DETAILS))
    return taken(network, parsed, *_DETAILS)


@completed.register
def _completed_network(new: NetworkRecord, old: NetworkRecord) -> NetworkRecord:
    # An older file never overwrites a more recent contact date.
    days = [each.last_contact_on for each in (new, old) if each.last_contact_on]
    return replace(new, last_contact_on=max(days)) if new.last_contact_on else new


@checked.register
def _cluster(cluster: Cluster, reader: Fields) -> Cluster:
    hubs = (f"{hub.city},{hub.nuts}" if hub.nuts else hub.city for hub in cluster.hubs)
    form = Typed(_typed(cluster, _PROFILE) | {"hubs": "\n".join(hubs)})
    bare = replace(cluster, website=None, strategy_url=None)
    parsed = clusters.read_profile(
        form, clusters.read_basics(form, bare), networks=(), today=reader.scene.today
    )
    reader.complain_of(_said_in(form, _PROFILE))
    edition = cluster.nuts_version if cluster.nuts else None
    if edition and cluster.nuts:
        problem = clusters.check_nuts(cluster.nuts, cluster.country, edition)
        reader.complain_of({"nuts_version": problem} if problem else {})
    return taken(replace(cluster, nuts_version=edition or None), parsed, *_PROFILE)


@completed.register
def _completed_cluster(new: Cluster, old: Cluster) -> Cluster:
    # An older file does not reactivate a cluster.
    has_ended = new.status is not OrganisationStatus.ACTIVE
    return replace(new, status=(new if has_ended else old).status)


@checked.register
def _succession(succession: Succession, reader: Fields) -> Succession:
    """Validate a merger or split, which must not form a cycle with existing ones."""
    if not reader.says("made_at"):
        made_at = datetime.combine(succession.effective_on, time(), UTC)
        succession = replace(succession, made_at=made_at)
    nonce, known = succession.nonce, reader.scene.known[SUCCESSION]
    if (SUCCESSION, nonce) in reader.scene.seen:
        reader.complain("id", f"{nonce} appears twice.")
    elif nonce in known:
        stored = known[nonce]
        if (succession.kind, _pairs(succession)) != (stored.kind, _pairs(stored)):
            reason = "An import can't change which clusters were merged or split."
            reader.complain("parts", reason)
    else:
        lineage = Lineage(tuple(known.values()))
        problem = shape_problem(succession.kind, _pairs(succession), lineage)
        reader.complain_of({"parts": problem} if problem else {})
    reader.scene.seen.add((SUCCESSION, nonce))
    known[nonce] = succession
    return succession


def _pairs(succession: Succession) -> dict[str, frozenset[str]]:
    return {
        key: frozenset(
            part.successor for part in succession.parts if part.predecessor == key
        )
        for key in succession.predecessors
    }


@completed.register
def _completed_succession(new: Succession, old: Succession) -> Succession:
    return replace(old, effective_on=new.effective_on, note=new.note)


@checked.register
def _offer(offer: OfferRecord, reader: Fields) -> OfferRecord:
    today = reader.scene.today
    if (TWICE, offer.nonce) in reader.scene.seen:
        reader.complain("id", f"{short(offer.nonce)} appears twice.")
    if offer.stated_on > today:
        reader.complain_of({"stated_on": "This date is in the future."})
    elif not reader.wrong:
        # Files may contain expired offers, whereas the form validates against the day
        # of submission.
        day = max(offer.stated_on, min(offer.until, today))
        statement = Statement(
            kind=offer.kind, theme=offer.theme, text=offer.text, until=offer.until
        )
        reader.complain_of(check_statement(statement, day=day, themes=()))
    return offer


@completed.register
def _completed_offer(new: OfferRecord, old: OfferRecord) -> OfferRecord:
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


@followed.register
def _followed_offer(offer: OfferRecord, voice: Voice) -> OfferRecord:
    is_open = offer.state is OfferState.OPEN
    return replace(offer, cluster=voice(offer.cluster)) if is_open else offer


@kept.register
def _kept_offer(new: OfferRecord, old: OfferRecord, _name: str) -> Iterator[str]:
    if new.state is OfferState.OPEN is not old.state:
        yield f"{old.kind.value} {old.nonce}: remains closed."
    if new.may_print and not old.may_print:
        yield f"{old.kind.value} {old.nonce}: remains excluded from the paper."
