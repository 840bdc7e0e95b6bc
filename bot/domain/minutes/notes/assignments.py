"""Find the task in a paragraph that has only its owners beside or beneath it."""

import re
from calendar import month_name
from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from bot.domain.common.capitals import CAPITAL
from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.actions import ActionReader
from bot.domain.minutes.notes.models import MAX_ITEM_LENGTH, ProposedAction
from bot.domain.minutes.notes.participants.attendees import is_office
from bot.domain.minutes.notes.people import NameRecogniser, starts_with_verb
from bot.domain.minutes.notes.prose import (
    is_announcement,
    is_clear_decision,
    split_statements,
)
from bot.domain.minutes.notes.vocabulary import mentions

_OWNER = r"(?:[A-Z]{2,3}|Clerk|All)"
MARGIN = re.compile(rf"(?:^|(?<=\. )){_OWNER}(?:(?: ?[/,;&] ?| ){_OWNER}){{0,5}}$")
_TO_ACTION = re.compile(
    r"(?:^|(?<=[.,;\u2013-] )|(?<=\())([\w/& ]{2,40}) to action(?: this)?(?=[.)]|$)"
)
_NEW_WITH_OWNERS = re.compile(r"^New(?=: [^()]+ \([A-Z][^()]+\), )")
_SUBJECT_INITIAL = re.compile(r"\b(?!Th[ie]|It )([A-Z])[a-z]+ (?:will|would|to|agreed)")
_DEADLINE = "by|before|until|till|deadline|due"
# A later month is as likely to be that of a past meeting.
_MONTHS_AHEAD = 6
_OWNER_AND_DATE = re.compile(
    rf"(?: [\u2013-]|^(?!Next )\w+(?: \w+){{0,4}}:) (?:{CAPITAL}[\w /&]{{1,40}}|me), "
    r"(?:(?:\d|end of |mid-)[^,]{1,20}|(?:(?:this|next) week|tomorrow|[A-Z]\w+day)\.?)$"
)
_ONLY_DEADLINE = re.compile(
    r"(?:(?:Deadline|Due(?: date| by)?)(?: for (?:all|both|everyone))?(?: is|:)?|By"
    r"|(?:(?:First d|D)rafts?|Texts?|All|Both) by) (.+?)\.?"
)
_SHARED_DEADLINE = re.compile(r"(?P<which>Both|All) (?:by|until|before) (?P<day>.+)")
_DATE_IN_BRACKETS = re.compile(r"\(\d[^()]{1,20}\)\W*$")
_HEDGE = f"{vocabulary.HEDGE}|can|could|would|(?<!the )(?<!in )may(?= [a-z])|not"
_NO_TASK = "is|are|was|were|said|says|told|thinks"
_SUBORDINATE = re.compile(
    r" (?:if|whether|who|which|how|what|where|that(?= (?:did|do|ha[sv]))) "
)
_MAX_SENTENCES = 30
# "Jo offered to help" and "Jo will look into this" need the sentence before them.
_VAGUE = (
    r"(?:this|it|them|these|so|help|assist)(?=(?: \w+)?\W*$)|^this (?:to|will)|^to be"
)


def with_marker(
    text: str, previous: str, people: NameRecogniser, *, is_formal: bool
) -> str:
    """Rewrite "AB to action", or initials in the margin, as "Action: AB"."""
    margin = MARGIN.search(text) if is_formal else None
    if margin and (owners := owners_in(margin[0], people)):
        paragraph = text[: margin.start()]
        # Beside a report, the initials are those of the speaker.
        is_known = any(people.is_known(o) or is_office(o) for o in owners)
        if is_known and _has_task(paragraph or previous):
            return f"{paragraph}Action: {margin[0]}"
    text = _NEW_WITH_OWNERS.sub("Action", text)
    return _TO_ACTION.sub(
        lambda match: f"Action: {match[1]}" if people.names(match[1]) else match[0],
        text,
    )


def owners_in(text: str, people: NameRecogniser) -> tuple[str, ...]:
    """Return the owners if a text is only names, initials or an office."""
    if MARGIN.fullmatch(text):
        return people.names(",".join(re.findall(_OWNER, text)), is_certain=True)
    return people.names(text, is_certain=is_office(text) and not starts_with_verb(text))


