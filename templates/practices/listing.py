"""Lists of practices, a page at a time: by filters, or by words; which to present.

Free text may be such words, or the title of a new practice.
"""

import json
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any

from slack_sdk.models.blocks import SectionBlock

from bot.domain.practices import LIMITS, Practice, PracticeContent
from bot.domain.practices.listing import Filters
from bot.domain.practices.search import COUNTED, PAGE, Found, Hit, is_query
from bot.domain.text import normalise, normalise_line
from templates import pages
from templates.help import nearest
from templates.labels import country
from templates.messages import Post, button, paragraph, read_value, section, spoken
from templates.practices import buttons, words
from templates.text import cut, mrkdwn

BEFORE, AFTER = pages.turns("practice")
_TITLE = 300
_THEMES = 200
_TEXT = 4000
FOUND_BEFORE = "practice_search_before"
FOUND_AFTER = "practice_search_after"
WORDS = "practice_search_words"
BEGIN = "practice_begin_with"
_COMMAND = "/practice"
_EXCERPT = 700
_SHOWN = 200
# Slack takes 2,000 characters (https://docs.slack.dev/reference/block-kit).
_BUTTON = 2000
_SIGNS = set("*_~`")
# What is called otherwise where it was found, or is no field.
_NAMES = {
    "title_original": "Title in its own language",
    "stakeholders": "Stakeholders",
    "organisation": "Organisation",
    "cluster": "Cluster",
    "funding": "Funding",
}


def listing(
    practices: Sequence[Practice],
    filters: Filters,
    *,
    total: int,
    themes: Mapping[str, str],
    offset: int = 0,
) -> Post:
    """List a page of what the filters let pass, of ``total`` without them."""
    asked, count = cut(mrkdwn("; ".join(filters.words)), _TITLE), len(practices)
    if not practices and not asked:
        return paragraph("No practices yet. Type `/practice` to share the first one.")
    if not practices:
        rest = f" `/practice list` shows all {total} that you can read." * bool(total)
        return paragraph(f"*0 practices*: {asked}.{rest}")
    page = pages.Page(practices, offset)
    among = f" of {total}: {asked}" if asked else ""
    head = f"*{words.many(count)}*{among}{page.shown}."
    rows = [_row(each, themes) for each in page.entries]
    turning = page.buttons(
        "practice",
        lambda at: json.dumps({"f": filters.text, "o": at}, ensure_ascii=False),
    )
    text = spoken(head, *map(_line, page.entries), limit=_TEXT)
    return Post.of(head, rows, turning, text=text)


def read_place(value: str) -> tuple[str, int]:
    """Read what a button asks for: the filters as text, and the place in the list."""
    if value.isdecimal():  # of a list from before there were filters
        return "", int(value)
    asked = json.loads(value)
    return str(asked["f"]), int(asked["o"])


def suggestion(practice: Practice | None, *, waiting: int) -> Post:
    """Say which practice the next meeting could hear of."""
    if practice is None:
        return paragraph(
            "Every accepted practice was presented in a meeting already. "
            "`/practice review` shows what waits for its review."
        )
    since = ""
    if practice.accepted_at:
        since = f", accepted on {practice.accepted_at:%-d %B %Y}"
    others = "It is the only one that waits for its turn."
    if waiting > 1:
        others = f"Of the {waiting} that wait for their turn it waits the longest."
    by = f" Shared by {mrkdwn(practice.cluster_name)}." if practice.cluster_name else ""
    text = (
        f"*Practice of the month:* *{practice.ref}* {_title(practice)} "
        f"({mrkdwn(country(practice.content.country))}){since}.{by} {others}"
    )
    return paragraph(text, buttons.read(practice))


def _row(practice: Practice, themes: Mapping[str, str]) -> SectionBlock:
    named = [themes.get(slug, slug) for slug in practice.content.themes]
    about = [practice.cluster_name or "", ", ".join(named)]
    said = cut(mrkdwn(" · ".join(part for part in about if part)), _THEMES)
    return section(f"{_line(practice)}\n{said}".rstrip(), buttons.opening(practice))


def _line(practice: Practice) -> str:
    where = mrkdwn(country(practice.content.country))
    return f"*{practice.ref}* {_title(practice)} — {where}, {practice.status.word}"


