"""The forms about a recommendation: its words, a round, an objection, a ruling."""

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
# The forms of the chair: what they are called, and how they ask why.
_TITLES = {
    RecommendationStatus.ADOPTED: (
        "Adopt",
        "Why (for example: agreed at our last meeting)",
    ),
    RecommendationStatus.REJECTED: ("Reject", "Why"),
    RecommendationStatus.MERGED: ("Merge", "Why"),
    RecommendationStatus.SUPERSEDED: ("Replace", "Why"),
}
RULING = {status: f"recommendation_rule_{status}" for status in _TITLES}
RULED = {name: status for status, name in RULING.items()}
# A form remembers whether it was opened on a recommendation that was adopted.
AMENDS = "adopted"
PRINT = "is_printed"
_PRINTED = {"yes": "Print it with the recommendation if it is adopted"}
_ASKED = (
    "All clusters are asked about *{}* in the channel: support, can live with it, or "
    "object with a reason. Silence is consent: if nobody objects until the end of the "
    "day, it is adopted. Its words stay as they are meanwhile."
)
_ADOPTED = (
    "The group has adopted this recommendation. If you change its title, its wording "
    "or its addressees, I'll announce that in the channel."
)
_OUTDATED = (
    ":warning: {} Nothing was done, and what you typed is still here. Read it as it is "
    "now, and send the form again if you mean it."
)


def named(proposed: Proposed) -> str:
    """Return its number and title in one line."""
    title = mrkdwn(cut(proposed.recommendation.title, LINE))
    return f"*{proposed.ref}* {title}"


def heading(proposed: Proposed) -> str:
    """Return the same with where it stands."""
    return f"{named(proposed)} · {_STATUS[proposed.status]}"


def gist(proposed: Proposed) -> Iterator[str]:
    """Yield what should be done, why, and by whom."""
    value = proposed.recommendation
    yield mrkdwn(cut(value.statement, TEXT))
    if value.rationale:
        yield f"*Why:* {mrkdwn(cut(value.rationale, TEXT))}"
    if value.addressees:
        yield f"*Addressed to:* {mrkdwn(words.addressees(value.addressees))}"


def changed(found: Outcome, *, since: str = "you opened this form") -> str:
    """Say what is different since somebody looked, and that nothing was stored."""
    ref = found.standing.proposed.ref
    named = words.series([each.word for each in found.changed])
    what = f": {named}" if named else ""
    return f"{ref} has changed since {since}{what}."


def words_form(
    about: About,
    offered: Offered,
    proposed: Proposed | None,
    *,
    sig_id: int,
    start: Recommendation = BLANK,
) -> View:
    """Ask for a recommendation; a new one begins with ``start``."""
    given = proposed.recommendation if proposed else start
    practices = {ref: f"{ref} {title}" for ref, title in offered.practices.items()}
    evidence = (f"P-{each}" for each in given.evidence)
    addressees = {slug: words.ADDRESSEES[slug] for slug in ADDRESSEES}
    themes = {each.slug: each.label for each in offered.themes}
    is_adopted = given.status is RecommendationStatus.ADOPTED
    blocks = (
        forms.note(_ADOPTED) if is_adopted else None,
        fields.ask(FIELDS["statement"], given.statement),
        fields.ask(FIELDS["title"], given.title, required=False),
        fields.ask(FIELDS["rationale"], given.rationale, required=False),
        forms.many("addressees", "Addressed to", addressees, given.addressees),
        forms.many("evidence", "Practices that support it", practices, evidence),
        forms.many("themes", "Themes", themes, given.themes),
        fields.ask(FIELDS["horizon"], given.horizon, words=words.HORIZONS),
    )
    meta = _meta(about, sig_id, proposed) | ({AMENDS: 1} if is_adopted else {})
    view = forms.modal(WORDS, meta, blocks, title="Recommendation")
    return Growing(view, Recommendation)


def words_again(view: Mapping[str, Any], found: Outcome) -> dict[str, Any]:
    """Return the form with what was typed, after somebody else changed the words."""
    proposed = found.standing.proposed
    text = (
        f"{changed(found)} What you typed is still here. Look at what it says now: "
        f"/whitepaper recommend {proposed.ref}. To put yours in its place, save again."
    )
    kept = forms.unpacked(view) | {"v": proposed.version, "m": mark(proposed)}
    return with_problem(view, text) | {"private_metadata": forms.packed(kept)}


def step_form(
    name: str,
    about: About,
    proposed: Proposed,
    *,
    typed: Values = NOTHING,
    outdated: Outcome | None = None,
) -> View:
    """Return the form of a round, an objection or a ruling, by its callback id.

    It shows what it is about; above that what changed since it was opened.
    """
    form = Typed(typed)
    blocks: list[Content] = ["\n".join((heading(proposed), *gist(proposed)))]
    if outdated is not None:
        blocks.insert(0, _OUTDATED.format(changed(outdated)))
    if name == ROUND:
        title, submit, day = "Ask the clusters", "Ask", form.raw("closes_on")
        blocks.append(_ASKED.format(proposed.ref))
        blocks.append(forms.day("closes_on", "Until the end of", day, required=True))
    elif name == OBJECTION:
        title = submit = "Object"
        blocks.append(_reason("What would have to change", form))
        blocks.append(
            forms.ticks(PRINT, "In the paper", _PRINTED, typed.get(PRINT) or ())
        )
    else:
        title, why = _TITLES[RULED[name]]
        submit = title
        blocks.append(_reason(why, form))
        if RULED[name] in NEEDS_OTHER:
            label, other = "Instead of it", form.raw("other")
            blocks.append(
                forms.text("other", label, other, limit=20, hint="R-4", required=True)
            )
    meta = _meta(about, proposed.sig_id, proposed)
    return forms.modal(name, meta, blocks, title=title, submit=submit)


def _reason(label: str, form: Typed) -> Block:
    said = form.raw("reason")
    return forms.text(
        "reason", label, said, limit=REASON_LIMIT, lines=True, required=True
    )


def read_amends(view: Mapping[str, Any]) -> bool:
    """Read whether the editor knew that the recommendation is adopted."""
    return AMENDS in forms.unpacked(view)


def read_seen(view: Mapping[str, Any]) -> str:
    """Read the mark of the recommendation that a form is about."""
    return str(forms.unpacked(view).get("m") or "")


def _meta(about: About, sig_id: int, proposed: Proposed | None) -> dict[str, Any]:
    """Let a form remember its group, and what somebody reads while they fill it in."""
    return about.meta() | {"g": sig_id} | ({"m": mark(proposed)} if proposed else {})
