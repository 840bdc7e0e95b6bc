"""Reads one action: its owners, its due date, and whether it is done."""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from datetime import date

from bot.domain import dates
from bot.domain.notes import vocabulary as words
from bot.domain.notes.models import MAX_ITEM_LENGTH, ProposedAction
from bot.domain.notes.vocabulary import fold, pattern
from bot.domain.owners import MAX_NAME, OwnerIndex, means_everyone, split_owners

_EDGES = " ,;:|-\u2013\u2014→>="
_NUMBER = re.compile(r"[(\[]?\bA-0*(\d{1,6})\b[)\]]?")
_SLASHED = re.compile(r"(?<![\d/])(\d\d?)/(0?[1-9]|1[0-2])(?:/(\d{4}|\d\d))?(?![\d/])")
_BRACKETED = re.compile(r"[(\[]([^()\[\]]{1,150})[)\]]")
_ASIDE = re.compile(r" ?\([^()]*\)")
_TAIL = re.compile(r"[(\[]([^()\[\]]{1,150})[)\]]\.?$")
_DASH = re.compile(r" (?:[-\u2013\u2014|→]|[-=]>|--) |[.:,] (?=@)| (?=@\S+$)")
_FIELD = rf"(?:^|[(\[,;.|-] ?| )(?:({words.OWNER})|({words.DUE})|{words.STATUS}) ?: ?"
_STATUS = (
    rf"^[(\[]?({words.DONE}|{words.OPEN})(?:[)\]]:?|:| -) "
    rf"|(?:[(\[]|[:.,] | [-→>=]+ )({words.DONE}|{words.OPEN})(?:[)\].!]*$|[)\],.;:] | -| \(| on )"
)
_AFTER_OWNER = rf" ?:(?!//) ?| -+ |,? ({words.WILL}):? | (?={words.WILL_IN_SENTENCE} )"
_MOST_NAME_WORDS = 4


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionReader:
    """Reads the actions of one meeting.

    ``group`` and the words in the ``attendees``' names help to tell a name from any
    other word.
    """

    held_on: date
    group: OwnerIndex | None = None
    attendees: frozenset[str] = field(default_factory=frozenset)

    def read(self, text: str, owners: Iterable[str] = ()) -> ProposedAction:
        """Read an item whose marker is removed; ``owners`` are those the marker names."""
        text, action = (
            text[:MAX_ITEM_LENGTH],
            ProposedAction(text="", owners=(*owners,)),
        )
        if number := _NUMBER.search(text):
            action = replace(action, number=int(number[1]))
            if not number.start() or number[0][0] in "([":
                text = text[: number.start()] + text[number.end() :]
        text, is_done = without_status(text.strip(_EDGES))
        action = self._with_fields(replace(action, text=text, is_done=is_done))
        if not action.owners:
            named, text = self.leading_owners(action.text)
            action = replace(action, text=text, owners=named)
        action = self._with_tail(self._with_tail(action))
        if action.due is None:
            action = self._with_due(action)
        return replace(action, text=as_sentence(action.text))

    def names(self, written: str, *, is_certain: bool = False) -> tuple[str, ...]:
        """Return the owners in a text that holds nothing else, or none.

        ``is_certain``: a label or a column says that these are owners.
        """
        written = written.strip(_EDGES + ".[]")
        if len(written) > MAX_NAME or pattern(words.NOTHING).fullmatch(fold(written)):
            return ()
        if self.group and self.group.resolve(written).is_known:
            return (written,)
        owners = split_owners(written)
        return owners if is_certain or all(map(self._is_name, owners)) else ()

    def leading_owners(self, text: str) -> tuple[tuple[str, ...], str]:
        """Split "Anna to send it", "Anna: send it" or "[Anna] Send it"."""
        if (match := _BRACKETED.match(text)) and (owners := self.names(match[1])):
            return owners, _task(text[match.end() :])
        for cut in pattern(_AFTER_OWNER).finditer(fold(text[:MAX_NAME])):
            head, rest = text[: cut.start()], text[cut.end() :]
            is_handle = cut[1] and head.isalnum() and fold(head) not in words.NOT_NAMES
            owners = self.names(head, is_certain=bool(is_handle))
            if owners and rest and not self._is_topic(head, cut[0], rest):
                return owners, _task(rest) if cut[0].strip() else text
        return self._subject(text)

    def due(self, written: str) -> date | None:
        """Return the day that a cell or a labelled field means."""
        written = _day_first(written[:MAX_NAME])
        now = dates.Now(day=self.held_on)
        reading = dates.read(written, now) or dates.read(f"by {written}", now)
        return _day(reading)

    def is_known(self, name: str) -> bool:
        """Whether the name is that of an attendee or of somebody in the group."""
        parts = fold(name).removeprefix("@").split()
        return (
            means_everyone(name)
            or (bool(parts) and parts[0] in self.attendees)
            or bool(self.group and self.group.resolve(name).is_known)
        )

    def _is_name(self, written: str) -> bool:
        parts = _ASIDE.sub("", written).split()
        if parts[1:] and fold(parts[0]) in {
            "the",
            "le",
            "la",
            "die",
            "der",
            "de",
            "el",
        }:
            parts = parts[1:]
        if means_everyone(written):
            return True
        if not 0 < len(parts) <= _MOST_NAME_WORDS or fold(parts[0]) in words.NOT_NAMES:
            return self.is_known(written) and len(parts) == 1
        if len(parts) == 1 and (parts[0][0] == "@" or self.is_known(written)):
            return True
        is_last_fine = not parts[-1].islower() or parts[-1] in words.TEAMS
        return (
            is_last_fine
            and all(
                (part.lstrip("@")[:1].isupper() or part[0] == "@")
                or part in words.NAME_PARTICLES | words.TEAMS
                for part in parts
            )
            and not any(sign in written for sign in ':?!"=')
            and self.due(written) is None
        )

    def _is_topic(self, head: str, separator: str, rest: str) -> bool:
        """Whether the words before a colon are a title, as in "Budget: ask (Anna)"."""
        if separator.strip() not in {":", "-"} or self.is_known(head):
            return False
        tail = _TAIL.search(rest)
        if tail and (owners := self.names(tail[1])):
            return not all(owner.isupper() for owner in owners)
        return False

    def _subject(self, text: str) -> tuple[tuple[str, ...], str]:
        """Find the owners of "@anna send it" and "Anna schickt die Folien"."""
        parts = text[:MAX_NAME].split(" ")
        for count in range(min(len(parts) - 1, 2 * _MOST_NAME_WORDS), 0, -1):
            head, verb = " ".join(parts[:count]), parts[count]
            owners = self.names(head) if verb.islower() or head[0] == "@" else ()
            if owners and all(owner[0] == "@" for owner in owners):
                return owners, _task(text[len(head) :])
            if owners and all(map(self.is_known, owners)):
                return owners, text
        return (), text

    def _with_fields(self, action: ProposedAction) -> ProposedAction:
        """Take labelled fields such as "Owner: Anna" and "Due: 3 March" from the text."""
        text = action.text
        labels = list(pattern(_FIELD).finditer(fold(text)))
        ends = [label.start() for label in labels[1:]] + [len(text)]
        for label, end in zip(labels, ends, strict=False):
            value = text[label.end() : end].strip(_EDGES + ".)]")
            if label[1]:
                action = self._with_details(action, value, is_certain=True) or action
            elif label[2]:
                action = replace(action, due=self.due(value))
                if action.due is None:
                    return action  # its words stay in the text
            else:
                action = replace(action, is_done=is_done(value))
        return replace(action, text=text[: labels[0].start()]) if labels else action

    def _with_tail(self, action: ProposedAction) -> ProposedAction:
        """Take "(Anna, 3 March)" or "- Anna" from the end of the text."""
        text = action.text
        if tail := _TAIL.search(text):
            start, details = tail.start(), tail[1]
        elif dashes := list(_DASH.finditer(text)):
            start, details = dashes[-1].start(), text[dashes[-1].end() :]
        else:
            return action
        shorter = replace(action, text=text[:start].rstrip(_EDGES))
        return (start and self._with_details(shorter, details)) or action

    def _with_details(
        self, action: ProposedAction, details: str, *, is_certain: bool = False
    ) -> ProposedAction | None:
        """Add the owners and the date in "Anna, 3 March"; None if it says more."""
        if due := self.due(details):
            return replace(action, due=due)
        dated = self._with_due(ProposedAction(text=details))
        owners = self.names(dated.text, is_certain=is_certain)
        if not owners or (action.owners and not is_certain):
            return None
        return replace(action, owners=owners, due=dated.due or action.due)

    def _with_due(self, action: ProposedAction) -> ProposedAction:
        text = _day_first(action.text)
        found = dates.find(text, dates.Now(day=self.held_on))
        if isinstance(found.reading, dates.Understood) and found.title:
            title = action.text if found.title == text else found.title
            return replace(action, text=title, due=found.reading.day)
        return replace(action, due=_day(found.reading)) if found.is_sure else action


