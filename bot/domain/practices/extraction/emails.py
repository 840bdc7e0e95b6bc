"""Takes a practice out of the email, or the thread, that it was sent in."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise, takewhile

from bot.domain.common.capitals import NAME, capitalised
from bot.domain.common.pasting import emails
from bot.domain.common.text import clean_with_tabs, normalise_line
from bot.domain.practices.extraction import courtesies, signatures
from bot.domain.practices.extraction.outline import sections_of, unwrap
from bot.domain.practices.extraction.sentences import is_finished
from bot.domain.practices.extraction.titles import (
    REPLY_PREFIX,
    split_title,
    stated_name,
)

_HELLO = (
    "(?i:hi|hello|hey|dear|good (?:morning|afternoon|evening)|hallo|liebe[rs]?|bonjour)"
)
_GREETING = re.compile(
    rf"\s*+(?:(?:{_HELLO}(?: [\w.-]+){{,4}}(?:[,!] *|(?= *\n)))+|{NAME}[,!](?= *\n))"
)
_FIELD_OR_ADDRESS = re.compile(r"\w+ ?: |.*@")
_MAX_HEADER_LINES = 16
_MIN_ANSWER_WORDS = 8
# A reply has the subject of the message that asked for it.
_REPLY_TO_CHAIR = re.compile(
    r"(?i)\b(?:re|aw) ?:.*\b(?:call|deadline|input|meeting|minutes|paper|practices"
    r"|reminder|sig)\b"
)
# As a whole subject, or before a colon, these words don't name the practice.
_GENERIC = re.compile(
    r"(?i)(?:\W*+\b(?:an?|and|best|call|case|cluster|contribution|digitali[sz]ation"
    r"|example|for|from|good|input|my|our|paper|practices?|sig|study|submission|text|the"
    r"|to|white|whitepaper)\b)*+(?:\W*$| ?[:\u2013-] )"
)
_REQUEST = re.compile(
    r"(?i)\b(?:(?:please|kindly|(?:could|can|would)(?: each of)? you)(?: \w+){,3} "
    r"(?:describe|send|share|submit|write)|collecting|still missing)\b[^.?!]{,80}"
    r"\b(?:contribution|description|example|paper|practice)"
)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False)
class _Message:
    """An email in its parts. Any other text is only ``text``."""

    text: str
    header: Sequence[str] = ()
    opening: str = ""
    farewell: str = ""
    signature: str = ""

    @property
    def words(self) -> int:
        """The length of its text."""
        return len(self.text.split())

    @property
    def is_request(self) -> bool:
        """Whether it asks for practices."""
        return bool(_REQUEST.search(f"{self.opening} {self.text} {self.farewell}"))


def split_covering_note(text: str) -> tuple[list[str], str]:
    """Return an email's courtesies, header and signature, and its subject and text.

    Of a thread, the messages that only ask for the practice or pass it on are left out.
    """
    thread = [*_thread(courtesies.without_wish(text))]
    messages = [_read(*parts, is_in_thread=len(thread) > 1) for parts in thread]
    kept = _with_story(messages)
    subject = emails.field_of(kept[0].header, emails.SUBJECT)
    body = "\n\n".join(message.text for message in kept)
    name = stated_name(kept[0].opening) or _title_in(subject)
    title = name if name and not split_title(sections_of(body))[0] else ""
    # Sentences come first, as the author should check them and may see only the start.
    omitted = [part for each in kept for part in (each.opening, each.farewell)]
    for message in messages:
        omitted += [line for line in message.header if not title or subject not in line]
        if message not in kept:
            omitted += [message.opening, message.text, message.farewell]
        omitted.append(message.signature)
    lines = [*filter(None, map(normalise_line, omitted))]
    return lines, f"Subject: {title}\n\n{body}" if title else body


def _with_story(messages: Sequence[_Message]) -> list[_Message]:
    """Return the messages that tell the practice, and at least one."""
    answers = [each for each in messages if not each.is_request]
    substantial = [each for each in answers if each.words >= signatures.MIN_WORDS]
    short = [each for each in answers if each.words >= _MIN_ANSWER_WORDS]
    return substantial or [max(short or messages, key=lambda each: each.words)]


def _thread(text: str) -> Iterator[tuple[list[str], str]]:
    """Yield each message's header and body. The first may have neither."""
    lines = [line.rstrip() for line in clean_with_tabs(text).split("\n")]
    bare = [emails.unquoted(line).replace("*", "").strip() for line in lines]
    spans = [
        (start, end)
        for start, end in emails.header_spans(bare)
        if _is_certain_header(bare[start:end])
    ]
    yield [], "\n".join(lines[: spans[0][0]] if spans else lines)
    for (start, end), (following, _) in pairwise([*spans, (len(lines), 0)]):
        yield bare[start:end], "\n".join(map(emails.unquoted, lines[end:following]))