def assigned_actions(
    paragraph: str, owners: tuple[str, ...], reader: ActionReader
) -> list[ProposedAction]:
    """Return an action for each owner who has a sentence, or else one for them all."""
    sentences = split_statements(paragraph)[-_MAX_SENTENCES:]
    tasks = [at for at, sentence in enumerate(sentences) if _has_task(sentence)]
    shares: dict[tuple[int, ...], tuple[str, ...]] = {}
    for owner in owners:
        own = tuple(at for at in tasks if _names(sentences[at], owner))
        shares[own] = (*shares.get(own, ()), owner)
    if not all(shares) or not shares:
        shares = {tuple(tasks or [len(sentences) - 1]): owners}
    actions = []
    for share, names in shares.items():
        chosen = [sentences[at] for at in share]
        if share[0] and mentions(_VAGUE, chosen[0]):
            chosen.insert(0, sentences[share[0] - 1])
        action = reader.read(" ".join(chosen))
        actions.append(replace(action, owners=names or action.owners))
    return actions


def gives_task(paragraph: str, margin: str) -> bool:
    """Whether a sentence has both a task and one of the initials in the margin."""
    owners = set(re.findall(_OWNER, margin))
    return any(
        owners.intersection(re.findall(_OWNER, sentence)) and _has_task(sentence)
        for sentence in split_statements(paragraph[:MAX_ITEM_LENGTH])
    )


def has_owner_and_deadline(sentence: str, reader: ActionReader) -> bool:
    """Whether a sentence gives a member a deadline, as in "Jo books it by 3 May"."""
    by_meeting = _by_coming_meeting(reader.held_on)
    deadline = f"{_DEADLINE}|{by_meeting}"
    has_date = (
        mentions(deadline, sentence)
        or _DATE_IN_BRACKETS.search(sentence)
        or ends_with_owner_and_date(sentence)
    )
    if not (reader.people.has_group and has_date) or is_clear_decision(sentence):
        return False
    main = _main_clause(sentence)
    if is_announcement(main) or mentions(_NO_TASK, main):
        return False
    action = reader.read(sentence)
    is_ahead = reader.is_ahead(action)
    is_ahead |= mentions(by_meeting, sentence) and starts_with_verb(action.text)
    return is_ahead and any(map(reader.people.are_members, action.owners))


def _by_coming_meeting(held_on: date) -> str:
    """Return the pattern of "by the next meeting" and "before the March meeting"."""
    months = (month_name[(held_on.month + n) % 12 + 1] for n in range(_MONTHS_AHEAD))
    which = "|".join(["next", *months]).lower()
    return f"(?:{_DEADLINE}|for) (?:the |our )?(?:{which}) (?:meeting|call|time)"


def with_next_deadline(sentence: str, following: str, reader: ActionReader) -> str:
    """Append the next sentence to a task, if it is only "Deadline: 3 May"."""
    deadline = _ONLY_DEADLINE.fullmatch(following)
    if deadline and reader.due(deadline[1]):
        return f"{sentence.removesuffix('.')} by {deadline[1]}"
    return sentence


def with_shared_deadline(
    tasks: Sequence[ProposedAction], sentence: str, reader: ActionReader
) -> list[ProposedAction] | None:
    """Give a paragraph's tasks the date of "Both by 3 May"; None for other words."""
    shared = _SHARED_DEADLINE.fullmatch(sentence.removesuffix("."))
    due = reader.due(shared["day"]) if shared else None
    if not (shared and due and tasks):
        return None
    # After "Anna and Piet will send a photo", "both" are the people.
    count = 1 if tasks[-1].owners[1:] else 2
    start = -count if shared["which"] == "Both" else 0
    dated = (replace(each, due=each.due or due) for each in tasks[start:])
    return [*tasks[:start], *dated]


def ends_with_owner_and_date(text: str) -> bool:
    """Whether a line is like "Flyer for the fair - Jo, 3 May"."""
    return bool(_OWNER_AND_DATE.search(text))


def is_hedged(sentence: str) -> bool:
    """Whether a sentence such as "Jo could book it" stops short of a commitment."""
    return mentions(_HEDGE, _main_clause(sentence))


def _main_clause(sentence: str) -> str:
    return _SUBORDINATE.split(sentence)[0]


def _has_task(text: str) -> bool:
    is_instruction = re.search(r"\b[A-Z]\w+ to (?!the |an? )[a-z]", text)
    return bool(is_instruction) or mentions(vocabulary.UNDERTAKING, text)


def _names(sentence: str, owner: str) -> bool:
    """Whether a sentence names an owner; "AB" may be "Anna Berg" or "Anna will"."""
    words = re.findall(r"\w+", sentence[:MAX_ITEM_LENGTH])
    letters = "".join(word[0] for word in words)
    is_subject = owner.isupper() and owner[0] in _SUBJECT_INITIAL.findall(sentence)
    return is_subject or owner.rsplit(maxsplit=1)[-1] in words or owner in letters