def _title(practice: Practice) -> str:
    title = mrkdwn(normalise_line(practice.content.title))
    return cut(title, _TITLE) or "_without a title_"


def found(page: Found) -> Post:
    """List one page of what was found, each with the words around the first hit."""
    if not page.hits:
        return _not_found(page.query.text)
    asked = f"“{mrkdwn(page.query.text)}”"
    head = f"*1 practice* with {asked}."
    if page.total > 1:
        many = str(page.total) if page.is_counted else f"More than {COUNTED}"
        head = f"*{many} practices* with {asked}"
        head += f", {page.offset + 1} to {page.offset + len(page.hits)}."
    rows = [_hit(hit) for hit in page.hits]
    lines = (f"*{e.practice.ref}* {_title(e.practice)}" for e in page.hits)
    actions, value = (FOUND_BEFORE, FOUND_AFTER), partial(_kept, page.query.text)
    turning = pages.turning(actions, page.offset, page.total, value=value, size=PAGE)
    return Post.of(head, rows, turning, text="\n".join((head, *lines)))


def _not_found(typed: str) -> Post:
    """Say that nothing was found, and what to try."""
    return paragraph(
        f"I found no practice with “{mrkdwn(typed)}”. Try fewer words, or only the "
        "beginning of one: `presc` finds _prescription_. All words must be there; "
        "capitals and accents do not matter. `/practice list` shows every practice."
    )


def offer(typed: str) -> Post:
    """Ask what free text means: the title of a new practice, or words to look for."""
    shown = cut(mrkdwn(normalise_line(typed)), _SHOWN)
    near = nearest(_COMMAND, typed.partition(" ")[0])
    meant = f" Did you mean `{_COMMAND} {near}`?" if near else ""
    text = (
        f"I do not know `{_COMMAND} {shown}`.{meant} Is it the title of a practice "
        "that you want to share, or shall I look for it?"
    )
    elements: list[Any] = [button("Share it as a practice", BEGIN, _kept(typed))]
    if is_query(typed):
        value = _kept(normalise_line(typed))
        elements.append(button("Look for it", WORDS, value))
    return paragraph(text, *elements)


def read_beginning(value: str) -> PracticeContent:
    """Read what a new practice begins with: a title, and whatever is too long for it.

    Nothing typed is lost: a longer text stands whole in the description.
    """
    text = str(read_value(value).get("q", ""))
    title, limit = normalise_line(text), LIMITS["title"]
    if len(title) <= limit:
        return PracticeContent(title=title)
    start = title[: limit + 1].rpartition(" ")[0] or title
    return PracticeContent(title=start[:limit], description=normalise(text))


def read_asked(value: str) -> tuple[str, int]:
    """Read what a button asks for: the words and the place in the list."""
    asked = read_value(value)
    return str(asked.get("q", "")), int(asked.get("o", 0))


def _kept(text: str, offset: int = 0) -> str:
    """Return what a button carries: text of any kind, within Slack's limit."""
    value = ""
    for room in (LIMITS["description"], _SHOWN):
        asked = {"q": cut(text, room), "o": offset}
        # Nothing in it may look like a mention, wherever somebody shows it.
        value = json.dumps(asked, ensure_ascii=False).replace("<", "\\u003c")
        if cut(value, _BUTTON) == value:
            break
    return value


def _hit(hit: Hit) -> SectionBlock:
    marked = " ".join(_bold(e) if is_hit else mrkdwn(e) for e, is_hit in hit.parts)
    where = (
        marked and f"_{_NAMES.get(hit.field) or words.heading(hit.field)}:_ {marked}"
    )
    text = f"{_line(hit.practice)}\n{cut(where, _EXCERPT)}"
    return section(text, buttons.opening(hit.practice))


def _bold(word: str) -> str:
    """Return the word in bold, its punctuation outside, where Slack would show that."""
    letters = [at for at, sign in enumerate(word) if sign.isalnum()]
    start, end = (letters[0], letters[-1] + 1) if letters else (0, 0)
    core = word[start:end]
    if not core or _SIGNS & set(word):
        return mrkdwn(word)
    return f"{mrkdwn(word[:start])}*{mrkdwn(core)}*{mrkdwn(word[end:])}"
