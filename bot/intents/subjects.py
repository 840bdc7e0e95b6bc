"""Reads free text after a slash command as a sentence about that command's subject."""

import re

from bot.domain.actions.drafts import is_task
from bot.domain.common import command_words as say
from bot.domain.common.command_lines import is_question
from bot.domain.common.files.content import is_description
from bot.domain.scheduling.typed_details import read_details
from bot.intents.catalogue import UNCLEAR, WAITING, Catalogue
from bot.intents.choices import Choice, Invocation, Recognition
from bot.intents.context import Context
from bot.intents.copies import for_named_copies
from bot.intents.free_text import content_words
from bot.intents.recognition import NOT_SUBMITTED, recognise
from bot.intents.slots import REFERENCE
from bot.intents.titles import find_mentioned

# A line without a verb, such as "Kick-off 3 May", which fills in the form.
NEW_MEETING = "new meeting"
_MAX_REQUEST = 150
# These intents have a date too, but are not about a new meeting.
_NOT_SCHEDULING = re.compile(
    r"/action|/sig (?:ask|pause|recap)"
    r"|/meeting (?:move|cancel|re|rsvp|poll|minutes|agenda|attendance)"
)
_EXISTING_MEETING = re.compile(
    rf"(?:I(?! want| need| would)|change|{say.POSTPONE.replace(', ', '|')}) "
    r"|.*(?:M-\d|-&gt;|→)"
)
# An intent of another command needs one of that command's words.
_EVIDENCE = {
    "/action": r"\b(?:action|task|to-?do|remind|must|should|will|[A-Z]\w+ to)s?\b"
    r"|[@:]|A-\d",
    "/practice": r"(?i)practi|P-\d|wait|to review|present",
    "/meeting": r"(?i)meeting|M-\d|agenda|minutes",
}
_VERBS = f"{say.SHOW}, {say.LIST}, {say.CHANGE}, {say.REMOVE}, {say.EXPORT}"
_CHANGE_WORDS = frozenset(
    f"{say.CREATE}, {say.CHANGE}, {say.REMOVE}, {say.POSTPONE}, publish".split(", ")
)
# An export would guess its format, and /sig has no one subject.
_KEEPS_ERROR = re.compile(r"/\w+ export|/sig")
_COMMAND = re.compile(
    rf"(?:{_VERBS.replace(', ', '|')}|accept|approve|reject|status|about|latest|newest"
    r"|recent|any\w*|my|am I|wh\w+|how|is|has|was|did|deadlines?|overdue|completed)\b"
    r"|.{,40}\b[AP]-\d|.*\?$"
)
# "The survey report" is not the action about the survey.
_OTHER_OBJECT = re.compile(
    r"A-\d+ (?!(?:\w{1,3}|\w+(?:ed|day|ing)|will|done|sent|went|ready|until|till|over"
    r"|needs?|takes|goes|next|from|with"
    r"|deadline|status|please|complete|tomorrow)\b)[a-z]"
)
# Unlike a title, such as "peer review".
_REQUEST = re.compile(r"(?=[a-z]).*\b(?:for|to|by|from|in|not|my|me|I|we|still|all)\b")


def is_new_record(command: str, text: str) -> bool:
    """Whether the form of a line shows that it describes a practice or an action."""
    if command not in {"/action", "/practice"} or is_question(text):
        return False
    if len(text) > _MAX_REQUEST:
        return True
    if command == "/action":
        return is_task(text)
    is_request = _REQUEST.match(text) and not is_description(text)
    return not (is_request or _COMMAND.match(text))


def recognise_about(
    command: str, text: str, catalogue: Catalogue, context: Context
) -> Recognition:
    """Recognise a sentence; if it is unclear, all choices are about the subject."""
    if is_new_record(command, text):
        return Recognition(UNCLEAR)
    own = catalogue._replace(commands={command: catalogue.commands[command]})
    if command == "/action":
        return _about_actions(text, own, context)
    if command == "/practice" and not NOT_SUBMITTED.fullmatch(text):
        return _about_practices(text, own, context)
    general = recognise(text, catalogue, context)
    if command == "/meeting" and _is_new_meeting(text, general.intent, context):
        invocation = Invocation(command, f"schedule {text}", asks_first=True)
        return Recognition(NEW_MEETING, [Choice(invocation, "Schedule a meeting")])
    subject = general.intent.partition(" ")[0]
    is_stray = subject != command and not re.search(_EVIDENCE.get(subject, ""), text)
    if command == "/sig" or not (general.intent == UNCLEAR or is_stray):
        return general
    found = _within(command, text, own, context)
    # Asking about one harmless reading would only cost a press.
    is_harmless = len(found.choices) == 1 and not found.choices[0].invocation.asks_first
    return (
        found._replace(intent=found.choices[0].invocation.line)
        if is_harmless
        else found
    )


