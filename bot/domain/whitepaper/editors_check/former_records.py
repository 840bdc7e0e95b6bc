"""The records as editors knew them: dropped ones, and the wording last published.

A dropped practice may have lost its consent, so none of this belongs in a ``Document``.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace

from bot.domain.whitepaper.changes import parts
from bot.domain.whitepaper.editors_check import claims, printed_texts
from bot.domain.whitepaper.editors_check.sources import Source
from bot.domain.whitepaper.markup.markers import Region, split_regions
from bot.domain.whitepaper.models import Section, Snapshot
from bot.domain.whitepaper.numbering import Numbering
from bot.domain.whitepaper.selection import as_printed

# Lines such as "**Related recommendations:** …" are not the record's own words.
_DETAILS = re.compile(r"^\*\*[^*\n]+:\*\*.*", re.MULTILINE)
_NUMBER = re.compile(r" \([^()]*\)$")


def dropped(snapshot: Snapshot, printed: Mapping[str, Source]) -> Iterator[Source]:
    """Yield the records that were accepted or in a draft, but are not printed now."""
    clusters = {cluster.name for cluster in snapshot.clusters}
    unprinted = (p for p in snapshot.practices if p.ref not in printed)
    # Reopening a practice clears the date of its acceptance.
    accepted = (p for p in unprinted if p.accepted_at or _was_in_paper(snapshot, p.ref))
    # As printed, so that a finding does not give away an anonymous practice.
    for practice in as_printed(snapshot, accepted):
        content = practice.content
        if content.organisation in clusters:  # the paper still lists its members
            content = replace(content, organisation="")
        yield printed_texts.practice_source(practice.ref, content)
    for item in snapshot.recommendations:
        if item.ref not in printed and _was_in_paper(snapshot, item.ref):
            yield Source(
                item.ref, item.title, (), needs_citation=True, demand=item.statement
            )


def _was_in_paper(snapshot: Snapshot, ref: str) -> bool:
    heading_id = f"{{#{ref.lower()}}}"
    in_editions = (heading_id in edition.markdown for edition in snapshot.editions)
    return ref in snapshot.paper.left_out or any(in_editions)


def as_published(
    snapshot: Snapshot, printed: Mapping[str, Source], version: str
) -> Iterator[Source]:
    """Yield the printed records with the wording that they had in an edition."""
    edition = next((e for e in snapshot.editions if e.version == version), None)
    if edition is None:
        return
    for part in parts(snapshot.redacted_text(edition)).values():
        source = printed.get(part.id.upper())
        if source is None:
            continue
        body = part.text.partition("\n")[2]
        if source.demand:
            # A statement that only repeats the title has no paragraph of its own.
            statement = claims.plain(body.partition("\n**")[0]).strip()
            yield replace(source, demand=statement or _NUMBER.sub("", part.title))
        else:
            yield replace(source, texts=(claims.plain(_DETAILS.sub("", body)),))


def analysis_as_seen(snapshot: Snapshot, section: Section) -> str:
    """Return the analysis as it was printed when it was last edited or published."""
    for edition in reversed(snapshot.editions):
        for part in split_regions(edition.markdown):
            if not isinstance(part, Region) or part.key != section.key:
                continue
            if edition.is_published or part.revision < section.revision:
                return Numbering.of_edition(edition.markdown).restore(part.body)
    return ""
