"""Intent recognition: turns a request in plain words into a command."""

import re
from collections.abc import Callable, Mapping, Sequence
from functools import lru_cache
from typing import NamedTuple

from bot.domain.actions.numbers import format_numbers
from bot.domain.common.text import normalise_line
from bot.domain.whitepaper.sections import WHOLE_PAPER, split_comment
from bot.intents import classifier, own_actions
from bot.intents.catalogue import (
    GREETING,
    INTERCHANGEABLE,
    OFF_TOPIC,
    OTHER_LANGUAGE,
    UNCLEAR,
    WAITING,
    Catalogue,
    Effect,
    Intent,
    fill,
)
from bot.intents.classifier import Prediction
from bot.intents.context import (
    AGENDA_TOPIC,
    REASON_THEN_CANCEL,
    VOTE_REQUEST,
    Context,
    describe_section,
    offers_choice_of_times,
    read_slots,
)
from bot.intents.series_breaks import asks_for_break
from bot.intents.slots import REFERENCE, find_dates, in_english
from bot.intents.spelling import corrected
from bot.intents.titles import (
    NamedAction,
    find_answer,
    find_named,
    find_quoted,
    sharing_most_words,
)

_MAX_LENGTH = 300
# The probability above which an intent is acted on, and above which it is offered.
_ACT_THRESHOLD = {Effect.READS: 0.6, Effect.CHANGES: 0.6, Effect.DESTROYS: 0.8}
_OFFER_THRESHOLD = {Effect.READS: 0.05, Effect.CHANGES: 0.25, Effect.DESTROYS: 0.5}
# A wrong answer that only shows something costs no more than a question back.
_GUESS_THRESHOLD = 0.35
# It must also be this many times as probable as the next intent.
_GUESS_LEAD = 2.5
# These need no confirmation, but would be alarming as a wrong answer.
_NEVER_GUESSED = frozenset({"/sig leave", "/sig pause", "/sig privacy"})
# Only where a request follows it.
_SALUTATION = re.compile(
    r"^(?:@convenor[,:]?|(?:dear|sehr geehrte|liebe|ch[eè]re?s?|estimad|gentil|beste"
    r"|szanown|h[ae]llo|h(?:i|ey|oi|ola)\b|good (?:morning|afternoon)|guten|bonjour"
    r"|ciao|buen[oa]s|buongiorno|goede|dzień dobry|cześć)[^,.!?]{0,20}[,!]+)"
    r" (?=\S+ \S+ \S)",
    re.IGNORECASE,
)
_THANKS = re.compile(r"(?i)(?<=\?) (?:many )?thank(?:s| you)(?: \w+){,2}\W*$")
# "Don't cancel it" has all the words of a request to cancel.
_NEGATED = re.compile(
    r"\b(?:don.?t|not|never|no|non|nie|niet|nicht|ne|n)\W(?:(?:to|want to|pas) )?"
    r"(?:cancel|call|end|close|drop|delet|remov|withdr|reject|o?publi|ann?ul|supprim"
    r"|odwo|absag|lösch|veröff)",
    re.IGNORECASE,
)
NOT_SUBMITTED = re.compile(
    r"(?i)(?:who|which clusters?) (?:still )?(?:has|have|did) ?(?:still )?n.?t "
    r"(?:yet )?(?:submit|share|contribute)\w*"
    r"(?: (?:a|any\w*|their|good|best|practices?|yet))*\W*"
)
_REMIND = re.compile(
    r"(?i:(?:can you |could you )?(?:please )?(?:remind|chase|nudge)(?: to)?) "
    r"(?!.*\b(?:meeting|M-\d+|reply|to)\b)"
    r"((?:[A-Z]|<@|.*\b(?:overdue|late|actions?)\b)[^?]*)\??"
)
_REMIND_OTHERS = re.compile(
    r"(?i)\b(?:remind|chase|nudge) (?!me\b|again\b)(?-i:[A-Z<@]\D)"
)
_UNFINISHED = re.compile(
    r"(?i)(?:\b(?:half|almost|nearly|partly|partially|not)|n['\u2019]t)[ -]"
    r"(?:\w+ )?(?:done|finished|completed?|ready)\b"
)
_TEMPLATE = re.compile(
    r"(?i)\b(?:form|file|doc|document) (?:for|to) (?:tak|writ|fill)\w+ "
    r"(?:\w+ ){,3}?(?:minutes|notes)\b"
)
_AGENDA_REQUEST = re.compile(
    rf"(?:(?:can|could) you )?(?:please )?{AGENDA_TOPIC.pattern}"
    r"(?: (?:of|for) [^,.?]{1,30})?\??",
    re.IGNORECASE,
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
    r"(?!(?:Who|What|It|This|That|We|You|They|He|She) )(?:[A-Z]\w+ ){1,2}will "
    r"(?:prepare|send|write|draft|finish|submit) [^?]+ (?:by|for|before) ([^?]+)"
)
_REFUSAL = re.compile(
    r"not\b|n['\u2019]t\b|\b(?:nicht|pas|no|non|niet|nie)\b", re.IGNORECASE
)
# "Remove me from the May meeting" has all the words of a request to leave the group.
_FROM_MEETING = re.compile(
    r"\b(?:from|off?|leave) (?:\w\S* ){0,2}(?:meeting|call|poll)\b", re.IGNORECASE
)
# Two dates with their times outweigh the verb, and look like a new meeting.
_MOVE = re.compile(r"(?i)(?:please )?(?:move|reschedule|postpone)\b")
# The verbs of scheduling outweigh what is to be organised.
_ORGANISED_VOTE = re.compile(
    r"(?i)\b(?:organi[sz]e|schedule|plan|arrange|set up|hold) (?:an?|the) "
    r"(?:(?!meeting|call|to )[\w-]+ )?(?:ballot|vote)\b(?! (?:meeting|call|session))"
)
# The previous owner's name would be taken for the new one's.
_TAKE_OVER = re.compile(
    r"(?i)(?:I(?:['\u2019]ll| will| can| could)?|let me|(?:can|could|may) I) "
    r"take (?:over )?A-\d+ (?:over )?(?:from|for) (?!.*\b(?:give|assign|pass|hand)\b)"
)
_FOR_ALL_CLUSTERS = re.compile(
    r"(?i)(?!.*\b(?:my|our|except|apart|but|only|almost|nearly|not)\b)"
    r"(?:all (?!done|finished|good|set)|.*\b(?<!\bto )(?<!thanks )"
    r"(?:every(?:one|body)|(?:all(?: the)?|every|each) clusters?|them all|all of them"
    r"|(?:for|mark|close|cancel|postpone|received|got) all)\b)"
)
_ADDRESS = re.compile(r"[\w.+'-]+@[\w-]+(?:\.[\w-]+)+")
_NO_SLACK = re.compile(r"(?i)(?:\b(?:no|not|without)|n['\u2019]t) (?:\w+ )?slack\b")
_ADDING = re.compile(r"(?i)\b(?:add|invite|register|new member)\b")
_AS_MEMBER = re.compile(
    r"(?i)\b(?:member|representative|(?:in)?to (?:the|our) (?:group|sig))"
    r"\b(?!['\u2019])"
)
_BY_EMAIL = re.compile(r"(?i)\b(?:e-?)?mails?\b")
_NO_NEW_MEMBER = re.compile(
    r"(?i)\b(?:guest|external|speaker|expert|agenda|action|task|remind"
    r"|my (?:\w+ )?(?:e-?mail|address)|member of (?!the |our )(?-i:[a-z]+)"
    r"|(?:did \w+|don.?t|not|(?<!\bI )(?<!\bwe )will) (?:add|invite))\b"
    r"|^(?!.*\bas (?:\w+ ){,2}member).*\b(?:meeting|call)\b"
)
# These may start a sentence with a capital, but are no part of a name.
_AROUND_NAME = re.compile(
    r"(?i)\b(?:please|can|could|add|invite|register|new|member|slack|e-?mail|I|we|let"
    r"|our|the|this|s?he|her|his|hi|hello|thanks|sig|dr|mrs?|ms|prof)\b"
    r"|\b(?:from|of|at|for)(?-i:(?: [A-Z][\w-]*)+)"
)
_CAPITALISED = r"[^\W\d_a-z][\w'-]+"
_NAME = re.compile(
    rf"\b{_CAPITALISED}(?: (?:(?:v[ao]n|de[lnr]?|d[ai]|la) )*{_CAPITALISED}){{,3}}"
)
# The question mark is all that tells "Brussels or Lyon?" from a proposal.
_OPTIONS_TO_VOTE_ON = re.compile(r"(?i).*\b(?:vote|ballot)\b.* or .*\?$")
_BARE_HANDOVER = re.compile(
    r"(?i)(?:\w+,? )?(?:t?here (?:you (?:go|are)|it is|they are)|attached|voil[aà])\W*"
)
_LOOSE_REFERENCE = r"(?<![\w/=-])([PMADR]){}0*([1-9]\d{{0,8}})\b(?![:.]\d)"
_SPELLED_REFERENCE = re.compile(
    r"\b(practi[cs]e|action|decision|recc?omm?[ea]ndation)"
    r" (?:number |no\.? ?|#)?(\d{1,3})"
    r"(?=[ ?.!]*$| (?:is|done|to|please|from|for|by|because)\b)",
    re.IGNORECASE,
)
# "show a4" means action A-4, but "please print the agenda on A4" does not.
_SHORT_REQUEST = 4
_CLAUSE_END = re.compile(r"(?<=\?) |[.!,;] ")
# Higher than for a whole request, because the other clauses are ignored.
_CLAUSE_THRESHOLD = 0.8
_DONE_BY_TITLE = "/action done …"
_DENIED_BY = {
    "/action done": _UNFINISHED,
    _DONE_BY_TITLE: _UNFINISHED,
    "/action snooze": _REMIND_OTHERS,
    "/meeting schedule": _ORGANISED_VOTE,
    "/practice accept": _REFUSAL,
}
_BY_TITLE = (
    *("/action done", "/action show", "/action take", "/action due"),
    *("/action assign", "/action block", "/action start"),
    *("/action snooze", "/action cancel"),
)
# What a request about an action is taken for when it has no reference.
_MAY_NAME_ACTION = (
    *(_DONE_BY_TITLE, "/action mine", "/action list", "/sig deadlines"),
    *("/meeting end", WAITING, OFF_TOPIC),
)
# The same for a practice, a recommendation or a decision.
_MAY_NAME_RECORD = (
    *("/practice mine", "/practice review", "/sig clusters show"),
    *(UNCLEAR, OFF_TOPIC),
)
_ABOUT_A_RULE = re.compile(
    r"\b(?:allowed|permitted|entitled|obliged|mandatory|must|limit|rule)\b",
    re.IGNORECASE,
)
# Unlike "Can you…?" and "How do I…?", these never ask for a change.
_FACTUAL_QUESTION = re.compile(
    r"(?:which|who|whose|when|why(?! not| don)|did|does"
    r"|(?:must|has|was|were|is|are)(?=.*\?))"
    r"\b(?!.*\b(?:possible|ok|okay|way|able|can|could|chance)\b)[^.,;:!?]*\??",
    re.IGNORECASE,
)
# On its own, such a word does not say what the question is about.
_QUESTION_WORD = re.compile(
    r"wh(?:en|ere|o|at|y|ich)|how|wann|wer|was|wie|wo|wanneer|wat|waar|[cq]uando?"
    r"|qui(?:en)?|quoi|que|ou|donde|dove|chi|kiedy|kto|gdzie"
)
# Typed without a slash, only these run without confirmation.
_SAFE_WORDS = frozenset({"help", "list", "mine", "next", "search", "show", "status"})
# Letters that none of the supported languages uses.
_FOREIGN_LETTERS = re.compile(r"\b[a-z]*[ãõåøæðþčšžřěůľťďňőűășțāēīūėįųļņğışđα-ωа-я]")


