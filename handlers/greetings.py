"""Answers mentions, direct messages and sentences typed after a slash command."""

import re
from dataclasses import replace
from datetime import date, datetime, timedelta
from functools import partial
from typing import ParamSpec, TypeVar

from bot.domain.content import is_content
from bot.domain.errors import (
    InvalidInputError,
    NotAllowedError,
    NotFoundError,
    UnavailableError,
)
from bot.domain.meetings import Meeting
from bot.domain.meetings.views import Which
from bot.domain.sigs import Sig
from bot.domain.text import MENTION, decode_slack
from bot.domain.whitepaper import SectionState
from bot.services import (
    calls,
    clusters,
    decisions,
    home,
    members,
    polls,
    practices,
    privacy,
    rsvps,
    search,
    whitepaper,
)
from bot.services.actions import showing
from bot.services.callers import today
from bot.services.meetings import listing
from bot.services.members import Origin
from bot.services.whitepaper import commenting, outlining
from bot.services.work import UseCase
from handlers import entrance
from handlers.asking import Ask, Asking
from handlers.callers import profile_of
from templates import help as helps
from templates import search as search_views
from templates.home import answers, briefings, buttons, short
from templates.messages import Post
from templates.wishes import (
    Commands,
    Recognition,
    Wish,
    catalogue,
    recognise,
    slots,
    with_references,
)
from templates.wishes.context import ClusterName, Context

P = ParamSpec("P")
T = TypeVar("T")
_MAX_GROUPS = 20
# These commands have no form of their own to open.
_OPEN = ("/sig", "/meeting", "/whitepaper")
# Events with these fields are files, edits, deletions or joins, not requests.
_IGNORED_FIELDS = ("subtype", "edited", "hidden")
_RECAP_PERIOD = timedelta(days=35)
_WHICH_DAY = "I couldn't read that date. Try “15 April” or “2 weeks”."


def register(on: Asking) -> None:
    """Bind the listeners of this feature."""
    on.event("app_mention", then=_on_message)
    on.event("message", then=_on_direct_message)
    for command in _OPEN:
        on.word(command, "", then=_answer, anybody=True)
        on.otherwise(command, then=partial(_on_sentence, command), anybody=True)
    on.action(helps.ALL, then=_every_command, anybody=True)
    groups = (f"{answers.IN_GROUP}_{index}" for index in range(_MAX_GROUPS))
    on.action(*groups, then=_group_pressed, anybody=True)
    on.word("/sig", "recap", then=_recap)
    on.word("/sig", "deadlines", then=_deadlines)
    on.word("/sig", "pending", then=_pending)
    on.word("/sig", "pause", then=_pause)
    on.word("/meeting", "join", then=_join_link)


def _on_direct_message(ask: Ask) -> None:
    """Answer in direct messages only: in channels people talk to each other."""
    if ask.args.body["event"].get("channel_type") == "im":
        _on_message(ask)


def _on_sentence(command: str, ask: Ask, typed: str) -> None:
    """Answer a sentence after a command; a single word is a mistyped subcommand."""
    first, _, more = typed.partition(" ")
    recognition = recognise(typed, _commands(ask))
    if more and (recognition.intent != catalogue.UNCLEAR or recognition.choices):
        _answer(ask, str(ask.args.body["text"]))
    else:
        ask.tell(helps.unknown(command, first))


def _every_command(ask: Ask) -> None:
    command = ask.listeners.commands[ask.value]
    ask.tell(helps.show(command.name, command.rights(ask.args)))


def _on_message(ask: Ask) -> None:
    """Answer a person's message once; ignore edits, files and bots."""
    event, team = ask.args.body["event"], ask.args.body.get("team_id")
    user, text = event.get("user"), str(event.get("text") or "")
    is_ours = event.get("bot_id") or user in {None, ask.args.context.bot_user_id}
    if is_ours or any(event.get(name) for name in _IGNORED_FIELDS):
        return
    channel = str(event["channel"])
    if not home.is_first(*ask.deps.given, key=f"{team}:{channel}:{event['ts']}"):
        return
    body = {
        "user_id": user,
        "user": {"id": user, "team_id": event.get("user_team") or event.get("team")},
        "team_id": team,
        "channel_id": None if channel.startswith("D") else channel,
        "answer_in": {"channel": channel, "thread_ts": event.get("thread_ts")},
    }
    request = ask.as_if(body)
    if _is_content(text):
        request.attempt(lambda: entrance.receive(request, event))
    else:
        request.attempt(lambda: _answer(request, text))


