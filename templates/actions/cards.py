"""Ephemeral views of action items: the detail card, related actions and lists."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import partial

from slack_sdk.models.blocks import Block

from bot.domain.actions import ActionStatus, ActionView
from bot.domain.actions.lists import (
    ActionFilter,
    ActionList,
    ActionStatusFilter,
    OpenActions,
    parse_filter,
)
from bot.domain.actions.rules import ActionDetails, RelatedRecords
from bot.domain.common.references import RecordKind, label
from templates.actions import formatting as action_formatting
from templates.common import buttons, forms, menus, pagination
from templates.common.button_values import read_date, read_number, read_text
from templates.common.messages import (
    SECTION_LIMIT,
    Content,
    Post,
    blocks_of,
    fallback_text,
    paragraph,
    read_value,
    section,
    truncate_list,
)
from templates.common.text import mrkdwn, safe_url, truncate, utf16_length
from templates.common.words import long_date, sentence_case

_DETAIL = 1200
_ASIDE = 300
_TITLE = 150
_MAX_ROWS = 20
_FALLBACK = 3900
_NAME = 100
# A button value holds 2,000 characters, and escaping can double the length.
_FILTER = 900
_BLOCK_ID_LIMIT = 255
BEFORE, AFTER = pagination.paging_action_ids("action")
LIST_ROW = "action_row_"
_LISTS = {
    ActionStatusFilter.OPEN: "Open actions",
    ActionStatusFilter.OVERDUE: "Overdue actions",
    ActionStatusFilter.ALL: "All actions",
}


def detail_card(details: ActionDetails) -> Post:
    """Show an action item in full, with the buttons available to the reader."""
    view = details.view
    if view.copies:
        return _copies_card(details)
    action = details.view.action
    post = Post.of(
        "\n".join(filter(None, _facts(view, details.today))),
        mrkdwn(truncate(action.detail, _DETAIL)),
        "\n↳ ".join(_origins(details)),
        _controls(details),
        text=(
            f"{action.ref} ({action_formatting.state(action)}): {_title(action.title)}"
        ),
    )
    return post.following("action", view.action_id)


def _controls(details: ActionDetails) -> Content:
    action = details.view.action
    button = partial(action_formatting.button, view=details.view)
    take = [button(action_formatting.TAKE)] if action.needs_owner else []
    if not details.may_update:
        return take
    others = map(button, action_formatting.SECONDARY_BUTTONS[action.status])
    if not action.is_open:
        return others
    done = button(action_formatting.DONE)
    done.style = "primary"
    return menus.controls([done, button(action_formatting.SNOOZE), *take], others)


def _copies_card(details: ActionDetails) -> Post:
    view = details.view
    choices = action_formatting.buttons_for_all(view.sig_id, view.numbers)
    return Post.of(
        action_formatting.line(view, details.today),
        mrkdwn(truncate(view.action.detail, _DETAIL)),
        "\n↳ ".join(_origins(details)),
        choices if details.may_update and view.action.is_open else None,
        text=f"{action_formatting.ref(view)}: {_title(view.action.title)}",
    )


def _title(text: str) -> str:
    return mrkdwn(truncate(text, _TITLE))


def _facts(view: ActionView, today: date) -> Iterator[str]:
    action = view.action
    yield f"*{action.ref}* {mrkdwn(truncate(action.title, SECTION_LIMIT // 4))}"
    yield _owner_line(view)
    yield _due_line(view, today)
    if action.status is not ActionStatus.OPEN:
        reason = (
            f": {mrkdwn(truncate(action.reason, _ASIDE))}" if action.reason else "."
        )
        yield f"Status: *{action_formatting.state(action)}*{reason}"
    if action.evidence:
        yield f"Result: {mrkdwn(truncate(action.evidence, _ASIDE))}"
    if carried := action_formatting.carried(action):
        yield f":arrows_counterclockwise: {carried.capitalize()}."
    if action.note:
        yield f"Note: {mrkdwn(truncate(action.note, _ASIDE))}"


def _owner_line(view: ActionView) -> str:
    if view.offered_to and not view.owner:
        return f"Owner: {action_formatting.newcomers(view)}."
    if not view.owner:
        return (
            f"{action_formatting.NEEDS_OWNER}."
            if view.action.is_open
            else "No owner was assigned."
        )
    names = action_formatting.co_owners(view)
    suffix = f", with {names}" if names else ""
    return f"Owner: {action_formatting.owner(view)}{suffix}."


def _due_line(view: ActionView, today: date) -> str:
    action = view.action
    if action.due_on is None:
        return f"{action_formatting.NEEDS_DATE}." if action.is_open else ""
    if not action.is_open:
        late = " and completed late" if view.is_done_late else ""
        return f"It was due {long_date(action.due_on)}{late}."
    text = sentence_case(action_formatting.due(action, today))
    if action.snoozed_until is not None and action.snoozed_until > today:
        text += f"; reminders snoozed until {long_date(action.snoozed_until)}"
    return f"{text}."


def _origins(details: ActionDetails) -> Iterator[str]:
    """Yield the action's origins in order: meeting, agenda item, decision and so on."""
    if meeting := details.meeting:
        day = long_date(meeting.starts_local.date())
        yield f"From meeting *{meeting.ref}* {_title(meeting.title)}, {day}"
    if details.agenda_item:
        yield f"Agenda item: {_title(details.agenda_item.title)}"
    if details.decision:
        decision = details.decision.decision
        yield f"Decision *{decision.ref}* {mrkdwn(truncate(decision.text, _ASIDE))}"
    if practice := details.practice:
        yield f"Practice *{practice.ref}* {_title(practice.content.title)}"
    if details.view.action.section:
        yield f"White paper section *{_title(details.section)}*"
    if url := safe_url(details.view.action.permalink):
        by = f" from <@{details.said_by_user_id}>" if details.said_by_user_id else ""
        yield f"Created from <{url}|this message>{by}"


