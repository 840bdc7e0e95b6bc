"""Supply the subject that notes leave out under each member's name."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace

from bot.domain.group.owners import means_everyone
from bot.domain.minutes.notes.lines import NotesLine
from bot.domain.minutes.notes.people import NameRecogniser, starts_with_verb

_WILL = re.compile(r"(?i)(?:s?he )?will (?:also )?(.+)")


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
        # Will may also be a member.
        if task and starts_with_verb(task[1]):
            yield replace(line, text=f"{speaker} will {task[1]}")
        else:
            yield line
