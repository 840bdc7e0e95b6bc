"""Finds the signature of an email."""

import re
from collections.abc import Sequence
from itertools import dropwhile, takewhile

from bot.domain.common.capitals import NAME
from bot.domain.common.personal_data.contact_details import contact_details
from bot.domain.common.text import normalise_line
from bot.domain.practices.extraction.courtesies import ends_statement, is_courtesy
from bot.domain.practices.extraction.credits import is_detail, is_sign_off, is_signature
from bot.domain.practices.extraction.outline import is_item
from bot.domain.practices.extraction.sentences import is_finished
from bot.domain.practices.extraction.vocabulary import topic_of

_NAME = re.compile(
    rf"(?:Dr\. |i\. ?A\. )?{NAME}(?: (?:[a-z]{{2,3}} ){{,2}}{NAME}){{,2}}"
)
# "Sincerely," or "Speak soon,", unlike a line of an address.
_OWN_SIGN_OFF = re.compile(r"(?!Dear|H[ei])(?:\w+ly|\w+(?: [a-z]+){1,6}),")
_ROLE = re.compile(r"(?:[,|]| [(\u2013-]).*")
_CONFIDENTIAL = re.compile(r"(?i)confiden[ctz]i[ae]l|vertr[ao]u\w+|intended recipient")
_MESSAGE = re.compile(r"(?i)mail|mes+ag|mensaje|nachricht|bericht")
_POSTSCRIPT = re.compile(r"\W*(?:P\.?){1,2}S\b\W*")
# Fewer words are a remark, and not a practice.
MIN_WORDS = 25
_MAX_LENGTH = 200
_MAX_POSTSCRIPTS = 4


def split_at_signature(text: str) -> tuple[str, str, str]:
    """Return the text above "Best regards", that with the signature, and the rest."""
    lines = text.split("\n")
    start = next((at for at in reversed(range(len(lines))) if _signs(lines, at)), None)
    if start is None:
        return text, "", ""
    end = start + 1 + _length_of_signature(lines[start + 1 :], lines[:start])
    return "\n".join(lines[:start]), "\n".join(lines[start:end]), "\n".join(lines[end:])


def split_personal_postscripts(below: str, story: str) -> tuple[str, list[str]]:
    """Take the likes of "PS: Say hi to Piet!" out of the text below a signature."""
    kept = []
    personal = []
    # Each is compared with the whole story, so their number is limited.
    for paragraph in below.split("\n\n", _MAX_POSTSCRIPTS):
        marker = _POSTSCRIPT.match(paragraph)
        if marker and is_courtesy(normalise_line(paragraph[marker.end() :]), story):
            personal.append(paragraph)
        else:
            kept.append(paragraph)
    return "\n\n".join(kept), personal


def split_at_name(text: str) -> tuple[str, str]:
    """Split an email above its sender's name, and any unknown words that sign off."""
    lines = text.rstrip().split("\n")
    tail = len([*takewhile(_may_be_in_signature, reversed(lines))])
    written = [at for at in range(len(lines) - tail, len(lines)) if lines[at].strip()]
    closing = [*dropwhile(lambda at: is_finished(lines[at]), written)][:2]
    if any(_is_sender(lines[at]) for at in closing):
        above = "\n".join(lines[: closing[0]])
        if ends_statement(above):
            return above, "\n".join(lines[closing[0] :])
    return text, ""


def _signs(lines: Sequence[str], at: int) -> bool:
    """Whether a line is a sign-off, with a name beside or below it."""
    line = _bare(lines[at])
    if not line or len(line) > _MAX_LENGTH:
        return False
    if is_signature(line):
        return True
    is_own_wording = _OWN_SIGN_OFF.fullmatch(line) and is_finished(_above(lines, at))
    if not (is_own_wording or is_sign_off(line.rstrip(",.:!"))):
        return False
    below = next(filter(None, map(str.strip, lines[at + 1 : at + 4])), "")
    # After a comma, one word is a first name, even in lower case or like a heading.
    return _is_sender(below) or (line.endswith(",") and below.isalpha())


def _above(lines: Sequence[str], at: int) -> str:
    return "".join(lines[max(at - 2, 0) : at]).rstrip()


def _length_of_signature(lines: Sequence[str], above: Sequence[str]) -> int:
    """Count the lines of a signature, without a postscript or a text below it."""
    details = [*takewhile(_may_be_in_signature, lines)]
    rest = [line for line in lines[len(details) :] if not _is_small_print(line)]
    has_postscript = any(map(_POSTSCRIPT.match, rest))
    if _count_words(rest) < MIN_WORDS <= _count_words(above) and not has_postscript:
        return len(lines)
    # The last short lines may be that text's title.
    name = next((at for at, line in enumerate(details) if line.strip()), 0)
    paragraph = name + len([*takewhile(str.strip, details[name:])])
    contacts = (at + 1 for at, line in enumerate(details) if contact_details(line))
    return max(paragraph, max(contacts, default=0))


def _count_words(lines: Sequence[str]) -> int:
    return sum(len(line.split()) for line in lines)


def _may_be_in_signature(line: str) -> bool:
    line = _bare(line)
    is_text = is_item(line) or _POSTSCRIPT.match(line) or line.startswith("#")
    label, colon, _ = line.partition(":")
    # Without a colon, "Project coordinator" is the sender's job.
    is_job = topic_of(label) == "organisation" and not colon
    is_part = topic_of(label) not in {"", "contact", "link"} and not is_job
    return _is_small_print(line) or (is_detail(line) and not is_text and not is_part)


def _is_small_print(line: str) -> bool:
    return bool(_CONFIDENTIAL.search(line) and _MESSAGE.search(line))


def _is_sender(line: str) -> bool:
    name = _ROLE.sub("", _bare(line)[:_MAX_LENGTH])
    return bool(_NAME.fullmatch(name)) and not topic_of(name)


def _bare(line: str) -> str:
    return line.strip(" \t*_/\\")