class Invocation(NamedTuple):
    """A command and its arguments; with ``asks_first`` the user must confirm it."""

    command: str
    about: str = ""
    asks_first: bool = False

    @property
    def line(self) -> str:
        """The command line."""
        return f"{self.command} {self.about}".strip()


class Choice(NamedTuple):
    """A command and its description; ``unmatched`` is a date with no meeting on it."""

    invocation: Invocation
    label: str
    unmatched: str = ""

    def with_title(self, named: NamedAction) -> "Choice":
        """Add a record's title to its reference in the label."""
        if named.title in self.label:
            return self
        titled = f"{named.ref} (“{named.title}”)"
        return self._replace(label=self.label.replace(named.ref, titled, 1))


class Recognition(NamedTuple):
    """The intent of a request and its command, if it has one.

    If the intent is ``UNCLEAR``, the choices are the nearest ones, and ``guess`` is
    the first one's intent if that is worth answering for want of anything better.
    """

    intent: str
    choices: Sequence[Choice] = ()
    guess: str = ""

    @property
    def is_sure(self) -> bool:
        """Whether the request was understood."""
        return self.intent not in {UNCLEAR, OTHER_LANGUAGE}


def recognise(
    text: str, catalogue: Catalogue, context: Context | None = None
) -> Recognition:
    """Recognise a request; after a slash command, only that command's intents count."""
    comment = _requested_comment(text.strip())
    if comment and "comment" in catalogue.commands.get("/whitepaper", ()):
        return _typed_comment(*comment, catalogue)
    line = with_references(
        normalise_line(text[: _MAX_LENGTH * 4])[:_MAX_LENGTH].strip(" ¿¡")
    )
    if invocation := _parse_command(line.strip(" .,;:!?"), catalogue):
        return Recognition(
            invocation.line, [Choice(invocation, f"Run {invocation.line}")]
        )
    if line.startswith("/"):
        command, _, line = line.partition(" ")
        if command not in catalogue.commands:
            return Recognition(UNCLEAR)
        catalogue = catalogue._replace(commands={command: catalogue.commands[command]})
    line = _THANKS.sub("", _SALUTATION.sub("", line))
    if context and (chased := _chased(line, context.managed_actions)):
        # The command asks before it sends anything.
        invocation = Invocation("/action", f"remind {chased}")
        return Recognition(invocation.line, [Choice(invocation, "Remind the owners")])
    if NOT_SUBMITTED.fullmatch(line) and "/sig" in catalogue.commands:
        name = "/sig pending practices"
        return Recognition(name, [_choice(name, "", catalogue, context)])
    recognition = _series_break(line, catalogue, context)
    recognition = recognition or _classify(line, catalogue, context)
    recognition = _member_by_email(line, recognition, catalogue) or recognition
    if context and not REFERENCE.search(line):
        recognition = (
            _own_action(line, recognition, catalogue, context)
            or _named_action(line, recognition, catalogue, context)
            or _named_record(line, recognition, catalogue, context)
            or _promised_action(line, recognition, catalogue)
            or recognition
        )
        if _FOR_ALL_CLUSTERS.match(line):
            choices = [_for_all_copies(each, context) for each in recognition.choices]
            recognition = recognition._replace(choices=choices)
    if recognition.guess:
        recognition = Recognition(recognition.guess, recognition.choices[:1])
    return recognition


