"""The two-step `/sig merge` modal: describe the change, then preview its effects."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Annotated, Any

from slack_sdk.models.blocks import Block, InputBlock
from slack_sdk.models.views import View

from bot.domain.group.clusters import Cluster
from bot.domain.group.successions import SuccessionKind, SuccessionPlan
from bot.domain.mergers import (
    MAX_NOTE,
    MAX_PREDECESSORS,
    OpenAction,
    SuccessionPreview,
    normalise_plan,
)
from templates.common import forms, requirements
from templates.common.expandable import ExpandableModal
from templates.common.forms import ModalState, StateKey
from templates.common.messages import SECTION_LIMIT, button, row
from templates.common.options import OptionGroups
from templates.common.text import utf16_length
from templates.common.words import count, country
from templates.mergers.messages import KINDS, consequences, headline

STEP_1 = "succession_step_1"
STEP_2 = "succession_step_2"
BACK = "succession_back"
_ACTIONS = "actions_"
_NOBODY = "nobody"
# A view's metadata holds only 3,000 characters, so the input has to be short.
_MAX_NEW = 500
# https://docs.slack.dev/reference/block-kit/block-elements/checkboxes-element
_MAX_CHECKBOXES = 10
_MAX_ACTIONS = 80
_FIRST_NOTE = "*Step 1 of 2.* Nothing will change yet. You'll see a preview first."
_CHANGED = (
    ":warning: Something in the group changed while this was open, so nothing has "
    "been saved. Please check the updated preview."
)
# The menu groups clusters by country.
_CROSS_BORDER = {
    "predecessors": requirements.SEVERAL_OPTION_GROUPS,
    "new": requirements.ANY_VALUE,
}
_PLAN_KEYS = {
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
class MergerModalState(ModalState):
    """State of the merge modal; ``digest`` is the fingerprint of the preview shown."""

    nonce: Annotated[str, StateKey("n")] = ""
    sig_id: Annotated[int, StateKey("g")] = 0
    digest: Annotated[str, StateKey("d")] = ""
    plan: SuccessionPlan = field(default_factory=SuccessionPlan)


def step_1(state: MergerModalState, clusters: Sequence[Cluster]) -> View:
    """Return step 1: the type of change, the clusters and the date."""
    plan = state.plan
    groups = _by_country(clusters)
    active_ids = {str(c.id) for c in clusters}
    blocks = (
        forms.note(_FIRST_NOTE),
        forms.radios(
            "kind",
            "Type of change",
            {kind: name for kind, (name, _) in KINDS.items()},
            plan.kind,
            descriptions={kind: meaning for kind, (_, meaning) in KINDS.items()},
            required=True,
        ),
        forms.multi_select(
            "predecessors",
            "Which clusters will cease to exist?",
            groups,
            [id_ for id_ in map(str, plan.predecessors) if id_ in active_ids],
            placeholder="Select clusters",
            max_selected=MAX_PREDECESSORS,
            hint="Their earlier contributions will keep these names.",
            required=True,
        ),
        forms.multi_select(
            "successors",
            "Which existing clusters will take over?",
            groups,
            [id_ for id_ in map(str, plan.successors) if id_ in active_ids],
            placeholder="Select clusters",
            max_selected=MAX_PREDECESSORS,
            hint="Leave blank if a new cluster is being created.",
        ),
        forms.text(
            "new",
            "Name of the new cluster",
            "\n".join(plan.new),
            limit=_MAX_NEW,
            lines=True,
            hint="For a split, enter one name per line.",
        ),
        forms.country(
            plan.country,
            hint="Needed if the new cluster is formed across a border.",
        ),
        forms.date_picker(
            "effective_on",
            "Effective date",
            plan.effective_on,
            hint="The white paper will show the year, as in “since 2021 part of …”.",
            required=True,
        ),
    )
    view = forms.modal(
        STEP_1, _meta(state), blocks, title="Change clusters", submit="Preview"
    )
    modal = ExpandableModal(view, SuccessionPlan)
    return requirements.require_if(modal, country=_CROSS_BORDER)


def _by_country(clusters: Iterable[Cluster]) -> OptionGroups:
    groups: dict[str, dict[str, str]] = {}
    for cluster in sorted(clusters, key=lambda c: c.name.casefold()):
        heading = country(cluster.country)
        groups.setdefault(heading, {})[str(cluster.id)] = cluster.name
    return dict(sorted(groups.items()))


def step_2(
    state: MergerModalState, preview: SuccessionPreview, *, is_changed: bool = False
) -> View:
    """Return step 2: the effects of the change and the remaining choices."""
    state = replace(state, digest=preview.digest)
    lines = [f"• {line}" for line in consequences(preview)]
    text = "\n".join(lines)
    hint = (
        f"Shown in `/sig merge list`, but not in the channel. Up to {MAX_NOTE} "
        "characters."
    )
    blocks = (
        _CHANGED if is_changed else "",
        f"*Step 2 of 2.* {headline(preview)}",
        text if utf16_length(text) <= SECTION_LIMIT else lines,
        _heir_menu(state.plan, preview),
        _actions(state.plan, preview.assets.actions),
        forms.text(
            "note", "Note", state.plan.note, limit=MAX_NOTE, lines=True, hint=hint
        ),
        row(button("Back", BACK), block_id="succession_actions"),
    )
    name, _ = KINDS[preview.kind]
    return forms.modal(
        STEP_2, _meta(state), blocks, title=name, submit=_SUBMIT[preview.kind]
    )


def _heir_menu(plan: SuccessionPlan, preview: SuccessionPreview) -> list[Block]:
    """For a split, ask which cluster inherits the items that need a single owner."""
    if preview.kind is not SuccessionKind.SPLIT:
        return []
    heirs = {str(index): name for index, name in enumerate(preview.new_names)}
    chosen = str(plan.heir) if str(plan.heir) in heirs else _NOBODY
    heirs |= {_NOBODY: "Decide later"}
    label = "Who takes over its action items, sections and guests?"
    return [forms.menu("heir", label, heirs, chosen, placeholder=None, required=True)]


def _actions(plan: SuccessionPlan, actions: Sequence[OpenAction]) -> Iterable[Block]:
    """Return checkboxes for the open actions to transfer, all ticked by default."""
    visible = actions[:_MAX_ACTIONS]
    for index, first in enumerate(range(0, len(visible), _MAX_CHECKBOXES)):
        yield _checkboxes(index, visible[first : first + _MAX_CHECKBOXES], plan)
    if len(actions) > len(visible):
        rest = len(actions) - len(visible)
        yield forms.note(
            f"{count(rest, 'more open action item')} will also be transferred."
        )


def _checkboxes(
    index: int, actions: Sequence[OpenAction], plan: SuccessionPlan
) -> InputBlock:
    return forms.checkboxes(
        f"{_ACTIONS}{index}",
        "More open action items" if index else "Open action items to transfer",
        {str(a.number): f"{a.ref} {a.title}" for a in actions},
        {str(a.number) for a in actions if a.number not in plan.left},
        descriptions={str(a.number): a.owner for a in actions},
        hint=None if index else "Unticked items will be left without an owner.",
    )


_SUBMIT: Mapping[SuccessionKind, str] = {
    SuccessionKind.MERGER: "Merge",
    SuccessionKind.SPLIT: "Split",
    SuccessionKind.RENAME: "Rename",
    SuccessionKind.REPLACEMENT: "Replace",
}


def read(view: Mapping[str, Any]) -> MergerModalState:
    """Read the modal's state, merged with this step's input."""
    meta = forms.unpack_metadata(view)
    inputs = forms.read_values(view)
    values = {name: meta.get(letter) for name, letter in _PLAN_KEYS.items()}
    if view.get("callback_id") == STEP_1:
        values |= inputs | {"new": (inputs["new"] or "").splitlines()}
    else:
        values |= {"note": inputs.get("note"), "heir": inputs.get("heir")}
        values["left"] = _unticked(view, inputs)
    day = values["effective_on"]
    heir = values["heir"]
    plan = SuccessionPlan(
        kind=SuccessionKind(values["kind"] or SuccessionKind.MERGER),
        predecessors=tuple(map(int, values["predecessors"] or ())),
        successors=tuple(map(int, values["successors"] or ())),
        new=tuple(values["new"] or ()),
        country=values["country"],
        effective_on=date.fromisoformat(day) if day else None,
        note=values["note"] or "",
        left=frozenset(values["left"] or ()),
        heir=None if heir in {None, _NOBODY} else int(heir),
    )
    return replace(MergerModalState.read(view), plan=normalise_plan(plan))


def _unticked(view: Mapping[str, Any], inputs: Mapping[str, Any]) -> set[int]:
    unticked = set()
    for block in view["blocks"]:
        block_id = block.get("block_id", "")
        if not block_id.startswith(_ACTIONS):
            continue
        ticked = inputs.get(block_id, ())
        for option in block["element"]["options"]:
            if option["value"] not in ticked:
                unticked.add(int(option["value"]))
    return unticked


def _meta(state: MergerModalState) -> dict[str, Any]:
    plan = state.plan
    day = state.plan.effective_on
    meta = state.meta() | forms.to_short_keys(plan, _PLAN_KEYS)
    return meta | {"e": day and day.isoformat(), "l": sorted(plan.left)}
