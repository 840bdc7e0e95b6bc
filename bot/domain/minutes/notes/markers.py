"""Find items marked by "ACTION:", "(Action Anna)", "Decision:" and similar."""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from itertools import islice

from bot.domain.common.folding import fold_aligned
from bot.domain.minutes.notes import vocabulary, vote_words
from bot.domain.minutes.notes.actions import ActionReader, as_sentence
from bot.domain.minutes.notes.assignments import assigned_actions, owners_in
from bot.domain.minutes.notes.models import (
    MAX_ITEM_LENGTH,
    MAX_ITEMS,
    ProposedAction,
    ProposedDecision,
)
from bot.domain.minutes.notes.motions import is_put_off, result_of
from bot.domain.minutes.notes.participants.attendees import is_office
from bot.domain.minutes.notes.people import starts_with_verb
from bot.domain.minutes.notes.prose import (
    reports_progress,
    reports_work,
    split_statements,
)
from bot.domain.minutes.notes.vocabulary import pattern

_MARKER = (
    r"(?<![\w/-])(?P<open>[(\[<#@])?(?:new |also (?=\w+:))?(?P<word>"
    rf"(?P<decision>{vocabulary.DECISION})|{vocabulary.ACTION}|(?P<weak>{vocabulary.WEAK_ACTION})"
    rf"|(?P<short>{vocabulary.ABBREVIATED_ACTION}))"
    r"(?P<number> ?(?:#|[ad]-?|-)?\d[\d./-]{0,12})?(?![\w'])"
)
_COLON = re.compile(r"(?:[)\]>]| by)? ?(?::|[-=]+>|-+ |→)|(?P<bracket>[)\]>])")
_OWNER_AFTER_MARKER = re.compile(
    r" ?[(\[]([^()\[\]]{1,80})[)\]] ?:?"
    r"| (?:for |on |pour |voor |für |para )?([^:]{1,60}):"
)
_BEFORE_OWNER = re.compile(r"^ (?:by|for) ")
_ANNOUNCES_DRAFT = r"following (?:draft|proposed) resolution(?=:$)"
_CLOSING = {"(": ")", "[": "]"}


@dataclass(frozen=True, slots=True)
class _Marker:
    """A marker's match, the offset of its item and the owners that it names."""

    match: re.Match[str]
    item_start: int
    owners: tuple[str, ...] = ()


def marked_items(
    text: str, previous: str, reader: ActionReader
) -> Iterator[ProposedAction | ProposedDecision]:
    """Yield the marked items of a line; ``previous`` is the line before it."""
    markers = _markers(text, reader)
    ends = [marker.match.start() for marker in markers[1:]] + [len(text)]
    begin = 0
    if markers and any(not m.match["decision"] for m in _markers(previous, reader)):
        previous = ""  # its task has been taken
    for marker, end in zip(markers, ends, strict=False):
        before = text[begin : marker.match.start()].strip()
        body = text[marker.item_start : end].strip()
        begin = marker.item_start
        closing = _CLOSING.get(marker.match["open"])
        if closing and closing not in text[marker.match.end() : marker.item_start]:
            # "(Action: Anna) More text" ends at the bracket, "[Action Anna] Do" not.
            inside, _, after = body.partition(closing)
            is_prefix = not before and reader.people.names(inside)
            body = f"{inside}: {after.lstrip(' :-')}" if is_prefix and after else inside
        sentence = split_statements(before or previous)[-1]
        if marker.match["decision"]:
            decision = _decision(body, before, marker, text)
            is_draft = vocabulary.mentions(_ANNOUNCES_DRAFT, previous)
            yield replace(decision, selected=False) if is_draft else decision
        elif (owners := _bare_owners(body, marker, reader)) or not body:
            due = reader.due(body.partition(" by ")[2])
            owners = owners or marker.owners
            for action in assigned_actions(before or previous, owners, reader):
                yield replace(action, due=due or action.due)
        else:
            actions = reader.read_all(body, marker.owners)
            yield from (
                actions if actions[1:] else [_action(body, sentence, marker, reader)]
            )


def before_markers(text: str, reader: ActionReader) -> str:
    """Return the text up to its first marker."""
    markers = _markers(text, reader)
    return text[: markers[0].match.start()].strip() if markers else text


