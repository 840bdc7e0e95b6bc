"""Read a message such as "Here is the introduction:", followed by its text."""

import re
from typing import NamedTuple

_NAME = "(?P<name>introduction|foreword|summary|conclusions)"
_PAPER = "(?:for|of|to) (?:the|our) (?:white ?)?paper"
_BODY = r"\s*(?P<body>\S.*)"
# On its own, "the summary" is as likely to be that of a meeting.
_ANNOUNCED = re.compile(
    r"(?is)\s*(?:(?:hi|hello|dear)(?: \w+)?[,!]\s+)?"
    r"(?:here(?: is|.s| are) |this is |please find )?(?:(?:the|my|our) )?(?:draft )?"
    rf"(?:{_NAME} {_PAPER}(?::|\.?\n)"
    rf"|(?<=\w )(?P<opening>introduction|foreword):){_BODY}"
)
_TITLED = re.compile(rf"(?is)\s*{_NAME}:?\n{_BODY}")


class PastedSection(NamedTuple):
    """The text of one section, and that section's name in lower case."""

    name: str
    body: str

    @property
    def markdown(self) -> str:
        """The text as a chapter."""
        return f"# {self.name.capitalize()}\n\n{self.body}"


def announces_section(text: str) -> bool:
    """Whether a message begins by saying that it is a section of the paper."""
    return bool(_ANNOUNCED.fullmatch(text))


def read_section(text: str) -> PastedSection | None:
    """Return the section of a text that is known to be meant for the paper."""
    match = _ANNOUNCED.fullmatch(text) or _TITLED.fullmatch(text)
    if match is None:
        return None
    return PastedSection((match["name"] or match["opening"]).lower(), match["body"])
