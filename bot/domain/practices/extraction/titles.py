"""Finds the title of a text, if it has one."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise, takewhile

from bot.domain.common.capitals import CAPITAL
from bot.domain.common.files.documents import TextBlock
from bot.domain.common.folding import fold
from bot.domain.common.places import country_names
from bot.domain.common.sentences import split
from bot.domain.common.text import normalise_line
from bot.domain.practices.extraction.covers import (
    is_byline,
    is_masthead,
    is_name,
    runs_on,
)
from bot.domain.practices.extraction.facts import read_date
from bot.domain.practices.extraction.outline import TextSection
from bot.domain.practices.extraction.sentences import has_figure
from bot.domain.practices.extraction.tables import ROW_LEVEL
from bot.domain.practices.extraction.vocabulary import topic_of
from bot.domain.practices.validation import LIMITS

REPLY_PREFIX = re.compile(
    r"^(?:(?:re|fwd?|aw|wg|tr|rv|sv|vs|odp) ?: ?)+", re.IGNORECASE
)
_SUBTITLE = re.compile(r": | [-\u2013\u2014|] | \(")
_SEPARATOR = re.compile(r", | [-\u2013\u2014|] | \(")
_QUOTED = re.compile(r"[\"'“„«] ?([^\"“”„«»]+?) ?[\"'”“»]")
_ADDRESS = re.compile(r"://|www\.|\w@\w|\.(?:docx?|pdf|pptx?)\b")
# A postal address, a telephone number or a table row.
_NO_TITLE = re.compile(
    r"^(?:\||(?:address|adresse|anschrift|phone|tel\w*|fax|e-?mail)\.?:|p\.? ?o\.? box)"
    r"|\b\d+\w? (?:\w+ ){1,3}(?:street|road|lane|avenue|drive|square)\b"
    r"|(?:strasse|str\.|weg|platz|straat|laan|gatan|vej|katu) \d"
    r"|^(?:\d+,? )?(?:rue|avenue|calle|via|ul\.) .*\d|, [a-z-]{0,3}\d{4,5} [a-z]+$"
)
_GREETING = re.compile(
    r"(?:hi|hello|hey|dear|good (?:morning|afternoon|evening)|hallo|liebe[rs]?"
    r"|sehr geehrte\w?|guten \w+|bonjour|chere?s?|hola|estimad\w+|ciao|buongiorno"
    r"|gentile|beste|hej|hei|ola|dzien dobry|thanks|fyi)\b"
)
_SENTENCE = re.compile(
    r"(?:we|i|here|this is|please|wir|ich|hier|anbei|nous|je|voici|hemos|abbiamo|wij)\b"
    r"|.*\b(?:is|are|was|were|has|have|ist|sind|wurde|hat|sont)\b"
    r"|.*\b(?:the|an|and|of|to|for|with|in|und|der|die|et|de|la|le)$"
)
_WORD = re.compile(r"[^\W\d_]{3}")
_NAME = r"[A-ZÀ-Þ][\w@+-]*+(?>(?: [A-ZÀ-Þ\d][\w@+-]*+){0,5})"
_NAMED_PROJECT = re.compile(
    rf"(?:The|Our) (?P<before>{_NAME}) (?:project|programme|initiative)\b"
    r"|(?:Das|Im|Le|El|Il|Het|O) (?:[Pp]ro[jgy]e[ck]?t+o?|[Pp]rogramm?[ae]?) "
    rf"(?P<after>{_NAME}|[\"“„«][^\"“”„«»]{{3,100}}[\"”“»])"
)
_KIND = "(?:practice|project|program(?:me)?|initiative|scheme|service|solution|example)"
# A name is quoted, or has capitals, or is the short rest of its sentence.
_GIVEN_NAME = (
    rf"(?P<name>[\"'“„«\u2018] ?[a-z]?{CAPITAL}[^\"“”„«»]{{2,80}}?[\"'”“»\u2019](?!\w)"
    rf"|[a-z]?{CAPITAL}[\w@+-]*+(?: (?:[a-z]{{1,3}} )?{CAPITAL}[\w@+-]*+){{,4}}+"
    r"(?= ?[^\w ]|$| (?:and|at|because|every|for|in|on|since|that|to|together|where"
    r"|which|with|\w+s)\b)"
    rf"|(?:(?<= it | is )|(?<=this |lled )){CAPITAL}[\w-]+(?: [\w-]+){{,3}}(?=\.$))"
)
_CALLED = re.compile(
    rf"(?:(?i:(?P<own>\bwe (?:\w+ )?(?:call|name)e?d? (?:it|th(?:e|is) {_KIND}|this)"
    r"|\bwhich we (?:call|name)e?d?)"
    rf"|\b(?:it|{_KIND})(?: is|.s| was|, which is|,)? (?:called|named|known as|titled)"
    rf"|\b(?:the|its) (?:name|title)(?: of \w+ {_KIND})? is|under the name"
    r"|has the (?:name|title)):? (?:the )?|\bour (?:project|programme|initiative) )"
    + _GIVEN_NAME
)
# "We run a course called…", unlike "We built a tool for a hospital called…".
_PRESENTED = re.compile(
    r"(?i:\b(?:we|our \w+) (?:ha(?:s|ve) )?"
    r"(?:run|runs|ran|offers?|organi[sz]e[sd]?|built|created|developed|launched"
    r"|set up|started) an? (?:(?!(?:at|by|for|in|of|with) )[\w-]+,? ){1,4}"
    r"(?:called|named) (?:the )?)" + _GIVEN_NAME
)
_OWN = re.compile(rf"(?i)\b(?:(?:we|our)\b.*|th(?:e|is) )\b{_KIND}\b")
_OF_OTHERS = re.compile(
    r"(?i)\b(?:rent|buy|bought|uses?|copied|inspired|joined|partner|supplier|company"
    r"|funded|part of|based on|from an?|another|earlier|previous|similar|next)\b"
)
_RUN_IN_TITLE = re.compile(r"([A-ZÀ-Þ][\w-]+(?: [\w()-]{2,}){1,3})\. (?=[A-ZÀ-Þ])")
# A plural before the last word is more often a subject: "Nurses call patients".
_VERB_OR_PERSON = re.compile(
    r"[a-z]s |[a-z]ed\b|^(?:It|They|The|This|Our|Dr|Prof|Mr|Ms|Mrs) "
)
_STORY_OPENINGS = {"background", "problem", "what"}
_NAME_LABELS = {"name", "nom", "nombre", "nome", "naam", "nimi"}
_MAX_SECTIONS = 12
_MAX_WORDS = 16
# A title may follow an address, but once the text has begun, a heading is a section's.
_LETTERHEAD_LENGTH = 200
_MAX_LINE_LENGTH = 300
_NAMING_LENGTH = 2000
_OPENING_SENTENCES = 2


def split_title(sections: Sequence[TextSection]) -> tuple[str, list[TextSection]]:
    """Return the title, and the sections without it if it was taken in full."""
    for index, line, rest in _candidates(sections[:_MAX_SECTIONS]):
        is_marked = sections[index].is_marked or sections[index].topic == "title"
        if title := _title(line, is_marked=is_marked):
            remainder = rest if _bare(line) == title else sections[index]
            return title, [*sections[:index], remainder, *sections[index + 1 :]]
    opening = next((section.body for section in sections if section.body), "")
    if name := stated_name("\n".join(section.body for section in sections)):
        return name, [*sections]
    match = _NAMED_PROJECT.match(opening)
    return _title(match["before"] or match["after"]) if match else "", [*sections]


def stated_name(text: str) -> str:
    """Return the name that a sentence gives to the writer's own practice, if any."""
    sentences = split(text[:_NAMING_LENGTH])
    for previous, sentence in pairwise(["", *sentences]):
        if called := _CALLED.search(sentence):
            lead = sentence[: called.start("name")]
            subject = lead if _OWN.search(lead) else f"{previous} {lead}"
            is_own = _OWN.search(subject) and not _OF_OTHERS.search(subject)
            if called["own"] or is_own:
                return _name_in(called)
    # Further down, it is more often one of the practice's tools.
    for sentence in sentences[:_OPENING_SENTENCES]:
        presented = _PRESENTED.search(sentence)
        if presented and not _OF_OTHERS.search(sentence[: presented.start("name")]):
            return _name_in(presented)
    return ""


