"""Modals for editing, consulting on, objecting to and deciding on a recommendation."""

from collections.abc import Iterator, Mapping
from typing import Any

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.recommendations import (
    ADDRESSEES,
    BLANK,
    FIELDS,
    Recommendation,
    RecommendationOptions,
    RecommendationStatus,
)
from bot.domain.recommendations.amendments import (
    KIND_FIELD,
    ChangeKind,
    is_wording_agreed,
)
from bot.domain.recommendations.rounds import (
    ENDORSE_FIELD,
    REASON_LIMIT,
    RecommendationRecord,
    RecommendationResult,
    fingerprint,
)
from bot.domain.recommendations.rules import NEEDS_OTHER
from templates.common import fields, forms
from templates.common import words as wording
from templates.common.expandable import ExpandableModal
from templates.common.forms import RecordModalState
from templates.common.messages import Content, with_error
from templates.common.options import NO_LABELS
from templates.common.text import mrkdwn, truncate
from templates.recommendations import labels as recommendation_labels

MAX_LINE = 150
MAX_TEXT = 1200
_STATUS = {
    RecommendationStatus.PROPOSED: ":bulb: proposed",
    RecommendationStatus.DISCUSSED: ":speech_balloon: discussed",
    RecommendationStatus.ADOPTED: ":white_check_mark: adopted",
    RecommendationStatus.REJECTED: ":x: rejected",
    RecommendationStatus.MERGED: ":twisted_rightwards_arrows: merged",
    RecommendationStatus.SUPERSEDED: ":arrow_right: replaced",
}
EDIT_MODAL = "recommendation_form"
ROUND = "recommendation_round"
OBJECTION = "recommendation_objection"
# The title and the reason field's label for each of the chair's decisions.
_TITLES = {
    RecommendationStatus.ADOPTED: (
        "Adopt",
        "Reason (for example, agreed at our last meeting)",
    ),
    RecommendationStatus.REJECTED: ("Reject", "Reason"),
    RecommendationStatus.MERGED: ("Merge", "Reason"),
    RecommendationStatus.SUPERSEDED: ("Replace", "Reason"),
}
DECISION_MODALS = {status: f"recommendation_rule_{status}" for status in _TITLES}
STATUS_BY_MODAL = {name: status for status, name in DECISION_MODALS.items()}
# Metadata key: the modal was opened on an adopted recommendation.
AMENDS = "adopted"
PRINT = "is_printed"
_PRINTED = {"yes": "Include our objection if the recommendation is adopted"}
_ROUND_EXPLANATION = (
    "I'll ask all clusters in the channel whether they support *{}*, can live with it "
    "or object. It will be adopted if a second cluster supports it and none objects by "
    "the end of the closing date. Otherwise the chair decides. The wording can't be "
    "changed in the meantime."
)
_ADOPTED = (
    "The group has adopted this recommendation. If you change its title, its wording "
    "or its addressees, I'll announce that in the channel."
)
KIND_DESCRIPTIONS = {
    ChangeKind.EDITORIAL.value: "The meaning is the same. Endorsements are kept.",
    ChangeKind.SUBSTANCE.value: (
        "No endorsements or dissent are printed until clusters are consulted again."
    ),
}
_KIND_HINT = "Needed only if you change the wording, the title or the addressees."
_OUTDATED = (
    ":warning: {} Nothing has been saved, and your entries are still here. Please "
    "check the current version and submit again."
)


def ref_and_title(record: RecommendationRecord) -> str:
    """Return a recommendation's number and title."""
    title = mrkdwn(truncate(record.recommendation.title, MAX_LINE))
    return f"*{record.ref}* {title}"


def heading(record: RecommendationRecord) -> str:
    """Return a recommendation's number, title and status."""
    return f"{ref_and_title(record)} · {_STATUS[record.status]}"


def summary_lines(record: RecommendationRecord) -> Iterator[str]:
    """Yield a recommendation's statement, rationale and addressees."""
    value = record.recommendation
    yield mrkdwn(truncate(value.statement, MAX_TEXT))
    if value.rationale:
        yield f"*Rationale:* {mrkdwn(truncate(value.rationale, MAX_TEXT))}"
    if value.addressees:
        yield (
            "*Addressed to:* "
            f"{mrkdwn(recommendation_labels.addressees(value.addressees))}"
        )


def describe_changes(
    result: RecommendationResult, *, since: str = "you opened this form"
) -> str:
    """Describe what has changed since the user last saw the recommendation."""
    ref = result.view.record.ref
    fields_changed = wording.series([facet.word for facet in result.changed])
    suffix = f": {fields_changed}" if fields_changed else ""
    return f"{ref} has changed since {since}{suffix}."


