"""Distinguish names from other words and find the owners of an action."""

import re
from collections.abc import Iterable

from bot.domain.common.capitals import CAPITAL
from bot.domain.common.dates import mask_quotations
from bot.domain.common.folding import fold_aligned
from bot.domain.common.personal_data.person_names import MAX_NAME, initials, name_words
from bot.domain.group.owners import (
    OwnerIndex,
    means_everyone,
    split_owners,
)
from bot.domain.minutes.notes import signals, vocabulary
from bot.domain.minutes.notes.models import Attendee
from bot.domain.minutes.notes.vocabulary import mentions, pattern

EDGES = " ,;:|-\u2013\u2014→>="
# A sign directly before a number is part of it: "-5%", ">50", ">=3".
_LEADING_EDGES = re.compile(rf"(?:(?![-\u2013>=]=?[€$£]?\d)[{re.escape(EDGES)}])*")
_BRACKETED = re.compile(r"[(\[]([^()\[\]]{1,150})[)\]]")
TAIL = re.compile(rf"{_BRACKETED.pattern}\.?$")
_PARENTHESES = re.compile(r" ?\([^()]*\)")
_AFTER_OWNER = (
    rf"(?P<label> ?:(?!//) ?| (?:-+|[-=]>|→) )|,? (?P<will>{vocabulary.WILL}):? "
    rf"| (?={vocabulary.WILL_IN_SENTENCE} )"
)
_WITHIN = re.compile(
    r"\(([^()]{1,60})\) ?:|(?:\(|[,.;:>-] )([^(),.;:-]{1,40}?)"
    r" (?:will|to|va|vont|wird|werden|zal|zullen|gaat|gaan) "
)
_FIRST_PERSON = re.compile(
    r"I(?: will| shall| (?:need|have|am going|promised) to|['\u2019]ll"
    r"| (?:said|promised)(?: that)? I(?:['\u2019]d| would| will)"
    r"|(?= (?P<present>(?!have )\w+) .*\b(?:by|before|until) (?!I |we ))) "
)
_AND_I = re.compile(r"(?:(?<= and )|(?<=[,;.] ))I(?: will|['\u2019]ll)(?= )")
_ME = re.compile(r"(?<=[a-z] )me(?![\w-])")
_MYSELF = re.compile(r"(?:^|(?<=, )|(?<= and ))(?:[Mm]e|[Mm]yself)(?=$|, | and )")
_EMPLOYER = re.compile(r" from (?:the )?[\w-]+(?: [\w-]+){,2}$")
_WITH_HELPER = re.compile(r"([^()]+?),? \(?(?:(?:together )?with|\+) ([^()]+)\)?")
_FIELD_END = re.compile(rf", (?!{CAPITAL})| [-\u2013(]| by | \d| (?i:asap)")
SHORT_LABEL = re.compile(rf"(\w+(?: \w+){{0,2}})(?::| [-\u2013\u2014](?= {CAPITAL})) ")
_THIRD_PERSON = re.compile(r"(?<=[^aeiou])ies$|(?:(?<=[cs]h)|(?<=ss)|(?<=[ox]))es$|s$")
_NEVER_NOUNS = "(?:ask|bring|come|get|give|make|put|send|take|tell|write)s"
# Only what follows tells the verb in "and notes the result" from a plural noun.
_AFTER_VERB = r"the|an?|it|them|us|hi[ms]|her|their|our|every\w+|back|out|if|whether"
_LATER_VERB = re.compile(
    rf"(?:(?<=, )|(?<= and )|(?<= then ))(?:{_NEVER_NOUNS}\b"
    rf"|[a-z]+s(?= (?:{_AFTER_VERB})\b(?! (?:next )?(?:day|week|month))))"
)
_LATER_WILL = re.compile(r"(?<= and )will (?=(?:also |then )?(\w+))")
# After one of these, a verb may have another subject.
_OTHER_SUBJECT = re.compile(r"\b(?:who|what|which)\b")
_MAX_NAME_WORDS = 5
_WORD = re.compile(r"[\w-]+")
_AUTHOR = frozenset({"i", "me", "my", "myself"})
_EVERYONE = frozenset({"all", "everyone", "everybody", "each"})


