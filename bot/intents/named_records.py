"""Recognises requests that name an action or another record by its title."""

import re
from collections.abc import Sequence

from bot.domain.actions.numbers import format_numbers
from bot.domain.common.capitals import NAME
from bot.domain.common.text import series
from bot.intents import own_actions
from bot.intents.catalogue import OFF_TOPIC, UNCLEAR, WAITING, Catalogue
from bot.intents.choices import Choice, Invocation, Recognition, choice_for
from bot.intents.classification import FACTUAL_QUESTION, classify_request
from bot.intents.context import ActionCopy, Context
from bot.intents.copies import for_clusters, named_copies
from bot.intents.slots import URL
from bot.intents.titles import (
    NamedAction,
    find_answer,
    find_mentioned,
    find_named,
    find_quoted,
    sharing_most_words,
)
from bot.intents.wordings import DONE_BY_TITLE, REFUSAL

_BY_TITLE = (
    *("/action done", "/action show", "/action take", "/action due"),
    *("/action assign", "/action block", "/action start"),
    *("/action snooze", "/action cancel"),
)
# What a request about an action is taken for when it has no reference.
_MAY_NAME_ACTION = (
    *(DONE_BY_TITLE, "/action mine", "/action list", "/sig deadlines"),
    *("/meeting end", WAITING, OFF_TOPIC),
)
# The same for a practice, a recommendation or a decision.
_MAY_NAME_RECORD = (
    *("/practice mine", "/practice review", "/sig clusters show"),
    *(UNCLEAR, OFF_TOPIC),
)
_NAME = rf"(?:<@[^>]+>|{NAME})"
# As in "My mistake: David orders the bus, not Bruno".
_OTHER_OWNER = re.compile(
    rf"(?:^|[:,.] )({_NAME}) (?:will |should |to )?(?:[a-z]+s|(?<=ll |ld |to )[a-z]+) "
    rf"the [^:,.]+(?:, not| instead of) {_NAME}\W*$"
)
_THE_TASK = re.compile(r"\bthe ((?:[\w-]+ ){1,3})(?:task|action)\b")
_ABOUT_ITS_OWNER = re.compile(
    r"(?:(?i:who(?: is|.s) (?:responsible for|in charge of))"
    rf"|(?i:(?:please )?take) {_NAME} off) the ([\w -]+)\W*"
)
_ABOUT_A_RULE = re.compile(
    r"\b(?:allowed|permitted|entitled|obliged|mandatory|must|limit|rule)\b",
    re.IGNORECASE,
)
# A decision by its number, or by the words before or after "decision".
_DECISION = (
    r"(?:(?:decision )?D-\d+(?:(?:,| and) D-\d+)*"
    r"|(?:the|our|that|this) (?P<before>(?:[\w-]+ ){,3}?)decision"
    r"(?: (?:about|on|regarding|concerning|of|to|that) (?P<after>[^,.:;?!]+?))?)"
)
_POLITELY = (
    r"(?i)(?:(?:sorry|please|(?:can|could) (?:you|we|I)|how (?:do|can) I"
    r"|(?:I|we)(?: want| need| would like|.d like) to),? )*"
)
_ACTIONS_TO_CANCEL = re.compile(
    rf"{_POLITELY}(?:delete|remove|cancel|drop|scrap|get rid of) (?:the|my|both)"
    r"(?P<before>(?: (?!(?:from|for|of|on|in)\b)[\w-]+){,6}?)"
    r" (?:task|action(?: item| point)?)(?P<plural>s)?"
    r"(?: (?:about|on|for|to) (?P<after>[^,.:;?!]+))?(?:$|[,.:;?!]| please)"
)
_DECISION_CORRECTIONS = (
    re.compile(
        rf"{_POLITELY}"
        r"(?:change|correct|fix|edit|reword|amend|update|delete|remove|withdraw|cancel)"
        rf" {_DECISION}(?:$|[,.:;?!]| (?:to|please|(?:from|in) the minutes)\b)"
    ),
    re.compile(
        rf"(?i)(?:(?:sorry|I think),? )?{_DECISION} (?:should (?:be|say|read)"
        r"|has an? (?:mistake|typo|error)|(?:is|was) (?:wrong|incorrect|a mistake"
        r"|\w+ by mistake)|(?:is|was) ?n.t (?:right|correct|(?:\w+ ){,2}decision))\b"
    ),
)