def edit_modal(
    state: RecordModalState,
    options: RecommendationOptions,
    record: RecommendationRecord | None,
    *,
    sig_id: int,
    start: Recommendation = BLANK,
) -> View:
    """Return the recommendation modal; a new one is prefilled from ``start``."""
    initial = record.recommendation if record else start
    practices = {ref: f"{ref} {title}" for ref, title in options.practices.items()}
    evidence = (f"P-{n}" for n in initial.evidence)
    addressees = {slug: recommendation_labels.ADDRESSEES[slug] for slug in ADDRESSEES}
    themes = {theme.slug: theme.label for theme in options.themes}
    is_adopted = initial.status is RecommendationStatus.ADOPTED
    asks_kind = record and is_wording_agreed(record) and not options.endorser
    blocks = (
        forms.note(_ADOPTED) if is_adopted else None,
        fields.input_for(FIELDS["statement"], initial.statement),
        fields.input_for(FIELDS["title"], initial.title, required=False),
        kind_input(_KIND_HINT) if asks_kind else None,
        fields.input_for(FIELDS["rationale"], initial.rationale, required=False),
        forms.multi_select(
            "addressees", "Addressed to", addressees, initial.addressees, required=True
        ),
        forms.multi_select("evidence", "Supporting practices", practices, evidence),
        _endorsement_input(options.endorser.name, record) if options.endorser else None,
        forms.multi_select("themes", "Themes", themes, initial.themes),
        fields.input_for(
            FIELDS["horizon"], initial.horizon, words=recommendation_labels.HORIZONS
        ),
    )
    meta = _meta(state, sig_id, record) | ({AMENDS: 1} if is_adopted else {})
    view = forms.modal(EDIT_MODAL, meta, blocks, title="Recommendation")
    return ExpandableModal(view, Recommendation)


def _endorsement_input(cluster: str, record: RecommendationRecord | None) -> Block:
    return forms.checkboxes(
        ENDORSE_FIELD,
        "Endorsement",
        {"yes": f"Endorse on behalf of {cluster}"},
        ["yes"] if record and record.positions else [],
        hint="If it's adopted, the paper will name your cluster under “Endorsed by”.",
    )


def kind_input(hint: str) -> Block:
    return forms.radios(
        KIND_FIELD,
        "Kind of change",
        {kind.value: kind.word for kind in ChangeKind},
        None,
        descriptions=KIND_DESCRIPTIONS,
        hint=hint,
    )


def conflict_modal(
    view: Mapping[str, Any], result: RecommendationResult
) -> dict[str, Any]:
    """Return the submitted modal with a warning that someone else has edited it."""
    record = result.view.record
    text = (
        f"{describe_changes(result)} Your entries are still here. Check the current "
        f"version with /whitepaper recommend {record.ref}, or save again to "
        "overwrite it."
    )
    meta = forms.unpack_metadata(view) | {
        "v": record.version,
        "m": fingerprint(record),
    }
    return with_error(view, text) | {"private_metadata": forms.pack_metadata(meta)}


def step_modal(
    name: str,
    state: RecordModalState,
    record: RecommendationRecord,
    *,
    values: FormValues = NO_LABELS,
    outdated: RecommendationResult | None = None,
) -> View:
    """Return the consultation, objection or decision modal for a callback id.

    It shows the recommendation, preceded by any changes since the modal was opened.
    """
    form = FormReader(values)
    blocks: list[Content] = ["\n".join((heading(record), *summary_lines(record)))]
    if outdated is not None:
        blocks.insert(0, _OUTDATED.format(describe_changes(outdated)))
    if name == ROUND:
        title = "Consult clusters"
        submit = "Send"
        day = form.raw("closes_on")
        blocks.append(_ROUND_EXPLANATION.format(record.ref))
        blocks.append(
            forms.date_picker("closes_on", "Closing date", day, required=True)
        )
    elif name == OBJECTION:
        title = submit = "Object"
        blocks.append(_reason("What would need to change?", form))
        blocks.append(
            forms.checkboxes(PRINT, "In the paper", _PRINTED, values.get(PRINT) or ())
        )
    else:
        title, reason_label = _TITLES[STATUS_BY_MODAL[name]]
        submit = title
        blocks.append(_reason(reason_label, form))
        if STATUS_BY_MODAL[name] in NEEDS_OTHER:
            label = "Replaced by"
            other = form.raw("other")
            blocks.append(
                forms.text("other", label, other, limit=20, hint="R-4", required=True)
            )
    meta = _meta(state, record.sig_id, record)
    return forms.modal(name, meta, blocks, title=title, submit=submit)


def _reason(label: str, form: FormReader) -> Block:
    initial = form.raw("reason")
    return forms.text(
        "reason", label, initial, limit=REASON_LIMIT, lines=True, required=True
    )


def read_amends(view: Mapping[str, Any]) -> bool:
    """Whether the modal was opened on an adopted recommendation."""
    return AMENDS in forms.unpack_metadata(view)


def read_seen(view: Mapping[str, Any]) -> str:
    """Return the fingerprint of the recommendation as the modal showed it."""
    return str(forms.unpack_metadata(view).get("m") or "")


def _meta(
    state: RecordModalState, sig_id: int, record: RecommendationRecord | None
) -> dict[str, Any]:
    """Return the modal's metadata: its group and the fingerprint of what it shows."""
    return state.meta() | {"g": sig_id} | ({"m": fingerprint(record)} if record else {})