def _name_in(match: re.Match[str]) -> str:
    return _title(match["name"].strip("\u2018\u2019"), is_marked=True)


def is_unsure(title: str, blocks: Sequence[TextBlock]) -> bool:
    """Whether a document shows its title to be a masthead, a label or only a half."""
    if is_masthead(title):
        return True
    blocks = [block for block in blocks if block.text.strip()]
    texts = ["" if block.is_aside else normalise_line(block.text) for block in blocks]
    at = next((at for at, text in enumerate(texts) if text.rstrip(".:") == title), None)
    if at is None:  # it is labelled
        return False
    if blocks[at].level != 1:
        return any(block.level == 1 for block in blocks) or any(texts[: max(at - 1, 0)])
    if any(len(text) > _LETTERHEAD_LENGTH for text in texts[:at]):
        return has_figure(title)  # the largest type on the page, but a statistic
    below = blocks[at + 1] if blocks[at + 1 :] else TextBlock("")
    goes_on = below.level and not (topic_of(below.text) or is_byline(below.text))
    return bool(goes_on) and (" " not in title or runs_on(texts[at], below.text))


def with_labelled_title(text: str) -> str:
    """Rewrite a command's "Title | text" so that its title will be recognised."""
    title, _, rest = text.partition("|")
    if "\n" in title or not rest.strip() or not _title(title, is_marked=True):
        return text
    return f"Title: {title.strip()}\n\n{rest.strip()}"


def with_title_apart(text: str) -> str:
    """Put the "Night nurses." that opens a paragraph on a line of its own."""
    opening = _RUN_IN_TITLE.match(text)
    if opening is None or _VERB_OR_PERSON.search(opening[1]) or not _title(opening[1]):
        return text
    return f"{opening[1]}\n\n{text[opening.end() :]}"


