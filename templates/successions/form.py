"""The form of `/sig merge`: what should happen, then what that would mean."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any

from slack_sdk.models.blocks import Block, InputBlock
from slack_sdk.models.views import View

from bot.domain.clusters import Cluster
from bot.domain.countries import COUNTRIES
from bot.domain.successions import (
    MAX_NOTE,
    MAX_PREDECESSORS,
    OpenAction,
    Plan,
    Preview,
    SuccessionKind,
    tidied,
)
from templates import forms
from templates.growing import Growing
from templates.messages import SECTION_LIMIT, button, row, section
from templates.options import Groups
from templates.successions.messages import KINDS, consequences, headline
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


@dataclass(frozen=True, slots=True, kw_only=True)
class Form:
    """What a form is about; travels in the view's ``private_metadata``.

    ``digest`` is that of the preview which is shown.
    """

    nonce: str
    sig_id: int
    digest: str = ""
    plan: Plan = field(default_factory=Plan)


def step_1(form: Form, clusters: Sequence[Cluster]) -> View:
    """Return the first step: what happens to whom, and since when."""
    plan, groups = form.plan, _by_country(clusters)
    known = {str(each.id) for each in clusters}
    blocks: list[Block] = [
        forms.note(_FIRST_NOTE),
        forms.radios(
            "kind",
            "What happens?",
            {kind: name for kind, (name, _) in KINDS.items()},
            plan.kind,
            meaning={kind: meaning for kind, (_, meaning) in KINDS.items()},
            required=True,
        ),
        *forms.many(
            "predecessors",
            "Which clusters end?",
            groups,
            [each for each in map(str, plan.predecessors) if each in known],
            placeholder="Choose",
            most=MAX_PREDECESSORS,
            hint="What was collected under these names keeps them.",
            required=True,
        ),
        *forms.many(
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
    ]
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
    blocks: list[Block] = [
        *([section(_CHANGED)] if is_changed else []),
        section(f"*2 of 2.* {headline(preview)}"),
        *_lines([f"• {line}" for line in consequences(preview)]),
        *_heir(form.plan, preview),
        *_actions(form.plan, preview.stock.actions),
        forms.text(
            "note",
            "Note",
            form.plan.note,
            limit=MAX_NOTE,
            lines=True,
            hint=f"For `/sig merge list`, not for the channel. Up to {MAX_NOTE} "
            "characters.",
        ),
        *row(button("Back", BACK), block_id="succession_actions"),
    ]
    name, _ = KINDS[preview.kind]
    return _modal(STEP_2, form, blocks, title=name, submit=_SUBMIT[preview.kind])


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


def _lines(lines: Sequence[str]) -> list[Block]:
    """Return lines in one section where they fit, else in one each."""
    together = "\n".join(lines)
    fits = size(together) <= SECTION_LIMIT
    return [section(together)] if fits else [section(line) for line in lines]


_SUBMIT: Mapping[SuccessionKind, str] = {
    SuccessionKind.MERGER: "Merge",
    SuccessionKind.SPLIT: "Split",
    SuccessionKind.RENAME: "Rename",
    SuccessionKind.REPLACEMENT: "Replace",
}


def read(view: Mapping[str, Any]) -> Form:
    """Read what a view is about, with what was filled in in this step."""
    form, typed = _read_form(forms.unpacked(view)), forms.read_typed(view)
    is_first = view.get("callback_id") == STEP_1
    read_answers = _first_answers if is_first else _second_answers
    return replace(form, plan=tidied(read_answers(form.plan, typed, view)))


def _first_answers(plan: Plan, typed: Mapping[str, Any], _view: Any) -> Plan:
    day = typed["effective_on"]
    return replace(
        plan,
        kind=SuccessionKind(typed["kind"] or SuccessionKind.MERGER),
        predecessors=tuple(map(int, typed["predecessors"])),
        successors=tuple(map(int, typed["successors"])),
        new=tuple((typed["new"] or "").splitlines()),
        country=typed["country"],
        effective_on=date.fromisoformat(day) if day else None,
    )


def _second_answers(plan: Plan, typed: Mapping[str, Any], view: Any) -> Plan:
    boxes = {name for name in typed if name.startswith(_ACTIONS)}
    shown = {
        int(option["value"])
        for block in view["blocks"]
        if block.get("block_id", "").startswith(_ACTIONS)
        for option in block["element"]["options"]
    }
    heir = typed.get("heir")
    return replace(
        plan,
        note=typed.get("note") or "",
        left=frozenset(shown - {int(each) for name in boxes for each in typed[name]}),
        heir=int(heir) if heir and heir != _NOBODY else None,
    )


def _read_form(meta: Mapping[str, Any]) -> Form:
    day = meta.get("e")
    return Form(
        nonce=str(meta.get("n", "")),
        sig_id=int(meta.get("g") or 0),
        digest=str(meta.get("d", "")),
        plan=Plan(
            kind=SuccessionKind(meta.get("k") or SuccessionKind.MERGER),
            predecessors=tuple(meta.get("p", ())),
            successors=tuple(meta.get("s", ())),
            new=tuple(meta.get("w", ())),
            country=meta.get("o"),
            effective_on=date.fromisoformat(day) if day else None,
            note=str(meta.get("t", "")),
            left=frozenset(meta.get("l", ())),
            heir=meta.get("h"),
        ),
    )


def _metadata(form: Form) -> dict[str, Any]:
    plan = form.plan
    day = plan.effective_on.isoformat() if plan.effective_on else None
    return {
        "n": form.nonce,
        "g": form.sig_id,
        "d": form.digest,
        "k": plan.kind.value,
        "p": plan.predecessors,
        "s": plan.successors,
        "w": plan.new,
        "o": plan.country,
        "e": day,
        "t": plan.note,
        "l": sorted(plan.left),
        "h": plan.heir,
    }


def _modal(
    callback_id: str, form: Form, blocks: Sequence[Block], *, title: str, submit: str
) -> View:
    return forms.dialog(
        callback_id, _metadata(form), blocks, title=title, submit=submit
    )
