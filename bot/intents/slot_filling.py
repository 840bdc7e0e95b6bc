"""Fills an intent's slots from a request and from what is happening in the group."""

import re
from dataclasses import replace

from bot.domain.actions.numbers import listed_numbers, may_continue
from bot.domain.common import folding
from bot.domain.common.capitals import CAPITALISED
from bot.domain.common.text import MENTION
from bot.domain.whitepaper.sections import comment_after_name, is_whole_paper
from bot.intents import slots
from bot.intents.catalogue import Intent
from bot.intents.context import Context, Slots
from bot.intents.free_text import SEARCHES, find_free_text
from bot.intents.long_requests import without_reason
from bot.intents.meeting_slots import (
    names_several_meetings,
    read_meeting_slots,
    read_new_place,
)
from bot.intents.time_slots import (
    leading_deadline,
    read_due_period,
    read_later_period,
    read_meeting_details,
    read_time_slots,
    with_deadline_last,
    with_poll_title,
    without_join_details,
)
from bot.intents.vote_requests import as_question, read_decision_slots

_ONE_MEETING = re.compile(
    rf"(?<!since )\b(?:{'|'.join(slots.MONTHS)}|last (?:meeting|call|time))\b"
)
# If the title turns out to be no action's, the user picks one from their list.
_STAND_INS = {"/action done …": "/action mine"}
_WITHOUT_TEXT = {
    "/sig networks contact": "/sig networks",
    "/meeting agenda …": "/meeting agenda",
}
_REPLIES = {
    "yes": "Confirm that you're attending",
    "no": "Reply that you're not attending",
    "maybe": "Reply “maybe” to",
    "substitute": "Send a substitute to",
}
_FIRST_PERSON = frozenset({"i", "me", "my"})
_ABOUT_A_MEMBER = (
    *("/action list", "/meeting rsvp"),
    *("/sig members change", "/sig members remove"),
)
_LEAVER = re.compile(r"(?<=remove )\w+|\w+(?= (?:\w+ )?(?:left|leaves|is leaving)\b)")
# A colleague who hasn't joined has a name that the group doesn't know.
_ABSENTEE = re.compile(
    r"(?!(?:We|Sorry|Apologies|Still|Just|Also|Maybe|No|\w+(?:[^il]|al)ly|\w+day) )"
    rf"{CAPITALISED} (?:can.?t|cannot|won.t|will not) (?:come|attend|join|make it)\b"
)
_ONLY_FOR_ONESELF = ("/sig pause", "/sig leave")
# If the request names a cluster, these become its contacts or its profile.
_DIRECTORIES = ("/sig members", "/sig clusters", "/sig clusters show")
# A poll's card only counts them.
_NON_VOTERS = re.compile(
    r"\bwho (?:still )?(?:did|has|have) ?n.?t\b\D*$", re.IGNORECASE
)
# A later sentence about who is away has dates too, but not the new one.
_REMARK = re.compile(
    r"(?<=[a-z0-9][.,]) [^.,]*\b(?:away|busy|holiday|clash\w*|can(?:not|.t))\b[^.,]*"
)
_NOTE_IT = re.compile(r"\b(?:note|log|record) (?:it|this|that)\b", re.IGNORECASE)
_COMMENT_WORD = (
    r"(?<!the )\b(?:[ck]omm?ent|feedback|remar[kq]|note|opinion|observation|wording"
    r"|[ao][np]merk|uwag)\w*"
)
_SECTION_NUMBER = re.compile(r"(?i)\b(?:section|chapter) (\d\d?)\b(?!\.\d)")
# What comes before a section's name in a request to comment on it.
_BEFORE_SECTION = re.compile(rf"(?i){_COMMENT_WORD}(?: \w+){{,5}} $")
_ACTION = re.compile(r"(?<![\w/=-])A-[1-9]\d*")
_NEXT_ACTION = re.compile(
    r"(?:(?P<range> (?:to|through|bis|à|al?|hasta|tot|t/m|do) A-"
    r"| ?[-\u2010-\u2015] ?A-|[-\u2010-\u2015])"
    r"|,? ?(?:(?:and|und|et|en|[yei&+]) )?A-)(?P<number>\d+)\b",
    re.IGNORECASE,
)
# Such a reason names an action that is to stay.
_OVERLAP = (
    r"(?:(?:duplicate|copy|part) of|duplicates|same as|(?:covered|replaced) by"
    r"|(?:covered|included) in|merged (?:into|with)) A-\d+"
)
REASON_THEN_CANCEL = re.compile(
    r"(?i)A-\d+(?P<more>(?:,? ?(?:and |& |to |[-\u2013] ?)?A-\d+)+)? "
    r"(?:is|was|are|were)(?: |(?=n.t ))(?!(?:\S+ )?(?:done|finished|completed?)\b)"
    rf"(?P<reason>(?:{_OVERLAP}|(?!A-\d)[^,;.?])+?)(?:[.,;!]| -| so) "
    r"(?:so |(?:can|could) you |you can |please )*"
    r"(?:cancel|delete|remove|drop|scrap) "
    r"(?(more)(?:(?:(?:both|all) of )?(?:them|these|those)(?: both| all)?|both|all)"
    r"|(?:it|this|that))(?:,? please)?\W*"
)
_MY_ACTIONS = re.compile(r"(?i)\bmy (?:open |overdue )?(?:action|task|to-?do)")
_SECTIONS = {
    "introduction": r"intro|einleitung|inleiding|wstep",
    "summary": r"zusammenfassung|resume|sintesi|samenvatting|streszcz",
    "conclusions": r"conclus|fazit|wniosk",
    "method": r"met[h]?od",
}