def has_own_text(text: str) -> bool:
    """Whether a message is a request that is long because it has a text for a form."""
    is_vote = len(text) <= _MAX_LENGTH and VOTE_REQUEST.fullmatch(text)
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
    match = _REMIND.fullmatch(line)
    known = " ".join(titles.values()).lower()
    is_action = titles and all(word in known for word in _BALLOT.findall(line))
    return match[1] if match and is_action else ""


def _series_break(
    line: str, catalogue: Catalogue, context: Context | None
) -> Recognition | None:
    """Recognise "no meetings in July and August" as a change to the series."""
    is_break = context and asks_for_break(line, context.upcoming)
    if not is_break or "/meeting" not in catalogue.commands:
        return None
    # This command opens the whole form of the series, with its months to skip.
    invocation = Invocation("/meeting", "reminders", asks_first=True)
    label = "Open the meeting series to choose the months to skip"
    return Recognition(invocation.line, [Choice(invocation, label)])


def _member_by_email(
    line: str, recognition: Recognition, catalogue: Catalogue
) -> Recognition | None:
    """Recognise a request to add someone without Slack as a member, not as a guest."""
    address = _ADDRESS.search(line)
    words = " ".join("@" if "@" in word else word for word in line.split())
    has_no_slack = _NO_SLACK.search(words)
    is_member = _AS_MEMBER.search(words)
    has_sign = is_member or (address and (has_no_slack or _BY_EMAIL.search(words)))
    is_asked = recognition.intent == "/sig members invite" or (
        has_sign and _ADDING.search(words)
    )
    if not (is_asked and (address or has_no_slack)) or _NO_NEW_MEMBER.search(words):
        return None
    if "/sig" not in catalogue.commands:
        return None
    person = [*_invitee(words), address[0]] if address else []
    about = " ".join(["invite-by-email", *person])
    invocation = Invocation("/sig", about, asks_first=True)
    choices = [Choice(invocation, "Add a member who takes part by email")]
    if recognition.intent == "/meeting guests" and not is_member:
        choices += recognition.choices
    return Recognition("/sig invite-by-email", choices)