def _is_certain_header(lines: Sequence[str]) -> bool:
    """Whether a header isn't just the "From" and "Date" of a fact sheet."""
    has_subject = emails.field_of(lines, emails.SUBJECT)
    return bool(has_subject) or not emails.is_field(lines[0])


def _read(header: Sequence[str], body: str, *, is_in_thread: bool) -> _Message:
    """Take a message apart, if anything shows that it is an email."""
    written = emails.without_boilerplate(body)
    header, rest = _with_own_header(header, written)
    text, signature, postscript = signatures.split_at_signature(rest)
    is_email = is_in_thread or bool(header or signature) or written != body
    text = "\n".join(unwrap(text.split("\n")))
    opening, text = _split_opening(text, is_email=is_email)
    if not (is_email or opening):
        return _Message(text=body)
    if not signature:
        text, signature = signatures.split_at_name(text)
    text, remarks = courtesies.split_remarks(text)
    farewell = courtesies.start_of_farewell(text)
    story = text[:farewell]
    postscript, personal = signatures.split_personal_postscripts(postscript, story)
    parts = (part.strip("\n").rstrip() for part in (story, postscript))
    return _Message(
        text="\n\n".join(filter(None, parts)),
        header=header,
        opening=opening,
        farewell=" ".join([*remarks, text[farewell:], *personal]),
        signature=signature,
    )


def _with_own_header(header: Sequence[str], body: str) -> tuple[Sequence[str], str]:
    """Move a saved email's subject, or fields in any language, into the header."""
    lines = body.lstrip("\n").split("\n")
    if lines[0].startswith("# "):
        subject = lines[0].removeprefix("# ")
        rest = "\n".join(lines[1:])
        if REPLY_PREFIX.match(subject) or _split_opening(rest)[0]:
            return [*header, f"Subject: {subject}"], rest
    elif _FIELD_OR_ADDRESS.match(lines[0]):
        fields = takewhile(
            lambda line: not is_finished(line), lines[:_MAX_HEADER_LINES]
        )
        for end, _ in enumerate(fields, start=1):
            rest = "\n".join(lines[end:])
            if _is_salutation(rest):
                return [*header, *filter(None, lines[:end])], rest
    return header, body


def _is_salutation(text: str) -> bool:
    """Whether a text starts with a line such as "Dear Ada,"."""
    line = text.lstrip().partition("\n")[0].rstrip()
    is_known = line.endswith(",") or (line.endswith("!") and re.match(_HELLO, line))
    greeting = _GREETING.match(f"{line}\n")
    return bool(is_known and greeting and greeting[0] == line)


def _split_opening(text: str, *, is_email: bool = False) -> tuple[str, str]:
    """Split off a greeting and the sentences that introduce the practice."""
    greeting = match[0] if (match := _GREETING.match(text)) else ""
    if not (greeting or is_email):
        return "", text
    rest = text.removeprefix(greeting)
    end = courtesies.end_of_introduction(rest)
    if not (end or (greeting and is_email) or _is_salutation(text)):
        return "", text
    below = courtesies.without_wish(rest[end:].lstrip())
    return greeting + rest[:end], capitalised(below)


def _title_in(subject: str) -> str:
    """Return the words of a subject that name the practice, if any do."""
    if _REPLY_TO_CHAIR.search(subject):
        return ""
    title = REPLY_PREFIX.sub("", subject).strip()
    generic = _GENERIC.match(title)
    return capitalised(title[generic.end() :]) if generic else title
