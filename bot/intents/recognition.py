"""Intent recognition: turns a request in plain words into a command."""

import re
from collections.abc import Mapping

from bot.domain.common.capitals import CAPITAL, CAPITALISED
from bot.domain.common.files.content import is_content
from bot.domain.common.text import MENTION, normalise_line, shorten
from bot.domain.whitepaper.sections import WHOLE_PAPER, split_comment
from bot.intents.catalogue import UNCLEAR, Catalogue, fill
from bot.intents.choices import Choice, Invocation, Recognition, choice_for
from bot.intents.classification import classify_request
from bot.intents.context import Context
from bot.intents.copies import for_named_copies
from bot.intents.deferred_topics import recognise_topic_to_defer
from bot.intents.fixed_requests import recognise_fixed_request
from bot.intents.invitations import recognise_guest_by_email, recognise_member_by_email
from bot.intents.long_requests import MAX_LENGTH, main_clause, without_letter_form
from bot.intents.named_records import (
    recognise_actions_to_cancel,
    recognise_managed_action,
    recognise_mentioned_action,
    recognise_mistaken_decision,
    recognise_named_action,
    recognise_named_record,
    recognise_own_action,
)
from bot.intents.own_actions import with_own_references
from bot.intents.series_breaks import (
    asks_for_break,
    changes_schedule,
    months_of_break,
    new_schedule_in,
)
from bot.intents.slot_filling import describe_section
from bot.intents.slots import REFERENCE, URL, find_dates, in_english
from bot.intents.titles import sharing_most_words
from bot.intents.vote_requests import (
    ENDING_A_VOTE,
    VOTE_REQUEST,
    find_poll_alternatives,
    with_whether,
)

# Only where a request follows it.
_SALUTATION = re.compile(
    r"^(?:@convenor[,:]?|(?:dear|sehr geehrte|liebe|ch[eè]re?s?|estimad|gentil|beste"
    r"|szanown|h[ae]llo|h(?:i|ey|oi|ola)\b|good (?:morning|afternoon)|guten|bonjour"
    r"|ciao|buen[oa]s|buongiorno|goede|dzień dobry|cześć)[^,.!?]{0,20}[,!]+)"
    r" (?=\S+ \S+ \S)",
    re.IGNORECASE,
)
_THANKS = re.compile(r"(?i)(?<=\?) (?:many )?thank(?:s| you)(?: \w+){,2}\W*$")
NOT_SUBMITTED = re.compile(
    r"(?i)(?:(?:tell|show) me )?(?:who|which clusters?) "
    r"(?:still )?(?:has|have|did) ?(?:still )?n.?t "
    r"(?:yet )?(?:(?:submit|share|contribute)\w*|sen[dt](?: in)?(?=.* practi))"
    r"(?: (?:a|any\w*|their|good|best|practices?|yet))*\W*"
)
_REMIND = re.compile(
    r"(?i:(?:can you |could you )?(?:please )?(?:remind|chase|nudge)(?: to)?) "
    r"(?!.*\b(?:meeting|M-\d+|reply|to)\b)"
    rf"((?:{CAPITAL}|<@|.*\b(?:overdue|late|actions?)\b)[^?]*)\??"
)
_LATE_SO_REMIND = re.compile(
    r"(?i)(the [\w ]+) (?:is|are) (?:late|overdue), "
    r"(?:please )?remind (?:him|her|them)\W*"
)
# The comment may be about anything, so only the words before the colon count.
_COMMENT_REQUEST = re.compile(
    r"(?is)(?:please |I(?: want| would like|['\u2019]d like) to |I have )?"
    r"(?:(?:my|a|add a) )?(?:comment|feedback|remark) (?:on|to|for|about) "
    rf"(?=(?:(?:the )?{WHOLE_PAPER}|[^:,]{{,60}}?"
    r"\b(?:section|chapter|foreword|introduction|summary|conclusions)\b[^:,]{,60}?)"
    r"(?: ?:| [\u2013-])\s)(?P<rest>.{1,1600})"
)
_BALLOT = re.compile(r"\b(?:poll|survey|vote)\b")
_PROMISE = re.compile(
    rf"(?!(?:Who|What|It|This|That|We|You|They|He|She) )(?:{CAPITALISED} ){{1,2}}will "
    r"(?:prepare|send|write|draft|finish|submit) [^?]+ (?:by|for|before) ([^?]+)"
)
_ASSIGNMENT = re.compile(
    rf"(?P<asked>[Aa]sk )?(?P<owner>{CAPITALISED})(?: {CAPITALISED})? "
    r"(?(asked)to|(?:to|will|should|is going to) (?:write|draft)) [^?]+"
)
_FOR_EVERY_CLUSTER = re.compile(
    r"(?i)(?:(?:all|each|every) clusters?|every(?:one|body)) to [a-z]+ [^?]+"
)
_LOOSE_REFERENCE = r"(?<![\w/=-])([PMADR]){}0*([1-9]\d{{0,8}})\b(?![:.]\d)"
_SPELLED_REFERENCE = re.compile(
    r"\b(practi[cs]e|action|decision|recc?omm?[ea]ndation)"
    r" (?:number |no\.? ?|#)?(\d{1,3})"
    r"(?=[ ?.!]*$| (?:is|was|done|to|please|from|for|by|because)\b)",
    re.IGNORECASE,
)
# "show a4" means action A-4, but "please print the agenda on A4" does not.
_SHORT_REQUEST = 4
# Unlike a request that adds a text, these lose nothing without their other clauses.
_ABOUT_A_RECORD = frozenset({"/action done", "/action cancel", "/meeting move"})
# Notes and practices are rarely taken for these, as they are for a new record.
_CLEAR_CHANGES = ("/action done", "/action due", "/meeting rsvp", "/meeting move")
# Typed without a slash, only these run without confirmation.
_SAFE_WORDS = frozenset({"help", "list", "mine", "next", "search", "show", "status"})