def _invitee(request: str) -> list[str]:
    """Return the words of the name in a request that has "@" for the address."""
    rest = _AROUND_NAME.sub("|", request)
    if name := _NAME.search(rest):
        return name[0].split()
    before_address = re.search(r"\| (\w+ \w+),? @", rest)
    return before_address[1].split() if before_address else []


def _promised_action(
    line: str, recognition: Recognition, catalogue: Catalogue
) -> Recognition | None:
    """Recognise "David will send the logo by Friday" as a new action."""
    is_open = recognition.intent == UNCLEAR and "/action" in catalogue.commands
    promise = _PROMISE.fullmatch(line)
    if not (is_open and promise and find_dates(in_english(promise[1]))):
        return None
    intent = catalogue.intents["/action …"]
    invocation = Invocation("/action", line, asks_first=True)
    label = fill(intent.label, {"text": line})
    return Recognition(intent.name, [Choice(invocation, label)])


def _own_action(
    line: str, recognition: Recognition, catalogue: Catalogue, context: Context
) -> Recognition | None:
    """Recognise an owner's report on their action; if it is unclear which, list all."""
    is_unclear = not (
        recognition.is_sure or _named_action(line, recognition, catalogue, context)
    )
    report = own_actions.read_report(line, context.own_actions, is_unclear=is_unclear)
    if report is None or "/action" not in catalogue.commands:
        return None
    ref, *others = report.refs
    best = sharing_most_words(
        line,
        {**context.own_actions, **context.managed_actions, **context.other_actions},
    )
    if best and set(best).isdisjoint(report.refs):  # someone else's fits better
        return None
    if others:
        name = "/action mine"
        return Recognition(name, [_choice(name, "", catalogue, context)])
    has_date = report.intent in {own_actions.DUE, own_actions.SNOOZE}
    request = f"{ref} {line}" if has_date else ref
    choice = _choice(report.intent, request, catalogue, context)
    if owner := report.new_owner:
        invocation = Invocation("/action", f"assign {ref} {owner}", asks_first=True)
        choice = Choice(invocation, f"Assign {ref} to {owner}")
    return _with_title(
        report.intent, choice, NamedAction(ref, context.own_actions[ref], request)
    )


