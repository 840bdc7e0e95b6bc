"""Answers to invitations in Slack: buttons, forms, who comes."""

from collections.abc import Iterable, Mapping, Sequence

from slack_sdk.models.blocks import ActionsBlock, Block
from slack_sdk.models.views import View

from bot.domain.meetings import Meeting, Rsvp
from bot.domain.quorum import Count, Forecast
from bot.domain.rsvps import REPRESENTED_LIMIT, Guest, Replies, account_of
from templates import forms, pages
from templates.documents.words import count
from templates.forms import About
from templates.messages import Post, button, paragraph, row, section
from templates.text import cut, mrkdwn

YES = "rsvp_yes"
MAYBE = "rsvp_maybe"
NO = "rsvp_no"
REPRESENTED = "rsvp_represented"
WHO = "rsvp_who"
ANSWERS = {
    YES: Rsvp.YES,
    MAYBE: Rsvp.MAYBE,
    NO: Rsvp.NO,
    REPRESENTED: Rsvp.REPRESENTED,
}
WORDS = {
    Rsvp.YES: "Yes",
    Rsvp.MAYBE: "Maybe",
    Rsvp.NO: "No",
    Rsvp.REPRESENTED: "Somebody else goes",
}


def buttons(meeting: Meeting) -> ActionsBlock:
    """Return the buttons with which everybody answers for themselves."""
    value = str(meeting.id)
    return ActionsBlock(
        block_id=f"rsvp_{meeting.id}",
        elements=[
            button(WORDS[answer], action, value) for action, answer in ANSWERS.items()
        ],
    )


_LIST = 600
ANSWERED: Mapping[Rsvp, str] = {
    Rsvp.YES: "you come",
    Rsvp.MAYBE: "you may come",
    Rsvp.NO: "you do not come",
    Rsvp.REPRESENTED: "{} goes for you",
}


def clusters(number: int) -> str:
    """Return a number of clusters in words."""
    return "1 cluster" if number == 1 else f"{number} clusters"


def counts(forecast: Forecast) -> str:
    """Return how many clusters come, in a line of mrkdwn for the channel."""
    if not forecast.seats:
        return "The group has no clusters yet, so there is no quorum to reach."
    said = f"*Going: {len(forecast.coming)} of {clusters(forecast.seats)}*"
    if forecast.maybe:
        said += f", {len(forecast.maybe)} maybe"
    return f"{said}. {_quorum(forecast)}"


def _quorum(forecast: Forecast) -> str:
    if forecast.is_met:
        return f"Enough for the quorum of {forecast.needed}."
    if forecast.is_possible:
        more = f"{forecast.missing} more needed"
        return f"The quorum is {forecast.needed}: {more}."
    return (
        f"The quorum is {forecast.needed}, and too many have said no to reach it. The "
        "chair can move the meeting, or go on without decisions."
    )


def expected(forecast: Forecast, names: Mapping[str, str]) -> str:
    """Return which clusters come, in lines of mrkdwn; nobody is named."""
    groups = (
        ("Going", forecast.coming),
        ("Maybe", forecast.maybe),
        ("Not going", forecast.declined),
        ("No answer yet", forecast.silent),
    )
    return "\n".join(
        f"*{title}:* {series(names.get(key, key) for key in keys)}"
        for title, keys in groups
        if keys
    )


def series(names: Iterable[str]) -> str:
    """Return names in a row, sorted and escaped."""
    return cut(mrkdwn(", ".join(sorted(names, key=str.casefold))), _LIST)


def own(answer: Rsvp | None, represented_by: str) -> str:
    """Return what somebody answered, as they are told."""
    if answer is None:
        return "You have not answered yet."
    said = ANSWERED[answer].format(stand_in(represented_by))
    return f"Your answer: {said}."


def stand_in(represented_by: str) -> str:
    """Return who goes instead, escaped."""
    account = account_of(represented_by)
    return f"<@{account}>" if account else mrkdwn(represented_by) or "somebody else"


def quorum_of(count: Count) -> str:
    """Return how many clusters were there, and whether that was enough."""
    if not count.seats:
        return "The group has no clusters yet, so there was no quorum to reach."
    there = f"{len(count.present)} of {clusters(count.seats)} were there"
    met = "the quorum" if count.is_met else "too few for the quorum"
    return f"{there}: {met} of {count.needed}{' was met' if count.is_met else ''}."