class NameRecogniser:
    """Recognises names in one text, using its attendees and the group's members."""

    def __init__(
        self,
        text: str,
        attendees: Iterable[Attendee],
        group: OwnerIndex | None,
        author: str = "",
    ) -> None:
        self._group = group
        self.author = author
        self._known: dict[str, bool] = {}
        self._names: set[str] = set()
        self._first_names: set[str] = set()
        for attendee in attendees:
            parts = name_words(attendee.name) or [attendee.name]
            self._first_names.add(parts[0])
            self._names |= {parts[0], parts[-1], " ".join(parts)}
            self._names.add(" ".join(name_words(attendee.organisation)))
            self._names |= {letters.upper() for letters in initials(attendee.name)}
        self._lower_case = {
            word for word in text.split() if word.islower()
        } - vocabulary.TEAMS
        self._capitalised = set(re.findall(r"(?<=[a-z,] )[A-Z]\w+", text))

    @property
    def has_attendees(self) -> bool:
        """Whether the text lists who attended."""
        return bool(self._names)

    @property
    def has_group(self) -> bool:
        """Whether the group's members are known."""
        return self._group is not None

    def with_author(self, text: str) -> str:
        """Replace the "I" of "I will ..." by the author's name, if that is known."""
        text = self.with_later_author(text)
        first_person = _FIRST_PERSON.match(text)
        if not (first_person and self.author):
            return text
        task = text[first_person.end() :]
        is_task = not first_person["present"] or starts_with_verb(task)
        return f"{self.author} will {task}" if is_task else text

    def with_later_author(self, text: str) -> str:
        """Replace the "I" of a later clause, as in "Jo will ask. I will write"."""
        if not self.author:
            return text
        return _AND_I.sub(lambda _: f"{self.author} will", text)

    def with_own_name(self, owners: str) -> str:
        """Replace "me" in a list of owners by the author's name, if that is known."""
        return _MYSELF.sub(lambda _: self.author, owners) if self.author else owners

    def without_me(self, task: str) -> str:
        """Replace the "me" of "send me the list" by the author's name, if known."""
        me = _ME.search(mask_quotations(task))
        if not (me and self.author and starts_with_verb(task)):
            return task
        return f"{task[: me.start()]}{self.author}{task[me.end() :]}"

    def first_name(self, initial: str) -> str:
        """Return the only attendee's first name that begins with a letter, if any."""
        names = [name for name in self._first_names if name[:1] == initial.lower()]
        return "" if names[1:] else "".join(names).title()

    def is_known(self, name: str) -> bool:
        """Whether a name matches an attendee or someone in the group."""
        if name not in self._known:
            self._known[name] = (
                means_everyone(name)
                or self._is_attendee(name)
                or self._is_in_group(name)
            )
        return self._known[name]

    def _is_attendee(self, name: str) -> bool:
        """Whether a name is the author's or one of those listed in the notes."""
        if name and name == self.author:
            return True
        parts = name_words(name)
        if not parts:
            return False
        if name in self._names or " ".join(parts) in self._names:
            return True
        is_short = not parts[2:]
        return is_short and parts[0] in self._names and name.istitle()

    def is_person(self, heading: str) -> bool:
        """Whether a heading consists of known names."""
        owners = self.names(heading)
        return bool(owners) and all(map(self.is_known, owners))

    def are_members(self, text: str) -> bool:
        """Whether a text names only the group's people or clusters, or all of them."""
        owners = self.names(text)
        return bool(owners) and all(
            means_everyone(name) or self._is_in_group(name) for name in owners
        )

    def names(self, text: str, *, is_certain: bool = False) -> tuple[str, ...]:
        """Return the owners if the text consists only of names, otherwise nothing.

        ``is_certain`` means that a label or column identifies the text as owners.
        """
        text = self.with_own_name(text.strip(EDGES + ".[]"))
        if len(text) > MAX_NAME or pattern(vocabulary.NOTHING).fullmatch(
            fold_aligned(text)
        ):
            return ()
        if helped := _WITH_HELPER.fullmatch(text):
            team = split_owners(f"{helped[1]}, {helped[2]}")
            if all(map(self.is_known, team)):
                return team
        parts = name_words(text)
        is_stacked = is_certain and self._first_names.issuperset(parts)
        if is_stacked and " ".join(parts) not in self._names:  # lines of a PDF's cell
            text = text.replace(" ", ",") if text.istitle() else text
        owners = split_owners(text)
        if owners[1:] and self._is_in_group(text):
            return (text,)  # "Health & Care Cluster"
        if owners[1:] and not is_certain and self._is_in_group(owners[0]):
            owners = tuple(_EMPLOYER.sub("", owner) for owner in owners)
        return owners if is_certain or all(map(self._is_name, owners)) else ()

    def named_in(self, sentence: str) -> tuple[str, ...]:
        """Return the members that a sentence names, including the author and "All"."""
        names = (self._member_called(word) for word in _WORD.findall(sentence))
        return tuple(dict.fromkeys(filter(None, names)))

    def _member_called(self, word: str) -> str:
        if word.lower() in _AUTHOR:
            return self.author
        if word.lower() in _EVERYONE:
            return "All"
        return word if word.istitle() and self.are_members(word) else ""

    def leading(self, text: str) -> tuple[tuple[str, ...], str]:
        """Split "Anna to send it", "Anna: send it" or "[Anna] Send it" in two."""
        if (match := _BRACKETED.match(text)) and (owners := self.names(match[1])):
            return owners, strip_modal_verb(text[match.end() :])
        # The name Will is not a verb.
        start = fold_aligned(text[:MAX_NAME].replace("Will", "Bill"))
        for cut in pattern(_AFTER_OWNER).finditer(start):
            head = text[: cut.start()]
            rest = text[cut.end() :]
            if cut["will"] and rest.startswith("be ") and not self.is_person(head):
                break  # "Survey to be sent out"
            is_handle = (
                head.isalnum()
                and fold_aligned(head) not in vocabulary.NOT_NAMES
                and not is_usual_topic(head)
                and starts_with_verb(rest)
                and (head.islower() or bool(cut["will"]))
            )
            owners = self.names(head, is_certain=is_handle)
            if owners and rest and not (cut["label"] and self._is_topic(head, rest)):
                return owners, strip_modal_verb(rest) if cut[0].strip() else text
        return self._subject(text)

    def within(self, text: str) -> tuple[str, ...]:
        """Return the known owner in "Budget (Anna): ..." or "... - Anna will ask"."""
        for match in _WITHIN.finditer(text):
            owners = self.names(match[1] or match[2])
            if owners and all(map(self.is_known, owners)):
                return owners
        entry = after_topic(text)
        owners, task = self._subject(entry)
        is_task = task != entry and not mentions(f"^{signals.NO_WORK}", task)
        return owners if is_task and all(map(self.is_known, owners)) else ()

    def _is_in_group(self, name: str) -> bool:
        match = self._group.resolve(name) if self._group else None
        # Any word may be part of a cluster's name: "care", "innovation".
        return bool(
            match and match.is_known and not (match.is_partial and name.islower())
        )

    def _are_initials(self, text: str) -> bool:
        """Whether capitals such as DO and AS are an attendee's or a member's."""
        if not text.isupper():
            return False
        owners = self._group.resolve(text).candidates if self._group else ()
        return text in self._names or any(owner.person for owner in owners)

    def _is_name(self, text: str) -> bool:
        if self._are_initials(text):
            return True
        parts = _PARENTHESES.sub("", text).split()
        if parts[1:] and fold_aligned(parts[0]) in vocabulary.ARTICLES:
            parts = parts[1:]
        is_phrase = not 0 < len(parts) <= _MAX_NAME_WORDS or re.search(r'[:?!"=]', text)
        if is_phrase or fold_aligned(parts[0]) in vocabulary.NOT_NAMES:
            return False
        if self.is_known(text):
            return True
        if parts[-1].rpartition("-")[2] in vocabulary.TEAMS or (
            parts[0] == "All" and text.endswith("s")
        ):
            return not vocabulary.FILLERS.intersection(parts[1:]) and parts[3:] == []
        if is_usual_topic(text) or (not parts[1:] and self._is_ordinary(parts[0])):
            return False
        return all(_is_name_part(part, last=parts[-1]) for part in parts)

    def _is_ordinary(self, word: str) -> bool:
        """Whether the text has this word in lower case too, and never as a name."""
        return (
            word.istitle()
            and word.lower() in self._lower_case
            and word not in self._capitalised
        )

    def _is_topic(self, head: str, rest: str) -> bool:
        """Whether the words before a colon are a title, as in "Budget: ask (Anna)"."""
        if self.is_person(head):
            return False
        if self.is_person(_FIELD_END.split(rest)[0]):  # "Flyer - Anna - 3 March"
            return True
        if (bracket := TAIL.search(head)) and self.is_person(bracket[1]):
            return not self.is_known(head[: bracket.start()].strip())
        tail = TAIL.search(rest)
        owners = self.names(tail[1]) if tail else ()
        is_set_off = ". (" in rest  # as Teams writes it
        if any(is_set_off or self.is_known(o) or not o.isupper() for o in owners):
            return True
        will = pattern(rf" {vocabulary.WILL} ").search(rest[:MAX_NAME])
        return bool(will and self.names(rest[: will.start()]))

    def _subject(self, text: str) -> tuple[tuple[str, ...], str]:
        """Find the owners of "@anna send it" and "Anna schickt die Folien"."""
        parts = text[:MAX_NAME].split(" ")
        for count in range(min(len(parts) - 1, 2 * _MAX_NAME_WORDS), 0, -1):
            head = " ".join(parts[:count])
            verb = parts[count]
            is_mention = head.startswith("@")
            is_report = verb == "also" or verb.endswith("ed")  # "Anna mentioned"
            if is_report or not (
                verb.islower() or is_mention or starts_with_verb(verb)
            ):
                continue
            owners = self.names(head)
            rest = text[len(head) :]
            if owners and all(o[0] == "@" or self.is_known(o) for o in owners):
                task = _as_instruction(rest)
                is_task = is_mention or starts_with_verb(task)
                return owners, strip_modal_verb(task) if is_task else text
            is_team = re.split("[ -]", head)[-1] in vocabulary.TEAMS
            is_likely = is_team or (
                head.istitle() and not self._names and not head.endswith("ing")
            )
            if owners and verb in vocabulary.VERBS and is_likely:
                return owners, strip_modal_verb(rest)
        return (), text


