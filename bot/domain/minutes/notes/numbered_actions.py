"""Read a status that follows an action's number: "A-13 done" or "A-14 dropped"."""

import re
from itertools import islice

from bot.domain.actions.numbers import listed_numbers
from bot.domain.common.folding import fold_aligned
from bot.domain.common.personal_data.person_names import MAX_NAME
from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.models import MAX_ITEMS, ProposedAction
from bot.domain.minutes.notes.vocabulary import pattern

# Not "A-1 is not needed in May", nor a council's "Amendment A-1 was withdrawn".
_CANCELLED = (
    rf"(?!withdrawn){vocabulary.CANCELLED}(?=$|[.,;:!)]| [-(]| because | as )"
    rf"(?!, {vocabulary.RESERVATION})"
)
_NUMBER_IS = (
    r"\ba-0*(\d{1,6})\b(?: \([^()]{0,200}\))?[ :(-]{1,3}"
    r"(?:is |are |was |were |ha(?:s|ve) been )?(?:now )?"
)
# If a task or a date follows, the line is read as a whole action instead.
_NUMBER_CARRIED = (
    rf"{_NUMBER_IS}{vocabulary.CARRIED_FORWARD}"
    r"(?: to (?:the )?next \w+)?(?=\.?$|[.,;] a-\d)"
)
_NUMBER_DONE = (
    rf"{_NUMBER_IS}"
    rf"(?:✓|{vocabulary.DONE}(?! [a-z]{{3}}| in part|, {vocabulary.RESERVATION})\b"
    rf"|({_CANCELLED}))"
)
_CONDITION = (
    r"(?:once|when|if|whether|after|until|before|as soon as)(?=(?: a-\d+,?| and)* $)"
)
_NAMES_AFTER = re.compile(r"(?::| by | \()[^.;]{1,200}")


def done_by_number(text: str) -> list[ProposedAction]:
    """Return the actions that a text closes by number: "A-13 and A-15 are done"."""
    actions = []
    for report in islice(pattern(_NUMBER_DONE).finditer(fold_aligned(text)), MAX_ITEMS):
        if vocabulary.mentions(_CONDITION, text[: report.start()][-MAX_NAME:]):
            continue
        names = _NAMES_AFTER.match(text, report.end())
        actions += [
            ProposedAction(
                text=f"A-{number}",
                number=number,
                is_done=True,
                is_cancelled=bool(report[2]),
                selected=False,
                remark=f"{report[2] or 'done'}{names[0]}" if names else "",
            )
            for number in _numbers_ending(text[: report.end(1)]) or [int(report[1])]
        ]
    return actions[:MAX_ITEMS]


def _numbers_ending(text: str) -> tuple[int, ...]:
    """Return the list or range of numbers that a text ends with."""
    clause = text[-MAX_NAME:].rpartition(";")[2]
    for reference in re.finditer(r"\bA-\d", clause):
        numbers, rest = listed_numbers(clause[reference.start() :])
        if not rest:
            return numbers
    return ()


def carried_by_number(text: str) -> list[ProposedAction]:
    """Return the actions that a text continues by number: "A-13 carried forward"."""
    return [
        ProposedAction(text="", number=int(n), is_carried_forward=True)
        for n in pattern(_NUMBER_CARRIED).findall(fold_aligned(text))[:MAX_ITEMS]
    ]