def _answer(ask: Ask, text: str) -> None:
    """Find the group and answer; a command on its own shows the overview."""
    ask.args.body["text"] = text
    words = text.replace(f"<@{ask.args.context.bot_user_id}>", " ").strip()
    groups = home.where(ask.deps.db, ask.origin)
    if len(groups) > 1:
        ask.tell(answers.which(groups, words))
    elif groups:
        _answer_in(ask, groups[0], words)
    else:
        _turn_away(ask, ask.origin)


def _group_pressed(ask: Ask) -> None:
    sig_id, text = buttons.read(ask.value)
    origin = replace(ask.origin, channel_id=None)
    mine = {sig.id: sig for sig in home.where(ask.deps.db, origin)}
    if sig_id in mine:
        _answer_in(ask, mine[sig_id], text)
    else:
        _turn_away(ask, origin)


def _answer_in(ask: Ask, sig: Sig, text: str) -> None:
    origin = replace(ask.origin, sig_id=sig.id)
    who = members.find(ask.deps.db, origin)
    if who is None or not who.has_seen_notice:
        _invite(ask, origin, sig, _immediate(recognise(text, _commands(ask))))
        return
    members.require_access(ask.deps.clock, who)
    ask = replace(ask, found=who)
    context = _context(ask, text) if text else None
    recognition = recognise(text, _commands(ask), context)
    if wish := _immediate(recognition):
        try:
            _run(ask, wish)
        except UnavailableError:
            if ask.args.body.get("trigger_id"):
                raise
            # For this user it opens a form, and only a button press can do that.
            ask.tell(answers.confirmation(sig, recognition.choices[0]))
    elif not recognition.is_sure or recognition.intent == catalogue.OFF_TOPIC:
        results = _search(ask, text, only_exact=recognition.intent != catalogue.UNCLEAR)
        ask.tell(answers.not_understood(sig, recognition, results))
    elif recognition.choices:
        ask.tell(answers.confirmation(sig, recognition.choices[0]))
    elif recognition.intent == catalogue.GREETING:
        ask.tell(short.screen(ask.read(home.read, places={})))
    else:
        ask.tell(answers.small_talk(sig, recognition.intent))


def _run(ask: Ask, wish: Wish) -> None:
    body, sig = ask.args.body, ask.who.sig
    place = {"answer_in": (body.get("answer_in") or {}) | {"g": sig.id}}
    if "response_url" in body:  # answer where the button was pressed
        place = {"response_url": body["response_url"]}
    request = {"command": wish.command, "text": wish.about, **place}
    ask.again(request, channel=sig.channel_id)


def _immediate(recognition: Recognition) -> Wish | None:
    """Return the command to run without asking: understood, and read-only."""
    if not (recognition.is_sure and recognition.choices):
        return None
    choice = recognition.choices[0]
    return None if choice.wish.asks_first or choice.unmatched else choice.wish


def _commands(ask: Ask) -> Commands:
    return {name: each.words for name, each in ask.listeners.commands.items()}


def _visible(
    ask: Ask, use_case: UseCase[P, T], *args: P.args, **kwargs: P.kwargs
) -> T | None:
    """Run a query; None if its subject doesn't exist or the user may not see it."""
    try:
        return ask.read(use_case, *args, **kwargs)
    except (NotAllowedError, NotFoundError):
        return None


def _meetings(ask: Ask, which: Which) -> tuple[Meeting, ...]:
    listed = _visible(ask, listing.listed, which=which)
    return listed.meetings if listed else ()


def _today(ask: Ask) -> date:
    return today(ask.deps.clock, ask.who.sig)


def _context(ask: Ask, text: str) -> Context:
    listed, due_dates = _visible(ask, clusters.listed), {}
    for ref in slots.REFERENCE.findall(with_references(text))[:1]:
        story = _visible(ask, showing.show, named=ref) if ref[0] == "A" else None
        if story and story.shown.action.due_on:
            due_dates[ref] = story.shown.action.due_on
    return Context(
        today=_today(ask),
        upcoming=_meetings(ask, Which.COMING),
        past=_meetings(ask, Which.PAST),
        cancelled=_meetings(ask, Which.CANCELLED),
        clusters=[
            ClusterName(each.name, each.country)
            for each in (listed.clusters if listed else ())
        ],
        due_dates=due_dates,
    )