def is_done(status: str) -> bool:
    """Whether a status such as "Done on Monday" says that an action is complete."""
    return bool(pattern(rf"{words.DONE}\b|[✓✔✅☑]").match(fold(status)))


def without_status(text: str) -> tuple[str, bool]:
    """Return the text without a status such as "- done", and whether it is done."""
    if text.endswith(("✓", "✔", "✅", " DONE")):
        return text.rstrip("✓✔✅").removesuffix(" DONE"), True
    match = pattern(_STATUS).search(fold(text))
    if match is None:
        return text, False
    rest = text[match.end() :] if match[1] else text[: match.start()]
    return rest, is_done(match[1] or match[2])


def as_sentence(text: str) -> str:
    """Return the text without stray signs around it, starting with a capital."""
    text = text[:MAX_ITEM_LENGTH].strip(_EDGES).removesuffix(".")
    first = text.partition(" ")[0]
    return text[0].upper() + text[1:] if first.isalpha() and first.islower() else text


def _task(text: str) -> str:
    text = text.strip(_EDGES)
    will = pattern(rf"{words.WILL} ").match(fold(text))
    return text[will.end() :] if will else text


def _day_first(text: str) -> str:
    """Write 03/04 as 03.04., which is how the group's countries read it."""
    return _SLASHED.sub(lambda match: f"{match[1]}.{match[2]}.{match[3] or ''}", text)


def _day(reading: dates.Reading | None) -> date | None:
    """Return the day of a reading; of several, as in "by March", the last."""
    if isinstance(reading, dates.Ambiguous):
        return reading.days[-1]
    return reading.day if isinstance(reading, dates.Understood | dates.Past) else None