def _named_action(
    line: str, recognition: Recognition, catalogue: Catalogue, context: Context
) -> Recognition | None:
    """Recognise a request that names an action by its title; list any that tie."""
    own = find_named(line, context.own_actions)
    finishable = own or find_named(line, context.managed_actions)
    single = finishable or find_named(line, context.other_actions)
    named = single or _one_of_several(line, context)
    if named is None:
        return None
    changes_meeting = recognition.intent in {"/meeting move", "/meeting cancel"}
    is_misread = changes_meeting and not _names_meeting(line, context)
    may_name = is_misread or recognition.intent in _MAY_NAME_ACTION
    if recognition.is_sure and not may_name:
        return None
    # With its reference in place of its title, the wording is clearer.
    is_done = recognition.intent == _DONE_BY_TITLE
    name = (
        "/action done" if is_done else _classify(named.line, catalogue, context).intent
    )
    is_report = not line.endswith("?") and not _REFUSAL.search(line)
    if name == "/action done" and not (finishable and is_report):
        name = "/action show"
    is_doubtful = named.is_vague and recognition.is_sure and name != "/action done"
    if name not in _BY_TITLE or is_doubtful:
        return None
    if single is None:
        name = "/action list"
        return Recognition(name, [_choice(name, "", catalogue, context)])
    request = named.ref if name == "/action done" else named.line
    return _with_title(name, _choice(name, request, catalogue, context), named)


