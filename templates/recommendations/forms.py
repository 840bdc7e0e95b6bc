"""Modals for editing, consulting on, objecting to and deciding on a recommendation."""

from collections.abc import Iterator, Mapping
from typing import Any

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.recommendations import (
    ADDRESSEES,
    BLANK,
    FIELDS,
    Offered,
    Recommendation,
    RecommendationStatus,
)
from bot.domain.recommendations.rounds import REASON_LIMIT, Outcome, Proposed, mark
from bot.domain.recommendations.steps import NEEDS_OTHER
from bot.domain.registers.typed import Typed, Values
from templates import fields, forms
from templates.documents import words
from templates.forms import About
from templates.growing import Growing
from templates.messages import Content, with_problem
from templates.options import NOTHING
from templates.text import cut, mrkdwn

LINE, TEXT = 150, 1200
_STATUS = {
    RecommendationStatus.PROPOSED: ":bulb: proposed",
    RecommendationStatus.DISCUSSED: ":speech_balloon: discussed",
    RecommendationStatus.ADOPTED: ":white_check_mark: adopted",
    RecommendationStatus.REJECTED: ":x: rejected",
    RecommendationStatus.MERGED: ":twisted_rightwards_arrows: merged",
    RecommendationStatus.SUPERSEDED: ":arrow_right: replaced",
}
WORDS = "recommendation_form"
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
RULING = {status: f"recommendation_rule_{status}" for status in _TITLES}
RULED = {name: status for status, name in RULING.items()}
# Metadata key: the modal was opened on an adopted recommendation.
AMENDS = "adopted"
PRINT = "is_printed"
_PRINTED = {"yes": "Include our objection if the recommendation is adopted"}
_ASKED = (
    "I'll ask all clusters in the channel whether they support *{}*, can live with it "
    "or object. If no one objects by the end of the closing date, it will be adopted. "
    "The wording can't be edited in the meantime."
)
_ADOPTED = (
    "The group has adopted this recommendation. If you change its title, its wording "
    "or its addressees, I'll announce that in the channel."
)
_OUTDATED = (
    ":warning: {} Nothing has been saved, and your entries are still here. Please "
    "check the current version and submit again."
)


def named(proposed: Proposed) -> str:
    """Return a recommendation's number and title."""
    title = mrkdwn(cut(proposed.recommendation.title, LINE))
    return f"*{proposed.ref}* {title}"


def heading(proposed: Proposed) -> str:
    """Return a recommendation's number, title and status."""
    return f"{named(proposed)} · {_STATUS[proposed.status]}"


def gist(proposed: Proposed) -> Iterator[str]:
    """Yield a recommendation's statement, rationale and addressees."""
    value = proposed.recommendation
    yield mrkdwn(cut(value.statement, TEXT))
    if value.rationale:
        yield f"*Rationale:* {mrkdwn(cut(value.rationale, TEXT))}"
    if value.addressees:
        yield f"*Addressed to:* {mrkdwn(words.addressees(value.addressees))}"


def changed(found: Outcome, *, since: str = "you opened this form") -> str:
    """Describe what has changed since the user last saw the recommendation."""
    ref = found.standing.proposed.ref
    fields_changed = words.series([each.word for each in found.changed])
    what = f": {fields_changed}" if fields_changed else ""
    return f"{ref} has changed since {since}{what}."


def words_form(
    about: About,
    offered: Offered,
    proposed: Proposed | None,
    *,
    sig_id: int,
    start: Recommendation = BLANK,
) -> View:
    """Return the recommendation modal; a new one is prefilled from ``start``."""
    initial = proposed.recommendation if proposed else start
    practices = {ref: f"{ref} {title}" for ref, title in offered.practices.items()}
    evidence = (f"P-{each}" for each in initial.evidence)
    addressees = {slug: words.ADDRESSEES[slug] for slug in ADDRESSEES}
    themes = {each.slug: each.label for each in offered.themes}
    is_adopted = initial.status is RecommendationStatus.ADOPTED
    blocks = (
        forms.note(_ADOPTED) if is_adopted else None,
        fields.ask(FIELDS["statement"], initial.statement),
        fields.ask(FIELDS["title"], initial.title, required=False),
        fields.ask(FIELDS["rationale"], initial.rationale, required=False),
        forms.many("addressees", "Addressed to", addressees, initial.addressees),
        forms.many("evidence", "Supporting practices", practices, evidence),
        forms.many("themes", "Themes", themes, initial.themes),
        fields.ask(FIELDS["horizon"], initial.horizon, words=words.HORIZONS),
    )
    meta = _meta(about, sig_id, proposed) | ({AMENDS: 1} if is_adopted else {})
    view = forms.modal(WORDS, meta, blocks, title="Recommendation")
    return Growing(view, Recommendation)


def words_again(view: Mapping[str, Any], found: Outcome) -> dict[str, Any]:
    """Return the submitted modal with a warning that someone else has edited it."""
    proposed = found.standing.proposed
    text = (
        f"{changed(found)} Your entries are still here. Check the current version "
        f"with /whitepaper recommend {proposed.ref}, or save again to overwrite it."
    )
    meta = forms.unpacked(view) | {"v": proposed.version, "m": mark(proposed)}
    return with_problem(view, text) | {"private_metadata": forms.packed(meta)}


def step_form(
    name: str,
    about: About,
    proposed: Proposed,
    *,
    typed: Values = NOTHING,
    outdated: Outcome | None = None,
) -> View:
    """Return the consultation, objection or decision modal for a callback id.

    It shows the recommendation, preceded by any changes since the modal was opened.
    """
    form = Typed(typed)
    blocks: list[Content] = ["\n".join((heading(proposed), *gist(proposed)))]
    if outdated is not None:
        blocks.insert(0, _OUTDATED.format(changed(outdated)))
    if name == ROUND:
        title, submit, day = "Consult clusters", "Send", form.raw("closes_on")
        blocks.append(_ASKED.format(proposed.ref))
        blocks.append(forms.day("closes_on", "Closing date", day, required=True))
    elif name == OBJECTION:
        title = submit = "Object"
        blocks.append(_reason("What would need to change?", form))
        blocks.append(
            forms.ticks(PRINT, "In the paper", _PRINTED, typed.get(PRINT) or ())
        )
    else:
        title, why = _TITLES[RULED[name]]
        submit = title
        blocks.append(_reason(why, form))
        if RULED[name] in NEEDS_OTHER:
            label, other = "Replaced by", form.raw("other")
            blocks.append(
                forms.text("other", label, other, limit=20, hint="R-4", required=True)
            )
    meta = _meta(about, proposed.sig_id, proposed)
    return forms.modal(name, meta, blocks, title=title, submit=submit)


def _reason(label: str, form: Typed) -> Block:
    initial = form.raw("reason")
    return forms.text(
        "reason", label, initial, limit=REASON_LIMIT, lines=True, required=True
    )


def read_amends(view: Mapping[str, Any]) -> bool:
    """Whether the modal was opened on an adopted recommendation."""
    return AMENDS in forms.unpacked(view)


def read_seen(view: Mapping[str, Any]) -> str:
    """Return the fingerprint of the recommendation as the modal showed it."""
    return str(forms.unpacked(view).get("m") or "")


def _meta(about: About, sig_id: int, proposed: Proposed | None) -> dict[str, Any]:
    """Return the modal's metadata: its group and the fingerprint of what it shows."""
    return about.meta() | {"g": sig_id} | ({"m": mark(proposed)} if proposed else {})