def recognise_mistaken_decision(
    line: str, catalogue: Catalogue, context: Context | None
) -> Recognition | None:
    """Show a decision to correct or remove; if it is unclear which, list them all."""
    matches = (pattern.match(line) for pattern in _DECISION_CORRECTIONS)
    request = next(filter(None, matches), None)
    if request is None or "/decision" not in catalogue.commands:
        return None
    if re.search(r"\b[PR]-\d", request[0]):  # the chair's decision on a submission
        return None
    refs = re.findall(r"D-\d+", request[0])
    topic = f"{request['before'] or ''}{request['after'] or ''}"
    if topic and not refs and context and context.similar_titles:
        titles = context.similar_titles(topic).items()
        # A title's first word is skipped as an action's verb, but here it counts.
        texts = {ref: f"{ref} {text}" for ref, text in titles if ref[0] == "D"}
        refs = sharing_most_words(topic, texts)
    name, ref = (
        ("/decision show", refs[0]) if len(refs) == 1 else ("/decision list", "")
    )
    return Recognition(name, [choice_for(name, ref, catalogue, context)])


def recognise_actions_to_cancel(
    line: str, catalogue: Catalogue, context: Context
) -> Recognition | None:
    """Offer to cancel the actions named by their words, or else list the open ones."""
    request = _ACTIONS_TO_CANCEL.match(line)
    words = f"{request['before']} {request['after'] or ''}".strip() if request else ""
    if not (request and words) or "/action" not in catalogue.commands:
        return None
    # The managed actions include the user's own, with one copy of each shared task.
    titles = context.managed_actions or context.own_actions
    topics = words.split(" and ") if request["plural"] else [words]
    found = [sharing_most_words(topic, titles) for topic in topics]
    if any(len(refs) != 1 for refs in found):
        name = "/action list"
        return Recognition(name, [choice_for(name, "", catalogue, context)])
    named = {ref: titles[ref] for (ref,) in found}
    copies = {ref: named_copies(ref, line, context) for ref in named}
    refs = format_numbers(
        number for ref in named for number in _numbers(ref, copies[ref], context)
    )
    reason = line[request.end() :].strip(" .!?").removeprefix("please")
    invocation = Invocation(
        "/action", f"cancel {refs} {reason}".strip(), asks_first=True
    )
    quoted = series([f"“{title}”" for title in named.values()])
    label = f"Cancel {refs} ({quoted})"
    if len(named) == 1 and (only := next(iter(copies.values()))):
        label += f" {for_clusters(only)}"
    return Recognition("/action cancel", [Choice(invocation, label)])


def _numbers(ref: str, named: Sequence[ActionCopy], context: Context) -> list[int]:
    """Return the numbers of the named copies, or else of all that the user manages."""
    copies = context.copies.get(ref, ()) if context.managed_actions else ()
    meant = named or [copy for copy in copies if copy.is_open]
    return [copy.number for copy in meant] or [int(ref[2:])]


def recognise_own_action(
    line: str, recognition: Recognition, catalogue: Catalogue, context: Context
) -> Recognition | None:
    """Recognise an owner's report on their action; if it is unclear which, list all."""
    is_unclear = not (
        recognition.is_sure
        or recognise_named_action(line, recognition, catalogue, context)
    )
    report = own_actions.read_report(line, context.own_actions, is_unclear=is_unclear)
    if report is None or "/action" not in catalogue.commands:
        return None
    best = sharing_most_words(
        line,
        {**context.own_actions, **context.managed_actions, **context.other_actions},
    )
    if best and set(best).isdisjoint(report.refs):  # someone else's fits better
        return None
    if report.refs[1:]:
        name = "/action mine"
        return Recognition(name, [choice_for(name, "", catalogue, context)])
    return _offer_for(report, line, catalogue, context)


def recognise_managed_action(
    line: str, recognition: Recognition, catalogue: Catalogue, context: Context
) -> Recognition | None:
    """Recognise a leader's report on someone else's action, such as "Eva sent it"."""
    intent = catalogue.intents.get(recognition.intent)
    if intent and intent.changes_record and not _is_misread(line, intent.name, context):
        return None
    report = own_actions.read_report_on_others(line, context.managed_actions)
    if report is None or "/action" not in catalogue.commands:
        return None
    if report.refs[1:]:
        name = "/action list"
        return Recognition(name, [choice_for(name, "", catalogue, context)])
    return _offer_for(report, line, catalogue, context)


def _offer_for(
    report: own_actions.Report, line: str, catalogue: Catalogue, context: Context
) -> Recognition:
    (ref,) = report.refs
    title = context.own_actions.get(ref) or context.managed_actions[ref]
    has_date = report.intent in {own_actions.DUE, own_actions.SNOOZE}
    evidence = URL.findall(line)[:1] if report.intent == own_actions.DONE else []
    request = f"{ref} {line}" if has_date else " ".join([ref, *evidence])
    choice = choice_for(report.intent, request, catalogue, context)
    if owner := report.new_owner:
        choice = _assignment(ref, owner)
    return _with_title(report.intent, choice, NamedAction(ref, title, request))