def recognise(
    text: str, catalogue: Catalogue, context: Context | None = None
) -> Recognition:
    """Recognise a request; after a slash command, only that command's intents count."""
    comment = _requested_comment(text.strip())
    if comment and "comment" in catalogue.commands.get("/whitepaper", ()):
        return _typed_comment(*comment, catalogue)
    line = with_references(_limited(without_letter_form(text)).strip(" ¿¡"))
    if invocation := _parse_command(line.strip(" .,;:!?"), catalogue):
        return Recognition(
            invocation.line, [Choice(invocation, f"Run {invocation.line}")]
        )
    if line.startswith("/"):
        command, _, line = line.partition(" ")
        if command not in catalogue.commands:
            return Recognition(UNCLEAR)
        catalogue = catalogue._replace(commands={command: catalogue.commands[command]})
    line = with_whether(_THANKS.sub("", _SALUTATION.sub("", line)))
    if context:
        line = with_own_references(line, context.own_actions)
    recognition = recognise_fixed_request(line, catalogue) or _recognise_clauses(
        line, catalogue, context
    )
    if context and not recognition.is_sure:
        named = [_with_named_mentions(each, context) for each in recognition.choices]
        return recognition._replace(choices=named)
    return recognition


def _with_named_mentions(choice: Choice, context: Context) -> Choice:
    """Add the names to a label's mentions, as Slack shows none on a button."""

    def named(mention: re.Match[str]) -> str:
        name = context.names().get(mention[1], "someone")
        return f"<@{mention[1]}|{re.sub('[<>]', '', name)}>"

    return choice._replace(label=MENTION.sub(named, choice.label))


def _recognise_clauses(
    line: str, catalogue: Catalogue, context: Context | None
) -> Recognition:
    """Recognise a sentence; if its background hides a change, only its main clause."""
    whole = _recognise_sentence(line, catalogue, context)
    is_clear = whole.is_sure and whole.intent != "/action list"
    if is_clear or not is_content(line) or main_clause(line) == line:
        return whole
    main = _recognise_sentence(main_clause(line), catalogue, context)
    return main if main.intent in _ABOUT_A_RECORD else whole


