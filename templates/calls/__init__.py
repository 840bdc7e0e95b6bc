"""Survey messages: the question, progress and results."""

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
    False: "One sentence is enough.",
    True: "There are three short questions: what you do, where, and with what result.",
}
_QUESTION = 700
_ANSWER = 2500
_NAMES = 500
_BLOCKS = 40
_ENDS = Sure(
    "Close the survey?",
    "No more answers will be accepted, and the results will be posted in the channel.",
    "Yes",
    "No",
)
_TAKES_BACK = Sure(
    "Withdraw the survey?",
    "The survey will close without an announcement.",
    "Yes",
    "No",
)


def value(found: Standing) -> str:
    """Return a button value that identifies the survey and its group."""
    return f"{found.call.id}:{found.sig_id}"


def question(found: Standing) -> Post:
    """Return the direct message that asks someone to answer for their cluster."""
    effort = _EFFORT[found.call.is_for_practices]
    text = (
        f"*A question for your cluster:*\n{_quoted(found)}\n{effort} Please answer by "
        f"{until(found)}."
    )
    return paragraph(text, _answer(found), _nothing(found))


def reminder(found: Standing) -> Post:
    """Return the reminder for a cluster that has not answered."""
    text = (
        f"*Your cluster hasn't answered yet:*\n{_quoted(found)}\nPlease answer by "
        f"{until(found)}. This is the only reminder."
    )
    return paragraph(text, _answer(found), _nothing(found))


def announcement(found: Standing) -> Post:
    """Return the channel post, which counts answers but never names non-responders."""
    text = f"*Survey for all clusters:* {named(found)}\n{standing(found)}"
    return paragraph(text, _answer(found)) if found.is_open else paragraph(text)


def result(found: Standing) -> Post:
    """Return the channel post with the results."""
    head = f"*Survey results:* {named(found)}\n{taking_part(found)}"
    return Post.of(head, _said(found))


def card(found: Standing) -> Post:
    """Show a survey to one reader; everyone sees the results once it has closed."""
    head = f"{named(found)}\n{standing(found)}"
    answers: Content = f"Your cluster's answer: {_own(found)}" if found.own else ""
    if found.may_lead or not found.is_open or found.call.is_for_practices:
        answers = _said(found)
    return Post.of(head, answers, _buttons(found))


def listing(known: Sequence[Standing], *, offset: int = 0) -> Post:
    """Return one page of the survey list."""
    if not known:
        return paragraph("No surveys yet. The chair can start one with `/sig ask`.")
    page = pages.Page(known, offset)
    rows = [
        section(f"{named(each)}\n{standing(each)}", button("View", SHOW, value(each)))
        for each in page.entries
    ]
    head = f"*{count(page.total, 'question')}*{page.shown}"
    return Post.of(head, rows, page.buttons(FEATURE))


def sent(found: Standing) -> Post:
    """Confirm that a survey has been sent."""
    return paragraph(
        f"Survey sent: {named(found)}\nThe channel will see how many clusters have "
        f"answered, and I'll post the results after {until(found)}.",
        button("View", SHOW, value(found)),
    )


def answered(found: Standing) -> Post:
    """Confirm that an answer has been saved."""
    text = (
        f"Thank you! Your cluster's answer has been saved: {_own(found)}\nYou can "
        f"change it until {until(found)}."
    )
    return paragraph(text, _answer(found))


def waiting(found: Standing) -> Block:
    """Return the Home row that asks someone to answer for their cluster."""
    text = f"*Survey for your cluster:* {named(found)}\nAnswer by {until(found)}"
    return section(text, _answer(found))


def progress(found: Standing) -> Block:
    """Return the Home row that shows the chair how many clusters have answered."""
    text = f":speech_balloon: {named(found)}\n{standing(found)}"
    return section(text, button("View", SHOW, value(found)))


def named(found: Standing) -> str:
    """Return the escaped question or theme."""
    text = cut(mrkdwn(found.call.text), _QUESTION)
    return f"Practices about {text}" if found.call.is_for_practices else f"“{text}”"


