"""What a typed line or a message was understood as, before anything is recorded."""

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from typing import Any

from slack_sdk.models.blocks import Block, ButtonElement
from slack_sdk.models.views import View

from bot.domain.actions import ALL_CLUSTERS
from bot.domain.actions.drafts import (
    Collected,
    Concern,
    Draft,
    Proposal,
    Said,
    account_of,
)
from bot.domain.actions.states import Story
from bot.domain.dates import Ambiguous, Past, Understood, in_words
from bot.domain.owners import OwnerMatch
from bot.domain.sigs import Sig
from templates import forms
from templates.actions import cards
from templates.actions.forms import read_day
from templates.actions.newforms import Kept
from templates.home.answers import asking_group
from templates.meetings import day
from templates.messages import Post, paragraph, read_value, row, showing
from templates.messages import button as made
from templates.text import cut, mrkdwn, size

# One for each button that saves: Slack wants them to differ within a block.
SAVES = ("action_save", "action_save_second", "action_save_third")
# One for each person or cluster that an ambiguous name may mean.
SAVES_FOR = tuple(f"action_save_for_{each}" for each in range(5))
CHANGE = "action_save_changed"
DISCARD = "action_save_not"
_BUTTON = 75
_SHORT = 120
_TITLE = 200
_LETTERS = {
    "title": "t",
    "owner": "o",
    "co_owners": "c",
    "cluster": "k",
    "due_on": "u",
    "meeting": "m",
}
_CONCERNS = {
    Concern.NOT_HERE: (
        "<@{}> is not in the group. Ask them to type /sig members in its channel once, "
        "or press “Change…” and choose somebody else."
    ),
    Concern.GONE: (
        "<@{}> is not there any more. Press “Change…” and choose somebody else."
    ),
    Concern.EXTERNAL: "<@{}> is an external: whoever answers for them is told, too.",
}
WHICH = "action_which_group"
NO_LINK = (
    "I am not in that channel, so I could not look up the address of the message. Its "
    "text is here; put the address into the details if others need it."
)
ONLY_NAMES = "This message only names somebody. Write what is to be done."
ONLY_A_DAY = "This message does not say what is to be done. Please write it."
# All of a view's private_metadata is 3000 characters: what of a message fits in it,
# beside the thread that it is in.
_META = 2950
_LINE = 600
_NAMED = 20
SAVE_AS, SAVING = "Save as action item", "Reading the message…"


def preview(proposal: Proposal, *, source: str, group: int) -> Post:
    """Show what was understood, and ask whether that is right."""
    lines = [
        "*Is that right?* Nothing is recorded yet.",
        f"*What:* {mrkdwn(proposal.draft.title)}",
        f"*Who:* {_who(proposal)}",
        f"*Until:* {_until(proposal)}",
    ]
    if proposal.meeting is not None:
        title = mrkdwn(cut(proposal.meeting.title, _SHORT))
        lines.append(f"*Belongs to:* {proposal.meeting.ref}, {title}")
    warnings = [f":warning: {each}" for each in _warnings(proposal)]
    return Post.of(
        "\n".join([*lines, *warnings]),
        forms.note(f"Your today is {day(proposal.today)}.") if proposal.when else None,
        _buttons(proposal, source=source, group=group),
    )


def read(value: str) -> Kept:
    """Read what a button of the preview carries.

    Raises:
        ValueError: it is not what a button of ours says.
    """
    said = read_value(value)
    draft = Draft(
        title=str(said["t"]),
        owner=str(said.get("o") or ""),
        co_owners=tuple(str(each) for each in said.get("c") or ()),
        cluster=str(said["k"]) if said.get("k") else None,
        due_on=read_day(said.get("u")),
        meeting=int(said["m"]) if said.get("m") else None,
    )
    return Kept(
        draft=draft,
        source=str(said["n"]),
        group=int(said["g"]),
        words=str(said.get("w") or ""),
    )


