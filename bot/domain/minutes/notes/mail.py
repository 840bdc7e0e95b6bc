"""Split a pasted email thread into messages, and remove its headers and addresses."""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from bot.domain.common.folding import fold_aligned
from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.lines import QUOTE
from bot.domain.minutes.notes.markup import strip_markup
from bot.domain.minutes.notes.vocabulary import pattern

_MAX_LINE = 2000
_MAX_NAME_WORDS = 4
_CONTACT_WORDS = 4
_ADDRESS = r"(?<![\w.+-])[\w.+-]++@[\w-]++(?>(?:\.[\w-]+)+)"
_BRACKETED_ADDRESS = re.compile(
    rf" ?[<(\[](?:mailto:)?{_ADDRESS}(?:<mailto:{_ADDRESS}>)?[>)\]]"
)
_HEADER = (
    rf"({vocabulary.MAIL_SENDER}|{vocabulary.MAIL_DATE}|{vocabulary.MAIL_FIELD}) ?:(?: "
    r"|$)"
)
_SIGN_OFF = rf"{vocabulary.SIGN_OFF}(?:[,!.] ?(?P<name>[^,.!?:]*)|$)"
_AI_NOTICE = re.compile(
    r"(?im)^[^\w\n]{0,9}(?:Generated\sby\sAI|AI.generated content may be \w+)"
    r"(?:\W.{0,60}\baccuracy)?[^\w\n]{0,9}$\n?"
)
# Each is a whole line in its usual wording, so that no sentence of the notes is lost.
_BOILERPLATE = re.compile(
    r"(?im)^[^\w\n]{0,9}(?:(?:sent from|get) (?:my )?"
    r"(?:iphone|ipad|phone|mobile|galaxy|outlook for \w+)\W{0,3}"
    r"|(?:\w+\W{1,3})?this e-?mail (?:originated|was sent) from outside.{0,200}"
    r"|(?:please )?(?:consider|think of) the environment before printing.{0,20}"
    r"|this (?:e-?mail|message)(?: and any \w+)? (?:is|are|may (?:be|contain))"
    r" confidential.{0,200}\b(?:recipient|addressee|in error).{0,600})$\n?"
)
EARLIER_MESSAGE = "Earlier message"


@dataclass(frozen=True, slots=True, kw_only=True)
class MailMessage:
    """One message of a thread. ``sender`` is empty if the text doesn't say."""

    body: str
    sender: str = ""
    subject: str = ""
    date: str = ""
    is_mail: bool = False


def split_thread(text: str) -> list[MailMessage]:
    """Return the messages in a text, newest first; other notes are one message."""
    lines = text.split("\n")
    bare = [_bare(line) for line in lines]
    messages = []
    header: Sequence[str] = ()
    start = 0
    index = 0
    while index < len(lines):
        end = _end_of_header(bare, index)
        if end == index:
            index += 1
            continue
        if any(bare[start:index]):
            messages.append(_message(header, lines[start:index]))
        header = bare[index:end]
        start = index = end
    return [*messages, _message(header, lines[start:])]


def without_headers(text: str) -> str:
    """Return notes without email headers, addresses, quote marks or boilerplate."""
    text = without_boilerplate(text)
    messages = split_thread(text)
    if not any(message.is_mail for message in messages):
        return text
    bodies = (_without_addresses(message.body) for message in messages)
    return f"\n\n# {EARLIER_MESSAGE}\n\n".join(bodies)


def without_boilerplate(text: str) -> str:
    """Remove the lines that a mail or meeting program has added."""
    return _BOILERPLATE.sub("", _AI_NOTICE.sub("", text))


def resembles_header(line: str) -> bool:
    """Whether a line starts like an email's header, as "From: Hamburg" does."""
    return bool(pattern(_HEADER).match(fold_aligned(_bare(line))))


def _bare(line: str) -> str:
    return strip_markup(_unquoted(line[:_MAX_LINE]))


def _unquoted(line: str) -> str:
    quote = QUOTE.match(line)
    return line[quote.end() :] if quote else line


def _end_of_header(lines: Sequence[str], start: int) -> int:
    """Return where the header at ``start`` ends, or ``start`` if there is none."""
    if pattern(vocabulary.QUOTED_MAIL).fullmatch(fold_aligned(lines[start])):
        return start + 1
    labels: set[str] = set()
    end = start
    for index in range(start, len(lines)):
        label = pattern(_HEADER).match(fold_aligned(lines[index]))
        if label and label[1] not in labels:
            labels.add(label[1])
            end = index + 1
        elif not labels or (lines[index] and not _is_wrapped(lines, index, end)):
            break
        elif lines[index]:
            end = index + 1
    sender = _field(lines[start:end], vocabulary.MAIL_SENDER)
    is_time = sender[:1].isdigit()  # "From: 14:00", "To: 15:30"
    return end if sender and not is_time and len(labels) > 1 else start


def _is_wrapped(lines: Sequence[str], index: int, end: int) -> bool:
    """Whether a line continues a long list of recipients."""
    if index != end:
        return False
    following = lines[index + 1] if index + 1 < len(lines) else ""
    is_list = "@" in lines[index] or ";" in lines[index]
    is_inside = bool(pattern(_HEADER).match(fold_aligned(following)))
    return lines[index - 1].endswith((";", ",")) or (is_list and is_inside)


def _message(header: Sequence[str], lines: Sequence[str]) -> MailMessage:
    signature = _signature(lines)
    sender = _field(header, vocabulary.MAIL_SENDER)
    sender = re.sub(_ADDRESS, "", _BRACKETED_ADDRESS.sub("", sender)).strip(" \"'")
    surname, comma, first_name = sender.partition(", ")
    if comma:
        sender = f"{first_name} {surname}"
    return MailMessage(
        body="\n".join(lines),
        sender=sender or signature,
        subject=_field(header, vocabulary.MAIL_SUBJECT),
        date=_field(header, vocabulary.MAIL_DATE),
        is_mail=bool(header or signature),
    )


def _field(header: Sequence[str], label: str) -> str:
    for line in header:
        if match := pattern(rf"{label} ?: ").match(fold_aligned(line)):
            return line[match.end() :]
    return ""


def _signature(lines: Sequence[str]) -> str:
    """Return the name after "Best regards" or the like, if there is one."""
    texts = [text for line in lines if (text := _bare(line))]
    for index in reversed(range(len(texts))):
        if match := pattern(_SIGN_OFF).fullmatch(fold_aligned(texts[index])):
            name = texts[index][match.start("name") :] if match["name"] else ""
            name = name or "".join(texts[index + 1 : index + 2])
            is_name = name.replace(" ", "").replace("-", "").isalpha()
            if is_name and name[0].isupper() and len(name.split()) <= _MAX_NAME_WORDS:
                return name
    return ""


def _without_addresses(body: str) -> str:
    """Remove addresses after names and in signatures, but not from sentences."""
    kept = []
    for raw in body.split("\n"):
        line = _BRACKETED_ADDRESS.sub("", _unquoted(raw))
        rest, addresses = re.subn(_ADDRESS, "", line)
        other_words = re.findall(r"[^\W\d]{2,}", rest)
        is_contact = len(other_words) <= _CONTACT_WORDS and " to " not in rest
        if addresses and is_contact:
            line = rest.rstrip(" |,;:") if len(other_words) > 1 else ""
        kept.append(line)
    return "\n".join(kept).strip("\n")
