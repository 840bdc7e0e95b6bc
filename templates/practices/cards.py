"""Practices in messages and modals: announcement, card, the author's list."""

from collections.abc import Collection, Sequence

from slack_sdk.models.blocks import ButtonElement
from slack_sdk.models.views import View

from bot.domain.clusters import Cluster
from bot.domain.dates import first_day
from bot.domain.matching import Offer
from bot.domain.practices import (
    IN_REVIEW,
    Practice,
    PracticeStatus,
    Visibility,
)
from bot.domain.practices.checks import missing_fields
from bot.domain.practices.practice import DECIDED, GONE, PracticeEvent
from bot.domain.practices.short_form import place_of
from bot.domain.recommendations import Recommendation
from bot.domain.references import Kind, label
from templates import labels
from templates.documents.words import partial_date
from templates.forms import note
from templates.matching import on_practice
from templates.messages import Content, Post, paragraph, section, showing, some, spoken
from templates.practices import buttons, words
from templates.practices.buttons import button
from templates.text import cut, mrkdwn

_TITLE = 110
_SECTION = 2900
_ROWS = 40
_RESTING = 8
_TEXT = 4000
_PART = 1500
_WRITING = {
    PracticeEvent.COMPLETE,
    PracticeEvent.SUBMIT,
    PracticeEvent.EDIT,
    PracticeEvent.RESUBMIT,
}


def announcement(
    practice: Practice, clusters: Sequence[Cluster] = (), *, has_reviewers: bool = True
) -> Post:
    """Tell the channel about a practice, in whatever state it is by now.

    ``clusters`` are those whose people review it; the people are not named.
    """
    text = _for_the_channel(practice)
    if practice.status in GONE:
        return paragraph(text)
    elements = [buttons.read(practice)]
    if practice.status in IN_REVIEW:
        if has_reviewers:
            elements.append(button("Review", buttons.REVIEW, practice))
        if clusters:
            text += f" Reviewers: {mrkdwn(words.clusters(clusters))}."
        else:
            elements.append(buttons.accept(practice))
    return paragraph(text, *elements)


def moved_on(practice: Practice) -> Post:
    """Say that a button was out of date, and what is true now."""
    text = (
        f"{_for_the_channel(practice)} It was changed in the meantime, so that button "
        "was out of date. I brought the message up to date."
    )
    return paragraph(text, buttons.read(practice))


def card(
    practice: Practice,
    *,
    possible: Collection[PracticeEvent] = (),
    offers: Sequence[Offer] = (),
    advice: Sequence[Recommendation] = (),
    has_reviewers: bool = True,
) -> Post:
    """Show one practice as a message; long parts are cut, [Read] has all of it.

    ``possible`` is what the reader may do with it now: each has its button.
    ``offers`` are the needs and offers on it, ``advice`` the recommendations that rest
    on it, as far as the reader may see them.
    """
    content = practice.content
    said = [(name, mrkdwn(text)) for name, text, _ in words.parts_of(content)]
    # Screen readers read nothing of it but its text.
    lines = [f"{practice.ref} {mrkdwn(content.title)}", _meta(practice)]
    lines += [mrkdwn(content.summary), *(f"{name}: {text}" for name, text in said)]
    return Post.of(
        *_head(practice),
        [f"*{name}*\n{cut(text, _PART)}" for name, text in said],
        on_practice(offers) if offers else "",
        _resting(advice) if advice else "",
        _actions(practice, possible, has_reviewers=has_reviewers),
        text=spoken(*lines, limit=_TEXT),
    )


def _resting(advice: Sequence[Recommendation]) -> str:
    """List the recommendations that rest on a practice, one line each."""
    lines = [
        f"• {each.ref} {cut(mrkdwn(each.title), _TITLE)} ({each.status})"
        for each in advice
    ]
    how = f"`/whitepaper recommend {advice[0].ref}` shows it"
    head = f"*Recommendations that rest on it* ({how})"
    return "\n".join((head, *some(lines, _RESTING, "… and {} more")))


def _actions(
    practice: Practice, possible: Collection[PracticeEvent], *, has_reviewers: bool
) -> list[ButtonElement]:
    found = [button("Read all of it", buttons.READ, practice)]
    if _WRITING & {*possible}:
        found.append(button("Edit", buttons.EDIT, practice))
    if practice.revision > 1:
        found.append(buttons.compare(practice))
    if PracticeEvent.SUBMIT in possible and practice.number:
        found.append(button("Complete it", buttons.COMPLETE, practice))
    if has_reviewers and {PracticeEvent.TAKE_UP, PracticeEvent.ASK} & {*possible}:
        found.append(button("Review", buttons.REVIEW, practice))
    if PracticeEvent.RULE in possible:
        if has_reviewers:
            found.append(button("What reviewers said", buttons.REVIEWS, practice))
        found.append(buttons.accept(practice))
    if PracticeEvent.REJECT in possible:
        found.append(button("Do not accept", buttons.REJECT, practice))
    if PracticeEvent.SUPERSEDE in possible:
        found.append(button("Replace by a newer one", buttons.SUPERSEDE, practice))
    if PracticeEvent.WITHDRAW in possible and practice.number:
        found.append(buttons.withdraw(practice))
    return found


