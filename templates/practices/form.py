"""The practice form: two steps of one modal and its details, written and read here.

The short form is read here too, since it can continue in the long one.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Annotated, Any

from slack_sdk.models.blocks import Block, InputBlock, StaticSelectElement
from slack_sdk.models.blocks.block_elements import InteractiveElement
from slack_sdk.models.views import View

from bot.domain.practices import (
    FORMATTABLE,
    Declaration,
    Idea,
    Practice,
    PracticeContent,
)
from bot.domain.practices.checks import with_region, without_other_region
from bot.domain.practices.texts import with_document
from bot.domain.practices.values import DETAIL_FIELDS, STEP_1_FIELDS, STEP_2_FIELDS
from bot.domain.rich_text import Document, from_slack, readable
from bot.domain.rich_text.blocks import Names
from templates import forms
from templates.forms import Remembered, Under, note
from templates.messages import Content, Sure, blocks_of, button, row, section
from templates.options import MOST, option
from templates.practices import buttons, fields, words
from templates.practices.fields import Choices
from templates.text import cut, mrkdwn

IDEA = "practice_idea"
FIRST_IDEA = "practice_first_idea"
MAY_PRINT = "publish"
QUESTION = "practice_question"
STEP_1 = "practice_step_1"
STEP_2 = "practice_step_2"
DETAILS = "practice_details"
BACK = "practice_back"
MORE = "practice_more"
UPLOAD = "practice_upload"
SAVE_FOR_LATER = "practice_save_for_later"
DISCARD = "practice_discard"
_SAVE = "Save and finish later"
_THROW_AWAY = Sure(
    title="Throw it away?",
    text="Nobody but you has seen this draft. It cannot be brought back.",
    yes="Throw it away",
    no="Keep it",
    is_danger=True,
)
_FIRST_NOTE = (
    "*1 of 2, about five minutes.* You can stop at any time: *Save and finish later* "
    "keeps everything you typed."
)
_EDIT_NOTE = (
    "*1 of 2.* Nobody sees the new text of P-{number} before you press *Save* at the "
    "end. *Save and finish later* keeps it for you alone."
)
_DETAILS_NOTE = (
    "*Details, all optional.* What you do not know stays empty. *Done* brings you back."
)
# The author's word, one letter each: it travels with the form from step to step.
_TICKS = {"r": "has_rights", "p": "may_publish", "n": "names_no_patient"}
_ASKED = {STEP_1: STEP_1_FIELDS, STEP_2: STEP_2_FIELDS, DETAILS: DETAIL_FIELDS}
RESUME = "practice_resume"
_LISTED = 1200
_DETAIL = 60
_CHANGED = (
    ":warning: *Somebody changed P-{number} while you were writing* ({fields}). "
    "Nothing is overwritten: your text is in this form and kept for you, theirs is "
    "the newest version. Look at theirs, take over what you like, and go on: *Save* "
    "at the end makes yours the newest version; theirs stays as an earlier one."
)
_WARNED = (
    ":warning: *Please look once more before it goes out.* This looks like contact "
    "details, or like the number of a person:\n{listed}\nEverybody in the group reads "
    "the text, and everybody at all if it is printed. Take it out (*Back* leads to "
    "the first step), or press *{button}* again and it goes out as it is."
)


@dataclass(frozen=True, kw_only=True)
class Form(Remembered):
    """What a form is about.

    ``nonce`` makes a repeated submission the same practice; ``practice_id`` and
    ``number`` are set when a submitted practice is edited, ``revision`` is the text
    that was opened. ``sig_id`` is the group. ``confirmed`` are signs of contact
    details that were asked about, ``declared`` is what the author ticked so far.
    ``turn`` tells apart texts that are shown one after the other in one modal.
    ``team`` and ``zone`` are those of the account of somebody who is not in the group.
    ``call_id`` is the call for which it is shared.
    """

    nonce: Annotated[str, Under("n")] = ""
    sig_id: Annotated[int | None, Under("g")] = None
    practice_id: Annotated[int | None, Under("i")] = None
    number: Annotated[int | None, Under("p")] = None
    revision: Annotated[int, Under("r")] = 1
    confirmed: frozenset[str] = frozenset()
    declared: Declaration | None = None
    turn: Annotated[int, Under("t")] = 0
    team: Annotated[str | None, Under("e")] = None
    zone: Annotated[str | None, Under("z")] = None
    call_id: Annotated[int | None, Under("l")] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Answers:
    """What somebody typed in one step; ``declared`` where the form asked for it.

    An ``idea`` is all that its form asks.

    ``documents`` are the texts that were written in an editor. ``region`` is a code
    as typed; None where the step does not ask for it.
    """

    content: Mapping[str, Any] = field(default_factory=dict)
    documents: Mapping[str, Document] = field(default_factory=dict)
    region: str | None = None
    cluster_id: int | None = None
    declared: Declaration | None = None
    idea: Idea | None = None

    def onto(self, content: PracticeContent) -> PracticeContent:
        """Return ``content`` with the fields of this step replaced."""
        if self.idea is not None:
            return self.idea.onto(content)
        for name, document in self.documents.items():
            content = with_document(content, name, document)
        content = replace(content, **self.content)
        if self.region is not None:
            return with_region(content, self.region)
        return without_other_region(content)


def step_1(form: Form, content: PracticeContent, choices: Choices) -> View:
    """Return the first step: what it is, where, since when."""
    first = _EDIT_NOTE.format(number=form.number) if form.number else _FIRST_NOTE
    is_draft = choices.is_kept and not form.number
    blocks: list[Block] = [
        *_on_top(form, choices),
        note(first),
        *([] if choices.is_kept else offer_drafts(choices.drafts)),
        *fields.asked(STEP_1_FIELDS, content, choices),
        *row(
            button(_SAVE, SAVE_FOR_LATER),
            button("Take the text from a file", UPLOAD),
            *([button("Discard", DISCARD, sure=_THROW_AWAY)] if is_draft else []),
            block_id="step_1_actions",
        ),
    ]
    blocks = fields.with_remarks(blocks, choices)
    return modal(STEP_1, form, blocks, title=_title(form), submit="Next")


def step_2(form: Form, content: PracticeContent, choices: Choices) -> View:
    """Return the second step: evidence, lessons, and what may be printed."""
    given = sum(bool(getattr(content, e)) for e in DETAIL_FIELDS if e != "language")
    blocks: list[Block] = [
        *_on_top(form, choices),
        note(f"*2 of 2, about three minutes.* {mrkdwn(content.title)}"),
        *fields.asked(STEP_2_FIELDS, content, choices),
        *fields.printing(content, choices),
        *row(
            button("Back", BACK),
            button(f"Details ({given} given)" if given else "Add details", MORE),
            button(_SAVE, SAVE_FOR_LATER),
            block_id="step_2_actions",
        ),
    ]
    blocks = fields.with_remarks(blocks, choices)
    submit = "Save" if form.number else "Submit"
    return modal(STEP_2, form, blocks, title=_title(form), submit=submit)


def details_view(form: Form, content: PracticeContent) -> View:
    """Return the details that few people give, reached from the second step."""
    asked = fields.asked(DETAIL_FIELDS, content, Choices())
    blocks = [note(_DETAILS_NOTE), *asked]
    return modal(DETAILS, form, blocks, title=_title(form), submit="Done")


def opened(form: Form, content: PracticeContent, choices: Choices) -> View:
    """Return the step where reviewers ask for a change first, else the first step."""
    asked = set(choices.remarks)
    step = step_2 if asked and not asked.intersection(STEP_1_FIELDS) else step_1
    return step(form, content, choices)


def read_form(view: Mapping[str, Any]) -> Form:
    """Read what the view is about, and what was ticked in a step before."""
    meta, about = forms.unpacked(view), Form.read(view)
    declared = None
    if "d" in meta:
        ticks = {tick: sign in meta["d"] for sign, tick in _TICKS.items()}
        declared = Declaration(**ticks, printed_name=str(meta.get("a") or ""))
    return replace(about, confirmed=frozenset(meta.get("w") or ()), declared=declared)


def read_answers(view: Mapping[str, Any], names: Names = lambda _: None) -> Answers:
    """Read what was typed in whichever step ``view`` is; elsewhere nothing is.

    ``names`` gives the name of a person or channel that is mentioned.

    Raises:
        InvalidInputError: an amount of money is none.
    """
    typed, form = forms.read_typed(view), str(view.get("callback_id"))
    if form in {IDEA, FIRST_IDEA}:
        return Answers(idea=_read_idea(typed, names))
    asked = tuple(typed) if form == QUESTION else _ASKED.get(form)
    if asked is None:
        return Answers()
    rich = [name for name in asked if name in FORMATTABLE]
    documents = {name: from_slack(typed.get(name) or {}, names) for name in rich}
    content = fields.read((name for name in asked if name != "nuts"), typed)
    declared = None
    if "consent" in typed:
        content |= fields.read(("attribution", "visibility"), typed)
        ticks = {
            name: box in typed["consent"] for box, (name, _) in fields.TICKS.items()
        }
        declared = Declaration(**ticks, printed_name=typed.get("printed_name") or "")
    return Answers(
        content=content,
        documents=documents,
        region=typed.get("nuts") or "" if "nuts" in asked else None,
        cluster_id=int(typed.get("cluster") or fields.NO_CLUSTER) or None,
        declared=declared,
    )


def _read_idea(typed: Mapping[str, Any], names: Names) -> Idea:
    what = typed.get("what") or ""
    # Forms opened by earlier releases have a plain input.
    document = None if isinstance(what, str) else from_slack(what, names)
    return Idea(
        title=typed.get("title") or "",
        what=what if document is None else readable(document),
        where=typed.get("where") or "",
        result=typed.get("result") or "",
        may_print=bool(typed.get(MAY_PRINT)),
        document=document,
    )


def modal(
    callback_id: str, form: Form, content: Content, *, title: str, submit: str
) -> View:
    """Return a view that remembers what the form is about."""
    blocks = blocks_of(content)
    if form.turn:
        # What was typed survives an update of its view as long as the ids stay the
        # same (https://docs.slack.dev/surfaces/modals), also below another text.
        for block in blocks:
            element = block.element if isinstance(block, InputBlock) else None
            if isinstance(element, InteractiveElement):
                element.action_id = f"{forms.VALUE}{form.turn}"
    meta = form.meta() | {"w": sorted(form.confirmed)}
    if form.declared is not None:
        given = (sign for sign, tick in _TICKS.items() if getattr(form.declared, tick))
        meta |= {"d": "".join(given), "a": form.declared.printed_name}
    return forms.modal(callback_id, meta, blocks, title=title, submit=submit)


def _on_top(form: Form, choices: Choices) -> list[Block]:
    """Say first what others saved, what looks like contact details, what happened."""
    blocks: list[Block] = []
    if choices.others and form.practice_id is not None:
        named = mrkdwn(", ".join(map(words.field, choices.others)))
        value = f"{form.practice_id}:{choices.since}:{form.sig_id or ''}"
        look = button("Show what changed", buttons.COMPARE, value)
        blocks.append(section(_CHANGED.format(number=form.number, fields=named)))
        blocks += row(look, block_id="changed_actions")
    if choices.warned:
        lines = [
            f"• *{mrkdwn(words.field(name))}*: "
            + ", ".join(mrkdwn(cut(each, _DETAIL)) for each in details)
            for name, details in choices.warned.items()
        ]
        listed = cut("\n".join(lines), _LISTED)
        submit = "Save" if form.number else "Submit"
        blocks.append(section(_WARNED.format(listed=listed, button=submit)))
    return [*blocks, section(choices.note)] if choices.note else blocks


def _title(form: Form) -> str:
    return f"Edit P-{form.number}" if form.number else "Share a practice"


def offer_drafts(unfinished: Sequence[Practice]) -> list[Block]:
    """Offer to go on with a draft instead of beginning a new one."""
    if not unfinished:
        return []
    count = len(unfinished)
    many = "an unfinished draft" if count == 1 else f"{count} unfinished drafts"
    newest = reversed(unfinished[-MOST:])
    options = [option(str(e.id), e.content.title or "Without a title") for e in newest]
    menu = StaticSelectElement(
        action_id=RESUME, placeholder="Go on with…", options=options
    )
    text = f"*You have {many}.* Go on with one, or begin something new below."
    return [section(text, menu, block_id="drafts")]