def _as_instruction(task: str) -> str:
    """Turn "books the hotel" into "book the hotel", unless another verb may follow."""
    verb, _, rest = task.strip().partition(" ")
    stem = without_third_person(verb)
    rest = with_later_verbs_as_instructions(rest)
    is_simple = not re.search(r"^that |^\w+ to |(?:,| and| then) \w+s\b", rest)
    return f"{stem} {rest}" if is_simple and stem in vocabulary.VERBS else task


def with_later_verbs_as_instructions(task: str) -> str:
    """Reword a task's "and sends it" or "and will send it" as "and send it"."""

    def base_form(verb: re.Match[str]) -> str:
        base = without_third_person(verb[0])
        return base if base in vocabulary.VERBS else verb[0]

    def without_will(will: re.Match[str]) -> str:
        return "" if starts_with_verb(will[1]) else will[0]

    own = _OTHER_SUBJECT.split(task, maxsplit=1)[0]
    reworded = _LATER_WILL.sub(without_will, _LATER_VERB.sub(base_form, own))
    return reworded + task.removeprefix(own)


def without_third_person(verb: str) -> str:
    """Return the "try" of "tries"; a verb without such an ending stays as it is."""
    return _THIRD_PERSON.sub(lambda ending: "y" if ending[0] == "ies" else "", verb)