def discarded(draft: Draft) -> Post:
    """Say that nothing was recorded, and give the words back."""
    return paragraph(
        f"Nothing was recorded. You had written: {mrkdwn(cut(draft.title, _TITLE))}"
    )


def question(kept: Kept) -> str:
    """Say what the form should ask once more about the date."""
    said = f"Choose the day: I could not tell it from “{mrkdwn(kept.words)}”."
    return said if kept.words else ""


def _who(proposal: Proposal) -> str:
    draft = proposal.draft
    if proposal.ambiguous:
        return f"Who do you mean by “{mrkdwn(proposal.ambiguous.written)}”?"
    cluster = "every cluster" if draft.cluster == ALL_CLUSTERS else proposal.cluster
    owner = f"<@{draft.owner}>" if draft.owner else mrkdwn(cluster)
    helpers = ", ".join(f"<@{each}>" for each in draft.co_owners if each)
    helped = f", helped by {helpers}" if helpers else ""
    return f"{owner}{helped}" if owner else "nobody yet"


def _until(proposal: Proposal) -> str:
    when = proposal.when
    if isinstance(when, Understood):
        return f"{day(when.day)} (“{mrkdwn(when.words)}”)"
    return mrkdwn(in_words(when)) if when else "no date"


def _warnings(proposal: Proposal) -> Iterator[str]:
    draft = proposal.draft
    if proposal.unknown:
        yield (
            f"I know nobody called @{mrkdwn(proposal.unknown)}. Choose the person from "
            "the list that Slack offers while you type, or press “Change…”."
        )
    if not (draft.owner or draft.cluster or proposal.ambiguous):
        yield "It needs an owner: press “Change…”, or save it and say so later."
    for account, concern in proposal.concerns.items():
        yield _CONCERNS[concern].format(account)
    if proposal.when is not None and proposal.when.has_hour:
        yield "An action is due on a day; the hour stays in the title."


def _buttons(proposal: Proposal, *, source: str, group: int) -> list[Block]:
    def button(
        text: str, action_id: str, draft: Draft, *, words: str = ""
    ) -> ButtonElement:
        said = {"n": source, "g": group, **forms.written(draft, _LETTERS), "w": words}
        said["u"] = draft.due_on and draft.due_on.isoformat()
        value = forms.packed({letter: each for letter, each in said.items() if each})
        style = "primary" if action_id == SAVES[0] else None
        return made(cut(text, _BUTTON), action_id, value, style=style)

    whole = replace(proposal.draft, title=proposal.whole)
    is_open = proposal.when is not None and proposal.draft.due_on is None
    changed = whole if is_open else proposal.draft
    said = proposal.when.words if is_open and proposal.when else ""
    saves = [
        button(text, name, draft)
        for name, (text, draft) in zip(SAVES, _choices(proposal), strict=False)
    ]
    if proposal.ambiguous:
        saves = [
            button(f"Save for {label}", name, draft)
            for name, (label, draft) in zip(
                SAVES_FOR, _owners(changed, proposal.ambiguous), strict=False
            )
        ]
    change = button("Change…", CHANGE, changed, words=said)
    return row(*saves, change, button("Discard", DISCARD, whole))


def _owners(draft: Draft, match: OwnerMatch) -> Iterator[tuple[str, Draft]]:
    """Yield the draft for each owner that a name may mean, with their name."""
    for each in match.candidates:
        cluster = each.cluster.key if each.cluster else None
        place = f" ({each.cluster.name})" if each.person and each.cluster else ""
        account = account_of(each)
        given = replace(draft, owner=account, cluster=None if account else cluster)
        yield f"{each.name}{place}", given