def _one_of_several(line: str, context: Context) -> NamedAction | None:
    """Return the first of the actions that fit a request equally well."""
    titles = {**context.managed_actions, **context.other_actions}
    refs = sharing_most_words(line, titles)
    return find_named(line, {refs[0]: titles[refs[0]]}) if refs[1:] else None


def _for_all_copies(choice: Choice, context: Context) -> Choice:
    """Extend a change to one cluster's copy of an action to all the open copies."""
    invocation = choice.invocation
    change = re.match(r"/action (?:done|cancel|due) (A-\d+)", invocation.line)
    if change is None or change[1] not in context.copies:
        return choice
    refs = format_numbers(context.copies[change[1]])
    about = invocation.about.replace(change[1], refs, 1)
    label = choice.label.replace(change[1], refs, 1)
    return Choice(invocation._replace(about=about), label)


def _names_meeting(line: str, context: Context) -> bool:
    """Whether a request says "meeting", or quotes the title of one."""
    titles = {meeting.ref: meeting.title for meeting in context.upcoming}
    return bool(re.search(r"\b(?:meeting|call)\b", line) or find_quoted(line, titles))


def _named_record(
    line: str, recognition: Recognition, catalogue: Catalogue, context: Context
) -> Recognition | None:
    """Recognise a request that quotes a title, or that a decision answers."""
    is_about_rule = _FACTUAL_QUESTION.fullmatch(line) and _ABOUT_A_RULE.search(line)
    may_name = recognition.intent in _MAY_NAME_RECORD
    if not (context.similar_titles and (may_name or is_about_rule)):
        return None
    titles = context.similar_titles(line)
    decisions = {ref: text for ref, text in titles.items() if ref[0] == "D"}
    others = {ref: title for ref, title in titles.items() if ref not in decisions}
    if is_about_rule and (named := find_answer(line, decisions)):
        reworded = _classify(named.ref, catalogue, context)
    elif may_name and (named := find_quoted(line, others)):
        reworded = _classify(named.line, catalogue, context)
    else:
        return None
    if not reworded.is_sure or reworded.intent.endswith("…"):
        return None
    return _with_title(reworded.intent, reworded.choices[0], named)


def _with_title(name: str, choice: Choice, named: NamedAction) -> Recognition:
    return Recognition(name, [choice.with_title(named)])


