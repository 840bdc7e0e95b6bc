"""The intents: the command that each one runs, and how it is described to the user.

An intent is named after its command; "…" marks one that needs free text. In the
templates, ``{slot}`` is a slot and ``[...]`` is left out when a slot in it is empty.
``{A}``, ``{D}``, ``{M}``, ``{P}`` and ``{R}`` are references such as ``A-13``.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping
from enum import StrEnum
from typing import NamedTuple


class Effect(StrEnum):
    """What an intent does; all but ``READS`` are confirmed first."""

    READS = "reads"
    CHANGES = "changes"  # or opens a form, which needs a button press
    DESTROYS = "destroys"


class Intent(NamedTuple):
    """A command line and its description, both as templates."""

    name: str
    line: str
    label: str
    effect: Effect

    @property
    def needs_text(self) -> bool:
        """Whether the free-text slot is required."""
        return self.name.endswith("…")

    def accepts(self, kinds: frozenset[str]) -> bool:
        """Whether it fits a request that refers to these kinds of record."""
        required = set(re.findall(r"\{([A-Z])\}", _OPTIONAL.sub("", self.line)))
        is_used = not kinds or any(f"{{{kind}}}" in self.line for kind in kinds)
        may_quote = self.needs_text and self.effect is not Effect.READS
        return required <= kinds and (is_used or may_quote)


# Small talk, and requests that no command answers.
GREETING = "greeting"
THANKS = "thanks"
GOODBYE = "goodbye"
ABOUT = "about"
OFF_TOPIC = "off topic"
UNCLEAR = "unclear"
OTHER_LANGUAGE = "other language"
# A request to undo something that it does not name.
UNDO = "undo"
# Intents that answer much the same question, so a doubt between them is harmless.
INTERCHANGEABLE = (
    {"/meeting next", "/meeting show", "/meeting list"},
    {"/meeting next", "/meeting join"},
    {"/practice search …", "/sig search …"},
    {"/practice search …", "/practice list"},
    {"/whitepaper coverage", "/whitepaper status"},
    {"/whitepaper coverage", "/sig pending practices"},
    {"/sig pending", "/sig pending practices"},
    {GREETING, THANKS, GOODBYE},
)
_OPTIONAL = re.compile(r"\[([^][]*)\]")
# Name | arguments, or a whole command line | label.
_TABLES = {
    Effect.READS: """
/meeting next | [{M}] | Show {meeting}
/meeting show | {M} | Show {M}
/meeting join | [{M}] | Get the join link
/meeting list | | Show upcoming meetings
/meeting list past | | Show past meetings
/meeting list cancelled | | Show cancelled meetings
/meeting agenda | [{M}] | Show the agenda[ of {M}]
/meeting rsvp | [{M}] | Reply or see who's attending[ {M}]
/meeting attendance | [{M}] | Show who attended[ {M}]
/meeting minutes | [{M}] | Show the minutes[ of {M}]
/meeting poll list | /meeting poll {poll} | Show the polls
/meeting calendar | [{M}] | Add meetings to your calendar
/meeting guests | | Invite a guest by email
/action mine | | Show your action items
/action list | [{overdue}][ {M}][ cluster {cluster}] | Show [{overdue} ]action items
/action export | | Export the action items
/action show | {A} | Show {A}
/practice list | [theme:{text} ][country:{country}] | Show the practices
/practice mine | | Show your practices
/practice search … | {text} | Search the practices for “{text}”
/practice review | | Show the practices awaiting review
/practice show | {P} | Show {P}
/practice export | {format} | Export the practices
/practice suggest | | Suggest a practice to present
/decision list | | Show the decisions
/decision show | {D} | Show {D}
/sig search … | [in:{source} ]{text} | Search for “{text}”
/sig recap | [since {since}] | Catch up on what you missed
/sig deadlines | | Show upcoming deadlines
/sig pending | | Show who hasn't replied
/sig pending practices | | Show who hasn't contributed
/sig pause | | Pause your reminders
/sig ask list | | Show the surveys
/sig members | | Show the members
/sig leave | | Leave the group
/sig clusters | | Show the clusters
/sig clusters show | /sig clusters[ show {cluster}] | Show a cluster's profile
/sig themes | | Show the group's themes
/sig merge list | | Show mergers and name changes
/sig networks | [{text}] | Show other networks
/sig funding | | Show funding schemes
/sig status | | Show the group's status
/sig report | [{year}] | Show the annual report
/sig offer list | | Show offers and requests
/sig match | | Find matching offers and requests
/sig privacy | | Show your data
/sig mail | | Take part by email
/whitepaper status | | Show the white paper's status
/whitepaper outline | | Show the white paper's outline
/whitepaper section | {section} | Show the section “{section}”
/whitepaper comments | | Show comments on the white paper
/whitepaper conflicts | | Show conflicting edits
/whitepaper export | {format} | Download the white paper
/whitepaper check | | Check the white paper
/whitepaper diff | [{editions}] | Compare editions
/whitepaper history | | Show all editions
/whitepaper coverage | | Show what the white paper covers
/whitepaper recommendations | | Show the recommendations
/whitepaper recommend show | /whitepaper recommend {R} | Show {R}
""",
    Effect.CHANGES: """
