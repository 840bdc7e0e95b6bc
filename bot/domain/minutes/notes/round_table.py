"""Supply the subject that notes leave out under each member's name."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace

from bot.domain.group.owners import means_everyone
from bot.domain.minutes.notes.lines import NotesLine
from bot.domain.minutes.notes.people import NameRecogniser

_WILL = re.compile(r"(?:(?:[Ss]he|[Hh]e) w|[Ww])ill (?:also )?([a-z][^?]+)")


def with_speakers(
    lines: Iterable[NotesLine], people: NameRecogniser
) -> Iterator[NotesLine]:
    """Rewrite "Will ask the bank", under the heading "Anna", as "Anna will ask…"."""
    speaker = ""
    for line in lines:
        heading = line.text.removesuffix(":")
        if people.are_members(heading) and not means_everyone(heading):
            speaker = " and ".join(people.names(heading))
        elif (
            line.follows_blank
            or line.is_title
            or (line.is_short and not line.is_bullet)
        ):
            speaker = ""
        task = _WILL.fullmatch(line.text) if speaker else None
        if task:
            yield replace(line, text=f"{speaker} will {task[1]}")
        else:
            yield line
