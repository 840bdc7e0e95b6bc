"""A call as a message: the question in private, how it stands, what came in."""

from collections.abc import Iterable, Iterator, Sequence

from slack_sdk.models.blocks import Block, ButtonElement

from bot.domain.calls import Standing, Wording
from templates import pages
from templates.documents.words import count, long_date
from templates.messages import Content, Post, Sure, button, packed, paragraph, section
from templates.text import cut, mrkdwn
from templates.times import WEEKDAYS

FEATURE = "calls"
ANSWER = "call_answer"
SHARE = "call_share"
NOTHING = "call_nothing"
SHOW = "call_show"
END = "call_end"
EXTEND = "call_extend"
WITHDRAW = "call_withdraw"
NOTHING_SAID = "Nothing this time"
_EFFORT = {
    False: "A sentence is enough.",
    True: "Three short questions: what you do, where, and what came of it.",
}
_QUESTION = 700
_ANSWER = 2500
_NAMES = 500
_BLOCKS = 40
_ENDS = Sure(
    "End it now?", "Nobody can answer any more. The channel sees it.", "Yes", "No"
)
_TAKES_BACK = Sure(
    "Take it back?",
    "Nobody is asked any more, and nothing is told in the channel.",
    "Yes",
    "No",
)


def value(found: Standing) -> str:
    """Return what a button carries: the call and its group."""
    return f"{found.call.id}:{found.sig_id}"


def question(found: Standing) -> Post:
    """Ask somebody, in private, for their cluster."""
    effort = _EFFORT[found.call.is_for_practices]
    text = (
        f"*The group asks your cluster:*\n{_quoted(found)}\n"
        f"{effort} You can answer until {until(found)}."
    )
    return paragraph(text, _answer(found), _nothing(found))


def reminder(found: Standing) -> Post:
    """Ask somebody whose cluster has said nothing yet."""
    text = (
        f"*Your cluster has not answered yet:*\n{_quoted(found)}\n"
        f"There is time until {until(found)}, and I do not ask again."
    )
    return paragraph(text, _answer(found), _nothing(found))


def announcement(found: Standing) -> Post:
    """Return what stands in the channel: how many answered, never who is silent."""
    text = f"*The clusters are asked:* {named(found)}\n{standing(found)}"
    return paragraph(text, _answer(found)) if found.is_open else paragraph(text)


def result(found: Standing) -> Post:
    """Tell the channel what came in."""
    head = f"*What came in:* {named(found)}\n{taking_part(found)}"
    return Post.of(head, _said(found))


def card(found: Standing) -> Post:
    """Show a call to one reader; what came in is for all once it is over."""
    head = f"{named(found)}\n{standing(found)}"
    said: Content = f"Your cluster: {_own(found)}" if found.own else ""
    if found.may_lead or not found.is_open or found.call.is_for_practices:
        said = _said(found)
    return Post.of(head, said, _buttons(found))


def listing(known: Sequence[Standing], *, offset: int = 0) -> Post:
    """List the calls, a page at a time."""
    if not known:
        return paragraph("Nothing was asked yet. The chair asks with `/sig ask`.")
    page = pages.Page(known, offset)
    rows = [
        section(f"{named(each)}\n{standing(each)}", button("Show", SHOW, value(each)))
        for each in page.entries
    ]
    head = f"*{count(page.total, 'question')}*{page.shown}"
    return Post.of(head, rows, page.buttons(FEATURE))


def sent(found: Standing) -> Post:
    """Say that a call is on its way."""
    return paragraph(
        f"Sent: {named(found)}\nThe channel sees how many have answered, and what came "
        f"in after {until(found)}. `/sig ask list` shows it at any time."
    )


def answered(found: Standing) -> Post:
    """Say that an answer is in."""
    text = (
        f"Thank you! Your cluster's answer is in: {_own(found)}\n"
        f"You can change it until {until(found)}."
    )
    return paragraph(text, _answer(found))


def waiting(found: Standing) -> Block:
    """Return the line of Home that asks somebody for their cluster."""
    text = f"*The group asks you:* {named(found)}\nUntil {until(found)}"
    return section(text, _answer(found))


