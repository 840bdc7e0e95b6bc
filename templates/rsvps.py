"""Answers to invitations in Slack: buttons, forms, who comes."""

from collections.abc import Iterator, Mapping

from slack_sdk.models.blocks import ActionsBlock
from slack_sdk.models.views import View

from bot.domain.meetings import Meeting, Rsvp
from bot.domain.quorum import Count, Forecast
from bot.domain.rsvps import REPRESENTED_LIMIT, Guest, Replies, account_of
from templates import forms, pages
from templates.documents.words import count
from templates.forms import About
from templates.messages import Content, Post, button, paragraph, spoken
from templates.text import cut, mrkdwn

YES = "rsvp_yes"
WHO = "rsvp_who"
FEATURE = "rsvps"
PEOPLE = "rsvp_people"
ANSWERS = {f"rsvp_{answer}": answer for answer in Rsvp}
# Each answer on its button, as one is told it oneself, and as others read it.
_WORDS = {
    Rsvp.YES: ("Yes", "you come", "comes"),
    Rsvp.MAYBE: ("Maybe", "you may come", "may come"),
    Rsvp.NO: ("No", "you do not come", "does not come"),
    Rsvp.REPRESENTED: ("Somebody else goes", "{} goes for you", "{} goes for them"),
}
_LIST = 600
_LINE = 400


def buttons(meeting: Meeting) -> ActionsBlock:
    """Return the buttons with which everybody answers for themselves."""
    value = meeting.id
    each = [button(_WORDS[said][0], action, value) for action, said in ANSWERS.items()]
    return ActionsBlock(block_id=f"rsvp_{meeting.id}", elements=each)


def counts(forecast: Forecast) -> str:
    """Return how many clusters are attending, as a line of mrkdwn."""
    if forecast.seats == len(forecast.silent):
        return "No cluster has replied yet."
    said = f"*Going: {len(forecast.coming)} of {count(forecast.seats, 'cluster')}*"
    return f"{said}, {len(forecast.maybe)} maybe." if forecast.maybe else f"{said}."


def quorum(forecast: Forecast) -> str:
    """Tell a chair whether enough clusters are attending for a planned vote."""
    needs = f"The vote on the agenda needs a quorum of {forecast.needed}"
    if forecast.is_met:
        return f"{needs}: enough clusters are attending."
    if forecast.is_possible:
        return f"{needs}: {forecast.missing} more needed."
    return (
        f"{needs}, and too many clusters have declined. You can move the meeting, or "
        "hold the vote in writing."
    )


def _expected(forecast: Forecast, names: Mapping[str, str]) -> Iterator[str]:
    """Yield which clusters come, in lines of mrkdwn; nobody is named."""
    for title, keys in (
        ("Going", forecast.coming),
        ("Maybe", forecast.maybe),
        ("Not going", forecast.declined),
        ("No answer yet", forecast.silent),
    ):
        if named := sorted((names.get(key, key) for key in keys), key=str.casefold):
            yield f"*{title}:* {cut(mrkdwn(', '.join(named)), _LIST)}"


def own(answer: Rsvp | None, represented_by: str) -> str:
    """Return what somebody answered, as they are told."""
    if answer is None:
        return "You have not answered yet."
    return f"Your answer: {_WORDS[answer][1].format(_stand_in(represented_by))}."


def _stand_in(represented_by: str) -> str:
    """Return who goes instead, escaped."""
    account = account_of(represented_by)
    return f"<@{account}>" if account else mrkdwn(represented_by) or "somebody else"


def quorum_of(found: Count) -> str:
    """Return how many clusters were there, and whether that was enough."""
    if not found.seats:
        return "The group has no clusters yet, so there was no quorum to reach."
    there = f"{len(found.present)} of {count(found.seats, 'cluster')} were there"
    met = "the quorum" if found.is_met else "too few for the quorum"
    return f"{there}: {met} of {found.needed}{' was met' if found.is_met else ''}."


def who(about: About, replies: Replies) -> View:
    """Ask who goes instead: a person of the workspace, or anybody in words."""
    meeting, known = replies.meeting, replies.own_represented_by
    account = account_of(known)
    intro = (
        f"Who goes to *{meeting.ref}* instead of you? "
        f"Your cluster counts as represented.\n{mrkdwn(meeting.title)}"
    )
    blocks = (
        intro,
        forms.person("person", "Somebody of this workspace", account),
        forms.text(
            "represented_by",
            "Or write who it is",
            "" if account else known,
            limit=REPRESENTED_LIMIT,
            hint="A name or a role, for example: our innovation manager. Members of "
            "the group see it.",
        ),
    )
    return forms.modal(WHO, about, blocks, title="Somebody else goes")


def answered(replies: Replies) -> Post:
    """Confirm an answer to whoever gave it."""
    said = own(replies.own, replies.own_represented_by)
    until = "You can change it until the meeting begins."
    return _shown(f"Thank you. {said} {until}", replies)


def shown(replies: Replies) -> Post:
    """Show one's own answer, and how many clusters are expected."""
    return _shown(own(replies.own, replies.own_represented_by), replies)


def people(replies: Replies, *, offset: int = 0) -> Post:
    """List who answered what; for members alone."""
    guests, meeting = replies.guests, replies.meeting
    title = f"*Answers to {meeting.ref} {mrkdwn(meeting.title)}*"
    if not guests:
        return paragraph(f"{title}\nNobody has answered yet.")
    page = pages.Page(guests, offset)
    head, lines = title + page.shown, "\n".join(map(_line, page.entries))
    turning = page.buttons(FEATURE, lambda at: f"{meeting.id}:{at}")
    return Post.of(head, lines, turning, text=spoken(head, lines))


def _shown(said: str, replies: Replies) -> Post:
    meeting = replies.meeting
    parts = [f"*{meeting.ref} {mrkdwn(meeting.title)}*", said]
    if replies.is_open or replies.guests:
        parts.append(counts(replies.forecast))
    if replies.is_open and replies.shows_quorum and replies.forecast.seats:
        parts.append(quorum(replies.forecast))
    if replies.names:
        parts += _expected(replies.forecast, replies.names)
    if replies.others:
        parts.append(f"And {replies.others} who speak for no cluster.")
    rest: list[Content] = [buttons(meeting)] if replies.is_open else []
    if replies.may_see_people and replies.guests:
        rest.append(button("Who answered what", PEOPLE, meeting.id, 0))
    return Post.of("\n".join(parts), rest, text=spoken(*parts))


def _line(guest: Guest) -> str:
    name = f"<@{guest.user_id}>" if guest.user_id else mrkdwn(guest.role)
    place = mrkdwn(guest.cluster or guest.role)
    said = _WORDS[guest.answer][2].format(_stand_in(guest.represented_by))
    return cut(f"• {name} ({place}) {said}", _LINE)


def reminded(number: int) -> Post:
    """Say how many are asked once more."""
    if not number:
        return paragraph("Every other cluster that I can write to has answered.")
    return paragraph(
        f"I'll remind {count(number, 'cluster')} privately. Anyone who has already had "
        "this week's message from me won't get a second one: I'll ask them in their "
        "weekly summary."
    )