def split_after_markers(
    text: str, reader: ActionReader, is_other: Callable[[str], bool]
) -> tuple[str, str]:
    """Split a marked text at the first other sentence after its last marker."""
    start = _markers(text, reader)[-1].item_start
    sentences = split_statements(text[start:])
    for at, sentence in enumerate(sentences[:MAX_ITEMS]):
        if at and is_other(sentence[:MAX_ITEM_LENGTH]):
            return text[:start] + " ".join(sentences[:at]), " ".join(sentences[at:])
    return text, ""


def _markers(text: str, reader: ActionReader) -> list[_Marker]:
    matches = islice(pattern(_MARKER).finditer(fold_aligned(text)), 5 * MAX_ITEMS)
    return [marker for match in matches if (marker := _marker(text, match, reader))]


def _decision(body: str, before: str, marker: _Marker, text: str) -> ProposedDecision:
    """Read a decision; in "The fee was AGREED as proposed" it is the whole sentence."""
    lead = split_statements(before)[-1]
    word = text[marker.match.start() : marker.item_start].strip()
    is_verb = word.isalpha() and lead[-1:].isalpha() and body[:1].islower()
    is_result = vocabulary.mentions(
        r"\w.* all$", lead
    )  # "A new sign - ALL AGREED - £50"
    if (is_verb or is_result) and not vocabulary.mentions(vote_words.CLAUSE, body):
        body = f"{lead} {word} {body}"
    if marker.match["open"] and not body.strip(". "):  # "No fee (agreed)."
        body = lead
    is_deferred = vocabulary.mentions("resolved", word) and is_put_off(body)
    is_draft = vocabulary.mentions("^(?:proposed|draft)$|not$", lead)
    if not _is_subjunctive(body):
        body = body.removeprefix("that ")
    # "AGREED" says something by itself, and "Decision:" does not.
    is_label = word.endswith(":") and result_of(word, has_motion=True) is None
    return ProposedDecision(
        text=as_sentence(body or ("" if is_label else word)),
        selected=not (is_draft or is_deferred),
    )


def _is_subjunctive(clause: str) -> bool:
    """Whether a clause makes no sense without its "that": "that the fee be paid"."""
    before, verb, _ = clause.partition(" be ")
    modal = "to$|will|would|shall|should|must|can|could|may"
    return bool(verb) and not vocabulary.mentions(modal, before)


def _bare_owners(body: str, marker: _Marker, reader: ActionReader) -> tuple[str, ...]:
    """Return the owners after a marker that has no task of its own: "Action: Anna"."""
    if marker.owners:
        return ()
    first = split_statements(body)[0]
    if marker.match.start() and (reader.people.is_person(first) or is_office(first)):
        body = first  # "... Action: Anna. The next sentence"
    names, _, day = body.rstrip(".").removesuffix(" to action").partition(" by ")
    return () if day and not reader.due(day) else owners_in(names, reader.people)


def _action(
    body: str, before: str, marker: _Marker, reader: ActionReader
) -> ProposedAction:
    action = reader.read(body, marker.owners)
    if number := re.fullmatch(r" a-(\d+)", marker.match["number"] or ""):
        action = replace(action, number=int(number[1][:6]))
    if not action.owners and before.endswith((":", "-", "]")):  # "Anna: TODO: ask"
        return replace(action, owners=reader.people.names(before))
    if marker.match["word"].startswith(("next", "follow", "task")):  # may be a remark
        return replace(action, selected=bool(action.owners) or starts_with_verb(body))
    return action