def is_other_reading(invocation: Invocation, failed: str) -> bool:
    """Whether a reading says more than a failed command, about the same records."""
    # Showing something would hide that a change was refused.
    if not invocation.asks_first and _CHANGE_WORDS.intersection(failed.split()):
        return False
    return (
        failed.startswith(invocation.command)
        and not _KEEPS_ERROR.match(invocation.line)
        and not set(invocation.line.split()) <= set(failed.split())
        and set(REFERENCE.findall(failed)) <= set(REFERENCE.findall(invocation.line))
    )


def _within(command: str, text: str, own: Catalogue, context: Context) -> Recognition:
    """Choose among the command's own intents."""
    plain = recognise(text, own, context)
    if not plain.choices and plain.intent != WAITING and content_words(text):
        return Recognition(UNCLEAR)
    # The command's name is often the missing noun: "/practice submitted by me".
    named = recognise(f"{command[1:]}, {text}", own, context)
    if plain.is_sure and plain.choices and not named.is_sure:
        return plain
    if named.is_sure and named.choices:
        if named.intent == plain.intent:
            return plain
        if not named.intent.endswith("…"):
            return named
    shown = (each for each in named.choices if not each.invocation.asks_first)
    choices = {choice.label: choice for choice in (*plain.choices, *shown)}
    return Recognition(UNCLEAR, [*choices.values()])


def _about_actions(text: str, own: Catalogue, context: Context) -> Recognition:
    """Recognise a request about existing actions; a new one is the alternative."""
    titles = {**context.own_actions, **context.managed_actions, **context.other_actions}
    named = None if REFERENCE.search(text) else find_mentioned(text, titles)
    if named and _OTHER_OBJECT.search(named.line) and not is_question(text):
        return Recognition(UNCLEAR)
    line = named.line if named else text
    found = recognise(text, own, context)
    if not (found.is_sure and _numbered(found)):
        found = _within("/action", line, own, context)
        if named:
            titled = [choice.with_title(named) for choice in found.choices]
            found = for_named_copies(found._replace(choices=titled), text, context)
    if REFERENCE.match(text) and _numbered(found):
        return found
    choices = [each for each in _numbered(found) if each.invocation.asks_first]
    if choices and (found.is_sure or not named):
        new = Choice(
            Invocation("/action", f"add {text}", asks_first=True), "New action"
        )
        return Recognition(found.intent, [*choices[:2], new])
    # Showing something offers no way back to a new action, so it must be clear.
    others = [word for word in content_words(line) if word in line.split()[1:]]
    is_clear = is_question(text) or (_COMMAND.match(text) and not others)
    return found if is_clear and found.intent != "/action …" else Recognition(UNCLEAR)


def _numbered(recognition: Recognition) -> list[Choice]:
    """Return the choices that are about a particular action."""
    return [
        choice
        for choice in recognition.choices
        if re.match(r"[a-z]+ A-\d", choice.invocation.about)
        and recognition.intent != "/action …"
    ]


def _about_practices(text: str, own: Catalogue, context: Context) -> Recognition:
    """Recognise a request, which may name a practice by words of its title."""
    is_command = _COMMAND.match(text)
    if is_command and context.similar_titles and not REFERENCE.search(text):
        similar = context.similar_titles(text).items()
        titles = {ref: title for ref, title in similar if ref.startswith("P")}
        named = find_mentioned(text, titles)
        if named and not re.search(r"\b(?:about|on|any\w*|which|list)\b", text):
            found = _within("/practice", named.line, own, context)
            if titled := [choice.with_title(named) for choice in found.choices]:
                return found._replace(choices=titled)
    found = _within("/practice", text, own, context)
    is_clear = found.is_sure and (is_command or not found.intent.endswith("…"))
    is_request = is_clear or is_question(text) or REFERENCE.search(text)
    return found if is_request else Recognition(UNCLEAR)


def _is_new_meeting(text: str, intent: str, context: Context) -> bool:
    if "?" in text or is_question(text):
        return False
    if _NOT_SCHEDULING.match(intent) or _EXISTING_MEETING.match(text):
        return False
    values, _, days = read_details(text, today=context.today, zone="UTC")
    # Not with a period such as "next week".
    is_titled = values.get("title", "")[:1].isupper() and not days[2:]
    return "day" in values and ("time" in values or is_titled)
