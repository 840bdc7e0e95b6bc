"""Cluster views: list, card and form."""

from collections.abc import Iterable, Sequence

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.common.places import nuts
from bot.domain.common.places.languages import LANGUAGES
from bot.domain.common.records import form_fields
from bot.domain.group import cluster_profiles
from bot.domain.group.cluster_profiles import ClusterCard, ClusterList, is_former
from bot.domain.group.clusters import (
    Cluster,
    ClusterScope,
    ExcellenceLabel,
    Network,
    OrganisationKind,
)
from bot.domain.group.registers import EditResult
from templates.common import fields, forms, pagination
from templates.common.expandable import ExpandableModal
from templates.common.forms import RecordModalState
from templates.common.messages import Post, button, row
from templates.common.options import NO_LABELS, OptionLabels
from templates.common.text import mrkdwn, truncate
from templates.common.words import count, country
from templates.group import registers as register_views
from templates.group.registers import address, name_with_acronym

BASICS = "cluster_basics"
PROFILE = "cluster_profile"
BACK = "cluster_back"
_ADD_NOTE = (
    "*Step 1 of 2.* Only the name, country and type are required. You can add the "
    "rest later. A cluster can be renamed or merged, but not deleted."
)
_EDIT_NOTE = "*Step 1 of 2.* Each step is saved when you move on."
_PROFILE_NOTE = (
    "*Step 2 of 2.* {name} has been saved. These details help others get to know it."
)
# Input lengths that differ from the stored field's limit.
_INPUT_LIMITS = {"nuts": 106, "zone": 60, "established": 4, "strategy_period": 20}
_EDITIONS = {edition: f"NUTS {edition}" for edition in nuts.EDITIONS}
_NAME_LIMIT = 160
_FIELD_LIMIT = 1200
_KIND_COUNTS = (
    ("members_companies", "companies"),
    ("members_research", "research and education"),
    ("members_care", "care providers"),
    ("members_public", "public bodies"),
)


def basics(state: RecordModalState, result: EditResult[Cluster]) -> View:
    """Return step 1 of the cluster form."""
    is_new = not state.record_id
    blocks = _inputs(
        result, cluster_profiles.BASIC_FIELDS, _ADD_NOTE if is_new else _EDIT_NOTE
    )
    title, submit = ("Add a cluster", "Next") if is_new else ("Cluster", "Save")
    view = forms.modal(BASICS, state, blocks, title=title, submit=submit)
    return ExpandableModal(view, Cluster)


def profile(
    state: RecordModalState, result: EditResult[Cluster], networks: Sequence[Network]
) -> View:
    """Return step 2 of the cluster form."""
    network_names = {network.slug: network.name for network in networks}
    note = _PROFILE_NOTE.format(name=mrkdwn(result.form_record.name))
    back = row(button("Back", BACK), block_id="profile_actions")
    inputs = _inputs(result, cluster_profiles.PROFILE_FIELDS, note, network_names)
    return ExpandableModal(
        forms.modal(PROFILE, state, inputs, back, title="Profile"), Cluster
    )


def _inputs(
    result: EditResult[Cluster],
    names: Sequence[str],
    note: str,
    networks: OptionLabels = NO_LABELS,
) -> Iterable[Block]:
    cluster = result.form_record
    yield from register_views.conflict_notice("cluster", result, names=names)
    yield forms.note(note)
    for field in form_fields(Cluster, names):
        name = field.attribute
        value = getattr(cluster, field.attribute)
        if name == "networks":
            label = field.label
            yield from forms.multi_select(
                name, label.text, networks, value, hint=label.hint
            )
        elif name == "nuts_version":
            yield fields.input_for(field, value, words=_EDITIONS)
        else:
            initial = cluster.region if name == "nuts" else value
            required = field.is_required or name == "kind"
            yield fields.input_for(
                field, initial, limit=_INPUT_LIMITS.get(name, 0), required=required
            )


