"""Default text built from the records: summary, analysis and themes' introductions.

Editors start from it, so it is plain Markdown without links. Every statement is a
count, a name or a quotation. ``live_text.py`` recognises the summary's lines by their
wording.
"""

from collections.abc import Iterator, Mapping, Sequence

from bot.domain.recommendations import Recommendation
from bot.domain.whitepaper import prose
from bot.domain.whitepaper.automatic_text import highlights, live_text
from bot.domain.whitepaper.automatic_text.highlights import (
    MAX_QUOTE_LENGTH,
    QuotedResult,
)
from bot.domain.whitepaper.automatic_text.live_text import SummaryEdits
from bot.domain.whitepaper.document import CaseBox, Document, ThemeGroup
from bot.domain.whitepaper.editors_check import edited_lines
from bot.domain.whitepaper.models import ANALYSIS, SUMMARY, Section, opening_key
from bot.domain.whitepaper.sections import FORM_LIMIT
from templates.common import words as wording
from templates.common.text import Markdown, markdown_inline, utf16_length
from templates.whitepaper.documents import analysis, words

_MAX_MESSAGES = 6
_MAX_RESULTS = 3
_MAX_NAMES = 5
_MAX_COUNTRIES = 8
_MAX_NEWS_TITLES = 3


def default_texts(paper: Document) -> dict[str, str]:
    """Return the default texts by section key."""
    ranked = highlights.ranked_results(paper.register)
    openings = {
        opening_key(group.theme): _theme_introduction(group)
        for group in paper.themes
        if group.theme and group.boxes
    }
    chapters = {
        SUMMARY: _summary(paper, ranked),
        ANALYSIS: analysis.default_text(paper),
    }
    return chapters | openings


def new_checksums(paper: Document) -> set[str]:
    """Return the checksums of the automatic texts' parts that are not stored yet."""
    ranked = highlights.ranked_results(paper.register)
    checksums = live_text.checksums(_summary(paper, ranked))
    printed = printed_summary(paper)
    listed = live_text.listed_records(printed)
    lines = _lines(paper, ranked)
    checksums |= live_text.line_checksums(lines[ref] for ref in listed & lines.keys())
    checksums |= live_text.checksums(_further_messages(paper, printed))
    checksums |= edited_lines.new_baselines(paper)
    return checksums - paper.automatic_text


def printed_text(paper: Document, section: Section) -> str:
    """Return a section's written text, with its unedited automatic parts updated."""
    body = section.body or ""
    if section.key == ANALYSIS:
        return analysis.printed(paper, paper.analysis_text(body))
    if section.key != SUMMARY:
        return body
    return refreshed(paper, body, paper.summary_edits)


def printed_summary(paper: Document) -> str:
    """Return the summary as it is printed, whether written or automatic."""
    section = paper.summary_section
    if section and section.has_words:
        return printed_text(paper, section)
    return _summary(paper, highlights.ranked_results(paper.register))


def refreshed(paper: Document, body: str, edits: SummaryEdits) -> str:
    """Return a version of the summary with its automatic parts brought up to date."""
    if not body.strip():
        return body
    ranked = highlights.ranked_results(paper.register)
    automatic = _summary(paper, ranked)
    text = live_text.refresh(
        body,
        paper.automatic_text,
        automatic=automatic,
        lines=[*_lines(paper, ranked).values()],
        edits=edits,
        printed=paper.refs,
    )
    if further := _further_messages(paper, automatic):
        # An edited list can be longer or shorter than the automatic one.
        recounted = _further_messages(paper, text)
        text = text.replace(f"\n\n{further}", f"\n\n{recounted}".rstrip())
    return text


def _lines(paper: Document, ranked: Sequence[QuotedResult]) -> dict[str, str]:
    """Return every record's key message or result, by reference."""
    messages = {
        item.ref: _message_line(item.recommendation, paper.language)
        for item in paper.recommendations
    }
    return messages | {result.box.ref: _result_line(result) for result in ranked}


