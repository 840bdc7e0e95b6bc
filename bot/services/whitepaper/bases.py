"""What an edited draft was made from: an edition, a file's own draft, or sections."""

from dataclasses import replace
from datetime import date

from sqlmodel import Session

from bot.domain.whitepaper import Edition, Section, SectionMode, Snapshot
from bot.domain.whitepaper.editions import before
from bot.domain.whitepaper.markers import Incoming, protect, rejected, short_sha
from bot.domain.whitepaper.values import opening_key
from storage import themes
from storage import whitepaper as papers
from storage.database import Database
from storage.whitepaper import editions, sections

_RECENT = 30
_UNKNOWN = (
    "It is a draft of another group, or of an edition that this group does not have. "
    "Export the newest one and put your changes into it: /whitepaper export md"
)


def find(session: Session, sig_id: int, incoming: Incoming) -> tuple[Edition, bool]:
    """Return what the file was made from, and if its assembled parts are the same.

    Raises:
        ImportRejectedError: nobody knows.
    """
    version, snapshot = incoming.version, incoming.snapshot
    if snapshot and (found := _known(session, sig_id, snapshot, version)):
        return found
    # Of a whole draft without its number nobody can tell what was edited in it.
    is_whole = snapshot or any(part.text.strip() for part in incoming.texts)
    if not is_whole and (then := _sections(session, sig_id, incoming)):
        return _edition("\n".join(map(protect, then))), True
    raise rejected(_UNKNOWN)


def went_out(db: Database, sig_id: int, snapshot: str) -> str:
    """Return the draft that a Word file was made from.

    Raises:
        ImportRejectedError: the group has none with this snapshot.
    """
    with db.read() as session:
        if found := _known(session, sig_id, snapshot):
            return found[0].markdown
    raise rejected(_UNKNOWN)


def writable(session: Session, sig_id: int) -> list[Section]:
    """Return the sections that an edited draft may have text for.

    Beside the outline, these are those that ``ensure`` adds when they get a text.
    """
    found = _all(session, sig_id).values()
    return [
        replace(e, is_removed=False)
        for e in found
        if not e.is_removed or e.body is None
    ]


def _all(session: Session, sig_id: int) -> dict[str, Section]:
    """Return all sections by key, with the themes' openings that have no row yet."""
    by_hand = SectionMode.HANDWRITTEN
    openings = (
        Section(key=opening_key(each), title=each.label, position=0, mode=by_hand)
        for each in themes.themes(session, sig_id)
    )
    paper = papers.paper(session, sig_id, with_removed=True)
    return {each.key: each for each in (*openings, *(paper.sections if paper else ()))}


def drafts(db: Database, sig_id: int) -> list[str]:
    """Return the recent drafts that may have gone out as files, oldest first."""
    with db.read() as session:
        stored = [each.markdown for each in editions.all_editions(session, sig_id)]
        return stored[-_RECENT:] + editions.bases(session, sig_id)[-_RECENT:]


def keep(
    db: Database, sig_id: int, markdown: str, *, of: Incoming, is_exact: bool = True
) -> None:
    """Keep what a file was made from that is no edition of the group.

    Raises:
        NotSavedError: the database takes nothing now.
    """
    with db.begin() as session:
        if _known(session, sig_id, of.snapshot, of.version) is None:
            editions.add_base(session, sig_id, markdown, of, is_exact=is_exact)


def lacking(
    db: Database, sig_id: int, incoming: Incoming
) -> tuple[Snapshot, dict[str, str]] | None:
    """Return what to draft again, because nothing is kept that the file was made from.

    That is today's records with the texts that people had written when the file was
    made, and those texts by key. None: the base is known, or it is another group's.
    """
    version, snapshot = incoming.version, incoming.snapshot
    with db.read() as session:
        if not snapshot or _known(session, sig_id, snapshot, version):
            return None
        if (found := _sections(session, sig_id, incoming)) is None:
            return None
        today = papers.snapshot(session, sig_id)
    then = {each.key: each for each in found}
    written = tuple(then.get(each.key, each) for each in today.paper.sections)
    paper = replace(today.paper, sections=written)
    material = replace(today, paper=paper, editions=before(today.editions, version))
    return material, {key: each.body or "" for key, each in then.items()}


def _known(
    session: Session, sig_id: int, snapshot: str, version: str = ""
) -> tuple[Edition, bool] | None:
    found = editions.of_snapshot(session, sig_id, version=version, snapshot=snapshot)
    if found:
        return found, True
    kept = editions.base(session, sig_id, version=version, snapshot=snapshot)
    return (_edition(kept[0], version), kept[1]) if kept else None


def _edition(markdown: str, version: str = "") -> Edition:
    return Edition(
        version=version, as_of=date.min, sha256="", fingerprint="", markdown=markdown
    )


def _sections(
    session: Session, sig_id: int, incoming: Incoming
) -> list[Section] | None:
    """Return the file's sections with their texts of that time, if they are ours."""
    there = _all(session, sig_id)
    found = []
    for body in incoming.bodies:
        if (part := there.get(body.key)) is None:
            return None
        texts = {
            each.number: each.body for each in sections.revisions(session, part.id)
        }
        # Before anybody wrote in it, it had no revision.
        is_early = body.revision <= min(texts, default=body.revision)
        text = texts.get(body.revision, "" if is_early else None)
        if text is None or short_sha(text) != body.sha:
            return None
        found.append(replace(part, revision=body.revision, body=text))
    return found