def ask_which_action(word: str) -> Post:
    """Ask which action item is meant."""
    return paragraph(
        f"Which action? For example, `/action {word} A-13`. To find the number, use "
        "`/action mine` for your own actions or `/action list` for all open ones."
    )


def with_actions(post: Post, records: RelatedRecords) -> Post:
    """Append the related decisions and action items to a record's card."""
    decided = [f"*{d.ref}* {_title(d.decision.text)}" for d in records.decisions]
    parts = {
        "*Decisions*": decided,
        "*Actions*": [_line(view, records) for view in records.actions],
    }
    texts = [
        "\n".join([heading, *truncate_list(lines, _MAX_ROWS, "• and {} more")])
        for heading, lines in parts.items()
        if lines
    ]
    if not texts:
        return post
    text = fallback_text(post.text, *texts, limit=_FALLBACK)
    return replace(post, text=text, blocks=blocks_of(post.blocks, texts))


def _line(view: ActionView, records: RelatedRecords) -> str:
    text = action_formatting.line(view, records.today).replace("\n", " · ")
    number = view.action.decision
    numbers = {d.decision.number for d in records.decisions}
    by = (
        f" · from {label(RecordKind.DECISION, number)}"
        if number in numbers and number
        else ""
    )
    item_title = records.agenda_titles.get(view.action.agenda_item or 0)
    under = f" · under _{_title(item_title)}_" if item_title else ""
    return f"• {text}{by}{under}"


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionListPage:
    """A page of a list: its filter and offset."""

    sig_id: int
    filters: ActionFilter
    offset: int = 0


def _details_row(views: Sequence[ActionView]) -> list[Block]:
    refs = ", ".join(view.action.ref for view in views)
    show = partial(action_formatting.button, action_formatting.SHOW)
    choices = (show(view, text=f"View {view.action.ref}") for view in views)
    return menus.menu_row(f"Details and changes: {refs}", choices)


