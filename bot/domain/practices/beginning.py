"""How a practice begins: as an idea with questions, as a message, or from a file."""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, fields, replace
from datetime import datetime, time, timedelta
from itertools import accumulate
from typing import Any
from zoneinfo import ZoneInfo

from bot.domain import country_names
from bot.domain.clusters import Cluster
from bot.domain.encodings import text_of
from bot.domain.errors import InvalidInputError
from bot.domain.practices.checks import (
    LIMITS,
    is_web_link,
    with_region,
    without_other_region,
)
from bot.domain.practices.choices import Scope
from bot.domain.practices.practice import Practice
from bot.domain.practices.texts import plain_document, with_document
from bot.domain.practices.values import (
    ASKED_LATER,
    FIELDS,
    FORMATTABLE,
    PracticeContent,
)
from bot.domain.rich_text import (
    Block,
    BlockKind,
    Document,
    Span,
    from_markdown,
    from_slack,
    readable,
    tidy,
)
from bot.domain.rich_text.blocks import Names
from bot.domain.text import (
    MENTION,
    decode_slack,
    digest,
    normalise,
    normalise_line,
    shortened,
)

_NOTHING = "Please say in a few words what you do."

# Long enough to forget the form; after half a year it is no use to ask any more.
_EARLIEST = timedelta(days=3)
_LATEST = timedelta(weeks=26)
_TUESDAY = 1
_MORNING = time(9)

_EMPTY = PracticeContent()


@dataclass(frozen=True, slots=True, kw_only=True)
class Idea:
    """The three answers as they were typed; only the first must say something."""

    what: str = ""
    where: str = ""
    result: str = ""

    def onto(self, content: PracticeContent) -> PracticeContent:
        """Return a new practice's text with these answers; its beginning is the title.

        Where somebody names no country, it is that of ``content``. What came of it
        stands in the description where it is too long for the evidence.
        """
        what, result = normalise(self.what), normalise(self.result)
        line = normalise_line(what.partition("\n")[0])
        evidence = shortened(result, LIMITS["evidence"])
        return replace(
            _placed(content, normalise_line(self.where)),
            title=shortened(line.removesuffix(".") or line, LIMITS["title"]),
            description=what if evidence == result else f"{what}\n\n{result}",
            evidence=evidence,
        )

    def check(self) -> dict[str, str]:
        """Return what is wrong with the answers: the question to a sentence."""
        return {} if normalise(self.what) else {"what": _NOTHING}


@dataclass(frozen=True, slots=True, kw_only=True)
class Question:
    """What an author is asked about an idea.

    ``name`` is the field; without one everything is there, and the question is whether
    it may be sent and printed under the ``licence``.
    """

    practice: Practice
    licence: str
    name: str | None = None


def open_questions(practice: Practice, missing: Collection[str]) -> tuple[str, ...]:
    """Return the fields to ask its author for; ``missing`` must be there in print."""
    return tuple(
        name
        for name in ASKED_LATER
        if name not in practice.unknown
        and (
            name in missing or (name == "resources" and not practice.content.resources)
        )
    )


def next_morning(now: datetime, zone: ZoneInfo) -> datetime:
    """Return when somebody is asked next: on a Tuesday, so never twice in a week."""
    today = now.astimezone(zone).date()
    ahead = (_TUESDAY - today.weekday()) % 7
    moment = datetime.combine(today + timedelta(days=ahead), _MORNING, zone)
    return moment if moment > now else moment + timedelta(weeks=1)


def is_time(shared_at: datetime, moment: datetime) -> bool:
    """Whether its author is asked about an idea at that moment."""
    return _EARLIEST <= moment - shared_at <= _LATEST


def key_of(person_id: int, moment: datetime, zone: ZoneInfo) -> str:
    """Return the key of the one question that a person gets in a week, in any group."""
    year, week, _ = moment.astimezone(zone).isocalendar()
    return f"practice:question:{person_id}:{year}-W{week:02}"


def beginning(cluster: Cluster | None) -> PracticeContent:
    """Return what is likely to be true of a practice of this cluster."""
    if cluster is None:
        return _EMPTY
    is_known = cluster.scope in {*Scope}
    return PracticeContent(
        organisation=cluster.name,
        country=cluster.country,
        language=cluster.language,
        nuts=cluster.nuts,
        nuts_name=cluster.nuts_name,
        nuts_version=cluster.nuts_version,
        scope=Scope(cluster.scope) if cluster.scope and is_known else None,
    )


def laid_over(content: PracticeContent, below: PracticeContent) -> PracticeContent:
    """Return a text that says what ``content`` says, and else what stands below."""
    said = {
        each.name: getattr(content, each.name)
        for each in fields(PracticeContent)
        if getattr(content, each.name) != getattr(_EMPTY, each.name)
    }
    if content.nuts is not None:
        said |= {"nuts_name": content.nuts_name, "nuts_version": content.nuts_version}
    said["formatted"] = tuple(
        name
        for name in FORMATTABLE
        if name in (content if name in said else below).formatted
    )
    return replace(below, **said)


def _placed(content: PracticeContent, where: str) -> PracticeContent:
    """Return the text with the country that is named, and the place if that is more."""
    country = next(iter(country_names.meant(where) if where else ()), content.country)
    placed = without_other_region(replace(content, country=country))
    if not where or country_names.is_one(where):
        return placed
    named = shortened(where, FIELDS["nuts_name"].kind.limit)
    return replace(with_region(placed, None), nuts_name=named)