def _summary(paper: Document, ranked: Sequence[QuotedResult]) -> str:
    """Return a summary that fits on one page and in the edit modal."""
    if not paper.register and not paper.addressees:
        return ""
    results = _selected_results(paper, ranked)
    text = ""
    for count in range(len(results), -1, -1):
        parts = [
            introduction(paper),
            "" if results else _examples(paper.register),
            analysis.main_obstacles(paper),
            _whats_new(paper),
            *_key_messages(paper),
            *_results(results[:count]),
        ]
        text = "\n\n".join(filter(None, parts))
        if utf16_length(text) <= FORM_LIMIT:
            break
    return text


def _selected_results(
    paper: Document, ranked: Sequence[QuotedResult]
) -> list[QuotedResult]:
    """Return the top results, of which at least one is new in a later edition."""
    added = paper.whats_new.added if paper.whats_new else ()
    top = highlights.top_results(ranked, language=paper.language, limit=_MAX_RESULTS)
    if any(result.box.ref in added for result in top):
        return top
    new = [result for result in ranked if result.box.ref in added]
    best_new = highlights.top_results(new, language=paper.language, limit=1)
    return [*top[: _MAX_RESULTS - len(best_new)], *best_new]


def introduction(paper: Document) -> Markdown:
    """Return a paragraph on what the paper contains and who contributed."""
    practices = len(paper.register)
    adopted = paper.counts.recommendations
    contents = []
    if practices:
        origin = _origin(paper.register)
        contents.append(f"describes {wording.spelled(practices, 'practice')}{origin}")
    if adopted:
        contents.append(f"makes {wording.spelled(adopted, 'recommendation')}")
    if not contents:
        return Markdown("")
    joint = ", and " if paper.counts.countries > 1 else " and "
    scope = f"This paper {joint.join(contents)}."
    return markdown_inline(f"{_purpose(paper)} {scope} {_contributors(paper)}")


def _purpose(paper: Document) -> str:
    """Return a sentence on the group and its aim, if the aim is short enough."""
    aim = " ".join(paper.objectives.split())
    is_short = len(aim) <= MAX_QUOTE_LENGTH and "\n" not in paper.objectives.strip()
    if not (aim and is_short and paper.clusters[1:]):
        return ""
    if prose.is_foreign(aim, paper.language):
        return ""
    members = f"brings together {wording.spelled(len(paper.clusters), 'cluster')}"
    return f"{words.group(paper)} {members} with a shared aim: “{words.full_stop(aim)}”"


def _origin(boxes: Sequence[CaseBox]) -> str:
    """Return " from Estonia and Spain", or nothing if no country is known."""
    codes = {box.content.country for box in boxes}
    countries = [code for code in codes if code]
    if not countries:
        return ""
    places = words.countries(countries, most=_MAX_COUNTRIES)
    return (
        f" from {places}" if len(countries) == len(codes) else f", some from {places}"
    )


def _contributors(paper: Document) -> str:
    """Name the contributing clusters, then other credited organisations (guests')."""
    active = [profile for profile in paper.clusters if profile.practices]
    clusters = sorted(profile.cluster.name for profile in active)
    credited = {number for profile in active for number in profile.practices}
    others = []
    for organisation in paper.contributors.organisations:
        is_new = organisation.name and organisation.name not in clusters
        if is_new and not credited.issuperset(organisation.practices):
            others.append(organisation.name)
            credited.update(organisation.practices)
    if not credited:
        return ""
    if len(clusters) > _MAX_NAMES:
        clusters = [f"{wording.number(len(clusters))} of the group's clusters"]
    if len(others) > _MAX_NAMES:
        noun = "other organisation" if clusters else "organisation"
        others = [wording.spelled(len(others), noun)]
    names = wording.series([*clusters, *others])
    if len(credited) < len(paper.register):
        return words.full_stop(f"Contributors include {names}")
    subject = "The practice was" if len(paper.register) == 1 else "The practices were"
    return words.full_stop(f"{subject} contributed by {names}")


