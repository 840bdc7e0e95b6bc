"""Read the people in a list of names, without their titles and offices."""

import re
from collections.abc import Iterator

from bot.domain.common.folding import fold_aligned
from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.models import Attendee
from bot.domain.minutes.notes.vocabulary import mentions, pattern

MAX_ENTRY_LENGTH = 150
MAX_LIST_LENGTH = 5000
ADDRESS = re.compile(r"<?(?<![\w.+-])[\w.+-]++@[\w.-]+>?|https?://\S+")
ENTRY = re.compile(r"(?:\([^()]{0,150}\)|[^,])+")
_MAX_WORDS = 6
_OUTSIDE_BRACKETS = r"(?![^()]{0,150}\))"
_SEMICOLON = re.compile(rf"[;•●·]{_OUTSIDE_BRACKETS}")
_BEFORE_OFFICE = re.compile(rf"(?:,| [-\u2013\u2014]) {_OUTSIDE_BRACKETS}")
_DASH = re.compile(r" [-\u2013/] ")
_CONJUNCTION = r"(?:and|und|sowie|et|en|y|&|plus|\+)"
_AND = re.compile(rf"(?:^| ){_CONJUNCTION}(?: |$){_OUTSIDE_BRACKETS}")
_ORGANISATION = re.compile(
    r" ?[(\[]| [-\u2013\u2014|/] ?|[-\u2013\u2014] |, | ?: \(?| (?=@\S+(?:$| \())"
)
_TAG = re.compile(
    r" ?\((?:guest|external|unverified|host|organi[sz]er|gast|externe?|invit\w+|chair"
    r"|minutes|notes|s?he/\w+|they/\w+|\d+ \w+)\)",
    re.IGNORECASE,
)
_OFFICE = rf"(?:{vocabulary.OFFICE_PREFIX}[ .-]{{0,2}}){{0,4}}{vocabulary.OFFICE}\b"
# "M." and "D." are initials unless a whole name follows.
_TITLE = rf"(?:{vocabulary.HONORIFIC}\b\.?|[md]\.(?= [\w-]{{2,}} \w))"
_BEFORE_NAME = rf"(?:(?:{_OFFICE}(?! (?:of|for|to|du)\b)|{_TITLE})[ :./-]*)+"
_AFTER_NAME = rf" (?:{_OFFICE}|{vocabulary.AFTER_NAME}\b|\d+ ).*"
# After an office, "and" starts another person only with a comma before it or a title
# after it, unlike in "Head of Research and Innovation".
_AND_NEXT_PERSON = (
    rf"(?:, {_CONJUNCTION} | {_CONJUNCTION} (?=(?i:{_TITLE}) )){_OUTSIDE_BRACKETS}"
)
# A PDF's lines may run together: "Anna Berg (Chair) Piet Smit Mrs Jo Doe".
_NEXT_PERSON = (
    r"(?:(?<=[)\]])\.? (?=[A-ZÀ-Ž]\S{0,30} (?:[a-z]{2,3} )?[A-ZÀ-Ž])"
    r"|(?<=[a-z]{2})(?<!\bir)(?<!\bing)\. "
    rf"| (?=[A-Z])(?=(?i:{vocabulary.HONORIFIC}|councillor)\.? [A-ZÀ-Ž])"
    r"| (?=Clerk [A-ZÀ-Ž]\S{0,30} [A-ZÀ-Ž]))"
    rf"{_OUTSIDE_BRACKETS}"
)


def parse_attendee(entry: str) -> Attendee | None:
    """Parse one name and its organisation, or return None if it is not a name."""
    entry = _TAG.sub("", ADDRESS.sub("", entry[:MAX_ENTRY_LENGTH])).strip(" .,*✓-")
    entry = re.sub(r"^(?:\d\d?[.)]|D\.?ª\.?) ", "", entry)  # a number, or "Doña"
    if prefix := pattern(_BEFORE_NAME).match(fold_aligned(entry)):
        entry = entry[prefix.end() :].lstrip(",( ")
    name, *rest = _ORGANISATION.split(entry, maxsplit=1)
    organisation = re.split(r"[)\]]| / ", rest[0])[0].strip() if rest else ""
    if _has_word_as_surname(name):
        return Attendee(name, organisation)
    if not prefix and pattern(rf"\S+ {_OFFICE}").fullmatch(fold_aligned(name)):
        return None  # "Events Officer"
    if suffix := pattern(_AFTER_NAME).search(fold_aligned(name)):
        name = name[: suffix.start()]
    parts = name.split()
    lower = [p for p in parts if p.islower() and p not in vocabulary.NAME_PARTICLES]
    is_initials = re.fullmatch("[a-z]{2}", entry)  # "el" alone is no article
    is_name = (
        0 < len(parts) <= _MAX_WORDS
        and name.lstrip("@")[:1].isalpha()
        and (len(lower) <= 1 or len(parts) == len(("first", "last")))
        and (is_initials or vocabulary.FILLERS.isdisjoint([parts[-1], *lower]))
        and not (prefix and name.islower())
        and not mentions(rf"{vocabulary.NOT_A_PERSON}|^{_OFFICE}", name)
        and not pattern(
            rf"{vocabulary.NOTHING}|{vocabulary.NAME}|{vocabulary.OFFICE_PREFIX}|.*[:=_£$€].*"
        ).fullmatch(fold_aligned(name))
    )
    return Attendee(name.strip(" )"), organisation) if is_name else None