def listing(action_list: ActionList, *, offset: int = 0, may_add: bool = False) -> Post:
    """Show a page of action items, with warnings and paging that keeps the filter."""
    title = _heading(action_list)
    total = len(action_list.actions)
    if not total:
        hint = "Use `/action list all` to include completed actions."
        if action_list.filters.status is ActionStatusFilter.ALL:
            hint = (
                "To add one, type something like `/action @name send the list by 3 "
                "December`."
            )
        new = buttons.button("New action", buttons.NEW_ACTION, action_list.sig_id)
        return Post.of(f"{_empty_text(action_list)} {hint}", new if may_add else None)
    page = pagination.ListPage(action_list.actions, offset)
    rows: list[Content] = []
    details = []
    text = f"*{title}: {total}*{page.range_text}"
    is_alone = action_list.filters.is_mine and all(
        len(v.people) == 1 for v in action_list.actions
    )
    for view in page.entries:
        line = action_formatting.line(view, action_list.today, with_owner=not is_alone)
        may_close = view.action.number in action_list.closable
        action_id = action_formatting.DONE if may_close else action_formatting.SHOW
        button = action_formatting.button(action_id, view)
        rows.append(section(line, button, block_id=_row_id(view, action_list, offset)))
        if may_close:
            details.append(view)
    for at in range(0, len(details), menus.MAX_OPTIONS):
        rows += _details_row(details[at : at + menus.MAX_OPTIONS])
    if action_list.may_remind:
        sig_id = action_list.sig_id
        rows.append(
            buttons.command_button("Remind", "/action remind", sig_id, main=True)
        )
    paging = page.buttons("action", partial(_page_value, action_list))
    post = Post.of(text + _warnings(action_list.open_actions), rows, paging, text=text)
    return post.following("action", *(view.action_id for view in page.entries))


def _heading(action_list: ActionList) -> str:
    filters = action_list.filters
    title = "Your actions" if filters.is_mine else _LISTS[filters.status]
    return title + _scope(action_list)


def _empty_text(action_list: ActionList) -> str:
    filters = action_list.filters
    subject = "You have" if filters.is_mine else "There are"
    status = "" if filters.status is ActionStatusFilter.ALL else f"{filters.status} "
    return f"{subject} no {status}actions{_scope(action_list)}."


def _scope(action_list: ActionList) -> str:
    filters = action_list.filters
    scope = ""
    if filters.meeting is not None:
        scope += f" from {label(RecordKind.MEETING, filters.meeting)}"
    if filters.user_id:
        scope += f" for <@{filters.user_id}>"
    if action_list.cluster:
        scope += f" for {mrkdwn(truncate(action_list.cluster, _NAME))}"
    if filters.due_by:
        scope += f" due by {long_date(filters.due_by)}"
    return scope


def _warnings(actions: OpenActions) -> str:
    parts = [
        (actions.overdue, "is overdue", "are overdue"),
        (actions.without_owner, "needs an owner", "need an owner"),
        (actions.without_date, "needs a due date", "need a due date"),
    ]
    warnings = [f"{n} {one if n == 1 else many}" for n, one, many in parts if n]
    return f"\n:warning: {', '.join(warnings)}" if warnings else ""


def _row_id(view: ActionView, action_list: ActionList, offset: int) -> str:
    """Return a row's block id, with the list's filter and page if they fit."""
    plain = f"{LIST_ROW}{view.action.number}"
    with_page = f"{plain} {_page_value(action_list, offset)}"
    return with_page if utf16_length(with_page) <= _BLOCK_ID_LIMIT else plain


def page_of_row(block_id: str) -> ActionListPage | None:
    """Return the page of the list that a pressed block is a row of, if it says."""
    _, _, value = block_id.partition(" ")
    return read_page(value) if block_id.startswith(LIST_ROW) and value else None


def below(confirmation: Post, page: Post) -> Post:
    """Return a page of the list below the confirmation of a change to it."""
    text = f"{confirmation.text}\n{page.text}"
    return Post(text=text, blocks=[*confirmation.blocks, *page.blocks])


def _page_value(action_list: ActionList, offset: int) -> str:
    text = truncate(action_list.filters.as_text, _FILTER)
    is_mine = action_list.filters.is_mine
    page = {"g": action_list.sig_id, "f": text, "m": is_mine, "o": offset}
    if due_by := action_list.filters.due_by:
        page["d"] = due_by.isoformat()
    return forms.pack_metadata(page)


def read_page(value: str) -> ActionListPage:
    """Parse the value of a paging button.

    Raises:
        MalformedValueError: The value is malformed.
    """
    payload = read_value(value)
    text = read_text(payload.get("f", ""))
    filters = parse_filter(text, is_mine=bool(payload.get("m")))
    if "d" in payload:
        filters = replace(filters, due_by=read_date(payload["d"]))
    return ActionListPage(
        sig_id=read_number(payload.get("g")),
        filters=filters,
        offset=read_number(payload.get("o", 0)),
    )