def listing(cluster_list: ClusterList, offset: int = 0) -> Post:
    """Return one page of the cluster list, with former clusters last."""
    clusters = cluster_list.clusters
    active = sum(not is_former(c) for c in clusters)
    page = pagination.ListPage(clusters, offset)
    head = f"*{count(active, 'cluster')}*{page.range_text}"
    if active < len(clusters):
        head += f", followed by {count(len(clusters) - active, 'former cluster')}"
    if cluster_list.note:
        head += f"\n:information_source: {cluster_list.note}"
    rows = [(c.id, _line(c)) for c in clusters]
    return register_views.listing(
        "cluster", head, rows, offset=offset, may_add=cluster_list.may_add
    )


def card(cluster_card: ClusterCard, prefix: str = "") -> Post:
    """Return a cluster's profile card, with its activity figures."""
    cluster = cluster_card.record
    head = f"{prefix}*{name_with_acronym(cluster)}*"
    if cluster.name_original:
        original = LANGUAGES.get(cluster.language or "", "")
        original_name = mrkdwn(cluster.name_original)
        head += f"\n{original_name} ({original})" if original else f"\n{original_name}"
    return register_views.card(
        head,
        truncate(_meta(cluster), _FIELD_LIMIT),
        [
            (name, truncate(value, _FIELD_LIMIT))
            for name, value in _card_fields(cluster_card)
        ],
        [button("Edit", "clusters_edit", cluster.id)]
        if cluster_card.may_manage
        else [],
        [f":bulb: {mrkdwn(tip)}" for tip in cluster_card.tips],
    )


def _line(cluster: Cluster) -> str:
    facts = [country(cluster.country), OrganisationKind.said(cluster.kind)]
    if cluster.members_total is not None:
        facts.append(count(cluster.members_total, "member"))
    if is_former(cluster):
        facts.append(f"former: {cluster.status.word}")
    name = truncate(name_with_acronym(cluster), _NAME_LIMIT)
    return f"*{name}* — {mrkdwn(', '.join(facts))}"


def _meta(cluster: Cluster) -> str:
    region = cluster.region
    if region and cluster.nuts_version:
        region += f" (NUTS {cluster.nuts_version})"
    facts = (
        cluster.status.word,
        OrganisationKind.said(cluster.kind),
        country(cluster.country),
        region,
        cluster.city,
        cluster.zone,
        ClusterScope.said(cluster.scope),
        f"ID: {cluster.key}",
    )
    return mrkdwn(" · ".join(fact for fact in facts if fact))


def _card_fields(cluster_card: ClusterCard) -> Iterable[tuple[str, str]]:
    """Yield the escaped profile fields; the caller omits empty ones."""
    cluster = cluster_card.record
    people = count(cluster_card.people, "person", "people")
    yield "In this group", f"{people}, {count(cluster_card.practices, 'practice')}"
    yield "Members", _members(cluster)
    if cluster.staff_fte is not None:
        yield "Staff", f"{cluster.staff_fte:g} full-time equivalents"
    yield "Founded", str(cluster.established or "")
    yield "Website", address(cluster.website)
    yield "Networks", mrkdwn(", ".join(n.name for n in cluster_card.networks))
    yield "Smart specialisation", mrkdwn("; ".join(cluster.s3_priorities))
    yield "Membership criteria", mrkdwn(cluster.membership_criteria or "")
    strategy = (mrkdwn(cluster.strategy_period or ""), address(cluster.strategy_url))
    yield "Strategy", " ".join(filter(None, strategy))
    yield "Excellence label", ExcellenceLabel.said(cluster.excellence_label)
    yield "Hubs", mrkdwn("; ".join(map(str, cluster.hubs)))


def _members(cluster: Cluster) -> str:
    kinds = [
        f"{number} {label}"
        for name, label in _KIND_COUNTS
        if (number := getattr(cluster, name)) is not None
    ]
    total = cluster.members_total
    parts = [] if total is None else [count(total, "member")]
    parts += [", ".join(kinds)] if kinds else []
    as_of = f" (as of {cluster.members_as_of})" if cluster.members_as_of else ""
    return f"{': '.join(parts)}{as_of}" if parts else ""