def parse_list(text: str) -> list[Attendee]:
    """Read "Anna Berg (THC), Piet and Mrs Marie Roy, Secretary"."""
    text = ADDRESS.sub("", text[:MAX_LIST_LENGTH])
    if "," not in text and _DASH.findall(text)[1:] and not has_title(text):
        text = _DASH.sub(", ", text)
    groups = _SEMICOLON.split(text)
    people: list[Attendee] = []
    for group in groups:
        is_single = groups[1:] and is_one_person(group)
        for entry in [group] if is_single else ENTRY.findall(group):
            people += parse_entry(entry)
    return people


def is_one_person(text: str) -> bool:
    """Whether it may be a name with an organisation, or with an office and one."""
    _, *others = ENTRY.findall(text) or [""]
    return not others[1:] or (not others[2:] and parse_attendee(others[0]) is None)


def parse_entry(text: str) -> Iterator[Attendee]:
    """Read people whom no comma separates: "Anna and Piet Smit, Health and Care"."""
    for entry in pattern(f"{_AND_NEXT_PERSON}|{_NEXT_PERSON}").split(text):
        for part in _AND.split(entry):
            yield from filter(None, [parse_attendee(part)])
            if _BEFORE_OFFICE.search(part) or mentions(
                rf"{vocabulary.OFFICE} (?:of|for){_OUTSIDE_BRACKETS}", part
            ):
                break


def is_written_as_name(person: Attendee) -> bool:
    """Whether a name is capitalised like one, or is "me"."""
    if pattern(vocabulary.MYSELF).fullmatch(fold_aligned(person.name)):
        return True
    first, *others = person.name.split()
    is_capitalised = all(
        word[0].isupper() or word[0] == "@" or word in vocabulary.NAME_PARTICLES
        for word in (first, *others)
    )
    is_initial = len(first) == 1
    return is_capitalised and (
        is_initial or fold_aligned(first) not in vocabulary.NOT_NAMES
    )


def lists_people(text: str) -> bool:
    """Whether a line starts with a name and is not a sentence or a usual heading."""
    people = parse_list(text)
    if not people or not is_written_as_name(people[0]):
        return False
    before = text.partition(people[0].name)[0]
    return len(before.split()) <= _MAX_WORDS and (
        " " in people[0].name or bool(people[1:]) or has_title(text)
    )


def ends_inside_name(text: str) -> bool:
    """Whether a list of full names breaks off in one: "Anna Berg, Piet van"."""
    if text[MAX_LIST_LENGTH:] or "," not in text:
        return False
    if text.rfind("(") > max(text.rfind(")"), len(text) - MAX_ENTRY_LENGTH):
        return True
    people = parse_list(",".join(text.rsplit(",", 3)[-3:]))
    if not people[1:] or not text.endswith(people[-1].name):
        return False
    *others, last = (person.name.split() for person in people)
    if last[-1] in vocabulary.NAME_PARTICLES:
        return True
    # With one comma, the last word is more likely an organisation.
    return len(last) == 1 < len(others) and all(name[1:] for name in others)


def has_title(text: str) -> bool:
    """Whether a text has a title such as "Mrs", or an office."""
    return mentions(rf"{vocabulary.HONORIFIC}|{vocabulary.OFFICE}", text)


def is_office(text: str) -> bool:
    """Whether a text is only an office, such as "Hon. Treasurer" or "Members:"."""
    match = pattern(rf"(?:\w+ )?{_OFFICE}[ :.]*").fullmatch(fold_aligned(text))
    return bool(match) and not _has_word_as_surname(text)


def _has_word_as_surname(name: str) -> bool:
    """Whether it is like "Anna Mayor", unlike "Deputy Mayor" or "Anna Berg Mayor"."""
    first, _, last = name.partition(" ")
    others = f"{vocabulary.OFFICE_PREFIX}|{_OFFICE}|{vocabulary.NOT_A_PERSON}|chaired"
    is_surname = name.istitle() and mentions(f"^{vocabulary.SURNAME}$", last)
    return is_surname and first.rstrip(".").isalpha() and not mentions(others, first)