def _classify(line: str, catalogue: Catalogue, context: Context | None) -> Recognition:
    intents = catalogue.intents
    words = _words_of(line)
    if not any(len(word) > 1 for word in words):
        return Recognition(GREETING)
    kinds = frozenset(reference[0] for reference in REFERENCE.findall(line))
    is_question = _FACTUAL_QUESTION.fullmatch(line)

    def possible(name: str) -> bool:
        is_change = is_question and name in intents and intents[name].changes_record
        is_misread = name == "/meeting schedule" and _MOVE.match(line)
        return not (is_change or is_misread) and _fits(name, kinds, catalogue)

    as_command = f"/{line.lower()}"
    exact = as_command if as_command in intents else classifier.phrase_intent(words)
    exact = "/meeting agenda …" if _AGENDA_REQUEST.fullmatch(line) else exact
    exact = "/meeting template" if _TEMPLATE.search(line) else exact
    exact = "/action take" if _TAKE_OVER.match(line) else exact
    exact = "/action cancel" if REASON_THEN_CANCEL.fullmatch(line) else exact
    is_vote = VOTE_REQUEST.fullmatch(line)
    exact = "/decision …" if is_vote else exact
    if exact and possible(exact):
        predictions = [Prediction(exact, 1.0)]
    elif REFERENCE.fullmatch(line.strip(" .?!")):
        name = next(
            (n for n in intents if n.endswith(" show") and possible(n)), UNCLEAR
        )
        predictions = [Prediction(name, 1.0)]
    else:
        predictions = _as_poll(line, _predict(line, possible, intents))
    predictions = [
        p for p in predictions if not _is_denied(intents.get(p.intent), line)
    ]
    predictions.append(Prediction(UNCLEAR, 0))
    best = predictions[0]
    if best.intent == OTHER_LANGUAGE or _is_foreign(line, words):
        return Recognition(OTHER_LANGUAGE)
    is_bare = _QUESTION_WORD.fullmatch(" ".join(words).removesuffix(" ?"))
    if is_bare:
        predictions = [p for p in predictions if not p.intent.endswith("…")]
    elif _is_likely(predictions, intents) and (
        is_vote or _is_familiar(line, intents.get(best.intent))
    ):
        if best.intent not in intents:
            return Recognition(best.intent)
        return Recognition(
            best.intent, [_choice(best.intent, line, catalogue, context)]
        )
    if not any(word in classifier.model().vocabulary for word in words):
        return Recognition(UNCLEAR)
    choices = _nearest_choices(predictions, line, catalogue, context)
    is_harmless = choices and not choices[0].invocation.asks_first
    is_fair = is_harmless and not is_bare and _is_fair_guess(predictions, line, intents)
    return Recognition(UNCLEAR, choices, guess=best.intent if is_fair else "")


def _is_fair_guess(
    predictions: Sequence[Prediction], line: str, intents: Mapping[str, Intent]
) -> bool:
    """Whether the best intent only shows something, and is clearly ahead."""
    best, second, *_ = _pooled(predictions)
    intent = intents.get(best.intent)
    return (
        intent is not None
        and intent.effect is Effect.READS
        and intent.name not in _NEVER_GUESSED
        and best.probability > _GUESS_THRESHOLD
        and best.probability > _GUESS_LEAD * second.probability
        and _is_familiar(line, intent)
    )


def _words_of(text: str) -> list[str]:
    """Return the classifier's words, with typing mistakes corrected."""
    model = classifier.model()
    return [
        word
        if word in model.vocabulary or word in model.foreign
        else corrected(word, _keywords(word[:1]))
        for word in classifier.words_of(text)
    ]


@lru_cache(maxsize=64)
def _keywords(initial: str) -> list[str]:
    """Return the words that the classifier relies on, the most influential first."""
    model = classifier.model()
    influence = {
        word: sum(abs(weight) for _, weight in model.weights[word])
        for word in model.vocabulary
        if word.startswith(initial) and word in model.weights
    }
    return sorted(influence, key=lambda word: (-influence[word], word))


def _as_poll(line: str, predictions: list[Prediction]) -> list[Prediction]:
    """Take a request to schedule one of several times for a date poll."""
    is_scheduling = predictions and predictions[0].intent == "/meeting schedule"
    if is_scheduling and offers_choice_of_times(line):
        return [Prediction("/meeting poll", 1.0)]
    return predictions


def _predict(
    line: str, is_possible: Callable[[str], bool], intents: Mapping[str, Intent]
) -> list[Prediction]:
    """Classify a request; if in doubt, let its only clear clause decide.

    Background such as "My director asked me." dilutes the request itself.
    """
    predictions = classifier.classify(_words_of(line), is_possible)
    if _is_likely(predictions, intents):
        return predictions
    candidates = {p.intent for p in predictions[:2]} & {WAITING, *intents}
    clear = []
    for clause in _CLAUSE_END.split(line):
        ranked = classifier.classify(_words_of(clause), is_possible)
        if ranked[0].intent in candidates and ranked[0].probability > _CLAUSE_THRESHOLD:
            clear.append(ranked)
    return clear[0] if len(clear) == 1 else predictions