def until(found: Standing) -> str:
    """Return the closing date with its weekday."""
    return f"{WEEKDAYS[found.last_day.weekday()]}, {long_date(found.last_day)}"


def standing(found: Standing) -> str:
    """Describe the response count and the closing date."""
    if found.call.is_withdrawn:
        return "This survey has been withdrawn."
    if found.is_open:
        return f"{taking_part(found)} Open until {until(found)}."
    return f"{taking_part(found)} The survey is closed."


def taking_part(found: Standing) -> str:
    """Describe how many clusters have answered."""
    return f"{len(found.said)} of {count(found.seats, 'cluster')} answered."


def _quoted(survey: Standing) -> str:
    text = cut(mrkdwn(survey.call.text), _QUESTION)
    return (
        f">Do you have a practice to share about {text}?"
        if survey.call.is_for_practices
        else f">{text}"
    )


def _nothing(survey: Standing) -> ButtonElement:
    return button("Nothing this time", NOTHING, value(survey))


def _answer(survey: Standing) -> ButtonElement:
    """Return the button that opens the practice form or the answer form."""
    if survey.call.is_for_practices:
        return button("Share a practice", SHARE, value(survey), style="primary")
    if survey.own is not None:
        return button("Change answer", ANSWER, value(survey))
    return button("Answer", ANSWER, value(survey), style="primary")


def _own(survey: Standing) -> str:
    text = survey.own.text if survey.own else ""
    return f"“{cut(mrkdwn(text), _QUESTION)}”" if text else NOTHING_SAID.lower()


def _said(survey: Standing) -> list[str]:
    """Return the result lines: short answers with percentages, long ones as a list."""
    lines = [_line(survey, each) for each in survey.wordings if each.is_short]
    listed = [_line(survey, each) for each in survey.wordings if not each.is_short]
    if lines and listed:
        lines.append("*Longer answers*")
    result = _brought(survey) if survey.call.is_for_practices else [*lines, *listed]
    return packed(result)[:_BLOCKS]


def _brought(survey: Standing) -> Iterator[str]:
    """Yield the practices shared, then the clusters with nothing to share."""
    for each in survey.call.practices:
        by = f" ({mrkdwn(survey.names[each.cluster])})" if each.cluster else ""
        yield f"• *{each.ref}* {mrkdwn(each.title)}{by}"
    shared = {each.cluster for each in survey.call.practices}
    others = [each.cluster for each in survey.said if each.cluster not in shared]
    if others:
        yield f"_{NOTHING_SAID}:_ {', '.join(_speakers(survey, others))}"


def _line(survey: Standing, wording: Wording) -> str:
    """Format an answer with its clusters and any respondents who agreed to be named."""
    text = mrkdwn(" ".join(wording.text.split()))
    who = cut(", ".join(_speakers(survey, wording.clusters)), _NAMES)
    if not wording.is_short:
        return f"• {cut(text, _ANSWER)} ({who})"
    share = survey.percent(len(wording.clusters))
    return f"*{share} %* {text or f'_{NOTHING_SAID}_'} ({who})"


def _speakers(survey: Standing, clusters: Iterable[str]) -> Iterator[str]:
    people = {each.cluster: each.person_id for each in survey.said}
    for key in clusters:
        account = survey.named.get(people[key] or 0)
        by = f": <@{account}>" if account else ""
        yield f"{mrkdwn(survey.names.get(key, key))}{by}"


def _buttons(survey: Standing) -> Iterator[ButtonElement]:
    if survey.may_answer:
        yield _answer(survey)
    if survey.is_waiting:
        yield _nothing(survey)
    if not survey.may_lead or survey.call.is_withdrawn:
        return
    if survey.is_open:
        yield button("Close survey", END, value(survey), sure=_ENDS)
    yield button("Extend deadline", EXTEND, value(survey))
    yield button("Withdraw survey", WITHDRAW, value(survey), sure=_TAKES_BACK)
