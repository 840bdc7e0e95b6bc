"""Find which clusters have done their share of a task, according to free notes."""

import re
from collections.abc import Callable, Iterator
from dataclasses import replace

from bot.domain.common.capitals import CAPITAL
from bot.domain.minutes.citations import cited_numbers, cites_number
from bot.domain.minutes.completion import Progress, is_unfinished
from bot.domain.minutes.corrections import action_values
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.history import History
from bot.domain.minutes.notes import signals
from bot.domain.minutes.notes.vocabulary import mentions
from bot.domain.minutes.reports import Report
from bot.domain.minutes.task_results import results_of

_NAME = rf"(?:{CAPITAL}[\w-]*(?: {CAPITAL}[\w-]*){{0,3}}|me\b)"
_AND = r",? and |, | & "
_NAMES = rf"\b({_NAME}(?:(?:{_AND}){_NAME}){{0,15}})"
_AUXILIARIES = r"(?: (?:ha(?:s|ve)|is|are|already|now|both|also|all|finally)){0,3}"
_DELIVERED = (
    "sent|delivered|submitted|returned|uploaded|filled|shared|replied|answered|arrived"
    "|did (?:it|so|this|theirs?|his|hers?)"
)
_RECEIVED = (
    r"(?i:\b(?:received|got|c[ao]me|arrived|done))\b"
    rf"[^,.;]{{0,60}}? (?:from|by) {_NAMES}"
)
_EVERYONE = r"\b(?i:everyone|everybody|all(?: \w+){0,3})"
_THE_REST = r"\b[Tt]he (?:rest|others|(?:remaining|other|last)(?: \w+){1,4}?)"
_ALL_IN = (
    "(?:(?:have|got|received) (?:them )?all|all (?:are )?(?:in|received))(?! [a-z])"
)
_EXCEPT = rf"[^.;]{{0,60}}? (?:except(?: for)?|apart from) {_NAMES}"
_MISSING = rf"\b[Oo]nly {_NAMES} (?:is |are )?(?:still )?missing"
_SOMETHING_ELSE = "reminder|apolog(?:y|ies)|questions?(?= about| on)"
_EVERY_COPY = r"all|every\w*|each|others|rest|except|only"
_MAX_REPORT = 1000


def split_by_cluster(
    report: Report, history: History, key_of: Callable[[str], str]
) -> Iterator[Report]:
    """Yield a report for the clusters that have finished, and one for the others.

    A report that names none of them, or is about a person's task, is yielded as it is.
    """
    numbers = report.action.numbers
    owners = {number: history.actions[number].owner or "" for number in numbers}
    is_for_clusters = report.action.is_copy or owners[numbers[0]] in history.clusters
    clusters = _finished(report, history, key_of) if is_for_clusters else set()
    if not clusters:
        yield report
        return
    done = tuple(n for n in numbers if history.cluster_of.get(owners[n]) in clusters)
    rest = tuple(number for number in numbers if number not in done)
    if done:
        is_sure = report.progress is Progress.DONE or (report.is_cited and not rest)
        progress = Progress.DONE if is_sure else Progress.PROBABLY_DONE
        yield _only_for(done, replace(report, progress=progress), history)
    if rest:
        is_dropped = report.progress is Progress.PROBABLY_DROPPED
        progress = report.progress if is_dropped else Progress.OPEN
        yield _only_for(rest, replace(report, progress=progress), history)


def narrow_to_cited(action: NotesItem, text: str, history: History) -> NotesItem:
    """Return only the copies that a text cites by number, if it cites some of them."""
    lines = filter(cites_number, text.split("\n"))
    on_some = (line for line in lines if not mentions(_EVERY_COPY, line))
    cited = cited_numbers("\n".join(on_some))
    numbers = tuple(number for number in action.numbers if number in cited)
    return _with_copies(action, numbers or action.numbers, history)


def _finished(
    report: Report, history: History, key_of: Callable[[str], str]
) -> set[str]:
    """Return the keys of the clusters that are said to have finished."""
    text = report.text[:_MAX_REPORT]
    results = results_of(report.action.outcome.text)
    did = rf"{_AUXILIARIES} (?:{_DELIVERED}|{results})\b"

    def clusters_in(match: re.Match[str]) -> set[str]:
        names = re.split(_AND, match[1] or match[2])
        keys = (key_of(name.removeprefix("Only ")) for name in names)
        return {history.cluster_of.get(key, "") for key in keys}

    if exceptions := re.search(f"{_EVERYONE}{did}{_EXCEPT}|{_MISSING}", text):
        missing = clusters_in(exceptions)
        return set() if "" in missing else set(history.clusters) - missing
    # Once the rest have finished, everyone has.
    whole = re.sub(f"{_THE_REST}(?={did})", "everyone", text)
    is_all = re.search(f"{_EVERYONE}{did}", whole) or mentions(_ALL_IN, text)
    if is_all and not is_unfinished(whole):
        return set(history.clusters)
    clauses = re.finditer(f"{_NAMES}{did}[^,.;]*|{_RECEIVED}", text)
    firm = (match for match in clauses if _is_firm(match[0]))
    return {key for match in firm for key in clusters_in(match) if key}


def _is_firm(clause: str) -> bool:
    return not (signals.is_doubtful(clause) or mentions(_SOMETHING_ELSE, clause))


def _only_for(numbers: tuple[int, ...], report: Report, history: History) -> Report:
    """Return a report that is about only these copies of its action."""
    return replace(report, action=_with_copies(report.action, numbers, history))


def _with_copies(
    action: NotesItem, numbers: tuple[int, ...], history: History
) -> NotesItem:
    if numbers == action.numbers:
        return action
    copies = [history.actions[number] for number in numbers]
    owners = tuple(copy.owner for copy in copies if copy.owner)
    values = replace(action_values(copies), owners=owners)
    return replace(action, numbers=numbers, result=values)