def read_slots(intent: Intent, line: str, context: Context | None) -> tuple[str, Slots]:
    """Return the name of the intent that a request's slots lead to, and those slots.

    Without a context, dates stay in words and no meeting is looked up.
    """
    if listing := _list_instead(intent, line, context):
        return listing, {}
    if intent.name in {"/meeting next", "/meeting show"} and "template" in line.lower():
        return "/meeting template", _read_slots(intent, line, context)[1]
    if intent.name == "/sig pause" and (period := read_later_period(line, context)):
        return intent.name, {"period": period}  # the command asks before it pauses
    if intent.name == "/action …":
        line = with_deadline_last(line)
    first = _ACTION.search(line) if "{A}" in intent.line else None
    if first is None:
        return _read_slots(intent, line, context)
    actions = first[0]
    rest = line[first.end() :]
    while match := _NEXT_ACTION.match(rest):
        separator = " to " if match["range"] else ", "
        actions += f"{separator}A-{match['number']}"
        rest = rest[match.end() :]
    context = context and _with_latest_due_date(context, actions)
    name, values = _read_slots(intent, line[: first.end()] + rest, context)
    if name == "/action cancel":
        values["text"] = _reason_to_cancel(line, values["text"])
    unread = rest.replace(values.get("text") or "\0", "")
    # A reason may name another action, but "and so is A-2" is no result.
    named = _ACTION.findall(rest if name == "/action done" else unread)
    others = set(named) - {first[0]}
    if others or may_continue(unread, is_date="{when}" in intent.line):
        return "/action list", {}  # never offer to change only some of those named
    return name, values | {"A": actions}


def _with_latest_due_date(context: Context, actions: str) -> Context:
    """Count "two more weeks" from the latest due date, so that none is shortened."""
    refs = [f"A-{number}" for number in listed_numbers(actions)[0]]
    days = [context.due_dates[ref] for ref in refs if ref in context.due_dates]
    if not days:
        return context
    return replace(context, due_dates={**context.due_dates, refs[0]: max(days)})


def _list_instead(intent: Intent, line: str, context: Context | None) -> str:
    """Return a list to show, if a request asks for more than its command can do."""
    if intent.name == "/meeting rsvp" and names_several_meetings(line, context):
        return "/meeting list"  # a reply is to one meeting
    if intent.name in _ONLY_FOR_ONESELF and _starts_with_member(line, context):
        return "/sig members"
    return ""


def _reason_to_cancel(line: str, tagged: str) -> str:
    """Return a reason that comes first or names an action; the tagger misses those."""
    if request := REASON_THEN_CANCEL.fullmatch(line):
        return re.sub(r"(?i)^n.t ", "not ", request["reason"])
    overlap = re.search(_OVERLAP, line)
    return overlap[0] if overlap and overlap[0] not in tagged else tagged


def _without_other_details(intent: Intent, line: str) -> str:
    """Remove a link or a reason, whose words would be taken for the slots."""
    if intent.name == "/meeting schedule":
        return without_join_details(line)
    if intent.name == "/action assign":
        return without_reason(line)
    if intent.name != "/meeting move":
        return line
    request = without_reason(_REMARK.sub("", line))
    english = slots.in_english(request)
    has_target = " to " in english or slots.find_duration(english)
    return request if has_target and any(map(str.isdigit, english)) else line