def reading_view(
    practice: Practice, *, version: int | None = None, offers: Sequence[Offer] = ()
) -> View:
    """Show one practice in full as a modal without inputs."""
    return showing(
        practice.ref,
        "" if version is None else f"_This is version {version}._",
        _head(practice),
        [part.blocks() for part in words.parts_of(practice.content)],
        on_practice(offers) if offers else "",
    )


def mine(practices: Sequence[Practice]) -> Post:
    """List somebody's drafts and practices, each with what can be done."""
    if not practices:
        return paragraph("You have no practices yet. Type `/practice` to share one.")
    lines = [f"{each.ref} {mrkdwn(each.content.title)}" for each in practices]
    head = f"Your practices: {len(practices)}"
    if len(practices) > _ROWS:
        head += f", here are the newest {_ROWS}"
    rows = []
    for each in practices[:_ROWS]:
        said = f"*{each.ref}* {words.title(each, _TITLE)} — {each.status.word}"
        rows.append(section(said, buttons.opening(each)))
    return Post.of(f"*{head}*", rows, text=spoken(head, *lines, limit=_TEXT))


def _head(practice: Practice) -> tuple[str, Content, Content]:
    content = practice.content
    title = f"*{practice.ref} {mrkdwn(content.title)}*\n{mrkdwn(content.summary)}"
    is_idea = practice.status is PracticeStatus.IDEA
    return title, note(_meta(practice)), note(_lacking(practice)) if is_idea else None


def _lacking(practice: Practice) -> str:
    """Say what an idea lacks for the paper, and what its author cannot say."""
    missing = missing_fields(practice.content)
    if not missing:
        return "To be in the white paper it only needs its author's permission."
    named = (
        f"{words.heading(name)} (its author does not know)"
        if name in practice.unknown
        else words.heading(name)
        for name in missing
    )
    return f"Missing for the white paper: {', '.join(named)}."


def _meta(practice: Practice) -> str:
    content = practice.content
    stage, day = content.stage and content.stage.word, content.valid_as_of
    # What a draft has in the place of a date stands as it was typed.
    as_of = (
        day and f"facts as of {partial_date(day) if first_day(day) else mrkdwn(day)}"
    )
    by = f"shared by {mrkdwn(practice.cluster_name)}" if practice.cluster_name else None
    country = labels.country(content.country) if content.country else ""
    place = ", ".join(filter(None, (content.nuts_name, country)))
    where, who = mrkdwn(place), mrkdwn(content.organisation)
    parts = (where, who, by, stage, as_of, _status(practice))
    return cut(" · ".join(filter(None, parts)), _SECTION)


def _status(practice: Practice) -> str:
    """Say where it stands, as what it was accepted, and what stands beside it."""
    said = practice.status.word
    if practice.status in DECIDED and practice.label:
        said += f" as {practice.label.word}"
    if practice.status in DECIDED and practice.is_ruling:
        said += ", by ruling"
    if practice.has_newer_text and practice.status not in DECIDED:
        said += "; the accepted version stays printed until then"
    if practice.status is PracticeStatus.SUPERSEDED and practice.superseded_by:
        said += f": {label(Kind.PRACTICE, practice.superseded_by)}"
    return said


def _for_the_channel(practice: Practice) -> str:
    """Say which it is and where it stands, where guests read along."""
    where = mrkdwn(place_of(practice.content))
    which = f"{words.named(practice)} ({where})" if where else words.named(practice)
    if practice.status in GONE:
        which = f"*{practice.ref}* "
    elif practice.content.visibility is Visibility.SIG_ONLY:
        which = f"*{practice.ref}* (for members only)"
    return f"{which} {_state(practice)}"


def _state(practice: Practice) -> str:
    if practice.status in DECIDED:
        is_new = practice.status is PracticeStatus.ACCEPTED
        return f"is {words.accepted_as(practice.label) if is_new else 'published'}."
    if practice.status is PracticeStatus.IDEA:
        return "is a new idea."
    if practice.status is PracticeStatus.SUBMITTED:
        return "has a new version." if practice.has_newer_text else "was submitted."
    if practice.superseded_by and practice.status is PracticeStatus.SUPERSEDED:
        return f"is replaced by {label(Kind.PRACTICE, practice.superseded_by)}."
    return f"is {practice.status.word}."