def _assignment(ref: str, owner: str) -> Choice:
    invocation = Invocation("/action", f"assign {ref} {owner}", asks_first=True)
    return Choice(invocation, f"Assign {ref} to {owner}")


def recognise_named_action(
    line: str, recognition: Recognition, catalogue: Catalogue, context: Context
) -> Recognition | None:
    """Recognise a request that names an action by its title; list any that tie."""
    own = find_named(line, context.own_actions)
    finishable = own or find_named(line, context.managed_actions)
    if recognition.intent == DONE_BY_TITLE and not finishable:
        finishable = find_mentioned(line, context.managed_actions)
    single = finishable or find_named(line, context.other_actions)
    named = single or _one_of_several(line, context)
    if named is None:
        return None
    if finishable and (correction := _OTHER_OWNER.search(line)):
        choice = _assignment(finishable.ref, correction[1])
        return _with_title("/action assign", choice, finishable)
    is_misread = _is_misread(line, recognition.intent, context)
    may_name = is_misread or recognition.intent in _MAY_NAME_ACTION
    if recognition.is_sure and not may_name:
        return None
    # With its reference in place of its title, the wording is clearer.
    is_done = recognition.intent == DONE_BY_TITLE
    name = (
        "/action done"
        if is_done
        else classify_request(named.line, catalogue, context).intent
    )
    is_report = not line.endswith("?") and not REFUSAL.search(line)
    if name == "/action done" and not (finishable and is_report):
        name = "/action show"
    is_doubtful = named.is_vague and recognition.is_sure and name != "/action done"
    if name not in _BY_TITLE or is_doubtful:
        return None
    if single is None:
        name = "/action list"
        return Recognition(name, [choice_for(name, "", catalogue, context)])
    request = named.ref if name == "/action done" else named.line
    return _with_title(name, choice_for(name, request, catalogue, context), named)


def recognise_mentioned_action(
    line: str, recognition: Recognition, catalogue: Catalogue, context: Context
) -> Recognition | None:
    """Show "the keynote task" with its buttons, if no single command fits."""
    unclear = None if recognition.is_sure else _THE_TASK.search(line)
    mention = _ABOUT_ITS_OWNER.fullmatch(line) or unclear
    if mention is None or "/action" not in catalogue.commands:
        return None
    titles = {**context.managed_actions, **context.other_actions}
    refs = sharing_most_words(mention[1], titles)
    if len(refs) != 1:
        return None
    name = "/action show"
    return Recognition(name, [choice_for(name, refs[0], catalogue, context)])


def _one_of_several(line: str, context: Context) -> NamedAction | None:
    """Return the first of the actions that fit a request equally well."""
    titles = {**context.managed_actions, **context.other_actions}
    refs = sharing_most_words(line, titles)
    return find_named(line, {refs[0]: titles[refs[0]]}) if refs[1:] else None


def _is_misread(line: str, intent: str, context: Context) -> bool:
    """Whether a request was taken for a change to a meeting, but names none."""
    if intent not in {"/meeting move", "/meeting cancel"}:
        return False
    titles = {meeting.ref: meeting.title for meeting in context.upcoming}
    return not (re.search(r"\b(?:meeting|call)\b", line) or find_quoted(line, titles))


def recognise_named_record(
    line: str, recognition: Recognition, catalogue: Catalogue, context: Context
) -> Recognition | None:
    """Recognise a request that quotes a title, or that a decision answers."""
    is_about_rule = FACTUAL_QUESTION.fullmatch(line) and _ABOUT_A_RULE.search(line)
    may_name = recognition.intent in _MAY_NAME_RECORD
    if not (context.similar_titles and (may_name or is_about_rule)):
        return None
    titles = context.similar_titles(line)
    decisions = {ref: text for ref, text in titles.items() if ref[0] == "D"}
    others = {ref: title for ref, title in titles.items() if ref not in decisions}
    if is_about_rule and (named := find_answer(line, decisions)):
        reworded = classify_request(named.ref, catalogue, context)
    elif may_name and (named := find_quoted(line, others)):
        reworded = classify_request(named.line, catalogue, context)
    else:
        return None
    if not reworded.is_sure or reworded.intent.endswith("…"):
        return None
    return _with_title(reworded.intent, reworded.choices[0], named)


def _with_title(name: str, choice: Choice, named: NamedAction) -> Recognition:
    return Recognition(name, [choice.with_title(named)])