def _search(ask: Ask, text: str, *, only_exact: bool) -> Post | None:
    try:
        results = ask.read(search.search, words=decode_slack(MENTION.sub("", text)))
    except InvalidInputError:  # nothing to search for, or too much
        return None
    is_useful = any(hit.is_exact or not only_exact for hit in results.hits)
    return search_views.results(results) if is_useful else None


def _day_in(ask: Ask, text: str, *, is_past: bool) -> date:
    day = slots.find_day(text, _today(ask), is_past=is_past)
    if day is None:
        raise InvalidInputError({"day": _WHICH_DAY})
    return day


def _recap(ask: Ask, text: str) -> None:
    since = _day_in(ask, text, is_past=True) if text else _today(ask) - _RECAP_PERIOD
    start = datetime.combine(since, datetime.min.time(), ask.who.sig.clock_of(None))
    held = [each for each in _meetings(ask, Which.PAST) if each.starts_at >= start]
    decided = [
        each
        for each in _visible(ask, decisions.listed) or ()
        if (each.decision.decided_on or date.min) >= since
    ]
    shared = [
        each
        for each in reversed(ask.read(practices.listed))
        if each.submitted_at and each.submitted_at >= start
    ]
    overview = ask.read(home.read, places={})
    ask.tell(briefings.recap(overview, since, held, decided, shared))


def _deadlines(ask: Ask, _: str) -> None:
    open_polls = [each for each in _visible(ask, polls.listed) or () if each.is_open]
    outline = _visible(ask, outlining.outline)
    sections = [
        card.kept.section
        for card in (outline.cards if outline else ())
        if card.kept.section.state is not SectionState.AGREED
    ]
    comments, overview = (
        _visible(ask, commenting.overview),
        ask.read(home.read, places={}),
    )
    periods = [
        each
        for each in (comments.windows if comments else ())
        if each.is_open(overview.as_of)
    ]
    ask.tell(briefings.deadlines(overview, open_polls, sections, periods))


def _pending(ask: Ask, text: str) -> None:
    """Show who hasn't replied to whatever is open, or who has shared no practice."""
    if text.lower().startswith(("practice", "contribution")):
        everyone = ask.read(whitepaper.covered).contributions
        names = [each.name for each in everyone if not each.practices]
        post = briefings.without_practice(
            ask.who.sig, names, has_clusters=bool(everyone)
        )
    else:
        surveys = [each for each in ask.read(calls.listed) if each.is_open]
        boards = [
            ask.read(polls.shown, poll_id=each.id)
            for each in _visible(ask, polls.listed) or ()
            if each.is_open
        ]
        replies = _visible(ask, rsvps.shown, text="")
        post = briefings.pending(ask.who.sig, surveys, boards, replies)
    ask.tell(post)


def _pause(ask: Ask, text: str) -> None:
    person = ask.who.person
    if text.lower() in {"off", "always"}:
        person = ask.save(privacy.set_reminders, enabled=text.lower() == "off")
    elif text:
        until = _day_in(ask, text, is_past=False)
        person = ask.save(privacy.set_reminders, enabled=True, paused_until=until)
    ask.tell(briefings.pause(ask.who.sig, person, _today(ask)))


def _join_link(ask: Ask, text: str) -> None:
    view = ask.read(listing.show, text=text)
    ask.tell(briefings.join_link(ask.who.sig, view.meeting, may_change=view.may_change))


def _invite(ask: Ask, origin: Origin, sig: Sig, asks: Wish | None) -> None:
    """Invite someone to join; a guest is told why they can't."""
    arrival = members.arrival(ask.deps.db, origin)
    if arrival.is_new:
        members.require_welcome(profile_of(ask.args, origin))
    ask.tell(answers.come_in(sig, asks_cluster=arrival.asks_cluster, asks=asks))


def _turn_away(ask: Ask, origin: Origin) -> None:
    """Explain how to join a group; a guest is told who can invite them."""
    members.require_welcome(profile_of(ask.args, origin))
    ask.tell(answers.NOWHERE)


def _is_content(text: str) -> bool:
    """Whether a message is a long text, a link or a pasted table."""
    plain = decode_slack(MENTION.sub("", text)).strip()
    rows = [line for line in plain.split("\n") if re.search(r"[\t|;]|,\S", line)]
    return is_content(plain) or len(rows) > 1