def _marker(text: str, match: re.Match[str], reader: ActionReader) -> _Marker | None:
    """Return a marker; None if it is just a word, as in "call to action: join us"."""
    start, end = match.span()
    word = text[slice(*match.span("word"))]
    rest = text[end : end + MAX_ITEM_LENGTH]
    before = text[max(0, start - 3) : start].rstrip()
    starts_clause = bool(match["open"]) or not before[-1:].isalnum()
    stands_out = starts_clause or word.isupper()
    colon = _COLON.match(fold_aligned(rest))
    label, has_colon, _ = rest.partition(":")
    name = _BEFORE_OWNER.sub("", label)
    if match["weak"] and not start and has_colon and reader.people.is_person(name):
        return _Marker(match, end + len(label) + 1, reader.people.names(name))
    if _is_ordinary_word(match, word, colon, starts_clause=starts_clause) or _is_review(
        word, rest, reader
    ):
        return None
    if colon:
        is_ambiguous = bool(match["short"] or (match["weak"] and match["number"]))
        is_marked = (stands_out and not is_ambiguous) or _is_task(
            rest[colon.end() :].strip(), reader, is_ambiguous=is_ambiguous
        )
        return _Marker(match, end + colon.end()) if is_marked else None
    owner_match = None if match["decision"] else _OWNER_AFTER_MARKER.match(rest)
    name = (owner_match[1] or owner_match[2]) if owner_match else ""
    is_handle = starts_clause and name.isalpha() and name not in vocabulary.NOT_NAMES
    if owner_match and (owners := reader.people.names(name, is_certain=is_handle)):
        is_clear = owner_match[1] or (stands_out and not match["short"])
        if is_clear or reader.people.is_person(name):
            return _Marker(match, end + owner_match.end(), owners)
    if match["decision"] and match["number"] and not rest[1:3].istitle():
        end = match.end("word")  # "AGREED 500 EUR for travel" is not decision 500
        rest = text[end : end + MAX_ITEM_LENGTH]
    if starts_clause or word.isupper():
        end += len(" on") if rest.startswith(" on ") else 1
        body = text[end : end + MAX_ITEM_LENGTH].strip()
        if rest.startswith((" ", ". ", ", that", ", That")) and _marks_without_colon(
            match, word, body, reader
        ):
            return _Marker(match, end)
    return None


def _is_review(word: str, rest: str, reader: ActionReader) -> bool:
    """Whether a marker is "Follow-up:" before a report on earlier work."""
    if not word.lower().startswith("follow"):
        return False
    first = split_statements(rest.lstrip(": "))[0]
    return reports_progress(first) or reports_work(first, reader.people)


def _is_ordinary_word(
    match: re.Match[str], word: str, colon: re.Match[str] | None, *, starts_clause: bool
) -> bool:
    """Whether the case, position or punctuation of a word rules it out as a marker."""
    closes_bracket = colon and colon["bracket"]
    if closes_bracket and not match["open"]:
        return True
    if match["short"] and not (word.isupper() and starts_clause):
        return True
    is_label = colon and starts_clause and not closes_bracket
    if match["weak"] and not is_label:
        return True
    if starts_clause or word.isupper():
        return False
    return bool(match["decision"]) or not word[0].isupper()


def _marks_without_colon(
    match: re.Match[str], word: str, body: str, reader: ActionReader
) -> bool:
    """Whether a word marks an item without a colon: "RESOLVED that", "Action Anna"."""
    is_capitals = word.isupper() and not body[:40].isupper()
    if match["decision"]:
        is_opening = not match.start() and word.istitle() and word.endswith("ed")
        return is_capitals or (is_opening and body.startswith(("that ", "to ")))
    name = re.split(r"[)\]]", body)[0]
    if match["short"] or word.endswith("s"):
        is_task = match["short"] and not match.start() and _is_assigned(body, reader)
        return bool(is_task or (match["open"] and reader.people.is_person(name)))
    if is_capitals and (body[:1].isupper() or starts_with_verb(body)):
        return True
    if reader.people.is_person(name) or (word.istitle() and is_office(name)):
        return True
    if not word[0].isupper():
        return False
    is_bracketed_name = match["open"] and reader.people.names(name)
    return bool(is_bracketed_name or reader.read(body).owners)


def _is_assigned(text: str, reader: ActionReader) -> bool:
    """Whether a text is a known name and an instruction: "Anna - draft it"."""
    owners, task = reader.people.leading(text)
    return bool(owners) and reader.people.is_known(owners[0]) and starts_with_verb(task)


def _is_task(text: str, reader: ActionReader, *, is_ambiguous: bool) -> bool:
    """Whether the text after "AI:" or "Task 3:" is a task rather than a topic."""
    if (is_ambiguous and starts_with_verb(text)) or reader.people.is_person(text):
        return True
    owners, rest = reader.people.leading(text)
    return bool(owners) and (
        starts_with_verb(rest) or reader.people.is_known(owners[0])
    )
