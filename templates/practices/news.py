"""News about a practice: for its author, for who acted, for those who decide."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.domain.practices.choices import Attribution, Visibility
from bot.domain.practices.practice import IN_REVIEW, Label, Practice, PracticeStatus
from bot.domain.references import Kind, label
from bot.domain.whitepaper.comments import Comment
from templates.home import buttons as home_buttons
from templates.messages import Post, paragraph
from templates.practices import buttons, words
from templates.practices.buttons import button
from templates.practices.words import named
from templates.text import cut, mrkdwn

_REMARKS = 2600


def submitted_for_author(
    practice: Practice, *, is_reviewed: bool = False, may_accept: bool = False
) -> Post:
    """Confirm a submission: its number, what happens next, and how it is credited."""
    to = "for review" if is_reviewed else "to the chair for approval"
    text = f"{named(practice)} has been sent {to}. I'll let you know the result."
    accepts = may_accept and not is_reviewed and practice.status in IN_REVIEW
    if accepts:
        text = f"{named(practice)} has been submitted. You can accept it yourself."
    return paragraph(
        f"{text}\n{_printed_as(practice)}",
        *([buttons.accept(practice)] if accepts else []),
        buttons.read(practice),
        button("Edit", buttons.EDIT, practice),
    )


def edited_for_author(practice: Practice) -> Post:
    """Confirm a new version to whoever wrote it."""
    text = f"Your changes to {named(practice)} have been saved."
    if practice.has_newer_text:
        text += " The earlier version will be printed until they are accepted."
    elif practice.status is PracticeStatus.ACCEPTED:
        text += " They will be in the next draft."
    return paragraph(text, buttons.read(practice))


def saved_for_author(practice: Practice) -> Post:
    """Say that a text is kept, where the form can no longer say it."""
    how = f"`/practice edit {practice.ref}`" if practice.number else "`/practice mine`"
    return paragraph(f"“{mrkdwn(practice.content.title)}” is saved. Go on with {how}.")


def taken_up(practice: Practice) -> Post:
    """Tell the author that the review has begun."""
    return paragraph(
        f"{named(practice)} is under review now. I tell you what the reviewers say."
    )


def changes(practice: Practice, remarks: Mapping[str, Sequence[str]]) -> Post:
    """Tell the author what should change, with the button to change it."""
    asked = [
        f"• *{mrkdwn(words.field(name))}*: {mrkdwn(said)}"
        for name, texts in remarks.items()
        for said in texts
    ]
    listed = cut("\n".join(asked), _REMARKS)
    text = (
        f"{named(practice)}: the reviewers ask for a change.\n"
        f"{listed}\nThe form opens at these questions, with what you wrote."
    )
    return paragraph(
        text,
        button("Change it", buttons.EDIT, practice, style="primary"),
        buttons.read(practice),
    )


def nudge(practice: Practice) -> Post:
    """Remind the author that the practice waits for changes."""
    text = (
        f"{named(practice)} still waits for the changes that its "
        "reviewers asked for. Ten minutes may do; if it is not worth it any more, "
        "withdraw it."
    )
    return paragraph(
        text,
        button("Change it", buttons.EDIT, practice, style="primary"),
        buttons.withdraw(practice),
    )


def edited(practice: Practice) -> Post:
    """Tell the author that an editor saved a new version."""
    text = f"An editor has changed {named(practice)}."
    if practice.status is PracticeStatus.ACCEPTED:
        text += " The next draft of the white paper will use the new text."
    text += " Your own version has been kept."
    return paragraph(
        text, buttons.compare(practice), button("Edit", buttons.EDIT, practice)
    )


def proposal(found: tuple[Practice, Comment]) -> Post:
    """Tell the author what somebody changed or remarked in the white paper."""
    practice, comment = found
    text = f"A proposal for {named(practice)}, from the white paper."
    text += f"\n{cut(mrkdwn(comment.text), 1200)}"
    if comment.proposal:
        text += f"\n*Proposed:* {cut(mrkdwn(comment.proposal), 1200)}"
    return paragraph(text, button("Edit", buttons.EDIT, practice))


def accepted(practice: Practice) -> Post:
    """Tell the author that it was accepted, as what, and what follows."""
    printed = (
        "It will be in the next draft of the white paper."
        if replace(practice, status=PracticeStatus.ACCEPTED).is_printable
        else "Only members of the group can read it."
    )
    kind = f" as *{practice.label.word}*" if practice.label else ""
    return paragraph(f"{named(practice)} was accepted{kind}. Thank you! {printed}")


def rejected(practice: Practice) -> Post:
    """Tell the author that it was not accepted, and why."""
    text = f"{named(practice)} was not accepted."
    follows = "It is not printed; you can still read it with `/practice mine`."
    if practice.status is not PracticeStatus.REJECTED:
        text = f"{named(practice)}: the new text was not accepted."
        follows = "The version that was accepted before stays as it is."
    return paragraph(f"{text}\nWhy: {mrkdwn(practice.reason)}\n{follows}")


def withdrawn_for_author(practice: Practice) -> Post:
    """Tell the author that somebody who leads the group withdrew it."""
    return paragraph(
        f"{named(practice)} was withdrawn by those who lead the "
        "group. Ask your chair why; your text is kept."
    )


def published(practice: Practice) -> Post:
    """Tell the author that it is part of a published edition."""
    return paragraph(f"{named(practice)} is in the published white paper.")


def superseded(practice: Practice) -> Post:
    """Tell the author which practice has taken the place of theirs."""
    newer = label(Kind.PRACTICE, practice.superseded_by or 0)
    return paragraph(
        f"{named(practice)} is replaced by *{newer}*, which is "
        f"printed instead. Read it with `/practice show {newer}`."
    )


def accepted_for_actor(practice: Practice, *, asked: Label | None = None) -> Post:
    """Confirm an acceptance to whoever accepted; ``asked`` is the label they chose."""
    kind = f" as {practice.label.word}" if practice.label else ""
    if asked is not None and asked is not practice.label:
        return paragraph(
            f"{named(practice)} was accepted{kind} before, and that "
            "stays. Nothing was changed."
        )
    text = f"{named(practice)} has been accepted{kind}. I've told its author."
    if not practice.is_printable:
        return paragraph(text)
    draft = home_buttons.button("Draft the paper", home_buttons.DRAFT, practice.sig_id)
    return paragraph(f"{text} It will be in the next draft.", draft)


def rejected_for_actor(practice: Practice) -> Post:
    """Confirm a refusal to whoever refused."""
    text = f"*{practice.ref}* is not accepted. Its author is told why."
    if practice.status is not PracticeStatus.REJECTED:
        text = (
            f"The new text of *{practice.ref}* is not accepted; the one before stays. "
            "Its author is told why."
        )
    return paragraph(text)


def superseded_for_actor(practice: Practice) -> Post:
    """Confirm a replacement to whoever made it."""
    newer = label(Kind.PRACTICE, practice.superseded_by or 0)
    return paragraph(f"*{practice.ref}* is replaced by *{newer}*. Its author is told.")


def ask_to_withdraw(practice: Practice) -> Post:
    """Ask before a practice is withdrawn."""
    text = (
        f"Withdraw {named(practice)}? It leaves the next draft of "
        "the white paper, and its number stays taken. Editions that are published "
        "cannot be called back."
    )
    return paragraph(
        text, button("Withdraw it", buttons.WITHDRAW, practice, style="danger")
    )


def withdrawn(practice: Practice) -> Post:
    """Confirm a withdrawal."""
    return paragraph(f"*{practice.ref}* is withdrawn. The next draft is without it.")


def _printed_as(practice: Practice) -> str:
    content, organisation = practice.content, mrkdwn(practice.content.organisation)
    if content.visibility is Visibility.SIG_ONLY:
        return "It won't be printed: only members of this group can read it."
    if content.attribution is Attribution.ANONYMOUS:
        in_charge = f" {organisation} will be named as the organisation in charge."
        return (
            f"It will be printed without a contributor.{in_charge * bool(organisation)}"
        )
    if content.attribution is Attribution.NAME_AND_ORGANISATION:
        names = " and ".join(filter(None, ("your name", organisation)))
        return f"It will be printed with {names}."
    credit = f"It will be credited to {organisation}. " if organisation else ""
    return f"{credit}Your own name won't be printed."