def progress(found: Standing) -> Block:
    """Return the line of Home that tells the chair how many have answered."""
    text = f":speech_balloon: {named(found)}\n{standing(found)}"
    return section(text, button("Show", SHOW, value(found)))


def named(found: Standing) -> str:
    """Return what is asked, escaped."""
    text = cut(mrkdwn(found.call.text), _QUESTION)
    return f"Practices about {text}" if found.call.is_for_practices else f"“{text}”"


def until(found: Standing) -> str:
    """Return the last day in words, with its weekday."""
    return f"{WEEKDAYS[found.last_day.weekday()]}, {long_date(found.last_day)}"


def standing(found: Standing) -> str:
    """Say how many clusters have answered, and until when they can."""
    if found.call.is_withdrawn:
        return "This question was taken back."
    if found.is_open:
        return f"{taking_part(found)[:-1]}, until {until(found)}."
    return f"{taking_part(found)} The time for answers is over."


def taking_part(found: Standing) -> str:
    """Say how many clusters have answered."""
    return f"{len(found.said)} of {count(found.seats, 'cluster')} answered."


def _quoted(found: Standing) -> str:
    text = cut(mrkdwn(found.call.text), _QUESTION)
    return (
        f">Who has a practice about {text}?"
        if found.call.is_for_practices
        else f">{text}"
    )


def _nothing(found: Standing) -> ButtonElement:
    return button("We have nothing this time", NOTHING, value(found))


def _answer(found: Standing) -> ButtonElement:
    """Return the button that opens the form: that of a practice, or of an answer."""
    if found.call.is_for_practices:
        return button("Share a practice", SHARE, value(found), style="primary")
    if found.own is not None:
        return button("Change your answer", ANSWER, value(found))
    return button("Answer", ANSWER, value(found), style="primary")


def _own(found: Standing) -> str:
    text = found.own.text if found.own else ""
    return f"“{cut(mrkdwn(text), _QUESTION)}”" if text else NOTHING_SAID.lower()


def _said(found: Standing) -> list[str]:
    """Return the answers: counted where clusters could say the same, else listed."""
    lines = [_line(found, each) for each in found.wordings if each.is_short]
    listed = [_line(found, each) for each in found.wordings if not each.is_short]
    if lines and listed:
        lines.append("*In more words*")
    said = _brought(found) if found.call.is_for_practices else [*lines, *listed]
    return packed(said)[:_BLOCKS]


def _brought(found: Standing) -> Iterator[str]:
    """Yield what was shared, with its number, and who has nothing this time."""
    for each in found.call.practices:
        by = f" ({mrkdwn(found.names[each.cluster])})" if each.cluster else ""
        yield f"• *{each.ref}* {mrkdwn(each.title)}{by}"
    shared = {each.cluster for each in found.call.practices}
    others = [each.cluster for each in found.said if each.cluster not in shared]
    if others:
        yield f"_{NOTHING_SAID}:_ {', '.join(_speakers(found, others))}"


def _line(found: Standing, said: Wording) -> str:
    """Return an answer with its clusters, and the people who agreed to be named."""
    text = mrkdwn(" ".join(said.text.split()))
    who = cut(", ".join(_speakers(found, said.clusters)), _NAMES)
    if not said.is_short:
        return f"• {cut(text, _ANSWER)} ({who})"
    share = found.percent(len(said.clusters))
    return f"*{share} %* {text or f'_{NOTHING_SAID}_'} ({who})"


def _speakers(found: Standing, clusters: Iterable[str]) -> Iterator[str]:
    people = {each.cluster: each.person_id for each in found.said}
    for key in clusters:
        account = found.named.get(people[key] or 0)
        by = f": <@{account}>" if account else ""
        yield f"{mrkdwn(found.names.get(key, key))}{by}"


def _buttons(found: Standing) -> Iterator[ButtonElement]:
    if found.may_answer:
        yield _answer(found)
    if found.is_waiting:
        yield _nothing(found)
    if not found.may_lead or found.call.is_withdrawn:
        return
    if found.is_open:
        yield button("End it now", END, value(found), sure=_ENDS)
    yield button("Give more time", EXTEND, value(found))
    yield button("Take it back", WITHDRAW, value(found), sure=_TAKES_BACK)