def _read_slots(
    intent: Intent, line: str, context: Context | None
) -> tuple[str, Slots]:
    url = next(iter(slots.URL.findall(line)), "")
    line = _without_other_details(intent, line)
    references = slots.REFERENCE.findall(line)
    values = {reference[0]: reference for reference in reversed(references)}
    values["url"] = url
    if re.search("text|section|clusters", intent.line) or intent.name in SEARCHES:
        values["text"] = find_free_text(intent, line)
    # A date inside the free text belongs to that text.
    english = slots.in_english(line.replace(values.get("text") or "\0", " _ "))
    values |= _simple_slots(intent, line, values.get("text", ""))
    values |= read_time_slots(intent, english, values, context)
    is_of_meeting = intent.name == "/decision list" and _ONE_MEETING.search(english)
    if "{M}" in intent.line or is_of_meeting:
        values |= read_meeting_slots(intent, english, values, context)
    if intent.name == "/decision …":
        values |= read_decision_slots(line, values["text"], context)
    if intent.name == "/whitepaper export" and values["format"] in {"", "json"}:
        values["format"] = context.paper_format if context else "pdf"
    if "{poll}" in intent.line and _NON_VOTERS.search(line):
        return "/sig pending", {}
    values["poll"] = _poll(line, context)
    values["options"] = with_poll_title(values.get("since", ""), line)
    if "{cluster}" in intent.line:
        values["cluster"] = _cluster(line, context) or (
            "" if slots.find_country(line) else values.get("text", "")
        )
    is_place = intent.name == "/sig contacts …" and values["text"].istitle()
    if (is_place or intent.name in _DIRECTORIES) and (
        cluster := _cluster(line, context)
    ):
        name = (
            "/sig contacts …" if slots.keyword("people", line) else "/sig clusters show"
        )
        return name, {"cluster": cluster, "text": cluster}
    if intent.name == "/sig networks" and values["text"] and _NOTE_IT.search(line):
        return "/sig networks contact", values
    if intent.name.endswith(" supersede") and len(references) > 1:
        order = -1 if slots.keyword("reversed", slots.REFERENCE.split(line)[1]) else 1
        old, values["successor"] = references[:2][::order]
        values[old[0]] = old
    values["other"] = next((ref for ref in references if ref[0] != "A"), "")
    values |= read_meeting_details(intent, line, values, context)
    values |= _person_slots(intent, line, values, context)
    return _narrow_intent(intent, values), values


def _person_slots(
    intent: Intent, line: str, values: Slots, context: Context | None
) -> Slots:
    """Find the member who is named; never reply on someone's behalf."""
    if intent.name not in _ABOUT_A_MEMBER or context is None:
        return {}
    words = re.findall(r"\w+", folding.fold(line))
    if intent.name == "/sig members remove":
        # Any other name may be that of a colleague or a successor.
        words = _LEAVER.findall(folding.fold(line))
    named = [
        f"<@{user_id}>"
        for user_id, name in context.names().items()
        if _first_name(name) in words
    ]
    person = values["person"] or ("" if named[1:] else "".join(named))
    if intent.name != "/meeting rsvp":
        return {"person": person, "cluster": ""} if person else {}
    is_other = person or _starts_with_member(line, context) or _ABSENTEE.match(line)
    is_own = not is_other or _FIRST_PERSON.intersection(words)
    return {} if is_own or values["reply"] == "substitute" else {"reply": ""}


def _starts_with_member(line: str, context: Context | None) -> bool:
    """Whether a sentence begins with a member's name, and leaves its sender out."""
    words = re.findall(r"\w+", folding.fold(line))
    if context is None or not words or _FIRST_PERSON.intersection(words):
        return False
    names = (*context.names().values(), *(each.name for each in context.members()))
    return words[0] in map(_first_name, names)


def _first_name(name: str) -> str:
    return folding.fold(name).partition(" ")[0]


def _narrow_intent(intent: Intent, values: Slots) -> str:
    name = intent.name
    if name in SEARCHES:
        return _narrow_list(name, values)
    if name == "/meeting rsvp" and values["reply"] and "meeting_day" in values:
        return "/meeting list" if values.get("missing") else "/meeting reply"
    if name == "/sig pause" and values.get("when"):
        return "/sig pause until"
    if name == "/meeting cancel" and "unmatched" in values:
        return "/meeting list"  # never offer to cancel a meeting that was not named
    if "{section}" in intent.line and not values["section"]:
        return "/whitepaper outline"
    if name == "/sig members remove" and not values["person"]:
        name = "/sig members"  # where anyone can be chosen
    if name == "/meeting move" and values["place"]:
        name = "/meeting place"
    name = name if values.get("text") else _WITHOUT_TEXT.get(name, name)
    # A vote is only for or against.
    return "/sig ask" if "alternatives" in values else _STAND_INS.get(name, name)


