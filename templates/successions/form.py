"""The form of `/sig merge`: what should happen, then what that would mean."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Annotated, Any

from slack_sdk.models.blocks import Block, InputBlock
from slack_sdk.models.views import View

from bot.domain.clusters import Cluster
from bot.domain.countries import COUNTRIES
from bot.domain.successions import Plan, SuccessionKind
from bot.domain.successions.plans import (
    MAX_NOTE,
    MAX_PREDECESSORS,
    OpenAction,
    Preview,
    tidied,
)
from templates import forms
from templates.forms import Remembered, Under
from templates.growing import Growing
from templates.messages import SECTION_LIMIT, Content, button, row
from templates.options import Groups
from templates.successions import KINDS, consequences, headline
from templates.text import size

STEP_1 = "succession_step_1"
STEP_2 = "succession_step_2"
BACK = "succession_back"
_ACTIONS = "actions_"
_NOBODY = "nobody"
# Metadata of a view holds 3,000 characters, so that what is typed has to be short.
_MAX_NEW = 500
# https://docs.slack.dev/reference/block-kit/block-elements/checkboxes-element
_BOXES = 10
_MAX_ACTIONS = 80
_FIRST_NOTE = (
    "*1 of 2.* Nothing happens yet: the next step shows what it would mean, and you "
    "can come back from there."
)
_CHANGED = (
    ":warning: Something changed in the group while you were reading, and nothing has "
    "been done. Please look again."
)
_PLANNED = {
    "kind": "k",
    "predecessors": "p",
    "successors": "s",
    "new": "w",
    "country": "o",
    "effective_on": "e",
    "note": "t",
    "left": "l",
    "heir": "h",
}


@dataclass(frozen=True, kw_only=True)
class Form(Remembered):
    """What a form is about.

    ``digest`` is that of the preview which is shown.
    """

    nonce: Annotated[str, Under("n")] = ""
    sig_id: Annotated[int, Under("g")] = 0
    digest: Annotated[str, Under("d")] = ""
    plan: Plan = field(default_factory=Plan)


def step_1(form: Form, clusters: Sequence[Cluster]) -> View:
    """Return the first step: what happens to whom, and since when."""
    plan, groups = form.plan, _by_country(clusters)
    known = {str(each.id) for each in clusters}
    blocks = (
        forms.note(_FIRST_NOTE),
        forms.radios(
            "kind",
            "What happens?",
            {kind: name for kind, (name, _) in KINDS.items()},
            plan.kind,
            meaning={kind: meaning for kind, (_, meaning) in KINDS.items()},
            required=True,
        ),
        forms.many(
            "predecessors",
            "Which clusters end?",
            groups,
            [each for each in map(str, plan.predecessors) if each in known],
            placeholder="Choose",
            most=MAX_PREDECESSORS,
            hint="What was collected under these names keeps them.",
            required=True,
        ),
        forms.many(
            "successors",
            "Which existing clusters go on?",
            groups,
            [each for each in map(str, plan.successors) if each in known],
            placeholder="Choose",
            most=MAX_PREDECESSORS,
            hint="Leave this empty when a new cluster begins.",
        ),
        forms.text(
            "new",
            "Which new cluster?",
            "\n".join(plan.new),
            limit=_MAX_NEW,
            lines=True,
            hint="Name of the cluster that begins; for a split one name a line.",
        ),
        forms.country(
            plan.country,
            placeholder="As before",
            hint="Only needed for a new cluster where the old ones are in several "
            "countries.",
        ),
        forms.day(
            "effective_on",
            "Since when?",
            plan.effective_on,
            hint="The paper prints the year: (since 2021 part of ...).",
            required=True,
        ),
    )
    view = _modal(STEP_1, form, blocks, title="Change clusters", submit="Preview")
    return Growing(view, Plan)


def _by_country(clusters: Iterable[Cluster]) -> Groups:
    groups: dict[str, dict[str, str]] = {}
    for each in sorted(clusters, key=lambda each: each.name.casefold()):
        place = COUNTRIES.get(each.country, each.country)
        groups.setdefault(place, {})[str(each.id)] = each.name
    return dict(sorted(groups.items()))


def step_2(form: Form, preview: Preview, *, is_changed: bool = False) -> View:
    """Return the second step: what it would mean, and what has to be decided."""
    form = replace(form, digest=preview.digest)
    lines = [f"• {line}" for line in consequences(preview)]
    together = "\n".join(lines)
    hint = f"For `/sig merge list`, not for the channel. Up to {MAX_NOTE} characters."
    shown = (
        _CHANGED if is_changed else "",
        f"*2 of 2.* {headline(preview)}",
        together if size(together) <= SECTION_LIMIT else lines,
        _heir(form.plan, preview),
        _actions(form.plan, preview.stock.actions),
        forms.text(
            "note", "Note", form.plan.note, limit=MAX_NOTE, lines=True, hint=hint
        ),
        row(button("Back", BACK), block_id="succession_actions"),
    )
    name, _ = KINDS[preview.kind]
    return _modal(STEP_2, form, shown, title=name, submit=_SUBMIT[preview.kind])


def _heir(plan: Plan, preview: Preview) -> list[Block]:
    """Ask, for a split, who takes over what can have one owner only."""
    if preview.kind is not SuccessionKind.SPLIT:
        return []
    heirs = {str(place): name for place, name in enumerate(preview.new_names)}
    chosen = str(plan.heir) if str(plan.heir) in heirs else _NOBODY
    heirs |= {_NOBODY: "Nobody yet"}
    label = "Who takes over its actions, sections and guests?"
    return [forms.menu("heir", label, heirs, chosen, placeholder=None, required=True)]


def _actions(plan: Plan, actions: Sequence[OpenAction]) -> Iterable[Block]:
    """Ask which open actions are inherited; all of them unless somebody says no."""
    shown = actions[:_MAX_ACTIONS]
    for place, first in enumerate(range(0, len(shown), _BOXES)):
        yield _boxes(place, shown[first : first + _BOXES], plan)
    if len(actions) > len(shown):
        rest = len(actions) - len(shown)
        yield forms.note(f"{rest} more open actions are taken over as well.")


def _boxes(place: int, actions: Sequence[OpenAction], plan: Plan) -> InputBlock:
    return forms.ticks(
        f"{_ACTIONS}{place}",
        "More open actions" if place else "Open actions to take over",
        {str(each.number): f"{each.ref} {each.title}" for each in actions},
        {str(each.number) for each in actions if each.number not in plan.left},
        meaning={str(each.number): each.owner for each in actions},
        hint=None if place else "What you do not tick waits for an owner.",
    )


_SUBMIT: Mapping[SuccessionKind, str] = {
    SuccessionKind.MERGER: "Merge",
    SuccessionKind.SPLIT: "Split",
    SuccessionKind.RENAME: "Rename",
    SuccessionKind.REPLACEMENT: "Replace",
}


def read(view: Mapping[str, Any]) -> Form:
    """Read what a view is about, with what was filled in in this step."""
    meta, typed = forms.unpacked(view), forms.read_typed(view)
    said = {name: meta.get(letter) for name, letter in _PLANNED.items()}
    if view.get("callback_id") == STEP_1:
        said |= typed | {"new": (typed["new"] or "").splitlines()}
    else:
        said |= {"note": typed.get("note"), "heir": typed.get("heir")}
        said["left"] = _unticked(view, typed)
    day, heir = said["effective_on"], said["heir"]
    plan = Plan(
        kind=SuccessionKind(said["kind"] or SuccessionKind.MERGER),
        predecessors=tuple(map(int, said["predecessors"] or ())),
        successors=tuple(map(int, said["successors"] or ())),
        new=tuple(said["new"] or ()),
        country=said["country"],
        effective_on=date.fromisoformat(day) if day else None,
        note=said["note"] or "",
        left=frozenset(said["left"] or ()),
        heir=None if heir in {None, _NOBODY} else int(heir),
    )
    return replace(Form.read(view), plan=tidied(plan))


def _unticked(view: Mapping[str, Any], typed: Mapping[str, Any]) -> set[int]:
    return {
        int(option["value"])
        for block in view["blocks"]
        if block.get("block_id", "").startswith(_ACTIONS)
        for option in block["element"]["options"]
        if option["value"] not in typed.get(block["block_id"], ())
    }


def _modal(
    callback_id: str, form: Form, blocks: Content, *, title: str, submit: str
) -> View:
    plan, day = form.plan, form.plan.effective_on
    meta = form.meta() | forms.written(plan, _PLANNED)
    meta |= {"e": day and day.isoformat(), "l": sorted(plan.left)}
    return forms.modal(callback_id, meta, blocks, title=title, submit=submit)