def _recognise_sentence(
    line: str, catalogue: Catalogue, context: Context | None
) -> Recognition:
    if context and (chased := _chased(line, context.managed_actions)):
        # The command asks before it sends anything.
        invocation = Invocation("/action", f"remind {chased}")
        return Recognition(invocation.line, [Choice(invocation, "Remind the owners")])
    if NOT_SUBMITTED.fullmatch(main_clause(line)) and "/sig" in catalogue.commands:
        name = "/sig pending practices"
        return Recognition(name, [choice_for(name, "", catalogue, context)])
    recognition = (
        _series_change(line, catalogue, context)
        or recognise_guest_by_email(line, catalogue)
        or _poll_as_survey(line, catalogue)
        or _ending_a_vote(line, catalogue, context)
        or recognise_mistaken_decision(line, catalogue, context)
        or classify_request(line, catalogue, context)
    )
    recognition = recognise_member_by_email(line, recognition, catalogue) or recognition
    if context and not REFERENCE.search(line):
        if cancellation := recognise_actions_to_cancel(line, catalogue, context):
            return cancellation
        recognition = (
            recognise_own_action(line, recognition, catalogue, context)
            or recognise_managed_action(line, recognition, catalogue, context)
            or recognise_named_action(line, recognition, catalogue, context)
            or recognise_mentioned_action(line, recognition, catalogue, context)
            or recognise_named_record(line, recognition, catalogue, context)
            or recognise_topic_to_defer(line, recognition, catalogue, context)
            or _promised_action(line, recognition, catalogue, context)
            or recognition
        )
        recognition = for_named_copies(recognition, line, context)
    if recognition.guess:
        recognition = Recognition(recognition.guess, recognition.choices[:1])
    return recognition


def _limited(text: str) -> str:
    """Limit a request's length without counting its links, as half a link is broken."""
    line = normalise_line(shorten(text, MAX_LENGTH * 4))
    return line[: MAX_LENGTH + sum(map(len, URL.findall(line)))]


def is_clear_change(recognition: Recognition) -> bool:
    """Whether a sentence changes an action or a meeting that already exists."""
    is_change = any(choice.invocation.asks_first for choice in recognition.choices)
    return is_change and recognition.intent in _CLEAR_CHANGES


def has_own_text(text: str) -> bool:
    """Whether a message is a request that is long because it has a text for a form."""
    is_vote = len(text) <= MAX_LENGTH and VOTE_REQUEST.fullmatch(text)
    return bool(is_vote or _requested_comment(text))


def _requested_comment(text: str) -> tuple[str, str] | None:
    """Return the section's name and the comment, if a text is a request to comment."""
    request = _COMMENT_REQUEST.fullmatch(text)
    return split_comment(request["rest"]) if request else None


def _typed_comment(section: str, comment: str, catalogue: Catalogue) -> Recognition:
    """Offer to comment on a section, keeping the comment exactly as it was typed."""
    intent = catalogue.intents["/whitepaper comment"]
    about = f"comment {section}: {comment}"
    invocation = Invocation("/whitepaper", about, asks_first=True)
    label = fill(intent.label, {"part": describe_section(section)})
    return Recognition(intent.name, [Choice(invocation, label)])


def _chased(line: str, titles: Mapping[str, str]) -> str:
    """Return whom to remind of what; a survey counts only if an action is about it."""
    if (late := _LATE_SO_REMIND.fullmatch(line)) and sharing_most_words(line, titles):
        return f"about {late[1]}"
    match = _REMIND.fullmatch(line)
    known = " ".join(titles.values()).lower()
    is_action = titles and all(word in known for word in _BALLOT.findall(line))
    return match[1] if match and is_action else ""


def _series_change(
    line: str, catalogue: Catalogue, context: Context | None
) -> Recognition | None:
    """Recognise "no meetings in July" or "from now on we meet on Thursdays"."""
    if context is None or "/meeting" not in catalogue.commands:
        return None
    # This command opens the whole form of the series, with its months to skip.
    about = "reminders"
    if asks_for_break(line, context.upcoming):
        label = "Open the meeting series to choose the months to skip"
        if months := months_of_break(line):
            about += f" skip {' '.join(months)}"
    elif changes_schedule(line, context.upcoming):
        label = "Open the meeting series to change its schedule"
        if when := new_schedule_in(line):
            about += f" meet {when}"
    else:
        return None
    invocation = Invocation("/meeting", about, asks_first=True)
    return Recognition(invocation.line, [Choice(invocation, label)])


