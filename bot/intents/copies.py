"""Finds out whose copy a request means, if an action was given to several clusters."""

import re
from collections import defaultdict
from collections.abc import Sequence

from bot.domain.actions.numbers import format_numbers
from bot.domain.common.capitals import CAPITAL
from bot.domain.common.folding import fold
from bot.domain.common.text import series
from bot.domain.common.words import STOP_WORDS
from bot.intents.choices import Choice, Invocation, Recognition
from bot.intents.context import ActionCopy, Context
from bot.intents.slots import find_country

_ONE_ACTION = re.compile(r"/action (?P<verb>[a-z]+) (?P<ref>A-\d+)\b(?!,| to A-)")
_TAKES_SEVERAL = ("done", "cancel", "due")
_LIST = Choice(Invocation("/action", "list"), "Show action items")
_EVERYONE = re.compile(
    r"(?i)(?!.*\b(?:my|our|but|only|almost|nearly|not)\b)"
    r"(?:all (?!done|finished|good|set)|.*\b(?<!\bto )(?<!thanks )"
    r"(?:every(?:one|body)|(?:all(?: the)?|every|each) clusters?|them all|all of them"
    r"|(?:for|mark|close|cancel|postpone|received|got) all)\b)"
)
_EXCEPT = re.compile(r"(?i)\b(?:except|apart from)\b")
_WHICH_CLUSTERS = re.compile(r"(?i)(?:who|which|how many)\b")
_NAMES = rf"(?:(?:the |and )?(?:{CAPITAL}|<)[^\s,]*,? ?)+"
# Those who receive the work, or are thanked for help, haven't done it.
_BYSTANDERS = re.compile(rf"\b(?:(?<!time )to|with|cc|[Tt]hanks|you),? {_NAMES}")
# In "Eva, I sent it", only a name after "from", "for" or "give" could be the owner's.
_OWN_REPORT = re.compile(r"(?i).*?\b(?:I|we)\b.*?(?:\b(?:from|for|give|gave)\b|$)")
_MARK_AS_VERB = re.compile(r"(?i)\bmark (?=(?:the|my|our|it|as|all)\b)")
_WORD = re.compile(r"\w+")


def for_named_copies(found: Recognition, line: str, context: Context) -> Recognition:
    """Apply a command to the copies that a request means, and name their clusters.

    If the request names no cluster and the user has no copy, list the actions.
    """
    choices = [_for_copies(choice, line, context) for choice in found.choices]
    return found._replace(choices=choices)


def _for_copies(choice: Choice, line: str, context: Context) -> Choice:
    command = _ONE_ACTION.match(choice.invocation.line)
    if command is None or command["ref"] not in context.copies:
        return choice
    ref = command["ref"]
    if command["verb"] == "show" and _WHICH_CLUSTERS.match(line):
        return _LIST
    copies = named_copies(ref, line, context)
    if not (copies or _EXCEPT.search(line)):
        copies = [
            each for each in context.copies[ref] if each.ref in context.own_actions
        ]
    if not copies or (copies[1:] and command["verb"] not in _TAKES_SEVERAL):
        return _LIST
    refs = format_numbers(copy.number for copy in copies)
    about = choice.invocation.about.replace(ref, refs, 1)
    label = f"{choice.label.replace(ref, refs, 1)} {for_clusters(copies)}"
    return Choice(choice.invocation._replace(about=about), label)


def for_clusters(copies: Sequence[ActionCopy]) -> str:
    """Return the end of a confirmation, which says whose copies it is about."""
    return f"for {series([copy.cluster for copy in copies])}"


def named_copies(ref: str, line: str, context: Context) -> list[ActionCopy]:
    """Return an action's copies for the clusters that a request names."""
    copies = context.copies.get(ref, ())
    if not copies:
        return []
    titles = {**context.own_actions, **context.managed_actions, **context.other_actions}
    title = " ".join(titles.get(copy.ref, "") for copy in copies)
    request, *exceptions = _EXCEPT.split(line)
    if context.managed_actions and (exceptions or _EVERYONE.match(request)):
        left_out = _named_clusters(" ".join(exceptions), title, context)
        if exceptions and not left_out:
            return []
        return [
            copy for copy in copies if copy.is_open and copy.cluster not in left_out
        ]
    request = _MARK_AS_VERB.sub("", _BYSTANDERS.sub("", request))
    named = _named_clusters(_OWN_REPORT.sub("", request, count=1), title, context)
    return [copy for copy in copies if copy.cluster in named]


def _named_clusters(text: str, title: str, context: Context) -> set[str]:
    """Return the clusters that are named, or whose country or member is."""
    named = {each.name for each in context.clusters if fold(each.name) in fold(text)}
    ignored = {*_WORD.findall(fold(title)), *STOP_WORDS, "cluster"}
    meanings = _clusters_by_name(context)
    for word in _WORD.findall(text):
        if fold(word) in ignored:
            continue
        is_name = word[0].isupper() or text.startswith(word)
        clusters = meanings.get(fold(word)) if is_name else None
        if clusters is None and (country := find_country(word)):
            clusters = {
                each.name for each in context.clusters if each.country == country
            }
        if clusters and len(clusters) == 1:
            named |= clusters
    return named


def _clusters_by_name(context: Context) -> dict[str, set[str]]:
    """Return the clusters for each word of their own and their members' names."""
    names = [(cluster.name, cluster.name) for cluster in context.clusters]
    names += [
        (f"{each.user_id} {each.name}", each.cluster) for each in context.members()
    ]
    meanings = defaultdict(set)
    for name, cluster in names:
        for word in _WORD.findall(fold(name)):
            meanings[word].add(cluster)
    return meanings