Json = Mapping[str, Any]
# What people write; the others only tell that something happened in the channel
# (https://docs.slack.dev/reference/events/message).
_WRITTEN = {None, "thread_broadcast", "file_share", "me_message", "bot_message"}
_MOST_NAMES = 20
_MORE = "…"
_NO_TEXT = "There is no text in this message that I could make a practice of."


@dataclass(frozen=True, slots=True, kw_only=True)
class Found:
    """What a message says; ``is_cut`` says that not all of it fits."""

    content: PracticeContent
    is_cut: bool = False


def nonce_of(*, team_id: str, channel_id: str, ts: str, user_id: str) -> str:
    """Return what makes the same message, saved by the same person, the same draft."""
    return _hashed("message", team_id, channel_id, ts, user_id)


def nonce_of_file(content: str, *, person_id: int, place: int) -> str:
    """Return what makes the same file, taken in by the same person, the same draft."""
    return _hashed("file", content, str(person_id), str(place))


def mentioned(message: Json) -> tuple[str, ...]:
    """Return the ids of the people whom a message names."""
    found = [each[1] for each in MENTION.finditer(str(message.get("text") or ""))]
    found += _users(message.get("blocks") or ())
    return tuple(dict.fromkeys(found))[:_MOST_NAMES]


def practice_of(
    message: Json, *, names: Names = lambda _: None, permalink: str = ""
) -> Found:
    """Return a message as a practice: its first line is the title.

    Raises:
        InvalidInputError: there is no text in it.
    """
    document = _document(message, names)
    if not document or message.get("subtype") not in _WRITTEN:
        raise InvalidInputError({"message": _NO_TEXT})
    title, rest = _parted(document)
    rest, is_cut = _fitting(rest, LIMITS["description"])
    links = (permalink,) if is_web_link(permalink) else ()
    content = PracticeContent(title=title, links=links)
    return Found(content=with_document(content, "description", rest), is_cut=is_cut)


def _hashed(*parts: str) -> str:
    return digest("\n".join(parts))[:40]


def _users(value: Any) -> Iterator[str]:
    if isinstance(value, Mapping):
        if value.get("type") == "user" and value.get("user_id"):
            yield str(value["user_id"])
        yield from _users(list(value.values()))
    elif isinstance(value, list | tuple):
        for item in value:
            yield from _users(item)


def _document(message: Json, names: Names) -> Document:
    """Return what was written: in Slack's editor, else as text with its signs."""
    rich = [
        block
        for block in message.get("blocks") or ()
        if block.get("type") == "rich_text"
    ]
    found = tidy(part for block in rich for part in from_slack(block, names))
    if found:
        return found
    text = MENTION.sub(
        lambda mention: f"@{names(mention[1]) or 'member'}",
        str(message.get("text") or ""),
    )
    return tidy([Block(spans=(Span(decode_slack(text)),))])


def _parted(document: Document) -> tuple[str, Document]:
    """Return the title, and what stands below it; a title that is cut stays whole."""
    first = document[0]
    line = first.text.partition("\n")[0]
    title, limit = normalise_line(line), LIMITS["title"]
    if len(title) > limit:
        return shortened(title, limit), document
    if first.kind is not BlockKind.PARAGRAPH:
        return title, document
    return title, tidy((_without(first, len(line)), *document[1:]))


def _without(block: Block, length: int) -> Block:
    """Return a block without its first characters."""
    spans = []
    for span in block.spans:
        spans.append(replace(span, text=span.text[length:]))
        length = max(0, length - len(span.text))
    return replace(block, spans=tuple(spans))


def _fitting(document: Document, limit: int) -> tuple[Document, bool]:
    """Return as much of a document as fits, and whether something is left out."""
    if len(readable(document)) <= limit:
        return document, False
    room = limit - len(f"\n\n{_MORE}")
    ends = accumulate(len(readable((block,))) + len("\n\n") for block in document)
    kept = sum(end <= room for end in ends)
    if not kept:
        return plain_document(document[0].text[:room] + _MORE), True
    return tidy([*document[:kept], *plain_document(_MORE)]), True


# Four bytes for each character that fits, and as much again for signs and links.
MAX_BYTES = 8 * LIMITS["description"]
_MARKDOWN = {"md", "markdown"}
_PLAIN = {"txt", "text"}
_SAVE_AS = "Please save it as Markdown (.md) or as plain text (.txt)."


def require_text_file(name: str, size: int) -> None:
    """Let pass a file that may hold a text, judged by its name and size in bytes.

    Raises:
        InvalidInputError: it has another ending, or is too large.
    """
    if _ending(name) not in _MARKDOWN | _PLAIN:
        raise _refused(f"I read texts that end in .md or .txt. {_SAVE_AS}")
    if size > MAX_BYTES:
        raise _refused(
            f"This file has {size / 1000:,.0f} kB; up to {MAX_BYTES // 1000} kB fit. "
            "Please shorten it."
        )


def read_text_file(name: str, data: bytes) -> Document:
    """Return the text of a file, formatted where it is Markdown.

    Raises:
        InvalidInputError: it is no text, whatever its name says, or too long or empty.
    """
    require_text_file(name, len(data))
    text = text_of(data, _SAVE_AS)
    is_markdown = _ending(name) in _MARKDOWN
    document = from_markdown(text) if is_markdown else plain_document(text)
    length, limit = len(readable(document)), LIMITS["description"]
    if not length:
        raise _refused("There is no text in this file.")
    if length > limit:
        raise _refused(f"That is {length:,} characters; {limit:,} fit here.")
    return document


def _ending(name: str) -> str:
    return name.rpartition(".")[2].lower() if "." in name else ""


def _refused(sentence: str) -> InvalidInputError:
    return InvalidInputError({"file": sentence})