def _narrow_list(name: str, values: Slots) -> str:
    """Search for a topic; the decisions of one meeting are in its minutes."""
    if values["text"]:
        return "/sig search …"
    if "M" in values and "unmatched" not in values:
        return "/meeting minutes"
    return name


def _simple_slots(intent: Intent, line: str, text: str) -> Slots:
    values = {
        slot: slots.keyword(slot, line.replace(text or "\0", " "))
        for slot in ("overdue", "format", "label", "side", "audience", "role")
        if f"{{{slot}}}" in intent.line
    }
    if intent.name == "/meeting rsvp":
        stated = slots.keyword("reply", without_reason(line))
        values["reply"] = stated or slots.keyword("reply", line)
        values["replying"] = _REPLIES.get(values["reply"], "")
    elif intent.name == "/practice export" and values["format"] not in {"json", "md"}:
        values["format"] = "csv"
    elif intent.name == "/practice list":
        values["country"] = slots.find_country(line)
        values["text"] = "" if slots.find_country(text) else text
    elif intent.name in {"/action …", "/sig ask"}:
        values["text"] = slots.with_english_deadline(text)
    if intent.name == "/sig ask":
        values["text"] = as_question(values["text"], line)
    if intent.name == "/action …":
        # In "remind me to ...", the owner comes just before the task.
        opening = line.partition(text)[0] if text else ""
        before = re.findall(r"\w+", opening)
        if owner := slots.keyword("owner", " ".join(before[-4:])):
            values["text"] = f"{owner}: {values['text']}"
        values["text"] += leading_deadline(opening, text)
    if "{due}" in intent.line:
        values["due"] = read_due_period(line)
        values["mine"] = "mine" if values["due"] and _MY_ACTIONS.search(line) else ""
    if "{comment}" in intent.line:
        text = _section_name(line, text)
        values["comment"] = _comment(line, text)
    mention = MENTION.search(line)
    sections = (
        name for name, words in _SECTIONS.items() if re.match(words, folding.fold(text))
    )
    section = next(sections, text)
    return values | {
        "place": read_new_place(line),
        "section": section,
        "part": describe_section(section),
        "filters": SEARCHES.get(intent.name, ""),
        "posting": "an offer" if values.get("side") == "new" else "a request",
        "person": mention[0] if mention else "",
        "year": next(iter(re.findall(r"\b20\d\d\b", line)), ""),
        "editions": " ".join(re.findall(r"\b\d+\.\d+\b", line)[:2]),
    }


def _section_name(line: str, tagged: str) -> str:
    """Return a section's number without any words of the comment tagged with it."""
    number = _SECTION_NUMBER.search(line)
    return number[1] if number and tagged.startswith(number[1]) else tagged


def _comment(line: str, section: str) -> str:
    """Return what follows a request to comment, or else the whole line."""
    before, _, after = line.partition(section or "\0")
    if not _BEFORE_SECTION.search(before):
        return line
    return comment_after_name(after)


def describe_section(name: str) -> str:
    """Return how a confirmation refers to a section, or to the whole paper."""
    return "the white paper" if is_whole_paper(name) else f"the section “{name}”"


def _poll(line: str, context: Context | None) -> str:
    """Return the number of the named poll or the only current one, or else "list"."""
    if named := re.search(r"(?i)\bpoll #?(\d{1,4})\b", line):
        return named[1]
    current = context.current_polls if context else ()
    if len(current) == 1 and not slots.keyword("polls", line):
        return str(current[0])
    return "list"


def _cluster(line: str, context: Context | None) -> str:
    """Return the cluster that is named, or the only one in a place that is named."""
    clusters = context.clusters if context else ()
    folded = folding.fold(line)
    by_name = [c for c in clusters if folding.fold(c.name) in folded]
    country = slots.find_country(line)
    by_country = [c for c in clusters if country and c.country == country]
    # A name such as "Health cluster, Región de Murcia" ends in its region.
    words = re.findall(r"[\w-]+", folded)
    by_region = [
        c
        for c in clusters
        if "," in c.name and folding.fold(c.name.split()[-1]) in words
    ]
    matches = by_name or by_country or by_region
    return matches[0].name if len(matches) == 1 else ""