def _whats_new(paper: Document) -> str:
    news = paper.whats_new
    if news is None or news.is_empty:
        return ""
    printed = paper.refs
    names = {
        ref: f"“{title}” ({ref})" if ref in printed else f"“{title}”"
        for ref, title in news.titles.items()
    }
    changes = {"adds": news.added, "revises": news.revised, "drops": news.dropped}
    if sum(map(len, changes.values())) > _MAX_NEWS_TITLES:
        # Readers who have quoted a recommendation need to know that it has changed.
        reworded = [ref for ref in news.revised if ref.startswith("R-")]
        names = {ref: names[ref] for ref in reworded[:_MAX_NEWS_TITLES]}
    clauses = []
    for verb, refs in changes.items():
        if refs:
            in_order = sorted(refs, key=paper.numbering.position)
            clauses.append(f"{verb} {_named_or_counted(in_order, names)}")
    if clauses[1:]:  # with a comma, because each may have its own "and"
        clauses[-1] = f"and {clauses[-1]}"
    sentence = f"This version {', '.join(clauses)}."
    label = (
        f"What is new since version {news.version} ({wording.long_date(news.as_of)})."
    )
    return f"**{markdown_inline(label)}** {markdown_inline(sentence)}"


def _named_or_counted(refs: Sequence[str], names: Mapping[str, str]) -> str:
    phrases = []
    for prefix, noun in (("P-", "practice"), ("R-", "recommendation")):
        own = [ref for ref in refs if ref.startswith(prefix)]
        if not all(ref in names for ref in own):
            phrases.append(wording.spelled(len(own), noun))
        elif own:
            nouns = f"{noun}s" if own[1:] else noun
            phrases.append(f"the {nouns} {wording.series([names[ref] for ref in own])}")
    return " and ".join(phrases)


def _key_messages(paper: Document) -> Iterator[str]:
    items = [item.recommendation for item in paper.recommendations]
    if not items:
        return
    yield "### Key messages" if items[1:] else "### Key message"
    # If there are too many to list, select those with the most evidence.
    ranked = sorted(paper.recommendations, key=lambda item: -len(item.evidence))
    chosen = {item.ref for item in ranked[:_MAX_MESSAGES]}
    messages = "\n".join(
        _message_line(item, paper.language) for item in items if item.ref in chosen
    )
    yield messages
    yield _further_messages(paper, messages)


def _further_messages(paper: Document, summary: str) -> str:
    """Return a sentence on the recommendations that a summary does not list."""
    unlisted = {item.ref for item in paper.recommendations}
    unlisted -= live_text.listed_records(summary)
    if not unlisted:
        return ""
    # If an editor has removed all references, the list is taken to be full.
    if len(unlisted) == paper.counts.recommendations > _MAX_MESSAGES:
        more = len(unlisted) - _MAX_MESSAGES
    else:
        more = len(unlisted)
    return f"The group makes {wording.spelled(more, 'further recommendation')}."


def _message_line(item: Recommendation, language: str) -> str:
    """Return a key message: the statement if it is short, otherwise the title."""
    text = " ".join(item.statement.split())
    fits = 0 < len(text) <= MAX_QUOTE_LENGTH and not prose.is_foreign(text, language)
    message = (text if fits else item.title).removesuffix(".")
    if message.partition(" ")[0].islower():  # but not a name such as eHealth
        message = message[0].upper() + message[1:]
    return "- " + markdown_inline(f"{message} ({item.ref}).")


def _results(results: Sequence[QuotedResult]) -> Iterator[str]:
    if results:
        yield "### Reported results"
        yield "\n".join(map(_result_line, results))


def _result_line(result: QuotedResult) -> str:
    return analysis.attributed_quotation(result.box, result.quote)


def _examples(boxes: Sequence[CaseBox]) -> str:
    """List the practices, for a summary that has no results to quote."""
    if not boxes:
        return ""
    names = wording.series([_title_and_ref(box) for box in boxes[:_MAX_NAMES]])
    verb = "include" if boxes[_MAX_NAMES:] else "are"
    subject = f"The practices {verb}" if boxes[1:] else "The practice is"
    return markdown_inline(f"{subject} {names}.")


def _theme_introduction(group: ThemeGroup) -> str:
    """Refer to the theme's practices that are printed under another."""
    if not group.elsewhere:
        return ""
    others = wording.first_of([*map(_title_and_ref, group.elsewhere)], 2)
    return markdown_inline(f"See also {others}.")


def _title_and_ref(box: CaseBox) -> str:
    return f"“{box.content.title}” ({box.ref})"
