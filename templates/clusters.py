"""Clusters in Slack: list, card, form."""

from collections.abc import Iterable, Sequence

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain import nuts
from bot.domain.clusters import (
    Cluster,
    ClusterScope,
    ExcellenceLabel,
    Network,
    OrganisationKind,
)
from bot.domain.countries import COUNTRIES
from bot.domain.languages import LANGUAGES
from bot.domain.records import asked
from bot.domain.registers import Edited
from bot.domain.registers import clusters as rules
from bot.domain.registers.clusters import ClusterCard, ClusterList, is_former
from templates import fields, forms, pages, registers
from templates.documents.words import count
from templates.forms import About
from templates.growing import Growing
from templates.messages import Post, button, row
from templates.options import NOTHING, Words
from templates.registers import address, titled
from templates.text import cut, mrkdwn

BASICS = "cluster_basics"
PROFILE = "cluster_profile"
BACK = "cluster_back"
_ADD_NOTE = (
    "*Step 1 of 2.* Only the name, country and type are required. You can add the "
    "rest later."
)
_EDIT_NOTE = "*Step 1 of 2.* Each step is saved when you move on."
_PROFILE_NOTE = (
    "*Step 2 of 2.* {name} has been saved. These details help others get to know it."
)
# Input lengths that differ from the stored field's limit.
_ROOM = {"nuts": 106, "zone": 60, "established": 4, "strategy_period": 20}
_EDITIONS = {edition: f"NUTS {edition}" for edition in nuts.EDITIONS}
_NAME = 160
_PART = 1200
_KIND_COUNTS = (
    ("members_companies", "companies"),
    ("members_research", "research and education"),
    ("members_care", "care providers"),
    ("members_public", "public bodies"),
)


def basics(about: About, edited: Edited[Cluster]) -> View:
    """Return step 1 of the cluster form."""
    is_new = not about.record_id
    blocks = _inputs(edited, rules.BASICS, _ADD_NOTE if is_new else _EDIT_NOTE)
    title, submit = ("Add a cluster", "Next") if is_new else ("Cluster", "Save")
    view = forms.modal(BASICS, about, blocks, title=title, submit=submit)
    return Growing(view, Cluster)


def profile(about: About, edited: Edited[Cluster], networks: Sequence[Network]) -> View:
    """Return step 2 of the cluster form."""
    named = {network.slug: network.name for network in networks}
    note = _PROFILE_NOTE.format(name=mrkdwn(edited.shown.name))
    back = row(button("Back", BACK), block_id="profile_actions")
    asks = _inputs(edited, rules.PROFILE, note, named)
    return Growing(forms.modal(PROFILE, about, asks, back, title="Profile"), Cluster)


def _inputs(
    edited: Edited[Cluster], names: Sequence[str], note: str, networks: Words = NOTHING
) -> Iterable[Block]:
    cluster = edited.shown
    yield from registers.meanwhile("cluster", edited, names=names)
    yield forms.note(note)
    for each in asked(Cluster, names):
        name, value = each.attribute, getattr(cluster, each.attribute)
        if name == "networks":
            label = each.label
            yield from forms.many(name, label.text, networks, value, hint=label.hint)
        elif name == "nuts_version":
            yield fields.ask(each, value, words=_EDITIONS)
        else:
            shown = cluster.region if name == "nuts" else value
            required = each.is_needed or name == "kind"
            yield fields.ask(each, shown, limit=_ROOM.get(name, 0), required=required)


def listing(found: ClusterList, offset: int = 0) -> Post:
    """Return one page of the cluster list, with former clusters last."""
    clusters = found.clusters
    active = sum(not is_former(each) for each in clusters)
    head = f"*{count(active, 'cluster')}*{pages.Page(clusters, offset).shown}"
    if active < len(clusters):
        head += f", followed by {count(len(clusters) - active, 'former cluster')}"
    if found.note:
        head += f"\n:information_source: {found.note}"
    rows = [(each.id, _line(each)) for each in clusters]
    return registers.listing(
        "cluster", head, rows, offset=offset, may_add=found.may_add
    )


def card(shown: ClusterCard, said: str = "") -> Post:
    """Return a cluster's profile card, with its activity figures."""
    cluster = shown.record
    head = f"{said}*{titled(cluster)}*"
    if cluster.name_original:
        original = LANGUAGES.get(cluster.language or "", "")
        original_name = mrkdwn(cluster.name_original)
        head += f"\n{original_name} ({original})" if original else f"\n{original_name}"
    return registers.card(
        head,
        cut(_meta(cluster), _PART),
        [(name, cut(value, _PART)) for name, value in _parts(shown)],
        [button("Edit", "clusters_edit", cluster.id)] if shown.may_manage else [],
        [f":bulb: {mrkdwn(remark)}" for remark in shown.advice],
    )


def _line(cluster: Cluster) -> str:
    country = COUNTRIES.get(cluster.country, cluster.country)
    facts = [country, OrganisationKind.said(cluster.kind)]
    if cluster.members_total is not None:
        facts.append(count(cluster.members_total, "member"))
    if is_former(cluster):
        facts.append(f"former: {cluster.status.word}")
    return f"*{cut(titled(cluster), _NAME)}* — {mrkdwn(', '.join(facts))}"


def _meta(cluster: Cluster) -> str:
    region = cluster.region
    if region and cluster.nuts_version:
        region += f" (NUTS {cluster.nuts_version})"
    facts = (
        cluster.status.word,
        OrganisationKind.said(cluster.kind),
        COUNTRIES.get(cluster.country, cluster.country),
        region,
        cluster.city,
        cluster.zone,
        ClusterScope.said(cluster.scope),
        f"ID: {cluster.key}",
    )
    return mrkdwn(" · ".join(fact for fact in facts if fact))


def _parts(shown: ClusterCard) -> Iterable[tuple[str, str]]:
    """Yield the escaped profile fields; the caller omits empty ones."""
    cluster = shown.record
    people = count(shown.people, "person", "people")
    yield "In this group", f"{people}, {count(shown.practices, 'practice')}"
    yield "Members", _members(cluster)
    if cluster.staff_fte is not None:
        yield "Staff", f"{cluster.staff_fte:g} full-time equivalents"
    yield "Founded", str(cluster.established or "")
    yield "Website", address(cluster.website)
    yield "Networks", mrkdwn(", ".join(each.name for each in shown.networks))
    yield "Smart specialisation", mrkdwn("; ".join(cluster.s3_priorities))
    yield "Membership criteria", mrkdwn(cluster.membership_criteria or "")
    strategy = (mrkdwn(cluster.strategy_period or ""), address(cluster.strategy_url))
    yield "Strategy", " ".join(filter(None, strategy))
    yield "Excellence label", ExcellenceLabel.said(cluster.excellence_label)
    yield "Hubs", mrkdwn("; ".join(map(str, cluster.hubs)))


def _members(cluster: Cluster) -> str:
    kinds = [
        f"{number} {what}"
        for name, what in _KIND_COUNTS
        if (number := getattr(cluster, name)) is not None
    ]
    total = cluster.members_total
    parts = [] if total is None else [count(total, "member")]
    parts += [", ".join(kinds)] if kinds else []
    as_of = f" (as of {cluster.members_as_of})" if cluster.members_as_of else ""
    return f"{': '.join(parts)}{as_of}" if parts else ""