def _choices(proposal: Proposal) -> Iterator[tuple[str, Draft]]:
    """Yield what can be saved: each day that may be meant, and no day at all.

    Whoever cannot have it is left out, and the button says so.
    """
    draft, without = _possible(proposal)
    whole = replace(draft, title=proposal.whole, due_on=None)
    match proposal.when:
        case Ambiguous(days=days):
            for each in days:
                yield f"Save{without}, due {day(each)}", replace(draft, due_on=each)
        case Past(instead=instead) if instead is not None:
            yield f"Save{without}, due {day(instead)}", replace(draft, due_on=instead)
        case None:
            yield f"Save{without}", draft
            return
        case Understood():
            yield f"Save{without}", draft
            if proposal.is_sure:
                return
    yield f"Save{without}, no date", whole


def _possible(proposal: Proposal) -> tuple[Draft, str]:
    """Return the draft with those alone who can have it."""
    out = {
        account
        for account, concern in proposal.concerns.items()
        if concern is not Concern.EXTERNAL
    }
    draft = proposal.draft
    if not out:
        return draft, ""
    helpers = tuple(each for each in draft.co_owners if each not in out)
    owner = "" if draft.owner in out else draft.owner
    without = " without an owner" if draft.owner in out else " without them"
    return replace(draft, owner=owner, co_owners=helpers), without


@dataclass(frozen=True, slots=True, kw_only=True)
class Waiting:
    """A message that waits until somebody says which group it is for."""

    sig_id: int
    source: str
    said: Said


def known(found: Story) -> View:
    """Show the action item that the message is already."""
    ref = found.shown.action.ref
    head = f"This message is *{ref}* already. Nothing new was saved."
    shown = [each for each in cards.story(found).blocks if each.type == "section"]
    foot = f"`/action show {ref}` has its buttons."
    return showing(SAVE_AS, head, *shown, foot)


def problem_of(found: Collected) -> str:
    """Return what to ask on top of the form; nothing where all is well."""
    when, said = found.until.found.reading, []
    if not found.draft.title:
        said.append(ONLY_A_DAY if found.draft.due_on else ONLY_NAMES)
    if when is not None and not isinstance(when, Understood):
        said.append(f"{mrkdwn(in_words(when))} If it has a due date, choose it below.")
    return " ".join(said if found.draft.permalink else [*said, NO_LINK])


def remark_of(found: Collected) -> str:
    """Return which words were read as the due date; nothing where none were."""
    when, was = found.until.found.reading, found.until.was
    if not isinstance(when, Understood):
        return ""
    said = f"“{mrkdwn(when.words)}” was read as the due date"
    if was is None:
        said += f": {day(when.day)}."
    else:
        said += (
            f". When it was written it meant {day(was)}; that is over, so here it is "
            f"{day(when.day)}. Please check it."
        )
    return f"{said} The hour stays in the title." if when.has_hour else said


def which_group(groups: Sequence[Sig], said: Said, *, source: str) -> View:
    """Ask which group it is for; the message travels along."""
    meta = {
        "n": source,
        "u": said.author,
        "t": cut(said.line, _LINE),
        "m": said.named[:_NAMED],
        "w": said.written_at.timestamp(),
        "p": said.permalink,
    }
    meta["d"] = _fitting(said.whole, _META - len(forms.packed(meta)))
    return asking_group(WHICH, meta, groups)


def _fitting(text: str, room: int) -> str:
    """Return as much of a text as there is room for, signs escaped."""
    while size(json.dumps(text, ensure_ascii=False)) > room:
        text = cut(text, len(text) * 9 // 10)
    return text


def read_group(view: Mapping[str, Any]) -> Waiting:
    """Read which group was chosen, and the message that it is for."""
    meta = forms.unpacked(view)
    return Waiting(
        sig_id=int(forms.read_typed(view).get("group") or 0),
        source=str(meta.get("n") or ""),
        said=Said(
            line=str(meta.get("t") or ""),
            whole=str(meta.get("d") or ""),
            written_at=datetime.fromtimestamp(float(meta.get("w") or 0), UTC),
            named=tuple(str(each) for each in meta.get("m") or ()),
            author=meta.get("u"),
            permalink=str(meta.get("p") or ""),
        ),
    )
