"""Stores the order of practices and recommendations, and leaves them out.

These are steps of other use cases, which check the permission; the operator's import
has none to check.
"""

from collections.abc import Collection, Sequence

from bot.domain.whitepaper.arrangement import by_number
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.whitepaper.sections import ensure_paper
from bot.services.whitepaper.selection_notices import tell_authors
from storage import recommendations as recommendation_rows
from storage.practices import records as practice_rows
from storage.whitepaper import arrangement as arrangement_rows


def set_order(work: UnitOfWork, refs: Sequence[str]) -> None:
    """Replace the stored order; references that the group lacks are ignored."""
    paper_id = ensure_paper(work.session, work.sig)
    known = _known_refs(work)
    order = tuple(ref for ref in dict.fromkeys(refs) if ref in known)
    if order != arrangement_rows.order(work.session, work.sig.id):
        arrangement_rows.save_order(work.session, work.sig.id, order)
        work.audit("reordered", "outline", paper_id)


def set_left_out(
    work: UnitOfWork, refs: Collection[str], *, is_left_out: bool, batch: str
) -> None:
    """Leave records out of the paper or put them back; idempotent.

    Their status does not change. Each author gets one message per ``batch``, however
    many calls it takes. References that the group lacks are ignored, or they would
    hide the record that gets the number later.
    """
    paper_id = ensure_paper(work.session, work.sig)
    before = set(arrangement_rows.left_out(work.session, work.sig.id))
    if is_left_out:
        after = before | _known_refs(work).intersection(refs)
    else:
        after = before.difference(refs)
    if after == before:
        return
    arrangement_rows.save_left_out(work.session, work.sig.id, by_number(after))
    work.audit("left out" if is_left_out else "put back", "outline", paper_id)
    tell_authors(work, before ^ after, is_left_out=is_left_out, batch=batch)


def _known_refs(work: UnitOfWork) -> set[str]:
    practices = practice_rows.list_numbered(work.session, work.sig.id)
    recommendations = recommendation_rows.all_recommendations(work.session, work.sig.id)
    refs = {practice.ref for practice in practices}
    return refs | {item.ref for item in recommendations}