def _candidates(
    sections: Sequence[TextSection],
) -> Iterator[tuple[int, str, TextSection]]:
    """Yield title candidates, best first: index, line and the rest of the section."""
    has_headline = any(s.level == 1 and not s.topic for s in sections)
    for index, section in enumerate(sections):
        # On a cover with a headline, "Name: Ada Example" is the author.
        if section.topic == "title" and not (has_headline and names_person(section)):
            yield index, section.body, TextSection()
    top = []
    byline = 0  # a heading directly above the author is a title, of any rank
    for index, section in enumerate(takewhile(_may_precede_title, sections)):
        line, rest = _first_line(section)
        if is_byline(line) and section.level != 1:
            if not any(above.body for above in sections[:index]):
                byline = index
        else:
            top.append((index, line, rest))
        if len(section.body) > _LETTERHEAD_LENGTH or _GREETING.match(fold(line[:30])):
            break
    # A main heading wins over the letterhead above it and the subheadings below it.
    main = [entry for entry in top if sections[entry[0]].level == 1 and entry[1]]
    headlines = [at for at, section in enumerate(sections) if section.level == 1]
    if not main and len(headlines) == 1 and sections[0].is_marked:
        # The cover of a folded leaflet is its last column.
        main = [(headlines[0], *_first_line(sections[headlines[0]]))]
    for entry in main or top:
        if entry[0] >= byline and _is_one_of_several(sections[entry[0]], sections):
            return
        yield entry


def _may_precede_title(section: TextSection) -> bool:
    """A name follows a bare "Contact", and another chapter follows the first."""
    if not section.body:
        return section.topic not in {"author", "contact"}
    is_chapter = section.level == 1 or (section.level and not section.is_marked)
    return not is_chapter or section.topic not in _STORY_OPENINGS


def names_person(section: TextSection) -> bool:
    """Whether a section reads like "Name: Ada Example"."""
    return fold(section.heading) in _NAME_LABELS and is_name(section.body)


def _is_one_of_several(section: TextSection, sections: Sequence[TextSection]) -> bool:
    """Whether a subheading has others of its rank, so it heads only its own part."""
    if not section.is_marked or section.level == 1 or section.topic:
        return False
    peers = (other for other in sections if other.level == section.level)
    return sum(not peer.topic for peer in peers) > 1


def _first_line(section: TextSection) -> tuple[str, TextSection]:
    """Return the line that may be a title, and the section without it."""
    if section.level not in {0, ROW_LEVEL} and not section.topic:
        return section.heading, section.without_heading()
    if section.topic == "kind" or not section.heading:
        line, _, others = section.body.partition("\n")
        base = section if section.level else TextSection()
        return line, replace(base, lines=others.split("\n"))
    return "", section


def _bare(line: str) -> str:
    line = REPLY_PREFIX.sub("", normalise_line(line))
    quoted = _QUOTED.fullmatch(line)
    return quoted[1] if quoted else line


def _without_byline(line: str) -> str:
    for separator in _SEPARATOR.finditer(line):
        if is_byline(line[separator.end() :]):
            return line[: separator.start()]
    return line


def _title(line: str, *, is_marked: bool = False) -> str:
    """Return the title in a line; ``is_marked`` if it is labelled or a heading."""
    if len(line) > _MAX_LINE_LENGTH:
        return ""
    title = _without_byline(_bare(line))
    kind, *subtitles = _SUBTITLE.split(title, maxsplit=1)
    if subtitles and topic_of(kind) == "kind" and "(" not in title[: len(kind) + 2]:
        title = _bare(subtitles[0])
    if title.endswith((",", ";", "…", "...")) or _GREETING.match(fold(title)):
        return ""
    if _NO_TITLE.search(fold(title)):
        return ""
    if _is_date(title) or (not is_marked and _is_sentence(title)):
        return ""
    if len(title) > LIMITS["title"]:
        cuts = [
            match.start() for match in _SUBTITLE.finditer(title, 0, LIMITS["title"])
        ]
        title = title[: cuts[-1]] if cuts else ""
    title = title.rstrip(".: ")
    is_other = (
        _ADDRESS.search(title) or topic_of(title) or country_names.is_country(title)
    )
    return title if _WORD.search(title) and not is_other else ""


def _is_sentence(line: str) -> bool:
    """Return whether a line reads like running text, or a piece of it."""
    words = _SUBTITLE.split(line)[0].split()
    return (
        line.endswith((".", ":", "!"))
        or line.startswith("- ")
        or len(split(line)) > 1
        or not 0 < len(words) <= _MAX_WORDS
        or words[0].islower()
        or bool(_SENTENCE.match(fold(line)))
    )


def _is_date(line: str) -> bool:
    """Return whether a line is a date, perhaps after a place: Graz, 3 May 2021."""
    place, _, rest = line.partition(", ")
    return bool(read_date(line) or (" " not in place and rest and read_date(rest)))