def _is_name_part(part: str, *, last: str) -> bool:
    """Whether a word can be part of a name whose final word is ``last``."""
    if part.startswith("@"):
        return True
    if part[0].isupper() and part.lower() not in vocabulary.VERBS:
        return True
    return part in vocabulary.NAME_PARTICLES and part != last


def is_usual_topic(label: str) -> bool:
    """Whether a label is like "Logo" or "June workshop", and so is no one's name."""
    return re.split("[ -]", label)[-1].lower() in vocabulary.TOPICS


def after_topic(text: str) -> str:
    """Return the "print it" of "Flyer: print it", or "" if there is no such label."""
    label = SHORT_LABEL.match(text)
    return text[label.end() :] if label else ""


def strip_edges(text: str) -> str:
    """Strip separators from both ends, but keep the sign of a number."""
    return _LEADING_EDGES.sub("", text, count=1).rstrip(EDGES)


def starts_with_verb(text: str) -> bool:
    """Whether a text starts like an instruction in English."""
    return fold_aligned(text[:MAX_NAME]).strip().partition(" ")[0] in vocabulary.VERBS


def strip_modal_verb(text: str) -> str:
    """Return what follows an owner, without a leading "to" or "will"."""
    text = strip_edges(text)
    will = pattern(rf"{vocabulary.WILL}:? ").match(fold_aligned(text))
    return text[will.end() :] if will else text