def _poll_as_survey(line: str, catalogue: Catalogue) -> Recognition | None:
    """Recognise "a poll on Porto or Munich" as a survey, as polls are for dates."""
    question = find_poll_alternatives(line)
    if not question or "/sig" not in catalogue.commands:
        return None
    intent = catalogue.intents["/sig ask"]
    invocation = Invocation("/sig", f"ask {question}", asks_first=True)
    label = fill(intent.label, {"text": question})
    return Recognition(intent.name, [Choice(invocation, label)])


def _ending_a_vote(
    line: str, catalogue: Catalogue, context: Context | None
) -> Recognition | None:
    """Lead "withdraw the vote" to the decisions, where a vote has its buttons."""
    if not ENDING_A_VOTE.match(line) or "/decision" not in catalogue.commands:
        return None
    names = ["/decision list"]
    if context and context.current_polls:
        names.append("/meeting poll list")
    choices = [choice_for(name, "", catalogue, context) for name in names]
    return Recognition(UNCLEAR if names[1:] else names[0], choices)


def _promised_action(
    line: str, recognition: Recognition, catalogue: Catalogue, context: Context
) -> Recognition | None:
    """Recognise "David will send the logo by Friday" as a new action."""
    is_open = recognition.intent in {UNCLEAR, "/whitepaper edit"}
    # "Ask Anna to check it" is no question for all clusters.
    is_open |= recognition.intent == "/sig ask" and line.lower().startswith("ask ")
    if not (is_open and "/action" in catalogue.commands and _is_task(line, context)):
        return None
    intent = catalogue.intents["/action …"]
    invocation = Invocation("/action", line, asks_first=True)
    label = fill(intent.label, {"text": line})
    return Recognition(intent.name, [Choice(invocation, label)])


def _is_task(line: str, context: Context) -> bool:
    """Whether a sentence says who is to do something."""
    promise = _PROMISE.fullmatch(line)
    if promise and find_dates(in_english(promise[1])):
        return True
    if assignment := _ASSIGNMENT.fullmatch(line):
        return any(
            assignment["owner"] in name.split() for name in context.names().values()
        )
    return bool(_FOR_EVERY_CLUSTER.fullmatch(line))


def with_references(line: str) -> str:
    """Write references in their usual form; "p7" is one only in a short request."""
    line = _SPELLED_REFERENCE.sub(lambda m: f"{m[1][0]}-{m[2]}", line)
    dash = r"[-\u2010-\u2015]"
    if re.fullmatch(r"\w \d+\W*", line):
        dash = " "
    elif len(line.split()) <= _SHORT_REQUEST:
        dash += "?"
    pattern = _LOOSE_REFERENCE.format(dash)
    return re.sub(
        pattern, lambda m: f"{m[1].upper()}-{m[2]}", line, flags=re.IGNORECASE
    )


def _parse_command(line: str, catalogue: Catalogue) -> Invocation | None:
    """Read a command, with or without its slash: ``practice search diabetes``."""
    name, _, rest = line.partition(" ")
    has_slash = name.startswith("/")
    name = name.lower().lstrip("/")
    rest = rest.strip()
    if name == "help":
        name = rest.lower().lstrip("/")
        rest = "help"
    word, *arguments = rest.lower().split() or [""]
    for command in (f"/{name}", f"/{name.removesuffix('s')}"):
        subcommands = catalogue.commands.get(command)
        if word and subcommands is not None and word in {"help", *subcommands}:
            if has_slash or (
                word in _SAFE_WORDS and (word == "search" or not arguments[1:])
            ):
                return Invocation(command, rest)
            # "Meeting start time?" is a question, not a command.
            if f"{command} {word}" not in catalogue.intents and not arguments[1:]:
                return Invocation(command, rest, asks_first=True)
    return None