def _is_denied(intent: Intent | None, line: str) -> bool:
    """Whether the wording rules out an intent, above all one that is hard to undo."""
    if intent is None:
        return False
    if _BARE_HANDOVER.fullmatch(line):
        return True
    if intent.name == "/sig leave":
        return bool(_FROM_MEETING.search(line) or _NEGATED.search(line))
    if denial := _DENIED_BY.get(intent.name):
        return bool(denial.search(line))
    return intent.effect is Effect.DESTROYS and bool(_NEGATED.search(line))


def _is_likely(
    predictions: Sequence[Prediction], intents: Mapping[str, Intent]
) -> bool:
    """Whether the best intent is probable enough, with any that would do as well."""
    best, *_ = _pooled(predictions)
    intent = intents.get(best.intent)
    return best.probability > _ACT_THRESHOLD[intent.effect if intent else Effect.READS]


def _pooled(predictions: Sequence[Prediction]) -> Sequence[Prediction]:
    """Count the second intent towards the best one, if either would do."""
    pair = {p.intent for p in predictions[:2]}
    if not any(pair <= group for group in INTERCHANGEABLE):
        return predictions
    probability = sum(p.probability for p in predictions[:2])
    return [Prediction(predictions[0].intent, probability), *predictions[2:]]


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


def _fits(name: str, kinds: frozenset[str], catalogue: Catalogue) -> bool:
    if name not in catalogue.intents:
        return not kinds or name in {UNCLEAR, OTHER_LANGUAGE}
    command, _, rest = name.removesuffix(" …").partition(" ")
    word = rest.partition(" ")[0]
    is_available = word in catalogue.commands.get(command, ())
    return is_available and _accepts(catalogue.intents[name], kinds)


@lru_cache(maxsize=4096)
def _accepts(intent: Intent, kinds: frozenset[str]) -> bool:
    return intent.accepts(kinds)


def _is_foreign(line: str, words: Sequence[str]) -> bool:
    """Whether a request seems to be in a language without training sentences."""
    model = classifier.model()
    alphabetic = [word for word in words if word.isalpha() and len(word) > 1]
    hits = sum(word in model.foreign for word in alphabetic)
    hits += len(_FOREIGN_LETTERS.findall(line))
    return bool(hits) and hits * 2 >= sum(
        word in model.vocabulary for word in alphabetic
    )


def _is_familiar(line: str, intent: Intent | None) -> bool:
    """Whether at least half of the words are known; free text need not be."""
    texts = [line]
    if intent and "{text}" in intent.line:
        slot = classifier.tag(line, intent.name, is_required=False)
        texts.append(line.replace(slot, "", 1))
    for text in texts:
        words = [word for word in _words_of(text) if len(word) > 1]
        known = sum(word in classifier.model().vocabulary for word in words)
        if words and 2 * known >= len(words):
            return True
    return False


def _nearest_choices(
    predictions: Sequence[Prediction],
    line: str,
    catalogue: Catalogue,
    context: Context | None,
) -> list[Choice]:
    """Return up to two different commands that are probable enough to offer."""
    distinct: dict[str, Choice] = {}
    for prediction in predictions[:4]:
        if prediction.intent == OFF_TOPIC:
            break  # anything less likely would be a wild guess
        intent = catalogue.intents.get(prediction.intent)
        if intent and prediction.probability > _OFFER_THRESHOLD[intent.effect]:
            choice = _choice(intent.name, line, catalogue, context)
            distinct.setdefault(choice.label, choice)
    return list(distinct.values())[:2]


def _choice(
    name: str, line: str, catalogue: Catalogue, context: Context | None
) -> Choice:
    # The last full stop of "6.1." is part of the date.
    if not (name == "/decision …" and _OPTIONS_TO_VOTE_ON.match(line)):
        line = line.rstrip(" !?")
        is_date = re.search(r"\b\d\d?\. ?\d\d?\.$", line)
        line = line if is_date else line.rstrip(" .!?")
    narrowed, slots = read_slots(catalogue.intents[name], line, context)
    intent = catalogue.intents[narrowed]
    command, _, arguments = fill(intent.line, slots).partition(" ")
    invocation = Invocation(
        command, arguments, asks_first=intent.effect is not Effect.READS
    )
    return Choice(invocation, fill(intent.label, slots), slots.get("unmatched", ""))