def who(about: About, replies: Replies) -> View:
    """Ask who goes instead: a person of the workspace, or anybody in words."""
    meeting, known = replies.meeting, replies.own_represented_by
    account = account_of(known)
    intro = (
        f"Who goes to *{meeting.ref}* instead of you? "
        f"Your cluster counts as represented.\n{mrkdwn(meeting.title)}"
    )
    blocks: list[Block] = [
        section(intro),
        forms.person("person", "Somebody of this workspace", account),
        forms.text(
            "represented_by",
            "Or write who it is",
            "" if account else known,
            limit=REPRESENTED_LIMIT,
            hint="A name or a role, for example: our innovation manager. Members of "
            "the group see it.",
        ),
    ]
    return forms.modal(WHO, about, blocks, title="Somebody else goes", submit="Save")


FEATURE = "rsvps"
PEOPLE = "rsvp_people"
_TEXT = 3500
_LINE = 400
_SAID = {
    Rsvp.YES: "comes",
    Rsvp.MAYBE: "may come",
    Rsvp.NO: "does not come",
    Rsvp.REPRESENTED: "{} goes for them",
}


def answered(replies: Replies) -> Post:
    """Confirm an answer to whoever gave it."""
    said = own(replies.own, replies.own_represented_by)
    head = f"Thank you. {said}"
    until = "You can change it until the meeting begins."
    return _shown(f"{head} {until}", replies)


def shown(replies: Replies) -> Post:
    """Show one's own answer, and how many clusters are expected."""
    return _shown(own(replies.own, replies.own_represented_by), replies)


def people(replies: Replies, *, offset: int = 0) -> Post:
    """List who answered what; for members alone."""
    guests, meeting = replies.guests, replies.meeting
    title = f"*Answers to {meeting.ref} {mrkdwn(meeting.title)}*"
    if not guests:
        return _post(f"{title}\nNobody has answered yet.", [])
    head = f"{title}{pages.shown(len(guests), offset)}"
    lines = [_line(each) for each in pages.page_of(guests, offset)]
    blocks: list[Block] = [section(head), section("\n".join(lines))]
    blocks += pager(meeting.id, len(guests), offset)
    return Post(text=cut("\n".join((head, *lines)), _TEXT), blocks=blocks)


def pager(meeting_id: int, total: int, offset: int) -> list[Block]:
    """Return the buttons to the other pages; each remembers the meeting."""
    return pages.pager_of(FEATURE, meeting_id, total, offset=offset)


def read_page(value: str) -> tuple[int, int]:
    """Read which meeting a button is about, and where its page begins."""
    meeting_id, _, offset = value.partition(":")
    return int(meeting_id), int(offset or 0)


def _shown(said: str, replies: Replies) -> Post:
    meeting = replies.meeting
    parts = [f"*{meeting.ref} {mrkdwn(meeting.title)}*", said]
    if replies.is_open or replies.guests:
        parts.append(counts(replies.forecast))
    if replies.names:
        parts.append(expected(replies.forecast, replies.names))
    if replies.others:
        parts.append(f"And {replies.others} who speak for no cluster.")
    rest: list[Block] = [buttons(meeting)] if replies.is_open else []
    if replies.may_see_people and replies.guests:
        value = f"{meeting.id}:0"
        see = button("Who answered what", PEOPLE, value)
        rest += row(see)
    return _post("\n".join(filter(None, parts)), rest)


def _line(guest: Guest) -> str:
    name = f"<@{guest.user_id}>" if guest.user_id else mrkdwn(guest.role)
    place = mrkdwn(guest.cluster or guest.role)
    said = _SAID[guest.answer].format(stand_in(guest.represented_by))
    return cut(f"• {name} ({place}) {said}", _LINE)


def _post(text: str, rest: Sequence[Block]) -> Post:
    return Post(text=cut(text, _TEXT), blocks=[section(text), *rest])


def reminded(number: int) -> Post:
    """Say how many are asked once more."""
    if not number:
        return paragraph("Every other cluster that I can write to has answered.")
    return paragraph(
        f"I remind {count(number, 'silent cluster')} in private, once today."
    )