/meeting link | [{M} ][{url}] | Set the join link of {meeting}[ to {url}]
/meeting agenda … | [{M} ]{text}[, {minutes} min] \
| Propose “{text}”[ ({minutes} min)] for {meeting}
/meeting reply | /meeting rsvp {M} {reply} | {replying} {meeting}
/meeting poll | [new {since}] | Start a poll to find a date[ from {since}]
/meeting schedule | [{when}][, {minutes} min][ about {text}] \
| Schedule a meeting[ about “{text}”][ for {when}][ ({minutes} min)]
/meeting move | [{M} ][to {when}] | Reschedule {meeting}[ to {when}]
/meeting reopen | [{M}] | Restore {meeting}
/meeting start | [{M}] | Start the meeting now
/meeting note … | {text} | Add “{text}” to the meeting notes
/meeting remind | [{M} ]{audience} | Send a reminder about {meeting}[ to {audience}]
/action … | {text} | Create the action item “{text}”
/action done | {A}[ {text}] | Mark {A} as done[ (“{text}”)]
/action done … | {text} | Mark “{text}” as done
/action start | {A} | Mark {A} as in progress
/action take | {A} | Assign {A} to yourself
/action assign | {A}[ {text}] | Assign {A}[ to {text}]
/action due | {A}[ {when}] | Change the due date of {A}[ to {when}]
/action snooze | {A}[ {when}] | Snooze {A}[ until {when}]
/action block | {A}[ {text}] | Mark {A} as blocked[ (“{text}”)]
/action unblock | {A} | Unblock {A}
/action reopen | {A} | Reopen {A}
/action link | {A}[ {other}] | Link {A}[ to {other}]
/action unlink | {A}[ {other}] | Unlink {A}[ from {other}]
/practice new | [{text}] | Share a practice[ about “{text}”]
/practice edit | {P} | Edit {P}
/practice picture | {P} | Add an image to {P}
/practice compare | {P} | Show what changed in {P}
/practice accept | {P}[ {label}] | Accept {P}[ as “{label}”]
/practice reopen | {P} | Undo the last decision on {P}
/practice themes | [{P}] | Set the themes of practices[ ({P})]
/practice import | | Import a completed practice form
/decision … | {text} | Record the decision “{text}”
/sig pause until | {when} | Pause your reminders until {when}
/sig pause off | | Resume your reminders
/sig ask | [{text}] | Send all clusters a survey[: “{text}”]
/sig handover | [{person}] | Hand over the chair[ to {person}]
/sig members invite | | Invite someone to the group
/sig clusters edit | | Edit your cluster's profile
/sig clusters add | [{text}] | Add a cluster[: “{text}”]
/sig themes add | [{text}] | Add a theme[: “{text}”]
/sig themes merge | [{text}] | Merge a theme into another[: “{text}”]
/sig networks add | [{text}] | Add a network[: “{text}”]
/sig funding add | | Add a funding scheme
/sig page | | Add a group page to the channel
/sig merge | | Record a merger or a new name
/sig networks contact | {text} | Log a contact with {text}
/sig offer | [{side} {text}] | Post {posting}[: “{text}”]
/sig setup | | Open the group's settings
/whitepaper draft | | Create a new draft of the white paper
/whitepaper draft booklet | | Create the booklet of practices
/whitepaper draft position | | Create the position paper
/whitepaper draft slides | [{P}] | Create slides[ of {P}]
/whitepaper edit | {section} | Edit the section “{section}”
/whitepaper comment | {section} | Comment on the section “{section}”
/whitepaper position | {section} | State your cluster's position on “{section}”
/whitepaper title | [{text}] | Change the white paper's title[ to “{text}”]
/whitepaper logo | | Set the white paper's logo
/whitepaper credit | | Show how you're credited
/whitepaper amend | {R} | Amend {R}
/whitepaper reopen | {R} | Undo the decision on {R}
/whitepaper import | | Import an edited draft
/whitepaper recommend | [{text}] | Propose a recommendation[: “{text}”]
""",
    Effect.DESTROYS: """
/meeting cancel | [{M}][ because {text}] | Cancel {meeting}
/meeting end | [{M}] | End the meeting now
/action cancel | {A}[ {text}] | Cancel {A}[ (“{text}”)]
/practice withdraw | {P} | Withdraw {P}
/practice reject | {P}[ {text}] | Reject {P}[ (“{text}”)]
/decision supersede | {D}[ {successor}] | Replace {D}[ with {successor}]
/practice supersede | {P}[ {successor}] | Replace {P}[ with {successor}]
/whitepaper withdraw | [{editions}] | Withdraw the published edition[ {editions}]
/whitepaper publish | | Publish the white paper
""",
}


def _intents() -> Iterator[Intent]:
    for effect, table in _TABLES.items():
        for row in table.strip().splitlines():
            name, line, label = (cell.strip() for cell in row.split("|"))
            if not line.startswith("/"):
                line = f"{name.removesuffix(' …')} {line}"
            yield Intent(name, line, label, effect)


INTENTS: Mapping[str, Intent] = {intent.name: intent for intent in _intents()}


def fill(template: str, slots: Mapping[str, str]) -> str:
    """Fill in a template of the catalogue."""
    values = defaultdict(str, slots)

    def keep(part: re.Match[str]) -> str:
        names = re.findall(r"\{(\w+)\}", part[1])
        return part[1] if all(values[name] for name in names) else ""

    return " ".join(_OPTIONAL.sub(keep, template).format_map(values).split())
